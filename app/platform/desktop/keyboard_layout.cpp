#include "app/platform/desktop/keyboard_layout.h"

#include <GLFW/glfw3.h>

namespace app {

ImGuiKey shortcut_key(int glfw_key, char typed, bool with_shift) {
    if (glfw_key > GLFW_KEY_WORLD_2) return ImGuiKey_None;  // function keys and the keypad are alike in all layouts
    if (typed == '=' && !with_shift) return ImGuiKey_Equal; // shortcuts.cpp reads it as "+"
    if (typed == '-') return ImGuiKey_Minus;
    if (typed >= '0' && typed <= '9') return static_cast<ImGuiKey>(ImGuiKey_0 + (typed - '0'));
    // French and Czech keyboards type digits with Shift, but their users also press these shortcuts without it. This
    // comes before "+", which a Czech keyboard has on the key 1.
    const bool is_in_digit_row = glfw_key >= GLFW_KEY_0 && glfw_key <= GLFW_KEY_9;
    if (is_in_digit_row && !with_shift) return static_cast<ImGuiKey>(ImGuiKey_0 + (glfw_key - GLFW_KEY_0));
    if (typed == '+') return ImGuiKey_Equal;
    return ImGuiKey_None;
}

} // namespace app
