#include "app/practice/worksheet.h"

#include <algorithm>

#include "app/practice/quiz_table.h"
#include "app/text/html_text.h"
#include "app/text/practice_text.h"
#include "app/text/quiz_text.h"
#include "render/format.h"
#include "render/svg.h"

namespace app {
namespace {

using render::escape_xml;

constexpr std::string_view kStyle = R"(<style>
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 11pt/1.45 Inter, system-ui, sans-serif; color: #000; }
section + section { break-before: page; margin-top: 4rem; }
h1 { font-size: 1.4em; }
li, .case { break-inside: avoid; margin-bottom: 1.3em; }
p { margin: .35em 0; }
table { border-spacing: .18em; margin: .3em 0; }
th, td { width: 1.9em; height: 1.6em; text-align: center; padding: 0; }
td { border: 1px solid #87929e; border-radius: .25em; font-weight: 700; }
thead th { font-size: .8em; font-weight: normal; }
.choice { margin-right: 1.4em; white-space: nowrap; }
.blank { display: inline-block; width: 18em; border-bottom: 1px solid #000; }
</style>)";

std::string table_html(const render::TermTable& table) {
    std::size_t columns = 0;
    std::string body;
    for (const render::TermTable::Row& row : table.rows) {
        columns = std::max(columns, row.terms.size());
        body += "<tr><th>" + html_of(render::node_name(row.node), raft::kMaxNodes) + "</th>";
        for (const raft::Term term : row.terms)
            body += "<td class=\"" + term_class(term) + "\">" + std::to_string(term) + "</td>";
        body += "</tr>\n";
    }
    std::string head = "<thead><tr><th></th>";
    for (std::size_t index = 1; index <= columns; ++index)
        head += "<th>" + std::to_string(index) + "</th>";
    return "<table>" + head + "</tr></thead>\n" + body + "</table>\n";
}

std::string paragraph(std::string_view text) {
    return "<p>" + html_of(text, raft::kMaxNodes) + "</p>\n";
}

std::string question_html(const practice::Quiz& quiz, bool is_key, const render::Catalog& catalog) {
    std::string html = paragraph(quiz_question(quiz, catalog));
    if (is_key) {
        return html +
               paragraph("**" + choice_text(quiz, quiz.correct, catalog) + "** – " + quiz_reason(quiz, catalog)) +
               paragraph(quiz_details(quiz, catalog));
    }
    html += "<p>";
    for (const std::string& choice : quiz.choices)
        html += "<span class=\"choice\">☐ " + escape_xml(choice_text(quiz, choice, catalog)) + "</span> ";
    return html + "</p>\n";
}

// The state before each later message would give away answers, so paper shows only the first.
std::string sequence_html(std::span<const practice::Quiz> quizzes, bool is_key, const render::Catalog& catalog) {
    const practice::Quiz& first = quizzes.front();
    std::string html = first.message == quizzes.back().message ? "" : paragraph(catalog.get("sheet.in_order"));
    render::TermTable table = table_of(first);
    if (table.rows.back().match_index) {
        html += paragraph(catalog.get("quiz.legend_leader"));
    } else if (first.is_about_message()) {
        table.rows.resize(1);
    }
    html += table_html(table);
    for (const practice::Quiz& quiz : quizzes) {
        const bool is_first = &quiz == &quizzes.front();
        const std::vector<std::string> facts = quiz_facts(quiz, catalog);
        if (!facts.empty() && is_first) html += paragraph(facts.front());
        if (!facts.empty() && (is_first || (&quiz - 1)->message != quiz.message)) html += paragraph(facts.back());
        html += question_html(quiz, is_key, catalog);
    }
    return html;
}

std::string exercise_html(const std::vector<practice::Quiz>& quizzes, bool is_key, const render::Catalog& catalog) {
    if (quizzes.front().case_id.empty()) return sequence_html(quizzes, is_key, catalog);
    std::string html;
    for (const practice::Quiz& quiz : quizzes)
        html += "<div class=\"case\">" + sequence_html({&quiz, 1}, is_key, catalog) + "</div>\n";
    return html;
}

} // namespace

bool has_paper_questions(const practice::Assignment& assignment) {
    return std::ranges::any_of(assignment.exercises, [](const practice::Exercise& exercise) {
        return !std::holds_alternative<lesson::Challenge>(exercise.task.what);
    });
}

std::string worksheets_html(const practice::Assignment& assignment, int variants, bool is_key,
                            const Language& language) {
    const render::Catalog& catalog = language.catalog;
    const std::string title = escape_xml(lesson::strip_markup(localized_text(assignment.title, language.code)));
    std::string html = "<!doctype html>\n<html lang=\"" + language.code +
                       "\">\n<head>\n<meta charset=\"utf-8\">\n<title>" + title + "</title>\n" + std::string(kStyle) +
                       symbol_style() + "\n</head>\n<body>\n";
    for (int variant = 1; variant <= variants; ++variant) {
        const std::string number = std::to_string(variant);
        html += "<section>\n<h1>" + title + " · " +
                escape_xml(catalog.fill(is_key ? "sheet.key" : "sheet.variant", {{"number", number}})) + "</h1>\n";
        if (!is_key) html += "<p>" + escape_xml(catalog.get("sheet.name")) + " <span class=\"blank\"></span></p>\n";
        html += paragraph(catalog.get("quiz.legend")) + "<ol>\n";
        for (const practice::Exercise& exercise : assignment.exercises) {
            const std::vector<practice::Quiz> quizzes =
                practice::quizzes_of(assignment, exercise, "worksheet " + number);
            if (quizzes.empty()) continue;
            html += "<li><p><strong>" + escape_xml(exercise_title(exercise, language.code, catalog)) +
                    "</strong></p>\n" + exercise_html(quizzes, is_key, catalog) + "</li>\n";
        }
        html += "</ol>\n</section>\n";
    }
    return html + "</body>\n</html>\n";
}

} // namespace app
