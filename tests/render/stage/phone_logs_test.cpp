// The logs in rows of their own, as on a phone.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::entries_of;
using render_tests::has_text;
using render_tests::ms;

constexpr Rect kPhoneWithCard{0, 0, 393, 292}; // above the card of a lesson
constexpr Rect kLandscapePhone{0, 0, 531, 279};
constexpr float kFontSize = 12.6F;

View phone_view() {
    View view = render_tests::view();
    view.font_size = kFontSize;
    return view;
}

TEST(PhoneLogs, show_where_a_highlighted_log_differs) {
    history::Run run = render_tests::with_logs(render_tests::figure_7());
    View view = phone_view();
    view.highlighted = {PartTarget{5, NodePart::Log}};
    for (const Rect& area : {kPhoneWithCard, kLandscapePhone}) {
        const std::set<raft::Index> visible = entries_of(stage_scene(run.at(0), view, area), 5);
        EXPECT_TRUE(visible.contains(6) && visible.contains(7)) << area.width << " wide";
    }
}

TEST(PhoneLogs, count_the_entries_of_a_log_that_ends_before_the_visible_columns) {
    history::Run run = render_tests::with_logs({std::vector<raft::Term>(60, 1), {1, 1, 1, 1}, {}, {}, {}});
    const Scene scene = stage_scene(run.at(0), phone_view(), kPhoneWithCard);
    ASSERT_TRUE(entries_of(scene, 1).empty());
    EXPECT_TRUE(has_text(scene, "…+4"));
}

TEST(PhoneLogs, show_the_term_of_every_entry) {
    history::Run run = render_tests::with_logs({{1, 2}, {1, 2}, {1, 3}});
    const Scene scene = stage_scene(run.at(0), phone_view(), {0, 0, 393, 380});
    EXPECT_EQ(entries_of(scene, 2).size(), 2U);
    picture_tests::expect_stage(scene, run.at(0), phone_view());
}

TEST(PhoneLogs, stay_visible_when_the_camera_zooms_in_on_a_node) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(ms(300));
    for (const Rect& area : {Rect{0, 0, 393, 380}, kLandscapePhone}) {
        View view = phone_view();
        const Scene unzoomed = stage_scene(world, view, area);
        view.camera.to.insert(4);
        view.camera.from = view.camera.to;
        const Scene zoomed = stage_scene(world, view, area);
        const auto node_area = [](const Scene& scene) {
            return *std::ranges::find(scene.hits, Target(NodeTarget{4}), &HitArea::target);
        };
        EXPECT_GT(node_area(zoomed).radius, 1.19F * node_area(unzoomed).radius) << area.width << " wide";
        for (raft::NodeId id = 0; id < 5; ++id)
            EXPECT_EQ(entries_of(zoomed, id), entries_of(unzoomed, id)) << area.width << " wide";
    }
}

} // namespace
} // namespace render
