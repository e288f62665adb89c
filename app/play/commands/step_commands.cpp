#include "app/play/commands/step_commands.h"

#include <algorithm>

#include "app/play/commands/message_commands.h"
#include "app/play/lesson/lesson_actions.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

// Applies the input for the choice at `index`. If that choice was selected, the one below it is selected next.
Actions apply_choice(const ManualMode& manual, std::size_t index, const sim::Input& input,
                     const ViewState& view_state) {
    Actions actions{ApplyInputs{input}};
    if (!view_state.selected_next || index != manual.selected) return actions; // the selection stays where it is
    const std::size_t below = index + 1;
    actions.emplace_back(
        SelectNext{below < manual.choices.size() ? std::optional(manual.choices[below].input) : std::nullopt});
    return actions;
}

} // namespace

std::optional<ManualMode> manual_mode_of(const Session& session, const sim::World& world, const ViewState& view_state) {
    if (world.config.time_mode != sim::TimeMode::Manual || session.playing()) return std::nullopt;
    ManualMode manual{.choices = sim::choices(world)};
    const auto selected = std::ranges::find_if(
        manual.choices, [&](const sim::Choice& choice) { return choice.input == view_state.selected_next; });
    manual.replays = selected == manual.choices.end() && !session.waits_for_user();
    if (selected != manual.choices.end()) manual.selected = static_cast<std::size_t>(selected - manual.choices.begin());
    return manual;
}

Actions trigger_event(const ManualMode& manual, std::size_t index, const ViewState& view_state) {
    if (index >= manual.choices.size()) return {};
    return apply_choice(manual, index, manual.choices[index].input, view_state);
}

Actions drop(const ManualMode& manual, const ViewState& view_state) {
    const sim::Choice* chosen = manual.selected_choice();
    const auto* deliver = chosen == nullptr ? nullptr : std::get_if<sim::Deliver>(&chosen->input);
    if (deliver == nullptr) return {};
    return apply_choice(manual, manual.selected, sim::Drop{deliver->message}, view_state);
}

render::Target target_of(const sim::Choice& choice) {
    return std::visit(raft::Overloaded{
                          [](const sim::Deliver& deliver) -> render::Target {
                              return render::MessageTarget{std::get<sim::MessageId>(deliver.message)};
                          },
                          [](const sim::Retry& retry) -> render::Target { return render::ClientTarget{retry.client}; },
                          [](const auto& input) -> render::Target {
                              if constexpr (requires { input.node; }) return render::NodeTarget{input.node};
                              return render::TimeTarget{};
                          },
                      },
                      choice.input);
}

namespace {

// The first values of StepKind match those of EventKind.
static_assert(static_cast<int>(StepKind::Election) == static_cast<int>(history::EventKind::Election));
static_assert(static_cast<int>(StepKind::Fault) == static_cast<int>(history::EventKind::Fault));

std::optional<ManualMode> manual_mode(const CommandState& state) {
    return manual_mode_of(state.session, state.world, state.view_state);
}

Outcome trigger_if_any(const ManualMode& manual, std::size_t index, const ViewState& view_state) {
    if (manual.choices.empty()) return unavailable("keys.why_nothing_next");
    return {trigger_event(manual, index, view_state)};
}

// When the list shows every message, each event is a stop.
Action step_action(const CommandState& state, bool forward) {
    if (!state.view_state.minor_events)
        return StepToStop{forward, state.view_state.expanded, next_change_of_message(state)};
    if (forward) return StepToNextEvent{};
    return StepToPreviousEvent{};
}

// One step answers what the receiver of the open message does, unless the message is so late that the step could skip a
// whole election, or an action comes first.
bool steps_to_landing(const CommandState& state) {
    if (state.message == nullptr || state.world.network.find(state.message->in_flight.id) == nullptr) return false;
    if (state.world.config.time_mode == sim::TimeMode::Manual) return state.session.waits_for_user();
    if (state.session.next_input_time() <= state.message->landed_at) return false;
    const sim::Time max_wait = std::max(sim::election_timeouts(state.world).min, state.world.config.timing.latency.max);
    return state.message->landed_at - state.session.now() <= max_wait;
}

// Returns whether the next press opens the message that continues the exchange. It does not pass an action on the way.
bool steps_to_next_message(const CommandState& state) {
    if (!exchange_goes_on(state) || state.session.now() < state.message->ended_at) return false;
    const history::MessageJourney::Next& next = *state.message->next;
    return next.id < state.world.network.next_id() || next.sent < state.session.next_input_time();
}

Outcome step_forward(const CommandState& state) {
    const Session& session = state.session;
    const auto manual = manual_mode(state);
    if (manual && session.waits_for_user()) return trigger_if_any(*manual, 0, state.view_state);
    const bool has_more = session.has_later_inputs() || sim::next_due(state.world) != sim::kNever;
    if (!has_more) return unavailable("keys.why_quiet");
    return {{step_action(state, /*forward=*/true)}};
}

template <class Target>
Action go_to_event(Target target, bool forward) {
    return forward ? Action(SeekForward{target}) : Action(SeekBackward{target});
}

} // namespace

Outcome play_or_pause(const CommandState& state) {
    const auto manual = manual_mode(state);
    if (!manual || manual->replays) return {{PlayOrPause{}}};
    return trigger_if_any(*manual, manual->selected, state.view_state);
}

Outcome next_event(const CommandState& state) {
    if (steps_to_landing(state) || steps_to_next_message(state)) return {main_card_button(state).actions};
    Outcome outcome = step_forward(state);
    // The card would stay behind, and contradict the captions that follow.
    if (state.message != nullptr && !exchange_goes_on(state)) {
        outcome.actions.insert(outcome.actions.begin(), OpenMessage{});
        outcome.why_not.reset();
    }
    return outcome;
}

Outcome previous_event(const CommandState& state) {
    if (state.session.is_at(sim::kStartOfRun)) return unavailable("keys.why_start");
    return {{step_action(state, /*forward=*/false)}};
}

Outcome step_to(StepKind kind, const CommandState& state, bool forward) {
    if (!forward && state.session.is_at(sim::kStartOfRun)) return unavailable("keys.why_start");
    if (kind != StepKind::Message) {
        return {{RememberStepKind{kind}, go_to_event(static_cast<history::EventKind>(kind), forward)}};
    }
    const auto node = state.view_state.selected_node();
    if (!node) return unavailable("sought.select_first");
    return {{RememberStepKind{kind}, go_to_event(MessageTo{*node}, forward)}};
}

Outcome go_to_start(const CommandState& state) {
    if (!state.policy().controls_time) return {{GoToStep{0}}};
    return state.session.is_at(sim::kStartOfRun) ? unavailable("keys.why_start") : Outcome{{GoToStart{}}};
}

Outcome go_to_end(const CommandState& state) {
    if (!state.policy().controls_time) return {{GoToStep{state.lesson->lesson().steps.size() - 1}}};
    Outcome outcome{{GoToEnd{}}}; // GoToEnd also pauses a run that is playing at its end
    if (state.session.is_at(state.session.end())) outcome.why_not = unavailable("keys.why_end").why_not;
    return outcome;
}

Outcome select_next(const CommandState& state, int offset) {
    const auto manual = manual_mode(state);
    if (!manual) return unavailable("keys.why_timed");
    if (manual->choices.empty()) return {{SelectNext{}}};
    const auto count = static_cast<int>(manual->choices.size());
    const int row = (static_cast<int>(manual->selected) + offset + count) % count;
    return {{SelectNext{manual->choices[static_cast<std::size_t>(row)].input}}};
}

Outcome drop_selected(const CommandState& state) {
    if (const auto manual = manual_mode(state)) {
        Actions dropped = drop(*manual, state.view_state);
        return dropped.empty() ? unavailable("keys.why_no_message") : Outcome{std::move(dropped)};
    }
    // On another branch, this id may belong to a different message.
    const bool on_this_branch = state.view_state.selected && state.view_state.selected_in != Picture::ComparisonStage;
    const auto* message = on_this_branch ? std::get_if<sim::MessageTarget>(&*state.view_state.selected) : nullptr;
    if (message == nullptr) return unavailable("keys.why_no_message");
    const sim::Input dropped = sim::Drop{message->message};
    return sim::has_effect(state.world, dropped) ? Outcome{{ApplyInputs{dropped}}} : unavailable("keys.why_no_message");
}

} // namespace app
