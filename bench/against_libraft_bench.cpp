// Compares our engine with Canonical's libraft. The two alternate within one run, so that other load on the machine
// affects both equally. Five nodes in memory, 10 ms latency, live timers; measured in CPU time.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <vector>

#include "bench/cluster.h"
#include "bench/libraft/libraft_cluster.h"
#include "bench/verify.h"

namespace {

using sim::kSecond;

constexpr int kCommits = 20'000;
constexpr long kIdleSeconds = 2'000;
// Expected: 160 per second (20 heartbeats to each of 4 followers, each with a reply).
constexpr long kMinIdleMessagesPerSecond = 150;

// Records the rate of `work` for each turn, in operations per second.
class Throughput {
  public:
    template <class Work>
    void measure(double operations, Work work) {
        const std::clock_t start = std::clock();
        work();
        rates_.push_back(operations * CLOCKS_PER_SEC / static_cast<double>(std::clock() - start));
    }
    const std::vector<double>& rates() const { return rates_; }

  private:
    std::vector<double> rates_;
};

double median(std::vector<double> numbers) {
    const auto middle = numbers.begin() + static_cast<std::ptrdiff_t>(numbers.size() / 2);
    std::ranges::nth_element(numbers, middle);
    return *middle;
}

// Reports the median rates, and the median of the per-turn ratios.
void report(benchmark::State& state, const Throughput& ours, const Throughput& theirs) {
    std::vector<double> ratios;
    for (std::size_t turn = 0; turn < ours.rates().size(); ++turn)
        ratios.push_back(ours.rates()[turn] / theirs.rates()[turn]);
    state.counters["ours_per_s"] = median(ours.rates());
    state.counters["libraft_per_s"] = median(theirs.rates());
    state.counters["ratio"] = median(ratios);
}

template <class Ours>
void compare_commits(benchmark::State& state, Ours& ours) {
    bench::LibraftCluster theirs(10);
    Throughput our_rate;
    Throughput their_rate;
    for (auto _ : state) {
        ours.begin_turn();
        our_rate.measure(kCommits, [&] { ours.commit(kCommits); });
        their_rate.measure(kCommits, [&] { theirs.commit(kCommits); });
    }
    bench::verify(state, ours.ok(), "not every entry was committed");
    bench::verify(state, theirs.applied() >= state.iterations() * kCommits, "libraft did not apply every entry");
    report(state, our_rate, their_rate);
}

template <class Ours>
void compare_idle(benchmark::State& state, Ours& ours) {
    bench::LibraftCluster theirs(10);
    Throughput our_rate;
    Throughput their_rate;
    for (auto _ : state) {
        ours.begin_turn();
        our_rate.measure(kIdleSeconds, [&] { ours.idle(kIdleSeconds * kSecond); });
        their_rate.measure(kIdleSeconds, [&] { theirs.idle(kIdleSeconds * 1000); });
    }
    bench::verify(state, ours.ok(), "not every heartbeat was sent");
    bench::verify(state, theirs.delivered() >= state.iterations() * kIdleSeconds * kMinIdleMessagesPerSecond,
                  "libraft did not send every heartbeat");
    report(state, our_rate, their_rate);
}

void commits_against_libraft(benchmark::State& state, bench::Observer observer) {
    bench::Cluster ours(raft::Replicate::AtOnce, observer);
    compare_commits(state, ours);
}

void commits_recorded(benchmark::State& state) {
    bench::RecordedCluster ours(raft::Replicate::AtOnce, kCommits + 1);
    compare_commits(state, ours);
}

void idle_against_libraft(benchmark::State& state, bench::Observer observer) {
    bench::Cluster ours(raft::Replicate::Heartbeat, observer);
    compare_idle(state, ours);
}

void idle_recorded(benchmark::State& state) {
    bench::RecordedCluster ours(raft::Replicate::Heartbeat, 0);
    compare_idle(state, ours);
}

constexpr int kTurns = 25;

BENCHMARK_CAPTURE(commits_against_libraft, unobserved, bench::Observer::None)->Iterations(kTurns);
BENCHMARK_CAPTURE(commits_against_libraft, observed, bench::Observer::Counter)->Iterations(kTurns);
BENCHMARK(commits_recorded)->Name("commits_against_libraft/recorded")->Iterations(kTurns);
BENCHMARK_CAPTURE(commits_against_libraft, monitored, bench::Observer::Monitor)->Iterations(kTurns);
BENCHMARK_CAPTURE(commits_against_libraft, judged, bench::Observer::Checkers)->Iterations(kTurns);
BENCHMARK_CAPTURE(idle_against_libraft, unobserved, bench::Observer::None)->Iterations(kTurns);
BENCHMARK_CAPTURE(idle_against_libraft, observed, bench::Observer::Counter)->Iterations(kTurns);
BENCHMARK(idle_recorded)->Name("idle_against_libraft/recorded")->Iterations(kTurns);
BENCHMARK_CAPTURE(idle_against_libraft, judged, bench::Observer::Checkers)->Iterations(kTurns);

} // namespace
