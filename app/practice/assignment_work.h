// One student's work on an assignment, or on the shipped challenges. The answers themselves are in the progress file,
// so all screens of a task see the same ones.
#pragma once

#include "app/framework/action.h"
#include "app/practice/challenge_player.h"
#include "app/practice/practice_progress.h"
#include "app/practice/quiz_player.h"

namespace app {

// A student at their homework.
struct SignIn {
    std::string name;     // in the spelling that chooses the variant
    std::string key;      // of the work in the progress file
    std::string pin_hash; // see Work::pin_hash
};

class AssignmentWork {
  public:
    enum class Source : std::uint8_t {
        Challenges,    // those that come with the program
        QuestionKinds, // a drill for each kind of generated question
        File,
    };

    // The progress and the languages must outlive the object.
    AssignmentWork(Assignment assignment, Source source, PracticeProgress& progress, const Languages& languages)
        : assignment_(std::move(assignment)), source_(source), progress_(&progress), languages_(&languages) {}

    const Assignment& assignment() const { return assignment_; }
    Source source() const { return source_; }
    bool is_shipped() const { return source_ != Source::File; }
    PracticeProgress& progress() const { return *progress_; }
    // Returns the key of this work in the progress file.
    std::string key() const;
    const Work& stored() const { return progress_->find(key()); }
    // The caller saves the progress afterwards, as it does after all functions below that change it.
    Work& edit() { return progress_->edit(key()); }
    std::size_t open_task_count() const;

    // The name is empty until the student signs in. Homework needs it first, because it chooses the questions.
    std::string student() const { return is_signed_in() ? sign_in_.name : std::string(); }
    // This is also true after the student has signed in to another version of the homework in another window.
    bool needs_student() const;
    // A sign-in also ends when any window changes PracticeProgress::last_sign_out(), or the guard of the work.
    void sign_in(SignIn student);
    void sign_out() { sign_in_ = {}; }
    // Returns the student's hand-in. `language` chooses the title in the name of the file.
    OfferTextFile hand_in_file(std::string_view language) const;

    // --- Tasks, by their index in the assignment. A task is either a challenge or a series of questions. ---

    bool is_challenge(std::size_t task) const;
    Answer stored_answer(std::size_t task) const;

    // These two continue where the student has left the task.
    ChallengePlayer resume_challenge(std::size_t task) const;
    QuizPlayer resume_questions(std::size_t task) const;
    // These two begin a new try.
    ChallengePlayer restart_challenge(std::size_t task, const ChallengePlayer& last_try);
    QuizPlayer restart_questions(std::size_t task);
    // Returns whether the task has been restarted, and has no new answer that undo_restart() would discard.
    bool can_undo_restart(std::size_t task) const;
    // Brings back the try before the last restart. The caller then resumes and records the task.
    void undo_restart(std::size_t task);

    // These store the answer, and whether it finishes the task.
    void record(std::size_t task, const ChallengePlayer& player);
    void record(std::size_t task, const QuizPlayer& player);

  private:
    bool is_signed_in() const;
    std::uint32_t stored_try_number(std::size_t task) const;
    std::uint32_t try_number(std::size_t task) const;
    std::vector<practice::Quiz> quizzes_of_try(std::size_t task, std::uint32_t number) const;
    void keep_for_undo(std::size_t task, EarlierTry earlier);
    void store_answer(std::size_t task, const Answer& answer);

    Assignment assignment_;
    Source source_;
    PracticeProgress* progress_;
    const Languages* languages_;
    SignIn sign_in_;            // never stored, because the next user of the computer may be somebody else
    std::string last_sign_out_; // of the progress, when the student signed in
};

} // namespace app
