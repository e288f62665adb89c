// The configuration from which a world is created: its options, its timing, and its imported trace, if any. Also the
// warnings about a timing.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "raft/core/node.h"
#include "raft/sim/node_names.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

struct ImportedTrace;

// A handle to an imported trace: a run recorded by another Raft implementation (imported_trace.h). A world that has one
// follows the trace instead of running the engine. Copies share the same trace.
class SharedTrace {
  public:
    SharedTrace() = default; // no trace: the run is simulated
    explicit SharedTrace(std::shared_ptr<const ImportedTrace> trace) : trace_(std::move(trace)) {}

    explicit operator bool() const { return trace_ != nullptr; }
    const ImportedTrace* get() const { return trace_.get(); }
    const ImportedTrace* operator->() const { return trace_.get(); }
    const ImportedTrace& operator*() const { return *trace_; }

    // Two traces are equal if their text is identical.
    friend bool operator==(const SharedTrace& a, const SharedTrace& b);

  private:
    std::shared_ptr<const ImportedTrace> trace_;
};

// A range of times, both ends included.
struct Range {
    Time min = 0;
    Time max = 0;

    friend bool operator==(const Range&, const Range&) = default;
};

// The defaults are those of the paper's examples: election timeouts of 150 to 300 ms (§5.2, §9.3).
struct Timing {
    Range election{150 * kMillisecond, 300 * kMillisecond};
    Time heartbeat = 50 * kMillisecond;
    Range latency{8 * kMillisecond, 15 * kMillisecond};
    Time disk = 0; // the duration of a write; messages that depend on the write wait for it

    // How a leader sends entries; see raft::Options.
    std::uint32_t max_entries = 0;
    raft::BackUp back_up = raft::BackUp::ByOne;

    friend bool operator==(const Timing&, const Timing&) = default;
};

// The upper limit for every duration in Timing: one hour, which keeps random draws within 32 bits.
inline constexpr Time kMaxTiming = 3600 * kSecond;

// Returns whether all ranges are ordered and within bounds: timers of at least 1 ms, non-negative latency and disk
// time, and nothing longer than an hour.
bool valid(const Timing& timing);

enum class TimeMode : std::uint8_t {
    Timed,  // latency and timers elapse
    Manual, // every event waits until an input triggers it; see choices.h
};

// What a node has at time 0 besides its disk.
struct InitialState {
    bool is_leader = false; // of the term on its disk
    raft::Index commit_index = 0;

    friend bool operator==(const InitialState&, const InitialState&) = default;
};

struct Config {
    raft::Options options;
    std::uint64_t seed = 1;
    Timing timing;
    TimeMode time_mode = TimeMode::Timed;

    // The contents of each node's disk at time 0, by node, so that a run can start from a prepared state. If empty, all
    // disks are empty.
    std::vector<raft::Disk> disks;

    // Set if the run is an imported trace. All of the above is then ignored, except for the number of nodes.
    SharedTrace imported;
    // The last servers, this many, are unknown to the clients until a membership change names them. So a server can be
    // added to a run without changing its past.
    std::uint8_t spare_servers = 0;
    NodeNames names = {};
    // By node, and only together with `disks`; see initial_state.h. If empty, all nodes have just started.
    std::vector<InitialState> initial_states = {};

    friend bool operator==(const Config&, const Config&) = default;
};

inline InitialState initial_state(const Config& config, raft::NodeId node) {
    return config.initial_states.empty() ? InitialState() : config.initial_states[node];
}

// Returns the first node that leads this term at time 0, or raft::kNobody.
raft::NodeId initial_leader(const Config& config, raft::Term term);

// Returns whether the run begins with entries whose commands our state machine cannot execute (foreign_command.h).
bool begins_with_foreign_commands(const Config& config);

// Returns the configuration with one more spare server, which has an empty disk. Requires fewer than kMaxNodes.
Config with_spare_server(Config config);

// Returns the number of heartbeat intervals in the minimum election timeout, rounded up.
inline std::uint32_t heartbeats_in_timeout(const Timing& timing) {
    return static_cast<std::uint32_t>((timing.election.min + timing.heartbeat - 1) / timing.heartbeat);
}

// Returns the nodes' options, including those that derive from the current timing.
inline raft::Options effective_options(const Config& config) {
    raft::Options options = config.options;
    options.max_entries = config.timing.max_entries;
    options.back_up = config.timing.back_up;
    options.slow_disk = config.timing.disk > 0;
    if (options.extensions.contains(raft::Rule::CheckQuorum)) {
        options.heartbeats_in_timeout = heartbeats_in_timeout(config.timing);
    }
    return options;
}

// Raft needs broadcast time ≪ election timeout (§5.6). These warnings derive from the numbers of a timing alone, so
// they assume a network without loss and without per-link latencies.
enum class TimingWarningKind : std::uint8_t {
    NobodyIsElected,      // even the fastest reply to RequestVote takes longer than any candidate waits
    VotesMayBeLate,       // the slowest reply takes longer than some candidates wait
    HeartbeatsLate,       // a follower may time out between two heartbeats that both arrive
    OneLossCausesTimeout, // a follower may time out if a single heartbeat is lost
    TimeoutsTooClose,     // timeouts differ by less than a message may take, so elections may collide
};

struct TimingWarning {
    TimingWarningKind kind;
    Time duration = 0; // how long the awaited event takes; TimeoutsTooClose: how long a message may take
    Time timeout = 0;  // how long a node waits for it; TimeoutsTooClose: the spread of the timeouts

    friend bool operator==(const TimingWarning&, const TimingWarning&) = default;
};

// Returns the warnings, most severe first. There are none for a single node, which never waits for another.
std::vector<TimingWarning> timing_warnings(const Timing& timing, int nodes);

} // namespace sim::inline abi
