// Lessons, challenges and questions can be done with Tab and Enter, also when the focused control goes away.
#include <gtest/gtest.h>

#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"

namespace {

using app_tests::Interface;
using namespace app_tests::practice_helpers;

// Presses Tab until the control has the visible focus. Returns false if it is never focused.
bool tab_to(Interface& ui, std::string_view id) {
    for (int i = 0; i < 150 && !(ui.has_focus(id) && ImGui::GetIO().NavVisible); ++i)
        ui.key(ImGuiKey_Tab);
    return ui.has_focus(id);
}

void tab_and_enter(Interface& ui, std::string_view id) {
    ASSERT_TRUE(tab_to(ui, id)) << id;
    ui.key(ImGuiKey_Enter);
}

void answer_question_by_keys(Interface& ui) {
    tab_and_enter(ui, "choice_" + quiz_of(ui).quiz().choices.front());
    ASSERT_NE(quiz_of(ui).given(), nullptr);
}

TEST(KeyboardOnly, tab_works_on_a_screen_that_enter_has_opened_and_after_going_back) {
    Interface ui({.page = "place=practice"});
    tab_and_enter(ui, "question=safe");
    answer_question_by_keys(ui);
    tab_and_enter(ui, "back");
    tab_and_enter(ui, "challenge=elect-a-leader");
    EXPECT_TRUE(tab_to(ui, "practice.hint"));
}

TEST(KeyboardOnly, tab_goes_on_from_a_control_that_has_become_disabled) {
    Interface ui({.page = "question=safe"});
    answer_question_by_keys(ui);
    tab_and_enter(ui, "practice.next");
    ASSERT_FALSE(ui.enabled("practice.next"));
    const std::string question = ui.program().screen_reader_text();
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(ui.program().screen_reader_text(), question) << "Enter does not press the disabled button";
    answer_question_by_keys(ui);
}

TEST(KeyboardOnly, the_solved_questions_of_a_kind_lead_to_the_next_item) {
    Interface ui({.page = "question=safe"});
    const app::CourseItem* question = ui.course_item();
    while (!ui.is_finished()) {
        if (quiz_of(ui).given() != nullptr) tab_and_enter(ui, "practice.next");
        tab_and_enter(ui, "choice_" + quiz_of(ui).quiz().correct);
        ASSERT_NE(quiz_of(ui).given(), nullptr);
    }
    tab_and_enter(ui, "next_item");
    EXPECT_NE(ui.course_item(), question);
    if (!ui.program().is_on_page()) ui.key(ImGuiKey_F6); // moves the focus to the controls
    EXPECT_TRUE(tab_to(ui, "main_menu"));
}

TEST(KeyboardOnly, a_challenge_is_solved_and_leads_to_the_next_item) {
    Interface ui({.page = "challenge=elect-a-leader"});
    tab_and_enter(ui, "timeout A");
    for (int move = 0; move < 10 && !ui.is_finished(); ++move) {
        const auto exchange =
            std::ranges::find_if(ui.items(), [](const auto& item) { return item.label.starts_with("exchange"); });
        ASSERT_NE(exchange, ui.items().end());
        tab_and_enter(ui, ui.enabled("quiz.yes") ? "quiz.yes" : std::string(exchange->label));
    }
    ASSERT_TRUE(ui.is_finished());
    ui.run_frames(200); // the last message lands
    const app::CourseItem* challenge = ui.course_item();
    tab_and_enter(ui, "next_item");
    EXPECT_NE(ui.course_item(), challenge);
}

TEST(KeyboardOnly, enter_on_the_buttons_of_a_lesson_leads_through_it_and_to_the_next_item) {
    Interface ui({.settings = {.reduced_motion = true}, .lesson = "vote-refused"});
    const app::CourseItem* lesson = ui.course_item();
    ui.key(ImGuiKey_F6); // moves the focus to the controls
    tab_and_enter(ui, "lesson_continue");
    for (int i = 0; i < 100 && ui.course_item() == lesson; ++i)
        ui.key(ImGuiKey_Enter);
    EXPECT_NE(ui.course_item(), lesson);
    EXPECT_TRUE(tab_to(ui, "main_menu"));
}

void answer_correctly_by_keys(Interface& ui) {
    for (const std::string& id : right_buttons(quiz_of(ui).quiz()))
        tab_and_enter(ui, id);
    if (ui.exists("quiz.check")) tab_and_enter(ui, "quiz.check");
}

// Does one of three things: answers an open prediction, plays the hinted move, or asks for a hint.
void play_hinted_move(Interface& ui) {
    if (ui.enabled("quiz.yes")) return tab_and_enter(ui, "quiz.yes");
    if (const auto move = challenge_of(ui).hinted_move()) return tab_and_enter(ui, practice::write_move(*move));
    tab_and_enter(ui, "practice.hint");
    wait_until_idle(ui);
}

// Does the next thing that the open lesson, challenge or question asks for. At its end, that is to press Next.
void go_on(Interface& ui) {
    const bool is_lesson = !ui.program().is_on_page();
    const bool is_challenge = is_on<app::ChallengeScreen>(ui);
    if (is_lesson) {
        ui.key(ImGuiKey_PageDown);
    } else if (ui.exists("recap.print")) {
        tab_and_enter(ui, "next_item");
    } else if (is_challenge && !challenge_of(ui).is_finished()) {
        play_hinted_move(ui);
    } else if (!is_challenge && quiz_of(ui).given() == nullptr) {
        answer_correctly_by_keys(ui);
    } else {
        tab_and_enter(ui, "practice.next");
    }
}

TEST(KeyboardOnly, next_leads_from_the_home_page_along_the_whole_core_path_and_through_the_exam) {
    constexpr int kMaxKeysPerItem = 300;
    const app_tests::TempFolder folder;
    store_exam_try(folder, 1);
    Interface ui(
        {.settings = {.reduced_motion = true}, .size = {1280, 720}, .folder = folder.path(), .page = "place=learn"});
    const app::Course& course = ui.program().course();
    ui.key(ImGuiKey_Enter);
    for (const app::CourseItem* item : course.core_path().items()) {
        ASSERT_EQ(ui.course_item(), item) << item->key();
        if (item == course.exam()) break;
        for (int i = 0; i < kMaxKeysPerItem && ui.course_item() == item && !HasFailure(); ++i)
            go_on(ui);
        EXPECT_TRUE(course.is_done(*item)) << item->key();
    }

    while (exam_of(ui).shown_question() != nullptr && !HasFailure()) {
        for (const std::string& id : right_buttons(*exam_of(ui).shown_question()))
            tab_and_enter(ui, id);
        ui.key(ImGuiKey_PageDown);
    }
    tab_and_enter(ui, "practice_exam.finish");
    EXPECT_TRUE(ui.program().screen_reader_text().starts_with("Passed: 35 of 35 right"));
    EXPECT_EQ(course.position_on_path(), nullptr);
}

} // namespace
