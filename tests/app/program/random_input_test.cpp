// Random keys and clicks: no assertion fails, and the run stays valid.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "tests/app/interface.h"
#include "tests/app/monkey.h"
#include "tests/sweep.h"

namespace {

using app_tests::Interface;
using app_tests::Monkey;

void expect_valid_run(Interface& ui) {
    const sim::Time now = ui.session().now();
    ASSERT_GE(now, 0);
    ASSERT_EQ(ui.world().now, now);
    const auto inputs = app_tests::inputs_of(ui.session());
    ASSERT_TRUE(std::ranges::is_sorted(inputs, {}, &sim::TimedInput::at));
    const auto written = file::write_scenario(ui.session().scenario());
    const auto read = file::read_scenario(written);
    ASSERT_TRUE(std::holds_alternative<file::Scenario>(read)) << written;
    EXPECT_EQ(file::current_inputs(std::get<file::Scenario>(read)), inputs);
    EXPECT_EQ(file::write_scenario(std::get<file::Scenario>(read)), written) << "including every branch";
    history::Run replayed(ui.session().run().config(), inputs);
    replayed.at(now); // until() needs a known position
    EXPECT_EQ(sim::digest(replayed.until(0, ui.session().position()).at(now)), sim::digest(ui.world()));
}

class RandomInput : public testing::TestWithParam<unsigned> {};

TEST_P(RandomInput, leaves_the_run_valid) {
    constexpr std::array kNodes{5, 1, 3, 9};
    const unsigned seed = GetParam();
    Interface ui({.scenario = app_tests::quiet_scenario(kNodes[seed % kNodes.size()]), .size = {1280, 720}});
    Monkey monkey(seed, ui);
    for (std::uint64_t i = 0; i < tests::run_count(50, 600); ++i) {
        // The file dialogs have their own tests, and a very long run would take too long to check.
        if (ui.overlays().dialog != app::Dialog::None) ui.program().apply(app::ShowDialog{});
        if (ui.session().now() > 30 * sim::kSecond) ui.program().apply(app::GoToStart{});
        monkey.random_input();
        if (HasFatalFailure()) return;
    }
    expect_valid_run(ui);
}

TEST_P(RandomInput, leaves_the_lesson_valid) {
    constexpr std::array kLessons{"walkthrough", "log-repair", "old-term-commit", "nine-nodes"};
    const unsigned seed = GetParam();
    Interface ui({.scenario = {}, .size = {1280, 720}, .lesson = kLessons[seed % kLessons.size()]});
    ui.program().apply(app::GoToStep{seed * 9});
    Monkey monkey(seed, ui);
    for (std::uint64_t i = 0; i < tests::run_count(30, 400); ++i) {
        if (ui.overlays().dialog != app::Dialog::None) ui.program().apply(app::ShowDialog{});
        if (ui.session().now() > 30 * sim::kSecond) ui.program().apply(app::ReturnToLesson{});
        if (ui.session().now() > 30 * sim::kSecond) ui.program().apply(app::GoToStart{});
        monkey.random_input();
        if (HasFatalFailure()) return;
    }
    expect_valid_run(ui);
    const app::LessonPlayer* lesson = ui.lesson();
    if (lesson == nullptr) return; // the random input left the lesson
    ui.program().apply(app::ShowRun{});
    ui.program().apply(app::ReturnToLesson{});
    const lesson::CompiledStep& step = lesson->compiled_step();
    EXPECT_GE(ui.session().now(), step.start);
    EXPECT_LE(ui.session().now(), step.end);
    history::Run run = lesson->lesson().episodes[step.episode].run();
    EXPECT_EQ(sim::digest(run.at(ui.session().now())), sim::digest(ui.session().world()));
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomInput, testing::Range(1U, 9U));

} // namespace
