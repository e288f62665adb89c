// Input in the browser: key codes, and scrolling by touch.
#pragma once

#include <string_view>

#include <imgui.h>

namespace app {

// Translates a KeyboardEvent.code, such as "KeyA" or "ArrowLeft", which names the position of a key and not its
// character. Returns ImGuiKey_None for a key that the program does not use.
ImGuiKey key_of(std::string_view code);

// Returns whether the program handles the wheel, or a vertical swipe, at this point. If not, the embedding page
// scrolls. The sign of `delta_y` gives the direction, positive for down; 0 means either.
bool consumes_scroll(ImVec2 at, float delta_y);

// Scrolls the window at `at` to follow a touch that moved down or right by `delta` pixels. At its end, the parent
// window scrolls on. Returns true if the movement has no other effect, even if nothing scrolls.
bool scroll_by_touch(ImVec2 at, bool is_vertical, float delta);

} // namespace app
