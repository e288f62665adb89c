#include "app/homework/ui/assignment_screen.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/assignment/student_names.h"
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

struct SignOutStudent : ScreenAction {
    bool removes_answers = false;
};
struct ResolveConflicts : ScreenAction {
    bool takes_hand_in = false; // otherwise the stored answers stay
};

// Says how far the student is, and what the task is worth if the tasks differ in that.
std::string task_remark(const Style& style, const AssignmentWork& work, std::size_t task) {
    const Assignment& assignment = work.assignment();
    const Exercise& exercise = assignment.exercises[task];
    std::vector<std::string> parts;
    if (!work.stored().finished.contains(exercise.id)) {
        if (!work.stored_answer(task).empty()) parts.emplace_back(style.text("practice.begun"));
    } else if (work.is_challenge(task) && !assignment.is_homework) {
        parts.push_back(stars_text(work.stored().rating_of(exercise)));
    } else if (!work.is_challenge(task) && assignment.is_homework) {
        parts.emplace_back(style.text("practice.answered"));
    }
    const auto is_weighted = [](const Exercise& other) { return other.points != 1; };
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

bool has_pin(const AssignmentWork& work) {
    return !work.stored().pin_hash.value_or("").empty();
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

Action save_student_page(const Workspace& workspace, const Assignment& assignment) {
    const UndoableEditor* editor = workspace.shared.get<Teaching>().find_editor(assignment.fingerprint);
    if (editor != nullptr && !editor->current().is_saved()) return ShowNotice{{.key = "teacher.save_first"}};
    return OfferWebPage{student_page(assignment, workspace.settings.language)};
}

Action open_as_student(const Workspace& workspace, Assignment assignment) {
    const bool is_single_task = !assignment.is_homework && assignment.exercises.size() == 1;
    const std::shared_ptr<AssignmentWork> work = workspace.shared.get<StudentHomework>().open(std::move(assignment));
    save_practice_progress(workspace);
    if (is_single_task) return PushScreen{make_task_screen(workspace, work, 0)};
    return PushScreen{std::make_shared<AssignmentScreen>(workspace, work)};
}

std::optional<StorageWarning> AssignmentScreen::storage_warning() const {
    return storage_warning_of(*work_, workspace());
}

std::string AssignmentScreen::spoken_text() const {
    if (shows_form()) return catalog_text(form_.question_key(*work_));
    return catalog_text(is_closing_ ? "sign_out.question" : "practice.title");
}

// The next person at this screen may be another student.
std::optional<FileProblem> AssignmentScreen::leave() {
    form_.reset();
    is_closing_ = false;
    return std::nullopt;
}

// --- Actions ---

bool AssignmentScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* go = action.get_if<GoToStep>()) {
        // Each task is a step of the assignment's file, so a link can name it too.
        if (go->step < work_->assignment().exercises.size() && !work_->needs_student())
            consequences.emplace_back(PushScreen{make_task_screen(workspace(), work_, go->step)});
    } else if (const auto* student = action.get_if<SignInStudent>()) {
        sign_in(*student, consequences);
    } else if (const auto* leaving = action.get_if<SignOutStudent>()) {
        sign_out(leaving->removes_answers, consequences);
    } else if (const auto* resume = action.get_if<ResumeFromHandIn>()) {
        resume_from(resume->hand_in, consequences);
    } else if (const auto* choice = action.get_if<ResolveConflicts>()) {
        if (choice->takes_hand_in) adopt_answers(*work_, conflicts_.answers);
        conflicts_ = {};
        save_practice_progress(workspace());
    } else if (const auto* request = action.get_if<HandInAnswers>()) {
        hand_in(request->destination, consequences);
    } else if (action.is<SaveWebPage>()) {
        consequences.push_back(save_student_page(workspace(), work_->assignment()));
    } else if (const auto* saved = action.get_if<TextFileSaved>()) {
        saved_text_ = saved->text;
        // Another window may have changed an answer while the dialog was open.
        if (is_saved()) note_handed_in();
    } else {
        return false;
    }
    return true;
}

void AssignmentScreen::forget_student() {
    last_sign_out_ = work_->progress().last_sign_out();
    form_.reset();
    is_closing_ = false;
    saved_text_.clear();
    conflicts_ = {};
    unconfirmed_hand_in_.reset();
}

void AssignmentScreen::sign_in(const SignInStudent& student, Actions& consequences) {
    forget_student();
    workspace().shared.get<StudentHomework>().sign_in(*work_, student.name, student.pin_hash,
                                                      student.hand_in ? Spelling::Exact : Spelling::Any);
    if (student.hand_in) {
        conflicts_ = {.key = work_->key(), .answers = merge_hand_in(*work_, *student.hand_in)};
        consequences.emplace_back(ShowNotice{{.key = "practice.resumed"}});
    }
    save_practice_progress(workspace());
}

void AssignmentScreen::resume_from(const HandIn& hand_in, Actions& consequences) {
    consequences.emplace_back(ShowDialog{Dialog::None});
    if (name_key(hand_in.student) == name_key(work_->student())) {
        sign_in({{}, hand_in.student, work_->stored().pin_hash.value_or(""), hand_in}, consequences);
    } else {
        work_->sign_out();
        form_.begin_with(hand_in, work_->progress(), consequences);
    }
}

void AssignmentScreen::sign_out(bool removes_answers, Actions& consequences) {
    auto& homework = workspace().shared.get<StudentHomework>();
    if (removes_answers) {
        homework.sign_out_and_remove(*work_);
    } else {
        homework.sign_out(*work_);
    }
    save_practice_progress(workspace());
    forget_student();
    // This replaces the notice about a saved file, whose name has that of the student.
    consequences.emplace_back(ShowNotice{{.key = removes_answers ? "sign_out.removed" : "sign_out.kept"}});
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
    if (last_sign_out_ != work_->progress().last_sign_out()) {
        // The answers were closed on another screen. A dialog or a notice may still show the name in that of a file.
        forget_student();
        context.actions.insert(context.actions.end(), {ShowDialog{Dialog::None}, DismissNotice{}});
    }
    draw_column(context.style, "###assignment", kWidth, [&] { draw_contents(context); });
}

void AssignmentScreen::draw_contents(const PageContext& context) {
    const Style& style = context.style;
    const Assignment& assignment = work_->assignment();
    title_text(style, lesson::strip_markup(context.text(assignment.title)));
    const std::string instructions = context.text(assignment.instructions);
    for (const std::string_view line : file::split_at(instructions, '\n'))
        prose(style, line, style.theme.text);
    if (workspace().shared.get<StudentHomework>().is_trial(*work_))
        prose(style, style.text("teacher.trial"), style.theme.candidate_text, kSmall);
    if (!assignment.is_homework) {
        draw_task_list(context, *work_);
    } else if (shows_form()) {
        form_.draw(context, *work_);
    } else if (is_closing_) {
        draw_closing_question(context);
    } else {
        draw_student(context);
        draw_task_list(context, *work_);
        draw_hand_in_section(context);
    }
}

// Only answers that are in a file can be removed. The clipboard does not count, because the next copy replaces it.
void AssignmentScreen::draw_closing_question(const PageContext& context) {
    const Style& style = context.style;
    const auto choice = [&](const char* key, const Action& action) {
        if (list_row(style, {key, std::string(style.text(key)), "▸"})) context.actions.push_back(action);
    };
    student_name(style, work_->student());
    question_heading(style, "sign_out.question");
    const char* keep = has_pin(*work_) ? "sign_out.keep" : "sign_out.keep_unguarded";
    prose(style, style.text(is_saved() ? "sign_out.saved" : "sign_out.unsaved"), style.theme.text, kSmall);
    choice(is_saved() ? "sign_out.save_again" : "sign_out.save", HandInAnswers{{}, Destination::File});
    choice(keep, SignOutStudent{});
    // It comes last, so that it does not take the place of a row that the student was about to click.
    if (is_saved()) choice("sign_out.remove", SignOutStudent{{}, /*removes_answers=*/true});
    if (page_button(context, {.key = "sign_out.cancel", .begins_row = true})) is_closing_ = false;
}

void AssignmentScreen::draw_student(const PageContext& context) {
    const Style& style = context.style;
    student_name(style, work_->student());
    if (page_button(context, {"practice.sign_out"})) {
        is_closing_ = !work_->stored().answers.empty();
        if (!is_closing_) context.actions.emplace_back(SignOutStudent{});
    }
    if (!has_pin(*work_) && page_button(context, {"sign_in.add_pin"})) form_.begin_choosing_pin(work_->student());
    if (conflicts_.key == work_->key() && !conflicts_.answers.empty())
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
