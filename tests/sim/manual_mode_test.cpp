// Manual mode: messages wait until an input delivers or drops them, and timers until one fires them.
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

Config manual_config(int nodes) {
    Config config = config_for(nodes);
    config.time_mode = TimeMode::Manual;
    return config;
}

MessageId first_message_to(const World& world, NodeId to) {
    for (const InFlight* in_flight : world.network.in_flight()) {
        if (in_flight->message.to == to) return in_flight->id;
    }
    return 0;
}

TEST(ManualMode, without_inputs_nothing_happens) {
    WatchedWorld world(manual_config(3));
    EXPECT_EQ(next_due(world.world), kNever);
    world.apply(FireTimer{A});
    EXPECT_EQ(next_due(world.world), kNever);
    const World before = world.world;
    world.take_events();
    world.advance(kSecond);
    EXPECT_TRUE(world.events.empty());
    EXPECT_EQ(world.world.now, kSecond);
    EXPECT_EQ(world.world.servers, before.servers);
    EXPECT_EQ(world.world.network, before.network);
}

TEST(ManualMode, election_is_done_step_by_step) {
    WatchedWorld world(manual_config(3));
    world.apply(FireTimer{A});
    EXPECT_EQ(world.world.network.in_flight_count(), 2U);
    world.apply(Deliver{first_message_to(world.world, B)});
    EXPECT_EQ(world.node(B).voted_for, A);
    EXPECT_EQ(world.node(A).role, raft::Role::Candidate);
    world.apply(Deliver{first_message_to(world.world, A)});
    EXPECT_EQ(world.node(A).role, raft::Role::Leader);
    EXPECT_EQ(world.node(C).voted_for, raft::kNobody) << "its message still waits";
}

TEST(ManualMode, dropped_message_never_arrives) {
    WatchedWorld world(manual_config(3));
    world.apply(FireTimer{A});
    world.apply(Drop{first_message_to(world.world, B)});
    EXPECT_EQ(first_message_to(world.world, B), 0U);
    EXPECT_EQ(world.events_named("message_lost").size(), 1U);
}

TEST(ManualMode, message_sent_on_a_cut_link_is_lost) {
    WatchedWorld world(manual_config(3));
    world.apply(Cut{A, B, true});
    world.apply(FireTimer{A});
    world.advance(0);
    EXPECT_EQ(first_message_to(world.world, B), 0U);
    EXPECT_NE(first_message_to(world.world, C), 0U);
    EXPECT_EQ(world.events_on_link(A, B, "message_lost").size(), 1U);
}

TEST(ManualMode, client_is_answered_when_its_messages_are_delivered) {
    WatchedWorld world(manual_config(1));
    world.apply(FireTimer{A});
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.apply(Deliver{first_message_to(world.world, A)});
    EXPECT_EQ(world.client(1).state, Client::State::Waiting);
    world.apply(Deliver{first_message_to(world.world, raft::kClientSide)});
    EXPECT_EQ(world.client(1).state, Client::State::Done);
    EXPECT_EQ(world.client(1).result, 5);
}

TEST(ManualMode, client_resends_a_lost_request_on_retry) {
    WatchedWorld world(manual_config(1));
    world.apply(FireTimer{A});
    EXPECT_FALSE(has_effect(world.world, Retry{1})) << "it asked for nothing yet";
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.apply(Drop{first_message_to(world.world, A)});
    ASSERT_EQ(world.world.network.in_flight_count(), 0U);
    world.take_events();
    world.apply(Retry{1});
    ASSERT_EQ(world.events_named("client_retries").size(), 1U);
    EXPECT_EQ(world.events_named("client_retries")[0].cause, world.events_named("retry").at(0).number);
    world.apply(Deliver{first_message_to(world.world, A)});
    world.apply(Deliver{first_message_to(world.world, raft::kClientSide)});
    EXPECT_EQ(world.client(1).state, Client::State::Done);
    EXPECT_FALSE(has_effect(world.world, Retry{1})) << "it has its answer";
}

// A client cannot time out while time is frozen.
TEST(ManualMode, manual_retries_never_make_a_client_give_up) {
    WatchedWorld world(manual_config(1));
    world.apply(FireTimer{A});
    world.apply(Request{1, A, {raft::Op::Add, 5}});
    for (int i = 0; i < 2 * kMaxAttempts; ++i) {
        world.apply(Drop{first_message_to(world.world, A)});
        world.apply(Retry{1});
        ASSERT_EQ(world.client(1).state, Client::State::Waiting) << i;
    }
    world.apply(Deliver{first_message_to(world.world, A)});
    world.apply(Deliver{first_message_to(world.world, raft::kClientSide)});
    EXPECT_EQ(world.client(1).result, 5);
}

TEST(ManualMode, request_fails_if_its_pinned_node_knows_no_leader) {
    WatchedWorld world(manual_config(3));
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.apply(Deliver{first_message_to(world.world, A)});
    world.apply(Deliver{first_message_to(world.world, raft::kClientSide)});
    EXPECT_EQ(world.client(1).state, Client::State::Failed) << "manual mode has no timer that would make it retry";
}

// Delivers messages until none is in flight.
void deliver_all(WatchedWorld& world) {
    while (world.world.network.in_flight_count() > 0)
        world.apply(Deliver{world.world.network.in_flight().front()->id});
}

TEST(ManualMode, request_to_the_leader_tries_each_node_and_fails_without_a_leader) {
    WatchedWorld world(manual_config(3));
    world.apply(Request{1, std::nullopt, {raft::Op::Set, 5}});
    deliver_all(world);
    EXPECT_EQ(world.events_named("client_retries").size(), 3U);
    EXPECT_EQ(world.client(1).state, Client::State::Failed) << "each of them refused it";
    for (NodeId id = 0; id < 3; ++id)
        EXPECT_EQ(world.node(id).log.last_index(), 0U);
}

TEST(ManualMode, outcome_is_unknown_if_the_pinned_node_loses_the_entry) {
    WatchedWorld world(manual_config(3));
    world.apply(FireTimer{A});
    deliver_all(world);
    ASSERT_EQ(world.node(A).role, raft::Role::Leader);
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.apply(Deliver{first_message_to(world.world, A)});
    world.apply(Isolate{A});
    world.apply(FireTimer{B});
    deliver_all(world);
    ASSERT_EQ(world.node(B).role, raft::Role::Leader);
    world.apply(Request{2, B, {raft::Op::Set, 8}});
    deliver_all(world);
    world.apply(Heal{});
    world.apply(FireTimer{B});
    deliver_all(world);
    EXPECT_EQ(world.client(1).state, Client::State::Unknown);
}

} // namespace
} // namespace sim::testing
