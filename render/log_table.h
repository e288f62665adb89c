// The table of logs, as in Figures 6 to 8 of the paper: a row for each node and a column for each index. It takes plain
// rows. log_view.h fills it from a world, and term_table.h from an exam question.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "render/log_columns.h"

namespace render {

struct LogTableOptions {
    Rect area;            // the rows share its height
    raft::Index from = 0; // the first column; 0: chosen so that the focused or the newest entries are visible
    bool large = false;   // the table grows with its area
    bool centered = false;
    bool has_markers = true; // there is space for LogMarker below the entries
    bool shows_all = false;  // no entry or field is left out, even if the table gets wider than its area
    Commands commands = Commands::AllOrPreferred;
    std::vector<std::string> headers = {}; // of LogRow::fields, in order of importance; as many as fit are shown
};

struct LogTable {
    Scene scene;
    Rect bounds = {}; // the part of the area that is in use
    // The visible indexes; first > last if there are no entries.
    raft::Index first = 1;
    raft::Index last = 0;
    raft::Index newest = 0; // the highest index in any log
    std::size_t field_count = 0;
};

// The full height and the minimum useful height in pixels. `em`: font size in pixels.
float log_table_height(int nodes, float em);
float min_log_table_height(int nodes, float em);

// There must be at least one row.
LogTable log_table(std::span<const LogRow> rows, const View& view, const StageThemes& themes,
                   const LogTableOptions& options);

// The markers below the entries.
enum class LogMarker {
    Safe,     // the entry cannot be lost
    Conflict, // the entry differs from the authoritative log and will be replaced
    Match,    // match_index: the last entry that the follower is known to have
    Next,     // next_index: the next entry that the leader sends to the follower
    NewEntry, // only in a legend: the pale cell that appends an entry
};
void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em);

// Draws markers with the texts of their catalog keys, in one or two lines.
struct LegendItem {
    LogMarker marker;
    std::string_view key;
};
void draw_log_legend(Scene& scene, const View& view, std::span<const LegendItem> items, Rect area);

} // namespace render
