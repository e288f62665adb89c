// Clients (§8): redirects, retries and replies.
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

TEST(AppendOnlyAsLeader, leader_appends_in_its_term_and_records_a_pending_request) {
    Node node = leader(3);
    const Effects out = send_request(node, 1, {Op::Add, 4});
    EXPECT_TRUE(rule_held(out, Rule::AppendOnlyAsLeader));
    ASSERT_EQ(node.log.last_index(), 1U);
    EXPECT_EQ(node.log.at(1), (Entry{.term = 3, .command = {Op::Add, 4}, .client = kClient, .request = 1}));
    EXPECT_EQ(node.match_index[A], 1U);
    EXPECT_EQ(node.pending_requests, (std::vector<PendingRequest>{{.index = 1, .client = kClient, .request = 1}}));
    EXPECT_TRUE(out.persist);
    EXPECT_TRUE(out.messages.empty()) << "followers get it with the next heartbeat, the client when it is applied";
}

TEST(AppendOnlyAsLeader, follower_redirects_to_the_leader) {
    Node node = follower(3);
    node.leader = C;
    const Node before = node;
    const Effects out = send_request(node, 1);
    EXPECT_TRUE(rule_failed(out, Rule::AppendOnlyAsLeader));
    EXPECT_EQ(only_message<ClientReply>(out),
              (ClientReply{.client = kClient, .request = 1, .outcome = Outcome::NotLeader, .leader = C, .result = 0}));
    EXPECT_EQ(node, before);
}

TEST(AppendOnlyAsLeader, candidate_redirects_without_a_leader_hint) {
    Node node = candidate(3);
    const auto reply = only_message<ClientReply>(send_request(node, 1));
    EXPECT_EQ(reply.outcome, Outcome::NotLeader);
    EXPECT_EQ(reply.leader, kNobody);
}

TEST(AppendOnlyAsLeader, when_disabled_followers_append_on_their_own) {
    Node node = with_disabled(Rule::AppendOnlyAsLeader, follower(3));
    send_request(node, 1);
    EXPECT_EQ(node.log.last_index(), 1U);
}

TEST(AppendOnlyAsLeader, when_disabled_still_appends_nothing_in_term_zero) {
    Node node = with_disabled(Rule::AppendOnlyAsLeader, Node{.options = {.nodes = 3}});
    const Effects out = receive(node, kClientSide, 0, ClientRequest{1, 1, {Op::Set, 5}});
    EXPECT_EQ(node.log.last_index(), 0U);
    EXPECT_EQ(only_message<ClientReply>(out).outcome, Outcome::NotLeader);
    EXPECT_TRUE(event_of(out, NodeEventKind::RedirectsClient).ignored.empty());
}

TEST(AppendRequestOnce, new_request_is_appended) {
    Node node = leader(3);
    EXPECT_TRUE(rule_held(send_request(node, 1), Rule::AppendRequestOnce));
}

TEST(AppendRequestOnce, retry_of_pending_request_is_not_appended_again) {
    Node node = leader(3);
    send_request(node, 1);
    const Effects out = send_request(node, 1);
    EXPECT_TRUE(rule_failed(out, Rule::AppendRequestOnce));
    EXPECT_EQ(node.log.last_index(), 1U);
    EXPECT_EQ(node.pending_requests.size(), 1U);
    EXPECT_TRUE(out.messages.empty());
    EXPECT_FALSE(out.persist);
}

// Entry 1 is from an earlier term, so the leader could never commit and answer it without an entry of its own (§5.4.2).
TEST(AppendRequestOnce, retry_from_earlier_term_is_appended_again_and_answered_once) {
    Node node = leader(3, {}, 3);
    node.log.append({.term = 2, .command = {Op::Add, 4}, .client = kClient, .request = 1});
    const Effects out = send_request(node, 1, {Op::Add, 4});
    EXPECT_TRUE(rule_held(out, Rule::AppendRequestOnce));
    EXPECT_EQ(terms_of(node.log), (std::vector<Term>{2, 3}));
    EXPECT_EQ(node.pending_requests, (std::vector<PendingRequest>{{.index = 2, .client = kClient, .request = 1}}));

    const Effects retry = send_request(node, 1, {Op::Add, 4});
    EXPECT_TRUE(rule_failed(retry, Rule::AppendRequestOnce));
    EXPECT_EQ(node.log.last_index(), 2U);

    const Effects committed = receive(
        node, B, 3, AppendEntriesReply{.success = true, .prev_log_index = 0, .match_index = 2, .last_log_index = 0});
    EXPECT_EQ(only_message<ClientReply>(committed),
              (ClientReply{.client = kClient, .request = 1, .outcome = Outcome::Done, .leader = A, .result = 4}));
    EXPECT_EQ(node.machine.value, 4) << "the second entry changes nothing";
    EXPECT_EQ(node.last_applied, 2U);
    EXPECT_TRUE(node.pending_requests.empty());
}

// A is the leader of terms 2 and 4, and has a request pending since term 2.
Node reelected_leader_with_pending_request() {
    Node node = leader(2, {}, 3);
    send_request(node, 1, {Op::Add, 4});
    receive(node, B, 3, RequestVote{.last_log_index = 0, .last_log_term = 0});
    fire_timer(node);
    receive(node, C, 4, RequestVoteReply{true});
    EXPECT_EQ(node.role, Role::Leader);
    EXPECT_EQ(node.pending_requests.size(), 1U);
    return node;
}

TEST(AppendRequestOnce, request_pending_since_earlier_term_is_answered_once) {
    Node node = reelected_leader_with_pending_request();
    send_request(node, 1, {Op::Add, 4});
    ASSERT_EQ(terms_of(node.log), (std::vector<Term>{2, 4}));
    EXPECT_EQ(node.pending_requests, (std::vector<PendingRequest>{{.index = 2, .client = kClient, .request = 1}}));
    const Effects out = receive(
        node, B, 4, AppendEntriesReply{.success = true, .prev_log_index = 0, .match_index = 2, .last_log_index = 0});
    EXPECT_EQ(only_message<ClientReply>(out).result, 4);
    EXPECT_TRUE(node.pending_requests.empty());
}

// The entry of the retry is not committed yet, but the request has taken effect with its first entry.
TEST(ClientReplies, request_with_two_entries_is_answered_when_the_first_is_applied) {
    Node node = reelected_leader_with_pending_request();
    send_request(node, 1, {Op::Add, 4});
    const Effects out = receive(node, B, 5, AppendEntries{.prev_log_index = 1, .prev_log_term = 2, .leader_commit = 1});
    ASSERT_EQ(terms_of(node.log), (std::vector<Term>{2, 4}));
    ASSERT_EQ(node.last_applied, 1U);
    EXPECT_EQ(sent<ClientReply>(out),
              (std::vector<ClientReply>{
                  {.client = kClient, .request = 1, .outcome = Outcome::Done, .leader = B, .result = 4}}));
    EXPECT_TRUE(node.pending_requests.empty());
}

TEST(AppendRequestOnce, retry_is_recognized_after_another_clients_request) {
    Node node = leader(3, {}, 3);
    send_request(node, 1, {Op::Add, 4});
    send_request(node, 1, {Op::Add, 9}, kClient + 1);
    EXPECT_TRUE(rule_failed(send_request(node, 1, {Op::Add, 4}), Rule::AppendRequestOnce));
    EXPECT_EQ(node.log.last_index(), 2U);
    EXPECT_EQ(node.pending_requests.size(), 2U);
}

TEST(AppendRequestOnce, retry_of_applied_request_gets_the_original_result) {
    Node node = leader(3, {}, 1);
    send_request(node, 1, {Op::Add, 4});
    send_request(node, 1, {Op::Add, 10}, kClient + 1);
    const Effects out = send_request(node, 1, {Op::Add, 4});
    EXPECT_TRUE(rule_failed(out, Rule::AppendRequestOnce));
    EXPECT_EQ(only_message<ClientReply>(out),
              (ClientReply{.client = kClient, .request = 1, .outcome = Outcome::Done, .leader = A, .result = 4}));
    EXPECT_EQ(node.machine.value, 14);
    EXPECT_EQ(node.log.last_index(), 2U);
}

TEST(AppendRequestOnce, same_request_number_from_another_client_is_a_new_request) {
    Node node = leader(3);
    send_request(node, 1, {Op::Add, 1}, 1);
    send_request(node, 1, {Op::Add, 1}, 2);
    EXPECT_EQ(node.log.last_index(), 2U);
}

TEST(AppendRequestOnce, when_disabled_retry_is_appended_twice_but_applied_once) {
    Node node = with_disabled(Rule::AppendRequestOnce, leader(3, {}, 1));
    send_request(node, 1, {Op::Add, 4});
    send_request(node, 1, {Op::Add, 4});
    EXPECT_EQ(node.log.last_index(), 2U);
    EXPECT_EQ(node.machine.value, 4);
}

TEST(ClientReplies, applied_request_gets_its_result) {
    Node node = leader(3, {}, 3);
    send_request(node, 1, {Op::Set, 5});
    const Effects out = receive(
        node, B, 3, AppendEntriesReply{.success = true, .prev_log_index = 0, .match_index = 1, .last_log_index = 0});
    EXPECT_EQ(only_message<ClientReply>(out),
              (ClientReply{.client = kClient, .request = 1, .outcome = Outcome::Done, .leader = A, .result = 5}));
    EXPECT_TRUE(node.pending_requests.empty());
}

TEST(ClientReplies, removed_request_is_reported_lost_with_the_new_leader) {
    Node node = leader(3, {1});
    send_request(node, 1);
    send_request(node, 1, {Op::Set, 6}, kClient + 1);
    const Effects out = receive(
        node, B, 4,
        AppendEntries{.prev_log_index = 1, .prev_log_term = 1, .leader_commit = 0, .entries = slice_after(1, {1, 4})});
    const auto replies = sent<ClientReply>(out);
    ASSERT_EQ(replies.size(), 2U);
    for (const ClientReply& reply : replies) {
        EXPECT_EQ(reply.outcome, Outcome::Lost);
        EXPECT_EQ(reply.leader, B);
    }
    EXPECT_TRUE(node.pending_requests.empty());
}

TEST(ClientReplies, only_the_removed_entries_are_lost) {
    Node node = leader(3);
    send_request(node, 1);
    send_request(node, 1, {Op::Set, 6}, kClient + 1);
    Log new_log;
    new_log.append(node.log.at(1));
    new_log.append(entry_of(4, 2));
    const Effects out = receive(
        node, B, 4,
        AppendEntries{.prev_log_index = 0, .prev_log_term = 0, .leader_commit = 2, .entries = new_log.slice_from(1)});
    const auto replies = sent<ClientReply>(out);
    ASSERT_EQ(replies.size(), 2U);
    EXPECT_EQ(replies[0].client, kClient + 1);
    EXPECT_EQ(replies[0].outcome, Outcome::Lost);
    EXPECT_EQ(replies[1].client, kClient);
    EXPECT_EQ(replies[1].outcome, Outcome::Done) << "a former leader also replies once it learns of the commit";
}

TEST(ClientReplies, request_stays_pending_if_only_its_later_entry_is_removed) {
    Node node = reelected_leader_with_pending_request();
    send_request(node, 1, {Op::Add, 4});
    Log new_log;
    new_log.append(node.log.at(1));
    new_log.append(entry_of(5, 2));
    AppendEntries request{
        .prev_log_index = 0, .prev_log_term = 0, .leader_commit = 0, .entries = new_log.slice_from(1)};
    const Effects removed = receive(node, B, 5, request);
    EXPECT_TRUE(has_event(removed, NodeEventKind::RemovesConflict));
    EXPECT_TRUE(sent<ClientReply>(removed).empty()) << "the older entry may yet be applied";
    EXPECT_EQ(node.pending_requests, (std::vector<PendingRequest>{{.index = 1, .client = kClient, .request = 1}}));

    request.leader_commit = 1;
    const auto replies = sent<ClientReply>(receive(node, B, 5, request));
    ASSERT_EQ(replies.size(), 1U);
    EXPECT_EQ(replies[0].outcome, Outcome::Done);
    EXPECT_EQ(replies[0].result, 4);
}

TEST(ClientReplies, request_is_reported_lost_once_if_both_entries_are_removed) {
    Node node = reelected_leader_with_pending_request();
    send_request(node, 1, {Op::Add, 4});
    const auto replies = sent<ClientReply>(receive(
        node, B, 5,
        AppendEntries{.prev_log_index = 0, .prev_log_term = 0, .leader_commit = 0, .entries = slice_after(0, {5})}));
    ASSERT_EQ(replies.size(), 1U);
    EXPECT_EQ(replies[0].outcome, Outcome::Lost);
    EXPECT_TRUE(node.pending_requests.empty());
}

TEST(ClientReplies, restart_clears_pending_requests) {
    Node node = leader(3);
    send_request(node, 1);
    const Node restarted = start_from({node.current_term, node.voted_for, node.log}, A, node.options);
    EXPECT_TRUE(restarted.pending_requests.empty());
}

TEST(ReplicateAtOnce, request_goes_out_immediately_and_counts_as_heartbeat) {
    Node node = leader(3, {3});
    node.options.replicate = Replicate::AtOnce;
    const Effects out = send_request(node, 1);
    ASSERT_EQ(sent<AppendEntries>(out).size(), 4U);
    EXPECT_EQ(sent_to<AppendEntries>(out, D).entries.size(), 1U);
    EXPECT_EQ(sent_to<AppendEntries>(out, D).prev_log_index, 1U);
    EXPECT_TRUE(out.arm_timer);
    EXPECT_EQ(out.timer, Timer::Heartbeat);
}

TEST(ReplicateAtHeartbeat, requests_are_batched) {
    Node node = leader(3);
    for (RequestNumber request = 1; request <= 3; ++request)
        EXPECT_TRUE(send_request(node, request).messages.empty());
    EXPECT_EQ(sent_to<AppendEntries>(fire_timer(node), B).entries.size(), 3U);
}

TEST(SingleNode, request_is_answered_in_the_same_step) {
    for (const Replicate replicate : {Replicate::Heartbeat, Replicate::AtOnce}) {
        Cluster cluster(1, replicate);
        cluster.fire(A);
        cluster.request(A, kClient, 1, {Op::Set, 5});
        ASSERT_EQ(cluster.replies.size(), 1U);
        EXPECT_EQ(cluster.replies[0].outcome, Outcome::Done);
        EXPECT_EQ(cluster.replies[0].result, 5);
        EXPECT_EQ(cluster.node(A).commit_index, 1U);
    }
}

TEST(SingleNode, after_a_restart_old_entries_are_committed_by_a_new_one) {
    Cluster cluster(1);
    cluster.fire(A);
    cluster.request(A, kClient, 1, {Op::Set, 5});
    cluster.crash(A);
    cluster.fire(A);
    EXPECT_EQ(cluster.node(A).commit_index, 0U) << "§5.4.2: not by counting";
    cluster.request(A, kClient, 2, {Op::Get, 0});
    EXPECT_EQ(cluster.node(A).commit_index, 2U);
    EXPECT_EQ(cluster.replies.back().result, 5);
}

TEST(FiveNodes, retry_after_leader_failure_is_applied_once_and_answered) {
    Cluster cluster(5);
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Add, 5});
    // The request reaches all nodes, the answers do not reach A; then A dies.
    cluster.fire(A);
    cluster.deliver_all([](const Message& message) { return message.to == A; });
    cluster.elect(B);
    ASSERT_EQ(cluster.leader(), B);
    cluster.request(B, kClient, 1, {Op::Add, 5});
    EXPECT_EQ(terms_of(cluster.node(B).log), (std::vector<Term>{1, 2}));
    cluster.heartbeat(B);
    ASSERT_EQ(cluster.replies.size(), 1U);
    EXPECT_EQ(cluster.replies[0].result, 5);
    cluster.heartbeat(B);
    for (NodeId id = 0; id < 5; ++id)
        EXPECT_EQ(cluster.node(id).machine.value, 5) << name_of(id);
}

} // namespace
} // namespace raft::testing
