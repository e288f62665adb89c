// Marks the hand-ins of a class and writes their feedback, a little in each frame.
#pragma once

#include "app/framework/text/languages.h"
#include "app/homework/marking.h"

namespace app {

class MarkingJob {
  public:
    const Marking& marking() const { return marking_; }
    // Returns the marking for a change. It cancels the writing of feedback, which the change would outdate.
    Marking& change_marking();
    // Returns whether the hand-ins are marked with the assignment of this fingerprint.
    bool is_for(const std::string& fingerprint) const;
    // Returns true if is_for() does, or if the job has hand-ins for that assignment and none for its current one.
    bool belongs_to(const std::string& fingerprint) const;
    bool has_hand_ins_for(const std::string& fingerprint) const;
    // Returns whether the job has neither an assignment nor a hand-in. It may have a gradebook.
    bool is_unused() const;

    // The language must outlive the job.
    void start_feedback(const Language& language) { feedback_.emplace(language); }
    // Returns the bytes of a zip file with a page for each student, once, when it is finished.
    std::optional<std::string> take_feedback() { return std::exchange(finished_feedback_, std::nullopt); }

    bool is_busy() const { return marking_.is_busy() || feedback_; }
    // From 0 to 1.
    float progress() const;
    // Does the work of one frame.
    void tick();

    // If a student opens their own hand-in before its assignment, the program takes it for one to be marked. It is kept
    // here, so that the student can resume from it after opening the students' copy of the assignment.
    std::optional<HandIn> lone_hand_in;

  private:
    struct FeedbackJob {
        const Language* language;
        std::size_t next_student = 0;
        ZipWriter archive;
        explicit FeedbackJob(const Language& its_language) : language(&its_language) {}
    };

    void write_next_feedback();

    Marking marking_;
    std::optional<FeedbackJob> feedback_;
    std::optional<std::string> finished_feedback_;
};

} // namespace app
