// The tables of a world's logs: in a panel, on a small stage, and the log view, which takes the place of the nodes.
#pragma once

#include "render/log_table.h"

namespace render {

// The fields of a node, in order of importance: its term, its commit index, and the leader's match_index and
// next_index.
inline constexpr std::size_t kLogFieldCount = 4;

// `from`: see LogTableOptions.
LogTable panel_log_table(const sim::World& world, const View& view, Rect area, raft::Index from = 0,
                         bool with_fields = true);

// Draws into StageLayout::log_table.
void draw_stage_log_table(const StageCanvas& canvas);

// For a challenge: each node with its term, its vote, its commit index and its value.
LogTable challenge_log_table(const sim::World& world, const View& view, Rect area);

// The lower right corner stays free for the window's buttons.
LogTable log_view(const sim::World& world, const View& view, Rect area);

// Returns whether the table of this world can contain the marker.
bool has_log_marker(const sim::World& world, LogMarker marker);

} // namespace render
