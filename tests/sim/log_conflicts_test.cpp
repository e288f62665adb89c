#include "raft/sim/logs.h"

#include <gtest/gtest.h>

#include "tests/sim/random_scenario.h"

namespace sim {
namespace {

bool logs_conflict_at(const World& world, raft::Index index) {
    for (const Server& server : world.servers) {
        for (const Server& other : world.servers) {
            const raft::Log& a = log_of(server);
            const raft::Log& b = log_of(other);
            if (index <= a.last_index() && index <= b.last_index() && a.at(index) != b.at(index)) return true;
        }
    }
    return false;
}

TEST(LogConflicts, first_conflict_is_the_lowest_index_with_different_entries) {
    int conflicts = 0;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        const testing::RandomScenario scenario = testing::random_scenario(seed);
        for (Time at = 200 * kMillisecond; at < testing::kScenarioLength; at += 400 * kMillisecond) {
            const World world = testing::play(scenario, at);
            raft::Index expected = 0;
            for (raft::Index index = 1; index <= 60 && expected == 0; ++index) {
                if (logs_conflict_at(world, index)) expected = index;
            }
            ASSERT_EQ(first_conflict(world), expected) << "seed " << seed << " at " << at;
            conflicts += expected > 0 ? 1 : 0;
        }
    }
    EXPECT_GT(conflicts, 10);
}

TEST(LogConflicts, committed_entries_never_differ_from_the_authoritative_log) {
    int differing = 0;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        const World world = testing::play(testing::random_scenario(seed), 2 * kSecond);
        const AuthoritativeLog authoritative(world);
        const Commitments commitments(world);
        for (int i = 0; i < world.node_count(); ++i) {
            const auto node = static_cast<NodeId>(i);
            for (raft::Index index = 1; index <= log_of(world.servers[node]).last_index(); ++index) {
                if (!authoritative.differs(node, index)) continue;
                ++differing;
                EXPECT_EQ(commitments.status_of(node, index), Commitment::NotCommitted);
                EXPECT_TRUE(logs_conflict_at(world, index));
            }
        }
    }
    EXPECT_GT(differing, 5);
}

} // namespace
} // namespace sim
