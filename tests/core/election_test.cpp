// §5.1 and §5.2: terms, timeouts, candidates and their votes.
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

TEST(StartElectionOnTimeout, follower_becomes_candidate_in_the_next_term_and_votes_for_itself) {
    Node node = follower(3, {1, 3});
    const Effects out = fire_timer(node);
    EXPECT_TRUE(rule_held(out, Rule::StartElectionOnTimeout));
    EXPECT_EQ(node.role, Role::Candidate);
    EXPECT_EQ(node.current_term, 4U);
    EXPECT_EQ(node.voted_for, A);
    EXPECT_EQ(node.votes_granted.size(), 1);
    EXPECT_TRUE(out.persist);
    EXPECT_TRUE(out.arm_timer);
    EXPECT_EQ(out.timer, Timer::Election);
}

TEST(StartElectionOnTimeout, candidate_sends_its_last_index_and_term_to_all_other_nodes) {
    Node node = follower(3, {1, 3});
    const Effects out = fire_timer(node);
    ASSERT_EQ(out.messages.size(), 4U);
    for (const NodeId peer : {B, C, D, E}) {
        EXPECT_EQ(sent_to<RequestVote>(out, peer), (RequestVote{.last_log_index = 2, .last_log_term = 3}));
    }
    for (const Message& message : out.messages)
        EXPECT_EQ(message.term, 4U);
}

TEST(StartElectionOnTimeout, candidate_retries_in_the_next_term_after_a_failed_election) {
    Node node = candidate(4);
    node.votes_granted.insert(B);
    node.votes_refused.insert(C);
    const Effects out = fire_timer(node);
    EXPECT_TRUE(rule_held(out, Rule::StartElectionOnTimeout));
    EXPECT_EQ(node.current_term, 5U);
    EXPECT_EQ(node.votes_granted.size(), 1) << "old votes do not count for a new term";
    EXPECT_EQ(node.votes_refused.size(), 0);
}

TEST(StartElectionOnTimeout, leader_sends_its_heartbeat_instead) {
    Node node = leader(3);
    const Effects out = fire_timer(node);
    EXPECT_TRUE(rule_failed(out, Rule::StartElectionOnTimeout));
    EXPECT_EQ(node.role, Role::Leader);
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_FALSE(out.persist);
}

TEST(StartElectionOnTimeout, candidate_knows_no_leader) {
    Node node = follower(3);
    node.leader = B;
    fire_timer(node);
    EXPECT_EQ(node.leader, kNobody);
}

TEST(StartElectionOnTimeout, when_disabled_waits_for_the_next_timeout) {
    Node node = with_disabled(Rule::StartElectionOnTimeout, follower(3));
    const Node before = node;
    const Effects out = fire_timer(node);
    EXPECT_EQ(node, before);
    EXPECT_TRUE(out.arm_timer);
    EXPECT_TRUE(out.messages.empty());
}

TEST(HeartbeatWhenDue, leader_sends_to_every_follower) {
    Node node = leader(3, {1, 3});
    const Effects out = fire_timer(node);
    EXPECT_TRUE(rule_held(out, Rule::HeartbeatWhenDue));
    EXPECT_EQ(out.timer, Timer::Heartbeat);
    ASSERT_EQ(out.messages.size(), 4U);
    const auto heartbeat = sent_to<AppendEntries>(out, E);
    EXPECT_EQ(heartbeat.prev_log_index, 2U);
    EXPECT_EQ(heartbeat.prev_log_term, 3U);
    EXPECT_TRUE(heartbeat.entries.empty());
}

TEST(HeartbeatWhenDue, follower_has_no_heartbeat) {
    Node node = with_disabled(Rule::StartElectionOnTimeout, follower(3));
    const Effects out = fire_timer(node);
    EXPECT_TRUE(rule_failed(out, Rule::HeartbeatWhenDue));
    EXPECT_TRUE(out.messages.empty());
}

TEST(HeartbeatWhenDue, when_disabled_stays_silent) {
    Node node = with_disabled(Rule::HeartbeatWhenDue, leader(3));
    EXPECT_TRUE(fire_timer(node).messages.empty());
}

TEST(StepDownOnHigherTerm, leader_becomes_follower_and_clears_leader_state) {
    Node node = leader(3, {1, 3});
    node.match_index[B] = 2;
    const Effects out = receive(node, B, 5, RequestVoteReply{false});
    EXPECT_TRUE(rule_held(out, Rule::StepDownOnHigherTerm));
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_EQ(node.current_term, 5U);
    EXPECT_EQ(node.voted_for, kNobody);
    EXPECT_EQ(node.leader, kNobody);
    EXPECT_EQ(node.next_index, (std::array<Index, kMaxNodes>{}));
    EXPECT_EQ(node.match_index, (std::array<Index, kMaxNodes>{}));
    EXPECT_TRUE(out.persist);
    EXPECT_TRUE(out.arm_timer) << "a leader has no election timer, but a follower needs one";
    EXPECT_EQ(out.timer, Timer::Election);
}

TEST(StepDownOnHigherTerm, candidate_becomes_follower_and_keeps_its_timer) {
    Node node = candidate(3);
    const Effects out = receive(node, B, 5, AppendEntriesReply{});
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_EQ(node.votes_granted.size(), 0);
    EXPECT_FALSE(out.arm_timer);
}

TEST(StepDownOnHigherTerm, follower_adopts_the_term_and_may_vote_again) {
    Node node = follower(3);
    node.voted_for = C;
    receive(node, B, 5, AppendEntriesReply{});
    EXPECT_EQ(node.current_term, 5U);
    EXPECT_EQ(node.voted_for, kNobody);
}

TEST(StepDownOnHigherTerm, applies_to_every_kind_of_message) {
    const std::vector<Body> bodies{RequestVote{}, RequestVoteReply{}, AppendEntries{}, AppendEntriesReply{}};
    for (const Body& body : bodies) {
        Node node = leader(3);
        receive(node, B, 4, body);
        EXPECT_EQ(node.role, Role::Follower) << body.index();
        EXPECT_EQ(node.current_term, 4U) << body.index();
    }
}

TEST(StepDownOnHigherTerm, reply_with_higher_term_is_not_reported_as_stale) {
    for (Node node : {follower(3), candidate(3), leader(3)}) {
        for (const Body& body : {Body{RequestVoteReply{false}}, Body{AppendEntriesReply{}}}) {
            Node receiver = node;
            const Effects out = receive(receiver, B, 4, body);
            EXPECT_TRUE(has_event(out, NodeEventKind::AdoptsTerm));
            EXPECT_FALSE(has_event(out, NodeEventKind::IgnoresStaleReply));
            EXPECT_FALSE(has_event(out, NodeEventKind::IgnoresLateVote));
        }
    }
}

TEST(StepDownOnHigherTerm, own_or_lower_term_changes_nothing) {
    for (const Term term : {Term{2}, Term{3}}) {
        Node node = leader(3);
        const Node before = node;
        const Effects out = receive(node, B, term, RequestVoteReply{false});
        EXPECT_TRUE(rule_failed(out, Rule::StepDownOnHigherTerm));
        EXPECT_EQ(node, before);
        EXPECT_FALSE(out.persist);
    }
}

TEST(StepDownOnHigherTerm, when_disabled_keeps_the_old_term) {
    Node node = with_disabled(Rule::StepDownOnHigherTerm, leader(3));
    receive(node, B, 5, RequestVoteReply{false});
    EXPECT_EQ(node.role, Role::Leader);
    EXPECT_EQ(node.current_term, 3U);
}

TEST(CountOnlyCurrentVotes, candidate_counts_votes_of_its_term) {
    Node node = candidate(3);
    const Effects out = receive(node, B, 3, RequestVoteReply{true});
    EXPECT_TRUE(rule_held(out, Rule::CountOnlyCurrentVotes));
    EXPECT_TRUE(node.votes_granted.contains(B));
    receive(node, C, 3, RequestVoteReply{false});
    EXPECT_FALSE(node.votes_granted.contains(C));
    EXPECT_TRUE(node.votes_refused.contains(C));
}

TEST(CountOnlyCurrentVotes, vote_of_an_earlier_term_does_not_count) {
    Node node = candidate(3);
    const Effects out = receive(node, B, 2, RequestVoteReply{true});
    EXPECT_TRUE(rule_failed(out, Rule::CountOnlyCurrentVotes));
    EXPECT_FALSE(node.votes_granted.contains(B));
    EXPECT_TRUE(has_event(out, NodeEventKind::IgnoresStaleReply));
}

TEST(CountOnlyCurrentVotes, only_candidates_count_votes) {
    for (Node node : {follower(3), leader(3)}) {
        const Node before = node;
        EXPECT_TRUE(rule_failed(receive(node, B, 3, RequestVoteReply{true}), Rule::CountOnlyCurrentVotes));
        EXPECT_EQ(node, before);
    }
}

TEST(CountOnlyCurrentVotes, vote_after_the_majority_is_late_and_not_stale) {
    for (Node node : {follower(3), leader(3)}) {
        const Effects out = receive(node, B, 3, RequestVoteReply{true});
        EXPECT_TRUE(has_event(out, NodeEventKind::IgnoresLateVote));
        EXPECT_FALSE(has_event(out, NodeEventKind::IgnoresStaleReply));
    }
}

TEST(CountOnlyCurrentVotes, refusal_carries_its_reason) {
    Node voter = follower(3, {1, 2}, 5, B);
    Node node = candidate(3, {1});
    const Effects voted = receive(voter, A, 3, RequestVote{.last_log_index = 1, .last_log_term = 1});
    const Effects out = receive(node, B, 3, only_message<RequestVoteReply>(voted));
    EXPECT_EQ(event_of(out, NodeEventKind::CountsRefusal).refused_by, Rule::VoteOnlyIfUpToDate);

    voter.voted_for = C;
    EXPECT_EQ(only_message<RequestVoteReply>(receive(voter, A, 3, RequestVote{.last_log_index = 9, .last_log_term = 9}))
                  .refused_by,
              Rule::VoteOncePerTerm);
    EXPECT_EQ(only_message<RequestVoteReply>(receive(voter, A, 2, RequestVote{.last_log_index = 9, .last_log_term = 9}))
                  .refused_by,
              Rule::VoteOnlyInCurrentTerm);
}

TEST(CountOnlyCurrentVotes, refusal_of_earlier_request_does_not_affect_this_election) {
    Node voter = follower(4, {}, 5, B);
    Node node = candidate(4);
    const Effects reply_to_term_3 = receive(voter, A, 3, RequestVote{});
    const Effects out = receive(node, B, 4, only_message<RequestVoteReply>(reply_to_term_3));
    EXPECT_TRUE(rule_failed(out, Rule::CountOnlyCurrentVotes));
    EXPECT_TRUE(has_event(out, NodeEventKind::IgnoresStaleReply));
    EXPECT_FALSE(node.votes_refused.contains(B));
    receive(node, B, 4, RequestVoteReply{true});
    EXPECT_TRUE(node.votes_granted.contains(B));
}

TEST(CountOnlyCurrentVotes, duplicated_vote_counts_once) {
    Node node = candidate(3);
    receive(node, B, 3, RequestVoteReply{true});
    const Effects duplicate = receive(node, B, 3, RequestVoteReply{true});
    EXPECT_EQ(node.votes_granted.size(), 2);
    EXPECT_EQ(node.role, Role::Candidate);
    EXPECT_TRUE(duplicate.events.empty()) << "a duplicate emits no event";
    receive(node, C, 3, RequestVoteReply{false});
    EXPECT_TRUE(receive(node, C, 3, RequestVoteReply{false}).events.empty());
}

TEST(CountOnlyCurrentVotes, when_disabled_stale_votes_elect_a_leader) {
    Node node = with_disabled(Rule::CountOnlyCurrentVotes, candidate(3));
    receive(node, B, 2, RequestVoteReply{true});
    receive(node, C, 1, RequestVoteReply{true});
    EXPECT_EQ(node.role, Role::Leader);
}

TEST(LeadWithMajority, candidate_one_vote_short_keeps_waiting) {
    Node node = candidate(3);
    const Effects out = receive(node, B, 3, RequestVoteReply{true});
    EXPECT_TRUE(rule_failed(out, Rule::LeadWithMajority));
    EXPECT_EQ(node.role, Role::Candidate);
}

TEST(LeadWithMajority, exact_majority_wins) {
    for (int nodes = 2; nodes <= kMaxNodes; ++nodes) {
        Node node = candidate(3, {}, nodes);
        for (NodeId peer = 1; peer < majority_of(nodes); ++peer) {
            EXPECT_EQ(node.role, Role::Candidate) << nodes;
            receive(node, peer, 3, RequestVoteReply{true});
        }
        EXPECT_EQ(node.role, Role::Leader) << nodes;
    }
}

TEST(LeadWithMajority, new_leader_resets_progress_and_sends_heartbeats_immediately) {
    Node node = candidate(3, {1, 2}, 3);
    const Effects out = receive(node, B, 3, RequestVoteReply{true});
    EXPECT_TRUE(rule_held(out, Rule::LeadWithMajority));
    EXPECT_EQ(node.leader, A);
    EXPECT_EQ(node.next_index[B], 3U) << "last log index + 1";
    EXPECT_EQ(node.match_index[B], 0U);
    EXPECT_EQ(node.match_index[A], 2U);
    EXPECT_EQ(node.votes_granted.size(), 0);
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_EQ(out.timer, Timer::Heartbeat);
    EXPECT_TRUE(out.arm_timer);
    EXPECT_EQ(sent<AppendEntries>(out).size(), 2U);
    EXPECT_EQ(sent_to<AppendEntries>(out, C),
              (AppendEntries{.prev_log_index = 2, .prev_log_term = 2, .leader_commit = 0, .entries = {}}));
}

TEST(LeadWithMajority, refusals_elect_no_leader) {
    Node node = candidate(3);
    for (const NodeId peer : {B, C, D, E})
        receive(node, peer, 3, RequestVoteReply{false});
    EXPECT_EQ(node.role, Role::Candidate);
}

TEST(LeadWithMajority, when_disabled_own_vote_is_enough) {
    Node node = with_disabled(Rule::LeadWithMajority, follower(3));
    fire_timer(node);
    EXPECT_EQ(node.role, Role::Leader);
}

TEST(LeadWithMajority, single_node_becomes_leader_at_its_first_timeout) {
    Node node = follower(0, {}, 1);
    const Effects out = fire_timer(node);
    EXPECT_EQ(node.role, Role::Leader);
    EXPECT_EQ(node.current_term, 1U);
    EXPECT_EQ(out.timer, Timer::Heartbeat);
    EXPECT_TRUE(out.messages.empty());
    EXPECT_TRUE(fire_timer(node).messages.empty());
}

TEST(FollowLeaderOfThisTerm, candidate_yields_to_the_elected_leader) {
    Node node = candidate(3);
    const Effects out = receive(node, B, 3, AppendEntries{});
    EXPECT_TRUE(rule_held(out, Rule::FollowLeaderOfThisTerm));
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_EQ(node.leader, B);
    EXPECT_EQ(node.voted_for, A) << "the vote of this term stays cast";
    EXPECT_EQ(node.votes_granted.size(), 0);
    EXPECT_TRUE(only_message<AppendEntriesReply>(out).success);
}

TEST(FollowLeaderOfThisTerm, follower_records_the_leader) {
    Node node = follower(3);
    const Effects out = receive(node, B, 3, AppendEntries{});
    EXPECT_TRUE(rule_failed(out, Rule::FollowLeaderOfThisTerm));
    EXPECT_EQ(node.leader, B);
    EXPECT_TRUE(out.arm_timer) << "a heartbeat postpones the election timeout";
    EXPECT_EQ(out.timer, Timer::Election);
}

TEST(FollowLeaderOfThisTerm, candidate_ignores_leader_of_an_earlier_term) {
    Node node = candidate(3);
    const Effects out = receive(node, B, 2, AppendEntries{});
    EXPECT_EQ(node.role, Role::Candidate);
    EXPECT_FALSE(out.arm_timer);
}

TEST(FollowLeaderOfThisTerm, when_disabled_stays_candidate) {
    Node node = with_disabled(Rule::FollowLeaderOfThisTerm, candidate(3));
    receive(node, B, 3, AppendEntries{});
    EXPECT_EQ(node.role, Role::Candidate);
}

TEST(Started, process_waits_for_an_election_timeout) {
    Node node = follower(3);
    Effects out;
    step(node, Started{}, out);
    EXPECT_TRUE(out.arm_timer);
    EXPECT_EQ(out.timer, Timer::Election);
    EXPECT_TRUE(out.messages.empty());
}

TEST(Election, four_nodes_two_candidates_split_the_vote_and_a_later_term_decides) {
    Cluster cluster(4);
    cluster.fire(A);
    cluster.fire(B);
    // C receives only A's request and D only B's.
    const auto is_lost = [](const Message& message) {
        return (message.from == A && message.to == D) || (message.from == B && message.to == C);
    };
    cluster.deliver_all(is_lost);
    EXPECT_EQ(cluster.leader(), std::nullopt);
    EXPECT_EQ(cluster.node(A).votes_granted.size(), 2);
    EXPECT_EQ(cluster.node(B).votes_granted.size(), 2);

    cluster.elect(B);
    EXPECT_EQ(cluster.leader(), B);
    EXPECT_EQ(cluster.node(B).current_term, 2U);
}

} // namespace
} // namespace raft::testing
