// The table of all logs of a cluster, as in Figures 6 to 8 of the paper: a row for each node, a column for each index,
// and the term of each entry in a filled cell. It shows each node's commit index, the entries that conflict with the
// authoritative log, and what the leader knows about its followers.
#pragma once

#include "raft/core/types.h"
#include "raft/sim/world.h"
#include "render/geometry.h"
#include "render/log_columns.h"
#include "render/scene.h"
#include "render/theme.h"
#include "render/view.h"

namespace render {

struct LogTableOptions {
    Rect area;                // the rows share its height
    raft::Index from = 0;     // the first column; 0: chosen so that the focused or the newest entries are visible
    bool show_numbers = true; // show the columns of numbers at the right, as many as fit
    bool large = false;       // the table grows with its area, is centred in it, and names roles and committed entries
};

struct LogTable {
    Scene scene;
    // The visible indexes; first > last if there are no entries.
    raft::Index first = 1;
    raft::Index last = 0;
    raft::Index newest = 0;      // the highest index in any log
    bool shows_progress = false; // the numbers include match_index and next_index
};

// The full height and the minimum useful height in pixels. `em`: font size in pixels.
float log_table_height(int nodes, float em);
float min_log_table_height(int nodes, float em);

LogTable log_table(const sim::World& world, const View& view, const LogTableOptions& options);

// The markers between and below the entries.
enum class LogMarker {
    Committed, // the stepped line: a node knows the entries to the left of it to be committed
    Conflict,  // the entry differs from the authoritative log and will be replaced
    Match,     // match_index: the last entry that the follower is known to have
    Next,      // next_index: the next entry that the leader sends to the follower
};

// Returns whether the table of this world can contain the marker.
bool has_log_marker(const sim::World& world, LogMarker marker);

// Draws a single marker, for the table's legend.
void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em);

} // namespace render
