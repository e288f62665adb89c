// Inputs: everything that a user, a scenario or a lesson can do to a world. A run is its configuration and its inputs.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/core/reflection.h"
#include "raft/core/types.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

using raft::NodeId;
using MessageId = std::uint64_t; // messages are numbered from 1 in the order of sending

// A placeholder for the node that is the leader when the input takes effect. Without a leader, the input does nothing.
inline constexpr NodeId kTheLeader = 0xFD;

// What a disk loses while its node is stopped. Raft assumes that this never happens (§2, "stable storage").
enum class StorageFault : std::uint8_t {
    None,
    EmptyDisk,
    LostVote,
    LostEntry, // the last Restart::count entries of the log, but none that the snapshot covers
};

// Stable ids: files and translations use them.
constexpr std::string_view name_of(StorageFault fault) {
    switch (fault) {
        case StorageFault::None: return "none";
        case StorageFault::EmptyDisk: return "empty_disk";
        case StorageFault::LostVote: return "lost_vote";
        case StorageFault::LostEntry: return "lost_entry";
    }
    return {};
}

inline constexpr auto kStorageFaultNames =
    raft::names_in_order<StorageFault>([](StorageFault fault) { return name_of(fault); });
inline constexpr std::array kStorageFaults{StorageFault::EmptyDisk, StorageFault::LostVote, StorageFault::LostEntry};

// Processes.
struct Kill { // a crash: everything that is not on disk is lost
    NodeId node;
    friend bool operator==(const Kill&, const Kill&) = default;
};
struct Restart {
    NodeId node;
    StorageFault fault = StorageFault::None;
    std::uint32_t count = 1; // LostEntry: at most this many entries are lost, 1 to kMaxLostEntries; otherwise 1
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
struct RestoreLink {
    NodeId from;
    NodeId to;
    bool both = true;
    friend bool operator==(const RestoreLink&, const RestoreLink&) = default;
};
struct Partition { // replaces all cuts: links within a group work, links between groups do not
    std::array<std::uint8_t, raft::kMaxNodes> group{}; // by node; the numbers only distinguish the groups
    friend bool operator==(const Partition&, const Partition&) = default;
};
struct Isolate { // cuts all links of one node
    NodeId node;
    friend bool operator==(const Isolate&, const Isolate&) = default;
};
struct Heal { // restores every link
    friend bool operator==(const Heal&, const Heal&) = default;
};

// Network behaviour. If `from` or `to` is empty, it applies to every sender or receiver.
struct Loss {
    int percent; // 0 to 100
    std::optional<NodeId> from;
    std::optional<NodeId> to;
    bool both = false; // also in the opposite direction
    friend bool operator==(const Loss&, const Loss&) = default;
};
struct Latency {                // applies to messages sent from now on
    std::optional<Range> range; // nullopt, which requires `from` or `to`: the links follow the cluster's timing again
    std::optional<NodeId> from;
    std::optional<NodeId> to;
    bool both = false; // also in the opposite direction
    friend bool operator==(const Latency&, const Latency&) = default;
};
struct Duplicate { // applies to messages between nodes
    int percent;   // 0 to 100
    friend bool operator==(const Duplicate&, const Duplicate&) = default;
};

// The oldest message that is in flight from one node to another when the input takes effect.
struct OldestOnLink {
    NodeId from;
    NodeId to;
    friend bool operator==(const OldestOnLink&, const OldestOnLink&) = default;
};

// Names a message in flight; see find_message(). In the event of an applied input, it is always a number.
using MessageSelector = std::variant<MessageId, OldestOnLink>;

struct Deliver { // delivers the message immediately
    MessageSelector message;
    friend bool operator==(const Deliver&, const Deliver&) = default;
};
struct Drop {
    MessageSelector message;
    friend bool operator==(const Drop&, const Drop&) = default;
};
struct Delay { // the message arrives this much later; no effect in manual mode, where messages have no arrival time
    MessageSelector message;
    Time by;
    friend bool operator==(const Delay&, const Delay&) = default;
};
struct Copy { // the network sends a message between nodes a second time
    MessageSelector message;
    friend bool operator==(const Copy&, const Copy&) = default;
};

// A client's request to a node, or to the leader if `to` is empty. A client has one outstanding request at a time and
// sends the next one when that is answered (§8).
struct Request {
    raft::ClientId client;
    std::optional<NodeId> to;
    raft::Command command;
    // If false, the client sends the request again only after a refusal, or if the user makes it retry.
    bool retries = true;
    // If false, the client first gives up its outstanding request, if it has one.
    bool waits = true;
    friend bool operator==(const Request&, const Request&) = default;
};

struct Retry { // the client stops waiting and retries; an idle client sends the next request of its load
    raft::ClientId client;
    friend bool operator==(const Retry&, const Retry&) = default;
};

// The client repeats this request at a fixed rate until another Load replaces it; see SteadyLoad.
struct Load {
    raft::ClientId client = 0;
    std::uint16_t per_second = 1; // 0 stops the load, and the other fields are ignored
    std::optional<NodeId> to = {};
    raft::Command command = {};
    friend bool operator==(const Load&, const Load&) = default;
};

struct SetTiming { // for timers armed, messages sent and writes begun from now on
    Timing timing;
    friend bool operator==(const SetTiming&, const SetTiming&) = default;
};

// Gives one node an election timeout of its own, which later changes to the cluster's timing leave alone. It also
// applies to the running timer, and counts from the time at which that timer started.
struct SetOwnTimeout {
    NodeId node;
    std::optional<Range> election; // kMillisecond to kMaxTiming; nullopt: the node follows the cluster again
    friend bool operator==(const SetOwnTimeout&, const SetOwnTimeout&) = default;
};

// Gives one node's disk a write time of its own, which later changes to the cluster's timing leave alone. A write in
// progress keeps its time.
struct SetOwnDiskTime {
    NodeId node;
    std::optional<Time> time; // 0 to kMaxTiming; nullopt: the disk follows the cluster again
    friend bool operator==(const SetOwnDiskTime&, const SetOwnDiskTime&) = default;
};

// Returns whether a Loss or a Latency applies to the messages from one node to another.
bool applies_to_link(const auto& input, NodeId from, NodeId to) {
    const auto matches = [&](NodeId a, NodeId b) { return input.from.value_or(a) == a && input.to.value_or(b) == b; };
    return matches(from, to) || (input.both && matches(to, from));
}

struct EndWrite { // the node's slow disk finishes its current write now
    NodeId node;
    friend bool operator==(const EndWrite&, const EndWrite&) = default;
};

struct SetTimeMode { // freezes or resumes all timers, messages and writes; see Frozen
    TimeMode time_mode;
    friend bool operator==(const SetTimeMode&, const SetTimeMode&) = default;
};

struct TakeSnapshot { // the node takes a snapshot of everything that it has applied (§7)
    NodeId node;
    friend bool operator==(const TakeSnapshot&, const TakeSnapshot&) = default;
};

struct ChangeMembers { // asks the leader to change the cluster to these members (§6)
    raft::NodeSet members;
    bool one_at_a_time = true; // else all at once, by joint consensus
    friend bool operator==(const ChangeMembers&, const ChangeMembers&) = default;
};

struct TransferLeadership { // the leader transfers leadership to this member (Ongaro's thesis, 3.10)
    NodeId to;
    friend bool operator==(const TransferLeadership&, const TransferLeadership&) = default;
};

struct SetClock { // from now on the node's timers run at this speed
    NodeId node;
    int percent; // kSlowestClock to kFastestClock; 100 is normal speed
    friend bool operator==(const SetClock&, const SetClock&) = default;
};

struct SetSnapshotEvery { // from now on a node takes a snapshot after applying this many entries since its last one
    std::uint32_t count;  // up to kMaxSnapshotInterval; 0: only on request
    friend bool operator==(const SetSnapshotEvery&, const SetSnapshotEvery&) = default;
};

using Input = std::variant<Kill, Restart, Pause, Resume, FireTimer, Cut, RestoreLink, Partition, Isolate, Heal, Loss,
                           Latency, Duplicate, Deliver, Drop, Request, SetTiming, Retry, Delay, Copy, Load, EndWrite,
                           SetTimeMode, TakeSnapshot, ChangeMembers, TransferLeadership, SetClock, SetSnapshotEvery,
                           SetOwnTimeout, SetOwnDiskTime>;

struct TimedInput {
    Time at = 0;
    Input input;
    // Part of the same user action as the input before it, which then has the same time. One action may consist of
    // several inputs: two selected nodes are killed with one key.
    bool same_action = false;

    friend bool operator==(const TimedInput&, const TimedInput&) = default;
};

inline constexpr raft::ClientId kMaxClientId = 999;
inline constexpr std::uint16_t kMaxLoadRate = 1000; // requests per second
inline constexpr int kSlowestClock = 10;            // percent of the usual speed
inline constexpr int kFastestClock = 1000;
inline constexpr std::uint32_t kMaxSnapshotInterval = 1'000'000; // applied entries
inline constexpr std::uint32_t kMaxLostEntries = 1'000'000;

// The highest message id that a scenario may name. No run sends that many messages.
inline constexpr MessageId kMaxMessageId = 1'000'000'000'000;

// Calls `visit` with each node that the input affects, including both ends of a link. For Loss and Latency the ends are
// optional. Used, for example, to replace kTheLeader by a node.
template <class AnyInput, class Visit>
void for_each_named_node(AnyInput& input, Visit visit) {
    std::visit(
        [&](auto& alternative) {
            if constexpr (requires { alternative.node; }) visit(alternative.node);
            if constexpr (requires { alternative.from; }) {
                visit(alternative.from);
                visit(alternative.to);
            }
            if constexpr (requires { alternative.message; }) {
                if (auto* link = std::get_if<OldestOnLink>(&alternative.message)) {
                    visit(link->from);
                    visit(link->to);
                }
            }
            if constexpr (std::is_same_v<std::remove_cvref_t<decltype(alternative)>, TransferLeadership>)
                visit(alternative.to);
        },
        input);
}

// The inputs of one branch from time 0 on: those inherited from its ancestors, followed by its own. This is a view, so
// the underlying inputs must not change.
class InputSequence {
  public:
    InputSequence() = default;
    // A sequence without inherited inputs.
    explicit InputSequence(std::span<const TimedInput> inputs) { append(inputs); }

    // The new inputs must not be earlier than the existing ones.
    void append(std::span<const TimedInput> inputs) {
        if (inputs.empty()) return;
        segments_.push_back({size_, inputs});
        size_ += inputs.size();
    }

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }

    const TimedInput& operator[](std::size_t i) const {
        // Nearly all accesses are to the last segment.
        auto segment = std::prev(segments_.end());
        if (segment->first > i) segment = std::prev(std::ranges::upper_bound(segments_, i, {}, &Segment::first));
        return segment->inputs[i - segment->first];
    }
    const TimedInput& back() const { return segments_.back().inputs.back(); }

    // Returns the number of inputs up to and including time `t`.
    std::size_t count_until(Time t) const {
        auto segment = segments_.end();
        if (!segments_.empty() && segments_.back().start_time() > t)
            segment = std::ranges::upper_bound(segments_, t, {}, &Segment::start_time);
        if (segment == segments_.begin()) return 0;
        --segment;
        const auto end = std::ranges::upper_bound(segment->inputs, t, {}, &TimedInput::at);
        return segment->first + static_cast<std::size_t>(end - segment->inputs.begin());
    }

    // Returns the index after the last input of the group that contains input `i`.
    std::size_t end_of_group(std::size_t i) const {
        std::size_t end = i + 1;
        while (end < size_ && (*this)[end].same_action)
            ++end;
        return end;
    }

    // Keeps only the first `count` inputs.
    void truncate(std::size_t count) {
        if (size_ <= count) return;
        while (!segments_.empty() && segments_.back().first >= count)
            segments_.pop_back();
        if (!segments_.empty()) segments_.back().inputs = segments_.back().inputs.first(count - segments_.back().first);
        size_ = count;
    }
    InputSequence first(std::size_t count) const {
        InputSequence prefix = *this;
        prefix.truncate(count);
        return prefix;
    }

    // Returns the inputs up to and including time `t`.
    InputSequence until(Time t) const { return first(count_until(t)); }

    std::vector<TimedInput> to_vector() const {
        std::vector<TimedInput> all;
        all.reserve(size_);
        for (const Segment& segment : segments_)
            all.insert(all.end(), segment.inputs.begin(), segment.inputs.end());
        return all;
    }

    // Returns the time mode after these inputs, given the mode before them.
    TimeMode time_mode_after(TimeMode time_mode) const {
        for (std::size_t i = size_; i > 0; --i) {
            if (const auto* set = std::get_if<SetTimeMode>(&(*this)[i - 1].input)) return set->time_mode;
        }
        return time_mode;
    }

  private:
    struct Segment {
        std::size_t first; // the index of its first input in the sequence
        std::span<const TimedInput> inputs;

        Time start_time() const { return inputs.front().at; }
    };
    std::vector<Segment> segments_;
    std::size_t size_ = 0;
};

} // namespace sim::inline abi
