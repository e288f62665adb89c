// The rows of the event list, as ranges of time: one highlight, several similar ones, or heartbeat rounds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "raft/history/highlights.h"

namespace history::inline abi {

struct EventRow {
    sim::Time from = 0;    // time of its first event
    sim::Time to = 0;      // time of its last event
    std::size_t first = 0; // its first highlight; for heartbeat rounds: the highlight after them
    std::size_t count = 0; // number of highlights; 0 for a row of heartbeat rounds
    std::size_t rounds = 0;
    bool is_child = false; // it is a child of an expanded row: a single highlight, or one entry of a steady load
    bool open = false;     // it is the last row and groups a repeated step, so it may still grow

    friend bool operator==(const EventRow&, const EventRow&) = default;
};

// The rows that the user expanded, by the event number of their first highlight.
using ExpandedRows = std::set<std::uint64_t>;

// The rows around a time, in order: at most `before` that begin at or before it, and at most `after` later ones. A row
// that spans that time is split in two, past and future; an open row is only past.
struct RowsAround {
    std::vector<EventRow> rows;
    std::size_t past = 0; // number of rows up to that time

    friend bool operator==(const RowsAround&, const RowsAround&) = default;
};
RowsAround rows_around(const Highlights& highlights, sim::Time now, std::size_t before, std::size_t after,
                       const ExpandedRows& expanded);

// The row that ends next after a time (as far as is known), or that ended last before it. From within an open row or
// heartbeat rounds, row_before returns the previous row.
std::optional<EventRow> row_after(const Highlights& highlights, sim::Time now, const ExpandedRows& expanded);
std::optional<EventRow> row_before(const Highlights& highlights, sim::Time now, const ExpandedRows& expanded);

} // namespace history::inline abi
