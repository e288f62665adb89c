#include "app/homework/teaching.h"

#include <algorithm>

namespace app {
namespace {

template <class T>
void move_to_front(std::list<T>& list, const T& element) {
    const auto position = std::ranges::find_if(list, [&](const T& other) { return &other == &element; });
    list.splice(list.begin(), list, position);
}

} // namespace

UndoableEditor* Teaching::find_editor(const std::string& fingerprint) {
    for (UndoableEditor& editor : editors_) {
        if (editor.current().assignment().fingerprint == fingerprint) return &editor;
    }
    return nullptr;
}

MarkingJob* Teaching::find_job(const std::string& fingerprint) {
    for (MarkingJob& job : jobs_) {
        if (job.is_for(fingerprint)) return &job;
    }
    return nullptr;
}

UndoableEditor& Teaching::current_editor() {
    return editors_.empty() ? editors_.emplace_front(*shipped_) : editors_.front();
}

void Teaching::make_current(const UndoableEditor& editor) {
    move_to_front(editors_, editor);
}

void Teaching::make_current(const MarkingJob& job) {
    move_to_front(jobs_, job);
}

UndoableEditor& Teaching::unsaved_or_new_editor() {
    for (UndoableEditor& editor : editors_) {
        if (editor.current().has_unsaved_tasks()) return editor;
    }
    return editors_.emplace_front(*shipped_);
}

UndoableEditor& Teaching::open_in_editor(const practice::Assignment& assignment) {
    UndoableEditor* editor = find_editor(assignment.fingerprint);
    if (editor == nullptr) editor = &editors_.emplace_front(*shipped_);
    editor->open(assignment);
    update_marks(*editor);
    return *editor;
}

void Teaching::update_marks(const UndoableEditor& editor) {
    const practice::Assignment& assignment = editor.current().assignment();
    for (MarkingJob& job : jobs_) {
        if (job.is_for(assignment.fingerprint)) job.change_marking().set_assignment(assignment);
    }
    // Unless the teacher is in the middle of marking, the assignment that was saved last is the one to mark next.
    const Marking& marking = current_job().marking();
    const bool is_marking = marking.assignment() != nullptr && !marking.received().empty();
    if (editor.current().is_saved() && !is_marking) choose_job(assignment);
}

MarkingJob& Teaching::choose_job(const practice::Assignment& assignment) {
    if (const MarkingJob* job = find_job(assignment.fingerprint)) {
        make_current(*job);
    } else {
        // A job without an assignment may have hand-ins that wait for this one.
        if (current_job().marking().assignment() != nullptr) jobs_.emplace_front();
        current_job().change_marking().set_assignment(assignment);
    }
    return current_job();
}

void Teaching::mark_with(MarkingJob& job, const practice::Assignment& assignment) {
    job.change_marking().set_assignment(assignment);
    if (find_editor(assignment.fingerprint) != nullptr) open_in_editor(assignment);
}

} // namespace app
