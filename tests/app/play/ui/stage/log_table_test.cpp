// The table of logs in the window: where it is, how it scrolls, and that the nodes beside it keep their seats.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>

#include "render/scene/text_layout.h"
#include "tests/app/interface.h"
#include "tests/picture/scene_checks.h"

namespace {

using app_tests::Interface;

bool shows(Interface& ui, const render::Target& target) {
    return std::ranges::count(ui.memory().stage.hits, target, &render::HitArea::target) > 0;
}

bool shows_table(Interface& ui) {
    ui.run_frames(2);
    EXPECT_TRUE(shows(ui, render::LinkTarget{0, 1})) << "the ring is always there";
    return ui.memory().stage.logs.area.width > 0;
}

std::vector<render::Point> seats(Interface& ui) {
    ui.run_frames(2);
    std::vector<render::Point> centers;
    for (raft::NodeId node = 0; node < ui.world().node_count(); ++node)
        centers.push_back(ui.on_stage(render::NodeTarget{node}));
    return centers;
}

file::Scenario scenario_with_entries(int count) {
    file::Scenario scenario = app_tests::quiet_scenario();
    for (int i = 0; i < count; ++i)
        scenario.inputs.push_back({(600 + 10 * i) * 1000, sim::Request{1, std::nullopt, {raft::Op::Set, i}}});
    return scenario;
}

TEST(LogTableInWindow, is_at_the_top_right_from_the_start) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .size = {1280, 720}});
    ASSERT_TRUE(shows_table(ui));
    const render::Rect table = ui.memory().stage.logs.area;
    const ImGuiWindow& events = *app_tests::window_of("###panel");
    EXPECT_GE(table.x, events.Pos.x);
    EXPECT_LE(ui.memory().stage_corner.y + table.bottom(), events.Pos.y);
}

TEST(LogTableInWindow, key_and_button_move_the_logs_beside_the_nodes_and_back) {
    Interface ui({.scenario = scenario_with_entries(4), .size = {1280, 720}});
    ui.pause_at(1'500'000);
    const auto button = ui.rect_of("log_table");
    ui.key(ImGuiKey_V);
    EXPECT_FALSE(shows_table(ui));
    EXPECT_TRUE(shows(ui, render::EntryTarget{0, 4}));
    EXPECT_EQ(ui.rect_of("log_table"), button);
    ui.choose({"log_table", "menu.log_table"});
    EXPECT_TRUE(shows_table(ui));
    ui.choose({"log_table", "menu.log_table"});
    EXPECT_FALSE(shows_table(ui));
}

TEST(LogTableInWindow, is_shown_by_a_link_that_asks_for_the_former_tab) {
    Interface ui;
    ui.apply(app::OpenLink{"#lesson=walkthrough&beat=70"});
    EXPECT_FALSE(shows_table(ui));
    ui.apply(app::TakeOver{});
    EXPECT_FALSE(shows_table(ui)) << "the logs stay beside the nodes when the user takes over";
    ui.apply(app::OpenLink{"#lesson=walkthrough&beat=70&tab=logs"});
    EXPECT_TRUE(shows_table(ui));
}

TEST(LogTableInWindow, entry_reacts_to_the_mouse) {
    Interface ui({.scenario = scenario_with_entries(4), .size = {1280, 720}});
    ui.pause_at(1'500'000);
    const render::Target entry = render::EntryTarget{1, 2};
    ui.move_to(ui.on_stage(entry));
    ui.run_frames(2);
    EXPECT_EQ(ui.view_state().hovered, entry);
    ui.move_to(ui.rect_of("tab_events").value().center());
    ui.run_frames(2);
    EXPECT_FALSE(ui.view_state().hovered) << "the side panel lies on the stage's window, below the table";
    ui.click_at(ui.on_stage(entry));
    EXPECT_EQ(ui.view_state().selected, entry);
}

TEST(LogTableInWindow, shows_thirty_entries_of_nine_nodes) {
    file::Scenario scenario = scenario_with_entries(0);
    scenario.config.options.nodes = 9;
    for (int i = 0; i < 30; ++i)
        scenario.inputs.push_back({(600 + 80 * i) * 1000, sim::Request{1, std::nullopt, {raft::Op::Set, i}}});
    Interface ui({.scenario = scenario, .settings = {.timeline = false}, .size = {1280, 720}});
    ui.pause_at(4'000'000);
    ASSERT_TRUE(shows_table(ui));
    const render::Scene& stage = ui.memory().stage;
    EXPECT_EQ(stage.logs.first, 1U);
    EXPECT_EQ(stage.logs.last, 30U);
    picture_tests::expect_readable(stage, render::light_theme());
}

TEST(LogTableInWindow, nodes_keep_their_seats_through_writes_and_partitions) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1920, 1080}, ImVec2{393, 660}}) {
        for (const bool presenting : {false, true}) {
            Interface ui({.scenario = scenario_with_entries(4), .settings = {.presenting = presenting}, .size = size});
            ui.pause_at(500'000);
            const std::vector<render::Point> before = seats(ui);
            ui.pause_at(1'500'000);
            for (const sim::Input& input :
                 {sim::Input(sim::Isolate{2}), sim::Input(sim::Isolate{0}), sim::Input(sim::Heal{})}) {
                ui.apply(app::ApplyInputs{input});
                EXPECT_EQ(seats(ui), before) << size.x << (presenting ? ", presenting" : "");
            }
        }
    }
}

TEST(LogTableInWindow, caption_of_a_violation_moves_neither_nodes_nor_rows) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1920, 1080}}) {
        for (const bool timeline : {false, true}) {
            Interface ui({.scenario = app_tests::quiet_scenario(), .settings = {.timeline = timeline}, .size = size});
            ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "stale-read.json").string()});
            const auto has_caption = [&] {
                return std::ranges::any_of(ui.memory().stage.shapes, [](const render::Shape& shape) {
                    const auto* text = std::get_if<render::Text>(&shape);
                    return text != nullptr && text->text.ends_with("Stale read");
                });
            };
            ui.pause_at(690'000);
            const std::vector<render::Point> before = seats(ui);
            const render::Point entry = ui.on_stage(render::EntryTarget{2, 1});
            ASSERT_FALSE(has_caption());
            ui.pause_at(720'000);
            EXPECT_EQ(seats(ui), before) << size.x << (timeline ? " with timeline" : "");
            EXPECT_EQ(ui.on_stage(render::EntryTarget{2, 1}), entry);
            EXPECT_TRUE(has_caption());
        }
    }
}

TEST(LogTableInWindow, tabs_below_it_keep_their_places_when_they_are_clicked) {
    Interface ui({.scenario = scenario_with_entries(4), .settings = {.timeline = false}, .size = {1280, 720}});
    ui.pause_at(1'500'000);
    const float y = ui.rect_of("tab_events").value().y;
    for (const char* tab : {"tab_code", "tab_node", "tab_events"}) {
        ui.click(tab);
        ui.run_frames(2);
        EXPECT_EQ(ui.rect_of(tab).value().y, y) << tab;
    }
}

TEST(LogTableInWindow, button_in_the_corner_does_not_cover_the_caption_of_a_partition) {
    Interface ui({.scenario = app_tests::quiet_scenario(3), .settings = {.timeline = false}, .size = {393, 760}});
    ui.pause_at(500'000);
    int captions = 0;
    for (raft::NodeId node = 0; node < 3; ++node) {
        ui.apply(app::ApplyInputs{sim::Heal{}});
        ui.apply(app::ApplyInputs{sim::Isolate{node}});
        render::Rect button = ui.rect_of("break_it").value();
        button.y -= ui.memory().stage_corner.y;
        for (const render::Shape& shape : ui.memory().stage.shapes) {
            const auto* text = std::get_if<render::Text>(&shape);
            if (text == nullptr || text->text != "Partition") continue;
            ++captions;
            EXPECT_FALSE(render::overlap(render::text_box(*text), button)) << raft::name_of(node);
        }
    }
    EXPECT_GT(captions, 0);
}

TEST(LogTableInWindow, buttons_scroll_long_logs_on_a_phone) {
    Interface ui({.scenario = scenario_with_entries(36),
                  .settings = {.timeline = false},
                  .size = {393, 660},
                  .pointing_device = app::PointingDevice::Touch});
    ui.pause_at(4'000'000);
    ui.run_frames(2);
    EXPECT_TRUE(shows(ui, render::EntryTarget{0, 36}));
    ASSERT_FALSE(shows(ui, render::EntryTarget{0, 1}));
    for (int i = 0; i < 4 && !shows(ui, render::EntryTarget{0, 1}); ++i) {
        ui.click("earlier_entries");
        ui.run_frames(2);
    }
    EXPECT_TRUE(shows(ui, render::EntryTarget{0, 1}));
    for (int i = 0; i < 4 && ui.view_state().logs_from != 0; ++i) {
        ui.click("later_entries");
        ui.run_frames(2);
    }
    EXPECT_EQ(ui.view_state().logs_from, 0U) << "the table follows new entries again";
}

TEST(LogTableInWindow, choice_of_the_user_holds_for_the_rest_of_a_lesson) {
    Interface ui({.scenario = {}, .settings = {.ask_first = false}, .lesson = "old-term-commit"});
    EXPECT_TRUE(shows_table(ui));
    ui.key(ImGuiKey_V);
    EXPECT_FALSE(shows_table(ui));
    ui.apply(app::GoToStep{1});
    EXPECT_FALSE(shows_table(ui));
}

} // namespace
