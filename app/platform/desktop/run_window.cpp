#include "app/platform/desktop/run_window.h"

#include <imgui.h>

#include <algorithm>
#include <optional>
#include <string>

#include "app/platform/desktop/desktop_film_writer.h"
#include "app/platform/desktop/offscreen.h"
#include "app/platform/desktop/os/desktop.h"
#include "app/platform/desktop/os/idle_inhibitor.h"
#include "app/platform/desktop/os/native_file_dialog.h"
#include "app/platform/desktop/window.h"
#include "app/platform/pixels.h"
#include "app/play/ui/run_screen.h"
#include "app/program/program.h"
#include "app/system/exit_code.h"
#include "app/system/file_system.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

// Frames to draw after the last event or change, because Dear ImGui needs several until its layout is stable.
constexpr int kFramesToSettle = 6;
constexpr double kFrameTime = 1.0 / 60;
// Seconds after which a frame is painted even if more input is waiting.
constexpr double kMaxUnpaintedTime = 0.05;
// The longest sleep, in seconds. Even if nothing moves, the program wakes up occasionally in case it missed an event.
constexpr double kMaxSleep = 60;
constexpr double kTextCursorBlink = 0.2;
constexpr double kDesktopPollInterval = 0.05; // seconds between two checks for an answer from the desktop

int report_error(const std::string& message) {
    os::report_fatal_error("raftarium: " + message);
    return kExitBadInput;
}

void do_window_actions(Program& program, Window& window) {
    for (const WindowAction& action : program.take_window_actions()) {
        std::visit(raft::Overloaded{
                       [&](ToggleFullScreen) { window.toggle_full_screen(); }, [&](Quit) { window.request_close(); },
                       [&](const OpenUrl& open) {
                           if (os::open_address(open.url)) return;
                           program.apply(ShowNotice{
                               {.is_error = true, .key = "error.no_opener", .values = {{"what", open.url}}}});
                       }},
                   action);
    }
}

// Handles all waiting input before it paints, because painting may be slow.
void draw(Program& program, Window& window, double seconds, const FrameReader& read_frame = {}) {
    const double deadline = Window::seconds() + kMaxUnpaintedTime;
    while (true) {
        window.begin_frame();
        program.prepare_frame(window.fonts(), window.content_scale(), PointingDevice::Mouse);
        ImGui::NewFrame();
        program.frame(seconds);
        do_window_actions(program, window);
        if (!program.may_skip_painting() || window.wants_close() || Window::seconds() > deadline) break;
        window.skip_frame();
        seconds = 0;
    }
    window.present(program.theme().background, read_frame);
}

void run(Program& program, Window& window, os::FileDialog& file_dialog) {
    double last_frame_time = Window::seconds();
    int frames_left = kFramesToSettle;
    std::string title;
    os::IdleInhibitor idle_inhibitor;
    while (!window.wants_close()) {
        const bool is_working = program.is_working();
        // Under XWayland, a hidden window gets only one vertical blank a second. The program cannot tell whether it is
        // hidden, but a window with the focus is not.
        window.set_vsync(!is_working || window.has_focus());
        const bool minimized = window.minimized() && !is_working;
        if (minimized) program.flush_storage();
        idle_inhibitor.update(program.settings().presenting && !minimized, window.window_id());
        const bool typing = ImGui::GetIO().WantTextInput;
        // Nothing needs to move while the window is minimised.
        const double seconds_until_change = minimized ? kMaxSleep : std::min(program.seconds_until_change(), kMaxSleep);
        if (seconds_until_change <= 0 || program.has_pending_input()) frames_left = kFramesToSettle;
        const bool sleeps = frames_left <= 0;
        if (sleeps) {
            double timeout = seconds_until_change;
            if (typing) timeout = std::min(timeout, kTextCursorBlink);
            if (file_dialog.waits() || idle_inhibitor.waits()) timeout = std::min(timeout, kDesktopPollInterval);
            window.wait(timeout);
            // The run was paused, so this time does not advance it.
            const double now = Window::seconds();
            if (typing) frames_left = 1;
            if (!minimized && program.idle(now - last_frame_time)) frames_left = kFramesToSettle;
            last_frame_time = now;
        } else {
            window.wait_for_next_frame(last_frame_time);
        }
        if (window.take_had_event()) frames_left = kFramesToSettle;
        if (auto answer = file_dialog.take_answer()) {
            program.apply(std::move(*answer));
            frames_left = kFramesToSettle;
        }
        if (auto dropped = window.take_dropped_files(); !dropped.empty()) {
            program.apply(OpenDropped{std::move(dropped)});
        }
        if (sleeps && frames_left <= 0) continue;

        const double now = Window::seconds();
        draw(program, window, now - last_frame_time);
        last_frame_time = now;
        --frames_left;
        // Saves the window's position now, so that after a crash the lecture reopens on the projector.
        if (frames_left == 0 && program.is_lecturing()) {
            const WindowGeometry placement = window.placement();
            if (placement != program.settings().window) program.apply(placement);
        }
        if (std::string new_title = program.window_title(); new_title != title) {
            title = std::move(new_title);
            window.set_title(title);
        }
    }
}

int save_picture(Program& program, Window& window, const StartupRequest& request) {
    const RunScreen& run = *play_state(program.workspace()).run;
    const Session& session = run.document().session();
    if (run.lesson() != nullptr && !request.at) {
        while (run.lesson()->phase() != LessonPlayer::Phase::Finished)
            program.apply(ContinueLesson{});
    } else {
        if (session.playing()) program.apply(PlayOrPause{});
        program.apply(GoTo{request.at.value_or(0)});
    }
    const auto moving = [&] {
        return session.seek_target() || (!program.is_on_page() && session.is_moving()) || run.is_animating();
    };
    for (int frame = 0; frame < kFramesToSettle || moving(); ++frame) {
        window.wait(0);
        draw(program, window, kFrameTime);
    }
    std::variant<PictureBytes, std::string> png = "nothing was painted";
    draw(program, window, 0, [&png](int width, int height) { png = as_png(read_pixels(width, height)); });
    if (const auto* error = std::get_if<std::string>(&png)) return report_error(*request.picture + ": " + *error);
    const auto problem = write_whole_file(*request.picture, std::get<PictureBytes>(png).bytes);
    return problem ? report_error(*request.picture + ": " + problem->message) : kExitSuccess;
}

} // namespace

int run_window(const StartupRequest& request) {
    auto startup = prepare_startup(request);
    if (const auto* error = std::get_if<std::string>(&startup)) return report_error(*error);
    const WindowGeometry placement = request.picture ? WindowGeometry{} : std::get<Startup>(startup).settings.window;
    auto opened = Window::open({.width = 1600, .height = 1000, .title = "Raftarium", .placement = placement});
    if (const auto* error = std::get_if<std::string>(&opened)) {
        if (!request.picture) os::show_error_on_desktop(*error);
        return report_error(*error);
    }
    Window& window = *std::get<std::unique_ptr<Window>>(opened);

    os::FileDialog file_dialog;
    std::get<Startup>(startup).platform.paint_png = paint_picture;
    std::get<Startup>(startup).platform.film_writer_factory = film_in_window;
    std::get<Startup>(startup).platform.open_desktop_dialog = [&](const FileDialogRequest& dialog_request) {
        return file_dialog.ask(dialog_request, window.window_id());
    };
    Program program(std::get<Startup>(std::move(startup)));
    // A saved picture comes from the back buffer, because some drivers round differently in another framebuffer.
    window.start_imgui(request.picture ? Redraw::All : preferred_redraw());
    if (request.picture) return save_picture(program, window, request);
    run(program, window, file_dialog);
    program.apply(window.placement());
    if (const auto problem = program.close()) return report_error("the run was not saved: " + problem->message);
    return kExitSuccess;
}

} // namespace app
