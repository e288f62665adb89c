// What stays and what goes when a run is opened, left or saved.
#include <gtest/gtest.h>

#include "app/io/read_text_file.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;
constexpr sim::Time kMs = sim::kMillisecond;

TEST(OpenedRun, no_node_of_the_run_before_is_selected) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.type("1");
    ui.press("Ctrl 2");
    ASSERT_EQ(ui.view_state().selected_nodes().size(), 2);
    ui.take(app::RequestForm{.to = 3});
    ui.take(app::BeginCluster{});
    EXPECT_EQ(ui.view_state().selected_nodes().size(), 0);
    EXPECT_FALSE(ui.view_state().draft.to);
    ui.key(ImGuiKey_K);
    EXPECT_TRUE(app_tests::inputs_of(ui.session()).empty());
}

TEST(SavedRun, opens_where_it_was_saved_with_all_that_was_known) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.take(app::ApplyInputs{sim::Kill{1}});
    ui.pause_at(900 * kMs);
    ui.pause_at(700 * kMs);
    const std::string path = (ui.folder() / "run.json").string();
    ui.take(app::SaveScenario{path});
    ui.take(app::BeginCluster{});
    ui.take(app::OpenScenario{path});
    EXPECT_EQ(ui.session().now(), 700 * kMs);
    EXPECT_GE(ui.session().history().known_until(), 900 * kMs);
    EXPECT_FALSE(ui.session().playing());
}

// A scenario that says no moment begins at its beginning, as ever.
TEST(SavedRun, a_scenario_without_a_moment_begins_to_play) {
    Interface ui;
    ui.take(app::OpenScenario{(app_tests::assets() / "scenarios" / "story.json").string()});
    EXPECT_LT(ui.session().now(), 100 * kMs);
    EXPECT_TRUE(ui.session().playing());
}

TEST(PlayAgain, has_the_same_inputs_and_switches_a_rule_off_or_on) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.take(app::ApplyInputs{sim::Kill{1}});
    const std::vector<sim::TimedInput> inputs = app_tests::inputs_of(ui.session());
    for (const bool off : {true, false}) {
        ui.take(app::PlayAgainWith{raft::Rule::VoteOncePerTerm});
        EXPECT_EQ(ui.session().run().config().options.switched_off.contains(raft::Rule::VoteOncePerTerm), off);
        EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
        EXPECT_LT(ui.session().now(), 100 * kMs);
    }
}

TEST(PlayAgain, says_whether_the_rule_makes_a_difference) {
    const auto notice_without = [](raft::Rule rule) {
        Interface ui;
        ui.pause_at(600 * kMs);
        ui.take(app::PlayAgainWith{rule});
        return ui.view_state().notice.value().key;
    };
    EXPECT_EQ(notice_without(raft::Rule::LeadWithMajority), "rules.matters_at");
    EXPECT_EQ(notice_without(raft::Rule::RemoveConflicts), "rules.matters_not");
}

TEST(OwnFuture, of_a_slow_beat_does_not_stand_still) {
    Interface ui({.scenario = {}, .lesson = "walkthrough"});
    const lesson::CompiledLesson& lesson = ui.program().lesson()->lesson();
    std::size_t slow = 0;
    while (app::speed_of(lesson.beat(slow)) >= app::kSpeedAtStart)
        ++slow;
    ui.take(app::GoToBeat{slow});
    const double before = ui.session().speed();
    ASSERT_LT(before, app::kSpeedAtStart);
    ui.take(app::TakeOver{});
    EXPECT_EQ(ui.session().speed(), app::kSpeedAtStart);
    ui.take(app::ReturnToLesson{});
    EXPECT_EQ(ui.session().speed(), before);
    ui.take(app::LeaveLesson{});
    EXPECT_EQ(ui.session().speed(), app::kSpeedAtStart);
}

} // namespace
