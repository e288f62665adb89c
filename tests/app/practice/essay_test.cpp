// The essay questions: each has a model answer, nothing is scored, and what the student writes is kept.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/practice/ui/essay_screen.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

TEST(Essays, each_has_its_texts_in_every_language_and_a_lesson_on_the_core_path) {
    Interface ui({.page = "place=learn"});
    for (const std::string_view idea : app::kEssayIdeas) {
        const app::CourseItem* lesson = ui.program().course().lesson_about(idea);
        EXPECT_TRUE(lesson != nullptr && lesson->is_core) << idea;
        for (const app::Language& language : languages().all()) {
            for (const char* suffix : {"", ".answer", ".1", ".2", ".3"})
                EXPECT_TRUE(language.catalog.contains("essay." + std::string(idea) + suffix)) << idea << suffix;
        }
    }
}

TEST(Essays, hide_the_model_answer_at_first_and_keep_what_the_student_writes_and_checks) {
    const TempFolder folder;
    const app_tests::Setup setup{.folder = folder.path(), .page = "essay=core"};
    {
        Interface ui(setup);
        EXPECT_FALSE(ui.exists("point_1"));
        practice_helpers::fill_field(ui, "essay_timing", "To break ties 1 2");
        ui.choose({"essay.show", "point_2"});
    }
    Interface ui(setup);
    EXPECT_THAT(ui.program().screen_reader_text(), testing::StartsWith("Question 2 of 10"));
    const app::Work& work = app::practice_state(ui.program().workspace()).progress.find("essays");
    EXPECT_THAT(work.answers.at("timing"), testing::ElementsAre("To break ties 1 2", "", "checked", ""));
}

TEST(Essays, a_long_answer_wraps_and_is_stored_as_typed) {
    Interface ui({.size = {393, 660}, .page = "essay=core"});
    const float height = ui.rect_of("essay_timing").value().height;
    std::string expected;
    for (int i = 0; i < 4; ++i)
        expected += "Random timeouts resolve split votes. 随机超时可以化解选票被瓜分的情况。";
    practice_helpers::fill_field(ui, "essay_timing", expected);
    ui.key(ImGuiKey_Enter);
    ui.type("More");
    ui.run_frames();
    EXPECT_GT(ui.rect_of("essay_timing").value().height, height);
    const auto stored = [&] {
        return app::practice_state(ui.program().workspace()).progress.find("essays").answers.at("timing").front();
    };
    EXPECT_EQ(stored(), expected + "\nMore");
    for (std::size_t presses = 0; presses < expected.size() && !stored().empty(); ++presses)
        ui.key(ImGuiKey_Backspace);
    EXPECT_EQ(stored(), "");
}

TEST(Essays, earn_a_tick_without_a_score_once_every_model_answer_is_seen) {
    Interface ui({.page = "essay=core"});
    const app::CourseItem& item = *ui.course_item();
    for (std::size_t step = 1; step < 2 * app::kEssayIdeas.size(); ++step) {
        EXPECT_FALSE(ui.program().course().is_done(item));
        ui.press("PgDn");
    }
    EXPECT_TRUE(ui.program().course().is_done(item));
    EXPECT_EQ(practice_helpers::card_score(ui, "essay=core"), "");
}

} // namespace
} // namespace app_tests
