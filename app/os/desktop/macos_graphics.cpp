// macOS has OpenGL only with a window, which may be hidden.
#include "app/os/desktop/desktop.h"

namespace app::os {

std::unique_ptr<HeadlessContext> HeadlessContext::create() {
    return nullptr;
}

void allow_windows_above(GLFWwindow* /*window*/) {}

std::string window_id(GLFWwindow* /*window*/) {
    return "cocoa";
}

} // namespace app::os
