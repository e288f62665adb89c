#include "app/play/files/document.h"

#include <nlohmann/json.hpp>

#include <utility>

#include "app/play/lesson/lesson_focus.h"
#include "raft/core/foreign_command.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

// A file that someone has written by hand may have comments, or commands of which the run keeps only the beginning.
bool has_more_than_run(const std::string& path, const file::Scenario& scenario) {
    constexpr std::size_t kMaxHandWrittenSize = std::size_t{256} << 10U;
    if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return false;
    const auto read = read_text_file(path, kMaxHandWrittenSize);
    const auto* text = std::get_if<std::string>(&read);
    if (text == nullptr) return false;
    for (const raft::Disk& disk : scenario.config.disks) {
        for (raft::Index index = 1; index <= disk.log.last_index(); ++index) {
            const raft::Command& command = disk.log.at(index).command;
            if (command.op != raft::Op::Other) continue;
            const std::string kept = raft::foreign_command_text(command);
            if (kept.ends_with("…") && text->find(kept) == std::string::npos) return true;
        }
    }
    return !nlohmann::json::accept(*text);
}

} // namespace

Document::Document(const file::Scenario& scenario, Origin origin, double speed)
    : origin_(std::move(origin)),
      session_(scenario),
      user_file_(user_path(), session_.version()),
      file_has_more_than_run_(has_more_than_run(saved_file(), scenario)) {
    session_.apply(SetSpeed{speed});
}

Document::Document(lesson::CompiledLesson lesson, Origin origin, double speed)
    : origin_(std::move(origin)),
      session_({}),
      lesson_(std::in_place, std::move(lesson), speed),
      speed_before_lesson_(speed) {}

void Document::play_faster(double factor) {
    const double before = session_.speed();
    session_.apply(SetSpeed{before * factor});
    speed_factor_ = session_.speed() / before; // the speed is capped
}

std::optional<Notice> Document::apply(const SessionAction& action) {
    // The lesson's steps play in the same run as the user's branches.
    if (lesson_ && std::holds_alternative<AddServer>(action))
        return Notice{.key = "keys.why_lesson_servers", .values = {}};
    if (lesson_ && !lesson_->taken_over() && std::holds_alternative<PlanRandomFaults>(action))
        return random_faults_obstacle(session_.world(), /*is_lesson_in_control=*/true);
    return lesson_ ? lesson_->apply(session_, action) : session_.apply(action);
}

void Document::apply(const LessonAction& action, const LessonOptions& options) {
    std::visit(raft::Overloaded{
                   [&](ContinueLesson) { lesson_->proceed(session_, options); },
                   [&](ReplayStep) { lesson_->replay(session_); },
                   [&](LessonBack) { lesson_->go_back(session_); },
                   [&](const GoToStep& to) {
                       LessonOptions step_options = options;
                       step_options.ask_first &= to.may_ask;
                       lesson_->go_to(session_, to.step, step_options);
                   },
                   [&](const ChooseAnswer& choice) { lesson_->choose(session_, choice.choice); },
                   [&](TakeOver) { lesson_->take_over(session_); },
                   [&](ReturnToLesson) { lesson_->return_to_lesson(session_); },
                   [&](LeaveLesson) { leave_lesson(); },
               },
               action);
}

std::optional<LessonAction> Document::as_lesson_action(const ViewAction& action) const {
    const auto* select = std::get_if<Select>(&action);
    if (lesson_ && lesson_->is_asking() && select != nullptr && select->target) {
        if (const auto choice = choice_at(*lesson_->content().question, *select->target)) return ChooseAnswer{*choice};
    }
    // The user focused the request box during the lesson, so start the user's own branch.
    if (!policy().controls_cluster && std::holds_alternative<FocusRequestBox>(action)) return TakeOver{};
    return std::nullopt;
}

void Document::tick_lesson(double seconds, const LessonOptions& options) {
    lesson_->tick(session_, seconds, options);
}

void Document::leave_lesson() {
    const bool has_speed_of_lesson = !policy().controls_time;
    lesson_->take_over(session_);
    last_lesson_title_ = lesson_->lesson().lesson.title;
    lesson_.reset();
    if (has_speed_of_lesson) session_.apply(SetSpeed{speed_before_lesson_});
    origin_ = {};
}

void Document::saved_as(std::string path) {
    if (lesson_) return;
    user_file_ = SavedFile(path, session_.version());
    file_has_more_than_run_ = false;
    origin_ = {.file = std::move(path), .name = {}};
}

std::string_view Document::reason_to_confirm_saving() const {
    if (user_file_.is_changed_externally()) return "app.changed_meanwhile";
    return file_has_more_than_run_ ? "app.written_by_hand" : "";
}

std::string Document::suggested_path(Dialog dialog, const std::filesystem::path& fallback_folder) const {
    // Do not suggest the folder of the bundled files for the user's files.
    const std::filesystem::path file = origin_.file;
    const std::filesystem::path folder = !saved_file().empty() ? file.parent_path() : fallback_folder;
    if (dialog == Dialog::Open) return (folder / "").string();
    const std::string stem = file.empty() ? "run" : file.stem().string();
    const bool picture = dialog == Dialog::Export || dialog == Dialog::ExportStage;
    return (folder / (stem + (picture ? ".png" : ".json"))).string();
}

} // namespace app
