// Snapshots that are sent in several parts (Figure 13).
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

bool is_to_c(const Message& message) {
    return message.to == C;
}

// A is the leader, and C lacks all five entries that its snapshot covers.
Cluster cluster_with_lagging_c(std::uint32_t parts) {
    Cluster cluster(3, Replicate::AtOnce);
    for (NodeId id = A; id <= C; ++id)
        cluster.node(id).options.snapshot_parts = parts;
    cluster.elect(A);
    for (RequestNumber number = 1; number <= 5; ++number) {
        cluster.request(A, kClient, number, {Op::Add, 1});
        cluster.deliver_all(is_to_c);
    }
    cluster.take_snapshot(A);
    return cluster;
}

// Fires a heartbeat and delivers messages until C has requested this part.
void deliver_parts_before(Cluster& cluster, std::uint32_t part) {
    cluster.fire(A);
    while (cluster.node(C).incoming_snapshot.next_part < part)
        cluster.receive(cluster.pop_message(0));
}

TEST(SnapshotParts, snapshot_is_installed_when_its_last_part_arrives) {
    Cluster cluster = cluster_with_lagging_c(3);
    deliver_parts_before(cluster, 3);
    EXPECT_EQ(cluster.node(C).log.last_index(), 0U);
    EXPECT_EQ(cluster.node(C).machine, StateMachine());
    cluster.deliver_all();
    EXPECT_EQ(cluster.node(C).snapshot, cluster.node(A).snapshot);
    EXPECT_EQ(cluster.node(C).machine, cluster.node(A).machine);
}

TEST(SnapshotParts, a_follower_that_restarts_gets_all_parts_again) {
    Cluster cluster = cluster_with_lagging_c(3);
    deliver_parts_before(cluster, 3);
    cluster.crash(C);
    cluster.deliver_all();
    EXPECT_FALSE(cluster.node(C).snapshot);
    cluster.heartbeat(A);
    EXPECT_EQ(cluster.node(C).snapshot, cluster.node(A).snapshot);
}

// Otherwise a follower might never complete a snapshot if the leader takes snapshots faster than it sends them.
TEST(SnapshotParts, leader_finishes_the_current_transfer_after_taking_a_newer_snapshot) {
    Cluster cluster = cluster_with_lagging_c(3);
    deliver_parts_before(cluster, 2);
    cluster.request(A, kClient, 6, {Op::Add, 1});
    cluster.deliver_all(is_to_c);
    cluster.take_snapshot(A);
    cluster.fire(A);
    const auto part = std::ranges::find_if(cluster.in_flight, is_to_c);
    ASSERT_NE(part, cluster.in_flight.end());
    EXPECT_EQ(std::get<InstallSnapshot>(part->body).snapshot.last_index(), 5U);
    EXPECT_EQ(std::get<InstallSnapshot>(part->body).part, 2U);
    cluster.heartbeat(A);
    EXPECT_EQ(cluster.node(C).machine, cluster.node(A).machine);
}

TEST(SnapshotParts, late_part_does_not_start_a_new_transfer) {
    Cluster cluster = cluster_with_lagging_c(2);
    deliver_parts_before(cluster, 2);
    const Message late = {.from = A, .to = C, .term = 1, .body = InstallSnapshot{cluster.node(A).snapshot, 2, 2}};
    cluster.deliver_all();
    cluster.receive(late);
    EXPECT_EQ(cluster.node(C).incoming_snapshot, SnapshotTransfer());
    EXPECT_EQ(std::get<InstallSnapshotReply>(cluster.in_flight.back().body).match_index, 5U);
}

TEST(SnapshotParts, duplicated_part_does_not_duplicate_later_parts) {
    Cluster cluster = cluster_with_lagging_c(3);
    cluster.fire(A);
    const Message first = *std::ranges::find_if(cluster.in_flight, is_to_c);
    cluster.in_flight.push_back(first);
    int parts = 0;
    cluster.deliver_all([&](const Message& message) {
        parts += std::holds_alternative<InstallSnapshot>(message.body) ? 1 : 0;
        return false;
    });
    EXPECT_EQ(parts, 4);
}

} // namespace
} // namespace raft::testing
