// Draws the three states of a node and the transitions between them (Figure 4 of the paper), with a token for each node
// in its current state. Stopped processes are below; they restart as followers.
#pragma once

#include <array>
#include <optional>

#include "raft/history/role_changes.h"
#include "raft/sim/world.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace render {

struct RoleDiagramOptions {
    Rect area; // with the height from role_diagram_height
    // Each node's newest state change up to the world's time; nullopt: none.
    std::array<std::optional<history::RoleChange>, raft::kMaxNodes> role_changes;
    std::optional<raft::NodeId> highlighted; // emphasise the newest transition of this node
};

// In pixels. `em`: font size in pixels.
float role_diagram_height(int nodes, float width, float em);

Scene role_diagram(const sim::World& world, const View& view, const RoleDiagramOptions& options);

} // namespace render
