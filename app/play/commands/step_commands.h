// Commands that play and step through a run, in timed and in manual mode.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "app/framework/action.h"
#include "app/play/commands/command_table.h"
#include "app/play/session/session.h"
#include "app/play/session/view_state.h"
#include "raft/sim/choices.h"

namespace app {

// The state of manual mode, in which time is frozen and the user decides which event happens next.
struct ManualMode {
    std::vector<sim::Choice> choices;
    std::size_t selected = 0; // index into `choices`: the user's selection if it is still possible, otherwise 0
    // True if later events are already recorded and the user has selected no other event. Space then replays them.
    bool replays = false;

    const sim::Choice* selected_choice() const { return choices.empty() ? nullptr : &choices[selected]; }
};

// Returns nullopt outside manual mode and while the run is playing.
std::optional<ManualMode> manual_mode_of(const Session& session, const sim::World& world, const ViewState& view_state);

// Triggers the event at `index`. If the user had selected it, the selection moves to the event below.
Actions trigger_event(const ManualMode& manual, std::size_t index, const ViewState& view_state);

// Drops the selected message. Returns no actions if the selected event is not a message.
Actions drop(const ManualMode& manual, const ViewState& view_state);

// Returns the item on the stage that the choice refers to.
render::Target target_of(const sim::Choice& choice);

// In manual mode, the keys and buttons that play and step trigger the next event instead.
Outcome play_or_pause(const CommandState& state);

// These step from row to row of the event list.
Outcome next_event(const CommandState& state);
Outcome previous_event(const CommandState& state);

// Steps to the next or previous event of a kind. Shift+arrow then repeats that kind.
Outcome step_to(StepKind kind, const CommandState& state, bool forward);

Outcome go_to_start(const CommandState& state);
Outcome go_to_end(const CommandState& state);

// Moves the selection in the list of possible next events down (1) or up (-1), wrapping around.
Outcome select_next(const CommandState& state, int offset);
Outcome drop_selected(const CommandState& state);

} // namespace app
