// Tests mouse input on the stage and the timeline.
#include <gtest/gtest.h>

#include <limits>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;
constexpr double kForever = std::numeric_limits<double>::infinity();

TEST(Stage, click_selects_and_click_on_empty_space_deselects) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.click_at(ui.on_stage(render::NodeTarget{3}));
    EXPECT_EQ(ui.view_state().selected_node(), 3);
    const auto world = ui.rect_of("world");
    ASSERT_TRUE(world);
    ui.click_at({world->x + 3, world->y + 3});
    EXPECT_FALSE(ui.view_state().selected);
}

TEST(Stage, hovering_shows_a_tooltip_after_a_delay) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.run_frames(30); // short effects end
    ui.move_to(ui.on_stage(render::NodeTarget{3}));
    EXPECT_EQ(ui.view_state().hovered, render::Target(render::NodeTarget{3}));
    EXPECT_GT(ui.program().seconds_until_change(), 0);
    EXPECT_LE(ui.program().seconds_until_change(), app::kHoverDelay);
    EXPECT_TRUE(ui.program().idle(app::kHoverDelay));
    EXPECT_EQ(ui.program().seconds_until_change(), kForever);
    ui.move_to({-1000, -1000});
    EXPECT_FALSE(ui.view_state().hovered);
}

TEST(Stage, needs_no_redraw_while_paused_and_idle) {
    Interface ui;
    EXPECT_EQ(ui.program().seconds_until_change(), 0);
    ui.pause_at(600 * kMs);
    ui.run_frames(30);
    EXPECT_EQ(ui.program().seconds_until_change(), kForever);
}

TEST(Stage, notice_needs_no_redraw_until_it_expires) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::OpenFile{"no such file"});
    ui.pause_at(700 * kMs);
    ui.run_frames(30);
    ASSERT_TRUE(ui.overlays().notice);
    const double wait = ui.program().seconds_until_change();
    EXPECT_GT(wait, 7);
    EXPECT_LE(wait, 8);
    EXPECT_FALSE(ui.program().idle(wait / 2));
    EXPECT_TRUE(ui.overlays().notice);
    EXPECT_NEAR(ui.program().seconds_until_change(), wait / 2, 1e-6);
    EXPECT_TRUE(ui.program().idle(wait));
    EXPECT_FALSE(ui.overlays().notice);
    EXPECT_EQ(ui.program().seconds_until_change(), kForever);
    EXPECT_EQ(ui.session().now(), 700 * kMs) << "a paused run does not advance";
}

TEST(Timeline, dragging_scrubs_to_the_time_under_the_mouse) {
    Interface ui;
    ui.pause_at(900 * kMs);
    const auto times = ui.rect_of("times");
    ASSERT_TRUE(times);
    const float y = times->center().y;
    ui.click_at({times->center().x, y});
    const double middle = static_cast<double>(ui.view_state().visible_from + ui.view_state().visible_to) / 2;
    const double span = static_cast<double>(ui.view_state().visible_to - ui.view_state().visible_from);
    EXPECT_NEAR(static_cast<double>(ui.session().now()), middle, span * 0.05);
    ui.drag({times->center().x, y}, {times->x, y});
    EXPECT_EQ(ui.session().now(), ui.view_state().visible_from);
}

TEST(Timeline, wheel_zooms_around_the_mouse) {
    Interface ui;
    ui.pause_at(5000 * kMs);
    const auto times = ui.rect_of("times");
    ASSERT_TRUE(times);
    const sim::Time span = ui.view_state().visible_to - ui.view_state().visible_from;
    ui.wheel(times->center(), 2);
    const sim::Time zoomed_span = ui.view_state().visible_to - ui.view_state().visible_from;
    EXPECT_LT(zoomed_span, span);
    ui.wheel(times->center(), -2);
    EXPECT_NEAR(static_cast<double>(ui.view_state().visible_to - ui.view_state().visible_from),
                static_cast<double>(span), 1000);
    for (int i = 0; i < 60; ++i)
        ui.wheel(times->center(), -1);
    EXPECT_GE(ui.view_state().visible_from, 0);
    for (int i = 0; i < 120; ++i)
        ui.wheel(times->center(), 1);
    EXPECT_GT(ui.view_state().visible_to, ui.view_state().visible_from);
}

TEST(Timeline, right_drag_pans_without_changing_the_time) {
    Interface ui;
    ui.pause_at(5000 * kMs);
    const auto times = ui.rect_of("times");
    ASSERT_TRUE(times);
    const sim::Time from = ui.view_state().visible_from;
    const render::Point middle = times->center();
    ui.drag(middle, {middle.x + 200, middle.y}, ImGuiMouseButton_Right);
    EXPECT_LT(ui.view_state().visible_from, from);
    EXPECT_EQ(ui.session().now(), 5000 * kMs);
}

TEST(Timeline, playhead_stays_visible_while_playing) {
    Interface ui;
    ui.program().apply(app::SetSpeed{4});
    for (int i = 0; i < 100; ++i) {
        ui.run_frames(1);
        EXPECT_GE(ui.session().now(), ui.view_state().visible_from);
        EXPECT_LE(ui.session().now(), ui.view_state().visible_to);
    }
}

TEST(Window, top_bar_items_do_not_overlap_at_any_text_size) {
    for (const int percent : {50, 100, 180, 300}) {
        for (const ImVec2 size : {ImVec2{800, 600}, ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
            for (const char* language : {"en", "zh"}) {
                Interface ui({.scenario = app_tests::quiet_scenario(5),
                              .settings = {.language = language, .text_percent = percent},
                              .size = size});
                float right = 0;
                for (const char* id : {"home", "place_learn", "place_your-raft", "title_menu", "language", "theme",
                                       "help", "main_menu"}) {
                    const auto rect = ui.rect_of(id);
                    if (!rect) continue; // hidden for lack of space
                    EXPECT_GE(rect->x, right - 1) << id << " at " << percent << " % of " << size.x;
                    right = rect->right();
                }
                EXPECT_TRUE(ui.exists("title_menu") && ui.exists("main_menu"));
            }
        }
    }
}

TEST(Window, item_under_a_resting_mouse_is_not_hovered_until_it_moves) {
    Interface ui({.scenario = app_tests::quiet_scenario(5)});
    ui.pause_at(600 * kMs);
    const render::Point node = ui.on_stage(render::NodeTarget{1});
    ui.move_to(node);
    ui.run_frames();
    EXPECT_EQ(ui.view_state().hovered, render::Target(render::NodeTarget{1}));
    ui.program().apply(app::Hover{});
    ui.run_frames();
    EXPECT_FALSE(ui.view_state().hovered);
    ui.move_to({node.x + 1, node.y});
    ui.run_frames();
    EXPECT_EQ(ui.view_state().hovered, render::Target(render::NodeTarget{1}));
}

TEST(Window, everything_stays_inside_from_one_to_nine_nodes_at_every_size) {
    for (const int nodes : {1, 2, 5, 9}) {
        for (const ImVec2 size : {ImVec2{1024, 640}, ImVec2{1280, 720}, ImVec2{2560, 1440}}) {
            for (const char* language : {"en", "zh"}) {
                Interface ui(
                    {.scenario = app_tests::quiet_scenario(nodes), .settings = {.language = language}, .size = size});
                ui.pause_at(600 * kMs);
                float right = 0;
                for (const char* id : {"home", "place_learn", "place_your-raft", "title_menu", "language", "theme",
                                       "help", "main_menu"}) {
                    const auto rect = ui.rect_of(id);
                    ASSERT_TRUE(rect) << id;
                    EXPECT_GE(rect->x, right - 1) << id << " overlaps its neighbour at " << size.x;
                    EXPECT_LE(rect->right(), size.x) << id;
                    right = rect->right();
                }
                const auto send = ui.rect_of("send");
                ASSERT_TRUE(send);
                EXPECT_LE(send->right(), ui.rect_of("world")->right());
            }
        }
    }
}

} // namespace
