// What happened in a run, as seen by a listener of the simulator. Predicates use it instead of the history and the
// explanations, from which the texts are made.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <variant>
#include <vector>

#include "raft/sim/cursor.h"

namespace app_tests::statements {

// One step of a node.
struct Step {
    raft::NodeId node = raft::kNobody;
    std::uint64_t cause = 0; // the number of the event that triggered it
    bool timer_fired = false;
    std::optional<raft::Message> message = {}; // the message that it received
    raft::Node before = {};
    sim::World world = {};                // after the step, before its messages are sent
    std::vector<raft::Message> sent = {}; // at once, or after a write
    bool waits_for_disk = false;
    std::function<void(raft::Node&, raft::Effects&)> repeat = {}; // lets another node handle the same event

    const raft::Node& after() const { return world.servers[node].node; }
};

// Returns a function that lets a node handle this event.
std::function<void(raft::Node&, raft::Effects&)> step_with(const raft::Event& event);

struct Acted {
    raft::NodeEvent event;
    std::shared_ptr<const Step> step;
};

struct Transmitted {
    sim::MessageEvent::Kind kind;
    sim::InFlight in_flight;
};

struct Applied {
    sim::Input input; // with a node instead of kTheLeader
    bool same_action = false;
    std::optional<raft::Message> message = {}; // the message that the input names
    raft::Node node_before = {};               // the affected node, if there is one
    sim::Timing timing_before = {};
};

struct Event {
    sim::Time at = 0;
    std::uint64_t number = 0;
    std::uint64_t cause = 0;
    raft::NodeId node = raft::kNobody;
    std::variant<Acted, Transmitted, sim::TimerFiredEvent, sim::DiskWritten, sim::ClientEvent, Applied> payload;
    // The world when the event was reported. It is null if a message was sent or delivered.
    std::shared_ptr<const sim::World> world;

    template <class Payload>
    const Payload* as() const {
        return std::get_if<Payload>(&payload);
    }
    bool is(raft::NodeEventKind kind) const { return as<Acted>() != nullptr && as<Acted>()->event.kind == kind; }
};

struct Recording {
    std::vector<Event> events;                      // in order, with consecutive numbers
    std::vector<std::shared_ptr<const Step>> steps; // also those without an event
    sim::World end;

    const Event& event(std::uint64_t number) const { return events.at(number - events.front().number); }
    // Both ends are included.
    std::span<const Event> between(sim::Time from, sim::Time to) const;
};

// Plays a run from its start.
Recording record(const sim::Config& config, std::span<const sim::TimedInput> inputs, sim::Time until);

// Plays on from a world. `inputs` are applied first.
Recording record_future(const sim::World& world, sim::Time duration, std::span<const sim::Input> inputs = {});

} // namespace app_tests::statements
