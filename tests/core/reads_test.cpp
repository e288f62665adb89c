// Reads without a log entry: ReadIndex and leases (§8, thesis 6.4).
#include "raft/step_check/transitions.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

constexpr RuleSet kReadIndex{Rule::ReadIndex};
constexpr RuleSet kLease{Rule::ReadByLease, Rule::DisregardCandidates};

Effects confirm_round(Node& node, NodeId from, Round round) {
    const Message message{.from = from,
                          .to = node.id,
                          .round = round,
                          .term = node.current_term,
                          .body = AppendEntriesReply{.success = true, .match_index = 1}};
    return checked_step(node, Received{message});
}

Effects read_with_lease(Node& node, bool lease) {
    const Message message{.from = kClientSide, .to = node.id, .body = ClientRequest{kClient, 1, {Op::Get, 0}}};
    return checked_step(node, Received{.message = message, .lease = lease});
}

bool has_done_reply(const Effects& out) {
    return std::ranges::any_of(sent<ClientReply>(out),
                               [](const ClientReply& reply) { return reply.outcome == Outcome::Done; });
}

TEST(ReadIndex, read_is_answered_without_an_entry_once_a_majority_confirms) {
    Node node = leader_with(kReadIndex);
    EXPECT_TRUE(has_event(send_request(node, 1, {Op::Get, 0}), NodeEventKind::QueuesRead));
    fire_timer(node);
    const Round round = node.reads.round;
    EXPECT_FALSE(has_done_reply(confirm_round(node, B, round)));
    const Effects out = confirm_round(node, C, round);
    EXPECT_EQ(only_message<ClientReply>(out).result, 1) << "SET 1 is applied";
    EXPECT_EQ(node.log.last_index(), 1U);
    EXPECT_FALSE(out.persist);
}

TEST(ReadIndex, stale_term_rejection_confirms_no_round) {
    for (const Body& refusal : {Body(AppendEntriesReply{}), Body(InstallSnapshotReply{})}) {
        Node node = leader_with(kReadIndex);
        for (const NodeId peer : {B, C})
            checked_step(node, Received{Message{.from = peer, .to = node.id, .round = 99, .term = 3, .body = refusal}});
        EXPECT_FALSE(has_done_reply(send_request(node, 1, {Op::Get, 0})));
    }
}

TEST(ReadIndex, replicate_at_once_starts_the_round_immediately) {
    Node node = leader_with(kReadIndex);
    node.options.replicate = Replicate::AtOnce;
    EXPECT_EQ(sent<AppendEntries>(send_request(node, 1, {Op::Get, 0})).size(), 4U);
}

TEST(ReadIndex, leader_alone_in_its_cluster_answers_at_once) {
    Node node = leader(3, {}, 1);
    node.options.extensions = kReadIndex;
    send_request(node, 1, {Op::Set, 7});
    EXPECT_EQ(only_message<ClientReply>(send_request(node, 2, {Op::Get, 0})).result, 7);
}

TEST(ReadIndex, deposed_leader_redirects_waiting_reads) {
    Node node = leader_with(kReadIndex);
    send_request(node, 1, {Op::Get, 0});
    const Effects out = receive(node, B, 4, AppendEntries{.prev_log_index = 1, .prev_log_term = 3});
    ASSERT_EQ(sent<ClientReply>(out).size(), 1U);
    EXPECT_EQ(sent<ClientReply>(out)[0].outcome, Outcome::NotLeader);
    EXPECT_TRUE(node.reads.waiting.empty());
    EXPECT_FALSE(out.refusal) << "it accepts the AppendEntries";
}

TEST(ReadIndex, reads_of_a_follower_are_redirected) {
    Node node = follower(3);
    node.options.extensions = kReadIndex;
    EXPECT_EQ(only_message<ClientReply>(send_request(node, 1, {Op::Get, 0})).outcome, Outcome::NotLeader);
}

TEST(ReadByLease, answers_in_the_same_step) {
    Node node = leader_with(kLease);
    const Effects out = read_with_lease(node, true);
    EXPECT_TRUE(has_done_reply(out));
    EXPECT_EQ(event_of(out, NodeEventKind::AnswersRead).reason.rule, Rule::ReadByLease);
}

TEST(ReadByLease, expired_lease_falls_back_to_the_log_or_read_index) {
    Node node = leader_with(kLease);
    EXPECT_FALSE(has_done_reply(read_with_lease(node, false)));
    EXPECT_EQ(node.log.last_index(), 2U);
    Node with_read_index = leader_with(kLease);
    with_read_index.options.extensions.insert(Rule::ReadIndex);
    EXPECT_TRUE(has_event(read_with_lease(with_read_index, false), NodeEventKind::QueuesRead));
    EXPECT_EQ(with_read_index.log.last_index(), 1U);
}

TEST(ReadByLease, node_honors_the_lease_even_if_it_forgot_its_leader) {
    Node node = follower(3);
    node.options.extensions = kLease;
    const Message vote_request{.from = C, .to = A, .term = 9, .body = RequestVote{5, 8}};
    checked_step(node, Received{.message = vote_request, .election_timeout_elapsed = true, .lease = true});
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_EQ(node.voted_for, kNobody);
}

TEST(KnownMistake, read_is_confirmed_by_replies_to_an_earlier_round) {
    Node node = leader_with(kReadIndex);
    fire_timer(node);
    const Round before = node.reads.round;
    send_request(node, 1, {Op::Get, 0});
    for (const NodeId peer : {B, C, D, E})
        EXPECT_FALSE(has_done_reply(confirm_round(node, peer, before)))
            << "since they answered, another leader may have been elected and may have committed more";
}

TEST(KnownMistake, read_is_answered_before_an_entry_of_the_term_is_committed) {
    for (const bool lease : {false, true}) {
        Node node = leader(3, {1, 2}); // it may not know that its predecessor committed entry 2
        node.options.extensions = RuleSet{Rule::ReadIndex, Rule::ReadByLease, Rule::DisregardCandidates};
        EXPECT_FALSE(has_done_reply(read_with_lease(node, lease)));
        EXPECT_EQ(node.log.at(3).command.op, Op::NoOp) << "otherwise the read might wait forever";
        fire_timer(node);
        for (const NodeId peer : {B, C, D, E})
            EXPECT_FALSE(has_done_reply(confirm_round(node, peer, node.reads.round))) << "they have not stored entry 3";
        Effects out;
        for (const NodeId peer : {B, C})
            out = receive(node, peer, 3, AppendEntriesReply{.success = true, .match_index = 3});
        EXPECT_EQ(only_message<ClientReply>(out).result, 2);
    }
}

TEST(ReadByLease, leader_that_lost_a_committed_entry_does_not_use_its_lease) {
    Node node = leader(3, {3});
    node.options.extensions = kLease;
    node.options.disabled_rules = {Rule::AppendOnlyIfPreviousMatches}; // allows a log to lose committed entries
    node.commit_index = node.last_applied = 5;
    EXPECT_FALSE(has_done_reply(read_with_lease(node, true)));
}

} // namespace
} // namespace raft::testing
