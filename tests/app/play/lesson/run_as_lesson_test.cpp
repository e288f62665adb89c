// Saving a run as a lesson.
#include "app/play/lesson/run_as_lesson.h"

#include <gmock/gmock.h>

#include "app/play/files/open_document.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/sim/cursor.h"
#include "tests/app/interface.h"
#include "tests/source_folder.h"

namespace app_tests {
namespace {

lesson::CompiledLesson checked_lesson_of(const file::Scenario& run) {
    auto loaded = app::read_lesson(app::write_run_as_lesson(run, "A \"title\"", "en"), "-");
    return lesson::check(std::get<app::LoadedLesson>(std::move(loaded)).lesson);
}

auto state_of_run_at(const sim::Config& config, const std::vector<sim::TimedInput>& inputs, sim::Time at) {
    sim::Cursor cursor(config);
    cursor.play(sim::InputSequence(inputs), at);
    return file::fingerprint(cursor.world());
}

TEST(RunAsLesson, each_step_ends_in_the_state_of_its_bookmark_in_shipped_runs_and_given_states) {
    for (const char* folder : {"assets/scenarios", "assets/counterexamples", "tests/compatibility/given-state"}) {
        for (const std::filesystem::path& path : app::json_files(tests::source_folder() / folder)) {
            SCOPED_TRACE(path);
            auto run = std::get<file::Scenario>(app::load_scenario(path.string()));
            const sim::Time end = run.until.value_or(sim::kSecond);
            // An input at the very time of a bookmark is the hardest case.
            const sim::Time middle = run.inputs.empty() ? 0 : run.inputs[run.inputs.size() / 2].at;
            run.bookmarks = {{middle, "one"}, {middle + 1, "two"}, {end + 2, "three"}};
            const lesson::CompiledLesson lesson = checked_lesson_of(run);
            EXPECT_THAT(lesson.defects, testing::IsEmpty());
            ASSERT_EQ(lesson.steps.size(), 3U);
            for (std::size_t step = 0; step < 3; ++step) {
                EXPECT_EQ(state_of_run_at(lesson.episodes[0].config, lesson.episodes[0].inputs, lesson.steps[step].end),
                          state_of_run_at(run.config, run.inputs, run.bookmarks[step].at()));
            }
        }
    }
}

TEST(RunAsLesson, is_valid_despite_a_long_wait_and_an_input_without_effect) {
    file::Scenario run = quiet_scenario(3);
    run.inputs = {{1000, sim::Kill{0}}, {2000, sim::Kill{0}}};
    run.bookmarks = {{70 * sim::kSecond, "late"}};
    const lesson::CompiledLesson lesson = checked_lesson_of(run);
    EXPECT_THAT(lesson.defects, testing::IsEmpty());
    EXPECT_EQ(lesson.steps.back().end, run.bookmarks[0].at());
}

TEST(RunAsLesson, what_the_teacher_does_after_a_bookmark_belongs_to_the_next_step) {
    Interface ui;
    ui.pause_at(sim::kSecond);
    ui.apply(app::SetBookmark{ui.session().now(), "All are up."});
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    ui.apply(app::SetBookmark{ui.session().now(), "A is down."});
    const lesson::CompiledLesson lesson = checked_lesson_of(ui.session().scenario());
    ASSERT_EQ(lesson.steps.size(), 2U);
    EXPECT_EQ(lesson.step(0).inputs.size(), 0U);
    EXPECT_EQ(lesson.step(1).inputs.size(), 1U);
    ui.press("Ctrl Z"); // the second bookmark
    ui.press("Ctrl Z");
    EXPECT_TRUE(ui.world().servers[0].up);
}

TEST(RunAsLesson, the_names_of_bookmarks_survive_a_crash_and_another_run) {
    const TempFolder folder;
    Interface({.scenario = quiet_scenario(), .folder = folder.path()}).apply(app::SetBookmark{0, "Nobody leads."});
    Interface ui({.offers_last_run = true, .folder = folder.path(), .page = "place=teach"});
    ui.choose({"teach.lesson"});
    EXPECT_TRUE(ui.enabled("accept"));
    ui.apply(app::OpenLink{"#scenario=story"});
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    EXPECT_THAT(read_text_file(folder.path() / "state" / "last.1.json"), testing::HasSubstr("Nobody leads."));
}

TEST(RunAsLesson, a_teacher_names_bookmarks_and_the_lesson_plays_at_once) {
    Interface ui;
    ui.choose({"place_teach", "teach.lesson"});
    EXPECT_FALSE(ui.enabled("accept"));
    ui.click("back_to_run");
    for (const sim::Time at : {300, 400}) {
        ui.pause_at(at * sim::kMillisecond);
        ui.press("B");
    }
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    ui.pause_at(sim::kSecond);
    ui.press("Shift B");
    ui.type("A is down.");
    ui.press("Esc");
    ui.press("Shift B");
    ui.click("step_text0");
    ui.type("All are up.");
    ui.click("accept");
    ui.apply(app::SaveTextFile{(ui.folder() / "mine.json").string()});

    ASSERT_NE(ui.lesson(), nullptr);
    EXPECT_EQ(ui.lesson()->lesson().steps.size(), 2U) << "the unnamed bookmark is not a step";
    EXPECT_THAT(ui.program().screen_reader_text(), testing::HasSubstr("All are up."));
    ui.apply(app::GoToStep{1});
    ui.apply(app::ContinueLesson{});
    EXPECT_THAT(ui.program().screen_reader_text(), testing::HasSubstr("A is down."));
    EXPECT_FALSE(ui.world().servers[0].up);
}

} // namespace
} // namespace app_tests
