// Measures the CPU cost of laying out and painting the stage and the timeline for a world.
#include <benchmark/benchmark.h>
#include <imgui.h>
#include <utility>

#include <filesystem>
#include <variant>

#include "app/framework/text/languages.h"
#include "app/framework/ui/style.h"
#include "bench/screen.h"
#include "bench/verify.h"
#include "raft/history/run.h"
#include "render/paint/paint.h"
#include "render/stage/node_layout.h"
#include "render/stage/stage_scene.h"
#include "render/timeline/timeline.h"
#include "render/timeline/timeline_scene.h"

namespace {

using sim::kMillisecond;
using sim::kSecond;
using sim::Time;

constexpr render::Rect kStage{0, 0, 1000, 700};
constexpr render::Rect kTimeline{0, 700, 1000, 200};

// Returns a run with messages in flight, entries in the logs and a request every 30 ms: as busy as a lesson gets.
history::Run busy_cluster(int nodes) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    std::vector<sim::TimedInput> inputs;
    for (Time t = kSecond; t < 20 * kSecond; t += 30 * kMillisecond) {
        const auto client = static_cast<raft::ClientId>(1 + (t / (30 * kMillisecond)) % 2);
        inputs.push_back({t, sim::Request{client, std::nullopt, {raft::Op::Add, 1}}});
    }
    return history::Run(config, std::move(inputs));
}

// Produces successive frames, a simulated millisecond apart.
class FrameSource {
  public:
    FrameSource(int nodes, const render::Catalog& catalog)
        : run_(busy_cluster(nodes)), view_{.theme = &render::light_theme(), .catalog = &catalog} {}

    struct Frame {
        render::Scene stage;
        render::Scene timeline;
        std::size_t shapes() const { return stage.shapes.size() + timeline.shapes.size(); }
    };

    Frame next() {
        now_ += kMillisecond;
        if (now_ > 19 * kSecond) now_ = 5 * kSecond;
        const Time from = now_ - 3 * kSecond;
        const sim::World& world = run_.at(now_);
        const render::Timeline timeline = render::timeline_of(run_.history(0), from, now_ + kSecond);
        return {render::stage_scene(world, view_, kStage),
                render::timeline_scene(timeline, view_, kTimeline, from, now_ + kSecond, now_)};
    }

  private:
    history::Run run_;
    render::View view_;
    Time now_ = 5 * kSecond;
};

void paint(bench::Screen& screen, const FrameSource::Frame& frame) {
    screen.frame([&] {
        ImDrawList& list = *ImGui::GetBackgroundDrawList();
        render::paint(frame.stage, list, screen.fonts());
        render::paint(frame.timeline, list, screen.fonts());
    });
}

void layout_of_a_frame(benchmark::State& state, bool painted) {
    const auto loaded = app::Languages::load(std::filesystem::path(RAFTARIUM_SOURCE_DIR) / "assets");
    const auto* languages = std::get_if<app::Languages>(&loaded);
    if (!bench::verify(state, languages != nullptr, "the catalogs cannot be loaded")) return;
    const render::Catalog* catalog = &languages->get("en").catalog;

    FrameSource frames(static_cast<int>(state.range(0)), *catalog);
    bench::Screen screen({1000, 900});
    std::size_t shapes = 0;
    for (auto _ : state) {
        const FrameSource::Frame frame = frames.next();
        if (painted) paint(screen, frame);
        shapes += frame.shapes();
    }
    bench::verify(state, std::cmp_greater(shapes, state.iterations()), "the frames are empty");
    state.counters["shapes"] = benchmark::Counter(static_cast<double>(shapes), benchmark::Counter::kAvgIterations);
}

BENCHMARK_CAPTURE(layout_of_a_frame, alone, false)->Arg(1)->Arg(5)->Arg(9)->Unit(benchmark::kMicrosecond);
BENCHMARK_CAPTURE(layout_of_a_frame, and_paint, true)->Arg(1)->Arg(5)->Arg(9)->Unit(benchmark::kMicrosecond);

// Measures the search for the node positions.
void node_layout(benchmark::State& state) {
    for (auto _ : state) {
        const render::StageLayout layout = render::layout_nodes(static_cast<int>(state.range(0)), kStage, 16);
        if (!bench::verify(state, layout.body_radius() > 0, "the nodes have no size")) break;
    }
}

BENCHMARK(node_layout)->Arg(1)->Arg(5)->Arg(9)->Unit(benchmark::kMicrosecond);

} // namespace
