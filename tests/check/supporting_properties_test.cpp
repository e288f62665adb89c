// The monitor detects violations of the properties that those of Figure 3 depend on, and reports the evidence.
#include "raft/check/invariants.h"

#include <gtest/gtest.h>

#include "tests/check/manual_cluster.h"
#include "tests/check/tampered_cluster.h"

namespace check::testing {
namespace {

TEST(StateAfterSnapshot, must_equal_the_result_of_applying_the_entries) {
    for (const std::int64_t value : {5, 6}) {
        TamperedCluster cluster(1);
        cluster.make_leader(A, 1);
        cluster.append(A, set_entry(1, 5));
        cluster.change(A, [&](raft::Node& node) {
            node.commit_index = node.last_applied = 1;
            raft::apply(node.machine, set_entry(1, value));
            node.snapshot = raft::Snapshot(node.log, 1, node.machine);
        });
        EXPECT_EQ(cluster.violations_of(Property::StateMachineSafety).size(), value == 5 ? 0U : 1U);
    }
}

TEST(OneVotePerTerm, second_vote_is_detected) {
    TamperedCluster cluster;
    cluster.vote(C, 2, A);
    ASSERT_TRUE(cluster.violations().empty());
    cluster.vote(C, 2, B);
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::OneVotePerTerm);
    EXPECT_EQ(cluster.violations()[0].node, C);
    EXPECT_EQ(cluster.violations()[0].other, A);
}

TEST(OneVotePerTerm, vote_forgotten_over_a_crash_is_detected) {
    TamperedCluster cluster;
    cluster.vote(C, 2, A);
    cluster.restart(C);
    cluster.vote(C, 2, B);
    EXPECT_EQ(cluster.violations_of(Property::OneVotePerTerm).size(), 1U);
}

TEST(OneVotePerTerm, vote_in_each_term_is_fine) {
    TamperedCluster cluster;
    cluster.vote(C, 2, A);
    cluster.restart(C);
    cluster.vote(C, 2, A);
    cluster.vote(C, 3, B);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(TermsOnlyGrow, term_forgotten_over_a_crash_is_detected) {
    TamperedCluster cluster;
    cluster.make_follower(C, 3);
    cluster.restart(C);
    cluster.make_follower(C, 2);
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::TermsOnlyGrow);
}

TEST(ElectedByMajority, leader_with_too_few_votes_is_detected) {
    TamperedCluster cluster(5);
    cluster.vote(B, 2, A);
    cluster.make_leader_without_votes(A, 2);
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::ElectedByMajority);
    EXPECT_EQ(cluster.violations()[0].node, A);
}

TEST(ElectedByMajority, voters_now_in_a_later_term_still_count) {
    TamperedCluster cluster(5);
    cluster.vote(B, 2, A);
    cluster.vote(C, 2, A);
    cluster.vote(B, 3, D);
    cluster.make_follower(C, 4);
    cluster.make_leader_without_votes(A, 2);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(ElectedByMajority, votes_of_another_term_do_not_count) {
    TamperedCluster cluster(3);
    cluster.vote(B, 2, A);
    cluster.make_leader_without_votes(A, 3);
    EXPECT_EQ(cluster.violations_of(Property::ElectedByMajority).size(), 1U);
}

TEST(ElectedByMajority, votes_in_flight_when_the_monitor_is_created_count) {
    ManualCluster cluster(3);
    cluster.fire(A);
    cluster.deliver([](const raft::Message& message) { return message.from == A; });
    sim::World world = cluster.world();
    Monitor late(world);
    const auto listener = [&](const auto& now, const auto& event) { late.observe(now, event); };
    for (const NodeId voter : {B, C})
        sim::apply(world, sim::FireTimer{voter}, listener);
    while (world.network.in_flight_count() > 0 && world.servers[A].node.role == Role::Candidate)
        sim::apply(world, sim::Deliver{world.network.in_flight().front()->id}, listener);
    ASSERT_EQ(world.servers[A].node.role, Role::Leader);
    EXPECT_TRUE(late.violations().empty()) << "B and C voted before, and are in a later term now";
}

TEST(StoredByMajority, commit_without_majority_is_detected) {
    TamperedCluster cluster(4);
    cluster.append(A, set_entry(1, 5));
    cluster.append(B, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    ASSERT_EQ(cluster.violations().size(), 1U) << "two of four are not a majority";
    EXPECT_EQ(cluster.violations()[0].property, Property::StoredByMajority);
    EXPECT_EQ(cluster.violations()[0].index, 1U);
    EXPECT_EQ(cluster.violations()[0].expected, set_entry(1, 5));
}

TEST(StoredByMajority, committed_entry_that_a_disk_loses_is_detected) {
    TamperedCluster cluster;
    for (const NodeId id : {A, B})
        cluster.append(id, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    ASSERT_TRUE(cluster.violations().empty());
    cluster.change(B, [](raft::Node& node) { node.log.remove_from(1); });
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::StoredByMajority);
    EXPECT_EQ(cluster.violations()[0].node, B);
    EXPECT_EQ(cluster.violations()[0].other, A);
}

TEST(StoredByMajority, minority_may_lose_a_committed_entry) {
    TamperedCluster cluster;
    for (const NodeId id : {A, B, C})
        cluster.append(id, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    cluster.change(C, [](raft::Node& node) { node.log.remove_from(1); });
    EXPECT_TRUE(cluster.violations().empty());
}

// The following tests cover messages that are sent before the write completes.
raft::Message vote_reply(NodeId voter, raft::Term term, NodeId candidate) {
    return {.from = voter, .to = candidate, .term = term, .body = raft::RequestVoteReply{.vote_granted = true}};
}

TEST(StoredBeforeSent, vote_sent_before_it_is_written_is_detected) {
    TamperedCluster cluster;
    cluster.change_unstored(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = A; });
    ASSERT_TRUE(cluster.violations().empty()) << "unwritten state is fine until it is sent";
    cluster.send(vote_reply(C, 2, A));
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::StoredBeforeSent);
    EXPECT_EQ(cluster.violations()[0].node, C);
    EXPECT_EQ(cluster.violations()[0].other, A);
}

TEST(StoredBeforeSent, unwritten_vote_in_a_written_term_is_detected) {
    TamperedCluster cluster;
    cluster.make_follower(C, 2);
    cluster.change_unstored(C, [](raft::Node& node) { node.voted_for = A; });
    cluster.send(vote_reply(C, 2, A));
    EXPECT_EQ(cluster.violations_of(Property::StoredBeforeSent).size(), 1U);
}

TEST(StoredBeforeSent, acknowledgment_and_candidacy_before_the_disk_has_them_are_detected) {
    TamperedCluster cluster;
    cluster.make_follower(B, 1);
    cluster.change_unstored(B, [](raft::Node& node) { node.log.append(set_entry(1, 5)); });
    const raft::AppendEntriesReply acknowledgment{.success = true, .prev_log_index = 0, .match_index = 1};
    cluster.send({.from = B, .to = A, .term = 1, .body = acknowledgment});
    EXPECT_EQ(cluster.violations_of(Property::StoredBeforeSent).size(), 1U);
    cluster.change_unstored(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = C; });
    cluster.send({.from = C, .to = A, .term = 2, .body = raft::RequestVote{}});
    EXPECT_EQ(cluster.violations_of(Property::StoredBeforeSent).size(), 2U);
}

// With SendWhileWriting, a leader may send entries while it writes them (Ongaro's thesis, 10.2.1).
TEST(StoredBeforeSent, unwritten_entries_are_detected_unless_send_while_writing_is_enabled) {
    for (const raft::RuleSet extensions : {raft::RuleSet(), raft::RuleSet{raft::Rule::SendWhileWriting}}) {
        TamperedCluster cluster(3, extensions);
        cluster.make_leader(A, 1);
        cluster.change_unstored(A, [](raft::Node& node) { node.log.append(set_entry(1, 5)); });
        const raft::AppendEntries request{.entries = cluster.world().servers[A].node.log.slice_from(1)};
        cluster.send({.from = A, .to = B, .term = 1, .body = request});
        EXPECT_EQ(cluster.violations_of(Property::StoredBeforeSent).size(), extensions.empty() ? 1U : 0U);
    }
}

TEST(StoredBeforeSent, disk_in_a_later_term_is_fine) {
    TamperedCluster cluster;
    cluster.change(C, [](raft::Node& node) { node.current_term = 3; });
    cluster.send(vote_reply(C, 2, A));
    EXPECT_TRUE(cluster.violations().empty()) << "it will never vote in that term again";
}

TEST(OneVotePerTerm, unsent_vote_lost_in_a_crash_does_not_count) {
    TamperedCluster cluster;
    cluster.change_unstored(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = A; });
    cluster.restart_from_disk(C);
    cluster.vote(C, 2, B);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(ElectedByMajority, unsent_vote_does_not_count) {
    TamperedCluster cluster;
    cluster.change(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = A; });
    cluster.make_leader_without_votes(A, 2);
    EXPECT_EQ(cluster.violations_of(Property::ElectedByMajority).size(), 1U);
}

TEST(NodeInOrder, decreasing_or_inconsistent_indexes_are_detected) {
    const auto is_violation = [](auto before, auto after) {
        TamperedCluster cluster;
        for (const NodeId id : {A, B, C})
            cluster.append(id, set_entry(1, 5));
        cluster.make_leader(A, 1);
        cluster.change(A, before);
        EXPECT_TRUE(cluster.violations().empty());
        cluster.change(A, after);
        return cluster.violations_of(Property::NodeInOrder).size() == 1 && cluster.violations().size() == 1;
    };
    EXPECT_TRUE(is_violation([](raft::Node& node) { node.commit_index = node.last_applied = 1; },
                             [](raft::Node& node) { node.commit_index = node.last_applied = 0; }));
    EXPECT_TRUE(is_violation([](raft::Node& node) { node.match_index[B] = 1; },
                             [](raft::Node& node) { node.match_index[B] = 0; }));
    EXPECT_TRUE(is_violation([](raft::Node&) {}, [](raft::Node& node) { node.next_index[B] = 0; }));
    EXPECT_TRUE(
        is_violation([](raft::Node&) {}, [](raft::Node& node) { node.match_index[C] = 1, node.next_index[C] = 1; }));
    EXPECT_TRUE(is_violation([](raft::Node&) {}, [](raft::Node& node) { node.last_applied = 1; }));
    EXPECT_TRUE(is_violation([](raft::Node&) {}, [](raft::Node& node) { node.commit_index = 2; }));
}

TEST(NodeInOrder, configuration_that_outlives_its_entry_is_detected) {
    TamperedCluster cluster;
    const raft::Configuration two{raft::NodeSet{A, B}, {}};
    cluster.change(A, [&](raft::Node& node) {
        node.log.append({.term = 1, .command = raft::command_of(two)});
        node.configuration = two;
    });
    EXPECT_TRUE(cluster.violations().empty());
    cluster.change(A, [](raft::Node& node) { node.log.remove_from(1); });
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations().front().disorder, Disorder::Configuration);
}

TEST(NodeInOrder, restart_may_reset_the_indexes) {
    TamperedCluster cluster;
    for (const NodeId id : {A, B})
        cluster.append(id, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    cluster.restart(A);
    cluster.make_follower(A, 1);
    EXPECT_TRUE(cluster.violations().empty());
}

} // namespace
} // namespace check::testing
