// Measures the CPU cost of a frame with an hour's recording, for several views of the timeline.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <cmath>
#include <ctime>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "bench/hour.h"
#include "bench/memory.h"
#include "bench/verify.h"

namespace {

using bench::kHour;
using sim::kSecond;
using sim::Time;

double percentile(std::vector<double>& times, double fraction) {
    std::ranges::sort(times);
    return times[static_cast<std::size_t>(fraction * static_cast<double>(times.size() - 1))];
}

// `before_frame` receives the number of the next frame.
void measure_frames(benchmark::State& state, bool playing, const std::function<void(bench::HourProgram&)>& set_up,
                    const std::function<void(app::Program&, int)>& before_frame) {
    auto languages = bench::HourProgram::load_languages();
    if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
    const double before = bench::allocated_megabytes();
    bench::HourProgram hour(std::move(*languages), bench::one_hour_scenario(true));
    if (!bench::verify(state, hour.go_to(kHour), "the hour was not played to its end")) return;
    set_up(hour);
    hour.set_playing(playing);
    const Time start_time = hour.session().now();
    std::vector<double> durations;
    for (auto _ : state) {
        before_frame(hour.program(), static_cast<int>(durations.size()));
        const std::clock_t start = std::clock();
        hour.frame();
        durations.push_back(static_cast<double>(std::clock() - start) * 1e3 / CLOCKS_PER_SEC);
    }
    bench::verify(state, hour.has_drawn_since(start_time, playing), "the frames did not show the run");
    state.counters["p50_ms"] = percentile(durations, 0.5);
    state.counters["p99_ms"] = percentile(durations, 0.99);
    state.counters["max_ms"] = durations.back();
    state.counters["MB"] = bench::allocated_megabytes() - before;
}

void show_time_range(app::Program& program, Time from, Time to) {
    program.apply(app::ShowTimeRange{from, to});
}

void do_nothing(app::Program&, int) {}

void hour_all_of_it(benchmark::State& state) {
    measure_frames(
        state, true, [](bench::HourProgram& hour) { show_time_range(hour.program(), 0, kHour + 300 * kSecond); },
        do_nothing);
}

void hour_up_close(benchmark::State& state) {
    measure_frames(
        state, true,
        [](bench::HourProgram& hour) { show_time_range(hour.program(), kHour - kSecond, kHour + kSecond / 10); },
        do_nothing);
}

// Shows ten minutes, panning back a little in each frame.
void hour_panned(benchmark::State& state) {
    measure_frames(
        state, false, [](bench::HourProgram&) {},
        [](app::Program& program, int frame) {
            const Time from = kHour - 600 * kSecond - frame * 2 * kSecond;
            show_time_range(program, from, from + 600 * kSecond);
        });
}

void hour_panned_up_close(benchmark::State& state) {
    measure_frames(
        state, false, [](bench::HourProgram&) {},
        [](app::Program& program, int frame) {
            const Time from = kHour - 6 * kSecond - frame * kSecond / 10;
            show_time_range(program, from, from + 6 * kSecond);
        });
}

// Zooms from a tenth of a second to the whole hour and back.
void hour_zoomed(benchmark::State& state) {
    measure_frames(
        state, false, [](bench::HourProgram&) {},
        [](app::Program& program, int frame) {
            const int step = frame % 100 < 50 ? frame % 50 : 50 - frame % 50;
            const auto span = static_cast<Time>(100'000 * std::pow(1.235, step));
            const Time from = std::max<Time>(0, kHour / 2 - span / 2);
            show_time_range(program, from, from + span);
        });
}

void hour_two_branches(benchmark::State& state) {
    const auto diverge = [](bench::HourProgram& hour) {
        hour.go_to(kHour - 60 * kSecond);
        const auto original_branch = hour.session().branch();
        hour.program().apply(app::ApplyInputs{std::vector<sim::Input>{sim::Kill{0}}});
        hour.go_to(kHour - kSecond);
        hour.program().apply(app::Compare{original_branch});
        for (int i = 0; i < 200; ++i)
            hour.frame();
        show_time_range(hour.program(), 0, kHour);
    };
    measure_frames(state, true, diverge, do_nothing);
}

BENCHMARK(hour_all_of_it)->Iterations(300)->Unit(benchmark::kMillisecond);
BENCHMARK(hour_up_close)->Iterations(300)->Unit(benchmark::kMillisecond);
BENCHMARK(hour_panned)->Iterations(300)->Unit(benchmark::kMillisecond);
BENCHMARK(hour_panned_up_close)->Iterations(300)->Unit(benchmark::kMillisecond);
BENCHMARK(hour_zoomed)->Iterations(300)->Unit(benchmark::kMillisecond);
BENCHMARK(hour_two_branches)->Iterations(300)->Unit(benchmark::kMillisecond);

// Opens a file with the hour's run: parses it, creates a session, and draws one frame.
void hour_opened(benchmark::State& state) {
    const std::string text = file::write_scenario(bench::one_hour_scenario(true));
    for (auto _ : state) {
        auto languages = bench::HourProgram::load_languages();
        if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
        bench::HourProgram hour(std::move(*languages), std::get<file::Scenario>(file::read_scenario(text)));
        hour.frame();
        if (!bench::verify(state, !hour.session().run().inputs(0).empty(), "the run was not opened")) break;
    }
}

BENCHMARK(hour_opened)->Unit(benchmark::kMillisecond);

} // namespace
