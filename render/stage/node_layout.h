// Lays out the stage: the nodes on a ring, clockwise from the upper left, each with its label outside.
//
// The ring consists of rows of two nodes, and a last row of one if their number is odd. A row with its labels is a
// horizontal band that touches no other, so nothing can overlap and a line fits between any two rows. The positions do
// not depend on which details are visible, so that showing more of them moves no node.
#pragma once

#include <vector>

#include "render/scene/view.h"

namespace render {

enum class Side { Left, Right, Below }; // the side of a node on which its label is

enum class LabelDetail {
    Full,      // role, entries, indexes, and a tally or a status
    Flat,      // without the last line
    Role,      // role and status
    RoleBelow, // only the role, below the node
    None,
};

// The vertical layout of a label with entries, in em from its top. For a line of text, the value is that of its middle.
inline constexpr float kRoleLine = 0.65F;
inline constexpr float kEntryTop = 1.4F;
inline constexpr float kEntryHeight = 1.95F;
inline constexpr float kIndexLine = 4.1F;
inline constexpr float kTallyLine = 5.25F;

struct NodeLayout {
    Point center;
    Side side = Side::Right;
    Rect label;
};

struct StageLayout {
    float em = 16;     // of ordinary text on the stage
    float radius = 60; // of a node with its timer ring, in pixels
    LabelDetail detail = LabelDetail::Full;
    std::vector<NodeLayout> nodes;
    Rect ring_area;     // of the nodes and their labels; the ring's axis is in its middle
    Rect client_column; // at the right
    Rect heal_button;   // below the clients
    Rect log_table;     // empty if the logs are in the labels, or outside the area

    float outer_radius() const { return radius; }
    float body_radius() const { return 0.935F * radius; } // the timer ring lies on this circle
    float ring_width() const { return 0.13F * radius; }
    Point ring_center() const;
    bool has_logs_in_labels() const { return detail == LabelDetail::Full || detail == LabelDetail::Flat; }
};

// When presenting, text keeps its size as long as any layout allows that, and nodes are larger and closer together.
StageLayout layout_nodes(int nodes, Rect area, float font_size, const VisibleParts& visible = {},
                         bool presenting = false);

// Caches the result of layout_nodes() until one of its arguments changes.
class LayoutCache {
  public:
    // `visible` is used in place of View::visible.
    const StageLayout& get(int nodes, Rect area, const View& view, const VisibleParts& visible);

  private:
    struct Arguments {
        int nodes = 0;
        Rect area;
        float font_size = 0;
        VisibleParts visible;
        bool presenting = false;
        friend bool operator==(const Arguments&, const Arguments&) = default;
    } arguments_;
    StageLayout layout_;
};

} // namespace render
