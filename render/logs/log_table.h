// The table of logs, as in Figures 6 to 8 of the paper: a row for each node and a column for each index. It takes plain
// rows. cluster_logs.h fills it from a world, and term_table.h from an exam question.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "render/logs/log_columns.h"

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

    // The last committed index, or 0 if there is none yet. If it is set, a bar below the rows reaches up to it.
    std::optional<raft::Index> committed = {};
    // The table is for logs that grow while it is shown. It fills its area from the start, with pale cells for the
    // entries to come, and it keeps space for remarks. Thus a new entry moves hardly anything.
    bool fills_area = false;
    std::size_t required_fields = 0; // so many of the first fields are shown even if entries must be hidden for them
    std::size_t detached_rows = 0;   // the columns make space for so many last rows, but the caller draws them
};

// What is needed to draw a further row in the columns of a table. All sizes are in pixels.
struct LogGrid {
    LogColumns columns = {};
    float x = 0; // the left edge of the logs
    float cell_height = 0;
    float text_size = 0;
};

struct LogTable {
    Scene scene;      // Scene::logs says which indexes are visible
    Rect bounds = {}; // the part of the area that is in use
    LogGrid grid = {};
};

// Returns the height in pixels of a table whose rows are `pitch` em apart, with the bar of the committed entries. `em`
// is the font size in pixels.
float log_table_height(int nodes, float pitch, float em);

// What a row with LogRow::message adds to the height of a table, in em.
inline constexpr float kMessageLabelHeight = 1.4F;

// Distances between two rows of a table, in em.
inline constexpr float kTightRowPitch = 1.5F; // with less, the text shrinks
inline constexpr float kRowPitch = 2.7F;
inline constexpr float kLargeRowPitch = 4.2F;

// There must be at least one row. The table is drawn on top of what `below` contains.
LogTable log_table(std::span<const LogRow> rows, const View& view, const StageThemes& themes,
                   const LogTableOptions& options, Scene below = {});

// The markers below the entries.
enum class LogMarker {
    Committed, // the bar below the table
    Safe,      // the entry cannot be lost
    Conflict,  // the entry differs from the authoritative log and will be replaced
    Match,     // match_index: the last entry that the follower is known to have
    Next,      // next_index: the next entry that the leader sends to the follower
};
void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em);

struct LegendItem {
    LogMarker marker;
    std::string text;
};

// Draws markers with their texts, in one or two lines.
void draw_log_legend(Scene& scene, const View& view, std::span<const LegendItem> items, Rect area);

} // namespace render
