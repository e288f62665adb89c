#include "app/practice/assignment_work.h"

#include <algorithm>

#include "app/system/file_system.h"
#include "raft/practice/hand_in.h"

namespace app {

// Returns the key of this work in the progress file. That of the shipped challenges is fixed, so that they keep their
// progress when more are added. That of homework depends on the student, because students may share a computer.
std::string AssignmentWork::key() const {
    if (is_shipped()) return "challenges";
    if (!assignment_.is_homework) return assignment_.fingerprint;
    return assignment_.fingerprint + ' ' + practice::variant_name(assignment_, student_);
}

std::size_t AssignmentWork::open_task_count() const {
    const Work& work = stored();
    const auto is_open = [&](const practice::Exercise& exercise) { return !work.finished.contains(exercise.id); };
    return static_cast<std::size_t>(std::ranges::count_if(assignment_.exercises, is_open));
}

bool AssignmentWork::needs_student() const {
    if (!assignment_.is_homework) return false;
    const auto& digests = stored().digests;
    const auto has_other_version = [&](const practice::Exercise& exercise) {
        return digests.contains(exercise.id) && digests.at(exercise.id) != exercise.digest;
    };
    return practice::normalized_student(student_).empty() ||
           std::ranges::any_of(assignment_.exercises, has_other_version);
}

OfferTextFile AssignmentWork::hand_in_file(std::string_view language) const {
    practice::HandIn hand_in{student_, assignment_.fingerprint, stored().answers};
    for (const auto& [id, digest] : stored().digests)
        hand_in.digests.push_back(digest);
    return {file_stem(assignment_.title.in(language)) + '-' + file_stem(student_) + ".txt",
            practice::write_hand_in(hand_in) + '\n'};
}

bool AssignmentWork::is_challenge(std::size_t task) const {
    return std::holds_alternative<lesson::Challenge>(assignment_.exercises[task].task.what);
}

practice::Answer AssignmentWork::stored_answer(std::size_t task) const {
    const practice::Answers& answers = stored().answers;
    const auto found = answers.find(assignment_.exercises[task].id);
    return found == answers.end() ? practice::Answer() : found->second;
}

void AssignmentWork::store_answer(std::size_t task, const practice::Answer& answer) {
    const std::string& id = assignment_.exercises[task].id;
    Work& work = edit();
    work.answers[id] = answer;
    work.is_unfinished = assignment_.is_homework;
    // For homework only the current answer counts, because that is what the student hands in.
    if (assignment_.is_homework) work.finished.erase(id);
}

void AssignmentWork::keep_for_undo(std::size_t task, EarlierTry earlier) {
    constexpr std::size_t kMaxEarlierTries = 5;
    if (earlier.answer.empty()) return;
    std::vector<EarlierTry>& tries = edit().earlier_tries[assignment_.exercises[task].id];
    tries.push_back(std::move(earlier));
    if (tries.size() > kMaxEarlierTries) tries.erase(tries.begin());
}

bool AssignmentWork::can_undo_restart(std::size_t task) const {
    const auto tries = stored().earlier_tries.find(assignment_.exercises[task].id);
    return tries != stored().earlier_tries.end() && !tries->second.empty() && stored_answer(task).empty();
}

void AssignmentWork::undo_restart(std::size_t task) {
    const std::string& id = assignment_.exercises[task].id;
    const EarlierTry& earlier = edit().earlier_tries[id].back();
    store_answer(task, earlier.answer);
    if (earlier.restarts != restart_count(task)) edit().restarts[id] = earlier.restarts;
    if (earlier.was_helped) edit().helped.insert(id);
    edit().earlier_tries[id].pop_back();
}

// --- Challenges ---

ChallengePlayer AssignmentWork::resume_challenge(std::size_t task) const {
    const practice::Exercise& exercise = assignment_.exercises[task];
    const bool was_helped = stored().helped.contains(exercise.id);
    return {exercise, stored_answer(task), assignment_.is_homework, *languages_, was_helped};
}

ChallengePlayer AssignmentWork::restart_challenge(std::size_t task, const ChallengePlayer& last_try) {
    keep_for_undo(task, {.answer = last_try.answer(), .was_helped = last_try.was_helped()});
    // A hint counts until the challenge is solved. Only then does starting again begin a try without hints.
    const bool was_helped = last_try.was_helped() && !last_try.is_finished();
    return {assignment_.exercises[task], {}, assignment_.is_homework, *languages_, was_helped};
}

void AssignmentWork::record(std::size_t task, const ChallengePlayer& player) {
    const practice::Exercise& exercise = assignment_.exercises[task];
    store_answer(task, player.answer());
    Work& work = edit();
    if (player.was_helped()) {
        work.helped.insert(exercise.id);
    } else {
        work.helped.erase(exercise.id);
    }
    if (!player.is_finished()) return;
    const Rating best_rating = std::max(work.rating_of(exercise), player.rating());
    work.ratings[exercise.id] = best_rating;
    const std::size_t moves = player.attempt().move_count();
    if (!work.finished.contains(exercise.id) || moves < work.finished[exercise.id]) work.finished[exercise.id] = moves;
}

// --- Questions ---

std::uint32_t AssignmentWork::restart_count(std::size_t task) const {
    const auto& counts = stored().restarts;
    const auto found = counts.find(assignment_.exercises[task].id);
    return found == counts.end() ? 0 : found->second;
}

// The questions of homework depend on the student, and all others on the number of restarts.
std::vector<practice::Quiz> AssignmentWork::quizzes_of_try(std::size_t task, std::uint32_t restarts) const {
    const practice::Exercise& exercise = assignment_.exercises[task];
    if (assignment_.is_homework) return practice::quizzes_of(assignment_, exercise, student_);
    return practice::quizzes_of(assignment_, exercise, "", restarts);
}

QuizPlayer AssignmentWork::resume_questions(std::size_t task) const {
    return {quizzes_of_try(task, restart_count(task)), stored_answer(task), assignment_.is_homework, *languages_};
}

QuizPlayer AssignmentWork::restart_questions(std::size_t task) {
    const practice::Exercise& exercise = assignment_.exercises[task];
    std::uint32_t restarts = restart_count(task);
    keep_for_undo(task, {.answer = stored_answer(task), .restarts = restarts});
    std::vector<practice::Quiz> quizzes = quizzes_of_try(task, restarts);
    const bool can_vary = !assignment_.is_homework && !exercise.task.cases.empty();
    if (can_vary) {
        // The student has just seen the right answers, so the new try must have other ones.
        const std::vector<practice::Quiz> seen = quizzes;
        while (std::ranges::equal(quizzes, seen, {}, &practice::Quiz::correct, &practice::Quiz::correct))
            quizzes = quizzes_of_try(task, ++restarts);
        edit().restarts[exercise.id] = restarts;
    }
    return {std::move(quizzes), {}, assignment_.is_homework, *languages_};
}

void AssignmentWork::record(std::size_t task, const QuizPlayer& player) {
    store_answer(task, player.answer());
    if (player.is_finished()) edit().finished[assignment_.exercises[task].id] = 0; // questions have no moves to count
}

} // namespace app
