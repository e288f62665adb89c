// The desktop window, and the placement at which it opens.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include <imgui.h>

#include "app/framework/settings_actions.h"
#include "app/platform/desktop/composition.h"
#include "app/platform/desktop/presenter.h"
#include "render/paint/paint.h"
#include "render/paint/png.h"
#include "render/scene/scene.h"

struct GLFWwindow;

namespace app {

// The usable area of a screen, in the desktop's units.
struct ScreenArea {
    int x = 0;
    int y = 0;
    int width = 0;
    int height = 0;
};

// Returns the area of the window that lies on this screen, in square units.
long overlap(const WindowGeometry& window, const ScreenArea& screen);

// The saved placement, with its size limited to the screen. Returns nullopt if the title bar would not be visible, for
// example because a screen was removed.
std::optional<WindowGeometry> restored_placement(WindowGeometry saved, std::span<const ScreenArea> screens);

// The thickness of a window's title bar and borders, which lie outside its geometry.
struct WindowFrame {
    int left = 0;
    int top = 0;
    int right = 0;
    int bottom = 0;
};

// Moves the window so that it lies on the screen with its frame. If it must shrink for that, it is also maximised.
WindowGeometry fitted_placement(WindowGeometry window, const WindowFrame& frame, const ScreenArea& screen);

// Centres the window on the screen and shrinks it to fit, unless most of it lies there already.
WindowGeometry placement_on_screen(WindowGeometry window, const ScreenArea& screen);

struct WindowOptions {
    int width = 1280;
    int height = 800;
    std::string title;
    bool visible = true;
    // The placement at the end of the last session; ignored if it is not on any screen now.
    WindowGeometry placement = {};
};

// A desktop window with an OpenGL context and Dear ImGui's backends for GLFW and OpenGL. Knows nothing of Raft.
class Window {
  public:
    // On failure, returns an error message fragment that says what is missing: "no display, …".
    static std::variant<std::unique_ptr<Window>, std::string> open(const WindowOptions& options);

    Window(const Window&) = delete;
    Window& operator=(const Window&) = delete;
    ~Window();

    // Starts Dear ImGui and loads the fonts.
    void start_imgui(Redraw redraw);
    const render::PaintFonts& fonts() const { return fonts_; }

    bool wants_close() const;
    void request_close();

    // Sleeps until an event arrives, for at most `timeout` seconds. With 0, only handles pending events.
    void wait(double timeout);

    // Returns whether there was any input since the last call, or the window needs repainting.
    bool take_had_event();

    // Paths of the files dropped on the window since the last call.
    std::vector<std::string> take_dropped_files();

    // Call begin_frame before ImGui::NewFrame, and present after the frame's contents.
    void begin_frame();
    void present(render::Color background, const FrameReader& read_frame = {});

    // Ends a frame without painting it, because another one follows immediately.
    void skip_frame();

    // Sleeps until the next frame may begin. `last_frame_time` is when the last one began. This limits the frame rate,
    // since a driver may show frames without waiting for the screen (vsync). Events do not end the sleep.
    void wait_for_next_frame(double last_frame_time);
    // Chooses whether present() may wait for the screen. A visible window begins with vsync.
    void set_vsync(bool is_wanted);
    bool minimized() const;
    bool has_focus() const;

    // The screen's DPI scale factor, in the window's units.
    float content_scale() const;
    void toggle_full_screen(); // on the screen that shows most of the window
    // The position and size are those for a window that is neither maximised nor full screen, on its current screen.
    WindowGeometry placement() const;
    void set_title(const std::string& title);

    // See os::window_id.
    std::string window_id() const;

    static double seconds();

  private:
    explicit Window(GLFWwindow* window) : window_(window) {}
    void show(const std::optional<WindowGeometry>& saved);
    void install_callbacks();
    void refresh();
    void end_composition();
    void handle_key(int key, int scancode, int action, int modifiers);

    GLFWwindow* window_;
    render::PaintFonts fonts_;
    std::unique_ptr<Presenter> presenter_; // null until start_imgui
    double min_frame_time_ = 0;            // seconds between the starts of two frames
    bool wants_vsync_ = false;
    bool had_event_ = true;
    Composition composition_;
    std::vector<std::string> dropped_files_;
    std::map<int, ImGuiKey> held_shortcut_keys_; // by scancode, because Ctrl or Shift may be released first
    WindowGeometry normal_placement_;            // recorded when the window opens and when it enters full screen
};

} // namespace app
