// desktop.h for Linux, except for processes. OpenGL without a display comes from EGL.

// Keeps X11 out of the EGL headers: this context needs no display.
#define EGL_NO_X11
#include <EGL/egl.h>
#include <EGL/eglext.h>
#include <fmt/format.h>
#include <glad/gl.h>

#include <GLFW/glfw3.h>

#include <array>
#include <cstdlib>
#include <string_view>

#include "app/platform/desktop/os/desktop.h"
#include "app/platform/desktop/os/linux_library.h"
#include "app/system/os/system.h"

// This comes last, because it defines macros with common names such as None and Status.
#include <X11/XKBlib.h>

// These are missing if GLFW was built for Wayland alone.
// NOLINTBEGIN(readability-identifier-naming): GLFW's own names
extern "C" [[gnu::weak]] Window glfwGetX11Window(GLFWwindow* window);
extern "C" [[gnu::weak]] XID glfwGetGLXWindow(GLFWwindow* window);
extern "C" [[gnu::weak]] Display* glfwGetX11Display();
// NOLINTEND(readability-identifier-naming)

namespace app::os {
namespace {

constexpr const char* kEgl = "libEGL.so.1";
// NOLINTBEGIN(readability-identifier-naming): EGL's own names
RAFTARIUM_LOAD(kEgl, eglBindAPI);
RAFTARIUM_LOAD(kEgl, eglChooseConfig);
RAFTARIUM_LOAD(kEgl, eglCreateContext);
RAFTARIUM_LOAD(kEgl, eglDestroyContext);
RAFTARIUM_LOAD(kEgl, eglGetDisplay);
RAFTARIUM_LOAD(kEgl, eglGetProcAddress);
RAFTARIUM_LOAD(kEgl, eglInitialize);
RAFTARIUM_LOAD(kEgl, eglMakeCurrent);
RAFTARIUM_LOAD(kEgl, eglQueryString);
RAFTARIUM_LOAD(kEgl, eglTerminate);
// NOLINTEND(readability-identifier-naming)

bool has_extension(EGLDisplay display, std::string_view name) {
    const char* all = eglQueryString(display, EGL_EXTENSIONS);
    return all != nullptr && std::string_view(all).find(name) != std::string_view::npos;
}

// Tries Mesa's surfaceless platform, then a graphics card without a screen, then the default display.
EGLDisplay open_display() {
    using GetDisplay = PFNEGLGETPLATFORMDISPLAYEXTPROC;
    const auto get_platform_display = reinterpret_cast<GetDisplay>(eglGetProcAddress("eglGetPlatformDisplayEXT"));
    EGLint major = 0;
    EGLint minor = 0;
    if (get_platform_display != nullptr) {
        for (const EGLenum platform : {EGL_PLATFORM_SURFACELESS_MESA, EGL_PLATFORM_DEVICE_EXT}) {
            if (!has_extension(EGL_NO_DISPLAY, platform == EGL_PLATFORM_SURFACELESS_MESA
                                                   ? "EGL_MESA_platform_surfaceless"
                                                   : "EGL_EXT_platform_device")) {
                continue;
            }
            EGLDisplay display = get_platform_display(platform, EGL_DEFAULT_DISPLAY, nullptr);
            if (display != EGL_NO_DISPLAY && eglInitialize(display, &major, &minor) == EGL_TRUE) return display;
        }
    }
    EGLDisplay display = eglGetDisplay(EGL_DEFAULT_DISPLAY);
    if (display != EGL_NO_DISPLAY && eglInitialize(display, &major, &minor) == EGL_TRUE) return display;
    return EGL_NO_DISPLAY;
}

EGLContext make_context(EGLDisplay display) {
    if (eglBindAPI(EGL_OPENGL_API) != EGL_TRUE) return EGL_NO_CONTEXT;
    constexpr std::array<EGLint, 5> kConfigAttributes{EGL_RENDERABLE_TYPE, EGL_OPENGL_BIT, EGL_SURFACE_TYPE, 0,
                                                      EGL_NONE};
    EGLConfig config = nullptr;
    EGLint count = 0;
    if (eglChooseConfig(display, kConfigAttributes.data(), &config, 1, &count) != EGL_TRUE || count < 1)
        config = nullptr;
    constexpr std::array<EGLint, 5> kContextAttributes{EGL_CONTEXT_MAJOR_VERSION, 3, EGL_CONTEXT_MINOR_VERSION, 1,
                                                       EGL_NONE};
    return eglCreateContext(display, config, EGL_NO_CONTEXT, kContextAttributes.data());
}

class EglContext final : public HeadlessContext {
  public:
    explicit EglContext(EGLDisplay display) : display_(display), context_(make_context(display)) {}
    EglContext(const EglContext&) = delete;
    EglContext& operator=(const EglContext&) = delete;
    ~EglContext() override {
        eglMakeCurrent(display_, EGL_NO_SURFACE, EGL_NO_SURFACE, EGL_NO_CONTEXT);
        if (context_ != EGL_NO_CONTEXT) eglDestroyContext(display_, context_);
        eglTerminate(display_);
    }

    bool make_current() const {
        return context_ != EGL_NO_CONTEXT &&
               eglMakeCurrent(display_, EGL_NO_SURFACE, EGL_NO_SURFACE, context_) == EGL_TRUE &&
               gladLoadGL(reinterpret_cast<GLADloadfunc>(eglGetProcAddress)) != 0;
    }

  private:
    EGLDisplay display_;
    EGLContext context_;
};

// Changes an environment variable for its lifetime. A null value removes the variable.
class ScopedVariable {
  public:
    ScopedVariable(const char* name, const char* value) : name_(name), previous_(environment_variable(name)) {
        set(value);
    }
    ScopedVariable(const ScopedVariable&) = delete;
    ScopedVariable& operator=(const ScopedVariable&) = delete;
    ~ScopedVariable() { set(previous_.empty() ? nullptr : previous_.c_str()); }

  private:
    void set(const char* value) const {
        if (value == nullptr) {
            ::unsetenv(name_);
        } else {
            ::setenv(name_, value, /*overwrite=*/1);
        }
    }

    const char* name_;
    std::string previous_;
};

} // namespace

Advice advice() {
    return {.opengl = "a graphics driver that has it; without one, open the release's .html file in a browser",
            .offscreen_opengl = "EGL with a driver, or a display",
            .ffmpeg = "it for films: install the package ffmpeg"};
}

// The process is not started again, because it may have read its file from a pipe. The variables are restored, so that
// a browser that the program opens does not inherit them.
void retry_with_software_renderer(const std::function<bool()>& create_context) {
    const ScopedVariable software("LIBGL_ALWAYS_SOFTWARE", "1");
    const ScopedVariable vendor("__GLX_VENDOR_LIBRARY_NAME", "mesa");
    // The user may have set these two for the driver that has failed. They must not limit the software renderer.
    const ScopedVariable driver("GALLIUM_DRIVER", nullptr);
    const ScopedVariable version("MESA_GL_VERSION_OVERRIDE", nullptr);
    if (!create_context()) return;
    write_standard_error("raftarium: the graphics driver has no OpenGL 3.1; using Mesa's software renderer\n");
}

std::unique_ptr<HeadlessContext> HeadlessContext::create() {
    EGLDisplay display = eglGetDisplay == nullptr ? EGL_NO_DISPLAY : open_display();
    if (display == EGL_NO_DISPLAY) return nullptr;
    auto context = std::make_unique<EglContext>(display);
    return context->make_current() ? std::move(context) : nullptr;
}

void show_part_of_back_buffer(GLFWwindow* window, int x, int y, int width, int height) {
    using CopySubBuffer = void (*)(Display*, XID drawable, int x, int y, int width, int height);
    const auto copy_sub_buffer = reinterpret_cast<CopySubBuffer>(glfwGetProcAddress("glXCopySubBufferMESA"));
    copy_sub_buffer(glfwGetX11Display(), glfwGetGLXWindow(window), x, y, width, height);
}

void allow_windows_above(GLFWwindow* /*window*/) {}

std::string window_id(GLFWwindow* window) {
    const unsigned long id = glfwGetX11Window == nullptr ? 0 : glfwGetX11Window(window);
    return id == 0 ? std::string() : fmt::format("x11:{:x}", id);
}

char shifted_character(int scancode) {
    Display* const display = glfwGetX11Display == nullptr ? nullptr : glfwGetX11Display();
    if (display == nullptr) return 0;
    constexpr const char* kXlib = "libX11.so.6"; // GLFW has loaded it, since there is a display
    // NOLINTBEGIN(readability-identifier-naming): Xlib's own names
    static RAFTARIUM_LOAD(kXlib, XkbGetState);
    static RAFTARIUM_LOAD(kXlib, XkbKeycodeToKeysym);
    // NOLINTEND(readability-identifier-naming)
    XkbStateRec state{};
    if (XkbGetState(display, XkbUseCoreKbd, &state) != Success) return 0;
    constexpr int kShiftLevel = 1;
    const KeySym symbol = XkbKeycodeToKeysym(display, static_cast<KeyCode>(scancode), state.group, kShiftLevel);
    return symbol <= '~' ? static_cast<char>(symbol) : '\0'; // the keysym of an ASCII character is its code
}

void place_input_method(GLFWwindow* /*window*/, const std::optional<TextCursor>& /*cursor*/) {}

} // namespace app::os
