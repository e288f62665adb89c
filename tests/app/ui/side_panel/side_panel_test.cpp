// The side panel: every tab is reachable however little space there is, and its content fits.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <array>

#include "tests/app/interface.h"

namespace {

using app_tests::Interface;

constexpr std::array<const char*, app::kTabCount> kTabs{"tab_events",  "row_why",   "tab_node",  "tab_logs",
                                                        "tab_clients", "tab_rules", "tab_safety"};
constexpr std::array<const char*, app::kTabCount> kTabWindows{"###events",  "###why",   "###node",  "###logs",
                                                              "###clients", "###rules", "###safety"};

TEST(SidePanel, three_tabs_lead_to_every_view) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
        for (const char* language : {"en", "zh"}) {
            for (const int percent : {100, 150, 200}) {
                for (const bool presenting : {false, true}) {
                    Interface ui({.scenario = app_tests::quiet_scenario(),
                                  .settings = {.language = language, .text_percent = percent, .presenting = presenting},
                                  .size = size});
                    ui.pause_at(500'000);
                    if (app_tests::window_of("###panel") == nullptr) ui.key(ImGuiKey_Tab);
                    ui.run_frames(2);
                    for (std::size_t tab = 0; tab < kTabs.size(); ++tab) {
                        ui.choose({kTabs[tab]});
                        ui.run_frames(2);
                        EXPECT_EQ(ui.view_state().tab, static_cast<app::Tab>(tab));
                        ASSERT_NE(app_tests::window_of(kTabWindows[tab]), nullptr) << kTabWindows[tab];
                        // The tab bar is inside the panel, and the tab's content is no wider than the panel.
                        const ImGuiWindow& panel = *app_tests::window_of("###panel");
                        for (const ImDrawVert& vertex : panel.DrawList->VtxBuffer)
                            EXPECT_LE(vertex.pos.x, panel.Rect().Max.x + 1.5F);
                        const ImGuiWindow& content = *app_tests::window_of(kTabWindows[tab]);
                        EXPECT_LE(content.ContentSize.x, content.InnerRect.GetWidth() + 1.5F) << kTabWindows[tab];
                        ASSERT_FALSE(HasFailure()) << size.x << ' ' << language << ' ' << percent << ' ' << presenting;
                    }
                }
            }
        }
    }
}

TEST(SidePanel, logs_tab_and_stage_highlight_the_same_entry) {
    Interface ui;
    ui.pause_at(600'000);
    ui.program().apply(app::ApplyInputs{sim::Request{1, std::nullopt, {raft::Op::Set, 5}}});
    ui.pause_at(900'000);
    ui.choose({"tab_node", "tab_logs"});
    ui.run_frames(2);
    const auto table = ui.rect_of("log_table");
    ASSERT_TRUE(table);
    // The first entry of the first node is to the right of its name.
    const float em = ImGui::GetStyle().FontSizeBase / 1.21F;
    const render::Point entry{table->x + 4 * em, table->y + 2.5F * em};
    const render::Target target = render::EntryTarget{0, 1};
    ui.move_to(entry);
    ui.run_frames(2);
    EXPECT_EQ(ui.view_state().hovered, target);
    ui.click_at(entry);
    EXPECT_EQ(ui.view_state().selected, target);
    const render::Point on_stage = ui.on_stage(render::EntryTarget{1, 1});
    ui.move_to(on_stage);
    ui.run_frames(2);
    EXPECT_EQ(ui.view_state().hovered, render::Target(render::EntryTarget{1, 1}));
    ui.move_to({-1000, -1000});
    ui.run_frames(2);
    EXPECT_FALSE(ui.view_state().hovered);
}

TEST(SidePanel, logs_tab_has_a_button_that_returns_to_the_newest_entries) {
    file::Scenario scenario = app_tests::quiet_scenario();
    for (int i = 0; i < 60; ++i)
        scenario.inputs.push_back({(600 + 10 * i) * 1000, sim::Request{1, std::nullopt, {raft::Op::Set, i}}});
    Interface ui({.scenario = scenario});
    ui.pause_at(9'000'000);
    ui.choose({"tab_node", "tab_logs"});
    ui.run_frames(2);
    EXPECT_FALSE(ui.exists("logs_newest"));
    ui.program().apply(app::ShowLogsFrom{1});
    ui.run_frames(2);
    ui.click("logs_newest");
    ui.run_frames(2);
    EXPECT_EQ(ui.view_state().logs_from, 0U);
    EXPECT_FALSE(ui.exists("logs_newest"));
}

TEST(SidePanel, safety_tab_lists_violations_first) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .size = {1280, 720}});
    ui.apply(app::OpenScenario{(app_tests::assets() / "scenarios" / "stale-read.json").string()});
    ui.pause_at(600'000);
    ui.apply(app::ShowTab{app::Tab::Safety});
    ui.run_frames(5);
    const float first = ui.rect_of("property_election_safety").value().y;
    ui.pause_at(720'000);
    ui.run_frames(5);
    EXPECT_GT(ui.rect_of("property_election_safety").value().y, first) << "below the stale read";
}

} // namespace
