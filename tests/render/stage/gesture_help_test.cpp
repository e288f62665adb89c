// Each gesture's picture stays in its frame.
#include "render/stage/gesture_picture.h"

#include <gtest/gtest.h>

namespace render {
namespace {

std::vector<Point> extent(const Shape& shape) {
    if (const auto* line = std::get_if<Line>(&shape)) return {line->from, line->to};
    if (const auto* line = std::get_if<Polyline>(&shape)) return line->points;
    if (const auto* polygon = std::get_if<Polygon>(&shape)) return polygon->points;
    if (const auto* box = std::get_if<Box>(&shape))
        return {{box->rect.x, box->rect.y}, {box->rect.right(), box->rect.bottom()}};
    if (const auto* circle = std::get_if<Circle>(&shape)) {
        const Point half_size{circle->radius, circle->radius};
        return {circle->center - half_size, circle->center + half_size};
    }
    if (const auto* arc = std::get_if<Arc>(&shape)) {
        const Point half_size{arc->radius, arc->radius};
        return {arc->center - half_size, arc->center + half_size};
    }
    return {std::get<Text>(shape).at};
}

TEST(GestureHelp, pictures_stay_in_their_frames) {
    constexpr float kEm = 14;
    constexpr Rect kHelpArea{100, 50, 15 * kEm, 6.4F * kEm};
    for (const Theme* theme : {&light_theme(), &dark_theme()}) {
        for (const GestureHelp& gesture : gesture_helps()) {
            const Scene scene = gesture_help_scene(gesture, *theme, kHelpArea, kEm);
            for (const Shape& shape : scene.shapes) {
                for (const Point point : extent(shape))
                    EXPECT_TRUE(grown(kHelpArea, 1).contains(point))
                        << gesture.text_key << ": " << point.x << ", " << point.y;
            }
        }
    }
}

} // namespace
} // namespace render
