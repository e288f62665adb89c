// A click on a node or an entry opens a card with the most common actions. An entry's card asks why it is not
// committed.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <limits>

#include "app/framework/ui/style.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

// The leader has an entry that cannot be committed: a majority is stopped.
raft::NodeId make_uncommitted_entry(Interface& ui) {
    ui.pause_at(600 * kMs);
    const raft::NodeId leader = sim::current_leader(ui.world()).value();
    for (int i = 1; i <= 3; ++i)
        ui.session().apply(app::ApplyInputs{sim::Kill{static_cast<raft::NodeId>((leader + i) % 5)}});
    ui.session().apply(app::ApplyInputs{sim::Request{1, leader, {raft::Op::Set, 7}}});
    ui.pause_at(700 * kMs);
    return leader;
}

TEST(EntryCard, asks_why_the_entry_is_not_committed) {
    Interface ui;
    const raft::NodeId leader = make_uncommitted_entry(ui);
    const render::Target entry = render::EntryTarget{leader, 1};
    ui.click_at(ui.on_stage(entry));
    EXPECT_EQ(ui.view_state().selected, entry);
    ASSERT_TRUE(ui.exists("card.why_1"));
    ui.click("card.why_1");
    EXPECT_EQ(ui.view_state().tab, app::Tab::Why);
    ASSERT_TRUE(ui.view_state().question);
    EXPECT_TRUE(std::holds_alternative<why::Committed>(*ui.view_state().question));
    EXPECT_FALSE(ui.exists("card.why_1"));
}

// Returns the distance from the card to the nearest node; negative if the card covers it.
float card_clearance(Interface& ui) {
    const ImGuiWindow* card = app_tests::window_of("###card of");
    if (card == nullptr) return -1;
    float min_distance = std::numeric_limits<float>::infinity();
    for (raft::NodeId node = 0; node < ui.world().node_count(); ++node) {
        const render::Point center = ui.on_stage(render::NodeTarget{node});
        const float x = std::clamp(center.x, card->Pos.x, card->Pos.x + card->Size.x);
        const float y = std::clamp(center.y, card->Pos.y, card->Pos.y + card->Size.y);
        min_distance = std::min(min_distance, std::hypot(center.x - x, center.y - y));
    }
    return min_distance - 2 * ImGui::GetStyle().FontSizeBase / 1.21F; // the smallest radius
}

TEST(Card, covers_no_node) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .size = size});
        const raft::NodeId leader = make_uncommitted_entry(ui);
        for (raft::NodeId node = 0; node < ui.world().node_count(); ++node) {
            ui.click_at(ui.on_stage(render::NodeTarget{node}));
            EXPECT_GT(card_clearance(ui), 0) << "node " << int{node} << ", " << size.x;
            ui.move_to({5, 5});
        }
        ui.click_at(ui.on_stage(render::EntryTarget{leader, 1}));
        EXPECT_GT(card_clearance(ui), 0) << "entry, " << size.x;
    }
}

} // namespace
