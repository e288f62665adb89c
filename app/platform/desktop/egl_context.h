// An OpenGL 3.3 context without a display. It is current as long as the object lives.
#pragma once

namespace app {

class EglContext {
  public:
    EglContext();
    EglContext(const EglContext&) = delete;
    EglContext& operator=(const EglContext&) = delete;
    ~EglContext();

    bool is_current() const { return context_ != nullptr; }

  private:
    // EGL's handles are pointers; void* keeps the EGL headers out of this header.
    void* display_ = nullptr;
    void* context_ = nullptr;
};

} // namespace app
