#include "app/play/ui/feature/run_opening.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "app/framework/text/short_text.h"
#include "app/play/files/example_run.h"
#include "app/play/files/open_link.h"
#include "app/play/files/start_actions.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/session/play_overlays.h"
#include "app/play/ui/run_screen.h"
#include "raft/file/import/foreign_log.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/initial_state.h"
#include "raft/why/what_if/rule_effect.h"
#include "raft/why/what_if/trial.h"

namespace app {
namespace {

Actions error_actions(std::string_view key, std::string what) {
    return {ShowNotice{error_notice(key, std::move(what))}};
}

// --- Runs ---

// Returns the shortest election timeout as a multiple of the paper's. Playback is sped up by this factor, so that a
// timeout takes the usual time on screen.
double relative_timeout(const sim::World& world) {
    return static_cast<double>(sim::election_timeouts(world).min) / static_cast<double>(sim::Timing{}.election.min);
}

// Adjusts the default speed if necessary, so that playing this long a part takes a comfortable time.
void fit_speed_to(Document& document, sim::Time duration) {
    constexpr double kMinSeconds = 12;
    constexpr double kMaxSeconds = 40;
    const double length = static_cast<double>(duration) / sim::kSecond;
    const double speed =
        std::clamp(kDefaultSpeed, next_faster(length / kMaxSeconds), next_faster(length / kMinSeconds));
    document.play_faster(speed / document.session().speed());
}

// A run that is not shown yet, so that the caller can still prepare it.
struct NewRun {
    std::shared_ptr<RunScreen> screen;
    Actions actions; // they show it

    Document& document() const { return screen->document(); }
    Session& session() const { return screen->document().session(); }
};

void show_whole_trace(NewRun& run, sim::Time now) {
    Session& session = run.session();
    session.show_as_saved(now);
    const sim::Capabilities known(session.run().config());
    const auto has_log = [&](const sim::Server& server) { return known.knows_log(server.node.id); };
    if (std::ranges::none_of(session.world().servers, has_log)) run.actions.emplace_back(ShowLogTable{false});
    fit_speed_to(run.document(), session.end());
    run.actions.emplace_back(OverrideSettings{{}, [](Settings& settings) { settings.timeline = true; }});
    run.actions.emplace_back(full_time_range(session));
}

NewRun new_run(const Workspace& workspace, const file::Scenario& scenario, const std::string& file = {},
               const CourseItem* item = nullptr) {
    const PlayState& play = play_state(workspace);
    const std::string id = play.scenarios.id_of(file);
    Document document(scenario, {file, id}, play.run->document().speed_of_next_run());
    if (scenario.now) document.session().show_as_saved(*scenario.now);
    const auto screen = std::make_shared<RunScreen>(
        workspace, std::move(document), item != nullptr ? item : workspace.course.find(item_key(kScenarioKind, id)));
    NewRun run{screen, {PushScreen{screen}}};
    // A sample of the course plays. Of their own log, users first want to know when something happened, and where it
    // went wrong or else how it ended.
    if (!sim::Capabilities(scenario.config).can_simulate() && item == nullptr) {
        const std::vector<check::StepFinding>& wrong_steps = run.session().history().wrong_steps();
        const sim::Time first_look = wrong_steps.empty() ? run.session().end() : wrong_steps.front().at;
        show_whole_trace(run, scenario.now.value_or(first_look).at);
    }
    return run;
}

// A run that no file, link or lesson can bring back is recorded from its start, and not only from its first input.
Actions recorded_from_start(NewRun run) {
    const file::Scenario scenario = run.session().scenario();
    if (sim::Capabilities(scenario.config).accepts_inputs() && differs_from_default_run(scenario))
        run.actions.emplace_back(ResumeRecording{.source = ResumeRecording::Source::NewRun});
    return std::move(run.actions);
}

// Continues a saved run at its last moment, paused. All of its inputs can be undone.
NewRun continued_run(const Workspace& workspace, const file::Scenario& saved) {
    NewRun run = new_run(workspace, saved);
    run.session().make_undoable();
    run.session().set_playing(false);
    run.actions.emplace_back(GoTo{saved.left_at.value_or(saved.until.value_or(0))});
    return run;
}

Actions continue_recorded_run(const Workspace& workspace, const file::Scenario& saved, ResumeRecording resume) {
    Actions actions = continued_run(workspace, saved).actions;
    actions.emplace_back(std::move(resume));
    return actions;
}

// Opens the replay of the last run with other flaws. The Code tab shows the line that a new one changes.
Actions replay_actions(const Workspace& workspace, const file::Scenario& replay) {
    // Such a run could not be opened again.
    if (sim::find_problem(replay.config) || sim::find_state_problem(replay.config))
        return {ShowNotice{{.is_error = true, .key = "error.replay_start"}}};
    const explore::Flaws old_flaws = explore::flaws_of(last_session(workspace).run().config());
    Actions actions = recorded_from_start(new_run(workspace, replay));
    for (const explore::Flaw& flaw : explore::flaws_of(replay.config)) {
        if (!explore::contains(old_flaws, flaw))
            actions.emplace_back(SelectCodeLine{std::string(explore::id_of(flaw))});
    }
    return actions;
}

// --- Lessons ---

Notice notice_of_defects(const std::vector<lesson::Defect>& defects) {
    return {.is_error = true,
            .key = "error.unsound",
            .values = {{"count", std::to_string(defects.size())},
                       {"what", defects.front().location + ": " + defects.front().message}}};
}

// `detour_step` is where the lesson opens as a detour; see OpenDetour.
Actions open_lesson(const Workspace& workspace, lesson::CompiledLesson lesson, std::string file,
                    std::optional<std::size_t> chapter, std::optional<std::size_t> detour_step = {}) {
    if (auto opening = find_opening(workspace.features, &FileTypes::from_lesson, workspace, lesson.lesson, file))
        return {std::move(*opening)};
    if (workspace.platform.downloads_files) file = workspace.lessons.keep_copy(file);
    // A counterexample has no name, so it leaves no progress.
    const std::string name = counterexample_id(workspace.assets, file).empty() ? workspace.lessons.name_of(file) : "";
    if (!workspace.lessons.has(name)) workspace.lessons.forget(name); // the user may have changed the file
    const std::size_t saved_step = workspace.lessons.resume_step(name, lesson);
    // A finished lesson restarts from the beginning.
    const bool is_at_end =
        saved_step + 1 == lesson.steps.size() ||
        (lesson.number_of(saved_step) == lesson.last_number() && workspace.lessons.is_finished(name));
    const std::size_t resumed_step = is_at_end ? 0 : saved_step;
    const std::size_t step = detour_step.value_or(chapter ? lesson.first_step(*chapter) : resumed_step);
    Course& course = workspace.course;
    course.add_own_lesson(name);
    const CourseItem* item = name.empty() ? course.item_at(file) : course.find(item_key(kLessonKind, name));
    const double speed = play_state(workspace).run->document().speed_of_next_run();
    const auto screen = std::make_shared<RunScreen>(workspace, Document(std::move(lesson), {file, name}, speed), item);
    if (detour_step) screen->begin_detour(step);

    Actions actions{PushScreen{screen}, GoToStep{step, /*may_ask=*/!detour_step}};
    if (const std::vector<lesson::Defect>& defects = screen->lesson()->lesson().defects; !defects.empty()) {
        actions.emplace_back(ShowNotice{notice_of_defects(defects)});
    } else if (workspace.lessons.is_copy(name) && workspace.storage.is_failing()) {
        actions.emplace_back(ShowNotice{{.is_error = true, .key = "error.browser_keeps_no_lesson"}});
    } else if (!chapter && !detour_step && step > 0) {
        const Notice resumed{.key = "lesson.goes_on", .values = {}, .subject = LessonResumed{}};
        actions.emplace_back(ShowNotice{resumed, /*yields=*/true});
    }
    return actions;
}

// --- Files ---

bool is_shipped_file(const Workspace& workspace, const std::string& path) {
    for (const Feature& feature : workspace.features) {
        for (const LinkKey& key : feature.link_keys) {
            if (key.task_file != nullptr && key.task_file(workspace.assets).string() == path) return true;
        }
    }
    // The course also has the user's own lessons.
    const CourseItem* item = workspace.course.item_at(path);
    if (item != nullptr && item->kind != kLessonKind) return true;
    return workspace.lessons.has(workspace.lessons.name_of(path)) ||
           !play_state(workspace).scenarios.id_of(path).empty();
}

// Adds the actions that bring what a link has opened to its tab, step, moment and question.
void add_view_of_link(const Workspace& workspace, const OpenedShareLink& opened, Actions& actions) {
    const ShareLink& link = opened.link;
    if (!link.screen_parameters.empty()) actions.emplace_back(ApplyLinkParameters{{}, link.screen_parameters});
    if (link.shows_log_table) actions.emplace_back(ShowLogTable{true});
    if (link.tab)
        play_state(workspace).view_state.tab = *link.tab; // unlike ShowTab, this leaves a collapsed panel closed
    if (opened.step) actions.emplace_back(GoToStep{*opened.step});
    if (link.position) actions.emplace_back(PauseAt{{}, *link.position});
    if (link.question) actions.emplace_back(AskWhyNot{link.question});
    if (auto notice = notice_about(link)) actions.emplace_back(ShowNotice{std::move(*notice)});
}

// Returns nullopt if no run executes the line. `config` is that of the cluster whose listing has it.
std::optional<Actions> run_with_line(const Workspace& workspace, const sim::Config& config, const std::string& id) {
    const CodeLibrary& library = play_state(workspace).code;
    const auto example = example_of_line(workspace.assets, library, config, id);
    if (!example) return std::nullopt;
    NewRun run = new_run(workspace, example->scenario, example->path);
    // The run may have later actions at the same time.
    const std::vector<sim::Position> positions = positions_of_matches(
        LineExecuted{id, &library}, run.session().run(), {run.session().branch(), example->scenario.now->at});
    if (!positions.empty()) run.actions.emplace_back(GoTo{positions.front()});
    run.actions.emplace_back(SelectCodeLine{id});
    return run.actions;
}

} // namespace

Actions show_opened(const Workspace& workspace, OpenedFile opened, const std::string& path,
                    std::optional<std::size_t> chapter) {
    if (const auto* scenario = std::get_if<file::Scenario>(&opened)) return new_run(workspace, *scenario, path).actions;
    if (const auto* run = std::get_if<EventFileRun>(&opened))
        return new_run(workspace, run->scenario, "", workspace.course.item_at(path)).actions;
    if (auto* lesson = std::get_if<lesson::CompiledLesson>(&opened))
        return open_lesson(workspace, std::move(*lesson), path, chapter);
    return {std::get<Action>(std::move(opened))};
}

Actions open_path(const Workspace& workspace, const std::string& path, std::optional<std::size_t> chapter) {
    OpenedFile opened = open_file(path, workspace.features);
    if (!counterexample_id(workspace.assets, path).empty())
        convert_to_lesson(opened, workspace.languages, play_state(workspace).code);
    if (const auto* problem = std::get_if<file::Problem>(&opened))
        return error_actions("error.open", problem_line(path, *problem));
    Actions actions = show_opened(workspace, std::move(opened), path, chapter);
    actions.emplace_back(AddRecentFile{{}, path});
    return actions;
}

Actions open_dropped(const Workspace& workspace, const std::vector<std::string>& paths) {
    if (paths.empty()) return {};
    Actions actions = open_path(workspace, paths.front(), {});
    if (paths.size() == 1) return actions;
    const std::string name = std::filesystem::path(paths.front()).filename().string();
    const Notice others_left_out{.key = "app.first_of",
                                 .values = {{"name", name}, {"count", std::to_string(paths.size())}}};
    actions.emplace_back(ShowNotice{others_left_out, /*yields=*/true});
    return actions;
}

Actions open_clipboard(const Workspace& workspace) {
    if (workspace.platform.open_clipboard && workspace.platform.open_clipboard()) return {};
    const char* const pasted = ImGui::GetClipboardText();
    const std::string_view text = pasted == nullptr ? "" : pasted;
    if (is_link(text, workspace.features)) return {OpenLink{std::string(text)}};
    return {find_opening(workspace.features, &FileTypes::from_pasted_text, text)
                .value_or(OpenPastedText{std::string(text)})};
}

Actions open_pasted_text(const Workspace& workspace, std::string_view text) {
    OpenedFile opened = open_text(text, workspace.features);
    if (const auto* scenario = std::get_if<file::Scenario>(&opened))
        return recorded_from_start(new_run(workspace, *scenario));
    const auto* problem = std::get_if<file::Problem>(&opened);
    if (problem == nullptr) return show_opened(workspace, std::move(opened), "", {});
    // If the clipboard holds unrelated text, a parse error would not help the user.
    if (!file::looks_like_run(text)) return {ShowNotice{{.is_error = true, .key = "error.no_run"}}};
    return error_actions("error.paste", problem_line("", *problem));
}

Actions follow_link(const Workspace& workspace, std::string_view text, const RunScreen* visible_run) {
    auto result = open_link(text, workspace.assets, workspace.languages, workspace.features);
    if (const auto* problem = std::get_if<file::Problem>(&result))
        return error_actions("error.link", problem_line("", *problem));
    auto& opened = std::get<OpenedShareLink>(result);
    Actions actions{OverrideSettings{{}, [link = opened.link](Settings& settings) { apply_link(link, settings); }}};
    // If the lesson is already open, go to the step without reopening it, which keeps its answers.
    const bool is_open = visible_run != nullptr && visible_run->lesson() != nullptr && !opened.path.empty() &&
                         visible_run->document().origin().file == opened.path;
    if (!opened.link.page.empty()) {
        actions.emplace_back(ShowPage{opened.link.page});
    } else if (!is_open) {
        std::ranges::move(show_opened(workspace, std::move(opened.opened), opened.path, {}),
                          std::back_inserter(actions));
    }
    add_view_of_link(workspace, opened, actions);
    return actions;
}

Actions open_detour(const Workspace& workspace, std::string_view link) {
    auto result = open_link(link, workspace.assets, workspace.languages, workspace.features);
    auto* opened = std::get_if<OpenedShareLink>(&result);
    auto* lesson = opened != nullptr ? std::get_if<lesson::CompiledLesson>(&opened->opened) : nullptr;
    if (lesson == nullptr || !opened->step) return follow_link(workspace, link, nullptr);
    return open_lesson(workspace, std::move(*lesson), opened->path, {}, opened->step);
}

Actions remove_lesson(const Workspace& workspace, const std::string& name) {
    workspace.lessons.remove_copy(name);
    workspace.course.remove_own_lesson(name);
    return {GoBack{}};
}

Actions open_code_line(const Workspace& workspace, const std::string& id) {
    const sim::Config config;
    const bool exists = play_state(workspace).code.listing_for(config.options).find(id).has_value();
    std::optional<Actions> actions = exists ? run_with_line(workspace, config, id) : std::nullopt;
    if (!actions) return error_actions("error.link_part", std::string(kLinePrefix) + id);
    actions->insert(actions->end() - 1, ShowTab{Tab::Code, /*is_for_new_run=*/true});
    return *actions;
}

// Shipped files are left out, because the course offers them.
void add_recent_file(const Workspace& workspace, const std::string& path) {
    if (path.empty() || path == "-" || is_shipped_file(workspace, path)) return;
    if (const auto problem = play_state(workspace).recent_files.add(path))
        show_error(workspace.overlays, "error.settings", problem->message);
}

Actions begin_run(const Workspace& workspace, const CreateCluster& cluster) {
    const std::string nodes = std::to_string(cluster.config.options.nodes);
    file::Scenario scenario{.name = workspace.language().catalog.fill("setup.name", {{"nodes", nodes}}),
                            .config = cluster.config};
    if (cluster.loss_percent > 0) scenario.inputs.push_back({0, sim::Loss{cluster.loss_percent, {}, {}}});
    const NewRun opened = new_run(workspace, scenario);
    opened.document().play_faster(relative_timeout(opened.session().world()));
    return recorded_from_start(opened);
}

Actions begin_run(const Workspace& workspace, const PlayOn& run) {
    const NewRun opened = continued_run(workspace, {.config = run.config, .inputs = run.inputs, .until = run.at});
    opened.session().set_playing(true);
    return recorded_from_start(opened);
}

Actions begin_run(const Workspace& workspace, const OpenPausedRun& run) {
    const NewRun opened = new_run(workspace, run.scenario);
    opened.session().set_playing(false);
    opened.document().play_faster(std::max(1.0, relative_timeout(opened.session().world())));
    return recorded_from_start(opened);
}

Actions begin_run(const Workspace& workspace, const WatchRun& run) {
    const auto [from, to] = run.part;
    NewRun opened = new_run(workspace, run.scenario);
    fit_speed_to(opened.document(), to - from);
    opened.session().play_part(run.part);
    if (!workspace.settings.timeline) opened.actions.emplace_back(ToggleTimeline{});
    opened.actions.emplace_back(ShowTimeRange{from, to + (to - from) / 4});
    return opened.actions;
}

Actions begin_run(const Workspace& workspace, const ShowRunWithLine& line) {
    return run_with_line(workspace, last_session(workspace).world().config, line.id)
        .value_or(Actions{ShowNotice{{.key = "code.no_example"}}});
}

Actions begin_run(const Workspace& workspace, const ReplayWithFlaws& change) {
    file::Scenario replay = current_branch_of(last_session(workspace));
    replay.config = explore::with_flaws(std::move(replay.config), change.flaws);
    return replay_actions(workspace, replay);
}

Actions begin_run(const Workspace& workspace, const ReplayWithRuleToggled& change) {
    const Session& session = last_session(workspace);
    file::Scenario replay = current_branch_of(session);
    raft::RuleSet& disabled = replay.config.options.disabled_rules;
    const bool was_disabled = disabled.contains(change.rule);
    // The effect is always measured with the rule disabled, even if the replay then enables it.
    disabled.insert(change.rule);
    const sim::Time last_input = replay.inputs.empty() ? 0 : replay.inputs.back().at;
    const sim::Time until = std::max(session.now(), last_input + why::kTrialDuration);
    const why::RuleEffect effect =
        why::effect_of_rule(change.rule, replay.config, sim::InputSequence(replay.inputs), until);
    if (was_disabled) disabled.erase(change.rule);
    Actions actions = replay_actions(workspace, replay);
    const Notice notice{.key = effect.matters ? "rules.matters_at" : "rules.matters_not",
                        .values = {{"time", seconds_text(effect.at)}}};
    actions.emplace_back(ShowNotice{notice, /*yields=*/true});
    return actions;
}

file::Scenario current_branch_of(const Session& session) {
    const file::Scenario current = session.scenario();
    return {.name = current.name, .config = current.config, .inputs = current_inputs(current)};
}

void resume_recording(const Workspace& workspace, const ResumeRecording& resume) {
    Autosave& autosave = play_state(workspace).autosave;
    const Session& session = last_session(workspace);
    std::optional<FileProblem> problem;
    switch (resume.source) {
        case ResumeRecording::Source::NewRun: problem = autosave.save(session); break;
        case ResumeRecording::Source::LastRun: problem = autosave.resume(session); break;
        case ResumeRecording::Source::EarlierRun: problem = autosave.resume_earlier({resume.path, {}}, session); break;
        case ResumeRecording::Source::Reload: autosave.resume_if_recorded(session); break;
    }
    if (problem) show_error(workspace.overlays, "error.recording", problem->message);
}

Actions open_play(const Workspace& workspace, std::string_view run_before_reload) {
    const auto read = file::read_scenario(run_before_reload);
    if (const auto* own_run = std::get_if<file::Scenario>(&read))
        return continue_recorded_run(workspace, *own_run, {.source = ResumeRecording::Source::Reload});
    if (play_state(workspace).autosave.offered() != nullptr) return continue_last_run(workspace);
    return {ShowPlace{"play"}};
}

Actions continue_last_run(const Workspace& workspace) {
    const auto last = play_state(workspace).autosave.release_offered();
    if (!last) return {};
    return continue_recorded_run(workspace, *last, {.source = ResumeRecording::Source::LastRun});
}

Actions continue_earlier_run(const Workspace& workspace, const std::string& path) {
    const auto earlier = AutosaveFile(path).load_last();
    if (!earlier) return error_actions("error.open", path);
    return continue_recorded_run(workspace, *earlier, {.source = ResumeRecording::Source::EarlierRun, .path = path});
}

} // namespace app
