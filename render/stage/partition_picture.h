// Computes and draws the lines between the groups of a partition, and their caption.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "raft/sim/cuts.h"
#include "render/geometry.h"
#include "render/stage/canvas.h"

namespace render {

// The text for the groups of a partition.

using sim::Groups;

// "A B | C D E".
std::string group_names(const Groups& groups, int nodes);

// Finds the curves along which a function of two coordinates is zero.

// Returns the curves within `area` on which `value` is zero, sampled on a grid of about `cell` pixels. A closed curve
// ends at its first point.
std::vector<std::vector<Point>> zero_curves(const std::function<float(Point)>& value, Rect area, float cell);

// Smooths a curve; more `rounds` remove larger bends. The ends stay where they are.
std::vector<Point> smooth_curve(std::vector<Point> curve, int rounds);

// Draws soft curves between the groups of a partition. On a curve, the two nearest groups are equally far away, so it
// never touches a node or its label.

using Curve = std::vector<Point>;

std::vector<Curve> compute_partition_lines(const StageCanvas& canvas, const Groups& groups);

// Returns the rectangle of the caption; empty if there is none.
Rect draw_partition(const StageCanvas& canvas, const Groups& groups, const std::vector<Curve>& partition_lines);

} // namespace render
