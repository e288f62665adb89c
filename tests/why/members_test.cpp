// Answers while the members of a cluster change.
#include <gtest/gtest.h>

#include <vector>

#include "raft/sim/log_of.h"
#include "raft/why/deciding_members.h"
#include "raft/why/outlook.h"
#include "raft/why/threats.h"
#include "tests/why/find_condition.h"
#include "tests/why/story.h"

namespace {

using why::Need;
using why::Standing;
using why_tests::copy_of;
using why_tests::find;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kD;
using why_tests::kE;
using why_tests::kMs;

// A leads from 100 ms on, and has one entry committed at 290 ms.
std::vector<sim::TimedInput> led_by_a(std::vector<sim::TimedInput> then) {
    then.insert(then.begin(), {{100 * kMs, sim::FireTimer{kA}}, {150 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}});
    return then;
}

sim::Config at_once(raft::NodeSet members = {}) {
    sim::Config config;
    config.options.replicate = raft::Replicate::AtOnce;
    config.options.first_members = members;
    return config;
}

TEST(MembersAnswers, say_that_a_node_without_a_vote_never_stands) {
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}), led_by_a({}));
    const auto conditions = why::conditions_of(why::Leads{kD}, run.at(400 * kMs));
    ASSERT_NE(find(conditions, Need::IsMember), nullptr);
    EXPECT_EQ(find(conditions, Need::Stands), nullptr) << "it has no timer that could fire";
    EXPECT_EQ(find(conditions, Need::WouldGetVotes), nullptr);
}

// D is a member by the leader's log, and does not hear of that.
TEST(MembersAnswers, do_not_deny_that_a_node_is_a_member_which_does_not_know_it) {
    sim::Config config = at_once(raft::NodeSet{kA, kB, kC});
    config.options.switched_off.insert(raft::Rule::CatchUpBeforeVoting);
    sim::Run run(config, led_by_a({{290 * kMs, sim::Isolate{kD}},
                                   {300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}}}));
    const auto needs = [&](const why::Claim& claim) {
        return copy_of(why::conditions_of(claim, run.at(400 * kMs)), Need::IsMember);
    };
    EXPECT_EQ(needs(why::Leads{kD}).which, why::Case::Unaware);
    EXPECT_EQ(needs(why::Leads{kE}).which, why::Case::Usual) << "it is none";
}

TEST(MembersAnswers, say_what_a_server_that_joins_still_lacks) {
    sim::Run cut(at_once(raft::NodeSet{kA, kB, kC}),
                 led_by_a({{290 * kMs, sim::Isolate{kD}}, {300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4)}}}));
    const sim::World& world = cut.at(400 * kMs);
    EXPECT_EQ(why::false_claims(sim::NodeTarget{kD}, world).front(), why::Claim(why::HasVote{kD}));
    const why::Condition caught_up = copy_of(why::conditions_of(why::HasVote{kD}, world), Need::HasCaughtUp);
    EXPECT_EQ(caught_up.standing, Standing::Missing);
    EXPECT_EQ(caught_up.without, (std::vector<why::Without>{{kD, why::Hindrance::Cut}}));

    sim::Run alone(at_once(raft::NodeSet{kA, kB, kC}),
                   led_by_a({{290 * kMs, sim::Kill{kB}},
                             {290 * kMs, sim::Kill{kC}},
                             {300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4)}},
                             {400 * kMs, sim::ChangeMembers{raft::NodeSet::first(5)}}}));
    const why::Condition first =
        copy_of(why::conditions_of(why::HasVote{kE}, alone.at(500 * kMs)), Need::ChangeMayBegin);
    EXPECT_EQ(first.standing, Standing::Missing) << "the entry by which D joins is not committed";
    EXPECT_EQ(first.index, 2U);
}

// The leader was the only one to have the change, and has stopped.
TEST(MembersAnswers, count_by_the_members_that_the_entry_names) {
    sim::Config config = at_once();
    config.options.nodes = 4;
    config.options.replicate = raft::Replicate::Heartbeat;
    sim::Run run(config,
                 led_by_a({{400 * kMs, sim::ChangeMembers{raft::NodeSet::first(3)}}, {410 * kMs, sim::Kill{kA}}}));
    const why::Condition held =
        copy_of(why::conditions_of(why::Committed{kA, 2}, run.at(411 * kMs)), Need::HeldByMajority);
    EXPECT_EQ(held.members, raft::NodeSet::first(3));
    EXPECT_EQ(held.needed, 2);
}

TEST(MembersAnswers, say_that_a_leader_sends_nothing_to_a_node_that_is_no_member) {
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}), led_by_a({{600 * kMs, sim::Kill{kA}}}));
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

// D and E do not hear that they were removed, and go on standing for election.
TEST(MembersAnswers, say_why_a_removed_node_wins_no_election) {
    sim::Config config = at_once();
    config.options.additions.insert(raft::Rule::DisregardCandidates);
    sim::Run run(config, led_by_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC}}}}));
    const auto conditions = why::conditions_of(why::Leads{kE}, run.at(900 * kMs));
    EXPECT_EQ(copy_of(conditions, Need::IsMember).index, 3U);
    EXPECT_EQ(find(conditions, Need::HasVotes), nullptr);
}

// B and C lack the entry. Either could win the other's vote; D and E have none.
TEST(MembersAnswers, count_no_votes_of_others_against_an_entry) {
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}),
                 led_by_a({{390 * kMs, sim::Isolate{kA}}, {400 * kMs, sim::Request{1, kA, {raft::Op::Set, 6}}}}));
    const auto threats = why::threats_to(run.at(450 * kMs), {2, 1});
    ASSERT_EQ(threats.size(), 2U);
    for (const why::Threat& one : threats)
        EXPECT_EQ(one.voters, (raft::NodeSet{kB, kC})) << "for node " << int{one.node};
}

// Each node counts the members in its own log: A those of the change, D those before.
TEST(MembersAnswers, count_as_the_node_counts_that_they_are_about) {
    sim::Partition parts;
    parts.group[kD] = parts.group[kE] = 1;
    sim::Run run(at_once(),
                 led_by_a({{290 * kMs, parts}, {300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kD, kE}, false}}}));
    const sim::World& world = run.at(400 * kMs);
    const why::Condition stored = copy_of(why::conditions_of(why::Committed{kA, 2}, world), Need::StoredByMajority);
    EXPECT_EQ(stored.of, raft::Quorum::Of::NewMembers);
    EXPECT_EQ(stored.members.size(), 3);
    EXPECT_EQ(stored.needed, 2);
    const why::Condition votes = copy_of(why::conditions_of(why::Leads{kD}, world), Need::WouldGetVotes);
    EXPECT_EQ(votes.members.size(), 5);
    EXPECT_EQ(votes.needed, 3);
}

// One of the old members is missing for good, and one of the new ones answers soon.
TEST(MembersAnswers, do_not_promise_what_only_one_of_two_majorities_can_give) {
    why::Condition counted{.have = raft::NodeSet{kA}};
    counted.without = {{kB, why::Hindrance::Stopped}, {kC, why::Hindrance::Stopped}, {kD, why::Hindrance::UnderWay}};
    why::count_members(counted, {raft::NodeSet{kA, kD}, raft::NodeSet{kA, kB, kC}});
    EXPECT_EQ(counted.of, raft::Quorum::Of::OldMembers);
    EXPECT_EQ(why::standing_of(counted), Standing::Missing);
}

// A counts four members, of whom three lack the entry; B and C still count three, and need no more than each other.
TEST(MembersAnswers, know_who_could_lead_by_the_members_before) {
    sim::Partition parts;
    parts.group[kB] = parts.group[kC] = 1;
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}),
                 led_by_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}},
                           {301 * kMs, parts},
                           {400 * kMs, sim::Request{1, kA, {raft::Op::Set, 7}}}}));
    const sim::World& world = run.at(500 * kMs);
    const raft::Index last = world.servers[kA].node.log.last_index();
    EXPECT_FALSE(why::is_true(why::IsSafe{kA, last}, world));
}

// The failures of others do not matter, so they need no repair.
TEST(MembersAnswers, name_only_members_whose_failure_counts) {
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}),
                 led_by_a({{300 * kMs, sim::Kill{kB}}, {300 * kMs, sim::Kill{kD}}, {300 * kMs, sim::Isolate{kE}}}));
    const auto conditions = why::conditions_of(why::SurvivesFailure{}, run.at(400 * kMs));
    const why::Condition group = copy_of(conditions, Need::MoreThanMajority);
    EXPECT_EQ(group.without, (std::vector<why::Without>{{kB, why::Hindrance::Stopped}}));
}

// The change reached only A, which stopped, and F. The others elect by the members before.
TEST(MembersAnswers, count_failures_by_the_members_of_a_node_that_can_win) {
    sim::Config config = at_once(raft::NodeSet::first(5));
    config.options.nodes = 6;
    sim::Partition parts;
    for (const raft::NodeId node : {kB, kC, kD, kE})
        parts.group[node] = 1;
    sim::Run run(config, led_by_a({{400 * kMs, sim::ChangeMembers{raft::NodeSet::first(6)}},
                                   {455 * kMs, parts},
                                   {480 * kMs, sim::Kill{kA}},
                                   {485 * kMs, sim::Heal{}}}));
    EXPECT_EQ(why::deciding_members(run.at(490 * kMs)).members, raft::NodeSet::first(5));
}

TEST(MembersAnswers, say_that_a_client_asks_no_member_whether_or_not_its_link_works) {
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}),
                 led_by_a({{350 * kMs, sim::Cut{kA, kD, true}}, {360 * kMs, sim::Request{2, kD, {raft::Op::Get, 0}}}}));
    const auto asks = copy_of(why::conditions_of(why::IsAnswered{2}, run.at(380 * kMs)), Need::AsksLeader);
    EXPECT_EQ(asks.standing, Standing::Missing);
    EXPECT_TRUE(asks.without.empty());
}

// A leader that goes on with a change of members appends a no-op, which carries earlier entries along.
TEST(MembersAnswers, ask_for_no_request_where_a_change_of_members_goes_on) {
    sim::Run run(at_once(), led_by_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet{kA, kB, kC, kD}}},
                                      {325 * kMs, sim::Kill{kA}},
                                      {325 * kMs, sim::Kill{kC}}}));
    const auto conditions = why::conditions_of(why::KnowsCommitted{kB, 2}, run.at(400 * kMs));
    EXPECT_EQ(find(conditions, Need::CarriedByNext), nullptr);
}

// Node A makes B the only member, and then takes a request. Each message has room for one entry.
TEST(MembersAnswers, know_who_could_lead_by_the_members_to_come) {
    const auto two_members = [](std::vector<sim::TimedInput> more) {
        sim::Config config = at_once();
        config.options.nodes = 2;
        config.timing.latency = {5 * kMs, 5 * kMs};
        config.timing.max_entries = 1;
        more.insert(more.begin(), {{300 * kMs, sim::ChangeMembers{raft::NodeSet{kB}}},
                                   {301 * kMs, sim::Request{2, kA, {raft::Op::Set, 8}}}});
        return sim::Run(config, led_by_a(std::move(more)));
    };
    sim::Run run = two_members({});
    const sim::World& world = run.at(307 * kMs);
    ASSERT_EQ(world.servers[kA].node.log.last_index(), 3U);
    EXPECT_FALSE(why::is_true(why::IsSafe{kA, 3}, world));
    EXPECT_EQ(find(why::conditions_of(why::IsSafe{kA, 3}, world), Need::NobodyLeadsWithout)->have, raft::NodeSet{kB});
    // So it is: B gets the entry that makes it the only member, and A stops.
    sim::Run stopped = two_members({{309 * kMs, sim::Kill{kA}}});
    const raft::Node& alone = stopped.at(1000 * kMs).servers[kB].node;
    EXPECT_EQ(alone.role, raft::Role::Leader);
    EXPECT_FALSE(sim::holds(alone.log, {3, 1})) << "the request";
}

// D does not know yet that it is a member. When it does, the leader's heartbeats keep it from standing.
TEST(MembersAnswers, name_more_than_an_entry_that_is_on_its_way) {
    sim::Run run(at_once(raft::NodeSet{kA, kB, kC}),
                 led_by_a({{300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4)}}}));
    sim::Time at = 300 * kMs;
    while (!run.at(at).servers[kA].node.configuration.contains(kD))
        at += kMs;
    std::vector<why::Condition> conditions = why::conditions_of(why::Leads{kD}, run.at(at));
    ASSERT_EQ(copy_of(conditions, Need::IsMember).which, why::Case::Unaware);
    why::settle(conditions, *why::outlook_of(run, {0, at}, why::Leads{kD}, 1'000'000));
    EXPECT_TRUE(copy_of(conditions, Need::IsMember).resolves);
    EXPECT_EQ(copy_of(conditions, Need::Stands).standing, Standing::Missing);
    EXPECT_EQ(copy_of(conditions, Need::Stands).peer, kA);
}

} // namespace
