// The meaning of inputs, alone and in groups.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <variant>

#include "raft/core/node.h"
#include "raft/sim/input.h"
#include "raft/sim/network.h"

namespace sim::inline abi {

// --- Groups of inputs ---

// Classifies the inputs of one user action, so that they can be described together: "A rejoins" rather than "four links
// restored". TimedInput::same_action records which inputs belong to one action.
struct InputGroup {
    enum class Kind : std::uint8_t {
        Single,
        Split, // nodes that were connected are now in different groups
        CutLinks,
        Rejoin, // all links of the nodes are restored
        RestoreLinks,
        Kill,
        Restart,
        Resume,
        RestartAndResume, // some nodes are restarted, others resumed
        Pause,
        FireTimers,
        Deliver,
        Drop,
        Delay,
        Copy,
        StartLoads,
        StopLoads,
        TakeSnapshots,
        SplitVote,          // a situation: several timers fire, and vote requests are delayed or delivered
        KillAfterFirstCopy, // a situation: the leader is killed as soon as one follower has its newest entry
        TwoChanges,         // a situation: two leaders each change the membership
        SetUp, // timeouts of single nodes, delays of single links, cuts and crashes, which prepare a cluster
    };
    Kind kind = Kind::Single;
    raft::NodeSet nodes;                 // the affected nodes
    raft::NodeId killed = raft::kNobody; // SplitVote: the leader, if it was killed first
};

// Calls `visit(first, size)` for every input group from index `first` on.
template <class Visit>
void for_each_input_group(const InputSequence& inputs, std::size_t first, Visit visit) {
    while (first < inputs.size()) {
        const std::size_t end = inputs.end_of_group(first);
        visit(first, end - first);
        first = end;
    }
}

// Returns the kind of a group of inputs like this one, e.g. Kind::Kill for a Kill; Single if such a group has no name.
InputGroup::Kind group_kind_of(const Input& input);

// Returns how many leading inputs form a situation (SplitVote, KillAfterFirstCopy, TwoChanges), or 0.
std::size_t size_of_situation(std::span<const Input> inputs);

// Returns whether the inputs can be described as a whole. If not, each is described separately.
bool is_named_group(std::span<const Input> inputs);

// Classifies the inputs of one user action. `groups_after` says which nodes are connected afterwards. The kind is also
// Single if the group has no name.
InputGroup input_group_of(std::span<const Input> inputs, int nodes, const Groups& groups_after);

// --- What an input means for the cluster ---

enum class InputMeaning : std::uint8_t {
    Fault,         // it harms the cluster
    Disturbance,   // it makes the network behave in an unusual way that Raft does not notice
    Repair,        // it ends a fault
    Setting,       // it changes how the cluster works from then on
    Maintenance,   // a node compacts its log, and the cluster works as before
    Trigger,       // an event that was due later, or is pending in manual mode, happens now
    ClientRequest, // a client sends requests
};

enum class ActsOn : std::uint8_t {
    Process,
    Links,  // cuts or restores links; sim::CutsAfter computes which
    Timing, // changes the timing of the cluster, of single links or of one node
    Network,
    Message,
    Client,
    Timer,
    Disk,
    TimeMode,
    Members,
    Leadership,
    Clock,
};

struct InputTraits {
    constexpr InputTraits(InputMeaning input_meaning, ActsOn target, InputGroup::Kind kind = InputGroup::Kind::Single)
        : meaning(input_meaning), acts_on(target), group_kind(kind) {}

    InputMeaning meaning;
    ActsOn acts_on;
    InputGroup::Kind group_kind; // the kind of a group of such inputs; Single if the group has no name
};

// One row for each kind of input. A kind without a row does not compile.
struct TraitsOf {
    using Kind = InputGroup::Kind;
    using Traits = InputTraits;
    using enum InputMeaning;
    using enum ActsOn;

    constexpr Traits operator()(const Kill&) const { return {Fault, Process, Kind::Kill}; }
    constexpr Traits operator()(const Restart& input) const {
        return {Repair, Process, input.fault == StorageFault::None ? Kind::RestartAndResume : Kind::Single};
    }
    constexpr Traits operator()(const Pause&) const { return {Fault, Process, Kind::Pause}; }
    constexpr Traits operator()(const Resume&) const { return {Repair, Process, Kind::RestartAndResume}; }
    constexpr Traits operator()(const FireTimer&) const { return {Trigger, Timer, Kind::FireTimers}; }
    constexpr Traits operator()(const Cut&) const { return {Fault, Links, Kind::CutLinks}; }
    constexpr Traits operator()(const RestoreLink&) const { return {Repair, Links, Kind::RestoreLinks}; }
    constexpr Traits operator()(const Partition&) const { return {Fault, Links}; }
    constexpr Traits operator()(const Isolate&) const { return {Fault, Links, Kind::CutLinks}; }
    constexpr Traits operator()(const Heal&) const { return {Repair, Links}; }
    constexpr Traits operator()(const Loss& input) const { return {input.percent == 0 ? Setting : Fault, Network}; }
    constexpr Traits operator()(const Latency& input) const {
        return {input.range ? Fault : Setting, Timing, input.both ? Kind::SetUp : Kind::Single};
    }
    constexpr Traits operator()(const Duplicate& input) const {
        return {input.percent == 0 ? Setting : Disturbance, Network};
    }
    constexpr Traits operator()(const Deliver&) const { return {Trigger, Message, Kind::Deliver}; }
    constexpr Traits operator()(const Drop&) const { return {Fault, Message, Kind::Drop}; }
    constexpr Traits operator()(const Delay&) const { return {Disturbance, Message, Kind::Delay}; }
    constexpr Traits operator()(const Copy&) const { return {Disturbance, Message, Kind::Copy}; }
    constexpr Traits operator()(const Request&) const { return {ClientRequest, Client}; }
    constexpr Traits operator()(const Retry&) const { return {Trigger, Client}; }
    constexpr Traits operator()(const Load& input) const {
        return {ClientRequest, Client, input.per_second > 0 ? Kind::StartLoads : Kind::StopLoads};
    }
    constexpr Traits operator()(const SetTiming&) const { return {Setting, Timing}; }
    constexpr Traits operator()(const SetOwnTimeout&) const { return {Setting, Timing, Kind::SetUp}; }
    constexpr Traits operator()(const SetOwnDiskTime&) const { return {Setting, Timing, Kind::SetUp}; }
    constexpr Traits operator()(const EndWrite&) const { return {Trigger, Disk}; }
    constexpr Traits operator()(const SetTimeMode&) const { return {Setting, TimeMode}; }
    constexpr Traits operator()(const TakeSnapshot&) const { return {Maintenance, Disk, Kind::TakeSnapshots}; }
    constexpr Traits operator()(const ChangeMembers&) const { return {Setting, Members}; }
    constexpr Traits operator()(const TransferLeadership&) const { return {Setting, Leadership}; }
    constexpr Traits operator()(const SetClock& input) const { return {input.percent == 100 ? Repair : Fault, Clock}; }
    constexpr Traits operator()(const SetSnapshotEvery&) const { return {Setting, Disk}; }
};

inline InputTraits traits_of(const Input& input) {
    return std::visit(TraitsOf{}, input);
}

// Applies the input to the cluster's timing. Returns false if it does not set that timing, though it may set that of
// single links or of one node.
bool update_timing(const Input& input, Timing& timing);

// ActsOn depends only on the input's type.
template <class Kind>
inline constexpr ActsOn kActsOn = TraitsOf{}(Kind{}).acts_on;

} // namespace sim::inline abi
