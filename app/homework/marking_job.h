// Marks the hand-ins of a class and writes the files of their results, a little in each frame.
#pragma once

#include <functional>

#include "app/framework/text/languages.h"
#include "app/homework/marking.h"

namespace app {

// Calls `step` until it returns true, or the frame has no more time for work. The first frame of a job gets more time,
// so that a short one needs no progress bar.
void work_for_one_frame(bool is_first, const std::function<bool()>& step);

struct MarksFile {
    enum class Kind : std::uint8_t {
        Gradebook,
        Feedback, // a zip file with a page for each student
        Table,
        TableWithDecimalComma,
    };
    Kind kind = Kind::Table;
    std::string bytes = {};
};

class MarkingJob {
  public:
    const Marking& marking() const { return marking_; }
    // Returns the marking for a change. It cancels the writing of a file, which the change would outdate.
    Marking& change_marking();
    // Returns whether the hand-ins are marked with the assignment of this fingerprint.
    bool is_for(const std::string& fingerprint) const;
    // Returns true if is_for() does, or if the job has hand-ins for that assignment and none for its current one.
    bool belongs_to(const std::string& fingerprint) const;
    bool has_hand_ins_for(const std::string& fingerprint) const;
    // Returns whether the job has neither an assignment nor a hand-in. It may have a gradebook.
    bool is_unused() const;

    // Requires that marking is done. The language must outlive the job.
    void start_file(MarksFile::Kind kind, const Language& language);
    // Returns the file once, when it is finished.
    std::optional<MarksFile> take_file() { return std::exchange(finished_file_, std::nullopt); }

    bool is_busy() const { return marking_.is_busy() || writing_; }
    // From 0 to 1.
    float progress() const;
    // Does the work of one frame.
    void tick();

    // If a student opens their own hand-in before its assignment, the program takes it for one to be marked. It is kept
    // here, so that the student can resume from it after opening the students' copy of the assignment.
    std::optional<HandIn> lone_hand_in;

  private:
    Resumable<std::string> write_feedback(const Language& language);
    Resumable<> write_file(MarksFile::Kind kind, const Language& language);

    Marking marking_;
    std::optional<Resumable<>> writing_;
    std::size_t feedback_count_ = 0; // the pages that are written so far
    std::optional<MarksFile> finished_file_;
    bool was_busy_ = false; // at the end of the last tick()
};

} // namespace app
