// The cluster on which the engine's speed is measured: five nodes in memory, 10 ms latency, live timers, and a choice
// of observers.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/check/invariants.h"
#include "raft/check/linearizability.h"
#include "raft/history/run.h"
#include "raft/sim/world.h"

namespace bench {

// Checkers means all the observers that a random schedule has.
enum class Observer : std::uint8_t { None, Counter, Monitor, Checkers };

inline sim::Config config_of(raft::Replicate replicate) {
    sim::Config config;
    config.options.replicate = replicate;
    config.timing.latency = {10 * sim::kMillisecond, 10 * sim::kMillisecond};
    return config;
}

inline sim::World world_with_leader(raft::Replicate replicate) {
    sim::World world = sim::make_world(config_of(replicate));
    sim::apply(world, sim::FireTimer{0});
    sim::advance(world, sim::kSecond);
    return world;
}

class Cluster {
  public:
    Cluster(raft::Replicate replicate, Observer observer)
        : world_(world_with_leader(replicate)), checkers_(world_), observer_(observer) {}

    // Commits `count` requests in sequence: the client sends one, the leader replicates it to a majority, and the
    // client gets its reply.
    void commit(std::int64_t count) {
        const raft::Index before = committed();
        for (std::int64_t i = 0; i < count; ++i) {
            sim::apply(world_, sim::Request{1, 0, {raft::Op::Add, 1}}, listener());
            while (world_.clients[0].state == sim::Client::State::Waiting)
                sim::advance(world_, world_.now + 10 * sim::kMillisecond, listener());
        }
        all_committed_ = all_committed_ && committed() - before == static_cast<raft::Index>(count);
    }

    // Nothing but heartbeats.
    void idle(sim::Time time) { sim::advance(world_, world_.now + time, listener()); }

    bool ok() const { return all_committed_ && checkers_.monitor.violations().empty(); }
    const sim::World& world() const { return world_; }

  private:
    raft::Index committed() const { return world_.servers[0].node.commit_index; }

    sim::Listener listener() {
        switch (observer_) {
            case Observer::Counter: return sim::Listener(counter_);
            case Observer::Monitor: return sim::Listener(checkers_.monitor, raft::TraceLevel::Events);
            case Observer::Checkers: return sim::Listener(checkers_, raft::TraceLevel::Events);
            case Observer::None: break;
        }
        return {};
    }

    struct Counter {
        void operator()(const sim::World&, const sim::TraceEvent&) { ++events; }
        std::uint64_t events = 0;
    };
    struct Checkers {
        explicit Checkers(const sim::World& world) : monitor(world) {}
        void operator()(const sim::World& world, const sim::TraceEvent& event) {
            monitor.observe(world, event);
            history.observe(event);
        }
        check::Monitor monitor;
        check::ClientHistory history;
    };

    sim::World world_;
    Checkers checkers_;
    Counter counter_;
    Observer observer_;
    bool all_committed_ = true;
};

// The same cluster with its history recorded. The inputs are scripted in advance, as when a recording is replayed.
class RecordedCluster {
  public:
    // A request takes four times the latency to be answered, and then the next one is sent.
    RecordedCluster(raft::Replicate replicate, std::int64_t requests)
        : run_(config_of(replicate), plan(requests)), now_(sim::kSecond) {
        run_.at(now_);
    }

    void commit(std::int64_t count) {
        now_ += count * kRoundTrip;
        const sim::World& world = run_.at(now_);
        committed_ += static_cast<raft::Index>(count);
        all_committed_ = all_committed_ && world.servers[0].node.commit_index == committed_;
    }

    void idle(sim::Time time) { run_.at(now_ += time); }

    bool ok() const { return all_committed_; }

  private:
    static constexpr sim::Time kRoundTrip = 40 * sim::kMillisecond;

    static std::vector<sim::TimedInput> plan(std::int64_t requests) {
        std::vector<sim::TimedInput> inputs{{0, sim::FireTimer{0}}};
        for (std::int64_t i = 0; i < requests; ++i)
            inputs.push_back({sim::kSecond + i * kRoundTrip, sim::Request{1, 0, {raft::Op::Add, 1}}});
        return inputs;
    }

    history::Run run_;
    sim::Time now_;
    raft::Index committed_ = 0;
    bool all_committed_ = true;
};

} // namespace bench
