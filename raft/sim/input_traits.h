// What an input means for the cluster: one row for each kind of input. A kind without a row does not compile.
#pragma once

#include <cstdint>
#include <variant>

#include "raft/sim/act.h"
#include "raft/sim/input.h"

namespace sim {

enum class InputMeaning : std::uint8_t {
    Fault,       // it harms the cluster
    Disturbance, // it makes the network behave in an unusual way that Raft does not notice
    Repair,      // it ends a fault
    Setting,     // it changes how the cluster works from then on
    Upkeep,      // a node tidies up, and the cluster works as before
    LetsHappen,  // what would have come later, or waits in manual mode, happens now
    Asks,        // a client wants something
};

enum class ActsOn : std::uint8_t {
    Process,
    Links,  // cuts or mends them: sim::CutsAfter says which
    Timing, // changes the timing in force, or that of single links: set_timing in raft/file/input_list.cpp says how
    Network,
    Message,
    Client,
    Timer,
    Disk,
    Pace,
    Members,
    Office, // of the leader
    Clock,
};

struct InputTraits {
    constexpr InputTraits(InputMeaning its_meaning, ActsOn its_object, Act::Kind with_others = Act::Kind::OneInput)
        : meaning(its_meaning), acts_on(its_object), several(with_others) {}

    InputMeaning meaning;
    ActsOn acts_on;
    Act::Kind several; // what several such inputs of one user action are together; OneInput: they have no name
};

struct TraitsOf {
    using Kind = Act::Kind;
    using Traits = InputTraits;
    using enum InputMeaning;
    using enum ActsOn;

    constexpr Traits operator()(const Kill&) const { return {Fault, Process, Kind::Kill}; }
    constexpr Traits operator()(const Restart&) const { return {Repair, Process, Kind::RunAgain}; }
    constexpr Traits operator()(const Pause&) const { return {Fault, Process, Kind::Pause}; }
    constexpr Traits operator()(const Resume&) const { return {Repair, Process, Kind::RunAgain}; }
    constexpr Traits operator()(const FireTimer&) const { return {LetsHappen, Timer, Kind::FireTimers}; }
    constexpr Traits operator()(const Cut&) const { return {Fault, Links, Kind::CutLinks}; }
    constexpr Traits operator()(const Mend&) const { return {Repair, Links, Kind::MendLinks}; }
    constexpr Traits operator()(const Partition&) const { return {Fault, Links}; }
    constexpr Traits operator()(const Isolate&) const { return {Fault, Links, Kind::CutLinks}; }
    constexpr Traits operator()(const Heal&) const { return {Repair, Links}; }
    constexpr Traits operator()(const Loss& i) const { return {i.percent == 0 ? Setting : Fault, Network}; }
    constexpr Traits operator()(const Latency&) const { return {Fault, Timing}; }
    constexpr Traits operator()(const Duplicate& i) const { return {i.percent == 0 ? Setting : Disturbance, Network}; }
    constexpr Traits operator()(const Deliver&) const { return {LetsHappen, Message, Kind::Deliver}; }
    constexpr Traits operator()(const Drop&) const { return {Fault, Message, Kind::Drop}; }
    constexpr Traits operator()(const Delay&) const { return {Disturbance, Message, Kind::Delay}; }
    constexpr Traits operator()(const Copy&) const { return {Disturbance, Message, Kind::Copy}; }
    constexpr Traits operator()(const Request&) const { return {Asks, Client}; }
    constexpr Traits operator()(const Retry&) const { return {LetsHappen, Client}; }
    constexpr Traits operator()(const Load& i) const {
        return {Asks, Client, i.per_second > 0 ? Kind::BeginLoads : Kind::EndLoads};
    }
    constexpr Traits operator()(const SetTiming&) const { return {Setting, Timing}; }
    constexpr Traits operator()(const EndWrite&) const { return {LetsHappen, Disk}; }
    constexpr Traits operator()(const SetPace&) const { return {Setting, Pace}; }
    constexpr Traits operator()(const TakeSnapshot&) const { return {Upkeep, Disk, Kind::TakeSnapshots}; }
    constexpr Traits operator()(const ChangeMembers&) const { return {Setting, Members}; }
    constexpr Traits operator()(const HandOver&) const { return {Setting, Office}; }
    constexpr Traits operator()(const SetClock& i) const { return {i.percent == 100 ? Repair : Fault, Clock}; }
    constexpr Traits operator()(const SetSnapshotEvery&) const { return {Setting, Disk}; }
};

inline InputTraits traits_of(const Input& input) {
    return std::visit(TraitsOf{}, input);
}

// The same for all inputs of a kind.
template <class Kind>
inline constexpr ActsOn kActsOn = TraitsOf{}(Kind{}).acts_on;

} // namespace sim
