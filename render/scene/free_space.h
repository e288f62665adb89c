// Where a picture has space for text, and text that may cover links.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/geometry.h"
#include "render/scene/scene.h"
#include "render/scene/theme.h"

namespace render {

// Keeps track of occupied parts of the stage, so that text can be placed where it covers nothing.
class FreeSpace {
  public:
    explicit FreeSpace(Rect area) : area_(area) { occupied_.reserve(96); }

    void occupy(const Rect& rect) { occupied_.push_back(rect); }
    void occupy_disc(Point center, float radius) {
        // Approximates the disc by three rectangles, which leave the corners of its square free.
        const float half = 0.62F * radius;
        const float half_square = 0.7F * radius;
        occupy({center.x - half_square, center.y - half_square, 2 * half_square, 2 * half_square});
        occupy({center.x - radius, center.y - half, 2 * radius, 2 * half});
        occupy({center.x - half, center.y - radius, 2 * half, 2 * radius});
    }

    // Adds a thin line. Text may cover it, with a background of its own, if there is no better position.
    void add_line(Point a, Point b) { lines_.emplace_back(a, b); }
    bool is_crossed(const Rect& rect) const {
        return std::any_of(lines_.begin(), lines_.end(),
                           [&](const auto& line) { return line_touches(rect, line.first, line.second); });
    }

    // Returns whether the rectangle is inside the area and overlaps nothing.
    bool is_free(const Rect& rect) const {
        if (rect.x < area_.x || rect.y < area_.y || rect.right() > area_.right() || rect.bottom() > area_.bottom()) {
            return false;
        }
        return std::ranges::none_of(occupied_, [&](const Rect& other) { return overlap(rect, other); });
    }

  private:
    Rect area_;
    std::vector<Rect> occupied_;
    std::vector<std::pair<Point, Point>> lines_;
};

// Like write(), but if a link crosses the text, it gets a background that hides the link.
void write_over_links(Scene& scene, const FreeSpace& space, const Theme& theme, Point at, std::string text,
                      const TextFormat& style);

} // namespace render
