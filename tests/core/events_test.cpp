// The events of a step are accurate, are not repeated without new information, and report every ignored rule.
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

AppendEntriesReply acknowledgment(Index match) {
    return {.success = true, .prev_log_index = 0, .match_index = match, .last_log_index = match};
}

TEST(KeepsUncommitted, is_emitted_for_the_acknowledged_entry) {
    Node node = leader(3, {3, 3, 3});
    receive(node, B, 3, acknowledgment(1));
    const Effects out = receive(node, B, 3, acknowledgment(2));
    const NodeEvent event = event_of(out, NodeEventKind::KeepsUncommitted);
    EXPECT_EQ(event.index, 2U);
    EXPECT_EQ(event.reason.facts[1], (FactValue{Fact::Stored, 2}));
}

TEST(KeepsUncommitted, is_not_emitted_for_committed_entries) {
    Node node = leader(3, {3, 3, 3});
    for (const NodeId peer : {B, C})
        receive(node, peer, 3, acknowledgment(2));
    ASSERT_EQ(node.commit_index, 2U);
    EXPECT_FALSE(has_event(receive(node, D, 3, acknowledgment(1)), NodeEventKind::KeepsUncommitted));
    EXPECT_FALSE(has_event(receive(node, D, 3, acknowledgment(2)), NodeEventKind::KeepsUncommitted));
    EXPECT_TRUE(has_event(receive(node, D, 3, acknowledgment(3)), NodeEventKind::KeepsUncommitted));
}

TEST(KeepsUncommitted, is_repeated_for_an_earlier_term_only_if_the_entry_gains_a_replica) {
    Node node = leader(4, {1, 2});
    send_request(node, 1);
    receive(node, B, 4, acknowledgment(2));
    EXPECT_TRUE(has_event(receive(node, C, 4, acknowledgment(2)), NodeEventKind::KeepsUncommitted));
    EXPECT_FALSE(has_event(receive(node, D, 4, acknowledgment(1)), NodeEventKind::KeepsUncommitted));
    EXPECT_TRUE(has_event(receive(node, D, 4, acknowledgment(2)), NodeEventKind::KeepsUncommitted));
}

TEST(GrantsVote, marks_a_repeated_vote) {
    Node node = follower(2);
    EXPECT_FALSE(event_of(receive(node, B, 3, RequestVote{}), NodeEventKind::GrantsVote).repeated);
    EXPECT_TRUE(event_of(receive(node, B, 3, RequestVote{}), NodeEventKind::GrantsVote).repeated);
    EXPECT_FALSE(event_of(receive(node, B, 4, RequestVote{}), NodeEventKind::GrantsVote).repeated) << "a new term";
}

TEST(RecognizesRetry, reports_whether_the_request_is_pending_applied_or_outdated) {
    Node node = leader(3, {}, 1);
    node.options.slow_disk = true; // so that nothing is committed before it is stored
    send_request(node, 1);
    const NodeEvent pending = event_of(send_request(node, 1), NodeEventKind::RecognizesRetry);
    EXPECT_EQ(pending.reason.facts[3], (FactValue{Fact::EntryIndex, 1}));
    checked_step(node, Stored{3, 1});
    EXPECT_EQ(event_of(send_request(node, 1), NodeEventKind::RecognizesRetry).reason.facts[3],
              (FactValue{Fact::AppliedRequest, 1}));
    send_request(node, 2);
    checked_step(node, Stored{3, 2});
    EXPECT_EQ(event_of(send_request(node, 1), NodeEventKind::RecognizesRetry).reason.facts[3],
              (FactValue{Fact::AppliedRequest, 2}));
}

TEST(StartsElection, reports_the_votes_of_the_failed_election) {
    Node node = candidate(3);
    const NodeEvent event = event_of(fire_timer(node), NodeEventKind::StartsElection);
    EXPECT_EQ(event.reason.facts[1], (FactValue{Fact::Votes, 1}));
    EXPECT_EQ(event.reason.facts[2], (FactValue{Fact::Needed, 3}));
    Node other = follower(3);
    EXPECT_EQ(event_of(fire_timer(other), NodeEventKind::StartsElection).reason.used_facts().size(), 1U);
}

TEST(SkipsEntries, is_emitted_when_missing_entries_are_not_appended) {
    Node node = with_disabled(Rule::AppendMissing, follower(3, {3}));
    const Effects out = receive(node, B, 3, request_from_log({3, 3, 3}, 0));
    EXPECT_FALSE(has_event(out, NodeEventKind::AcceptsHeartbeat));
    const NodeEvent skipped = event_of(out, NodeEventKind::SkipsEntries);
    EXPECT_EQ(skipped.first, 2U);
    EXPECT_EQ(skipped.index, 3U);
    EXPECT_TRUE(skipped.ignored.contains(Rule::AppendMissing));
    EXPECT_TRUE(has_event(receive(node, B, 3, request_from_log({3}, 0)), NodeEventKind::AcceptsHeartbeat))
        << "nothing is missing";
}

// Expects exactly one IgnoresRule event, for this rule.
void expect_ignored(const Effects& out, Rule rule) {
    const NodeEvent event = event_of(out, NodeEventKind::IgnoresRule);
    EXPECT_EQ(event.reason.rule, rule);
    EXPECT_TRUE(event.ignored.contains(rule));
    EXPECT_EQ(std::ranges::count(out.events, NodeEventKind::IgnoresRule, &NodeEvent::kind), 1);
    EXPECT_EQ(out.event_count, out.events.size());
}

TEST(IgnoresRule, is_emitted_when_a_step_has_no_other_event) {
    Node without_election = with_disabled(Rule::StartElectionOnTimeout, follower(3));
    expect_ignored(fire_timer(without_election), Rule::StartElectionOnTimeout);
    Node without_heartbeat = with_disabled(Rule::HeartbeatWhenDue, leader(3));
    expect_ignored(fire_timer(without_heartbeat), Rule::HeartbeatWhenDue);
    Node without_match = with_disabled(Rule::MatchWhatIsAcknowledged, leader(3, {3}));
    expect_ignored(receive(without_match, B, 3, acknowledgment(1)), Rule::MatchWhatIsAcknowledged);
    Node without_back_up = with_disabled(Rule::BackUpOnMismatch, leader(3, {3, 3}));
    expect_ignored(
        receive(without_back_up, B, 3, AppendEntriesReply{.success = false, .prev_log_index = 2, .last_log_index = 1}),
        Rule::BackUpOnMismatch);
    Node without_removal = with_disabled(Rule::RemoveConflicts, follower(3, {1}));
    expect_ignored(receive(without_removal, B, 3, request_from_log({2})), Rule::RemoveConflicts);
}

TEST(IgnoresRule, is_emitted_in_addition_to_other_events) {
    Node without_commit = with_disabled(Rule::CommitWhatLeaderCommitted, follower(3, {3}));
    const Effects heartbeat_step = receive(without_commit, B, 3, request_from_log({3}, 1, 1));
    EXPECT_TRUE(has_event(heartbeat_step, NodeEventKind::AcceptsHeartbeat));
    expect_ignored(heartbeat_step, Rule::CommitWhatLeaderCommitted);
    Node without_apply = with_disabled(Rule::ApplyWhatIsCommitted, follower(3, {3}));
    const Effects commit_step = receive(without_apply, B, 3, request_from_log({3}, 1, 1));
    EXPECT_TRUE(has_event(commit_step, NodeEventKind::LearnsCommit));
    expect_ignored(commit_step, Rule::ApplyWhatIsCommitted);
}

TEST(IgnoresRule, event_count_is_the_same_at_every_trace_level) {
    for (const RuleInfo& rule : kFigure2Rules) {
        for (const TraceLevel trace_level : {TraceLevel::Off, TraceLevel::Events, TraceLevel::Facts}) {
            Node node = with_disabled(rule.rule, follower(0));
            Effects traced(TraceLevel::Facts);
            Effects out(trace_level);
            Node copy = node;
            const Message request{.from = kClientSide, .to = A, .term = 0, .body = ClientRequest{1, 1, {}}};
            const Message entries{.from = B, .to = A, .term = 1, .body = request_from_log({1, 1}, 0, 1)};
            const auto step_both = [&](const Event& event) {
                step(node, event, traced);
                step(copy, event, out);
                EXPECT_EQ(traced.event_count, out.event_count) << rule.id;
            };
            step_both(Received{request});
            step_both(Received{entries});
            step_both(TimerFired{});
        }
    }
}

} // namespace
} // namespace raft::testing
