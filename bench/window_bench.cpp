// Measures whole frames in a real window, from the simulation to the pixels on the screen. Only `paced` limits the
// frame rate. The time of an iteration is that of a frame by the clock, and its CPU time includes the renderer's
// threads.
#include <benchmark/benchmark.h>
#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "app/platform/desktop/window.h"
#include "app/platform/opengl.h"
#include "app/platform/pixels.h"
#include "app/program/program.h"
#include "bench/demo_window.h"
#include "bench/hour.h"
#include "bench/verify.h"

namespace {

constexpr sim::Time kLater = 3 * sim::kSecond; // the first election is over, and the timeline scrolls
constexpr int kFrames = 300;
constexpr int kWarmUpFrames = 60; // the driver compiles its shaders, and the home page prepares its pictures

// The benchmark's argument is the window's height. Returns nullptr on failure.
std::unique_ptr<app::Window> open_window(benchmark::State& state) {
    const auto height = static_cast<int>(state.range(0));
    auto opened = app::Window::open({.width = height * 16 / 9, .height = height, .title = "Raftarium"});
    auto* window = std::get_if<std::unique_ptr<app::Window>>(&opened);
    if (!bench::verify(state, window != nullptr, "no window could be opened")) return nullptr;
    (*window)->set_vsync(false);
    (*window)->start_imgui(app::preferred_redraw());
    return std::move(*window);
}

// `build_frame` calls ImGui::NewFrame, adds the frame's contents and returns its background.
void measure_frames(benchmark::State& state, app::Window& window, const std::function<render::Color()>& build_frame) {
    const auto draw = [&](const app::FrameReader& read_frame) {
        window.wait(0);
        window.begin_frame();
        window.present(build_frame(), read_frame);
        glFinish();
    };
    const auto draw_and_read = [&] {
        render::Image image;
        draw([&](int width, int height) { image = app::read_pixels(width, height); });
        return image;
    };
    for (int frame = 0; frame < kWarmUpFrames; ++frame)
        draw({});
    const render::Image first = draw_and_read();
    double longest = 0;
    for (auto _ : state) {
        const double start = app::Window::seconds();
        draw({});
        longest = std::max(longest, app::Window::seconds() - start);
    }
    // On a real display, a small or scaled screen changes the number of pixels.
    state.SetLabel(std::to_string(first.width) + "x" + std::to_string(first.height));
    bench::verify(state, draw_and_read().pixels != first.pixels, "nothing has moved");
    state.counters["fps"] = benchmark::Counter(kFrames, benchmark::Counter::kIsRate);
    state.counters["max_ms"] = longest * 1e3;
}

// Turns the mouse wheel near the bottom of the window: down for half a second, and then up for a little less.
void scroll() {
    ImGuiIO& io = ImGui::GetIO();
    io.ConfigInputTrickleEventQueue = false;
    io.AddMousePosEvent(io.DisplaySize.x / 2, io.DisplaySize.y * 0.9F);
    io.AddMouseWheelEvent(0, ImGui::GetFrameCount() % 59 < 30 ? -0.05F : 0.05F);
}

struct Activity {
    std::string link = {}; // opens instead of the scenario
    file::Scenario scenario = {};
    sim::Time start = 0;
    bool has_timeline = false;
    bool is_paced = false; // waits between frames, as the program does
    void (*before_frame)(app::Program&) = [](app::Program&) {};
};

void window(benchmark::State& state, const Activity& activity) {
    auto languages = bench::HourProgram::load_languages();
    if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
    const std::unique_ptr<app::Window> opened = open_window(state);
    if (!opened) return;
    app::Program program({.assets = bench::HourProgram::assets(),
                          .languages = std::move(*languages),
                          .folders = {},
                          .settings = {.timeline = activity.has_timeline},
                          .file = {},
                          .scenario = activity.scenario,
                          .offers_last_run = false,
                          .at = activity.start});
    program.apply(app::PlayOrPause{});
    if (!activity.link.empty()) program.apply(app::OpenLink{activity.link});
    double last_frame_time = 0;
    measure_frames(state, *opened, [&] {
        if (activity.is_paced) opened->wait_for_next_frame(last_frame_time);
        last_frame_time = app::Window::seconds();
        activity.before_frame(program);
        program.prepare_frame(opened->fonts(), 1, app::PointingDevice::Mouse);
        ImGui::NewFrame();
        program.frame(1.0 / 60);
        return program.theme().background;
    });
}

void window_demo_scrolling(benchmark::State& state) {
    const std::unique_ptr<app::Window> opened = open_window(state);
    if (!opened) return;
    measure_frames(state, *opened, [] {
        scroll();
        ImGui::NewFrame();
        ImGui::ShowDemoWindow();
        if (ImGui::GetFrameCount() == 1) bench::open_demo_window();
        return render::Color{0, 0, 0};
    });
}

// Goes on to the next step as soon as one has played.
void continue_lesson(app::Program& program) {
    const app::LessonPlayer* lesson = app::play_state(program.workspace()).run->lesson();
    if (lesson != nullptr && lesson->phase() != app::LessonPlayer::Phase::Playing) program.apply(app::ContinueLesson{});
}

// A starts an election at once, and wins it.
file::Scenario cluster() {
    return {.inputs = {{0, sim::FireTimer{0}}}};
}

// Three clients each send ten requests a second.
file::Scenario cluster_under_load() {
    file::Scenario scenario = cluster();
    for (raft::ClientId client = 1; client <= 3; ++client)
        scenario.inputs.push_back({client * 30 * sim::kMillisecond, sim::Load{client, 10, {}, {raft::Op::Add, 1}}});
    return scenario;
}

void at_both_sizes(benchmark::internal::Benchmark* benchmark) {
    benchmark->Arg(720)->Arg(1080)->Iterations(kFrames);
    benchmark->UseRealTime()->MeasureProcessCPUTime()->Unit(benchmark::kMillisecond);
}

BENCHMARK_CAPTURE(window, paced, {.scenario = cluster(), .start = kLater, .is_paced = true})->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, home, {.link = "#place=learn"})->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, lesson, {.link = "#lesson=walkthrough&beat=20", .before_frame = continue_lesson})
    ->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, quiet, {.scenario = cluster(), .start = kLater})->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, election, {.scenario = cluster()})->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, load, {.scenario = cluster_under_load(), .start = kLater})->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, timeline, {.scenario = cluster_under_load(), .start = kLater, .has_timeline = true})
    ->Apply(at_both_sizes);
BENCHMARK_CAPTURE(window, scrolling, {.link = "#topic=core", .before_frame = [](app::Program&) { scroll(); }})
    ->Apply(at_both_sizes);
BENCHMARK(window_demo_scrolling)->Apply(at_both_sizes);

} // namespace
