// The RequestVote receiver (Figure 2, §5.1, §5.2 and §5.4.1).
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

RequestVote request_with_last_entry(Index index, Term term) {
    return {.last_log_index = index, .last_log_term = term};
}

TEST(VoteOnlyInCurrentTerm, request_of_this_term_is_granted) {
    Node node = follower(3);
    const Effects out = receive(node, B, 3, request_with_last_entry(0, 0));
    EXPECT_TRUE(rule_held(out, Rule::VoteOnlyInCurrentTerm));
    EXPECT_TRUE(only_message<RequestVoteReply>(out).vote_granted);
    EXPECT_EQ(node.voted_for, B);
    EXPECT_TRUE(out.persist) << "a vote is persisted before it is sent";
    EXPECT_TRUE(out.arm_timer) << "a node that grants a vote gives the candidate time (Figure 2, Followers)";
}

TEST(VoteOnlyInCurrentTerm, request_of_an_earlier_term_is_refused_with_the_newer_term) {
    Node node = follower(3);
    const Node before = node;
    const Effects out = receive(node, B, 2, request_with_last_entry(9, 2));
    EXPECT_TRUE(rule_failed(out, Rule::VoteOnlyInCurrentTerm));
    EXPECT_FALSE(only_message<RequestVoteReply>(out).vote_granted);
    EXPECT_EQ(out.messages[0].term, 3U) << "so that the old candidate updates itself";
    EXPECT_EQ(node, before);
    EXPECT_FALSE(out.arm_timer);
}

TEST(VoteOnlyInCurrentTerm, request_of_a_later_term_is_answered_in_that_term) {
    Node node = leader(3, {1});
    const Effects out = receive(node, B, 4, request_with_last_entry(1, 1));
    EXPECT_TRUE(only_message<RequestVoteReply>(out).vote_granted);
    EXPECT_EQ(out.messages[0].term, 4U);
    EXPECT_EQ(node.role, Role::Follower);
}

TEST(VoteOnlyInCurrentTerm, when_disabled_grants_old_requests) {
    Node node = with_disabled(Rule::VoteOnlyInCurrentTerm, follower(3));
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, B, 2, request_with_last_entry(0, 0))).vote_granted);
}

TEST(VoteOncePerTerm, second_candidate_is_refused) {
    Node node = follower(3);
    receive(node, B, 3, request_with_last_entry(0, 0));
    const Effects out = receive(node, C, 3, request_with_last_entry(0, 0));
    EXPECT_TRUE(rule_failed(out, Rule::VoteOncePerTerm));
    EXPECT_FALSE(only_message<RequestVoteReply>(out).vote_granted);
    EXPECT_EQ(node.voted_for, B);
    EXPECT_FALSE(out.arm_timer);
    EXPECT_FALSE(out.persist);
}

TEST(VoteOncePerTerm, repeated_request_of_the_same_candidate_is_granted_again) {
    Node node = follower(3);
    receive(node, B, 3, request_with_last_entry(0, 0));
    const Effects out = receive(node, B, 3, request_with_last_entry(0, 0));
    EXPECT_TRUE(rule_held(out, Rule::VoteOncePerTerm));
    EXPECT_TRUE(only_message<RequestVoteReply>(out).vote_granted) << "the first answer may have been lost";
}

TEST(VoteOncePerTerm, node_may_vote_again_in_the_next_term) {
    Node node = follower(3);
    receive(node, B, 3, request_with_last_entry(0, 0));
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, C, 4, request_with_last_entry(0, 0))).vote_granted);
    EXPECT_EQ(node.voted_for, C);
}

TEST(VoteOncePerTerm, candidate_and_leader_have_voted_for_themselves) {
    for (Node node : {candidate(3), leader(3)}) {
        EXPECT_FALSE(only_message<RequestVoteReply>(receive(node, B, 3, request_with_last_entry(0, 0))).vote_granted);
        EXPECT_EQ(node.voted_for, A);
    }
}

TEST(VoteOncePerTerm, after_a_restart_the_vote_is_still_cast) {
    Node node = start_from({.current_term = 3, .voted_for = B, .log = {}}, A, options_for(5));
    EXPECT_FALSE(only_message<RequestVoteReply>(receive(node, C, 3, request_with_last_entry(0, 0))).vote_granted);
}

TEST(VoteOncePerTerm, when_disabled_grants_every_vote) {
    Node node = with_disabled(Rule::VoteOncePerTerm, follower(3));
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, B, 3, request_with_last_entry(0, 0))).vote_granted);
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, C, 3, request_with_last_entry(0, 0))).vote_granted);
}

TEST(VoteOnlyIfUpToDate, later_last_term_wins_at_any_length) {
    Node node = follower(3, {1, 1, 2});
    const Effects out = receive(node, B, 3, request_with_last_entry(1, 3));
    EXPECT_TRUE(rule_held(out, Rule::VoteOnlyIfUpToDate));
    EXPECT_TRUE(only_message<RequestVoteReply>(out).vote_granted);
}

TEST(VoteOnlyIfUpToDate, earlier_last_term_loses_at_any_length) {
    Node node = follower(3, {1, 1, 2});
    const Effects out = receive(node, B, 3, request_with_last_entry(50, 1));
    EXPECT_TRUE(rule_failed(out, Rule::VoteOnlyIfUpToDate));
    EXPECT_FALSE(only_message<RequestVoteReply>(out).vote_granted);
    EXPECT_EQ(node.voted_for, kNobody) << "the vote is free for a better candidate";
    EXPECT_FALSE(out.arm_timer);
}

TEST(VoteOnlyIfUpToDate, same_last_term_is_decided_by_length) {
    for (const Index length : {Index{2}, Index{3}, Index{4}}) {
        Node node = follower(3, {1, 1, 2});
        EXPECT_EQ(only_message<RequestVoteReply>(receive(node, B, 3, request_with_last_entry(length, 2))).vote_granted,
                  length >= 3)
            << length;
    }
}

TEST(VoteOnlyIfUpToDate, refused_request_still_updates_the_term) {
    Node node = leader(3, {1, 3});
    const Effects out = receive(node, B, 4, request_with_last_entry(1, 1));
    EXPECT_FALSE(only_message<RequestVoteReply>(out).vote_granted);
    EXPECT_EQ(node.current_term, 4U);
    EXPECT_EQ(node.role, Role::Follower);
    EXPECT_TRUE(out.persist);
}

TEST(VoteOnlyIfUpToDate, when_disabled_elects_any_candidate) {
    Node node = with_disabled(Rule::VoteOnlyIfUpToDate, follower(3, {1, 1, 2}));
    EXPECT_TRUE(only_message<RequestVoteReply>(receive(node, B, 3, request_with_last_entry(0, 0))).vote_granted);
}

TEST(Vote, refusal_reports_the_rule_and_its_facts) {
    Node node = follower(3, {1, 1, 2});
    const Effects out = receive(node, B, 3, request_with_last_entry(5, 1));
    const NodeEvent refusal = event_of(out, NodeEventKind::RefusesVote);
    EXPECT_EQ(refusal.peer, B);
    EXPECT_EQ(refusal.reason.rule, Rule::VoteOnlyIfUpToDate);
    EXPECT_FALSE(refusal.reason.held);
    const std::vector<FactValue> facts(refusal.reason.used_facts().begin(), refusal.reason.used_facts().end());
    EXPECT_EQ(facts,
              (std::vector<FactValue>{
                  {Fact::CandidateTerm, 1}, {Fact::CandidateIndex, 5}, {Fact::LastTerm, 2}, {Fact::LastIndex, 3}}));
}

} // namespace
} // namespace raft::testing
