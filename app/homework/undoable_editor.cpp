#include "app/homework/undoable_editor.h"

namespace app {

void UndoableEditor::keep_for_undo() {
    constexpr std::size_t kMaxUndoSteps = 100;
    has_replaced_changes_ = false;
    earlier_.push_back(current_);
    if (earlier_.size() > kMaxUndoSteps) earlier_.pop_front();
}

void UndoableEditor::undo() {
    has_replaced_changes_ = false;
    current_ = std::move(earlier_.back());
    earlier_.pop_back();
}

void UndoableEditor::open(const Assignment& assignment) {
    if (current_.has_unsaved_tasks()) {
        keep_for_undo();
        has_replaced_changes_ = true;
    }
    current_.open(assignment);
    file_ = {};
}

void UndoableEditor::renew_id() {
    keep_for_undo();
    current_.renew_id();
    file_ = {}; // the old file is still needed to mark the old hand-ins
}

void UndoableEditor::edit(const AssignmentDraft& draft) {
    if (draft.tasks != current_.draft().tasks) keep_for_undo();
    current_.edit(draft);
}

void UndoableEditor::add_tasks_of(const Assignment& other) {
    keep_for_undo();
    current_.add_tasks_of(other);
}

void UndoableEditor::note_saved() {
    current_.note_saved();
    earlier_.clear(); // an earlier state would claim to be the saved one
    has_replaced_changes_ = false;
}

void UndoableEditor::discard_changes() {
    keep_for_undo();
    current_.discard_changes();
}

} // namespace app
