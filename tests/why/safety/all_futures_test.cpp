// What can happen in any future: which entries can be lost, and how many failures a cluster tolerates.
#include <gtest/gtest.h>

#include "raft/check/durability.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/claim.h"
#include "raft/why/safety/failures.h"
#include "raft/why/safety/unnoticed_commit.h"
#include "raft/why/safety/voters.h"
#include "tests/why/small_clusters.h"

namespace {

using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kD;
using why_tests::kE;

// A leads from 100 ms on, and has one entry committed at 290 ms.
std::vector<sim::TimedInput> with_entry_of_a(std::vector<sim::TimedInput> inputs) {
    inputs.insert(inputs.begin(),
                  {{100 * kMs, sim::FireTimer{kA}}, {150 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}});
    return inputs;
}

sim::Config eager_config(raft::NodeSet members = {}) {
    sim::Config config;
    config.options.replicate = raft::Replicate::AtOnce;
    config.options.initial_members = members;
    return config;
}

// B and C lack the entry. Either could win the other's vote; D and E have no vote.
TEST(Safety, ignore_votes_of_non_members_in_threats_to_an_entry) {
    history::Run run(
        eager_config(raft::NodeSet{kA, kB, kC}),
        with_entry_of_a({{390 * kMs, sim::Isolate{kA}}, {400 * kMs, sim::Request{1, kA, {raft::Op::Set, 6}}}}));
    const auto threats = check::threats_to(run.at(450 * kMs), {2, 1});
    ASSERT_EQ(threats.size(), 2U);
    for (const check::Threat& threat : threats)
        EXPECT_EQ(threat.voters, (raft::NodeSet{kB, kC})) << "for node " << int{threat.node};
}

// A counts four members. B and C lack the entry and still count three, so they need only each other's votes.
TEST(Safety, find_threats_under_the_previous_configuration) {
    sim::Partition partition;
    partition.group[kB] = partition.group[kC] = 1;
    history::Run run(eager_config(raft::NodeSet{kA, kB, kC}),
                     with_entry_of_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}},
                                      {301 * kMs, partition},
                                      {400 * kMs, sim::Request{1, kA, {raft::Op::Set, 7}}}}));
    const sim::World& world = run.at(500 * kMs);
    const raft::Index last = world.servers[kA].node.log.last_index();
    EXPECT_FALSE(why::is_true(why::IsSafe{kA, last}, world));
}

// The change reached only A, which stopped, and F. The others elect a leader under the previous configuration.
TEST(Safety, count_failures_by_the_configuration_of_a_node_that_can_win) {
    sim::Config config = eager_config(raft::NodeSet::first(5));
    config.options.nodes = 6;
    sim::Partition partition;
    for (const raft::NodeId node : {kB, kC, kD, kE})
        partition.group[node] = 1;
    history::Run run(config, with_entry_of_a({{400 * kMs, sim::ChangeMembers{raft::NodeSet::first(6)}},
                                              {455 * kMs, partition},
                                              {480 * kMs, sim::Kill{kA}},
                                              {485 * kMs, sim::Heal{}}}));
    EXPECT_EQ(why::deciding_members(run.at(490 * kMs)).members, raft::NodeSet::first(5));
}

// Node A makes B the only member, and then takes a request. Each message has room for one entry.
TEST(Safety, find_threats_under_an_upcoming_configuration) {
    const auto two_members = [](std::vector<sim::TimedInput> inputs) {
        sim::Config config = eager_config();
        config.options.nodes = 2;
        config.timing.latency = {5 * kMs, 5 * kMs};
        config.timing.max_entries = 1;
        inputs.insert(inputs.begin(), {{300 * kMs, sim::ChangeMembers{raft::NodeSet{kB}}},
                                       {301 * kMs, sim::Request{2, kA, {raft::Op::Set, 8}}}});
        return history::Run(config, with_entry_of_a(std::move(inputs)));
    };
    history::Run run = two_members({});
    const sim::World& world = run.at(307 * kMs);
    ASSERT_EQ(world.servers[kA].node.log.last_index(), 3U);
    EXPECT_FALSE(why::is_true(why::IsSafe{kA, 3}, world));
    EXPECT_EQ(check::threats_to(world, {3, 1}).at(0).voters, raft::NodeSet{kB});
    // The threat is real: B gets the entry that makes it the only member, and A stops.
    history::Run stopped = two_members({{309 * kMs, sim::Kill{kA}}});
    const raft::Node& alone = stopped.at(1000 * kMs).servers[kB].node;
    EXPECT_EQ(alone.role, raft::Role::Leader);
    EXPECT_FALSE(sim::contains_entry(alone.log, {3, 1})) << "the request";
}

TEST(Safety, half_of_the_nodes_can_keep_an_entry_but_not_commit_it) {
    sim::Partition partition;
    partition.group[0] = partition.group[1] = 1;
    sim::Config config;
    config.options.nodes = 4;
    history::Run run(
        config,
        {{100 * kMs, sim::FireTimer{0}}, {195 * kMs, partition}, {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(300 * kMs);
    EXPECT_TRUE(check::threats_to(world, {1, 1}).empty());
    EXPECT_FALSE(why::is_committed_unnoticed(world, {1, 1}));
}

TEST(Safety, a_cluster_of_five_survives_two_failures_and_no_third) {
    history::Run run({}, {{500 * kMs, sim::Kill{0}}, {600 * kMs, sim::Kill{1}}, {700 * kMs, sim::Kill{2}}});
    EXPECT_TRUE(why::is_true(why::SurvivesFailure{}, run.at(550 * kMs)));
    EXPECT_FALSE(why::is_true(why::SurvivesFailure{}, run.at(650 * kMs)));
    EXPECT_EQ(why::failures_survived(run.at(450 * kMs)), 2);
    EXPECT_EQ(why::failures_survived(run.at(750 * kMs)), -1);
}

} // namespace
