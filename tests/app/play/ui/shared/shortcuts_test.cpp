// Each documented shortcut has its effect.
#include "app/play/ui/shared/shortcuts.h"

#include <gtest/gtest.h>
#include <imgui_internal.h>

#include "app/play/commands/cluster_commands.h"
#include "app/play/commands/command_table.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;
using app_tests::notice_of;

TEST(Keys, space_arrows_home_and_end_control_playback) {
    Interface ui;
    ui.key(ImGuiKey_Space);
    EXPECT_FALSE(ui.session().playing());
    ui.pause_at(400 * kMs);
    ui.key(ImGuiKey_RightArrow);
    const sim::Time next = ui.session().now();
    EXPECT_GT(next, 400 * kMs);
    ui.key(ImGuiKey_LeftArrow);
    EXPECT_LT(ui.session().now(), next);
    ui.key(ImGuiKey_Home);
    EXPECT_EQ(ui.session().now(), 0);
    ui.key(ImGuiKey_End);
    EXPECT_EQ(ui.session().now(), next);
}

TEST(Keys, brackets_change_the_speed_step_by_step) {
    Interface ui;
    ASSERT_DOUBLE_EQ(ui.session().speed(), 0.05);
    ui.type("]");
    EXPECT_DOUBLE_EQ(ui.session().speed(), 0.1);
    ui.type("[[");
    EXPECT_DOUBLE_EQ(ui.session().speed(), 0.02);
    ui.type("[[[[[[");
    EXPECT_DOUBLE_EQ(ui.session().speed(), 0.001);
    EXPECT_EQ(notice_of(ui), "keys.why_slowest");
}

TEST(Keys, digits_select_and_letter_keys_apply_to_the_selected_node) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("9"); // there is no ninth node
    EXPECT_FALSE(ui.view_state().selected_node());
    EXPECT_EQ(notice_of(ui), "keys.why_no_node_yet");
    for (const ImGuiKey key : {ImGuiKey_K, ImGuiKey_Z, ImGuiKey_T, ImGuiKey_O, ImGuiKey_I}) {
        ui.program().apply(app::DismissNotice{});
        ui.key(key);
        EXPECT_TRUE(app_tests::inputs_of(ui.session()).empty());
        EXPECT_EQ(notice_of(ui), "keys.why_select");
    }

    ui.type("2");
    EXPECT_EQ(ui.view_state().selected_node(), 1);
    ui.key(ImGuiKey_K);
    EXPECT_FALSE(ui.world().servers[1].up);
    ui.key(ImGuiKey_K);
    EXPECT_TRUE(ui.world().servers[1].up);
    ui.key(ImGuiKey_Z);
    EXPECT_TRUE(ui.world().servers[1].paused);
    ui.key(ImGuiKey_Z);
    EXPECT_FALSE(ui.world().servers[1].paused);
    ui.key(ImGuiKey_I);
    EXPECT_TRUE(app::is_isolated(ui.world(), 1));
    ui.key(ImGuiKey_I);
    EXPECT_FALSE(app::is_isolated(ui.world(), 1));
    ui.key(ImGuiKey_I);
    ui.key(ImGuiKey_H);
    EXPECT_FALSE(ui.world().network.link(1, 0).cut);
    const auto inputs = app_tests::inputs_of(ui.session()).size();
    ui.key(ImGuiKey_H); // nothing is cut any more
    EXPECT_EQ(notice_of(ui), "keys.why_heal");
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), inputs);
}

TEST(Keys, key_without_effect_explains_why) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(notice_of(ui), "keys.why_undo");
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);
    EXPECT_EQ(notice_of(ui), "keys.why_redo");
    ui.key(ImGuiKey_Backspace);
    EXPECT_EQ(notice_of(ui), "keys.why_lesson");
    ui.type("2");
    ui.key(ImGuiKey_Z);
    ui.key(ImGuiKey_T);
    EXPECT_EQ(notice_of(ui), "keys.why_paused");
    EXPECT_EQ(ui.overlays().notice->values.front().second, "B");
    ui.key(ImGuiKey_K);
    ui.key(ImGuiKey_T);
    EXPECT_EQ(notice_of(ui), "keys.why_stopped");
    ui.key(ImGuiKey_Z);
    EXPECT_EQ(notice_of(ui), "keys.why_stopped");
    ui.key(ImGuiKey_Home);
    ui.key(ImGuiKey_LeftArrow);
    EXPECT_EQ(notice_of(ui), "keys.why_start");
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 2U);
}

TEST(Keys, every_reason_has_a_text) {
    Interface ui;
    for (const std::string_view reason : {"select",
                                          "select_one",
                                          "stopped",
                                          "paused",
                                          "alone",
                                          "heal",
                                          "undo",
                                          "redo",
                                          "quiet",
                                          "start",
                                          "lesson",
                                          "first_step",
                                          "slowest",
                                          "fastest",
                                          "no_node",
                                          "no_node_yet",
                                          "choice",
                                          "no_snapshot",
                                          "leads_already",
                                          "hands_over_already",
                                          "nobody_hands_over",
                                          "no_member",
                                          "one_successor"})
        EXPECT_TRUE(ui.program().catalog().contains("keys.why_" + std::string(reason))) << reason;
}

TEST(Keys, t_fires_the_timer) {
    Interface ui;
    ui.pause_at(10 * kMs);
    ui.type("3");
    ui.key(ImGuiKey_T);
    EXPECT_EQ(ui.world().servers[2].node.role, raft::Role::Candidate);
}

TEST(Keys, o_takes_a_snapshot_if_there_are_new_entries) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs.push_back({600 * kMs, sim::Request{1, raft::NodeId{0}, {raft::Op::Set, 1}}});
    Interface ui({.scenario = scenario});
    ui.pause_at(600 * kMs);
    ui.type("2");
    ui.key(ImGuiKey_O);
    EXPECT_EQ(notice_of(ui), "keys.why_no_snapshot");
    ui.pause_at(900 * kMs);
    ui.key(ImGuiKey_O);
    EXPECT_EQ(ui.world().servers[1].node.snapshot.last_index(), 1U);
}

TEST(Keys, a_transfers_leadership_to_the_selected_node) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const raft::NodeId leader = *sim::current_leader(ui.world());
    const auto select = [&](raft::NodeId node) { ui.type(std::string(1, static_cast<char>('1' + node))); };
    select(leader);
    ui.key(ImGuiKey_A);
    EXPECT_EQ(notice_of(ui), "keys.why_leads_already");
    const raft::NodeId other = leader == 0 ? 1 : 0;
    select(other);
    ui.key(ImGuiKey_A);
    EXPECT_EQ(ui.world().servers[leader].node.transfer.transferee, other);
    ui.key(ImGuiKey_A);
    EXPECT_EQ(notice_of(ui), "keys.why_hands_over_already");
    ui.pause_at(800 * kMs);
    EXPECT_EQ(sim::current_leader(ui.world()), other);
    select(leader);
    ui.key(ImGuiKey_K);
    ui.key(ImGuiKey_A);
    EXPECT_EQ(notice_of(ui), "keys.why_stopped");
}

TEST(Keys, c_types_a_number_and_enter_sends_it) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_C);
    ui.run_frames(3);
    ASSERT_TRUE(ImGui::GetIO().WantTextInput);
    ui.type("12");
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl); // Ctrl shortcuts still work while typing
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
    ui.key(ImGuiKey_Escape);
    ui.key(ImGuiKey_C);
    ui.run_frames(3);
    ui.type("12");
    ui.type("[d"); // these characters now go into the field, which reports an invalid number
    EXPECT_DOUBLE_EQ(ui.session().speed(), 0.05);
    EXPECT_FALSE(ui.program().settings().dark);
    ui.key(ImGuiKey_Backspace);
    ui.key(ImGuiKey_Backspace);
    ui.key(ImGuiKey_Enter);
    ASSERT_EQ(ui.world().clients.size(), 1U);
    EXPECT_EQ(ui.world().clients[0].command, (raft::Command{raft::Op::Set, 12}));
}

TEST(Keys, tab_theme_language_and_text_size_keys_take_effect) {
    Interface ui;
    ui.key(ImGuiKey_Tab);
    EXPECT_EQ(ui.view_state().tab, app::Tab::Why);
    for (std::optional tab = app::Tab::Why; tab; tab = app::TabSet::all().after(*tab))
        ui.key(ImGuiKey_Tab);
    EXPECT_EQ(ui.view_state().tab, app::Tab::Events);
    ui.key(ImGuiKey_D);
    EXPECT_TRUE(ui.program().settings().dark);
    ui.key(ImGuiKey_L);
    EXPECT_EQ(ui.program().settings().language, "zh");
    ui.key(ImGuiKey_Equal, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.program().settings().text_percent, 110);
    ui.key(ImGuiKey_Minus, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Minus, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.program().settings().text_percent, 90);
    ui.key(ImGuiKey_0, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.program().settings().text_percent, 100);
}

TEST(Keys, dialogs_open_and_escape_closes_them) {
    Interface ui;
    for (const auto& [key, dialog] :
         {std::pair(ImGuiKey_S, app::Dialog::Save), std::pair(ImGuiKey_O, app::Dialog::Open),
          std::pair(ImGuiKey_E, app::Dialog::Export)}) {
        ui.key(key, ImGuiMod_Ctrl);
        EXPECT_EQ(ui.overlays().dialog, dialog);
        ui.key(ImGuiKey_Escape);
        EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    }
    ui.key(ImGuiKey_F1);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Help);
    ui.type("?");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

TEST(Keys, ctrl_shortcuts_still_work_after_using_help_language_and_theme_keys) {
    Interface ui;
    ui.key(ImGuiKey_F1);
    ui.key(ImGuiKey_Escape);
    ui.key(ImGuiKey_L);
    ui.key(ImGuiKey_D);
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
}

TEST(Keys, ctrl_counts_if_it_was_held_when_the_key_went_down) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("2");
    ui.key(ImGuiKey_K);
    ASSERT_FALSE(ui.world().servers[1].up);

    // A fast Ctrl Z as slow frames see it: Ctrl first, then everything else at once.
    ImGuiIO& io = ImGui::GetIO();
    io.AddKeyEvent(ImGuiMod_Ctrl, true);
    ui.run_frames(1);
    io.AddKeyEvent(ImGuiKey_Z, true);
    io.AddKeyEvent(ImGuiMod_Ctrl, false);
    io.AddKeyEvent(ImGuiKey_Z, false);
    ui.run_frames(3);
    EXPECT_TRUE(ui.world().servers[1].up) << "undone";
    EXPECT_FALSE(ui.world().servers[1].paused) << "Z without Ctrl would have paused the node";

    io.AddKeyEvent(ImGuiKey_Z, true);
    io.AddKeyEvent(ImGuiMod_Ctrl, true);
    io.AddKeyEvent(ImGuiKey_Z, false);
    io.AddKeyEvent(ImGuiMod_Ctrl, false);
    ui.run_frames(3);
    EXPECT_TRUE(ui.world().servers[1].paused) << "Ctrl came too late";
}

TEST(Keys, full_screen_and_quit_go_to_the_window) {
    Interface ui;
    ui.key(ImGuiKey_F11);
    ui.key(ImGuiKey_Q, ImGuiMod_Ctrl);
    const auto actions = ui.program().take_window_actions();
    ASSERT_EQ(actions.size(), 2U);
    EXPECT_TRUE(std::holds_alternative<app::ToggleFullScreen>(actions[0]));
    EXPECT_TRUE(std::holds_alternative<app::Quit>(actions[1]));
}

TEST(Keys, escape_closes_a_menu_before_clearing_the_selection) {
    Interface ui;
    ui.type("1");
    ui.choose({"title_menu", "faults"});
    ASSERT_TRUE(ui.exists("kill_leader"));
    ui.key(ImGuiKey_Escape);
    EXPECT_FALSE(ui.exists("kill_leader"));
    EXPECT_EQ(ui.view_state().selected_node(), 0);
    ui.key(ImGuiKey_Escape);
    EXPECT_FALSE(ui.view_state().selected_node());
}

TEST(Keys, time_is_frozen_while_a_file_dialog_is_open) {
    Interface ui;
    for (const ImGuiKey key : {ImGuiKey_S, ImGuiKey_E, ImGuiKey_O}) {
        ASSERT_TRUE(ui.session().playing());
        ui.key(key, ImGuiMod_Ctrl);
        const sim::Time at = ui.session().now();
        ui.run_frames(30);
        EXPECT_EQ(ui.session().now(), at);
        EXPECT_GT(ui.program().seconds_until_change(), 0) << "nothing moves";
        ui.key(ImGuiKey_Escape);
        ui.run_frames(20);
        EXPECT_GT(ui.session().now(), at) << "playback resumes";
    }
}

TEST(Keys, path_that_cannot_be_opened_can_be_corrected) {
    Interface ui;
    ui.pause_at(300 * kMs);
    const std::string path = (ui.folder() / "there.json").string();
    ui.program().apply(app::SaveScenario{path});
    ui.queue(ImGuiKey_O, ImGuiMod_Ctrl);
    ui.queue(ImGuiKey_A, ImGuiMod_Ctrl);
    ui.queue(path + "x");
    ui.queue(ImGuiKey_Enter);
    ui.run_frames(3);
    ASSERT_EQ(ui.overlays().dialog, app::Dialog::Open);
    EXPECT_EQ(notice_of(ui), "error.open");
    ui.queue(ImGuiKey_End);
    ui.queue(ImGuiKey_Backspace);
    ui.queue(ImGuiKey_Enter);
    ui.run_frames(3);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.program().window_title().find("Quiet"), 0U);
}

TEST(Keys, shortcuts_do_not_affect_the_cluster_while_help_is_open) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("1");
    ui.key(ImGuiKey_F1);
    const app::Tab tab = ui.view_state().tab;
    for (const ImGuiKey key : {ImGuiKey_K, ImGuiKey_T, ImGuiKey_I, ImGuiKey_M, ImGuiKey_Tab, ImGuiKey_RightArrow})
        ui.key(key);
    EXPECT_TRUE(app_tests::inputs_of(ui.session()).empty());
    EXPECT_EQ(ui.session().now(), 600 * kMs);
    EXPECT_EQ(ui.view_state().tab, tab);
}

} // namespace
