#include "render/stage/partition_picture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "render/stage_scene.h"
#include "render/text_layout.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

TEST(Partition, groups_are_the_connected_nodes) {
    sim::World world = sim::make_world(render_tests::config(5));
    EXPECT_EQ(groups_of(world).count, 1);
    sim::apply(world, sim::Partition{{0, 1, 0, 1, 2, 0, 0, 0, 0}});
    EXPECT_EQ(group_names(groups_of(world), 5), "A C | B D | E");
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
            if (line == nullptr || line->stroke.dash == 0) continue;
            ++lines;
            for (const Point point : line->points)
                EXPECT_NEAR(point.y, line->points.front().y, 0.1) << area.height;
        }
        EXPECT_EQ(lines, 1) << area.height;
    }
}

TEST(Partition, any_two_groups_are_separated_by_one_straight_line_that_can_be_healed) {
    View view = render_tests::view();
    view.font_size = 14;
    view.interactive = true;
    for (int nodes = 2; nodes <= 7; ++nodes) {
        for (unsigned sides = 1; sides < 1U << (nodes - 1); ++sides) {
            sim::World world = sim::make_world(render_tests::config(nodes));
            sim::Partition partition;
            for (int node = 0; node < nodes; ++node)
                partition.group[node] = static_cast<std::uint8_t>(sides >> node & 1U);
            sim::apply(world, partition);
            for (const Rect area : {Rect{0, 0, 904, 520}, Rect{0, 0, 393, 480}}) {
                SCOPED_TRACE(testing::Message()
                             << group_names(groups_of(world), nodes) << ", " << area.width << " wide");
                const Scene scene = stage_scene(world, view, area);
                std::vector<Point> ends;
                for (const Shape& shape : scene.shapes) {
                    const auto* line = std::get_if<Polyline>(&shape);
                    if (line != nullptr && line->stroke.dash > 0)
                        ends.insert(ends.end(), line->points.begin(), line->points.end());
                }
                ASSERT_EQ(ends.size(), 2U);
                const auto side_of = [&](raft::NodeId node) {
                    const Point at = std::ranges::find(scene.hits, Target(NodeTarget{node}), &HitArea::target)->a;
                    return dot(at - ends[0], {ends[1].y - ends[0].y, ends[0].x - ends[1].x}) > 0;
                };
                for (raft::NodeId node = 1; node < nodes; ++node)
                    EXPECT_EQ(side_of(node) == side_of(0), partition.group[node] == partition.group[0]);
                picture_tests::expect_no_overlaps(scene, world, view);
                EXPECT_GT(scene.heal_button.width, 0);
            }
        }
    }
}

} // namespace
} // namespace render
