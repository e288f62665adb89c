#include "app/platform/desktop/window.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_glfw.h>

#include "app/framework/ui/style.h"
#include "app/platform/desktop/keyboard_layout.h"
#include "app/platform/desktop/os/desktop.h"
#include "app/platform/opengl.h"

namespace app {
namespace {

constexpr int kTitleBarHeight = 32; // height of the title bar, by which the user moves a window
constexpr int kMinVisibleWidth = 120;
constexpr int kMinWidth = 640;
constexpr int kMinHeight = 400;
constexpr int kDefaultRefreshRate = 60;
// The program's own frame rate limit is slightly above the screen's refresh rate, so that vsync sets the pace if the
// driver supports it.
constexpr double kFrameTimeFactor = 0.9;

// The name of the desktop entry in packaging/, by which a Wayland desktop finds the icon. The hint is
// GLFW_WAYLAND_APP_ID of GLFW 3.4, given as a number because the program may be built against an older GLFW and run
// with a newer one. Older versions ignore the hint.
constexpr const char* kAppId = "org.raftarium.Raftarium";
constexpr int kWaylandAppIdHint = 0x00026001;

// Prefers X11, even on a Wayland desktop: on Wayland, GLFW gets no text from input methods such as those for Chinese.
bool start_glfw() {
    // GLFW_PLATFORM, GLFW_PLATFORM_X11 and GLFW_ANY_PLATFORM of GLFW 3.4, as numbers because older headers lack them.
    constexpr int kPlatformHint = 0x00050003;
    constexpr int kX11 = 0x00060004;
    constexpr int kAnyPlatform = 0x00060000;
    glfwInitHint(kPlatformHint, kX11);
    if (glfwInit() == GLFW_TRUE) return true;
    glfwInitHint(kPlatformHint, kAnyPlatform);
    return glfwInit() == GLFW_TRUE;
}

// The requested size, limited to that of the screen.
std::pair<int, int> size_on_screen(const WindowOptions& options) {
    GLFWmonitor* monitor = glfwGetPrimaryMonitor();
    if (monitor == nullptr) return {options.width, options.height};
    int width = 0;
    int height = 0;
    glfwGetMonitorWorkarea(monitor, nullptr, nullptr, &width, &height);
    if (width <= 0 || height <= 0) return {options.width, options.height};
    return {std::min(options.width, width), std::min(options.height, height)};
}

ScreenArea area_of(GLFWmonitor* monitor) {
    ScreenArea area;
    glfwGetMonitorWorkarea(monitor, &area.x, &area.y, &area.width, &area.height);
    return area;
}

std::span<GLFWmonitor* const> monitors() {
    int count = 0;
    GLFWmonitor** const all = glfwGetMonitors(&count);
    return {all, static_cast<std::size_t>(std::max(0, count))};
}

// The screen that shows most of the window; nullptr if there is no screen.
GLFWmonitor* monitor_of(const WindowGeometry& window) {
    const auto all = monitors();
    const auto found =
        std::ranges::max_element(all, {}, [&](GLFWmonitor* monitor) { return overlap(window, area_of(monitor)); });
    return found == all.end() ? nullptr : *found;
}

WindowGeometry geometry_of(GLFWwindow* window) {
    WindowGeometry geometry;
    glfwGetWindowPos(window, &geometry.x, &geometry.y);
    glfwGetWindowSize(window, &geometry.width, &geometry.height);
    return geometry;
}

// Also leaves full screen. Moves and resizes in one step, because between two steps most of the window could lie on a
// screen with another scale, and Windows would then resize it.
void set_geometry(GLFWwindow* window, const WindowGeometry& geometry) {
    glfwSetWindowMonitor(window, nullptr, geometry.x, geometry.y, geometry.width, geometry.height, GLFW_DONT_CARE);
}

void enter_full_screen(GLFWwindow* window, GLFWmonitor* monitor) {
    const GLFWvidmode* mode = monitor == nullptr ? nullptr : glfwGetVideoMode(monitor);
    if (mode == nullptr) return;
    glfwSetWindowMonitor(window, monitor, 0, 0, mode->width, mode->height, mode->refreshRate);
    os::allow_windows_above(window);
}

// The refresh period of the fastest screen, in seconds.
double refresh_period() {
    int rate = 0;
    for (GLFWmonitor* const monitor : monitors()) {
        if (const GLFWvidmode* mode = glfwGetVideoMode(monitor)) rate = std::max(rate, mode->refreshRate);
    }
    return 1.0 / (rate > 0 ? rate : kDefaultRefreshRate);
}

std::optional<WindowGeometry> visible_placement(const WindowGeometry& saved) {
    std::vector<ScreenArea> screens;
    for (GLFWmonitor* const monitor : monitors())
        screens.push_back(area_of(monitor));
    return restored_placement(saved, screens);
}

// Returns nullptr if the driver has no OpenGL 3.1.
GLFWwindow* create_hidden_window(const WindowOptions& options) {
    glfwWindowHint(GLFW_SCALE_TO_MONITOR, GLFW_TRUE);
    // By default GLFW minimises a full-screen window that loses the focus: to a dialog, or to a window on another
    // screen.
    glfwWindowHint(GLFW_AUTO_ICONIFY, GLFW_FALSE);
    glfwWindowHintString(kWaylandAppIdHint, kAppId);
    glfwWindowHint(GLFW_VISIBLE, GLFW_FALSE); // show() positions it first
    const auto placement = visible_placement(options.placement);
    const auto [width, height] = placement ? std::pair{placement->width, placement->height} : size_on_screen(options);
    // macOS offers only the core profile. A Raspberry Pi has only version 3.1, which is older than profiles.
    for (const bool is_core : {true, false}) {
        glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
        glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, is_core ? 3 : 1);
        glfwWindowHint(GLFW_OPENGL_PROFILE, is_core ? GLFW_OPENGL_CORE_PROFILE : GLFW_OPENGL_ANY_PROFILE);
        glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, is_core ? GLFW_TRUE : GLFW_FALSE);
        if (GLFWwindow* window = glfwCreateWindow(width, height, options.title.c_str(), nullptr, nullptr))
            return window;
    }
    return nullptr;
}

void follow_text_cursor(ImGuiContext* /*context*/, ImGuiViewport* viewport, ImGuiPlatformImeData* data) {
    const os::TextCursor cursor{static_cast<int>(data->InputPos.x), static_cast<int>(data->InputPos.y),
                                static_cast<int>(data->InputLineHeight)};
    os::place_input_method(static_cast<GLFWwindow*>(viewport->PlatformHandle),
                           data->WantVisible ? std::optional(cursor) : std::nullopt);
}

// Returns 0 unless the key types an ASCII character.
char character_of(int key, int scancode, bool with_shift) {
    if (with_shift) return os::shifted_character(scancode);
    const char* const name = glfwGetKeyName(key, scancode);
    return name != nullptr && std::string_view(name).size() == 1 ? name[0] : '\0';
}

Window& owner(GLFWwindow* window) {
    return *static_cast<Window*>(glfwGetWindowUserPointer(window));
}

} // namespace

long overlap(const WindowGeometry& window, const ScreenArea& screen) {
    const long width = std::min<long>(window.x + window.width, screen.x + screen.width) - std::max(window.x, screen.x);
    const long height =
        std::min<long>(window.y + window.height, screen.y + screen.height) - std::max(window.y, screen.y);
    return width > 0 && height > 0 ? width * height : 0;
}

std::optional<WindowGeometry> restored_placement(WindowGeometry saved, std::span<const ScreenArea> screens) {
    if (saved.width <= 0 || saved.height <= 0 || screens.empty()) return std::nullopt;
    WindowGeometry title_bar = saved;
    title_bar.height = kTitleBarHeight;
    const auto visible_title_bar = [&](const ScreenArea& screen) { return overlap(title_bar, screen); };
    const ScreenArea& screen = *std::ranges::max_element(screens, {}, visible_title_bar);
    if (visible_title_bar(screen) < static_cast<long>(kMinVisibleWidth) * kTitleBarHeight / 2) return std::nullopt;
    saved.width = std::min(saved.width, screen.width);
    saved.height = std::min(saved.height, screen.height);
    return saved;
}

WindowGeometry fitted_placement(WindowGeometry window, const WindowFrame& frame, const ScreenArea& screen) {
    const ScreenArea space{screen.x + frame.left, screen.y + frame.top, screen.width - frame.left - frame.right,
                           screen.height - frame.top - frame.bottom};
    if (space.width <= 0 || space.height <= 0) return window; // the desktop does not report its size
    if (window.width > space.width || window.height > space.height) window.maximized = true;
    window.width = std::min(window.width, space.width);
    window.height = std::min(window.height, space.height);
    window.x = std::clamp(window.x, space.x, space.x + space.width - window.width);
    window.y = std::clamp(window.y, space.y, space.y + space.height - window.height);
    return window;
}

WindowGeometry placement_on_screen(WindowGeometry window, const ScreenArea& screen) {
    const int max_height = screen.height - 2 * kTitleBarHeight; // leaves space for the title bar when centred
    if (screen.width <= 0 || max_height <= 0) return window;    // the desktop does not report its size
    if (2 * overlap(window, screen) > static_cast<long>(window.width) * window.height) return window;
    window.width = std::min(window.width, screen.width);
    window.height = std::min(window.height, max_height);
    window.x = screen.x + (screen.width - window.width) / 2;
    window.y = screen.y + (screen.height - window.height) / 2;
    return window;
}

std::variant<std::unique_ptr<Window>, std::string> Window::open(const WindowOptions& options) {
    if (!start_glfw()) return "no display, expected a graphical session (DISPLAY or WAYLAND_DISPLAY)";
    GLFWwindow* handle = create_hidden_window(options);
    if (handle == nullptr) {
        os::retry_with_software_renderer([&] {
            glfwTerminate(); // Mesa chooses its driver when a display is opened
            if (start_glfw()) handle = create_hidden_window(options);
            return handle != nullptr;
        });
    }
    const std::string no_opengl = std::string("no OpenGL 3.1, expected ") + os::advice().opengl;
    if (handle == nullptr) {
        glfwTerminate();
        return no_opengl;
    }
    std::unique_ptr<Window> window(new Window(handle));
    if (options.visible) window->show(visible_placement(options.placement));
    glfwMakeContextCurrent(handle);
    if (gladLoadGL(glfwGetProcAddress) == 0) return no_opengl;
    if (options.visible) {
        glfwSetWindowSizeLimits(handle, kMinWidth, kMinHeight, GLFW_DONT_CARE, GLFW_DONT_CARE);
        window->set_vsync(true);
        window->min_frame_time_ = kFrameTimeFactor * refresh_period();
    }
    return window;
}

void Window::show(const std::optional<WindowGeometry>& saved) {
    WindowGeometry geometry = saved.value_or(placement());
    // The window takes on its screen's scale here, which changes its frame and its size. The saved size already
    // includes that scale, so it is set again below.
    if (saved) set_geometry(window_, geometry);
    WindowFrame frame;
    glfwGetWindowFrameSize(window_, &frame.left, &frame.top, &frame.right, &frame.bottom);
    GLFWmonitor* const monitor = saved ? monitor_of(geometry) : glfwGetPrimaryMonitor();
    const ScreenArea screen = monitor == nullptr ? ScreenArea{} : area_of(monitor);
    if (!saved) {
        geometry.x = screen.x + (screen.width - geometry.width) / 2;
        geometry.y = screen.y + (screen.height - geometry.height) / 2;
    }
    // The user's own placement stays, unless the bottom of the window could not be brought into view.
    const bool is_taller_than_screen = frame.top + geometry.height > screen.height;
    if (!saved || is_taller_than_screen) geometry = fitted_placement(geometry, frame, screen);
    normal_placement_ = geometry;
    set_geometry(window_, geometry);
    glfwSetWindowPos(window_, geometry.x, geometry.y); // on X11, this keeps the window manager from placing it
    glfwShowWindow(window_);
    if (geometry.maximized) glfwMaximizeWindow(window_);
    if (geometry.full_screen) enter_full_screen(window_, monitor);
}

Window::~Window() {
    if (presenter_) {
        presenter_.reset();
        ImGui_ImplGlfw_Shutdown();
        ImGui::DestroyContext();
    }
    glfwDestroyWindow(window_);
    glfwTerminate();
}

// Must be called before ImGui's backend is started, which forwards events to the callbacks that it finds.
void Window::install_callbacks() {
    glfwSetWindowUserPointer(window_, this);
    glfwSetWindowRefreshCallback(window_, [](GLFWwindow* window) { owner(window).refresh(); });
    glfwSetFramebufferSizeCallback(window_, [](GLFWwindow* window, int, int) { owner(window).refresh(); });
    glfwSetWindowFocusCallback(window_, [](GLFWwindow* window, int) { owner(window).end_composition(); });
    glfwSetCursorPosCallback(window_, [](GLFWwindow* window, double, double) { owner(window).had_event_ = true; });
    glfwSetCursorEnterCallback(window_, [](GLFWwindow* window, int) { owner(window).had_event_ = true; });
    glfwSetMouseButtonCallback(window_, [](GLFWwindow* window, int, int, int) { owner(window).end_composition(); });
    glfwSetScrollCallback(window_, [](GLFWwindow* window, double, double) { owner(window).had_event_ = true; });
    glfwSetCharCallback(window_, [](GLFWwindow* window, unsigned) { owner(window).end_composition(); });
    glfwSetWindowCloseCallback(window_, [](GLFWwindow* window) { owner(window).had_event_ = true; });
    glfwSetDropCallback(window_, [](GLFWwindow* window, int count, const char** paths) {
        owner(window).had_event_ = true;
        owner(window).dropped_files_.insert(owner(window).dropped_files_.end(), paths, paths + count);
    });
}

void Window::refresh() {
    had_event_ = true;
    if (presenter_) presenter_->refresh_window();
}

void Window::end_composition() {
    had_event_ = true;
    composition_.end();
}

void Window::handle_key(int key, int scancode, int action, int modifiers) {
    had_event_ = true;
    ImGuiIO& io = ImGui::GetIO();
    if (!io.WantTextInput) composition_.end();
    if (io.WantTextInput && action != GLFW_RELEASE && composition_.takes_key(key, modifiers, seconds())) return;
    const int ctrl = io.ConfigMacOSXBehaviors ? GLFW_MOD_SUPER : GLFW_MOD_CONTROL;
    if (action == GLFW_PRESS && (modifiers & ~GLFW_MOD_SHIFT) == ctrl) {
        const bool with_shift = (modifiers & GLFW_MOD_SHIFT) != 0;
        if (const ImGuiKey translated = shortcut_key(key, character_of(key, scancode, with_shift), with_shift)) {
            // Shift only chose the character. The backend reports it again with the next key event.
            io.AddKeyEvent(ImGuiMod_Shift, false);
            io.AddKeyEvent(translated, true);
            held_shortcut_keys_[scancode] = translated;
            return;
        }
    }
    if (action == GLFW_RELEASE) {
        if (const auto held = held_shortcut_keys_.extract(scancode)) io.AddKeyEvent(held.mapped(), false);
    }
    ImGui_ImplGlfw_KeyCallback(window_, key, scancode, action, modifiers);
}

void Window::start_imgui(Redraw redraw) {
    install_callbacks();
    ImGui::CreateContext();
    ImGui::GetIO().IniFilename = nullptr;
    fonts_ = load_fonts();
    ImGui_ImplGlfw_InitForOpenGL(window_, true);
    // Replaces the backend's callback, so that keys can be translated before it sees them.
    glfwSetKeyCallback(window_, [](GLFWwindow* window, int key, int scancode, int action, int modifiers) {
        owner(window).handle_key(key, scancode, action, modifiers);
    });
    presenter_ = std::make_unique<Presenter>(window_, redraw);
    ImGui::GetPlatformIO().Platform_SetImeDataFn = follow_text_cursor;
    os::place_input_method(window_, std::nullopt);
}

bool Window::wants_close() const {
    return glfwWindowShouldClose(window_) == GLFW_TRUE;
}

void Window::request_close() {
    glfwSetWindowShouldClose(window_, GLFW_TRUE);
}

void Window::wait(double timeout) {
    if (timeout <= 0) {
        glfwPollEvents();
    } else {
        glfwWaitEventsTimeout(timeout);
    }
}

void Window::wait_for_next_frame(double last_frame_time) {
    glfwPollEvents();
    const double next = last_frame_time + min_frame_time_;
    for (double now = seconds(); now < next; now = seconds())
        glfwWaitEventsTimeout(next - now);
}

bool Window::take_had_event() {
    return std::exchange(had_event_, false);
}

std::vector<std::string> Window::take_dropped_files() {
    return std::exchange(dropped_files_, {});
}

void Window::begin_frame() {
    presenter_->renderer().begin_frame();
    ImGui_ImplGlfw_NewFrame();
}

void Window::present(render::Color background, const FrameReader& read_frame) {
    ImGui::Render();
    presenter_->present(*ImGui::GetDrawData(), background, read_frame);
}

void Window::skip_frame() {
    presenter_->renderer().skip_frame();
}

void Window::set_vsync(bool is_wanted) {
    if (std::exchange(wants_vsync_, is_wanted) == is_wanted) return;
    // On Wayland, showing a frame with vsync waits until the desktop wants another one, which never happens while the
    // window is minimised or hidden. Wayland shows only whole frames, so the program needs no vsync there.
    const bool on_wayland = window_id().empty();
    glfwSwapInterval(is_wanted && !on_wayland ? 1 : 0);
}

bool Window::minimized() const {
    return glfwGetWindowAttrib(window_, GLFW_ICONIFIED) == GLFW_TRUE;
}

bool Window::has_focus() const {
    return glfwGetWindowAttrib(window_, GLFW_FOCUSED) == GLFW_TRUE;
}

float Window::content_scale() const {
    float scale = 1;
    glfwGetWindowContentScale(window_, &scale, nullptr);
    int units = 0;
    int pixels = 0;
    glfwGetWindowSize(window_, &units, nullptr);
    glfwGetFramebufferSize(window_, &pixels, nullptr);
    // If one unit of the window is several pixels, ImGui's backend already scales by that factor.
    if (units > 0 && pixels > 0) scale *= static_cast<float>(units) / static_cast<float>(pixels);
    return std::clamp(scale, 0.5F, 8.0F);
}

WindowGeometry Window::placement() const {
    WindowGeometry current = normal_placement_;
    current.full_screen = glfwGetWindowMonitor(window_) != nullptr;
    current.maximized = !current.full_screen && glfwGetWindowAttrib(window_, GLFW_MAXIMIZED) == GLFW_TRUE;
    if (minimized()) return current;
    const WindowGeometry actual = geometry_of(window_);
    if (!current.full_screen && !current.maximized) return actual;
    // The user may have moved the window to another screen since normal_placement_ was recorded.
    GLFWmonitor* const monitor = monitor_of(actual);
    return monitor == nullptr ? current : placement_on_screen(current, area_of(monitor));
}

void Window::toggle_full_screen() {
    if (glfwGetWindowMonitor(window_) != nullptr) {
        set_geometry(window_, placement());
        if (normal_placement_.maximized) glfwMaximizeWindow(window_);
        return;
    }
    normal_placement_ = placement();
    enter_full_screen(window_, monitor_of(geometry_of(window_)));
}

void Window::set_title(const std::string& title) {
    glfwSetWindowTitle(window_, title.c_str());
}

std::string Window::window_id() const {
    return os::window_id(window_);
}

double Window::seconds() {
    return glfwGetTime();
}

} // namespace app
