// Which keys were pressed in this frame, and which of them Dear ImGui must leave alone.
#pragma once

#include <imgui.h>

#include <vector>

#include "app/framework/overlays.h"

namespace app {

// Includes the repeats of a key that is held down.
std::vector<ImGuiKey> pressed_keys();

// Returns whether any key or mouse button was pressed in this frame.
bool is_anything_pressed();
// Returns whether there was a click or a new key in this frame. Shift does not count, because some keyboards need it
// for ".".
bool ends_blank_screen();

// Keeps Dear ImGui from scrolling or moving the focus on PgUp and PgDn. Call in every frame, inside a window.
void claim_remote_keys();

// Call in each frame of a page. ← and → then mean "back" and "next", unless the user has begun to move between its
// controls with Tab, ↑ or ↓.
void claim_arrow_keys(const Overlays& overlays);

} // namespace app
