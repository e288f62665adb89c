// Everything that a user, a scenario or a lesson can do to a world. A run is its configuration and its inputs.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <variant>

#include "raft/core/types.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"

namespace sim {

using raft::NodeId;
using MessageId = std::uint64_t; // messages are numbered from 1 in the order of sending

// In the place of a node's name: the node that leads when the input takes effect. Where none does, the input does
// nothing.
inline constexpr NodeId kTheLeader = 0xFD;

// Processes.
struct Kill { // a crash: all that is not on disk is gone
    NodeId node;
    friend bool operator==(const Kill&, const Kill&) = default;
};
struct Restart {
    NodeId node;
    friend bool operator==(const Restart&, const Restart&) = default;
};
struct Pause { // a slow process: keeps its state, acts late
    NodeId node;
    friend bool operator==(const Pause&, const Pause&) = default;
};
struct Resume {
    NodeId node;
    friend bool operator==(const Resume&, const Resume&) = default;
};
struct FireTimer { // the node's timer fires now: an election timeout, or a leader's next heartbeat
    NodeId node;
    friend bool operator==(const FireTimer&, const FireTimer&) = default;
};

// Links.
struct Cut {
    NodeId from;
    NodeId to;
    bool both = true;
    friend bool operator==(const Cut&, const Cut&) = default;
};
struct Mend {
    NodeId from;
    NodeId to;
    bool both = true;
    friend bool operator==(const Mend&, const Mend&) = default;
};
struct Partition { // links within a group work, links between groups do not, whatever was before
    std::array<std::uint8_t, raft::kMaxNodes> group{}; // of each node; the numbers only tell groups apart
    friend bool operator==(const Partition&, const Partition&) = default;
};
struct Isolate { // cuts all links of one node
    NodeId node;
    friend bool operator==(const Isolate&, const Isolate&) = default;
};
struct Heal { // mends every link
    friend bool operator==(const Heal&, const Heal&) = default;
};

// What the network does to messages. Without `from` or `to` it is meant for every sender or receiver.
struct Loss {
    int percent; // 0 to 100
    std::optional<NodeId> from;
    std::optional<NodeId> to;
    friend bool operator==(const Loss&, const Loss&) = default;
};
struct Latency { // of messages sent from now on
    Range range;
    std::optional<NodeId> from;
    std::optional<NodeId> to;
    friend bool operator==(const Latency&, const Latency&) = default;
};
struct Duplicate { // of messages between nodes
    int percent;   // 0 to 100
    friend bool operator==(const Duplicate&, const Duplicate&) = default;
};
struct Deliver { // now, without waiting any longer
    MessageId message;
    friend bool operator==(const Deliver&, const Deliver&) = default;
};
struct Drop {
    MessageId message;
    friend bool operator==(const Drop&, const Drop&) = default;
};
struct Delay { // it arrives so much later than it would have; under a hand nothing has a time to arrive at
    MessageId message;
    Time by;
    friend bool operator==(const Delay&, const Delay&) = default;
};
struct Copy { // between nodes: the network sends it once more
    MessageId message;
    friend bool operator==(const Copy&, const Copy&) = default;
};

// A client's request to a node, or to the leader if it names none. A client has one request under way at a time and
// sends the next one when that is answered (§8).
struct Request {
    raft::ClientId client;
    std::optional<NodeId> to;
    raft::Command command;
    friend bool operator==(const Request&, const Request&) = default;
};

struct Retry { // the client waits no longer and asks again; or the next one of its load, where it waits for nothing
    raft::ClientId client;
    friend bool operator==(const Retry&, const Retry&) = default;
};

// The client sends this again and again, so many times a second, until it is told otherwise; see SteadyLoad.
struct Load {
    raft::ClientId client = 0;
    std::uint16_t per_second = 1; // 0: no longer, and the rest says nothing
    std::optional<NodeId> to = {};
    raft::Command command = {};
    friend bool operator==(const Load&, const Load&) = default;
};

struct SetTiming { // for timers armed, messages sent and writes begun from now on
    Timing timing;
    friend bool operator==(const SetTiming&, const SetTiming&) = default;
};

struct EndWrite { // the node's slow disk has written now what it is busy with
    NodeId node;
    friend bool operator==(const EndWrite&, const EndWrite&) = default;
};

struct SetPace { // from now on: time stands still for all that takes time, or goes on where it stood; see standing.h
    Pace pace;
    friend bool operator==(const SetPace&, const SetPace&) = default;
};

struct TakeSnapshot { // the node's snapshot covers all that it has applied now (§7)
    NodeId node;
    friend bool operator==(const TakeSnapshot&, const TakeSnapshot&) = default;
};

struct ChangeMembers { // the leader is asked for these members of the cluster (§6)
    raft::NodeSet members;
    bool one_at_a_time = true; // else all at once, by joint consensus
    friend bool operator==(const ChangeMembers&, const ChangeMembers&) = default;
};

struct HandOver { // the leader gives its office to this member (Ongaro's thesis, 3.10)
    NodeId to;
    friend bool operator==(const HandOver&, const HandOver&) = default;
};

struct SetClock { // from now on the node's timers run at this speed
    NodeId node;
    int percent; // kSlowestClock to kFastestClock; 100: as all others
    friend bool operator==(const SetClock&, const SetClock&) = default;
};

struct SetSnapshotEvery { // from now on a node takes a snapshot when it has applied so many entries since its last one
    std::uint32_t count;  // up to kMostBetweenSnapshots; 0: only when it is told to
    friend bool operator==(const SetSnapshotEvery&, const SetSnapshotEvery&) = default;
};

using Input = std::variant<Kill, Restart, Pause, Resume, FireTimer, Cut, Mend, Partition, Isolate, Heal, Loss, Latency,
                           Duplicate, Deliver, Drop, Request, SetTiming, Retry, Delay, Copy, Load, EndWrite, SetPace,
                           TakeSnapshot, ChangeMembers, HandOver, SetClock, SetSnapshotEvery>;

struct TimedInput {
    Time at = 0;
    Input input;
    // Part of the same user action as the input before it, which then has the same time. One action may consist of
    // several inputs: two selected nodes are killed with one key.
    bool same_action = false;

    friend bool operator==(const TimedInput&, const TimedInput&) = default;
};

inline constexpr raft::ClientId kLargestClient = 999;
inline constexpr std::uint16_t kLargestLoad = 1000; // requests a second
inline constexpr int kSlowestClock = 10;            // percent of the usual speed
inline constexpr int kFastestClock = 1000;
inline constexpr std::uint32_t kMostBetweenSnapshots = 1'000'000; // applied entries

// Of a message that a scenario names; no run sends so many.
inline constexpr MessageId kLargestMessage = 1'000'000'000'000;

} // namespace sim
