#include "app/platform/framebuffer.h"

namespace app {

Framebuffer::Framebuffer(int width, int height, [[maybe_unused]] Layout layout) : width_(width), height_(height) {
    glGenFramebuffers(1, &id_);
    const ScopedBinding binding(*this);
    GLint internal_format = GL_RGBA8;
    GLenum format = GL_RGBA;
#ifndef __EMSCRIPTEN__
    // Mesa stores a window with blue first and from top to bottom. A blit between equal layouts only copies rows. Any
    // other blit draws a textured rectangle, which takes llvmpipe 35 times the processor time.
    if (layout == Layout::LikeWindow && GLAD_GL_MESA_framebuffer_flip_y != 0) {
        internal_format = GL_RGBA; // without a size, it takes the order of the channels from `format`
        format = GL_BGRA;
        glFramebufferParameteriMESA(GL_FRAMEBUFFER, GL_FRAMEBUFFER_FLIP_Y_MESA, GL_TRUE);
    }
#endif
    glGenTextures(1, &color_);
    glBindTexture(GL_TEXTURE_2D, color_);
    glTexImage2D(GL_TEXTURE_2D, 0, internal_format, width, height, 0, format, GL_UNSIGNED_BYTE, nullptr);
    glBindTexture(GL_TEXTURE_2D, 0);
    glFramebufferTexture2D(GL_FRAMEBUFFER, GL_COLOR_ATTACHMENT0, GL_TEXTURE_2D, color_, 0);
    // Nothing uses the depth buffer, but it keeps llvmpipe from taking its shortcuts for 2D. Their rounding depends on
    // which triangles are drawn together, so a partial frame would differ slightly from a complete one.
    glGenRenderbuffers(1, &depth_);
    glBindRenderbuffer(GL_RENDERBUFFER, depth_);
    glRenderbufferStorage(GL_RENDERBUFFER, GL_DEPTH_COMPONENT16, width, height);
    glFramebufferRenderbuffer(GL_FRAMEBUFFER, GL_DEPTH_ATTACHMENT, GL_RENDERBUFFER, depth_);
    is_complete_ = glCheckFramebufferStatus(GL_FRAMEBUFFER) == GL_FRAMEBUFFER_COMPLETE;
}

Framebuffer::~Framebuffer() {
    glDeleteFramebuffers(1, &id_);
    glDeleteRenderbuffers(1, &depth_);
    glDeleteTextures(1, &color_);
}

Framebuffer::ScopedBinding::ScopedBinding(const Framebuffer& framebuffer) {
    glGetIntegerv(GL_FRAMEBUFFER_BINDING, &previous_);
    glBindFramebuffer(GL_FRAMEBUFFER, framebuffer.id());
}

Framebuffer::ScopedBinding::~ScopedBinding() {
    glBindFramebuffer(GL_FRAMEBUFFER, static_cast<GLuint>(previous_));
}

} // namespace app
