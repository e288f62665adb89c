// Which inputs are valid in a world, and which have an effect.
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

constexpr NodeId kOutside = 5;

TEST(Valid, nodes_must_exist_in_the_world) {
    const World world = make_world(config_for(5));
    const std::vector<std::pair<Input, Input>> valid_and_invalid{
        {Kill{E}, Kill{kOutside}},
        {Restart{E}, Restart{kOutside}},
        {Pause{E}, Pause{kOutside}},
        {Resume{E}, Resume{kOutside}},
        {FireTimer{E}, FireTimer{kOutside}},
        {TakeSnapshot{E}, TakeSnapshot{kOutside}},
        {SetClock{E, 50}, SetClock{kOutside, 50}},
        {SetClock{E, kSlowestClock}, SetClock{E, kSlowestClock - 1}},
        {Isolate{E}, Isolate{kOutside}},
        {Cut{A, E, true}, Cut{A, kOutside, true}},
        {RestoreLink{E, A, true}, RestoreLink{kOutside, A, true}},
        {Loss{10, E, A}, Loss{10, kOutside, A}},
        {Loss{10, {}, E}, Loss{10, {}, kOutside}},
        {Latency{Range{0, 5}, E, {}}, Latency{Range{0, 5}, kOutside, {}}},
        {Request{1, E, {}}, Request{1, kOutside, {}}},
    };
    for (const auto& [inside, outside] : valid_and_invalid) {
        EXPECT_TRUE(valid(world, inside)) << name_of(inside);
        EXPECT_FALSE(valid(world, outside)) << name_of(outside);
        EXPECT_FALSE(has_effect(world, outside)) << name_of(outside);
    }
}

TEST(Valid, links_from_a_node_to_itself_are_invalid) {
    const World world = make_world(config_for(5));
    EXPECT_FALSE(valid(world, Cut{A, A, true}));
    EXPECT_FALSE(valid(world, RestoreLink{B, B, false}));
    EXPECT_FALSE(valid(world, Loss{10, C, C}));
    EXPECT_FALSE(valid(world, Latency{Range{0, 5}, C, C}));
}

TEST(Valid, numbers_must_be_in_range) {
    const World world = make_world(config_for(5));
    for (const int percent : {0, 1, 100}) {
        EXPECT_TRUE(valid(world, Loss{percent, {}, {}}));
        EXPECT_TRUE(valid(world, Duplicate{percent}));
    }
    for (const int percent : {-1, 101}) {
        EXPECT_FALSE(valid(world, Loss{percent, {}, {}}));
        EXPECT_FALSE(valid(world, Duplicate{percent}));
    }
    EXPECT_TRUE(valid(world, Latency{Range{0, 0}, {}, {}}));
    EXPECT_TRUE(valid(world, Latency{Range{0, kMaxTiming}, {}, {}}));
    EXPECT_FALSE(valid(world, Latency{Range{-1, 5}, {}, {}}));
    EXPECT_FALSE(valid(world, Latency{Range{6, 5}, {}, {}}));
    EXPECT_FALSE(valid(world, Latency{Range{0, kMaxTiming + 1}, {}, {}}));
    EXPECT_FALSE(valid(world, Deliver{0U}));
    EXPECT_FALSE(valid(world, Drop{0U}));
    EXPECT_TRUE(valid(world, Request{1, {}, {}}));
    EXPECT_TRUE(valid(world, Request{kMaxClientId, {}, {}}));
    EXPECT_FALSE(valid(world, Request{0, {}, {}}));
    EXPECT_FALSE(valid(world, Request{kMaxClientId + 1, {}, {}}));
}

TEST(Valid, retry_and_load_need_a_client) {
    const World world = make_world(config_for(3));
    EXPECT_TRUE(valid(world, Retry{1}));
    EXPECT_FALSE(valid(world, Retry{0}));
    EXPECT_FALSE(valid(world, Retry{kMaxClientId + 1}));
    EXPECT_TRUE(valid(world, Load{1, kMaxLoadRate}));
    EXPECT_FALSE(valid(world, Load{1, kMaxLoadRate + 1}));
    EXPECT_FALSE(valid(world, Load{0, 1}));
    EXPECT_FALSE(valid(world, Load{1, 1, D}));
}

TEST(Valid, timers_must_be_positive_and_ranges_ordered) {
    EXPECT_TRUE(valid(Timing{}));
    EXPECT_FALSE(valid(Timing{.heartbeat = 0}));
    EXPECT_FALSE(valid(Timing{.election = {0, 10}}));
    EXPECT_FALSE(valid(Timing{.election = {300 * kMillisecond, 150 * kMillisecond}}));
    EXPECT_FALSE(valid(Timing{.latency = {-1, 10}}));
}

// An input that has an effect emits an event. Applied again, it has no effect and emits nothing.
TEST(HasEffect, repeated_input_has_no_effect) {
    const std::vector<std::pair<Input, Input>> undo_and_do{
        {Restart{B}, Kill{B}},
        {Resume{B}, Pause{B}},
        {RestoreLink{A, B, true}, Cut{A, B, true}},
        {RestoreLink{A, B, false}, Cut{A, B, false}},
        {Heal{}, Partition{.group = {1, 1, 2, 2, 2}}},
        {Heal{}, Isolate{C}},
        {Loss{0, {}, {}}, Loss{20, {}, {}}},
        {Loss{0, A, {}}, Loss{20, A, {}}},
        {Duplicate{0}, Duplicate{20}},
        {Latency{Timing{}.latency, {}, {}}, Latency{Range{1, 2}, A, B}},
        {Latency{Timing{}.latency, {}, {}}, Latency{Range{1, 2}, {}, {}}},
        {SetTiming{}, SetTiming{Timing{.heartbeat = 20 * kMillisecond}}},
    };
    for (const auto& [undo, input] : undo_and_do) {
        WatchedWorld world(config_for(5));
        EXPECT_FALSE(has_effect(world.world, undo)) << name_of(undo);
        EXPECT_TRUE(has_effect(world.world, input)) << name_of(input);
        world.apply(input);
        EXPECT_EQ(world.events_named(name_of(input)).size(), 1U) << name_of(input);
        EXPECT_FALSE(has_effect(world.world, input)) << name_of(input);
        EXPECT_TRUE(has_effect(world.world, undo)) << name_of(undo);

        const World before = world.world;
        world.take_events();
        world.apply(input);
        EXPECT_EQ(world.world, before) << name_of(input);
        EXPECT_TRUE(world.events.empty()) << name_of(input);

        world.apply(undo);
        EXPECT_FALSE(has_effect(world.world, undo)) << name_of(undo);
    }
}

TEST(HasEffect, timer_of_a_stopped_or_paused_node_cannot_fire) {
    WatchedWorld world(config_for(5));
    EXPECT_TRUE(has_effect(world.world, FireTimer{A}));
    world.apply(Pause{A});
    EXPECT_FALSE(has_effect(world.world, FireTimer{A}));
    world.apply(Kill{A});
    EXPECT_FALSE(has_effect(world.world, FireTimer{A}));
    EXPECT_FALSE(has_effect(world.world, Pause{A}));
    EXPECT_FALSE(has_effect(world.world, Resume{A}));
}

TEST(HasEffect, deliver_and_drop_need_a_message_in_flight) {
    WatchedWorld world(config_for(5));
    EXPECT_FALSE(has_effect(world.world, Deliver{1U}));
    world.apply(FireTimer{A});
    EXPECT_TRUE(has_effect(world.world, Deliver{1U}));
    EXPECT_TRUE(has_effect(world.world, Drop{4U}));
    EXPECT_FALSE(has_effect(world.world, Drop{5U}));
    world.apply(Drop{4U});
    EXPECT_FALSE(has_effect(world.world, Deliver{4U}));
}

TEST(Deliver, delivers_before_the_due_time_in_timed_mode) {
    WatchedWorld world(config_for(5));
    world.apply(FireTimer{A});
    const MessageId id = world.events_on_link(A, C, "message_sent").at(0).message;
    world.apply(Deliver{id});
    EXPECT_EQ(world.node(C).voted_for, A);
    world.advance(20 * kMillisecond);
    EXPECT_EQ(world.events_on_link(A, C, "message_delivered").size(), 1U) << "and only once";
}

TEST(Drop, message_is_lost_now) {
    WatchedWorld world(config_for(5));
    world.apply(FireTimer{A});
    const MessageId id = world.events_on_link(A, C, "message_sent").at(0).message;
    world.apply(Drop{id});
    EXPECT_EQ(world.events_on_link(A, C, "message_lost").size(), 1U);
    world.advance(20 * kMillisecond);
    EXPECT_EQ(world.node(C).voted_for, raft::kNobody);
}

TEST(CurrentLeader, is_the_leader_with_the_highest_term) {
    WatchedWorld world(config_for(5));
    EXPECT_EQ(current_leader(world.world), std::nullopt);
    world.elect(A);
    world.apply(Isolate{A});
    world.advance(kSecond);
    ASSERT_EQ(world.node(A).role, raft::Role::Leader);
    const auto leader = current_leader(world.world);
    ASSERT_TRUE(leader.has_value());
    EXPECT_NE(*leader, A);
    world.apply(Kill{*leader});
    EXPECT_EQ(current_leader(world.world), A) << "until it learns of the newer term";
}

} // namespace
} // namespace sim::testing
