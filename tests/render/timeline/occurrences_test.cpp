// Highlighted rule occurrences lie on their lanes, and a safety violation's label has priority over all others.
#include "render/timeline/highlights.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "render/timeline/timeline_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

constexpr Rect kOccurrencesArea{0, 0, 1200, 260};

std::vector<Box> marks(const Scene& scene, const Theme& theme) {
    std::vector<Box> found;
    for (const Shape& shape : scene.shapes) {
        const auto* box = std::get_if<Box>(&shape);
        if (box != nullptr && box->stroke.color == theme.accent) found.push_back(*box);
    }
    return found;
}

TEST(Occurrences, are_drawn_at_their_times_and_filled_if_the_condition_held) {
    history::Run run = render_tests::with_leader_c();
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(1000));
    const View view = render_tests::view();
    const std::vector<Occurrence> occurrences{{ms(200), ms(200), 1, true}, {ms(600), ms(600), 3, false}};
    const Scene scene =
        timeline_scene(timeline, view, kOccurrencesArea, 0, ms(1000), ms(900), {.occurrences = occurrences});
    picture_tests::expect_readable(scene, *view.theme);
    const std::vector<Box> found = marks(scene, *view.theme);
    ASSERT_EQ(found.size(), 2U);
    const Rect lanes = lanes_area(kOccurrencesArea, view.font_size);
    EXPECT_NEAR(found[0].rect.center().x, lanes.x + 0.2F * lanes.width, 1);
    EXPECT_NEAR(found[1].rect.center().x, lanes.x + 0.6F * lanes.width, 1);
    EXPECT_LT(found[0].rect.y, found[1].rect.y);
    EXPECT_EQ(found[0].fill, view.theme->accent);
    EXPECT_EQ(found[1].fill, view.theme->surface);
}

TEST(Occurrences, are_merged_if_they_would_touch) {
    history::Run run = render_tests::with_leader_c();
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(1000));
    const View view = render_tests::view();
    std::vector<Occurrence> occurrences;
    for (int i = 0; i < 5000; ++i)
        occurrences.push_back({i * 100, i * 100, 2, true});
    const Scene scene =
        timeline_scene(timeline, view, kOccurrencesArea, 0, ms(1000), ms(900), {.occurrences = occurrences});
    EXPECT_EQ(marks(scene, *view.theme).size(), 1U);
}

TEST(Alarm, label_has_priority_over_all_other_marks) {
    history::Run run = render_tests::partitioned();
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(1000));
    const View view = render_tests::view();
    const std::vector<Alarm> alarms{{ms(310), "✗ Log Matching"}};
    const Scene scene = timeline_scene(timeline, view, kOccurrencesArea, 0, ms(1000), ms(900), {.alarms = alarms});
    picture_tests::expect_readable(scene, *view.theme);
    const bool labeled = std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text.starts_with("✗ Log Matching") && text->color == view.theme->trouble_text;
    });
    EXPECT_TRUE(labeled);
}

TEST(Alarm, label_takes_a_click_although_another_mark_lies_behind_it) {
    const TimelineItem alarm{.at = ms(10), .ended = ms(10), .target = TimeTarget{ms(10)}};
    const TimelineItem other{.at = ms(90), .ended = ms(90), .target = TimeTarget{ms(90)}};
    const std::vector<TimelineItemArea> areas{
        {other, {.target = other.target, .a = {90, 0}, .b = {90, 40}, .radius = 5, .rect = {}}},
        {alarm, {.target = alarm.target, .a = {}, .b = {}, .radius = 0, .rect = Rect{10, 0, 100, 20}}}};
    EXPECT_EQ(item_at(areas, {90, 10}), alarm);
    EXPECT_EQ(item_at(areas, {90, 30}), other);
}

} // namespace
} // namespace render
