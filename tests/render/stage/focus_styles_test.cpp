// Tests that the styles for selected, highlighted and just changed items can all be seen at once in a still picture.

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "render/scene/theme.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::kArea;
using render_tests::ms;

// A range of distances from the center of a circle, in pixels.
struct Band {
    float from = 0;
    float to = 0;
};

bool are_disjoint(const Band& a, const Band& b) {
    return a.to < b.from || b.to < a.from;
}

template <class Kind>
std::vector<Kind> added_shapes(const Scene& scene, const Scene& plain) {
    std::vector<Kind> found;
    for (const Shape& shape : scene.shapes) {
        const auto* match = std::get_if<Kind>(&shape);
        if (match != nullptr && std::ranges::find(plain.shapes, shape) == plain.shapes.end()) found.push_back(*match);
    }
    return found;
}

Band band_of(const Circle& circle) {
    return {circle.radius - circle.stroke.width / 2, circle.radius + circle.stroke.width / 2};
}

class FocusStylesTest : public testing::TestWithParam<bool> { // dark
  public:
    history::Run run = render_tests::with_leader_c(
        {{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}, {ms(156), sim::Cut{0, 1}}, {ms(158), sim::Kill{4}}});
    View view = render_tests::view("en", GetParam());

    Scene scene_at(sim::Time time, std::vector<sim::TextTarget> highlighted, const std::optional<Target>& selected) {
        view.highlighted = std::move(highlighted);
        view.selected = selected;
        return stage_scene(run.at(time), view, kArea);
    }

    // The selection ring does not overlap the halo's outline, and each has its own colour.
    void expect_rings_apart(sim::Time time, const Target& target) {
        const Scene plain = scene_at(time, {}, {});
        const std::vector<Circle> selected = added_shapes<Circle>(scene_at(time, {}, target), plain);
        const std::vector<Circle> highlighted =
            added_shapes<Circle>(scene_at(time, {sim::TextTarget(target)}, {}), plain);
        ASSERT_EQ(selected.size(), 1U);
        ASSERT_EQ(highlighted.size(), 2U);
        const Circle& outline = highlighted[0];
        EXPECT_EQ(selected[0].stroke.color, view.theme->text);
        EXPECT_TRUE(are_disjoint(band_of(selected[0]), band_of(outline)));
        EXPECT_GE(outline.stroke.color.a, 200) << "the halo has a sharp outline";
        const Scene both = scene_at(time, {sim::TextTarget(target)}, target);
        for (const Circle& circle : {selected[0], highlighted[0], highlighted[1]})
            EXPECT_NE(std::ranges::find(both.shapes, Shape(circle)), both.shapes.end());
    }
};

TEST_P(FocusStylesTest, selected_and_highlighted_node_shows_both) {
    expect_rings_apart(ms(200), NodeTarget{3});
}

TEST_P(FocusStylesTest, selected_and_highlighted_client_shows_both) {
    expect_rings_apart(ms(200), ClientTarget{1});
}

TEST_P(FocusStylesTest, selected_and_highlighted_message_shows_both) {
    const sim::World& world = run.at(ms(153));
    const auto in_flight = world.network.in_flight();
    ASSERT_NE(in_flight.size(), 0U);
    expect_rings_apart(ms(153), MessageTarget{(*in_flight.begin())->id});
}

// A change is shown by rays, which extend beyond both rings and cannot be mistaken for one.
TEST_P(FocusStylesTest, a_node_that_just_stopped_has_rays) {
    const Target target = NodeTarget{4};
    view.reduced_motion = true;
    const Scene without_motion = scene_at(ms(158), {sim::TextTarget(target)}, target);
    view.reduced_motion = false;
    const Scene scene = scene_at(ms(158), {sim::TextTarget(target)}, target);
    const std::vector<Line> rays = added_shapes<Line>(scene, without_motion);
    EXPECT_EQ(rays.size(), 24U);
    EXPECT_TRUE(added_shapes<Circle>(scene, without_motion).empty());
    for (const Line& ray : rays) {
        EXPECT_EQ(ray.stroke.color, view.theme->stopped);
        EXPECT_NE(std::ranges::find(scene.shapes, Shape(ray)), scene.shapes.end());
    }
    EXPECT_GE(contrast(view.theme->stopped, view.theme->background), 3);
}

TEST_P(FocusStylesTest, selected_and_highlighted_entry_shows_both) {
    const Target target = EntryTarget{2, 1};
    const Scene plain = scene_at(ms(200), {}, {});
    const std::vector<Box> selected = added_shapes<Box>(scene_at(ms(200), {}, target), plain);
    ASSERT_EQ(selected.size(), 1U);
    const std::vector<Box> both = added_shapes<Box>(scene_at(ms(200), {sim::TextTarget(target)}, target), plain);
    ASSERT_EQ(both.size(), 2U);
    const Rect inner = selected[0].rect;
    const Rect outer = both[0].rect;
    const float edges = (selected[0].stroke.width + both[0].stroke.width) / 2;
    EXPECT_EQ(both[1], selected[0]);
    EXPECT_LT(outer.x + edges, inner.x);
    EXPECT_LT(outer.y + edges, inner.y);
    EXPECT_GT(outer.right() - edges, inner.right());
}

TEST_P(FocusStylesTest, selected_and_highlighted_cut_link_shows_both) {
    const Target target = LinkTarget{0, 1};
    const Scene plain = scene_at(ms(200), {}, {});
    const std::vector<Line> selected = added_shapes<Line>(scene_at(ms(200), {}, target), plain);
    const std::vector<Line> highlighted = added_shapes<Line>(scene_at(ms(200), {sim::TextTarget(target)}, {}), plain);
    ASSERT_EQ(selected.size(), 2U);
    ASSERT_EQ(highlighted.size(), 3U) << "a soft band and its two edges";
    const Scene both = scene_at(ms(200), {sim::TextTarget(target)}, target);
    for (const Line& line : selected)
        EXPECT_NE(std::ranges::find(both.shapes, Shape(line)), both.shapes.end());
    for (const Line& line : {highlighted[1], highlighted[2]}) {
        EXPECT_NE(std::ranges::find(both.shapes, Shape(line)), both.shapes.end());
        const float offset = std::abs(line.from.y - selected[0].from.y); // A and B are in the same row
        EXPECT_GT(offset - line.stroke.width / 2, selected[0].stroke.width / 2) << "beside the selection";
    }
    // The cut link keeps its cross and its dots.
    for (const Shape& shape : plain.shapes) {
        if (std::holds_alternative<Line>(shape)) {
            EXPECT_NE(std::ranges::find(both.shapes, shape), both.shapes.end());
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Both, FocusStylesTest, testing::Bool(),
                         [](const auto& dark) { return dark.param ? "dark" : "light"; });

} // namespace
} // namespace render
