#include "app/platform/desktop/offscreen.h"

#include <utility>

#include "app/platform/pixels.h"

namespace app {

OffscreenContext::OffscreenContext() : headless_(os::HeadlessContext::create()) {
    if (headless_) return;
    auto window = Window::open({.width = 64, .height = 64, .title = "Raftarium", .visible = false});
    if (auto* opened = std::get_if<std::unique_ptr<Window>>(&window)) window_ = std::move(*opened);
    if (window_) return;
    os::retry_with_software_renderer([this] {
        headless_ = os::HeadlessContext::create();
        return headless_ != nullptr;
    });
}

std::variant<PictureBytes, std::string> paint_png(std::span<const render::Scene> scenes, int width, int height,
                                                  render::Color background) {
    const OffscreenContext context;
    if (!context.is_current()) {
        return std::string("no OpenGL 3.1, expected ") + os::advice().offscreen_opengl + "; or name a .svg file";
    }
    return paint_picture(scenes, width, height, background);
}

} // namespace app
