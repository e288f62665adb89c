// How a leader handles its followers' replies: next_index, match_index and commitment (§5.3, §5.4.2).
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

using Terms = std::vector<Term>;

TEST(CountOnlyCurrentReplies, reply_of_this_term_counts) {
    Node node = leader(3, {1, 3});
    const Effects out = receive(node, B, 3, success_reply(2, 2));
    EXPECT_TRUE(rule_held(out, Rule::CountOnlyCurrentReplies));
    EXPECT_EQ(node.match_index[B], 2U);
}

TEST(CountOnlyCurrentReplies, reply_of_an_earlier_term_is_ignored) {
    Node node = leader(3, {1, 3});
    const Node before = node;
    const Effects out = receive(node, B, 2, success_reply(2, 2));
    EXPECT_TRUE(rule_failed(out, Rule::CountOnlyCurrentReplies));
    EXPECT_TRUE(has_event(out, NodeEventKind::IgnoresStaleReply));
    EXPECT_EQ(node, before) << "what it acknowledged may have been removed since";
}

TEST(CountOnlyCurrentReplies, only_leaders_count_replies) {
    for (Node node : {follower(3, {1}), candidate(3, {1})}) {
        const Node before = node;
        EXPECT_TRUE(rule_failed(receive(node, B, 3, success_reply(1, 1)), Rule::CountOnlyCurrentReplies));
        EXPECT_EQ(node, before);
    }
}

TEST(CountOnlyCurrentReplies, when_disabled_believes_old_replies) {
    Node node = with_disabled(Rule::CountOnlyCurrentReplies, leader(3, {1, 3}));
    receive(node, B, 2, success_reply(2, 2));
    EXPECT_EQ(node.match_index[B], 2U);
}

TEST(MatchWhatIsAcknowledged, success_moves_both_indexes) {
    Node node = leader(3, {1, 2, 3});
    const Effects out = receive(node, B, 3, success_reply(2));
    EXPECT_TRUE(rule_held(out, Rule::MatchWhatIsAcknowledged));
    EXPECT_EQ(node.match_index[B], 2U);
    EXPECT_EQ(node.next_index[B], 3U);
}

TEST(MatchWhatIsAcknowledged, late_success_moves_nothing_back) {
    Node node = leader(3, {1, 2, 3});
    receive(node, B, 3, success_reply(3));
    const Node before = node;
    const Effects out = receive(node, B, 3, success_reply(1));
    EXPECT_TRUE(rule_failed(out, Rule::MatchWhatIsAcknowledged));
    EXPECT_EQ(node, before);
}

TEST(MatchWhatIsAcknowledged, when_disabled_match_index_does_not_advance) {
    Node node = with_disabled(Rule::MatchWhatIsAcknowledged, leader(3, {3}));
    receive(node, B, 3, success_reply(1));
    EXPECT_EQ(node.match_index[B], 0U);
}

TEST(BackUpOnMismatch, failure_backs_up_by_one_and_retries_immediately) {
    Node node = leader(4, {1, 1, 2, 4});
    const Effects out = receive(node, B, 4, mismatch_reply(4, 9));
    EXPECT_TRUE(rule_held(out, Rule::BackUpOnMismatch));
    EXPECT_EQ(node.next_index[B], 4U);
    const auto probe = only_message<AppendEntries>(out);
    EXPECT_EQ(probe.prev_log_index, 3U);
    EXPECT_EQ(probe.prev_log_term, 2U);
    EXPECT_EQ(probe.entries, slice_after(3, {1, 1, 2, 4}));
}

TEST(BackUpOnMismatch, backs_up_to_the_end_of_a_short_log_in_one_step) {
    Node node = leader(4, {1, 1, 2, 4});
    const Effects out = receive(node, B, 4, mismatch_reply(4, 1));
    EXPECT_EQ(node.next_index[B], 2U);
    EXPECT_EQ(only_message<AppendEntries>(out).prev_log_index, 1U);
}

TEST(BackUpOnMismatch, empty_log_gets_everything) {
    Node node = leader(4, {1, 1, 2, 4});
    EXPECT_EQ(only_message<AppendEntries>(receive(node, B, 4, mismatch_reply(4, 0))).entries.size(), 4U);
}

TEST(BackUpOnMismatch, duplicated_failure_steps_back_once) {
    Node node = leader(4, {1, 1, 2, 4});
    receive(node, B, 4, mismatch_reply(4, 9));
    const Effects out = receive(node, B, 4, mismatch_reply(4, 9));
    EXPECT_TRUE(rule_failed(out, Rule::BackUpOnMismatch));
    EXPECT_EQ(node.next_index[B], 4U);
    EXPECT_TRUE(out.messages.empty());
}

TEST(BackUpOnMismatch, stale_term_rejection_does_not_back_up) {
    // The node was also the leader of an earlier term, and the rejection of a request from that term arrives only now.
    Node node = leader(4, {1, 1, 2, 4});
    const Node before = node;
    const Effects out = receive(node, B, 4, AppendEntriesReply{});
    EXPECT_TRUE(rule_failed(out, Rule::BackUpOnMismatch));
    EXPECT_EQ(node, before);
}

TEST(BackUpOnMismatch, failure_older_than_a_success_is_ignored) {
    Node node = leader(4, {1, 1, 2, 4});
    receive(node, B, 4, mismatch_reply(4, 9));
    receive(node, B, 4, success_reply(4, 3));
    ASSERT_EQ(node.next_index[B], 5U);
    const Effects out = receive(node, B, 4, mismatch_reply(4, 9));
    EXPECT_TRUE(rule_failed(out, Rule::BackUpOnMismatch)) << "it names the newest probe, but entry 4 is known to match";
    EXPECT_EQ(node.next_index[B], 5U);
    EXPECT_EQ(node.match_index[B], 4U);
}

TEST(BackUpOnMismatch, never_backs_up_below_match_index) {
    Node node = leader(4, {1, 1, 2, 4});
    node.match_index[B] = 2;
    receive(node, B, 4, mismatch_reply(4, 0));
    EXPECT_EQ(node.next_index[B], 3U);
}

TEST(BackUpOnMismatch, when_disabled_repeats_the_same_request_forever) {
    Node node = with_disabled(Rule::BackUpOnMismatch, leader(4, {1, 4}));
    const Effects out = receive(node, B, 4, mismatch_reply(2, 0));
    EXPECT_EQ(node.next_index[B], 3U);
    EXPECT_TRUE(out.messages.empty());
}

// Figure 7: the logs that may exist when the leader of term 8 is elected. Each must end up equal to the leader's.
TEST(BackUpOnMismatch, every_log_of_figure_7_is_repaired) {
    const Terms leader_terms{1, 1, 1, 4, 4, 5, 5, 6, 6, 6};
    const std::vector<Terms> followers{
        {1, 1, 1, 4, 4, 5, 5, 6, 6},          {1, 1, 1, 4},          {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6},
        {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, {1, 1, 1, 4, 4, 4, 4}, {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}};
    for (const Terms& terms : followers) {
        Node a = leader(8, leader_terms, 3, A);
        Node b = follower(8, terms, 3, B);
        send_request(a, 1);
        Effects out = fire_timer(a);
        Message request = out.messages[0];
        for (int rounds = 0; b.log != a.log; ++rounds) {
            ASSERT_LT(rounds, 12);
            Effects answer = receive(b, A, request.term, request.body);
            out = receive(a, B, answer.messages[0].term, answer.messages[0].body);
            if (a.match_index[B] < a.log.last_index()) request = out.messages.at(0);
        }
        EXPECT_EQ(a.match_index[B], 11U);
        EXPECT_EQ(a.commit_index, 11U) << "two of three store an entry of term 8";
    }
}

TEST(CommitOnlyOnMajority, minority_keeps_the_entry_uncommitted) {
    Node node = leader(3, {3});
    const Effects out = receive(node, B, 3, success_reply(1));
    EXPECT_TRUE(rule_failed(out, Rule::CommitOnlyOnMajority));
    EXPECT_EQ(node.commit_index, 0U);
    const NodeEvent event = event_of(out, NodeEventKind::KeepsUncommitted);
    EXPECT_EQ(event.reason.facts[1], (FactValue{Fact::Stored, 2}));
    EXPECT_EQ(event.reason.facts[2], (FactValue{Fact::Needed, 3}));
}

TEST(CommitOnlyOnMajority, majority_commits_and_applies) {
    Node node = leader(3, {3, 3});
    receive(node, B, 3, success_reply(1));
    const Effects out = receive(node, C, 3, success_reply(2));
    EXPECT_TRUE(rule_held(out, Rule::CommitOnlyOnMajority));
    EXPECT_EQ(node.commit_index, 1U) << "entry 2 is stored by two only";
    EXPECT_EQ(node.machine.value, 1);
}

TEST(CommitOnlyOnMajority, every_cluster_size_counts_its_majority) {
    for (int nodes = 2; nodes <= kMaxNodes; ++nodes) {
        Node node = leader(3, {3}, nodes);
        for (NodeId peer = 1; peer < majority_of(nodes); ++peer) {
            EXPECT_EQ(node.commit_index, 0U) << nodes;
            receive(node, peer, 3, success_reply(1));
        }
        EXPECT_EQ(node.commit_index, 1U) << nodes;
    }
}

TEST(CommitOnlyOnMajority, duplicated_acknowledgment_counts_once) {
    Node node = leader(3, {3});
    receive(node, B, 3, success_reply(1));
    receive(node, B, 3, success_reply(1));
    EXPECT_EQ(node.commit_index, 0U);
}

TEST(CommitOnlyOnMajority, followers_learn_the_commit_index_from_the_next_request) {
    Node node = leader(3, {3}, 3);
    receive(node, B, 3, success_reply(1));
    EXPECT_EQ(sent_to<AppendEntries>(fire_timer(node), C).leader_commit, 1U);
}

TEST(CommitOnlyOnMajority, when_disabled_commits_on_the_first_answer) {
    Node node = with_disabled(Rule::CommitOnlyOnMajority, leader(3, {3}));
    receive(node, B, 3, success_reply(1));
    EXPECT_EQ(node.commit_index, 1U);
}

TEST(CommitOnlyCurrentTerm, entry_of_an_earlier_term_is_not_committed_by_counting) {
    Node node = leader(4, {1, 2});
    receive(node, B, 4, success_reply(2, 2));
    const Effects out = receive(node, C, 4, success_reply(2, 2));
    EXPECT_TRUE(rule_failed(out, Rule::CommitOnlyCurrentTerm));
    EXPECT_EQ(node.commit_index, 0U);
    EXPECT_TRUE(has_event(out, NodeEventKind::KeepsUncommitted));
}

TEST(CommitOnlyCurrentTerm, entry_of_this_term_commits_all_before_it_as_well) {
    Node node = leader(4, {1, 2});
    send_request(node, 1);
    receive(node, B, 4, success_reply(3));
    const Effects out = receive(node, C, 4, success_reply(3));
    EXPECT_TRUE(rule_held(out, Rule::CommitOnlyCurrentTerm));
    EXPECT_EQ(node.commit_index, 3U);
    EXPECT_EQ(node.last_applied, 3U);
}

TEST(CommitOnlyCurrentTerm, when_disabled_counts_old_entries) {
    Node node = with_disabled(Rule::CommitOnlyCurrentTerm, leader(4, {1, 2}));
    receive(node, B, 4, success_reply(2, 2));
    receive(node, C, 4, success_reply(2, 2));
    EXPECT_EQ(node.commit_index, 2U);
}

// Figure 8: the entry of term 2 reaches a majority under the leader of term 4, and can still be overwritten by the
// entry of term 3.
void play_figure_8(Cluster& cluster) {
    const auto lose_all_except_within = [](std::initializer_list<NodeId> group) {
        return [nodes = std::vector(group)](const Message& message) {
            return std::ranges::count(nodes, message.from) == 0 || std::ranges::count(nodes, message.to) == 0;
        };
    };
    cluster.fire(A); // term 1
    cluster.deliver_all();
    cluster.request(A, 1, 1, {Op::Set, 1});
    cluster.heartbeat(A);
    cluster.crash(A);

    cluster.fire(A); // (a) term 2: A leads and reaches B only
    cluster.deliver_all();
    ASSERT_EQ(cluster.node(A).role, Role::Leader);
    cluster.request(A, 1, 2, {Op::Set, 2});
    cluster.fire(A);
    cluster.deliver_all(lose_all_except_within({A, B}));

    cluster.fire(E); // (b) term 3: C and D elect E, which does not replicate its entry
    cluster.deliver_all(lose_all_except_within({C, D, E}));
    ASSERT_EQ(cluster.node(E).role, Role::Leader);
    cluster.request(E, 2, 1, {Op::Set, 3});

    cluster.crash(A); // (c) term 4 or later: A is reelected and replicates its old entry to C
    while (cluster.node(A).role != Role::Leader) {
        cluster.fire(A);
        cluster.deliver_all(lose_all_except_within({A, B, C}));
    }
    cluster.fire(A);
    cluster.deliver_all(lose_all_except_within({A, B, C}));
    ASSERT_EQ(cluster.node(C).log.last_term(), 2U);
}

TEST(CommitOnlyCurrentTerm, figure_8_the_old_entry_stays_uncommitted_on_a_majority) {
    Cluster cluster(5);
    play_figure_8(cluster);
    EXPECT_EQ(cluster.node(A).match_index[C], 2U);
    EXPECT_EQ(cluster.node(A).commit_index, 0U) << "A restarted: it knows no commitment of its term yet";
}

TEST(CommitOnlyCurrentTerm, figure_8_when_disabled_commits_an_entry_that_is_later_overwritten) {
    const RuleSet disabled{Rule::CommitOnlyCurrentTerm};
    Cluster cluster(5, Replicate::Heartbeat, disabled);
    play_figure_8(cluster);
    EXPECT_EQ(cluster.node(A).commit_index, 2U);
    cluster.crash(E);
    while (cluster.node(E).role != Role::Leader) { // (d) E can still win, its log ends in the later term
        cluster.fire(E);
        cluster.deliver_all();
    }
    cluster.heartbeat(E);
    EXPECT_EQ(cluster.node(A).log.term_at(2), 3U) << "a committed entry is gone";
}

TEST(Leader, append_entries_from_a_rival_of_the_same_term_is_ignored) {
    Node node = leader(3, {1, 3});
    const Node before = node;
    EXPECT_TRUE(receive(node, B, 3, AppendEntries{}).messages.empty());
    EXPECT_EQ(node, before);
}

} // namespace
} // namespace raft::testing
