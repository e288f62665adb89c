#include "app/homework/teaching.h"

#include <nlohmann/json.hpp>

#include <algorithm>

#include "app/framework/user_json.h"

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

bool Teaching::has_hand_ins() const {
    return std::ranges::any_of(jobs_, [](const MarkingJob& job) { return !job.marking().received().empty(); });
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
        if (editor.current().has_unsaved_changes())
            unsaved.push_back({editor.key(), std::string(editor.current().draft().title.in(language))});
    }
    for (const auto& [key, draft] : file_.drafts) {
        if (std::ranges::count(unsaved, key, &UnsavedDraft::key) == 0) unsaved.push_back({key, draft.title});
    }
    return unsaved;
}

// Returns a new editor, or nullptr if the draft is damaged.
UndoableEditor* Teaching::restore_editor(const StoredDraft& stored) {
    AssignmentEditor restored(*shipped_);
    return restored.restore(stored) ? &editors_.emplace_front(std::move(restored)) : nullptr;
}

UndoableEditor* Teaching::continue_draft(const std::string& key) {
    if (const auto open = std::ranges::find(editors_, key, &UndoableEditor::key); open != editors_.end()) return &*open;
    UndoableEditor* editor = file_.drafts.contains(key) ? restore_editor(file_.drafts.at(key)) : nullptr;
    if (editor == nullptr) return nullptr;
    // The draft moves to a new key. If another window goes on editing it, there are two drafts, and neither is lost.
    file_.drafts.erase(key);
    note_change(*editor);
    return editor;
}

// Changes that the file lacks remain a draft of their own, which the editor also offers through Undo.
UndoableEditor& Teaching::open_in_editor(const Assignment& assignment) {
    UndoableEditor* editor = find_editor(assignment.fingerprint);
    if (editor != nullptr && editor->current().has_unsaved_changes())
        file_.drafts[random_id()] = editor->current().to_stored();
    for (const auto& [key, draft] : file_.drafts) {
        if (editor == nullptr && draft.fingerprint == assignment.fingerprint) editor = restore_editor(draft);
    }
    if (editor == nullptr) editor = &new_editor();
    editor->open(assignment);
    note_change(*editor);
    return *editor;
}

void Teaching::store_draft(const UndoableEditor& editor) {
    StoredDraft draft = editor.current().to_stored();
    file_.drafts.erase(editor.key());
    // If Undo has brought back another draft, that one is no longer needed. Its text may order the keys differently.
    std::erase_if(file_.drafts, [&](const auto& other) {
        return other.second.fingerprint == draft.fingerprint &&
               parse_user_json(other.second.text) == parse_user_json(draft.text);
    });
    if (editor.current().has_unsaved_changes()) file_.drafts[editor.key()] = std::move(draft);
    file_.sync_soon();
}

void Teaching::note_change(const UndoableEditor& editor) {
    store_draft(editor);
    const Assignment& assignment = editor.current().assignment();
    for (MarkingJob& job : jobs_) {
        if (job.is_for(assignment.fingerprint)) job.change_marking().set_assignment(assignment);
    }
    // Unless the teacher is in the middle of marking, the assignment that was saved last is the one to mark next.
    const bool is_marking = !current_job().marking().received().empty();
    if (editor.current().is_saved() && (!is_marking || current_job().belongs_to(assignment.fingerprint)))
        choose_job(assignment);
}

MarkingJob& Teaching::choose_job(const Assignment& assignment) {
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

void Teaching::mark_with(MarkingJob& job, const Assignment& assignment) {
    job.change_marking().set_assignment(assignment);
    if (find_editor(assignment.fingerprint) != nullptr) open_in_editor(assignment);
}

void Teaching::choose_hand_in(MarkingJob& job, std::size_t row) {
    for (const auto& [hand_in, chosen] : job.marking().choices_for(row))
        file_.choices[hand_in] = chosen;
    file_.sync();
    apply_choices(job);
}

void Teaching::undo_choice(MarkingJob& job, std::size_t row) {
    for (const auto& [hand_in, chosen] : job.marking().choices_for(row))
        file_.choices.erase(hand_in);
    file_.sync();
    apply_choices(job);
}

void Teaching::apply_choices(MarkingJob& job) const {
    if (job.marking().choices() != file_.choices) job.change_marking().set_choices(file_.choices);
}

} // namespace app
