// The state of a simulated cluster, and the functions that advance and query it.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/effects.h"
#include "raft/core/message.h"
#include "raft/core/node.h"
#include "raft/sim/backlog.h"
#include "raft/sim/client.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/lease.h"
#include "raft/sim/network.h"
#include "raft/sim/random.h"
#include "raft/sim/recent.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"

namespace sim::inline abi {

// --- State ---

// A write to a slow disk. A node's disk performs one write at a time; whatever the node persists in the meantime is
// batched into the next write. The node's outgoing messages wait for that write.
struct DiskWrite {
    // A message that is sent when the write finishes.
    struct HeldMessage {
        std::uint64_t cause = 0; // the number of the event that triggered the sending step
        raft::Message message;

        friend bool operator==(const HeldMessage&, const HeldMessage&) = default;
    };

    raft::NodeId node = 0;
    Time due = kNever;       // when it finishes; kNever: not started yet, or frozen
    Frozen frozen;           // the remaining time in manual mode
    bool written = false;    // it is on disk, but the process is paused and has not noticed
    std::uint64_t cause = 0; // the event that triggered the last step in the batch; once written, the DiskWritten event
    raft::Disk contents;
    std::vector<HeldMessage> held;

    friend bool operator==(const DiskWrite&, const DiskWrite&) = default;
};

// The process of one node, and its disk.
struct Server {
    raft::Node node;
    raft::Disk disk;
    bool up = true;
    bool paused = false;

    // The node's only timer: its kind, when it was armed, and when it is due (kNever in manual mode or while stopped).
    raft::Timer timer = raft::Timer::Election;
    Time timer_armed = 0;
    Time timer_due = kNever;
    Frozen frozen_timer;                    // the remaining time in manual mode
    std::uint64_t timer_cause = 0;          // the number of the event that armed the timer or stopped the process
    DrawCounts<1> timeout_draws;            // for election timeouts
    DrawCounts<raft::kMaxNodes> send_draws; // for messages, by receiver

    Time role_since = 0; // when the role last changed
    Time up_since = 0;   // when the process last started or stopped
    Recent recent;
    int clock_percent = 100;           // the speed of its timers
    std::optional<Range> own_timeout;  // replaces the cluster's election timeout
    std::optional<Time> own_disk_time; // replaces the cluster's duration of a disk write
    Lease lease;

    Backlog backlog; // what arrived while the process was paused

    // Only in an imported trace: it is not known why the server is absent. `up` is false, and `node` is its last state.
    bool silent = false;

    friend bool operator==(const Server&, const Server&) = default;
};

// An index and a term, which identify an entry uniquely (§5.3).
struct EntryId {
    raft::Index index = 0;
    raft::Term term = 0;
    friend bool operator==(const EntryId&, const EntryId&) = default;
};

// Working memory that steps reuse. It is not part of the world's value.
struct Scratch {
    raft::Effects effects;

    Scratch() = default;
    Scratch(const Scratch&) {}
    Scratch& operator=(const Scratch&) { return *this; }
    friend bool operator==(const Scratch&, const Scratch&) { return true; }
};

// The world: a cluster, its network and its clients at one moment of virtual time. It is a regular value type that can
// be copied and compared.
struct World {
    Config config; // holds the current timing and time mode
    Time now = 0;
    std::vector<Server> servers; // one for each node, in order
    Network network;
    std::vector<Client> clients; // sorted by id
    EntryId committed; // the last entry that any node ever knew to be committed; only for reporting, no rule reads it
    RetryQueue retries;
    std::vector<DiskWrite> writes; // pending writes to slow disks; each node's are in order of completion
    std::uint64_t events = 0;      // the number of the newest event, whether or not there was a listener
    RecentLosses losses;
    Scratch scratch;

    int node_count() const { return static_cast<int>(servers.size()); }

    friend bool operator==(const World&, const World&) = default;
};

// --- Running and querying a world ---

// Returns a world at time 0, in which every node has just started from the contents of its disk. It is a follower,
// unless Config::initial_states says otherwise. See disk_check.h and initial_state.h for the constraints.
World make_world(const Config& config);

// Applies an input at world.now. An input without effect is accepted and does nothing, but the input must be valid().
// For `same_action`, see InputApplied.
void apply(World& world, const Input& input, Listener listener = {}, bool same_action = false);

// Advances virtual time to `until`, which must not be in the past, and runs everything that is due by then in order.
void advance(World& world, Time until, Listener listener = {});

// Returns when the next event is due, or kNever.
Time next_due(const World& world);

// Returns whether the input's nodes exist in this world and its numbers are in range.
bool valid(const World& world, const Input& input);

// Returns whether the input would change anything. The UI uses this to mark controls that would not.
bool has_effect(const World& world, const Input& input);

// Returns the message in flight that the selector means now, or nullptr.
const InFlight* find_message(const World& world, const MessageSelector& selector);

// Returns whether the server has a timer. A follower that is not a member has none, as it may not start an election.
bool has_timer(const Server& server);

// Returns the cluster's configuration as its leader sees it. If there is no leader, or a leader of a later term has
// committed an entry, returns the configuration of the running node with the most up-to-date log, or the last committed
// one if that is newer. If a trace reports no members, all of its nodes are members.
raft::Configuration configuration_of(const World& world);

// Returns the leader with the highest term that is up and not paused.
std::optional<NodeId> current_leader(const World& world);

// Returns the node that kTheLeader refers to. A paused leader counts, so that "pause the leader" can be followed by
// "resume the leader".
std::optional<NodeId> leader_even_if_paused(const World& world);

// Returns the messages that a node or client may still handle, whatever has become of their senders: those that a
// paused node has not read, those in flight, and those that wait for a disk. The pointers are valid until the world
// changes.
std::vector<const raft::Message*> pending_messages(const World& world);

const Client* find_client(const World& world, raft::ClientId id);

// Returns clients that would send a request immediately: first idle ones without a load, then new ones. Returns fewer
// than `count` if the client ids run out.
std::vector<raft::ClientId> free_clients(const World& world, std::size_t count);

// Returns the first such client, or 0 if there is none.
raft::ClientId free_client(const World& world);

// Returns a hash of the whole world, for pinned tests. Display-only data (recent.h) derives from the rest of the run
// and is excluded.
std::uint64_t digest(const World& world);

// --- Long pauses ---

// A backlog of this many messages is long. So many messages in flight, such as the replies to them, are a burst.
inline constexpr std::size_t kManyMessages = 4096;

// Shares each long backlog, so that the world is cheap to copy. Its value stays the same. Returns whether any backlog
// is long.
bool share_long_backlogs(World& world);

// Returns the node that the input would resume, if that node's backlog is shared.
std::optional<NodeId> node_of_long_resume(const World& world, const Input& input);

inline bool has_burst(const World& world) {
    return world.network.in_flight_count() >= kManyMessages;
}

// --- Slow disks ---

// Returns the write that the node's disk is performing, or nullptr.
inline const DiskWrite* write_in_progress(const World& world, NodeId node) {
    const auto current = std::ranges::find_if(
        world.writes, [node](const DiskWrite& write) { return write.node == node && !write.written; });
    return current == world.writes.end() ? nullptr : &*current;
}

// Returns the write that starts after the current one, or nullptr.
inline const DiskWrite* queued_write(const World& world, NodeId node) {
    const DiskWrite* current = write_in_progress(world, node);
    const auto next = std::ranges::find_if(world.writes, [&](const DiskWrite& write) {
        return write.node == node && !write.written && &write != current;
    });
    return next == world.writes.end() ? nullptr : &*next;
}

// Returns the number of messages that are waiting for the node's writes.
inline std::size_t count_held_messages(const World& world, NodeId node) {
    std::size_t held = 0;
    for (const DiskWrite& write : world.writes) {
        if (write.node == node) held += write.held.size();
    }
    return held;
}

// --- A node's own timeout, disk and clock ---

// Returns the range from which the node draws its election timeouts, on its own clock.
inline Range election_timeout(const World& world, NodeId node) {
    return world.servers[node].own_timeout.value_or(world.config.timing.election);
}

// Returns the smallest range that contains the election timeouts of all nodes. Its lower end is the "minimum election
// timeout" of §6, on which leases depend.
inline Range election_timeouts(const World& world) {
    Range all = election_timeout(world, 0);
    for (NodeId node = 1; node < world.node_count(); ++node) {
        const Range range = election_timeout(world, node);
        all = {std::min(all.min, range.min), std::max(all.max, range.max)};
    }
    return all;
}

inline bool has_own_disk_times(const World& world) {
    return std::ranges::any_of(world.servers, [](const Server& server) { return server.own_disk_time.has_value(); });
}

// Returns how long a write takes that the node's disk begins now. With 0, writes are immediate.
inline Time disk_time(const World& world, NodeId node) {
    return world.servers[node].own_disk_time.value_or(world.config.timing.disk);
}

// Converts a duration from simulated time to the node's clock.
inline Time to_node_time(const Server& server, Time elapsed) {
    return server.clock_percent == 100 ? elapsed : elapsed * server.clock_percent / 100;
}

// Converts a duration from the node's clock to simulated time.
inline Time from_node_time(const Server& server, Time duration) {
    return server.clock_percent == 100 ? duration : duration * 100 / server.clock_percent;
}

// Returns whether the minimum election timeout has passed since the node's timer was armed, which makes a follower's
// last contact with its leader stale. In manual mode time is frozen, so only firing the node's timer ends the timeout.
inline bool has_election_timeout_elapsed(const World& world, NodeId node) {
    const Server& server = world.servers[node];
    const bool manual = world.config.time_mode == TimeMode::Manual;
    const Time elapsed = manual ? server.frozen_timer.elapsed : world.now - server.timer_armed;
    return to_node_time(server, elapsed) >= election_timeouts(world).min;
}

} // namespace sim::inline abi
