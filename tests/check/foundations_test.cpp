// The monitor sees break what Figure 3's properties rest on, and says what shows it.
#include "raft/check/invariants.h"

#include <gtest/gtest.h>

#include "tests/check/hand.h"
#include "tests/check/tampered.h"

namespace check::testing {
namespace {

TEST(StateAfterSnapshot, is_as_if_the_entries_had_been_applied) {
    for (const std::int64_t value : {5, 6}) {
        Tampered cluster(1);
        cluster.lead(A, 1);
        cluster.append(A, set(1, 5));
        cluster.change(A, [&](raft::Node& node) {
            node.commit_index = node.last_applied = 1;
            raft::apply(node.machine, set(1, value));
            node.snapshot = raft::Snapshot(node.log, 1, node.machine);
        });
        EXPECT_EQ(cluster.of(Property::StateMachineSafety).size(), value == 5 ? 0U : 1U);
    }
}

TEST(OneVotePerTerm, second_vote_is_seen) {
    Tampered cluster;
    cluster.vote(C, 2, A);
    ASSERT_TRUE(cluster.violations().empty());
    cluster.vote(C, 2, B);
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::OneVotePerTerm);
    EXPECT_EQ(cluster.violations()[0].node, C);
    EXPECT_EQ(cluster.violations()[0].other, A);
}

TEST(OneVotePerTerm, vote_forgotten_over_a_crash_is_seen) {
    Tampered cluster;
    cluster.vote(C, 2, A);
    cluster.restart(C);
    cluster.vote(C, 2, B);
    EXPECT_EQ(cluster.of(Property::OneVotePerTerm).size(), 1U);
}

TEST(OneVotePerTerm, vote_in_each_term_is_fine) {
    Tampered cluster;
    cluster.vote(C, 2, A);
    cluster.restart(C);
    cluster.vote(C, 2, A);
    cluster.vote(C, 3, B);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(TermsOnlyGrow, term_forgotten_over_a_crash_is_seen) {
    Tampered cluster;
    cluster.follow(C, 3);
    cluster.restart(C);
    cluster.follow(C, 2);
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::TermsOnlyGrow);
}

TEST(ElectedByMajority, leader_with_too_few_votes_is_seen) {
    Tampered cluster(5);
    cluster.vote(B, 2, A);
    cluster.lead_unasked(A, 2);
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::ElectedByMajority);
    EXPECT_EQ(cluster.violations()[0].node, A);
}

TEST(ElectedByMajority, voters_that_went_on_still_count) {
    Tampered cluster(5);
    cluster.vote(B, 2, A);
    cluster.vote(C, 2, A);
    cluster.vote(B, 3, D);
    cluster.follow(C, 4);
    cluster.lead_unasked(A, 2);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(ElectedByMajority, votes_of_another_term_do_not_count) {
    Tampered cluster(3);
    cluster.vote(B, 2, A);
    cluster.lead_unasked(A, 3);
    EXPECT_EQ(cluster.of(Property::ElectedByMajority).size(), 1U);
}

TEST(ElectedByMajority, votes_on_the_way_when_a_monitor_begins_count) {
    Hand hand(3);
    hand.fire(A);
    hand.deliver([](const raft::Message& message) { return message.from == A; });
    sim::World world = hand.world();
    Monitor late(world);
    const auto look = [&](const auto& now, const auto& event) { late.look(now, event); };
    for (const NodeId voter : {B, C})
        sim::apply(world, sim::FireTimer{voter}, look);
    while (world.network.in_flight_count() > 0 && world.servers[A].node.role == Role::Candidate)
        sim::apply(world, sim::Deliver{world.network.in_flight().front()->id}, look);
    ASSERT_EQ(world.servers[A].node.role, Role::Leader);
    EXPECT_TRUE(late.violations().empty()) << "B and C voted before, and are in a later term now";
}

TEST(StoredByMajority, commit_of_what_a_minority_stores_is_seen) {
    Tampered cluster(4);
    cluster.append(A, set(1, 5));
    cluster.append(B, set(1, 5));
    cluster.lead(A, 1);
    cluster.commit(A, 1);
    ASSERT_EQ(cluster.violations().size(), 1U) << "two of four are no majority";
    EXPECT_EQ(cluster.violations()[0].property, Property::StoredByMajority);
    EXPECT_EQ(cluster.violations()[0].index, 1U);
    EXPECT_EQ(cluster.violations()[0].expected, set(1, 5));
}

TEST(StoredByMajority, committed_entry_that_a_disk_loses_is_seen) {
    Tampered cluster;
    for (const NodeId id : {A, B})
        cluster.append(id, set(1, 5));
    cluster.lead(A, 1);
    cluster.commit(A, 1);
    ASSERT_TRUE(cluster.violations().empty());
    cluster.change(B, [](raft::Node& node) { node.log.remove_from(1); });
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::StoredByMajority);
    EXPECT_EQ(cluster.violations()[0].node, B);
    EXPECT_EQ(cluster.violations()[0].other, A);
}

TEST(StoredByMajority, minority_may_lose_it) {
    Tampered cluster;
    for (const NodeId id : {A, B, C})
        cluster.append(id, set(1, 5));
    cluster.lead(A, 1);
    cluster.commit(A, 1);
    cluster.change(C, [](raft::Node& node) { node.log.remove_from(1); });
    EXPECT_TRUE(cluster.violations().empty());
}

// A reply that leaves before the write ends is the mistake that these see.
raft::Message granting(NodeId voter, raft::Term term, NodeId candidate) {
    return {.from = voter, .to = candidate, .term = term, .body = raft::RequestVoteReply{.vote_granted = true}};
}

TEST(StoredBeforeSent, vote_that_leaves_before_the_disk_has_it_is_seen) {
    Tampered cluster;
    cluster.change_unstored(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = A; });
    ASSERT_TRUE(cluster.violations().empty()) << "a node may think what it likes";
    cluster.send(granting(C, 2, A));
    ASSERT_EQ(cluster.violations().size(), 1U);
    EXPECT_EQ(cluster.violations()[0].property, Property::StoredBeforeSent);
    EXPECT_EQ(cluster.violations()[0].node, C);
    EXPECT_EQ(cluster.violations()[0].other, A);
}

TEST(StoredBeforeSent, vote_in_a_term_that_the_disk_has_is_seen_as_well) {
    Tampered cluster;
    cluster.follow(C, 2);
    cluster.change_unstored(C, [](raft::Node& node) { node.voted_for = A; });
    cluster.send(granting(C, 2, A));
    EXPECT_EQ(cluster.of(Property::StoredBeforeSent).size(), 1U);
}

TEST(StoredBeforeSent, acknowledgement_and_candidacy_before_the_disk_has_them_are_seen) {
    Tampered cluster;
    cluster.follow(B, 1);
    cluster.change_unstored(B, [](raft::Node& node) { node.log.append(set(1, 5)); });
    const raft::AppendEntriesReply accepts{.success = true, .prev_log_index = 0, .match_index = 1};
    cluster.send({.from = B, .to = A, .term = 1, .body = accepts});
    EXPECT_EQ(cluster.of(Property::StoredBeforeSent).size(), 1U);
    cluster.change_unstored(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = C; });
    cluster.send({.from = C, .to = A, .term = 2, .body = raft::RequestVote{}});
    EXPECT_EQ(cluster.of(Property::StoredBeforeSent).size(), 2U);
}

// With one rule that Figure 2 lacks a leader may send while it writes (Ongaro's thesis, 10.2.1).
TEST(StoredBeforeSent, entries_that_the_leaders_disk_lacks_are_seen_unless_the_cluster_allows_that) {
    for (const raft::RuleSet additions : {raft::RuleSet(), raft::RuleSet{raft::Rule::SendWhileWriting}}) {
        Tampered cluster(3, additions);
        cluster.lead(A, 1);
        cluster.change_unstored(A, [](raft::Node& node) { node.log.append(set(1, 5)); });
        const raft::AppendEntries request{.entries = cluster.world().servers[A].node.log.slice_from(1)};
        cluster.send({.from = A, .to = B, .term = 1, .body = request});
        EXPECT_EQ(cluster.of(Property::StoredBeforeSent).size(), additions.empty() ? 1U : 0U);
    }
}

TEST(StoredBeforeSent, disk_that_is_further_is_fine) {
    Tampered cluster;
    cluster.change(C, [](raft::Node& node) { node.current_term = 3; });
    cluster.send(granting(C, 2, A));
    EXPECT_TRUE(cluster.violations().empty()) << "it will never vote in that term again";
}

TEST(OneVotePerTerm, vote_that_a_crash_took_before_it_left_is_no_vote) {
    Tampered cluster;
    cluster.change_unstored(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = A; });
    cluster.restart_from_disk(C);
    cluster.vote(C, 2, B);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(ElectedByMajority, vote_that_never_left_does_not_count) {
    Tampered cluster;
    cluster.change(C, [](raft::Node& node) { node.current_term = 2, node.voted_for = A; });
    cluster.lead_unasked(A, 2);
    EXPECT_EQ(cluster.of(Property::ElectedByMajority).size(), 1U);
}

TEST(NodeInOrder, what_is_committed_or_known_of_others_and_falls_is_seen) {
    const auto falls = [](auto before, auto after) {
        Tampered cluster;
        for (const NodeId id : {A, B, C})
            cluster.append(id, set(1, 5));
        cluster.lead(A, 1);
        cluster.change(A, before);
        EXPECT_TRUE(cluster.violations().empty());
        cluster.change(A, after);
        return cluster.of(Property::NodeInOrder).size() == 1 && cluster.violations().size() == 1;
    };
    EXPECT_TRUE(falls([](raft::Node& node) { node.commit_index = node.last_applied = 1; },
                      [](raft::Node& node) { node.commit_index = node.last_applied = 0; }));
    EXPECT_TRUE(
        falls([](raft::Node& node) { node.match_index[B] = 1; }, [](raft::Node& node) { node.match_index[B] = 0; }));
    EXPECT_TRUE(falls([](raft::Node&) {}, [](raft::Node& node) { node.next_index[B] = 0; }));
    EXPECT_TRUE(falls([](raft::Node&) {}, [](raft::Node& node) { node.match_index[C] = 1, node.next_index[C] = 1; }));
    EXPECT_TRUE(falls([](raft::Node&) {}, [](raft::Node& node) { node.last_applied = 1; }));
    EXPECT_TRUE(falls([](raft::Node&) {}, [](raft::Node& node) { node.commit_index = 2; }));
}

TEST(NodeInOrder, restarted_node_begins_anew) {
    Tampered cluster;
    for (const NodeId id : {A, B})
        cluster.append(id, set(1, 5));
    cluster.lead(A, 1);
    cluster.commit(A, 1);
    cluster.restart(A);
    cluster.follow(A, 1);
    EXPECT_TRUE(cluster.violations().empty());
}

} // namespace
} // namespace check::testing
