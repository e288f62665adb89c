// What a screen reader gets: every control with a role, a name and its state, the texts, and a way to act.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "app/practice/quiz_text.h"
#include "app/practice/spoken_quiz.h"
#include "app/program/features.h"
#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"
#include "tests/sweep.h"

namespace {

using app::AccessibleNode;
using app_tests::Interface;
using namespace app_tests::practice_helpers;
using testing::EndsWith;
using testing::HasSubstr;
using Kind = app::AccessibleRequest::Kind;
using Role = AccessibleNode::Role;

// Returns the elements that a screen reader gets once the layout has settled. They are not Raft nodes.
std::vector<AccessibleNode> nodes_of(Interface& ui) {
    ui.run_frames(4);
    ui.program().accessibility().refresh();
    ui.run_frames(1);
    return ui.program().accessibility().nodes();
}

// Returns the first node of this role whose name contains the words.
std::optional<AccessibleNode> find_node(Interface& ui, Role role, std::string_view words) {
    for (const AccessibleNode& node : nodes_of(ui)) {
        if (node.role == role && node.name.find(words) != std::string::npos) return node;
    }
    return std::nullopt;
}

void request(Interface& ui, Kind kind, Role role, std::string_view words, std::string text = {}) {
    const auto node = find_node(ui, role, words);
    ASSERT_TRUE(node) << words;
    ui.program().accessibility().request({kind, node->key, std::move(text)});
    ui.run_frames();
}

void press_button(Interface& ui, std::string_view words) {
    request(ui, Kind::Press, Role::Button, words);
}

void expect_groups(const std::vector<AccessibleNode>& nodes) {
    for (const AccessibleNode& node : nodes) {
        const bool needs_group = node.role == Role::Radio || node.role == Role::Option;
        EXPECT_FALSE(needs_group && node.group_name.empty()) << node.name;
        if (node.role != Role::Combo) continue;
        const bool has_options = std::ranges::count(nodes, node.key, &AccessibleNode::group) > 0;
        EXPECT_EQ(node.is_expanded, has_options) << node.name;
    }
}

void expect_named_controls(Interface& ui, const std::string& where) {
    SCOPED_TRACE(where);
    const std::vector<AccessibleNode> nodes = nodes_of(ui);
    EXPECT_TRUE(std::ranges::any_of(nodes, &AccessibleNode::is_control));
    expect_groups(nodes);
    std::set<ImGuiID> keys;
    std::string previous_name;
    for (const AccessibleNode& node : nodes) {
        EXPECT_FALSE(node.name.empty()) << "after “" << previous_name << "”";
        EXPECT_TRUE(keys.insert(node.key).second) << node.name;
        previous_name = node.name;
    }
}

class AccessibilityIn : public testing::TestWithParam<const char*> {
  protected:
    static app_tests::Setup setup(const std::string& page, bool is_phone) {
        app_tests::Setup result = is_phone ? phone() : app_tests::Setup{.scenario = app_tests::quiet_scenario()};
        result.settings.language = GetParam();
        result.page = page;
        return result;
    }
};

INSTANTIATE_TEST_SUITE_P(Language, AccessibilityIn, testing::Values("en", "zh"),
                         [](const auto& test) { return std::string(test.param); });

TEST_P(AccessibilityIn, every_control_of_every_screen_and_its_menus_has_a_name) {
    std::vector<std::string> pages{"topic=elections",  "lesson=walkthrough", "challenge=elect-a-leader",
                                   "challenge=code-1", "question=electable", "question=reply",
                                   "lab=failover",     "scenario=story",     "trace=etcd",
                                   "topic=core",       "exam=practice"};
    for (const app::Place& place : app::places())
        pages.push_back("place=" + place.id);
    std::size_t turn = std::string_view(GetParam()) == "en" ? 0 : 1; // each page gets both kinds of screen
    for (const std::string& page : pages) {
        for (const bool is_phone : tests::in_turn(std::array{false, true}, turn++)) {
            Interface ui(setup(page, is_phone));
            ASSERT_FALSE(ui.overlays().notice && ui.overlays().notice->is_error) << page;
            expect_named_controls(ui, page);
            for (const AccessibleNode& node : nodes_of(ui)) {
                const bool is_collapsed = node.is_expanded.has_value() && !*node.is_expanded;
                if (!is_collapsed) continue;
                ui.program().accessibility().request({Kind::Press, node.key});
                expect_named_controls(ui, page + ", " + node.name);
            }
        }
    }
}

TEST_P(AccessibilityIn, every_control_of_the_exam_has_a_name) {
    const app_tests::TempFolder folder;
    store_exam_try(folder, 1);
    app_tests::Setup exam = setup("exam=practice", /*is_phone=*/false);
    exam.folder = folder.path();
    Interface ui(exam);
    while (ui.exists("practice.next")) {
        expect_named_controls(ui, ui.program().screen_reader_text());
        ui.click("practice.next");
    }
    expect_named_controls(ui, "overview");
    ui.choose({"practice_exam.finish", "practice_exam.finish_anyway"});
    expect_named_controls(ui, "result");
}

TEST_P(AccessibilityIn, every_control_of_the_dialogs_panels_and_tools_has_a_name) {
    Interface ui(setup("", /*is_phone=*/false));
    ui.pause_at(900 * sim::kMillisecond);
    ui.apply(app::Select{.target = render::NodeTarget{0}, .opens_card = true});
    for (int tab = 0; tab < app::kTabCount; ++tab) {
        ui.apply(app::ShowTab{static_cast<app::Tab>(tab)});
        expect_named_controls(ui, "tab " + std::to_string(tab));
    }
    for (const char* key : {"F6", "Esc", "M"}) {
        ui.press(key);
        expect_named_controls(ui, key);
    }
    std::vector<app::Dialog> dialogs;
    for (int dialog = app::Dialog::Open; dialog <= app::Dialog::Find; ++dialog)
        dialogs.emplace_back(static_cast<app::Dialog::Common>(dialog));
    for (int dialog = 0; dialog <= static_cast<int>(app::PlayDialog::ShowOfHands); ++dialog)
        dialogs.emplace_back(static_cast<app::PlayDialog>(dialog));
    for (const app::Dialog dialog : dialogs) {
        ui.apply(app::ShowDialog{dialog});
        expect_named_controls(ui, app_tests::describe(dialog));
        ui.apply(app::ShowDialog{app::Dialog::None});
    }
    for (const app::Feature& feature : app::features()) {
        for (const app::FeatureCommand& command : feature.commands) {
            if (command.is_offered != nullptr) continue; // it needs an open assignment
            ui.apply(command.action);
            expect_named_controls(ui, command.label);
        }
    }
    ui.apply(app::OpenLink{"#lab=failover&trials=5"});
    expect_named_controls(ui, "the result of an experiment");
    ASSERT_TRUE(find_node(ui, Role::Slider, ""));
}

TEST(Accessibility, a_card_that_is_scrolled_out_of_view_can_be_pressed) {
    Interface ui({.size = {800, 400}, .page = "topic=elections"});
    EXPECT_TRUE(find_node(ui, Role::Title, ui.program().catalog().get("topic.elections")));
    EXPECT_TRUE(find_node(ui, Role::Heading, ""));
    const std::vector<AccessibleNode> nodes = nodes_of(ui);
    const auto card =
        std::ranges::find_if(nodes, [](const auto& node) { return node.is_control() && node.rect.y > 400; });
    ASSERT_NE(card, nodes.end());
    ui.program().accessibility().request({Kind::Press, card->key});
    ui.run_frames();
    EXPECT_NE(ui.course_item(), nullptr);
}

TEST(Accessibility, a_dialog_hides_the_controls_under_it) {
    Interface ui({.page = "place=teach"});
    const auto covered = find_node(ui, Role::Button, "Practice");
    ASSERT_TRUE(covered);
    ui.apply(app::ShowDialog{app::Dialog::Help});
    for (const AccessibleNode& node : nodes_of(ui))
        EXPECT_EQ(node.area, AccessibleNode::Area::Dialog) << node.name;
    ui.program().accessibility().request({Kind::Press, covered->key});
    press_button(ui, "Close");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.program().screen().place(), "teach");
}

TEST(Accessibility, a_disabled_control_says_so_and_does_nothing) {
    Interface ui({.page = "question=safe"});
    EXPECT_TRUE(find_node(ui, Role::Button, "Next").value().is_disabled);
    const std::string question = ui.program().screen_reader_text();
    press_button(ui, "Next");
    EXPECT_EQ(ui.program().screen_reader_text(), question);
}

TEST(Accessibility, the_text_and_buttons_of_a_lesson_keep_their_keys_from_step_to_step) {
    Interface ui({.lesson = "walkthrough"});
    const auto text = find_node(ui, Role::Text, "one computer");
    const auto button = find_node(ui, Role::Button, "Continue");
    ASSERT_TRUE(text && button);
    press_button(ui, "Continue");
    ASSERT_EQ(ui.lesson()->step(), 1U);
    const std::vector<AccessibleNode> nodes = nodes_of(ui);
    const auto next_text = std::ranges::find(nodes, text->key, &AccessibleNode::key);
    ASSERT_NE(next_text, nodes.end());
    EXPECT_NE(next_text->name, text->name);
    EXPECT_NE(std::ranges::find(nodes, button->key, &AccessibleNode::key), nodes.end());
}

TEST(Accessibility, a_question_begins_with_its_title_and_has_its_logs_in_words) {
    Interface ui({.page = "question=electable"});
    const std::vector<AccessibleNode> nodes = nodes_of(ui);
    EXPECT_EQ(nodes.at(0).role, Role::Title);
    for (const render::TermTable::Row& row : quiz_of(ui).table().rows) {
        std::string log(1, raft::name_of(row.node));
        for (const raft::Term term : row.terms)
            log += " " + std::to_string(term);
        EXPECT_TRUE(find_node(ui, Role::Picture, log + ".")) << log;
    }
}

TEST(Accessibility, the_code_of_a_challenge_can_be_chosen_and_then_read) {
    Interface ui({.page = "challenge=code-1"});
    press_button(ui, "currentTerm, role = m.term, follower");
    EXPECT_TRUE(find_node(ui, Role::Code, "currentTerm, role = m.term, follower").value().is_current);
    EXPECT_FALSE(find_node(ui, Role::Code, "return yes").value().is_current);
}

TEST(Accessibility, a_node_has_its_facts_and_opens_its_menu) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 600 * sim::kMillisecond});
    EXPECT_NE(find_node(ui, Role::Button, "Node A").value().description.find("term"), std::string::npos);
    press_button(ui, "Node A");
    press_button(ui, "Crash");
    EXPECT_FALSE(ui.world().servers[0].up);
}

TEST(Accessibility, a_menu_button_opens_and_closes_its_menu) {
    Interface ui({.page = "place=teach"});
    for (const bool is_open : {true, false}) {
        press_button(ui, "Menu");
        EXPECT_EQ(find_node(ui, Role::Button, "Menu").value().is_expanded, is_open);
    }
}

TEST(Accessibility, a_field_can_be_filled_and_emptied) {
    Interface ui({.page = "place=practice"});
    ui.apply(app::OpenSetup{});
    press_button(ui, "Paste as text");
    expect_named_controls(ui, "set-up");
    for (const std::string text : {"1 1 2\n1 1\n1 3", ""}) {
        request(ui, Kind::Fill, Role::TextArea, "Logs", text);
        EXPECT_EQ(screen_as<app::SetupScreen>(ui).editor().text(), text);
        EXPECT_EQ(find_node(ui, Role::TextArea, "Logs").value().value, text);
    }
}

TEST(Speech, the_prediction_of_an_experiment_has_its_choices_and_its_verdict) {
    Interface ui({.page = "lab=failover"});
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("? 1: "));
    ui.type("1");
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("each votes for itself"));
}

TEST(Accessibility, a_slider_can_be_moved) {
    Interface ui({.page = "lab=failover"});
    ui.apply(app::OpenLink{"#lab=failover&trials=5"});
    const AccessibleNode before = find_node(ui, Role::Slider, "").value();
    request(ui, Kind::Increase, Role::Slider, before.name);
    EXPECT_NE(find_node(ui, Role::Slider, before.name).value().value, before.value);
}

TEST(Accessibility, the_choices_of_a_question_form_a_group) {
    Interface ui({.page = "question=possible"});
    EXPECT_EQ(find_node(ui, Role::Button, "Yes").value().group_name, "Choices");
    EXPECT_EQ(find_node(ui, Role::Button, "Next").value().group, 0U);
}

TEST(Speech, a_lesson_has_the_terms_of_the_logs_that_it_points_at_or_asks_about) {
    Interface ui({.settings = {.reduced_motion = true}, .lesson = "log-repair"});
    const std::string entries = "entries 1 to 3 from term 1, entry 4 from term 4.";
    ui.run_frames();
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("Log of (b): " + entries));
    EXPECT_THAT(find_node(ui, Role::Button, "Node (b)").value().description, HasSubstr(entries));
    const app::LessonPlayer& lesson = *ui.lesson();
    int questions = 0;
    for (int i = 0; i < 100 && !(lesson.is_last_step() && lesson.phase() == app::LessonPlayer::Phase::Finished); ++i) {
        if (lesson.is_asking()) {
            ++questions;
            EXPECT_THAT(ui.program().screen_reader_text(), testing::AllOf(HasSubstr("\n1: "), HasSubstr("\nLog of L")));
        }
        ui.key(ImGuiKey_PageDown);
    }
    EXPECT_GT(questions, 0);
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("Log of L, (a), (b), (c), (d), (e) and (f): "));
    EXPECT_THAT(ui.program().screen_reader_text(), EndsWith("End of the lesson."));
}

TEST(Speech, a_lesson_with_the_table_of_logs_has_their_commands_too) {
    Interface ui({.settings = {.reduced_motion = true}, .lesson = "state-machines"});
    ASSERT_TRUE(ui.lesson()->lesson().lesson.log_view);
    for (int i = 0; i < 100 && ui.program().screen_reader_text().find("Log of ") == std::string::npos; ++i)
        ui.key(ImGuiKey_PageDown);
    EXPECT_THAT(ui.program().screen_reader_text(), testing::ContainsRegex("Log of [^\n]*The log ends with: "));
}

// Returns the digit and the name of the first choice.
std::pair<std::size_t, std::string> first_choice_by_digit(const app::ExamQuestion& question,
                                                          const render::Catalog& catalog) {
    if (const auto* quiz = std::get_if<practice::Quiz>(&question.what)) {
        const std::string& choice = quiz->choices.front();
        return {app::digit_of_choice(*quiz, choice).value(), app::choice_text(*quiz, choice, catalog)};
    }
    const auto& situation = std::get<app::ExamSituation>(question.what);
    const lesson::Choice& choice = situation.question().choices[situation.order.front()];
    return {1, lesson::strip_markup(app::localized_text(choice.text, "en"))};
}

TEST(Speech, every_exam_question_has_its_choices_and_confirms_a_digit) {
    const app_tests::TempFolder folder;
    store_exam_try(folder, 1);
    Interface ui({.folder = folder.path(), .page = "exam=practice"});
    ASSERT_NE(exam_of(ui).shown_question(), nullptr);
    while (const app::ExamQuestion* question = exam_of(ui).shown_question()) {
        const std::string text = ui.program().screen_reader_text();
        const std::string asked = text.substr(0, text.find('\n'));
        const std::string after_question = asked.substr(asked.rfind('?'));
        int choices = 0;
        for (const AccessibleNode& node : nodes_of(ui)) {
            if (node.group_name != "Choices") continue;
            ++choices;
            EXPECT_THAT(after_question, HasSubstr(" " + node.name));
        }
        EXPECT_GE(choices, 2) << asked;
        const auto [digit, name] = first_choice_by_digit(*question, ui.program().catalog());
        ui.type(std::to_string(digit));
        EXPECT_THAT(ui.program().screen_reader_text(),
                    testing::AllOf(testing::StartsWith(asked), EndsWith("\nYour answer: " + name + ".")));
        ui.click("practice.next");
    }
}

TEST(Speech, a_drill_confirms_each_node_that_a_digit_selects_or_deselects) {
    Interface ui({.page = "question=electable"});
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("1: A; 2: B; 3: C"));
    for (const auto& [digit, words] : {std::pair("3", "\nYour answer: C."), std::pair("1", "\nYour answer: A and C."),
                                       std::pair("3", "\nYour answer: A."), std::pair("1", "\nNo node is selected.")}) {
        ui.type(digit);
        EXPECT_THAT(ui.program().screen_reader_text(), EndsWith(words));
    }
}

TEST(ReadingPage, is_offered_in_the_first_step_on_a_phone) {
    app_tests::Setup setup = phone();
    setup.lesson = "walkthrough";
    Interface ui(setup);
    ui.click("lesson_read");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::SaveText);
}

TEST(ReadingPage, is_saved_in_the_language_of_the_lesson) {
    Interface ui({.settings = {.language = "zh"}, .lesson = "vote-refused"});
    const std::filesystem::path path = ui.folder() / "lesson.html";
    save_as(ui, "lesson_read", path);
    const std::string page = app_tests::read_text_file(path);
    EXPECT_NE(page.find("<html lang=\"zh\">"), std::string::npos);
    EXPECT_NE(page.find("<figure id=\"" + ui.lesson()->content().id), std::string::npos);
}

} // namespace
