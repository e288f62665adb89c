// Renders every step of every bundled lesson, and every bundled scenario, with the real fonts. Each picture must match
// the world and be readable.
#include <gtest/gtest.h>

#include "app/play/files/open_document.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/lesson/lesson_player.h"
#include "raft/file/text/name_text.h"
#include "render/scene/emphasis.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"
#include "render/stage/stage_scene.h"
#include "render/timeline/timeline_scene.h"
#include "tests/app/interface.h"
#include "tests/picture/scene_checks.h"
#include "tests/sweep.h"

namespace {

struct Window {
    render::Rect stage;
    render::Rect timeline;
    float font_size;
};

// Roughly the space that the panels leave in windows of 1280 × 720, 1600 × 1000 and 2560 × 1440.
constexpr Window kWindows[]{{{0, 0, 900, 440}, {0, 0, 1280, 170}, 14},
                            {{0, 0, 1130, 690}, {0, 0, 1600, 200}, 16},
                            {{0, 0, 1900, 1000}, {0, 0, 2560, 320}, 22}};

// Calls `check` for each window size in both languages, with the dark theme every third time. In the short size, these
// combinations take turns.
template <class Check>
void for_each_window(std::size_t turn, const Check& check) {
    for (const std::size_t i : tests::in_turn(std::array<std::size_t, 6>{0, 1, 2, 3, 4, 5}, turn)) {
        const Window& window = kWindows[i / 2];
        check(window, render::View{.theme = i % 3 == 2 ? &render::dark_theme() : &render::light_theme(),
                                   .catalog = &app_tests::languages().get(i % 2 == 0 ? "en" : "zh").catalog,
                                   .font_size = window.font_size});
    }
}

class StepScene : public testing::TestWithParam<std::string> {};

TEST_P(StepScene, matches_the_world_and_is_readable) {
    const lesson::CompiledLesson lesson = app_tests::shipped_lesson(GetParam());
    std::size_t turn = 0;
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        const lesson::CompiledStep& compiled = lesson.steps[step];
        for (const sim::Time at : {compiled.start, (compiled.start + compiled.end) / 2, compiled.end}) {
            const sim::World world = lesson.episodes[compiled.episode].run().at(at);
            const app::LessonFocus focus = app::focus_of(lesson, step, world);
            for_each_window(turn++, [&](const Window& window, render::View view) {
                view.speed = app::speed_of(lesson.step(step));
                const bool is_english = view.catalog == &app_tests::languages().get("en").catalog;
                view = app::view_with_focus(view, focus, is_english ? "en" : "zh");
                view.camera = {}; // a camera only enlarges a part of this view
                const render::Scene stage = stage_scene(world, view, window.stage);
                if (stage.has_ring) picture_tests::expect_stage(stage, world, view);
                picture_tests::expect_readable(stage, *view.theme);
            });
        }
        ASSERT_FALSE(HasFailure()) << lesson.step(step).id;
    }
}

// At the end of a step all animations are complete: a new leader has its star, votes are counted, and values have
// changed.
TEST_P(StepScene, ends_with_all_animations_complete) {
    const lesson::CompiledLesson lesson = app_tests::shipped_lesson(GetParam());
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        const lesson::CompiledStep& compiled = lesson.steps[step];
        const sim::World world = lesson.episodes[compiled.episode].run().at(compiled.end);
        render::View view{.theme = &render::light_theme(), .catalog = &app_tests::languages().get("en").catalog};
        view.speed = app::speed_of(lesson.step(step));
        view = app::view_with_focus(view, app::focus_of(lesson, step, world), "en");
        view.seconds_paused = render::kLongestEffect;
        const render::Scene settled = stage_scene(world, view, kWindows[0].stage);
        view.reduced_motion = true;
        EXPECT_EQ(settled, stage_scene(world, view, kWindows[0].stage)) << lesson.step(step).id;
    }
}

render::View view_at_end(const lesson::CompiledLesson& lesson, std::size_t step, const sim::World& world) {
    const render::View view{.theme = &render::light_theme(), .catalog = &app_tests::languages().get("zh").catalog};
    return app::view_with_focus(view, app::focus_of(lesson, step, world), "zh");
}

// Each text is replaced by nothing much, and by a sentence that names everything that a picture can show.
TEST_P(StepScene, does_not_depend_on_the_wording) {
    const lesson::CompiledLesson original = app_tests::shipped_lesson(GetParam());
    for (const char* text : {"…", "The leader B knows that C voted for A: log entry SET 5, commitIndex, matchIndex."}) {
        lesson::Lesson reworded = original.lesson;
        for (lesson::Chapter& chapter : reworded.chapters) {
            for (lesson::Step& step : chapter.steps) {
                step.text = app::in_all_languages(app_tests::languages(), [&](const render::Catalog&) { return text; });
                if (step.question) step.question->text = step.text;
            }
        }
        const lesson::CompiledLesson other = lesson::compile(std::move(reworded));
        for (std::size_t step = 0; step < original.steps.size(); ++step) {
            const sim::World world = original.episodes[original.steps[step].episode].run().at(original.steps[step].end);
            EXPECT_EQ(stage_scene(world, view_at_end(other, step, world), kWindows[0].stage),
                      stage_scene(world, view_at_end(original, step, world), kWindows[0].stage))
                << original.step(step).id;
        }
    }
}

// The picture does not read the text, so the lesson's keys must agree with it.
TEST_P(StepScene, dims_no_node_that_its_text_names) {
    const lesson::CompiledLesson lesson = app_tests::shipped_lesson(GetParam());
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        const sim::World world = lesson.episodes[lesson.steps[step].episode].run().at(lesson.steps[step].end);
        const render::View view = view_at_end(lesson, step, world);
        if (!render::highlights_anything(view, world)) continue;
        for (const std::string& language : lesson.lesson.languages) {
            const std::string text = lesson::strip_markup(lesson.step(step).text.in(language));
            for (const render::Mention& mention :
                 render::find_mentions(text, {world.node_count(), world.config.names})) {
                if (mention.kind != render::Mention::Kind::Node) continue;
                EXPECT_TRUE(is_emphasized(
                    view, world,
                    render::NodeTarget{*file::find_node(mention.text, world.node_count(), world.config.names)}))
                    << lesson.step(step).id << ": " << mention.text;
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Lessons, StepScene, testing::ValuesIn(app_tests::shipped_names("lessons")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

class ScenarioScene : public testing::TestWithParam<std::string> {};

TEST_P(ScenarioScene, matches_the_world_and_is_readable) {
    const auto path = app_tests::assets() / "scenarios" / (GetParam() + ".json");
    const auto opened = app::open_file(path.string());
    const auto& scenario = std::get<file::Scenario>(opened);
    history::Run run(scenario.config, scenario.inputs);
    const sim::Time until = scenario.until.value_or(3 * sim::kSecond);
    std::size_t turn = 0;
    for (sim::Time at = 0; at <= until; at += until / 60 + 1) {
        const sim::World& world = run.at(at);
        const sim::Time from = std::max<sim::Time>(0, at - 1350 * sim::kMillisecond);
        const sim::Time to = from + 1500 * sim::kMillisecond;
        const render::Timeline timeline = render::timeline_of(run.history(0), from, to);
        for_each_window(turn++, [&](const Window& window, render::View view) {
            view.visible.log_table = true;
            const render::Scene with_table = stage_scene(world, view, window.stage);
            picture_tests::expect_stage(with_table, world, view);
            picture_tests::expect_readable(with_table, *view.theme);
            view.visible.log_table = false;
            const render::Scene stage = stage_scene(world, view, window.stage);
            const render::Scene timeline_picture = timeline_scene(timeline, view, window.timeline, from, to, at);
            picture_tests::expect_stage(stage, world, view);
            picture_tests::expect_readable(stage, *view.theme);
            picture_tests::expect_timeline(timeline_picture, timeline, view, from, to, at);
            picture_tests::expect_readable(timeline_picture, *view.theme);
        });
        ASSERT_FALSE(HasFailure()) << at;
    }
}

INSTANTIATE_TEST_SUITE_P(Scenarios, ScenarioScene, testing::ValuesIn(app_tests::shipped_names("scenarios")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

} // namespace
