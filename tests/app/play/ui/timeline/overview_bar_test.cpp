// The overview strip appears if there is space for it, and a press on it moves the playhead.
#include <gtest/gtest.h>

#include "app/play/ui/timeline/overview_bar.h"
#include "render/timeline/overview_strip.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;
using sim::kSecond;

render::Point on_strip(Interface& ui, double fraction) {
    const auto rect = ui.rect_of("run_strip");
    const render::Rect axis = render::overview_strip_area(rect.value(), 16);
    return {axis.x + static_cast<float>(fraction) * axis.width, rect->center().y};
}

TEST(OverviewStrip, press_and_drag_move_the_playhead_and_the_visible_range) {
    Interface ui;
    ui.pause_at(40 * kSecond);
    ui.click_at(on_strip(ui, 0.25));
    EXPECT_NEAR(static_cast<double>(ui.session().now()), 10e6, 1e5);
    EXPECT_LT(ui.view_state().visible_from, ui.session().now());
    EXPECT_GT(ui.view_state().visible_to, ui.session().now());
    ui.drag(on_strip(ui, 0.3), on_strip(ui, 0.75));
    EXPECT_NEAR(static_cast<double>(ui.session().now()), 30e6, 1e5);
    EXPECT_LT(ui.view_state().visible_from, ui.session().now());
    EXPECT_GT(ui.view_state().visible_to, ui.session().now());
    EXPECT_FALSE(ui.session().undo_history().can_undo()) << "navigation is not undoable";
}

TEST(OverviewStrip, stays_in_a_short_window_and_is_hidden_in_a_lesson) {
    Interface ui;
    EXPECT_TRUE(ui.exists("run_strip"));
    ui.resize({1280, 620});
    EXPECT_TRUE(ui.exists("run_strip"));
    Interface in_lesson({.scenario = {}, .lesson = "walkthrough"});
    EXPECT_FALSE(in_lesson.exists("run_strip"));
}

TEST(OverviewStrip, playhead_stays_near_the_right_edge_during_playback) {
    Interface ui;
    ui.program().apply(app::SetSpeed{1});
    ui.run_frames(200);
    const app::ViewState& view_state = ui.view_state();
    const auto span = static_cast<double>(view_state.visible_to - view_state.visible_from);
    EXPECT_LT(static_cast<double>(view_state.visible_to - ui.session().now()), 0.1 * span);
}

} // namespace
