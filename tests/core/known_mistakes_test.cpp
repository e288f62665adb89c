// Well-known mistakes in Raft implementations. Each test is named after a mistake, and fails if the engine makes it.
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

// Returns the leader of five nodes with the given match_index and next_index for B.
Node leader_with_progress(Index match, Index next, const std::vector<Term>& log) {
    Node node = leader(3, log);
    node.match_index[B] = match;
    node.next_index[B] = next;
    return node;
}

TEST(KnownMistake, short_request_decreases_commit_index) {
    Node node = follower(1, {1, 1});
    receive(node, B, 1, append_entries(2, 1, 2, {1, 1}));
    ASSERT_EQ(node.commit_index, 2U);
    receive(node, B, 1, append_entries(0, 0, 3, {1}));
    EXPECT_EQ(node.commit_index, 2U) << "this request confirms only entry 1, but commit_index never decreases";
}

TEST(KnownMistake, follower_commits_entries_after_the_last_new_entry) {
    Node node = follower(2, {1, 1, 1});
    receive(node, B, 2, append_entries(1, 1, 3, {1}));
    EXPECT_EQ(node.commit_index, 1U) << "entries 2 and 3 were not compared with the leader's";
}

TEST(KnownMistake, half_of_an_even_cluster_commits) {
    for (const int nodes : {2, 4, 6, 8}) {
        Node node = leader(3, {3}, nodes);
        for (NodeId peer = 1; peer < nodes / 2; ++peer)
            receive(node, peer, 3, success_reply(1));
        EXPECT_EQ(node.commit_index, 0U) << nodes / 2 << " of " << nodes;
        receive(node, static_cast<NodeId>(nodes / 2), 3, success_reply(1));
        EXPECT_EQ(node.commit_index, 1U) << nodes / 2 + 1 << " of " << nodes;
    }
}

TEST(KnownMistake, half_of_the_votes_elects_a_leader) {
    for (const int nodes : {2, 4, 6, 8}) {
        Node node = candidate(3, {}, nodes);
        for (NodeId peer = 1; peer < nodes / 2; ++peer)
            receive(node, peer, 3, RequestVoteReply{true});
        EXPECT_EQ(node.role, Role::Candidate) << nodes / 2 << " of " << nodes;
        receive(node, static_cast<NodeId>(nodes / 2), 3, RequestVoteReply{true});
        EXPECT_EQ(node.role, Role::Leader) << nodes / 2 + 1 << " of " << nodes;
    }
}

TEST(KnownMistake, late_success_lowers_match_index) {
    Node node = leader_with_progress(3, 4, {3, 3, 3});
    receive(node, B, 3, success_reply(1));
    EXPECT_EQ(node.match_index[B], 3U) << "the reply to an older request arrived late; match_index never decreases";
    EXPECT_EQ(node.next_index[B], 4U);
}

TEST(KnownMistake, match_index_is_read_from_a_rejection) {
    Node node = leader(3, {3, 3});
    receive(node, B, 3,
            AppendEntriesReply{.success = false, .prev_log_index = 2, .match_index = 2, .last_log_index = 1});
    EXPECT_EQ(node.match_index[B], 0U) << "a rejection acknowledges nothing, whatever it contains";
}

TEST(KnownMistake, commit_index_advances_on_rejections) {
    Node node = leader(3, {3, 3});
    for (const NodeId peer : {B, C, D, E})
        receive(node, peer, 3, mismatch_reply(2, 1));
    EXPECT_EQ(node.commit_index, 0U) << "four followers said that they do not have it";
}

TEST(KnownMistake, rejection_lowers_next_index_to_match_index) {
    Node node = leader_with_progress(2, 4, {3, 3, 3});
    receive(node, B, 3, mismatch_reply(3, 1));
    EXPECT_EQ(node.match_index[B], 2U);
    EXPECT_EQ(node.next_index[B], 3U) << "a late rejection does not undo an acknowledgment";
    receive(node, B, 3, mismatch_reply(2, 0));
    EXPECT_EQ(node.next_index[B], 3U);
}

TEST(KnownMistake, late_rejection_changes_next_index_again) {
    Node node = leader(3, {1, 1, 1, 3, 3});
    receive(node, B, 3, mismatch_reply(5, 2)); // the first probe: B's log ends at 2
    ASSERT_EQ(node.next_index[B], 3U);
    receive(node, B, 3, mismatch_reply(5, 4)); // the reply to a heartbeat sent before backing up
    EXPECT_EQ(node.next_index[B], 3U) << "a second rejection of the same probe changes nothing";
}

TEST(KnownMistake, longer_log_wins_over_the_later_term) {
    Node voter = follower(5, {1, 1, 2});
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(voter, B, 5, RequestVote{2, 4})).vote_granted)
        << "the last term decides; the length only breaks ties (§5.4.1)";
    Node other = follower(5, {4});
    EXPECT_FALSE(only_message<RequestVoteReply>(receive(other, B, 5, RequestVote{9, 3})).vote_granted);
}

TEST(KnownMistake, equal_log_is_not_up_to_date_enough) {
    Node voter = follower(5, {1, 2});
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(voter, B, 5, RequestVote{2, 2})).vote_granted);
}

TEST(KnownMistake, replies_from_an_earlier_term_are_counted) {
    Node node = leader(5, {3, 3, 5});
    for (const NodeId peer : {B, C, D})
        receive(node, peer, 3, success_reply(3)); // entry 3 was a different entry in term 3
    EXPECT_EQ(node.match_index[B], 0U);
    EXPECT_EQ(node.commit_index, 0U);
}

TEST(KnownMistake, rejection_from_an_earlier_term_decreases_next_index) {
    Node node = leader(5, {3, 3, 5});
    receive(node, B, 3, mismatch_reply(3, 1));
    EXPECT_EQ(node.next_index[B], 4U);
}

TEST(KnownMistake, match_index_is_not_reset_by_an_election) {
    Node node = candidate(3, {1, 2}, 3);
    node.match_index = {2, 2, 2}; // as if it had been left over
    node.next_index = {1, 1, 1};
    receive(node, C, 3, RequestVoteReply{true});
    ASSERT_EQ(node.role, Role::Leader);
    for (const NodeId peer : {B, C}) {
        EXPECT_EQ(node.match_index[peer], 0U) << "the follower's log may have changed";
        EXPECT_EQ(node.next_index[peer], 3U);
    }
}

TEST(KnownMistake, votes_of_the_last_election_count_in_the_next) {
    Node node = candidate(3);
    receive(node, B, 3, RequestVoteReply{true});
    fire_timer(node);
    ASSERT_EQ(node.current_term, 4U);
    receive(node, C, 4, RequestVoteReply{true});
    EXPECT_EQ(node.role, Role::Candidate) << "two votes of five in term 4; B's was for term 3";
}

TEST(KnownMistake, vote_for_an_earlier_term_is_counted) {
    Node node = candidate(4);
    for (const NodeId peer : {B, C, D, E})
        receive(node, peer, 3, RequestVoteReply{true});
    EXPECT_EQ(node.role, Role::Candidate);
}

TEST(KnownMistake, vote_is_lost_in_a_crash) {
    Node node = follower(3);
    const Effects out = receive(node, B, 3, RequestVote{});
    ASSERT_TRUE(out.persist) << "before it answers";
    Node restarted = start_from({node.current_term, node.voted_for, node.log}, A, node.options);
    EXPECT_FALSE(only_message<RequestVoteReply>(receive(restarted, C, 3, RequestVote{})).vote_granted);
}

TEST(KnownMistake, term_is_lost_in_a_crash) {
    Node node = follower(3);
    const Effects out = receive(node, B, 7, AppendEntries{});
    ASSERT_TRUE(out.persist) << "an adopted term is persisted too";
    EXPECT_EQ(start_from({node.current_term, node.voted_for, node.log}, A, node.options).current_term, 7U);
}

TEST(KnownMistake, vote_from_previous_term_prevents_voting) {
    Node node = follower(3);
    node.voted_for = C;
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, B, 4, RequestVote{})).vote_granted);
}

TEST(KnownMistake, old_heartbeat_cuts_off_newer_entries) {
    Node node = follower(3, {3, 3, 3});
    for (const Index end : {Index{0}, Index{1}, Index{2}})
        receive(node, B, 3, append_entries(0, 0, 0, std::vector<Term>(end, 3)));
    EXPECT_EQ(terms_of(node.log), (std::vector<Term>{3, 3, 3})) << "only an entry that conflicts removes what follows";
}

TEST(KnownMistake, answer_to_a_heartbeat_acknowledges_the_whole_log) {
    Node node = follower(3, {1, 2, 2});
    EXPECT_EQ(only_message<AppendEntriesReply>(receive(node, B, 3, append_entries(1, 1, 0, {1}))).match_index, 1U)
        << "entries 2 and 3 were not compared with the leader's";
}

TEST(KnownMistake, entry_of_an_earlier_term_is_committed_by_counting) {
    Node node = leader(4, {2, 4});
    for (const NodeId peer : {B, C})
        receive(node, peer, 4, success_reply(1));
    EXPECT_EQ(node.commit_index, 0U) << "a majority stores entry 1, but a later leader may still replace it (Figure 8)";
    for (const NodeId peer : {B, C})
        receive(node, peer, 4, success_reply(2));
    EXPECT_EQ(node.commit_index, 2U);
}

TEST(KnownMistake, removed_request_gets_the_result_of_the_entry_that_replaced_it) {
    Node node = leader(3, {1});
    send_request(node, 1, {Op::Set, 5});
    receive(node, B, 4, append_entries(1, 1, 2, {1, 4}));
    ASSERT_EQ(terms_of(node.log), (std::vector<Term>{1, 4}));
    EXPECT_TRUE(node.pending_requests.empty());
    const Effects out = receive(node, B, 4, append_entries(2, 4, 2, {1, 4}));
    for (const ClientReply& reply : sent<ClientReply>(out))
        EXPECT_NE(reply.outcome, Outcome::Done) << "index 2 now holds a different entry";
}

TEST(KnownMistake, client_is_answered_before_its_entry_is_committed) {
    Node node = leader(3);
    EXPECT_TRUE(sent<ClientReply>(send_request(node, 1)).empty());
    EXPECT_TRUE(sent<ClientReply>(receive(node, B, 3, success_reply(1))).empty());
    EXPECT_EQ(sent<ClientReply>(receive(node, C, 3, success_reply(1))).size(), 1U);
}

TEST(KnownMistake, leader_of_an_earlier_term_is_obeyed) {
    Node node = follower(4, {1});
    const Effects out = receive(node, B, 3, append_entries(0, 0, 1, {1, 3}));
    EXPECT_EQ(node.log.last_index(), 1U);
    EXPECT_EQ(node.commit_index, 0U);
    EXPECT_FALSE(out.arm_timer) << "it does not postpone the election timeout";
}

TEST(KnownMistake, candidate_of_the_same_term_does_not_follow_its_leader) {
    Node node = candidate(3);
    receive(node, B, 3, AppendEntries{});
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_EQ(node.voted_for, A) << "it is still the same term";
}

TEST(KnownMistake, rejoining_server_is_assumed_to_have_its_old_log) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 5});
    cluster.heartbeat(A);
    cluster.change_members(A, NodeSet{A, B});
    for (int i = 0; i < 3; ++i)
        cluster.heartbeat(A);
    ASSERT_EQ(cluster.node(A).configuration.members, (NodeSet{A, B}));
    cluster.replace(C);
    cluster.change_members(A, NodeSet{A, B, C});
    EXPECT_FALSE(cluster.node(A).configuration.contains(C)) << "its disk is empty: it has to catch up first";
    EXPECT_EQ(cluster.node(A).match_index[C], 0U);
    for (int i = 0; i < 5; ++i)
        cluster.heartbeat(A);
    EXPECT_TRUE(cluster.node(A).configuration.contains(C));
    EXPECT_EQ(cluster.node(C).machine.value, 5);
}

} // namespace
} // namespace raft::testing
