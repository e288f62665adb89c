// A released step that has been divided keeps its number, so links, ticks and the position in a lecture mean the same.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "tests/app/interface.h"

namespace app_tests {
namespace {

TEST(DividedSteps, a_number_opens_the_first_part_and_the_address_of_each_part_leads_back_to_it) {
    Interface ui({.page = "place=learn"});
    ui.apply(app::OpenLink{"#lesson=possible-logs&beat=5"});
    EXPECT_EQ(ui.lesson()->content().id, "refused");
    const std::size_t count = ui.lesson()->lesson().steps.size();
    for (std::size_t step = 0; step < count; ++step) {
        ui.apply(app::GoToStep{step});
        const std::string address = ui.program().address();
        ui.apply(app::GoToStep{(step + 1) % count});
        ui.apply(app::OpenLink{"#" + address});
        EXPECT_EQ(ui.lesson()->step(), step) << address;
    }
}

TEST(DividedSteps, a_stored_tick_stays_and_a_new_one_needs_the_last_part) {
    const TempFolder folder;
    std::filesystem::create_directory(folder.path() / "state");
    std::ofstream(folder.path() / "state" / "lessons.json")
        << R"({"lessons": {"possible-logs": {"beat": "conclusion", "seen": {"four-checks": 5, "odd-but-possible": 4}},
                           "what-raft-tolerates": {"beat": "mtbf", "seen": {"majorities": 5, "crashes-not-lies": 3,
                                                                            "safety-and-timing": 3}},
                           "five-properties": {"beat": "log-matching", "seen": {"figure-3": 3}}}})";
    Interface ui({.folder = folder.path(), .page = "place=learn"});
    const app::Course& course = ui.program().course();
    EXPECT_TRUE(course.is_done(*course.find("lesson=possible-logs")));
    EXPECT_EQ(ui.program().workspace().lessons.resume_step("what-raft-tolerates"), 0U);
    ui.apply(app::OpenLink{"#lesson=what-raft-tolerates"});
    EXPECT_EQ(ui.lesson()->step(), 0U) << "a finished lesson restarts";
    ui.apply(app::OpenLink{"#lesson=five-properties"});
    EXPECT_EQ(ui.lesson()->content().id, "log-matching");

    ui.apply(app::OpenLink{"#lesson=state-machines&beat=6"});
    EXPECT_FALSE(ui.program().workspace().lessons.is_finished("state-machines"));
    ui.apply(app::ContinueLesson{});
    EXPECT_TRUE(ui.program().workspace().lessons.is_finished("state-machines"));
}

TEST(DividedSteps, a_lecture_resumes_at_a_stored_number_and_at_a_later_part) {
    Interface ui({.page = "place=learn"});
    ui.apply(app::OpenLink{"#topic=lecture-45&item=1&step=72"});
    EXPECT_EQ(ui.lesson()->content().id, "set-8-committed");
    ui.press("PgDn");
    ASSERT_EQ(ui.lesson()->content().id, "split-brain");
    const std::string address = ui.program().address();
    ui.apply(app::OpenLink{"#topic=lecture-45&item=1&step=1"});
    ui.apply(app::OpenLink{"#" + address});
    EXPECT_EQ(ui.lesson()->content().id, "split-brain");
}

} // namespace
} // namespace app_tests
