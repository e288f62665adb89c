// Drives the real program with mouse and keyboard, in a window on a virtual display. An in-process twin gets the same
// input. It provides the positions of controls and the inputs that the program's autosave must contain.
#include <fcntl.h>
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>
#include <nlohmann/json.hpp>

#include <cmath>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <optional>
#include <thread>

#include "app/play/files/autosave.h"
#include "raft/file/scenario/scenario.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/source_folder.h"

namespace {

using app_tests::Interface;
constexpr std::chrono::seconds kTimeout{60}; // enough for a busy machine with software rendering
constexpr int kScreenWidth = 1600;
constexpr int kScreenHeight = 1000;
constexpr int kBytesPerPixel = 4;

// Runs a shell command, and terminates it on destruction.
class Process {
  public:
    explicit Process(const std::string& command) : id_(::fork()) {
        if (id_ != 0) return; // only the child continues
        ::execl("/bin/sh", "sh", "-c", ("exec " + command).c_str(), nullptr);
        ::_exit(127);
    }
    Process(const Process&) = delete;
    Process& operator=(const Process&) = delete;
    ~Process() {
        if (ended()) return;
        ::kill(id_, SIGTERM);
        ::waitpid(id_, &status_, 0);
    }

    bool ended() {
        if (!ended_) ended_ = ::waitpid(id_, &status_, WNOHANG) == id_;
        return ended_;
    }
    bool succeeded() { return ended() && WIFEXITED(status_) && WEXITSTATUS(status_) == 0; }

  private:
    pid_t id_;
    int status_ = 0;
    bool ended_ = false;
};

bool wait_until(const std::function<bool()>& condition) {
    const auto deadline = std::chrono::steady_clock::now() + kTimeout;
    while (!condition()) {
        if (std::chrono::steady_clock::now() > deadline) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return true;
}

// A virtual X display. The server picks a free display number and reports it.
class Display {
  public:
    explicit Display(const std::filesystem::path& folder)
        : number_file_(folder / "display"),
          server_(
              fmt::format("Xvfb -screen 0 1600x1000x24 -noreset -nocursor -fbdir '{}' -displayfd 3 3>'{}' 2>/dev/null",
                          folder.string(), number_file_.string())) {}

    // Waits until the server is ready, and returns a name such as ":7". Returns "" if the server does not start.
    std::string name() {
        wait_until([&] { return app_tests::read_text_file(number_file_).ends_with('\n') || server_.ended(); });
        std::string number = app_tests::read_text_file(number_file_);
        if (!number.empty()) number.pop_back();
        return number.empty() ? number : ":" + number;
    }

    // Returns the screen from top to bottom, as blue, green, red and an unused byte. Xvfb keeps it in an XWD file,
    // which ends with the pixels.
    std::string pixels() const {
        constexpr std::streamoff kSize = std::streamoff{kBytesPerPixel} * kScreenWidth * kScreenHeight;
        std::ifstream screen(number_file_.parent_path() / "Xvfb_screen0", std::ios::binary);
        std::string bytes(kSize, '\0');
        screen.seekg(-kSize, std::ios::end).read(bytes.data(), kSize);
        return bytes;
    }

    render::Color color_at(render::Point at) const {
        const std::size_t pixel = static_cast<std::size_t>(at.y) * kScreenWidth + static_cast<std::size_t>(at.x);
        const std::string bytes = pixels().substr(pixel * kBytesPerPixel, kBytesPerPixel);
        const auto channel = [&](std::size_t index) { return static_cast<std::uint8_t>(bytes[index]); };
        return {channel(2), channel(1), channel(0)};
    }

  private:
    std::filesystem::path number_file_;
    Process server_;
};

// The program and its twin, with one mouse and keyboard for both.
class Driver {
  public:
    explicit Driver(sim::Time at = 600 * kMs)
        : twin_({.scenario = app_tests::quiet_scenario(), .settings = {.reduced_motion = true}, .at = at}) {
        start();
    }

    void run(const std::string& command) {
        if (testing::Test::HasFailure()) return; // do not wait for more timeouts after the first failure
        Process process(environment_ + "timeout 60 " + command + " >&2");
        EXPECT_TRUE(wait_until([&] { return process.ended(); }));
        EXPECT_TRUE(process.succeeded()) << command;
    }

    void run_xdotool(const std::string& commands) { run("xdotool " + commands); }

    nlohmann::json saved_settings() const {
        return nlohmann::json::parse(app_tests::read_text_file(folder_.path() / "raftarium" / "settings.json"));
    }

    void click(render::Point at) {
        at = rounded(at);
        twin_.click_at(at);
        run_xdotool(fmt::format("mousemove {} {} click 1", at.x, at.y));
    }

    void drag(render::Point from, render::Point to, bool with_ctrl = false) {
        from = rounded(from);
        to = rounded(to);
        if (with_ctrl) ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, true);
        twin_.drag(from, to);
        if (with_ctrl) ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, false);
        std::string commands = with_ctrl ? "keydown ctrl " : "";
        commands += fmt::format("mousemove {} {} mousedown 1", from.x, from.y);
        for (int step = 1; step <= 8; ++step) {
            const render::Point at = rounded(from + (to - from) * (static_cast<float>(step) / 8));
            commands += fmt::format(" mousemove {} {} sleep 0.02", at.x, at.y);
        }
        run_xdotool(commands + " mouseup 1" + (with_ctrl ? " keyup ctrl" : ""));
    }

    void key(ImGuiKey key, const std::string& name, ImGuiKeyChord modifiers = 0) {
        twin_.key(key, modifiers);
        run_xdotool("key " + name);
    }

    void type(const std::string& text) {
        twin_.type(text);
        run_xdotool("type " + text);
    }

    Interface& twin() { return twin_; }

    render::Point on_timeline(sim::Time at) {
        const render::Rect times = twin_.rect_of("times").value();
        const app::ViewState& view = twin_.view_state();
        const auto span = static_cast<float>(view.visible_to - view.visible_from);
        return {times.x + times.width * static_cast<float>(at - view.visible_from) / span, times.y + 4};
    }

    // Waits until the real window shows about this colour at the point or just above or below it.
    bool shows(render::Point at, render::Color color) const {
        const auto matches = [&](float offset) {
            const render::Color seen = display_.color_at({at.x, at.y + offset});
            return std::abs(seen.r - color.r) + std::abs(seen.g - color.g) + std::abs(seen.b - color.b) < 60;
        };
        return !testing::Test::HasFailure() && wait_until([&] { return matches(-1) || matches(0) || matches(1); });
    }

    // Returns the window's first picture as the program draws it with complete frames, in the format of
    // Display::pixels.
    std::string complete_first_picture() {
        const std::string picture = (folder_.path() / "complete").string();
        run(fmt::format("{} --picture '{}.png'", command_, picture));
        run(fmt::format("ffmpeg -loglevel error -i '{0}.png' -f rawvideo -pix_fmt bgr0 '{0}.raw'", picture));
        return app_tests::read_text_file(picture + ".raw");
    }

    // Waits until the real window shows this picture or, if `is_expected` is false, another one.
    bool shows_picture(const std::string& picture, bool is_expected = true) const {
        const auto matches = [&] {
            const std::string seen = display_.pixels();
            for (std::size_t i = 0; i < seen.size(); i += kBytesPerPixel) {
                if (std::memcmp(&seen[i], &picture.at(i), 3) != 0) return false;
            }
            return true;
        };
        return !testing::Test::HasFailure() && wait_until([&] { return matches() == is_expected; });
    }

    bool quit() {
        run_xdotool("key ctrl+q");
        return !testing::Test::HasFailure() && wait_until([&] { return program_->ended(); }) && program_->succeeded();
    }

    // Expects the program to have saved `count` inputs, equal to the twin's.
    void expect_inputs(std::size_t count) {
        const std::vector<sim::TimedInput> expected = app_tests::inputs_of(twin_.session());
        ASSERT_EQ(expected.size(), count);
        ASSERT_FALSE(testing::Test::HasFailure());
        std::vector<sim::TimedInput> saved;
        EXPECT_TRUE(wait_until([&] {
            const auto scenario = app::AutosaveFile(folder_.path() / "raftarium" / "last.json").load_last();
            saved = scenario ? file::current_inputs(*scenario) : std::vector<sim::TimedInput>();
            return saved == expected;
        })) << "expected "
            << file::write_compactly({.inputs = expected}) << ", but it kept "
            << file::write_compactly({.inputs = saved});
    }

  private:
    void start() {
        const std::string display = display_.name();
        ASSERT_FALSE(display.empty()) << "no virtual display: is Xvfb installed?";
        const std::string folder = folder_.path().string();
        std::ofstream(folder + "/quiet.json") << file::write_scenario(app_tests::quiet_scenario());
        // With a settings file, the window shows all panels, like the twin's. With less motion, positions do not depend
        // on the frame rate.
        std::filesystem::create_directory(folder + "/raftarium");
        std::ofstream(folder + "/raftarium/settings.json") << R"({"reduced_motion": true})";
        environment_ = fmt::format(
            "env -u WAYLAND_DISPLAY -u DBUS_SESSION_BUS_ADDRESS DISPLAY={} LIBGL_ALWAYS_SOFTWARE=1 "
            "ASAN_OPTIONS=detect_leaks=0 " // graphics drivers keep what they allocate
            "XDG_STATE_HOME='{}' XDG_CONFIG_HOME='{}' ",
            display, folder, folder);
        command_ = fmt::format("'{}' '{}/quiet.json' --at {} --lang en", tests::program_path().string(), folder,
                               twin_.session().now() / kMs);
        program_.emplace(environment_ + command_);
        run_xdotool("search --sync --onlyvisible --name Raftarium windowfocus --sync");
    }

    static render::Point rounded(render::Point at) { return {std::round(at.x), std::round(at.y)}; }

    app_tests::TempFolder folder_;
    Interface twin_;
    Display display_{folder_.path()};
    std::string environment_; // the prefix for each command
    std::string command_;     // starts the program
    std::optional<Process> program_;
};

TEST(RunWindow, responds_to_mouse_and_keyboard) {
    Driver driver;
    Interface& twin = driver.twin();
    driver.click(twin.on_stage(render::NodeTarget{2}));
    driver.key(ImGuiKey_K, "k"); // kills the selected node, C
    driver.expect_inputs(1);

    // Cut the links along a line across the stage, then undo that.
    const render::Rect stage = twin.rect_of("world").value();
    driver.drag({stage.x + stage.width * 0.02F, stage.center().y},
                {stage.right() - stage.width * 0.02F, stage.center().y}, /*with_ctrl=*/true);
    const std::size_t input_count = app_tests::inputs_of(twin.session()).size();
    ASSERT_GT(input_count, 1U);
    driver.expect_inputs(input_count);
    driver.key(ImGuiKey_Z, "ctrl+z", ImGuiMod_Ctrl);
    driver.expect_inputs(1);

    // Go back to a time at which node C is still up. A request there starts a new branch, with itself as the only
    // input.
    driver.drag(driver.on_timeline(600 * kMs), driver.on_timeline(400 * kMs));
    ASSERT_LT(twin.session().now(), 600 * kMs);
    driver.click(twin.rect_of("number")->center());
    driver.type("7");
    driver.key(ImGuiKey_Enter, "Return");
    driver.expect_inputs(1);
    EXPECT_EQ(twin.world().clients.size(), 1U);

    driver.key(ImGuiKey_Escape, "Escape");
    driver.run("setxkbmap ch"); // on a Swiss keyboard, + is Shift and 1
    driver.run_xdotool("key ctrl+shift+1");
    EXPECT_TRUE(driver.quit());
    EXPECT_GT(driver.saved_settings().value("text_percent", 100), 100);
}

// With a software renderer, only the changed parts of a frame are copied to the window.
TEST(RunWindow, shows_whole_pictures_after_small_changes_and_after_losing_its_pixels) {
    Driver driver;
    driver.run_xdotool("mousemove 700 20"); // an empty part of the top bar
    const std::string picture = driver.complete_first_picture();
    driver.run_xdotool("search --onlyvisible --name Raftarium windowfocus --sync");
    ASSERT_TRUE(driver.shows_picture(picture));

    const render::Point button = driver.twin().rect_of("play").value().center(); // hovering changes its colour
    driver.run_xdotool(fmt::format("mousemove {:.0f} {:.0f}", button.x, button.y));
    ASSERT_TRUE(driver.shows_picture(picture, /*is_expected=*/false));
    driver.run_xdotool("mousemove 700 20");
    ASSERT_TRUE(driver.shows_picture(picture));

    // The X server keeps nothing of what lies outside the screen.
    driver.run_xdotool("search --onlyvisible --name Raftarium windowmove --sync 800 500 windowmove --sync 0 0");
    EXPECT_TRUE(driver.shows_picture(picture));
}

// Two of the gestures move the time, so that the run does not depend on the speed of the machine.
TEST(RunWindow, six_gestures_lose_the_write_of_a_minority) {
    Driver driver(300 * kMs);
    Interface& twin = driver.twin();
    const app::FrameMemory& memory = twin.memory();
    const raft::NodeId old_leader = sim::current_leader(twin.world()).value();
    const auto node = [&](int offset) {
        return twin.on_stage(render::NodeTarget{static_cast<raft::NodeId>((old_leader + offset) % 5)});
    };
    const auto last_command = [&] {
        const raft::Log& log = twin.world().servers[old_leader].node.log;
        return log.last_index() == 0 ? raft::Command{} : log.at(log.last_index()).command;
    };

    // The line separates the leader and its neighbour from the other three.
    const render::Point left = (node(0) + node(4)) * 0.5F;
    const render::Point right = (node(1) + node(2)) * 0.5F;
    driver.drag(left + (left - right) * 0.15F, right);
    driver.expect_inputs(1);
    // Write 5 to the old leader and, once the majority has had time to elect its own, 6 to the majority.
    driver.drag(memory.value.rect.center(), node(0));
    driver.expect_inputs(2);
    driver.click(driver.on_timeline(750 * kMs));
    EXPECT_EQ(last_command(), (raft::Command{raft::Op::Set, 5}));
    driver.drag(memory.value.rect.center(), node(3));
    driver.expect_inputs(3);
    EXPECT_TRUE(memory.stage.struck.empty());
    driver.click(memory.stage.heal_button.center() + memory.stage_corner);
    driver.expect_inputs(4);
    driver.click(driver.on_timeline(840 * kMs));

    // After the partition has healed, the old leader's entry is replaced and shown struck through.
    EXPECT_EQ(last_command(), (raft::Command{raft::Op::Set, 6}));
    ASSERT_FALSE(memory.stage.struck.empty());
    for (const render::Rect& entry : memory.stage.struck)
        EXPECT_TRUE(driver.shows(entry.center() + memory.stage_corner, render::light_theme().trouble));
}

} // namespace
