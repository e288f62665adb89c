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

#include "render/draw.h"

namespace render {
namespace {

enum class LogPlacement { Labels, TableBelow, TableBeside };

struct Candidate {
    float text_scale;
    LogPlacement logs;
    LabelDetail detail;
    float label_width; // the minimum
    float min_radius;
    float min_link; // the shortest distance between two nodes, in radii
};

constexpr auto kInLabels = LogPlacement::Labels;
constexpr auto kTableBelow = LogPlacement::TableBelow;
constexpr auto kTableBeside = LogPlacement::TableBeside;

// clang-format off
constexpr Candidate kCandidates[]{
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
constexpr Candidate kCandidatesBesideTable[]{
    {1.2F,  kTableBeside, LabelDetail::Role,      6.5F,  3.8F, 1.5F},
    {1.1F,  kTableBeside, LabelDetail::Role,      6.5F,  3.8F, 1.4F},
    {1,     kTableBeside, LabelDetail::Role,      5.6F,  3.4F, 1.1F},
    {1,     kTableBeside, LabelDetail::RoleBelow, 6,     3.2F, 1.1F},
    {1,     kTableBeside, LabelDetail::Role,      5.6F,  2.7F, 0.9F},
    {1,     kTableBeside, LabelDetail::Role,      5.6F,  2,    0.7F},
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
constexpr float kTableRowHeight = 1.5F;
constexpr float kMinTableWidth = 12;
constexpr float kMinClientWidth = 4.9F; // for a request in one line
constexpr float kMaxClientWidth = 9.2F;
constexpr float kMinClientHeight = 17.3F; // for two clients and the button that heals
constexpr Point kHealButtonSize{4.6F, 2};
constexpr float kClientDistance = 12;               // from a ring without labels at that side
constexpr float kClientCorridor = 0.85F;            // for messages, between the logs and the clients
constexpr float kMinLink = 3.4F;                    // for a message, and a click beside it
constexpr float kPairLink = 1.6F;                   // relative to Candidate::min_link; all messages share one link
constexpr float kPresentingLabel = 0.8F;            // relative to Candidate::label_width
constexpr float kPresentingLink = 0.5F;             // relative to Candidate::min_link
constexpr float kPresentingLinkBesideTable = 0.85F; // the same where no logs press the nodes together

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
            corners.push_back({2 * row + 1 == nodes ? 0 : std::sin(angle), std::cos(half_step) - std::cos(angle)});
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
        float evenness = 0;
        for (std::size_t row = 1; row < corners.size(); ++row) {
            const float pitch = (corners[row].y - corners[row - 1].y) * full_height;
            if (pitch < std::min(min_pitch, even_pitch))
                evenness = std::max(evenness, (min_pitch - pitch) / (even_pitch - pitch));
        }
        std::vector<Point> points = corners;
        for (std::size_t row = 0; row < points.size(); ++row) {
            points[row] = {corners[row].x * half_width,
                           std::lerp(corners[row].y * full_height, even_pitch * static_cast<float>(row),
                                     std::min(evenness, 1.0F))};
        }
        return points;
    }
};

// Returns a layout without nodes: the area is divided between the ring, the clients and the table.
StageLayout divide_area(const Candidate& candidate, int nodes, Rect area, float em, const VisibleParts& visible) {
    StageLayout layout;
    layout.em = em;
    layout.detail = candidate.detail;
    Rect rest = grown(area, -kStageMargin * em);
    const float table_height = kTableRowHeight * static_cast<float>(nodes + 2) * em;
    if (!visible.log_space) {
        if (layout.has_logs_in_labels()) layout.detail = LabelDetail::Role;
    } else if (candidate.logs == kTableBelow) {
        const float height = std::clamp(rest.height - rest.width, table_height, 1.5F * table_height);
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
        layout.client_column.height = std::min(kMinClientHeight * em, area.bottom() - rest.y);
        layout.log_table.width -= client_width;
    }
    if (visible.client_column && layout.has_logs_in_labels()) rest.width -= kClientCorridor * em;
    layout.ring_area = rest;
    return layout;
}

Rect label_of(const StageLayout& layout, const NodeLayout& seat, float width) {
    const float height = label_height(layout.detail) * layout.em;
    if (layout.detail == LabelDetail::None) return rect_around(seat.center, 0, 0);
    if (seat.side == Side::Below)
        return {seat.center.x - width / 2, seat.center.y + layout.radius + kRoleDistance * layout.em, width, height};
    // The entries are level with the node's centre, as far as the row allows.
    const float above = layout.has_logs_in_labels()
                            ? std::max((kEntryTop + kEntryHeight / 2) * layout.em, height - layout.radius)
                            : height;
    const float offset = layout.radius + kLabelDistance * layout.em;
    return {seat.side == Side::Right ? seat.center.x + offset : seat.center.x - offset - width,
            seat.center.y - std::min(above, height / 2), width, height};
}

float shortest_link(const std::vector<Point>& corners) {
    float shortest = 2 * corners.front().x;
    for (std::size_t row = 1; row < corners.size(); ++row)
        shortest = std::min(shortest, distance(corners[row - 1], corners[row]));
    return shortest;
}

// Seats nodes of layout.radius. Returns false, and changes nothing, if they do not fit.
bool place_ring(StageLayout& layout, const Candidate& candidate, const RingShape& shape, int nodes) {
    const float em = layout.em;
    const float radius = layout.radius;
    const Rect area = layout.ring_area;
    const bool has_logs = layout.has_logs_in_labels();
    const bool beside = has_logs || layout.detail == LabelDetail::Role;
    const float min_label = (layout.detail != candidate.detail ? kRoleLabelWidth : candidate.label_width) * em;
    const float label = label_height(layout.detail) * em;
    const float band = beside ? std::max(2 * radius, label) : 2 * radius + label;
    const float min_pitch = band + kRowGap * em;
    const float min_height = min_pitch * static_cast<float>(shape.corners.size() - 1);
    const float max_height = area.height - band;
    const float overhang = beside ? radius + kLabelDistance * em + min_label : std::max(radius, min_label / 2);
    const float max_half_width = std::min(area.width / 2 - overhang, kMaxHalfWidth * em);
    if (min_height > max_height || max_half_width < 0) return false;

    // The ring gets wider than a regular polygon only with the space that the logs can spare.
    const float stretch = nodes <= kMaxRoundNodes ? kRoundStretch : kMaxStretch;
    const float round_half_width =
        nodes <= 2 ? static_cast<float>(nodes - 1) * kPairHalfWidth * em : max_height / shape.height;
    const float spared = area.width / 2 - overhang - (has_logs ? kPreferredLabelWidth * em - min_label : 0);
    const float half_width = std::min(max_half_width, std::clamp(spared, round_half_width, stretch * round_half_width));
    const float height = std::min(max_height, std::sqrt(stretch) * shape.height * half_width);
    if (height < min_height) return false;
    const std::vector<Point> corners = shape.scaled(half_width, height, min_pitch);
    const float link = std::max(candidate.min_link * radius, nodes <= kMaxRoundNodes && has_logs ? kMinLink * em : 0);
    const float min_distance = std::max(2 * radius + link, beside ? 0 : min_label + kRowGap * em);
    if (nodes > 1 && shortest_link(corners) < min_distance) return false;

    // With space to spare, the ring moves to the middle of the stage and the clients move towards it.
    const float max_label = (has_logs ? kMaxLabelWidth : kRoleLabelWidth) * em;
    const float label_width =
        beside ? std::min(max_label, area.width / 2 - half_width - overhang + min_label) : min_label;
    const float reach = std::min(
        area.width / 2, half_width + std::max(overhang - min_label + label_width, radius + kClientDistance * em));
    const float axis = area.center().x + std::min(area.width / 2 - reach, layout.client_column.width / 2);
    layout.ring_area = {axis - reach, area.y, 2 * reach, area.height};
    layout.client_column.x -= area.right() - layout.ring_area.right();

    const Point button = kHealButtonSize * em;
    const Rect clients = layout.client_column;
    layout.heal_button = {clients.right() - std::max(button.x, (clients.width + button.x) / 2),
                          clients.bottom() - button.y, button.x, button.y};
    const float top = area.center().y - height / 2; // the middle of the first band
    for (int node = 0; node < nodes; ++node) {
        const auto row = static_cast<std::size_t>(node == 0 ? 0 : std::min(node - 1, nodes - node));
        const bool on_left = nodes > 1 && (node == 0 || node > (nodes + 1) / 2);
        NodeLayout& seat = layout.nodes.emplace_back();
        seat.center = {on_left ? axis - corners[row].x : axis + corners[row].x,
                       top + corners[row].y - (beside ? 0 : label / 2)};
        seat.side = !beside ? Side::Below : on_left ? Side::Left : Side::Right;
        seat.label = label_of(layout, seat, label_width);
    }
    return true;
}

std::optional<StageLayout> with_largest_nodes(StageLayout layout, const Candidate& candidate, int nodes) {
    const RingShape shape(nodes);
    const float max_radius = nodes == 1 ? kMaxSingleRadius : kMaxRadius;
    for (auto steps = std::lround((max_radius - candidate.min_radius) / kRadiusStep); steps >= 0; --steps) {
        layout.radius = (candidate.min_radius + kRadiusStep * static_cast<float>(steps)) * layout.em;
        if (place_ring(layout, candidate, shape, nodes)) return layout;
    }
    return std::nullopt;
}

} // namespace

Point StageLayout::ring_center() const {
    Point center;
    for (const NodeLayout& seat : nodes)
        center = center + seat.center * (1 / static_cast<float>(nodes.size()));
    return center;
}

StageLayout layout_nodes(int nodes, Rect area, float font_size, const VisibleParts& visible, bool presenting) {
    assert(nodes >= 1);
    area.width = std::max(1.0F, area.width);
    area.height = std::max(1.0F, area.height);
    // The space that the logs do not need must not go to the labels at the cost of the nodes.
    const float min_radius =
        visible.log_space || visible.log_table
            ? 0
            : layout_nodes(nodes, area, font_size, {.client_column = visible.client_column}, presenting).radius;
    std::vector<Candidate> candidates;
    if (visible.log_table && !visible.log_space)
        candidates.assign(std::begin(kCandidatesBesideTable), std::end(kCandidatesBesideTable));
    for (const Candidate& candidate : kCandidates) {
        // A table that is asked for is never squeezed beside the ring of an upright stage.
        const bool is_squeezed = candidate.logs == kTableBeside && visible.log_space && area.width < 1.4F * area.height;
        if (!visible.log_table || (candidate.logs != kInLabels && !is_squeezed)) candidates.push_back(candidate);
    }
    for (Candidate candidate : candidates) {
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
