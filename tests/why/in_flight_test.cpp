// Answers take in-flight messages into account, not only the current state of the nodes.
#include <gtest/gtest.h>

#include <algorithm>

#include "raft/why/answers/outlook.h"
#include "raft/why/safety/threats.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;
using why_tests::copy_of;
using why_tests::kMs;

constexpr std::uint64_t kEventBudget = 1'000'000;

sim::Config cluster(int nodes) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    return config;
}

// Every message takes 5 ms unless the inputs change the latency.
history::Run run_of(int nodes, std::vector<sim::TimedInput> inputs) {
    inputs.insert(inputs.begin(), {0, sim::Latency{{5 * kMs, 5 * kMs}}});
    return history::Run(cluster(nodes), inputs);
}

// Node 0 starts an election at 10 ms and waits 100 ms; its request takes 250 ms to reach node 1.
TEST(InFlight, a_vote_that_comes_too_late_to_count_is_still_granted) {
    sim::Config config = cluster(3);
    config.timing.election = {400 * kMs, 400 * kMs};
    sim::Timing shorter = config.timing;
    shorter.election = {100 * kMs, 100 * kMs};
    history::Run run(config, {{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                              {0, sim::Latency{{250 * kMs, 250 * kMs}, 0, 1}},
                              {1 * kMs, sim::Kill{2}},
                              {5 * kMs, sim::SetTiming{shorter}},
                              {10 * kMs, sim::FireTimer{0}}});
    const why::Claim claim = why::VotesFor{1, 0};
    const Condition condition = copy_of(why::conditions_of(claim, run.at(50 * kMs)), Need::IsAsked);
    EXPECT_EQ(condition.status, Status::Waits);
    EXPECT_EQ(condition.without, (std::vector<why::Without>{{1, Hindrance::TooLate}}));
    const auto outlook = why::outlook_of(run, {0, 50 * kMs}, claim, kEventBudget);
    ASSERT_TRUE(outlook);
    EXPECT_EQ(outlook->reached, 260 * kMs);
    EXPECT_EQ(run.at(260 * kMs).servers[1].node.voted_for, 0);
    EXPECT_GT(run.at(260 * kMs).servers[0].node.current_term, 1U);
}

TEST(InFlight, a_vote_that_will_be_refused_is_not_counted_on) {
    history::Run run = run_of(4, {{10 * kMs, sim::FireTimer{0}}, {10 * kMs, sim::FireTimer{1}}});
    const Condition votes = copy_of(why::conditions_of(why::Leads{1}, run.at(12 * kMs)), Need::HasVotes);
    EXPECT_EQ(votes.status, Status::Missing);
    EXPECT_EQ(votes.without, (std::vector<why::Without>{
                                 {0, Hindrance::OtherVote}, {2, Hindrance::OtherAsks}, {3, Hindrance::OtherAsks}}));
}

TEST(InFlight, of_two_candidates_the_one_that_will_win_is_named) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    history::Run run = run_of(5, {{10 * kMs, partition}, {20 * kMs, sim::FireTimer{0}}, {45 * kMs, sim::FireTimer{3}}});
    const auto conditions = why::conditions_of(why::HasLeader{}, run.at(46 * kMs));
    EXPECT_EQ(copy_of(conditions, Need::HasCandidate).node, 3) << "the other has more votes, and gets no third one";
    EXPECT_EQ(copy_of(conditions, Need::HasVotes).status, Status::Waits);
}

TEST(InFlight, a_vote_request_delays_the_next_candidate) {
    history::Run run = run_of(3, {{10 * kMs, sim::FireTimer{0}}, {12 * kMs, sim::Kill{0}}});
    const Condition next = copy_of(why::conditions_of(why::HasLeader{}, run.at(12 * kMs)), Need::HasCandidate);
    ASSERT_LT(next.node, 3);
    EXPECT_EQ(run.at(next.due - 1).servers[next.node].node.role, raft::Role::Follower);
    EXPECT_EQ(run.at(next.due).servers[next.node].node.role, raft::Role::Candidate);
}

TEST(InFlight, an_entry_reaches_a_majority_though_its_leader_has_stopped) {
    history::Run run = run_of(3, {{100 * kMs, sim::FireTimer{0}},
                                  {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                  {206 * kMs, sim::Kill{0}}});
    const Condition held = copy_of(why::conditions_of(why::Committed{0, 1}, run.at(207 * kMs)), Need::HeldByMajority);
    EXPECT_EQ(held.status, Status::Waits);
    EXPECT_EQ(copy_of(why::conditions_of(why::Committed{0, 1}, run.at(211 * kMs)), Need::HeldByMajority).have.size(),
              3);
}

TEST(Unnoticed, half_of_the_nodes_can_keep_an_entry_but_not_commit_it) {
    sim::Partition partition;
    partition.group[0] = partition.group[1] = 1;
    history::Run run = run_of(
        4,
        {{100 * kMs, sim::FireTimer{0}}, {195 * kMs, partition}, {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(300 * kMs);
    EXPECT_TRUE(why::threats_to(world, {1, 1}).empty());
    EXPECT_FALSE(why::is_committed_unnoticed(world, {1, 1}));
}

// The client asks only node 0, which is stopped, so it does not matter what the others need to elect a leader.
TEST(Outlook, a_client_of_a_stopped_node_gains_nothing_by_another_leader) {
    history::Run run = run_of(3, {{100 * kMs, sim::FireTimer{0}},
                                  {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                  {202 * kMs, sim::Kill{0}}});
    const std::vector<Condition> conditions = why::conditions_of(why::IsAnswered{1}, run.at(210 * kMs));
    ASSERT_EQ(conditions.size(), 1U);
    EXPECT_EQ(conditions.front().need, Need::AsksLeader);
}

// Node 0 is cut off with its entry, and replaces it when it receives the next leader's entry.
TEST(Outlook, says_that_an_entry_is_removed_and_ignores_its_replacement) {
    history::Run run = run_of(3, {{100 * kMs, sim::FireTimer{0}},
                                  {195 * kMs, sim::Cut{0, 1, false}},
                                  {195 * kMs, sim::Cut{0, 2, false}},
                                  {200 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}}});
    for (const why::Claim& claim : {why::Claim(why::Committed{0, 1}), why::Claim(why::KnowsCommitted{0, 1})}) {
        const auto outlook = why::outlook_of(run, {0, 210 * kMs}, claim, kEventBudget);
        ASSERT_TRUE(outlook);
        std::vector<Condition> conditions = why::conditions_of(claim, run.at(210 * kMs));
        why::settle(conditions, *outlook);
        EXPECT_TRUE(outlook->reached || copy_of(conditions, Need::StaysInLog).need == Need::StaysInLog);
        EXPECT_TRUE(std::ranges::none_of(conditions, &Condition::resolves));
    }
}

TEST(Outlook, a_majority_that_the_next_leader_will_replicate_to_is_not_missing) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    history::Run run = run_of(5, {{100 * kMs, sim::FireTimer{0}},
                                  {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                  {201 * kMs, partition},
                                  {240 * kMs, sim::Kill{0}},
                                  {245 * kMs, sim::Heal{}}});
    const why::Claim claim = why::Committed{1, 1};
    std::vector<Condition> conditions = why::conditions_of(claim, run.at(250 * kMs));
    const auto outlook = why::outlook_of(run, {0, 250 * kMs}, claim, kEventBudget);
    ASSERT_TRUE(outlook);
    why::settle(conditions, *outlook);
    const Condition held = copy_of(conditions, Need::HeldByMajority);
    EXPECT_EQ(held.have.size(), 2);
    EXPECT_EQ(held.status, Status::Waits);
    EXPECT_FALSE(held.resolves) << "it matters to the end";
}

TEST(Outlook, names_the_reason_for_repeated_split_votes) {
    sim::Config config = cluster(3);
    config.timing.election = {150 * kMs, 150 * kMs};
    history::Run run(config, {{0, sim::Latency{{5 * kMs, 5 * kMs}}}});
    const auto outlook = why::outlook_of(run, {0, 151 * kMs}, why::HasLeader{}, kEventBudget);
    ASSERT_TRUE(outlook && !outlook->reached);
    std::vector<Condition> conditions = why::conditions_of(why::HasLeader{}, run.at(151 * kMs));
    why::settle(conditions, *outlook);
    EXPECT_EQ(conditions.back().need, Need::ComesByItself);
    const why::Elections& elections = conditions.back().elections;
    EXPECT_GT(elections.all, 10);
    EXPECT_EQ(elections.without[static_cast<std::size_t>(why::NoWinner::VotesSplit)], elections.all);
}

// The client asked another node meanwhile.
TEST(InFlight, an_answer_is_attributed_to_the_node_that_sent_it) {
    history::Run run = run_of(3, {{10 * kMs, sim::FireTimer{0}},
                                  {100 * kMs, sim::Request{1, {}, {raft::Op::Set, 5}}},
                                  {116 * kMs, sim::Retry{1}}});
    const sim::World& world = run.at(117 * kMs);
    ASSERT_NE(sim::find_client(world, 1)->target, 0);
    const Condition condition = copy_of(why::conditions_of(why::IsAnswered{1}, world), Need::AnswerComes);
    EXPECT_EQ(condition.status, Status::Waits);
    EXPECT_EQ(condition.node, 0);
}

TEST(InFlight, a_retrying_client_waits_for_the_answer_to_its_retry) {
    history::Run run = run_of(3, {{10 * kMs, sim::FireTimer{0}},
                                  {100 * kMs, sim::Request{1, raft::NodeId{0}, {raft::Op::Set, 5}}},
                                  {112 * kMs, sim::Loss{100, {}, {}}}, // Loses the answer.
                                  {116 * kMs, sim::Loss{0, {}, {}}},
                                  {130 * kMs, sim::Retry{1}}});
    const Condition condition = copy_of(why::conditions_of(why::IsAnswered{1}, run.at(131 * kMs)), Need::AnswerComes);
    ASSERT_EQ(condition.without.size(), 1U);
    EXPECT_EQ(condition.without[0].by, Hindrance::Unknown);
    EXPECT_EQ(condition.due, sim::kNever);
}

TEST(InFlight, of_a_message_and_its_copy_the_first_counts) {
    constexpr sim::MessageId kVote = 2;
    history::Run run = run_of(
        2, {{10 * kMs, sim::FireTimer{0}}, {16 * kMs, sim::Copy{kVote}}, {17 * kMs, sim::Delay{kVote, 400 * kMs}}});
    const Condition votes = copy_of(why::conditions_of(why::Leads{0}, run.at(18 * kMs)), Need::HasVotes);
    ASSERT_EQ(votes.without.size(), 1U);
    EXPECT_EQ(votes.without[0].by, Hindrance::InFlight);
}

} // namespace
