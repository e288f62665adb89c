#include "app/play/ui/run_screen.h"

#include <algorithm>
#include <cmath>

#include "app/framework/find/find_entry.h"
#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/key_input.h"
#include "app/play/commands/command_table.h"
#include "app/play/files/start_actions.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/lesson/run_as_lesson.h"
#include "app/play/session/play_overlays.h"
#include "app/play/session/slow_motion.h"
#include "app/play/ui/dialogs/save_lesson_dialog.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/cuts.h"

namespace app {
namespace {

bool outdates_notice(const Action& action) {
    // The notice may offer to show the same branch.
    if (const auto* compare = action.get_if<Compare>()) return compare->branch.has_value();
    // Once the line is started, the instructions for drawing it are obsolete.
    const auto* set = action.get_if<SetLineTool>();
    return set != nullptr && set->tool == LineTool::None;
}

Actions play_saved_lesson(const std::string& path) {
    return {RemoveLessonDraft{{}, /*is_saved=*/true}, DismissNotice{}, OpenLesson{path, /*chapter=*/0},
            ShowNotice{{.key = "save_lesson.saved"}, /*yields=*/true}};
}

bool is_comparison_pending(const PanelData& data) {
    return data.comparison != nullptr && !data.comparison->caught_up;
}

} // namespace

RunScreen::RunScreen(const Workspace& workspace, Document document, const CourseItem* item)
    : Screen(workspace),
      view_state_(play_state(workspace).view_state),
      overlays_(workspace.overlays),
      document_(std::move(document)),
      item_(item),
      end_(document_.session().end()),
      kept_range_{0, view_state_.visible_to - view_state_.visible_from} {}

std::string RunScreen::place() const {
    if (lecture() != nullptr) return "teach";
    if (lesson() != nullptr) return "learn";
    return is_sandbox() ? "play" : "your-raft";
}

bool RunScreen::is_sandbox() const {
    return lecture() == nullptr && lesson() == nullptr && sim::Capabilities(document_.session().world()).can_simulate();
}

void RunScreen::enter() {
    static_cast<RunView&>(view_state_) = kept_view_;
    change_view(kept_range_);
    play_state(workspace()).autosave.refresh_earlier(document_.session());
    sync_view();
}

// Saves the run with its current time, so that the user can continue it from there.
std::optional<FileProblem> RunScreen::leave() {
    document_.session().finish_step();
    kept_view_ = static_cast<const RunView&>(view_state_);
    kept_range_ = {view_state_.visible_from, view_state_.visible_to};
    memory_.gesture = {};
    memory_.value = {};
    return document_.policy().is_users_run ? play_state(workspace()).autosave.close(document_.session()) : std::nullopt;
}

bool RunScreen::is_finished() const {
    if (lesson() != nullptr) return lesson()->is_last_step() && lesson()->phase() == LessonPlayer::Phase::Finished;
    return item_ != nullptr && document_.session().position() >= end_;
}

std::string RunScreen::name() const {
    if (lesson() != nullptr) return localized_text(lesson()->lesson().lesson.title, settings().language);
    if (!document_.last_lesson_title().empty())
        return localized_text(document_.last_lesson_title(), settings().language);
    const Session& session = document_.session();
    const std::string& id = document_.origin().name;
    if (id.empty() && session.name().empty())
        return catalog().fill("setup.name", {{"nodes", std::to_string(session.world().node_count())}});
    if (!id.empty()) return scenario_title(catalog(), id, session.name());
    const auto& scenarios = play_state(workspace()).scenarios.scenarios();
    return scenario_title(catalog(), find_scenario_id(scenarios, session.name()), session.name());
}

bool RunScreen::is_unchanged() const {
    const Session& session = document_.session();
    return lesson() == nullptr && !session.undo_history().can_undo() && session.run().branch_count() == 1;
}

// Returns nullopt unless a lesson or counterexample is open that comes with the program.
std::optional<ShareLink> RunScreen::link_to_step() const {
    if (lesson() == nullptr || item_ == nullptr || item_->id == item_->path) return std::nullopt;
    ShareLink link = link_to_lesson_step(lesson()->lesson(), lesson()->step());
    link.language = settings().language;
    if (item_->kind == kLessonKind) {
        link.lesson = item_->id;
    } else {
        link.counterexample = item_->id;
    }
    return link;
}

ShareLink RunScreen::link() const {
    if (const auto step = link_to_step(); step && !document_.policy().is_users_run) return *step;
    const sim::Position position = document_.session().position();
    ShareLink link{.position = position, .language = settings().language, .tab = view_state_.tab};
    // An unchanged bundled scenario needs only its name.
    if (is_unchanged()) link.scenario = document_.origin().name;
    if (link.scenario.empty()) link.run = file::write_compactly(document_.session().scenario());
    if (view_state_.tab == Tab::Why) link.question = view_state_.question;
    return link;
}

// Once the user has changed a scenario, a reload must open the saved run instead.
std::string RunScreen::address() const {
    if (const auto step = link_to_step()) return link_parameters(*step);
    return item_ != nullptr && is_unchanged() ? item_->key() : "place=" + place();
}

CardLanguages RunScreen::lesson_languages() const {
    if (lesson() == nullptr) return {};
    return card_languages(workspace().languages, lesson()->lesson().lesson, settings().language,
                          settings().both_languages);
}

LessonOptions RunScreen::lesson_options() const {
    LessonOptions options{.ask_first = settings().ask_first, .words_per_minute = settings().words_per_minute};
    if (options.words_per_minute > 0)
        options.reading_seconds = reading_seconds(lesson_text(), options.words_per_minute);
    return options;
}

// Returns the scenario's hint. The string_view stays valid while the program runs.
std::string_view RunScreen::scenario_hint() const {
    const std::string& id = document_.origin().name;
    if (id.empty() || lesson() != nullptr || view_state_.hint_closed) return {};
    const std::string key = "scenario." + id + ".look";
    return catalog().contains(key) ? catalog().get(key) : std::string_view();
}

bool RunScreen::follows_stops() const {
    return document_.session().playing() && document_.policy().has_captions;
}

history::StopInterval RunScreen::stop_interval() const {
    return follows_stops() ? document_.session().stop_interval() : history::StopInterval{};
}

SlowMotion RunScreen::slow_motion() const {
    return settings().slow_motion && follows_stops() ? SlowMotion::Everything : SlowMotion::Off;
}

double RunScreen::speed() const {
    const Session& session = document_.session();
    return slowed_speed(session.speed(), slow_motion(), session.world(), stop_interval(), document_.speed_factor());
}

void RunScreen::tick(const Style& style, double seconds) {
    Session& session = document_.session();
    const sim::Groups groups = view_state_.held_requests.empty() ? sim::Groups{} : sim::groups_of(session.world());
    // A press first skips to the end of the step that is being played, so that quick presses do not queue up.
    if (is_anything_pressed()) session.finish_step();
    session.set_plays_steps(!style.reduced_motion);
    session.tick(seconds, frozen() ? 0 : speed(),
                 frame_limit(session.speed(), slow_motion(), stop_interval(), document_.speed_factor()));
    discard_requests_of_healed_sides(groups);
    advance_lesson(seconds);
    if (auto notice = session.take_notice()) show_notice(overlays_, std::move(*notice));
    sync_view();
    send_held_requests();
    const bool is_at_rest =
        !session.playing() && session.step() == nullptr && session.settled() && !ImGui::IsAnyMouseDown();
    if (is_at_rest && !session.undo_history().has_changed_run()) paused_at_ = session.position();
    view_state_.seeking_for = session.progress() ? view_state_.seeking_for + seconds : 0;
}

void RunScreen::prepare_frame(const Style& style, const WindowContext& window) {
    requests_ = std::exchange(view_state_.requests, {});
    if (overlays_.dialog == PlayDialog::ShowOfHands) {
        if (lesson() != nullptr && lesson()->is_asking()) {
            memory_.hands_dialog.count_for(lesson()->content());
        } else {
            overlays_.dialog = Dialog::None;
        }
    }
    update_focus(style, window.seconds);
    update_panel_data(style.catalog);
    layout_ = lay_out_run(style, content(window), memory_.layout_caches);
    // A request to open the side panel ends once the panel has space of its own.
    if (!layout_.panels.is_collapsed) change_view(ClosePanel{});
    if (const auto& panel = layout_.side_panel) {
        const TabView view{panel->plan.current_tab, play_state(workspace()).code, focus_.code_line,
                           document_.policy().arranges_panels};
        add_tab_data(data_, view, data_cache_, document_.session(), view_state_, style.catalog, settings().language);
    }
    if (is_refusal_outdated()) {
        overlays_.notice.reset();
        layout_ = lay_out_run(style, content(window), memory_.layout_caches);
    }
}

// Takes over what the lesson asks for, and moves the camera toward it. The user's zoom takes precedence.
void RunScreen::update_focus(const Style& style, double seconds) {
    const render::Camera previous = focus_.camera;
    focus_ = lesson() == nullptr ? LessonFocus{} : focus_of(*lesson(), document_.session().world());
    if (view_state_.zoomed_node) {
        const raft::NodeSet nodes{*view_state_.zoomed_node};
        focus_.camera = {.from = nodes, .to = nodes, .progress = 1};
    }
    if (!style.reduced_motion) focus_.camera = advance_camera(previous, focus_.camera.to, seconds);
}

// Updates the view after a change to the run, and dismisses a notice whose button has lost its meaning.
void RunScreen::sync_view() {
    const Session& session = document_.session();
    std::optional<Notice>& notice = overlays_.notice;
    if (const OfferedBranch* offered = notice ? notice->about<OfferedBranch>() : nullptr) {
        // After an undo or a return to the lesson, there is no replaced branch to restore.
        const bool is_outdated = *offered == OfferedBranch::Users ? view_state_.inputs_identity != session.identity()
                                                                  : session.undo_history().dropped_actions() == 0;
        if (is_outdated) notice.reset();
    }
    sync_with_session(view_state_, session);
}

// A notice that says why a command is unavailable disappears when that reason no longer holds.
bool RunScreen::is_refusal_outdated() const {
    const std::optional<Notice>& notice = overlays_.notice;
    const Refusal* refusal = notice ? notice->about<Refusal>() : nullptr;
    if (refusal == nullptr) return false;
    const Session& session = document_.session();
    CommandState state{session, session.world(), view_state_, overlays_, lesson(), data_.why, {}, refusal->digit};
    state.panels = layout_.panels;
    return outcome_of(refusal->command, state).why_not.value_or(Notice{}).key != notice->key;
}

void RunScreen::update_panel_data(const render::Catalog& texts) {
    Session& session = document_.session();
    if (!document_.policy().has_branches) view_state_.compared_branch.reset();
    session.set_compared_branch(view_state_.compared_branch);
    if (view_state_.compared_branch) session.advance_other_branch(*view_state_.compared_branch);
    // Reset the timeline's hover state if it belongs to another run.
    if (memory_.timeline.run != session.run().identity(0)) memory_.timeline = {.run = session.run().identity(0)};
    const Caption* caption = document_.policy().has_captions ? &update_caption(texts) : nullptr;
    if (caption != nullptr && lecture() != nullptr) caption = &caption_in_lecture(*caption);
    data_ =
        panel_data(data_cache_, session, view_state_,
                   {memory_.side.events.load_range(), memory_.timeline.hovered, caption}, texts, settings().language);
    if (document_.policy().run_beside != nullptr && !view_state_.is_why_revealed()) {
        data_.comparison = &compare_in_lesson(data_cache_.comparison, session, *lesson(), settings().language);
    }
    if (view_state_.shows_variables) {
        const bool is_step_of_lesson = lesson() != nullptr && !document_.policy().controls_time;
        const sim::Position start = is_step_of_lesson ? lesson()->compiled_step().start : session.start_of_last_step();
        data_.variables_before_step = data_cache_.variables.at(session, std::min(start, session.position()));
    }
    update_message_card(texts);
}

// The user's message takes precedence over the lesson's. Its card closes if the current branch does not have it.
void RunScreen::update_message_card(const render::Catalog& texts) {
    const Session& session = document_.session();
    MessageData& message = data_cache_.message;
    const auto card_of = [&](sim::MessageId id) {
        return message.update(session.past().run, session.past().end.branch, session.world(), id, texts);
    };
    if (view_state_.open_message() != 0) {
        data_.message_card = card_of(view_state_.open_message());
        if (data_.message_card != nullptr && !message.is_replaced()) {
            data_.message = message.journey();
            data_.comparison = nullptr; // two stages leave no space for the card
            return;
        }
        change_view(OpenMessage{});
    }
    data_.message_card = card_of(focus_.message);
}

const Caption& RunScreen::update_caption(const render::Catalog& texts) {
    using Playback = CaptionTrack::Playback;
    const Session& session = document_.session();
    Playback playback = session.playing() ? Playback::Playing : Playback::Paused;
    if (session.step() != nullptr) playback = Playback::Stepping;
    const bool is_slowed = slows_for_stops(session.speed(), slow_motion(), document_.speed_factor());
    return data_cache_.captions.update({.run = session.past().run,
                                        .branch = session.past().end.branch,
                                        .world = session.world(),
                                        .playback = playback,
                                        .interval = stop_interval(),
                                        .speed = speed(),
                                        .has_time_for_each_stop = is_slowed,
                                        .language = settings().language,
                                        .every_message = view_state_.minor_events},
                                       texts);
}

RunContent RunScreen::content(const WindowContext& window) const {
    return {.window = window,
            .session = document_.session(),
            .world = document_.session().world(),
            .view_state = view_state_,
            .data = data_,
            .code_library = play_state(workspace()).code,
            .focus = focus_,
            .scenario_hint = scenario_hint(),
            .recent_files = play_state(workspace()).recent_files.existing(),
            .earlier_runs = play_state(workspace()).autosave.earlier(),
            .speed = clamp_speed(speed()), // between two close stops, the true number would not fit its button
            .usual_speed = kDefaultSpeed * document_.speed_factor(),
            .is_finished = is_finished() && lecture() == nullptr,
            .has_left_prepared_run = has_left_prepared_run(),
            .policy = document_.policy(),
            .lesson = lesson(),
            .card_languages = lesson_languages(),
            .seconds_to_answer = lesson() == nullptr ? std::numeric_limits<double>::infinity()
                                                     : lesson()->seconds_to_answer(lesson_options()),
            .has_second_round = memory_.hands_dialog.has_second_round(),
            .needs_notice_margin = memory_.needs_notice_margin};
}

ScreenLayout RunScreen::draw(const Style& style, const WindowContext& window, Actions& actions) {
    return draw_run(style, context(window), layout_, memory_, actions);
}

// Sends the requests that have waited for a leader. Those that still lack one keep waiting.
void RunScreen::send_held_requests() {
    std::vector<RequestForm>& held = view_state_.held_requests;
    if (!document_.policy().controls_cluster) held.clear();
    if (frozen() || !document_.session().settled()) return;
    for (const RequestForm& form : std::exchange(held, {})) {
        const sim::World& world = document_.session().world();
        if (lacks_leader(world, *form.to)) {
            held.push_back(form);
        } else {
            handle(SessionAction(ApplyInputs{inputs_of(addressed_to(*form.to, form, world), world)}));
        }
    }
}

// The next step of a lesson has another subject.
void RunScreen::clear_view_for_step() {
    change_view(Select{});
    change_view(OpenMessage{});
    if (view_state_.is_why_revealed()) change_view(ClosePanel{});
}

// Advances the lesson by real time.
void RunScreen::advance_lesson(double seconds) {
    if (lesson() == nullptr) return;
    const std::size_t step = lesson()->step();
    const bool was_asking = lesson()->is_asking();
    document_.tick_lesson(frozen() ? 0 : seconds, lesson_options());
    if (lesson()->step() != step) {
        clear_view_for_step();
        save_progress();
    }
    if (lesson()->is_asking() != was_asking) focus_lesson_card();
}

// The run is frozen while a dialog other than the help is open: the user saves or exports this moment.
bool RunScreen::frozen() const {
    return overlays_.desktop_dialog != Dialog::None ||
           (overlays_.dialog != Dialog::None && overlays_.dialog != Dialog::Help);
}

// Moves the keyboard focus to the card, because its controls have changed.
void RunScreen::focus_lesson_card() {
    if (view_state_.keyboard_focus) view_state_.requests.focus = FrameRequests::Focus::Card;
}

bool RunScreen::is_working() const {
    if (view_state_.seeking_for >= kSeekProgressDelay) return true;
    // During playback these two begin again at each moment, so they are a part of the animation.
    return !document_.session().playing() && (data_.trials_running || is_comparison_pending(data_));
}

double RunScreen::seconds_until_change() const {
    const Session& session = document_.session();
    const bool plays = session.is_moving() && !(session.playing() && frozen());
    const bool changing =
        plays || !session.settled() || data_.trials_running || is_comparison_pending(data_) || is_animating();
    if (changing) return 0;
    if (frozen() || lesson() == nullptr) return Animated::seconds_until_change();
    const double answer_seconds = lesson()->seconds_to_answer(lesson_options());
    // The card counts down whole seconds, so the next change comes at the next full second.
    const double next_second =
        std::isfinite(answer_seconds) ? answer_seconds - std::ceil(answer_seconds) + 1 : answer_seconds;
    return std::min(lesson()->seconds_to_read(lesson_options()), next_second);
}

void RunScreen::idle(double seconds) {
    advance_lesson(seconds);
    sync_view();
}

bool RunScreen::apply(const Action& action, Actions& consequences) {
    const std::uint64_t version = document_.session().version();
    if (const auto session_action = action.as<SessionAction>()) {
        handle(*session_action);
    } else if (const auto* situation = action.get_if<CreateSituation>()) {
        handle(*situation);
    } else if (const auto* pause = action.get_if<PauseAt>(); pause != nullptr && lesson() == nullptr) {
        document_.session().set_playing(false);
        handle(SessionAction(GoTo{pause->position}));
    } else if (action.is<FocusLost>()) {
        // The buttons of a lesson change with its steps.
        if (!document_.policy().controls_time) focus_lesson_card();
    } else if (const auto* save = action.get_if<SaveRunAsLesson>()) {
        const std::string text = write_run_as_lesson(document_.session().scenario(), save->title, settings().language);
        consequences.emplace_back(OfferTextFile{
            .file_name = file_stem(save->title) + ".json", .text = text, .after_saving = play_saved_lesson});
    } else if (action.is<NextInLecture>() || action.is<PreviousInLecture>()) {
        // This run is a detour, so both of its ends lead back to the lecture.
        const bool has_step =
            action.is<NextInLecture>() ? show_next_step(consequences) : show_previous_step(consequences);
        if (!has_step) consequences.emplace_back(GoBack{});
    } else if (action.is<SwitchRoundOfHands>()) {
        memory_.hands_dialog.switch_round();
    } else if (action.is<ContinueLesson>() && overlays_.dialog == PlayDialog::ShowOfHands) {
        consequences = memory_.hands_dialog.reveal();
    } else if (const auto lesson_action = action.as<LessonAction>()) {
        if (lesson() == nullptr) {
            handle_after_lesson(*lesson_action, consequences);
        } else if (lesson()->at_end() && std::holds_alternative<ContinueLesson>(*lesson_action)) {
            consequences.emplace_back(OpenNextItem{});
        } else {
            handle(*lesson_action);
        }
    } else {
        if (outdates_notice(action)) overlays_.notice.reset();
        const auto view_action = action.as<ViewAction>();
        const auto implied = view_action ? document_.as_lesson_action(*view_action) : std::nullopt;
        if (implied) handle(*implied);
        // A click that answers a question does not select anything.
        return implied && std::holds_alternative<ChooseAnswer>(*implied);
    }
    const LessonDraft& draft = document_.lesson_draft();
    if (!draft.key.empty() && document_.session().version() != version)
        consequences.emplace_back(StoreLessonDraft{{}, draft.title});
    return true;
}

void RunScreen::handle(const LessonAction& action) {
    last_lesson_ = {document_.origin().file, lesson()->step(), lesson()->content().id};
    if (!std::holds_alternative<TakeOver>(action)) clear_view_for_step();
    if (overlays_.notice && overlays_.notice->about<LessonResumed>() != nullptr)
        overlays_.notice.reset(); // it referred to the previous step
    const bool was_asking = lesson()->is_asking();
    const bool had_user_changes = lesson()->taken_over() && !document_.session().undo_history().empty();
    view_state_.zoomed_node.reset();
    view_state_.logs_from = 0;
    document_.apply(action, lesson_options());
    sync_view();
    if (lesson() == nullptr) {
        show_notice(overlays_, {.key = "lesson.left", .values = {}});
        return;
    }
    if (lesson()->is_asking() != was_asking) focus_lesson_card();
    if (had_user_changes && !lesson()->taken_over() && lecture() == nullptr)
        show_notice(overlays_, {.key = "lesson.own_kept", .values = {}, .subject = OfferedBranch::Users});
    save_progress();
}

// After the user has left a lesson, "back" returns to it.
void RunScreen::handle_after_lesson(const LessonAction& action, Actions& consequences) {
    if (!std::holds_alternative<LessonBack>(action)) return;
    if (last_lesson_.file.empty()) return show_notice(overlays_, {.key = "keys.why_lesson", .values = {}});
    if (is_detour() && item_ != nullptr) {
        consequences = {OpenDetour{{}, item_->key() + "&beat=" + last_lesson_.step_id}};
    } else {
        consequences = {OpenLesson{last_lesson_.file, {}}, GoToStep{last_lesson_.step}};
    }
}

void RunScreen::save_progress() {
    const std::string& name = document_.origin().name;
    if (name.empty()) return; // a pasted lesson has no name to save the progress under
    LessonLibrary& lessons = workspace().lessons;
    const std::size_t step = lesson()->step();
    const bool goes_on = detour_step_ == lessons.resume_step(name, lesson()->lesson()) && step == *detour_step_ + 1;
    detour_step_ = is_detour() && !goes_on ? std::optional(step) : std::nullopt;
    if (is_detour()) return;
    lessons.save_progress(name, lesson()->lesson(), step);
    if (item_ != nullptr) workspace().course.record_revision(*item_, lesson()->lesson(), step);
}

} // namespace app
