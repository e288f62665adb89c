// A candidate layout for the nodes on the stage, and the checks whether it fits. layout_nodes() tries candidates until
// one does.
#pragma once

#include "render/stage/node_layout.h"

namespace render {

// In em.
inline constexpr float kMargin = 0.8F;               // around everything
inline constexpr float kLabelGap = 0.75F;            // between a node and its label
inline constexpr float kNameLabelWidth = 6.8F;       // for a name and the word that says that the node is stopped
inline constexpr float kMinLabelWidth = 12.9F;       // for three entries, or the longest line of text
inline constexpr float kPreferredLabelWidth = 15.2F; // used if the nodes keep enough distance
inline constexpr float kRingInEm = 3.56F;            // radius of a timer ring next to text of full size
// With this `max_aspect`, all links are about equally long, so that messages with equal latency move equally fast.
inline constexpr float kRoundAspect = 1.2F;
inline constexpr float kAnyAspect = 1000;

// A candidate layout.
struct StagePlan {
    float em = 16;
    float ring_scale = 1; // relative to kRingInEm
    float evenness = 0;   // 0: nodes on an ellipse; 1: rows with equal distances
    LabelDetail detail = LabelDetail::Full;
    float min_label_width = kMinLabelWidth;
    bool centered = false;         // leave as much space at the left as the clients need at the right
    bool has_client_column = true; // there is a column for clients
    bool labels_below = false;     // labels are below the nodes, for a portrait screen
    bool wide = false;             // the nodes are as far apart from left to right as labels and height allow
    float max_aspect = kAnyAspect; // maximum height of the ring of nodes, relative to that of a circle
    bool stacks_labels = false;    // labels are above and below a round ring of three to five nodes

    float label_width() const { return detail == LabelDetail::OnlyName ? kNameLabelWidth : min_label_width; }
    float preferred_label_width() const {
        return detail == LabelDetail::OnlyName || detail == LabelDetail::OnlyInitial ? label_width()
                                                                                     : kPreferredLabelWidth;
    }
};

// Returns the layout for a plan, with labels of the minimum width.
StageLayout layout_for(const StagePlan& plan, int nodes, Rect area);

// True if nothing overlaps, everything is inside the area, and messages are visible between the nodes.
bool fits(const StageLayout& layout, Rect area);

// Returns whether the nodes are at least this far apart, in em.
bool has_gaps(const StageLayout& layout, float same_row_gap, float other_gap);

// Returns whether every label can be `width` em wide.
bool labels_fit(const StageLayout& layout, Rect area, float width);

// Returns the width in pixels that is available for the node's label.
float max_label_width(const NodeLayout& node_layout, const StageLayout& layout, Rect bounds);
// Positions the node's label and gives it `width` pixels. `lowest`: the node is alone in the bottom row.
void set_label(NodeLayout& node_layout, const StageLayout& layout, bool lowest, float width);

// Returns whether the node and its label touch no other node or label.
bool is_clear_of_all(std::size_t node, const StageLayout& layout);

} // namespace render
