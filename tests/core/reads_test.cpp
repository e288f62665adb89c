// Reads without an entry: by asking a majority, and by lease (§8, thesis 6.4).
#include "raft/core/observed_step.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

constexpr RuleSet kAsking{Rule::ReadByAsking};
constexpr RuleSet kLease{Rule::ReadByLease, Rule::DisregardCandidates};

// A leader of five nodes that has committed an entry of its own term.
Node leader_with(RuleSet additions) {
    Node node = leader(3, {3});
    node.options.additions = additions;
    for (const NodeId peer : {B, C})
        receive(node, peer, 3, AppendEntriesReply{.success = true, .match_index = 1});
    EXPECT_EQ(node.commit_index, 1U);
    return node;
}

Effects answer_round(Node& node, NodeId from, Round round) {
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

bool answers(const Effects& out) {
    return std::ranges::any_of(sent<ClientReply>(out),
                               [](const ClientReply& reply) { return reply.outcome == Outcome::Done; });
}

TEST(ReadByAsking, majority_that_answers_the_next_heartbeat_is_enough_and_no_entry_is_needed) {
    Node node = leader_with(kAsking);
    EXPECT_TRUE(told(ask(node, 1, {Op::Get, 0}), NodeEventKind::TakesRead));
    fire_timer(node);
    const Round round = node.reads.round;
    EXPECT_FALSE(answers(answer_round(node, B, round)));
    const Effects out = answer_round(node, C, round);
    EXPECT_EQ(only<ClientReply>(out).result, 1) << "SET 1 is applied";
    EXPECT_EQ(node.log.last_index(), 1U);
    EXPECT_FALSE(out.persist);
}

TEST(ReadByAsking, refusal_of_a_message_of_an_earlier_term_confirms_no_round) {
    for (const Body& refusal : {Body(AppendEntriesReply{}), Body(InstallSnapshotReply{})}) {
        Node node = leader_with(kAsking);
        for (const NodeId peer : {B, C})
            checked_step(node, Received{Message{.from = peer, .to = node.id, .round = 99, .term = 3, .body = refusal}});
        EXPECT_FALSE(answers(ask(node, 1, {Op::Get, 0})));
    }
}

TEST(ReadByAsking, where_entries_go_out_at_once_the_leader_asks_at_once) {
    Node node = leader_with(kAsking);
    node.options.replicate = Replicate::AtOnce;
    EXPECT_EQ(sent<AppendEntries>(ask(node, 1, {Op::Get, 0})).size(), 4U);
}

TEST(ReadByAsking, leader_alone_in_its_cluster_answers_at_once) {
    Node node = leader(3, {}, 1);
    node.options.additions = kAsking;
    ask(node, 1, {Op::Set, 7});
    EXPECT_EQ(only<ClientReply>(ask(node, 2, {Op::Get, 0})).result, 7);
}

TEST(ReadByAsking, leader_that_loses_its_office_sends_the_client_on) {
    Node node = leader_with(kAsking);
    ask(node, 1, {Op::Get, 0});
    const Effects out = receive(node, B, 4, AppendEntries{.prev_log_index = 1, .prev_log_term = 3});
    ASSERT_EQ(sent<ClientReply>(out).size(), 1U);
    EXPECT_EQ(sent<ClientReply>(out)[0].outcome, Outcome::NotLeader);
    EXPECT_TRUE(node.reads.waiting.empty());
}

TEST(ReadByAsking, reads_of_a_follower_are_redirected) {
    Node node = follower(3);
    node.options.additions = kAsking;
    EXPECT_EQ(only<ClientReply>(ask(node, 1, {Op::Get, 0})).outcome, Outcome::NotLeader);
}

TEST(ReadByLease, answers_in_the_same_step) {
    Node node = leader_with(kLease);
    const Effects out = read_with_lease(node, true);
    EXPECT_TRUE(answers(out));
    EXPECT_EQ(event_of(out, NodeEventKind::AnswersRead).by.rule, Rule::ReadByLease);
}

TEST(ReadByLease, when_it_is_over_the_read_goes_through_the_log_or_the_leader_asks) {
    Node node = leader_with(kLease);
    EXPECT_FALSE(answers(read_with_lease(node, false)));
    EXPECT_EQ(node.log.last_index(), 2U);
    Node asks = leader_with(kLease);
    asks.options.additions.insert(Rule::ReadByAsking);
    EXPECT_TRUE(told(read_with_lease(asks, false), NodeEventKind::TakesRead));
    EXPECT_EQ(asks.log.last_index(), 1U);
}

TEST(ReadByLease, node_that_promised_not_to_vote_keeps_to_it_even_if_it_forgot_its_leader) {
    Node node = follower(3);
    node.options.additions = kLease;
    const Message asks{.from = C, .to = A, .term = 9, .body = RequestVote{5, 8}};
    checked_step(node, Received{.message = asks, .timeout_over = true, .lease = true});
    EXPECT_EQ(node.current_term, 3U);
    EXPECT_EQ(node.voted_for, kNobody);
}

TEST(KnownMistake, read_is_answered_on_the_strength_of_replies_to_what_was_sent_before_it) {
    Node node = leader_with(kAsking);
    fire_timer(node);
    const Round before = node.reads.round;
    ask(node, 1, {Op::Get, 0});
    for (const NodeId peer : {B, C, D, E})
        EXPECT_FALSE(answers(answer_round(node, peer, before)))
            << "since they answered, another leader may have been elected and may have committed more";
}

TEST(KnownMistake, read_is_answered_before_an_entry_of_the_term_is_committed) {
    for (const bool lease : {false, true}) {
        Node node = leader(3, {1, 2}); // it may not know that its predecessor committed entry 2
        node.options.additions = RuleSet{Rule::ReadByAsking, Rule::ReadByLease, Rule::DisregardCandidates};
        EXPECT_FALSE(answers(read_with_lease(node, lease)));
        EXPECT_EQ(node.log.at(3).command.op, Op::Nothing) << "else the read might wait for ever";
        fire_timer(node);
        for (const NodeId peer : {B, C, D, E})
            EXPECT_FALSE(answers(answer_round(node, peer, node.reads.round))) << "they have not stored entry 3";
        Effects out;
        for (const NodeId peer : {B, C})
            out = receive(node, peer, 3, AppendEntriesReply{.success = true, .match_index = 3});
        EXPECT_EQ(only<ClientReply>(out).result, 2);
    }
}

TEST(ReadByLease, leader_that_lost_a_committed_entry_does_not_answer_by_its_state) {
    Node node = leader(3, {3});
    node.options.additions = kLease;
    node.options.switched_off = {Rule::AppendOnlyIfPreviousMatches}; // without it a log may lose what is committed
    node.commit_index = node.last_applied = 5;
    EXPECT_FALSE(answers(read_with_lease(node, true)));
}

} // namespace
} // namespace raft::testing
