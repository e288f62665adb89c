// Draws logs as papers and exams print them: a row of terms for each node. They need not be those of any world.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "render/logs/log_row.h"

namespace render {

struct TermTable {
    struct Row {
        raft::NodeId node = 0;
        std::vector<raft::Term> terms; // 0: unknown
        std::optional<raft::Term> current_term = {};
        std::optional<raft::NodeSet> voters = {}; // the nodes that would elect this one; empty: it gets no majority
        std::optional<raft::Index> match_index = {};
        std::string_view note_key = {}; // the catalog key of a word after the row
        bool is_leader = false;
        std::optional<raft::Index> commit_index = {};
        raft::Index configuration_index = 0;
        std::optional<NamedEntry> message = {}; // see LogRow
        raft::Index compared = 0;               // this cell is outlined; 0: none
        std::vector<raft::Index> highlighted = {};
    };

    std::vector<Row> rows;
    std::optional<std::vector<raft::Term>> safe = {}; // the entries that cannot be lost
};

// The scene begins at the origin and is at most as large as `space`, unless the cells would become too small to read.
// Every cell is an EntryTarget. Only the view's theme, catalog, font size and selection matter.
Scene term_table_scene(const TermTable& table, const View& view, Point space);

} // namespace render
