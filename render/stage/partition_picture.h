// Seats the groups of a partition together, and draws the lines between them.
#pragma once

#include <string>
#include <vector>

#include "render/stage/canvas.h"

namespace render {

using sim::Groups;
using Curve = std::vector<Point>;

// The groups as text: "A B | C D E".
std::string group_names(const Groups& groups, int nodes);

// Returns the layout in which each group has adjacent seats and, if possible, a straight line separates two groups. As
// few nodes as possible change their seats.
StageLayout seated_by_groups(const StageLayout& layout, const Groups& groups);

// Returns one straight line if there is one, and otherwise lines between the rows and along the ring's axis. They touch
// no node or label.
std::vector<Curve> partition_lines_of(const StageLayout& layout, const Groups& groups);

// Draws the lines and their caption, which is Scene::heal_button in an interactive view. Returns the rectangle of the
// caption; empty if there is none.
Rect draw_partition(const StageCanvas& canvas, const Groups& groups, const std::vector<Curve>& partition_lines);

} // namespace render
