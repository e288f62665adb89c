#include "app/homework/assignment/assignment.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "app/homework/assignment/student_names.h"
#include "app/system/text_hash.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/attempt.h"
#include "raft/practice/question_cases.h"
#include "raft/practice/quiz_attempts.h"

namespace app {
namespace {

std::optional<file::Problem> unknown_case(const lesson::Task& task, const std::string& location) {
    for (std::size_t i = 0; i < task.cases.size(); ++i) {
        const std::vector<std::string_view> known = practice::cases_of(std::get<lesson::QuestionKind>(task.what));
        if (std::ranges::count(known, task.cases[i]) > 0) continue;
        const std::string message =
            "is \"" + file::printable(task.cases[i]) + "\", expected one of " + raft::join(known, ", ");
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
    const practice::Attempt start(challenge, exercise.setup);
    if (start.is_solved()) return "is solved before the first move, expected a goal that takes moves";
    const auto solution = practice::solve(start);
    if (!solution) return "has no solution that the explorer finds, expected a goal that the allowed moves reach";
    const std::size_t moves = solution->move_count;
    if (moves <= challenge.par) return std::nullopt;
    return "has the par " + std::to_string(challenge.par) + ", expected at least " + std::to_string(moves) +
           ", the moves of the explorer's solution";
}

// Returns what decides the mark of a task that the file spells out. Parsed conditions cannot be written back as text,
// so this uses the file's JSON. nlohmann::json sorts the keys, so their order in the file does not matter.
std::string definition_of(nlohmann::json& chapter, std::size_t step, std::size_t first_step_of_world) {
    nlohmann::json& task = chapter["beats"][step]["task"];
    nlohmann::json& owner_of_world = first_step_of_world == 0 ? chapter : chapter["beats"][first_step_of_world];
    std::string text = owner_of_world["world"].dump();
    for (const char* key : {"moves", "suspects", "wrong_line", "node", "messages"})
        text += task[key].dump();
    if (!task["goals"].empty()) text += task["goals"].back()["when"].dump();
    return text;
}

// Hand-ins store digests, so this must never change.
// `definition` counts only for a task that the file spells out. Other tasks use their shipped id or their kind.
std::string digest_of(const lesson::Step& step, std::string_view definition) {
    if (const auto* shipped = std::get_if<lesson::ShippedTask>(&step.task->what)) definition = shipped->id;
    if (const auto* kind = std::get_if<lesson::QuestionKind>(&step.task->what))
        definition = lesson::kQuestionKinds[static_cast<std::size_t>(*kind)];
    std::uint64_t hash = hash_of_text(hash_of_text(0, step.id), definition);
    for (const std::string& id : step.task->cases)
        hash = hash_of_text(hash, id);
    return std::to_string(hash % 10'000'000);
}

// Only the students' copy of homework can do without the faulty line, because it never judges an answer.
bool lacks_needed_line(const lesson::Lesson& lesson, const lesson::Task& task) {
    if (lesson.source.empty() || (lesson.is_homework && lesson.homework.is_for_students)) return false;
    const auto* challenge = std::get_if<lesson::Challenge>(&task.what);
    return challenge != nullptr && !challenge->code.empty() && challenge->wrong_line == 0;
}

} // namespace

bool has_tasks(const lesson::Lesson& lesson) {
    return std::ranges::any_of(lesson.chapters, [](const lesson::Chapter& chapter) {
        return std::ranges::any_of(chapter.steps, [](const lesson::Step& step) { return step.task.has_value(); });
    });
}

std::variant<Assignment, file::Problem> assignment_of(const lesson::Lesson& lesson, std::span<const Exercise> shipped) {
    Assignment assignment{.title = lesson.title,
                          .is_homework = lesson.is_homework,
                          .settings = lesson.homework,
                          .instructions = lesson.about,
                          .source = lesson.source};
    const bool has_digests = lesson.is_homework && !lesson.source.empty();
    nlohmann::json source = has_digests ? nlohmann::json::parse(lesson.source) : nlohmann::json();
    std::uint64_t hash = hash_of_text(0, lesson.title.in({}));
    for (std::size_t chapter_index = 0; chapter_index < lesson.chapters.size(); ++chapter_index) {
        const lesson::Chapter& chapter = lesson.chapters[chapter_index];
        for (std::size_t step_index = 0; step_index < chapter.steps.size(); ++step_index) {
            const lesson::Step& step = chapter.steps[step_index];
            const std::string location = lesson::name_of_step(lesson, chapter_index, step_index) + ": task";
            if (!step.task) return file::Problem{location, "is missing, expected one in every step or in none"};
            if (auto problem = unknown_case(*step.task, location)) return std::move(*problem);
            if (lacks_needed_line(lesson, *step.task)) {
                return file::Problem{location + ".wrong_line",
                                     "is missing as in a students' copy, expected the teacher's copy"};
            }
            const auto next_episode =
                std::ranges::upper_bound(chapter.episodes, step_index, {}, &lesson::Episode::first_step);
            const auto episode = std::prev(next_episode);
            Exercise exercise{step.id, *step.task, step.text, episode->setup, {}};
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
            exercise.points = step.points;
            if (has_digests) {
                nlohmann::json& its_chapter = source["chapters"][chapter_index];
                const nlohmann::json stored = its_chapter["beats"][step_index]["task"]["digest"];
                exercise.digest = stored.is_string()
                                      ? stored.get<std::string>()
                                      : digest_of(step, definition_of(its_chapter, step_index, episode->first_step));
            }
            hash = hash_of_text(hash, step.id);
            for (const std::string& id : step.task->cases)
                hash = hash_of_text(hash, id);
            assignment.exercises.push_back(std::move(exercise));
        }
    }
    // The id comes first, then a stored fingerprint, and the hash only if the file has neither.
    assignment.fingerprint = lesson.homework.id.empty() ? lesson.homework.fingerprint : lesson.homework.id;
    if (assignment.fingerprint.empty()) assignment.fingerprint = std::to_string(hash % 1'000'000'000'000);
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

std::string variant_name(const Assignment& assignment, std::string_view student) {
    return assignment.settings.id.empty() ? normalized_student(student) : folded_name(student);
}

Resumable<std::vector<practice::Quiz>> quizzes_in_steps(const Assignment& assignment, const Exercise& exercise,
                                                        std::string_view student, std::uint32_t restarts) {
    if (const auto* decisions = std::get_if<lesson::Decisions>(&exercise.task.what)) {
        const practice::Attempt start({}, exercise.setup);
        co_return practice::quizzes_of(*decisions, start.world().servers[decisions->node].node);
    }
    const auto* kind = std::get_if<lesson::QuestionKind>(&exercise.task.what);
    if (kind == nullptr) co_return std::vector<practice::Quiz>();
    const std::vector<std::string>& cases = exercise.task.cases;
    // Practice does not use the fingerprint as its seed. Adding a shipped challenge changes the fingerprint, and stored
    // answers would then no longer match their questions.
    const bool is_practice_with_cases = !cases.empty() && !assignment.is_homework;
    std::uint64_t seed = is_practice_with_cases ? restarts : hash_of_text(0, assignment.fingerprint);
    seed = hash_of_text(hash_of_text(seed, exercise.id), variant_name(assignment, student));
    if (!cases.empty()) co_return practice::quizzes_of_cases(cases, seed);
    const practice::QuizAttempts attempt = practice::quiz_attempts(*kind, seed);
    while (true) {
        std::optional<std::vector<practice::Quiz>> quizzes = attempt();
        if (quizzes) co_return std::move(*quizzes);
        co_await kStepEffort;
    }
}

std::vector<practice::Quiz> quizzes_of(const Assignment& assignment, const Exercise& exercise, std::string_view student,
                                       std::uint32_t restarts) {
    return quizzes_in_steps(assignment, exercise, student, restarts).finish();
}

} // namespace app
