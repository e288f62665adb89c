#include "app/homework/review.h"

#include <fmt/format.h>
#include <algorithm>

#include "app/homework/assignment/student_names.h"
#include "app/play/text/flaw_text.h"
#include "app/practice/challenge_text.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "raft/core/join.h"

namespace app {
namespace {

using render::Catalog;

constexpr std::size_t kMaxShownBytes = 300;

std::string status_key(HandInStatus status) {
    return "marks." + std::string(kHandInStatusNames[static_cast<std::size_t>(status)]);
}

// Returns a text for each flag of the row. `suffix` ends its key in the catalog.
std::vector<std::string> flag_texts(const HandInRow& row, std::string_view suffix, const Catalog& catalog) {
    std::vector<HandInFlag> flags(row.flags.begin(), row.flags.end());
    // A narrow column shows only the first, and these two say which grade the student gets.
    std::ranges::stable_sort(
        flags, {}, [](HandInFlag flag) { return flag != HandInFlag::GradeKept && flag != HandInFlag::GradeReplaced; });
    std::vector<std::string> texts;
    for (const HandInFlag flag : flags) {
        const std::string key = fmt::format("marks.{}{}", kHandInFlagNames[static_cast<std::size_t>(flag)], suffix);
        texts.push_back(catalog.fill(key, {{"file", file::printable(row.other_file, kMaxShownBytes)},
                                           {"typed", file::printable(row.hand_in.student, kMaxShownBytes)},
                                           {"grade", row.earlier_grade},
                                           {"status", file::printable(row.platform_status, kMaxShownBytes)}}));
    }
    return texts;
}

std::string_view wrong_answer_key(WrongAnswer::Kind kind) {
    using enum WrongAnswer::Kind;
    switch (kind) {
        case Yes: return "review.said_yes";
        case No: return "review.said_no";
        case TooHigh: return "review.too_high";
        case TooLow: return "review.too_low";
        case ExtraNode: return "review.extra_node";
        case MissingNode: return "review.missing_node";
        case Unsolved: return "review.goal_missed";
        case Line: return "review.line";
        case Suspect: break; // its text is the name of the mistake
    }
    return {};
}

void review_questions(std::span<const practice::Quiz> quizzes, const Answer& answer, const Catalog& catalog,
                      TaskReview& review) {
    std::vector<std::string> lost; // the numbers of the questions that cost points
    for (std::size_t i = 0; i < quizzes.size(); ++i) {
        review.questions.push_back(
            {review_answer(quizzes[i], i < answer.size() ? answer[i] : "", catalog), quizzes[i]});
        if (review.questions.back().outcome != TaskOutcome::Right) lost.push_back(std::to_string(i + 1));
    }
    if (quizzes.size() > 1 && !lost.empty())
        review.findings.push_back(catalog.fill("review.lost_in", {{"numbers", raft::join(lost, ", ")}}));
}

std::string goal_finding(const lesson::Challenge& challenge, const Language& language) {
    const lesson::Texts& goal = challenge.goals.empty() ? challenge.violation : challenge.goals.back().text;
    const std::string text = goal.empty() ? std::string(language.catalog.get("practice.break_property"))
                                          : localized_text(goal, language.code);
    return language.catalog.fill("practice.goal_is", {{"goal", text}});
}

// Says whether the student has found the wrong line of the challenge's code.
std::string wrong_line_finding(const lesson::Challenge& challenge, std::optional<std::size_t> given,
                               const Catalog& catalog) {
    const auto line_text = [&](std::size_t number) {
        return wrong_answer_text({WrongAnswer::Kind::Line, static_cast<int>(number)}, catalog);
    };
    const std::size_t expected = given && challenge.is_wrong_line(*given) ? *given : challenge.wrong_line;
    return verdict_text(given ? line_text(*given) : "", line_text(expected), catalog);
}

// The answer consists of the moves. A line of the code may precede them, and a suspected mistake may follow them.
void review_challenge(const Exercise& exercise, std::span<const std::string> answer, const Language& language,
                      TaskReview& review) {
    const Catalog& catalog = language.catalog;
    const auto& challenge = std::get<lesson::Challenge>(exercise.task.what);
    const std::optional<std::size_t> line = answer.empty() ? std::nullopt : read_line(challenge, answer.front());
    practice::Attempt attempt(challenge, exercise.setup);
    for (const std::string& word : answer.subspan(line ? 1 : 0)) {
        const std::optional<practice::PlayerMove> move = attempt.find_move(word);
        if (!move) break;
        review.moves.push_back(move_text(*move, attempt, catalog));
        attempt.play(word);
    }
    std::vector<std::string>& findings = review.findings;
    findings.push_back(goal_finding(challenge, language));
    if (attempt.is_solved()) {
        findings.emplace_back(catalog.get("review.solved"));
    } else {
        findings.emplace_back(catalog.get(review.moves.empty() ? "review.no_moves" : "review.unsolved"));
    }
    if (!challenge.code.empty()) findings.push_back(wrong_line_finding(challenge, line, catalog));

    std::string named_mistake;
    std::string actual_mistake;
    for (const raft::Mistake suspect : challenge.suspects) {
        const bool is_named = !answer.empty() && answer.back() == write_suspect(suspect);
        const bool is_actual = exercise.setup.config.options.mistakes.contains(suspect);
        if (is_named) named_mistake = flaw_name(suspect, catalog);
        if (is_actual) actual_mistake = flaw_name(suspect, catalog);
    }
    if (!actual_mistake.empty()) findings.push_back(verdict_text(named_mistake, actual_mistake, catalog));
    // The text for a solved challenge describes the winning run.
    const std::string explanation =
        localized_text(attempt.is_solved() ? exercise.task.why : exercise.task.hint, language.code);
    if (!explanation.empty())
        findings.push_back(attempt.is_solved() ? explanation : catalog.fill("review.idea", {{"hint", explanation}}));
}

} // namespace

std::string points_text(int hundredths) {
    return fmt::format("{}", hundredths / 100.0);
}

std::string score_text(int hundredths, int max_hundredths, const Catalog& catalog) {
    return catalog.fill("review.score", {{"points", points_text(hundredths)}, {"max", points_text(max_hundredths)}});
}

std::string_view outcome_text(TaskOutcome outcome, const Catalog& catalog) {
    return catalog.get("review.outcome_" + std::string(kTaskOutcomeNames[static_cast<std::size_t>(outcome)]));
}

std::string task_result_text(const Exercise& exercise, const TaskMark& mark, const Catalog& catalog) {
    std::string outcome(outcome_text(mark.outcome, catalog));
    if (mark.outcome == TaskOutcome::Changed || exercise.points == 0) return outcome;
    return fmt::format("{} · {} / {}", outcome, points_text(points_of(exercise, mark)), exercise.points);
}

std::string wrong_answer_text(const WrongAnswer& wrong, const Catalog& catalog) {
    if (wrong.kind == WrongAnswer::Kind::Suspect) return flaw_name(static_cast<raft::Mistake>(wrong.value), catalog);
    std::string text = catalog.fill(wrong_answer_key(wrong.kind), {{"number", std::to_string(wrong.value)}});
    if (wrong.question == 0) return text;
    return catalog.fill("review.in_question", {{"answer", text}, {"number", std::to_string(wrong.question)}});
}

std::string numbered_title(const Assignment& assignment, std::size_t task, const Language& language) {
    return std::to_string(task + 1) + ". " +
           exercise_title(assignment.exercises[task], language.code, language.catalog);
}

std::string row_title(const HandInRow& row) {
    std::string title = row.student().empty() ? row.place() : row.student();
    if (!names_agree(title, row.account.name)) title += " · " + row.account.name;
    return file::printable(title, kMaxShownBytes);
}

std::string status_text(const HandInRow& row, const Catalog& catalog) {
    if (row.status == HandInStatus::Marked) return {};
    if (row.status == HandInStatus::Resubmitted && row.account.id.empty())
        return std::string(catalog.get("marks.resubmitted_or_namesake"));
    std::vector<std::string> changed;
    for (std::size_t i = 0; i < row.tasks.size(); ++i) {
        if (row.tasks[i].outcome == TaskOutcome::Changed) changed.push_back(std::to_string(i + 1));
    }
    return catalog.fill(status_key(row.status), {{"tasks", raft::join(changed, ", ")}});
}

std::string note_text(const HandInRow& row, const Catalog& catalog) {
    std::vector<std::string> sentences;
    if (row.status != HandInStatus::Marked) sentences.push_back(status_text(row, catalog));
    if (row.status == HandInStatus::TaskChanged) sentences.emplace_back(catalog.get("marks.restore_task"));
    std::ranges::move(flag_texts(row, "", catalog), std::back_inserter(sentences));
    return raft::join(sentences, " ");
}

std::string short_note_text(const HandInRow& row, const Catalog& catalog) {
    std::vector<std::string> parts;
    if (row.status != HandInStatus::Marked) parts.emplace_back(catalog.get(status_key(row.status) + ".short"));
    std::ranges::move(flag_texts(row, ".short", catalog), std::back_inserter(parts));
    return raft::join(parts, " · ");
}

Resumable<TaskReview> review_task(const Assignment& assignment, const HandInRow& row, std::size_t task,
                                  const Language& language) {
    const Exercise& exercise = assignment.exercises[task];
    const Answer& answer = row.answer_to(exercise);
    const TaskOutcome outcome = row.tasks[task].outcome;
    TaskReview review;
    if (exercise.points == 0) review.findings.emplace_back(language.catalog.get("review.dropped"));
    if (outcome == TaskOutcome::Illegal) review.findings.emplace_back(language.catalog.get("marks.illegal_move"));
    if (outcome == TaskOutcome::Changed) {
        review.findings.emplace_back(language.catalog.get("review.changed"));
    } else if (std::holds_alternative<lesson::Challenge>(exercise.task.what)) {
        review_challenge(exercise, answer, language.with_names(exercise.setup.config.names), review);
    } else {
        std::vector<practice::Quiz> quizzes = co_await quizzes_in_steps(assignment, exercise, row.hand_in.student);
        review_questions(std::move(quizzes), answer, language.catalog, review);
    }
    co_return review;
}

std::string review_text(const TaskReview& review, const Catalog& catalog) {
    std::string text;
    for (const std::string& finding : review.findings)
        text += finding + '\n';
    for (const TaskReview::Question& question : review.questions)
        text += question_as_text(question.quiz, catalog) + '\n' + question.verdict + '\n' + question.reason + '\n';
    return lesson::strip_markup(text);
}

} // namespace app
