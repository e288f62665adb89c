// Manual mode: timers are frozen, the possible next events are listed, and keys, rows and the stage trigger them.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "app/play/commands/step_commands.h"
#include "app/play/text/event_text.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;
using app_tests::last_input;

app::ManualMode manual_mode_in(Interface& ui) {
    const auto manual = app::manual_mode_of(ui.session(), ui.world(), ui.view_state());
    EXPECT_TRUE(manual);
    return manual.value_or(app::ManualMode{});
}

// Returns the input that the keys act on: the selected one, or else the first.
sim::Input selected(Interface& ui) {
    const app::ManualMode manual = manual_mode_in(ui);
    return manual.selected_choice() == nullptr ? sim::Input(sim::Heal{}) : manual.selected_choice()->input;
}

// Advances to a time with a leader and several messages in flight.
void wait_for_messages(Interface& ui) {
    sim::Time at = 600 * kMs;
    do {
        ui.pause_at(at += kMs);
    } while (ui.world().network.in_flight_count() < 3);
}

TEST(ManualMode, is_toggled_by_the_m_key) {
    Interface ui;
    wait_for_messages(ui);
    ui.key(ImGuiKey_Space);
    ASSERT_TRUE(ui.session().playing());
    ui.key(ImGuiKey_M);
    const sim::Time at = ui.session().now();
    ui.run_frames(30);
    EXPECT_EQ(ui.session().now(), at);
    EXPECT_TRUE(ui.exists("next_0"));
    const sim::World frozen = ui.world();
    const auto leader = sim::current_leader(frozen);
    ui.key(ImGuiKey_M);
    EXPECT_FALSE(ui.exists("next_0"));
    ui.run_frames(30);
    EXPECT_GT(ui.session().now(), at);
    ui.pause_at(at + 900 * kMs);
    EXPECT_EQ(sim::current_leader(ui.world()), leader);
    EXPECT_EQ(ui.world().servers[0].node.current_term, frozen.servers[0].node.current_term)
        << "no election timer fired";
}

// ImGui remembers the last clicked item; that must not pin the selection to it.
TEST(ManualMode, arrow_keys_continue_from_a_clicked_row) {
    Interface ui;
    wait_for_messages(ui);
    ui.key(ImGuiKey_M);
    ASSERT_GE(manual_mode_in(ui).choices.size(), 3U);
    ui.click("next_0");
    ASSERT_GE(manual_mode_in(ui).choices.size(), 3U);
    const std::size_t before = manual_mode_in(ui).selected;
    for (std::size_t i = 1; i <= 2; ++i) {
        ui.key(ImGuiKey_DownArrow);
        ui.run_frames();
        EXPECT_EQ(manual_mode_in(ui).selected, (before + i) % manual_mode_in(ui).choices.size());
    }
}

TEST(ManualMode, space_triggers_the_selected_event_and_undo_reverts_exactly_that) {
    Interface ui;
    wait_for_messages(ui);
    ui.key(ImGuiKey_M);
    std::vector<sim::World> before;
    for (int i = 0; i < 6; ++i) {
        before.push_back(ui.world());
        const sim::Input next = selected(ui);
        ui.key(ImGuiKey_Space);
        ASSERT_EQ(last_input(ui), next);
        EXPECT_GT(ui.session().now(), before.back().now) << "each event advances the clock";
    }
    for (; !before.empty(); before.pop_back()) {
        ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
        EXPECT_EQ(ui.session().now(), before.back().now);
        EXPECT_EQ(ui.world(), before.back());
    }
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 3U);
    EXPECT_EQ(ui.session().now(), app_tests::inputs_of(ui.session()).back().at) << "the redone input has taken effect";
    EXPECT_EQ(ui.session().run().branch_count(), 2U) << "undoing leaves no branches behind";
}

TEST(ManualMode, each_action_is_one_undo_step_after_reopening_the_run) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_M);
    for (const raft::NodeId node : {1, 2, 3})
        ui.program().apply(app::ApplyInputs{sim::FireTimer{node}});
    ui.run_frames(60);
    for (const app::ListedEvent& row : ui.data().events->rows)
        EXPECT_TRUE(
            std::ranges::all_of(row.sentences, [](const app::Sentence& sentence) { return sentence.parts.empty(); }));
    app::Session reopened(ui.session().scenario());
    reopened.make_undoable();
    reopened.set_playing(false);
    reopened.apply(app::GoToEnd{});
    EXPECT_EQ(reopened.world(), ui.world());
    for (std::size_t remaining = 4; remaining-- > 0;) {
        reopened.apply(app::Undo{});
        EXPECT_EQ(app_tests::inputs_of(reopened).size(), remaining);
    }
}

TEST(ManualMode, selection_moves_with_arrow_keys_and_advances_after_a_drop) {
    Interface ui;
    wait_for_messages(ui);
    ui.key(ImGuiKey_M);
    const std::vector<sim::Choice> next = manual_mode_in(ui).choices;
    ASSERT_GE(next.size(), 4U);
    EXPECT_EQ(selected(ui), next[0].input);
    ui.key(ImGuiKey_DownArrow);
    EXPECT_EQ(selected(ui), next[1].input);
    ui.key(ImGuiKey_Delete);
    const auto* dropped = std::get_if<sim::Deliver>(&next[1].input);
    ASSERT_NE(dropped, nullptr);
    EXPECT_EQ(last_input(ui), sim::Input(sim::Drop{dropped->message}));
    EXPECT_EQ(selected(ui), next[2].input);
    ui.key(ImGuiKey_UpArrow);
    EXPECT_EQ(selected(ui), next[0].input);
    ui.key(ImGuiKey_UpArrow);
    EXPECT_EQ(selected(ui), manual_mode_in(ui).choices.back().input) << "from the first to the last";
    const std::size_t inputs = app_tests::inputs_of(ui.session()).size();
    ui.key(ImGuiKey_Delete);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), inputs) << "a timer cannot be dropped";
    EXPECT_TRUE(ui.overlays().notice);
    ui.key(ImGuiKey_RightArrow);
    EXPECT_EQ(last_input(ui), next[0].input) << "the oldest event, whatever is selected";
}

TEST(ManualMode, click_in_the_list_or_on_the_stage_triggers_the_event) {
    Interface ui;
    wait_for_messages(ui);
    ui.choose({"time_menu", "by_hand"});
    const std::vector<sim::Choice> next = manual_mode_in(ui).choices;
    ui.click("next_1");
    EXPECT_EQ(last_input(ui), next[1].input);
    const app::ManualMode manual = manual_mode_in(ui);
    const auto* message = std::get_if<sim::Deliver>(&manual.choices[0].input);
    ASSERT_NE(message, nullptr);
    const sim::Input delivery = *message;
    ui.click_at(ui.on_stage(render::MessageTarget{std::get<sim::MessageId>(message->message)}));
    EXPECT_EQ(last_input(ui), delivery);
}

TEST(ManualMode, right_arrow_replays_known_events_and_a_new_action_starts_a_branch) {
    Interface ui;
    wait_for_messages(ui);
    ui.key(ImGuiKey_M);
    const sim::Time begin = ui.session().now();
    for (int i = 0; i < 4; ++i)
        ui.key(ImGuiKey_Space);
    const auto inputs = app_tests::inputs_of(ui.session());
    ui.pause_at(begin);
    ui.key(ImGuiKey_RightArrow);
    EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
    EXPECT_EQ(ui.session().now(), begin + 10 * kMs);
    ui.key(ImGuiKey_DownArrow);
    ui.key(ImGuiKey_Space);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 3U)
        << "the switch to manual mode, the first action, and this one";
    EXPECT_EQ(ui.session().run().branch_count(), 2U);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
}

TEST(ManualMode, each_choice_has_a_distinct_text_in_every_language) {
    Interface ui;
    wait_for_messages(ui);
    ui.program().apply(app::ApplyInputs{sim::Request{1, std::nullopt, {raft::Op::Set, 5}}});
    ui.key(ImGuiKey_M);
    for (const app::Language& language : app_tests::languages().all()) {
        std::set<std::string> texts;
        for (const sim::Choice& choice : manual_mode_in(ui).choices)
            texts.insert(app::next_event_text(choice, ui.world(), language.catalog));
        EXPECT_EQ(texts.size(), manual_mode_in(ui).choices.size());
        EXPECT_FALSE(texts.contains(""));
    }
}

TEST(ManualMode, a_stopped_cluster_says_that_nothing_can_happen) {
    Interface ui({.scenario = app_tests::quiet_scenario(1)});
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_M);
    ui.program().apply(app::ApplyInputs{sim::Kill{0}});
    ui.run_frames();
    const sim::Time at = ui.session().now();
    ui.key(ImGuiKey_Space);
    EXPECT_EQ(ui.session().now(), at);
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "keys.why_nothing_next");
}

} // namespace
