// Draws a node with its timer ring, status icons and label.
#pragma once

#include <string_view>

#include "render/stage/canvas.h"

namespace render {

// Draws a node: its circle with its face (node_face.h), the timer ring, and its role next to it.
void draw_node(const StageCanvas& canvas, raft::NodeId node);

// Returns the catalog key of the text beside the node: its role, its membership (see sim::Membership) if it is
// not an ordinary member, or that it is transferring leadership. It says only what the node itself knows, because the
// node acts on that: a removed server that has not heard of its removal is an ordinary member.
std::string_view role_label_key(const sim::World& world, raft::NodeId node);

} // namespace render
