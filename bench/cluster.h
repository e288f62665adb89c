// The cluster on which the engine's speed is measured: five nodes in memory, 10 ms latency, live timers, and a choice
// of observers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/check/invariants.h"
#include "raft/check/linearizability.h"
#include "raft/history/run.h"
#include "raft/sim/world.h"

namespace bench {

// Checkers stands for all the observers that check a random schedule.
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

// Returns a lower bound for the events of an idle cluster. Each heartbeat goes to four followers and causes four events
// for each: the send and delivery of the request and of its reply. The last round may be unfinished.
inline std::uint64_t min_idle_events(sim::Time time) {
    return static_cast<std::uint64_t>(std::max<sim::Time>(time / sim::Timing().heartbeat - 1, 0)) * 4 * 4;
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
        work_done_ = work_done_ && committed() - before == static_cast<raft::Index>(count);
    }

    // Advances time without requests, so that only heartbeats are sent.
    void idle(sim::Time time) {
        const std::uint64_t before = world_.events;
        sim::advance(world_, world_.now + time, listener());
        work_done_ = work_done_ && world_.events - before >= min_idle_events(time);
    }

    void begin_turn() {}
    // Whether every request was committed, every heartbeat was sent, and no property was violated.
    bool ok() const { return work_done_ && checkers_.monitor.violations().empty(); }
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
    bool work_done_ = true;
};

// The same cluster with its history recorded. The inputs are scripted in advance, as when a recording is replayed.
class RecordedCluster {
  public:
    // A request takes four times the latency to be answered, and then the next one is sent.
    RecordedCluster(raft::Replicate replicate, std::int64_t requests_per_turn)
        : config_(config_of(replicate)), inputs_(make_inputs(requests_per_turn)), run_(config_) {}

    // Starts a new run, because a run that has recorded Run::kMaxEvents events does nothing more.
    void begin_turn() {
        run_ = history::Run(config_, inputs_);
        now_ = sim::kSecond;
        committed_ = 0;
        run_.at(now_);
    }

    void commit(std::int64_t count) {
        now_ += count * kRoundTrip;
        const sim::World& world = run_.at(now_);
        committed_ += static_cast<raft::Index>(count);
        work_done_ = work_done_ && world.servers[0].node.commit_index == committed_;
    }

    void idle(sim::Time time) {
        const std::uint64_t before = run_.history(0).event_count();
        run_.at(now_ += time);
        work_done_ = work_done_ && run_.history(0).event_count() - before >= min_idle_events(time);
    }

    bool ok() const { return work_done_; }

  private:
    static constexpr sim::Time kRoundTrip = 40 * sim::kMillisecond;

    static std::vector<sim::TimedInput> make_inputs(std::int64_t requests) {
        std::vector<sim::TimedInput> inputs{{0, sim::FireTimer{0}}};
        for (std::int64_t i = 0; i < requests; ++i)
            inputs.push_back({sim::kSecond + i * kRoundTrip, sim::Request{1, 0, {raft::Op::Add, 1}}});
        return inputs;
    }

    sim::Config config_;
    std::vector<sim::TimedInput> inputs_;
    history::Run run_;
    sim::Time now_ = 0;
    raft::Index committed_ = 0;
    bool work_done_ = true;
};

} // namespace bench
