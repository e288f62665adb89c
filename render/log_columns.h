// Chooses the columns in which the logs of a cluster are drawn one below the other, aligned by index.
#pragma once

#include <vector>

#include "raft/core/types.h"
#include "raft/sim/world.h"
#include "render/view.h"

namespace render {

struct LogColumn {
    raft::Index index = 0;
    float x = 0; // left edge
    float width = 0;
    bool shows_command = false; // otherwise its entries show only their terms
};

// All sizes are in pixels.
struct LogColumnsOptions {
    float x = 0; // left edge of the available space
    float width = 0;
    float gap = 0;
    float min_width = 0; // of a column of terms
    float max_width = 0;
    float command_size = 0;    // font size
    float command_padding = 0; // the width that an entry needs besides its command
    float count_size = 0;      // font size of the numbers of hidden entries, which stand before and after the columns
    raft::Index from = 0;      // the first index if not all fit; 0: show the focused or the newest entries
};

// Returns the first of these that fits:
// * all entries with their commands;
// * all entries, with commands only in the columns of configurations and highlighted entries;
// * a part of the same, with space for the numbers of the hidden entries.
// Returns at least one column if any log has an entry. Of a long log, only the visible entries are measured.
std::vector<LogColumn> log_columns(const sim::World& world, const View& view, const LogColumnsOptions& options);

// The highest index in any log.
raft::Index newest_index(const sim::World& world);

} // namespace render
