// The side panel: every tab is reachable however little space there is, and its content fits.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <array>

#include "tests/app/interface.h"

namespace {

using app_tests::Interface;

struct View {
    app::Tab tab;
    const char* control;
    const char* window;
};
constexpr View kViews[]{{app::Tab::Events, "tab_events", "###events"}, {app::Tab::Why, "row_why", "###why"},
                        {app::Tab::Node, "tab_node", "###node"},       {app::Tab::Clients, "tab_clients", "###clients"},
                        {app::Tab::Roles, "tab_rules", "###rules"},    {app::Tab::Code, "tab_code", "###code"},
                        {app::Tab::Safety, "tab_safety", "###safety"}};

TEST(SidePanel, four_tabs_lead_to_every_view) {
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
                    for (const View& view : kViews) {
                        ui.choose({view.control});
                        ui.run_frames(2);
                        EXPECT_EQ(ui.view_state().tab, view.tab);
                        ASSERT_NE(app_tests::window_of(view.window), nullptr) << view.window;
                        // The tab bar is inside the panel, and the tab's content is no wider than the panel.
                        const ImGuiWindow& panel = *app_tests::window_of("###panel");
                        for (const ImDrawVert& vertex : panel.DrawList->VtxBuffer)
                            EXPECT_LE(vertex.pos.x, panel.Rect().Max.x + 1.5F);
                        const ImGuiWindow& content = *app_tests::window_of(view.window);
                        EXPECT_LE(content.ContentSize.x, content.InnerRect.GetWidth() + 1.5F) << view.window;
                        ASSERT_FALSE(HasFailure()) << size.x << ' ' << language << ' ' << percent << ' ' << presenting;
                    }
                }
            }
        }
    }
}

TEST(SidePanel, safety_tab_lists_violations_first) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .size = {1280, 720}});
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "stale-read.json").string()});
    ui.pause_at(600'000);
    ui.apply(app::ShowTab{app::Tab::Safety});
    ui.run_frames(5);
    const auto position = [&] {
        return ui.rect_of("property_election_safety").value().y - app_tests::window_of("###panel")->Pos.y;
    };
    const float first = position();
    ui.pause_at(720'000);
    ui.run_frames(5);
    EXPECT_GT(position(), first) << "below the stale read";
}

} // namespace
