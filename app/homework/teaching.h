// The teacher's open assignments. Each may have an editor and a marking job, and its marks follow its editor. Both
// outlive their screens, so going back loses neither a draft nor the hand-ins. Drafts and the choices among
// resubmissions also outlive the program.
#pragma once

#include <list>

#include "app/homework/marking_job.h"
#include "app/homework/teaching_file.h"
#include "app/homework/undoable_editor.h"

namespace app {

// The editors and jobs that it returns stay valid as long as it exists.
class Teaching {
  public:
    // `shipped` must outlive the object.
    Teaching(const Assignment& shipped, std::filesystem::path file)
        : shipped_(&shipped), file_(std::move(file)), jobs_(1) {}

    TeachingFile& file() { return file_; }
    // The draft of a lesson that was discarded last in this window, which the teacher can still bring back.
    std::optional<RunDraft>& discarded_lesson() { return discarded_lesson_; }

    // These two return nullptr if the assignment with this fingerprint has none.
    UndoableEditor* find_editor(const std::string& fingerprint);
    MarkingJob* find_job(const std::string& fingerprint);

    bool has_hand_ins() const;

    // The current editor and job are those that the teacher has used last.
    UndoableEditor& current_editor();
    MarkingJob& current_job() { return jobs_.front(); }
    void make_current(const UndoableEditor& editor); // and its job, if it has one
    void make_current(const MarkingJob& job);

    UndoableEditor& new_editor() { return editors_.emplace_front(AssignmentEditor(*shipped_)); }
    struct UnsavedDraft {
        std::string key; // see UndoableEditor::key()
        std::string title;
    };
    // Returns the drafts of this window, the latest first, and then those of earlier launches and other windows.
    std::vector<UnsavedDraft> unsaved_drafts(std::string_view language) const;
    // Returns the editor of one of these drafts, or nullptr if the stored draft is damaged.
    UndoableEditor* continue_draft(const std::string& key);
    // Opens a file in the editor of its assignment, or in a new one.
    UndoableEditor& open_in_editor(const Assignment& assignment);
    // Call after each change of an editor. Stores its draft, and updates its marks.
    void note_change(const UndoableEditor& editor);

    // Makes the assignment's job the current one. If it has none, it gets one.
    MarkingJob& choose_job(const Assignment& assignment);
    // Makes the job current that should get hand-ins with these fingerprints.
    void choose_job_for_hand_ins(std::span<const std::string> fingerprints);
    // Marks the job's hand-ins with this file. If its assignment is in an editor, that shows the file too.
    void mark_with(MarkingJob& job, const Assignment& assignment);
    // Lets this row count instead of the other hand-ins of its student.
    void choose_hand_in(MarkingJob& job, std::size_t row);
    void undo_choice(MarkingJob& job, std::size_t row);
    // Gives the job the stored choices. If they are new to it, it compares its hand-ins again.
    void apply_choices(MarkingJob& job) const;

  private:
    UndoableEditor* restore_editor(const StoredDraft& stored);
    void store_draft(const UndoableEditor& editor);

    const Assignment* shipped_;
    TeachingFile file_;
    std::optional<RunDraft> discarded_lesson_;
    // The current one is the first of each list.
    std::list<UndoableEditor> editors_;
    std::list<MarkingJob> jobs_; // never empty
};

} // namespace app
