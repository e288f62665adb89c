// Draws a node with its timer ring, status icons and label.
#pragma once

#include <string>
#include <string_view>

#include "render/stage/canvas.h"

namespace render {

// Draws the ring around a node that shows the time left on its timer, and writes the same as text. A full ring is the
// largest election timeout, for a leader the heartbeat interval.

void draw_timer_ring(const StageCanvas& canvas, raft::NodeId node);
std::string timer_text(const StageCanvas& canvas, raft::NodeId node);

// Draws a drum icon at the lower left of the ring of a node whose disk is writing.

// Draws nothing if the disk is not writing.
void draw_disk_icon(const StageCanvas& canvas, raft::NodeId node);

// Draws small icons on the ring of a node. (The pause icon is at the lower right, the disk icon at the lower left.)

// Draws a clock at the upper left if the node's clock does not run at normal speed.
void draw_clock_icon(const StageCanvas& canvas, raft::NodeId node);

// Draws a question mark at the lower right while a leader confirms its leadership before it answers a read.
void draw_read_icon(const StageCanvas& canvas, raft::NodeId node);

// Draws a node: its circle with term and value, the timer ring, the votes, and its name and role next to it.

void draw_node(const StageCanvas& canvas, raft::NodeId node);

// Returns the catalog key of the text beside the node's name: its role, unless it is not a voting member or is
// transferring leadership.
std::string_view role_label_key(const sim::World& world, raft::NodeId node);

} // namespace render
