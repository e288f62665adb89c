// Log compaction: a snapshot replaces a prefix of the log (§7).
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

// Returns a log of client requests, so that the state machine has sessions.
Log client_request_log(Term term, Index count) {
    Log log;
    for (Index index = 1; index <= count; ++index)
        log.append({term, {Op::Add, 1}, kClient, static_cast<RequestNumber>(index)});
    return log;
}

// Returns a snapshot of the first `last` entries of the log.
Snapshot snapshot_of(const Log& log, Index last) {
    StateMachine machine;
    for (const Entry& entry : log.entries().first(last))
        apply(machine, entry);
    return {log, last, machine};
}

// Returns a leader of term 2 with six entries, of which a snapshot covers the first four.
Node compacted_leader() {
    Node node = leader(2, {1, 1, 1, 2, 2, 2});
    node.commit_index = node.last_applied = 4;
    node.machine.value = 4;
    node.snapshot = Snapshot(node.log, 4, node.machine);
    return node;
}

TEST(Compaction, snapshot_covers_applied_entries_and_is_persisted) {
    Node node = leader(2, {1, 1, 1, 2, 2});
    node.commit_index = node.last_applied = 3;
    node.machine.value = 3;
    const Effects out = checked_step(node, SnapshotRequested{});
    EXPECT_TRUE(out.persist);
    EXPECT_EQ(node.snapshot.last_index(), 3U);
    EXPECT_EQ(node.snapshot.last_term(), 1U);
    EXPECT_EQ(node.snapshot.machine().value, 3);
    EXPECT_EQ(event_of(out, NodeEventKind::TakesSnapshot).index, 3U);
}

TEST(Compaction, no_snapshot_is_taken_without_newly_applied_entries) {
    Node node = compacted_leader();
    const Effects out = checked_step(node, SnapshotRequested{});
    EXPECT_FALSE(out.persist);
    EXPECT_TRUE(out.events.empty());
}

TEST(Compaction, snapshot_is_taken_at_the_configured_interval) {
    Cluster cluster(1, Replicate::AtOnce, {}, {}, 3);
    cluster.elect(A);
    for (RequestNumber number = 1; number <= 7; ++number)
        cluster.request(A, kClient, number, {Op::Add, 1});
    EXPECT_EQ(cluster.node(A).snapshot.last_index(), 6U);
}

TEST(Compaction, restarted_node_loads_its_snapshot) {
    Cluster cluster(1, Replicate::AtOnce);
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 5});
    cluster.take_snapshot(A);
    cluster.crash(A);
    EXPECT_EQ(cluster.node(A).machine.value, 5);
    EXPECT_EQ(cluster.node(A).last_applied, 1U);
    EXPECT_EQ(cluster.node(A).commit_index, 1U);
}

TEST(Compaction, a_follower_that_needs_a_covered_entry_gets_the_snapshot) {
    Node node = compacted_leader();
    node.next_index[B] = 4;
    node.next_index[C] = 5;
    const Effects out = fire_timer(node);
    EXPECT_EQ(sent_to<InstallSnapshot>(out, B).snapshot, node.snapshot);
    EXPECT_EQ(sent_to<AppendEntries>(out, C).prev_log_index, 4U);
    EXPECT_EQ(event_of(out, NodeEventKind::SendsSnapshot).peer, B);
}

TEST(Compaction, an_acknowledged_snapshot_counts_as_stored_and_the_rest_of_the_log_follows) {
    Node node = compacted_leader();
    node.options.replicate = Replicate::AtOnce;
    node.next_index[B] = 1;
    const Effects out = receive(node, B, 2, InstallSnapshotReply{4});
    EXPECT_EQ(node.match_index[B], 4U);
    EXPECT_EQ(only_message<AppendEntries>(out).entries.size(), 2U);
}

TEST(Compaction, snapshot_replaces_a_log_that_lacks_its_last_entry) {
    const Snapshot snapshot = snapshot_of(client_request_log(1, 4), 4);
    for (const std::vector<Term>& log : {std::vector<Term>{}, {1, 1}, {1, 1, 2, 2, 2, 2}}) {
        Node node = follower(3, log);
        const Effects out = receive(node, B, 3, InstallSnapshot{snapshot});
        EXPECT_EQ(node.log.last_index(), 4U);
        EXPECT_EQ(node.machine, snapshot.machine());
        EXPECT_EQ(node.commit_index, 4U);
        EXPECT_TRUE(out.persist);
        EXPECT_EQ(only_message<InstallSnapshotReply>(out).match_index, 4U);
    }
}

TEST(Compaction, log_that_has_the_snapshots_last_entry_is_kept) {
    const Log log = client_request_log(1, 6);
    Node node = start_from({.current_term = 1, .log = log}, A, options_for(5));
    const Effects out = receive(node, B, 1, InstallSnapshot{snapshot_of(log, 4)});
    EXPECT_EQ(node.log, log);
    EXPECT_FALSE(node.snapshot);
    EXPECT_EQ(only_message<InstallSnapshotReply>(out).match_index, 4U);
}

TEST(Compaction, log_that_ends_with_the_snapshots_last_entry_is_kept) {
    const Log log = client_request_log(1, 4);
    Node node = start_from({.current_term = 1, .log = log}, A, options_for(5));
    const Effects out = receive(node, B, 1, InstallSnapshot{snapshot_of(log, 4)});
    EXPECT_TRUE(rule_held(out, Rule::KeepLogAfterSnapshot));
    EXPECT_FALSE(node.snapshot);
    EXPECT_EQ(only_message<InstallSnapshotReply>(out).match_index, 4U);
}

TEST(Compaction, outdated_snapshot_changes_nothing) {
    const Log log = client_request_log(1, 6);
    Node node = start_from({.current_term = 1, .log = log, .snapshot = snapshot_of(log, 6)}, A, options_for(5));
    receive(node, B, 1, InstallSnapshot{snapshot_of(log, 4)});
    EXPECT_EQ(node.snapshot.last_index(), 6U);
    EXPECT_EQ(node.commit_index, 6U);
}

TEST(Compaction, the_snapshot_of_an_old_leader_is_refused) {
    Node node = follower(3);
    const Effects out = receive(node, B, 2, InstallSnapshot{snapshot_of(client_request_log(1, 4), 4)});
    EXPECT_EQ(only_message<InstallSnapshotReply>(out).match_index, 0U);
    EXPECT_EQ(out.messages.front().term, 3U);
    EXPECT_EQ(node.log.last_index(), 0U);
}

TEST(Compaction, entries_that_the_snapshot_covers_already_are_not_appended_again) {
    const Log log = client_request_log(1, 6);
    Node node = start_from({.current_term = 1, .log = log, .snapshot = snapshot_of(log, 4)}, A, options_for(5));
    const Log longer = client_request_log(1, 7);
    const Effects out =
        receive(node, B, 1, AppendEntries{.prev_log_index = 2, .prev_log_term = 1, .entries = longer.slice_from(3)});
    EXPECT_EQ(node.log, longer);
    EXPECT_EQ(only_message<AppendEntriesReply>(out).match_index, 7U);
}

// The node accepted a request as leader and was then partitioned. Another leader committed the entry and compacted it.
TEST(Compaction, pending_request_is_answered_from_an_installed_snapshot) {
    const Log log = client_request_log(1, 4);
    Node node = follower(2, {1});
    node.log.append({1, {Op::Add, 1}, kClient, 4});
    node.pending_requests.push_back({2, kClient, 4});
    const ClientReply reply =
        sent_to<ClientReply>(receive(node, B, 2, InstallSnapshot{snapshot_of(log, 4)}), kClientSide);
    EXPECT_EQ(reply.outcome, Outcome::Done);
    EXPECT_EQ(reply.result, 4);
}

TEST(Compaction, lagging_follower_catches_up_from_a_snapshot) {
    Cluster cluster(3, Replicate::AtOnce);
    cluster.elect(A);
    const auto to_c = [](const Message& message) { return message.to == C; };
    for (RequestNumber number = 1; number <= 5; ++number) {
        cluster.request(A, kClient, number, {Op::Add, 1});
        cluster.deliver_all(to_c);
    }
    cluster.take_snapshot(A);
    cluster.heartbeat(A);
    EXPECT_EQ(cluster.node(C).machine, cluster.node(A).machine);
    EXPECT_EQ(cluster.node(C).snapshot, cluster.node(A).snapshot);
}

} // namespace
} // namespace raft::testing
