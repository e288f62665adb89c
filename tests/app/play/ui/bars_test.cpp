// The top bar and the time bar: each of their controls does what it says.
#include <gtest/gtest.h>
#include <imgui.h>
#include <imgui_internal.h>

#include "render/stage/gesture_picture.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

TEST(TimeBar, play_button_pauses_and_resumes) {
    Interface ui;
    ASSERT_TRUE(ui.session().playing());
    ui.click("play");
    EXPECT_FALSE(ui.session().playing());
    const sim::Time paused_at = ui.session().now();
    ui.run_frames(10);
    EXPECT_EQ(ui.session().now(), paused_at);
    ui.click("play");
    EXPECT_TRUE(ui.session().playing());
    ui.run_frames(10);
    EXPECT_GT(ui.session().now(), paused_at);
}

TEST(TimeBar, step_buttons_go_to_the_adjacent_events_and_pause) {
    Interface ui;
    ui.program().apply(app::ToggleMinorEvents{}); // every event gets a row
    ui.pause_at(500 * kMs);
    const sim::Time next = ui.session().run().next_event({0, 500 * kMs});
    ui.click("step");
    EXPECT_EQ(ui.session().now(), next);
    const sim::Time previous = ui.session().history().event_before(next);
    ui.click("step_back");
    EXPECT_EQ(ui.session().now(), 500 * kMs) << "the first step back returns to where the step began";
    ui.click("step_back");
    EXPECT_EQ(ui.session().now(), previous);
    EXPECT_LT(previous, next);
    EXPECT_FALSE(ui.session().playing());
}

TEST(TimeBar, start_and_end_buttons_go_to_the_ends_of_the_run) {
    Interface ui;
    ui.pause_at(800 * kMs);
    ui.choose({"time_menu", "menu.to_start"});
    EXPECT_EQ(ui.session().now(), 0);
    ui.choose({"time_menu", "menu.to_end"});
    EXPECT_EQ(ui.session().now(), 800 * kMs);
}

TEST(TimeBar, buttons_without_effect_are_disabled) {
    Interface ui;
    ui.pause_at(0);
    ui.click("time_menu");
    EXPECT_FALSE(ui.enabled("menu.to_start"));
    EXPECT_FALSE(ui.enabled("step_back"));
    EXPECT_TRUE(ui.enabled("step"));
    ui.pause_at(300 * kMs);
    EXPECT_TRUE(ui.enabled("menu.to_start"));
    EXPECT_TRUE(ui.enabled("step_back"));
    EXPECT_FALSE(ui.enabled("menu.to_end"));
}

TEST(TimeBar, step_in_manual_mode_triggers_the_oldest_pending_event) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.config.time_mode = sim::TimeMode::Manual;
    Interface ui({.scenario = scenario});
    ui.run_frames(30);
    EXPECT_EQ(ui.session().now(), 0) << "time does not advance in manual mode";
    ui.click("step");
    EXPECT_EQ(app_tests::inputs_of(ui.session()).front().input, sim::Input(sim::FireTimer{0}));
    EXPECT_EQ(ui.world().servers[0].node.role, raft::Role::Candidate);
}

TEST(TimeBar, speed_slider_spans_the_whole_scale) {
    Interface ui;
    ui.click("time_menu");
    const auto slider = ui.rect_of("speed");
    ASSERT_TRUE(slider);
    const float y = slider->center().y;
    ui.drag(slider->center(), {slider->x - 50, y});
    EXPECT_DOUBLE_EQ(ui.session().speed(), app::kSlowest);
    ui.drag(slider->center(), {slider->right() + 50, y});
    EXPECT_DOUBLE_EQ(ui.session().speed(), app::kFastest);
    ui.wheel(slider->center(), -1);
    EXPECT_DOUBLE_EQ(ui.session().speed(), 2);
}

TEST(TopBar, language_button_changes_the_text_but_no_ids) {
    Interface ui;
    ui.pause_at(700 * kMs);
    ui.run_frames(5);
    const auto before = ui.ids();
    ui.click("language");
    ui.move_to({-1000, -1000});
    EXPECT_EQ(ui.program().settings().language, "zh");
    EXPECT_EQ(ui.program().catalog().get("menu.faults"), "故障");
    EXPECT_EQ(ui.ids(), before);
}

TEST(View, menu_toggles_the_settings) {
    Interface ui;
    const auto choose = [&](const char* item) {
        ui.choose({"main_menu", "view"});
        ui.click(item);
        return ui.program().settings();
    };
    EXPECT_TRUE(choose("menu.less_motion").reduced_motion);
    EXPECT_FALSE(choose("menu.less_motion").reduced_motion);
    EXPECT_TRUE(choose("menu.pointer_halo").pointer_halo);
    EXPECT_TRUE(choose("menu.pressed_keys").pressed_keys);
    EXPECT_TRUE(choose("menu.present").presenting);
}

TEST(View, key_display_shows_pressed_keys_only_when_enabled) {
    Interface ui;
    ui.pause_at(600 * sim::kMillisecond);
    ui.key(ImGuiKey_H);
    EXPECT_TRUE(ui.view_state().pressed_key.label.empty()) << "the key display is disabled";
    ui.program().apply(app::TogglePressedKeys{});
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl | ImGuiMod_Shift);
    EXPECT_EQ(ui.view_state().pressed_key.label, "Ctrl Y") << "as the help shows it";
    EXPECT_EQ(ui.view_state().pressed_key.catalog_key, "keys.redo");
    ui.type("3");
    EXPECT_EQ(ui.view_state().pressed_key.label, "3");
    ui.key(ImGuiKey_C);
    ui.type("7");
    EXPECT_EQ(ui.view_state().pressed_key.label, "C") << "keys typed into a field are not displayed";
}

TEST(View, f9_collapses_and_restores_the_side_panel_and_timeline) {
    Interface ui;
    const auto panels_visible = [&] { return std::pair{ui.exists("tab_events"), ui.exists("times")}; };
    EXPECT_EQ(panels_visible(), std::pair(true, true));
    ui.key(ImGuiKey_F9);
    EXPECT_EQ(panels_visible(), std::pair(false, false));
    ui.key(ImGuiKey_Tab);
    EXPECT_EQ(panels_visible(), std::pair(true, false)) << "Tab opens the side panel";
    ui.key(ImGuiKey_F9);
    EXPECT_EQ(panels_visible(), std::pair(true, true));
}

// The help needs no scrolling in either language, in the smallest window that is meant for real work.
TEST(Help, fits_without_scrolling) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .size = {1280, 720}});
    for (int language = 0; language < 2; ++language) {
        ui.click("help");
        for (const char* page : {"help_keys", "all_keys", "help_mouse", "help_signs"}) {
            ui.click(page);
            ui.run_frames(3);
            const ImGuiWindow* window = app_tests::window_of("###body"); // only this part of a dialog scrolls
            ASSERT_NE(window, nullptr);
            EXPECT_LT(window->ScrollMax.y, 1) << "apart from a fraction of a pixel: " << page;
        }
        ui.click("close");
        for (const render::GestureHelp& gesture : render::gesture_helps())
            EXPECT_TRUE(ui.program().catalog().contains(gesture.text_key)) << gesture.text_key;
        ui.click("language");
    }
}

TEST(TopBar, theme_button_switches_the_theme_and_help_button_opens_the_help) {
    Interface ui;
    ui.click("theme");
    EXPECT_TRUE(ui.program().settings().dark);
    ui.click("help");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Help);
    ui.click("close");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

} // namespace
