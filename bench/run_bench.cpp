// Measures how fast a recording can show any of its times: an hour with five nodes, three clients and a fault every few
// seconds.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <chrono>
#include <vector>

#include "bench/memory.h"
#include "bench/verify.h"
#include "raft/history/run.h"
#include "raft/sim/random.h"

namespace {

using sim::kSecond;
using sim::Time;

constexpr Time kHour = 3600 * kSecond;

// The inputs of a long session: three requests a second, and every 20 s a node is killed and restarted.
std::vector<sim::TimedInput> an_hour_of_inputs() {
    std::vector<sim::TimedInput> inputs;
    sim::Random random(1);
    for (Time t = kSecond; t < kHour; t += kSecond / 3) {
        const auto client = static_cast<raft::ClientId>(random.between(1, 3));
        inputs.push_back({t, sim::Request{client, std::nullopt, {raft::Op::Add, 1}}});
    }
    for (Time t = 10 * kSecond; t < kHour; t += 20 * kSecond) {
        const auto node = static_cast<sim::NodeId>(random.between(0, 4));
        inputs.push_back({t, sim::Kill{node}});
        inputs.push_back({t + 5 * kSecond, sim::Restart{node}});
    }
    return inputs;
}

history::Run one_hour_run() {
    history::Run run(sim::Config{}, an_hour_of_inputs());
    run.at(kHour);
    return run;
}

bool verify_hour(benchmark::State& state, const history::Run& run) {
    return bench::verify(state, run.known_until(0) >= kHour, "the hour was not played to its end");
}

double percentile(const std::vector<double>& sorted, double fraction) {
    return sorted[static_cast<std::size_t>(fraction * static_cast<double>(sorted.size() - 1))];
}

void run_at_random_times(benchmark::State& state) {
    using Clock = std::chrono::steady_clock;
    const double before = bench::allocated_megabytes();
    history::Run run = one_hour_run();
    state.counters["MB"] = bench::allocated_megabytes() - before;
    sim::Random random(2);
    std::vector<double> durations;
    for (auto _ : state) {
        const Time t = random.between(0, kHour);
        const auto start = Clock::now();
        benchmark::DoNotOptimize(&run.at(t));
        durations.push_back(std::chrono::duration<double, std::milli>(Clock::now() - start).count());
    }
    verify_hour(state, run);
    std::ranges::sort(durations);
    state.counters["p50_ms"] = percentile(durations, 0.5);
    state.counters["p99_ms"] = percentile(durations, 0.99);
    state.counters["max_ms"] = durations.back();
    state.counters["entries"] = static_cast<double>(run.at(kHour).servers[0].node.log.last_index());
}

BENCHMARK(run_at_random_times)->Unit(benchmark::kMillisecond)->Iterations(2000);

// The first pass: simulates an hour and records its whole history.
void run_of_an_hour(benchmark::State& state) {
    for (auto _ : state) {
        history::Run run = one_hour_run();
        if (!verify_hour(state, run)) break;
    }
}

BENCHMARK(run_of_an_hour)->Unit(benchmark::kMillisecond);

// As in the window: each frame a little later, at 60 frames a second and full speed.
void run_frame_by_frame(benchmark::State& state) {
    history::Run run = one_hour_run();
    Time t = kHour / 2;
    for (auto _ : state) {
        t += kSecond / 60;
        benchmark::DoNotOptimize(&run.at(t));
        if (t > kHour - kSecond) t = kHour / 2;
    }
    verify_hour(state, run);
}

BENCHMARK(run_frame_by_frame);

// Steps backward one event at a time, as when a user inspects an election.
void run_previous_event(benchmark::State& state) {
    history::Run run = one_hour_run();
    Time t = kHour / 2;
    for (auto _ : state) {
        t = run.history(0).event_before(t);
        benchmark::DoNotOptimize(&run.at(t));
    }
    verify_hour(state, run);
    bench::verify(state, t > 0, "there was no earlier event left");
}

BENCHMARK(run_previous_event)->Unit(benchmark::kMillisecond);

} // namespace
