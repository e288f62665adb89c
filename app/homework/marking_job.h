// Marks the hand-ins of a class and writes their feedback, a little in each frame.
#pragma once

#include "app/framework/text/languages.h"
#include "app/homework/marking.h"

namespace app {

class MarkingJob {
  public:
    const Marking& marking() const { return marking_; }
    // Cancels the writing of feedback, which a change would outdate.
    Marking& change_marking();
    // Returns whether the hand-ins are marked with the assignment of this fingerprint.
    bool is_for(const std::string& fingerprint) const;
    // Is also true if the job has hand-ins for that assignment, and none for the one that it marks with.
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

    // A student who opens a hand-in before its assignment arrives at the marks. The students' copy then resumes it.
    std::optional<practice::HandIn> lone_hand_in;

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
