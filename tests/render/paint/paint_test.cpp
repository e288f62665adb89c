#include "render/paint/paint.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numbers>

#include "render/paint/line_patterns.h"
#include "render/scene/draw.h"

namespace render {
namespace {

float length_of(std::span<const Point> path) {
    float length = 0;
    for (std::size_t i = 1; i < path.size(); ++i)
        length += distance(path[i - 1], path[i]);
    return length;
}

TEST(Dashes, dashes_keep_their_length_around_corners) {
    const Point path[]{{0, 0}, {25, 0}, {25, 40}};
    std::vector<float> lengths;
    for_each_dash(path, false, 10, 5, [&](std::span<const Point> dash) { lengths.push_back(length_of(dash)); });
    ASSERT_EQ(lengths.size(), 5U);
    for (std::size_t i = 0; i < 4; ++i)
        EXPECT_NEAR(lengths[i], 10, 1e-3);
    EXPECT_NEAR(lengths[4], 5, 1e-3) << "the last one is cut by the end";
}

TEST(Dashes, closed_path_returns_to_its_start) {
    const Point square[]{{0, 0}, {10, 0}, {10, 10}, {0, 10}};
    float drawn = 0;
    for_each_dash(square, true, 4, 4, [&](std::span<const Point> dash) { drawn += length_of(dash); });
    EXPECT_NEAR(drawn, 20, 1e-3);
}

TEST(Dashes, box_outline_goes_once_around_the_rounded_box) {
    std::vector<Point> outline = box_outline({10, 10, 40, 20}, 6);
    ASSERT_FALSE(outline.empty());
    // Every point is as far from the box of the corners' centers as the corners are rounded.
    for (const Point p : outline)
        EXPECT_NEAR(distance(p, {std::clamp(p.x, 16.0F, 44.0F), std::clamp(p.y, 16.0F, 24.0F)}), 6, 0.01);
    outline.push_back(outline.front());
    EXPECT_NEAR(length_of(outline), 2 * (28 + 8) + 2 * std::numbers::pi * 6, 0.5);
}

TEST(Dashes, outline_of_a_pill_has_a_direction_at_every_point) {
    const std::vector<Point> outline = box_outline({10, 10, 30, 20}, 10);
    ASSERT_FALSE(outline.empty());
    for (std::size_t i = 0; i < outline.size(); ++i)
        EXPECT_GT(distance(outline[i], outline[(i + 1) % outline.size()]), 0.1F) << i;
}

TEST(Hatching, lines_end_on_the_circle) {
    const Point center{50, 50};
    const std::vector<Line> lines = hatch_circle(center, 20, 5);
    EXPECT_GE(lines.size(), 7U);
    for (const Line& line : lines) {
        EXPECT_NEAR(distance(line.from, center), 20, 0.01);
        EXPECT_NEAR(distance(line.to, center), 20, 0.01);
    }
}

TEST(Hatching, lines_stay_within_the_box) {
    const Rect box{10, 10, 60, 8};
    const std::vector<Line> lines = hatch_box(box, 4);
    EXPECT_GE(lines.size(), 10U);
    for (const Line& line : lines) {
        for (const Point p : {line.from, line.to}) {
            EXPECT_GE(p.x, box.x - 0.01F);
            EXPECT_LE(p.x, box.right() + 0.01F);
            EXPECT_GE(p.y, box.y - 0.01F);
            EXPECT_LE(p.y, box.bottom() + 0.01F);
        }
    }
}

} // namespace
} // namespace render
