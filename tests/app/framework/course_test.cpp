// Tests that every shipped item is in the course, that each offers a next item, and that progress is saved.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "raft/practice/question_cases.h"
#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

std::string key_of_open_item(Interface& ui) {
    const app::CourseItem* item = ui.course_item();
    return item == nullptr ? "" : item->key();
}

void finish_lesson(Interface& ui) {
    while (!ui.is_finished())
        ui.program().apply(app::ContinueLesson{});
    ui.run_frames();
}

TEST(Course, everything_shipped_is_in_a_topic_and_opens_from_its_card_or_from_the_list_of_its_kind) {
    std::set<std::string> missing; // the keys of the shipped items that have not been opened yet
    for (const auto& [folder, prefix] : {std::pair{"lessons", "lesson="},
                                         {"scenarios", "scenario="},
                                         {"counterexamples", "breaks="},
                                         {"experiments", "lab="}}) {
        for (const std::string& name : shipped_names(folder))
            missing.insert(prefix + name);
    }
    const auto challenges = std::get<app::Assignment>(app::load_challenges(assets()));
    for (const app::Exercise& exercise : challenges.exercises)
        missing.insert("challenge=" + exercise.id);
    for (const std::string_view kind : lesson::kQuestionKinds)
        missing.insert("question=" + std::string(kind));

    Interface ui({.size = {1280, 720}, .page = "place=learn"});
    const app::Course& course = ui.program().course();
    for (const std::string_view topic : lesson::kTopics) {
        ui.click("topic." + std::string(topic));
        for (const app::CourseItem* item : course.topic(topic)->items()) {
            const int topic_page = ui.program().visit();
            if (item->has_card) {
                ui.choose({item->key()});
            } else if (item->kind == app::kScenarioKind) {
                ui.choose({"topic.scenarios", item->key()});
            } else if (item->kind == app::kLessonKind) {
                const app::CourseItem* sibling = course.topic(topic)->section_of(item)->items.front();
                ui.choose({sibling->key(), "title_menu", "related", item->key()});
            } else {
                ui.choose({"course.counterexamples", "all_flaws", "break_" + item->id});
            }
            EXPECT_EQ(missing.erase(key_of_open_item(ui)), 1U) << item->key();
            EXPECT_GT(item->minutes, 0) << item->key();
            ui.program().return_to(topic_page);
            ui.run_frames();
            while (course.picture(item->key()) == nullptr && course.lacks_picture())
                ui.run_frames(1);
            EXPECT_NE(course.picture(item->key()), nullptr) << item->key();
        }
        ui.click("back");
    }
    // The course has seeded tasks in place of these challenges. Stored links and assignments still open the old ones.
    ASSERT_THAT(missing,
                testing::ElementsAre("challenge=does-it-match", "challenge=how-far-to-commit", "challenge=one-vote",
                                     "challenge=what-to-remove", "challenge=whose-log-is-newer"));
    for (const std::string& key : missing) {
        ui.apply(app::OpenLink{"#" + key});
        EXPECT_EQ(key_of_open_item(ui), key);
    }
}

TEST(Course, each_topic_has_three_challenges_and_practice_lists_them_all) {
    Interface ui({.page = "place=practice"});
    const app::Course& course = ui.program().course();
    for (const std::string_view topic : lesson::kTopics) {
        const std::vector<const app::CourseItem*> items = course.topic(topic)->items();
        EXPECT_GE(std::ranges::count(items, app::kChallengeKind, &app::CourseItem::kind), 3) << topic;
        for (const app::CourseItem* item : items) {
            EXPECT_EQ(course.topic("challenges")->section_of(item) != nullptr,
                      item->kind == app::kChallengeKind || item->kind == app::kQuestionKind)
                << item->key();
        }
    }
}

TEST(Course, every_list_has_its_texts_and_a_lecture_plan_fits_its_time) {
    Interface ui({.page = "place=teach"});
    const app::Course& course = ui.program().course();
    for (const app::Topic& topic : course.topics()) {
        EXPECT_TRUE(ui.program().catalog().contains("topic." + topic.id + ".about")) << topic.id;
        for (const app::Topic::Section& section : topic.sections)
            EXPECT_FALSE(section.title.in("en").starts_with("section."));
    }
    for (const int length : {45, 90}) {
        int minutes = 0;
        for (const app::CourseItem* item : course.topic("lecture-" + std::to_string(length))->items())
            minutes += item->minutes;
        // A plan fills more than three quarters of the lecture, and leaves at least four minutes free.
        EXPECT_THAT(minutes, testing::AllOf(testing::Gt(length * 3 / 4), testing::Le(length - 4)));
    }
}

TEST(Course, each_kind_of_ending_offers_the_next_item_and_is_remembered) {
    const TempFolder folder;
    {
        Interface ui({.folder = folder.path(), .page = "lesson=old-term-commit"});
        finish_lesson(ui);
        ui.click("lesson_next");
        ASSERT_EQ(key_of_open_item(ui), "question=safe");
        ui.choose({"title_menu", "related", "scenario=figure-8"});
        EXPECT_FALSE(ui.exists("next_item"));
        ui.press("End");
        ui.click("next_item");
        ASSERT_EQ(key_of_open_item(ui), "lesson=answered-then-cut-off");
        ui.apply(app::GoBack{});
        ui.choose({"title_menu", "related", "breaks=commit_only_current_term"});
        finish_lesson(ui);
        ui.click("lesson_next");
        EXPECT_EQ(key_of_open_item(ui), "lesson=answered-then-cut-off");

        // The first three items are only opened, so they must not count as done below.
        for (const char* link :
             {"#challenge=figure-8", "#breaks=commit_scan_stops", "#question=possible", "#question=safe"})
            ui.apply(app::OpenLink{link});
        for (std::size_t i = 0; i < practice::cases_of(lesson::QuestionKind::Safe).size(); ++i) {
            ui.apply(app::GiveAnswer{{}, practice_helpers::quiz_of(ui).quiz().correct});
            ui.click("practice.next");
        }
        EXPECT_EQ(key_of_open_item(ui), "challenge=commit-after-an-election");
        ui.apply(app::OpenLink{"#challenge=elect-a-leader"});
        ui.choose({"timeout A", "deliver 1", "deliver 2"});
        ui.run_frames(60); // the deciding vote lands
        EXPECT_TRUE(ui.exists("next_item"));
    }
    Interface ui({.folder = folder.path(), .page = "place=learn"});
    const app::Course& course = ui.program().course();
    for (const char* key : {"lesson=old-term-commit", "scenario=figure-8", "breaks=commit_only_current_term",
                            "question=safe", "challenge=elect-a-leader"})
        EXPECT_TRUE(course.is_done(*course.find(key))) << key;
    for (const char* key : {"challenge=figure-8", "breaks=commit_scan_stops", "question=possible"})
        EXPECT_FALSE(course.is_done(*course.find(key))) << key;
    ui.click("continue_path");
    EXPECT_EQ(key_of_open_item(ui), "lesson=terms-are-a-clock");
}

TEST(Course, a_lecture_plan_leads_on_in_its_own_order) {
    Interface ui({.page = "place=teach"});
    ui.choose({"topic.lecture-45", "item3"});
    finish_lesson(ui);
    ui.press("PgDn");
    ui.press("PgDn");
    EXPECT_EQ(key_of_open_item(ui), "lesson=vote-refused");
    ui.apply(app::OpenNextItem{});
    EXPECT_EQ(key_of_open_item(ui), "challenge=make-e-the-leader");
}

TEST(Course, continues_a_lesson_from_an_older_progress_file) {
    const TempFolder folder;
    std::filesystem::create_directory(folder.path() / "state");
    std::ofstream(folder.path() / "state" / "lessons.json") << R"({"lessons": {"walkthrough": {"beat": "silence"}}})";
    Interface ui({.folder = folder.path(), .page = "place=learn"});
    ui.click("continue_path");
    EXPECT_EQ(ui.lesson()->content().id, "silence");
}

TEST(Course, lists_a_teachers_lesson_under_its_topic_from_then_on) {
    const TempFolder folder;
    const std::string path = (folder.path() / "Week 1.json").string();
    std::ofstream(path) << R"({ "raftarium": 1, "languages": ["en"], "title": { "en": "Mine" }, "topic": "safety",
        "chapters": [{ "id": "c", "title": { "en": "C" }, "world": {},
                       "beats": [{ "id": "b", "text": { "en": "Look." } }] }] })";
    {
        Interface ui({.folder = folder.path(), .page = "place=learn"});
        EXPECT_FALSE(ui.exists("topic.own"));
        ui.apply(app::OpenFile{path});
    }
    Interface ui({.folder = folder.path(), .page = "place=learn"});
    for (const char* page : {"topic.own", "topic.safety", "place_teach"}) {
        ui.choose({"place_learn", page, "lesson=" + path});
        EXPECT_EQ(ui.program().screen().title(), "Mine") << page;
        EXPECT_THAT(ui.program().screen().address(), testing::Not(testing::HasSubstr("Week")));
    }
}

TEST(Course, a_file_without_core_items_leads_through_all_its_topics_and_still_has_the_exam) {
    const TempFolder folder;
    std::filesystem::copy(assets() / "lessons", folder.path() / "lessons");
    std::ofstream(folder.path() / "course.json") << R"({"topics": [
        {"id": "elections", "place": "learn", "sections": [{"id": "start", "items": [{"lesson": "walkthrough"}]}]},
        {"id": "log", "place": "learn", "sections": [{"id": "repair", "items": [{"lesson": "log-repair"}]}]}]})";
    Interface ui({.assets = folder.path()});
    const app::Course& course = ui.program().course();
    EXPECT_THAT(course.core_path().sections, testing::IsEmpty());
    EXPECT_NE(course.find("exam=practice"), nullptr);
    EXPECT_EQ(course.after(course.find("lesson=walkthrough")), course.find("lesson=log-repair"));
    ui.apply(app::OpenLink{"#lesson=log-repair"});
    EXPECT_EQ(course.item_to_continue(), course.find("lesson=log-repair"));
}

TEST(Course, leaves_out_the_items_of_a_missing_feature_only_if_their_kind_is_optional) {
    const TempFolder folder;
    for (const std::string kind : {"video", "vidoe"}) { // the misspelled kind is not optional
        std::ofstream(folder.path() / "course.json") << R"({"optional_kinds": ["video"], "topics": [
            {"id": "log", "place": "learn", "sections": [{"id": "repair", "items": [{")" +
                                                            kind + R"(": "a"}]}]}]})";
        Interface ui({.assets = folder.path()});
        EXPECT_THAT(ui.program().course().topic("log")->items(), testing::IsEmpty());
        EXPECT_EQ(ui.program().course().problem().has_value(), kind == "vidoe");
    }
}

TEST(Course, a_damaged_file_names_its_problem_and_loses_no_lesson) {
    const TempFolder folder;
    std::filesystem::create_directory(folder.path() / "lessons");
    std::filesystem::copy(assets() / "lessons" / "timing.json", folder.path() / "lessons");
    std::ofstream(folder.path() / "course.json") << R"({"topics": [{"id": "a", "place": "learn", "sections": 3}]})";
    Interface ui({.assets = folder.path()});
    const app::Course& course = ui.program().course();
    EXPECT_EQ(course.problem().value().location, "topics[0].sections");
    EXPECT_EQ(course.topic_of(course.find("lesson=timing")), course.topic("own"));
}

} // namespace
} // namespace app_tests
