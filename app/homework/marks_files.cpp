#include "app/homework/marks_files.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "app/homework/review.h"
#include "app/practice/assignment_files.h"
#include "raft/core/join.h"
#include "raft/file/text/json_writer.h"

namespace app {
namespace {

using file::Json;

std::optional<int> task_points(const Assignment& assignment, const HandInRow& row, std::size_t task) {
    if (row.tasks.empty() || row.tasks[task].outcome == TaskOutcome::Changed) return std::nullopt;
    return points_of(assignment.exercises[task], row.tasks[task]);
}

Json points_json(std::optional<int> hundredths) {
    return hundredths ? Json(*hundredths / 100.0) : Json();
}

Json row_json(const Assignment& assignment, const HandInRow& row) {
    Json object{{"student", row.student().empty() ? Json() : Json(row.student())},
                {"file", row.file},
                {"status", kHandInStatusNames[static_cast<std::size_t>(row.status)]},
                {"tasks", nullptr},
                {"total", points_json(total_points(assignment, row))}};
    for (std::size_t i = 0; i < row.tasks.size(); ++i) {
        const std::string& id = assignment.exercises[i].id;
        object["tasks"][id] = points_json(task_points(assignment, row, i));
        if (row.tasks[i].outcome == TaskOutcome::Unanswered) object["unanswered"].push_back(id);
    }
    if (!row.account.id.empty()) object.update({{"platform", row.account.platform}, {"id", row.account.id}});
    if (!row.account.name.empty()) object["name"] = row.account.name;
    if (row.has_hand_in() && !row.is_anonymous && row.hand_in.student != row.student())
        object["typed"] = row.hand_in.student;
    if (row.line > 0) object["line"] = row.line;
    for (const HandInFlag flag : row.flags)
        object["flags"].push_back(kHandInFlagNames[static_cast<std::size_t>(flag)]);
    if (!row.earlier_grade.empty()) object["earlier_grade"] = row.earlier_grade;
    if (!row.platform_status.empty()) object["platform_status"] = row.platform_status;
    return object;
}

// Gradescope calls the result of a task a test.
Json gradescope_test(const Assignment& assignment, const HandInRow& row, std::size_t task, const Language& language) {
    const Exercise& exercise = assignment.exercises[task];
    return {{"name", numbered_title(assignment, task, language)},
            {"score", points_json(points_of(exercise, row.tasks[task]))},
            {"max_score", exercise.points},
            {"output", review_text(review_task(assignment, row, task, language).finish(), language.catalog)},
            {"visibility", "after_published"}};
}

} // namespace

Resumable<std::string> marks_csv(const Marking& marking, const render::Catalog& catalog, bool has_decimal_comma) {
    const Assignment& assignment = *marking.assignment();
    const bool has_accounts =
        std::ranges::any_of(marking.rows(), [](const HandInRow& row) { return !row.account.platform.empty(); });
    const char separator = has_decimal_comma ? ';' : ',';
    std::string csv = std::string(kByteOrderMark) + csv_text(catalog.get("marks.student"));
    const auto add_texts = [&](std::initializer_list<std::string_view> texts) {
        for (const std::string_view text : texts)
            csv += separator + csv_text(text);
    };
    const auto add_points = [&](std::optional<int> hundredths) {
        std::string number = hundredths ? points_text(*hundredths) : "";
        if (has_decimal_comma) std::ranges::replace(number, '.', ',');
        csv += separator + number;
    };
    for (const Exercise& exercise : assignment.exercises)
        add_texts({exercise.id});
    add_texts({catalog.get("marks.total"), catalog.get("marks.note"), catalog.get("marks.file")});
    if (has_accounts) add_texts({catalog.get("marks.line"), catalog.get("marks.id"), catalog.get("marks.name")});
    for (const HandInRow& row : marking.rows()) {
        csv += "\r\n" + csv_text(row.student());
        for (std::size_t task = 0; task < assignment.exercises.size(); ++task)
            add_points(task_points(assignment, row, task));
        add_points(total_points(assignment, row));
        add_texts({note_text(row, catalog), row.file});
        if (has_accounts) add_texts({row.line == 0 ? "" : std::to_string(row.line), row.account.id, row.account.name});
        co_await kRowEffort;
    }
    co_return csv + "\r\n";
}

std::string marks_json(const Marking& marking) {
    const auto line_of = [&](const HandInRow& row) {
        return "\n  " + file::one_line(row_json(*marking.assignment(), row));
    };
    return '[' + raft::join(marking.rows(), ",", line_of) + "\n]\n";
}

bool is_from_moodle(const Marking& marking) {
    return std::ranges::any_of(marking.rows(), [](const HandInRow& row) { return row.account.platform == "moodle"; });
}

// A student sees at once whether the upload could be marked, but the points only when the teacher publishes them.
std::string gradescope_results(const Marking& marking, const Language& language) {
    const Assignment& assignment = *marking.assignment();
    std::vector<const HandInRow*> rows;
    for (const HandInRow& row : marking.rows())
        rows.push_back(&row);
    const HandInRow* marked = deciding_row(assignment, rows);
    std::string output(language.catalog.get(marked == nullptr ? "marks.not_received" : "marks.received"));
    // Gradescope needs a score, so a changed task counts as 0 there, and the output says so.
    const auto outdated = std::ranges::find(rows, HandInStatus::TaskChanged, &HandInRow::status);
    if (marked == nullptr && outdated != rows.end()) {
        marked = *outdated;
        output = language.catalog.get("marks.received_outdated");
    }
    for (const HandInRow* row : rows) {
        if (row->needs_attention()) output += '\n' + row->file + ": " + short_note_text(*row, language.catalog);
    }

    Json tests = Json::array();
    int total = 0;
    if (marked != nullptr) {
        for (std::size_t task = 0; task < assignment.exercises.size(); ++task) {
            total += points_of(assignment.exercises[task], marked->tasks[task]);
            tests.push_back(gradescope_test(assignment, *marked, task, language));
        }
    }
    const Json results{{"score", points_json(total)}, {"output", output}, {"output_format", "text"}, {"tests", tests}};
    return indented_json(results);
}

} // namespace app
