// Translates Dear ImGui's key events into commands.
#pragma once

#include "app/play/commands/command_table.h"

namespace app {

// Returns the actions for the keys that were pressed in this frame.
Actions actions_of_keys(const CommandState& state);

// Returns whether a key of the command was pressed in this frame.
bool is_pressed(Command command);

// Takes ownership of the Tab key, with which Dear ImGui would otherwise move to the next text field. Call in every
// frame, inside a window.
void claim_tab_key(const ViewState& view_state, const Overlays& overlays);

} // namespace app
