// Membership changes in a world with timers, latency and faults.
#include <gtest/gtest.h>

#include <vector>

#include "raft/history/run.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

using raft::NodeSet;

Config cluster_of(int nodes, NodeSet members = {}) {
    return {.options = {.nodes = static_cast<std::uint8_t>(nodes), .initial_members = members}};
}

// A is elected at the start.
World play_with_leader_a(const Config& config, std::vector<TimedInput> inputs, Time until) {
    inputs.insert(inputs.begin(), {0, FireTimer{A}});
    history::Run run(config, std::move(inputs));
    const World world = run.at(until);
    EXPECT_TRUE(run.history(0).violations().empty());
    return world;
}

NodeSet members_of(const World& world) {
    return world.servers[A].node.configuration.members;
}

TEST(MembershipChange, removes_a_stopped_member_before_one_that_the_majority_needs) {
    for (const NodeId stopped : {B, C}) {
        const World world = play_with_leader_a(cluster_of(3),
                                               {{100 * kMillisecond, Kill{stopped}},
                                                {200 * kMillisecond, ChangeMembers{NodeSet{A}}},
                                                {kSecond, Request{1, {}, {raft::Op::Set, 1}}}},
                                               2 * kSecond);
        EXPECT_EQ(members_of(world), NodeSet{A});
        EXPECT_EQ(world.clients.front().state, Client::State::Done);
    }
}

TEST(MembershipChange, notices_a_stopped_member_while_load_replaces_the_heartbeats) {
    Config config = cluster_of(3);
    config.options.replicate = raft::Replicate::AtOnce;
    config.timing.latency = {kMillisecond, 2 * kMillisecond};
    const World world = play_with_leader_a(config,
                                           {{50 * kMillisecond, Load{1, 100, A, {raft::Op::Add, 1}}},
                                            {100 * kMillisecond, Kill{C}},
                                            {200 * kMillisecond, ChangeMembers{NodeSet{A}}}},
                                           kSecond);
    EXPECT_EQ(members_of(world), NodeSet{A});
}

TEST(MembershipChange, removes_members_in_order_if_all_reply) {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        Config config = cluster_of(3);
        config.options.replicate = seed % 2 == 0 ? raft::Replicate::AtOnce : raft::Replicate::Heartbeat;
        config.seed = seed;
        const raft::Log log =
            play_with_leader_a(config, {{200 * kMillisecond, ChangeMembers{NodeSet{A}}}}, kSecond).servers[A].node.log;
        EXPECT_EQ(raft::configuration_of(log.at(2).command).members, (NodeSet{A, C})) << "seed " << seed;
    }
}

// Under load, D is always behind the commit index, because its replies take this long.
World join_under_load(Time delay) {
    Config config = cluster_of(4, NodeSet{A, B, C});
    config.options.replicate = raft::Replicate::AtOnce;
    return play_with_leader_a(config,
                              {{0, Latency{Range{delay, delay}, D, {}}},
                               {100 * kMillisecond, Load{1, 50, {}, {raft::Op::Add, 1}}},
                               {500 * kMillisecond, ChangeMembers{NodeSet{A, B, C, D}}}},
                              6 * kSecond);
}

TEST(MembershipChange, adds_a_slow_server_whose_rounds_are_shorter_than_an_election_timeout) {
    EXPECT_TRUE(members_of(join_under_load(120 * kMillisecond)).contains(D));
}

TEST(MembershipChange, does_not_add_a_server_whose_rounds_are_longer) {
    EXPECT_FALSE(members_of(join_under_load(300 * kMillisecond)).contains(D));
}

TEST(MembershipChange, waits_for_a_stopped_server_until_it_is_withdrawn) {
    const Config config = cluster_of(4, NodeSet{A, B, C});
    const std::vector<TimedInput> inputs{{0, Kill{D}},
                                         {100 * kMillisecond, ChangeMembers{NodeSet{A, B, D}}},
                                         {2 * kSecond, ChangeMembers{NodeSet{A, B}}}};
    EXPECT_EQ(members_of(play_with_leader_a(config, inputs, 1900 * kMillisecond)), (NodeSet{A, B, C}));
    EXPECT_EQ(members_of(play_with_leader_a(config, inputs, 3 * kSecond)), (NodeSet{A, B}));
}

// The rest are limits that docs/raft.md describes.

TEST(MembershipChange, old_leader_blocks_pre_votes_unless_it_checks_its_quorum) {
    for (const bool checks_quorum : {false, true}) {
        Config config = cluster_of(4, NodeSet{A, B, C});
        config.options.extensions.insert(raft::Rule::PreVote);
        if (checks_quorum) config.options.extensions.insert(raft::Rule::CheckQuorum);
        const World world = play_with_leader_a(config,
                                               {{100 * kMillisecond, Isolate{A}},
                                                {300 * kMillisecond, FireTimer{B}},
                                                {600 * kMillisecond, ChangeMembers{NodeSet{A, B, D}}},
                                                {1500 * kMillisecond, Kill{B}},
                                                {1500 * kMillisecond, Kill{C}},
                                                {1500 * kMillisecond, Heal{}}},
                                               5 * kSecond);
        EXPECT_EQ(current_leader(world), checks_quorum ? D : A);
    }
}

TEST(MembershipChange, removed_leader_campaigns_again_after_a_restart) {
    const std::vector<TimedInput> inputs{{100 * kMillisecond, ChangeMembers{NodeSet{B, C}}},
                                         {1500 * kMillisecond, Kill{A}},
                                         {1500 * kMillisecond, Restart{A}}};
    EXPECT_FALSE(has_timer(play_with_leader_a(cluster_of(3), inputs, 1400 * kMillisecond).servers[A]));
    EXPECT_GT(play_with_leader_a(cluster_of(3), inputs, 3 * kSecond).servers[A].node.current_term, 2U);
}

TEST(LeadershipTransfer, is_ignored_by_a_node_that_has_not_heard_of_the_term) {
    const World world = play_with_leader_a(
        cluster_of(3), {{0, Cut{A, C}}, {40 * kMillisecond, Heal{}}, {40 * kMillisecond, sim::TransferLeadership{C}}},
        kSecond);
    EXPECT_EQ(current_leader(world), A);
}

TEST(LeadershipTransfer, delays_reads_that_need_no_entry) {
    Config config = cluster_of(3);
    config.options.extensions.insert(raft::Rule::ReadIndex);
    const std::vector<TimedInput> inputs{{100 * kMillisecond, Pause{B}},
                                         {100 * kMillisecond, Request{1, {}, {raft::Op::Set, 1}}},
                                         {200 * kMillisecond, sim::TransferLeadership{B}},
                                         {201 * kMillisecond, Request{2, A, {raft::Op::Get, 0}}}};
    EXPECT_EQ(play_with_leader_a(config, inputs, 350 * kMillisecond).clients.back().state, Client::State::Waiting);
    EXPECT_EQ(play_with_leader_a(config, inputs, kSecond).clients.back().state, Client::State::Done);
}

} // namespace
} // namespace sim::testing
