#include "app/practice/assignment_work.h"

#include <algorithm>

#include "app/homework/assignment/hand_in.h"
#include "app/practice/drill.h"
#include "app/system/file_system.h"
#include "app/system/text_hash.h"

namespace app {
namespace {

// The tries at a shipped drill are numbered from here on, and begin with first_drill_round(). A try with a lower number
// asks the questions of quizzes_of().
constexpr std::uint32_t kFirstDrillTry = 1'000'000;

} // namespace

// The key of the shipped challenges is fixed, so that they keep their progress when more are added. That of homework
// depends on the student, because students may share a computer.
std::string AssignmentWork::key() const {
    if (is_shipped()) return source_ == Source::Challenges ? "challenges" : "questions";
    if (!assignment_.is_homework) return assignment_.fingerprint;
    return is_signed_in() ? sign_in_.key : assignment_.fingerprint + ' ';
}

bool AssignmentWork::is_signed_in() const {
    return !sign_in_.key.empty() && progress_->last_sign_out() == last_sign_out_ &&
           progress_->find(sign_in_.key).pin_hash == sign_in_.pin_hash;
}

void AssignmentWork::sign_in(SignIn student) {
    sign_in_ = std::move(student);
    last_sign_out_ = progress_->last_sign_out();
}

std::size_t AssignmentWork::open_task_count() const {
    const Work& work = stored();
    const auto is_open = [&](const Exercise& exercise) { return !work.finished.contains(exercise.id); };
    return static_cast<std::size_t>(std::ranges::count_if(assignment_.exercises, is_open));
}

bool AssignmentWork::needs_student() const {
    if (!assignment_.is_homework) return false;
    const auto& digests = stored().digests;
    const auto has_other_version = [&](const Exercise& exercise) {
        return digests.contains(exercise.id) && digests.at(exercise.id) != exercise.digest;
    };
    return !is_signed_in() || std::ranges::any_of(assignment_.exercises, has_other_version);
}

OfferTextFile AssignmentWork::hand_in_file(std::string_view language) const {
    HandIn hand_in{student(), assignment_.fingerprint, stored().answers};
    for (const auto& [id, digest] : stored().digests)
        hand_in.digests.push_back(digest);
    return {file_stem(assignment_.title.in(language)) + '-' + file_stem(student()) + ".txt",
            write_hand_in(hand_in) + '\n'};
}

bool AssignmentWork::is_challenge(std::size_t task) const {
    return std::holds_alternative<lesson::Challenge>(assignment_.exercises[task].task.what);
}

Answer AssignmentWork::stored_answer(std::size_t task) const {
    const Answers& answers = stored().answers;
    const auto found = answers.find(assignment_.exercises[task].id);
    return found == answers.end() ? Answer() : found->second;
}

void AssignmentWork::store_answer(std::size_t task, const Answer& answer) {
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
    // In homework, any earlier try may be the solution that the student wants to hand in.
    if (!assignment_.is_homework && tries.size() > kMaxEarlierTries) tries.erase(tries.begin());
}

bool AssignmentWork::can_undo_restart(std::size_t task) const {
    const auto tries = stored().earlier_tries.find(assignment_.exercises[task].id);
    return tries != stored().earlier_tries.end() && !tries->second.empty() && stored_answer(task).empty();
}

void AssignmentWork::undo_restart(std::size_t task) {
    const std::string& id = assignment_.exercises[task].id;
    const EarlierTry& earlier = edit().earlier_tries[id].back();
    store_answer(task, earlier.answer);
    if (earlier.number != stored_try_number(task)) edit().try_numbers[id] = earlier.number;
    if (earlier.was_helped) edit().helped.insert(id);
    edit().earlier_tries[id].pop_back();
}

// --- Challenges ---

ChallengePlayer AssignmentWork::resume_challenge(std::size_t task) const {
    const Exercise& exercise = assignment_.exercises[task];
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
    const Exercise& exercise = assignment_.exercises[task];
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

std::uint32_t AssignmentWork::stored_try_number(std::size_t task) const {
    const auto& numbers = stored().try_numbers;
    const auto found = numbers.find(assignment_.exercises[task].id);
    return found == numbers.end() ? 0 : found->second;
}

std::uint32_t AssignmentWork::try_number(std::size_t task) const {
    const bool is_new_try = is_shipped() && stored_answer(task).empty();
    return is_new_try ? std::max(stored_try_number(task), kFirstDrillTry) : stored_try_number(task);
}

// The questions of homework depend on the student, and all others on the number of the try.
std::vector<practice::Quiz> AssignmentWork::quizzes_of_try(std::size_t task, std::uint32_t number) const {
    const Exercise& exercise = assignment_.exercises[task];
    const std::vector<std::string>& cases = exercise.task.cases;
    if (assignment_.is_homework) return quizzes_of(assignment_, exercise, student());
    if (number < kFirstDrillTry || cases.empty()) return quizzes_of(assignment_, exercise, "", number);
    const auto& first_cases = stored().first_cases;
    const bool has_own_cases = number == kFirstDrillTry && first_cases.contains(exercise.id);
    return first_drill_round(has_own_cases ? first_cases.at(exercise.id) : cases, hash_of_text(number, exercise.id));
}

QuizPlayer AssignmentWork::resume_questions(std::size_t task) const {
    const std::uint32_t number = try_number(task);
    return {quizzes_of_try(task, number), stored_answer(task),
            assignment_.is_homework ? QuizPlayer::Mode::Homework : QuizPlayer::Mode::Drill, *languages_,
            hash_of_text(number, assignment_.exercises[task].id)};
}

QuizPlayer AssignmentWork::restart_questions(std::size_t task) {
    const Exercise& exercise = assignment_.exercises[task];
    const std::vector<practice::Quiz> seen = quizzes_of_try(task, try_number(task));
    keep_for_undo(task, {.answer = stored_answer(task), .number = try_number(task)});
    store_answer(task, {});
    const bool can_vary = !assignment_.is_homework && !exercise.task.cases.empty();
    if (can_vary) {
        // The student has just seen the right answers, so the new try must have other ones.
        std::uint32_t number = try_number(task);
        while (std::ranges::equal(quizzes_of_try(task, number), seen, {}, &practice::Quiz::correct,
                                  &practice::Quiz::correct))
            ++number;
        edit().try_numbers[exercise.id] = number;
    }
    return resume_questions(task);
}

void AssignmentWork::record(std::size_t task, const QuizPlayer& player) {
    const std::string& id = assignment_.exercises[task].id;
    if (is_shipped()) {
        // The number of a new try is stored with its first answer.
        const std::uint32_t number = try_number(task);
        edit().try_numbers[id] = number;
        // The score of a complete try stays until another one is complete.
        const bool replaces_score = stored().finished.contains(id) ? player.is_finished() : !player.answer().empty();
        if (replaces_score) edit().scores[id] = {player.right_count(), player.answer().size()};
    }
    store_answer(task, player.answer());
    if (player.is_finished()) edit().finished[id] = 0; // questions have no moves to count
}

} // namespace app
