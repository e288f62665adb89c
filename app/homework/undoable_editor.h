// An assignment in the editor, with its earlier states back to the last save.
#pragma once

#include <deque>

#include "app/framework/user_files.h"
#include "app/homework/assignment_editor.h"

namespace app {

class UndoableEditor {
  public:
    explicit UndoableEditor(AssignmentEditor first_state) : current_(std::move(first_state)) {}

    // Its draft is stored under this key, which no editor of any other window has.
    const std::string& key() const { return key_; }

    const AssignmentEditor& current() const { return current_; }
    // Returns whether open() has just replaced changes that were not saved.
    bool has_replaced_changes() const { return has_replaced_changes_; }
    bool can_undo() const { return !earlier_.empty(); }
    void undo();

    // These are the functions of AssignmentEditor. A change that only concerns texts gets no undo step of its own.
    void open(const Assignment& assignment);
    void renew_id();
    void edit(const AssignmentDraft& draft);
    void add_tasks_of(const Assignment& other);
    void note_saved();
    void discard_changes();

    // Remembers the file from which the assignment has just been opened, or to which it has just been saved.
    void set_file(const std::string& path) { file_ = SavedFile(path, /*version=*/0); }
    // Returns that path, or an empty text if there is none or another program has changed the file.
    std::string replaceable_file() const { return file_.is_changed_externally() ? "" : file_.path(); }

  private:
    void keep_for_undo();

    std::string key_ = random_id();
    AssignmentEditor current_;
    std::deque<AssignmentEditor> earlier_;
    bool has_replaced_changes_ = false;
    SavedFile file_;
};

} // namespace app
