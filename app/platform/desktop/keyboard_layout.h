// Makes the shortcuts with Ctrl and +, − or a digit follow the keyboard layout. Dear ImGui's backend knows neither a
// key for "+" nor what a key types with Shift.
#pragma once

#include <imgui.h>

namespace app {

// The key that a shortcut with Ctrl expects, or ImGuiKey_None if the backend's own translation applies. `glfw_key`
// names a position on a US keyboard. `typed` is the ASCII character that the key would type without Ctrl, or 0.
ImGuiKey shortcut_key(int glfw_key, char typed, bool with_shift);

} // namespace app
