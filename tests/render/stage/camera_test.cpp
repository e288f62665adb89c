// Tests for zooming in on a part of the stage.
#include <gtest/gtest.h>

#include <algorithm>

#include "render/scene/draw.h"
#include "render/scene/scene.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

constexpr Rect kCameraStage{0, 40, 1040, 620};

Camera camera_on(std::initializer_list<raft::NodeId> nodes) {
    Camera camera;
    for (const raft::NodeId node : nodes)
        camera.to.insert(node);
    camera.from = camera.to;
    return camera;
}

Scene scene_with(const Camera& camera, int nodes = 5) {
    history::Run run(render_tests::config(nodes), {{ms(10), sim::FireTimer{0}}});
    View view = render_tests::view();
    view.camera = camera;
    return stage_scene(run.at(ms(300)), view, kCameraStage);
}

const HitArea& node_area_of(const Scene& scene, raft::NodeId node) {
    return *std::ranges::find(scene.hits, Target(NodeTarget{node}), &HitArea::target);
}

TEST(Camera, shows_whole_stage_when_aimed_at_no_node_or_all_nodes) {
    const Scene unzoomed = scene_with({});
    EXPECT_TRUE(scene_with(camera_on({0, 1, 2, 3, 4})) == unzoomed);
    EXPECT_FALSE(scene_with(camera_on({0})) == unzoomed);
}

TEST(Camera, enlarges_any_node_and_keeps_it_inside_the_stage) {
    for (const int nodes : {2, 3, 5, 9}) {
        const Scene unzoomed = scene_with({}, nodes);
        for (int i = 0; i < nodes; ++i) {
            const auto node = static_cast<raft::NodeId>(i);
            const Scene zoomed = scene_with(camera_on({node}), nodes);
            const HitArea& before = node_area_of(unzoomed, node);
            const HitArea& after = node_area_of(zoomed, node);
            EXPECT_GT(after.radius, 1.19F * before.radius) << nodes << ' ' << i;
            EXPECT_GE(after.a.x - after.radius, kCameraStage.x);
            EXPECT_LE(after.a.x + after.radius, kCameraStage.right());
            EXPECT_GE(after.a.y - after.radius, kCameraStage.y);
            EXPECT_LE(after.a.y + after.radius, kCameraStage.bottom());
            EXPECT_EQ(hit_test(zoomed, after.a), Target(NodeTarget{node})) << "its hit area moves with it";
        }
    }
}

TEST(Camera, moves_from_one_node_to_another) {
    Camera camera = camera_on({0});
    camera.to = camera_on({2}).to;
    camera.progress = 0;
    EXPECT_TRUE(scene_with(camera) == scene_with(camera_on({0})));
    camera.progress = 1;
    EXPECT_TRUE(scene_with(camera) == scene_with(camera_on({2})));
    camera.progress = 0.5F;
    const float x = node_area_of(scene_with(camera), 0).a.x;
    EXPECT_LT(x, node_area_of(scene_with(camera_on({0})), 0).a.x);
    EXPECT_GT(x, node_area_of(scene_with(camera_on({2})), 0).a.x);
}

TEST(Camera, moves_halos_with_their_nodes) {
    history::Run run = render_tests::with_leader_c();
    View view = render_tests::view();
    view.highlighted = {PartTarget{2, NodePart::Term}};
    // Returns the position of the halo relative to the center of the node, in node radii.
    const auto halo_in_node = [&] {
        const Scene scene = stage_scene(run.at(ms(200)), view, kCameraStage);
        const HitArea& node = node_area_of(scene, 2);
        return scene.halos.size() == 1 ? (scene.halos.front().center() - node.a) * (1 / node.radius) : Point{9, 9};
    };
    const Point unzoomed_offset = halo_in_node();
    view.camera = camera_on({2});
    EXPECT_LT(distance(halo_in_node(), unzoomed_offset), 0.05F);
    EXPECT_LT(distance(unzoomed_offset, {}), 1);
}

} // namespace
} // namespace render
