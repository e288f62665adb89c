#include "app/session/playback_speed.h"

#include <gtest/gtest.h>

#include "raft/sim/world.h"

namespace app {
namespace {

constexpr double kUserSpeed = 0.05;

// Returns five nodes, one of which has started an election and has its requests in flight.
sim::World world_during_election(const std::vector<sim::Input>& earlier_inputs = {}) {
    sim::World world = sim::make_world({});
    for (const sim::Input& input : earlier_inputs)
        sim::apply(world, input);
    sim::apply(world, sim::FireTimer{0});
    sim::advance(world, sim::kMillisecond);
    return world;
}

TEST(SlowElections, play_slowly_while_nodes_vote) {
    sim::World world = world_during_election();
    EXPECT_LT(speed_with_slow_elections(kUserSpeed, world), kUserSpeed);
    sim::advance(world, 100 * sim::kMillisecond);
    ASSERT_TRUE(sim::current_leader(world));
    EXPECT_EQ(speed_with_slow_elections(kUserSpeed, world), kUserSpeed);
}

TEST(SlowElections, ignore_a_candidate_that_cannot_win) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    EXPECT_EQ(speed_with_slow_elections(kUserSpeed, world_during_election({partition})), kUserSpeed);
    EXPECT_EQ(speed_with_slow_elections(kUserSpeed, world_during_election({sim::Kill{1}, sim::Kill{2}, sim::Kill{3}})),
              kUserSpeed);
}

TEST(SlowElections, leave_other_speeds_as_they_are) {
    const sim::World world = world_during_election();
    for (const double speed : {0.001, 0.01, 0.5, 4.0})
        EXPECT_EQ(speed_with_slow_elections(speed, world), speed);
}

} // namespace
} // namespace app
