// Tooltips, notices and other transient elements cover nothing important and move nothing else.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <cmath>
#include <set>

#include "app/framework/user_settings.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

TEST(Tooltip, appears_while_the_run_is_paused) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.run_frames(60);
    ASSERT_GT(ui.program().seconds_until_change(), 10) << "the window sleeps";
    ui.move_to(ui.rect_of("play")->center());
    const double seconds_until_wakeup = ui.program().seconds_until_change();
    EXPECT_GT(seconds_until_wakeup, 0);
    EXPECT_LT(seconds_until_wakeup, 0.5) << "the window wakes up for the tooltip";
    ui.run_frames(60);
    EXPECT_GT(ui.program().seconds_until_change(), 10);
}

TEST(Tooltip, disappears_after_the_control_is_pressed) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.move_to(ui.rect_of("step")->center());
    ui.run_frames(60);
    EXPECT_NE(app_tests::window_of("##Tooltip"), nullptr);
    ui.click("step");
    ui.run_frames(60);
    EXPECT_EQ(app_tests::window_of("##Tooltip"), nullptr);
}

TEST(Pause, short_animations_finish_while_paused) {
    Interface ui;
    ui.pause_at(300 * kMs);
    EXPECT_EQ(ui.program().seconds_until_change(), 0);
    ui.run_frames(30);
    EXPECT_GT(ui.program().seconds_until_change(), 0);
}

TEST(Notice, does_not_move_the_panels) {
    Interface ui;
    ui.pause_at(300 * kMs);
    const auto positions = [] {
        std::set<std::pair<float, float>> layout;
        for (const char* id : {"###stage", "###panel", "###timeline", "###top_bar"}) {
            const ImGuiWindow* window = app_tests::window_of(id);
            EXPECT_NE(window, nullptr) << id;
            if (window != nullptr) layout.emplace(window->Pos.y, window->Size.y);
        }
        return layout;
    };
    const auto before = positions();
    ui.apply(app::ShowNotice{{.is_error = true, .key = "error.no_run", .values = {}}});
    ASSERT_NE(app_tests::window_of("###notice"), nullptr);
    EXPECT_EQ(positions(), before);
}

TEST(Notice, covers_neither_nodes_nor_the_side_panel) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .size = size});
        ui.pause_at(300 * kMs);
        ui.apply(app::ShowNotice{{.key = "gesture.cuts_none", .values = {}}});
        ui.run_frames(2);
        const ImGuiWindow* notice = app_tests::window_of("###notice");
        ASSERT_NE(notice, nullptr);
        const ImRect card = notice->Rect();
        EXPECT_FALSE(card.Overlaps(app_tests::window_of("###panel")->Rect())) << size.x;
        const float radius = 2 * ImGui::GetStyle().FontSizeBase / 1.21F; // a lower bound on the node radius
        for (raft::NodeId node = 0; node < 5; ++node)
            EXPECT_LT(card.Max.y, ui.on_stage(render::NodeTarget{node}).y - radius) << size.x;
    }
}

// Nodes move only when the user opens, closes or resizes something.
TEST(Stage, does_not_move_when_a_partition_or_a_branch_is_created) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}, ImVec2{2560, 1440}}) {
        for (const auto& [timeline, presenting] : {std::pair{false, false}, {true, false}, {true, true}}) {
            app::Settings settings;
            settings.timeline = timeline;
            settings.presenting = presenting;
            Interface ui({.scenario = app_tests::quiet_scenario(), .settings = settings, .size = size});
            ui.pause_at(600 * kMs);
            const auto nodes = [&] {
                std::vector<std::pair<float, float>> positions;
                for (raft::NodeId node = 0; node < 5; ++node) {
                    const render::Point at = ui.on_stage(render::NodeTarget{node});
                    positions.emplace_back(at.x, at.y);
                }
                return positions;
            };
            const auto before = nodes();
            ui.apply(app::ApplyInputs{sim::Partition{{0, 0, 1, 1, 1}}});
            ui.run_frames(2);
            EXPECT_EQ(nodes(), before) << "partition, " << size.x << (timeline ? " with timeline" : "");
            ui.apply(app::GoTo{400 * kMs});
            ui.apply(app::ApplyInputs{sim::Kill{1}});
            ui.run_frames(2);
            ASSERT_TRUE(ui.exists(timeline ? "compare_futures" : "toggle_timeline"));
            EXPECT_EQ(nodes(), before) << "branches, " << size.x << (timeline ? " with timeline" : "");
        }
    }
}

TEST(FirstStart, shows_a_reduced_interface_and_remembers_opened_panels) {
    app::Settings settings;
    app::apply_first_run_layout(settings);
    app_tests::TempFolder folder;
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .settings = settings, .folder = folder.path()});
        EXPECT_EQ(app_tests::window_of("###timeline"), nullptr);
        EXPECT_TRUE(ui.exists("tab_events"));
        EXPECT_TRUE(ui.exists("tab_code"));
        EXPECT_FALSE(ui.exists("tab_clients"));
        ui.click("toggle_timeline");
        EXPECT_NE(app_tests::window_of("###timeline"), nullptr);
        ui.click("tab_node");
        EXPECT_TRUE(ui.exists("tab_clients"));
    }
    const auto& languages = app_tests::languages();
    const app::Settings saved =
        app::read_settings(app_tests::read_text_file(folder.path() / "config" / "settings.json"), {}, languages);
    EXPECT_TRUE(saved.timeline);
    EXPECT_TRUE(saved.tabs.contains(app::Tab::Node));
    EXPECT_FALSE(saved.tabs.contains(app::Tab::Code));
}

TEST(FirstStart, offers_a_comparison_as_soon_as_there_is_a_second_branch) {
    app::Settings settings;
    app::apply_first_run_layout(settings);
    Interface ui({.scenario = app_tests::quiet_scenario(), .settings = settings});
    ui.pause_at(600 * kMs);
    ui.apply(app::GoTo{400 * kMs});
    ui.apply(app::ApplyInputs{sim::Kill{1}});
    ui.run_frames(2);
    ui.choose({"title_menu", "compare", "compare0"});
    EXPECT_TRUE(ui.view_state().compared_branch);
}

TEST(NodeCard, kills_the_clicked_node_and_closes_when_the_mouse_leaves) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.click_at(ui.on_stage(render::NodeTarget{1}));
    ASSERT_TRUE(ui.exists("card.kill"));
    ui.click("card.kill");
    EXPECT_FALSE(ui.world().servers[1].up);
    EXPECT_FALSE(ui.exists("card.kill"));
    ui.click_at(ui.on_stage(render::NodeTarget{2}));
    ASSERT_TRUE(ui.exists("card.isolate"));
    ui.move_to({5, 5});
    EXPECT_FALSE(ui.exists("card.isolate"));
}

TEST(Escape, closes_a_menu_with_its_submenu) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.click("title_menu");
    ui.click("faults");
    ui.run_frames(30);
    ASSERT_TRUE(ui.exists("kill_leader"));
    ui.key(ImGuiKey_Escape);
    ui.run_frames(30);
    EXPECT_FALSE(ui.overlays().menu_open);
}

} // namespace
