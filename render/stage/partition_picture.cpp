#include "render/stage/partition_picture.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <numbers>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/sim/cuts.h"
#include "render/draw.h"
#include "render/stage/canvas.h"
#include "render/text_layout.h"
#include "render/theme.h"

namespace render {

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

// --- Curves along which a function is zero ---

namespace {

// The part of a curve within one grid cell, which enters and leaves through edges of the cell. Edges are numbered: each
// grid point owns two, the edge to its right and the edge below it.
struct Segment {
    std::size_t entry_edge = 0;
    std::size_t exit_edge = 0;
    bool used = false;
};

class Grid {
  public:
    Grid(const std::function<float(Point)>& value, Rect area, float cell)
        : columns_(static_cast<std::size_t>(std::max(2.0F, std::ceil(area.width / cell))) + 1),
          rows_(static_cast<std::size_t>(std::max(2.0F, std::ceil(area.height / cell))) + 1),
          origin_{area.x, area.y},
          step_{area.width / static_cast<float>(columns_ - 1), area.height / static_cast<float>(rows_ - 1)} {
        values_.reserve(columns_ * rows_);
        for (std::size_t i = 0; i < columns_ * rows_; ++i)
            values_.push_back(value(at(i)));
    }

    std::vector<Segment> segments() const {
        std::vector<Segment> found;
        for (std::size_t row = 0; row + 1 < rows_; ++row) {
            for (std::size_t column = 0; column + 1 < columns_; ++column)
                add_segments(row * columns_ + column, found);
        }
        return found;
    }

    // The point at which the curve crosses an edge.
    Point crossing(std::size_t edge) const {
        const std::size_t a = edge / 2;
        const std::size_t b = a + (edge % 2 == 0 ? 1 : columns_);
        const float fraction = values_[a] / (values_[a] - values_[b]);
        return between(at(a), at(b), fraction);
    }

  private:
    Point at(std::size_t i) const {
        const std::size_t row = i / columns_;
        return {origin_.x + step_.x * static_cast<float>(i % columns_), origin_.y + step_.y * static_cast<float>(row)};
    }

    bool crosses(std::size_t a, std::size_t b) const { return (values_[a] < 0) != (values_[b] < 0); }

    void add_segments(std::size_t corner, std::vector<Segment>& found) const {
        const std::size_t right = corner + 1;
        const std::size_t below = corner + columns_;
        std::array<std::size_t, 4> edges{};
        std::size_t count = 0;
        if (crosses(corner, right)) edges[count++] = 2 * corner;
        if (crosses(right, below + 1)) edges[count++] = 2 * right + 1;
        if (crosses(below, below + 1)) edges[count++] = 2 * below;
        if (crosses(corner, below)) edges[count++] = 2 * corner + 1;
        for (std::size_t i = 0; i + 1 < count; i += 2)
            found.push_back({edges[i], edges[i + 1]});
    }

    std::size_t columns_;
    std::size_t rows_;
    Point origin_;
    Point step_;
    std::vector<float> values_;
};

// Finds the unused segment that touches `edge`, marks it as used, and returns the edge at its other end.
std::optional<std::size_t> follow(std::vector<Segment>& segments, std::size_t edge) {
    for (Segment& segment : segments) {
        if (segment.used || (segment.entry_edge != edge && segment.exit_edge != edge)) continue;
        segment.used = true;
        return segment.entry_edge == edge ? segment.exit_edge : segment.entry_edge;
    }
    return std::nullopt;
}

} // namespace

std::vector<Curve> zero_curves(const std::function<float(Point)>& value, Rect area, float cell) {
    const Grid grid(value, area, cell);
    std::vector<Segment> segments = grid.segments();
    std::vector<std::vector<Point>> curves;
    for (Segment& segment : segments) {
        if (segment.used) continue;
        segment.used = true;
        std::vector<Point> curve{grid.crossing(segment.entry_edge), grid.crossing(segment.exit_edge)};
        for (auto edge = follow(segments, segment.exit_edge); edge; edge = follow(segments, *edge)) {
            curve.push_back(grid.crossing(*edge));
        }
        std::reverse(curve.begin(), curve.end());
        for (auto edge = follow(segments, segment.entry_edge); edge; edge = follow(segments, *edge)) {
            curve.push_back(grid.crossing(*edge));
        }
        curves.push_back(std::move(curve));
    }
    return curves;
}

// --- Partition lines and their caption ---

namespace {

constexpr float kInfinity = std::numeric_limits<float>::max();

float distance_to(const Rect& rect, Point p) {
    const float x = std::max({rect.x - p.x, p.x - rect.right(), 0.0F});
    const float y = std::max({rect.y - p.y, p.y - rect.bottom(), 0.0F});
    return std::sqrt(x * x + y * y);
}

float distance_to_node(const StageLayout& layout, const NodeLayout& node_layout, Point p) {
    return std::min(distance(node_layout.center, p) - layout.outer_radius(), distance_to(node_layout.label, p));
}

// For each group, the distance to its nearest node.
using GroupDistances = std::array<float, raft::kMaxNodes>;

GroupDistances group_distances(const StageCanvas& canvas, const Groups& groups, Point p) {
    GroupDistances distances;
    distances.fill(kInfinity);
    for (std::size_t i = 0; i < canvas.layout.nodes.size(); ++i) {
        float& nearest = distances[static_cast<std::size_t>(groups.by_node[i])];
        nearest = std::min(nearest, distance_to_node(canvas.layout, canvas.layout.nodes[i], p));
    }
    return distances;
}

// The rectangle around all nodes and their labels, with a margin.
Rect bounds_of_nodes(const StageCanvas& canvas) {
    float left = kInfinity, top = kInfinity, right = -kInfinity, bottom = -kInfinity;
    for (const NodeLayout& node_layout : canvas.layout.nodes) {
        const float extent = canvas.layout.outer_radius();
        left = std::min({left, node_layout.label.x, node_layout.center.x - extent});
        right = std::max({right, node_layout.label.right(), node_layout.center.x + extent});
        top = std::min({top, node_layout.label.y, node_layout.center.y - extent});
        bottom = std::max({bottom, node_layout.label.bottom(), node_layout.center.y + extent});
    }
    const float margin = canvas.em(1.2F);
    const Rect area = canvas.scene.area;
    const float edge_margin = canvas.em(0.6F);
    left = std::max(left - margin, area.x + edge_margin);
    top = std::max(top - margin, area.y + edge_margin);
    right = std::min({right + margin, area.right() - edge_margin, canvas.layout.client_column.x - edge_margin});
    bottom = std::min(bottom + margin, area.bottom() - edge_margin);
    return {left, top, right - left, bottom - top};
}

// The function whose zero line separates `group` from all later groups: negative on the side of `group`. With three
// groups, the first is separated from both others, then the second from the third.
float signed_distance(const GroupDistances& distances, int group, int count) {
    const auto first = static_cast<std::size_t>(group);
    const float rest = *std::min_element(distances.begin() + group + 1, distances.begin() + count);
    return distances[first] - rest;
}

bool belongs_to_earlier(const GroupDistances& distances, int group) {
    const float own_distance = distances[static_cast<std::size_t>(group)];
    return std::any_of(distances.begin(), distances.begin() + group,
                       [own_distance](float earlier) { return earlier < own_distance; });
}

// Returns the minimum distance of a curve from nodes and labels.
float clearance_of(const StageCanvas& canvas, const Groups& groups, const std::vector<Point>& curve) {
    const auto clearance_at = [&](Point p) {
        const GroupDistances distances = group_distances(canvas, groups, p);
        return *std::min_element(distances.begin(), distances.begin() + groups.count);
    };
    float min_distance = clearance_at(curve.front());
    for (std::size_t i = 1; i < curve.size(); ++i) {
        min_distance =
            std::min({min_distance, clearance_at(curve[i]), clearance_at(between(curve[i - 1], curve[i], 0.5F))});
    }
    return min_distance;
}

// Smooths a curve; more `rounds` remove larger bends. The ends stay where they are.
std::vector<Point> smooth_curve(std::vector<Point> curve, int rounds) {
    std::vector<Point> previous;
    for (int round = 0; round < rounds; ++round) {
        previous = curve;
        for (std::size_t i = 1; i + 1 < curve.size(); ++i) {
            curve[i] = previous[i] * 0.5F + (previous[i - 1] + previous[i + 1]) * 0.25F;
        }
    }
    return curve;
}

// Smooths the curve as much as possible while it keeps enough distance from all nodes. If nodes are close, a little
// less distance than that of the original curve is enough.
std::vector<Point> smoothed(const StageCanvas& canvas, const Groups& groups, const std::vector<Point>& curve) {
    const float clearance = std::min(canvas.em(0.7F), 0.8F * clearance_of(canvas, groups, curve));
    for (const int rounds : {160, 60, 25, 12, 6, 3, 1}) {
        std::vector<Point> smooth = smooth_curve(curve, rounds);
        if (clearance_of(canvas, groups, smooth) >= clearance) return smooth;
    }
    return curve;
}

// Extends a curve that ends near an earlier one so that they meet, because smoothing has moved both.
void connect_ends(Curve& curve, const std::vector<Curve>& earlier, const Rect& area, float max_gap) {
    if (earlier.empty() || distance(curve.front(), curve.back()) < 1) return; // closed: it has no end
    const auto nearest_point = [&](Point end) {
        Point nearest = end;
        float min_distance = max_gap;
        for (const Curve& other : earlier) {
            for (const Point& p : other) {
                if (distance(end, p) >= min_distance) continue;
                min_distance = distance(end, p);
                nearest = p;
            }
        }
        return nearest;
    };
    const auto at_edge = [&](Point p) {
        return std::min({p.x - area.x, p.y - area.y, area.right() - p.x, area.bottom() - p.y}) < 1;
    };
    if (!at_edge(curve.front())) curve.insert(curve.begin(), nearest_point(curve.front()));
    if (!at_edge(curve.back())) curve.push_back(nearest_point(curve.back()));
}

// The strip between two groups, as distances along `normal`. Its width is negative if they overlap in that direction.
struct Strip {
    Point normal;
    float from = -kInfinity;
    float to = kInfinity;

    float width() const { return to - from; }
};

// `normal` is a unit vector from the first group to the second.
Strip strip_between(const StageLayout& layout, const Groups& groups, Point normal) {
    Strip strip{normal};
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        const auto exclude = [&](Point center, float extent) {
            const float at = center.x * normal.x + center.y * normal.y;
            if (groups.by_node[i] == 0) strip.from = std::max(strip.from, at + extent);
            if (groups.by_node[i] != 0) strip.to = std::min(strip.to, at - extent);
        };
        const Rect label = label_bounds(layout, layout.nodes[i]);
        exclude(layout.nodes[i].center, layout.outer_radius());
        exclude(label.center(), (std::abs(normal.x) * label.width + std::abs(normal.y) * label.height) / 2);
    }
    return strip;
}

// Returns a straight line between two groups if there is space for one: horizontal or vertical if possible, otherwise
// in the widest strip. It has as many points as a curve, because the caption looks for a position at each.
std::optional<Curve> straight_line(const StageCanvas& canvas, const Groups& groups, const Rect& area) {
    constexpr int kDirections = 120;
    const float min_width = canvas.em(0.24F);
    std::optional<Strip> best;
    for (const int stride : {kDirections / 4, 1}) {
        for (int i = 0; i < kDirections; i += stride) {
            const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(i) / kDirections;
            const Strip strip = strip_between(canvas.layout, groups, {std::cos(angle), std::sin(angle)});
            if (strip.width() > (best ? best->width() : min_width)) best = strip;
        }
        if (best) break;
    }
    if (!best) return std::nullopt;
    const Point normal = best->normal;
    const Point center = area.center();
    const Point middle = center + normal * ((best->from + best->to) / 2 - center.x * normal.x - center.y * normal.y);
    const float step = canvas.em(0.75F);
    const int steps = static_cast<int>(std::hypot(area.width, area.height) / 2 / step);
    Curve line;
    for (int i = -steps; i <= steps; ++i) {
        const Point point = middle + Point{normal.y, -normal.x} * (step * static_cast<float>(i));
        if (area.contains(point)) line.push_back(point);
    }
    return line.size() >= 2 ? std::optional(std::move(line)) : std::nullopt;
}

// Returns whether nothing is drawn in the box yet. The box may lie in space that is reserved for longer logs.
bool is_blank(const StageCanvas& canvas, const std::vector<Curve>& curves, const Rect& box) {
    const Rect& area = canvas.scene.area;
    if (box.x < area.x || box.y < area.y || box.right() > area.right() || box.bottom() > area.bottom()) return false;
    const auto meets_curve = [&](const Curve& curve) {
        const Rect padded = grown(box, canvas.em(0.25F));
        for (std::size_t i = 1; i < curve.size(); ++i) {
            if (line_touches(padded, curve[i - 1], curve[i])) return true;
        }
        return false;
    };
    const auto meets_node = [&](const NodeLayout& node_layout) {
        return distance_to(box, node_layout.center) < canvas.layout.outer_radius();
    };
    const auto meets_shape = [&](const Shape& shape) {
        if (const auto* text = std::get_if<Text>(&shape)) return overlap(text_box(*text), box);
        if (const auto* filled = std::get_if<Box>(&shape)) return overlap(filled->rect, box);
        if (const auto* line = std::get_if<Line>(&shape)) return line_touches(box, line->from, line->to);
        if (const auto* polygon = std::get_if<Polygon>(&shape))
            return std::ranges::any_of(polygon->points, [&](Point p) { return box.contains(p); });
        const auto* circle = std::get_if<Circle>(&shape);
        return circle != nullptr && distance_to(box, circle->center) < circle->radius;
    };
    return std::ranges::none_of(curves, meets_curve) && std::ranges::none_of(canvas.layout.nodes, meets_node) &&
           std::ranges::none_of(canvas.scene.shapes, meets_shape);
}

// Writes the caption next to a curve, searching from its right end inwards, if possible where no messages pass. A
// position that a growing log may need later is preferred to one on a link.
Rect draw_caption(const StageCanvas& canvas, const Groups& groups, const std::vector<Curve>& curves) {
    const std::string text =
        canvas.catalog.fill("stage.partition", {{"groups", group_names(groups, canvas.world.node_count())}});
    const float size = crisp_size(canvas.em(kNormalText));
    const float width = text_width(text, size, Weight::SemiBold);
    const float height = 1.2F * size;
    const float lift = canvas.em(0.35F);
    const float margin = canvas.em(0.6F);
    enum class Placement : std::uint8_t { Free, Blank, OnLinks };
    for (const Placement placement : {Placement::Free, Placement::Blank, Placement::OnLinks}) {
        for (const Curve& curve : curves) {
            Curve points = curve;
            if (points.front().x > points.back().x) std::reverse(points.begin(), points.end());
            for (auto at = points.rbegin(); at != points.rend(); ++at) {
                for (const float y :
                     {at->y - lift - height, at->y + lift, at->y - 3 * lift - height, at->y + 3 * lift}) {
                    const Rect box{at->x - width, y, width, height};
                    const Rect padded{box.x - margin, box.y - margin, width + 2 * margin, height + 2 * margin};
                    if (placement != Placement::OnLinks && canvas.space.is_crossed(padded)) continue;
                    if (placement == Placement::Blank ? !is_blank(canvas, curves, box) : !canvas.space.is_free(box))
                        continue;
                    write_over_links(canvas, {box.right(), y + 0.85F * size}, text,
                                     {size, Weight::SemiBold, Align::Right, canvas.theme.trouble_text});
                    canvas.space.occupy(box);
                    return box;
                }
            }
        }
    }
    return {};
}

} // namespace

std::vector<Curve> compute_partition_lines(const StageCanvas& canvas, const Groups& groups) {
    if (groups.count < 2) return {};
    const Rect area = bounds_of_nodes(canvas);
    if (auto line = groups.count == 2 ? straight_line(canvas, groups, area) : std::nullopt) return {std::move(*line)};
    std::vector<Curve> lines;
    for (int group = 0; group + 1 < groups.count; ++group) {
        const auto value = [&](Point p) {
            return signed_distance(group_distances(canvas, groups, p), group, groups.count);
        };
        std::vector<Curve> found;
        for (std::vector<Point>& contour : zero_curves(value, area, canvas.em(1.5F))) {
            // Parts within an earlier group separate nothing.
            std::vector<Point> piece;
            std::vector<std::vector<Point>> pieces;
            for (const Point& p : contour) {
                if (!belongs_to_earlier(group_distances(canvas, groups, p), group)) {
                    piece.push_back(p);
                } else if (!piece.empty()) {
                    pieces.push_back(std::exchange(piece, {}));
                }
            }
            pieces.push_back(std::move(piece));
            for (const std::vector<Point>& curve : pieces) {
                if (curve.size() >= 3) found.push_back(smoothed(canvas, groups, curve));
            }
        }
        for (Curve& curve : found)
            connect_ends(curve, lines, area, canvas.em(12));
        std::ranges::move(found, std::back_inserter(lines));
    }
    return lines;
}

Rect draw_partition(const StageCanvas& base_canvas, const Groups& groups, const std::vector<Curve>& partition_lines) {
    if (partition_lines.empty()) return {};
    const bool differs =
        base_canvas.view.compared_with != nullptr && sim::groups_of(*base_canvas.view.compared_with) != groups;
    const StageCanvas canvas = base_canvas.with_theme(differs ? base_canvas.themes.normal : base_canvas.themes.dimmed);
    const Stroke stroke{faded(canvas.theme.trouble, 0.8F), canvas.em(0.17F), canvas.em(0.62F), canvas.em(0.5F)};
    for (const Curve& curve : partition_lines) {
        const float extent = canvas.em(0.25F);
        for (const Point& p : curve)
            canvas.space.occupy({p.x - extent, p.y - extent, 2 * extent, 2 * extent});
    }
    const Rect caption = draw_caption(canvas, groups, partition_lines);
    for (const Curve& curve : partition_lines)
        canvas.scene.shapes.emplace_back(Polyline{curve, stroke});
    return caption;
}

} // namespace render
