// Draws the links between nodes, and computes where cut links lose messages.
#pragma once

#include <array>
#include <vector>

#include "render/stage/canvas.h"
#include "render/stage/node_layout.h"
#include "render/stage/partition_picture.h"

namespace render {

// The positions at which messages on cut links are lost: at the partition line if there is one, otherwise halfway. A
// cut link within a group is marked with a cross at that position.
class CutPositions {
  public:
    CutPositions();
    CutPositions(const StageLayout& layout, const Groups& groups,
                 const std::vector<std::vector<Point>>& partition_lines);

    // Returns the position as a fraction of the distance from one node to the other.
    float fraction(raft::NodeId from, raft::NodeId to) const { return fractions_[from][to]; }

  private:
    std::array<std::array<float, raft::kMaxNodes>, raft::kMaxNodes> fractions_;
};

// Draws the links between nodes: working, cut in one direction, or cut in both.
void draw_links(const StageCanvas& canvas, const Groups& groups, const CutPositions& cuts);

} // namespace render
