// Draws the elements of a log: entries and snapshots.
//
// The colour of an entry shows its term. The outline is dashed if it is not committed; the fill is pale if it is
// committed but its node does not know it yet, and full if the node knows. When the node learns it, the full colour
// fills the box from left to right. In the table of all logs every cell has the full colour.
//
// A configuration has round ends in all forms, so that it differs from the commands of clients.
#pragma once

#include <string>

#include "raft/core/state_machine.h"
#include "raft/sim/logs.h"
#include "render/log_columns.h"
#include "render/stage/canvas.h"

namespace render {

// The state of an entry on its node.
struct EntryState {
    sim::Commitment commitment = sim::Commitment::NotCommitted;
    bool applied = false;
    // 0 to 1: how much of the box the full colour has filled since the node learned of the commit
    float fill_progress = 1;
};

// The node's log must contain the entry.
EntryState entry_state(const StageCanvas& canvas, const sim::Commitments& commitments, const EntryTarget& entry);

// Draws the entry with its command.
void draw_full_entry(const StageCanvas& canvas, const raft::Entry& entry, EntryState state, Rect box);

// Draws the entry with its term only. The outline is inside the box, so that it does not touch the next entry's.
void draw_compact_entry(const StageCanvas& canvas, const raft::Entry& entry, EntryState state, Rect box);

struct CellText {
    float term_size = 0;    // font size in pixels
    float command_size = 0; // the same; 0: no command
    bool stacked = false;   // the command is below the term, not beside it
};
// Draws the entry as a filled cell with its term, and with its command if it has a size.
void draw_cell(const StageCanvas& canvas, const raft::Entry& entry, EntryState state, Rect box, const CellText& text);

// Draws the numbers of a node's entries before and after the visible columns. `row` is the box of its first column.
void draw_hidden_counts(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row,
                        float size);

// Draws the halos of a node's log and entries in the visible columns, `margin` pixels outside their boxes.
void draw_log_halos(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row,
                    float margin);

// Draws an outline around a selected or hovered entry, `margin` pixels outside its box.
void draw_entry_focus(const StageCanvas& canvas, const EntryTarget& entry, Rect box, float margin);

// Returns the snapshot's value as "= 12", or "…" if an imported trace does not report it.
std::string snapshot_text(const sim::World& world, const raft::Snapshot& snapshot);

// Draws a snapshot at the beginning of a log, as a stack of cards with the value on top.
void draw_snapshot(const StageCanvas& canvas, const raft::Snapshot& snapshot, Rect box);

// Draws a snapshot in a table of logs, across all columns that it covers. `row` is the box of the node's first visible
// entry. Draws nothing if the visible columns start after the snapshot.
void draw_snapshot(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row);

} // namespace render
