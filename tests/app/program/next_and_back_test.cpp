// Keys do what the buttons show: → and PgDn mean "next" everywhere, ← and PgUp "back", Enter presses the highlighted
// button, and digits answer questions.
#include <gtest/gtest.h>

#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"

namespace {

using app_tests::Interface;
using Phase = app::LessonPlayer::Phase;

const std::array<std::pair<const char*, const char*>, 2> kNextAndBack{{{"→", "←"}, {"PgDn", "PgUp"}}};

TEST(NextAndBack, go_through_the_steps_of_a_lesson_without_leaving_it) {
    for (const auto& [next, back] : kNextAndBack) {
        Interface ui({.lesson = "walkthrough"});
        const app::LessonPlayer& lesson = *ui.lesson();
        ui.press(next);
        EXPECT_EQ(lesson.step(), 1U);
        ui.press(back);
        EXPECT_EQ(lesson.step(), 0U);
        EXPECT_FALSE(lesson.taken_over());
    }
}

TEST(NextAndBack, go_through_the_events_of_a_run) {
    for (const auto& [next, back] : kNextAndBack) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0});
        ui.press(next);
        EXPECT_EQ(ui.session().now(), ui.session().history().highlights().all().front().at);
        ui.press(back);
        EXPECT_EQ(ui.session().now(), 0);
        EXPECT_FALSE(ui.overlays().notice);
    }
}

TEST(NextAndBack, enter_in_a_run_presses_play) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0});
    ui.press("Enter");
    EXPECT_TRUE(ui.session().playing());
}

TEST(NextAndBack, key_that_is_held_down_does_not_run_through_a_lesson) {
    Interface ui({.lesson = "walkthrough"});
    ImGui::GetIO().AddKeyEvent(ImGuiKey_RightArrow, true);
    ui.run_frames(60);
    EXPECT_EQ(ui.lesson()->step(), 1U);
}

TEST(NextAndBack, at_the_end_of_a_lesson_they_and_enter_do_what_its_highlighted_button_does) {
    // Returns the window title after the key is pressed at the end of a lesson. An empty key clicks the button.
    const auto title_after = [](const std::string& key) {
        Interface ui({.lesson = "vote-refused"});
        ui.press("End");
        while (!ui.lesson()->at_end())
            ui.apply(app::ContinueLesson{});
        const std::string lesson_title = ui.program().window_title();
        if (key.empty()) {
            ui.click("lesson_next");
        } else {
            ui.press(key);
        }
        EXPECT_NE(ui.program().window_title(), lesson_title);
        return ui.program().window_title();
    };
    const std::string expected = title_after("");
    for (const char* key : {"Enter", "→", "PgDn"})
        EXPECT_EQ(title_after(key), expected) << key;
}

TEST(NextAndBack, digits_answer_an_exam_question_and_next_goes_on) {
    for (const char* next : {"→", "PgDn", "Enter"}) {
        Interface ui;
        ui.apply(app::OpenLink{"#question=possible"});
        const auto player = [&]() -> auto& {
            return app_tests::practice_helpers::quiz_of(ui);
        };
        ui.press(next);
        EXPECT_EQ(player().given(), nullptr);
        ui.press("2");
        ASSERT_NE(player().given(), nullptr);
        EXPECT_EQ(*player().given(), player().quiz().choices[1]);
        ui.press(next);
        EXPECT_EQ(player().given(), nullptr) << next;
    }
}

TEST(NextAndBack, back_takes_back_a_move_of_a_challenge) {
    Interface ui({.page = "challenge=elect-a-leader"});
    ui.choose({"timeout A"});
    const auto& player = app_tests::practice_helpers::challenge_of(ui);
    ASSERT_EQ(player.turns().size(), 2U); // the start and one move
    ui.press("←");
    EXPECT_EQ(player.turns().size(), 1U);
}

TEST(NextAndBack, digits_make_the_prediction_of_an_experiment) {
    Interface ui({.page = "place=lab"});
    ui.apply(app::OpenLink{"#lab=" + app_tests::shipped_names("experiments").front()});
    ASSERT_TRUE(ui.exists("predict0"));
    ui.press("9"); // there is no ninth choice
    EXPECT_TRUE(ui.exists("predict0"));
    ui.press("1");
    EXPECT_FALSE(ui.exists("predict0"));
}

TEST(Replay, plays_the_step_again_and_is_beside_back_on_a_phone_too) {
    for (const bool is_phone : {false, true}) {
        Interface ui({.size = is_phone ? ImVec2{393, 660} : ImVec2{1280, 720},
                      .lesson = "walkthrough",
                      .pointing_device = is_phone ? app::PointingDevice::Touch : app::PointingDevice::Mouse});
        const app::LessonPlayer& lesson = *ui.lesson();
        EXPECT_FALSE(ui.enabled("lesson_replay")) << "nothing moves in the first step";
        while (lesson.phase() != Phase::Playing)
            ui.press("→");
        ui.press("→"); // skips to the end of the step that is playing
        const std::size_t step = lesson.step();
        ASSERT_EQ(lesson.phase(), Phase::Finished);
        EXPECT_LT(ui.rect_of("lesson_replay")->right(), ui.rect_of("lesson_back")->x);
        ui.click("lesson_replay");
        EXPECT_EQ(lesson.step(), step);
        EXPECT_TRUE(ui.session().playing());
        EXPECT_LT(ui.session().now(), lesson.compiled_step().end);
    }
}

TEST(NodeCard, time_out_now_starts_an_election) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0});
    ui.click_at(ui.on_stage(render::NodeTarget{1}));
    ui.click("card.time_out");
    EXPECT_EQ(ui.world().servers[1].node.role, raft::Role::Candidate);
}

TEST(Zoom, double_click_does_not_zoom_and_a_button_shows_all_nodes_again) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0});
    ui.click_at(ui.on_stage(render::NodeTarget{1}), ImGuiMouseButton_Left, 2);
    EXPECT_FALSE(ui.view_state().zoomed_node);
    EXPECT_FALSE(ui.exists("show_all_nodes"));
    ui.press("N"); // zooms in on the selected node
    ASSERT_TRUE(ui.view_state().zoomed_node);
    ui.click("show_all_nodes");
    EXPECT_FALSE(ui.view_state().zoomed_node);
}

} // namespace
