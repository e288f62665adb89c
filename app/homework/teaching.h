// What a teacher has open in the window: the assignment in the editor, the class that is marked, and one student's
// work.
#pragma once

#include "app/homework/assignment_editor.h"
#include "app/homework/marking.h"
#include "app/homework/review.h"

namespace app {

class Teaching {
  public:
    // Both arguments must outlive the object.
    Teaching(const practice::Assignment& shipped, const Languages& languages)
        : shipped_(&shipped), languages_(&languages), editor_(shipped) {}

    // --- Editing. The marks follow each change of their assignment. ---

    const AssignmentEditor& editor() const { return editor_; }
    // Returns whether the editor has the assignment that is being marked.
    bool edits_marked_assignment() const;
    void open_in_editor(const practice::Assignment& assignment);
    void edit(EditAssignment::Which which);
    void edit(const AssignmentDraft& draft);
    void add_tasks_of(const practice::Assignment& other);
    // Undoes a change of the tasks, or the opening of another assignment, back to the last save.
    bool can_undo() const { return !earlier_editors_.empty(); }
    void undo();
    // Returns whether opening an assignment has just replaced unsaved changes.
    bool has_replaced_changes() const { return has_replaced_changes_; }
    // Call when any text has been saved.
    void note_saved(std::string_view text);

    // --- Marking ---

    const Marking& marking() const { return marking_; }
    // Cancels the writing of feedback, which a change would outdate.
    Marking& change_marking();
    void mark_with(const practice::Assignment& assignment);

    struct Review {
        ReviewWork position;
        std::size_t student = 0; // see Marking::rows_of; only if the row has a student
        std::map<std::string, TaskReview, std::less<>> by_language; // empty if the row has no points
    };
    // Returns false if the marks have no such row or task.
    bool open_review(ReviewWork position);
    const Review& review() const { return review_; }
    const MarkRow& reviewed_row() const { return marking_.rows()[review_.position.row]; }

    // --- Files ---

    // Returns nullopt for the feedback of the class, which tick() writes and take_feedback() then returns.
    std::optional<ExportedText> export_text(ExportPractice::What what, const Language& language);
    std::optional<ExportedText> take_feedback() { return std::exchange(finished_feedback_, std::nullopt); }

    bool is_busy() const { return marking_.is_busy() || feedback_; }
    // From 0 to 1.
    float progress() const;
    // Does the work of one frame.
    void tick();

  private:
    struct FeedbackJob {
        const Language* language;
        std::size_t next_student = 0;
        ZipWriter archive;
        explicit FeedbackJob(const Language& its_language) : language(&its_language) {}
    };

    void keep_for_undo();
    void update_marks();
    void write_next_feedback();
    std::string marked_stem(const Language& language) const;

    const practice::Assignment* shipped_;
    const Languages* languages_;
    AssignmentEditor editor_;
    std::deque<AssignmentEditor> earlier_editors_;
    bool has_replaced_changes_ = false;
    Marking marking_;
    Review review_;
    std::optional<FeedbackJob> feedback_;
    std::optional<ExportedText> finished_feedback_;
};

} // namespace app
