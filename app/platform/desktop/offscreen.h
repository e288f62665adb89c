// Renders pictures without a visible window.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <variant>

#include "app/platform/desktop/os/desktop.h"
#include "app/platform/desktop/window.h"
#include "app/system/media_writer.h"
#include "render/scene/scene.h"

namespace app {

// An OpenGL context without a visible window. Uses a hidden window if the system has no headless context. The
// context is current for the object's lifetime.
class OffscreenContext {
  public:
    OffscreenContext();
    bool is_current() const { return headless_ != nullptr || window_ != nullptr; }

  private:
    std::unique_ptr<os::HeadlessContext> headless_;
    std::unique_ptr<Window> window_;
};

// A PngPainter. If no context can be created, returns an error message fragment that says what is missing.
std::variant<PictureBytes, std::string> paint_png(std::span<const render::Scene> scenes, int width, int height,
                                                  render::Color background);

} // namespace app
