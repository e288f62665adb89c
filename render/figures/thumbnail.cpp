#include "render/figures/thumbnail.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "raft/sim/logs.h"
#include "render/scene/symbols.h"

namespace render {
namespace {

// Scores what a picture of the nodes would show. The rarer a situation is, the more points it gets.
int node_interest(const sim::World& world) {
    constexpr int kSeveralLeadersPoints = 4;
    constexpr int kWaitingReadPoints = 6;
    constexpr int kCutLinkPoints = 11;
    // These two are indexed by the number of such nodes. The last value also counts for any higher number.
    constexpr std::array kCandidatePoints{0, 1, 3, 5};
    constexpr std::array kAbsentPoints{0, 4, 5, 6};

    int leaders = 0;
    std::size_t candidates = 0;
    std::size_t absent = 0;
    bool has_cut = false;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const NodeSymbol symbol = symbol_of(world, node);
        if (symbol.role == DisplayedRole::Leader) ++leaders;
        if (symbol.role == DisplayedRole::Candidate) ++candidates;
        if (symbol.role == DisplayedRole::Stopped || !symbol.is_member) ++absent;
        for (raft::NodeId other = 0; other < node; ++other) {
            if (world.network.link(node, other).cut || world.network.link(other, node).cut) has_cut = true;
        }
    }
    const bool has_waiting_read = std::ranges::any_of(world.clients, [](const sim::Client& client) {
        return client.state == sim::Client::State::Waiting && client.command.op == raft::Op::Get;
    });

    int points = leaders > 1 ? kSeveralLeadersPoints : leaders;
    points += kCandidatePoints[std::min(candidates, kCandidatePoints.size() - 1)];
    points += kAbsentPoints[std::min(absent, kAbsentPoints.size() - 1)];
    if (has_waiting_read) points += kWaitingReadPoints;
    if (has_cut) points += kCutLinkPoints;
    return points;
}

struct LogVariety {
    std::vector<raft::NodeId> nodes; // all nodes, beginning with one for each distinct log
    int distinct_logs = 0;
    bool has_conflict = false;
    bool has_snapshot = false;
};

LogVariety log_variety_of(const sim::World& world) {
    LogVariety variety;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        if (sim::snapshot_of(world.servers[node]).last_index() > 0) variety.has_snapshot = true;
        const raft::Log& log = sim::log_of(world.servers[node]);
        bool repeats_earlier_log = false;
        for (raft::NodeId other = 0; other < node; ++other) {
            const raft::Log& other_log = sim::log_of(world.servers[other]);
            const raft::Index common = std::min(log.last_index(), other_log.last_index());
            if (common > 0 && log.at(common).term != other_log.at(common).term) {
                variety.has_conflict = true;
            } else if (log.last_index() == other_log.last_index()) {
                repeats_earlier_log = true;
            }
        }
        if (repeats_earlier_log) {
            variety.nodes.push_back(node);
        } else {
            variety.nodes.insert(variety.nodes.begin() + variety.distinct_logs, node);
            ++variety.distinct_logs;
        }
    }
    return variety;
}

// Scores what a picture of the logs would show, on the scale of node_interest().
int log_interest(const LogVariety& logs) {
    constexpr int kDifferentLogsPoints = 3;
    constexpr int kConflictOrSnapshotPoints = 8;
    if (logs.distinct_logs <= 1) return 0;
    int points = kDifferentLogsPoints + logs.distinct_logs;
    if (logs.has_conflict || logs.has_snapshot) points += kConflictOrSnapshotPoints;
    return points;
}

// Draws the newest entries of the first few of these nodes.
void draw_thumbnail_logs(Scene& scene, const sim::World& world, const Theme& theme, std::vector<raft::NodeId> rows) {
    constexpr std::size_t kMaxRows = 3;
    constexpr raft::Index kMaxColumns = 4;
    rows.resize(std::min(rows.size(), kMaxRows));
    std::ranges::sort(rows);
    raft::Index last = 1;
    for (const raft::NodeId node : rows)
        last = std::max(last, sim::log_of(world.servers[node]).last_index());
    const raft::Index columns = std::min(last, kMaxColumns);
    const Point pitch{scene.area.height * 0.225F, scene.area.height * 0.29F};
    // `extent` reaches from the centre of the first node to that of the last cell.
    const Point extent{pitch.x * static_cast<float>(columns), pitch.y * static_cast<float>(rows.size() - 1)};
    Point at = scene.area.center() - extent * 0.5F;
    for (const raft::NodeId node : rows) {
        draw_node_symbol(scene, theme, symbol_of(world, node), world.config.names.brief(node),
                         at - Point{pitch.x * 0.1F, 0}, pitch.x * 0.5F);
        const raft::Log& log = sim::log_of(world.servers[node]);
        for (raft::Index index = last - columns + 1; index <= log.last_index(); ++index) {
            const Point center{at.x + pitch.x * static_cast<float>(index + columns - last), at.y};
            const Rect box = rect_around(center, pitch.x * 0.9F, pitch.y * 0.84F);
            if (index <= sim::snapshot_of(world.servers[node]).last_index()) {
                draw_snapshot(scene, theme, log.at(index).term, "", box, pitch.y / 2);
            } else {
                draw_entry(scene, theme, {.term = log.at(index).term}, box, pitch.y / 2);
            }
        }
        at.y += pitch.y;
    }
}

// Returns the radius of a node as a fraction of the picture's height.
float relative_node_radius(int nodes) {
    if (nodes <= 3) return 0.16F;
    if (nodes <= 5) return 0.125F;
    return 0.09F;
}

void draw_thumbnail_nodes(Scene& scene, const sim::World& world, const Theme& theme) {
    const int count = world.node_count();
    const float height = scene.area.height;
    const float radius = height * relative_node_radius(count);
    const float ring_radius = height * 0.46F - radius;
    const float angle = 2 * std::numbers::pi_v<float> / static_cast<float>(count);
    // An odd number of nodes has none at the bottom, so the ring moves down.
    const float shift_down = count % 2 == 0 ? 0 : ring_radius * (1 - std::cos(angle / 2)) / 2;
    const Point center = scene.area.center() + Point{0, shift_down};
    const auto position = [&](raft::NodeId node) {
        const float turn = angle * static_cast<float>(node);
        return center + Point{1.2F * std::sin(turn), -std::cos(turn)} * ring_radius;
    };
    const float line_width = std::max(1.0F, height / 80);
    for (raft::NodeId a = 0; a < count; ++a) {
        for (raft::NodeId b = 0; b < a; ++b) {
            const bool is_cut = world.network.link(a, b).cut || world.network.link(b, a).cut;
            const Stroke stroke = is_cut ? Stroke{theme.trouble, line_width, 2 * line_width, 3 * line_width}
                                         : Stroke{theme.link, line_width};
            scene.shapes.emplace_back(Line{position(a), position(b), stroke});
        }
    }
    for (raft::NodeId node = 0; node < count; ++node) {
        const bool has_waiting_client = std::ranges::any_of(world.clients, [&](const sim::Client& client) {
            return client.state == sim::Client::State::Waiting && client.target == node;
        });
        if (has_waiting_client) {
            // The client is in the corner of the picture that is nearest to its node.
            const Point outward = position(node) - center;
            const Point corner{outward.x > 0 ? 0.5F : -0.5F, outward.y > 0 ? 0.39F : -0.39F};
            const Point client = scene.area.center() + corner * height;
            scene.shapes.emplace_back(Line{client, position(node), {theme.client, 1.5F * line_width}});
            scene.shapes.emplace_back(Circle{client, height * 0.07F, theme.surface, {theme.client, 2 * line_width}});
        }
        draw_node_symbol(scene, theme, symbol_of(world, node), world.config.names.brief(node), position(node), radius);
        // At this size, hatching alone is too faint.
        if (!world.servers[node].up)
            strike_through(scene, theme, rect_around(position(node), 1.5F * radius, 1.5F * radius));
    }
}

} // namespace

int thumbnail_interest(const sim::World& world) {
    // The picture shows only the more interesting of the two, so that one counts more.
    constexpr int kVisibleWeight = 4;
    const int nodes = node_interest(world);
    const int logs = log_interest(log_variety_of(world));
    return kVisibleWeight * std::max(nodes, logs) + std::min(nodes, logs);
}

Scene thumbnail_scene(const sim::World& world, const Theme& theme, Rect area) {
    Scene scene{.area = area};
    LogVariety logs = log_variety_of(world);
    if (log_interest(logs) > node_interest(world)) {
        draw_thumbnail_logs(scene, world, theme, std::move(logs.nodes));
    } else {
        draw_thumbnail_nodes(scene, world, theme);
    }
    return scene;
}

} // namespace render
