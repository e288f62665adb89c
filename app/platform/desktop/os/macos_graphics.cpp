// macOS has OpenGL only with a window, which may be hidden.
#include "app/platform/desktop/os/desktop.h"

namespace app::os {

Advice advice() {
    return {.opengl = "a Mac that has it; or open the release's .html file in a browser",
            .offscreen_opengl = "a graphical session",
            .ffmpeg = "it for films: run \"brew install ffmpeg\""};
}

void retry_with_software_renderer(const std::function<bool()>& /*create_context*/) {}

std::unique_ptr<HeadlessContext> HeadlessContext::create() {
    return nullptr;
}

void show_part_of_back_buffer(GLFWwindow* /*window*/, int /*x*/, int /*y*/, int /*width*/, int /*height*/) {}

void allow_windows_above(GLFWwindow* /*window*/) {}

std::string window_id(GLFWwindow* /*window*/) {
    return "cocoa";
}

char shifted_character(int /*scancode*/) {
    return 0;
}

void place_input_method(GLFWwindow* /*window*/, const std::optional<TextCursor>& /*cursor*/) {}

} // namespace app::os
