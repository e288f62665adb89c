// Checks for performance cliffs: the cost per item at three sizes a factor of ten apart. If the cost is linear,
// items_per_second stays about the same from line to line, except when the data outgrows the CPU caches.
#include <benchmark/benchmark.h>
#include <utility>

#include "bench/cluster.h"
#include "bench/verify.h"
#include "raft/core/log.h"
#include "raft/file/scenario/scenario.h"
#include "raft/history/run.h"

namespace {

using sim::kMillisecond;
using sim::kSecond;

raft::Entry entry_of(raft::Term term, std::int64_t number) {
    return {.term = term, .command = {raft::Op::Set, number}, .client = 1, .request = 1};
}

raft::Log log_of(std::int64_t entries) {
    raft::Log log;
    for (std::int64_t i = 0; i < entries; ++i)
        log.append(entry_of(1, i));
    return log;
}

// A follower's log diverges from the others near its end.
void conflict_in_a_log(benchmark::State& state) {
    const raft::Log log = log_of(state.range(0));
    raft::Term term = 1;
    bool found = true;
    for (auto _ : state) {
        raft::Log other = log;
        other.remove_from(log.last_index() - 10);
        other.append(entry_of(++term, 0));
        found = found && raft::first_difference(log, other) == log.last_index() - 10;
    }
    bench::verify(state, found, "the conflict was not found");
    state.SetItemsProcessed(state.iterations());
}

// Returns a world in manual mode with this many messages in flight, produced by repeated elections of A.
sim::World manual_world_with_messages(std::int64_t messages) {
    sim::Config config;
    config.time_mode = sim::TimeMode::Manual;
    sim::World world = sim::make_world(config);
    while (static_cast<std::int64_t>(world.network.in_flight_count()) < messages)
        sim::apply(world, sim::FireTimer{0});
    return world;
}

void cut_with_messages_in_flight(benchmark::State& state) {
    const sim::World world = manual_world_with_messages(state.range(0));
    for (auto _ : state) {
        state.PauseTiming();
        sim::World copy = world;
        state.ResumeTiming();
        sim::apply(copy, sim::Isolate{0});
        if (!bench::verify(state, copy.network.in_flight_count() == 0, "messages survived the cut")) break;
    }
    state.SetItemsProcessed(state.iterations() * state.range(0));
}

void manual_deliveries(benchmark::State& state) {
    const sim::World world = manual_world_with_messages(state.range(0));
    for (auto _ : state) {
        state.PauseTiming();
        sim::World copy = world;
        const sim::MessageId last = copy.network.next_id();
        state.ResumeTiming();
        for (sim::MessageId id = 1; id < last; ++id)
            sim::apply(copy, sim::Deliver{id});
        if (!bench::verify(state, copy.events - world.events >= last - 1, "not every message was delivered")) break;
    }
    state.SetItemsProcessed(state.iterations() * state.range(0));
}

// Latencies of up to a minute keep the given number of messages in flight, and each new one is due somewhere among
// them.
void messages_out_of_order(benchmark::State& state) {
    sim::Network network;
    std::uint32_t draw_count = 0;
    sim::Time now = 0;
    const auto send = [&] {
        const sim::Draw draw(1, sim::DrawPurpose::Latency, sim::DrawSubject::link(0, 1), now, ++draw_count);
        network.send({}, now, now + draw.between(1, 60 * kSecond), false, false);
    };
    for (std::int64_t i = 0; i < state.range(0); ++i)
        send();
    for (auto _ : state) {
        now = network.next_due();
        network.take_next();
        send();
    }
    bench::verify(state, now > 0 && std::cmp_equal(network.in_flight_count(), state.range(0)), "messages were lost");
    state.SetItemsProcessed(state.iterations());
}

// The given number of clients send requests, are redirected and retry. There is no leader, since all nodes but one are
// stopped.
void events_among_many_clients(benchmark::State& state) {
    sim::World world = sim::make_world(sim::Config{});
    for (const sim::NodeId node : {1, 2, 3, 4})
        sim::apply(world, sim::Kill{node});
    for (std::int64_t client = 1; client <= state.range(0); ++client) {
        sim::apply(world, sim::Request{static_cast<raft::ClientId>(client), {}, {raft::Op::Add, 1}});
        if (client % 100 == 0) sim::advance(world, world.now + kMillisecond);
    }
    const sim::World start = world;
    std::int64_t events = 0;
    for (auto _ : state) {
        if (world.retries.next_due() == sim::kNever) { // all clients have given up
            state.PauseTiming();
            world = start;
            state.ResumeTiming();
        }
        const std::uint64_t before = world.events;
        sim::advance(world, sim::next_due(world));
        events += static_cast<std::int64_t>(world.events - before);
    }
    bench::verify(state, events >= state.iterations(), "time passed without events");
    state.SetItemsProcessed(events);
}

// A client sends the given number of requests per second for a minute, and the run is recorded.
void a_minute_of_load(benchmark::State& state) {
    sim::Config config;
    config.options.replicate = raft::Replicate::AtOnce;
    config.timing.latency = {0, kMillisecond};
    const auto rate = static_cast<std::uint16_t>(state.range(0));
    const std::vector<sim::TimedInput> inputs{{kSecond, sim::Load{1, rate, {}, {raft::Op::Add, 1}}}};
    std::int64_t committed = 0; // fewer than requested if the cluster is slower than the load
    for (auto _ : state) {
        history::Run run(config, inputs);
        const sim::World& end = run.at(61 * kSecond);
        if (!bench::verify(state, end.now == 61 * kSecond && end.committed.index > 0, "the minute was not played"))
            break;
        committed += static_cast<std::int64_t>(end.committed.index);
    }
    state.SetItemsProcessed(committed);
}

// Returns a chain of branches, each forking from the previous one. Every undo followed by a new action adds such a
// branch.
file::Scenario scenario_with_branch_chain(std::int64_t count) {
    file::Scenario scenario{.name = {}, .config = {}, .inputs = {}, .until = {}, .branches = {}, .checkpoints = {}};
    for (std::int64_t i = 0; i < count; ++i) {
        const sim::Time at = i * kMillisecond;
        scenario.branches.push_back({{}, static_cast<std::size_t>(i), at, {{at, sim::Isolate{0}}}});
    }
    scenario.current_branch = scenario.branches.size();
    return scenario;
}

void read_branch_chain(benchmark::State& state) {
    const std::string text = file::write_scenario(scenario_with_branch_chain(state.range(0)));
    for (auto _ : state) {
        const std::size_t inputs = file::current_inputs(std::get<file::Scenario>(file::read_scenario(text))).size();
        if (!bench::verify(state, std::cmp_equal(inputs, state.range(0)), "inputs are missing")) break;
    }
    state.SetItemsProcessed(state.iterations() * state.range(0));
}

// Builds the tree and simulates up to its last branch.
void simulate_branch_chain(benchmark::State& state) {
    const file::Scenario scenario = scenario_with_branch_chain(state.range(0));
    for (auto _ : state) {
        history::Run run(scenario.config);
        for (const file::ScenarioBranch& branch : scenario.branches)
            run.fork({*branch.parent, branch.at}, branch.inputs);
        const sim::Time end = scenario.branches.back().at;
        if (!bench::verify(state, run.at({scenario.current_branch, end}).now == end, "the last branch was not reached"))
            break;
    }
    state.SetItemsProcessed(state.iterations() * state.range(0));
}

// The queries that the window makes in each frame.
void query_branch_chain(benchmark::State& state) {
    const file::Scenario scenario = scenario_with_branch_chain(state.range(0));
    history::Run run(scenario.config);
    for (const file::ScenarioBranch& branch : scenario.branches)
        run.fork({*branch.parent, branch.at}, branch.inputs);
    const sim::Time at = scenario.branches.back().at;
    for (auto _ : state) {
        benchmark::DoNotOptimize(run.inputs(scenario.current_branch).size());
        benchmark::DoNotOptimize(run.inputs_after({scenario.current_branch, at / 2}));
        run.at({scenario.current_branch, at});
        benchmark::DoNotOptimize(run.history(scenario.current_branch).first_event_at(at - 50 * kMillisecond));
    }
    bench::verify(state, run.known_until(scenario.current_branch) >= at, "the last branch was not reached");
    state.SetItemsProcessed(state.iterations());
}

void entries_of_a_long_run(benchmark::State& state) {
    bench::Cluster cluster(raft::Replicate::AtOnce, bench::Observer::None);
    cluster.commit(state.range(0));
    for (auto _ : state)
        cluster.commit(1);
    bench::verify(state, cluster.ok(), "not every entry was committed");
    state.SetItemsProcessed(state.iterations());
}

BENCHMARK(conflict_in_a_log)->RangeMultiplier(10)->Range(1'000, 100'000);
BENCHMARK(cut_with_messages_in_flight)->RangeMultiplier(10)->Range(1'000, 100'000);
BENCHMARK(manual_deliveries)->RangeMultiplier(10)->Range(1'000, 100'000);
BENCHMARK(messages_out_of_order)->RangeMultiplier(10)->Range(1'000, 100'000);
BENCHMARK(events_among_many_clients)->Arg(10)->Arg(100)->Arg(999);
BENCHMARK(a_minute_of_load)->Arg(10)->Arg(100)->Arg(1000);
BENCHMARK(entries_of_a_long_run)->RangeMultiplier(10)->Range(1'000, 100'000);
BENCHMARK(read_branch_chain)->RangeMultiplier(10)->Range(100, 10'000);
BENCHMARK(simulate_branch_chain)->RangeMultiplier(10)->Range(100, 10'000);
BENCHMARK(query_branch_chain)->RangeMultiplier(10)->Range(100, 10'000);

} // namespace
