// The program in a web page. The page's script owns the canvas, the clock and the input, and calls the functions in
// calls.cpp. This class turns them into frames.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "app/framework/startup_request.h"
#include "app/framework/ui/input_text.h"
#include "app/platform/renderer.h"
#include "app/platform/web/mirror.h"
#include "app/program/program.h"

namespace app {

class Page {
  public:
    // WebGL 2 must be current, and must preserve its drawing buffer if preferred_redraw() is Redraw::Changes. On
    // failure returns one line that says what is wrong with the request.
    static std::variant<std::unique_ptr<Page>, std::string> open(const StartupRequest& request);

    Page(const Page&) = delete;
    Page& operator=(const Page&) = delete;
    ~Page();

    // Draws a frame if anything has changed. `now` is in seconds, `width` and `height` are in pixels, and `scale` is
    // the number of canvas pixels per CSS pixel. Returns the number of seconds until the next call, unless an event
    // arrives first.
    double frame(double now, int width, int height, float scale);

    // Call after every event, so that the next few frames are drawn.
    void wake();
    // Follows a new address. `visit` is the screen's number (Program::visit) from the browser's history, or 0.
    void go(const std::string& link, int visit);

    void set_pointing_device(PointingDevice pointer) { pointing_device_ = pointer; }

    // Call when the browser has restored a lost WebGL context.
    void on_context_restored();
    void reload_fonts(); // also used when the Chinese fonts have arrived

    Program& program() { return program_; }

  private:
    explicit Page(Startup startup);
    // `since_last` is the time since the last frame, in seconds; `run_seconds` is the part of it by which the run
    // advances.
    void draw(double since_last, double run_seconds, int width, int height, float scale);
    void run_program(double run_seconds);
    void do_window_actions();
    void update_page();
    void announce_focus();

    Program program_;
    std::unique_ptr<Renderer> renderer_;
    render::PaintFonts fonts_;
    double last_frame_time_ = 0;
    int frames_left_ = 0;
    int width_ = 0;
    int height_ = 0;
    float scale_ = 1;
    PointingDevice pointing_device_ = PointingDevice::Mouse;
    bool was_idle_ = false;
    bool has_requested_storage_ = false;
    struct ScreenReaderText {
        std::string status;
        std::string notice;
        friend bool operator==(const ScreenReaderText&, const ScreenReaderText&) = default;
    };
    ScreenReaderText screen_reader_text_;
    // The subject of the last focus announcement. Values change all the time, but are announced only once.
    struct Focus {
        std::optional<render::Target> target;
        std::optional<why::Claim> question;
        std::string control;
        std::string group;
        bool typing = false;
        friend bool operator==(const Focus&, const Focus&) = default;
    };
    Focus focus_;
    Mirror mirror_;
    std::vector<NativeField> fields_; // of the last frame
    double last_refresh_time_ = 0;    // of the accessibility tree
    bool awaits_answer_ = false;      // a question was asked in the last frame, and its answer is not computed yet
    struct Location {
        std::string parameters;
        int visit = 0;
        std::uint64_t run_version = 0;
        friend bool operator==(const Location&, const Location&) = default;
    };
    Location location_; // as the script last heard it
};

} // namespace app
