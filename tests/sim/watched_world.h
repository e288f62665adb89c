// A world together with the list of its events.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/sim/world.h"

namespace sim::testing {

inline constexpr NodeId A = 0;
inline constexpr NodeId B = 1;
inline constexpr NodeId C = 2;
inline constexpr NodeId D = 3;
inline constexpr NodeId E = 4;

// A copy of the event fields that tests need, since an event's references are valid only during the listener call.
struct ObservedEvent {
    Time at = 0;
    std::uint64_t number = 0;
    std::uint64_t cause = 0;
    NodeId node = raft::kNobody;
    std::string name;
    MessageId message = 0;
    NodeId from = raft::kNobody;
    NodeId to = raft::kNobody;
    Time due = 0;
    bool duplicate = false;
    bool will_be_lost = false;
    raft::ClientId client = 0;

    friend bool operator==(const ObservedEvent&, const ObservedEvent&) = default;
};

inline ObservedEvent observed_event_of(const TraceEvent& event) {
    ObservedEvent observed{.at = event.at,
                           .number = event.number,
                           .cause = event.cause,
                           .node = event.node,
                           .name = std::string(name_of(event))};
    if (const auto* message = std::get_if<MessageEvent>(&event.payload)) {
        observed.message = message->in_flight.id;
        observed.from = message->in_flight.message.from;
        observed.to = message->in_flight.message.to;
        observed.due = message->in_flight.due;
        observed.duplicate = message->in_flight.duplicate;
        observed.will_be_lost = message->in_flight.lost;
    }
    if (const auto* client = std::get_if<ClientEvent>(&event.payload)) {
        observed.client = client->client;
        observed.to = client->node;
    }
    return observed;
}

class WatchedWorld {
  public:
    explicit WatchedWorld(const Config& config) : world(make_world(config)) {}

    World world;
    std::vector<ObservedEvent> events;

    void apply(const Input& input) { sim::apply(world, input, *this); }
    void advance(Time by) { sim::advance(world, world.now + by, *this); }

    const raft::Node& node(NodeId id) const { return world.servers[id].node; }
    const Client& client(raft::ClientId id) const { return *find_client(world, id); }

    // Makes `id` start an election now and win it.
    void elect(NodeId id) {
        apply(FireTimer{id});
        advance(60 * kMillisecond);
        ASSERT_EQ(current_leader(world), id);
    }

    // Returns the events since the last call, and clears the list.
    std::vector<ObservedEvent> take_events() { return std::exchange(events, {}); }

    // Returns the events with this name, such as "message_sent", for messages from `from` to `to`, in order.
    std::vector<ObservedEvent> events_on_link(NodeId from, NodeId to, std::string_view name) const {
        std::vector<ObservedEvent> found;
        std::ranges::copy_if(events, std::back_inserter(found), [&](const ObservedEvent& event) {
            return event.from == from && event.to == to && event.name == name;
        });
        return found;
    }

    std::vector<ObservedEvent> events_named(std::string_view name) const {
        std::vector<ObservedEvent> found;
        std::ranges::copy_if(events, std::back_inserter(found),
                             [&](const ObservedEvent& event) { return event.name == name; });
        return found;
    }

    // Makes this object the listener of its own world.
    void operator()(const World& current, const TraceEvent& event) {
        EXPECT_EQ(&current, &world);
        events.push_back(observed_event_of(event));
    }
};

inline Config config_for(int nodes, std::uint64_t seed = 1) {
    Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.seed = seed;
    return config;
}

} // namespace sim::testing
