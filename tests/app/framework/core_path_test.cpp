// The core path: it is short, it teaches each idea before it needs it, and the home page and Next follow it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/pages/recap.h"
#include "app/practice/drill.h"
#include "app/practice/quiz_text.h"
#include "raft/lesson/print.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using Items = std::vector<const app::CourseItem*>;

// Returns each idea that an item needs before an earlier item has taught it.
std::vector<std::string> untaught_ideas(const Items& order) {
    std::set<std::string> taught;
    std::vector<std::string> untaught;
    for (const app::CourseItem* item : order) {
        for (const std::string& idea : item->needs) {
            if (!taught.contains(idea)) untaught.push_back(item->key() + " needs " + idea);
        }
        taught.insert(item->teaches.begin(), item->teaches.end());
    }
    return untaught;
}

std::vector<std::string> drilled_cases(const app::CourseItem& item) {
    if (item.kind != app::kChallengeKind && item.kind != app::kQuestionKind) return {};
    return practice_helpers::cases_of_drill(item.id);
}

// The estimate of an item's time, as docs/lessons.md describes it.
constexpr double kWordsPerMinute = 150;
constexpr double kMinutesPerStep = 5.0 / 60;
constexpr double kMinutesPerDecision = 0.5;

double reading_minutes(std::string_view text) {
    return static_cast<double>(std::ranges::count(text, ' ') + 1) / kWordsPerMinute;
}

double lesson_minutes(const lesson::CompiledLesson& lesson) {
    double minutes = 0;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const lesson::Step& step = lesson.step(i);
        minutes += reading_minutes(step.text.in("en")) + kMinutesPerStep;
        if (!step.question) continue;
        minutes += reading_minutes(step.question->text.in("en")) + kMinutesPerDecision +
                   reading_minutes(step.question->explanation.in("en"));
    }
    return minutes;
}

double drill_minutes(const std::vector<std::string>& cases) {
    const render::Catalog& catalog = languages().get("en").catalog;
    double minutes = 0;
    for (const practice::Quiz& quiz : app::first_drill_round(cases, 1)) {
        for (const std::string& fact : app::quiz_facts(quiz, catalog))
            minutes += reading_minutes(fact);
        minutes += reading_minutes(app::quiz_question(quiz, catalog)) + kMinutesPerDecision +
                   reading_minutes(app::quiz_reason(quiz, catalog)) + reading_minutes(app::quiz_details(quiz, catalog));
    }
    return minutes;
}

double minutes_of_open_item(Interface& ui) {
    using namespace practice_helpers;
    if (!ui.program().is_on_page()) return lesson_minutes(ui.lesson()->lesson());
    if (is_on<app::TaskScreen>(ui)) {
        const app::Exercise& exercise = screen_as<app::TaskScreen>(ui).exercise();
        const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what);
        return reading_minutes(exercise.text.in("en")) + reading_minutes(exercise.task.why.in("en")) +
               (challenge == nullptr ? drill_minutes(exercise.task.cases)
                                     : static_cast<double>(challenge->par) * kMinutesPerDecision);
    }
    double minutes = 0;
    if (is_on<app::ExamScreen>(ui)) {
        for (const app::ExamQuestion& question : exam_of(ui).questions()) {
            minutes += reading_minutes(app::question_as_text(question, languages().get("en"))) + kMinutesPerDecision;
            const auto* situation = std::get_if<app::ExamSituation>(&question.what);
            if (situation == nullptr) continue;
            for (const lesson::Choice& choice : situation->question().choices)
                minutes += reading_minutes(choice.text.in("en"));
        }
        return minutes;
    }
    for (const std::string_view section : app::kRecapSections) {
        for (const std::string_view point : app::recap_points(section, ui.program().catalog()))
            minutes += reading_minutes(point);
    }
    return minutes;
}

TEST(CorePath, its_minutes_follow_from_words_and_questions_and_reach_the_exam_in_the_promised_time) {
    const TempFolder folder;
    practice_helpers::store_exam_try(folder, 1);
    Interface ui({.folder = folder.path(), .page = "place=learn"});
    int minutes = 0;
    const app::Course& course = ui.program().course();
    Items items = course.core_path().items();
    std::ranges::copy_if(course.topic("challenges")->items(), std::back_inserter(items),
                         [](const app::CourseItem* item) { return !item->is_core && !drilled_cases(*item).empty(); });
    for (const app::CourseItem* item : items) {
        ui.apply(app::OpenLink{"#" + item->key()});
        const double estimate = minutes_of_open_item(ui);
        // A card may allow a little more time than the estimate, but never less.
        EXPECT_GE(item->minutes, std::lround(estimate)) << item->key();
        EXPECT_LE(item->minutes, estimate * 1.1 + 1.5) << item->key();
        if (item->is_core) minutes += item->minutes;
    }
    EXPECT_THAT(std::string(ui.program().catalog().get("topic.core.about")),
                testing::HasSubstr("three and a half hours"));
    EXPECT_THAT(minutes, testing::AllOf(testing::Gt(180), testing::Le(210)));
}

// A text of the path, in the order in which the student reads them.
struct PathText {
    std::string location;
    std::string text;
    bool can_define = false; // it is the text of a step that is not the feedback to a question
};

std::vector<PathText> texts_of_path(const app::Course& course) {
    const render::Catalog& catalog = languages().get("en").catalog;
    std::vector<PathText> texts;
    for (const app::CourseItem* item : course.core_path().items()) {
        for (const practice::Quiz& quiz : app::first_drill_round(drilled_cases(*item), 1)) {
            for (const std::string& fact : app::quiz_facts(quiz, catalog))
                texts.push_back({item->key(), fact});
            texts.push_back({item->key(), std::string(app::quiz_legend(quiz, catalog))});
            texts.push_back({item->key(), app::quiz_question(quiz, catalog)});
            texts.push_back({item->key(), app::quiz_reason(quiz, catalog) + ' ' + app::quiz_details(quiz, catalog)});
        }
        if (item->kind != app::kLessonKind) continue;
        const lesson::CompiledLesson played = shipped_lesson(item->id);
        for (std::size_t i = 0; i < played.steps.size(); ++i) {
            const lesson::Step& step = played.step(i);
            const std::string location = item->key() + "&beat=" + step.id;
            const std::vector<lesson::Answer> answers = lesson::answers_at(played, i);
            if (step.question) texts.push_back({location, std::string(step.question->text.in("en"))});
            texts.push_back({location, std::string(step.text.in("en")), answers.empty()});
            for (const lesson::Answer& answer : answers)
                texts.push_back({location, std::string(played.step(answer.asked_at).question->explanation.in("en"))});
        }
    }
    return texts;
}

TEST(CorePath, first_uses_each_term_in_bold_in_a_step_that_is_not_the_feedback_to_a_question) {
    Interface ui({.page = "place=learn"});
    const std::vector<PathText> texts = texts_of_path(ui.program().course());
    for (const std::string term : {"majority",
                                   "quorum",
                                   "RPC",
                                   "split brain",
                                   "heartbeat",
                                   "partition",
                                   "currentTerm",
                                   "votedFor",
                                   "lastLogIndex",
                                   "prevLogIndex",
                                   "nextIndex",
                                   "matchIndex",
                                   "commitIndex",
                                   "leaderCommit",
                                   "lastApplied",
                                   "conflict",
                                   "consistency check",
                                   "state machine",
                                   "election restriction",
                                   "snapshot",
                                   "InstallSnapshot",
                                   "volatile",
                                   "configuration",
                                   "no-op",
                                   "session",
                                   "linearizab",
                                   "Byzantine",
                                   "Paxos",
                                   "CAP"}) {
        const auto uses_term = [&](const PathText& text) { return text.text.find(term) != std::string::npos; };
        const auto first = std::ranges::find_if(texts, uses_term);
        ASSERT_NE(first, texts.end()) << term;
        const auto is_bold_term = [&](const lesson::Span& span) {
            return span.bold && span.text.find(term) != std::string_view::npos;
        };
        EXPECT_TRUE(first->can_define && std::ranges::any_of(lesson::spans(first->text), is_bold_term))
            << term << " in " << first->location << ": " << first->text;
    }
}

TEST(CorePath, its_newest_lessons_have_steps_as_short_as_those_of_the_walkthrough) {
    for (const char* name :
         {"state-machines", "possible-logs", "five-properties", "what-raft-tolerates", "reads-in-brief", "why-raft"}) {
        const lesson::CompiledLesson played = shipped_lesson(name);
        std::size_t total = 0;
        for (std::size_t i = 0; i < played.steps.size(); ++i) {
            const auto words = static_cast<std::size_t>(std::ranges::count(played.step(i).text.in("en"), ' ')) + 1;
            EXPECT_LE(words, 30U) << name << ' ' << played.step(i).id;
            total += words;
        }
        EXPECT_LE(total, 23 * played.steps.size()) << name;
    }
}

TEST(CorePath, drills_the_comparison_of_logs_right_after_its_lesson) {
    Interface ui({.page = "place=learn"});
    const app::Course& course = ui.program().course();
    EXPECT_THAT(drilled_cases(*course.after(course.find("lesson=vote-refused"))),
                testing::IsSupersetOf({"vote-length", "vote-last-term"}));
}

TEST(CorePath, never_has_three_lessons_or_three_tasks_in_a_row) {
    Interface ui({.page = "place=learn"});
    std::string kinds;
    for (const app::CourseItem* item : ui.program().course().core_path().items())
        kinds += item->kind == app::kLessonKind ? 'L' : 'T';
    EXPECT_THAT(kinds, testing::Not(testing::AnyOf(testing::HasSubstr("LLL"), testing::HasSubstr("TTT"))));
}

TEST(CorePath, drills_every_case_that_the_exam_asks) {
    Interface ui({.page = "place=learn"});
    std::vector<std::string> drilled;
    for (const app::CourseItem* item : ui.program().course().core_path().items())
        std::ranges::copy(drilled_cases(*item), std::back_inserter(drilled));
    for (const app::ExamQuestion& question : app::exam_questions({}, {.number = 1, .edition = app::kExamEdition}))
        EXPECT_THAT(drilled, testing::Contains(std::get<practice::Quiz>(question.what).case_id));
}

TEST(CorePath, yes_and_no_are_about_equally_often_the_right_prediction) {
    Interface ui({.page = "place=learn"});
    std::map<lesson::Choice::Kind, double> counts;
    for (const app::CourseItem* item : ui.program().course().core_path().items()) {
        if (item->kind != app::kLessonKind) continue;
        const auto played = lesson::compile(std::get<app::LoadedLesson>(app::load_lesson(item->path)).lesson);
        for (std::size_t i = 0; i < played.steps.size(); ++i) {
            if (const auto& question = played.steps[i].question)
                ++counts[played.step(i).question->choices[question->correct].kind];
        }
    }
    const double yes = counts[lesson::Choice::Kind::Yes];
    EXPECT_NEAR(yes / (yes + counts[lesson::Choice::Kind::No]), 0.5, 0.1);
}

TEST(CorePath, the_recap_comes_just_before_the_exam_and_can_be_saved_for_printing) {
    Interface ui({.page = "recap=core"});
    practice_helpers::save_as(ui, "recap.print", ui.folder() / "recap.html");
    const auto html = std::get<std::string>(app::read_text_file((ui.folder() / "recap.html").string()));
    for (const char* subject : {"2f + 1", "Byzantine", "last included index", "State Machine Safety", "still leads",
                                "RPC", "quorum", "split brain", "linearizable"})
        EXPECT_THAT(html, testing::HasSubstr(subject));
    ui.choose({"next_item"});
    EXPECT_EQ(ui.course_item(), ui.program().course().exam());
}

TEST(CorePath, nothing_is_tested_before_it_is_taught) {
    Interface ui({.page = "place=learn"});
    const app::Course& course = ui.program().course();
    EXPECT_THAT(untaught_ideas(course.core_path().items()), testing::IsEmpty());

    // A topic may rely on the core items of the topics before it, but not on their other items.
    Items earlier_core;
    for (const app::Topic& topic : course.topics()) {
        if (!topic.is_subject()) continue;
        Items order = earlier_core;
        for (const app::CourseItem* item : topic.cards()) {
            order.push_back(item);
            if (item->is_core) earlier_core.push_back(item);
        }
        for (const app::CourseItem* item : topic.items()) {
            if (!item->has_card) order.push_back(item);
            // Every lesson teaches ideas, and no other item does. Only the very first item needs none.
            EXPECT_EQ(item->teaches.empty(), item->kind != app::kLessonKind) << item->key();
            EXPECT_EQ(item->needs.empty(), item == course.core_path().items().front()) << item->key();
        }
        EXPECT_THAT(untaught_ideas(order), testing::IsEmpty()) << topic.id;
    }
}

TEST(CorePath, a_topic_shows_its_core_items_first_and_next_leads_through_the_rest_in_the_order_of_its_page) {
    Interface ui({.size = {1600, 1400}, .page = "topic=log"});
    const app::Course& course = ui.program().course();
    const Items cards = course.topic("log")->cards();
    ASSERT_TRUE(cards.front()->is_core);
    ASSERT_FALSE(cards.back()->is_core);
    const auto position_of = [&](const app::CourseItem* item) {
        const render::Rect rect = ui.rect_of(item->key()).value();
        return std::pair(rect.y, rect.x);
    };
    EXPECT_TRUE(std::ranges::is_sorted(cards, {}, position_of));
    for (std::size_t i = 0; i < cards.size(); ++i) {
        if (cards[i]->is_core) continue;
        // The last card leads to the next topic, which is "safety".
        EXPECT_EQ(course.after(cards[i]), i + 1 < cards.size() ? cards[i + 1] : course.topic("safety")->cards().front())
            << cards[i]->key();
    }
}

TEST(CorePath, continue_prefers_what_is_half_done) {
    Interface ui({.page = "place=learn"});
    const auto continued = [&] {
        ui.choose({"place_learn", "continue_path"});
        return ui.course_item()->key();
    };
    ui.apply(app::OpenLink{"#lesson=pre-vote&beat=3"});
    EXPECT_EQ(continued(), "lesson=pre-vote");
    ui.apply(app::OpenLink{"#challenge=grant-a-vote"});
    ui.click("choice_yes");
    ui.apply(app::OpenLink{"#lesson=log-repair"});
    EXPECT_EQ(continued(), "challenge=grant-a-vote");
    ui.apply(app::OpenLink{"#lesson=terms-are-a-clock"});
    EXPECT_EQ(continued(), "lesson=terms-are-a-clock") << "a later drill must not come before its lesson";
}

TEST(CorePath, continue_stays_on_the_path_after_a_look_at_something_else) {
    Interface ui({.page = "place=learn"});
    ui.choose({"place_learn", "topic.core", "lesson=log-repair"});
    for (const char* link : {"#place=play", "#scenario=figure-8", "#recap=core", "#exam=practice"}) {
        ui.apply(app::OpenLink{link});
        ui.choose({"place_learn", "continue_path"});
        EXPECT_EQ(ui.course_item()->key(), "lesson=log-repair") << link;
    }
}

} // namespace
} // namespace app_tests
