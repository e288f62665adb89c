// Tests drag gestures on the stage, multiple selection, and single directions of links, by their effect on the world.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/play/commands/cluster_commands.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app::LinkState;
using app_tests::Interface;

// Holds keys down for its lifetime.
class HeldKeys {
  public:
    explicit HeldKeys(std::initializer_list<ImGuiKey> keys) : keys_(keys) {
        for (const ImGuiKey key : keys_)
            ImGui::GetIO().AddKeyEvent(key, true);
    }
    HeldKeys(const HeldKeys&) = delete;
    HeldKeys& operator=(const HeldKeys&) = delete;
    ~HeldKeys() {
        for (const ImGuiKey key : keys_)
            ImGui::GetIO().AddKeyEvent(key, false);
    }

  private:
    std::vector<ImGuiKey> keys_;
};

// A short line through the middle of a link, across it.
struct SlashLine {
    render::Point from;
    render::Point to;
};
SlashLine slash_across(Interface& ui, raft::NodeId a, raft::NodeId b) {
    const app::FrameMemory& memory = ui.memory();
    for (const render::HitArea& area : memory.stage.hits) {
        if (area.target != render::Target(render::LinkTarget{a, b})) continue;
        const render::Point along = (area.b - area.a) * 0.12F;
        const render::Point middle = (area.a + area.b) * 0.5F + memory.stage_corner;
        return {middle + render::Point{-along.y, along.x}, middle - render::Point{-along.y, along.x}};
    }
    ADD_FAILURE() << "no such link";
    return {};
}

render::Point on_link(Interface& ui, raft::NodeId a, raft::NodeId b, float fraction) {
    const app::FrameMemory& memory = ui.memory();
    for (const render::HitArea& area : memory.stage.hits) {
        if (area.target == render::Target(render::LinkTarget{a, b}))
            return area.a + (area.b - area.a) * fraction + memory.stage_corner;
    }
    return {};
}

int count_links(Interface& ui, LinkState state) {
    int count = 0;
    for (raft::NodeId a = 0; a < ui.world().node_count(); ++a) {
        for (auto b = static_cast<raft::NodeId>(a + 1); b < ui.world().node_count(); ++b)
            count += app::link_state(ui.world(), a, b) == state ? 1 : 0;
    }
    return count;
}

TEST(Slash, cuts_crossed_links_restores_them_with_shift_and_is_one_undo_step) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const SlashLine line = slash_across(ui, 0, 1);
    {
        const HeldKeys keys{ImGuiMod_Ctrl};
        ui.drag(line.from, line.to);
    }
    ui.run_frames();
    EXPECT_EQ(app::link_state(ui.world(), 0, 1), LinkState::Cut);
    EXPECT_EQ(count_links(ui, LinkState::Cut), 1);
    {
        const HeldKeys keys{ImGuiMod_Ctrl, ImGuiMod_Shift};
        ui.drag(line.from, line.to);
    }
    ui.run_frames();
    EXPECT_EQ(count_links(ui, LinkState::Intact), 10);
    ui.program().apply(app::Undo{});
    EXPECT_EQ(app::link_state(ui.world(), 0, 1), LinkState::Cut);
    ui.program().apply(app::Undo{});
    EXPECT_EQ(count_links(ui, LinkState::Intact), 10);
    EXPECT_FALSE(ui.session().undo_history().can_undo());
}

TEST(Slash, through_the_whole_stage_splits_the_cluster_with_one_undo) {
    Interface ui;
    ui.pause_at(600 * kMs);
    // Between A and the nodes beside it, B and E.
    const render::Point a = ui.on_stage(render::NodeTarget{0});
    const render::Point b = ui.on_stage(render::NodeTarget{1});
    const render::Point e = ui.on_stage(render::NodeTarget{4});
    const render::Point left = (a + e) * 0.5F + (e - b) * 0.3F;
    const render::Point right = (a + b) * 0.5F + (b - e) * 0.3F;
    {
        const HeldKeys keys{ImGuiMod_Ctrl};
        ui.drag(left, right);
    }
    ui.run_frames();
    EXPECT_TRUE(app::is_isolated(ui.world(), 0));
    EXPECT_EQ(count_links(ui, LinkState::Cut), 4);
    EXPECT_EQ(ui.data().events->rows.back().sentences.back().title, "The cluster is partitioned: A | B C D E");
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(count_links(ui, LinkState::Intact), 10);
}

TEST(Slash, escape_cancels_it_and_keeps_the_selection) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::Select{render::NodeTarget{2}});
    const SlashLine line = slash_across(ui, 0, 1);
    ui.move_to(line.from);
    {
        const HeldKeys keys{ImGuiMod_Ctrl};
        ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, true);
        ui.run_frames();
        ui.move_to(line.to);
        EXPECT_TRUE(ui.memory().is_dragging());
        EXPECT_EQ(count_links(ui, LinkState::Cut), 0) << "only shown until the button is released";
    }
    ui.run_frames();
    ui.key(ImGuiKey_Escape);
    EXPECT_FALSE(ui.memory().is_dragging());
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, false);
    ui.run_frames();
    EXPECT_EQ(count_links(ui, LinkState::Cut), 0);
    EXPECT_FALSE(ui.session().undo_history().can_undo());
    EXPECT_EQ(ui.view_state().selected_node(), 2);
}

TEST(Slash, shows_a_notice_if_it_crosses_no_link) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto world = ui.rect_of("world");
    ASSERT_TRUE(world);
    const HeldKeys keys{ImGuiMod_Ctrl};
    ui.drag({world->x + 4, world->y + 4}, {world->x + 60, world->y + 4});
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "gesture.cuts_none");
    EXPECT_FALSE(ui.session().undo_history().can_undo());
}

TEST(MultiSelection, shift_click_toggles_a_node_and_plain_click_selects_only_one) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.click_at(ui.on_stage(render::NodeTarget{0}));
    {
        const HeldKeys keys{ImGuiMod_Shift};
        ui.click_at(ui.on_stage(render::NodeTarget{2}));
        EXPECT_EQ(ui.view_state().selected_nodes(), (raft::NodeSet{0, 2}));
        EXPECT_EQ(ui.view_state().selected_node(), 2);
        ui.click_at(ui.on_stage(render::NodeTarget{2}));
        EXPECT_EQ(ui.view_state().selected_nodes(), raft::NodeSet{0});
        ui.click_at(ui.on_stage(render::NodeTarget{3}));
    }
    EXPECT_EQ(ui.view_state().multi_selection, (raft::NodeSet{0, 3}));
    ui.click_at(ui.on_stage(render::NodeTarget{1}));
    EXPECT_EQ(ui.view_state().selected_nodes(), raft::NodeSet{1});
}

TEST(MultiSelection, lasso_selects_the_enclosed_nodes) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const render::Point a = ui.on_stage(render::NodeTarget{0});
    const render::Point b = ui.on_stage(render::NodeTarget{1});
    // Draw three sides of a rectangle around both nodes; the lasso closes by itself.
    const render::Point along = b - a;
    const render::Point side_offset = render::Point{-along.y, along.x} * 0.3F;
    const HeldKeys keys{ImGuiMod_Shift};
    ui.move_to(a - along * 0.6F - side_offset);
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, true);
    ui.run_frames();
    for (const render::Point& corner :
         {b + along * 0.6F - side_offset, b + along * 0.6F + side_offset, a - along * 0.6F + side_offset})
        ui.move_to(corner);
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, false);
    ui.run_frames();
    EXPECT_EQ(ui.view_state().multi_selection, (raft::NodeSet{0, 1}));
}

TEST(MultiSelection, shortcuts_apply_to_all_selected_nodes_at_once) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_1, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_3, ImGuiMod_Ctrl);
    ASSERT_EQ(ui.view_state().selected_nodes(), (raft::NodeSet{0, 2}));
    ui.key(ImGuiKey_K);
    EXPECT_FALSE(ui.world().servers[0].up);
    EXPECT_FALSE(ui.world().servers[2].up);
    ui.key(ImGuiKey_K);
    EXPECT_TRUE(ui.world().servers[0].up && ui.world().servers[2].up);
    ui.key(ImGuiKey_Z);
    EXPECT_TRUE(ui.world().servers[0].paused && ui.world().servers[2].paused);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_FALSE(ui.world().servers[0].paused || ui.world().servers[2].paused);
    ui.key(ImGuiKey_I);
    EXPECT_TRUE(app::is_isolated(ui.world(), 0) && app::is_isolated(ui.world(), 2));
    ui.key(ImGuiKey_I);
    EXPECT_EQ(count_links(ui, LinkState::Intact), 10);
    ui.key(ImGuiKey_3, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.view_state().selected_nodes(), raft::NodeSet{0});
}

TEST(MultiSelection, can_be_partitioned_off_repeatedly_and_reunited) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_1, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_3, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_S);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).back().input, sim::Input(sim::Partition{{0, 1, 0, 1, 1}}));
    ui.type("2");
    ui.key(ImGuiKey_S);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).back().input, sim::Input(sim::Partition{{0, 1, 0, 2, 2}}));
    ui.key(ImGuiKey_S);
    EXPECT_EQ(count_links(ui, LinkState::Cut), 4) << "B talks to all, A and C do not talk to D and E";
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(count_links(ui, LinkState::Intact), 10);
}

TEST(MultiSelection, has_its_own_menu) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_1, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_3, ImGuiMod_Ctrl);
    ui.click_at(ui.on_stage(render::NodeTarget{2}), ImGuiMouseButton_Right);
    EXPECT_EQ(ui.view_state().multi_selection, (raft::NodeSet{0, 2}));
    EXPECT_FALSE(ui.enabled("restart_all"));
    EXPECT_FALSE(ui.enabled("reunite"));
    ui.click("separate");
    EXPECT_EQ(count_links(ui, LinkState::Cut), 6);
}

TEST(LinkClick, toggles_the_link_and_a_double_click_is_one_input) {
    for (const auto device : {app::PointingDevice::Mouse, app::PointingDevice::Touch}) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0, .pointing_device = device});
        const auto state_after = [&](float fraction, int clicks) {
            ui.click_at(on_link(ui, 0, 1, fraction), ImGuiMouseButton_Left, clicks);
            ui.run_frames(20);
            return app::link_state(ui.world(), 0, 1);
        };
        EXPECT_EQ(state_after(0.5F, 1), LinkState::Cut);
        EXPECT_FALSE(ui.exists("gesture.hint_cut"));
        EXPECT_EQ(state_after(0.2F, 1), LinkState::Intact);
        EXPECT_EQ(state_after(0.5F, 2), LinkState::Cut);
        EXPECT_EQ(state_after(0.2F, 2), LinkState::CutBackward);
        EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 4U);
    }
}

TEST(LinkClick, a_tap_only_closes_an_open_card_but_a_double_tap_cuts) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0, .pointing_device = app::PointingDevice::Touch});
    for (const int taps : {1, 2}) {
        ui.click_at(ui.on_stage(render::NodeTarget{3}));
        ui.run_frames(20);
        ASSERT_TRUE(ui.view_state().card_open);
        ui.click_at(on_link(ui, 0, 1, 0.8F), ImGuiMouseButton_Left, taps);
        ui.run_frames(20);
        EXPECT_FALSE(ui.view_state().card_open);
        EXPECT_EQ(app::link_state(ui.world(), 0, 1), taps == 1 ? LinkState::Intact : LinkState::CutBackward);
    }
}

TEST(LinkClick, is_not_stolen_by_a_passing_heartbeat) {
    Interface ui({.scenario = app_tests::quiet_scenario(2), .at = 600 * kMs});
    while (ui.world().network.in_flight().empty())
        ui.apply(app::StepToNextEvent{});
    const sim::InFlight heartbeat = *ui.world().network.in_flight().front();
    ui.pause_at((heartbeat.sent + heartbeat.due) / 2);
    ui.apply(app::SetSpeed{0.01});
    ui.apply(app::PlayOrPause{});
    ui.click_at(on_link(ui, 0, 1, 0.5F));
    EXPECT_EQ(count_links(ui, LinkState::Cut), 1);
    EXPECT_TRUE(ui.session().playing());
}

TEST(PartitionLine, may_begin_on_a_link_and_heals_with_its_button) {
    Interface ui({.scenario = app_tests::quiet_scenario(),
                  .size = {393, 660},
                  .at = 0,
                  .pointing_device = app::PointingDevice::Touch});
    const render::Rect world = ui.rect_of("world").value();
    ui.drag({world.x + 2, world.y + 2}, {world.x + 22, world.y + 22});
    EXPECT_EQ(count_links(ui, LinkState::Cut), 0) << "the line touches no link";
    ui.drag(on_link(ui, 0, 1, 0.5F), on_link(ui, 0, 4, 0.5F));
    ASSERT_EQ(app_tests::inputs_of(ui.session()).size(), 1U);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).back().input, sim::Input(sim::Partition{{0, 1, 1, 1, 1}}));
    ui.run_frames(40);
    EXPECT_FALSE(ui.exists("gesture.hint_partition"));
    const app::FrameMemory& memory = ui.memory();
    ui.click_at(memory.stage.heal_button.center() + memory.stage_corner, ImGuiMouseButton_Left, 2);
    EXPECT_EQ(count_links(ui, LinkState::Intact), 10);
}

TEST(LinkDirections, double_click_near_an_end_toggles_the_direction_away_from_it) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const render::Point near_a = on_link(ui, 0, 1, 0.18F);
    ui.click_at(near_a, ImGuiMouseButton_Left, 2);
    EXPECT_EQ(app::link_state(ui.world(), 0, 1), LinkState::CutForward);
    ui.run_frames(40);
    ui.click_at(on_link(ui, 0, 1, 0.82F), ImGuiMouseButton_Left, 2);
    EXPECT_EQ(app::link_state(ui.world(), 0, 1), LinkState::Cut);
    ui.run_frames(40);
    ui.click_at(near_a, ImGuiMouseButton_Left, 2);
    EXPECT_EQ(app::link_state(ui.world(), 0, 1), LinkState::CutBackward);
}

} // namespace
