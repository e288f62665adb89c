// Draws several majorities of a cluster below each other, and emphasises the nodes that they have in common.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "raft/core/node.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace render {

struct QuorumRow {
    std::string label; // what these nodes have in common, such as having voted
    raft::NodeSet nodes;
};

float quorum_height(std::size_t rows, float em);

// Draws a column for each node and a row for each set. `area` must have the height from quorum_height.
Scene quorum_picture(std::span<const QuorumRow> rows, int nodes, const View& view, Rect area);

} // namespace render
