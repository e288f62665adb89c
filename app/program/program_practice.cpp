// The actions of Program for the practice screen that need the run, files or the platform.
#include <imgui.h>

#include <algorithm>

#include "app/practice/answer_lessons.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/practice_screen.h"
#include "app/program/program.h"
#include "app/system/os/atomic_file.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

bool is_lesson_file(const std::string& path) {
    constexpr std::size_t kMaxBytes = std::size_t{1} << 20U;
    const auto status = os::status_of(path);
    if (!status || status->kind != os::FileStatus::Kind::Regular || status->size > kMaxBytes) return false;
    const auto text = read_text_file(path);
    return std::holds_alternative<std::string>(text) && lesson::is_lesson(std::get<std::string>(text));
}

// Only a teacher has a gradebook, a form, or hand-ins in a folder.
std::optional<practice::HandIn> lone_hand_in(const Download& found) {
    if (found.gradebook || found.rows.size() != 1) return std::nullopt;
    const MarkRow& row = found.rows.front();
    return row.has_hand_in() && row.line == 0 && row.file.find('/') == std::string::npos ? std::optional(row.hand_in)
                                                                                         : std::nullopt;
}

} // namespace

const Practice* Program::practice() const {
    return !stack_.empty() && dynamic_cast<const PracticeScreen*>(&screen()) != nullptr ? &practice_ : nullptr;
}

void Program::handle(const PracticeAction& action) {
    const auto push_page = [&] { push(std::make_shared<PracticeScreen>(workspace_, action)); };
    std::visit(raft::Overloaded{
                   [&](const ShowPractice& show) {
                       if (show.page == PracticePage::NewChallenge) make_challenge();
                       show.page == PracticePage::Home ? apply(ShowPlace{"practice"}) : push_page();
                   },
                   [&](const OpenTask&) { push_page(); },
                   [&](const OpenRandomQuestion&) { push_page(); },
                   [&](ReviewWork) { push_page(); },
                   [&](ChooseHandIn) {
                       practice_.apply(action);
                       apply(GoBack{});
                   },
                   [&](EditAssignment) {
                       practice_.apply(action);
                       show_page(PracticePage::NewAssignment);
                   },
                   [&](const ContinueHomework&) {
                       practice_.apply(action);
                       show_assignment();
                   },
                   [&](TryDraft) {
                       practice_.apply(action);
                       show_assignment();
                       apply(RestartTask{});
                   },
                   [&](const WatchLogsRun& watch) { watch_logs_run(watch.run); },
                   [&](WatchAnswer) {
                       const bool has_task = practice_.page() == PracticePage::Task;
                       const auto* quiz = has_task ? std::get_if<QuizPlayer>(&practice_.task().player) : nullptr;
                       if (quiz != nullptr && quiz->can_show_run())
                           open(answer_lesson(quiz->quiz(), quiz->run(), languages_), "", 0);
                   },
                   [&](StartClusterFromLogs) {
                       const std::string letters = letters_text(practice_.logs().labels(), catalog());
                       open(file::Scenario{.name = letters.empty() ? std::string(catalog().get("exam.title")) : letters,
                                           .config = practice::cluster_with(practice_.logs().logs())},
                            "");
                       document().session().set_playing(false);
                   },
                   [&](const ExportPractice& request) { export_practice(request); },
                   [&](const auto&) { report_progress_problem(practice_.apply(action)); },
               },
               action);
}

void Program::open_assignment(const lesson::Lesson& lesson, const std::string& file) {
    if (os::same_file(file, challenges_path(workspace_.assets).string()))
        return handle(PracticeAction(ShowPractice{PracticePage::Home}));
    auto assignment = practice::assignment_of(lesson, practice_.shipped().exercises);
    if (const auto* problem = std::get_if<file::Problem>(&assignment)) {
        return show_error(view_state_, "error.open",
                          (file.empty() ? "" : file + ": ") + problem->location + ": " + problem->message);
    }
    view_state_.dialog = Dialog::None;
    auto& opened = std::get<practice::Assignment>(assignment);
    const bool is_for_students = opened.settings.is_for_students;
    Teaching& teaching = practice_.teaching();
    // A student may open the hand-in first, and then be asked for its assignment.
    const bool resumes = is_for_students && is_on(PracticePage::Marks) && lone_hand_in_ &&
                         lone_hand_in_->fingerprint == opened.fingerprint;
    if (resumes) {
        practice_.open(std::move(opened));
        return resume_homework(*std::exchange(lone_hand_in_, std::nullopt));
    }
    if (is_on(PracticePage::Marks) || is_on(PracticePage::NewAssignment)) {
        if (is_for_students) return show_error(view_state_, "marks.students_copy", "");
        if (is_on(PracticePage::Marks)) return teaching.mark_with(opened);
        return opened.is_homework ? teaching.open_in_editor(opened) : teaching.add_tasks_of(opened);
    }
    if (opened.is_homework && !is_for_students) {
        teaching.mark_with(opened);
        // A file without an identity of its own is the copy of teacher and students alike.
        if (opened.has_stored_identity()) return apply(EditAssignment{EditAssignment::Which::Marked});
    }
    apply(SetStudent{});
    practice_.open(std::move(opened));
    show_assignment();
}

void Program::show_assignment() {
    const bool is_single_task = !practice_.assignment()->is_homework && practice_.assignment()->exercises.size() == 1;
    apply(is_single_task ? Action(OpenTask{0, false}) : ShowPractice{PracticePage::Assignment});
}

void Program::go_to_step(std::size_t step) {
    if (practice() == nullptr) return apply(GoToStep{step});
    if (is_on(PracticePage::Home) || is_on(PracticePage::Assignment))
        handle(PracticeAction(OpenTask{step, practice_.page() == PracticePage::Home}));
}

bool Program::is_on(PracticePage page) const {
    return practice() != nullptr && practice_.page() == page;
}

void Program::show_page(PracticePage page) {
    if (!is_on(page)) apply(ShowPractice{page});
}

void Program::report_progress_problem(const std::optional<FileProblem>& problem) {
    if (problem) show_error(view_state_, "error.settings", problem->message);
}

void Program::resume_homework(const practice::HandIn& hand_in) {
    const bool is_shown = is_on(PracticePage::Assignment) && practice_.assignment()->fingerprint == hand_in.fingerprint;
    const auto problem = practice_.resume(hand_in);
    if (!is_shown) apply(ShowPractice{PracticePage::Assignment});
    show_notice(view_state_, {.key = "practice.resumed", .values = {}});
    report_progress_problem(problem);
}

// The hand-in is the user's own, unless the user has the teacher's copy open and is not doing the homework.
bool Program::resume_lone_hand_in() {
    if (!lone_hand_in_ || is_on(PracticePage::Marks) || practice_.find_homework(lone_hand_in_->fingerprint) == nullptr)
        return false;
    const practice::Assignment* marked = practice_.teaching().marking().assignment();
    const bool is_student = is_on(PracticePage::Assignment) || is_on(PracticePage::Task);
    if (!is_student && marked != nullptr && marked->fingerprint == lone_hand_in_->fingerprint) return false;
    resume_homework(*std::exchange(lone_hand_in_, std::nullopt));
    return true;
}

bool Program::open_hand_ins(std::span<const std::string> paths) {
    std::vector<std::string> others;
    std::optional<std::string> assignment;
    const bool has_assignment = practice_.teaching().marking().assignment() != nullptr;
    // A student may hand in a lesson too, which must not replace the teacher's.
    const bool may_have_assignment = paths.size() == 1 || !has_assignment;
    for (const std::string& path : paths) {
        if (may_have_assignment && !assignment && is_lesson_file(path)) {
            assignment = path;
        } else {
            others.push_back(path);
        }
    }
    const Download found = is_on(PracticePage::Marks) && has_assignment ? Download{} : peek(others);
    if (others.empty() || (!is_on(PracticePage::Marks) && found.rows.empty() && !found.gradebook)) return false;
    view_state_.dialog = Dialog::None;
    lone_hand_in_ = lone_hand_in(found);
    if (!assignment && resume_lone_hand_in()) return true;
    show_page(PracticePage::Marks);
    practice_.teaching().change_marking().add(DownloadReader(others));
    if (assignment) open(*assignment, {});
    return true;
}

void Program::paste_hand_ins(std::string_view text) {
    Download pasted;
    practice::add_rows(
        {.file = std::string(catalog().get("marks.pasted")), .path = std::to_string(practice::hash_of_text(0, text))},
        text, pasted.rows);
    lone_hand_in_ = lone_hand_in(pasted);
    if (resume_lone_hand_in()) return;
    show_page(PracticePage::Marks);
    practice_.teaching().change_marking().add(std::move(pasted));
}

void Program::make_challenge() {
    Session& session = document().session();
    file::Scenario start{.config = session.run().config(), .until = session.now()};
    start.inputs = session.run().inputs(session.position().branch).until(session.now()).to_vector();
    practice_.make_challenge(std::move(start), session.world());
}

void Program::watch_logs_run(LogsRun which) {
    // In the order of LogsRun.
    constexpr std::array kTitleKeys{"exam.origin_title", "exam.loss_title", "exam.repair_title"};
    const LogsEditor& editor = practice_.logs();
    const practice::PlayedRun* run = editor.run(which);
    if (run == nullptr) return;
    const lesson::Texts ending = in_all_languages(
        languages_, [&](const render::Catalog& catalog) { return ending_of_run(editor, which, catalog); });
    open(played_run_lesson(*run, kTitleKeys[static_cast<std::size_t>(which)], ending, languages_, editor.labels()), "",
         0);
}

void Program::export_practice(const ExportPractice& request) {
    const std::optional<ExportedText> exported = practice_.export_text(request.what, workspace_.language());
    if (!exported) return;
    switch (request.to) {
        case ExportPractice::To::File: return apply(OfferTextFile{exported->file_name, exported->text});
        case ExportPractice::To::Link: return share_({.run = exported->text});
        case ExportPractice::To::Clipboard:
            ImGui::SetClipboardText(exported->text.c_str());
            show_notice(view_state_, {.key = "practice.copied", .values = {}});
            return report_progress_problem(practice_.note_exported(exported->text));
    }
}

} // namespace app
