// Draws logs as papers and exams print them: a row of terms for each node. They need not be those of any world.
#pragma once

#include <optional>
#include <vector>

#include "render/view.h"

namespace render {

struct TermTable {
    struct Row {
        raft::NodeId node = 0;
        std::vector<raft::Term> terms;
        std::optional<raft::Term> current_term = {};
        std::optional<raft::NodeSet> voters = {}; // that would elect the node; empty: they are no majority
    };

    std::vector<Row> rows;
    std::optional<std::vector<raft::Term>> safe = {}; // the entries that cannot be lost
    raft::Index growable_to = 0;                      // a shorter log ends with a cell for a new entry
};

// The scene begins at the origin and is at most as large as `space`, unless the cells would become too small to read.
// Every cell, also that for a new entry, is an EntryTarget. Of the view it uses theme, catalog, font size and
// selection.
Scene term_table_scene(const TermTable& table, const View& view, Point space);

} // namespace render
