// Lays out the nodes on the stage: on an ellipse, clockwise from the upper left, each with its label outside. Uses the
// largest text and circles with which nothing overlaps. If only names and values are visible, nodes are large, plain
// circles. Beyond that, the positions do not depend on which details of a node are visible, so that showing more of
// them moves no node. If the logs do not fit beside the nodes, as on a phone, they get rows of their own.
#pragma once

#include <vector>

#include "render/geometry.h"
#include "render/view.h"

namespace render {

enum class Side { Left, Right, Below }; // the side of a node on which its label is

// On a tall stage, labels are above and below the ring of nodes. They begin at the inner edge of their node and extend
// to its `Side`.
enum class LabelLevel { Beside, Above, Below };

// The contents of the labels, from most to least space needed.
enum class LabelDetail { Full, WithoutTimer, WithoutLog, OnlyName, OnlyInitial };

struct NodeLayout {
    Point center;
    Side side = Side::Right;
    LabelLevel level = LabelLevel::Beside;
    Rect label; // for name and role, status and log
};

// The lines of a label, in em from its top: baselines of text, and the row of log entries. 0: the line is left out.
struct LabelLines {
    float name = 0;
    float timer = 0; // the status, such as a highlighted timer; usually empty
    float entry_row = 0;
    float entry_height = 0;
    float entry_text_scale = 1; // relative size of the command in an entry
    float index_line = 0;       // index and term below an entry
    float height = 0;
};

// Returns the lines for a level of detail. The height is enough for everything that the level allows; the visible lines
// are centered in it.
LabelLines label_lines(LabelDetail detail, const VisibleParts& visible = {}, bool presenting = false);

struct StageLayout {
    float em = 16;          // of ordinary text on the stage
    float ring_radius = 57; // of the timer ring in pixels, to the middle of its stroke
    bool has_rings = true;
    LabelDetail detail = LabelDetail::Full;
    LabelLines lines;
    std::vector<NodeLayout> nodes;
    Rect client_column; // at the right
    Rect log_rows;      // one row per log; empty if the logs are in the labels

    float body_radius() const { return 0.95F * ring_radius; } // of a node's circle, whose border the ring covers
    float ring_width() const { return 0.16F * ring_radius; }
    float outer_radius() const { return ring_radius * (has_rings ? 1.105F : 1); } // of the circle and its ring
};

// Returns the part of a label that is in use.
Rect label_bounds(const StageLayout& layout, const NodeLayout& node_layout);

// Options that balance text size against space. Text that the user has enlarged (View::font_scale) may be more crowded,
// as if it had its ordinary size. When presenting, text keeps its size and circles become smaller instead.
struct TextOptions {
    float font_scale = 1;
    bool presenting = false;

    friend bool operator==(const TextOptions&, const TextOptions&) = default;
};

StageLayout layout_nodes(int nodes, Rect area, float font_size, const VisibleParts& visible = {},
                         const TextOptions& text_options = {});

// Caches the result of layout_nodes() until one of its arguments changes.
class LayoutCache {
  public:
    const StageLayout& get(int nodes, Rect area, const View& view);

  private:
    int nodes_ = 0;
    Rect area_{};
    float font_size_ = 0;
    VisibleParts visible_;
    TextOptions text_options_;
    StageLayout layout_;
};

} // namespace render
