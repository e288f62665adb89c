// Measures the CPU cost of a frame of the whole program, playing at the end of an hour's recording. It alternates with
// what it is compared to within one run.
#include <benchmark/benchmark.h>
#include <imgui.h>

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <utility>
#include <vector>

#include "bench/demo_window.h"
#include "bench/hour.h"
#include "bench/verify.h"

namespace {

using bench::kHour;

constexpr int kFramesPerTurn = 20;

double median(std::vector<double> numbers) {
    const auto middle = numbers.begin() + static_cast<std::ptrdiff_t>(numbers.size() / 2);
    std::ranges::nth_element(numbers, middle);
    return *middle;
}

template <class Work>
double microseconds_per_frame(Work work) {
    const std::clock_t start = std::clock();
    for (int i = 0; i < kFramesPerTurn; ++i)
        work();
    return static_cast<double>(std::clock() - start) * 1e6 / CLOCKS_PER_SEC / kFramesPerTurn;
}

void frame_beside_demo(benchmark::State& state) {
    auto languages = bench::HourProgram::load_languages();
    if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
    bench::HourProgram ours(std::move(*languages), bench::one_hour_scenario());
    if (!bench::verify(state, ours.go_to(kHour), "the hour was not played to its end")) return;
    ours.set_playing(true);

    bench::Screen theirs({1600, 1000});
    const auto demo_frame = [&] { theirs.frame([] { ImGui::ShowDemoWindow(); }); };
    demo_frame();
    bench::open_demo_window();
    std::vector<double> our_times;
    std::vector<double> demo_times;
    std::vector<double> ratios;
    for (auto _ : state) {
        ours.make_current();
        our_times.push_back(microseconds_per_frame([&] { ours.frame(); }));
        theirs.make_current();
        demo_times.push_back(microseconds_per_frame(demo_frame));
        ratios.push_back(our_times.back() / demo_times.back());
    }
    bench::verify(state, ours.has_drawn_since(kHour, true), "the frames did not show the run");
    state.counters["ours_us"] = median(our_times);
    state.counters["demo_us"] = median(demo_times);
    state.counters["ratio"] = median(ratios);
}

// Two programs play the same frames, one with the Code tab and one with the Events tab. The ratio is that of the sums,
// so that the rare frames in which the tab gets a new step count too.
void frame_with_code(benchmark::State& state) {
    const auto languages = bench::HourProgram::load_languages();
    if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
    bench::HourProgram with_code(*languages, bench::one_hour_scenario());
    bench::HourProgram with_events(*languages, bench::one_hour_scenario());
    constexpr sim::Time kStart = kHour - 100 * sim::kSecond;
    for (const auto& [program, tab] : {std::pair{&with_code, app::Tab::Code}, {&with_events, app::Tab::Events}}) {
        program->make_current();
        if (!bench::verify(state, program->go_to(kStart), "the hour was not played")) return;
        program->program().apply(app::ShowTab{tab});
        program->program().apply(app::SetSpeed{1.0 / static_cast<double>(state.range(0))});
        program->set_playing(true);
    }

    const auto time_of_turn = [](bench::HourProgram& program) {
        program.make_current();
        return microseconds_per_frame([&] { program.frame(); });
    };
    double code_time = 0;
    double events_time = 0;
    for (auto _ : state) {
        code_time += time_of_turn(with_code);
        events_time += time_of_turn(with_events);
    }
    bench::verify(state, with_code.has_drawn_since(kStart, true) && with_events.has_drawn_since(kStart, true),
                  "the frames did not show the run");
    state.counters["code_us"] = benchmark::Counter(code_time, benchmark::Counter::kAvgIterations);
    state.counters["events_us"] = benchmark::Counter(events_time, benchmark::Counter::kAvgIterations);
    state.counters["ratio"] = code_time / events_time;
}

BENCHMARK(frame_beside_demo)->Iterations(50)->Unit(benchmark::kMillisecond);
BENCHMARK(frame_with_code)->ArgName("slowdown")->Arg(20)->Arg(1)->Iterations(200)->Unit(benchmark::kMillisecond);

} // namespace
