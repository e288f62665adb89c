// An entry is committed when the cluster has committed it, even if no follower knows that yet.
#include "raft/sim/logs.h"

#include <gtest/gtest.h>

#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

Commitment commitment_of(const WatchedWorld& w, NodeId node, raft::Index index = 1) {
    return Commitments(w.world).status_of(node, index);
}

// Leader C has committed SET 5 and is the only node that knows it. All others hold the entry.
WatchedWorld world_where_only_c_knows_the_commit() {
    WatchedWorld w(config_for(5));
    w.elect(C);
    w.apply(Request{1, C, {raft::Op::Set, 5}});
    for (int i = 0; i < 500 && w.node(C).commit_index == 0; ++i)
        w.advance(kMillisecond);
    EXPECT_EQ(w.node(C).commit_index, 1U);
    EXPECT_EQ(w.node(A).commit_index, 0U);
    return w;
}

TEST(Commitment, entry_is_not_committed_until_a_leader_counts_a_majority) {
    WatchedWorld w(config_for(5));
    w.elect(C);
    w.apply(Isolate{C});
    w.apply(Request{1, C, {raft::Op::Set, 5}});
    w.advance(100 * kMillisecond);
    ASSERT_EQ(w.node(C).log.last_index(), 1U);
    EXPECT_EQ(commitment_of(w, C), Commitment::NotCommitted);
}

TEST(Commitment, follower_learns_of_a_commit_later_than_the_leader) {
    WatchedWorld w = world_where_only_c_knows_the_commit();
    EXPECT_EQ(commitment_of(w, C), Commitment::Known);
    EXPECT_EQ(commitment_of(w, A), Commitment::NotKnownHere);
    w.advance(100 * kMillisecond);
    EXPECT_EQ(commitment_of(w, A), Commitment::Known);
}

TEST(Commitment, entry_stays_committed_when_all_nodes_forget_it) {
    WatchedWorld w = world_where_only_c_knows_the_commit();
    w.apply(Kill{C});
    for (const NodeId node : {A, B, C, D, E})
        EXPECT_EQ(commitment_of(w, node), Commitment::NotKnownHere) << int{node};
    for (const NodeId node : {A, B, D, E}) {
        w.apply(Kill{node});
        w.apply(Restart{node});
    }
    w.apply(Restart{C});
    for (const NodeId node : {A, B, C, D, E})
        EXPECT_EQ(commitment_of(w, node), Commitment::NotKnownHere) << int{node};
}

TEST(Commitment, entry_that_conflicts_with_committed_entry_is_not_committed) {
    WatchedWorld w(config_for(5));
    w.elect(A);
    w.apply(Isolate{A});
    w.apply(Request{1, A, {raft::Op::Set, 3}});
    w.advance(50 * kMillisecond);
    w.elect(C);
    w.apply(Request{2, C, {raft::Op::Set, 8}});
    w.advance(200 * kMillisecond);
    ASSERT_EQ(w.node(A).log.last_index(), 1U);
    EXPECT_EQ(commitment_of(w, C), Commitment::Known);
    EXPECT_EQ(commitment_of(w, A), Commitment::NotCommitted);
}

TEST(Commitment, entry_before_the_last_committed_one_is_committed) {
    WatchedWorld w = world_where_only_c_knows_the_commit();
    w.advance(100 * kMillisecond);
    w.apply(Kill{A});
    w.apply(Request{1, C, {raft::Op::Set, 6}});
    w.advance(100 * kMillisecond);
    ASSERT_EQ(w.node(C).commit_index, 2U);
    w.apply(Restart{A});
    EXPECT_EQ(commitment_of(w, A), Commitment::NotKnownHere) << "though its log lacks the last committed entry";
}

TEST(Commitment, entries_on_initial_disks_are_not_committed) {
    Config config = config_for(3);
    raft::Disk disk;
    disk.current_term = 1;
    disk.log.append({.term = 1, .command = {raft::Op::Set, 1}});
    config.disks = {disk, disk, disk};
    const WatchedWorld w(config);
    EXPECT_EQ(commitment_of(w, A), Commitment::NotCommitted) << "a majority holds it, but no leader has counted";
}

} // namespace
} // namespace sim::testing
