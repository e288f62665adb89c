#include "render/thumbnail.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "raft/sim/logs.h"
#include "render/symbols.h"

namespace render {
namespace {

struct ThumbnailSubject {
    int node_interest = 0;
    int log_interest = 0;
    std::vector<raft::NodeId> rows; // the nodes, beginning with one for each distinct log
};

ThumbnailSubject subject_of(const sim::World& world) {
    ThumbnailSubject subject;
    int leaders = 0;
    int candidates = 0;
    int absent = 0;
    bool has_cut = false;
    bool has_conflict = false;
    bool has_snapshot = false;
    bool has_waiting_read = false;
    for (const sim::Client& client : world.clients)
        has_waiting_read |= client.state == sim::Client::State::Waiting && client.command.op == raft::Op::Get;
    std::ptrdiff_t distinct_logs = 0;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const NodeSymbol symbol = symbol_of(world, node);
        leaders += symbol.role == DisplayedRole::Leader ? 1 : 0;
        candidates += symbol.role == DisplayedRole::Candidate ? 1 : 0;
        absent += symbol.role == DisplayedRole::Stopped || !symbol.is_member ? 1 : 0;
        const raft::Log& log = sim::log_of(world.servers[node]);
        has_snapshot |= sim::snapshot_of(world.servers[node]).last_index() > 0;
        bool is_distinct = true;
        for (raft::NodeId other = 0; other < node; ++other) {
            has_cut |= world.network.link(node, other).cut || world.network.link(other, node).cut;
            const raft::Log& other_log = sim::log_of(world.servers[other]);
            const raft::Index common = std::min(log.last_index(), other_log.last_index());
            const bool conflicts = common > 0 && log.at(common).term != other_log.at(common).term;
            has_conflict |= conflicts;
            is_distinct &= conflicts || log.last_index() != other_log.last_index();
        }
        subject.rows.insert(is_distinct ? subject.rows.begin() + distinct_logs++ : subject.rows.end(), node);
    }
    subject.node_interest = (leaders > 1 ? 4 : leaders) + (has_waiting_read ? 6 : 0) +
                            (candidates > 2 ? 5 : candidates + candidates / 2) +
                            (absent > 0 ? std::min(3 + absent, 6) : 0) + (has_cut ? 11 : 0);
    if (distinct_logs > 1)
        subject.log_interest = static_cast<int>(distinct_logs) + 3 + (has_conflict || has_snapshot ? 8 : 0);
    return subject;
}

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
    Point at = scene.area.center() -
               Point{pitch.x * static_cast<float>(columns), pitch.y * static_cast<float>(rows.size() - 1)} * 0.5F;
    for (const raft::NodeId node : rows) {
        draw_node_symbol(scene, theme, symbol_of(world, node), at - Point{pitch.x * 0.1F, 0}, pitch.x * 0.5F);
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

void draw_thumbnail_nodes(Scene& scene, const sim::World& world, const Theme& theme) {
    const int count = world.node_count();
    const float height = scene.area.height;
    const float radius = height * (count <= 3 ? 0.16F : count <= 5 ? 0.125F : 0.09F);
    const float orbit = height * 0.46F - radius;
    const float angle = 2 * std::numbers::pi_v<float> / static_cast<float>(count);
    // An odd number of nodes has none at the bottom, so the ring moves down.
    const Point center = scene.area.center() + Point{0, count % 2 == 0 ? 0 : orbit * (1 - std::cos(angle / 2)) / 2};
    const auto position = [&](raft::NodeId node) {
        const float turn = angle * static_cast<float>(node);
        return center + Point{1.2F * std::sin(turn), -std::cos(turn)} * orbit;
    };
    const float line = std::max(1.0F, height / 80);
    for (raft::NodeId a = 0; a < count; ++a) {
        for (raft::NodeId b = 0; b < a; ++b) {
            const bool is_cut = world.network.link(a, b).cut || world.network.link(b, a).cut;
            const Stroke stroke = is_cut ? Stroke{theme.trouble, line, 2 * line, 3 * line} : Stroke{theme.link, line};
            scene.shapes.emplace_back(Line{position(a), position(b), stroke});
        }
    }
    for (raft::NodeId node = 0; node < count; ++node) {
        const bool is_asked = std::ranges::any_of(world.clients, [&](const sim::Client& client) {
            return client.state == sim::Client::State::Waiting && client.target == node;
        });
        if (is_asked) {
            const Point outward = position(node) - center;
            const Point corner{outward.x > 0 ? 0.5F : -0.5F, outward.y > 0 ? 0.39F : -0.39F};
            const Point client = scene.area.center() + corner * height;
            scene.shapes.emplace_back(Line{client, position(node), {theme.client, 1.5F * line}});
            scene.shapes.emplace_back(Circle{client, height * 0.07F, theme.surface, {theme.client, 2 * line}});
        }
        draw_node_symbol(scene, theme, symbol_of(world, node), position(node), radius);
        // At this size, hatching alone is too faint.
        if (!world.servers[node].up)
            strike_through(scene, theme, rect_around(position(node), 1.5F * radius, 1.5F * radius));
    }
}

} // namespace

int thumbnail_interest(const sim::World& world) {
    const ThumbnailSubject subject = subject_of(world);
    return 4 * std::max(subject.node_interest, subject.log_interest) +
           std::min(subject.node_interest, subject.log_interest);
}

Scene thumbnail_scene(const sim::World& world, const Theme& theme, Rect area) {
    Scene scene{.area = area};
    ThumbnailSubject subject = subject_of(world);
    if (subject.log_interest > subject.node_interest) {
        draw_thumbnail_logs(scene, world, theme, std::move(subject.rows));
    } else {
        draw_thumbnail_nodes(scene, world, theme);
    }
    return scene;
}

} // namespace render
