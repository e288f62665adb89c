// Keyboard navigation (F6): everything can be focused and activated with the keyboard.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

TEST(KeyboardFocus, reaches_and_presses_controls) {
    Interface ui;
    ui.key(ImGuiKey_F6);
    ASSERT_TRUE(ui.view_state().keyboard_focus);
    const bool was_playing = ui.session().playing();
    ui.key(ImGuiKey_Tab);
    ui.key(ImGuiKey_Tab);
    EXPECT_EQ(ui.view_state().tab, app::Tab::Events); // Tab now moves between controls
    EXPECT_EQ(ui.session().playing(), was_playing);
    EXPECT_NE(ImGui::GetFocusID(), 0U);
    ui.key(ImGuiKey_Escape);
    ui.key(ImGuiKey_Escape);
    EXPECT_FALSE(ui.view_state().keyboard_focus);
    ui.key(ImGuiKey_Tab);
    EXPECT_EQ(ui.view_state().tab, app::Tab::Why);
}

TEST(KeyboardFocus, shows_a_bar_while_it_is_on) {
    Interface ui;
    const float stage = ui.memory().stage_corner.y;
    ui.key(ImGuiKey_F6);
    EXPECT_GT(ui.memory().stage_corner.y, stage) << "the bar is above the stage";
    ui.key(ImGuiKey_Escape);
    EXPECT_EQ(ui.memory().stage_corner.y, stage);
}

// Returns the id of every item that Tab stops at, until it returns to the first.
std::vector<ImGuiID> tab_stops(Interface& ui) {
    std::vector<ImGuiID> stops;
    for (int i = 0; i < 300; ++i) {
        ui.key(ImGuiKey_Tab);
        const ImGuiID id = ImGui::GetFocusID();
        if (!stops.empty() && id == stops.front()) break;
        stops.push_back(id);
    }
    return stops;
}

ImGuiID focused() {
    return ImGui::GetCurrentContext()->NavId;
}

TEST(KeyboardFocus, f6_cycles_through_the_regions) {
    Interface ui;
    ui.pause_at(900 * kMs);
    std::vector<std::optional<app::Region>> regions;
    std::vector<ImGuiID> focused_ids;
    for (int i = 0; i < 5; ++i) {
        ui.key(ImGuiKey_F6);
        regions.push_back(ui.memory().focused_region);
        focused_ids.push_back(focused());
    }
    using enum app::Region;
    EXPECT_EQ(regions, (std::vector<std::optional<app::Region>>{Stage, SidePanel, Timeline, TimeBar, TopBar}))
        << "without a lesson";
    std::ranges::sort(focused_ids);
    EXPECT_EQ(std::ranges::adjacent_find(focused_ids), focused_ids.end()) << "each region focuses a different control";
    ui.key(ImGuiKey_F6);
    EXPECT_EQ(ui.memory().focused_region, Stage);
    EXPECT_EQ(ui.view_state().hovered, render::Target(render::NodeTarget{0})) << "back at the first node";
}

bool shows_message(Interface& ui) {
    return std::ranges::any_of(ui.memory().stage.hits, [](const render::HitArea& area) {
        return std::holds_alternative<render::MessageTarget>(area.target);
    });
}

TEST(KeyboardFocus, reaches_everything_on_the_stage) {
    Interface ui;
    ui.program().apply(app::ApplyInputs{sim::Request{1, std::nullopt, {raft::Op::Set, 5}}});
    ui.pause_at(900 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Request{1, std::nullopt, {raft::Op::Set, 5}}});
    while (ui.world().servers[0].node.log.last_index() < 1 || !shows_message(ui))
        ui.key(ImGuiKey_RightArrow);
    std::vector<render::Target> all_targets;
    for (const render::HitArea& area : ui.memory().stage.hits) {
        if (std::ranges::find(all_targets, area.target) == all_targets.end()) all_targets.push_back(area.target);
    }
    std::vector<render::Target> reached;
    const auto record_focus = [&] {
        const auto& hovered = ui.view_state().hovered;
        if (hovered && std::ranges::find(reached, *hovered) == reached.end()) reached.push_back(*hovered);
    };
    ui.key(ImGuiKey_F6);
    for (int i = 0; i < 120; ++i) {
        record_focus();
        ui.key(ImGuiKey_Tab);
    }
    std::array<int, 6> kinds{};
    for (const render::Target& target : all_targets) {
        ++kinds[target.index()];
        const auto* entry = std::get_if<render::EntryTarget>(&target);
        const bool newest = entry == nullptr || entry->index == ui.world().servers[entry->node].node.log.last_index();
        if (!newest) continue; // reached with the arrow keys
        EXPECT_NE(std::ranges::find(reached, target), reached.end()) << "kind " << target.index();
    }
    for (std::size_t kind = 0; kind < 5; ++kind)
        EXPECT_GT(kinds[kind], 0) << kind;
}

TEST(KeyboardFocus, arrow_keys_reach_the_older_entries_of_a_log) {
    Interface ui;
    ui.pause_at(600 * kMs);
    for (const std::int64_t value : {1, 2, 3})
        ui.program().apply(
            app::ApplyInputs{sim::Request{static_cast<raft::ClientId>(value), std::nullopt, {raft::Op::Set, value}}});
    ui.pause_at(900 * kMs);
    ASSERT_EQ(ui.world().servers[0].node.log.last_index(), 3U);
    ui.key(ImGuiKey_F6);
    const auto is_focused = [&](raft::Index index) {
        return ui.view_state().hovered == render::Target(render::EntryTarget{0, index});
    };
    for (int i = 0; i < 100 && !is_focused(3); ++i)
        ui.key(ImGuiKey_Tab);
    ASSERT_TRUE(is_focused(3)) << "Tab stops at the newest";
    ui.key(ImGuiKey_LeftArrow);
    EXPECT_TRUE(is_focused(2));
    ui.key(ImGuiKey_LeftArrow);
    EXPECT_TRUE(is_focused(1));
}

TEST(KeyboardFocus, opens_the_menu_of_the_focused_item) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_F6);
    ASSERT_EQ(ui.view_state().hovered, render::Target(render::NodeTarget{0}));
    ui.key(ImGuiKey_Enter);
    EXPECT_TRUE(ui.exists("menu.kill"));
    ui.key(ImGuiKey_Enter);
    EXPECT_FALSE(ui.world().servers[0].up) << "the first menu item kills the node";
    ui.key(ImGuiKey_K);
    EXPECT_TRUE(ui.world().servers[0].up) << "a shortcut applies to the focused node";
}

TEST(KeyboardFocus, moving_to_another_region_closes_an_open_menu) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_F6);
    ui.key(ImGuiKey_Enter);
    ASSERT_TRUE(ui.exists("menu.kill"));
    ui.key(ImGuiKey_F6);
    EXPECT_FALSE(ui.exists("menu.kill"));
    EXPECT_EQ(ui.memory().focused_region, app::Region::SidePanel);
    while (ui.memory().focused_region != app::Region::TopBar)
        ui.key(ImGuiKey_F6);
    ui.key(ImGuiKey_Enter);
    ui.key(ImGuiKey_Enter);
    EXPECT_TRUE(ui.world().servers[0].up);
}

TEST(KeyboardFocus, tab_stops_only_once_in_the_event_list) {
    Interface ui;
    ui.pause_at(3000 * kMs);
    ui.choose({"time_menu", "every_message"});
    ui.move_to({-1000, -1000});
    ui.key(ImGuiKey_F6);
    const auto stops = tab_stops(ui);
    EXPECT_GT(stops.size(), 20U);
    EXPECT_LT(stops.size(), 70U) << "the 200 listed events are not all tab stops";
    while (ui.memory().focused_region != app::Region::SidePanel)
        ui.key(ImGuiKey_F6);
    // Up from the tabs wraps to the newest row at the bottom, and continues to older rows.
    for (int i = 0; i < 4; ++i)
        ui.key(ImGuiKey_UpArrow);
    const sim::Time before = ui.session().now();
    ui.key(ImGuiKey_Enter);
    EXPECT_LT(ui.session().now(), before) << "the arrow keys reach the older ones";
}

TEST(KeyboardFocus, goes_to_the_events_of_the_timeline) {
    Interface ui;
    ui.pause_at(900 * kMs);
    while (ui.memory().focused_region != app::Region::Timeline)
        ui.key(ImGuiKey_F6);
    ui.key(ImGuiKey_Enter);
    const sim::Time first = ui.session().now();
    EXPECT_LT(first, 900 * kMs);
}

} // namespace
