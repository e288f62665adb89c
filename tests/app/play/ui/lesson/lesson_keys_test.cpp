// A lesson played with a presentation remote or with the keyboard.
#include <gmock/gmock.h>

#include "app/play/commands/command_table.h"
#include "tests/app/play/ui/lesson/lesson_helpers.h"
#include "tests/sweep.h"

namespace {

using app_tests::go_to;
using app_tests::Interface;
using app_tests::lesson_of;
using app_tests::walkthrough;
using Phase = app::LessonPlayer::Phase;

TEST(LessonKeys, each_choice_has_its_digit) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
    const lesson::CompiledLesson& compiled = lesson_of(ui).lesson();
    std::size_t answered = 0;
    for (std::size_t step = 0; step < compiled.steps.size(); ++step) {
        if (!compiled.steps[step].question) continue;
        const std::size_t choices = compiled.step(step).question->choices.size();
        for (std::size_t choice = 0; choice < choices; ++choice) {
            ui.program().apply(app::GoToStep{step});
            ui.run_frames();
            ASSERT_TRUE(lesson_of(ui).is_asking());
            ui.type(std::to_string(choices + 1)); // no such choice
            EXPECT_TRUE(lesson_of(ui).is_asking());
            ui.type(std::to_string(choice + 1));
            EXPECT_FALSE(lesson_of(ui).is_asking());
            EXPECT_FALSE(ui.view_state().selected) << "the digit answered and did not select a node";
            const auto pending = lesson_of(ui).pending_choice();
            EXPECT_TRUE((pending && pending->chosen == choice) || lesson_of(ui).outcome());
            ++answered;
        }
    }
    EXPECT_GT(answered, 0U);
}

TEST(LessonKeys, screen_reader_text_of_first_question_includes_the_timeouts) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
    std::size_t question_step = 0;
    while (!lesson_of(ui).lesson().steps[question_step].question)
        ++question_step;
    ui.program().apply(app::GoToStep{question_step});
    ui.run_frames();
    for (const char* node : {"\n1: A, times out in ", " 2: B, times out in ", " 3: C, times out in "})
        EXPECT_THAT(ui.program().screen_reader_text(), testing::HasSubstr(node));
}

TEST(LessonKeys, unanswered_question_counts_down_and_is_skipped) {
    app_tests::Setup setup{.scenario = {}, .settings = {.words_per_minute = 200}, .lesson = "walkthrough"};
    Interface ui(setup);
    std::size_t question_step = 0;
    while (!lesson_of(ui).lesson().steps[question_step].question)
        ++question_step;
    ui.program().apply(app::GoToStep{question_step});
    ui.run_frames(60); // the camera zooms in
    ASSERT_TRUE(lesson_of(ui).is_asking());
    EXPECT_GT(ui.program().seconds_until_change(), 0) << "nothing moves";
    EXPECT_LE(ui.program().seconds_until_change(), 1) << "the countdown changes every second";
    for (int second = 0; second < 90 && lesson_of(ui).is_asking(); ++second)
        ui.program().idle(1);
    EXPECT_FALSE(lesson_of(ui).is_asking());
}

TEST(LessonKeys, question_can_be_answered_and_lesson_continued_by_keyboard) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "vote-refused"});
    go_to(ui, "d-back");
    ASSERT_TRUE(lesson_of(ui).is_asking());
    ui.key(ImGuiKey_F6);
    ui.key(ImGuiKey_Tab);
    ui.key(ImGuiKey_Enter);
    ASSERT_TRUE(lesson_of(ui).pending_choice() || lesson_of(ui).outcome());
    EXPECT_EQ(lesson_of(ui).pending_choice() ? lesson_of(ui).pending_choice()->chosen : lesson_of(ui).outcome()->chosen,
              1U)
        << "F6 begins at the first choice";
    const std::size_t step = lesson_of(ui).step();
    for (int i = 0; i < 6 && lesson_of(ui).step() == step; ++i)
        ui.key(ImGuiKey_Enter); // the focus is on the Next button
    EXPECT_EQ(lesson_of(ui).step(), step + 1);
    EXPECT_TRUE(ui.view_state().keyboard_focus);
    EXPECT_FALSE(lesson_of(ui).taken_over());
}

TEST(LessonKeys, lesson_speed_does_not_leak_into_the_next_scenario) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .settings = {}});
    ui.program().apply(app::SetSpeed{0.2});
    ui.program().apply(app::OpenLesson{(app_tests::assets() / "lessons/walkthrough.json").string(), 1});
    ASSERT_NE(ui.session().speed(), 0.2);
    ui.program().apply(app::OpenFile{(app_tests::assets() / "scenarios/first-election.json").string()});
    EXPECT_DOUBLE_EQ(ui.session().speed(), 0.2);
    ui.program().apply(app::OpenLesson{(app_tests::assets() / "lessons/walkthrough.json").string(), 1});
    ui.program().apply(app::LeaveLesson{});
    EXPECT_DOUBLE_EQ(ui.session().speed(), 0.2) << "leaving the lesson also restores the speed";
}

TEST(LessonKeys, url_on_the_card_can_be_clicked) {
    for (const bool by_keyboard : {false, true}) {
        Interface ui(walkthrough());
        go_to(ui, "paper");
        ui.apply(app::ContinueLesson{}); // to the end of the step, so that no message comes or goes among the controls
        ASSERT_TRUE(ui.exists("address1"));
        if (by_keyboard) {
            ui.key(ImGuiKey_F6);
            for (int i = 0; i < 200 && !ui.has_focus("address1"); ++i)
                ui.key(ImGuiKey_Tab);
            ui.key(ImGuiKey_Enter);
        } else {
            ui.click("address1");
        }
        const auto window_actions = ui.program().take_window_actions();
        ASSERT_EQ(window_actions.size(), 1U) << (by_keyboard ? "by keyboard" : "by mouse");
        EXPECT_EQ(std::get<app::OpenUrl>(window_actions[0]).url, "https://raft.github.io/raft.pdf");
    }
}

TEST(LessonKeys, remote_goes_forward_and_back) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "vote-refused"});
    ui.key(ImGuiKey_PageDown);
    const std::size_t step = lesson_of(ui).step();
    const auto phase = lesson_of(ui).phase();
    EXPECT_TRUE(step > 0 || phase == Phase::Finished);
    while (!lesson_of(ui).at_end())
        ui.key(ImGuiKey_PageDown);
    ui.key(ImGuiKey_PageUp);
    EXPECT_EQ(lesson_of(ui).step() + 2, lesson_of(ui).lesson().steps.size());
    while (!lesson_of(ui).at_end())
        ui.key(ImGuiKey_PageDown);
    const app::CourseItem* next = ui.program().course().after(ui.course_item());
    ui.key(ImGuiKey_PageDown);
    EXPECT_EQ(ui.course_item(), next) << "continuing at the end opens the next item";
}

TEST(LessonKeys, in_the_explored_cluster_the_remote_steps_and_backspace_reopens_the_lesson) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "vote-refused"});
    ui.key(ImGuiKey_End);
    ui.apply(app::LeaveLesson{});
    EXPECT_EQ(ui.overlays().notice->key, "lesson.left");
    const sim::Time before = ui.session().now();
    ui.key(ImGuiKey_PageDown);
    ASSERT_EQ(ui.lesson(), nullptr);
    EXPECT_GT(ui.session().now(), before);
    ui.key(ImGuiKey_Backspace);
    ASSERT_NE(ui.lesson(), nullptr);
    EXPECT_TRUE(lesson_of(ui).is_last_step());
}

TEST(LessonKeys, continuing_clears_the_selection) {
    Interface ui(walkthrough());
    go_to(ui, "silence");
    ui.type("2");
    ASSERT_TRUE(ui.view_state().selected);
    ui.key(ImGuiKey_PageDown);
    EXPECT_FALSE(ui.view_state().selected);
    EXPECT_FALSE(lesson_of(ui).taken_over());
}

TEST(LessonKeys, home_and_end_go_to_the_first_and_last_step) {
    Interface ui(walkthrough());
    ui.key(ImGuiKey_End);
    EXPECT_TRUE(lesson_of(ui).is_last_step());
    EXPECT_FALSE(lesson_of(ui).taken_over());
    ui.key(ImGuiKey_Home);
    EXPECT_EQ(lesson_of(ui).step(), 0U);
    go_to(ui, "silence");
    ui.apply(app::StepToNextEvent{});
    ASSERT_TRUE(lesson_of(ui).taken_over());
    ui.key(ImGuiKey_Home);
    EXPECT_TRUE(lesson_of(ui).taken_over()) << "Home now applies to the user's own run";
    EXPECT_EQ(ui.session().now(), 0);
}

TEST(LessonKeys, key_for_a_hidden_panel_shows_a_notice) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
    ASSERT_TRUE(ui.run().layout().panels.tabs.empty()) << "the first step has no side panel";
    ui.key(ImGuiKey_Tab);
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "keys.why_no_panel");
}

TEST(LessonKeys, a_hidden_why_tab_opens_until_it_is_closed_or_the_step_changes) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
    ui.key(ImGuiKey_W);
    ui.click("close_panel");
    EXPECT_TRUE(ui.run().layout().panels.tabs.empty());
    ui.key(ImGuiKey_W);
    EXPECT_TRUE(ui.run().layout().panels.tabs.contains(app::Tab::Why));
    ui.apply(app::GoToStep{1});
    EXPECT_TRUE(ui.run().layout().panels.tabs.empty());
}

TEST(LessonKeys, why_works_throughout_every_lesson) {
    for (const std::string& name : app_tests::shipped_names("lessons")) {
        Interface ui({.scenario = {}, .settings = {}, .size = {1280, 720}, .lesson = name});
        for (std::size_t step = 0; step < lesson_of(ui).lesson().steps.size(); step += tests::by_size(6U, 1U)) {
            SCOPED_TRACE(name + ", step " + std::to_string(step + 1));
            ui.program().apply(app::GoToStep{step});
            ui.run_frames(1);
            const app::Outcome outcome =
                app::outcome_of(app::Command::AskWhy,
                                {ui.session(), ui.world(), ui.view_state(), ui.overlays(), &lesson_of(ui), nullptr});
            ASSERT_FALSE(outcome.why_not);
            ui.program().apply(outcome.actions.at(0));
            ui.run_frames(2);
            ASSERT_NE(ui.data().why, nullptr);
            EXPECT_NE(app_tests::window_of("###panel"), nullptr);
            EXPECT_FALSE(lesson_of(ui).taken_over());
        }
    }
}

} // namespace
