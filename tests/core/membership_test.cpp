// Cluster membership changes (§6).
#include "raft/core/membership.h"

#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

void send_heartbeats(Cluster& cluster, int times) {
    for (int i = 0; i < times; ++i)
        cluster.heartbeat(*cluster.leader());
}

int count_configurations(const Log& log) {
    int count = 0;
    for (const Entry& entry : log.entries())
        count += entry.command.op == Op::Members ? 1 : 0;
    return count;
}

TEST(Quorum, is_a_majority_of_the_members) {
    const Configuration three{NodeSet{A, B, C}, {}};
    EXPECT_FALSE(three.quorum(NodeSet{A, D, E}).is_reached());
    EXPECT_TRUE(three.quorum(NodeSet{A, C}).is_reached());
}

TEST(Quorum, joint_consensus_needs_a_majority_of_both_configurations) {
    const Configuration joint{NodeSet{C, D, E}, NodeSet{A, B, C}};
    EXPECT_FALSE(joint.quorum(NodeSet{A, B, C}).is_reached());
    EXPECT_FALSE(joint.quorum(NodeSet{A, B, D}).is_reached())
        << "three of all five nodes, but only one of the new members";
    EXPECT_TRUE(joint.quorum(NodeSet{A, C, D}).is_reached());
}

TEST(Members, are_removed_one_at_a_time) {
    Cluster cluster(5);
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, B, C});
    send_heartbeats(cluster, 8);
    EXPECT_EQ(cluster.node(A).configuration, (Configuration{NodeSet{A, B, C}, {}}));
    EXPECT_EQ(cluster.node(C).configuration, cluster.node(A).configuration);
    EXPECT_EQ(count_configurations(cluster.node(A).log), 2);
}

TEST(Members, join_after_they_have_caught_up) {
    Cluster cluster(5, Replicate::Heartbeat, {}, {}, 0, NodeSet{A, B, C});
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 5});
    send_heartbeats(cluster, 2);
    EXPECT_EQ(cluster.node(D).log.last_index(), 0U) << "it is not a member";
    cluster.change_members(A, NodeSet{A, B, C, D});
    EXPECT_FALSE(cluster.node(A).configuration.contains(D));
    send_heartbeats(cluster, 5);
    EXPECT_EQ(cluster.node(D).configuration.members, (NodeSet{A, B, C, D}));
    EXPECT_EQ(cluster.node(D).machine.value, 5);
}

TEST(Members, replica_on_a_learner_is_not_counted) {
    Cluster cluster(5, Replicate::Heartbeat, {}, {}, 0, NodeSet{A, B, C});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, B, C, D, E});
    cluster.request(A, kClient, 1, {Op::Set, 5});
    for (int i = 0; i < 5; ++i) {
        cluster.fire(A);
        cluster.deliver_all([](const Message& message) { return message.to == B || message.to == C; });
    }
    ASSERT_EQ(cluster.node(A).match_index[D], cluster.node(A).log.last_index());
    ASSERT_EQ(cluster.node(A).match_index[E], cluster.node(A).log.last_index());
    EXPECT_EQ(cluster.node(A).commit_index, 0U);
}

TEST(Members, the_vote_of_a_removed_server_is_not_counted) {
    Cluster cluster(5);
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, B, C});
    send_heartbeats(cluster, 8);
    cluster.fire(B);
    const Term term = cluster.node(B).current_term;
    const auto receive_vote_from = [&](NodeId voter) {
        cluster.receive({.from = voter, .to = B, .term = term, .body = RequestVoteReply{.vote_granted = true}});
    };
    receive_vote_from(D);
    receive_vote_from(E);
    EXPECT_EQ(cluster.node(B).role, Role::Candidate);
    receive_vote_from(C);
    EXPECT_EQ(cluster.node(B).role, Role::Leader);
}

TEST(Members, change_all_at_once_by_joint_consensus) {
    Cluster cluster(5, Replicate::Heartbeat, {}, {}, 0, NodeSet{A, B, C});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, D, E}, false);
    bool was_joint = false;
    for (int i = 0; i < 8; ++i) {
        cluster.heartbeat(A);
        was_joint |= cluster.node(A).configuration.is_joint();
    }
    EXPECT_TRUE(was_joint);
    EXPECT_EQ(cluster.node(E).configuration, (Configuration{NodeSet{A, D, E}, {}}));
}

// A, B and C are three of the five old and new members, but only A is one of the new ones.
TEST(Members, joint_entry_is_not_committed_by_a_majority_of_all_nodes) {
    Cluster cluster(5, Replicate::Heartbeat, {}, {}, 0, NodeSet{A, B, C});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, D, E}, false);
    while (!cluster.node(A).configuration.is_joint())
        cluster.heartbeat(A);
    const Index joint = cluster.node(A).configuration_index;
    const auto to_new = [](const Message& message) { return message.to == D || message.to == E; };
    for (int i = 0; i < 3; ++i) {
        cluster.fire(A);
        cluster.deliver_all(to_new);
    }
    EXPECT_EQ(cluster.node(A).match_index[C], joint);
    EXPECT_LT(cluster.node(A).commit_index, joint);
    send_heartbeats(cluster, 2);
    EXPECT_GE(cluster.node(A).commit_index, joint);
}

TEST(Members, election_during_joint_consensus_needs_both_majorities) {
    Cluster cluster(5, Replicate::Heartbeat, {}, {}, 0, NodeSet{A, B, C});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, D, E}, false);
    while (!cluster.node(A).configuration.is_joint())
        cluster.heartbeat(A);
    cluster.fire(A);
    cluster.deliver_all([](const Message& message) { return message.from != A; });
    cluster.crash(A);
    const auto to_new = [](const Message& message) { return message.to == D || message.to == E; };
    cluster.fire(A);
    cluster.deliver_all(to_new);
    EXPECT_EQ(cluster.node(A).votes_granted, (NodeSet{A, B, C}));
    EXPECT_EQ(cluster.node(A).role, Role::Candidate);
    cluster.elect(A);
    EXPECT_EQ(cluster.node(A).role, Role::Leader);
}

TEST(Members, removed_leader_steps_down_once_its_removal_is_committed) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.change_members(A, NodeSet{B, C});
    for (int i = 0; i < 6 && cluster.node(A).role == Role::Leader; ++i)
        cluster.heartbeat(A);
    EXPECT_EQ(cluster.node(A).role, Role::Follower);
    EXPECT_FALSE(can_campaign(cluster.node(A)));
    cluster.elect(B);
    EXPECT_EQ(cluster.node(B).role, Role::Leader);
    EXPECT_EQ(cluster.node(B).configuration.members, (NodeSet{B, C}));
}

TEST(Members, configuration_is_reverted_when_its_entry_is_removed) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 1});
    send_heartbeats(cluster, 2);
    cluster.change_members(A, NodeSet{A, B});
    cluster.in_flight.clear(); // the change reaches no other node
    EXPECT_EQ(cluster.node(A).configuration.members, (NodeSet{A, B}));
    cluster.elect(B);
    cluster.request(B, kClient, 2, {Op::Set, 2});
    send_heartbeats(cluster, 3);
    EXPECT_EQ(cluster.node(A).configuration.members, (NodeSet{A, B, C}));
}

// The bug in the original single-server change algorithm, which Ongaro announced on the raft-dev list in 2015.
TEST(Members, new_leader_commits_an_entry_of_its_term_before_a_change) {
    Cluster cluster(3);
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, B});
    EXPECT_EQ(cluster.node(A).log.at(1).command.op, Op::NoOp);
    EXPECT_EQ(cluster.node(A).log.last_index(), 1U);
    send_heartbeats(cluster, 3);
    EXPECT_EQ(cluster.node(A).log.at(2).command.op, Op::Members);
}

// With VoteOnlyIfUpToDate disabled, an earlier leader may have removed committed entries.
TEST(Members, change_works_if_the_leader_has_lost_committed_entries) {
    Node node = with_disabled(Rule::VoteOnlyIfUpToDate, leader(3, {1}, 3));
    node.commit_index = node.last_applied = 3;
    checked_step(node, MembershipChangeRequested{NodeSet{A, B}, true});
    EXPECT_EQ(terms_of(node.log), (std::vector<Term>{1, 3}));
}

TEST(ChangeOneAtATime, when_disabled_begins_the_next_change_before_the_last_is_committed) {
    Cluster cluster(5, Replicate::Heartbeat, {Rule::ChangeOneAtATime});
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 5});
    send_heartbeats(cluster, 1);
    cluster.out.set_trace_level(TraceLevel::Facts);
    cluster.change_members(A, NodeSet{A, B, C});
    EXPECT_EQ(count_configurations(cluster.node(A).log), 2);
    EXPECT_TRUE(std::ranges::any_of(cluster.out.events, [](const NodeEvent& event) {
        return event.kind == NodeEventKind::AppendsRequest && event.ignored.contains(Rule::ChangeOneAtATime);
    }));
}

TEST(CommitBeforeChange, when_disabled_starts_a_change_before_committing_an_entry_of_its_term) {
    Cluster cluster(3, Replicate::Heartbeat, {Rule::CommitBeforeChange});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, B});
    EXPECT_EQ(cluster.node(A).log.at(1).command.op, Op::Members);
}

TEST(CatchUpBeforeVoting, when_disabled_a_server_without_the_log_joins) {
    Cluster cluster(4, Replicate::Heartbeat, {Rule::CatchUpBeforeVoting}, {}, 0, NodeSet{A, B, C});
    cluster.elect(A);
    cluster.request(A, kClient, 1, {Op::Set, 5});
    send_heartbeats(cluster, 1);
    cluster.change_members(A, NodeSet{A, B, C, D});
    EXPECT_TRUE(cluster.node(A).configuration.contains(D));
    EXPECT_EQ(cluster.node(D).log.last_index(), 0U);
}

// A leader checks in every step whether a change can continue. If it cannot, no event is emitted.
TEST(Members, disabled_guard_without_effect_emits_no_event) {
    Cluster cluster(3, Replicate::Heartbeat, {Rule::CommitBeforeChange});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A, B});
    cluster.fire(A);
    cluster.deliver_all([](const Message& message) { return message.from != A; });
    cluster.out.set_trace_level(TraceLevel::Facts);
    cluster.fire(B);
    cluster.deliver_all([](const Message& message) { return message.to == C; });
    ASSERT_EQ(cluster.leader(), B);
    cluster.fire(B);
    EXPECT_TRUE(std::ranges::none_of(cluster.out.events,
                                     [](const NodeEvent& event) { return event.kind == NodeEventKind::IgnoresRule; }));
}

TEST(Members, configuration_is_restored_from_a_snapshot) {
    Cluster cluster(3, Replicate::Heartbeat, {}, {}, 0, NodeSet{A, B});
    cluster.elect(A);
    cluster.change_members(A, NodeSet{A});
    send_heartbeats(cluster, 4);
    cluster.take_snapshot(A);
    cluster.crash(A);
    EXPECT_EQ(cluster.node(A).configuration.members, NodeSet{A});
}

} // namespace
} // namespace raft::testing
