// The table of all logs of a cluster, and the choice of its columns.
#pragma once

#include <vector>

#include "raft/sim/world.h"
#include "render/scene.h"
#include "render/view.h"

namespace render {

struct LogColumn {
    raft::Index index = 0;
    float x = 0; // left edge
    float width = 0;
};

struct LogColumnsOptions {
    float em = 16;
    float x = 0; // left edge of the first column
    float width = 0;
    float gap = 0;
    float padding = 0.6F;           // in em, the total for both sides of a command
    raft::Index from = 0;           // the first index; 0: show the newest entries, as many as fit
    raft::Index required_index = 0; // an index that must be visible if `from` is 0; 0: none
};

// Chooses the indexes to show and the positions of their columns. Each column is as wide as its widest entry, so a long
// command only widens its own column. Returns at least one column if any log has an entry. Only visible entries are
// measured.
std::vector<LogColumn> log_columns(const sim::World& world, const LogColumnsOptions& options);

// The highest index in any log.
raft::Index newest_index(const sim::World& world);

struct LogTableOptions {
    Rect area; // with the height from log_table_height; if it is shorter, the line below the entries is omitted
    raft::Index from = 0;     // the first column; 0: chosen so that the selected or the newest entries are visible
    bool show_numbers = true; // show the columns of numbers at the right, as many as fit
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

// Draws all logs of a cluster as a table, with a row for each node and a column for each index. It shows which entries
// a node has, its commit index (a stepped line), which entries conflict with the authoritative log, and what the leader
// knows about the followers.
LogTable log_table(const sim::World& world, const View& view, const LogTableOptions& options);

// The markers between and below the entries.
enum class LogMarker {
    Committed, // the stepped line: a node knows the entries to the left of it to be committed
    Conflict,  // the entry differs from the authoritative log and will be replaced
    Match,     // match_index: the last entry that the follower is known to have
    Next,      // next_index: the next entry that the leader sends to the follower
};
// Draws a single marker, for the table's legend.
void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em);

} // namespace render
