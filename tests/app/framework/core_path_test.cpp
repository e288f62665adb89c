// The core path: it is short, it teaches each idea before it needs it, and the home page and Next follow it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/app/interface.h"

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

TEST(CorePath, takes_two_hours_in_which_lessons_and_tasks_alternate) {
    Interface ui({.page = "place=learn"});
    const Items path = ui.program().course().core_path().items();
    EXPECT_LE(path.size(), 25U);
    int minutes = 0;
    for (std::size_t i = 0; i < path.size(); ++i) {
        if (path[i]->is_core) minutes += path[i]->minutes;
        EXPECT_EQ(path[i]->kind == app::kLessonKind, i % 2 == 0) << path[i]->key();
    }
    EXPECT_THAT(minutes, testing::AllOf(testing::Gt(90), testing::Le(120)));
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

TEST(CorePath, the_main_button_stays_on_the_path_and_another_one_continues_a_detour) {
    Interface ui({.page = "place=learn"});
    EXPECT_FALSE(ui.exists("continue_detour"));
    ui.apply(app::OpenLink{"#lesson=pre-vote&beat=3"});
    ui.choose({"place_learn", "continue_detour"});
    EXPECT_EQ(ui.program().screen().item()->key(), "lesson=pre-vote");
    ui.choose({"place_learn", "continue_path"});
    EXPECT_EQ(ui.program().screen().item()->key(), "lesson=walkthrough");

    ui.choose({"place_learn", "topic.core", "lesson=log-repair"});
    for (const char* link : {"#place=play", "#scenario=figure-8", "#exam=practice"}) {
        ui.apply(app::OpenLink{link});
        ui.choose({"place_learn", "continue_path"});
        EXPECT_EQ(ui.program().screen().item()->key(), "lesson=log-repair") << link;
    }
}

} // namespace
} // namespace app_tests
