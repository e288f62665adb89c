// The actions of Program on files and runs, and how it opens files, links and pasted texts.
#include <algorithm>
#include <filesystem>

#include "app/framework/file_types.h"
#include "app/framework/text/short_text.h"
#include "app/play/files/open_link.h"
#include "app/play/lesson/counterexample.h"
#include "app/program/file_dialog.h"
#include "app/program/program.h"
#include "app/system/file_system.h"
#include "raft/core/reflection.h"
#include "raft/file/import/foreign_log.h"
#include "raft/file/scenario/scenario.h"
#include "raft/sim/capabilities.h"
#include "render/scene/view.h"

namespace app {
namespace {

// Returns the shortest election timeout as a multiple of the paper's. Playback is sped up by this factor, so that a
// timeout takes the usual time on screen.
double relative_timeout(const sim::World& world) {
    return static_cast<double>(sim::election_timeouts(world).min) / static_cast<double>(sim::Timing{}.election.min);
}

} // namespace

void Program::handle(const FileAction& action) {
    std::visit(raft::Overloaded{
                   [&](const OpenFile& file) { open_dropped({file.path}); },
                   [&](const OpenLesson& file) { open_path(file.path, file.chapter); },
                   [&](const OpenDropped& files) { open_dropped(files.paths); },
                   [&](const Save&) { save(); },
                   [&](const OfferTextFile& file) { offer_file(file); },
                   [&](SaveWebPage) { save_web_page(); },
                   [&](const OfferWebPage& page) { offer_web_page(page.content); },
                   [&](BlankPageFetched) { complete_web_page(); },
                   [&](const SaveTextFile& file) { save_offered_file(file.path); },
                   [&](const OpenLink& link) { open_link(link.text); },
                   [&](ShareView) {
                       if (share_) share_(link());
                   },
                   [&](const ShareText& file) { share_({.run = file.text}); },
                   [&](const OpenPastedText& pasted) { open_pasted_text(pasted.text); },
                   [&](Paste) { paste(); },
                   [&](const ExportPicture& picture) { export_picture(picture); },
                   [&](const FileDialogAnswer& answer) { on_dialog_answer(answer); },
               },
               action);
}

void Program::handle(const RunAction& action) {
    std::visit(raft::Overloaded{
                   [&](const CreateCluster& cluster) { begin_run(cluster); },
                   [&](const PlayOn& run) {
                       continue_run({.config = run.config, .inputs = run.inputs, .until = run.at});
                       session().set_playing(true);
                   },
                   [&](const OpenPausedRun& run) {
                       open_run(run.scenario, "");
                       session().set_playing(false);
                       document().play_faster(std::max(1.0, relative_timeout(session().world())));
                   },
                   [&](const WatchRun& run) { watch(run); },
                   [&](const WatchLesson& shown) { open_lesson(shown.lesson, "", 0); },
                   [&](ContinueLastRun) { continue_last_run(); },
                   [&](const ContinueEarlierRun& run) { continue_earlier_run(run.path); },
                   [&](const ReplayWithRuleToggled& change) { begin_run(change); },
                   [&](const ReplayWithFlaws& change) { begin_run(change); },
                   [&](const ShowWhatBreaks& request) { show_what_breaks(request); },
                   [&](CancelSearch) { search_.reset(); },
                   [&](const SaveScenario& file) { save(file.path); },
                   [&](CopyRun) { copy_run(); },
                   [&](const RecordFilm& film) { record(film); },
                   [&](StopFilm) { film_.reset(); },
                   [&](ReadLesson) { read_lesson(); },
               },
               action);
}

// Asks the desktop to show its native file dialog, if it has one. Any other dialog, or Dialog::None, closes an open
// one. Returns whether the desktop shows the dialog.
bool Program::open_desktop_dialog(Dialog dialog) {
    if (!show_desktop_dialog_) return false;
    const bool was_open = overlays_.desktop_dialog != Dialog::None;
    overlays_.desktop_dialog = Dialog::None;
    const FileDialogLabels* const labels = file_dialog_labels(dialog);
    if (labels == nullptr) {
        if (was_open) show_desktop_dialog_({.dialog = Dialog::None});
        return false;
    }
    const FileDialogRequest request{.dialog = dialog,
                                    .title = std::string(catalog().get(labels->title)),
                                    .button = std::string(catalog().get(labels->button)),
                                    .file_type_name = std::string(catalog().get(labels->file_type_name)),
                                    .path = suggested_path(dialog)};
    if (!show_desktop_dialog_(request)) return false;
    overlays_.dialog = Dialog::None;
    overlays_.desktop_dialog = dialog;
    return true;
}

void Program::on_dialog_answer(const FileDialogAnswer& answer) {
    const Dialog dialog = std::exchange(overlays_.desktop_dialog, Dialog::None);
    if (dialog == Dialog::None) return;
    if (answer.answer == FileDialogAnswer::Answer::Chosen)
        return apply(action_of(dialog, with_extension_if_unused(dialog, answer.path, suggested_path(dialog))));
    if (answer.answer == FileDialogAnswer::Answer::Cancelled) return;
    show_desktop_dialog_ = {}; // do not try again: the program's own dialog then appears without delay
    handle(OverlayAction(ShowDialog{dialog}));
}

bool Program::open_path(const std::string& path, std::optional<std::size_t> chapter) {
    OpenedFile opened = open_file(path, features());
    if (!counterexample_id(workspace_.assets, path).empty()) convert_to_lesson(opened, languages_);
    if (!show_opened(std::move(opened), path, chapter, "error.open")) return false;
    add_recent_file(path);
    return true;
}

bool Program::show_opened(OpenedFile opened, const std::string& path, std::optional<std::size_t> chapter,
                          std::string_view error_key) {
    if (const auto* problem = std::get_if<file::Problem>(&opened)) {
        show_error(overlays_, error_key, problem_line(path, *problem));
        return false;
    }
    std::visit(raft::Overloaded{
                   [&](const file::Scenario& scenario) { open_run(scenario, path); },
                   [&](const EventFileRun& run) { open_run(run.scenario, "", course_.item_at(path)); },
                   [&](lesson::CompiledLesson& lesson) { open_lesson(std::move(lesson), path, chapter); },
                   [&](const Action& opening) { apply(opening); },
                   [&](const file::Problem&) {},
               },
               opened);
    return true;
}

void Program::open_run(const file::Scenario& scenario, const std::string& file, const CourseItem* item) {
    const std::string id = play_.scenarios.id_of(file);
    Document opened(scenario, {file, id}, document().speed_of_next_run());
    if (scenario.now) opened.session().show_as_saved(*scenario.now);
    push(std::make_shared<RunScreen>(workspace_, std::move(opened),
                                     item != nullptr ? item : course_.find(item_key(kScenarioKind, id))));
    // A sample of the course plays. Of their own log, users first want to know when something happened, and how it
    // ended.
    if (!sim::Capabilities(scenario.config).can_simulate() && item == nullptr)
        show_whole_trace(scenario.now.value_or(session().end()));
}

void Program::show_whole_trace(sim::Time now) {
    session().show_as_saved(now);
    const sim::Capabilities known(session().run().config());
    const auto has_log = [&](const sim::Server& server) { return known.knows_log(server.node.id); };
    if (std::ranges::none_of(session().world().servers, has_log)) apply(ShowLogTable{false});
    fit_speed_to(session().end());
    Settings with_timeline = settings();
    with_timeline.timeline = true;
    settings_.override_with(std::move(with_timeline));
    apply(full_time_range(session()));
}

// Adjusts the default speed if necessary, so that playing this long a part takes a comfortable time.
void Program::fit_speed_to(sim::Time duration) {
    constexpr double kMinSeconds = 12;
    constexpr double kMaxSeconds = 40;
    const double length = static_cast<double>(duration) / sim::kSecond;
    const double speed =
        std::clamp(kDefaultSpeed, next_faster(length / kMaxSeconds), next_faster(length / kMinSeconds));
    document().play_faster(speed / session().speed());
}

void Program::watch(const WatchRun& run) {
    const auto [from, to] = run.part;
    open_run(run.scenario, "");
    fit_speed_to(to - from);
    session().play_part(run.part);
    if (!settings().timeline) apply(ToggleTimeline{});
    apply(ShowTimeRange{from, to + (to - from) / 4});
}

void Program::open_dropped(const std::vector<std::string>& paths) {
    if (paths.empty()) return;
    if (const auto opening = find_opening(features(), &FileTypes::from_paths, paths)) return apply(*opening);
    const bool is_open = open_path(paths.front(), {});
    // Say that the other files were left out, unless there is a more important notice.
    if (!is_open || paths.size() == 1 || overlays_.notice) return;
    const std::string name = std::filesystem::path(paths.front()).filename().string();
    show_notice(overlays_,
                {.key = "app.first_of", .values = {{"name", name}, {"count", std::to_string(paths.size())}}});
}

void Program::begin_run(const CreateCluster& cluster) {
    const std::string nodes = std::to_string(cluster.config.options.nodes);
    file::Scenario scenario{.name = catalog().fill("setup.name", {{"nodes", nodes}}), .config = cluster.config};
    if (cluster.loss_percent > 0) scenario.inputs.push_back({0, sim::Loss{cluster.loss_percent, {}, {}}});
    open_run(scenario, "");
    document().play_faster(relative_timeout(session().world()));
}

std::string Program::run_for_reload() const {
    if (address() != "place=play") return {};
    const Session& session = document().session();
    file::Scenario scenario = session.scenario();
    scenario.until = session.seek_target().value_or(session.now());
    return file::write_compactly(scenario);
}

void Program::open_play(std::string_view run_before_reload) {
    const auto read = file::read_scenario(run_before_reload);
    if (const auto* own_run = std::get_if<file::Scenario>(&read)) {
        continue_run(*own_run);
        play_.autosave.resume_if_recorded(session());
    } else if (play_.autosave.offered() != nullptr) {
        continue_last_run();
    } else {
        open_page("place=play");
    }
}

void Program::continue_last_run() {
    const auto last = play_.autosave.release_offered();
    if (!last) return;
    continue_run(*last);
    if (const auto problem = play_.autosave.resume(session()))
        show_error(overlays_, "error.recording", problem->message);
}

void Program::continue_earlier_run(const std::string& path) {
    const auto earlier = AutosaveFile(path).load_last();
    if (!earlier) return show_error(overlays_, "error.open", path);
    continue_run(*earlier);
    if (const auto problem = play_.autosave.resume_earlier({path, {}}, session()))
        show_error(overlays_, "error.recording", problem->message);
}

// Continues a saved run at its last moment, paused. All of its inputs can be undone.
void Program::continue_run(const file::Scenario& saved) {
    open_run(saved, "");
    Session& session = document().session();
    session.make_undoable();
    session.set_playing(false);
    session.apply(GoTo{saved.until.value_or(0)});
    sync_with_session(view_state_, session);
}

void Program::open_lesson(lesson::CompiledLesson lesson, const std::string& file, std::optional<std::size_t> chapter) {
    if (const auto opening = find_opening(features(), &FileTypes::from_lesson, workspace_, lesson.lesson, file))
        return apply(*opening);
    // A counterexample has no name, so it leaves no progress.
    const std::string name = counterexample_id(workspace_.assets, file).empty() ? lessons_.name_of(file) : "";
    const std::size_t steps = lesson.steps.size();
    const std::size_t saved_step = lessons_.resume_step(name, lesson);
    // A finished lesson restarts from the beginning.
    const std::size_t resumed_step = saved_step + 1 == steps ? 0 : saved_step;
    const std::size_t step = chapter ? lesson.first_step(*chapter) : resumed_step;
    if (name == file) lessons_.forget(name); // the user may have changed the file
    course_.add_own_lesson(name);
    const CourseItem* item = name.empty() ? course_.item_at(file) : course_.find(item_key(kLessonKind, name));
    push(std::make_shared<RunScreen>(workspace_,
                                     Document(std::move(lesson), {file, name}, document().speed_of_next_run()), item));
    apply(GoToStep{step});
    if (!chapter && step > 0 && !overlays_.notice) {
        show_notice(overlays_, {.key = std::string(kLessonResumedKey),
                                .values = {{"beat", std::to_string(step + 1)}, {"count", std::to_string(steps)}}});
    }
    const std::vector<lesson::Defect>& defects = this->lesson()->lesson().defects;
    if (defects.empty()) return;
    show_notice(overlays_, {.is_error = true,
                            .key = "error.unsound",
                            .values = {{"count", std::to_string(defects.size())},
                                       {"what", defects.front().location + ": " + defects.front().message}}});
}

bool Program::is_shipped_file(const std::string& path) const {
    for (const Feature& feature : features()) {
        for (const LinkKey& key : feature.link_keys) {
            if (key.task_file != nullptr && key.task_file(workspace_.assets).string() == path) return true;
        }
    }
    // The course also has the user's own lessons. Their names in the library are their paths.
    const CourseItem* item = course_.item_at(path);
    if (item != nullptr && item->kind != kLessonKind) return true;
    return lessons_.name_of(path) != path || !play_.scenarios.id_of(path).empty();
}

// Shipped files are left out, because the course offers them.
void Program::add_recent_file(const std::string& path) {
    if (path.empty() || path == "-" || is_shipped_file(path)) return;
    if (const auto problem = recent_files_.add(path)) show_error(overlays_, "error.settings", problem->message);
}

void Program::paste() {
    if (open_clipboard_ && open_clipboard_()) return;
    const char* const pasted = ImGui::GetClipboardText();
    const std::string_view text = pasted == nullptr ? "" : pasted;
    if (is_link(text, features())) return open_link(text);
    if (const auto opening = find_opening(features(), &FileTypes::from_pasted_text, text)) return apply(*opening);
    apply(OpenPastedText{std::string(text)});
}

void Program::open_pasted_text(std::string_view text) {
    OpenedFile opened = open_text(text, features());
    // If the clipboard holds unrelated text, a parse error would not help the user.
    const bool failed = std::holds_alternative<file::Problem>(opened);
    if (failed && !file::looks_like_run(text))
        return show_notice(overlays_, {.is_error = true, .key = "error.no_run", .values = {}});
    show_opened(std::move(opened), "", {}, "error.paste");
}

void Program::open_link(std::string_view text) {
    auto result = app::open_link(text, workspace_.assets, languages_, features());
    if (const auto* problem = std::get_if<file::Problem>(&result)) {
        return show_error(overlays_, "error.link", problem_line("", *problem));
    }
    auto& [link, path, opened] = std::get<OpenedShareLink>(result);
    Settings requested = settings();
    apply_link(link, requested);
    settings_.override_with(std::move(requested));
    // If the lesson is already open, go to the step without reopening it, which keeps its answers.
    const bool is_open = lesson() != nullptr && !is_on_page() && !path.empty() && document().origin().file == path;
    if (!link.page.empty()) {
        open_page(link.page);
    } else if (!is_open) {
        show_opened(std::move(opened), path, {}, "error.link");
    }
    if (!link.screen_parameters.empty()) apply(ApplyLinkParameters{{}, link.screen_parameters});
    if (link.tab == Tab::Logs) {
        view_state_.log_table = true;
    } else if (link.tab) {
        view_state_.tab = *link.tab;
    }
    if (link.step) apply(GoToStep{static_cast<std::size_t>(*link.step - 1)});
    if (link.at && !is_on_page() && lesson() == nullptr) {
        document().session().set_playing(false);
        apply(GoTo{*link.at});
    }
    if (link.question) handle(ViewAction(AskWhyNot{link.question}));
    if (auto notice = notice_about(link)) show_notice(overlays_, std::move(*notice));
}

} // namespace app
