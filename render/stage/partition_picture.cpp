#include "render/stage/partition_picture.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>
#include <optional>

#include "raft/core/join.h"
#include "raft/sim/cuts.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

constexpr float kUnbounded = std::numeric_limits<float>::max();
constexpr float kMinStripWidth = 0.3F; // em

Point unit_vector(float angle) {
    return {std::cos(angle), std::sin(angle)};
}

// The strip between two groups, as distances along `normal`. Its width is negative if they overlap in that direction.
struct Strip {
    Point normal; // a unit vector from the first group to the second
    float from = -kUnbounded;
    float to = kUnbounded;

    float width() const { return to - from; }
};

Strip strip_between(const StageLayout& layout, const Groups& groups, Point normal, bool avoids_labels) {
    Strip strip{normal};
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        const auto exclude = [&](Point center, float extent) {
            if (groups.by_node[i] == 0) {
                strip.from = std::max(strip.from, dot(center, normal) + extent);
            } else {
                strip.to = std::min(strip.to, dot(center, normal) - extent);
            }
        };
        const Rect label = layout.nodes[i].label;
        exclude(layout.nodes[i].center, layout.outer_radius());
        if (avoids_labels)
            exclude(label.center(), (std::abs(normal.x) * label.width + std::abs(normal.y) * label.height) / 2);
    }
    return strip;
}

// Returns the points at which the middle line of the strip crosses the links between the groups.
std::vector<Point> link_crossings(const StageLayout& layout, const Groups& groups, const Strip& strip) {
    const float middle = (strip.from + strip.to) / 2;
    std::vector<Point> crossings;
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            if (groups.by_node[i] == groups.by_node[j]) continue;
            const Point a = layout.nodes[i].center;
            const Point b = layout.nodes[j].center;
            const float fraction = (middle - dot(a, strip.normal)) / dot(b - a, strip.normal);
            crossings.push_back(between(a, b, fraction));
        }
    }
    return crossings;
}

// Returns the middle line of the strip. It crosses all links between the groups, and goes on until it meets a label or
// the edge. Returns nullopt if a log is in the way before that.
std::optional<Curve> line_in(const StageLayout& layout, const Groups& groups, const Strip& strip) {
    const Point along{strip.normal.y, -strip.normal.x};
    const std::vector<Point> crossings = link_crossings(layout, groups, strip);
    const auto is_clear = [&](Point a, Point b) {
        const auto touches_label = [&](const NodeLayout& node) { return line_touches(node.label, a, b); };
        return layout.ring_area.contains(b) && std::ranges::none_of(layout.nodes, touches_label);
    };
    const auto extended = [&](Point end, Point step) {
        while (is_clear(end, end + step))
            end = end + step;
        return end;
    };
    const auto [first, last] = std::ranges::minmax(crossings, {}, [&](Point at) { return dot(at, along); });
    if (layout.has_logs_in_labels() && !is_clear(first, last)) return std::nullopt;
    const Point step = along * std::max(1.0F, layout.em);
    return Curve{extended(first, step * -1), extended(last, step)};
}

// Prefers a horizontal or vertical line, then any that passes all labels, and among those the widest strip.
std::optional<Curve> straight_line(const StageLayout& layout, const Groups& groups) {
    if (groups.count != 2) return std::nullopt;
    struct Search {
        int directions; // evenly spread over a full turn
        bool avoids_labels;
    };
    constexpr Search kSearches[]{{4, true}, {72, true}, {72, false}};
    for (const auto& [directions, avoids_labels] : kSearches) {
        std::optional<Strip> best;
        for (int i = 0; i < directions; ++i) {
            const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(i) / static_cast<float>(directions);
            const Strip strip = strip_between(layout, groups, unit_vector(angle), avoids_labels);
            if (strip.width() > (best ? best->width() : kMinStripWidth * layout.em)) best = strip;
        }
        if (best) return line_in(layout, groups, *best);
    }
    return std::nullopt;
}

// In em.
constexpr float kOutlineMargin = 0.45F;     // between a node and its outline
constexpr float kCorridorHalfWidth = 0.75F; // of the part of an outline that leads from a node to the others

// Returns the point at which the corridors from the nodes of a group meet. It is their centre, moved towards the centre
// of the ring until no corridor touches another node.
Point hub_of(const StageLayout& layout, const std::vector<Point>& members) {
    constexpr int kSteps = 8;
    Point group_center;
    for (const Point member : members)
        group_center = group_center + member * (1 / static_cast<float>(members.size()));
    const float clearance = layout.outer_radius() + (kOutlineMargin + kCorridorHalfWidth) * layout.em;
    const auto is_clear = [&](Point hub) {
        for (const NodeLayout& node_layout : layout.nodes) {
            for (const Point member : members) {
                const Point along = direction(member, hub);
                const float nearest = std::clamp(dot(node_layout.center - member, along), 0.0F, distance(member, hub));
                if (node_layout.center != member && distance(node_layout.center, member + along * nearest) < clearance)
                    return false;
            }
        }
        return true;
    };
    for (int step = 0; step < kSteps; ++step) {
        const Point hub = between(group_center, layout.ring_center(), static_cast<float>(step) / kSteps);
        if (is_clear(hub)) return hub;
    }
    return layout.ring_center();
}

// Returns a closed curve around the nodes at these points, which must be in clockwise order. It encloses no other node,
// because it narrows to corridors between them.
Curve outline_around(const StageLayout& layout, const std::vector<Point>& members) {
    constexpr int kArcSteps = 28;
    constexpr float kTurn = 2 * std::numbers::pi_v<float>;
    const float radius = layout.outer_radius() + kOutlineMargin * layout.em;
    const float half_width = members.size() > 1 ? kCorridorHalfWidth * layout.em : 0;
    const float half_opening = std::asin(half_width / radius);
    const Point hub = hub_of(layout, members);
    const auto angle_of = [&](std::size_t i) {
        const Point outward = members[i % members.size()] - hub;
        return std::atan2(outward.y, outward.x);
    };
    Curve outline;
    for (std::size_t i = 0; i < members.size(); ++i) {
        // An arc goes around the node, and stays open towards the hub.
        const float first = angle_of(i) + kTurn / 2 + half_opening;
        for (int step = 0; step <= kArcSteps; ++step) {
            const float turned = (kTurn - 2 * half_opening) * static_cast<float>(step) / kArcSteps;
            outline.push_back(members[i] + unit_vector(first + turned) * radius);
        }
        if (members.size() == 1) break;
        // This is the corner in which this node's corridor meets that of the next node.
        const float half_angle = std::fmod(angle_of(i + 1) - angle_of(i) + kTurn, kTurn) / 2;
        outline.push_back(hub + unit_vector(angle_of(i) + half_angle) * (half_width / std::sin(half_angle)));
    }
    outline.push_back(outline.front());
    return outline;
}

// The window puts a button into one of the corners of the ring's area.
bool may_be_under_button(const StageCanvas& canvas, Rect box) {
    const Rect area = canvas.layout.ring_area;
    const Point gap{std::min(box.x - area.x, area.right() - box.right()),
                    std::min(box.y - area.y, area.bottom() - box.bottom())};
    return canvas.view.interactive && gap.x < canvas.em(4.8F) && gap.y < canvas.em(2);
}

// Returns the first free position on a line, from its left end, where the caption covers no link. Positions beside a
// line come next, the nearest first. For an outline, the line is the one from its leftmost to its rightmost point.
std::optional<Rect> caption_position(const StageCanvas& canvas, const std::vector<Curve>& lines, Point size) {
    constexpr int kSteps = 24;
    constexpr float kGap = 0.6F; // em; for messages on a link, and for the rays around a node
    const Rect area = canvas.layout.ring_area;
    // Distances from the line, in halves of the caption's size. At 1, the edge of the caption touches the line.
    constexpr float kOffsets[]{0, 0.7F, -0.7F, 1.3F, -1.3F, 2, -2, 3, -3, 4.5F, -4.5F};
    for (const float offset : kOffsets) {
        for (const Curve& line : lines) {
            const auto [left, right] = std::ranges::minmax(line, {}, &Point::x);
            const bool is_steep = std::abs(direction(left, right).y) > 0.3F;
            const Point shift = (is_steep ? Point{size.x / 2, 0} : Point{0, size.y / 2}) * offset;
            for (int i = 0; i <= kSteps; ++i) {
                const Point corner = between(left, right, static_cast<float>(i) / kSteps) + shift - size * 0.5F;
                const Rect box{std::max(area.x, std::min(corner.x, area.right() - size.x)),
                               std::max(area.y, std::min(corner.y, area.bottom() - size.y)), size.x, size.y};
                const Rect padded = grown(box, canvas.em(kGap));
                if (may_be_under_button(canvas, box)) continue;
                if (canvas.space.is_free(padded) && !canvas.space.is_crossed(padded)) return box;
            }
        }
    }
    return std::nullopt;
}

// The caption is left out if it has no free position.
Rect draw_partition_caption(const StageCanvas& canvas, const std::vector<Curve>& lines) {
    const std::string text(canvas.catalog.get("stage.partition"));
    const TextFormat format{crisp_size(canvas.em()), Weight::SemiBold, Align::Center, canvas.theme.trouble_text};
    const Point size{text_width(text, format.size, format.weight) + canvas.em(0.8F), canvas.em(1.3F)};
    const std::optional<Rect> box = caption_position(canvas, lines, size);
    if (!box) return {};
    canvas.scene.shapes.emplace_back(Box{*box, size.y / 2, canvas.theme.background, {}});
    write_centered(canvas.scene, box->center(), text, format);
    canvas.space.occupy(*box);
    return *box;
}

void draw_heal_button(const StageCanvas& canvas) {
    const Rect box = canvas.layout.heal_button;
    canvas.scene.shapes.emplace_back(
        Box{box, box.height / 2, canvas.theme.surface, {canvas.theme.trouble, canvas.em(0.12F)}});
    write_centered(canvas.scene, box.center(), std::string(canvas.catalog.get("stage.heal")),
                   {canvas.em(), Weight::SemiBold, Align::Center, canvas.theme.trouble_text});
    canvas.space.occupy(box);
    canvas.scene.heal_button = box;
}

} // namespace

std::string group_names(const Groups& groups, int nodes, const sim::NodeNames& names) {
    std::vector<std::string> texts;
    for (int group = 0; group < groups.count; ++group) {
        raft::NodeSet members;
        for (raft::NodeId node = 0; node < nodes; ++node) {
            if (groups.by_node[node] == group) members.insert(node);
        }
        texts.push_back(names.spaced(members));
    }
    return raft::join(texts, " | ");
}

std::vector<Curve> partition_lines_of(const StageLayout& layout, const Groups& groups) {
    if (groups.count < 2) return {};
    if (std::optional<Curve> line = straight_line(layout, groups)) return {std::move(*line)};
    std::vector<std::vector<Point>> members(static_cast<std::size_t>(groups.count));
    for (std::size_t node = 0; node < layout.nodes.size(); ++node)
        members[groups.by_node[node]].push_back(layout.nodes[node].center);
    const auto largest_group = std::ranges::max_element(members, {}, &std::vector<Point>::size);
    members.erase(largest_group);
    std::vector<Curve> outlines;
    outlines.reserve(members.size());
    for (const std::vector<Point>& group : members)
        outlines.push_back(outline_around(layout, group));
    return outlines;
}

Rect draw_partition(const StageCanvas& base_canvas, const Groups& groups, const std::vector<Curve>& partition_lines) {
    if (partition_lines.empty()) return {};
    // A partition matters to every step of a lesson, so it is dimmed only if the compared world has the same one.
    const sim::World* other = base_canvas.view.compared_with;
    const bool is_dimmed = other != nullptr && sim::groups_of(*other) == groups;
    const StageCanvas canvas =
        base_canvas.with_theme(is_dimmed ? base_canvas.themes.dimmed : base_canvas.themes.normal);
    if (canvas.view.interactive) draw_heal_button(canvas);
    for (const Curve& line : partition_lines) {
        canvas.scene.shapes.emplace_back(
            Polyline{line, {canvas.theme.trouble, canvas.em(0.14F), canvas.em(0.62F), canvas.em(0.45F)}});
    }
    const Rect caption = draw_partition_caption(canvas, partition_lines);
    for (const Curve& line : partition_lines) {
        for (std::size_t i = 1; i < line.size(); ++i)
            canvas.space.add_line(line[i - 1], line[i]);
    }
    return caption;
}

} // namespace render
