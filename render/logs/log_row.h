// A log as plain data for drawing, and its conversion from a node of a world. Exam questions make their own rows.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/logs.h"
#include "render/scene/symbols.h"
#include "render/scene/view.h"

namespace render {

// How much it matters that an entry shows its command.
enum class CommandNeed : std::uint8_t { Optional, Preferred, Required };

struct LogCell {
    EntrySymbol entry;
    CommandNeed need = CommandNeed::Optional;
    bool is_dimmed = false;
    bool has_halo = false;
    Color underline = kNone; // a table draws a bar of this colour below the cell
};

struct LogNote {
    std::string text;
    Color color;
    bool stands_out = false; // only for a field
};

// The entry of its sender's log that a request names by index and term.
struct NamedEntry {
    raft::Index index = 0;      // 0: the request refers to the start of the log
    std::string_view label_key; // in the catalog
};

struct LogRow {
    NodeSymbol node;
    raft::Index last = 0; // the last index of the log
    // Returns the cell at an index after the snapshot. Only cells near the visible ones are asked for.
    std::function<LogCell(raft::Index)> cell_at = {};

    struct Snapshot {
        raft::Index last = 0; // 0: there is none
        raft::Term term = 0;
        std::string text = {};
        bool is_dimmed = false;
    } snapshot = {};

    // The entries that the log has just lost. They make way for their replacements, and fade.
    struct Removed {
        raft::Index first = 0;
        raft::Index last = 0;                                  // 0: there are none
        std::function<EntrySymbol(raft::Index)> entry_at = {}; // for an index from `first` to `last`
        float fall = 1;                                        // from 0, filling their cells, to 1, at rest
        float opacity = 1;
        bool is_dimmed = false;
        bool is_overwritten = false; // false if they were only deleted, or lost in a crash

        bool contains(raft::Index index) const { return first <= index && index <= last; }
    } removed = {};

    raft::Index focus = 0; // an index that must be visible; 0: none
    bool is_dimmed = false;
    bool has_halo = false; // around the whole log

    // Only a table uses the following members.
    bool node_has_halo = false;
    std::vector<LogNote> remarks = {}; // the first that fits stands after the entries
    std::vector<LogNote> fields = {};  // one for each of LogTableOptions::headers
    raft::Index match_index = 0;       // 0: no marker
    raft::Index next_index = 0;        // 0: no marker
    // If this is set, the row is a message. It has no cells before the named entry, and carries those after it.
    std::optional<NamedEntry> message = {};
    // Marks a cell that is being compared. It may lie after the end of the log.
    struct Outline {
        raft::Index index = 0; // 0: none
        Color color = kNone;
    } outline = {};

    bool has_cell(raft::Index index) const {
        return snapshot.last < index && index <= last && (!message || index >= message->index);
    }
};

// The row refers to the world and the view, which must outlive it.
LogRow log_row_of(const sim::World& world, const View& view, raft::NodeId node);

// Returns the snapshot's value as "= 12", or "…" if an imported trace does not report it.
std::string snapshot_text(const sim::World& world, const raft::Snapshot& snapshot);

// The highest index in any log.
raft::Index newest_index(const sim::World& world);

} // namespace render
