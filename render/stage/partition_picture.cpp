#include "render/stage/partition_picture.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>
#include <numeric>
#include <optional>

#include "raft/sim/cuts.h"
#include "render/text_layout.h"

namespace render {
namespace {

constexpr float kUnbounded = std::numeric_limits<float>::max();
constexpr float kMinNodeRadius = 1.6F; // em
constexpr float kMinStripWidth = 0.3F; // em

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
            if (groups.by_node[i] == 0) strip.from = std::max(strip.from, dot(center, normal) + extent);
            if (groups.by_node[i] != 0) strip.to = std::min(strip.to, dot(center, normal) - extent);
        };
        const Rect label = layout.nodes[i].label;
        exclude(layout.nodes[i].center, layout.outer_radius());
        if (avoids_labels)
            exclude(label.center(), (std::abs(normal.x) * label.width + std::abs(normal.y) * label.height) / 2);
    }
    return strip;
}

// Returns the middle line of the strip. It crosses all links between the groups, and goes on until it meets a label or
// the edge. Returns nullopt if a log is in the way before that.
std::optional<Curve> line_in(const StageLayout& layout, const Groups& groups, const Strip& strip) {
    const float level = (strip.from + strip.to) / 2;
    const Point along{strip.normal.y, -strip.normal.x};
    std::vector<Point> crossings;
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            if (groups.by_node[i] == groups.by_node[j]) continue;
            const Point a = layout.nodes[i].center;
            const Point b = layout.nodes[j].center;
            crossings.push_back(between(a, b, (level - dot(a, strip.normal)) / dot(b - a, strip.normal)));
        }
    }
    const auto is_clear = [&](Point a, Point b) {
        return layout.ring_area.contains(b) && std::ranges::none_of(layout.nodes, [&](const NodeLayout& seat) {
                   return line_touches(seat.label, a, b);
               });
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
    for (const auto& [directions, avoids_labels] : {std::pair{4, true}, {72, true}, {72, false}}) {
        std::optional<Strip> best;
        for (int i = 0; i < directions; ++i) {
            const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(i) / static_cast<float>(directions);
            const Strip strip = strip_between(layout, groups, {std::cos(angle), std::sin(angle)}, avoids_labels);
            if (strip.width() > (best ? best->width() : kMinStripWidth * layout.em)) best = strip;
        }
        if (best) return line_in(layout, groups, *best);
    }
    return std::nullopt;
}

// Gives the groups, in this order, the seats from `first_seat` on. A node that already has a seat of its group stays.
StageLayout seated_from(const StageLayout& layout, const Groups& groups, const std::vector<std::uint8_t>& order,
                        std::size_t first_seat) {
    const std::size_t count = layout.nodes.size();
    std::vector<std::uint8_t> owners = order; // by seat
    std::rotate(owners.begin(), owners.end() - static_cast<std::ptrdiff_t>(first_seat), owners.end());
    std::vector<NodeLayout> seats = layout.nodes;
    // The label of the lowest node turns towards its own group.
    if (const std::size_t lowest = (count + 1) / 2; count % 2 == 1 && seats[lowest].side == Side::Right &&
                                                    owners[lowest] != owners[lowest - 1] &&
                                                    owners[lowest] == owners[(lowest + 1) % count]) {
        seats[lowest].side = Side::Left;
        seats[lowest].label.x = 2 * seats[lowest].center.x - seats[lowest].label.right();
    }
    StageLayout seated = layout;
    std::vector<bool> taken(count);
    for (std::size_t node = 0; node < count; ++node) {
        std::size_t seat = node;
        while (owners[seat] != groups.by_node[node] || taken[seat] ||
               (seat != node && owners[seat] == groups.by_node[seat]))
            seat = (seat + 1) % count;
        taken[seat] = true;
        seated.nodes[node] = seats[seat];
    }
    return seated;
}

// Returns the first free position on a line, from its left end, where the caption covers no link. Positions beside a
// line come next, the nearest first.
std::optional<Rect> caption_position(const StageCanvas& canvas, const std::vector<Curve>& lines, Point size) {
    constexpr int kSteps = 24;
    constexpr float kGap = 0.6F; // em; for messages on a link, and for the rays around a node
    const Rect area = canvas.layout.ring_area;
    for (const float offset :
         {0.0F, 0.7F, -0.7F, 1.3F, -1.3F, 2.0F, -2.0F, 3.0F, -3.0F, 4.5F, -4.5F}) { // 1: the caption touches the line
        for (const Curve& line : lines) {
            const auto [left, right] = std::ranges::minmax(line, {}, &Point::x);
            const Point along = direction(left, right);
            const Point shift = (std::abs(along.y) > 0.3F ? Point{size.x / 2, 0} : Point{0, size.y / 2}) * offset;
            for (int i = 0; i <= kSteps; ++i) {
                const Point corner = between(left, right, static_cast<float>(i) / kSteps) + shift - size * 0.5F;
                const Rect box{std::max(area.x, std::min(corner.x, area.right() - size.x)),
                               std::max(area.y, std::min(corner.y, area.bottom() - size.y)), size.x, size.y};
                const Rect padded = grown(box, canvas.em(kGap));
                if (canvas.space.is_free(padded) && !canvas.space.is_crossed(padded)) return box;
            }
        }
    }
    for (const float x : {area.x, area.right() - size.x}) {
        if (const Rect corner{x, area.bottom() - size.y, size.x, size.y}; canvas.space.is_free(corner)) return corner;
    }
    return std::nullopt;
}

Rect draw_partition_caption(const StageCanvas& canvas, const std::vector<Curve>& lines) {
    constexpr float kMinWidthForBoth = 40; // em
    const bool heals = canvas.view.interactive;
    std::string text(canvas.catalog.get(heals ? "stage.heal" : "stage.partition"));
    if (heals && canvas.layout.ring_area.width > canvas.em(kMinWidthForBoth))
        text = std::string(canvas.catalog.get("stage.partition")) + " · " + text;
    const TextFormat format{crisp_size(canvas.em()), Weight::SemiBold, Align::Center, canvas.theme.trouble_text};
    const Point size{text_width(text, format.size, format.weight) + canvas.em(heals ? 1.6F : 0.8F),
                     canvas.em(heals ? 1.9F : 1.3F)};
    const std::optional<Rect> position = caption_position(canvas, lines, size);
    if (!position && !heals) return {};
    const Rect box = position.value_or(rect_around(canvas.layout.ring_area.center(), size.x, size.y));
    // Only a caption that can be clicked looks like a button.
    canvas.scene.shapes.emplace_back(Box{box,
                                         size.y / 2,
                                         heals ? canvas.theme.surface : canvas.theme.background,
                                         {canvas.theme.trouble, heals ? canvas.em(0.1F) : 0}});
    write_centered(canvas.scene, box.center(), text, format);
    canvas.space.occupy(box);
    if (heals) canvas.scene.heal_button = box;
    return box;
}

} // namespace

std::string group_names(const Groups& groups, int nodes) {
    std::string names;
    for (int group = 0; group < groups.count; ++group) {
        if (group > 0) names += " | ";
        bool first = true;
        for (int node = 0; node < nodes; ++node) {
            if (groups.by_node[static_cast<std::size_t>(node)] != group) continue;
            if (!first) names += ' ';
            names += raft::name_of(static_cast<raft::NodeId>(node));
            first = false;
        }
    }
    return names;
}

StageLayout seated_by_groups(const StageLayout& layout, const Groups& groups) {
    if (groups.count < 2) return layout;
    const std::size_t count = layout.nodes.size();
    std::vector<std::uint8_t> order(groups.by_node.begin(),
                                    groups.by_node.begin() + static_cast<std::ptrdiff_t>(count));
    std::ranges::sort(order);
    std::vector<std::size_t> first_seats(count);
    std::iota(first_seats.begin(), first_seats.end(), 0);
    std::ranges::stable_sort(first_seats, {}, [&](std::size_t first) {
        int moved = 0;
        for (std::size_t i = 0; i < count; ++i)
            moved += groups.by_node[(first + i) % count] != order[i] ? 1 : 0;
        return moved;
    });
    // In a tight ring, a line can cut off one node only if all are a little smaller.
    for (const float scale : {1.0F, 0.9F, 0.8F, 0.7F}) {
        if (scale < 1 && scale * layout.radius < kMinNodeRadius * layout.em) break;
        for (const std::size_t first : first_seats) {
            StageLayout seated = seated_from(layout, groups, order, first);
            seated.radius *= scale;
            if (groups.count > 2 || straight_line(seated, groups)) return seated;
        }
    }
    return seated_from(layout, groups, order, first_seats.front());
}

std::vector<Curve> partition_lines_of(const StageLayout& layout, const Groups& groups) {
    if (groups.count < 2) return {};
    if (std::optional<Curve> line = straight_line(layout, groups)) return {std::move(*line)};
    const Rect area = layout.ring_area;
    const float axis = area.center().x;
    std::vector<Curve> lines;
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        for (std::size_t j = 0; j < layout.nodes.size(); ++j) {
            const NodeLayout& a = layout.nodes[i];
            const NodeLayout& b = layout.nodes[j];
            if (groups.by_node[i] == groups.by_node[j]) continue;
            const float bottom = layout.row_borders[a.row + 1];
            const bool on_left = a.center.x < axis;
            const bool is_next_below = b.row == a.row + 1 && (on_left ? b.center.x < axis + 1 : b.center.x > axis - 1);
            if (b.row == a.row && on_left) lines.push_back({{axis, layout.row_borders[a.row]}, {axis, bottom}});
            if (is_next_below) lines.push_back({{axis, bottom}, {on_left ? area.x : area.right(), bottom}});
        }
    }
    return lines;
}

Rect draw_partition(const StageCanvas& base_canvas, const Groups& groups, const std::vector<Curve>& partition_lines) {
    if (partition_lines.empty()) return {};
    // A partition explains whatever a lesson points at, so only a comparison dims it.
    const sim::World* other = base_canvas.view.compared_with;
    const bool is_dimmed = other != nullptr && sim::groups_of(*other) == groups;
    const StageCanvas canvas =
        base_canvas.with_theme(is_dimmed ? base_canvas.themes.dimmed : base_canvas.themes.normal);
    for (const Curve& line : partition_lines) {
        canvas.scene.shapes.emplace_back(
            Polyline{line, {canvas.theme.trouble, canvas.em(0.14F), canvas.em(0.62F), canvas.em(0.45F)}});
    }
    const Rect caption = draw_partition_caption(canvas, partition_lines);
    for (const Curve& line : partition_lines)
        canvas.space.add_line(line.front(), line.back());
    return caption;
}

} // namespace render
