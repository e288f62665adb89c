// The actions of Program for the practice screen that need the run, files or the platform.
#include <imgui.h>

#include <algorithm>

#include "app/lesson/counterexample.h"
#include "app/os/atomic_file.h"
#include "app/program/program.h"
#include "app/text/practice_text.h"
#include "app/ui/practice/practice_screen.h"
#include "raft/lesson/lesson_json.h"

namespace app {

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
                   [&](TryDraft) {
                       practice_.apply(action, workspace_.language());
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
                   [&](const auto&) {
                       if (const auto problem = practice_.apply(action, languages_.get(settings().language)))
                           show_error(view_state_, "error.settings", problem->message);
                   },
               },
               action);
}

void Program::open_assignment(const lesson::Lesson& lesson, const std::string& file) {
    if (os::same_file(file, challenges_path(assets_).string()))
        return handle(PracticeAction(ShowPractice{PracticePage::Home}));
    auto assignment = practice::assignment_of(lesson, practice_.shipped().exercises);
    if (const auto* problem = std::get_if<file::Problem>(&assignment)) {
        return show_error(view_state_, "error.open",
                          (file.empty() ? "" : file + ": ") + problem->location + ": " + problem->message);
    }
    view_state_.dialog = Dialog::None;
    practice_.open(std::get<practice::Assignment>(std::move(assignment)));
    if (!is_marking()) show_assignment();
}

void Program::show_assignment() {
    const bool is_single_task = !practice_.assignment()->is_homework && practice_.assignment()->exercises.size() == 1;
    apply(is_single_task ? Action(OpenTask{0, false}) : ShowPractice{PracticePage::Assignment});
}

void Program::add_submissions(std::vector<practice::Submission> submissions) {
    if (!is_marking()) apply(ShowPractice{PracticePage::Marks});
    practice_.add_submissions(std::move(submissions));
}

void Program::go_to_step(std::size_t step) {
    if (practice() == nullptr) return apply(GoToStep{step});
    if (practice_.page() != PracticePage::Task)
        handle(PracticeAction(OpenTask{step, practice_.page() == PracticePage::Home}));
}

bool Program::is_marking() const {
    return practice() != nullptr && practice_.page() == PracticePage::Marks;
}

bool Program::open_hand_ins(std::span<const std::string> paths) {
    std::vector<practice::Submission> submissions;
    std::optional<std::string> assignment;
    // A student may hand in a lesson too, which must not replace the teacher's.
    const bool may_have_assignment = paths.size() == 1 || practice_.assignment() == nullptr;
    for (const std::string& path : paths) {
        std::error_code error;
        const bool is_file = std::filesystem::is_regular_file(path, error);
        // Anything else, such as a pipe, can be read only once.
        if (!is_file && !std::filesystem::is_directory(path, error)) return false;
        std::vector<practice::Submission> files = read_submissions(path);
        if (may_have_assignment && !assignment && is_file && lesson::is_lesson(files.front().text)) {
            assignment = path;
        } else {
            std::ranges::move(files, std::back_inserter(submissions));
        }
    }
    const auto has_answers = [](const practice::Submission& submission) {
        return practice::contains_hand_in(submission.text);
    };
    if (!is_marking() && std::ranges::none_of(submissions, has_answers)) return false;
    view_state_.dialog = Dialog::None;
    add_submissions(std::move(submissions));
    if (assignment) open(*assignment, {});
    return true;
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
    const practice::PlayedRun* run = practice_.logs().run(which);
    if (run == nullptr) return;
    open(played_run_lesson(*run, kTitleKeys[static_cast<std::size_t>(which)], languages_, practice_.logs().labels()),
         "", 0);
}

void Program::export_practice(const ExportPractice& request) {
    const ExportedText exported = practice_.export_text(request.what, languages_.get(settings().language));
    switch (request.to) {
        case ExportPractice::To::File: return apply(OfferTextFile{exported.file_name, exported.text});
        case ExportPractice::To::Link: return share_({.run = exported.text});
        case ExportPractice::To::Clipboard:
            ImGui::SetClipboardText(exported.text.c_str());
            return show_notice(view_state_, {.key = "practice.copied", .values = {}});
    }
}

} // namespace app
