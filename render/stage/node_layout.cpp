// The method is first fit: kCandidates lists layouts from the most to the least desirable, and the first one whose
// nodes reach its minimum radius is used. All lengths are in em of the candidate, unless they are part of a Rect or a
// Point.
#include "render/stage/node_layout.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <numbers>
#include <optional>

#include "render/scene/draw.h"

namespace render {
namespace {

enum class LogPlacement { Labels, TableBelow, TableBeside };

// A kind of layout, with the limits within which it is acceptable.
struct LayoutCandidate {
    float text_scale;
    LogPlacement logs;
    LabelDetail detail;
    float label_width; // the minimum
    float min_radius;
    float min_link;         // the shortest distance between two nodes, in radii
    float table_row = 1.5F; // the minimum height of a row, if the logs form a table
};

constexpr auto kInLabels = LogPlacement::Labels;
constexpr auto kTableBelow = LogPlacement::TableBelow;
constexpr auto kTableBeside = LogPlacement::TableBeside;

// clang-format off
constexpr LayoutCandidate kCandidates[]{
    // text  logs         detail                  label  radius link
    // A large stage enlarges everything.
    {1.2F,  kInLabels,    LabelDetail::Full,      14.5F, 3.6F, 1.6F},
    {1.1F,  kInLabels,    LabelDetail::Full,      14.5F, 3.6F, 1.5F},
    // Then labels get narrower, and nodes smaller and closer.
    {1,     kInLabels,    LabelDetail::Full,      14.5F, 3.7F, 1.5F},
    {1,     kInLabels,    LabelDetail::Full,      11,    3.3F, 1.5F},
    {1,     kTableBelow,  LabelDetail::RoleBelow, 6,     3.6F, 1.4F},
    {1,     kInLabels,    LabelDetail::Full,      14.5F, 2.7F, 1.3F},
    {1,     kInLabels,    LabelDetail::Full,      11,    2.7F, 1.3F},
    {1,     kTableBelow,  LabelDetail::RoleBelow, 6,     2.7F, 1.1F},
    {1,     kInLabels,    LabelDetail::Flat,      14.5F, 2.2F, 0.7F},
    {1,     kTableBeside, LabelDetail::None,      0,     3.5F, 1.1F},
    {1,     kInLabels,    LabelDetail::Flat,      11,    2.2F, 0.7F},
    // On a phone the logs are a table, and only the circles may show the roles.
    {1,     kTableBelow,  LabelDetail::None,      0,     3.1F, 1.1F},
    {1,     kTableBeside, LabelDetail::None,      0,     3.1F, 1.1F},
    {1,     kTableBelow,  LabelDetail::RoleBelow, 6,     2.1F, 1.3F},
    {1,     kTableBelow,  LabelDetail::None,      0,     2.3F, 1.5F},
    {1,     kTableBeside, LabelDetail::None,      0,     2.3F, 1.5F},
    {1,     kTableBelow,  LabelDetail::None,      0,     1.8F, 1.9F},
    {1,     kTableBeside, LabelDetail::None,      0,     1.8F, 1.9F},
    {1,     kTableBelow,  LabelDetail::None,      0,     1.6F, 0.6F},
    {1,     kTableBeside, LabelDetail::None,      0,     1.6F, 0.6F},
    // Text shrinks last.
    {0.85F, kTableBelow,  LabelDetail::None,      0,     1.4F, 0.5F},
    {0.85F, kTableBeside, LabelDetail::None,      0,     1.4F, 0.5F},
    {0.7F,  kTableBelow,  LabelDetail::None,      0,     1.2F, 0.4F},
    {0.7F,  kTableBeside, LabelDetail::None,      0,     1.2F, 0.4F},
};

// These are tried first if the logs form a table outside the ring's area. The labels then need little width.
constexpr LayoutCandidate kCandidatesBesideTable[]{
    {1.2F,  kTableBeside, LabelDetail::Role,      6.5F,  3.8F, 1.5F},
    {1.1F,  kTableBeside, LabelDetail::Role,      6.5F,  3.8F, 1.4F},
    {1,     kTableBeside, LabelDetail::Role,      5.6F,  3.4F, 1.1F},
    {1,     kTableBeside, LabelDetail::RoleBelow, 6,     3.2F, 1.1F},
    {1,     kTableBeside, LabelDetail::Role,      5.6F,  2.7F, 0.9F},
    {1,     kTableBeside, LabelDetail::Role,      5.6F,  2,    0.7F},
};

// These are tried first if the view asks for a table on an upright stage. The logs are then the subject, so their rows
// get space before the nodes grow.
constexpr LayoutCandidate kCandidatesAboveTable[]{
    // text  logs         detail                  label  radius link  row
    {1,     kTableBelow,  LabelDetail::RoleBelow, 6,     3.1F, 1.1F, 2.3F},
    {1,     kTableBelow,  LabelDetail::None,      0,     2.7F, 1.1F, 2.3F},
    {1,     kTableBelow,  LabelDetail::None,      0,     2.3F, 1.3F, 2},
    {1,     kTableBelow,  LabelDetail::None,      0,     2,    1.3F, 1.75F},
};
// clang-format on

constexpr float kStageMargin = 0.7F;
constexpr float kLabelDistance = 0.7F; // from its node
constexpr float kRoleDistance = 0.05F; // of a label below its node
constexpr float kRowGap = 0.5F;
constexpr float kMaxRadius = 5;
constexpr float kMaxSingleRadius = 6; // of a cluster with one node
constexpr float kRadiusStep = 0.05F;
constexpr float kMaxHalfWidth = 24;        // of the ring
constexpr float kPairHalfWidth = 11;       // of two nodes
constexpr float kPreferredLabelWidth = 19; // for four commands, or the terms of Figure 7
constexpr float kMaxLabelWidth = 28;
constexpr float kRoleLabelWidth = 10.5F;
constexpr float kMaxTableRow = 2.3F;
constexpr float kMinTableWidth = 12;
constexpr float kMinClientWidth = 4.9F; // for a request in one line
constexpr float kMaxClientWidth = 9.2F;
constexpr float kMinClientHeight = 17.3F; // for two clients and the button that heals
constexpr Point kHealButtonSize{4.6F, 2};
constexpr float kClientDistance = 12;    // from a ring without labels at that side
constexpr float kClientCorridor = 0.85F; // for messages, between the logs and the clients
constexpr float kMinLink = 3.4F;         // for a message, and a click beside it
constexpr float kPairLink = 1.6F;        // relative to LayoutCandidate::min_link; all messages share one link
constexpr float kPresentingLabel = 0.8F; // relative to LayoutCandidate::label_width
constexpr float kPresentingLink = 0.5F;  // relative to LayoutCandidate::min_link
constexpr float kPresentingLinkBesideTable = 0.85F; // replaces kPresentingLink if the logs form a table

// With up to this many nodes, the ring is stretched so little that messages of equal latency move about equally fast.
constexpr int kMaxRoundNodes = 5;
constexpr float kRoundStretch = 1.24F;
constexpr float kMaxStretch = 2.2F;

float label_height(LabelDetail detail) {
    switch (detail) {
        case LabelDetail::Full: return kTallyLine + 0.6F;
        case LabelDetail::Flat: return kIndexLine + 0.55F;
        case LabelDetail::Role: return 2.6F;
        case LabelDetail::RoleBelow: return 1.3F;
        case LabelDetail::None: break;
    }
    return 0;
}

// The right half of a regular polygon, with a corner for each row from the top.
struct RingShape {
    std::vector<Point> corners; // x and y are scaled to reach from 0 to 1
    float height = 0;           // before that scaling, relative to half of the width

    explicit RingShape(int nodes) {
        const float half_step = std::numbers::pi_v<float> / static_cast<float>(nodes);
        for (int row = 0; 2 * row < nodes; ++row) {
            const float angle = half_step * static_cast<float>(2 * row + 1);
            const bool is_single_node = 2 * row + 1 == nodes;
            corners.push_back({is_single_node ? 0 : std::sin(angle), std::cos(half_step) - std::cos(angle)});
        }
        if (nodes <= 2) return;
        const Point extent{std::ranges::max(corners, {}, &Point::x).x, corners.back().y};
        height = extent.y / extent.x;
        for (Point& corner : corners)
            corner = {corner.x / extent.x, corner.y / extent.y};
    }

    // Returns the corners for a ring of this size. The rows are spaced more evenly if they need it for `min_pitch`.
    std::vector<Point> scaled(float half_width, float full_height, float min_pitch) const {
        const float even_pitch = full_height / std::max(1.0F, static_cast<float>(corners.size() - 1));
        float evenness = 0; // 0: the rows of the polygon; 1: rows at equal distances
        for (std::size_t row = 1; row < corners.size(); ++row) {
            const float pitch = (corners[row].y - corners[row - 1].y) * full_height;
            if (pitch < std::min(min_pitch, even_pitch))
                evenness = std::max(evenness, (min_pitch - pitch) / (even_pitch - pitch));
        }
        std::vector<Point> points = corners;
        for (std::size_t row = 0; row < points.size(); ++row) {
            const float polygon_y = corners[row].y * full_height;
            const float even_y = even_pitch * static_cast<float>(row);
            points[row] = {corners[row].x * half_width, std::lerp(polygon_y, even_y, std::min(evenness, 1.0F))};
        }
        return points;
    }
};

// Returns a layout without nodes: the area is divided between the ring, the clients and the table.
StageLayout divide_area(const LayoutCandidate& candidate, int nodes, Rect area, float em, const VisibleParts& visible) {
    StageLayout layout;
    layout.em = em;
    layout.detail = candidate.detail;
    Rect rest = grown(area, -kStageMargin * em);
    const auto table_rows = static_cast<float>(nodes + 2); // with the indexes and the bar
    const float table_height = candidate.table_row * table_rows * em;
    if (!visible.log_space) {
        if (layout.has_logs_in_labels()) layout.detail = LabelDetail::Role;
    } else if (candidate.logs == kTableBelow) {
        const float height = std::clamp(rest.height - rest.width, table_height, kMaxTableRow * table_rows * em);
        rest.height -= height;
        layout.log_table = {rest.x, rest.bottom() + kRowGap * em, rest.width, height};
    } else if (candidate.logs == kTableBeside) {
        const float width = std::max(kMinTableWidth * em, 0.34F * rest.width);
        const float height = std::min(rest.height, 1.3F * table_height);
        layout.log_table = {rest.right() - width, rest.center().y - height / 2, width, height};
        rest.width -= width + kStageMargin * em;
    }

    const float client_width =
        visible.client_column ? std::clamp(0.14F * rest.width, kMinClientWidth * em, kMaxClientWidth * em) : 0;
    rest.width -= client_width;
    layout.client_column = {rest.right() + kStageMargin * em / 2, rest.y, client_width, rest.height};
    if (visible.log_space && candidate.logs == kTableBelow && rest.height < kMinClientHeight * em) {
        // The space above the table is too low for the clients, so their column continues beside it.
        layout.client_column.height = std::min(kMinClientHeight * em, area.bottom() - rest.y);
        layout.log_table.width -= client_width;
    }
    if (visible.client_column && layout.has_logs_in_labels()) rest.width -= kClientCorridor * em;
    layout.ring_area = rest;
    return layout;
}

Rect label_of(const StageLayout& layout, const NodeLayout& node_layout, float width) {
    const float height = label_height(layout.detail) * layout.em;
    if (layout.detail == LabelDetail::None) return rect_around(node_layout.center, 0, 0);
    if (node_layout.side == Side::Below) {
        return {node_layout.center.x - width / 2, node_layout.center.y + layout.radius + kRoleDistance * layout.em,
                width, height};
    }
    // The entries are level with the node's centre, as far as the row allows.
    float above_center = height / 2;
    if (layout.has_logs_in_labels()) {
        const float entries_middle = (kEntryTop + kEntryHeight / 2) * layout.em;
        above_center = std::min(std::max(entries_middle, height - layout.radius), above_center);
    }
    const float offset = layout.radius + kLabelDistance * layout.em;
    const float left =
        node_layout.side == Side::Right ? node_layout.center.x + offset : node_layout.center.x - offset - width;
    return {left, node_layout.center.y - above_center, width, height};
}

float shortest_link(const std::vector<Point>& corners) {
    float shortest = 2 * corners.front().x;
    for (std::size_t row = 1; row < corners.size(); ++row)
        shortest = std::min(shortest, distance(corners[row - 1], corners[row]));
    return shortest;
}

// The space that one node needs with its label, in pixels.
struct NodeFootprint {
    bool is_label_beside = false; // otherwise the label is below the node
    float min_label_width = 0;
    float label_height = 0;
    float height = 0;   // of the node and its label together
    float overhang = 0; // from the node's centre to the outer edge of the node or its narrowest label
};

NodeFootprint footprint_of(const StageLayout& layout, const LayoutCandidate& candidate) {
    NodeFootprint footprint;
    footprint.is_label_beside = layout.has_logs_in_labels() || layout.detail == LabelDetail::Role;
    const bool is_reduced_to_role = layout.detail != candidate.detail; // see divide_area()
    footprint.min_label_width = (is_reduced_to_role ? kRoleLabelWidth : candidate.label_width) * layout.em;
    footprint.label_height = label_height(layout.detail) * layout.em;
    if (footprint.is_label_beside) {
        footprint.height = std::max(2 * layout.radius, footprint.label_height);
        footprint.overhang = layout.radius + kLabelDistance * layout.em + footprint.min_label_width;
    } else {
        footprint.height = 2 * layout.radius + footprint.label_height;
        footprint.overhang = std::max(layout.radius, footprint.min_label_width / 2);
    }
    return footprint;
}

// A RingShape in pixels. Its size is measured between the centres of the nodes.
struct FittedRing {
    float half_width = 0;
    float height = 0;
    std::vector<Point> corners;
};

// Returns the ring for layout.ring_area, or nullopt if its rows do not fit.
std::optional<FittedRing> fit_ring(const StageLayout& layout, const NodeFootprint& footprint, const RingShape& shape,
                                   int nodes) {
    const float em = layout.em;
    const float min_pitch = footprint.height + kRowGap * em;
    const float min_height = min_pitch * static_cast<float>(shape.corners.size() - 1);
    const float max_height = layout.ring_area.height - footprint.height;
    const float available_half_width = layout.ring_area.width / 2 - footprint.overhang;
    const float max_half_width = std::min(available_half_width, kMaxHalfWidth * em);
    if (min_height > max_height || max_half_width < 0) return std::nullopt;

    // The ring gets wider than a regular polygon only with the space that the logs can spare.
    const float stretch = nodes <= kMaxRoundNodes ? kRoundStretch : kMaxStretch;
    const float round_half_width =
        nodes <= 2 ? static_cast<float>(nodes - 1) * kPairHalfWidth * em : max_height / shape.height;
    const float extra_for_logs =
        layout.has_logs_in_labels() ? kPreferredLabelWidth * em - footprint.min_label_width : 0;
    const float wanted_half_width =
        std::clamp(available_half_width - extra_for_logs, round_half_width, stretch * round_half_width);
    const float half_width = std::min(max_half_width, wanted_half_width);
    const float height = std::min(max_height, std::sqrt(stretch) * shape.height * half_width);
    if (height < min_height) return std::nullopt;
    return FittedRing{half_width, height, shape.scaled(half_width, height, min_pitch)};
}

// Returns how far apart the centres of two neighbours must be, in pixels.
float min_node_distance(const StageLayout& layout, const LayoutCandidate& candidate, const NodeFootprint& footprint,
                        int nodes) {
    float link = candidate.min_link * layout.radius;
    if (nodes <= kMaxRoundNodes && layout.has_logs_in_labels()) link = std::max(link, kMinLink * layout.em);
    const float for_labels = footprint.is_label_beside ? 0 : footprint.min_label_width + kRowGap * layout.em;
    return std::max(2 * layout.radius + link, for_labels);
}

// Labels beside the nodes get the width that the ring leaves.
float fitted_label_width(const StageLayout& layout, const NodeFootprint& footprint, const FittedRing& ring) {
    if (!footprint.is_label_beside) return footprint.min_label_width;
    const float max_width = (layout.has_logs_in_labels() ? kMaxLabelWidth : kRoleLabelWidth) * layout.em;
    const float spare_width = layout.ring_area.width / 2 - ring.half_width - footprint.overhang;
    return std::min(max_width, spare_width + footprint.min_label_width);
}

// The button is centred at the bottom of the clients' column. If it is wider, it sticks out on the left.
Rect heal_button_in(Rect clients, float em) {
    const Point size = kHealButtonSize * em;
    const float left = clients.right() - std::max(size.x, (clients.width + size.x) / 2);
    return {left, clients.bottom() - size.y, size.x, size.y};
}

// Adds the nodes with their labels to the layout, and narrows its areas to what they need.
void place_ring(StageLayout& layout, const NodeFootprint& footprint, const FittedRing& ring, int nodes) {
    const Rect area = layout.ring_area;
    const float label_width = fitted_label_width(layout, footprint, ring);

    // With space to spare, the ring moves to the middle of the stage and the clients move towards it.
    const float label_overhang = footprint.overhang - footprint.min_label_width + label_width;
    const float margin = std::max(label_overhang, layout.radius + kClientDistance * layout.em);
    const float used_half_width = std::min(area.width / 2, ring.half_width + margin);
    const float axis = area.center().x + std::min(area.width / 2 - used_half_width, layout.client_column.width / 2);
    layout.ring_area = {axis - used_half_width, area.y, 2 * used_half_width, area.height};
    layout.client_column.x -= area.right() - layout.ring_area.right();
    layout.heal_button = heal_button_in(layout.client_column, layout.em);

    // A is at the upper left. The others go down the right side and up the left side.
    const float first_row_y = area.center().y - ring.height / 2;
    for (int node = 0; node < nodes; ++node) {
        const int row = node == 0 ? 0 : std::min(node - 1, nodes - node);
        const bool on_left = nodes > 1 && (node == 0 || node > (nodes + 1) / 2);
        const Point corner = ring.corners[static_cast<std::size_t>(row)];
        NodeLayout& node_layout = layout.nodes.emplace_back();
        node_layout.center = {on_left ? axis - corner.x : axis + corner.x, first_row_y + corner.y};
        if (footprint.is_label_beside) {
            node_layout.side = on_left ? Side::Left : Side::Right;
        } else {
            node_layout.side = Side::Below;
            node_layout.center.y -= footprint.label_height / 2;
        }
        node_layout.label = label_of(layout, node_layout, label_width);
    }
}

// Completes the layout with the largest nodes that fit. Returns nullopt if not even the candidate's smallest do.
std::optional<StageLayout> with_largest_nodes(StageLayout layout, const LayoutCandidate& candidate, int nodes) {
    const RingShape shape(nodes);
    const float max_radius = nodes == 1 ? kMaxSingleRadius : kMaxRadius;
    for (auto steps = std::lround((max_radius - candidate.min_radius) / kRadiusStep); steps >= 0; --steps) {
        layout.radius = (candidate.min_radius + kRadiusStep * static_cast<float>(steps)) * layout.em;
        const NodeFootprint footprint = footprint_of(layout, candidate);
        const std::optional<FittedRing> ring = fit_ring(layout, footprint, shape, nodes);
        if (!ring) continue;
        if (nodes > 1 && shortest_link(ring->corners) < min_node_distance(layout, candidate, footprint, nodes))
            continue;
        place_ring(layout, footprint, *ring, nodes);
        return layout;
    }
    return std::nullopt;
}

// Returns the candidates to try, the most desirable first.
std::vector<LayoutCandidate> candidates_for(Rect area, const VisibleParts& visible) {
    std::vector<LayoutCandidate> candidates;
    if (visible.log_table && !visible.log_space)
        candidates.assign(std::begin(kCandidatesBesideTable), std::end(kCandidatesBesideTable));
    const bool is_upright = area.width < 1.4F * area.height;
    if (visible.log_table && visible.log_space && is_upright)
        candidates.assign(std::begin(kCandidatesAboveTable), std::end(kCandidatesAboveTable));
    for (const LayoutCandidate& candidate : kCandidates) {
        // If the view asks for a table, skip the layouts without one, and those that put it beside a narrow ring.
        const bool is_squeezed = candidate.logs == kTableBeside && visible.log_space && is_upright;
        const bool has_good_table = candidate.logs != kInLabels && !is_squeezed;
        if (!visible.log_table || has_good_table) candidates.push_back(candidate);
    }
    return candidates;
}

} // namespace

Point StageLayout::ring_center() const {
    Point center;
    for (const NodeLayout& node_layout : nodes)
        center = center + node_layout.center * (1 / static_cast<float>(nodes.size()));
    return center;
}

StageLayout layout_nodes(int nodes, Rect area, float font_size, const VisibleParts& visible, bool presenting) {
    assert(nodes >= 1);
    area.width = std::max(1.0F, area.width);
    area.height = std::max(1.0F, area.height);
    // Without logs, the nodes must be at least as large as they would be with logs.
    float min_radius = 0;
    if (!visible.log_space && !visible.log_table) {
        const VisibleParts with_logs{.client_column = visible.client_column};
        min_radius = layout_nodes(nodes, area, font_size, with_logs, presenting).radius;
    }
    for (LayoutCandidate candidate : candidates_for(area, visible)) {
        if (nodes == 2) candidate.min_link *= kPairLink;
        if (presenting) {
            candidate.min_link *= visible.log_table ? kPresentingLinkBesideTable : kPresentingLink;
            if (candidate.logs == kInLabels) candidate.label_width *= kPresentingLabel;
        }
        const StageLayout divided = divide_area(candidate, nodes, area, candidate.text_scale * font_size, visible);
        if (auto layout = with_largest_nodes(divided, candidate, nodes); layout && layout->radius >= min_radius)
            return std::move(*layout);
    }
    // The stage is too small to be readable, but it still gets a picture.
    return layout_nodes(nodes, area, 0.8F * font_size, visible, presenting);
}

const StageLayout& LayoutCache::get(int nodes, Rect area, const View& view, const VisibleParts& visible) {
    const Arguments arguments{nodes, area, view.font_size, visible, view.presenting};
    if (arguments != arguments_) layout_ = layout_nodes(nodes, area, view.font_size, visible, view.presenting);
    arguments_ = arguments;
    return layout_;
}

} // namespace render
