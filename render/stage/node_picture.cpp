#include "render/stage/node_picture.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <string>

#include "raft/core/members.h"
#include "raft/sim/told_run.h"
#include "render/color.h"
#include "render/motion.h"
#include "render/pen.h"
#include "render/short_words.h"
#include "render/stage/disk_sign.h"
#include "render/stage/halo.h"
#include "render/stage/node_numbers.h"
#include "render/stage/node_signs.h"
#include "render/stage/role_looks.h"
#include "render/stage/timer_ring.h"
#include "render/stage/vote_pips.h"
#include "render/stage/words.h"
#include "render/text_measure.h"
#include "render/text_sizes.h"

namespace render {

namespace {

constexpr float kNodeHalo = 0.5F; // em; narrow enough not to touch the label

// Draws rays around a node whose role changed or whose process started or stopped. The three signs stay distinguishable
// in a still picture: rays for changes, a ring for selection, a band for highlighting.
void draw_pulse(const StageCanvas& canvas, raft::NodeId node, Color color) {
    constexpr int kRays = 24;
    const sim::Server& server = canvas.world.servers[node];
    // If roles are hidden, their changes are hidden, too.
    const sim::Time since = canvas.view.shows.roles ? std::max(server.role_since, server.up_since) : server.up_since;
    const float done = effect_progress(canvas.view, canvas.world.now, since);
    if (done >= 1) return;
    const Point center = canvas.place(node).center;
    const float from = canvas.places.outside() + canvas.em(0.14F + 0.26F * done);
    const float to = from + canvas.em(0.34F - 0.18F * done); // ends before the label
    canvas.space.take_disc(center, to);
    for (int i = 0; i < kRays; ++i) {
        const float angle = 2 * std::numbers::pi_v<float> * (static_cast<float>(i) + 0.5F) / kRays;
        const Point out{std::cos(angle), std::sin(angle)};
        canvas.scene.shapes.emplace_back(
            Line{center + out * from, center + out * to, {faded(color, 1 - done), canvas.em(0.15F)}});
    }
}

void draw_focus(const StageCanvas& canvas, raft::NodeId node) {
    const bool selected = canvas.is_selected(NodeTarget{node});
    if (!selected && !canvas.is_hovered(NodeTarget{node})) return;
    canvas.scene.shapes.emplace_back(
        Circle{.center = canvas.place(node).center,
               .radius = canvas.places.outside() + canvas.em(0.2F),
               .fill = kNone,
               .stroke = {faded(canvas.theme.text, selected ? 1 : 0.55F), canvas.em(selected ? 0.16F : 0.1F)}});
}

// A server that has no vote has a dotted border.
Stroke border_of(const StageCanvas& canvas, Look look, bool is_member, float emphasis) {
    const float unit = std::min(canvas.places.body() / 46, canvas.em(0.08F)); // not thicker on a larger stage
    const Color color = colors_of(canvas.theme, look).line;
    if (!is_member && look != Look::Stopped) return {color, 3 * unit, 3 * unit, 5 * unit};
    switch (look) {
        case Look::Follower: return {color, (2.6F + emphasis) * unit};
        case Look::Candidate: return {color, (4 + emphasis) * unit, 8 * unit, 4.4F * unit};
        case Look::Leader: return {color, (5.2F + emphasis) * unit};
        case Look::Stopped: return {color, 2.6F * unit};
    }
    return {};
}

bool is_member(const sim::World& world, raft::NodeId node) {
    return sim::configuration_of(world).contains(node);
}

// Is the server on its way to become a member?
bool is_learner(const sim::World& world, raft::NodeId node) {
    const auto leader = sim::current_leader(world);
    return !is_member(world, node) && leader && world.servers[*leader].node.wanted.contains(node);
}

// Is the server left out by an entry that is not committed, and may yet be lost?
bool is_being_removed(const sim::World& world, raft::NodeId node) {
    if (world.config.told) return false;
    const raft::Configuration in_force = sim::configuration_of(world);
    return std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        const raft::Node& its = server.node;
        const raft::Index committed = std::max(world.committed.index, its.snapshot.last_index());
        return its.configuration == in_force && its.configuration_index > committed &&
               raft::configuration_at(its, committed).configuration.contains(node);
    });
}

// Is the server no part of the cluster, and not about to be?
bool is_outside(const sim::World& world, raft::NodeId node) {
    return world.servers[node].up && !is_member(world, node) && !is_learner(world, node);
}

void draw_body(const StageCanvas& canvas, raft::NodeId node, Look look) {
    const sim::Server& server = canvas.world.servers[node];
    const float done = canvas.view.shows.roles ? effect_progress(canvas.view, canvas.world.now, server.role_since) : 1;
    const Point center = canvas.place(node).center;
    const float radius = canvas.places.body();
    const LookColors colors = colors_of(canvas.theme, look);
    Color hatch = kNone;
    if (look == Look::Stopped) hatch = faded(colors.line, 0.35F);
    canvas.scene.shapes.emplace_back(Circle{center, radius, canvas.theme.surface, {}});
    // Only who belongs to the cluster, or soon will, is filled.
    const bool outside = look == Look::Follower && is_outside(canvas.world, node);
    canvas.scene.shapes.emplace_back(Circle{.center = center,
                                            .radius = radius * 0.93F,
                                            .fill = outside ? canvas.theme.background : colors.fill,
                                            .stroke = {hatch, hatch == kNone ? 0 : canvas.em(0.08F)},
                                            .hatched = look == Look::Stopped});
    canvas.scene.shapes.emplace_back(
        Circle{center, radius, kNone, border_of(canvas, look, is_member(canvas.world, node), 3 * (1 - done))});
}

void draw_pause_sign(const StageCanvas& canvas, Point center) {
    const float ring = canvas.places.ring;
    const Point at = center + Point{0.71F * ring, 0.71F * ring};
    const float radius = 0.26F * ring;
    canvas.scene.shapes.emplace_back(Circle{at, radius, canvas.theme.text, {canvas.theme.background, 0.05F * ring}});
    for (const float side : {-1.0F, 1.0F}) {
        const Rect bar{at.x + side * 0.36F * radius - 0.16F * radius, at.y - 0.48F * radius, 0.32F * radius,
                       0.96F * radius};
        canvas.scene.shapes.emplace_back(Box{.rect = bar, .rounding = 0, .fill = canvas.theme.surface, .stroke = {}});
    }
}

// If roles are hidden, all running nodes look the same.
Look shown_look(const StageCanvas& canvas, const sim::Server& server) {
    const Look look = look_of(server);
    return canvas.view.shows.roles || look == Look::Stopped ? look : Look::Follower;
}

// Draws the sign of a database, a small drum above the value.
void draw_database(const StageCanvas& canvas, Point node) {
    constexpr int kSteps = 24;
    constexpr float kTurn = 6.2831853F;
    const float half = 0.17F * canvas.places.body();
    const float flat = 0.35F * half;
    const Point top = node - Point{0, 0.74F * canvas.places.body()};
    const Stroke stroke{canvas.theme.muted_text, 0.05F * canvas.places.body()};
    // Part of an ellipse, starting at its right end. `turns`: fraction of a full turn.
    const auto rim = [&](float y, float turns) {
        std::vector<Point> points;
        for (int i = 0; i <= kSteps; ++i) {
            const float angle = turns * kTurn * static_cast<float>(i) / kSteps;
            points.push_back({top.x + half * std::cos(angle), top.y + y + flat * std::sin(angle)});
        }
        return points;
    };
    const float height = 1.5F * half;
    std::vector<Point> wall = rim(height, 0.5F);
    wall.insert(wall.begin(), top + Point{half, 0});
    wall.push_back(top - Point{half, 0});
    canvas.scene.shapes.emplace_back(Polygon{.points = rim(0, 1.0F - 1.0F / kSteps), .fill = kNone, .stroke = stroke});
    canvas.scene.shapes.emplace_back(Polyline{rim(height / 2, 0.5F), stroke});
    canvas.scene.shapes.emplace_back(Polyline{std::move(wall), stroke});
}

void draw_inside(const StageCanvas& canvas, raft::NodeId node, Look look) {
    const Point center = canvas.place(node).center;
    const float radius = canvas.places.body();
    draw_numbers(canvas, node);
    if (!canvas.view.shows.roles && look != Look::Stopped) draw_database(canvas, center);
    const bool asks = raft::asks_for_pre_votes(canvas.world.servers[node].node);
    if (asks && look != Look::Stopped) {
        draw_pre_vote_pips(canvas, node);
    } else if (look == Look::Candidate && sim::is_known(canvas.world, sim::Detail::Votes)) {
        draw_vote_pips(canvas, node);
    }
    if (look == Look::Leader && !draw_deciding_votes(canvas, node))
        star(canvas.scene, center - Point{0, 0.61F * radius}, 0.19F * radius, canvas.theme.leader);
}

void draw_name(const StageCanvas& canvas, raft::NodeId node, Look look) {
    const NodePlace& place = canvas.place(node);
    const LabelLines& lines = canvas.places.lines;
    const float y = place.label.y + canvas.em(lines.name);
    const float size = crisp_size(canvas.em(kLarge));
    const std::string name = node_name(node);
    const float gap = canvas.em(0.4F);
    const bool knows_role = canvas.view.shows.roles && sim::is_state_known(canvas.world, node);
    const bool has_room = canvas.places.detail != Detail::OnlyLetter; // else only the picture tells the role
    const bool tells_role = has_room && (knows_role || look == Look::Stopped);
    const std::string role = tells_role ? std::string(canvas.words.get(role_word(canvas.world, node))) : std::string();
    const Ink role_ink{canvas.em(kText), Weight::SemiBold, Align::Left, colors_of(canvas.theme, look).text};
    const float name_width = text_width(name, size, Weight::Bold);
    const float role_width = tells_role ? gap + text_width(role, role_ink.size, Weight::SemiBold) : 0;

    const bool left = place.side == Side::Left;
    const Align align = left ? Align::Right : Align::Left;
    float x = left ? place.label.right() : place.label.x;
    if (place.side == Side::Below) {
        // Centred, but a long role at the edge stays on the stage.
        const float width = name_width + role_width;
        const Rect& area = canvas.scene.area;
        x = std::max(std::min(place.label.center().x - width / 2, area.right() - gap - width), area.x + gap);
    }
    write_clear(canvas, {x, y}, name, {size, Weight::Bold, align, canvas.theme.text});
    if (tells_role) {
        const float after = name_width + gap;
        write_clear(canvas, {left ? x - after : x + after, y}, role,
                    {role_ink.size, role_ink.weight, align, role_ink.color});
    }
    if (lines.timer <= 0) return;
    write_clear(canvas, {x, place.label.y + canvas.em(lines.timer)}, timer_words(canvas, node),
                {canvas.em(kRemark), Weight::Regular, align, canvas.theme.muted_text});
}

} // namespace

std::string_view role_word(const sim::World& world, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    const Look look = look_of(server);
    if (look == Look::Leader && hands_over(server.node)) return "role.hands_over";
    if (look != Look::Follower || is_member(world, node)) return word_of(look);
    if (is_learner(world, node)) return "role.learner";
    return is_being_removed(world, node) ? "role.leaves" : "role.no_member";
}

void draw_node(const StageCanvas& stage, raft::NodeId node) {
    const StageCanvas canvas = stage.for_thing(NodeTarget{node});
    const sim::Server& server = canvas.world.servers[node];
    const Look look = shown_look(canvas, server);
    const Point center = canvas.place(node).center;
    const bool ring = canvas.view.shows.rings && canvas.is_highlighted(node, NodePart::Timer);
    if (ring || canvas.is_highlighted(node, NodePart::Node))
        halo_around(canvas, center, canvas.places.outside(), kNodeHalo);
    draw_focus(canvas, node);
    draw_pulse(canvas, node, colors_of(canvas.theme, look).line);
    // A server outside waits for nothing. One that was removed may not know it, and still times out.
    const bool waits = sim::has_timer(server) || !is_outside(canvas.world, node);
    if (canvas.view.shows.rings && waits) draw_timer_ring(canvas, node);
    draw_body(canvas, node, look);
    draw_inside(canvas, node, look);
    if (server.paused) draw_pause_sign(canvas, center);
    draw_disk_sign(canvas, node);
    draw_clock_sign(canvas, node);
    draw_read_sign(canvas, node);
    draw_name(canvas, node, look);

    canvas.scene.hits.push_back(
        {.target = NodeTarget{node}, .a = center, .b = center, .reach = canvas.places.outside(), .rect = {}});
}

} // namespace render
