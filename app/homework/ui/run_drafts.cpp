#include "app/homework/ui/run_drafts.h"

#include "app/homework/teaching.h"
#include "app/homework/ui/new_challenge_screen.h"
#include "app/play/session/play_overlays.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/dialogs/save_lesson_dialog.h"
#include "app/play/ui/play_state.h"
#include "app/play/ui/run_screen.h"

namespace app {
namespace {

TeachingFile& teaching_file_of(const Workspace& workspace) {
    return workspace.shared.get<Teaching>().file();
}

Action report_unreadable_draft(const Workspace& workspace, const file::Problem& problem) {
    return ShowNotice{error_notice("error.open", problem_line(workspace.folders.teaching_file().string(), problem))};
}

// A continued draft moves to a new key. If another window goes on editing it, there are two drafts, and neither is
// lost.
Actions continue_challenge_draft(const Workspace& workspace, const std::string& key) {
    RunDrafts& drafts = teaching_file_of(workspace).challenges;
    if (!drafts.contains(key)) return {};
    const auto run = file::read_scenario(drafts.at(key).run);
    if (const auto* problem = std::get_if<file::Problem>(&run)) return {report_unreadable_draft(workspace, *problem)};
    const RunDraft draft = drafts.extract(key).mapped();
    return {PushScreen{std::make_shared<NewChallengeScreen>(workspace, std::get<file::Scenario>(run), draft)}};
}

void store_lesson_draft(TeachingFile& teaching, Document& document, const std::string& title) {
    LessonDraft& draft = document.lesson_draft();
    if (draft.key.empty()) draft.key = random_id();
    draft.title = title;
    teaching.lessons[draft.key] = {title, file::write_compactly(document.session().scenario_with_position())};
    teaching.sync_soon();
}

// Like a challenge, the draft moves to a new key.
void take_over_lesson_draft(TeachingFile& teaching, Document& document, const std::string& key) {
    const RunDraft stored = teaching.lessons.extract(key).mapped();
    document.lesson_draft() = {random_id(), stored.title};
    teaching.lessons[document.lesson_draft().key] = stored;
    teaching.sync_soon();
}

Actions continue_lesson_draft(const Workspace& workspace, const std::string& key) {
    TeachingFile& teaching = teaching_file_of(workspace);
    Document& last = play_state(workspace).run->document();
    if (last.lesson_draft().key == key) return {ShowRun{}, ShowDialog{PlayDialog::SaveLesson}};
    if (!teaching.lessons.contains(key)) return {};
    const auto read = file::read_scenario(teaching.lessons.at(key).run);
    if (const auto* problem = std::get_if<file::Problem>(&read)) return {report_unreadable_draft(workspace, *problem)};
    const auto& run = std::get<file::Scenario>(read);
    Document document(run, {}, last.speed_of_next_run());
    document.session().make_undoable();
    document.session().show_as_saved(run.now.value_or(0));
    take_over_lesson_draft(teaching, document, key);
    return {PushScreen{std::make_shared<RunScreen>(workspace, std::move(document), nullptr)},
            ShowDialog{PlayDialog::SaveLesson}};
}

// The user may have come back to the run of a draft through its recording. That must not begin a second draft.
void recognize_lesson_draft(TeachingFile& teaching, Document& document) {
    if (!document.lesson_draft().key.empty()) return;
    const file::Scenario shown = document.session().scenario();
    for (const auto& [key, draft] : teaching.lessons) {
        const auto read = file::read_scenario(draft.run);
        const auto* run = std::get_if<file::Scenario>(&read);
        if (run != nullptr && is_same_run(*run, shown)) return take_over_lesson_draft(teaching, document, key);
    }
}

} // namespace

bool apply_run_draft_action(const Workspace& workspace, const Action& action, Actions& consequences) {
    TeachingFile& teaching = teaching_file_of(workspace);
    Document& document = play_state(workspace).run->document();
    if (const auto* show = action.get_if<ShowDialog>(); show != nullptr && show->dialog == PlayDialog::SaveLesson)
        recognize_lesson_draft(teaching, document);

    if (const auto* challenge = action.get_if<ContinueChallengeDraft>()) {
        consequences = continue_challenge_draft(workspace, challenge->key);
    } else if (const auto* lesson = action.get_if<ContinueLessonDraft>()) {
        consequences = continue_lesson_draft(workspace, lesson->key);
    } else if (const auto* store = action.get_if<StoreLessonDraft>()) {
        store_lesson_draft(teaching, document, store->title);
    } else if (const auto* removal = action.get_if<RemoveLessonDraft>()) {
        const auto removed = teaching.lessons.extract(std::exchange(document.lesson_draft().key, {}));
        teaching.sync_soon();
        if (removed && !removal->is_saved) {
            workspace.shared.get<Teaching>().discarded_lesson() = removed.mapped();
            consequences = {ShowNotice{{.key = "teacher.lesson_discarded"}}};
        }
    } else if (action.is<RestoreLessonDraft>()) {
        teaching.lessons[random_id()] = *std::exchange(workspace.shared.get<Teaching>().discarded_lesson(), {});
        teaching.sync_soon();
    } else {
        return false;
    }
    return true;
}

} // namespace app
