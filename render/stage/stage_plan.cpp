#include "render/stage/stage_plan.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace render {

namespace {

constexpr float kClientColumnWidth = 9.2F;    // in em
constexpr float kMinClientColumnWidth = 4.9F; // in em; on a narrow stage, for a request in one line
constexpr float kMinGap = 3.2F;   // em between two nodes of a row, so that a message is visible between them
constexpr float kTightGap = 1.2F; // the same on a very small stage

constexpr float kStackedLabelGap = 0.4F; // em between a node and a label above or below it

// Returns the position of a node relative to the ellipse: -1 to 1 in both directions.
Point on_ellipse(int node, int nodes, float evenness) {
    if (nodes == 1) return {0, 0};
    constexpr float kPi = std::numbers::pi_v<float>;
    const auto n = static_cast<float>(nodes);
    const float angle = kPi * ((2 * static_cast<float>(node) - 1) / n - 0.5F);
    const float x = std::cos(angle);
    const float y = std::sin(angle);

    const int rows = (nodes + 1) / 2;
    if (rows == 1) return {x, 0};
    const int row = node == 0 ? 0 : std::min(node - 1, nodes - node);
    const float even_y = 2 * static_cast<float>(row) / static_cast<float>(rows - 1) - 1;
    // Stretch the rows of the ellipse to the same height.
    const float top = -std::cos(kPi / n);
    const float bottom = nodes % 2 == 1 ? 1 : -top;
    const float ellipse_y = 2 * (y - top) / (bottom - top) - 1;
    const bool is_alone_in_row = nodes % 2 == 1 && row == rows - 1;
    const float wide_x = is_alone_in_row ? 0 : std::copysign(std::pow(std::abs(x), 0.55F), x);
    return {std::lerp(is_alone_in_row ? 0 : x, wide_x, evenness), std::lerp(ellipse_y, even_y, evenness)};
}

// Returns the height of a round ring of nodes relative to its width, in the coordinates of on_ellipse().
float round_height(int nodes) {
    const float top = -std::cos(std::numbers::pi_v<float> / static_cast<float>(nodes));
    return ((nodes % 2 == 1 ? 1 : -top) - top) / 2;
}

bool are_apart(const Rect& a, const Rect& b, float gap) {
    return a.right() + gap <= b.x || b.right() + gap <= a.x || a.bottom() + gap <= b.y || b.bottom() + gap <= a.y;
}

Rect square_around(Point center, float extent) {
    return {center.x - extent, center.y - extent, 2 * extent, 2 * extent};
}

bool is_clear_of(const NodeLayout& a, const NodeLayout& b, const StageLayout& layout) {
    const float gap = 0.25F * layout.em;
    const Rect a_body = square_around(a.center, layout.outer_radius());
    const Rect b_body = square_around(b.center, layout.outer_radius());
    return are_apart(a_body, b_body, gap) && are_apart(a.label, b.label, gap) && are_apart(a_body, b.label, gap) &&
           are_apart(a.label, b_body, gap);
}

// How far a label extends above its node's centre. The label of the lowest node is lower, because links reach this node
// from above.
float label_above(const StageLayout& layout, bool lowest) {
    const float height = label_lines(layout.detail).height * layout.em;
    if (!lowest) return height / 2 - 0.3F * layout.em;
    // It ends where the node does, if possible.
    return std::clamp(height - layout.outer_radius(), height / 2 - 1.4F * layout.em, height / 2 - 0.9F * layout.em);
}

// How far from its node's centre a label begins, in the direction of its side.
float label_offset(const NodeLayout& node_layout, const StageLayout& layout) {
    if (node_layout.level == LabelLevel::Beside) return layout.outer_radius() + kLabelGap * layout.em;
    return -0.8F * layout.outer_radius();
}

// Places the nodes on a round ring within `bounds`, with the labels of the top row above it and the others below their
// nodes, where no link passes. The lowest of three nodes has space beside it.
void place_with_stacked_labels(StageLayout& layout, const StagePlan& plan, int nodes, Rect bounds) {
    constexpr float kMaxHalfWidth = 17; // em
    const float radius = layout.outer_radius();
    const float label_width = plan.label_width() * plan.em;
    const float label_height = label_lines(plan.detail).height * plan.em;
    const float above = radius + kStackedLabelGap * plan.em + label_height;
    const float below = nodes == 3 ? std::max(radius, label_height - label_above(layout, true)) : above;
    const float max_half_height = (bounds.height - above - below) / 2;
    const float outermost = on_ellipse(nodes == 5 ? 2 : 1, nodes, 0).x;
    const float overhang = std::max(radius, label_width + label_offset({.level = LabelLevel::Above}, layout));
    const float half_width = std::min({(bounds.width / 2 - overhang) / outermost, kMaxHalfWidth * plan.em,
                                       kRoundAspect * max_half_height / round_height(nodes)});
    const float half_height = std::min(max_half_height, round_height(nodes) * half_width);
    const Point middle{bounds.center().x, bounds.y + above + max_half_height};
    for (int i = 0; i < nodes; ++i) {
        const Point at = on_ellipse(i, nodes, 0);
        NodeLayout& node_layout = layout.nodes.emplace_back();
        node_layout.center = middle + Point{at.x * half_width, at.y * half_height};
        node_layout.side = at.x < -0.01F ? Side::Left : Side::Right;
        node_layout.level = i < 2 ? LabelLevel::Above : nodes == 3 ? LabelLevel::Beside : LabelLevel::Below;
        set_label(node_layout, layout, node_layout.level == LabelLevel::Beside, label_width);
    }
}

bool is_inside(const StageLayout& layout, Rect area) {
    for (const NodeLayout& node_layout : layout.nodes) {
        const Rect body = square_around(node_layout.center, layout.outer_radius());
        for (const Rect& box : {body, node_layout.label}) {
            if (box.x < area.x || box.y < area.y || box.right() > layout.client_column.x ||
                box.bottom() > area.bottom()) {
                return false;
            }
        }
    }
    return true;
}

} // namespace

bool is_clear_of_all(std::size_t node, const StageLayout& layout) {
    for (std::size_t other = 0; other < layout.nodes.size(); ++other) {
        if (other != node && !is_clear_of(layout.nodes[node], layout.nodes[other], layout)) return false;
    }
    return true;
}

void set_label(NodeLayout& node_layout, const StageLayout& layout, bool lowest, float width) {
    const float offset = label_offset(node_layout, layout);
    const float height = label_lines(layout.detail).height * layout.em;
    if (node_layout.side == Side::Below) {
        node_layout.label = {node_layout.center.x - width / 2, node_layout.center.y + offset - 0.3F * layout.em, width,
                             height};
        return;
    }
    const float clearance = layout.outer_radius() + kStackedLabelGap * layout.em;
    float y = node_layout.center.y - label_above(layout, lowest);
    if (node_layout.level == LabelLevel::Above) y = node_layout.center.y - clearance - height;
    if (node_layout.level == LabelLevel::Below) y = node_layout.center.y + clearance;
    const float left =
        node_layout.side == Side::Right ? node_layout.center.x + offset : node_layout.center.x - offset - width;
    node_layout.label = {left, y, width, height};
}

float max_label_width(const NodeLayout& node_layout, const StageLayout& layout, Rect bounds) {
    const float offset = label_offset(node_layout, layout);
    return node_layout.side == Side::Right ? bounds.right() - node_layout.center.x - offset
                                           : node_layout.center.x - offset - bounds.x;
}

StageLayout layout_for(const StagePlan& plan, int nodes, Rect area) {
    StageLayout layout;
    layout.em = plan.em;
    layout.ring_radius = plan.ring_scale * kRingInEm * plan.em;
    layout.detail = plan.detail;
    const float margin = kMargin * plan.em;
    const float column_width = plan.has_client_column ? std::clamp(0.2F * area.width, kMinClientColumnWidth * plan.em,
                                                                   kClientColumnWidth * plan.em)
                                                      : 0;
    layout.client_column = {area.right() - column_width - margin / 2, area.y + margin, column_width,
                            area.height - 2 * margin};
    const float left_padding = plan.centered ? column_width + margin / 2 : 0;
    const Rect bounds{area.x + margin + left_padding, area.y + margin,
                      area.width - column_width - 2.5F * margin - left_padding, area.height - 2 * margin};
    if (plan.stacks_labels) {
        place_with_stacked_labels(layout, plan, nodes, bounds);
        return layout;
    }

    const float outer_radius = layout.outer_radius();
    const float label_height = label_lines(plan.detail).height * plan.em;
    const bool has_lowest = nodes % 2 == 1 && nodes > 1;
    const bool label_below = plan.labels_below || (nodes == 1 && plan.detail == LabelDetail::OnlyName);
    const float above = std::max(outer_radius, label_above(layout, false));
    const float below = label_below ? outer_radius + kLabelGap * plan.em + label_height
                                    : std::max(outer_radius, label_height - label_above(layout, has_lowest));
    const float max_half_height = std::min((bounds.height - above - below) / 2, 20 * plan.em);
    const float middle_y = bounds.y + above + (bounds.height - above - below) / 2;
    const float offset = label_below ? std::max(outer_radius, plan.label_width() * plan.em / 2 - margin)
                                     : outer_radius + (kLabelGap + plan.label_width()) * plan.em;
    const float max_half_width = nodes <= 2 ? 9 * plan.em : std::max(1.55F * max_half_height, 9 * plan.em);
    const float preferred_half_width =
        bounds.width / 2 - offset - (plan.preferred_label_width() - plan.label_width()) * plan.em;
    const float far_apart =
        plan.wide ? max_half_width : std::max((nodes <= 3 ? 0.66F : 1.2F) * max_half_height, 9 * plan.em);
    const float half_width =
        std::min({bounds.width / 2 - offset, std::max(preferred_half_width, far_apart), max_half_width});
    const float half_height =
        nodes <= 2 ? max_half_height : std::min(max_half_height, plan.max_aspect * round_height(nodes) * half_width);
    // Centre a single node together with its label.
    const float middle_x = bounds.x + bounds.width / 2 - (nodes == 1 && !label_below ? (offset - outer_radius) / 2 : 0);

    layout.nodes.reserve(static_cast<std::size_t>(nodes));
    for (int i = 0; i < nodes; ++i) {
        const Point at = on_ellipse(i, nodes, plan.evenness);
        NodeLayout node_layout;
        node_layout.center = {middle_x + at.x * half_width, middle_y + at.y * half_height};
        node_layout.side = at.x < -0.01F ? Side::Left : Side::Right;
        if (label_below) node_layout.side = Side::Below;
        const bool lowest = has_lowest && i == (nodes + 1) / 2;
        set_label(node_layout, layout, lowest, plan.label_width() * plan.em);
        layout.nodes.push_back(node_layout);
    }
    return layout;
}

bool labels_fit(const StageLayout& layout, Rect area, float width) {
    const float margin = kMargin * layout.em;
    const Rect bounds{area.x + margin, area.y, layout.client_column.x - 2 * margin - area.x, area.height};
    return std::all_of(layout.nodes.begin(), layout.nodes.end(), [&](const NodeLayout& node_layout) {
        return max_label_width(node_layout, layout, bounds) >= width * layout.em;
    });
}

bool has_gaps(const StageLayout& layout, float same_row_gap, float other_gap) {
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            const Point a = layout.nodes[i].center;
            const Point b = layout.nodes[j].center;
            const float gap = std::hypot(a.x - b.x, a.y - b.y) - 2 * layout.outer_radius();
            const bool same_row = std::abs(a.y - b.y) < 1;
            if (gap < (same_row ? same_row_gap : other_gap) * layout.em) return false;
        }
    }
    return true;
}

bool fits(const StageLayout& layout, Rect area) {
    const float gap = layout.detail == LabelDetail::OnlyInitial ? kTightGap : kMinGap;
    if (!is_inside(layout, area) || !has_gaps(layout, gap, 0.6F)) return false;
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        if (!is_clear_of_all(i, layout)) return false;
    }
    return true;
}

} // namespace render
