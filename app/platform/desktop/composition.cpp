#include "app/platform/desktop/composition.h"

#include <GLFW/glfw3.h>

namespace app {

bool Composition::takes_key(int glfw_key, int glfw_modifiers, double seconds) {
    if ((glfw_modifiers & (GLFW_MOD_CONTROL | GLFW_MOD_ALT | GLFW_MOD_SUPER)) != 0) return false;
    if (glfw_key >= GLFW_KEY_SPACE && glfw_key <= GLFW_KEY_WORLD_2) {
        if (length_ == 0) start_time_ = seconds;
        ++length_;
        return false; // such a key means nothing to a text field
    }
    // An input method is another process, so even a character that it only passes on arrives a little after its key.
    constexpr double kMaxCharacterDelay = 0.05;
    const bool is_editing_key = glfw_key >= GLFW_KEY_ESCAPE && glfw_key <= GLFW_KEY_END;
    const bool is_enter = glfw_key == GLFW_KEY_ENTER || glfw_key == GLFW_KEY_KP_ENTER;
    if (length_ == 0 || seconds - start_time_ < kMaxCharacterDelay || !(is_editing_key || is_enter)) return false;
    if (glfw_key == GLFW_KEY_BACKSPACE) --length_;
    if (glfw_key == GLFW_KEY_ESCAPE || is_enter) end();
    return true;
}

} // namespace app
