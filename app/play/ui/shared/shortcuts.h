// Translates Dear ImGui's key events into commands.
#pragma once

#include "app/play/commands/command_table.h"

namespace app {

// Returns the actions for the keys that were pressed in this frame.
Actions actions_of_keys(const CommandState& state);

// Returns whether a key of the command was pressed in this frame.
bool is_pressed(Command command);
// Returns whether any key or mouse button was pressed in this frame.
bool is_anything_pressed();
// Returns whether there was a click or a new key in this frame. Shift does not count, because some keyboards need it
// for ".".
bool ends_blank_screen();

// Takes ownership of the Tab key, with which Dear ImGui would otherwise move to the next text field. Call in every
// frame, inside a window.
void claim_tab_key(const ViewState& view_state, const Overlays& overlays);

// Keeps Dear ImGui from scrolling or moving the focus on PgUp and PgDn. Call in every frame, inside a window.
void claim_remote_keys();

// Call in each frame of a page. ← and → then mean "back" and "next", unless the user has begun to move between its
// controls with Tab, ↑ or ↓.
void claim_arrow_keys(const Overlays& overlays);

} // namespace app
