// Draws a partition: a line between two groups, or outlines around the smaller groups. No node moves for it.
#pragma once

#include <string>
#include <vector>

#include "render/stage/canvas.h"

namespace render {

using sim::Groups;
using Curve = std::vector<Point>;

// The groups as text: "A B | C D E".
std::string group_names(const Groups& groups, int nodes, const sim::NodeNames& names);

// Returns one straight line if that separates two groups. Otherwise each group except the largest gets a closed
// outline.
std::vector<Curve> partition_lines_of(const StageLayout& layout, const Groups& groups);

// Draws the lines and their caption, and Scene::heal_button in an interactive view. Returns the rectangle of the
// caption, which is empty if there is none.
Rect draw_partition(const StageCanvas& canvas, const Groups& groups, const std::vector<Curve>& partition_lines);

} // namespace render
