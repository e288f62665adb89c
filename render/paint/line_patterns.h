// Computes the geometry of dashed lines and hatched shapes.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "render/scene/scene.h"

namespace render {

// Splits a line into dashes and calls `stroke` with the points of each, bends included. `dash` and `gap` are in pixels.
void for_each_dash(std::span<const Point> path, bool closed, float dash, float gap,
                   const std::function<void(std::span<const Point>)>& stroke);

// The outline of a rounded rectangle, clockwise. The first point is not repeated at the end.
std::vector<Point> box_outline(const Rect& rect, float rounding);

// The lines that hatch a shape, from lower left to upper right, `pitch` pixels apart. Their strokes are empty; the
// caller chooses one.
std::vector<Line> hatch_circle(Point center, float radius, float pitch);
std::vector<Line> hatch_box(const Rect& rect, float pitch);

} // namespace render
