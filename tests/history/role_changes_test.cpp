// The recorded role changes agree with the worlds of a run.
#include "raft/history/role_changes.h"

#include <gtest/gtest.h>

#include "raft/history/run.h"
#include "tests/sim/random_scenario.h"

namespace sim::testing {
namespace {

history::RoleState state_in(const Server& server) {
    return server.up ? static_cast<history::RoleState>(server.node.role) : history::RoleState::Stopped;
}

TEST(RoleChanges, lead_to_the_state_that_each_node_has) {
    int changed = 0;
    int repeated_elections = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const RandomScenario scenario = random_manual_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        const history::RoleChanges& changes = run.history(0).roles();
        for (Time at = 0; at <= kScenarioLength; at += 41 * kMillisecond) {
            for (const Server& server : run.at(at).servers) {
                const history::RoleChange* last = changes.last_change(server.node.id, at);
                ASSERT_EQ(last == nullptr ? history::RoleState::Follower : last->to, state_in(server))
                    << raft::name_of(server.node.id) << " at " << at << ", seed " << seed;
                if (last == nullptr || !server.up) continue;
                ++changed;
                repeated_elections += last->from == last->to ? 1 : 0;
            }
        }
    }
    EXPECT_GT(changed, 1000);
    EXPECT_GT(repeated_elections, 10) << "a candidate that starts another election is seen";
}

TEST(RoleChanges, name_the_winner_of_the_highest_term_at_each_moment) {
    int wins = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        const history::RoleChanges& changes = run.history(0).roles();
        raft::Term highest = 0;
        for (const auto& [page, record] : run.history(0).events(0, kScenarioLength)) {
            if (!record.is(raft::NodeEventKind::BecomesLeader)) continue;
            ASSERT_EQ(changes.highest_win(record.at - 1).term, highest) << "seed " << seed;
            highest = std::max(highest, record.term);
            ++wins;
        }
        ASSERT_EQ(changes.highest_win(kScenarioLength).term, highest) << "seed " << seed;
    }
    EXPECT_GT(wins, 60);
}

} // namespace
} // namespace sim::testing
