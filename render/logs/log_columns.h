// Fits logs into columns, one for each index, and draws a log in them. A table has the same columns for all its rows;
// the log beside a node has its own. All sizes are in pixels.
#pragma once

#include <span>
#include <vector>

#include "render/logs/log_row.h"
#include "render/scene/emphasis.h"
#include "render/scene/free_space.h"

namespace render {

struct LogCanvas {
    Scene& scene;
    const View& view;
    const StageThemes& themes;
    const FreeSpace& space;
    float height = 0;    // of an entry
    float text_size = 0; // of commands, indexes and the numbers of hidden entries
    // In a table, a lost entry stays in its cell beside its replacement, so that it covers nothing and clearly belongs
    // to its row. Beside a node there is space below the log, and the caller uses draw_removed_below().
    bool has_removed_in_cells = false;

    float gap() const { return 0.12F * height; }
    float max_removed_height() const { return 1.55F * text_size; } // of a lost entry at rest
    float message_label_height() const { return 1.4F * text_size; }
    const Theme& theme(bool is_dimmed) const { return is_dimmed ? themes.dimmed : themes.normal; }
};

struct LogColumn {
    raft::Index index = 0;
    float x = 0; // the left edge, relative to the left edge of the log
    float width = 0;
    bool shows_command = false;
};

struct LogColumns {
    std::vector<LogColumn> columns; // empty only if all logs are empty
    float width = 0;                // including the numbers of hidden entries

    // Returns null if the index is not visible.
    const LogColumn* find(raft::Index index) const;
};

// Which commands are shown besides the required ones, if space is left.
enum class Commands : std::uint8_t {
    None,
    AllOrPreferred, // all commands if they all fit, and otherwise only the preferred ones
    Newest,         // the preferred commands, and then as many of the newest as fit
};

// Returns the columns that fit into `width`. Commands are hidden before any entry is. If the terms alone are too wide,
// the columns begin at `from` or, if that is 0, show the focused or the newest entries.
LogColumns log_columns(const LogCanvas& canvas, std::span<const LogRow> rows, float width, Commands commands,
                       raft::Index from = 0);

// Draws the snapshot, the entries and the numbers of the hidden ones, with their hit areas.
void draw_log_row(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner);

// Draws a row that has LogRow::message. Its labels take LogCanvas::message_label_height() above `corner`, and end
// before the x coordinate `right`.
void draw_message_row(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner, float right);

// Writes as many indexes as fit, at equal intervals. `at` is the left end of their middle line. If the first column
// holds only snapshots, `is_snapshot` makes its index a range.
void draw_indexes(const LogCanvas& canvas, const LogColumns& columns, Point at, bool is_snapshot, bool is_dimmed);

// Draws the row's lost entries, struck through, each within its own column. They fall out of their cells into the strip
// from `top` to `bottom`. `corner` is the same as for draw_log_row().
void draw_removed_below(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner, float top,
                        float bottom);

} // namespace render
