// Answers while the members of a cluster change.
#include <gtest/gtest.h>

#include <vector>

#include "raft/sim/logs.h"
#include "raft/why/safety/voters.h"
#include "raft/why/answers/outlook.h"
#include "raft/why/safety/threats.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Need;
using why::Status;
using why_tests::copy_of;
using why_tests::find;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kD;
using why_tests::kE;
using why_tests::kMs;

// A leads from 100 ms on, and has one entry committed at 290 ms.
std::vector<sim::TimedInput> with_leader_a(std::vector<sim::TimedInput> inputs) {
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

TEST(MembersAnswers, say_that_a_node_without_a_vote_never_starts_an_election) {
    history::Run run(eager_config(raft::NodeSet{kA, kB, kC}), with_leader_a({}));
    const auto conditions = why::conditions_of(why::Leads{kD}, run.at(400 * kMs));
    ASSERT_NE(find(conditions, Need::IsMember), nullptr);
    EXPECT_EQ(find(conditions, Need::Stands), nullptr) << "it has no timer that could fire";
    EXPECT_EQ(find(conditions, Need::WouldGetVotes), nullptr);
}

// D is a member according to the leader's log, but does not hear about it.
TEST(MembersAnswers, say_that_a_member_is_unaware_of_its_membership) {
    sim::Config config = eager_config(raft::NodeSet{kA, kB, kC});
    config.options.disabled_rules.insert(raft::Rule::CatchUpBeforeVoting);
    history::Run run(config, with_leader_a({{290 * kMs, sim::Isolate{kD}},
                                            {300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}}}));
    const auto membership_condition = [&](const why::Claim& claim) {
        return copy_of(why::conditions_of(claim, run.at(400 * kMs)), Need::IsMember);
    };
    EXPECT_EQ(membership_condition(why::Leads{kD}).which, why::Case::Unaware);
    EXPECT_EQ(membership_condition(why::Leads{kE}).which, why::Case::Usual) << "it is not a member";
}

TEST(MembersAnswers, say_what_a_server_that_joins_still_lacks) {
    history::Run cut(
        eager_config(raft::NodeSet{kA, kB, kC}),
        with_leader_a({{290 * kMs, sim::Isolate{kD}}, {300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4)}}}));
    const sim::World& world = cut.at(400 * kMs);
    EXPECT_EQ(why::false_claims(sim::NodeTarget{kD}, world).front(), why::Claim(why::HasVote{kD}));
    const why::Condition caught_up = copy_of(why::conditions_of(why::HasVote{kD}, world), Need::HasCaughtUp);
    EXPECT_EQ(caught_up.status, Status::Missing);
    EXPECT_EQ(caught_up.without, (std::vector<why::Without>{{kD, why::Hindrance::Cut}}));

    history::Run alone(eager_config(raft::NodeSet{kA, kB, kC}),
                       with_leader_a({{290 * kMs, sim::Kill{kB}},
                                      {290 * kMs, sim::Kill{kC}},
                                      {300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4)}},
                                      {400 * kMs, sim::ChangeMembers{raft::NodeSet::first(5)}}}));
    const why::Condition first =
        copy_of(why::conditions_of(why::HasVote{kE}, alone.at(500 * kMs)), Need::ChangeMayBegin);
    EXPECT_EQ(first.status, Status::Missing) << "the entry by which D joins is not committed";
    EXPECT_EQ(first.index, 2U);
}

// Only the leader had the change, and it has stopped.
TEST(MembersAnswers, count_by_the_configuration_in_the_entry) {
    sim::Config config = eager_config();
    config.options.nodes = 4;
    config.options.replicate = raft::Replicate::Heartbeat;
    history::Run run(
        config, with_leader_a({{400 * kMs, sim::ChangeMembers{raft::NodeSet::first(3)}}, {410 * kMs, sim::Kill{kA}}}));
    const why::Condition held =
        copy_of(why::conditions_of(why::Committed{kA, 2}, run.at(411 * kMs)), Need::HeldByMajority);
    EXPECT_EQ(held.members, raft::NodeSet::first(3));
    EXPECT_EQ(held.needed, 2);
}

TEST(MembersAnswers, say_that_a_leader_sends_nothing_to_a_non_member) {
    history::Run run(eager_config(raft::NodeSet{kA, kB, kC}), with_leader_a({{600 * kMs, sim::Kill{kA}}}));
    const sim::World& world = run.at(400 * kMs);
    for (const why::Claim& claim : {why::Claim(why::HasLeadersLog{kD}), why::Claim(why::IsUpToDate{kD})}) {
        const auto conditions = why::conditions_of(claim, world);
        EXPECT_EQ(copy_of(conditions, Need::IsSentLog).peer, kA);
        EXPECT_EQ(find(conditions, Need::HearsFromLeader), nullptr);
        EXPECT_EQ(find(conditions, Need::EntriesCome), nullptr);
    }
    const auto later = why::conditions_of(why::IsUpToDate{kD}, run.at(601 * kMs));
    EXPECT_EQ(copy_of(later, Need::IsSentLog).peer, raft::kNobody) << "nor does the next leader";
}

// D and E do not hear that they were removed, and keep starting elections.
TEST(MembersAnswers, say_why_a_removed_node_wins_no_election) {
    sim::Config config = eager_config();
    config.options.extensions.insert(raft::Rule::DisregardCandidates);
    history::Run run(config, with_leader_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC}}}}));
    const auto conditions = why::conditions_of(why::Leads{kE}, run.at(900 * kMs));
    EXPECT_EQ(copy_of(conditions, Need::IsMember).index, 3U);
    EXPECT_EQ(find(conditions, Need::HasVotes), nullptr);
}

// B and C lack the entry. Either could win the other's vote; D and E have no vote.
TEST(MembersAnswers, ignore_votes_of_non_members_in_threats_to_an_entry) {
    history::Run run(
        eager_config(raft::NodeSet{kA, kB, kC}),
        with_leader_a({{390 * kMs, sim::Isolate{kA}}, {400 * kMs, sim::Request{1, kA, {raft::Op::Set, 6}}}}));
    const auto threats = why::threats_to(run.at(450 * kMs), {2, 1});
    ASSERT_EQ(threats.size(), 2U);
    for (const why::Threat& threat : threats)
        EXPECT_EQ(threat.voters, (raft::NodeSet{kB, kC})) << "for node " << int{threat.node};
}

// Each node uses the configuration in its own log: A the new one, D the old one.
TEST(MembersAnswers, use_the_configuration_of_the_node_in_question) {
    sim::Partition partition;
    partition.group[kD] = partition.group[kE] = 1;
    history::Run run(
        eager_config(),
        with_leader_a({{290 * kMs, partition}, {300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kD, kE}, false}}}));
    const sim::World& world = run.at(400 * kMs);
    const why::Condition stored = copy_of(why::conditions_of(why::Committed{kA, 2}, world), Need::StoredByMajority);
    EXPECT_EQ(stored.of, raft::Quorum::Group::NewMembers);
    EXPECT_EQ(stored.members.size(), 3);
    EXPECT_EQ(stored.needed, 2);
    const why::Condition votes = copy_of(why::conditions_of(why::Leads{kD}, world), Need::WouldGetVotes);
    EXPECT_EQ(votes.members.size(), 5);
    EXPECT_EQ(votes.needed, 3);
}

// Too many old members are stopped, while one of the new members will answer soon.
TEST(MembersAnswers, require_both_majorities_of_a_joint_configuration) {
    why::Condition counted{.have = raft::NodeSet{kA}};
    counted.without = {{kB, why::Hindrance::Stopped}, {kC, why::Hindrance::Stopped}, {kD, why::Hindrance::InFlight}};
    why::count_members(counted, {raft::NodeSet{kA, kD}, raft::NodeSet{kA, kB, kC}});
    EXPECT_EQ(counted.of, raft::Quorum::Group::OldMembers);
    EXPECT_EQ(why::standing_of(counted), Status::Missing);
}

// A counts four members. B and C lack the entry and still count three, so they need only each other's votes.
TEST(MembersAnswers, find_threats_under_the_previous_configuration) {
    sim::Partition partition;
    partition.group[kB] = partition.group[kC] = 1;
    history::Run run(eager_config(raft::NodeSet{kA, kB, kC}),
                     with_leader_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}},
                                    {301 * kMs, partition},
                                    {400 * kMs, sim::Request{1, kA, {raft::Op::Set, 7}}}}));
    const sim::World& world = run.at(500 * kMs);
    const raft::Index last = world.servers[kA].node.log.last_index();
    EXPECT_FALSE(why::is_true(why::IsSafe{kA, last}, world));
}

// Failures of non-members do not matter, so they need no repair.
TEST(MembersAnswers, name_only_members_whose_failure_counts) {
    history::Run run(
        eager_config(raft::NodeSet{kA, kB, kC}),
        with_leader_a({{300 * kMs, sim::Kill{kB}}, {300 * kMs, sim::Kill{kD}}, {300 * kMs, sim::Isolate{kE}}}));
    const auto conditions = why::conditions_of(why::SurvivesFailure{}, run.at(400 * kMs));
    const why::Condition group = copy_of(conditions, Need::MoreThanMajority);
    EXPECT_EQ(group.without, (std::vector<why::Without>{{kB, why::Hindrance::Stopped}}));
}

// The change reached only A, which stopped, and F. The others elect a leader under the previous configuration.
TEST(MembersAnswers, count_failures_by_the_configuration_of_a_node_that_can_win) {
    sim::Config config = eager_config(raft::NodeSet::first(5));
    config.options.nodes = 6;
    sim::Partition partition;
    for (const raft::NodeId node : {kB, kC, kD, kE})
        partition.group[node] = 1;
    history::Run run(config, with_leader_a({{400 * kMs, sim::ChangeMembers{raft::NodeSet::first(6)}},
                                            {455 * kMs, partition},
                                            {480 * kMs, sim::Kill{kA}},
                                            {485 * kMs, sim::Heal{}}}));
    EXPECT_EQ(why::deciding_members(run.at(490 * kMs)).members, raft::NodeSet::first(5));
}

TEST(MembersAnswers, say_that_a_client_asks_a_non_member_regardless_of_its_link) {
    history::Run run(
        eager_config(raft::NodeSet{kA, kB, kC}),
        with_leader_a({{350 * kMs, sim::Cut{kA, kD, true}}, {360 * kMs, sim::Request{2, kD, {raft::Op::Get, 0}}}}));
    const auto condition = copy_of(why::conditions_of(why::IsAnswered{2}, run.at(380 * kMs)), Need::AsksLeader);
    EXPECT_EQ(condition.status, Status::Missing);
    EXPECT_TRUE(condition.without.empty());
}

// A leader that continues a membership change appends a no-op, which also commits earlier entries.
TEST(MembersAnswers, require_no_request_while_a_membership_change_continues) {
    history::Run run(eager_config(), with_leader_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}},
                                                    {325 * kMs, sim::Kill{kA}},
                                                    {325 * kMs, sim::Kill{kC}}}));
    const auto conditions = why::conditions_of(why::KnowsCommitted{kB, 2}, run.at(400 * kMs));
    EXPECT_EQ(find(conditions, Need::CarriedByNext), nullptr);
}

// Node A makes B the only member, and then takes a request. Each message has room for one entry.
TEST(MembersAnswers, find_threats_under_an_upcoming_configuration) {
    const auto two_members = [](std::vector<sim::TimedInput> inputs) {
        sim::Config config = eager_config();
        config.options.nodes = 2;
        config.timing.latency = {5 * kMs, 5 * kMs};
        config.timing.max_entries = 1;
        inputs.insert(inputs.begin(), {{300 * kMs, sim::ChangeMembers{raft::NodeSet{kB}}},
                                       {301 * kMs, sim::Request{2, kA, {raft::Op::Set, 8}}}});
        return history::Run(config, with_leader_a(std::move(inputs)));
    };
    history::Run run = two_members({});
    const sim::World& world = run.at(307 * kMs);
    ASSERT_EQ(world.servers[kA].node.log.last_index(), 3U);
    EXPECT_FALSE(why::is_true(why::IsSafe{kA, 3}, world));
    EXPECT_EQ(find(why::conditions_of(why::IsSafe{kA, 3}, world), Need::NobodyLeadsWithout)->have, raft::NodeSet{kB});
    // The threat is real: B gets the entry that makes it the only member, and A stops.
    history::Run stopped = two_members({{309 * kMs, sim::Kill{kA}}});
    const raft::Node& alone = stopped.at(1000 * kMs).servers[kB].node;
    EXPECT_EQ(alone.role, raft::Role::Leader);
    EXPECT_FALSE(sim::contains_entry(alone.log, {3, 1})) << "the request";
}

// D does not know yet that it is a member. Once it does, the leader's heartbeats keep it from starting an election.
TEST(MembersAnswers, name_what_is_still_missing_after_the_in_flight_entry_arrives) {
    history::Run run(eager_config(raft::NodeSet{kA, kB, kC}),
                     with_leader_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4)}}}));
    sim::Time at = 300 * kMs;
    while (!run.at(at).servers[kA].node.configuration.contains(kD))
        at += kMs;
    std::vector<why::Condition> conditions = why::conditions_of(why::Leads{kD}, run.at(at));
    ASSERT_EQ(copy_of(conditions, Need::IsMember).which, why::Case::Unaware);
    why::settle(conditions, *why::outlook_of(run, {0, at}, why::Leads{kD}, 1'000'000));
    EXPECT_TRUE(copy_of(conditions, Need::IsMember).resolves);
    EXPECT_EQ(copy_of(conditions, Need::Stands).status, Status::Missing);
    EXPECT_EQ(copy_of(conditions, Need::Stands).peer, kA);
}

} // namespace
