// Answers when messages, timing or a disabled rule keep a claim from becoming true, and no node is to blame.
#include <gtest/gtest.h>

#include "raft/why/answers/outlook.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Need;
using why::NoWinner;
using why::Status;
using why_tests::copy_of;
using why_tests::kMs;
using why_tests::three_nodes;

constexpr std::uint64_t kEnough = 1'000'000;

// Returns what is missing for the claim if there are no further inputs.
std::vector<Condition> missing(history::Run& run, sim::Time at, const why::Claim& claim) {
    std::vector<Condition> conditions = why::conditions_of(claim, run.at(at));
    const auto outlook = why::outlook_of(run, {0, at}, claim, kEnough);
    EXPECT_TRUE(outlook && !outlook->reached);
    if (outlook) why::settle(conditions, *outlook);
    std::erase_if(conditions, [](const Condition& one) { return one.status != Status::Missing || one.resolves; });
    return conditions;
}

int without(const Condition& condition, NoWinner reason) {
    return condition.elections.without[static_cast<std::size_t>(reason)];
}

// An answer takes 400 ms, and the longest timeout is 300 ms (§5.6).
TEST(Hindered, votes_come_after_the_candidates_own_timeout) {
    history::Run run(three_nodes(), {{0, sim::Latency{{200 * kMs, 200 * kMs}, {}, {}}}, {0, sim::Kill{2}}});
    const Condition elected = copy_of(missing(run, 400 * kMs, why::HasLeader{}), Need::ComesByItself);
    EXPECT_GT(without(elected, NoWinner::VotesLate) + without(elected, NoWinner::LaterTerm), 10);
    EXPECT_EQ(elected.elections.won, 0);
}

TEST(Hindered, votes_are_lost) {
    history::Run run(three_nodes(), {{0, sim::Loss{95, {}, {}}}, {0, sim::Kill{2}}});
    const Condition elected = copy_of(missing(run, 400 * kMs, why::HasLeader{}), Need::ComesByItself);
    EXPECT_GT(without(elected, NoWinner::VotesLost), elected.elections.all / 2);
}

TEST(Hindered, answers_to_a_client_are_lost) {
    history::Run run(three_nodes(), {{10 * kMs, sim::FireTimer{0}},
                                     {200 * kMs, sim::Loss{95, {}, {}}},
                                     {200 * kMs, sim::Loss{0, raft::NodeId{0}, {}}},
                                     {210 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    EXPECT_GT(copy_of(missing(run, 220 * kMs, why::IsAnswered{1}), Need::ComesByItself).lost_messages, 0);
}

TEST(Hindered, a_log_is_never_equal_to_one_that_grows) {
    history::Run run(three_nodes(), {{0, sim::Latency{{200 * kMs, 200 * kMs}, 0, 1}},
                                     {10 * kMs, sim::FireTimer{0}},
                                     {100 * kMs, sim::Load{1, 200, {}, {raft::Op::Add, 1}}}});
    const Condition grows = copy_of(missing(run, 500 * kMs, why::HasLeadersLog{1}), Need::NoNewEntries);
    EXPECT_EQ(grows.node, 1);
    EXPECT_EQ(grows.peer, 0);
}

TEST(Hindered, a_disabled_rule_is_named) {
    const std::vector<sim::TimedInput> inputs{{10 * kMs, sim::FireTimer{0}},
                                              {100 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}};
    history::Run applies_nothing(three_nodes({raft::Rule::ApplyWhatIsCommitted}), inputs);
    EXPECT_EQ(copy_of(missing(applies_nothing, 300 * kMs, why::IsAnswered{1}), Need::Applies).node, 0);
    EXPECT_EQ(copy_of(missing(applies_nothing, 300 * kMs, why::IsUpToDate{1}), Need::Applies).node, 1);
    history::Run learns_nothing(three_nodes({raft::Rule::CommitWhatLeaderCommitted}), inputs);
    const Condition reported =
        copy_of(missing(learns_nothing, 300 * kMs, why::KnowsCommitted{1, 1}), Need::HearsFromLeader);
    EXPECT_EQ(reported.which, why::Case::RuleOff);
}

// Node 2 was removed and knows no leader, and the client asks no other.
TEST(Hindered, a_client_gets_nowhere_with_a_non_member) {
    const raft::NodeSet members = raft::NodeSet::first(2);
    history::Run run(three_nodes(), {{10 * kMs, sim::FireTimer{0}},
                                     {100 * kMs, sim::ChangeMembers{members, true}},
                                     {400 * kMs, sim::Kill{2}},
                                     {410 * kMs, sim::Restart{2}},
                                     {420 * kMs, sim::Request{1, raft::NodeId{2}, {raft::Op::Set, 5}}}});
    const Condition asks = copy_of(missing(run, 480 * kMs, why::IsAnswered{1}), Need::AsksLeader);
    EXPECT_EQ(asks.node, 2);
    EXPECT_TRUE(asks.without.empty());
}

TEST(Hindered, a_read_is_not_answered_where_nothing_is_applied) {
    sim::Config config = three_nodes({raft::Rule::ApplyWhatIsCommitted});
    config.options.extensions.insert(raft::Rule::ReadIndex);
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}}, {100 * kMs, sim::Request{1, 0, {raft::Op::Get, 0}}}});
    EXPECT_EQ(copy_of(missing(run, 300 * kMs, why::IsAnswered{1}), Need::Applies).node, 0);
}

// With Pre-Vote node 1 remains a follower, and a majority hears the leader.
TEST(Hindered, a_client_gets_nowhere_with_a_node_that_hears_no_leader) {
    sim::Config config = three_nodes();
    config.options.extensions.insert(raft::Rule::PreVote);
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}},
                              {100 * kMs, sim::Loss{100, 0, 1}},
                              {600 * kMs, sim::Request{1, raft::NodeId{1}, {raft::Op::Set, 5}}}});
    const Condition asks = copy_of(missing(run, 700 * kMs, why::IsAnswered{1}), Need::AsksLeader);
    EXPECT_EQ(asks.node, 1);
    EXPECT_EQ(asks.without, (std::vector<why::Without>{{1, why::Hindrance::Lossy}}));
}

// The next leader has the request and commits it, but the client did not ask that node.
TEST(Hindered, a_client_gets_nowhere_with_a_node_that_is_stopped) {
    sim::Config config = three_nodes();
    config.options.extensions = {raft::Rule::BeginTermWithNoOp};
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                              {240 * kMs, sim::Kill{0}}});
    const Condition asks = copy_of(missing(run, 1000 * kMs, why::IsAnswered{1}), Need::AsksLeader);
    EXPECT_EQ(asks.without, (std::vector<why::Without>{{0, why::Hindrance::Stopped}}));
}

// Its links are cut, so no message of the leader would keep it from starting an election.
TEST(Hindered, a_stopped_node_would_not_hear_the_leader) {
    history::Run run(three_nodes(),
                     {{100 * kMs, sim::FireTimer{0}}, {500 * kMs, sim::Isolate{1}}, {520 * kMs, sim::Kill{1}}});
    const std::vector<Condition> conditions = why::conditions_of(why::Leads{1}, run.at(700 * kMs));
    EXPECT_EQ(why_tests::find(conditions, Need::Stands), nullptr);
    EXPECT_EQ(copy_of(conditions, Need::MajorityConnected).status, Status::Missing);
}

TEST(Hindered, a_follower_that_takes_a_request_itself_does_not_answer_it) {
    history::Run run(three_nodes({raft::Rule::AppendOnlyAsLeader}),
                     {{10 * kMs, sim::FireTimer{0}}, {100 * kMs, sim::Request{1, 1, {raft::Op::Set, 5}}}});
    const Condition asks = copy_of(missing(run, 130 * kMs, why::IsAnswered{1}), Need::AsksLeader);
    EXPECT_EQ(asks.node, 1);
    EXPECT_EQ(asks.which, why::Case::TookIt) << "its own entry";
}

// Node 3 is not a member. It heard from node 0 while it was being added, and from no other leader since.
TEST(Hindered, a_client_is_sent_to_a_former_leader_by_a_non_member) {
    sim::Config config;
    config.options.nodes = 4;
    config.options.initial_members = raft::NodeSet::first(3);
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}},
                              {50 * kMs, sim::Request{2, 0, {raft::Op::Set, 5}}},
                              {200 * kMs, sim::Isolate{3}},
                              {200 * kMs, sim::RestoreLink{0, 3, false}},
                              {210 * kMs, sim::ChangeMembers{raft::NodeSet::first(4), true}},
                              {300 * kMs, sim::ChangeMembers{raft::NodeSet::first(3), true}},
                              {310 * kMs, sim::Kill{0}},
                              {900 * kMs, sim::Request{1, raft::NodeId{3}, {raft::Op::Set, 5}}}});
    ASSERT_EQ(run.at(890 * kMs).servers[3].node.leader, 0);
    const Condition asks = copy_of(missing(run, 950 * kMs, why::IsAnswered{1}), Need::AsksLeader);
    EXPECT_EQ(asks.node, 3);
    EXPECT_EQ(asks.peer, 0);
}

// The client asks one node after the other, and most of them have stopped. The leader has its request all the time.
TEST(Hindered, a_request_waits_for_a_majority_whomever_the_client_asks) {
    history::Run run({}, {{10 * kMs, sim::FireTimer{0}},
                          {100 * kMs, sim::Kill{2}},
                          {100 * kMs, sim::Kill{3}},
                          {100 * kMs, sim::Kill{4}},
                          {110 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}}});
    int asks_another = 0;
    for (sim::Time at = 300 * kMs; at < 4000 * kMs; at += 200 * kMs) {
        const sim::World& world = run.at(at);
        ASSERT_NE(world.servers[0].node.log.last_index(), 0U);
        asks_another += world.clients.front().target != 0 ? 1 : 0;
        const Condition stored = copy_of(why::conditions_of(why::IsAnswered{1}, world), Need::StoredByMajority);
        EXPECT_EQ(stored.status, why::Status::Missing) << at;
    }
    EXPECT_GT(asks_another, 0);
}

// Nobody can be elected either, but that is no reason why the message does not arrive.
TEST(Hindered, a_message_is_lost_where_its_receiver_has_stopped) {
    history::Run run(three_nodes(),
                     {{10 * kMs, sim::FireTimer{0}}, {11 * kMs, sim::Kill{1}}, {11 * kMs, sim::Kill{2}}});
    const sim::World& world = run.at(12 * kMs);
    ASSERT_FALSE(world.network.in_flight().empty());
    const why::Claim claim = why::Arrives{(*world.network.in_flight().begin())->id};
    const std::vector<Condition> lacks = missing(run, 12 * kMs, claim);
    ASSERT_EQ(lacks.size(), 1U);
    EXPECT_EQ(lacks.front().need, Need::Runs);
}

// Its votes are lost as well, but a leader that the others elect would not help this client either.
TEST(Hindered, a_client_gets_nowhere_with_a_node_that_would_hear_no_leader) {
    history::Run run(three_nodes(), {{10 * kMs, sim::Cut{1, 0, false}},
                                     {10 * kMs, sim::Cut{2, 0, false}},
                                     {20 * kMs, sim::FireTimer{0}},
                                     {30 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    const std::vector<Condition> lacks = missing(run, 60 * kMs, why::IsAnswered{1});
    ASSERT_EQ(lacks.size(), 1U);
    EXPECT_EQ(lacks.front().need, Need::AsksLeader);
    EXPECT_EQ(lacks.front().without, (std::vector<why::Without>{{0, why::Hindrance::Cut}}));
}

} // namespace
