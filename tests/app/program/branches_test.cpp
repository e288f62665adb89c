// No input is lost: every branch of a run can be shown again, including what the user tried in a lesson.
#include "app/play/panel_data/branch_data.h"

#include <gtest/gtest.h>

#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app::Session;
using app_tests::apply_at;
using app_tests::english;
using app_tests::Interface;
using app_tests::paused_session;
using Inputs = std::vector<sim::TimedInput>;

TEST(Branches, replaced_branches_are_named_and_can_be_shown_later) {
    Session session = paused_session();
    EXPECT_TRUE(app::other_branches(session, false, english()).empty());
    apply_at(session, 900, sim::Kill{1});
    apply_at(session, 600, sim::Isolate{3});
    apply_at(session, 400, sim::Pause{2});
    session.apply(app::ApplyInputs{sim::Kill{4}});
    EXPECT_EQ(session.undo_history().dropped_actions(), 0U) << "the latest action dropped nothing";
    const auto branches = app::other_branches(session, false, english());
    ASSERT_EQ(branches.size(), 2U);
    EXPECT_EQ(branches[0].name, "Isolate D at 0.600 s");
    EXPECT_EQ(branches[1].name, "Original");

    const Inputs current_inputs = app_tests::inputs_of(session);
    session.apply(app::ShowBranch{branches[1].branch});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{900 * kMs, sim::Kill{1}}}));
    EXPECT_EQ(session.now(), 600 * kMs) << "the time at which the branch was left";
    session.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(session), current_inputs);
    EXPECT_EQ(session.now(), 400 * kMs);
    session.apply(app::Redo{});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{900 * kMs, sim::Kill{1}}}));
    apply_at(session, 950, sim::Kill{0});
    EXPECT_EQ(app_tests::inputs_of(session).size(), 2U);
    session.apply(app::Undo{});
    session.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(session), current_inputs);
}

TEST(Branches, are_listed_in_the_menu_and_autosaved) {
    Interface ui;
    ui.pause_at(900 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{1}});
    ui.pause_at(300 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{2}});
    ui.program().apply(app::ApplyInputs{sim::Kill{3}});
    ui.run_frames();
    ui.click("title_menu");
    ui.run_frames(30);
    ui.click("other_futures");
    ui.run_frames(30);
    ui.click("future0");
    EXPECT_EQ(app_tests::inputs_of(ui.session()), (Inputs{{900 * kMs, sim::Kill{1}}}));
    const auto saved = ui.autosave().writer().load_last();
    ASSERT_TRUE(saved);
    EXPECT_EQ(file::current_inputs(*saved), app_tests::inputs_of(ui.session()));
}

// Takes over the lesson and applies two inputs on the user's own branch.
void take_over_and_kill(Interface& ui) {
    ui.program().apply(app::ApplyInputs{sim::Kill{1}});
    ASSERT_TRUE(ui.lesson()->taken_over());
    ui.program().apply(app::GoTo{ui.session().now() + 300 * kMs});
    ui.program().apply(app::ApplyInputs{sim::Kill{2}});
    ui.session().set_playing(false);
    ui.run_frames(2);
}

TEST(UserBranch, can_be_shown_again_from_any_step_of_the_lesson) {
    Interface ui({.scenario = {}, .settings = {.ask_first = false}, .lesson = "walkthrough"});
    const lesson::CompiledLesson& lesson = ui.lesson()->lesson();
    const std::size_t start_step = *lesson.find_step("silence");
    ASSERT_NE(lesson.steps[start_step].episode, lesson.steps[0].episode);
    ui.program().apply(app::GoToStep{start_step});
    ui.run_frames(2);
    take_over_and_kill(ui);
    const Inputs user_inputs = app_tests::inputs_of(ui.session());
    const sim::Time left_time = ui.session().now();

    ui.click("lesson_return");
    EXPECT_FALSE(ui.lesson()->taken_over());
    ASSERT_TRUE(ui.exists("bring_back")) << "the notice offers the user's branch";
    ui.click("bring_back");
    EXPECT_TRUE(ui.lesson()->taken_over());
    EXPECT_EQ(app_tests::inputs_of(ui.session()), user_inputs);
    EXPECT_EQ(ui.session().now(), left_time);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), user_inputs.size() - 1)
        << "the branch's actions can be undone";
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);

    // This step belongs to another episode. The user's branch of the first one must survive the switch.
    ui.program().apply(app::GoToStep{0});
    ui.run_frames(2);
    ui.click("title_menu");
    ui.run_frames(30);
    ui.click("own_future");
    EXPECT_TRUE(ui.lesson()->taken_over());
    EXPECT_EQ(app_tests::inputs_of(ui.session()), user_inputs);
    ui.program().apply(app::ReturnToLesson{});
    EXPECT_EQ(ui.lesson()->step(), 0U);
    const auto& compiled = ui.lesson()->compiled_step();
    EXPECT_EQ(sim::digest(ui.world()), sim::digest(lesson.episodes[compiled.episode].run().at(ui.session().now())));
}

TEST(UserBranch, cannot_switch_to_the_branch_of_the_lesson) {
    Interface ui({.scenario = {}, .settings = {.ask_first = false}, .lesson = "vote-refused"});
    ui.program().apply(app::GoToStep{2});
    ui.run_frames(2);
    take_over_and_kill(ui);
    ui.program().apply(app::ShowBranch{0});
    EXPECT_NE(ui.session().branch(), 0U) << "only the lesson shows branch 0";
    for (const auto& other : app::other_branches(ui.session(), true, english()))
        EXPECT_NE(other.branch, 0U);
}

TEST(UserBranch, without_inputs_is_not_offered) {
    Interface ui({.scenario = {}, .settings = {.ask_first = false}, .lesson = "vote-refused"});
    ui.program().apply(app::TakeOver{});
    ui.run_frames(2);
    ui.click("lesson_return");
    EXPECT_FALSE(ui.lesson()->user_branch());
    EXPECT_FALSE(ui.exists("bring_back"));
}

TEST(Lesson, title_follows_the_language_after_leaving_the_lesson) {
    Interface ui({.scenario = {}, .settings = {.language = "zh"}, .lesson = "vote-refused"});
    const lesson::Texts title = ui.lesson()->lesson().lesson.title;
    ui.program().apply(app::LeaveLesson{});
    const auto begins_with = [&](std::string_view language) {
        return ui.program().window_title().starts_with(title.in(language));
    };
    EXPECT_TRUE(begins_with("zh")) << ui.program().window_title();
    ui.program().apply(app::SwitchLanguage{});
    EXPECT_TRUE(begins_with("en")) << ui.program().window_title();
}

TEST(AutosaveFile, saves_the_time_at_which_the_program_exited) {
    app_tests::TempFolder folder;
    const app_tests::Setup setup{
        .scenario = app_tests::quiet_scenario(), .offers_last_run = true, .folder = folder.path()};
    for (const sim::Time left_time : {20 * sim::kSecond, 400 * kMs}) {
        {
            Interface ui(setup);
            ui.pause_at(600 * kMs);
            ui.program().apply(app::ApplyInputs{sim::Kill{1}});
            ui.pause_at(30 * sim::kSecond);
            ui.pause_at(left_time);
            EXPECT_FALSE(ui.program().close());
        }
        Interface ui(setup);
        ui.choose({"place_learn", "continue_last"});
        EXPECT_EQ(ui.session().now(), left_time);
        EXPECT_EQ(app_tests::inputs_of(ui.session()), (Inputs{{600 * kMs, sim::Kill{1}}}));
    }
}

TEST(AutosaveFile, is_not_written_on_exit_if_nothing_changed) {
    Interface ui;
    ui.pause_at(600 * kMs);
    EXPECT_FALSE(ui.program().close());
    EXPECT_FALSE(ui.autosave().writer().load_last());
}

TEST(Branches, name_says_the_leader_if_the_input_targets_the_leader) {
    history::Run run(app_tests::quiet_scenario().config);
    run.at(kMs);
    const auto name_of = [&](Inputs inputs) {
        return app::name_by_user_action(run, run.fork({0, kMs}, std::move(inputs)), english());
    };
    const sim::Time at = 400 * kMs;
    EXPECT_EQ(name_of({{at, sim::Kill{sim::kTheLeader}}, {at, sim::Kill{1}}}), "The leader crashes at 0.400 s");
    EXPECT_EQ(name_of({{at, sim::Isolate{sim::kTheLeader}}}), "Isolate the leader at 0.400 s");
    EXPECT_EQ(name_of({{at, sim::Cut{sim::kTheLeader, 1}}}), "Cut the leader–B at 0.400 s");
}

TEST(Branches, are_named_after_the_differing_input_not_the_first_one) {
    const sim::Time at = 400 * kMs;
    const sim::TimedInput kill{at, sim::Kill{1}};
    const sim::TimedInput request{500 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 3}}};
    history::Run run(app_tests::quiet_scenario().config, {kill, request});
    run.at(kMs);
    const auto name_of = [&](Inputs inputs) {
        return app::name_by_user_action(run, run.fork({0, kMs}, std::move(inputs)), english());
    };
    EXPECT_EQ(name_of({request, {600 * kMs, sim::Kill{1}}}), "B crashes at 0.600 s")
        << "the same input at a later time";
    EXPECT_EQ(name_of({request}), "Without “B crashes” at 0.400 s");
    EXPECT_EQ(name_of({kill, {450 * kMs, sim::Kill{2}}, request}), "C crashes at 0.450 s");
    EXPECT_EQ(name_of({}), "No action from 0.001 s on") << "two inputs were left out";
    EXPECT_EQ(name_of({kill}), "Without “SET 3” at 0.500 s");
}

} // namespace
