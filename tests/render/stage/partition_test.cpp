#include "render/stage/partition_picture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "render/scene/text_layout.h"
#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"
#include "tests/sweep.h"

namespace render {
namespace {

TEST(Partition, groups_are_the_connected_nodes) {
    sim::World world = sim::make_world(render_tests::config(5));
    EXPECT_EQ(groups_of(world).count, 1);
    sim::apply(world, sim::Partition{{0, 1, 0, 1, 2, 0, 0, 0, 0}});
    EXPECT_EQ(group_names(groups_of(world), 5, {}), "A C | B D | E");
    sim::apply(world, sim::Heal{});
    EXPECT_EQ(groups_of(world).count, 1);
}

TEST(Partition, cut_link_within_a_group_does_not_split_it) {
    sim::World world = sim::make_world(render_tests::config(3));
    sim::apply(world, sim::Cut{0, 1, true});
    EXPECT_EQ(groups_of(world).count, 1) << "A and B are still connected through C";
}

// A caption on a link would hide messages, and their labels would hide the caption.
TEST(Partition, caption_does_not_cover_links) {
    for (const Rect area : {Rect{0, 0, 1280, 610}, Rect{0, 0, 1280, 520}, Rect{0, 0, 1130, 800}}) {
        for (const bool presenting : {false, true}) {
            sim::Partition partition;
            partition.group = {0, 1, 1, 0, 0};
            history::Run run =
                render_tests::with_leader_c({{render_tests::ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}},
                                             {render_tests::ms(300), partition},
                                             {render_tests::ms(310), sim::Request{1, 2, {raft::Op::Set, 6}}}});
            View view = render_tests::view();
            view.presenting = presenting;
            view.font_size = presenting ? 22 : 16;
            const Scene scene = stage_scene(run.at(render_tests::ms(380)), view, area);
            const auto caption = std::ranges::find_if(scene.shapes, [](const Shape& shape) {
                const auto* text = std::get_if<Text>(&shape);
                return text != nullptr && text->text.starts_with("Partition");
            });
            ASSERT_NE(caption, scene.shapes.end())
                << area.width << " × " << area.height << (presenting ? ", presenting" : "");
            const Rect box = text_box(std::get<Text>(*caption));
            for (const HitArea& hit_area : scene.hits) {
                if (!std::holds_alternative<LinkTarget>(hit_area.target)) continue;
                EXPECT_FALSE(line_touches(box, hit_area.a, hit_area.b))
                    << area.width << " × " << area.height << (presenting ? ", presenting" : "");
            }
        }
    }
}

TEST(Partition, line_between_the_upper_and_the_lower_nodes_is_horizontal) {
    sim::World world = sim::make_world(render_tests::config(5));
    sim::apply(world, sim::Partition{{0, 0, 1, 1, 1}});
    for (const Rect area : {Rect{0, 0, 1280, 400}, Rect{0, 0, 904, 380}, Rect{0, 0, 1130, 800}}) {
        int lines = 0;
        for (const Shape& shape : stage_scene(world, render_tests::view(), area).shapes) {
            const auto* line = std::get_if<Polyline>(&shape);
            if (line == nullptr || line->stroke.dash == 0) continue; // partition lines are dashed
            ++lines;
            for (const Point point : line->points)
                EXPECT_NEAR(point.y, line->points.front().y, 0.1) << area.height;
        }
        EXPECT_EQ(lines, 1) << area.height;
    }
}

// Returns whether a closed curve encloses the point, or on which side of a straight line it lies.
bool is_inside(const std::vector<Point>& curve, Point at) {
    if (curve.size() == 2) return dot(at - curve[0], {curve[1].y - curve[0].y, curve[0].x - curve[1].x}) > 0;
    // A ray from a point inside to the right crosses the curve an odd number of times.
    bool inside = false;
    for (std::size_t i = 1; i < curve.size(); ++i) {
        const Point a = curve[i - 1];
        const Point b = curve[i];
        const bool spans_ray = (a.y > at.y) != (b.y > at.y);
        if (!spans_ray) continue;
        const float crossing_x = a.x + (b.x - a.x) * (at.y - a.y) / (b.y - a.y);
        if (at.x < crossing_x) inside = !inside;
    }
    return inside;
}

std::vector<HitArea> node_areas_in(const Scene& scene) {
    std::vector<HitArea> node_areas;
    std::ranges::copy_if(scene.hits, std::back_inserter(node_areas),
                         [](const HitArea& hit) { return std::holds_alternative<NodeTarget>(hit.target); });
    return node_areas;
}

// Advances to the next way of dividing the nodes into groups. Returns false after the last.
bool next_partition(sim::Partition& partition, int nodes) {
    // Counts like an odometer. A node's group is at most one higher than all before it, so no partition comes twice.
    const auto first = partition.group.begin();
    for (auto node = first + nodes - 1; node != first; --node) {
        if (*node <= *std::max_element(first, node)) {
            ++*node;
            return true;
        }
        *node = 0;
    }
    return false;
}

class EveryPartition : public testing::TestWithParam<int> {};

TEST_P(EveryPartition, is_drawn_without_moving_a_node_or_the_heal_button) {
    const int nodes = GetParam();
    for (const auto& [area, presenting] :
         {std::pair{Rect{0, 0, 904, 520}, false}, {{0, 0, 393, 480}, false}, {{0, 0, 1280, 560}, true}}) {
        View view = render_tests::view();
        view.font_size = presenting ? 17 : 14;
        view.presenting = presenting;
        view.interactive = true;
        view.visible.log_table = area.width != 904;
        LayoutCache cache;
        const sim::World whole = sim::make_world(render_tests::config(nodes));
        const std::vector<HitArea> node_areas = node_areas_in(stage_scene(whole, view, area, cache));
        std::optional<Rect> heal_button; // as drawn for the previous partition
        int count = 0;
        for (sim::Partition partition{}; next_partition(partition, nodes);) {
            sim::World world = whole;
            sim::apply(world, partition);
            const Groups groups = groups_of(world);
            // Nine nodes have 21,146 partitions, so those into many groups are drawn in only one window size. The short
            // sweep takes a sample of them.
            if (groups.count > 2 && nodes > 7 && (!presenting || ++count % tests::by_size(11, 1) != 0)) continue;
            SCOPED_TRACE(testing::Message() << group_names(groups, nodes, {}) << ", " << area.width << " wide");
            const Scene scene = stage_scene(world, view, area, cache);
            ASSERT_EQ(node_areas_in(scene), node_areas);
            ASSERT_GT(scene.heal_button.width, 0);
            ASSERT_EQ(scene.heal_button, heal_button.value_or(scene.heal_button));
            heal_button = scene.heal_button;

            // Two nodes are on the same side of all lines exactly if they are in the same group.
            std::vector<std::vector<bool>> sides(node_areas.size());
            for (const Shape& shape : scene.shapes) {
                const auto* line = std::get_if<Polyline>(&shape);
                if (line == nullptr || line->stroke.dash == 0) continue; // partition lines are dashed
                for (std::size_t node = 0; node < node_areas.size(); ++node)
                    sides[node].push_back(is_inside(line->points, node_areas[node].a));
            }
            for (std::size_t a = 0; a < node_areas.size(); ++a) {
                for (std::size_t b = 0; b < a; ++b)
                    ASSERT_EQ(sides[a] == sides[b], groups.by_node[a] == groups.by_node[b]);
            }
            if (groups.count == 2) picture_tests::expect_no_overlaps(scene, world, view);
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Nodes, EveryPartition, testing::Range(2, 10));

// Each arc has at least two nodes, because a single node may sit too close to its neighbours for a straight line.
TEST(Partition, two_arcs_of_the_ring_get_one_straight_line) {
    for (int nodes = 4; nodes <= 7; ++nodes) {
        const StageLayout layout = layout_nodes(nodes, {0, 0, 900, 700}, 14, {.log_space = false, .log_table = true});
        for (int first = 0; first < nodes; ++first) {
            sim::Partition partition{};
            partition.group[static_cast<std::size_t>(first)] = 1;
            for (int size = 2; size <= nodes - 2; ++size) {
                partition.group[static_cast<std::size_t>((first + size - 1) % nodes)] = 1;
                sim::World world = sim::make_world(render_tests::config(nodes));
                sim::apply(world, partition);
                const std::vector<Curve> lines = partition_lines_of(layout, groups_of(world));
                ASSERT_EQ(lines.size(), 1U);
                EXPECT_EQ(lines[0].size(), 2U) << group_names(groups_of(world), nodes, {});
            }
        }
    }
}

TEST(Partition, outline_is_around_the_smaller_group) {
    sim::World world = sim::make_world(render_tests::config(5));
    sim::apply(world, sim::Partition{{0, 1, 0, 1, 1}});
    const StageLayout layout = layout_nodes(5, {0, 0, 904, 520}, 14);
    const std::vector<Curve> lines = partition_lines_of(layout, groups_of(world));
    ASSERT_EQ(lines.size(), 1U);
    for (std::size_t node = 0; node < 5; ++node)
        EXPECT_EQ(is_inside(lines[0], layout.nodes[node].center), node == 0 || node == 2) << node;
}

} // namespace
} // namespace render
