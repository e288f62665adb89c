// The homework that students do on this device: opening it, signing in, handing in, and resuming from a hand-in. Where
// a function changes the progress, the caller saves it.
#pragma once

#include "app/homework/answer_guard.h"
#include "app/homework/assignment/hand_in.h"
#include "app/practice/practice_state.h"

namespace app {

class StudentHomework {
  public:
    explicit StudentHomework(const Workspace& workspace);

    // Opens the assignment with nobody signed in. If it is open already, its student is signed out. A students' copy is
    // remembered, because it may have come as a link that a reload forgets.
    std::shared_ptr<AssignmentWork> open(Assignment assignment);
    // Opens it for its teacher, whose answers are not stored and do not count as homework of this device.
    std::shared_ptr<AssignmentWork> open_trial(Assignment assignment);
    bool is_trial(const AssignmentWork& work) const { return &work.progress() == &trial_progress_; }
    // Returns null if no assignment has been opened since the start.
    const std::shared_ptr<AssignmentWork>& last_shown() const { return last_shown_; }
    void note_shown(std::shared_ptr<AssignmentWork> work) { last_shown_ = std::move(work); }

    // Signs out any other student. The arguments are those of claim_work().
    void sign_in(AssignmentWork& work, const std::string& name, const std::string& pin_hash, Spelling spelling);
    // Signs out of every assignment in every window, because the student is leaving the computer.
    void sign_out(const AssignmentWork& work);
    // Also removes the student's answers to this assignment from the device.
    void sign_out_and_remove(const AssignmentWork& work);

    // Returns the assignment for which this web page was saved, or nullptr.
    const Assignment* carried() const { return carried_ ? &*carried_ : nullptr; }
    // Looks among the homework that is open, carried, or was begun on this device. Returns nullptr if there is none.
    const Assignment* find(const std::string& fingerprint) const;
    // Returns whether the hand-in's homework is open or carried, or its student has worked on it on this device.
    bool may_be_own(const HandIn& hand_in) const;
    // Returns the homework that was begun and not handed in, the latest first.
    std::vector<const Assignment*> unfinished() const;
    // Stops offering it as unfinished. The answers stay.
    void dismiss(const std::string& fingerprint);
    // Returns the homework that undo_dismiss() brings back, or nullptr.
    const Assignment* dismissed() const { return dismissed_ ? &*dismissed_ : nullptr; }
    void undo_dismiss();
    void forget_dismissed() { dismissed_.reset(); }

  private:
    std::shared_ptr<AssignmentWork> open_with(Assignment assignment, PracticeProgress& progress);
    const Assignment* find_open(const std::string& fingerprint) const;
    std::vector<std::shared_ptr<AssignmentWork>> open_work() const;
    void sign_out_of(const std::string& fingerprint);
    bool is_handed_in(const std::string& fingerprint) const;
    // Parses PracticeProgress::homework() again if it has changed.
    const std::vector<Assignment>& begun() const;
    void remember(const Assignment& assignment);
    std::vector<std::string> begun_files_except(const std::string& fingerprint) const;

    PracticeProgress& progress_;
    PracticeProgress trial_progress_{std::filesystem::path()};
    const Languages& languages_;
    const Assignment& shipped_;
    std::optional<Assignment> carried_;
    std::optional<Assignment> dismissed_;
    mutable std::vector<std::string> begun_files_; // those from which `begun_` was parsed
    mutable std::vector<Assignment> begun_;
    std::vector<std::weak_ptr<AssignmentWork>> opened_; // the latest first; their screens own them
    std::shared_ptr<AssignmentWork> last_shown_;
};

// The following functions require that a student is signed in.

// Takes the hand-in's answers to the tasks that have none yet. Returns those that differ from the stored ones.
Answers merge_hand_in(AssignmentWork& work, const HandIn& hand_in);
// Replaces the stored answers to these tasks.
void adopt_answers(AssignmentWork& work, const Answers& answers);

} // namespace app
