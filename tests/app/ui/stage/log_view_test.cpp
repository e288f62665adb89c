// The log view takes the place of the nodes: by its key, by its button, or because a lesson asks for it.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>

#include "tests/app/interface.h"

namespace {

using app_tests::Interface;

bool shows(Interface& ui, const render::Target& target) {
    return std::ranges::count(ui.program().memory().stage.hits, target, &render::HitArea::target) > 0;
}

bool shows_nodes(Interface& ui) {
    ui.run_frames(2);
    return shows(ui, render::LinkTarget{0, 1});
}

file::Scenario scenario_with_entries(int count) {
    file::Scenario scenario = app_tests::quiet_scenario();
    for (int i = 0; i < count; ++i)
        scenario.inputs.push_back({(600 + 10 * i) * 1000, sim::Request{1, std::nullopt, {raft::Op::Set, i}}});
    return scenario;
}

TEST(LogView, key_and_button_switch_to_it_and_back) {
    Interface ui({.scenario = scenario_with_entries(4), .size = {1280, 720}});
    ui.pause_at(1'500'000);
    ui.key(ImGuiKey_V);
    EXPECT_FALSE(shows_nodes(ui));
    ui.click("log_view");
    EXPECT_TRUE(shows_nodes(ui));
    ui.click("log_view");
    EXPECT_FALSE(shows_nodes(ui));
    ui.key(ImGuiKey_V);
    EXPECT_TRUE(shows_nodes(ui));
}

TEST(LogView, buttons_scroll_long_logs_on_a_phone) {
    Interface ui(
        {.scenario = scenario_with_entries(24), .size = {393, 660}, .pointing_device = app::PointingDevice::Touch});
    ui.pause_at(4'000'000);
    ui.apply(app::ShowLogView{});
    ui.run_frames(2);
    EXPECT_TRUE(shows(ui, render::EntryTarget{0, 24}));
    ASSERT_FALSE(shows(ui, render::EntryTarget{0, 1}));
    for (int i = 0; i < 4 && !shows(ui, render::EntryTarget{0, 1}); ++i) {
        ui.click("earlier_entries");
        ui.run_frames(2);
    }
    EXPECT_TRUE(shows(ui, render::EntryTarget{0, 1}));
}

TEST(LogView, user_overrides_a_lesson_until_its_next_step) {
    Interface ui({.scenario = {}, .settings = {.ask_first = false}, .lesson = "log-repair"});
    EXPECT_FALSE(shows_nodes(ui));
    ui.key(ImGuiKey_V);
    EXPECT_TRUE(shows_nodes(ui));
    ui.apply(app::GoToStep{1});
    EXPECT_FALSE(shows_nodes(ui));
}

} // namespace
