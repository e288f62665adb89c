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
    return editors_.empty() ? new_editor() : editors_.front();
}

void Teaching::make_current(const UndoableEditor& editor) {
    move_to_front(editors_, editor);
    if (const MarkingJob* job = find_job(editor.current().assignment().fingerprint)) make_current(*job);
}

void Teaching::make_current(const MarkingJob& job) {
    move_to_front(jobs_, job);
}

std::vector<UndoableEditor*> Teaching::unsaved_editors() {
    std::vector<UndoableEditor*> unsaved;
    for (UndoableEditor& editor : editors_) {
        const bool is_blank = editor.current().draft() == AssignmentDraft{};
        if (!is_blank && !editor.current().is_saved()) unsaved.push_back(&editor);
    }
    return unsaved;
}

UndoableEditor& Teaching::open_in_editor(const practice::Assignment& assignment) {
    UndoableEditor* editor = find_editor(assignment.fingerprint);
    if (editor == nullptr) editor = &new_editor();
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
    const bool is_marking = !current_job().marking().received().empty();
    if (editor.current().is_saved() && (!is_marking || current_job().belongs_to(assignment.fingerprint)))
        choose_job(assignment);
}

MarkingJob& Teaching::choose_job(const practice::Assignment& assignment) {
    if (MarkingJob* job = find_job(assignment.fingerprint)) {
        make_current(*job);
        return *job;
    }
    // The teacher may have opened the hand-ins before their assignment.
    const auto is_waiting = [&](const MarkingJob& job) { return job.belongs_to(assignment.fingerprint); };
    if (const auto waiting = std::ranges::find_if(jobs_, is_waiting); waiting != jobs_.end()) {
        make_current(*waiting);
    } else if (!current_job().is_unused()) {
        jobs_.emplace_front();
    }
    current_job().change_marking().set_assignment(assignment);
    return current_job();
}

void Teaching::choose_job_for_hand_ins(std::span<const std::string> fingerprints) {
    for (const MarkingJob& job : jobs_) {
        if (std::ranges::any_of(fingerprints,
                                [&](const std::string& fingerprint) { return job.belongs_to(fingerprint); })) {
            make_current(job);
            return;
        }
    }
    for (const std::string& fingerprint : fingerprints) {
        if (const UndoableEditor* editor = find_editor(fingerprint)) {
            choose_job(editor->current().assignment());
            return;
        }
    }
    // Their assignment is not open. They wait for it in a job without an assignment.
    if (!fingerprints.empty() && !current_job().is_unused()) jobs_.emplace_front();
}

void Teaching::mark_with(MarkingJob& job, const practice::Assignment& assignment) {
    job.change_marking().set_assignment(assignment);
    if (find_editor(assignment.fingerprint) != nullptr) open_in_editor(assignment);
}

} // namespace app
