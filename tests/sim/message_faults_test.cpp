// Delaying or duplicating a single message in flight.
#include <gtest/gtest.h>

#include "raft/sim/world.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"

namespace sim::testing {
namespace {

// Returns a world in which messages between nodes are in flight.
World world_with_messages() {
    Config config;
    config.seed = 3;
    World world = make_world(config);
    for (Time t = 900 * kMs; world.network.in_flight_count() < 3; t += kMs)
        advance(world, t);
    return world;
}

const InFlight& first_message(const World& world) {
    return *world.network.in_flight().front();
}

// Returns the times at which messages equal to this one arrive.
std::vector<Time> arrival_times(World& world, const raft::Message& message, Time until) {
    std::vector<Time> times;
    const auto listener = [&](const World& current, const TraceEvent& event) {
        const auto* message_event = std::get_if<MessageEvent>(&event.payload);
        if (message_event != nullptr && message_event->kind == MessageEvent::Kind::Delivered &&
            message_event->in_flight.message == message)
            times.push_back(current.now);
    };
    advance(world, until, listener);
    return times;
}

TEST(Delay, message_arrives_later_by_the_delay) {
    World world = world_with_messages();
    const InFlight original = first_message(world);
    const Input input = Delay{original.id, 7 * kMs};
    ASSERT_TRUE(valid(world, input));
    ASSERT_TRUE(has_effect(world, input));
    sim::apply(world, input);
    EXPECT_EQ(world.network.find(original.id)->due, original.due + 7 * kMs);
    const auto times = arrival_times(world, original.message, original.due + 8 * kMs);
    ASSERT_EQ(times.size(), 1U);
    EXPECT_EQ(times.front(), original.due + 7 * kMs);
}

TEST(Delay, repeated_delays_keep_events_in_order_of_time) {
    World world = world_with_messages();
    for (int i = 0; i < 40; ++i) {
        std::vector<MessageId> ids;
        for (const InFlight* message : world.network.in_flight())
            ids.push_back(message->id);
        for (const MessageId id : ids)
            apply(world, Delay{id, static_cast<Time>(1 + (id * 7919) % 3'000)});
        if (!ids.empty()) sim::apply(world, i % 2 == 0 ? Input(Drop{ids.front()}) : Input(Deliver{ids.back()}));
        Time last = world.now;
        const auto listener = [&](const World& current, const TraceEvent&) {
            EXPECT_GE(current.now, last);
            last = current.now;
        };
        advance(world, world.now + 3 * kMs, listener);
        for (const InFlight* message : world.network.in_flight())
            ASSERT_GT(message->due, world.now - 1) << "nothing that is due is forgotten";
    }
}

TEST(Delay, needs_a_positive_time_and_a_message_with_a_due_time) {
    World world = world_with_messages();
    const MessageId id = first_message(world).id;
    EXPECT_FALSE(valid(world, Delay{id, 0}));
    EXPECT_FALSE(valid(world, Delay{id, kMaxTiming + 1}));
    EXPECT_FALSE(has_effect(world, Delay{id + 1'000'000, kMs}));
    Config config;
    config.time_mode = TimeMode::Manual;
    World manual_world = make_world(config);
    apply(manual_world, FireTimer{0});
    ASSERT_GT(manual_world.network.in_flight_count(), 0U);
    EXPECT_FALSE(has_effect(manual_world, Delay{first_message(manual_world).id, kMs})) << "it has no arrival time";
}

TEST(Copy, lets_the_same_message_arrive_twice) {
    World world = world_with_messages();
    const InFlight original = first_message(world);
    const std::size_t before = world.network.in_flight_count();
    ASSERT_TRUE(has_effect(world, Copy{original.id}));
    apply(world, Copy{original.id});
    EXPECT_EQ(world.network.in_flight_count(), before + 1);
    const InFlight* copy = world.network.find(world.network.next_id() - 1);
    ASSERT_NE(copy, nullptr);
    EXPECT_TRUE(copy->duplicate);
    EXPECT_FALSE(copy->lost);
    EXPECT_EQ(copy->message, original.message);
    EXPECT_EQ(arrival_times(world, original.message, world.now + 60 * kMs).size(), 2U);
}

TEST(Copy, client_messages_cannot_be_copied) {
    World world = world_with_messages();
    apply(world, Request{1, NodeId{0}, {raft::Op::Set, 5}});
    const InFlight* request = world.network.find(world.network.next_id() - 1);
    ASSERT_NE(request, nullptr);
    EXPECT_FALSE(has_effect(world, Copy{request->id}));
}

} // namespace
} // namespace sim::testing
