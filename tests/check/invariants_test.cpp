// The monitor detects a violation of each property of Figure 3, and reports the evidence.
#include "raft/check/invariants.h"

#include <gtest/gtest.h>

#include <set>

#include "tests/check/manual_cluster.h"
#include "tests/check/schedule_helpers.h"
#include "tests/check/tampered_cluster.h"

namespace check::testing {
namespace {

TEST(Properties, ids_are_unique) {
    EXPECT_EQ(std::set<std::string_view>(kPropertyIds.begin(), kPropertyIds.end()).size(), kPropertyIds.size());
    EXPECT_EQ(id_of(Property::StateMachineSafety), "state_machine_safety");
}

TEST(ElectionSafety, second_leader_of_a_term_is_detected) {
    TamperedCluster cluster;
    cluster.make_leader(A, 2);
    cluster.make_follower(A, 2);
    ASSERT_TRUE(cluster.violations_of(Property::ElectionSafety).empty());
    cluster.make_leader(B, 2);
    ASSERT_EQ(cluster.violations_of(Property::ElectionSafety).size(), 1U)
        << "even after the first leader has stepped down";
    EXPECT_EQ(cluster.violations_of(Property::ElectionSafety)[0], (Violation{.property = Property::ElectionSafety,
                                                                             .at = cluster.world().now,
                                                                             .event = cluster.world().events,
                                                                             .node = B,
                                                                             .other = A,
                                                                             .term = 2}));
}

TEST(ElectionSafety, leaders_of_different_terms_are_fine) {
    TamperedCluster cluster;
    cluster.make_leader(A, 3);
    cluster.make_leader(B, 2);
    cluster.make_leader(C, 4);
    EXPECT_TRUE(cluster.violations_of(Property::ElectionSafety).empty()) << "an old leader may not know yet";
}

TEST(LeaderAppendOnly, deleted_entry_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.append(A, set_entry(1, 6));
    cluster.make_leader(A, 1);
    cluster.change(A, [](raft::Node& node) { node.log.remove_from(2); });
    ASSERT_EQ(cluster.violations_of(Property::LeaderAppendOnly).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderAppendOnly)[0].index, 2U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderAppendOnly)[0].expected, set_entry(1, 6));
    EXPECT_EQ(cluster.violations_of(Property::LeaderAppendOnly)[0].found, Entry{});
}

TEST(LeaderAppendOnly, overwritten_entry_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.change(A, [](raft::Node& node) {
        node.log.remove_from(1);
        node.log.append(set_entry(1, 7));
        node.log.append(set_entry(1, 8));
    });
    ASSERT_EQ(cluster.violations_of(Property::LeaderAppendOnly).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderAppendOnly)[0].index, 1U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderAppendOnly)[0].found, set_entry(1, 7));
}

TEST(LeaderAppendOnly, followers_may_remove_entries) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.change(A, [](raft::Node& node) {
        node.role = Role::Follower;
        node.log.remove_from(1);
    });
    EXPECT_TRUE(cluster.violations_of(Property::LeaderAppendOnly).empty());
}

TEST(LogMatching, same_index_and_term_with_another_command_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.append(C, set_entry(1, 6));
    ASSERT_EQ(cluster.violations_of(Property::LogMatching).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].node, C);
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].other, A);
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].index, 1U);
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].expected, set_entry(1, 5));
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].found, set_entry(1, 6));
}

TEST(LogMatching, same_entry_after_different_entries_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.append(B, set_entry(2, 6));
    ASSERT_TRUE(cluster.violations_of(Property::LogMatching).empty())
        << "different terms at one index are not a violation";
    cluster.append(A, set_entry(3, 7));
    cluster.append(B, set_entry(3, 7));
    ASSERT_EQ(cluster.violations_of(Property::LogMatching).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].index, 1U);
}

TEST(LogMatching, change_in_the_middle_of_a_log_is_detected) {
    TamperedCluster cluster;
    for (const NodeId id : {A, B}) {
        for (std::int64_t number = 1; number <= 40; ++number)
            cluster.append(id, set_entry(1, number));
    }
    cluster.change(B, [](raft::Node& node) {
        node.log.remove_from(20);
        node.log.append(set_entry(1, 99));
    });
    ASSERT_EQ(cluster.violations_of(Property::LogMatching).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::LogMatching)[0].index, 20U);
}

TEST(LeaderCompleteness, leader_without_a_committed_entry_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    cluster.make_leader(B, 2);
    ASSERT_EQ(cluster.violations_of(Property::LeaderCompleteness).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderCompleteness)[0].node, B);
    EXPECT_EQ(cluster.violations_of(Property::LeaderCompleteness)[0].other, A);
    EXPECT_EQ(cluster.violations_of(Property::LeaderCompleteness)[0].term, 2U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderCompleteness)[0].index, 1U);
    EXPECT_EQ(cluster.violations_of(Property::LeaderCompleteness)[0].expected, set_entry(1, 5));
}

TEST(LeaderCompleteness, leader_with_all_committed_entries_is_fine) {
    TamperedCluster cluster;
    for (const NodeId id : {A, B})
        cluster.append(id, set_entry(1, 5));
    cluster.append(A, set_entry(1, 6));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    cluster.make_leader(B, 2);
    EXPECT_TRUE(cluster.violations_of(Property::LeaderCompleteness).empty()) << "the second entry was never committed";
}

TEST(LeaderCompleteness, entry_committed_after_the_election_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.make_leader(B, 2);
    ASSERT_TRUE(cluster.violations_of(Property::LeaderCompleteness).empty());
    cluster.commit(A, 1);
    ASSERT_EQ(cluster.violations_of(Property::LeaderCompleteness).size(), 1U)
        << "A commits in term 1 what the leader of term 2 does not have";
    EXPECT_EQ(cluster.violations_of(Property::LeaderCompleteness)[0].node, B);
}

TEST(LeaderCompleteness, leader_of_a_lower_term_may_lack_entries_committed_in_higher_terms) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(3, 5));
    cluster.make_leader(A, 3);
    cluster.commit(A, 1);
    cluster.make_leader(B, 2);
    EXPECT_TRUE(cluster.violations_of(Property::LeaderCompleteness).empty());
}

TEST(StateMachineSafety, another_entry_applied_at_the_same_index_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.append(B, set_entry(2, 6));
    cluster.commit(A, 1);
    cluster.commit(B, 1);
    ASSERT_EQ(cluster.violations_of(Property::StateMachineSafety).size(), 1U);
    EXPECT_EQ(cluster.violations_of(Property::StateMachineSafety)[0].node, B);
    EXPECT_EQ(cluster.violations_of(Property::StateMachineSafety)[0].other, A);
    EXPECT_EQ(cluster.violations_of(Property::StateMachineSafety)[0].expected, set_entry(1, 5));
    EXPECT_EQ(cluster.violations_of(Property::StateMachineSafety)[0].found, set_entry(2, 6));
}

TEST(StateMachineSafety, another_entry_applied_after_a_restart_is_detected) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.commit(A, 1);
    cluster.restart(A);
    cluster.change(A, [](raft::Node& node) { node.log.remove_from(1); });
    cluster.append(A, set_entry(2, 6));
    EXPECT_TRUE(cluster.violations_of(Property::StateMachineSafety).empty());
    cluster.commit(A, 1);
    ASSERT_EQ(cluster.violations_of(Property::StateMachineSafety).size(), 1U);
}

TEST(StateMachineSafety, restarted_node_may_apply_the_same_entries_again) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.commit(A, 1);
    cluster.restart(A);
    cluster.commit(A, 1);
    EXPECT_TRUE(cluster.violations_of(Property::StateMachineSafety).empty());
}

TEST(Monitor, can_be_created_in_the_middle_of_a_run) {
    TamperedCluster cluster;
    cluster.append(A, set_entry(1, 5));
    cluster.make_leader(A, 1);
    cluster.commit(A, 1);
    Monitor late(cluster.world());
    cluster.make_leader(B, 2);
    const raft::NodeEvent node_event;
    const sim::InFlight vote(1, {.from = C, .to = B, .term = 2, .body = raft::RequestVoteReply{.vote_granted = true}});
    const sim::MessageEvent sent{sim::MessageEvent::Kind::Sent, vote};
    late.observe(cluster.world(), {.at = 1, .number = 1, .node = C, .payload = sent});
    for (const NodeId id : {C, B})
        late.observe(cluster.world(), {.at = 1, .number = 1, .node = id, .payload = sim::NodeActed{node_event}});
    ASSERT_EQ(late.violations().size(), 1U);
    EXPECT_EQ(late.violations()[0].property, Property::LeaderCompleteness);
}

TEST(Monitor, copy_behaves_like_the_original) {
    const raft::RuleSet disabled{raft::Rule::VoteOnlyIfUpToDate};
    int failures = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        const Schedule schedule = random_schedule(seed, disabled);
        sim::World world = sim::make_world(schedule.config);
        Monitor original(world);
        Monitor copied = original;
        const auto listener = [&](const sim::World& current, const sim::TraceEvent& event) {
            original.observe(current, event);
            Monitor copy = copied;
            copy.observe(current, event);
            copied = std::move(copy);
        };
        for (const sim::TimedInput& input : schedule.inputs) {
            sim::advance(world, input.at, listener);
            sim::apply(world, input.input, listener);
        }
        EXPECT_EQ(original.violations(), copied.violations());
        if (!original.violations().empty()) ++failures;
    }
    EXPECT_GT(failures, 0);
}

TEST(Monitor, limits_the_violations_per_property) {
    TamperedCluster cluster;
    for (std::int64_t number = 1; number <= 500; ++number) {
        cluster.append(A, set_entry(1, number));
        cluster.append(B, set_entry(1, -number));
    }
    EXPECT_EQ(cluster.violations_of(Property::LogMatching).size(),
              static_cast<std::size_t>(Monitor::kMaxViolationsPerProperty));
}

} // namespace
} // namespace check::testing
