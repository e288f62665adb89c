// Tests the role label of a node on the stage.
#include <gtest/gtest.h>

#include "raft/sim/membership.h"
#include "render/stage/node_picture.h"

namespace render {
namespace {

sim::World with_leader_a(raft::NodeSet members) {
    sim::Config config;
    config.options.initial_members = members;
    sim::World world = sim::make_world(config);
    sim::apply(world, sim::FireTimer{0});
    sim::apply(world, sim::Request{1, std::nullopt, {raft::Op::Set, 5}});
    sim::advance(world, sim::kSecond);
    return world;
}

TEST(RoleLabel, server_that_has_not_heard_of_its_removal_is_a_follower_and_then_a_candidate) {
    sim::World world = with_leader_a(raft::NodeSet::first(5));
    sim::apply(world, sim::ChangeMembers{raft::NodeSet::first(4)});
    EXPECT_EQ(role_label_key(world, 4), "role.follower");
    sim::advance(world, world.now + 100 * sim::kMillisecond);
    ASSERT_TRUE(sim::has_missed_its_removal(world, 4));
    EXPECT_EQ(role_label_key(world, 4), "role.follower");
    sim::apply(world, sim::FireTimer{4});
    EXPECT_EQ(role_label_key(world, 4), "role.candidate");
}

TEST(RoleLabel, joining_server_is_a_learner_from_the_first_message_of_the_leader_until_its_own_log_contains_it) {
    sim::World world = with_leader_a(raft::NodeSet::first(3));
    EXPECT_EQ(role_label_key(world, 3), "role.no_member");
    sim::apply(world, sim::ChangeMembers{{0, 3, 4}, false});
    while (world.servers[3].node.current_term == 0) {
        ASSERT_EQ(role_label_key(world, 3), "role.no_member");
        ASSERT_LT(world.now, 2 * sim::kSecond);
        sim::advance(world, world.now + sim::kMillisecond);
    }
    bool counted_as_learner = false;
    while (!world.servers[3].node.configuration.contains(3)) {
        ASSERT_EQ(role_label_key(world, 3), "role.learner");
        ASSERT_LT(world.now, 2 * sim::kSecond);
        counted_as_learner = counted_as_learner || world.servers[0].node.configuration.contains(3);
        sim::advance(world, world.now + sim::kMillisecond);
    }
    EXPECT_TRUE(counted_as_learner);
    EXPECT_EQ(role_label_key(world, 3), "role.follower");
}

} // namespace
} // namespace render
