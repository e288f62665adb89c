// Latency, order, loss, duplicates and links.
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

constexpr Time kRunDuration = 400 * kMillisecond;

Config config_with_latency(Range latency, int nodes = 3) {
    Config config = config_for(nodes);
    config.timing.latency = latency;
    return config;
}

TEST(Latency, every_message_takes_a_time_within_the_range) {
    WatchedWorld world(config_with_latency({8 * kMillisecond, 15 * kMillisecond}));
    world.elect(A);
    world.advance(2 * kSecond);
    Time min = kNever;
    Time max = 0;
    for (const ObservedEvent& sent : world.events_named("message_sent")) {
        min = std::min(min, sent.due - sent.at);
        max = std::max(max, sent.due - sent.at);
    }
    EXPECT_GE(min, 8 * kMillisecond);
    EXPECT_LE(max, 15 * kMillisecond);
    EXPECT_LT(min, 9 * kMillisecond) << "and the range is used";
    EXPECT_GT(max, 14 * kMillisecond);
}

TEST(Latency, every_message_arrives_when_it_is_due_in_order_of_time) {
    WatchedWorld world(config_with_latency({1 * kMillisecond, 30 * kMillisecond}));
    world.elect(A);
    world.advance(kRunDuration);
    ASSERT_FALSE(world.events_named("message_delivered").empty());
    Time before = 0;
    for (const ObservedEvent& delivered : world.events_named("message_delivered")) {
        EXPECT_EQ(delivered.at, delivered.due);
        EXPECT_LE(before, delivered.at);
        before = delivered.at;
    }
}

TEST(Latency, messages_due_together_arrive_in_the_order_of_sending) {
    WatchedWorld world(config_with_latency({10 * kMillisecond, 10 * kMillisecond}, 9));
    world.apply(FireTimer{A});
    world.advance(10 * kMillisecond);
    MessageId before = 0;
    const auto delivered = world.events_named("message_delivered");
    ASSERT_EQ(delivered.size(), 8U);
    for (const ObservedEvent& event : delivered) {
        EXPECT_LT(before, event.message);
        before = event.message;
    }
}

TEST(Latency, link_keeps_its_own_latency_until_one_is_set_for_all) {
    WatchedWorld world(config_with_latency({10 * kMillisecond, 10 * kMillisecond}));
    world.apply(Latency{Range{40 * kMillisecond, 40 * kMillisecond}, A, B});
    world.apply(FireTimer{A});
    EXPECT_EQ(world.events_on_link(A, B, "message_sent").at(0).due, 40 * kMillisecond);
    EXPECT_EQ(world.events_on_link(A, C, "message_sent").at(0).due, 10 * kMillisecond);
    world.apply(Latency{Range{20 * kMillisecond, 20 * kMillisecond}, {}, {}});
    world.take_events();
    world.apply(FireTimer{A});
    EXPECT_EQ(world.events_on_link(A, B, "message_sent").at(0).due, 20 * kMillisecond);
}

TEST(Loss, total_loss_on_one_link_does_not_affect_others) {
    WatchedWorld world(config_with_latency({10 * kMillisecond, 10 * kMillisecond}));
    world.apply(Loss{100, A, B});
    world.elect(A);
    world.advance(kRunDuration);
    EXPECT_TRUE(world.events_on_link(A, B, "message_delivered").empty());
    EXPECT_FALSE(world.events_on_link(A, B, "message_lost").empty());
    EXPECT_TRUE(world.events_on_link(A, C, "message_lost").empty());
}

TEST(Loss, lost_message_disappears_halfway) {
    WatchedWorld world(config_with_latency({10 * kMillisecond, 10 * kMillisecond}));
    world.apply(Loss{100, A, B});
    world.apply(FireTimer{A});
    world.advance(20 * kMillisecond);
    const ObservedEvent sent = world.events_on_link(A, B, "message_sent").at(0);
    EXPECT_TRUE(sent.will_be_lost);
    EXPECT_EQ(sent.due, 5 * kMillisecond);
    const ObservedEvent lost = world.events_on_link(A, B, "message_lost").at(0);
    EXPECT_EQ(lost.message, sent.message);
    EXPECT_EQ(lost.at, 5 * kMillisecond);
}

TEST(Loss, global_loss_affects_clients_too) {
    WatchedWorld world(config_for(3));
    world.apply(Loss{100, {}, {}});
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.advance(100 * kMillisecond);
    EXPECT_TRUE(world.events_named("message_delivered").empty());
    world.apply(Loss{0, {}, {}});
    world.take_events();
    world.elect(A);
    EXPECT_TRUE(world.events_named("message_lost").empty());
}

TEST(Loss, fifty_percent_loses_about_half) {
    Config config = config_for(5);
    config.timing.election = {10 * kSecond, 20 * kSecond}; // so that A stays the leader
    WatchedWorld world(config);
    world.elect(A);
    world.take_events();
    world.apply(Loss{50, A, {}});
    world.advance(20 * kSecond);
    const auto lost = static_cast<double>(world.events_on_link(A, B, "message_lost").size());
    const auto all = static_cast<double>(world.events_on_link(A, B, "message_sent").size());
    EXPECT_NEAR(lost / all, 0.5, 0.1);
}

TEST(Duplicate, every_message_arrives_twice_with_different_ids) {
    WatchedWorld world(config_for(3));
    world.apply(Duplicate{100});
    world.apply(FireTimer{A});
    const auto sent = world.events_on_link(A, B, "message_sent");
    ASSERT_EQ(sent.size(), 2U);
    EXPECT_FALSE(sent[0].duplicate);
    EXPECT_TRUE(sent[1].duplicate);
    EXPECT_NE(sent[0].message, sent[1].message);
    world.advance(20 * kMillisecond);
    EXPECT_EQ(world.events_on_link(A, B, "message_delivered").size(), 2U);
}

TEST(Duplicate, duplicates_change_no_outcome) {
    WatchedWorld world(config_for(5));
    world.apply(Duplicate{100});
    world.elect(A);
    world.apply(Request{1, A, {raft::Op::Add, 5}});
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, Client::State::Done);
    for (NodeId id = 0; id < 5; ++id) {
        EXPECT_EQ(world.node(id).machine.value, 5);
        EXPECT_EQ(world.node(id).log.last_index(), 1U);
    }
}

TEST(Cut, cutting_one_direction_leaves_the_other_working) {
    WatchedWorld world(config_for(2));
    world.apply(Cut{A, B, false});
    world.apply(FireTimer{A});
    world.apply(FireTimer{B});
    world.advance(20 * kMillisecond);
    EXPECT_TRUE(world.events_on_link(A, B, "message_delivered").empty());
    EXPECT_FALSE(world.events_on_link(B, A, "message_delivered").empty());
}

TEST(Cut, messages_in_flight_are_lost_at_once) {
    WatchedWorld world(config_for(3));
    world.apply(FireTimer{A});
    world.advance(5 * kMillisecond);
    world.apply(Cut{A, B, true});
    const auto lost = world.events_on_link(A, B, "message_lost");
    ASSERT_EQ(lost.size(), 1U);
    EXPECT_EQ(lost[0].at, 5 * kMillisecond);
    EXPECT_EQ(world.world.network.in_flight_count(), 1U) << "the message to C";
}

TEST(Cut, restoring_one_direction_leaves_the_other_cut) {
    WatchedWorld world(config_for(3));
    world.apply(Cut{A, B, true});
    world.apply(RestoreLink{A, B, false});
    EXPECT_FALSE(world.world.network.link(A, B).cut);
    EXPECT_TRUE(world.world.network.link(B, A).cut);
    world.apply(RestoreLink{A, B, true});
    EXPECT_FALSE(world.world.network.link(B, A).cut);
}

TEST(Cut, clients_reach_every_node) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Isolate{A});
    world.take_events();
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.advance(20 * kMillisecond);
    EXPECT_EQ(world.events_named("appends_request").size(), 1U);
}

// Lists the cut links as sender and receiver, e.g. "AB BA".
std::string cut_links_text(const World& world) {
    std::string text;
    for (NodeId from = 0; from < world.node_count(); ++from) {
        for (NodeId to = 0; to < world.node_count(); ++to) {
            if (!world.network.link(from, to).cut) continue;
            text += text.empty() ? "" : " ";
            text += {raft::name_of(from), raft::name_of(to)};
        }
    }
    return text;
}

TEST(Partition, lets_links_work_within_groups_only) {
    WatchedWorld world(config_for(4));
    world.apply(Cut{A, B, true});
    world.apply(Partition{.group = {1, 1, 2, 3}});
    EXPECT_EQ(cut_links_text(world.world), "AC AD BC BD CA CB CD DA DB DC");
}

TEST(Isolate, node_loses_all_its_links_and_no_other) {
    WatchedWorld world(config_for(4));
    world.apply(Cut{A, B, false});
    world.apply(Isolate{C});
    EXPECT_EQ(cut_links_text(world.world), "AB AC BC CA CB CD DC");
}

TEST(Heal, every_link_works) {
    WatchedWorld world(config_for(4));
    world.apply(Partition{.group = {1, 1, 2, 3}});
    world.apply(Heal{});
    EXPECT_EQ(cut_links_text(world.world), "");
}

TEST(Heal, cluster_agrees_again) {
    WatchedWorld world(config_for(5));
    world.elect(B);
    world.apply(Partition{.group = {1, 1, 2, 2, 2}});
    world.apply(Request{1, B, {raft::Op::Set, 3}});
    world.advance(kSecond);
    const auto leader = current_leader(world.world);
    ASSERT_TRUE(leader && *leader >= C) << "the majority has elected its own leader";
    EXPECT_EQ(world.node(B).role, raft::Role::Leader) << "the old leader does not know";
    EXPECT_EQ(world.node(B).commit_index, 0U);
    world.apply(Request{2, *leader, {raft::Op::Set, 8}});
    world.advance(kSecond);
    world.apply(Heal{});
    world.advance(kSecond);
    for (NodeId id = 0; id < 5; ++id) {
        EXPECT_EQ(world.node(id).machine.value, 8);
        EXPECT_EQ(world.node(id).log, world.node(A).log);
    }
    EXPECT_EQ(world.client(1).state, Client::State::Unknown) << "B lost SET 3 to the newer leader";
    EXPECT_EQ(world.client(2).state, Client::State::Done);
}

} // namespace
} // namespace sim::testing
