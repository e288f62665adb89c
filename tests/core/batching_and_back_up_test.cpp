// How a leader sends its log: batch sizes, and backing up when a follower's log does not match (§5.3).
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

Node with_max_entries(std::uint32_t max_entries, Node node) {
    node.options.max_entries = max_entries;
    return node;
}

TEST(MaxEntries, is_unlimited_by_default) {
    Node node = leader(3, {1, 1, 2, 3});
    node.next_index[B] = 1;
    EXPECT_EQ(sent_to<AppendEntries>(fire_timer(node), B).entries.size(), 4U);
}

TEST(MaxEntries, bounds_each_message_and_the_next_heartbeat_brings_more) {
    Node node = with_max_entries(2, leader(3, {1, 1, 2, 3, 3}));
    node.next_index[B] = 2;
    AppendEntries request = sent_to<AppendEntries>(fire_timer(node), B);
    EXPECT_EQ(request.prev_log_index, 1U);
    ASSERT_EQ(request.entries.size(), 2U);
    EXPECT_EQ(request.entries.entries()[1], node.log.at(3));

    receive(node, B, 3, AppendEntriesReply{.success = true, .prev_log_index = 1, .match_index = 3});
    request = sent_to<AppendEntries>(fire_timer(node), B);
    EXPECT_EQ(request.prev_log_index, 3U);
    EXPECT_EQ(request.entries.size(), 2U);
    EXPECT_EQ(sent_to<AppendEntries>(fire_timer(node), C).entries.size(), 0U) << "C lacks nothing";
}

TEST(MaxEntries, replicate_at_once_sends_next_batch_on_acknowledgment) {
    Node node = with_max_entries(2, leader(3, {1, 1, 2, 3, 3}));
    node.options.replicate = Replicate::AtOnce;
    node.next_index[B] = 2;
    const AppendEntriesReply first{.success = true, .prev_log_index = 1, .match_index = 3};
    EXPECT_EQ(only_message<AppendEntries>(receive(node, B, 3, first)).prev_log_index, 3U);
    EXPECT_TRUE(receive(node, B, 3, first).messages.empty()) << "a duplicated reply sends nothing";
    const AppendEntriesReply last{.success = true, .prev_log_index = 3, .match_index = 5};
    EXPECT_TRUE(receive(node, B, 3, last).messages.empty());
}

// After the entries of the message, the follower may have one that the leader never had. It must not commit that entry.
TEST(MaxEntries, follower_commits_no_further_than_the_message_reaches) {
    Node node = follower(3, {1, 2});
    receive(node, B, 3,
            AppendEntries{.prev_log_index = 0, .prev_log_term = 0, .leader_commit = 2, .entries = slice_after(0, {1})});
    EXPECT_EQ(node.commit_index, 1U);
}

// Figure 7: returns how many AppendEntries the follower rejects until its log starts with that of the leader of term 8.
int count_rejections(const std::vector<Term>& follower_log, BackUp back_up) {
    Node sender = leader(8, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6}, 7);
    Node receiver = follower(8, follower_log, 7, B);
    sender.options.back_up = receiver.options.back_up = back_up;
    int rejections = 0;
    AppendEntries request = sent_to<AppendEntries>(fire_timer(sender), B);
    while (rejections < 100) {
        const auto reply = only_message<AppendEntriesReply>(receive(receiver, A, 8, request));
        const Effects out = receive(sender, B, 8, reply);
        if (reply.success) break;
        ++rejections;
        request = only_message<AppendEntries>(out);
    }
    EXPECT_EQ(first_difference(sender.log, receiver.log), 11U);
    EXPECT_EQ(sender.match_index[B], 10U);
    return rejections;
}

const std::vector<Term> kOneMissing{1, 1, 1, 4, 4, 5, 5, 6, 6};             // (a)
const std::vector<Term> kManyMissing{1, 1, 1, 4};                           // (b)
const std::vector<Term> kOneExtra{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6};         // (c)
const std::vector<Term> kConflictingTail{1, 1, 1, 4, 4, 4, 4};              // (e)
const std::vector<Term> kConflictingTerms{1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}; // (f)

TEST(BackUp, by_one_needs_a_rejection_per_entry) {
    EXPECT_EQ(count_rejections(kOneMissing, BackUp::ByOne), 1);
    EXPECT_EQ(count_rejections(kManyMissing, BackUp::ByOne), 1) << "a short log takes one step";
    EXPECT_EQ(count_rejections(kOneExtra, BackUp::ByOne), 0);
    EXPECT_EQ(count_rejections(kConflictingTail, BackUp::ByOne), 3);
    EXPECT_EQ(count_rejections(kConflictingTerms, BackUp::ByOne), 7);
}

TEST(BackUp, decrement_tries_every_index_even_beyond_the_end_of_a_short_log) {
    EXPECT_EQ(count_rejections(kOneMissing, BackUp::Decrement), 1);
    EXPECT_EQ(count_rejections(kManyMissing, BackUp::Decrement), 6);
    EXPECT_EQ(count_rejections(kOneExtra, BackUp::Decrement), 0);
    EXPECT_EQ(count_rejections(kConflictingTail, BackUp::Decrement), 5);
    EXPECT_EQ(count_rejections(kConflictingTerms, BackUp::Decrement), 7);
}

TEST(BackUp, by_term_bypasses_the_conflicting_terms_at_once) {
    EXPECT_EQ(count_rejections(kOneMissing, BackUp::ByTerm), 1);
    EXPECT_EQ(count_rejections(kManyMissing, BackUp::ByTerm), 1);
    EXPECT_EQ(count_rejections(kOneExtra, BackUp::ByTerm), 0);
    EXPECT_EQ(count_rejections(kConflictingTail, BackUp::ByTerm), 2)
        << "one step to the end of its log, one for term 4";
    EXPECT_EQ(count_rejections(kConflictingTerms, BackUp::ByTerm), 1);
}

TEST(BackUp, by_term_rejection_reports_the_conflicting_term_and_its_first_index) {
    Node node = follower(8, kConflictingTerms);
    node.options.back_up = BackUp::ByTerm;
    AppendEntries request{.prev_log_index = 10, .prev_log_term = 6, .leader_commit = 0, .entries = {}};
    AppendEntriesReply reply = only_message<AppendEntriesReply>(receive(node, B, 8, request));
    EXPECT_EQ(reply.conflict_term, 3U);
    EXPECT_EQ(reply.conflict_index, 7U);
    request.prev_log_index = 12;
    reply = only_message<AppendEntriesReply>(receive(node, B, 8, request));
    EXPECT_EQ(reply.conflict_term, 0U) << "there is nothing at 12";
    EXPECT_EQ(reply.last_log_index, 11U);
}

// If the leader also has entries of the conflicting term, the logs may match up to its last one.
TEST(BackUp, by_term_retries_after_the_leaders_last_entry_of_that_term) {
    Node node = leader(8, {1, 2, 2, 5, 5, 5}, 3);
    node.options.back_up = BackUp::ByTerm;
    const Effects out = receive(node, B, 8,
                                AppendEntriesReply{.success = false,
                                                   .prev_log_index = 6,
                                                   .match_index = 0,
                                                   .last_log_index = 9,
                                                   .conflict_term = 2,
                                                   .conflict_index = 2});
    EXPECT_EQ(node.next_index[B], 4U);
    EXPECT_EQ(only_message<AppendEntries>(out).prev_log_index, 3U);
}

TEST(BackUp, by_term_never_backs_up_below_match_index) {
    Node node = leader(8, {1, 1, 1, 5, 5, 5}, 3);
    node.options.back_up = BackUp::ByTerm;
    node.match_index[B] = 4;
    receive(node, B, 8,
            AppendEntriesReply{.success = false,
                               .prev_log_index = 6,
                               .match_index = 0,
                               .last_log_index = 9,
                               .conflict_term = 2,
                               .conflict_index = 2});
    EXPECT_EQ(node.next_index[B], 5U);
}

} // namespace
} // namespace raft::testing
