// Tests the role label of a node on the stage.
#include <gtest/gtest.h>

#include "render/stage/node_picture.h"

namespace render {
namespace {

TEST(RoleLabel, server_is_labeled_non_member_only_after_its_removal_is_committed) {
    sim::World world = sim::make_world({});
    sim::apply(world, sim::FireTimer{0});
    sim::apply(world, sim::Request{1, std::nullopt, {raft::Op::Set, 5}});
    sim::advance(world, sim::kSecond);
    sim::apply(world, sim::ChangeMembers{raft::NodeSet::first(4)});
    EXPECT_EQ(role_label_key(world, 4), "role.leaves");
    sim::advance(world, world.now + 100 * sim::kMillisecond);
    EXPECT_EQ(role_label_key(world, 4), "role.no_member");
}

} // namespace
} // namespace render
