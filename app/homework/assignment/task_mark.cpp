#include "app/homework/assignment/task_mark.h"

#include <algorithm>
#include <cstdlib>

#include "raft/practice/attempt.h"

namespace app {
namespace {

using enum WrongAnswer::Kind;

TaskMark with_outcome(TaskMark mark) {
    if (mark.score >= 1) {
        mark.outcome = TaskOutcome::Right;
    } else if (mark.score > 0) {
        mark.outcome = TaskOutcome::Partial;
    } else {
        mark.outcome = TaskOutcome::Wrong;
    }
    return mark;
}

TaskMark mark_challenge(const Exercise& exercise, const lesson::Challenge& challenge, const Answer& answer) {
    TaskMark mark;
    practice::Attempt attempt(challenge, exercise.setup);
    bool has_named_mistake = challenge.suspects.empty();
    // In earlier versions, a stale read did not solve a challenge that starts with logs. Their hand-ins may therefore
    // have further moves after the challenge is solved.
    const bool allows_extra_moves = challenge.goals.empty() && !exercise.setup.config.disks.empty() &&
                                    exercise.setup.config.options.mistakes.has(raft::MistakeInfo::NeedsReads);
    // The answer may begin with a line of code and end with a suspect. The rest are moves.
    const std::optional<std::size_t> line = read_line(challenge, answer.front());
    const bool is_line_right = line && challenge.is_wrong_line(*line);
    if (line && !is_line_right) mark.wrong.push_back({Line, static_cast<int>(*line)});
    for (const std::string& move : std::span(answer).subspan(line ? 1 : 0)) {
        const auto suspect = std::ranges::find(challenge.suspects, move, write_suspect);
        const bool is_last = &move == &answer.back();
        if (is_last && attempt.is_solved() && suspect != challenge.suspects.end()) {
            has_named_mistake = exercise.setup.config.options.mistakes.contains(*suspect);
            if (!has_named_mistake) mark.wrong.push_back({Suspect, static_cast<int>(*suspect)});
        } else if (!attempt.play(move) && !(allows_extra_moves && attempt.is_solved())) {
            return {TaskOutcome::Illegal};
        }
    }
    if (!attempt.is_solved()) mark.wrong.push_back({Unsolved});
    // Half of the score is for solving the challenge, and half for naming the mistake or its line of code. If there is
    // nothing to name, solving earns both halves.
    const bool is_found = challenge.code.empty() ? attempt.is_solved() && has_named_mistake : is_line_right;
    mark.score = (attempt.is_solved() ? 0.5 : 0) + (is_found ? 0.5 : 0);
    mark.move_count = attempt.move_count();
    return with_outcome(std::move(mark));
}

WrongAnswer wrong_answer(const practice::Quiz& quiz, const std::string& given) {
    if (given == "yes") return {Yes};
    if (given == "no") return {No};
    if (quiz.kind == practice::Quiz::Kind::Electable) {
        const bool has_extra_node = given.find_first_not_of(quiz.correct) != std::string::npos;
        return {has_extra_node ? ExtraNode : MissingNode};
    }
    const int difference = std::stoi(given) - std::stoi(quiz.correct);
    return {difference > 0 ? TooHigh : TooLow, std::abs(difference)};
}

TaskMark mark_questions(const std::vector<practice::Quiz>& quizzes, const Answer& answer) {
    if (answer.size() > quizzes.size()) return {TaskOutcome::Illegal};
    // Deselecting every node of a set leaves an empty word.
    if (std::ranges::all_of(answer, &std::string::empty)) return {};
    TaskMark mark;
    for (std::size_t i = 0; i < answer.size(); ++i) {
        if (answer[i] == quizzes[i].correct) {
            ++mark.score;
        } else if (is_offered(quizzes[i], answer[i])) {
            mark.wrong.push_back(wrong_answer(quizzes[i], answer[i]));
            if (quizzes.size() > 1) mark.wrong.back().question = i + 1;
        }
    }
    mark.score /= static_cast<double>(quizzes.size());
    return with_outcome(std::move(mark));
}

} // namespace

Resumable<TaskMark> mark_task(const Assignment& assignment, const Exercise& exercise, std::string_view student,
                              const Answer& answer) {
    if (answer.empty()) co_return TaskMark();
    if (const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what))
        co_return mark_challenge(exercise, *challenge, answer);
    const std::vector<practice::Quiz> quizzes = co_await quizzes_in_steps(assignment, exercise, student);
    co_return mark_questions(quizzes, answer);
}

bool is_offered(const practice::Quiz& quiz, const std::string& given) {
    if (quiz.kind != practice::Quiz::Kind::Electable) return std::ranges::count(quiz.choices, given) > 0;
    // A set of nodes has their letters in the order of the choices.
    std::string_view rest = given;
    for (const std::string& node : quiz.choices) {
        if (rest.starts_with(node)) rest.remove_prefix(node.size());
    }
    return !given.empty() && rest.empty();
}

} // namespace app
