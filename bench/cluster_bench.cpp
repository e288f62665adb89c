// Measures the speed of the engine and the simulator: five nodes in memory, 10 ms latency, live timers.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <variant>
#include <vector>

#include "bench/cluster.h"
#include "bench/verify.h"
#include "raft/step_check/step_check.h"

namespace {

using bench::Observer;
using sim::kMillisecond;
using sim::kSecond;

void committed_entries(benchmark::State& state, raft::Replicate replicate, Observer observer) {
    bench::Cluster cluster(replicate, observer);
    for (auto _ : state)
        cluster.commit(1);
    bench::verify(state, cluster.ok(), "not every entry was committed");
    state.SetItemsProcessed(state.iterations());
}

BENCHMARK_CAPTURE(committed_entries, at_once, raft::Replicate::AtOnce, Observer::None);
BENCHMARK_CAPTURE(committed_entries, at_once_observed, raft::Replicate::AtOnce, Observer::Counter);
BENCHMARK_CAPTURE(committed_entries, at_once_monitored, raft::Replicate::AtOnce, Observer::Monitor);
BENCHMARK_CAPTURE(committed_entries, at_once_judged, raft::Replicate::AtOnce, Observer::Checkers);
BENCHMARK_CAPTURE(committed_entries, with_heartbeat, raft::Replicate::Heartbeat, Observer::None);
BENCHMARK_CAPTURE(committed_entries, with_heartbeat_observed, raft::Replicate::Heartbeat, Observer::Counter);

// Nothing but heartbeats, every 50 ms.
void idle_cluster(benchmark::State& state, Observer observer) {
    bench::Cluster cluster(raft::Replicate::Heartbeat, observer);
    constexpr std::int64_t kSeconds = 10;
    for (auto _ : state)
        cluster.idle(kSeconds * kSecond);
    bench::verify(state, cluster.ok(), "not every heartbeat was sent");
    const auto simulated = static_cast<double>(state.iterations() * kSeconds);
    state.counters["simulated_s/s"] = benchmark::Counter(simulated, benchmark::Counter::kIsRate);
}

BENCHMARK_CAPTURE(idle_cluster, unobserved, Observer::None);
BENCHMARK_CAPTURE(idle_cluster, observed, Observer::Counter);
BENCHMARK_CAPTURE(idle_cluster, judged, Observer::Checkers);

// A sample of delivered messages, each with the state of its receiver before the delivery.
struct Steps {
    struct Step {
        raft::Node before;
        raft::Message message;
    };
    std::vector<Step> steps;
    double events = 0; // all events that occurred while the steps were collected

    explicit Steps(std::int64_t commits) {
        sim::World world = bench::world_with_leader(raft::Replicate::AtOnce);
        auto collect = [&](const sim::World& current, const sim::TraceEvent& event) {
            ++events;
            const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
            if (message == nullptr || message->kind != sim::MessageEvent::Kind::Delivered) return;
            const raft::Message& arrived = message->in_flight.message;
            if (arrived.to != raft::kClientSide) steps.push_back({current.servers[arrived.to].node, arrived});
        };
        for (std::int64_t i = 0; i < commits; ++i) {
            sim::apply(world, sim::Request{1, 0, {raft::Op::Add, 1}}, collect);
            sim::advance(world, world.now + 50 * kMillisecond, collect);
        }
    }
};

// Measures the per-node invariant checks, which run after every step when assertions are enabled.
void node_invariants(benchmark::State& state, bool checked) {
    const Steps sample(1000);
    raft::Effects out;
    bool passed = !sample.steps.empty();
    for (auto _ : state) {
        for (const Steps::Step& step : sample.steps) {
            raft::Node node = step.before;
            const raft::Received event{step.message};
            raft::step(node, event, out);
            if (!checked) continue;
            const raft::Node before = step.before;
            passed = passed && step_check::check_node(before, event, node).empty() &&
                     step_check::check_effects(before, event, node, out).empty();
        }
    }
    bench::verify(state, passed, "there is no step, or a step check failed");
    const auto turns = static_cast<double>(state.iterations());
    const auto inverted = benchmark::Counter::kIsRate | benchmark::Counter::kInvert;
    state.counters["per_step"] = benchmark::Counter(turns * static_cast<double>(sample.steps.size()), inverted);
    state.counters["per_event"] = benchmark::Counter(turns * sample.events, inverted);
}

BENCHMARK_CAPTURE(node_invariants, unchecked, false);
BENCHMARK_CAPTURE(node_invariants, checked, true);

void measure_copies(benchmark::State& state, const sim::World& world) {
    for (auto _ : state) {
        sim::World copy = world;
        benchmark::DoNotOptimize(copy);
    }
    bench::verify(state, world.servers[0].node.log.last_index() >= 1000, "the log lacks entries");
    state.counters["in_flight"] = static_cast<double>(world.network.in_flight_count());
    state.counters["entries"] = static_cast<double>(world.servers[0].node.log.last_index());
}

// Copies a world with entries in its logs, as taking a keyframe does.
void copy_world(benchmark::State& state) {
    bench::Cluster cluster(raft::Replicate::AtOnce, Observer::None);
    cluster.commit(1000);
    cluster.idle(30 * kMillisecond);
    measure_copies(state, cluster.world());
}

BENCHMARK(copy_world);

// Like copy_world, while the newest entry is in flight to all followers.
void copy_world_in_traffic(benchmark::State& state) {
    bench::Cluster cluster(raft::Replicate::AtOnce, Observer::None);
    cluster.commit(1000);
    sim::World world = cluster.world();
    sim::apply(world, sim::Request{1, 0, {raft::Op::Add, 1}});
    sim::advance(world, world.now + 15 * kMillisecond);
    measure_copies(state, world);
}

BENCHMARK(copy_world_in_traffic);

} // namespace
