// Computes and draws the lines between the groups of a partition, and their caption.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "raft/sim/cuts.h"
#include "render/geometry.h"
#include "render/stage/canvas.h"

namespace render {

using sim::Groups;
using Curve = std::vector<Point>;

// The groups as text: "A B | C D E".
std::string group_names(const Groups& groups, int nodes);

// Returns the curves within `area` on which `value` is zero, sampled on a grid of about `cell` pixels. A closed curve
// ends at its first point.
std::vector<Curve> zero_curves(const std::function<float(Point)>& value, Rect area, float cell);

// Returns a straight line between two groups if one fits, and otherwise smooth curves on which the two nearest groups
// are equally far away. They never touch a node or its label.
std::vector<Curve> compute_partition_lines(const StageCanvas& canvas, const Groups& groups);

// Draws the lines and their caption. Returns the rectangle of the caption; empty if there is none.
Rect draw_partition(const StageCanvas& canvas, const Groups& groups, const std::vector<Curve>& partition_lines);

} // namespace render
