// Tests of what is kept and what is reset when a run is opened, left or saved.
#include <gtest/gtest.h>

#include "app/system/file_system.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

TEST(OpenedRun, clears_the_selection_of_the_previous_run) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.type("1");
    ui.press("Ctrl 2");
    ASSERT_EQ(ui.view_state().selected_nodes().size(), 2);
    ui.apply(app::RequestForm{.to = 3});
    ui.apply(app::CreateCluster{});
    EXPECT_EQ(ui.view_state().selected_nodes().size(), 0);
    EXPECT_FALSE(ui.view_state().request_form.to);
    ui.key(ImGuiKey_K);
    EXPECT_TRUE(app_tests::inputs_of(ui.session()).empty());
}

TEST(SavedRun, opens_at_the_saved_time_with_the_known_history) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.apply(app::ApplyInputs{sim::Kill{1}});
    ui.pause_at(900 * kMs);
    ui.pause_at(700 * kMs);
    const std::string path = (ui.folder() / "run.json").string();
    ui.apply(app::SaveScenario{path});
    ui.apply(app::CreateCluster{});
    ui.apply(app::OpenFile{path});
    EXPECT_EQ(ui.session().now(), 700 * kMs);
    EXPECT_GE(ui.session().history().known_until(), 900 * kMs);
    EXPECT_FALSE(ui.session().playing());
}

// A scenario without a saved time starts from the beginning.
TEST(SavedRun, scenario_without_a_saved_time_starts_playing) {
    Interface ui;
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "story.json").string()});
    EXPECT_LT(ui.session().now(), 100 * kMs);
    EXPECT_TRUE(ui.session().playing());
}

TEST(PlayAgain, keeps_the_inputs_and_toggles_a_rule) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.apply(app::ApplyInputs{sim::Kill{1}});
    const std::vector<sim::TimedInput> inputs = app_tests::inputs_of(ui.session());
    for (const bool disabled : {true, false}) {
        ui.apply(app::ReplayWithRuleToggled{raft::Rule::VoteOncePerTerm});
        EXPECT_EQ(ui.session().run().config().options.disabled_rules.contains(raft::Rule::VoteOncePerTerm), disabled);
        EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
        EXPECT_LT(ui.session().now(), 100 * kMs);
    }
}

TEST(PlayAgain, says_whether_the_rule_makes_a_difference) {
    const auto notice_without = [](raft::Rule rule) {
        Interface ui;
        ui.pause_at(600 * kMs);
        ui.apply(app::ReplayWithRuleToggled{rule});
        return ui.overlays().notice.value().key;
    };
    EXPECT_EQ(notice_without(raft::Rule::LeadWithMajority), "rules.matters_at");
    EXPECT_EQ(notice_without(raft::Rule::RemoveConflicts), "rules.matters_not");
}

TEST(UserBranch, plays_at_the_default_speed_after_a_slow_step) {
    Interface ui({.scenario = {}, .lesson = "walkthrough"});
    const lesson::CompiledLesson& lesson = ui.lesson()->lesson();
    std::size_t slow = 0;
    while (app::speed_of(lesson.step(slow)) >= app::kDefaultSpeed)
        ++slow;
    ui.apply(app::GoToStep{slow});
    const double before = ui.session().speed();
    ASSERT_LT(before, app::kDefaultSpeed);
    ui.apply(app::TakeOver{});
    EXPECT_EQ(ui.session().speed(), app::kDefaultSpeed);
    ui.apply(app::ReturnToLesson{});
    EXPECT_EQ(ui.session().speed(), before);
    ui.apply(app::LeaveLesson{});
    EXPECT_EQ(ui.session().speed(), app::kDefaultSpeed);
}

} // namespace
