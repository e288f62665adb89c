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

std::vector<Teaching::UnsavedDraft> Teaching::unsaved_drafts(std::string_view language) const {
    std::vector<UnsavedDraft> unsaved;
    for (const UndoableEditor& editor : editors_) {
        if (const AssignmentEditor* state = editor.unsaved_state())
            unsaved.push_back({editor.key(), std::string(state->draft().title.in(language))});
    }
    for (const auto& [key, draft] : file_.drafts) {
        if (std::ranges::count(unsaved, key, &UnsavedDraft::key) == 0) unsaved.push_back({key, draft.title});
    }
    return unsaved;
}

UndoableEditor* Teaching::continue_draft(const std::string& key) {
    if (const auto open = std::ranges::find(editors_, key, &UndoableEditor::key); open != editors_.end()) return &*open;
    const auto stored = file_.drafts.find(key);
    AssignmentEditor restored(*shipped_);
    if (stored == file_.drafts.end() || !restored.restore(stored->second)) return nullptr;
    // The draft moves to a new key. If another window goes on editing it, there are two drafts, and neither is lost.
    file_.drafts.erase(stored);
    UndoableEditor& editor = editors_.emplace_front(std::move(restored));
    note_change(editor);
    return &editor;
}

UndoableEditor& Teaching::open_in_editor(const practice::Assignment& assignment) {
    UndoableEditor* editor = find_editor(assignment.fingerprint);
    // If the file lacks changes from an earlier launch, the editor says so and offers them.
    const auto stored = std::ranges::find_if(
        file_.drafts, [&](const auto& draft) { return draft.second.fingerprint == assignment.fingerprint; });
    if (editor == nullptr && stored != file_.drafts.end()) editor = continue_draft(std::string(stored->first));
    if (editor == nullptr) editor = &new_editor();
    editor->open(assignment);
    note_change(*editor);
    return *editor;
}

void Teaching::note_change(const UndoableEditor& editor) {
    if (const AssignmentEditor* unsaved = editor.unsaved_state()) {
        file_.drafts[editor.key()] = unsaved->to_stored();
    } else {
        file_.drafts.erase(editor.key());
    }
    file_.sync();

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

void Teaching::choose_hand_in(MarkingJob& job, std::size_t row) {
    for (const auto& [hand_in, chosen] : job.marking().choices_for(row))
        file_.choices[hand_in] = chosen;
    file_.sync();
    apply_choices(job);
}

void Teaching::apply_choices(MarkingJob& job) const {
    if (job.marking().choices() != file_.choices) job.change_marking().set_choices(file_.choices);
}

} // namespace app
