#include "app/homework/question_html.h"

#include <algorithm>

#include "app/framework/text/html_text.h"
#include "app/practice/quiz_table.h"
#include "render/scene/format.h"

namespace app {

std::string paragraph_html(std::string_view text, const std::string& css_class) {
    if (text.empty()) return {};
    const std::string start_tag = css_class.empty() ? "<p>" : "<p class=\"" + css_class + "\">";
    return start_tag + html_of(text, {raft::kMaxNodes}) + "</p>\n";
}

render::TermTable printed_table_of(const practice::Quiz& quiz) {
    render::TermTable table = table_of(quiz);
    if (!quiz.is_about_message()) return table;

    // The first row is the log of the node that receives the message. Any further rows show either the message, or the
    // matchIndex that a leader has for each follower.
    const bool shows_followers = table.rows.back().match_index.has_value();
    if (!shows_followers) table.rows.resize(1);
    return table;
}

std::string table_html(const render::TermTable& table) {
    std::size_t columns = 0;
    std::string body;
    for (const render::TermTable::Row& row : table.rows) {
        columns = std::max(columns, row.terms.size());
        body += "<tr><th>" + html_of(sim::NodeNames().of(row.node), {raft::kMaxNodes}) + "</th>";
        for (const raft::Term term : row.terms)
            body += "<td class=\"" + term_class(term) + "\">" + std::to_string(term) + "</td>";
        body += "</tr>\n";
    }
    std::string head = "<thead><tr><th></th>";
    for (std::size_t index = 1; index <= columns; ++index)
        head += "<th>" + std::to_string(index) + "</th>";
    return "<table class=\"logs\">" + head + "</tr></thead>\n" + body + "</table>\n";
}

} // namespace app
