#include "app/play/commands/command_table.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/commands/message_commands.h"
#include "app/play/commands/step_commands.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/panel_data/branch_data.h"
#include "app/play/session/branch_tree.h"
#include "app/play/session/play_overlays.h"
#include "app/play/session/run_actions.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/transfer_obstacle.h"
#include "render/scene/format.h"

namespace app {
namespace {

template <class T>
Outcome always(const CommandState&) {
    return {{T{}}};
}

Outcome only_if(bool available, Action action, std::string_view why_not) {
    return available ? Outcome{{std::move(action)}} : unavailable(why_not);
}

template <auto kDialog>
Outcome open_or_close(const CommandState& state) {
    return {{ShowDialog{state.overlays.dialog == kDialog ? Dialog() : kDialog}}};
}

// Presses the highlighted button. In a run without a lesson, that is the one on the card of a message, or Next if the
// next item of the course is offered, and otherwise Play or Pause.
Outcome press_highlighted(const CommandState& state) {
    if (state.is_in_lecture && state.message == nullptr) return {{NextInLecture{}}};
    if (state.is_on_page) return {{PageNext{{}, /*is_enter=*/true}}};
    if (state.lesson != nullptr) return {{ContinueLesson{}}};
    if (state.message != nullptr && !state.session.playing()) {
        Actions actions = main_card_button(state).actions;
        return actions.empty() ? unavailable("opened.cannot_follow") : Outcome{std::move(actions)};
    }
    return state.panels.offers_next_item ? Outcome{{OpenNextItem{}}} : play_or_pause(state);
}

Outcome lesson_back(const CommandState& state) {
    if (state.is_in_lecture) return {{PreviousInLecture{}}};
    if (state.is_on_page) return {{PageBack{}}};
    return only_if(state.policy().controls_time || state.lesson->step() > 0, LessonBack{}, "keys.why_first_step");
}

// Returns whether "next" and "back" only step through a run, rather than through a lesson, a page or a lecture.
bool steps_freely(const CommandState& state) {
    if (state.lesson != nullptr) return state.policy().controls_time;
    return !state.is_on_page && !state.is_in_lecture;
}

// In a run, a key that is held down keeps stepping. Elsewhere key repeats are ignored, because the user would
// otherwise race through the course.
Outcome go_forward(const CommandState& state) {
    if (steps_freely(state)) return next_event(state);
    if (state.is_repeat) return {};
    if (state.is_in_lecture) return {{NextInLecture{}}};
    return {{state.is_on_page ? Action(PageNext{}) : ContinueLesson{}}};
}

Outcome go_backward(const CommandState& state) {
    if (state.overlays.dialog == PlayDialog::ShowOfHands) return {{ShowDialog{Dialog::None}}};
    if (steps_freely(state)) return previous_event(state);
    return state.is_repeat ? Outcome{} : lesson_back(state);
}

Outcome show_of_hands(const CommandState& state) {
    return only_if(state.lesson != nullptr && state.lesson->is_asking(), ShowDialog{PlayDialog::ShowOfHands},
                   "keys.why_no_question");
}

Outcome blank_screen(const CommandState& state) {
    return only_if(state.is_presenting, BlankScreen{}, "keys.why_not_presenting");
}

Outcome show_practice(const CommandState&) {
    return {{ShowPlace{"practice"}}};
}

Outcome slower(const CommandState& state) {
    return only_if(state.session.speed() > kSlowest, Slower{}, "keys.why_slowest");
}

Outcome faster(const CommandState& state) {
    return only_if(state.session.speed() < kFastest, Faster{}, "keys.why_fastest");
}

Outcome heal(const CommandState& state) {
    return only_if(sim::has_effect(state.world, sim::Heal{}), ApplyInputs{sim::Heal{}}, "keys.why_heal");
}

Outcome undo(const CommandState& state) {
    if (state.is_on_page) return {{Undo{}}};
    return only_if(state.session.undo_history().can_undo() || !state.view_state.held_requests.empty(), Undo{},
                   "keys.why_undo");
}

Outcome redo(const CommandState& state) {
    if (std::ranges::count(state.page_commands, Command::Redo) > 0) return {{Redo{}}};
    return only_if(state.session.undo_history().can_redo(), Redo{}, "keys.why_redo");
}

Outcome next_tab(const CommandState& state) {
    return only_if(!state.panels.tabs.empty(), ShowNextTab{}, "keys.why_no_panel");
}

Outcome toggle_log_table(const CommandState& state) {
    return {{ShowLogTable{!state.panels.has_log_table}}};
}

Outcome toggle_zoom(const CommandState& state) {
    return {{ZoomToNode{state.view_state.zoomed_node ? std::nullopt : state.view_state.selected_node()}}};
}

Outcome next_of_kind(const CommandState& state) {
    return step_to(state.view_state.step_kind, state, /*forward=*/true);
}

Outcome previous_of_kind(const CommandState& state) {
    return step_to(state.view_state.step_kind, state, /*forward=*/false);
}

Outcome switch_manual_mode(const CommandState& state) {
    const bool manual = state.world.config.time_mode == sim::TimeMode::Manual;
    return {{ApplyInputs{sim::SetTimeMode{manual ? sim::TimeMode::Timed : sim::TimeMode::Manual}}}};
}

// A lesson that controls the cluster offers no next events, so the keys scroll its card.
Outcome move_vertically(const CommandState& state, int offset) {
    return state.policy().controls_cluster ? select_next(state, offset) : Outcome{{ScrollLessonCard{offset}}};
}

Outcome select_above(const CommandState& state) {
    return move_vertically(state, -1);
}

Outcome select_below(const CommandState& state) {
    return move_vertically(state, 1);
}

raft::NodeId node_of_digit(const CommandState& state) {
    return static_cast<raft::NodeId>(state.digit - 1);
}

Outcome if_digit_is_node(const CommandState& state, Action action) {
    if (state.digit <= static_cast<std::size_t>(state.world.node_count())) return {{std::move(action)}};
    const bool can_add = !outcome_of(Command::AddServer, state).why_not;
    return unavailable(can_add ? "keys.why_no_node_yet" : "keys.why_no_node",
                       {{"node", state.world.config.names.of(node_of_digit(state))}});
}

Outcome toggle_selected(const CommandState& state) {
    return if_digit_is_node(state, ToggleSelected{node_of_digit(state)});
}

// On a page, and while a lesson asks a question, the digits choose an answer.
Outcome select_node_or_answer(const CommandState& state) {
    if (state.is_on_page) return {{PageChoice{{}, state.digit - 1}}};
    if (state.lesson == nullptr || !state.lesson->is_asking()) {
        return if_digit_is_node(state, Select{render::NodeTarget{node_of_digit(state)}});
    }
    const std::size_t choices = state.lesson->content().question->choices.size();
    if (state.digit > choices) return unavailable("keys.why_choice", {{"count", std::to_string(choices)}});
    return {{ChooseAnswer{state.digit - 1}}};
}

// Applies a command to the nodes whose menu is open, or else to the selected nodes. If `make_inputs` returns
// no inputs, `why_not` gives the catalog key of the reason.
template <class WhyNot>
Outcome node_command(const CommandState& state, Inputs (*make_inputs)(const sim::World&, raft::NodeSet),
                     WhyNot why_not) {
    const sim::World& world = state.world;
    const raft::NodeSet nodes = !state.nodes.empty() ? state.nodes : state.view_state.nodes_for_keys();
    const bool has_unknown_node = (nodes.bits() >> world.node_count()) != 0;
    if (nodes.empty() || has_unknown_node) {
        return unavailable(world.node_count() == 1 ? "keys.why_select_one" : "keys.why_select",
                           {{"count", std::to_string(world.node_count())}});
    }
    std::vector<sim::Input> inputs = make_inputs(world, nodes);
    if (!inputs.empty()) return {{ApplyInputs{std::move(inputs)}}};
    const raft::NodeId first = nodes_in(nodes).front();
    return unavailable(why_not(world, nodes), {{"node", state.world.config.names.of(first)}});
}

template <auto kMakeInputs>
Outcome node_process_command(const CommandState& state) {
    return node_command(state, kMakeInputs, [](const sim::World& world, raft::NodeSet nodes) {
        if (nodes.size() > 1) return "keys.why_none_of_them";
        const sim::Server& server = world.servers[nodes_in(nodes).front()];
        if (!server.up) return "keys.why_stopped";
        return sim::has_timer(server) ? "keys.why_paused" : "keys.why_no_timer";
    });
}

Outcome take_snapshots(const CommandState& state) {
    return node_command(state, to_each<sim::TakeSnapshot>, [](const sim::World& world, raft::NodeSet nodes) {
        if (nodes.size() > 1) return "keys.why_none_of_them";
        const sim::Server& server = world.servers[nodes_in(nodes).front()];
        if (!server.up) return "keys.why_stopped";
        return server.paused ? "keys.why_paused_snapshot" : "keys.why_no_snapshot";
    });
}

Outcome join_or_leave_cluster(const CommandState& state) {
    return node_command(state, join_or_leave, [](const sim::World& world, raft::NodeSet) {
        const std::string_view obstacle = membership_obstacle(world);
        return obstacle.empty() ? "keys.why_last_member" : obstacle;
    });
}

// This is unavailable in a lesson: a new server joins all branches, and the lesson's texts describe fixed nodes.
Outcome add_server(const CommandState& state) {
    if (state.has_lesson) return unavailable("keys.why_lesson_servers");
    const int nodes = state.world.node_count();
    if (nodes == raft::kMaxNodes) return unavailable("keys.why_max_servers", {{"count", std::to_string(nodes)}});
    // A notice may still say that the node does not exist.
    Outcome outcome{{DismissNotice{}, AddServer{}, Select{render::NodeTarget{static_cast<raft::NodeId>(nodes)}}}};
    if (state.view_state.zoomed_node) outcome.actions.emplace_back(ZoomToNode{});
    return outcome;
}

Outcome transfer_leadership(const CommandState& state) {
    return node_command(state, transfer_leadership_to, [](const sim::World& world, raft::NodeSet nodes) {
        if (nodes.size() > 1) return "keys.why_one_successor";
        const auto obstacle = sim::find_transfer_obstacle(world, nodes_in(nodes).front());
        switch (obstacle.value_or(sim::TransferObstacle::InProgress)) {
            case sim::TransferObstacle::NoLeader: return "keys.why_nobody_hands_over";
            case sim::TransferObstacle::AlreadyLeader: return "keys.why_leads_already";
            case sim::TransferObstacle::Stopped: return "keys.why_stopped";
            case sim::TransferObstacle::NotMember: return "keys.why_no_member";
            case sim::TransferObstacle::InProgress: break;
        }
        return "keys.why_hands_over_already";
    });
}

template <auto kMakeInputs>
Outcome link_command(const CommandState& state) {
    return node_command(state, kMakeInputs, [](const sim::World& world, raft::NodeSet) {
        return world.node_count() == 1 ? "keys.why_alone" : "keys.why_all";
    });
}

Outcome select_all(const CommandState& state) {
    return {{SelectNodes{raft::NodeSet::first(state.world.node_count())}}};
}

// During keyboard navigation, the focused item handles the key itself.
Outcome open_menu(const CommandState& state) {
    if (state.view_state.keyboard_focus || state.overlays.menu_open) return {};
    return {{OpenMenu{state.view_state.selected}}};
}

// Adds a bookmark at this position, named by its time, or removes the one that is there. A time has only one bookmark,
// so one that is at another position of the same time prevents both.
Outcome bookmark(const CommandState& state) {
    if (!state.policy().has_bookmarks) return unavailable("keys.why_bookmark_led");
    const sim::Time now = state.session.now();
    if (const sim::Bookmark* existing = state.session.bookmark_at(now))
        return only_if(state.session.is_at(existing->position), SetBookmark{now, {}}, "keys.why_bookmark_taken");
    Outcome outcome{{SetBookmark{state.session.position(), seconds_text(now)}}};
    if (!outcome_of(Command::SaveLesson, state).why_not)
        outcome.actions.emplace_back(ShowNotice{{.key = "save_lesson.bookmark_set"}});
    return outcome;
}

Outcome compare_branches(const CommandState& state) {
    if (state.view_state.compared_branch) return {{Compare{}}};
    if (!state.policy().has_branches) return unavailable("keys.why_compare_led");
    const auto other = default_comparison_branch(state.session);
    return other ? Outcome{{Compare{other}}} : unavailable("keys.why_compare");
}

// Switches to the next row of the branch tree, wrapping around after the last.
Outcome next_branch(const CommandState& state) {
    if (!state.policy().has_branches) return unavailable("keys.why_compare_led");
    const auto tree = branch_tree(state.session, state.lesson != nullptr);
    if (tree.empty()) return unavailable("keys.why_future");
    const auto current = std::ranges::find(tree, state.session.branch(), &BranchRow::branch);
    const bool last = current == tree.end() || current + 1 == tree.end();
    return {{ShowBranch{last ? tree.front().branch : (current + 1)->branch}}};
}

// Cycles through the "why not" questions, most likely first. After the last one, the tab explains events again.
Outcome ask_next_question(const CommandState& state) {
    const ViewState& view_state = state.view_state;
    // In a lesson, the first question is about what the step has just shown.
    if (!state.policy().arranges_panels && !view_state.selected && !state.panels.tabs.contains(Tab::Why))
        return {{AskWhyNot{}}};
    const std::vector<why::Claim> claims = why::false_claims(view_state.selected, state.world);
    const auto current = std::ranges::find_if(
        claims, [&](const why::Claim& claim) { return view_state.tab == Tab::Why && claim == view_state.question; });
    const auto next = current == claims.end() ? claims.begin() : std::next(current);
    return {{AskWhyNot{next == claims.end() ? std::nullopt : std::optional(*next)}}};
}

// Goes to the cause of the event that the tab explains. If it explains none yet, starts with the newest event.
Outcome go_to_cause(const CommandState& state) {
    if (state.why == nullptr || !state.why->event) return {{AskWhyNot{}}};
    const ExplainedEvent& event = *state.why->event;
    const auto earlier =
        std::ranges::find_if(event.causes, [&](const Sentence& cause) { return cause.at < event.sentence.at; });
    if (earlier == event.causes.end()) return unavailable("keys.why_no_cause");
    Outcome outcome{{GoToEvent{earlier->number}}};
    if (earlier->node < state.world.node_count()) {
        outcome.actions.emplace_back(Select{render::NodeTarget{earlier->node}});
    }
    outcome.actions.emplace_back(ExplainEvent{earlier->number});
    return outcome;
}

Outcome save_as_lesson(const CommandState& state) {
    return only_if(!state.has_lesson, ShowDialog{PlayDialog::SaveLesson}, "keys.why_lesson_open");
}

// Closes or ends what was opened last.
Outcome escape(const CommandState& state) {
    const ViewState& view_state = state.view_state;
    if (state.is_dragging) return {}; // the gesture handles the key itself
    if (state.session.progress() && view_state.seeking_for >= kSeekProgressDelay) return {{CancelSeek{}}};
    if (state.overlays.dialog != Dialog::None || state.overlays.desktop_dialog != Dialog::None)
        return {{ShowDialog{Dialog::None}}};
    if (state.is_on_page) return state.is_in_lecture ? Outcome{} : Outcome{{GoBack{}}}; // clickers send Esc
    if (view_state.keyboard_focus) return {{LeaveKeyboardFocus{}}};
    if (view_state.open_message() != 0 && !view_state.card_open && !state.overlays.menu_open) return {{OpenMessage{}}};
    if (view_state.compared_branch) return {{Compare{}}};
    if (view_state.zoomed_node) return {{ZoomToNode{}}};
    if (view_state.tab == Tab::Code && view_state.has_rule_page()) return {{ExpandCodeLine{}}};
    if (state.panels.is_revealed) return {{ClosePanel{}}};
    if (view_state.selected) return {{Select{}}};
    if (state.why != nullptr) return {{ShowTab{Tab::Events}}};
    return {};
}

constexpr unsigned kClickerTraits = WorksOnPages | WorksInShowOfHands;
constexpr unsigned kTextSizeTraits = Repeats | WorksInHelp;

// In the order of the help.
constexpr auto kCommands = std::to_array<CommandInfo>({
    {Command::PlayOrPause, {Key::Space}, "keys.play", "", play_or_pause},
    {Command::Next, {Key::Right, Key::PageDown}, "keys.next", "", go_forward, Repeats | kClickerTraits, "→  PgDn"},
    {Command::Previous,
     {Key::Left, Key::PageUp},
     "keys.previous",
     "",
     go_backward,
     Repeats | kClickerTraits,
     "←  PgUp"},
    {Command::NextOfKind,
     {shift(Key::Right)},
     "keys.next_of_kind",
     "menu.next_of_kind",
     next_of_kind,
     Repeats,
     "Shift → ←"},
    {Command::PreviousOfKind,
     {shift(Key::Left)},
     "keys.next_of_kind",
     "menu.previous_of_kind",
     previous_of_kind,
     Repeats,
     "Shift → ←"},
    {Command::RunUntil, {Key::U}, "keys.run_until", "steps.run_until", open_or_close<PlayDialog::RunUntil>},
    {Command::Start, {Key::Home}, "keys.start", "menu.to_start", go_to_start},
    {Command::End, {Key::End}, "keys.end", "menu.to_end", go_to_end},
    {Command::Slower, {Key::LeftBracket}, "keys.speed", "menu.slower", slower, Repeats, "[  ]"},
    {Command::Faster, {Key::RightBracket}, "keys.speed", "menu.faster", faster, Repeats, "[  ]"},
    {Command::Bookmark, {Key::B}, "keys.bookmark", "", bookmark},
    {Command::ManualMode, {Key::M}, "keys.by_hand", "keys.group_manual", switch_manual_mode, ChangesCluster},
    {Command::SelectAbove, {Key::Up}, "keys.next_choice", "", select_above, Repeats, "↑ ↓"},
    {Command::SelectBelow, {Key::Down}, "keys.next_choice", "", select_below, Repeats, "↑ ↓"},
    {Command::DropSelected, {Key::Delete}, "keys.drop", "", drop_selected, ChangesCluster},
    {Command::PressHighlighted, {Key::Enter}, "keys.press_highlighted", "", press_highlighted, WorksOnPages},
    {Command::LessonBack, {Key::Backspace}, "keys.lesson_back", "", lesson_back, WorksOnPages},
    {Command::AskWhy, {Key::W}, "keys.ask_why", "", ask_next_question},
    {Command::GoToCause, {shift(Key::W)}, "keys.go_to_cause", "", go_to_cause},
    {Command::ShowOfHands, {shift(Key::H)}, "keys.show_of_hands", "", show_of_hands},
    {Command::Practice, {Key::E}, "keys.practice", "menu.practice", show_practice, WorksOnPages},
    {Command::SelectNode, {Key::Digit}, "keys.select", "", select_node_or_answer, WorksOnPages},
    {Command::ToggleSelected, {ctrl(Key::Digit)}, "keys.select_also", "", toggle_selected},
    {Command::KillOrRestart, {Key::K}, "keys.kill", "", node_process_command<kill_or_restart>, ChangesCluster},
    {Command::PauseOrResume, {Key::Z}, "keys.pause", "", node_process_command<pause_or_resume>, ChangesCluster},
    {Command::FireTimer, {Key::T}, "keys.timer", "", node_process_command<to_each<sim::FireTimer>>, ChangesCluster},
    {Command::TakeSnapshot, {Key::O}, "keys.snapshot", "", take_snapshots, ChangesCluster},
    {Command::JoinOrLeave, {Key::J}, "keys.join", "", join_or_leave_cluster, ChangesCluster},
    {Command::TransferLeadership, {Key::A}, "keys.hand_over", "", transfer_leadership, ChangesCluster},
    {Command::IsolateOrRejoin, {Key::I}, "keys.isolate", "", link_command<isolate_or_rejoin>, ChangesCluster},
    {Command::SeparateOrReunite, {Key::S}, "keys.separate", "", link_command<separate_or_reunite>, ChangesCluster},
    {Command::ZoomToNode, {Key::N}, "keys.look_closer", "menu.look_at_all", toggle_zoom},
    {Command::LogTable, {Key::V}, "keys.log_table", "menu.log_table", toggle_log_table},
    {Command::Variables, {shift(Key::V)}, "keys.variables", "menu.variables", always<ToggleVariables>},
    {Command::OpenMessage, {Key::G}, "keys.open_message", "menu.open_message", open_next_message},
    {Command::OpenMenu, {Key::Menu, shift(Key::F10)}, "keys.menu", "", open_menu},
    {Command::Request, {Key::C}, "keys.request", "menu.ask", always<FocusRequestBox>, ChangesCluster},
    {Command::Heal, {Key::H}, "keys.heal", "faults.heal", heal, ChangesCluster},
    {Command::AddServer, {shift(Key::J)}, "keys.add_server", "menu.add_server", add_server, ChangesCluster},
    {Command::Timing, {ctrl(Key::T)}, "keys.timing", "menu.timing", open_or_close<PlayDialog::Timing>, ChangesCluster},
    {Command::NewCluster,
     {ctrl(Key::N)},
     "keys.new_cluster",
     "menu.new_cluster",
     open_or_close<PlayDialog::NewCluster>,
     WorksOnPages},
    {Command::BreakIt, {Key::X}, "keys.break_it", "menu.break_it", open_or_close<PlayDialog::BreakIt>, WorksOnPages},
    {Command::Undo, {ctrl(Key::Z)}, "keys.undo", "menu.undo", undo, WorksOnPages},
    {Command::Redo, {ctrl(Key::Y), ctrl(shift(Key::Z))}, "keys.redo", "menu.redo", redo},
    {Command::NextBranch, {Key::F}, "keys.next_future", "", next_branch},
    {Command::Compare, {Key::Equals}, "keys.compare", "", compare_branches},
    {Command::Open, {ctrl(Key::O)}, "keys.open", "menu.open", open_or_close<Dialog::Open>, WorksOnPages},
    {Command::Save, {ctrl(Key::S)}, "keys.save", "menu.save", always<Save>},
    {Command::SaveAs, {ctrl(shift(Key::S))}, "keys.save_as", "menu.save_as", open_or_close<Dialog::Save>},
    {Command::SaveLesson, {shift(Key::B)}, "keys.save_lesson", "menu.save_lesson", save_as_lesson, ChangesCluster},
    {Command::CopyRun, {ctrl(Key::C)}, "keys.copy", "menu.copy_run", always<CopyRun>},
    {Command::Paste, {ctrl(Key::V)}, "keys.paste", "menu.paste_run", always<Paste>, WorksOnPages},
    {Command::Export, {ctrl(Key::E)}, "keys.export", "menu.export", open_or_close<Dialog::Export>, WorksOnPictures},
    {Command::Find, {ctrl(Key::K)}, "keys.find", "menu.find", open_or_close<Dialog::Find>, WorksInHelp},
    {Command::Back, {alt(Key::Left)}, "keys.back", "", always<GoBack>, WorksOnPages},
    {Command::NextTab, {Key::Tab}, "keys.next_tab", "", next_tab},
    {Command::KeyboardFocus, {Key::F6}, "keys.keyboard_focus", "", always<FocusNextPart>},
    {Command::TogglePanels, {Key::F9}, "keys.fold", "menu.fold", always<TogglePanels>, WorksOnPages},
    {Command::FullScreen, {Key::F11}, "keys.full_screen", "menu.full_screen", always<ToggleFullScreen>, WorksInHelp},
    {Command::Present, {Key::P}, "keys.present", "menu.present", always<TogglePresenting>, WorksInHelp, "P  ."},
    {Command::Blank, {Key::Period}, "keys.present", "menu.blank", blank_screen, kClickerTraits, "P  ."},
    {Command::Theme, {Key::D}, "keys.theme", "menu.theme", always<SwitchTheme>, WorksInHelp},
    {Command::Language, {Key::L}, "keys.language", "", always<SwitchLanguage>, WorksInHelp},
    {Command::TextLarger,
     {ctrl(Key::Plus)},
     "keys.text_size",
     "menu.text_larger",
     always<TextLarger>,
     kTextSizeTraits,
     "Ctrl + − 0"},
    {Command::TextSmaller,
     {ctrl(Key::Minus)},
     "keys.text_size",
     "menu.text_smaller",
     always<TextSmaller>,
     kTextSizeTraits,
     "Ctrl + − 0"},
    {Command::TextNormal,
     {ctrl(Key::Zero)},
     "keys.text_size",
     "menu.text_normal",
     always<TextNormal>,
     kTextSizeTraits,
     "Ctrl + − 0"},
    {Command::Help,
     {Key::F1, Key::QuestionMark},
     "keys.help",
     "menu.help",
     open_or_close<Dialog::Help>,
     WorksInHelp,
     "F1  ?"},
    {Command::Quit, {ctrl(Key::Q)}, "keys.quit", "", always<Quit>, WorksInHelp},
    // Not in the help.
    {Command::Escape, {Key::Escape}, "", "", escape, WorksInHelp | WorksInDialogs},
    {Command::SelectAll, {}, "", "menu.select_all", select_all},
    {Command::ShareView, {}, "", "menu.share", always<ShareView>, WorksOnPages},
    {Command::SaveWebPage, {}, "", "menu.web_page", always<SaveWebPage>},
    {Command::PointerHalo, {}, "", "menu.pointer_halo", always<TogglePointerHalo>, WorksOnPages},
    {Command::PressedKeys, {}, "", "menu.pressed_keys", always<TogglePressedKeys>, WorksOnPages},
    {Command::ReducedMotion, {}, "", "menu.less_motion", always<ToggleReducedMotion>, WorksOnPages},
    {Command::ShowTimeline, {}, "", "menu.timeline", always<ToggleTimeline>, WorksOnPages},
    {Command::ExportStage, {}, "", "menu.export_stage", open_or_close<Dialog::ExportStage>},
    {Command::Film, {}, "", "menu.film", open_or_close<PlayDialog::Film>},
    {Command::Slides, {}, "", "menu.slides", open_or_close<PlayDialog::Slides>},
    {Command::EveryMessage, {}, "", "panel.every_message", always<ToggleMinorEvents>},
    {Command::SlowMotion, {}, "", "menu.slow_motion", always<ToggleSlowMotion>},
});

static_assert(
    [] {
        for (std::size_t i = 0; i < kCommands.size(); ++i) {
            if (kCommands[i].command != static_cast<Command>(i)) return false;
        }
        return kCommands.size() == kCommandCount;
    }(),
    "kCommands must list every command, in the order of the enumerators");

struct GroupStart {
    Command command;
    std::string_view heading;
};
constexpr auto kGroupStarts = std::to_array<GroupStart>({
    {Command::PlayOrPause, "keys.group_time"},
    {Command::ManualMode, "keys.group_manual"},
    {Command::PressHighlighted, "keys.group_lessons"},
    {Command::SelectNode, "keys.group_nodes"},
    {Command::Request, "keys.group_cluster"},
    {Command::Undo, "keys.group_undo"},
    {Command::Open, "keys.group_files"},
    {Command::Find, "keys.group_window"},
});
static_assert(kGroupStarts.front().command == kCommands.front().command);

} // namespace

Outcome unavailable(std::string_view why_not, std::vector<std::pair<std::string, std::string>> values) {
    return {.actions = {}, .why_not = Notice{.key = std::string(why_not), .values = std::move(values)}};
}

std::span<const CommandInfo> all_commands() {
    return kCommands;
}

const CommandInfo& info(Command command) {
    return kCommands[static_cast<std::size_t>(command)];
}

const char* key_label(Command command) {
    static const auto kLabels = [] {
        std::array<std::string, kCommandCount> labels;
        for (std::size_t i = 0; i < kCommandCount; ++i)
            labels[i] = label_of(kCommands[i].keys.front());
        return labels;
    }();
    return kLabels[static_cast<std::size_t>(command)].c_str();
}

std::string_view CommandInfo::keys_in_help() const {
    return help_keys.empty() ? key_label(command) : help_keys;
}

const CommandInfo* command_of_key(Shortcut shortcut, const CommandState& state) {
    const auto* command =
        std::ranges::find_if(kCommands, [&](const CommandInfo& entry) { return entry.has(shortcut); });
    if (command == kCommands.end()) return nullptr;
    const bool has_bookmarks = !state.is_on_page && state.policy().has_bookmarks && !state.is_in_lecture;
    if (command->command == Command::Bookmark && state.is_presenting && !has_bookmarks) return &info(Command::Blank);
    return command;
}

std::vector<KeyGroup> key_groups() {
    std::vector<KeyGroup> groups;
    for (const CommandInfo& command : kCommands) {
        const auto* start = std::ranges::find(kGroupStarts, command.command, &GroupStart::command);
        if (start != kGroupStarts.end()) groups.push_back({start->heading, {}});
        std::vector<const CommandInfo*>& rows = groups.back().rows;
        const bool listed = !rows.empty() && rows.back()->help == command.help;
        if (!command.help.empty() && !listed) rows.push_back(&command);
    }
    return groups;
}

std::optional<Notice> read_only_reason(const sim::World& world) {
    return sim::Capabilities(world).accepts_inputs() ? std::nullopt : unavailable("keys.why_told").why_not;
}

Outcome outcome_of(Command command, const CommandState& state) {
    const CommandInfo& entry = info(command);
    if ((entry.traits & ChangesCluster) != 0) {
        if (auto why_not = read_only_reason(state.world)) return {.actions = {}, .why_not = std::move(why_not)};
    }
    if (state.is_in_lecture && !entry.works_on_screen(state)) return unavailable("lecture.no_run");
    Outcome outcome = entry.outcome(state);
    // If the command needs a run but a page is open, the run is shown first.
    if (!entry.works_on_screen(state)) outcome.actions.insert(outcome.actions.begin(), ShowRun{});
    return outcome;
}

Outcome outcome_of(const FeatureCommand& command, const sim::World& world) {
    if (command.needs_simulated_run) {
        if (auto why_not = read_only_reason(world)) return {.actions = {}, .why_not = std::move(why_not)};
    }
    return {{command.action}};
}

void append(Actions& actions, Outcome outcome) {
    std::ranges::move(outcome.actions, std::back_inserter(actions));
    if (outcome.why_not) actions.emplace_back(ShowNotice{std::move(*outcome.why_not)});
}

} // namespace app
