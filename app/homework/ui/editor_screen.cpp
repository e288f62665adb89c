#include "app/homework/ui/editor_screen.h"

#include <imgui.h>

#include "app/framework/ui/widgets.h"
#include "app/homework/ui/assignment_screen.h"
#include "app/homework/ui/background_jobs.h"
#include "app/homework/ui/marks_screen.h"
#include "app/homework/worksheet.h"
#include "app/system/file_system.h"

namespace app {
namespace {

struct RenewAssignmentId : ScreenAction {}; // Makes it a new assignment, which does not accept the old hand-ins.
struct DiscardDraft : ScreenAction {};
struct ShareStudentCopy : ScreenAction {};
struct TryAssignment : ScreenAction {};
struct ShowMarksOfAssignment : ScreenAction {};

} // namespace

std::optional<StorageWarning> EditorScreen::storage_warning() const {
    if (!editor().has_unsaved_changes()) return std::nullopt;
    return StorageWarning{"storage.draft", Save{}};
}

bool EditorScreen::handle(const Action& action, Actions& consequences) {
    if (change_assignment(action)) {
        teaching_.note_change(editor_);
    } else if (const auto* open = action.get_if<OpenAssignment>()) {
        open_file(*open, consequences);
    } else if (action.is<Save>()) {
        consequences.push_back(save_teacher_copy(editor_.replaceable_file()));
    } else if (const auto* show = action.get_if<ShowDialog>(); show != nullptr && show->dialog == Dialog::Save) {
        consequences.push_back(save_teacher_copy(""));
    } else if (action.is<SaveWebPage>()) {
        consequences.push_back(save_student_page(workspace(), editor().assignment()));
    } else if (const auto* save = action.get_if<SaveAssignmentFile>()) {
        consequences.push_back(save_file(save->which));
    } else if (action.is<ShareStudentCopy>()) {
        consequences.emplace_back(ShareText{student_copy(editor().assignment())});
    } else if (action.is<TryAssignment>()) {
        LoadedAssignment copy = read_assignment(student_copy(editor().assignment()), shipped_challenges(workspace()));
        const auto trial = workspace().shared.get<StudentHomework>().open_trial(std::get<Assignment>(std::move(copy)));
        consequences.emplace_back(PushScreen{std::make_shared<AssignmentScreen>(workspace(), trial)});
    } else if (action.is<ShowMarksOfAssignment>()) {
        MarkingJob& job = teaching_.choose_job(editor().assignment());
        consequences.emplace_back(PushScreen{std::make_shared<MarksScreen>(workspace(), job)});
    } else {
        return false;
    }
    return true;
}

// Returns false if the action is not meant for the editor.
bool EditorScreen::change_assignment(const Action& action) {
    if (const auto* change = action.get_if<ChangeAssignment>()) {
        editor_.edit(change->draft);
    } else if (action.is<Undo>() && editor_.can_undo()) {
        editor_.undo();
    } else if (action.is<DiscardDraft>()) {
        editor_.discard_changes();
    } else if (action.is<RenewAssignmentId>()) {
        editor_.renew_id();
    } else if (const auto* saved = action.get_if<TextFileSaved>(); saved != nullptr && saved->text == editor().text()) {
        editor_.note_saved();
        editor_.set_file(saved->path);
    } else {
        return false;
    }
    return true;
}

// A file of challenges adds its tasks to this assignment. Another assignment gets a screen of its own.
void EditorScreen::open_file(const OpenAssignment& open, Actions& consequences) {
    const Assignment& opened = open.assignment;
    consequences.emplace_back(ShowDialog{Dialog::None});
    if (opened.settings.is_for_students) {
        consequences.emplace_back(ShowNotice{{.is_error = true, .key = "marks.students_copy"}});
    } else if (!opened.is_homework) {
        editor_.add_tasks_of(opened);
        teaching_.note_change(editor_);
    } else {
        UndoableEditor& its_editor = teaching_.open_in_editor(opened);
        its_editor.set_file(open.path);
        if (&its_editor != &editor_)
            consequences.emplace_back(PushScreen{std::make_shared<EditorScreen>(workspace(), its_editor)});
    }
}

Action EditorScreen::save_teacher_copy(std::string known_path) const {
    if (!editor().is_complete()) return ShowNotice{{.key = "teacher.incomplete"}};
    return OfferTextFile{file_name("-teacher.json"), editor().text(), std::move(known_path)};
}

Action EditorScreen::save_file(AssignmentFile which) const {
    if (which == AssignmentFile::TeacherCopy) return save_teacher_copy("");
    if (which == AssignmentFile::StudentCopy)
        return OfferTextFile{file_name("-students.json"), student_copy(editor().assignment())};
    return offer_when_written(write_worksheets(editor().assignment(), editor().draft().worksheets,
                                               which == AssignmentFile::Key, workspace().language()));
}

std::string EditorScreen::file_name(std::string_view ending) const {
    return file_stem(editor().draft().title.in(workspace().language().code)).append(ending);
}

void EditorScreen::draw_page(const PageContext& context) {
    draw_column(context.style, "###new_assignment", kPageWidth, [&] {
        draw_buttons(context);
        draw_status(context.style);
        ImGui::Spacing();
        assignment_form(context, editor());
    });
}

// Students get their copy only when the teacher has saved the one that marks it.
void EditorScreen::draw_buttons(const PageContext& context) const {
    const bool is_saved = editor().is_saved();
    const bool is_complete = editor().is_complete();
    const bool can_mark = editor().was_ever_saved() && !editor().draft().tasks.empty();
    action_button(context,
                  {.key = "teacher.save_own", .is_enabled = is_complete, .is_primary = !is_saved, .begins_row = true},
                  SaveAssignmentFile{{}, AssignmentFile::TeacherCopy});
    action_button(context, {.key = "teacher.save_page", .is_enabled = is_saved, .is_primary = true}, SaveWebPage{});
    action_button(context, {.key = "teacher.save_students", .is_enabled = is_saved},
                  SaveAssignmentFile{{}, AssignmentFile::StudentCopy});
    item_tooltip(context.style, context.style.text("teacher.save_students.about"));
    if (context.window.can_share)
        action_button(context, {.key = "teacher.share_students", .is_enabled = is_saved}, ShareStudentCopy{});
    action_button(context, {.key = "teacher.try", .is_enabled = is_complete}, TryAssignment{});
    action_button(context, {.key = "teacher.to_marks", .is_enabled = can_mark}, ShowMarksOfAssignment{});
    action_button(context, {"teacher.open"}, ShowDialog{Dialog::Open});
    action_button(context, {.key = "teacher.copy", .is_enabled = editor().was_ever_saved()}, RenewAssignmentId{});
    item_tooltip(context.style, context.style.text("teacher.copy.about"));
    action_button(context, {.key = "menu.undo", .is_enabled = editor_.can_undo()}, Undo{});
    action_button(context, {.key = "teacher.discard", .is_enabled = editor().has_unsaved_changes()}, DiscardDraft{});
}

void EditorScreen::draw_status(const Style& style) const {
    if (editor_.has_replaced_changes()) {
        prose(style, style.text("teacher.replaced"), style.theme.trouble_text, kSmall);
    } else if (editor().is_saved()) {
        prose(style, style.text("teacher.saved"), style.theme.muted_text, kSmall);
    } else if (editor().was_ever_saved()) {
        prose(style, style.text("teacher.unsaved"), style.theme.candidate_text, kSmall);
    } else {
        prose(style, style.text("teacher.assignment_about"), style.theme.muted_text, kSmall);
    }
}

} // namespace app
