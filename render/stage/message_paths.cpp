#include "render/stage/message_paths.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <limits>
#include <numbers>
#include <optional>
#include <utility>

#include "render/scene/draw.h"

namespace render {

// --- Between two nodes ---

namespace {

constexpr float kLinkMessageRadius = 0.62F; // in em
constexpr float kBulgeStep = 0.35F;         // in em; the bulge grows by this much with each attempt
constexpr int kMaxBulgeSteps = 14;

float distance_to_label(const Rect& label, Point p) {
    const float x = std::max({label.x - p.x, p.x - label.right(), 0.0F});
    const float y = std::max({label.y - p.y, p.y - label.bottom(), 0.0F});
    return std::hypot(x, y);
}

// Returns whether the straight path misses all other nodes. This quick check is enough for most links.
bool is_straight_clear(const LinkPath& path, raft::NodeId from, raft::NodeId to, const StageLayout& layout) {
    const Point along = direction(path.from, path.to);
    const float length = distance(path.from, path.to);
    for (std::size_t node = 0; node < layout.nodes.size(); ++node) {
        if (node == from || node == to) continue;
        const Point offset = layout.nodes[node].center - path.from;
        const float projection = std::clamp(offset.x * along.x + offset.y * along.y, 0.0F, length);
        if (distance(offset, along * projection) < layout.outer_radius() + kLinkMessageRadius * layout.em) return false;
    }
    return true;
}

// The distances that a path keeps from nodes and labels.
struct Clearance {
    float around_nodes = kLinkMessageRadius; // em
    bool avoids_labels = true;
};

bool is_path_clear(const LinkPath& path, raft::NodeId from, raft::NodeId to, const StageLayout& layout,
                   Clearance clearance) {
    constexpr int kSamples = 16;
    const float message_radius = kLinkMessageRadius * layout.em;
    for (std::size_t node = 0; node < layout.nodes.size(); ++node) {
        if (node == from || node == to) continue;
        const NodeLayout& node_layout = layout.nodes[node];
        for (int i = 1; i < kSamples; ++i) {
            const Point p = path.at(static_cast<float>(i) / kSamples);
            if (distance(p, node_layout.center) < layout.outer_radius() + clearance.around_nodes * layout.em)
                return false;
            if (clearance.avoids_labels && distance_to_label(node_layout.label, p) < message_radius) return false;
        }
    }
    return true;
}

// Returns the straight path, or the one with the smallest bend that avoids other nodes.
LinkPath avoid_nodes(LinkPath path, raft::NodeId from, raft::NodeId to, const StageLayout& layout) {
    if (is_straight_clear(path, from, to, layout)) return path;
    const Point along = direction(path.from, path.to);
    const Point right{-along.y, along.x};
    // If nodes are close together, a message may touch their rings.
    for (const Clearance clearance :
         {Clearance{kLinkMessageRadius, true}, Clearance{kLinkMessageRadius, false}, Clearance{0.1F, false}}) {
        for (int step = 1; step <= kMaxBulgeSteps; ++step) {
            for (const float side : {1.0F, -1.0F}) {
                path.bulge = right * (side * kBulgeStep * static_cast<float>(step) * layout.em);
                if (is_path_clear(path, from, to, layout, clearance)) return path;
            }
        }
    }
    path.bulge = {};
    return path;
}

} // namespace

Point LinkPath::at(float fraction) const {
    return between(from, to, fraction) + bulge * std::sin(std::numbers::pi_v<float> * fraction);
}

Point LinkPath::heading(float fraction) const {
    constexpr float kDelta = 0.01F;
    return direction(at(std::max(fraction - kDelta, 0.0F)), at(std::min(fraction + kDelta, 1.0F)));
}

LinkPath link_path(raft::NodeId from, raft::NodeId to, const StageLayout& layout) {
    const Point a = layout.nodes[from].center;
    const Point b = layout.nodes[to].center;
    const Point along = direction(a, b);
    const Point right{-along.y, along.x};
    const float inset = std::min(layout.outer_radius(), 0.45F * distance(a, b));
    const Point side_offset = right * (0.22F * layout.em);
    return avoid_nodes({a + along * inset + side_offset, b - along * inset + side_offset, {}}, from, to, layout);
}

std::optional<LinkPath> path_to_cut_marker(const LinkPath& full_path, float fraction, raft::NodeId from,
                                           raft::NodeId to, const StageLayout& layout) {
    if (full_path.bulge == Point{}) return std::nullopt;
    const Point marker = between(full_path.from, full_path.to, fraction);
    const bool is_covered = std::any_of(layout.nodes.begin(), layout.nodes.end(), [&](const NodeLayout& node_layout) {
        return distance(node_layout.center, marker) < layout.outer_radius() + kLinkMessageRadius * layout.em;
    });
    if (is_covered) return std::nullopt;
    return avoid_nodes({full_path.from, marker, {}}, from, to, layout);
}

// --- Between a client and a node ---

namespace {

constexpr float kClientMessageRadius = 0.6F; // in em

struct Disc {
    Point center;
    float radius = 0;
};

Point on_circle(Point center, float radius, int step, int steps) {
    const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(step) / static_cast<float>(steps);
    return center + Point{std::cos(angle), std::sin(angle)} * radius;
}

float distance_to_path_segment(Point a, Point b, Point p) {
    const Point along = b - a;
    const float length_squared = std::max(along.x * along.x + along.y * along.y, 1e-6F);
    const float fraction = std::clamp(((p.x - a.x) * along.x + (p.y - a.y) * along.y) / length_squared, 0.0F, 1.0F);
    return distance(p, a + along * fraction);
}

// The shapes that a path must avoid, and the points where it may bend.
struct Obstacles {
    std::vector<Rect> boxes;
    std::vector<Disc> discs;
    std::vector<Point> corners;

    bool is_clear(Point a, Point b) const {
        return std::none_of(boxes.begin(), boxes.end(), [&](const Rect& box) { return line_touches(box, a, b); }) &&
               std::none_of(discs.begin(), discs.end(), [&](const Disc& disc) {
                   return distance_to_path_segment(a, b, disc.center) < disc.radius;
               });
    }

    bool covers(Point point) const { return !is_clear(point, point); }

    void add(Rect box, float clearance) {
        box = {box.x - clearance, box.y - clearance, box.width + 2 * clearance, box.height + 2 * clearance};
        boxes.push_back(box);
        for (const float x : {box.x - 1, box.right() + 1}) {
            for (const float y : {box.y - 1, box.bottom() + 1})
                corners.push_back({x, y});
        }
    }

    void add(Disc disc) {
        constexpr int kCorners = 8;
        discs.push_back(disc);
        // The corners form an octagon. Its edges miss the disc, because 1.09 is more than 1 / cos(22.5 degrees).
        for (int i = 0; i < kCorners; ++i)
            corners.push_back(on_circle(disc.center, 1.09F * disc.radius + 1, i, kCorners));
    }
};

Obstacles obstacles_for(Point client, raft::NodeId node, const Surroundings& surroundings, const StageLayout& layout,
                        const std::vector<ClientPosition>& clients, float clearance) {
    Obstacles obstacles;
    const Rect& area = surroundings.area;
    if (surroundings.caption.width > 0) obstacles.add(surroundings.caption, clearance);
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        obstacles.add(layout.nodes[i].label, clearance);
        const bool is_target = i == node;
        // The path ends at the ring of its node and must not cross the node itself.
        if (is_target) {
            obstacles.discs.push_back({layout.nodes[i].center, layout.outer_radius()});
        } else {
            obstacles.add(Disc{layout.nodes[i].center, layout.outer_radius() + clearance});
        }
    }
    for (const ClientPosition& position : clients) {
        const Rect box = client_box(layout, position.center);
        if (position.center != client) obstacles.add(box, 0.75F * clearance);
        // A client's own text is below its circle.
        if (position.center == client)
            obstacles.boxes.push_back(grown(client_text_rect(layout, position.center), 0.5F * clearance));
    }
    const float margin = 0.5F * layout.em;
    std::erase_if(obstacles.corners, [&](Point p) {
        return p.x < area.x + margin || p.y < area.y + margin || p.x > area.right() - margin ||
               p.y > area.bottom() - margin || obstacles.covers(p);
    });
    return obstacles;
}

// Returns the shortest path from the last of `points` to any of the first `goal_count` points, found with A*.
std::vector<Point> shortest_path(const std::vector<Point>& points, std::size_t goal_count, Point goal,
                                 const Obstacles& obstacles) {
    constexpr float kInfinity = std::numeric_limits<float>::max();
    std::vector<float> cost(points.size(), kInfinity);
    const std::size_t no_point = points.size();
    std::vector<std::size_t> previous(points.size(), no_point);
    std::vector<bool> done(points.size(), false);
    cost.back() = 0;
    while (true) {
        std::size_t current = no_point;
        float best_estimate = kInfinity;
        for (std::size_t i = 0; i < points.size(); ++i) {
            if (done[i] || cost[i] == kInfinity || cost[i] + distance(points[i], goal) >= best_estimate) continue;
            best_estimate = cost[i] + distance(points[i], goal);
            current = i;
        }
        if (current == no_point) return {};
        done[current] = true;
        if (current < goal_count) {
            std::vector<Point> path;
            for (std::size_t at = current; at != no_point; at = previous[at])
                path.push_back(points[at]);
            std::reverse(path.begin(), path.end());
            return path;
        }
        for (std::size_t next = 0; next < points.size(); ++next) {
            const float length = cost[current] + distance(points[current], points[next]);
            if (done[next] || length >= cost[next] || !obstacles.is_clear(points[current], points[next])) continue;
            cost[next] = length;
            previous[next] = current;
        }
    }
}

} // namespace

ClientPath::ClientPath(std::vector<Point> points) : points_(std::move(points)) {
    for (std::size_t i = 1; i < points_.size(); ++i)
        length_ += distance(points_[i - 1], points_[i]);
}

ClientPath::Sample ClientPath::sample(float fraction) const {
    float remaining = std::clamp(fraction, 0.0F, 1.0F) * length_;
    for (std::size_t i = 1; i < points_.size(); ++i) {
        const float segment_length = distance(points_[i - 1], points_[i]);
        const Point heading = direction(points_[i - 1], points_[i]);
        if (remaining <= segment_length || i + 1 == points_.size()) {
            return {points_[i - 1] + heading * remaining, heading, remaining, segment_length - remaining};
        }
        remaining -= segment_length;
    }
    return {};
}

ClientPath client_path_to(Point client, raft::NodeId node, const Surroundings& surroundings, const StageLayout& layout,
                          const std::vector<ClientPosition>& clients) {
    constexpr int kGoalPoints = 16;
    const Point center = layout.nodes[node].center;
    const float start_radius = client_radius(layout) + kClientMessageRadius * layout.em;
    const float end_radius = layout.outer_radius() + 1;
    const Point towards = direction(client, center);
    std::vector<Point> path;
    // If no path has enough clearance, try again with less.
    for (const float clearance : {kClientMessageRadius, 0.45F, 0.3F, 0.2F, 0.08F}) {
        const Obstacles obstacles = obstacles_for(client, node, surroundings, layout, clients, clearance * layout.em);
        std::vector<Point> points;
        for (int i = 0; i < kGoalPoints; ++i) {
            const Point p = on_circle(center, end_radius, i, kGoalPoints);
            if (!obstacles.covers(p)) points.push_back(p);
        }
        const std::size_t goal_count = points.size();
        points.insert(points.end(), obstacles.corners.begin(), obstacles.corners.end());
        points.push_back(client - Point{start_radius, 0});
        path = shortest_path(points, goal_count, center, obstacles);
        if (path.size() >= 2) return ClientPath(std::move(path));
    }
    path = {client + towards * start_radius, center - towards * end_radius};
    return ClientPath(std::move(path));
}

} // namespace render
