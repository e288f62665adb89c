// An offscreen framebuffer. Unlike a window's back buffer, it keeps its pixels from one frame to the next.
#pragma once

#include "app/platform/opengl.h"

namespace app {

// The OpenGL context must be current in every call.
class Framebuffer {
  public:
    // The order of the pixels in memory. It affects the speed of copying them, and may change how colours are rounded.
    enum class Layout { Default, LikeWindow };

    Framebuffer(int width, int height, Layout layout = Layout::Default);
    Framebuffer(const Framebuffer&) = delete;
    Framebuffer& operator=(const Framebuffer&) = delete;
    ~Framebuffer();

    // Returns false if OpenGL could not create it.
    bool is_complete() const { return is_complete_; }
    GLuint id() const { return id_; }
    int width() const { return width_; }
    int height() const { return height_; }

    // Binds a framebuffer for its lifetime, then restores the previous one.
    class ScopedBinding {
      public:
        explicit ScopedBinding(const Framebuffer& framebuffer);
        ScopedBinding(const ScopedBinding&) = delete;
        ScopedBinding& operator=(const ScopedBinding&) = delete;
        ~ScopedBinding();

      private:
        GLint previous_ = 0;
    };

  private:
    GLuint id_ = 0;
    GLuint color_ = 0; // a texture
    GLuint depth_ = 0; // a renderbuffer
    int width_;
    int height_;
    bool is_complete_ = false;
};

} // namespace app
