#include "raft/practice/assignment.h"

#include <algorithm>

#include "raft/explore/tables.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/attempt.h"
#include "raft/practice/question_cases.h"

namespace practice {
namespace {

std::optional<file::Problem> unknown_case(const lesson::Task& task, const std::string& location) {
    for (std::size_t i = 0; i < task.cases.size(); ++i) {
        const std::vector<std::string_view> known = cases_of(std::get<lesson::QuestionKind>(task.what));
        if (std::ranges::count(known, task.cases[i]) > 0) continue;
        std::string message = "is \"" + file::printable(task.cases[i]) + "\", expected one of ";
        for (const std::string_view id : known)
            message.append(id == known.front() ? "" : ", ").append(id);
        return file::Problem{location + ".cases[" + std::to_string(i) + ']', message};
    }
    return std::nullopt;
}

std::optional<std::string> defect_of(const Exercise& exercise, const lesson::Challenge& challenge) {
    const auto is_made = [&](raft::Mistake mistake) {
        return exercise.setup.config.options.mistakes.contains(mistake);
    };
    if (!challenge.suspects.empty() && std::ranges::count_if(challenge.suspects, is_made) != 1)
        return "has suspects of which its world does not make exactly one, expected one";
    const Attempt start(challenge, exercise.setup);
    if (start.is_solved()) return "is solved before the first move, expected a goal that takes moves";
    const auto solution = solve(start);
    if (!solution) return "has no solution that the explorer finds, expected a goal that the allowed moves reach";
    const std::size_t moves = solution->move_count;
    if (moves <= challenge.par) return std::nullopt;
    return "has the par " + std::to_string(challenge.par) + ", expected at least " + std::to_string(moves) +
           ", the moves of the explorer's solution";
}

Mark mark_challenge(const Exercise& exercise, const lesson::Challenge& challenge, const Answer& answer) {
    Attempt attempt(challenge, exercise.setup);
    bool is_named = challenge.suspects.empty();
    // Older hand-ins may go on after a stale read, which did not solve a challenge that starts with logs.
    const bool may_go_on = challenge.goals.empty() && !exercise.setup.config.disks.empty() &&
                           exercise.setup.config.options.mistakes.contains(raft::Mistake::LeaderReadsLocally);
    const std::optional<std::size_t> line = read_line(challenge, answer.front());
    for (const std::string& move : std::span(answer).subspan(line ? 1 : 0)) {
        const auto suspect = std::ranges::find(challenge.suspects, move, write_suspect);
        if (attempt.is_solved() && suspect != challenge.suspects.end() && &move == &answer.back()) {
            is_named = exercise.setup.config.options.mistakes.contains(*suspect);
        } else if (!attempt.play(move) && !(may_go_on && attempt.is_solved())) {
            return {.has_illegal_move = true};
        }
    }
    // Provoking a hidden mistake and naming it, or its line, are worth half each.
    if (!challenge.code.empty()) {
        return {.score = (line == challenge.wrong_line ? 0.5 : 0) + (attempt.is_solved() ? 0.5 : 0),
                .move_count = attempt.move_count()};
    }
    return {.score = !attempt.is_solved() ? 0 : is_named ? 1 : 0.5, .move_count = attempt.move_count()};
}

} // namespace

std::uint64_t hash_of_text(std::uint64_t hash, std::string_view text) {
    for (const char c : text)
        hash = explore::hash_of(hash, static_cast<unsigned char>(c));
    return explore::hash_of(hash, text.size());
}

bool has_tasks(const lesson::Lesson& lesson) {
    return std::ranges::any_of(lesson.chapters, [](const lesson::Chapter& chapter) {
        return std::ranges::any_of(chapter.steps, [](const lesson::Step& step) { return step.task.has_value(); });
    });
}

std::variant<Assignment, file::Problem> assignment_of(const lesson::Lesson& lesson, std::span<const Exercise> shipped) {
    Assignment assignment{.title = lesson.title, .is_homework = lesson.is_homework};
    std::uint64_t hash = hash_of_text(0, lesson.title.in({}));
    for (std::size_t c = 0; c < lesson.chapters.size(); ++c) {
        const lesson::Chapter& chapter = lesson.chapters[c];
        for (std::size_t s = 0; s < chapter.steps.size(); ++s) {
            const lesson::Step& step = chapter.steps[s];
            const std::string location = lesson::name_of_step(lesson, c, s) + ": task";
            if (!step.task) return file::Problem{location, "is missing, expected one in every step or in none"};
            if (auto problem = unknown_case(*step.task, location)) return std::move(*problem);
            const auto episode = std::ranges::upper_bound(chapter.episodes, s, {}, &lesson::Episode::first_step);
            Exercise exercise{step.id, *step.task, step.text, std::prev(episode)->setup, {}};
            if (const auto* reference = std::get_if<lesson::ShippedTask>(&step.task->what)) {
                const auto found = std::ranges::find(shipped, reference->id, &Exercise::id);
                if (found == shipped.end()) {
                    return file::Problem{location + ".challenge",
                                         "is \"" + file::printable(reference->id) +
                                             "\", expected a challenge that comes with the program"};
                }
                exercise = *found;
            }
            exercise.id = step.id;
            exercise.chapter_title = chapter.title;
            hash = hash_of_text(hash, step.id);
            for (const std::string& id : step.task->cases)
                hash = hash_of_text(hash, id);
            assignment.exercises.push_back(std::move(exercise));
        }
    }
    assignment.fingerprint = std::to_string(hash % 1'000'000'000'000);
    return assignment;
}

std::vector<lesson::Defect> defects_of(const Assignment& assignment) {
    std::vector<lesson::Defect> defects;
    for (std::size_t i = 0; i < assignment.exercises.size(); ++i) {
        const Exercise& exercise = assignment.exercises[i];
        const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what);
        if (auto message = challenge == nullptr ? std::nullopt : defect_of(exercise, *challenge)) {
            defects.push_back(
                {i, "step " + std::to_string(i + 1) + " '" + exercise.id + "': task", std::move(*message)});
        }
    }
    return defects;
}

std::string write_suspect(raft::Mistake mistake) {
    return "name " + std::string(raft::info(mistake).id);
}

std::string write_line(std::size_t line) {
    return "line " + std::to_string(line);
}

std::optional<std::size_t> read_line(const lesson::Challenge& challenge, std::string_view text) {
    for (std::size_t line = 1; line <= challenge.code.size(); ++line) {
        if (text == write_line(line)) return line;
    }
    return std::nullopt;
}

std::string normalized_student(std::string_view name) {
    std::string normalized = file::normalize_name(name);
    std::erase_if(normalized, [](char c) { return static_cast<unsigned char>(c) <= ' '; });
    return normalized;
}

std::vector<Quiz> quizzes_of(const Assignment& assignment, const Exercise& exercise, std::string_view student) {
    return quizzes_of(assignment, exercise, student, 0);
}

std::vector<Quiz> quizzes_of(const Assignment& assignment, const Exercise& exercise, std::string_view student,
                             std::uint32_t restarts) {
    if (const auto* decisions = std::get_if<lesson::Decisions>(&exercise.task.what))
        return quizzes_of(*decisions, Attempt({}, exercise.setup).world().servers[decisions->node].node);
    const auto* kind = std::get_if<lesson::QuestionKind>(&exercise.task.what);
    if (kind == nullptr) return {};
    const std::vector<std::string>& cases = exercise.task.cases;
    // The fingerprint of the shipped challenges changes when one is added, and a stored try must outlast that.
    std::uint64_t seed = cases.empty() || assignment.is_homework ? hash_of_text(0, assignment.fingerprint) : restarts;
    seed = hash_of_text(hash_of_text(seed, exercise.id), normalized_student(student));
    return cases.empty() ? generate_quizzes(*kind, seed) : quizzes_of_cases(cases, seed);
}

Mark mark(const Assignment& assignment, const Exercise& exercise, std::string_view student, const Answer& answer) {
    if (answer.empty()) return {};
    if (const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what))
        return mark_challenge(exercise, *challenge, answer);
    const std::vector<Quiz> quizzes = quizzes_of(assignment, exercise, student);
    if (answer.size() > quizzes.size()) return {.has_illegal_move = true};
    double correct = 0;
    for (std::size_t i = 0; i < answer.size(); ++i)
        correct += answer[i] == quizzes[i].correct ? 1 : 0;
    return {.score = correct / static_cast<double>(quizzes.size())};
}

} // namespace practice
