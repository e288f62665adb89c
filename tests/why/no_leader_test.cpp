// Answers about claims that need a leader, when none can be elected or the leader sends nothing.
#include <gtest/gtest.h>

#include "raft/why/answers/outlook.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;
using why_tests::find;
using why_tests::kMs;

constexpr std::uint64_t kEventBudget = 1'000'000;

// Node 0 leads three nodes from 20 ms on. Every message takes 5 ms.
history::Run run_of(std::vector<sim::TimedInput> later_inputs, raft::RuleSet disabled = {}) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.disabled_rules = disabled;
    std::vector<sim::TimedInput> inputs{{0, sim::Latency{{5 * kMs, 5 * kMs}}}, {10 * kMs, sim::FireTimer{0}}};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return history::Run(config, inputs);
}

std::vector<Condition> settled(history::Run& run, const why::Claim& claim, sim::Time at) {
    std::vector<Condition> conditions = why::conditions_of(claim, run.at(at));
    const auto outlook = why::outlook_of(run, {0, at}, claim, kEventBudget);
    if (outlook) why::settle(conditions, *outlook);
    return conditions;
}

// Nodes 0 and 1 have the entry when nodes 0 and 2 stop.
TEST(NoLeader, an_entry_needs_more_than_another_request_if_no_majority_is_up) {
    history::Run run = run_of(
        {{50 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}}, {76 * kMs, sim::Kill{0}}, {77 * kMs, sim::Kill{2}}});
    const std::vector<Condition> conditions = why::conditions_of(why::Committed{1, 1}, run.at(100 * kMs));
    const Condition* connected = find(conditions, Need::MajorityConnected);
    ASSERT_NE(connected, nullptr);
    EXPECT_EQ(connected->status, Status::Missing);
    EXPECT_EQ(find(conditions, Need::LeaderHasIt)->status, Status::Missing);
}

// Node 1 has the entry, but its votes arrive too late; node 2 lacks the entry.
TEST(NoLeader, an_entry_needs_more_than_another_request_if_no_node_is_elected) {
    history::Run run = run_of({{40 * kMs, sim::Cut{0, 2, true}},
                               {50 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                               {76 * kMs, sim::Kill{0}},
                               {77 * kMs, sim::Latency{{400 * kMs, 400 * kMs}, 1, 2}}});
    const std::vector<Condition> conditions = settled(run, why::Committed{1, 1}, 100 * kMs);
    EXPECT_NE(find(conditions, Need::ComesByItself), nullptr);
}

TEST(NoLeader, a_voters_newer_log_is_not_the_reason_if_that_voter_could_lead) {
    history::Run run = run_of({{40 * kMs, sim::Cut{0, 2, true}},
                               {50 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                               {76 * kMs, sim::Kill{0}},
                               {77 * kMs, sim::Latency{{400 * kMs, 400 * kMs}, 1, 2}},
                               {100 * kMs, sim::FireTimer{2}}});
    const std::vector<Condition> conditions = settled(run, why::HasLeader{}, 120 * kMs);
    ASSERT_EQ(find(conditions, Need::HasVotes)->without,
              (std::vector<why::Without>{{0, Hindrance::Stopped, Hindrance::Cut, true}, {1, Hindrance::NewerLog}}));
    EXPECT_NE(find(conditions, Need::ComesByItself), nullptr);
}

TEST(NoLeader, any_majority_is_needed_after_too_many_failures) {
    history::Run run = run_of({{100 * kMs, sim::Kill{1}}, {200 * kMs, sim::Kill{2}}});
    EXPECT_NE(find(why::conditions_of(why::SurvivesFailure{}, run.at(150 * kMs)), Need::MoreThanMajority), nullptr);
    EXPECT_NE(find(why::conditions_of(why::SurvivesFailure{}, run.at(250 * kMs)), Need::AnyMajority), nullptr);
}

// Node 1 remains a candidate in the term that node 0 leads, and each heartbeat resets its timer.
TEST(NoLeader, an_endless_election_is_not_simulated_forever) {
    const raft::RuleSet disabled{raft::Rule::FollowLeaderOfThisTerm};
    history::Run run = run_of({}, disabled);
    const std::vector<Condition> conditions = why::conditions_of(why::Leads{1}, run.at(11 * kMs));
    ASSERT_NE(find(conditions, Need::WouldGetVotes), nullptr);
    EXPECT_EQ(find(conditions, Need::WouldGetVotes)->status, Status::Missing);
}

TEST(NoHeartbeats, nothing_is_expected_from_a_leader_that_sends_none) {
    const raft::RuleSet disabled{raft::Rule::HeartbeatWhenDue};
    history::Run run = run_of({{50 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}}}, disabled);
    const std::vector<Condition> conditions = why::conditions_of(why::Committed{0, 1}, run.at(100 * kMs));
    const Condition* stored = find(conditions, Need::StoredByMajority);
    ASSERT_NE(stored, nullptr);
    EXPECT_EQ(stored->status, Status::Missing);
    EXPECT_EQ(stored->without, (std::vector<why::Without>{{1, Hindrance::NothingSent}, {2, Hindrance::NothingSent}}));
}

// All have the entry when node 0 is paused. The next leader has it too, and commits it only with one of its own term.
TEST(NoLeader, a_paused_leader_soon_stops_being_the_reason) {
    history::Run run = run_of({{50 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}}, {76 * kMs, sim::Pause{0}}});
    const std::vector<Condition> conditions = settled(run, why::Committed{1, 1}, 100 * kMs);
    EXPECT_TRUE(find(conditions, Need::Runs)->resolves);
    ASSERT_NE(find(conditions, Need::OfLeadersTerm), nullptr);
    const Condition& last = conditions.back();
    EXPECT_TRUE(last.need == Need::OfLeadersTerm && last.later && last.status == Status::Missing);
}

} // namespace
