// The extensions for stable leadership: Pre-Vote, DisregardCandidates and CheckQuorum.
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

Node with_extension(Rule extension, Node node) {
    node.options.extensions.insert(extension);
    node.options.heartbeats_in_timeout = 3;
    return node;
}

// Sets the node's leader. It counts as recently heard, except in receive_after_timeout().
Node with_leader(NodeId leader, Node node) {
    node.leader = leader;
    return node;
}

Effects receive_after_timeout(Node& node, NodeId from, Term term, Body body) {
    const Message message{.from = from, .to = node.id, .term = term, .body = std::move(body)};
    return checked_step(node, Received{.message = message, .election_timeout_elapsed = true});
}

constexpr Rule kPreVote = Rule::PreVote;

TEST(PreVote, asks_all_nodes_and_changes_neither_term_nor_vote) {
    Node node = with_extension(kPreVote, with_leader(B, follower(3, {1, 3})));
    const Effects out = fire_timer(node);
    EXPECT_EQ(sent<RequestPreVote>(out).size(), 4U);
    EXPECT_EQ(sent_to<RequestPreVote>(out, C), (RequestPreVote{2, 3}));
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_EQ(node.voted_for, kNobody);
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_FALSE(out.persist);
}

TEST(PreVote, starts_an_election_once_a_majority_grants_pre_votes) {
    Node node = with_extension(kPreVote, follower(3));
    fire_timer(node);
    receive(node, B, 3, RequestPreVoteReply{.vote_granted = true, .request_term = 3});
    EXPECT_EQ(node.role, Role::Follower);
    const Effects out = receive(node, C, 2, RequestPreVoteReply{.vote_granted = true, .request_term = 3});
    EXPECT_EQ(node.role, Role::Candidate);
    EXPECT_EQ(node.current_term, 4U);
    EXPECT_EQ(sent<RequestVote>(out).size(), 4U);
}

TEST(PreVote, duplicated_and_stale_replies_do_not_count) {
    Node node = with_extension(kPreVote, follower(3));
    fire_timer(node);
    receive(node, B, 3, RequestPreVoteReply{.vote_granted = true, .request_term = 3});
    receive(node, B, 3, RequestPreVoteReply{.vote_granted = true, .request_term = 3});
    receive(node, C, 3, RequestPreVoteReply{.vote_granted = true, .request_term = 2});
    EXPECT_EQ(node.role, Role::Follower);
}

TEST(PreVote, ends_when_a_leader_is_heard) {
    Node node = with_extension(kPreVote, follower(3));
    fire_timer(node);
    receive(node, B, 3, AppendEntries{});
    receive(node, C, 3, RequestPreVoteReply{.vote_granted = true, .request_term = 3});
    receive(node, D, 3, RequestPreVoteReply{.vote_granted = true, .request_term = 3});
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_EQ(node.current_term, 3U);
}

TEST(PreVote, single_node_becomes_leader_immediately) {
    Node node = with_extension(kPreVote, follower(0, {}, 1));
    fire_timer(node);
    EXPECT_EQ(node.role, Role::Leader);
}

TEST(PreVote, granting_changes_no_state_and_is_not_binding) {
    Node node = with_extension(kPreVote, follower(3));
    const Node before = node;
    EXPECT_TRUE(only_message<RequestPreVoteReply>(receive(node, B, 3, RequestPreVote{})).vote_granted);
    EXPECT_TRUE(only_message<RequestPreVoteReply>(receive(node, C, 9, RequestPreVote{})).vote_granted);
    EXPECT_EQ(node, before);
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, D, 4, RequestVote{})).vote_granted);
}

TEST(PreVote, is_refused_by_a_node_that_hears_a_leader_and_by_the_leader) {
    Node node = with_extension(kPreVote, with_leader(B, follower(3)));
    EXPECT_EQ(only_message<RequestPreVoteReply>(receive(node, C, 7, RequestPreVote{})).refused_by,
              Rule::DisregardCandidates);
    EXPECT_TRUE(only_message<RequestPreVoteReply>(receive_after_timeout(node, C, 7, RequestPreVote{})).vote_granted);
    Node current_leader = with_extension(kPreVote, leader(3));
    EXPECT_EQ(
        only_message<RequestPreVoteReply>(receive_after_timeout(current_leader, C, 7, RequestPreVote{})).refused_by,
        Rule::DisregardCandidates);
    EXPECT_EQ(current_leader.role, Role::Leader);
}

TEST(PreVote, is_refused_to_a_log_that_is_behind) {
    Node node = with_extension(kPreVote, follower(3, {1, 2}));
    EXPECT_EQ(only_message<RequestPreVoteReply>(receive(node, C, 3, RequestPreVote{5, 1})).refused_by,
              Rule::VoteOnlyIfUpToDate);
}

// Otherwise the node could request pre-votes forever. If it is needed for a majority, no leader would be elected.
TEST(PreVote, a_node_whose_term_is_behind_learns_it_from_the_refusal) {
    Node voter = with_extension(kPreVote, follower(5, {}, 5, B));
    const Effects refusal = receive(voter, A, 3, RequestPreVote{});
    EXPECT_EQ(only_message<RequestPreVoteReply>(refusal).refused_by, Rule::VoteOnlyInCurrentTerm);
    Node node = with_extension(kPreVote, follower(3));
    fire_timer(node);
    receive(node, B, refusal.messages.front().term, refusal.messages.front().body);
    EXPECT_EQ(node.current_term, 5U);
}

TEST(PreVote, partitioned_node_rejoins_without_increasing_the_term) {
    const RuleSet extensions{kPreVote};
    Cluster cluster(3, Replicate::Heartbeat, {}, extensions);
    cluster.elect(A);
    const Term term = cluster.node(A).current_term;
    for (int i = 0; i < 10; ++i) {
        cluster.fire(C);
        cluster.in_flight.clear();
    }
    cluster.fire(C);
    cluster.deliver_all();
    cluster.heartbeat(A);
    EXPECT_EQ(cluster.leader(), A);
    EXPECT_EQ(cluster.node(C).current_term, term);
    EXPECT_EQ(cluster.node(C).leader, A);
}

TEST(DisregardCandidates, a_follower_that_hears_its_leader_keeps_term_and_vote) {
    Node node = with_extension(Rule::DisregardCandidates, with_leader(B, follower(3)));
    const Node before = node;
    const Effects out = receive(node, C, 9, RequestVote{});
    EXPECT_TRUE(out.messages.empty());
    EXPECT_TRUE(has_event(out, NodeEventKind::DisregardsCandidate));
    EXPECT_EQ(node, before);
}

TEST(DisregardCandidates, follower_votes_after_an_election_timeout_without_a_leader) {
    Node node = with_extension(Rule::DisregardCandidates, with_leader(B, follower(3)));
    EXPECT_TRUE(only_message<RequestVoteReply>(receive_after_timeout(node, C, 9, RequestVote{})).vote_granted);
    EXPECT_EQ(node.current_term, 9U);
}

TEST(DisregardCandidates, leader_steps_down_only_for_a_newer_leader) {
    Node node = with_extension(Rule::DisregardCandidates, leader(3));
    EXPECT_TRUE(receive_after_timeout(node, C, 9, RequestVote{}).messages.empty());
    EXPECT_EQ(node.role, Role::Leader);
    receive(node, C, 9, AppendEntries{});
    EXPECT_EQ(node.role, Role::Follower);
}

TEST(CheckQuorum, leader_steps_down_when_no_majority_answers_for_an_election_timeout) {
    Node node = with_extension(Rule::CheckQuorum, leader(3));
    fire_timer(node);
    receive(node, B, 3, AppendEntriesReply{.success = true});
    fire_timer(node);
    EXPECT_EQ(node.role, Role::Leader);
    const Effects out = fire_timer(node);
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_EQ(event_of(out, NodeEventKind::StepsDown).reason.rule, Rule::CheckQuorum);
}

TEST(CheckQuorum, each_election_timeout_needs_new_replies) {
    Node node = with_extension(Rule::CheckQuorum, leader(3));
    receive(node, B, 3, AppendEntriesReply{.success = true});
    receive(node, C, 3, AppendEntriesReply{.prev_log_index = 1}); // a rejection also counts
    for (int i = 0; i < 3; ++i)
        fire_timer(node);
    EXPECT_EQ(node.role, Role::Leader);
    for (int i = 0; i < 3; ++i)
        fire_timer(node);
    EXPECT_EQ(node.role, Role::Follower);
}

TEST(CheckQuorum, single_node_remains_leader) {
    Node node = with_extension(Rule::CheckQuorum, leader(3, {}, 1));
    for (int i = 0; i < 10; ++i)
        fire_timer(node);
    EXPECT_EQ(node.role, Role::Leader);
}

// Otherwise a busy leader that sends each entry immediately would never check its quorum.
TEST(CheckQuorum, requests_do_not_postpone_heartbeats) {
    Node node = with_extension(Rule::CheckQuorum, leader(3));
    node.options.replicate = Replicate::AtOnce;
    EXPECT_FALSE(send_request(node, 1).arm_timer);
}

} // namespace
} // namespace raft::testing
