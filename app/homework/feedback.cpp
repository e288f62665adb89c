#include "app/homework/feedback.h"

#include <fmt/format.h>

#include "app/framework/text/html_text.h"
#include "app/homework/question_html.h"
#include "app/homework/review.h"
#include "app/practice/quiz_text.h"
#include "app/system/file_system.h"
#include "app/system/text_hash.h"
#include "render/scene/svg.h"

namespace app {
namespace {

using render::escape_xml;

constexpr std::string_view kFeedbackCss = R"(
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font-size: 15px; line-height: 1.5; }
h1 { font-size: 1.5em; margin-bottom: .2em; }
h2 { font-size: 1.1em; margin: 1.4em 0 .3em; padding-top: .7em; border-top: 1px solid #d5dae0; }
h2 small { float: right; font-weight: normal; }
p { margin: .4em 0; }
section { break-inside: avoid; }
.logs { margin-top: .8em; }
.right { color: #11693a; }
.wrong, .illegal, .partial, .changed { color: #b3261e; }
.unanswered, .minor { color: #56616d; }
pre { white-space: pre-wrap; }
ol { columns: 18em; font-size: .9em; }
)";

std::string css_class_of(TaskOutcome outcome) {
    return std::string(kTaskOutcomeNames[static_cast<std::size_t>(outcome)]);
}

std::string reviewed_question_html(const TaskReview::Question& question, const render::Catalog& catalog) {
    const render::TermTable table = printed_table_of(question.quiz);
    std::string html = table_html(table);
    const bool shows_match_indexes = table.rows.back().match_index.has_value();
    if (shows_match_indexes) html += paragraph_html(catalog.get("quiz.legend_leader"), "minor");
    for (const std::string& fact : quiz_facts(question.quiz, catalog))
        html += paragraph_html(fact);
    html += paragraph_html(quiz_question(question.quiz, catalog)) +
            paragraph_html(question.verdict, css_class_of(question.outcome));
    return html + paragraph_html(question.reason) + paragraph_html(question.details, "minor");
}

std::string numbered_code_html(const lesson::Challenge& challenge) {
    if (challenge.code.empty()) return {};
    std::string html = "<pre>";
    for (std::size_t i = 0; i < challenge.code.size(); ++i)
        html += fmt::format("{:2}  {}\n", i + 1, escape_xml(challenge.code[i]));
    return html + "</pre>\n";
}

std::string reviewed_moves_html(const TaskReview& review) {
    if (review.moves.empty()) return {};
    std::string html = "<ol>\n";
    for (const std::string& move : review.moves)
        html += "<li>" + html_of(move, {raft::kMaxNodes}) + "</li>\n";
    return html + "</ol>\n";
}

Resumable<std::string> reviewed_task_html(const Assignment& assignment, const HandInRow& row, std::size_t task,
                                          const Language& language) {
    const Exercise& exercise = assignment.exercises[task];
    const TaskOutcome outcome = row.tasks[task].outcome;
    std::string html = fmt::format("<section>\n<h2>{} <small class=\"{}\">{}</small></h2>\n",
                                   escape_xml(numbered_title(assignment, task, language)), css_class_of(outcome),
                                   escape_xml(task_result_text(exercise, row.tasks[task], language.catalog)));
    if (const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what))
        html += numbered_code_html(*challenge);
    const TaskReview review = co_await review_task(assignment, row, task, language);
    for (const std::string& finding : review.findings)
        html += paragraph_html(finding);
    for (const TaskReview::Question& question : review.questions)
        html += reviewed_question_html(question, language.catalog);
    co_return html + reviewed_moves_html(review) + "</section>\n";
}

// Says what is wrong with a hand-in, after the name of its file.
std::string hand_in_status_html(const HandInRow& row, const render::Catalog& catalog) {
    std::string text = file::printable(row.file.substr(row.file.rfind('/') + 1));
    if (!text.empty()) text += ": ";
    text += status_text(row, catalog);
    return "<p class=\"wrong\">" + escape_xml(text) + "</p>\n";
}

std::string feedback_file_name(const HandInRow& row) {
    const Account& account = row.account;
    if (account.platform == "moodle")
        return fmt::format("{}_{}_assignsubmission_file_feedback.html", file_stem(account.name), account.id);
    std::string name = row.student();
    if (account.id.empty()) {
        // The teacher needs to know who has sent it, and the name may not tell.
        const std::string file = row.file.substr(row.file.rfind('/') + 1);
        name = file_stem(name) + ' ' + file.substr(0, file.rfind('.'));
        if (row.line != 0) name += ' ' + std::to_string(row.line);
    } else if (account.id != name) {
        name += ' ' + account.id;
    }
    // The hash tells apart students whose file names would be equal.
    const auto hash = static_cast<std::uint32_t>(hash_of_text(0, recipient_key(row)));
    return fmt::format("{}-{:08x}.html", file_stem(name), hash);
}

Resumable<std::string> hand_in_html(const Assignment& assignment, const HandInRow& row, const std::string& title,
                                    const Language& language) {
    std::string html = "<h1>" + escape_xml(title) + "</h1>\n";
    if (row.status != HandInStatus::Marked) html += hand_in_status_html(row, language.catalog);
    if (const std::optional<int> total = total_points(assignment, row))
        html += paragraph_html("**" + score_text(*total, max_points(assignment), language.catalog) + "**");
    if (row.flags.contains(HandInFlag::GradeKept))
        html += paragraph_html(std::string(language.catalog.get("review.other_grade")));
    for (std::size_t task = 0; task < row.tasks.size(); ++task) {
        const std::string section = co_await reviewed_task_html(assignment, row, task, language);
        html += section;
        co_await kStepEffort; // it has run the engine
    }
    co_return html;
}

Resumable<ExportedText> page_of_rows(Assignment assignment, std::vector<HandInRow> rows, const Language& language) {
    const std::string title =
        lesson::strip_markup(localized_text(assignment.title, language.code)) + " · " + row_title(rows.front());
    std::string body;
    for (const HandInRow& row : rows) {
        if (row.status == HandInStatus::Duplicate) continue;
        const std::string html = co_await hand_in_html(assignment, row, title, language);
        body += html;
    }
    // A duplicate has no marks of its own, but may come from a namesake who has given the same answers.
    if (body.empty()) {
        HandInRow marked = rows.front();
        co_await mark_row(assignment, marked);
        body = co_await hand_in_html(assignment, marked, title, language);
    }
    ExportedText page{feedback_file_name(rows.front()), html_document(language.code, title, kFeedbackCss, body)};
    co_return page;
}

} // namespace

Resumable<ExportedText> feedback_page(const Marking& marking, std::size_t student, const Language& language) {
    std::vector<HandInRow> rows;
    for (const HandInRow* row : marking.rows_of(student))
        rows.push_back(*row);
    return page_of_rows(*marking.assignment(), std::move(rows), language);
}

} // namespace app
