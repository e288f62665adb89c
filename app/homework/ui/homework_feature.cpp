// What homework offers to the program, and where an assignment or a hand-in goes if the top screen has not taken it.
#include "app/framework/feature.h"
#include "app/homework/ui/assignment_screen.h"
#include "app/homework/ui/background_jobs.h"
#include "app/homework/ui/editor_screen.h"
#include "app/homework/ui/marks_screen.h"
#include "app/homework/ui/new_challenge_screen.h"
#include "app/homework/ui/run_drafts.h"
#include "app/play/ui/play_state.h"
#include "app/practice/ui/task_screen.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

struct MakeAssignment : ScreenAction {};
struct ContinueDraft : ScreenAction {
    std::string key;
};
struct MakeChallenge : ScreenAction {};
struct MarkHandIns : ScreenAction {};
struct ReturnToAssignment : ScreenAction {};
struct OpenCarriedAssignment : ScreenAction {};
struct ContinueHomework : ScreenAction {
    std::string fingerprint;
};
struct DismissHomework : ScreenAction {
    std::string fingerprint;
};

std::optional<Notice> set_up_homework(const Workspace& workspace) {
    workspace.shared.emplace<StudentHomework>(workspace);
    auto& teaching =
        workspace.shared.emplace<Teaching>(shipped_challenges(workspace), workspace.folders.teaching_file());
    workspace.storage.add(teaching.file());
    return std::nullopt;
}

bool has_opened_assignment(const Workspace& workspace) {
    return workspace.shared.get<StudentHomework>().last_shown() != nullptr;
}

std::string reminder_text(const Workspace& workspace, std::string_view key, std::string_view title) {
    const render::Catalog& catalog = workspace.language().catalog;
    if (title.empty()) title = catalog.get("teacher.untitled");
    return catalog.fill(key, {{"title", lesson::strip_markup(title)}});
}

// A page that was saved for an assignment always leads to it, even after it has been handed in.
std::vector<Reminder> student_reminders(const Workspace& workspace) {
    const auto& homework = workspace.shared.get<StudentHomework>();
    const auto text = [&](std::string_view key, const Assignment& assignment) {
        return reminder_text(workspace, key, assignment.title.in(workspace.settings.language));
    };
    std::vector<Reminder> reminders;
    if (const Assignment* dismissed = homework.dismissed())
        reminders.push_back({"dismissed", text("practice.undo_dismiss", *dismissed), Undo{}});
    const Assignment* carried = homework.carried();
    if (carried != nullptr)
        reminders.push_back({"carried", text("practice.open_carried", *carried), OpenCarriedAssignment{}});
    int number = 0;
    for (const Assignment* assignment : homework.unfinished()) {
        if (carried != nullptr && assignment->fingerprint == carried->fingerprint) continue;
        reminders.push_back({.id = "homework" + std::to_string(number++),
                             .text = text("practice.continue", *assignment),
                             .open = ContinueHomework{{}, assignment->fingerprint},
                             .dismiss = DismissHomework{{}, assignment->fingerprint}});
    }
    return reminders;
}

std::vector<Reminder> unsaved_drafts(const Workspace& workspace) {
    std::vector<Reminder> reminders;
    const auto add = [&](std::string_view title, const Action& open) {
        reminders.push_back(
            {"draft" + std::to_string(reminders.size()), reminder_text(workspace, "teacher.continue", title), open});
    };
    auto& teaching = workspace.shared.get<Teaching>();
    for (const auto& draft : teaching.unsaved_drafts(workspace.settings.language))
        add(draft.title, ContinueDraft{{}, draft.key});
    for (const auto& [key, draft] : teaching.file().challenges)
        add(draft.title, ContinueChallengeDraft{{}, key});
    const auto lesson_title = [&](const RunDraft& draft) {
        return draft.title.empty() ? workspace.language().catalog.get("save_lesson.untitled")
                                   : std::string_view(draft.title);
    };
    for (const auto& [key, draft] : teaching.file().lessons)
        add(lesson_title(draft), ContinueLessonDraft{{}, key});
    if (const auto& discarded = teaching.discarded_lesson()) {
        reminders.push_back(
            {"discarded", reminder_text(workspace, "teacher.restore", lesson_title(*discarded)), RestoreLessonDraft{}});
    }
    return reminders;
}

std::vector<Reminder> homework_reminders(const Workspace& workspace, std::string_view place) {
    return place == "teach" ? unsaved_drafts(workspace) : student_reminders(workspace);
}

// Returns the action that opens a teacher's copy in the editor, and any other assignment as a student sees it.
Action route_assignment(const Workspace& workspace, const OpenAssignment& open) {
    const Assignment& assignment = open.assignment;
    const bool is_teacher_copy = assignment.is_homework && !assignment.settings.is_for_students;
    if (!is_teacher_copy) return open_as_student(workspace, assignment);
    auto& teaching = workspace.shared.get<Teaching>();
    MarkingJob& job = teaching.choose_job(assignment);
    if (assignment.has_stored_identity()) {
        UndoableEditor& editor = teaching.open_in_editor(assignment);
        editor.set_file(open.path);
        return PushScreen{std::make_shared<EditorScreen>(workspace, editor)};
    }
    // An older file has no identity of its own, and is the copy of the teacher and the students alike.
    teaching.mark_with(job, assignment);
    return open_as_student(workspace, assignment);
}

// Returns the actions that resume homework from the user's own hand-in, or no actions for someone else's.
// A hand-in counts as the user's own while the user is doing its homework. Elsewhere it does only if there is a sign of
// that student, and the teacher's copy is not open.
Actions resume_own_hand_in(const Workspace& workspace, const Screen* top, const HandIn& hand_in) {
    const ResumeFromHandIn resume{{}, hand_in};
    const auto* assignment_screen = dynamic_cast<const AssignmentScreen*>(top);
    if (assignment_screen != nullptr && assignment_screen->work().assignment().fingerprint == hand_in.fingerprint)
        return {resume};

    const auto& homework = workspace.shared.get<StudentHomework>();
    const Assignment* assignment = homework.find(hand_in.fingerprint);
    const auto* task = dynamic_cast<const TaskScreen*>(top);
    const bool is_doing_homework = task != nullptr && task->assignment().fingerprint == hand_in.fingerprint;
    const bool has_teacher_copy = workspace.shared.get<Teaching>().find_job(hand_in.fingerprint) != nullptr;
    const bool is_own = is_doing_homework || (!has_teacher_copy && homework.may_be_own(hand_in));
    if (assignment == nullptr || !is_own) return {};
    return {open_as_student(workspace, *assignment), resume};
}

Actions route_hand_ins(const Workspace& workspace, const Screen* top, const OpenHandIns& hand_ins) {
    if (hand_ins.lone_hand_in && !hand_ins.paths.assignment) {
        Actions resuming = resume_own_hand_in(workspace, top, *hand_ins.lone_hand_in);
        if (!resuming.empty()) return resuming;
    }
    workspace.shared.get<Teaching>().choose_job_for_hand_ins(hand_ins.fingerprints);
    return {MarkHandIns{}, hand_ins}; // the screen of the marks takes them
}

bool open_as_hand_ins(const Workspace& workspace, const std::vector<std::string>& paths, Actions& consequences) {
    std::optional<Action> opening = peek_at_files(workspace, paths, /*are_for_marking=*/false);
    if (opening) consequences = {std::move(*opening)};
    return opening.has_value();
}

Actions make_challenge(const Workspace& workspace) {
    // A challenge cannot begin in an imported trace. In that case, go to Play, which always shows a simulated run, and
    // try again.
    const Session& session = last_session(workspace);
    if (!sim::Capabilities(session.world()).can_simulate()) return {ShowPlace{"play"}, MakeChallenge{}};
    return {PushScreen{std::make_shared<NewChallengeScreen>(workspace, session)}};
}

Action open_draft(const Workspace& workspace, const std::string& key) {
    UndoableEditor* editor = workspace.shared.get<Teaching>().continue_draft(key);
    if (editor != nullptr) return PushScreen{std::make_shared<EditorScreen>(workspace, *editor)};
    const file::Problem problem{"drafts." + key, "is damaged, expected an assignment"};
    return ShowNotice{error_notice("error.open", problem_line(workspace.folders.teaching_file().string(), problem))};
}

bool apply_homework_action(const Workspace& workspace, const Screen* top, const Action& action, Actions& consequences) {
    auto& teaching = workspace.shared.get<Teaching>();
    auto& homework = workspace.shared.get<StudentHomework>();
    // Only the page on which homework was dismissed offers to undo that.
    if (homework.dismissed() != nullptr && action.as<NavigationAction>()) homework.forget_dismissed();

    if (action.is<MakeAssignment>()) {
        consequences = {PushScreen{std::make_shared<EditorScreen>(workspace, teaching.new_editor())}};
    } else if (const auto* draft = action.get_if<ContinueDraft>()) {
        consequences = {open_draft(workspace, draft->key)};
    } else if (action.is<MakeChallenge>()) {
        consequences = make_challenge(workspace);
    } else if (action.is<MarkHandIns>()) {
        consequences = {PushScreen{std::make_shared<MarksScreen>(workspace, teaching.current_job())}};
    } else if (const auto* open = action.get_if<OpenAssignment>()) {
        consequences = {route_assignment(workspace, *open)};
    } else if (const auto* hand_ins = action.get_if<OpenHandIns>()) {
        consequences = route_hand_ins(workspace, top, *hand_ins);
    } else if (const auto* file = action.get_if<OpenFile>()) {
        return open_as_hand_ins(workspace, {file->path}, consequences);
    } else if (const auto* files = action.get_if<OpenDropped>()) {
        return open_as_hand_ins(workspace, files->paths, consequences);
    } else if (action.is<ReturnToAssignment>()) {
        consequences = {PushScreen{std::make_shared<AssignmentScreen>(workspace, homework.last_shown())}};
    } else if (const auto* unfinished = action.get_if<ContinueHomework>()) {
        consequences = {open_as_student(workspace, *homework.find(unfinished->fingerprint))};
    } else if (const auto* dismissed = action.get_if<DismissHomework>()) {
        homework.dismiss(dismissed->fingerprint);
        save_practice_progress(workspace);
    } else if (action.is<Undo>() && homework.dismissed() != nullptr) {
        homework.undo_dismiss();
        save_practice_progress(workspace);
    } else if (action.is<OpenCarriedAssignment>()) {
        consequences = {open_as_student(workspace, *homework.carried())};
    } else {
        return apply_run_draft_action(workspace, action, consequences);
    }
    return true;
}

} // namespace

// It builds on Practice, which must come before it in the list of features.
Feature homework_feature() {
    return {
        .set_up = set_up_homework,
        .commands = {{.label = "teacher.assignment", .action = MakeAssignment{}, .place = "teach"},
                     {.label = "teacher.challenge", .action = MakeChallenge{}, .place = "teach"},
                     {.label = "teacher.mark", .action = MarkHandIns{}, .place = "teach"},
                     {.label = "practice.open_assignment",
                      .action = ReturnToAssignment{},
                      .place = "practice",
                      .is_offered = has_opened_assignment}},
        .file_types = {.from_paths = hand_ins_in_files,
                       .from_pasted_text = hand_ins_in_text,
                       .from_lesson = assignment_in_lesson},
        .reminders = homework_reminders,
        .has_work_in_memory =
            [](const Workspace& workspace) { return workspace.shared.get<Teaching>().has_hand_ins(); },
        .apply = apply_homework_action,
        .make_service = make_background_job_service,
    };
}

} // namespace app
