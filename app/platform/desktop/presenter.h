// Draws frames and brings them to the screen.
#pragma once

#include <functional>
#include <optional>
#include <span>

#include "app/platform/framebuffer.h"
#include "app/platform/renderer.h"

struct GLFWwindow;

namespace app {

// A callback that can read the pixels of a frame after it is drawn and before it is shown. The size is in pixels.
using FrameReader = std::function<void(int width, int height)>;

// With Redraw::Changes, it keeps the picture in a framebuffer of its own, and copies what has changed to the window.
// The window's OpenGL context and an ImGui context must be current in every call.
class Presenter {
  public:
    Presenter(GLFWwindow* window, Redraw redraw);

    Renderer& renderer() { return renderer_; }
    void present(ImDrawData& frame, render::Color background, const FrameReader& read_frame);

    // Call when the window has lost pixels, for example because another window has covered it.
    void refresh_window() { whole_copies_left_ = kWholeCopies; }

  private:
    // A driver may notice a window's new size only after a swap, so one copy is not enough.
    static constexpr int kWholeCopies = 3;

    bool prepare_framebuffer(int width, int height);
    void copy_to_window(std::span<const render::PixelRect> changes);

    GLFWwindow* window_;
    Renderer renderer_;
    std::optional<Framebuffer> framebuffer_;
    bool can_show_parts_;
    int whole_copies_left_ = kWholeCopies; // frames that are shown completely, whatever has changed
};

} // namespace app
