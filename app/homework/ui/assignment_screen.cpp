#include "app/homework/ui/assignment_screen.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/review.h"
#include "app/homework/teaching.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/practice/assignment_files.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/task_screen.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

struct SignInStudent : ScreenAction {
    std::string name;
};
struct SignOutStudent : ScreenAction {};
struct ResolveConflicts : ScreenAction {
    bool takes_hand_in = false; // otherwise the stored answers stay
};

// Says how far the student is, and what the task is worth if the tasks differ in that.
std::string task_remark(const Style& style, const AssignmentWork& work, std::size_t task) {
    const practice::Assignment& assignment = work.assignment();
    const practice::Exercise& exercise = assignment.exercises[task];
    std::vector<std::string> parts;
    if (!work.stored().finished.contains(exercise.id)) {
        if (!work.stored_answer(task).empty()) parts.emplace_back(style.text("practice.begun"));
    } else if (work.is_challenge(task) && !assignment.is_homework) {
        parts.push_back(stars_text(work.stored().rating_of(exercise)));
    } else if (!work.is_challenge(task) && assignment.is_homework) {
        parts.emplace_back(style.text("practice.answered"));
    }
    const auto is_weighted = [](const practice::Exercise& other) { return other.points != 1; };
    if (assignment.is_homework && std::ranges::any_of(assignment.exercises, is_weighted))
        parts.push_back(worth_text(exercise.points, style.catalog));
    return raft::join(parts, " · ");
}

void draw_task_list(const PageContext& context, const AssignmentWork& work) {
    const Style& style = context.style;
    const std::size_t count = work.assignment().exercises.size();
    const std::size_t done = count - work.open_task_count();
    section_heading(
        style, style.text("practice.tasks"),
        style.catalog.fill("practice.done", {{"done", std::to_string(done)}, {"count", std::to_string(count)}}));
    for (std::size_t task = 0; task < count; ++task) {
        const std::string& id = work.assignment().exercises[task].id;
        const ListRow row{.id = "task_" + id,
                          .text = numbered_title(work.assignment(), task, context.language()),
                          .remark = task_remark(style, work, task),
                          .mark = work.stored().finished.contains(id) ? CheckMark::Done : CheckMark::Open};
        if (list_row(style, row)) context.actions.emplace_back(GoToStep{task});
    }
}

// Returns the catalog key of what is wrong with the typed name, or nullptr.
const char* sign_in_problem(const std::string& name, lesson::SignIn kind) {
    if (name.size() > practice::kMaxNameBytes) return "practice.name_too_long";
    const std::string plain = practice::normalized_student(name);
    const bool lacks_digit = !plain.empty() && plain.find_first_of("0123456789") == std::string::npos;
    return kind == lesson::SignIn::Number && lacks_digit ? "practice.not_a_number" : nullptr;
}

void conflict_question(const PageContext& context, std::size_t count) {
    const Style& style = context.style;
    tinted_box(style, style.theme.candidate, [&] {
        prose(style, style.catalog.fill("practice.conflicts", {{"count", std::to_string(count)}}), style.theme.text);
        action_button(context, {.key = "practice.keep_own", .is_primary = true, .begins_row = true, .choice = 0},
                      ResolveConflicts{{}, false});
        action_button(context, {.key = "practice.take_opened", .is_primary = true, .choice = 1},
                      ResolveConflicts{{}, true});
    });
}

} // namespace

Action save_student_page(const Workspace& workspace, const practice::Assignment& assignment) {
    const UndoableEditor* editor = workspace.shared.get<Teaching>().find_editor(assignment.fingerprint);
    if (editor != nullptr && !editor->current().is_saved()) return ShowNotice{{.key = "teacher.save_first"}};
    return OfferWebPage{student_page(assignment, workspace.settings.language)};
}

Action open_as_student(const Workspace& workspace, practice::Assignment assignment) {
    const bool is_single_task = !assignment.is_homework && assignment.exercises.size() == 1;
    const std::shared_ptr<AssignmentWork> work = workspace.shared.get<StudentHomework>().open(std::move(assignment));
    if (is_single_task) return PushScreen{make_task_screen(workspace, work, 0)};
    return PushScreen{std::make_shared<AssignmentScreen>(workspace, work)};
}

std::optional<StorageWarning> AssignmentScreen::storage_warning() const {
    return storage_warning_of(*work_, workspace());
}

// --- Actions ---

bool AssignmentScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* go = action.get_if<GoToStep>()) {
        // Each task is a step of the assignment's file, so a link can name it too.
        if (go->step < work_->assignment().exercises.size() && !work_->needs_student())
            consequences.emplace_back(PushScreen{make_task_screen(workspace(), work_, go->step)});
    } else if (const auto* student = action.get_if<SignInStudent>()) {
        sign_in(student->name);
        save_practice_progress(workspace());
    } else if (action.is<SignOutStudent>()) {
        workspace().shared.get<StudentHomework>().sign_out();
    } else if (const auto* resume = action.get_if<ResumeFromHandIn>()) {
        sign_in(resume->hand_in.student);
        conflicts_ = {.student = work_->student(), .answers = merge_hand_in(*work_, resume->hand_in)};
        consequences = {ShowDialog{Dialog::None}, ShowNotice{{.key = "practice.resumed"}}};
        save_practice_progress(workspace());
    } else if (const auto* choice = action.get_if<ResolveConflicts>()) {
        if (choice->takes_hand_in) adopt_answers(*work_, conflicts_.answers);
        conflicts_ = {};
        save_practice_progress(workspace());
    } else if (const auto* request = action.get_if<HandInAnswers>()) {
        hand_in(request->destination, consequences);
    } else if (action.is<SaveWebPage>()) {
        consequences.push_back(save_student_page(workspace(), work_->assignment()));
    } else if (const auto* saved = action.get_if<TextFileSaved>()) {
        // Another window may have changed an answer while the dialog was open.
        if (saved->text == work_->hand_in_file(workspace().settings.language).text) note_handed_in();
    } else {
        return false;
    }
    return true;
}

void AssignmentScreen::sign_in(const std::string& name) {
    workspace().shared.get<StudentHomework>().sign_in(*work_, name);
    typed_name_.clear();
    conflicts_ = {};
    unconfirmed_hand_in_.reset();
}

void AssignmentScreen::hand_in(Destination destination, Actions& consequences) {
    unconfirmed_hand_in_.reset();
    const OfferTextFile file = work_->hand_in_file(workspace().settings.language);
    if (destination == Destination::File) {
        consequences.emplace_back(file);
    } else {
        ImGui::SetClipboardText(file.text.c_str());
        consequences.emplace_back(ShowNotice{{.key = "practice.copied"}});
        note_handed_in();
    }
}

// After a complete hand-in, the home page no longer reminds the student of the assignment.
void AssignmentScreen::note_handed_in() {
    if (work_->open_task_count() > 0) return;
    work_->edit().is_unfinished = false;
    save_practice_progress(workspace());
}

// --- Drawing ---

void AssignmentScreen::draw_page(const PageContext& context) {
    constexpr float kWidth = 38; // em
    draw_column(context.style, "###assignment", kWidth, [&] { draw_contents(context); });
}

void AssignmentScreen::draw_contents(const PageContext& context) {
    const Style& style = context.style;
    const practice::Assignment& assignment = work_->assignment();
    title_text(style, lesson::strip_markup(context.text(assignment.title)));
    const std::string instructions = context.text(assignment.instructions);
    for (const std::string_view line : file::split_at(instructions, '\n'))
        prose(style, line, style.theme.text);
    if (!assignment.is_homework) {
        draw_task_list(context, *work_);
    } else if (work_->needs_student()) {
        draw_sign_in_form(context);
    } else {
        draw_student(context);
        draw_task_list(context, *work_);
        draw_hand_in_section(context);
    }
}

void AssignmentScreen::draw_sign_in_form(const PageContext& context) {
    const Style& style = context.style;
    const lesson::SignIn kind = work_->assignment().settings.sign_in;
    const std::string key = "practice.sign_in_" + std::string(lesson::kSignInNames[static_cast<std::size_t>(kind)]);
    section_heading(style, style.text(key));
    const bool is_touch_screen = style.touch_size > 0;
    if (ImGui::IsWindowAppearing() && !is_touch_screen) ImGui::SetKeyboardFocusHere();
    if (auto typed = text_field("###student", style.text(key), typed_name_)) typed_name_ = std::move(*typed);
    const bool is_entered = ImGui::IsItemDeactivated() && enter_pressed();

    const char* problem = sign_in_problem(typed_name_, kind);
    if (problem != nullptr) {
        prose(style, style.text(problem), style.theme.trouble_text, kSmall);
    } else {
        prose(style, style.text("practice.name_first"), style.theme.text, kSmall);
    }
    const bool is_valid = problem == nullptr && !practice::normalized_student(typed_name_).empty();
    const bool is_pressed =
        page_button(context, {.key = "practice.begin", .is_enabled = is_valid, .is_primary = true, .begins_row = true});
    if (is_pressed || (is_entered && is_valid)) context.actions.emplace_back(SignInStudent{{}, typed_name_});
    action_button(context, {"practice.resume"}, ShowDialog{Dialog::Open});
}

void AssignmentScreen::draw_student(const PageContext& context) const {
    const Style& style = context.style;
    ImGui::AlignTextToFramePadding();
    text_colored(ellipsize(file::printable(work_->student()), ImGui::GetContentRegionAvail().x), style.theme.text);
    action_button(context, {"practice.sign_out"}, SignOutStudent{});
    if (conflicts_.student == work_->student() && !conflicts_.answers.empty())
        conflict_question(context, conflicts_.answers.size());
    if (!context.window.is_in_browser || workspace().storage.is_failing()) return;
    // Safari deletes a site's storage after seven days without a visit, even if the page has asked it not to.
    tinted_box(style, style.theme.candidate, [&] {
        prose(style, style.text("practice.backup_about"), style.theme.text, kSmall);
        action_button(context, {.key = "practice.backup", .is_primary = true, .begins_row = true},
                      HandInAnswers{{}, Destination::File});
    });
}

void AssignmentScreen::draw_hand_in_section(const PageContext& context) {
    const Style& style = context.style;
    const std::size_t open_tasks = work_->open_task_count();
    section_heading(style, style.text("practice.hand_in"));
    // The question takes the place of the buttons, so that it is in view.
    if (unconfirmed_hand_in_ && open_tasks > 0) {
        const HandInAnswers confirmed{{}, *unconfirmed_hand_in_};
        prose(style, style.catalog.fill("practice.still_open", {{"count", std::to_string(open_tasks)}}),
              style.theme.trouble_text, kSmall);
        if (page_button(context, {.key = "practice.keep_working", .is_primary = true, .begins_row = true}))
            unconfirmed_hand_in_.reset();
        action_button(context, {"practice.hand_in_anyway"}, confirmed);
        return;
    }
    prose(style, style.text("practice.hand_in_about"), style.theme.text, kSmall);
    std::optional<Destination> chosen;
    if (page_button(context, {.key = "practice.save_answers", .is_primary = true, .begins_row = true}))
        chosen = Destination::File;
    if (page_button(context, {"practice.copy_answers"})) chosen = Destination::Clipboard;
    if (chosen && open_tasks == 0) {
        context.actions.emplace_back(HandInAnswers{{}, *chosen});
    } else {
        unconfirmed_hand_in_ = chosen;
    }
}

} // namespace app
