// Widgets that present the evidence for an answer: numbered rows and a tally of a majority.
#pragma once

#include <string_view>

#include "app/framework/ui/style.h"
#include "raft/core/configuration.h"
#include "raft/core/node.h"

namespace app {

// A row of a numbered list. The same number marks the row's subject in the pictures.
struct EvidenceRow {
    int number = 1;
    std::string_view title;
    std::string_view detail = {};                     // may be empty
    std::string_view right_text = {};                 // text at the right end, such as a time; may be empty
    render::Weight weight = render::Weight::SemiBold; // of the title
    bool connects_to_next = false;                    // draw a line to the next row
    bool is_violation = false;                        // the number has the colour of trouble
};

struct RowState {
    bool pressed = false;
    bool hovered = false;
};

// Uses the available width. `id` must begin with "###".
RowState evidence_row(const Style& style, const EvidenceRow& row, const char* id);

struct MajorityTally {
    raft::NodeSet matching;
    int needed = 0;
    raft::NodeSet members;
    std::string_view label; // the label of the bracket
};

// Draws a disc for each member, filled if it meets a condition, and a bracket that spans a majority.
void majority_tally(const Style& style, const MajorityTally& tally);

} // namespace app
