#include "render/scene/emphasis.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <string_view>

#include "render/stage/node_layout.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::kArea;
using render_tests::ms;

constexpr sim::Time kTime = ms(600); // C is leader, A and B are cut off, and all logs contain SET 5

Scene draw_partitioned(const View& view) {
    history::Run run = render_tests::partitioned();
    return stage_scene(run.at(kTime), view, kArea);
}

bool has_text_containing(const Scene& scene, std::string_view substring) {
    return std::ranges::any_of(scene.shapes, [substring](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text.find(substring) != std::string::npos;
    });
}

template <class Kind>
bool has_hit_area(const Scene& scene) {
    return std::ranges::any_of(scene.hits, [](const HitArea& hit) { return std::holds_alternative<Kind>(hit.target); });
}

TEST(VisibleParts, everything_is_visible_by_default) {
    const Scene scene = draw_partitioned(render_tests::view());
    EXPECT_TRUE(has_text_containing(scene, "Leader"));
    EXPECT_TRUE(has_text_containing(scene, "term") || has_text_containing(scene, "t1"));
    EXPECT_TRUE(
        std::ranges::any_of(scene.shapes, [](const Shape& shape) { return std::holds_alternative<Arc>(shape); }));
    EXPECT_TRUE(has_hit_area<EntryTarget>(scene));
    EXPECT_TRUE(has_hit_area<LinkTarget>(scene));
    EXPECT_TRUE(has_hit_area<ClientTarget>(scene));
    EXPECT_TRUE(scene.halos.empty());
}

TEST(VisibleParts, hidden_parts_are_not_drawn_and_have_no_hit_area) {
    View view = render_tests::view();
    view.visible = {.roles = false,
                    .values = true,
                    .terms = false,
                    .rings = false,
                    .logs = false,
                    .clients = false,
                    .links = false,
                    .messages = false};
    const Scene scene = draw_partitioned(view);
    EXPECT_FALSE(has_text_containing(scene, "Leader"));
    EXPECT_FALSE(has_text_containing(scene, "term") || has_text_containing(scene, "t1"));
    EXPECT_FALSE(has_text_containing(scene, " ms"));
    EXPECT_FALSE(has_hit_area<EntryTarget>(scene));
    EXPECT_FALSE(has_hit_area<LinkTarget>(scene));
    EXPECT_FALSE(has_hit_area<ClientTarget>(scene));
    EXPECT_FALSE(has_hit_area<MessageTarget>(scene));
    EXPECT_TRUE(has_hit_area<NodeTarget>(scene));
    EXPECT_TRUE(has_text_containing(scene, "5")) << "the value is still there";
}

TEST(Highlighting, halo_surrounds_its_target) {
    View view = render_tests::view();
    view.highlighted = {Target(NodeTarget{2}),     PartTarget{1, NodePart::Value}, PartTarget{0, NodePart::Log},
                        Target(EntryTarget{3, 1}), Target(LinkTarget{2, 3}),       Target(ClientTarget{1})};
    const Scene scene = draw_partitioned(view);
    ASSERT_EQ(scene.halos.size(), view.highlighted.size());
    const StageLayout layout = layout_nodes(5, kArea, view.font_size);
    const auto is_covered = [&](Point p) {
        return std::ranges::any_of(scene.halos, [p](const Rect& rect) { return rect.contains(p); });
    };
    EXPECT_TRUE(is_covered(layout.nodes[2].center));
    EXPECT_TRUE(is_covered(layout.nodes[1].center + Point{0, 0.45F * layout.body_radius()})) << "below the term";
    EXPECT_FALSE(is_covered(layout.nodes[0].center)) << "a log is beside its node";
    for (const HitArea& hit : scene.hits) {
        if (hit.rect && is_highlighted(view, hit.target)) {
            EXPECT_TRUE(is_covered(hit.rect->center()));
        }
    }
}

TEST(Highlighting, halo_is_painted_under_its_target) {
    View view = render_tests::view();
    const std::size_t count_without_halo = draw_partitioned(view).shapes.size();
    view.highlighted = {Target(NodeTarget{2})};
    const Scene scene = draw_partitioned(view);
    ASSERT_GT(scene.shapes.size(), count_without_halo);
    const StageLayout layout = layout_nodes(5, kArea, 16);
    std::vector<float> radii; // in the order of painting
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        if (circle != nullptr && circle->center == layout.nodes[2].center) radii.push_back(circle->radius);
    }
    EXPECT_EQ(std::ranges::max_element(radii), radii.begin());
}

TEST(Highlighting, pointing_at_a_symbol_in_a_sentence_lights_what_it_names) {
    View view = render_tests::view();
    const auto lit_by = [&](std::string_view text) {
        view.hovered_mention = find_mentions(text, {5}).at(0);
        return draw_partitioned(view).halos;
    };
    ASSERT_EQ(lit_by("D").size(), 1U);
    EXPECT_TRUE(lit_by("D")[0].contains(layout_nodes(5, kArea, view.font_size).nodes[3].center));
    EXPECT_EQ(lit_by("SET 5").size(), 5U);
    EXPECT_EQ(lit_by("SET 6").size(), 0U);
    EXPECT_EQ(lit_by("term 1").size(), 5U + 3U) << "its entries, and the nodes that have not left it";
}

// Highlights everything at once, on stages of every size. No halo is clipped, and the halo of a number or a log does
// not overlap another node.
TEST(Highlighting, halos_stay_inside_the_stage_and_off_other_nodes) {
    for (const int nodes : {1, 3, 4, 5, 9}) {
        for (const Rect area : {Rect{0, 0, 660, 400}, Rect{20, 10, 1024, 440}, kArea, Rect{0, 0, 1600, 760}}) {
            history::Run run(render_tests::config(nodes),
                             {{ms(5), sim::FireTimer{0}}, {ms(100), sim::Request{1, 0, {raft::Op::Set, 999'999}}}});
            View view = render_tests::view(nodes % 2 == 0 ? "zh" : "en", nodes % 3 == 0);
            for (int i = 0; i < nodes; ++i) {
                const auto node = static_cast<raft::NodeId>(i);
                for (const NodePart part : {NodePart::Timer, NodePart::Value, NodePart::Term, NodePart::Log})
                    view.highlighted.emplace_back(PartTarget{node, part});
            }
            const Scene scene = stage_scene(run.at(ms(400)), view, area);
            ASSERT_EQ(scene.halos.size(), view.highlighted.size());
            const StageLayout layout = layout_nodes(nodes, area, view.font_size);
            for (const Rect& halo : scene.halos) {
                EXPECT_GE(halo.x, area.x);
                EXPECT_GE(halo.y, area.y);
                EXPECT_LE(halo.right(), area.right());
                EXPECT_LE(halo.bottom(), area.bottom());
                if (halo.width > 2 * layout.outer_radius()) continue; // around a whole ring
                const auto overlapped_nodes = std::ranges::count_if(layout.nodes, [&](const NodeLayout& node_layout) {
                    const float x = std::clamp(node_layout.center.x, halo.x, halo.right()) - node_layout.center.x;
                    const float y = std::clamp(node_layout.center.y, halo.y, halo.bottom()) - node_layout.center.y;
                    return std::hypot(x, y) < layout.outer_radius();
                });
                EXPECT_LE(overlapped_nodes, 1);
            }
        }
    }
}

TEST(Highlighting, empty_log_is_drawn_only_while_highlighted) {
    history::Run run = render_tests::with_leader_c();
    View view = render_tests::view();
    EXPECT_FALSE(has_text_containing(stage_scene(run.at(ms(200)), view, kArea), "empty log"));
    view.highlighted = {PartTarget{1, NodePart::Log}};
    const Scene scene = stage_scene(run.at(ms(200)), view, kArea);
    EXPECT_TRUE(has_text_containing(scene, "empty log"));
    EXPECT_EQ(scene.halos.size(), 1U);
}

TEST(Highlighting, missing_target_has_no_halo) {
    View view = render_tests::view();
    view.highlighted = {Target(MessageTarget{999'999}), Target(EntryTarget{0, 99}), PartTarget{8, NodePart::Timer}};
    EXPECT_TRUE(draw_partitioned(view).halos.empty());
}

TEST(Highlighting, rest_is_dimmed_only_if_something_is_highlighted) {
    const View plain = render_tests::view();
    View dimming = plain;
    dimming.dim_rest = true;
    EXPECT_EQ(draw_partitioned(plain).shapes.size(), draw_partitioned(dimming).shapes.size());
    const auto border = [](const Scene& scene, raft::NodeId node) {
        const StageLayout layout = layout_nodes(5, kArea, 16);
        const auto found = std::ranges::find_if(scene.shapes, [&](const Shape& shape) {
            const auto* circle = std::get_if<Circle>(&shape);
            return circle != nullptr && circle->center == layout.nodes[node].center &&
                   circle->radius == layout.body_radius() && circle->stroke.width > 0;
        });
        return found == scene.shapes.end() ? kNone : std::get<Circle>(*found).stroke.color;
    };
    EXPECT_EQ(border(draw_partitioned(dimming), 3), plain.theme->follower);
    dimming.highlighted = {Target(NodeTarget{2})};
    EXPECT_EQ(border(draw_partitioned(dimming), 2), plain.theme->leader);
    EXPECT_EQ(border(draw_partitioned(dimming), 3), dimmed_theme(*plain.theme).follower);
    dimming.highlighted = {Target(MessageTarget{999'999})};
    EXPECT_EQ(border(draw_partitioned(dimming), 3), plain.theme->follower) << "the highlighted message does not exist";
}

} // namespace
} // namespace render
