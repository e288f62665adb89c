// Why a node would refuse its vote, given its state now or when it will be asked.
#include <gtest/gtest.h>

#include "raft/why/answers/coming_votes.h"
#include "raft/why/answers/conditions.h"
#include "raft/why/answers/refusal.h"
#include "raft/why/causes/causes.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::Rule;
using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;
using why::Without;
using why_tests::copy_of;
using why_tests::kMs;
using why_tests::three_nodes;

// Three nodes with these extensions, and every message takes 20 ms. Node 0 starts an election, or a Pre-Vote round, at
// 10 ms.
history::Run run_with(raft::RuleSet extensions, std::vector<sim::TimedInput> later_inputs = {}) {
    sim::Config config = three_nodes();
    config.options.extensions = extensions;
    std::vector<sim::TimedInput> inputs{{0, sim::Latency{{20 * kMs, 20 * kMs}}}, {10 * kMs, sim::FireTimer{0}}};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return history::Run(config, inputs);
}

std::vector<Without> votes_missing(history::Run& run, raft::NodeId node, sim::Time at) {
    return copy_of(why::conditions_of(why::Leads{node}, run.at(at)), Need::WouldGetVotes).without;
}

TEST(Refusals, of_a_leader_are_because_it_is_leader) {
    history::Run run = run_with({Rule::PreVote});
    EXPECT_EQ(votes_missing(run, 1, 200 * kMs),
              (std::vector<Without>{{0, Hindrance::Leads}, {2, Hindrance::HearsLeader}}));
}

// It answers when it resumes, and may no longer be leader then.
TEST(Refusals, of_a_paused_leader_are_because_it_is_paused) {
    history::Run run =
        run_with({Rule::DisregardCandidates}, {{200 * kMs, sim::Pause{0}}, {200 * kMs, sim::Cut{1, 2, true}}});
    const Condition votes = copy_of(why::conditions_of(why::Leads{1}, run.at(560 * kMs)), Need::HasVotes);
    EXPECT_EQ(votes.without, (std::vector<Without>{{0, Hindrance::Paused}, {2, Hindrance::OtherVote, Hindrance::Cut}}));
}

// The others hear from node 0, but node 2 gets no votes for another reason: its requests reach no node.
TEST(Refusals, do_not_come_from_nodes_that_the_candidate_cannot_ask) {
    const sim::Input lossy = sim::Loss{100, 2, 1};
    history::Run run =
        run_with({Rule::DisregardCandidates},
                 {{200 * kMs, sim::Cut{2, 0, true}}, {200 * kMs, lossy}, {250 * kMs, sim::FireTimer{2}}});
    const Condition votes = copy_of(why::conditions_of(why::Leads{2}, run.at(260 * kMs)), Need::HasVotes);
    EXPECT_EQ(votes.without, (std::vector<Without>{{0, Hindrance::Cut}, {1, Hindrance::Lossy}}));
}

// Node 0 leads from 90 ms on, and the others hear of that at 110 ms.
TEST(Refusals, may_come_from_a_node_that_has_not_heard_the_leader_yet) {
    history::Run run = run_with({Rule::PreVote});
    EXPECT_EQ(votes_missing(run, 1, 95 * kMs),
              (std::vector<Without>{{0, Hindrance::Leads}, {2, Hindrance::LeaderComes}}));
}

// Node 0 starts an election at 50 ms, and the others learn the new term at 70 ms.
TEST(Refusals, distinguish_nodes_in_a_later_term_from_nodes_about_to_be) {
    history::Run run = run_with({Rule::PreVote});
    EXPECT_EQ(votes_missing(run, 1, 55 * kMs),
              (std::vector<Without>{{0, Hindrance::LaterTerm}, {2, Hindrance::TermGrows}}));
}

TEST(Candidacy, with_pre_vote_is_delayed_by_the_leader_that_a_node_hears) {
    history::Run run = run_with({Rule::PreVote}, {{200 * kMs, sim::Isolate{2}}});
    const auto candidacy_of = [&](raft::NodeId node) {
        return copy_of(why::conditions_of(why::Leads{node}, run.at(500 * kMs)), Need::Stands);
    };
    EXPECT_EQ(candidacy_of(1).peer, 0);
    EXPECT_EQ(candidacy_of(2).peer, raft::kNobody) << "it hears nobody, and asks without success";
}

// Node 0 stops with heartbeats in flight, so all nodes reset their timers once more.
TEST(Refusals, of_one_pre_vote_round_are_not_offset_by_replies_to_the_next) {
    history::Run run = run_with({Rule::PreVote}, {{195 * kMs, sim::Kill{0}}});
    const sim::World& world = run.at(200 * kMs);
    ASSERT_FALSE(world.network.in_flight().empty());
    const Condition votes = copy_of(why::conditions_of(why::Leads{1}, world), Need::WouldGetVotes);
    EXPECT_EQ(votes.status, Status::Missing);
    EXPECT_EQ(votes.without, (std::vector<Without>{{0, Hindrance::Stopped}, {2, Hindrance::HearsLeader}}));
}

// Each node that is asked for a pre-vote here has voted for the last leader, which does not matter.
TEST(Refusals, of_a_pre_vote_are_never_because_of_another_vote) {
    history::Run run = run_with({Rule::PreVote}, {{200 * kMs, sim::SetTimeMode{sim::TimeMode::Manual}},
                                                  {200 * kMs, sim::Kill{0}},
                                                  {200 * kMs, sim::FireTimer{1}}});
    const Condition votes = copy_of(why::conditions_of(why::Leads{2}, run.at(200 * kMs)), Need::WouldGetVotes);
    EXPECT_EQ(votes.status, Status::Met);
    EXPECT_TRUE(votes.have.contains(1));
}

TEST(Refusals, are_not_sent_by_nodes_that_ignore_candidates) {
    history::Run run = run_with({Rule::DisregardCandidates}, {{200 * kMs, sim::FireTimer{1}}});
    const auto reason_at = [&](sim::Time at) {
        const Condition condition = copy_of(why::conditions_of(why::VotesFor{2, 1}, run.at(at)), Need::IsAsked);
        EXPECT_EQ(condition.status, Status::Missing);
        return condition.without.at(0).by;
    };
    EXPECT_EQ(reason_at(205 * kMs), Hindrance::HearsLeader) << "the request is in flight";
    EXPECT_EQ(reason_at(225 * kMs), Hindrance::Ignored);
}

TEST(Refusals, of_a_future_leader_do_not_say_that_it_is_already_leader) {
    EXPECT_EQ(why::refusal_to_come(Hindrance::Leads), Hindrance::LeaderComes);
}

TEST(Refusals, of_an_earlier_election_say_nothing_of_the_next) {
    const raft::RequestVoteReply stale_reply{.vote_granted = false, .refused_by = Rule::VoteOnlyInCurrentTerm};
    EXPECT_TRUE(why::answers_election(stale_reply, 4, 3));
    EXPECT_FALSE(why::answers_election(stale_reply, 4, 4)) << "it refused a request of term 3";
}

// Node 2 has moved to term 3 alone. Its refusal arrives together with the vote by which node 1 wins term 2.
TEST(Refusals, that_come_at_the_moment_of_victory_do_not_prevent_it) {
    history::Run run = run_with({}, {{100 * kMs, sim::Isolate{2}},
                                     {110 * kMs, sim::FireTimer{2}},
                                     {111 * kMs, sim::FireTimer{2}},
                                     {112 * kMs, sim::Heal{}}});
    const Condition votes = copy_of(why::conditions_of(why::Leads{1}, run.at(113 * kMs)), Need::WouldGetVotes);
    EXPECT_EQ(votes.status, Status::Met);
    EXPECT_TRUE(votes.have.contains(0) && votes.have.contains(1));
}

// Node 2 was stopped and is up again when node 1 asks; without it there would be no majority.
TEST(Causes, of_an_election_with_pre_vote_include_the_restart_of_a_voter) {
    history::Run run = run_with({Rule::PreVote}, {{200 * kMs, sim::Kill{0}},
                                                  {210 * kMs, sim::Kill{2}},
                                                  {230 * kMs, sim::Restart{2}},
                                                  {240 * kMs, sim::FireTimer{1}}});
    run.at(300 * kMs);
    bool restarted = false;
    for (const history::RecordedEvent event : run.history(0).events(240 * kMs, 300 * kMs)) {
        if (!event.record.is(raft::NodeEventKind::StartsElection) || event.record.node != 1) continue;
        why::each_cause(
            run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, std::uint64_t) {
                const bool is_input = cause.record.kind == history::Record::Kind::Input;
                restarted = restarted || (is_input && cause.page.input_of(cause.record) == sim::Input(sim::Restart{2}));
            });
        break;
    }
    EXPECT_TRUE(restarted);
}

// Node 2 hears nobody, and node 1 hears the leader.
TEST(Candidacy, with_pre_vote_fails_for_lack_of_votes) {
    history::Run run = run_with({Rule::PreVote}, {{200 * kMs, sim::Cut{0, 2, false}}});
    const Condition votes = copy_of(why::conditions_of(why::VotesFor{1, 2}, run.at(600 * kMs)), Need::WouldGetVotes);
    EXPECT_EQ(votes.status, Status::Missing);
    EXPECT_EQ(votes.without, (std::vector<Without>{{0, Hindrance::Cut}, {1, Hindrance::HearsLeader}}));
}

// Its timer takes ten times as long.
TEST(Candidacy, of_a_node_with_a_slow_clock_comes_when_its_timer_runs_out) {
    history::Run run =
        run_with({}, {{100 * kMs, sim::SetClock{1, 10}}, {400 * kMs, sim::Kill{0}}, {400 * kMs, sim::Kill{2}}});
    const sim::World& world = run.at(500 * kMs);
    const sim::Time due = world.servers[1].timer_due;
    ASSERT_GT(due, 1500 * kMs);
    const Condition candidacy = copy_of(why::conditions_of(why::Leads{1}, world), Need::Stands);
    EXPECT_EQ(candidacy.status, Status::Waits);
    EXPECT_EQ(candidacy.due, due);
    EXPECT_EQ(copy_of(why::conditions_of(why::HasLeader{}, world), Need::HasCandidate).due, due);
}

} // namespace
