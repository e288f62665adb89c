// Lessons, challenges and questions can be done with Tab and Enter, also when the focused control goes away.
#include <gtest/gtest.h>

#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"

namespace {

using app_tests::Interface;
using namespace app_tests::practice_helpers;

bool tab_to(Interface& ui, std::string_view id) {
    for (int i = 0; i < 150 && !(ui.has_focus(id) && ImGui::GetIO().NavVisible); ++i)
        ui.key(ImGuiKey_Tab);
    return ui.has_focus(id);
}

void enter(Interface& ui, std::string_view id) {
    ASSERT_TRUE(tab_to(ui, id)) << id;
    ui.key(ImGuiKey_Enter);
}

void answer_question(Interface& ui) {
    enter(ui, "choice_" + quiz_of(ui).quiz().choices.front());
    ASSERT_NE(quiz_of(ui).given(), nullptr);
}

TEST(KeyboardOnly, tab_works_on_a_screen_that_enter_has_opened_and_after_going_back) {
    Interface ui({.page = "place=practice"});
    enter(ui, "question=safe");
    answer_question(ui);
    enter(ui, "back");
    enter(ui, "challenge=elect-a-leader");
    EXPECT_TRUE(tab_to(ui, "practice.hint"));
}

TEST(KeyboardOnly, tab_goes_on_from_a_control_that_has_become_disabled) {
    Interface ui({.page = "question=safe"});
    answer_question(ui);
    enter(ui, "practice.next");
    ASSERT_FALSE(ui.enabled("practice.next"));
    const std::string question = ui.program().screen_reader_text();
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(ui.program().screen_reader_text(), question) << "Enter does not press the disabled button";
    answer_question(ui);
}

TEST(KeyboardOnly, an_answered_question_leads_to_the_next_item) {
    Interface ui({.page = "question=safe"});
    answer_question(ui);
    const app::CourseItem* question = ui.program().screen().item();
    enter(ui, "next_item");
    EXPECT_NE(ui.program().screen().item(), question);
    if (!ui.program().is_on_page()) ui.key(ImGuiKey_F6);
    EXPECT_TRUE(tab_to(ui, "main_menu"));
}

TEST(KeyboardOnly, a_challenge_is_solved_and_leads_to_the_next_item) {
    Interface ui({.page = "challenge=elect-a-leader"});
    enter(ui, "timeout A");
    for (int move = 0; move < 10 && !ui.program().screen().is_finished(); ++move) {
        const auto exchange =
            std::ranges::find_if(ui.items(), [](const auto& item) { return item.label.starts_with("exchange"); });
        ASSERT_NE(exchange, ui.items().end());
        enter(ui, ui.enabled("quiz.yes") ? "quiz.yes" : std::string(exchange->label));
    }
    ASSERT_TRUE(ui.program().screen().is_finished());
    ui.run_frames(200); // the last message lands
    const app::CourseItem* challenge = ui.program().screen().item();
    enter(ui, "next_item");
    EXPECT_NE(ui.program().screen().item(), challenge);
}

TEST(KeyboardOnly, enter_on_the_buttons_of_a_lesson_leads_through_it_and_to_the_next_item) {
    Interface ui({.settings = {.reduced_motion = true}, .lesson = "vote-refused"});
    const app::CourseItem* lesson = ui.program().screen().item();
    ui.key(ImGuiKey_F6);
    enter(ui, "lesson_continue");
    for (int i = 0; i < 100 && ui.program().screen().item() == lesson; ++i)
        ui.key(ImGuiKey_Enter);
    EXPECT_NE(ui.program().screen().item(), lesson);
    EXPECT_TRUE(tab_to(ui, "main_menu"));
}

} // namespace
