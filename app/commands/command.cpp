#include "app/commands/command.h"

#include <algorithm>

#include "app/commands/node_commands.h"
#include "app/commands/step_commands.h"
#include "app/panel_data/future_names.h"
#include "app/session/future_tree.h"
#include "app/text/short_text.h"
#include "raft/sim/hand_over.h"
#include "render/short_words.h"

namespace app {
namespace {

template <class One>
Outcome always(const CommandState&) {
    return {{One{}}};
}

Outcome only_if(bool available, Action action, std::string_view why_not) {
    return available ? Outcome{{std::move(action)}} : unavailable(why_not);
}

template <Dialog kDialog>
Outcome open_or_close(const CommandState& state) {
    return {{ShowDialog{state.view_state.dialog == kDialog ? Dialog::None : kDialog}}};
}

using State = const CommandState&;
Outcome continue_lesson(State s) {
    return only_if(s.lesson, ContinueLesson{}, "keys.why_lesson");
}
Outcome lesson_back(State s) {
    return only_if(!s.led() || s.lesson->beat() > 0, LessonBack{}, "keys.why_first_step");
}
Outcome slower(State s) {
    return only_if(s.session.speed() > kSlowest, Slower{}, "keys.why_slowest");
}
Outcome faster(State s) {
    return only_if(s.session.speed() < kFastest, Faster{}, "keys.why_fastest");
}
Outcome heal(State s) {
    return only_if(sim::changes(s.world, sim::Heal{}), ApplyInputs{sim::Heal{}}, "keys.why_heal");
}
Outcome undo(State s) {
    return only_if(s.session.undo_history().can_undo(), Undo{}, "keys.why_undo");
}
Outcome redo(State s) {
    return only_if(s.session.undo_history().can_redo(), Redo{}, "keys.why_redo");
}
Outcome next_tab(State s) {
    return only_if(!s.view_state.tabs.empty(), ShowNextTab{}, "keys.why_no_panel");
}
Outcome look_closer(State s) {
    return {{ZoomToNode{s.view_state.near ? std::nullopt : s.view_state.selected_node()}}};
}

Outcome next_of_kind(State s) {
    return step_to(s.view_state.step, s, true);
}
Outcome previous_of_kind(State s) {
    return step_to(s.view_state.step, s, false);
}
Outcome switch_manual_mode(State s) {
    const bool manual = s.world.config.pace == sim::Pace::ByHand;
    return {{ApplyInputs{sim::SetPace{manual ? sim::Pace::Timed : sim::Pace::ByHand}}}};
}
Outcome select_above(State s) {
    return select_next(s, -1);
}
Outcome select_below(State s) {
    return select_next(s, 1);
}

raft::NodeId numbered(const CommandState& state) {
    return static_cast<raft::NodeId>(state.digit - 1);
}

Outcome if_numbered_exists(const CommandState& state, Action action) {
    const auto nodes = static_cast<std::size_t>(state.world.node_count());
    if (state.digit <= nodes) return {{std::move(action)}};
    return unavailable(nodes == 1 ? "keys.why_one_node" : "keys.why_node", {{"count", std::to_string(nodes)}});
}

Outcome select_also(State s) {
    return if_numbered_exists(s, ToggleSelected{numbered(s)});
}

// While a lesson asks a question, the digits choose an answer.
Outcome select_node_or_answer(const CommandState& state) {
    if (state.lesson == nullptr || !state.lesson->asks()) {
        return if_numbered_exists(state, Select{render::NodeTarget{numbered(state)}});
    }
    const std::size_t choices = state.lesson->said().ask->choices.size();
    if (state.digit > choices) return unavailable("keys.why_choice", {{"count", std::to_string(choices)}});
    return {{Choose{state.digit - 1}}};
}

// A command for nodes: those that a menu is open for, or the selected ones.
template <class WhyNot>
Outcome to_nodes(const CommandState& state, Inputs (*act)(const sim::World&, raft::NodeSet), WhyNot why_not) {
    const sim::World& world = state.world;
    const raft::NodeSet nodes = !state.nodes.empty() ? state.nodes : state.view_state.nodes_for_keys();
    if (nodes.empty() || nodes.bits() >> world.node_count() != 0) {
        return unavailable(world.node_count() == 1 ? "keys.why_select_one" : "keys.why_select",
                           {{"count", std::to_string(world.node_count())}});
    }
    std::vector<sim::Input> inputs = act(world, nodes);
    if (!inputs.empty()) return {{ApplyInputs{std::move(inputs)}}};
    const raft::NodeId first = nodes_in(nodes).front();
    return unavailable(why_not(world, nodes), {{"node", render::node_name(first)}});
}

template <auto kAct>
Outcome to_processes(const CommandState& state) {
    return to_nodes(state, kAct, [](const sim::World& world, raft::NodeSet nodes) {
        if (nodes.size() > 1) return "keys.why_none_of_them";
        const sim::Server& server = world.servers[nodes_in(nodes).front()];
        return !server.up ? "keys.why_stopped" : sim::has_timer(server) ? "keys.why_paused" : "keys.why_no_timer";
    });
}

Outcome take_snapshots_of(const CommandState& state) {
    return to_nodes(state, to_each<sim::TakeSnapshot>, [](const sim::World& world, raft::NodeSet nodes) {
        if (nodes.size() > 1) return "keys.why_none_of_them";
        const sim::Server& server = world.servers[nodes_in(nodes).front()];
        return !server.up ? "keys.why_stopped" : server.paused ? "keys.why_paused_snapshot" : "keys.why_no_snapshot";
    });
}

Outcome join_or_leave_cluster(const CommandState& state) {
    return to_nodes(state, join_or_leave, [](const sim::World& world, raft::NodeSet) {
        if (has_leaving_leader(world)) return "keys.why_leader_leaves";
        return sim::current_leader(world) ? "keys.why_last_member" : "keys.why_no_leader";
    });
}

Outcome hand_over_office(const CommandState& state) {
    return to_nodes(state, hand_over_to, [](const sim::World& world, raft::NodeSet nodes) {
        if (nodes.size() > 1) return "keys.why_one_successor";
        switch (sim::why_no_hand_over(world, nodes_in(nodes).front()).value_or(sim::NoHandOver::UnderWay)) {
            case sim::NoHandOver::NobodyLeads: return "keys.why_nobody_hands_over";
            case sim::NoHandOver::LeadsAlready: return "keys.why_leads_already";
            case sim::NoHandOver::Stopped: return "keys.why_stopped";
            case sim::NoHandOver::NoMember: return "keys.why_no_member";
            case sim::NoHandOver::UnderWay: break;
        }
        return "keys.why_hands_over_already";
    });
}

template <auto kAct>
Outcome to_links(const CommandState& state) {
    return to_nodes(state, kAct, [](const sim::World& world, raft::NodeSet) {
        return world.node_count() == 1 ? "keys.why_alone" : "keys.why_all";
    });
}

Outcome select_all(const CommandState& state) {
    return {{SelectNodes{raft::NodeSet::first(state.world.node_count())}}};
}

// While the arrow keys move the focus, the focused thing sees the key itself.
Outcome open_menu(const CommandState& state) {
    if (state.view_state.keyboard_focus || state.view_state.menu_open) return {};
    return {{OpenMenu{state.view_state.selected}}};
}

// Adds a bookmark at this moment, named by its time, or removes the one that is there.
Outcome bookmark(const CommandState& state) {
    if (state.led()) return unavailable("keys.why_bookmark_led");
    const sim::Time now = state.session.now();
    const bool there = std::ranges::count(state.session.bookmarks(), now, &sim::Bookmark::at) > 0;
    return {{SetBookmark{now, there ? std::nullopt : std::optional(seconds_text(now))}}};
}

Outcome compare(const CommandState& state) {
    if (state.view_state.beside) return {{Compare{}}};
    if (state.led()) return unavailable("keys.why_compare_led");
    const auto other = comparable(state.session);
    return other ? Outcome{{Compare{other}}} : unavailable("keys.why_compare");
}

// The next row of the tree of futures; after the last one, the first.
Outcome next_future(const CommandState& state) {
    if (state.led()) return unavailable("keys.why_compare_led");
    const auto tree = future_tree(state.session, state.lesson != nullptr);
    if (tree.empty()) return unavailable("keys.why_future");
    const auto shown = std::ranges::find(tree, state.session.place().branch, &FutureRow::branch);
    const bool last = shown == tree.end() || shown + 1 == tree.end();
    return {{ShowFuture{last ? tree.front().branch : (shown + 1)->branch}}};
}

// Asks why something is not so: the likeliest question first, then the next one. After the last one the tab explains
// what happened.
Outcome ask_next(const CommandState& state) {
    const ViewState& view_state = state.view_state;
    if (!view_state.tabs.contains(Tab::Why)) return unavailable("keys.why_no_panel");
    const std::vector<why::Claim> open = why::false_claims(view_state.selected, state.world);
    const auto asked = std::ranges::find_if(
        open, [&](const why::Claim& one) { return view_state.tab == Tab::Why && one == view_state.asked; });
    const auto next = asked == open.end() ? open.begin() : std::next(asked);
    return {{AskWhyNot{next == open.end() ? std::nullopt : std::optional(*next)}}};
}

// Goes to the cause of the event that the tab explains. If it explains none, it begins with the newest one.
Outcome go_to_cause(const CommandState& state) {
    if (!state.view_state.tabs.contains(Tab::Why)) return unavailable("keys.why_no_panel");
    if (state.why == nullptr || !state.why->event) return {{AskWhyNot{}}};
    const ExplainedEvent& event = *state.why->event;
    const auto earlier =
        std::ranges::find_if(event.causes, [&](const Sentence& one) { return one.at < event.said.at; });
    if (earlier == event.causes.end()) return unavailable("keys.why_no_cause");
    Outcome outcome{{GoTo{earlier->at}}};
    if (earlier->node < state.world.node_count()) {
        outcome.actions.emplace_back(Select{render::NodeTarget{earlier->node}});
    }
    return outcome;
}

// Closes or ends what was opened last.
Outcome escape(const CommandState& state) {
    const ViewState& view_state = state.view_state;
    if (view_state.drawing) return {}; // the gesture sees the key itself
    if (state.session.progress() && view_state.on_way_for >= kWayDelay) return {{StopHere{}}};
    if (view_state.dialog != Dialog::None || view_state.desktop_dialog != Dialog::None)
        return {{ShowDialog{Dialog::None}}};
    if (view_state.keyboard_focus) return {{LeaveKeyboardFocus{}}};
    if (view_state.beside) return {{Compare{}}};
    if (view_state.near) return {{ZoomToNode{}}};
    if (view_state.panel_folds && view_state.panel_called) return {{ClosePanel{}}};
    if (view_state.selected) return {{Select{}}};
    return {};
}

constexpr unsigned kText = Repeats | WorksInHelp;

// In the order of the help.
constexpr auto kCommands = std::to_array<CommandInfo>({
    {Command::ContinueLesson, {"Enter"}, "keys.lesson_continue", "", continue_lesson, 0, "Enter  PgDn"},
    {Command::NextLesson, {"PgDn"}, "keys.lesson_continue", "", always<ContinueLesson>, 0, "Enter  PgDn"},
    {Command::LessonBack, {"Backspace", "PgUp"}, "keys.lesson_back", "", lesson_back, 0, "Backspace  PgUp"},
    {Command::PlayOrPause, {"Space"}, "keys.play", "", play_or_pause},
    {Command::NextEvent, {"→"}, "keys.next_event", "", next_event, Repeats},
    {Command::PreviousEvent, {"←"}, "keys.previous_event", "", previous_event, Repeats},
    {Command::NextOfKind, {"Shift →"}, "keys.next_of_kind", "", next_of_kind, Repeats, "Shift → ←"},
    {Command::PreviousOfKind, {"Shift ←"}, "keys.next_of_kind", "", previous_of_kind, Repeats, "Shift → ←"},
    {Command::RunUntil, {"U"}, "keys.run_until", "steps.run_until", open_or_close<Dialog::RunUntil>},
    {Command::ManualMode, {"M"}, "keys.by_hand", "", switch_manual_mode, ChangesCluster},
    {Command::SelectAbove, {"↑"}, "keys.next_choice", "", select_above, Repeats, "↑ ↓"},
    {Command::SelectBelow, {"↓"}, "keys.next_choice", "", select_below, Repeats, "↑ ↓"},
    {Command::DropSelected, {"Del"}, "keys.drop", "", drop_selected, ChangesCluster},
    {Command::AskWhy, {"W"}, "keys.ask_why", "", ask_next},
    {Command::GoToCause, {"Shift W"}, "keys.go_to_cause", "", go_to_cause},
    {Command::Start, {"Home"}, "keys.start", "menu.to_start", go_to_start},
    {Command::End, {"End"}, "keys.end", "menu.to_end", go_to_end},
    {Command::Slower, {"["}, "keys.speed", "", slower, Repeats, "[  ]"},
    {Command::Faster, {"]"}, "keys.speed", "", faster, Repeats, "[  ]"},
    {Command::SelectNode, {"1 … 9"}, "keys.select", "", select_node_or_answer},
    {Command::KillOrRestart, {"K"}, "keys.kill", "", to_processes<kill_or_restart>, ChangesCluster},
    {Command::PauseOrResume, {"Z"}, "keys.pause", "", to_processes<pause_or_resume>, ChangesCluster},
    {Command::FireTimer, {"T"}, "keys.timer", "", to_processes<to_each<sim::FireTimer>>, ChangesCluster},
    {Command::TakeSnapshot, {"O"}, "keys.snapshot", "", take_snapshots_of, ChangesCluster},
    {Command::JoinOrLeave, {"J"}, "keys.join", "", join_or_leave_cluster, ChangesCluster},
    {Command::HandOver, {"A"}, "keys.hand_over", "", hand_over_office, ChangesCluster},
    {Command::IsolateOrRejoin, {"I"}, "keys.isolate", "", to_links<isolate_or_rejoin>, ChangesCluster},
    {Command::ToggleSelected, {"Ctrl 1 … 9"}, "keys.select_also", "", select_also},
    {Command::SeparateOrReunite, {"S"}, "keys.separate", "", to_links<separate_or_reunite>, ChangesCluster},
    {Command::Heal, {"H"}, "keys.heal", "faults.heal", heal, ChangesCluster},
    {Command::Undo, {"Ctrl Z"}, "keys.undo", "menu.undo", undo},
    {Command::Redo, {"Ctrl Y", "Ctrl Shift Z"}, "keys.redo", "menu.redo", redo},
    {Command::Request, {"C"}, "keys.request", "menu.ask", always<FocusRequestBox>, ChangesCluster},
    {Command::NextTab, {"Tab"}, "keys.next_tab", "", next_tab},
    {Command::Theme, {"D"}, "keys.theme", "menu.theme", always<SwitchTheme>, WorksInHelp},
    {Command::Language, {"L"}, "keys.language", "", always<SwitchLanguage>, WorksInHelp},
    {Command::TextLarger, {"Ctrl +"}, "keys.text_size", "menu.text_larger", always<TextLarger>, kText, "Ctrl + − 0"},
    {Command::TextSmaller, {"Ctrl −"}, "keys.text_size", "menu.text_smaller", always<TextSmaller>, kText, "Ctrl + − 0"},
    {Command::TextNormal, {"Ctrl 0"}, "keys.text_size", "menu.text_normal", always<TextNormal>, kText, "Ctrl + − 0"},
    {Command::Present, {"P"}, "keys.present", "menu.present", always<SwitchPresenting>, WorksInHelp},
    {Command::Fold, {"F9"}, "keys.fold", "menu.fold", always<TogglePanels>},
    {Command::ZoomToNode, {"N"}, "keys.look_closer", "menu.look_at_all", look_closer},
    {Command::OpenMenu, {"Menu", "Shift F10"}, "keys.menu", "", open_menu},
    {Command::Bookmark, {"B"}, "keys.bookmark", "", bookmark},
    {Command::Compare, {"="}, "keys.compare", "", compare},
    {Command::NextFuture, {"F"}, "keys.next_future", "", next_future},
    {Command::NewCluster, {"Ctrl N"}, "keys.new_cluster", "menu.new_cluster", open_or_close<Dialog::NewCluster>},
    {Command::Timing, {"Ctrl T"}, "keys.timing", "menu.timing", open_or_close<Dialog::Timing>, ChangesCluster},
    {Command::Open, {"Ctrl O"}, "keys.open", "menu.open", open_or_close<Dialog::Open>},
    {Command::Save, {"Ctrl S"}, "keys.save", "menu.save", always<Save>},
    {Command::SaveAs, {"Ctrl Shift S"}, "keys.save_as", "menu.save_as", open_or_close<Dialog::Save>},
    {Command::CopyRun, {"Ctrl C"}, "keys.copy", "menu.copy_run", always<CopyRun>},
    {Command::PasteRun, {"Ctrl V"}, "keys.paste", "menu.paste_run", always<PasteRun>},
    {Command::Export, {"Ctrl E"}, "keys.export", "menu.export", open_or_close<Dialog::Export>},
    {Command::KeyboardFocus, {"F6"}, "keys.keyboard_focus", "", always<FocusNextPart>},
    {Command::Help, {"F1", "?"}, "keys.help", "menu.help", open_or_close<Dialog::Help>, WorksInHelp, "F1  ?"},
    {Command::FullScreen, {"F11"}, "keys.full_screen", "menu.full_screen", always<ToggleFullScreen>, WorksInHelp},
    {Command::Quit, {"Ctrl Q"}, "keys.quit", "", always<Quit>, WorksInHelp},
    // Not in the help.
    {Command::Escape, {"Esc"}, "", "", escape, WorksInHelp | WorksInDialogs},
    {Command::SelectAll, {}, "", "menu.select_all", select_all},
    {Command::ShareRun, {}, "", "menu.share", always<ShareRun>},
    {Command::PointerHalo, {}, "", "menu.pointer_halo", always<SwitchPointerHalo>},
    {Command::PressedKeys, {}, "", "menu.pressed_keys", always<SwitchPressedKeys>},
    {Command::LessMotion, {}, "", "menu.less_motion", always<ToggleReducedMotion>},
    {Command::ShowTimeline, {}, "", "menu.timeline", always<ToggleTimeline>},
    {Command::ExportStage, {}, "", "menu.export_stage", open_or_close<Dialog::ExportStage>},
    {Command::Film, {}, "", "menu.film", open_or_close<Dialog::Film>},
    {Command::SlowElections, {}, "", "menu.slow_elections", always<ToggleSlowElections>},
});

static_assert(
    [] {
        for (std::size_t i = 0; i < kCommands.size(); ++i) {
            if (kCommands[i].command != static_cast<Command>(i)) return false;
        }
        return kCommands.size() == kCommandCount;
    }(),
    "kCommands must list every command, in the order of the enumerators");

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

const CommandInfo* command_of_key(std::string_view key) {
    const auto found = std::ranges::find_if(
        kCommands, [&](const CommandInfo& one) { return std::ranges::find(one.keys, key) != one.keys.end(); });
    return found == kCommands.end() ? nullptr : &*found;
}

std::vector<const CommandInfo*> help_rows() {
    std::vector<const CommandInfo*> rows;
    for (const CommandInfo& command : kCommands) {
        const bool listed = !rows.empty() && rows.back()->help == command.help;
        if (!command.help.empty() && !listed) rows.push_back(&command);
    }
    return rows;
}

std::optional<Notice> why_unchangeable(const sim::World& world) {
    return world.config.told ? unavailable("keys.why_told").why_not : std::nullopt;
}

Outcome outcome_of(Command command, const CommandState& state) {
    const CommandInfo& asked = info(command);
    if ((asked.traits & ChangesCluster) != 0) {
        if (auto why_not = why_unchangeable(state.world)) return {.actions = {}, .why_not = std::move(why_not)};
    }
    return asked.outcome(state);
}

void append(Actions& actions, Outcome outcome) {
    std::ranges::move(outcome.actions, std::back_inserter(actions));
    if (outcome.why_not) actions.emplace_back(ShowNotice{std::move(*outcome.why_not)});
}

} // namespace app
