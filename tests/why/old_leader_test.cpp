// A leader that was cut off and whose term has ended is not mistaken for the leader that the others need.
#include <gtest/gtest.h>

#include <algorithm>

#include "raft/why/answers/outlook.h"
#include "raft/why/safety/present_leader.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Need;
using why::Status;
using why_tests::copy_of;
using why_tests::find;
using why_tests::kMs;

history::Run run_of(int nodes, const std::vector<sim::TimedInput>& inputs) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    return history::Run(config, inputs);
}

// Node 0 is cut off, and node 1 commits an entry in the next term. `later_inputs` follow.
history::Run old_leader_and(const std::vector<sim::TimedInput>& later_inputs) {
    std::vector<sim::TimedInput> inputs{{100 * kMs, sim::FireTimer{0}},
                                        {200 * kMs, sim::Isolate{0}},
                                        {210 * kMs, sim::FireTimer{1}},
                                        {300 * kMs, sim::Request{1, 1, {raft::Op::Set, 8}}}};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return run_of(3, inputs);
}

TEST(OldLeader, does_not_lead_where_a_majority_is_in_a_later_term) {
    history::Run run = old_leader_and({{500 * kMs, sim::Kill{1}}});
    EXPECT_EQ(why::present_leader(run.at(190 * kMs)), 0);
    EXPECT_EQ(why::present_leader(run.at(490 * kMs)), 1);
    EXPECT_EQ(why::present_leader(run.at(510 * kMs)), std::nullopt);
    EXPECT_EQ(sim::current_leader(run.at(510 * kMs)), 0) << "though it has not heard of that";
}

TEST(OldLeader, replaces_nothing_in_the_logs_of_later_terms) {
    history::Run run = old_leader_and({{500 * kMs, sim::Kill{1}}});
    const auto conditions = why::conditions_of(why::HasLeadersLog{2}, run.at(510 * kMs));
    EXPECT_EQ(find(conditions, Need::ConflictComes), nullptr);
    ASSERT_NE(find(conditions, Need::LeaderNotBehind), nullptr);
    EXPECT_EQ(find(conditions, Need::LeaderNotBehind)->status, Status::Missing);
}

TEST(OldLeader, itself_waits_for_a_new_leader) {
    history::Run run = old_leader_and({{500 * kMs, sim::Kill{1}}});
    const auto conditions = why::conditions_of(why::IsUpToDate{0}, run.at(510 * kMs));
    ASSERT_NE(find(conditions, Need::HasLeader), nullptr);
    EXPECT_EQ(find(conditions, Need::HasLeader)->status, Status::Waits);
    EXPECT_EQ(find(conditions, Need::MajorityConnected)->status, Status::Missing);
}

TEST(OldLeader, is_outdated_even_if_no_node_leads_a_later_term) {
    history::Run run = old_leader_and({{500 * kMs, sim::Kill{1}}});
    const why::Claim claim = why::HasSteppedDown{0};
    const sim::World& world = run.at(510 * kMs);
    ASSERT_TRUE(why::is_applicable(claim, world));
    EXPECT_FALSE(why::is_true(claim, world));
    EXPECT_EQ(find(why::conditions_of(claim, world), Need::HearsOfLaterTerm)->other_term, 2U);
}

TEST(OldLeader, is_not_a_source_of_the_commit_index_for_others) {
    history::Run run =
        old_leader_and({{500 * kMs, sim::Kill{1}}, {501 * kMs, sim::Kill{2}}, {502 * kMs, sim::Restart{2}}});
    const auto conditions = why::conditions_of(why::KnowsCommitted{2, 1}, run.at(510 * kMs));
    EXPECT_EQ(find(conditions, Need::LeaderKnows), nullptr) << "it does not even have the entry";
    EXPECT_EQ(find(conditions, Need::HearsFromLeader), nullptr);
}

// The old leader will step down as soon as it hears of the others.
TEST(OldLeader, does_not_keep_an_entry_from_being_committed) {
    history::Run run = old_leader_and({{340 * kMs, sim::Kill{1}}, {345 * kMs, sim::Heal{}}});
    for (const why::Claim& claim : {why::Claim(why::Committed{2, 1}), why::Claim(why::KnowsCommitted{2, 1})}) {
        std::vector<Condition> conditions = why::conditions_of(claim, run.at(346 * kMs));
        const auto outlook = why::outlook_of(run, {0, 346 * kMs}, claim, 1'000'000);
        ASSERT_TRUE(outlook);
        why::settle(conditions, *outlook);
        EXPECT_EQ(find(conditions, Need::LeaderHasIt)->status, Status::Waits);
        EXPECT_EQ(find(conditions, Need::CarriedByNext)->status, Status::Missing);
    }
}

TEST(OldLeader, is_not_used_when_the_newest_leader_is_paused) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    history::Run run = run_of(5, {{100 * kMs, sim::FireTimer{0}},
                                  {300 * kMs, partition},
                                  {330 * kMs, sim::FireTimer{2}},
                                  {400 * kMs, sim::Request{1, 2, {raft::Op::Set, 8}}},
                                  {600 * kMs, sim::Request{1, 2, {raft::Op::Set, 9}}},
                                  {613 * kMs, sim::Pause{2}}});
    const auto conditions = why::conditions_of(why::HasLeadersLog{3}, run.at(640 * kMs));
    EXPECT_TRUE(std::ranges::any_of(conditions, [](const Condition& condition) {
        return condition.need == Need::Runs && condition.node == 2 && condition.status == Status::Missing;
    }));
    EXPECT_EQ(find(conditions, Need::PreviousMatches), nullptr);
}

// Here the leader of the majority is in an earlier term than a follower that comes back.
TEST(OldLeader, is_refused_by_a_node_of_a_later_term) {
    history::Run run = run_of(3, {{100 * kMs, sim::FireTimer{0}},
                                  {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                  {255 * kMs, sim::Isolate{2}},
                                  {1000 * kMs, sim::Heal{}}});
    const sim::World& world = run.at(1001 * kMs);
    ASSERT_EQ(why::present_leader(world), 0);
    const auto conditions = why::conditions_of(why::KnowsCommitted{2, 1}, world);
    EXPECT_EQ(find(conditions, Need::HearsFromLeader)->status, Status::Met);
    ASSERT_NE(find(conditions, Need::LeaderNotBehind), nullptr);
    EXPECT_EQ(find(conditions, Need::LeaderNotBehind)->status, Status::Missing);
}

// Both lead term 1, because no majority is needed.
TEST(OldLeader, the_running_one_of_two_leaders_of_one_term_counts) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.disabled_rules.insert(raft::Rule::LeadWithMajority);
    history::Run run(config, {{10 * why_tests::kMs, sim::FireTimer{0}},
                              {10 * why_tests::kMs, sim::FireTimer{1}},
                              {11 * why_tests::kMs, sim::Pause{0}},
                              {12 * why_tests::kMs, sim::Request{1, raft::NodeId{1}, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(40 * why_tests::kMs);
    ASSERT_EQ(world.servers[0].node.current_term, world.servers[1].node.current_term);
    const std::vector<why::Condition> conditions = why::conditions_of(why::HasLeadersLog{2}, world);
    const auto leads = std::ranges::find(conditions, why::Need::HasLeader, &why::Condition::need);
    ASSERT_NE(leads, conditions.end());
    EXPECT_EQ(leads->peer, 1);
}

// Node 0 commits an entry and is cut off with node 1 before it can announce the commit. The others then elect another
// leader.
TEST(OldLeader, still_sends_its_commit_index_to_its_follower) {
    history::Run run = run_of(5, {{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                                  {100 * kMs, sim::FireTimer{0}},
                                  {170 * kMs, sim::Request{1, 0, {raft::Op::Set, 8}}},
                                  {221 * kMs, sim::Partition{.group = {1, 1, 2, 2, 2}}},
                                  {222 * kMs, sim::FireTimer{2}}});
    const sim::World& world = run.at(240 * kMs);
    ASSERT_EQ(why::present_leader(world), 2);
    ASSERT_FALSE(why::is_true(why::KnowsCommitted{1, 1}, world));
    const Condition hears = copy_of(why::conditions_of(why::KnowsCommitted{1, 1}, world), Need::HearsFromLeader);
    EXPECT_EQ(hears.peer, 0);
    EXPECT_EQ(hears.status, Status::Waits);
    EXPECT_TRUE(why::is_true(why::KnowsCommitted{1, 1}, run.at(270 * kMs)));
}

// Nodes 2 to 4 have moved to the next term and stopped. Node 1 still hears from node 0.
TEST(OldLeader, keeps_its_follower_from_starting_an_election) {
    history::Run run = run_of(5, {{100 * kMs, sim::FireTimer{0}},
                                  {200 * kMs, sim::Partition{.group = {1, 1, 2, 2, 2}}},
                                  {210 * kMs, sim::FireTimer{2}},
                                  {300 * kMs, sim::Kill{2}},
                                  {300 * kMs, sim::Kill{3}},
                                  {300 * kMs, sim::Kill{4}}});
    const sim::World& world = run.at(400 * kMs);
    ASSERT_EQ(why::present_leader(world), std::nullopt);
    const Condition candidate = copy_of(why::conditions_of(why::HasLeader{}, world), Need::HasCandidate);
    EXPECT_EQ(candidate.status, Status::Missing);
    EXPECT_EQ(candidate.peer, 0);
    EXPECT_EQ(run.at(3000 * kMs).servers[1].node.role, raft::Role::Follower);
}

} // namespace
