// The notes of a lesson appear one by one, keep their places, and can be read on every screen.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/play/lesson/lesson_focus.h"
#include "render/scene/theme.h"
#include "render/stage/stage_scene.h"
#include "tests/app/interface.h"
#include "tests/picture/scene_checks.h"

namespace app_tests::lesson_notes {
namespace {

constexpr render::Rect kWideStage{0, 0, 1280, 480};

render::Scene scene_at(const lesson::CompiledLesson& lesson, std::string_view id, render::Rect area,
                       const std::string& language = "en") {
    const std::size_t step = lesson.find_step(id).value();
    const sim::World world = lesson.episodes[lesson.steps[step].episode].run().at(lesson.steps[step].end);
    const render::View view{.theme = &render::light_theme(), .catalog = &languages().get(language).catalog};
    return stage_scene(world, app::view_with_focus(view, app::focus_of(lesson, step, world), language), area);
}

std::optional<render::Point> position_of(const render::Scene& scene, std::string_view beginning) {
    for (const render::Shape& shape : scene.shapes) {
        const auto* text = std::get_if<render::Text>(&shape);
        if (text != nullptr && text->text.starts_with(beginning)) return text->at;
    }
    return std::nullopt;
}

TEST(LessonNotes, a_checklist_grows_without_moving) {
    const lesson::CompiledLesson lesson = shipped_lesson("possible-logs");
    EXPECT_FALSE(position_of(scene_at(lesson, "terms-in-order", kWideStage), "1. Terms"));
    const render::Scene second = scene_at(lesson, "fails-check-2", kWideStage);
    EXPECT_FALSE(position_of(second, "3. No term"));
    const render::Scene last = scene_at(lesson, "conclusion", kWideStage);
    EXPECT_EQ(position_of(second, "2. Same").value(), position_of(last, "2. Same").value());
    EXPECT_GT(position_of(last, "3. No term").value().y, position_of(last, "2. Same").value().y);
}

TEST(LessonNotes, a_note_stands_below_those_that_it_follows_from) {
    const render::Scene scene = scene_at(shipped_lesson("five-properties"), "conclusion", kWideStage);
    float previous = position_of(scene, "Election Safety").value().y;
    for (const char* title : {"Log Matching", "Leader Completeness", "State Machine Safety"}) {
        EXPECT_GT(position_of(scene, title).value().y, previous) << title;
        previous = position_of(scene, title).value().y;
    }
}

TEST(LessonNotes, a_phone_shows_them_in_place_of_the_cluster_only_in_the_steps_that_name_them) {
    const lesson::CompiledLesson lesson = shipped_lesson("five-properties");
    for (const render::Rect area : {render::Rect{0, 0, 360, 400}, render::Rect{0, 0, 400, 300}}) {
        for (const char* language : {"en", "zh"}) {
            const render::Scene notes = scene_at(lesson, "conclusion", area, language);
            EXPECT_FALSE(notes.has_ring);
            picture_tests::expect_readable(notes, render::light_theme());
            EXPECT_TRUE(scene_at(lesson, "b-wins", area, language).has_ring);
        }
    }
}

} // namespace
} // namespace app_tests::lesson_notes
