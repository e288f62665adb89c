// The AppendEntries receiver (Figure 2, §5.3).
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

using Terms = std::vector<Term>;

TEST(AppendOnlyFromCurrentTerm, leader_of_this_term_is_followed) {
    Node node = follower(3);
    const Effects out = receive(node, B, 3, request_from_log({3}, 0));
    EXPECT_TRUE(rule_held(out, Rule::AppendOnlyFromCurrentTerm));
    EXPECT_EQ(terms_of(node.log), (Terms{3}));
}

TEST(AppendOnlyFromCurrentTerm, leader_of_an_earlier_term_is_rejected_with_the_newer_term) {
    Node node = follower(3, {1});
    const Node before = node;
    const Effects out = receive(node, B, 2, request_from_log({1, 2}, 1, 2));
    EXPECT_TRUE(rule_failed(out, Rule::AppendOnlyFromCurrentTerm));
    EXPECT_EQ(only_message<AppendEntriesReply>(out), AppendEntriesReply{}) << "it says nothing about the log";
    EXPECT_TRUE(only_message<AppendEntriesReply>(out).refuses_term());
    EXPECT_EQ(out.messages[0].term, 3U);
    EXPECT_EQ(node, before);
    EXPECT_FALSE(out.arm_timer) << "an old leader does not postpone elections";
}

TEST(AppendOnlyFromCurrentTerm, when_disabled_obeys_old_leaders) {
    Node node = with_disabled(Rule::AppendOnlyFromCurrentTerm, follower(3));
    receive(node, B, 2, request_from_log({2}, 0));
    EXPECT_EQ(terms_of(node.log), (Terms{2}));
}

TEST(AppendOnlyIfPreviousMatches, beginning_of_the_log_always_matches) {
    Node node = follower(3, {1, 1});
    const Effects out = receive(node, B, 3, AppendEntries{});
    EXPECT_TRUE(rule_held(out, Rule::AppendOnlyIfPreviousMatches));
    EXPECT_TRUE(only_message<AppendEntriesReply>(out).success);
}

TEST(AppendOnlyIfPreviousMatches, short_log_rejects_and_reports_its_last_index) {
    Node node = follower(3, {1, 1});
    const Effects out = receive(node, B, 3, request_from_log({1, 1, 2, 3, 3}, 4));
    EXPECT_TRUE(rule_failed(out, Rule::AppendOnlyIfPreviousMatches));
    EXPECT_EQ(only_message<AppendEntriesReply>(out),
              (AppendEntriesReply{.success = false, .prev_log_index = 4, .match_index = 0, .last_log_index = 2}));
    EXPECT_EQ(terms_of(node.log), (Terms{1, 1}));
    EXPECT_TRUE(out.arm_timer) << "the sender is still the leader";
    EXPECT_EQ(node.leader, B);
}

TEST(AppendOnlyIfPreviousMatches, term_mismatch_rejects_and_keeps_the_log) {
    Node node = follower(3, {1, 1, 1});
    const Effects out = receive(node, B, 3, request_from_log({1, 1, 2, 3}, 3, 3));
    EXPECT_TRUE(rule_failed(out, Rule::AppendOnlyIfPreviousMatches));
    EXPECT_FALSE(only_message<AppendEntriesReply>(out).success);
    EXPECT_FALSE(only_message<AppendEntriesReply>(out).refuses_term());
    EXPECT_EQ(terms_of(node.log), (Terms{1, 1, 1}));
    EXPECT_EQ(node.commit_index, 0U) << "a rejected request commits nothing";
    EXPECT_FALSE(out.persist);
}

TEST(AppendOnlyIfPreviousMatches, when_disabled_appends_at_the_wrong_index) {
    Node node = with_disabled(Rule::AppendOnlyIfPreviousMatches, follower(3));
    receive(node, B, 3, request_from_log({1, 1, 2}, 2));
    EXPECT_EQ(terms_of(node.log), (Terms{2}));
}

TEST(RemoveConflicts, first_conflict_and_all_later_entries_are_removed) {
    Node node = follower(4, {1, 1, 2, 2, 2});
    const Effects out = receive(node, B, 4, request_from_log({1, 1, 2, 4}, 2));
    EXPECT_TRUE(rule_held(out, Rule::RemoveConflicts));
    EXPECT_EQ(terms_of(node.log), (Terms{1, 1, 2, 4}));
    EXPECT_TRUE(out.persist);
    EXPECT_EQ(event_of(out, NodeEventKind::RemovesConflict).index, 4U);
    EXPECT_EQ(only_message<AppendEntriesReply>(out).match_index, 4U);
}

TEST(RemoveConflicts, matching_entries_and_all_later_ones_are_kept) {
    Node node = follower(3, {1, 1, 3, 3});
    const Effects out =
        receive(node, B, 3,
                AppendEntries{
                    .prev_log_index = 1, .prev_log_term = 1, .leader_commit = 0, .entries = slice_after(1, {1, 1, 3})});
    EXPECT_TRUE(rule_failed(out, Rule::RemoveConflicts));
    EXPECT_EQ(terms_of(node.log), (Terms{1, 1, 3, 3})) << "a late request must not truncate newer entries";
    EXPECT_FALSE(out.persist);
    EXPECT_EQ(only_message<AppendEntriesReply>(out).match_index, 3U) << "only as far as this request confirms";
}

TEST(RemoveConflicts, heartbeat_never_removes) {
    Node node = follower(3, {1, 1, 2});
    const Effects out = receive(node, B, 3, request_from_log({1}, 1));
    EXPECT_TRUE(only_message<AppendEntriesReply>(out).success);
    EXPECT_EQ(terms_of(node.log), (Terms{1, 1, 2})) << "later entries may be wrong, but there is no conflict yet";
    EXPECT_EQ(only_message<AppendEntriesReply>(out).match_index, 1U);
}

TEST(RemoveConflicts, when_disabled_keeps_the_wrong_entry) {
    Node node = with_disabled(Rule::RemoveConflicts, follower(3, {1, 2}));
    receive(node, B, 3, request_from_log({1, 3}, 1));
    EXPECT_EQ(terms_of(node.log), (Terms{1, 2}));
}

TEST(AppendMissing, new_entries_are_appended_and_persisted) {
    Node node = follower(3, {1});
    const Effects out = receive(node, B, 3, request_from_log({1, 2, 3}, 1));
    EXPECT_TRUE(rule_held(out, Rule::AppendMissing));
    EXPECT_EQ(node.log, log_of({1, 2, 3}));
    EXPECT_TRUE(out.persist);
    EXPECT_EQ(only_message<AppendEntriesReply>(out),
              (AppendEntriesReply{.success = true, .prev_log_index = 1, .match_index = 3}));
}

TEST(AppendMissing, known_entries_are_not_appended_twice) {
    Node node = follower(3, {1, 2, 3});
    const Effects out = receive(node, B, 3, request_from_log({1, 2, 3}, 1));
    EXPECT_TRUE(rule_failed(out, Rule::AppendMissing));
    EXPECT_EQ(node.log, log_of({1, 2, 3}));
    EXPECT_FALSE(out.persist);
    EXPECT_EQ(only_message<AppendEntriesReply>(out).match_index, 3U) << "the first answer may have been lost";
}

TEST(AppendMissing, only_the_unknown_entries_are_appended) {
    Node node = follower(3, {1, 2});
    receive(node, B, 3, request_from_log({1, 2, 3, 3}, 0));
    EXPECT_EQ(node.log, log_of({1, 2, 3, 3}));
}

TEST(AppendMissing, when_disabled_appends_nothing) {
    Node node = with_disabled(Rule::AppendMissing, follower(3));
    const Effects out = receive(node, B, 3, request_from_log({3}, 0));
    EXPECT_TRUE(node.log.entries().empty());
    EXPECT_EQ(only_message<AppendEntriesReply>(out).match_index, 0U);
}

TEST(CommitWhatLeaderCommitted, follower_commits_and_applies_when_leader_is_ahead) {
    Node node = follower(3, {1, 2});
    const Effects out = receive(node, B, 3, request_from_log({1, 2}, 2, 2));
    EXPECT_TRUE(rule_held(out, Rule::CommitWhatLeaderCommitted));
    EXPECT_EQ(node.commit_index, 2U);
    EXPECT_EQ(node.last_applied, 2U);
    EXPECT_EQ(node.machine.value, 2) << "SET 2 was entry 2";
    EXPECT_EQ(event_of(out, NodeEventKind::LearnsCommit).index, 2U);
}

TEST(CommitWhatLeaderCommitted, one_request_can_append_and_commit_an_entry) {
    Node node = follower(3);
    receive(node, B, 3, request_from_log({3, 3}, 0, 1));
    EXPECT_EQ(node.commit_index, 1U);
    EXPECT_EQ(node.log.last_index(), 2U);
}

TEST(CommitWhatLeaderCommitted, commits_only_up_to_the_last_new_entry) {
    Node node = follower(4, {1, 2, 2});
    receive(node, B, 4, request_from_log({1}, 1, 3));
    EXPECT_EQ(node.commit_index, 1U) << "entries 2 and 3 may differ from the leader's (Figure 2: last new entry)";
}

TEST(CommitWhatLeaderCommitted, leader_not_ahead_changes_nothing) {
    Node node = follower(3, {1, 2});
    receive(node, B, 3, request_from_log({1, 2}, 2, 2));
    const Effects out = receive(node, B, 3, request_from_log({1, 2}, 2, 1));
    EXPECT_TRUE(rule_failed(out, Rule::CommitWhatLeaderCommitted));
    EXPECT_EQ(node.commit_index, 2U) << "it never goes back";
}

TEST(CommitWhatLeaderCommitted, when_disabled_commit_index_does_not_advance) {
    Node node = with_disabled(Rule::CommitWhatLeaderCommitted, follower(3, {1, 2}));
    receive(node, B, 3, request_from_log({1, 2}, 2, 2));
    EXPECT_EQ(node.commit_index, 0U);
}

TEST(ApplyWhatIsCommitted, entries_are_applied_in_order_and_once) {
    Node node = follower(3, {1, 1, 1});
    const Effects out = receive(node, B, 3, request_from_log({1, 1, 1}, 3, 3));
    EXPECT_TRUE(rule_held(out, Rule::ApplyWhatIsCommitted));
    EXPECT_TRUE(rule_failed(out, Rule::ApplyWhatIsCommitted)) << "when nothing is left";
    std::vector<Index> applied;
    for (const NodeEvent& event : out.events) {
        if (event.kind == NodeEventKind::Applies) applied.push_back(event.index);
    }
    EXPECT_EQ(applied, (std::vector<Index>{1, 2, 3}));
    EXPECT_FALSE(has_event(receive(node, B, 3, request_from_log({1, 1, 1}, 3, 3)), NodeEventKind::Applies));
}

TEST(ApplyWhatIsCommitted, when_disabled_commits_without_applying) {
    Node node = with_disabled(Rule::ApplyWhatIsCommitted, follower(3, {1}));
    receive(node, B, 3, request_from_log({1}, 1, 1));
    EXPECT_EQ(node.commit_index, 1U);
    EXPECT_EQ(node.last_applied, 0U);
}

TEST(AppendEntries, duplicated_and_reordered_requests_produce_the_same_log) {
    const Terms terms{1, 1, 2, 2, 3};
    const std::vector<AppendEntries> requests{request_from_log({1, 1}, 0, 0), request_from_log({1, 1, 2}, 2, 1),
                                              request_from_log(terms, 3, 2), request_from_log(terms, 0, 4)};
    std::vector<std::size_t> order{0, 0, 1, 1, 2, 2, 3, 3};
    do {
        Node node = follower(3, {1, 1, 1});
        for (const std::size_t next : order)
            receive(node, B, 3, requests[next]);
        ASSERT_EQ(node.log, log_of(terms));
        ASSERT_EQ(node.commit_index, 4U);
        ASSERT_EQ(node.last_applied, 4U);
    } while (std::ranges::next_permutation(order).found);
}

TEST(AppendMissing, event_reports_first_and_last_index) {
    Node node = follower(3, {1, 1});
    const Effects out = receive(
        node, B, 3,
        AppendEntries{
            .prev_log_index = 1, .prev_log_term = 1, .leader_commit = 4, .entries = slice_after(1, {1, 1, 2, 3})});
    const NodeEvent appended = event_of(out, NodeEventKind::AppendsEntries);
    EXPECT_EQ(appended.first, 3U) << "2 was there already";
    EXPECT_EQ(appended.index, 4U);
    const NodeEvent learned = event_of(out, NodeEventKind::LearnsCommit);
    EXPECT_EQ(learned.first, 1U);
    EXPECT_EQ(learned.index, 4U);
}

} // namespace
} // namespace raft::testing
