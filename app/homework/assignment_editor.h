// The assignment that a teacher is making or changing, and its file.
#pragma once

#include "app/framework/web_page.h"
#include "app/practice/assignment_files.h"

namespace app {

struct DraftTask {
    std::string id;
    int points = 1;
    // These are JSON, so that the editor keeps whatever a teacher has written by hand.
    std::string step;
    std::string world = "{}";
    std::string chapter = {}; // without its world and steps; empty for an added task
    friend bool operator==(const DraftTask&, const DraftTask&) = default;
};

struct AssignmentDraft {
    lesson::Texts title;
    lesson::Texts instructions;
    lesson::SignIn sign_in = lesson::SignIn::Name;
    std::vector<DraftTask> tasks;
    int worksheets = 4; // the number of variants
    friend bool operator==(const AssignmentDraft&, const AssignmentDraft&) = default;
};

// What an editor needs to continue after the program has ended.
struct StoredDraft {
    std::string title;
    std::string fingerprint;
    std::string text;       // a teacher's copy
    std::string saved_text; // see AssignmentEditor::is_saved()
    bool has_tasks = false; // if it is false, the text has a placeholder, because a file without tasks cannot be read
};

class AssignmentEditor {
  public:
    // Begins an empty assignment with a new id. `shipped` must outlive the object.
    explicit AssignmentEditor(const Assignment& shipped);

    const AssignmentDraft& draft() const { return draft_; }
    // It has an exercise for each task of the draft.
    const Assignment& assignment() const { return assignment_; }
    bool is_complete() const;
    // The teacher's copy.
    const std::string& text() const { return text_; }
    bool is_saved() const { return text_ == saved_text_; }
    bool has_unsaved_changes() const { return !is_saved() && draft_ != AssignmentDraft{}; }
    bool has_unsaved_tasks() const { return !is_saved() && !draft_.tasks.empty(); }
    // Once the assignment has been saved, students may already have it.
    bool was_ever_saved() const { return !saved_text_.empty(); }

    // The assignment keeps its identity, whatever is changed.
    void open(const Assignment& assignment);
    void renew_id();
    void edit(AssignmentDraft draft);
    void add_tasks_of(const Assignment& other);
    void note_saved() { saved_text_ = text_; }
    // Returns to the saved text, or to an empty assignment if there is none.
    void discard_changes();

    StoredDraft to_stored() const;
    // Returns false and changes nothing if the text is damaged.
    bool restore(const StoredDraft& stored);

  private:
    const Assignment* shipped_;
    std::string base_; // JSON: the keys of the file that the draft does not cover
    AssignmentDraft draft_;
    Assignment assignment_;
    std::string text_;
    std::string saved_text_;
};

std::string random_id();

// Returns the file that students get.
std::string student_copy(const Assignment& assignment);

// Returns the content of the web page that students get. For homework, that is always the students' copy.
WebPageContent student_page(const Assignment& assignment, std::string_view language);

DraftTask shipped_task(const std::string& id);
// Returns a new question of this kind. Of the kind's cases (practice::cases_of), it takes the one whose difficulty
// differs most from those in the assignment. The task's id includes the name of that case.
DraftTask another_question(const Assignment& assignment, lesson::QuestionKind kind);

// Replaces the text that is shown in this language, also in other languages that have no translation of it.
lesson::Texts with_text(const lesson::Texts& texts, const std::string& language, const std::string& text);

} // namespace app
