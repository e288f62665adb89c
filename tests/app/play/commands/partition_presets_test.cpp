// The menu's partition presets match their names.
#include "app/play/commands/cluster_commands.h"

#include <gtest/gtest.h>

namespace {

TEST(PartitionPresets, count_only_members_for_a_minority) {
    sim::Config config;
    config.options.initial_members = raft::NodeSet::first(3);
    sim::World world = sim::make_world(config);
    sim::apply(world, sim::FireTimer{0});
    sim::advance(world, 100 * sim::kMillisecond);
    const std::vector<app::PartitionPreset> presets = app::partition_presets(world);
    ASSERT_EQ(presets.at(0).id, "leader_in_minority");
    EXPECT_EQ(presets.at(0).partition, (sim::Partition{{0, 1, 1, 1, 1}}));
    ASSERT_EQ(presets.at(1).id, "followers_in_minority");
    EXPECT_EQ(presets.at(1).partition, (sim::Partition{{1, 0, 1, 1, 1}}));
}

} // namespace
