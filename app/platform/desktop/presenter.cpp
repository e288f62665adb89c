#include "app/platform/desktop/presenter.h"

#include <algorithm>
#include <vector>

#include <GLFW/glfw3.h>

#include "app/platform/desktop/os/desktop.h"

namespace app {
namespace {

void copy_to_back_buffer(const render::PixelRect& rect) {
    glBlitFramebuffer(rect.left, rect.bottom, rect.right, rect.top, rect.left, rect.bottom, rect.right, rect.top,
                      GL_COLOR_BUFFER_BIT, GL_NEAREST);
}

} // namespace

Presenter::Presenter(GLFWwindow* window, Redraw redraw)
    : window_(window),
      renderer_(redraw),
      can_show_parts_(glfwExtensionSupported("GLX_MESA_copy_sub_buffer") == GLFW_TRUE) {}

// Returns false if there is no framebuffer of this size, as for a minimised window on Windows.
bool Presenter::prepare_framebuffer(int width, int height) {
    if (!framebuffer_ || framebuffer_->width() != width || framebuffer_->height() != height) {
        framebuffer_.emplace(width, height, Framebuffer::Layout::LikeWindow);
        renderer_.invalidate();
        refresh_window();
    }
    return framebuffer_->is_complete();
}

void Presenter::present(ImDrawData& frame, render::Color background, const FrameReader& read_frame) {
    int width = 0;
    int height = 0;
    glfwGetFramebufferSize(window_, &width, &height);
    glViewport(0, 0, width, height); // some drivers learn the window's size from this call
    if (renderer_.redraw() == Redraw::Changes && prepare_framebuffer(width, height)) {
        const Framebuffer::ScopedBinding binding(*framebuffer_);
        const std::vector<render::PixelRect> changes = renderer_.draw(frame, background);
        if (read_frame) read_frame(width, height);
        glBindFramebuffer(GL_DRAW_FRAMEBUFFER, 0);
        copy_to_window(changes);
        return;
    }
    renderer_.invalidate();
    renderer_.draw(frame, background);
    if (read_frame) read_frame(width, height);
    glfwSwapBuffers(window_);
}

// The back buffer is undefined after a swap, so whatever is shown is copied to it first.
void Presenter::copy_to_window(std::span<const render::PixelRect> changes) {
    if (whole_copies_left_ > 0 || (!can_show_parts_ && !changes.empty())) {
        whole_copies_left_ = std::max(0, whole_copies_left_ - 1);
        copy_to_back_buffer({.right = framebuffer_->width(), .top = framebuffer_->height()});
        glfwSwapBuffers(window_);
        return;
    }
    // A compositor or a remote desktop then need not process the rest of the window. The parts appear one after
    // another, so adjacent rows are merged; otherwise a moving shape could tear.
    for (const render::PixelRect& band : render::merge_into_bands(changes)) {
        copy_to_back_buffer(band);
        os::show_part_of_back_buffer(window_, band.left, band.bottom, band.width(), band.height());
    }
}

} // namespace app
