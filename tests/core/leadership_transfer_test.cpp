// Leadership transfer (Ongaro's thesis, 3.10).
#include "raft/core/leadership_transfer.h"

#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

bool is_timeout_now(const Message& message) {
    return std::holds_alternative<TimeoutNow>(message.body);
}

TEST(LeadershipTransfer, up_to_date_transferee_becomes_leader_immediately) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 1});
    cluster.heartbeat(A);
    cluster.transfer_leadership(A, B);
    cluster.deliver_all();
    EXPECT_EQ(cluster.leader(), B);
    EXPECT_EQ(cluster.node(A).role, Role::Follower);
    EXPECT_EQ(cluster.node(B).current_term, 2U);
}

TEST(LeadershipTransfer, lagging_transferee_first_receives_missing_entries) {
    for (const std::uint32_t max_entries : {0U, 1U}) {
        SCOPED_TRACE(max_entries);
        Cluster cluster(3);
        for (const NodeId node : {A, B, C})
            cluster.node(node).options.max_entries = max_entries;
        cluster.elect(A);
        for (RequestNumber number = 1; number <= 4; ++number)
            cluster.request(A, kClient, number, {Op::Add, 1});
        ASSERT_EQ(cluster.node(B).log.last_index(), 0U);
        cluster.transfer_leadership(A, B);
        EXPECT_FALSE(cluster.node(A).transfer.timeout_now_sent);
        cluster.deliver_all();
        EXPECT_EQ(cluster.leader(), B) << "no heartbeat was needed";
        EXPECT_EQ(cluster.node(B).log.last_index(), 4U);
    }
}

TEST(LeadershipTransfer, transferee_first_receives_the_snapshot_if_needed) {
    Cluster cluster(3);
    cluster.elect(A);
    for (RequestNumber number = 1; number <= 4; ++number)
        cluster.request(A, kClient, number, {Op::Add, 1});
    cluster.fire(A);
    cluster.deliver_all([](const Message& message) { return message.to == B; });
    cluster.take_snapshot(A);
    cluster.request(A, kClient, 5, {Op::Add, 1});
    cluster.transfer_leadership(A, B);
    cluster.deliver_all();
    EXPECT_EQ(cluster.leader(), B);
    EXPECT_EQ(cluster.node(B).log.last_index(), 5U);
}

TEST(LeadershipTransfer, leader_refuses_new_requests_but_recognizes_retries) {
    Node node = leader(3, {3});
    send_request(node, 1);
    checked_step(node, TransferRequested{B, 3});
    const Effects refused = send_request(node, 2);
    EXPECT_EQ(only_message<ClientReply>(refused).outcome, Outcome::TransfersLeadership);
    EXPECT_TRUE(has_event(refused, NodeEventKind::RefusesRequest));
    EXPECT_TRUE(rule_held(refused, Rule::RefuseDuringTransfer));
    const Effects retry = send_request(node, 1);
    EXPECT_TRUE(has_event(retry, NodeEventKind::RecognizesRetry));
    EXPECT_TRUE(rule_failed(retry, Rule::RefuseDuringTransfer));
    EXPECT_EQ(node.log.last_index(), 2U);
}

TEST(LeadershipTransfer, timeout_now_is_sent_once_when_transferee_has_every_entry) {
    Node node = leader(3, {1, 3});
    EXPECT_TRUE(rule_failed(checked_step(node, TransferRequested{B, 3}), Rule::TransferOnlyWhenUpToDate));
    const AppendEntriesReply has_one{.success = true, .match_index = 1};
    const AppendEntriesReply has_both{.success = true, .match_index = 2};
    EXPECT_TRUE(sent<TimeoutNow>(receive(node, C, 3, has_both)).empty()) << "another node has them";
    EXPECT_TRUE(sent<TimeoutNow>(receive(node, B, 3, has_one)).empty());
    EXPECT_EQ(sent<TimeoutNow>(receive(node, B, 3, has_both)).size(), 1U);
    EXPECT_TRUE(sent<TimeoutNow>(receive(node, B, 3, has_both)).empty());
}

TEST(LeadershipTransfer, transfer_is_aborted_after_an_election_timeout) {
    Node node = leader(3, {3});
    checked_step(node, TransferRequested{B, 2});
    for (int heartbeat = 0; heartbeat < 2; ++heartbeat) {
        EXPECT_TRUE(rule_failed(fire_timer(node), Rule::AbortTransferOnTimeout));
        EXPECT_EQ(only_message<ClientReply>(send_request(node, 1)).outcome, Outcome::TransfersLeadership);
    }
    const Effects out = fire_timer(node);
    EXPECT_TRUE(rule_held(out, Rule::AbortTransferOnTimeout));
    EXPECT_EQ(event_of(out, NodeEventKind::AbortsTransfer).peer, B);
    EXPECT_TRUE(has_event(send_request(node, 1), NodeEventKind::AppendsRequest));
}

TEST(LeadershipTransfer, follower_starts_election_on_timeout_now) {
    Node node = follower(3, {3});
    const Effects out = receive(node, B, 3, TimeoutNow{});
    EXPECT_EQ(node.role, Role::Candidate);
    EXPECT_EQ(node.current_term, 4U);
    EXPECT_EQ(event_of(out, NodeEventKind::StartsElection).reason.rule, Rule::CampaignOnTimeoutNow);
    EXPECT_EQ(sent_to<RequestVote>(out, C), (RequestVote{1, 3, true}));
}

TEST(LeadershipTransfer, follower_ignores_stale_timeout_now) {
    Node node = follower(4, {3});
    const Effects out = receive(node, B, 3, TimeoutNow{});
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_TRUE(has_event(out, NodeEventKind::IgnoresTimeoutNow));
    EXPECT_TRUE(rule_failed(out, Rule::CampaignOnTimeoutNow));
}

TEST(LeadershipTransfer, bypasses_pre_vote_and_disregard_candidates) {
    Cluster cluster(5, Replicate::Heartbeat, {},
                    RuleSet{Rule::PreVote, Rule::DisregardCandidates, Rule::BeginTermWithNoOp});
    cluster.elect(A);
    cluster.heartbeat(A);
    cluster.transfer_leadership(A, D);
    cluster.deliver_all();
    EXPECT_EQ(cluster.leader(), D);
    EXPECT_EQ(cluster.node(D).current_term, 2U);
}

TEST(LeadershipTransfer, only_the_requested_election_bypasses_disregard_candidates) {
    Cluster cluster(3, Replicate::Heartbeat, {}, RuleSet{Rule::DisregardCandidates});
    cluster.elect(A);
    cluster.heartbeat(A);
    cluster.transfer_leadership(A, B);
    cluster.receive(cluster.pop_message(0)); // TimeoutNow
    cluster.in_flight.clear();               // all vote requests are lost
    cluster.fire(B);                         // a second election, after a normal timeout
    cluster.deliver_all();
    EXPECT_EQ(cluster.leader(), A);
    EXPECT_EQ(cluster.node(C).current_term, 1U);
}

TEST(LeadershipTransfer, latest_request_determines_the_transferee) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.heartbeat(A);
    cluster.transfer_leadership(A, B);
    cluster.deliver_all(is_timeout_now);
    cluster.transfer_leadership(A, C);
    cluster.deliver_all();
    EXPECT_EQ(cluster.leader(), C);
}

TEST(LeadershipTransfer, membership_change_waits_until_transfer_is_aborted) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 1});
    cluster.heartbeat(A);
    cluster.transfer_leadership(A, B);
    cluster.deliver_all(is_timeout_now);
    cluster.change_members(A, NodeSet::first(2));
    EXPECT_EQ(cluster.node(A).log.last_index(), 1U);
    for (int heartbeat = 0; heartbeat < 4; ++heartbeat)
        cluster.heartbeat(A);
    EXPECT_EQ(cluster.node(A).configuration.members, NodeSet::first(2));
}

// TimeoutNow arrives after the leader has aborted the transfer and accepted a request.
TEST(LeadershipTransfer, transferee_that_has_fallen_behind_is_not_elected) {
    Cluster cluster(3, Replicate::Heartbeat, {}, RuleSet{Rule::DisregardCandidates});
    cluster.elect(A);
    cluster.heartbeat(A);
    cluster.transfer_leadership(A, B);
    const Message late = cluster.pop_message(0);
    ASSERT_TRUE(is_timeout_now(late));
    for (int heartbeat = 0; heartbeat < 4; ++heartbeat)
        cluster.heartbeat(A);
    cluster.request(A, kClient, 1, {Op::Set, 1});
    cluster.fire(A);
    cluster.deliver_all([](const Message& message) { return message.to == B; });
    ASSERT_EQ(cluster.node(A).commit_index, 1U);
    cluster.receive(late);
    cluster.deliver_all();
    EXPECT_NE(cluster.leader(), B) << "it lacks a committed entry";
}

} // namespace
} // namespace raft::testing
