// The recent events that a node keeps for display.

#include <gtest/gtest.h>

#include "raft/sim/logs.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

const Recent& recent(const WatchedWorld& world, NodeId node) {
    return world.world.servers[node].recent;
}

TEST(Recent, commit_is_recorded_with_the_previous_value) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    EXPECT_EQ(recent(world, A).commit, RecentCommit{});
    world.apply(Request{1, A, {raft::Op::Set, 5}});
    world.advance(kSecond);
    world.apply(Request{1, A, {raft::Op::Add, 2}});
    world.advance(kSecond);
    const std::vector<ObservedEvent> commits = world.events_named("commits");
    ASSERT_EQ(commits.size(), 2U);
    EXPECT_EQ(recent(world, A).commit, (RecentCommit{commits[1].at, 2, 2, 5}));
    EXPECT_EQ(recent(world, B).commit.first, 2U);
    EXPECT_GT(recent(world, B).commit.at, commits[1].at) << "a follower hears of it later";

    world.apply(Kill{A});
    EXPECT_EQ(recent(world, A), Recent{}) << "a stopped process forgets its recent events";
    world.apply(Restart{A});
    EXPECT_EQ(recent(world, A), Recent{});
}

TEST(Recent, election_is_recorded_with_the_winning_votes) {
    WatchedWorld world(config_for(5));
    world.apply(Cut{D, A, false});
    world.elect(A);
    const RecentElection& election = recent(world, A).election;
    EXPECT_EQ(election.granted.size(), 3);
    EXPECT_TRUE(election.granted.contains(A));
    EXPECT_FALSE(election.granted.contains(D));
    EXPECT_EQ(election.refused.size(), 0);
    EXPECT_TRUE(election.granted.contains(election.decided_by));
    EXPECT_NE(election.decided_by, A);
}

TEST(Recent, single_node_casts_its_own_deciding_vote) {
    WatchedWorld world(config_for(1));
    world.elect(A);
    EXPECT_EQ(recent(world, A).election.decided_by, A);
    EXPECT_EQ(recent(world, A).election.granted.size(), 1);
}

// In every run, the recorded votes are a majority that includes the deciding vote, and the recorded entries are
// committed.
TEST(Recent, is_consistent_with_the_node_in_random_runs) {
    int leaders = 0;
    int commits = 0;
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        play(random_scenario(seed), kScenarioLength, [&](const World& world, const TraceEvent& event) {
            if (event.node >= world.servers.size()) return;
            const Server& server = world.servers[event.node];
            const RecentCommit& commit = server.recent.commit;
            EXPECT_LE(commit.at, world.now);
            EXPECT_LE(commit.last, server.node.commit_index);
            const std::string_view name = name_of(event);
            if (name == "commits") {
                ++commits;
                EXPECT_EQ(commit.at, world.now);
                EXPECT_EQ(commit.last, server.node.commit_index);
            }
            if (name != "becomes_leader") return;
            ++leaders;
            const RecentElection& election = server.recent.election;
            EXPECT_EQ(server.role_since, world.now);
            EXPECT_EQ(election.granted.size(), raft::majority_of(world.node_count())) << "not one more than needed";
            EXPECT_TRUE(election.granted.contains(election.decided_by));
        });
    }
    EXPECT_GT(leaders, 20);
    EXPECT_GT(commits, 20);
}

TEST(Recent, overwritten_entries_are_recorded) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Isolate{A});
    world.apply(Request{1, A, {raft::Op::Set, 3}, false});
    world.advance(kSecond);
    world.apply(Request{2, B, {raft::Op::Set, 8}});
    world.advance(kSecond);
    const raft::Entry entry = log_of(world.world.servers[A]).at(1);
    EXPECT_EQ(recent(world, A).removal, RecentRemoval{});
    world.apply(Heal{});
    world.advance(kSecond);
    const RecentRemoval& removal = recent(world, A).removal;
    EXPECT_EQ(removal.first, 1U);
    ASSERT_EQ(removal.entries.size(), 1U);
    EXPECT_EQ(removal.entries.entries()[0], entry);
    EXPECT_EQ(recent(world, B).removal, RecentRemoval{});
}

TEST(Recent, is_not_part_of_the_digest) {
    World world = make_world(config_for(3));
    const std::uint64_t before = digest(world);
    world.servers[A].recent.commit.at = 7;
    EXPECT_EQ(digest(world), before);
}

} // namespace
} // namespace sim::testing
