#include "render/stage/node_picture.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <string>

#include "raft/core/membership.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/membership.h"
#include "raft/sim/world.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/stage/annotations.h"
#include "render/stage/canvas.h"
#include "render/stage/node_numbers.h"
#include "render/stage/role_style.h"
#include "render/stage/tally_picture.h"
#include "render/text_layout.h"
#include "render/theme.h"
#include "render/view.h"

namespace render {

namespace {

// --- The timer ---

// The time left on the timer; 0: it is due. In manual mode it does not change.
sim::Time time_left(const StageCanvas& canvas, const sim::Server& server) {
    if (server.frozen_timer.has_started()) return server.frozen_timer.remaining;
    return std::max<sim::Time>(server.timer_due - canvas.world.now, 0);
}

// Draws the time left on the node's timer as a thick part of its border. A full ring is the largest election timeout,
// for a leader the heartbeat interval.
void draw_timer_ring(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Point center = canvas.layout_of(node).center;
    const float radius = canvas.layout.ring_radius;
    const float width = canvas.layout.ring_width();

    const bool has_deadline = server.timer_due != sim::kNever || server.frozen_timer.has_started();
    if (!sim::has_timer(server) || !has_deadline) return;

    // All nodes use the largest timeout as the full ring, so that different random timeouts look different.
    const sim::Timing& timing = canvas.world.config.timing;
    const sim::Time full_time = server.timer == raft::Timer::Heartbeat ? timing.heartbeat : timing.election.max;
    const double fraction =
        static_cast<double>(time_left(canvas, server)) / static_cast<double>(std::max<sim::Time>(full_time, 1));
    if (fraction <= 0) return;
    const Color color = colors_of(canvas.theme, displayed_role_of(server)).line;
    canvas.scene.shapes.emplace_back(Arc{.center = center,
                                         .radius = radius,
                                         .from = 0,
                                         .to = static_cast<float>(std::min(fraction, 1.0)),
                                         .stroke = {faded(color, server.paused ? 0.4F : 1), width}});
}

// The line below the name: why the node does not run, or else the time left on a highlighted timer. The ring shows that
// time anyway.
std::string status_text(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Catalog& catalog = canvas.catalog;
    if (!server.up) return std::string(catalog.get("stage.on_disk"));
    if (server.paused && server.backlog.empty()) return std::string(catalog.get("stage.paused"));
    if (server.paused) {
        return catalog.fill("stage.paused_backlog", {{"count", std::to_string(server.backlog.size())}});
    }
    if (!sim::Capabilities(canvas.world).knows_timing()) return {}; // an imported trace has no timers
    if (!sim::has_timer(server) || !canvas.is_highlighted(node, NodePart::Timer)) return {};
    const bool heartbeat = server.timer == raft::Timer::Heartbeat;
    if (server.timer_due == sim::kNever) {
        return std::string(catalog.get(heartbeat ? "stage.heartbeat_by_hand" : "stage.election_by_hand"));
    }
    const sim::Time ms = (time_left(canvas, server) + sim::kMillisecond / 2) / sim::kMillisecond;
    return catalog.fill(heartbeat ? "stage.heartbeat_in" : "stage.election_in", {{"ms", std::to_string(ms)}});
}

// --- Icons on the ring ---

// Adds half an ellipse, from its right end to its left end. `side` is 1 for the lower half and -1 for the upper half.
void add_half_ellipse(std::vector<Point>& points, Point middle, float radius_x, float radius_y, float side) {
    constexpr int kSteps = 10;
    for (int i = 0; i <= kSteps; ++i) {
        const float angle = std::numbers::pi_v<float> * static_cast<float>(i) / kSteps;
        points.push_back(middle + Point{radius_x * std::cos(angle), side * radius_y * std::sin(angle)});
    }
}

constexpr float kIconRadius = 0.25F; // relative to the ring's radius

// Draws a disc on the ring, in the given direction from the node's center, and returns the center of the disc.
Point draw_icon_disc(const StageCanvas& canvas, raft::NodeId node, Point direction) {
    const float ring_radius = canvas.layout.ring_radius;
    const Point at = canvas.layout_of(node).center + direction * (0.77F * ring_radius);
    canvas.scene.shapes.emplace_back(
        Circle{at, kIconRadius * ring_radius, canvas.theme.text, {canvas.theme.background, 0.05F * ring_radius}});
    canvas.space.occupy_disc(at, kIconRadius * ring_radius);
    return at;
}

// Draws a disk (cylinder) icon at the lower left while the node's disk is writing.
void draw_disk_icon(const StageCanvas& canvas, raft::NodeId node) {
    if (sim::write_in_progress(canvas.world, node) == nullptr) return;
    const float radius = kIconRadius * canvas.layout.ring_radius;
    const Theme& theme = canvas.theme;
    const Point at = draw_icon_disc(canvas, node, {-1, 1});
    const float radius_x = 0.48F * radius;
    const float radius_y = 0.36F * radius_x;
    const Point top = at - Point{0, 0.42F * radius};
    const Point bottom = at + Point{0, 0.42F * radius};
    Polygon cylinder{.points = {}, .fill = theme.surface, .stroke = {}};
    add_half_ellipse(cylinder.points, bottom, radius_x, radius_y, 1);
    std::vector<Point> lid;
    add_half_ellipse(lid, top, radius_x, radius_y, -1);
    cylinder.points.insert(cylinder.points.end(), lid.rbegin(), lid.rend());
    canvas.scene.shapes.emplace_back(std::move(cylinder));
    // The front edge of the lid, and a line below it.
    for (const float down : {0.0F, 0.42F}) {
        Polyline edge{{}, {theme.text, 0.12F * radius}};
        add_half_ellipse(edge.points, top + Point{0, down * radius}, radius_x, radius_y, 1);
        canvas.scene.shapes.emplace_back(std::move(edge));
    }
}

// Draws a clock at the upper left if the node's clock does not run at normal speed.
void draw_clock_icon(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    if (!server.up || server.clock_percent == 100) return;
    const Point at = draw_icon_disc(canvas, node, {-1, -1});
    const float radius = kIconRadius * canvas.layout.ring_radius;
    const Stroke stroke{canvas.theme.surface, 0.14F * radius};
    canvas.scene.shapes.emplace_back(Circle{at, 0.66F * radius, kNone, stroke});
    canvas.scene.shapes.emplace_back(
        Polyline{{at - Point{0, 0.48F * radius}, at, at + Point{0.34F * radius, 0.12F * radius}}, stroke});
}

// Draws a question mark at the upper right while a leader confirms its leadership before it answers a read.
void draw_read_icon(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    if (!server.up || server.node.reads.waiting.empty()) return;
    const Point at = draw_icon_disc(canvas, node, {1, -1});
    const float size = 0.4F * canvas.layout.ring_radius;
    canvas.scene.shapes.emplace_back(Text{.at = {at.x, at.y + 0.36F * size},
                                          .text = "?",
                                          .size = size,
                                          .weight = Weight::Bold,
                                          .align = Align::Center,
                                          .color = canvas.theme.surface});
}

// Draws two bars at the lower right while the node is paused.
void draw_pause_icon(const StageCanvas& canvas, raft::NodeId node) {
    if (!canvas.world.servers[node].paused) return;
    const Point at = draw_icon_disc(canvas, node, {1, 1});
    const float radius = kIconRadius * canvas.layout.ring_radius;
    for (const float side : {-1.0F, 1.0F}) {
        const Rect bar{at.x + side * 0.36F * radius - 0.16F * radius, at.y - 0.48F * radius, 0.32F * radius,
                       0.96F * radius};
        canvas.scene.shapes.emplace_back(Box{.rect = bar, .rounding = 0, .fill = canvas.theme.surface, .stroke = {}});
    }
}

// --- The circle and the label ---

constexpr float kNodeHalo = 0.5F; // em; narrow enough not to touch the label

// Draws rays around a node whose role changed or whose process started or stopped. Changes use rays, selection a ring,
// and highlighting a halo, so that the three can be distinguished in a still picture.
void draw_pulse(const StageCanvas& canvas, raft::NodeId node, Color color) {
    constexpr int kRays = 24;
    const sim::Server& server = canvas.world.servers[node];
    // If roles are hidden, their changes are hidden, too.
    const sim::Time since = canvas.view.visible.roles ? std::max(server.role_since, server.up_since) : server.up_since;
    const float progress = effect_progress(canvas.view, canvas.world.now, since);
    if (progress >= 1) return;
    const Point center = canvas.layout_of(node).center;
    const float from = canvas.layout.outer_radius() + canvas.em(0.14F + 0.26F * progress);
    const float to = from + canvas.em(0.34F - 0.18F * progress); // ends before the label
    canvas.space.occupy_disc(center, to);
    for (int i = 0; i < kRays; ++i) {
        const float angle = 2 * std::numbers::pi_v<float> * (static_cast<float>(i) + 0.5F) / kRays;
        const Point outward{std::cos(angle), std::sin(angle)};
        canvas.scene.shapes.emplace_back(
            Line{center + outward * from, center + outward * to, {faded(color, 1 - progress), canvas.em(0.15F)}});
    }
}

void draw_focus(const StageCanvas& canvas, raft::NodeId node) {
    const bool selected = canvas.is_selected(NodeTarget{node});
    if (!selected && !canvas.is_hovered(NodeTarget{node})) return;
    canvas.scene.shapes.emplace_back(
        Circle{.center = canvas.layout_of(node).center,
               .radius = canvas.layout.outer_radius() + canvas.em(0.2F),
               .fill = kNone,
               .stroke = {faded(canvas.theme.text, selected ? 1 : 0.55F), canvas.em(selected ? 0.16F : 0.1F)}});
}

// A server that is not a member according to its own log has a dotted border.
Stroke border_of(const StageCanvas& canvas, DisplayedRole role, bool is_member, float extra_width) {
    const float unit = std::min(canvas.layout.body_radius() / 58, canvas.em(0.075F)); // not thicker on a larger stage
    const Color color = colors_of(canvas.theme, role).line;
    if (!is_member && role != DisplayedRole::Stopped) return {color, 3 * unit, 3 * unit, 5 * unit};
    switch (role) {
        case DisplayedRole::Follower: return {color, (2.6F + extra_width) * unit};
        case DisplayedRole::Candidate: return {color, (4 + extra_width) * unit, 8 * unit, 4.4F * unit};
        case DisplayedRole::Leader: return {color, (5.2F + extra_width) * unit};
        case DisplayedRole::Stopped: return {color, 2.6F * unit};
    }
    return {};
}

void draw_body(const StageCanvas& canvas, raft::NodeId node, DisplayedRole role) {
    const sim::Server& server = canvas.world.servers[node];
    const float progress =
        canvas.view.visible.roles ? effect_progress(canvas.view, canvas.world.now, server.role_since) : 1;
    const Point center = canvas.layout_of(node).center;
    const float radius = canvas.layout.body_radius();
    const RoleColors colors = colors_of(canvas.theme, role);
    Color hatch = kNone;
    if (role == DisplayedRole::Stopped) hatch = faded(colors.line, 0.35F);
    canvas.scene.shapes.emplace_back(Circle{center, radius, canvas.theme.surface, {}});
    // Only members and learners are filled.
    const sim::Membership membership = sim::membership_of(canvas.world, node);
    const bool outside = role == DisplayedRole::Follower && membership == sim::Membership::Outside;
    canvas.scene.shapes.emplace_back(Circle{.center = center,
                                            .radius = radius * (role == DisplayedRole::Stopped ? 0.93F : 1),
                                            .fill = outside ? canvas.theme.background : colors.fill,
                                            .stroke = {hatch, hatch == kNone ? 0 : canvas.em(0.08F)},
                                            .hatched = role == DisplayedRole::Stopped});
    canvas.scene.shapes.emplace_back(Circle{
        center, radius, kNone, border_of(canvas, role, membership == sim::Membership::Member, 3 * (1 - progress))});
}

// If roles are hidden, all running nodes look the same.
DisplayedRole visible_role(const StageCanvas& canvas, const sim::Server& server) {
    const DisplayedRole role = displayed_role_of(server);
    return canvas.view.visible.roles || role == DisplayedRole::Stopped ? role : DisplayedRole::Follower;
}

// Draws a database icon, a small cylinder above the value.
void draw_database(const StageCanvas& canvas, Point center) {
    constexpr int kSteps = 24;
    constexpr float kTurn = 6.2831853F;
    const float radius_x = 0.17F * canvas.layout.body_radius();
    const float radius_y = 0.35F * radius_x;
    const Point top = center - Point{0, 0.74F * canvas.layout.body_radius()};
    const Stroke stroke{canvas.theme.muted_text, 0.05F * canvas.layout.body_radius()};
    // Returns part of an ellipse, starting at its right end. `turns` is the fraction of a full turn.
    const auto rim = [&](float y, float turns) {
        std::vector<Point> points;
        for (int i = 0; i <= kSteps; ++i) {
            const float angle = turns * kTurn * static_cast<float>(i) / kSteps;
            points.push_back({top.x + radius_x * std::cos(angle), top.y + y + radius_y * std::sin(angle)});
        }
        return points;
    };
    const float height = 1.5F * radius_x;
    std::vector<Point> body = rim(height, 0.5F);
    body.insert(body.begin(), top + Point{radius_x, 0});
    body.push_back(top - Point{radius_x, 0});
    canvas.scene.shapes.emplace_back(Polygon{.points = rim(0, 1.0F - 1.0F / kSteps), .fill = kNone, .stroke = stroke});
    canvas.scene.shapes.emplace_back(Polyline{rim(height / 2, 0.5F), stroke});
    canvas.scene.shapes.emplace_back(Polyline{std::move(body), stroke});
}

void draw_inside(const StageCanvas& canvas, raft::NodeId node, DisplayedRole role) {
    const Point center = canvas.layout_of(node).center;
    const float radius = canvas.layout.body_radius();
    draw_term_and_value(canvas, node);
    if (!canvas.view.visible.roles && role != DisplayedRole::Stopped) draw_database(canvas, center);
    const bool is_pre_candidate = raft::is_pre_candidate(canvas.world.servers[node].node);
    if (is_pre_candidate && role != DisplayedRole::Stopped) {
        draw_pre_vote_pips(canvas, node);
    } else if (role == DisplayedRole::Candidate && sim::Capabilities(canvas.world).knows(sim::Detail::Votes)) {
        draw_vote_pips(canvas, node);
    }
    if (role == DisplayedRole::Leader && !draw_deciding_votes(canvas, node))
        draw_star(canvas.scene, center - Point{0, 0.61F * radius}, 0.19F * radius, canvas.theme.leader);
}

// Returns the role beside the name. A narrow label says only that a server was removed; its circle shows the role.
std::string_view role_text_of(const StageCanvas& canvas, raft::NodeId node) {
    constexpr float kNameWidth = 1.5F; // em, including the gap
    const std::string_view key = role_label_key(canvas.world, node);
    const std::string_view text = canvas.catalog.get(key);
    const float width = canvas.em(kNameWidth) + text_width(text, crisp_size(canvas.em(kNormalText)), Weight::SemiBold);
    const bool fits = width <= label_bounds(canvas.layout, canvas.layout_of(node)).width;
    return !fits && key.starts_with("role.removed") ? canvas.catalog.get("role.removed") : text;
}

void draw_name(const StageCanvas& canvas, raft::NodeId node, DisplayedRole role) {
    const NodeLayout& node_layout = canvas.layout_of(node);
    const LabelLines& lines = canvas.layout.lines;
    const std::string status = lines.timer > 0 ? status_text(canvas, node) : std::string();
    // Without a status between them, the name is directly above the log.
    const bool moves_down = lines.timer > 0 && lines.entry_row > 0 && status.empty();
    const float y = node_layout.label.y + canvas.em(moves_down ? lines.timer - 0.1F : lines.name);
    const float size = crisp_size(canvas.em(kLargeText));
    const std::string name = node_name(node);
    const float gap = canvas.em(0.4F);
    const bool knows_role = canvas.view.visible.roles && sim::Capabilities(canvas.world).knows_state(node);
    const bool role_fits = canvas.layout.detail != LabelDetail::OnlyInitial; // otherwise only the circle shows the role
    const bool shows_role = role_fits && (knows_role || role == DisplayedRole::Stopped);
    const std::string role_text(shows_role ? role_text_of(canvas, node) : "");
    const TextFormat role_style{canvas.em(kNormalText), Weight::SemiBold, Align::Left,
                                colors_of(canvas.theme, role).text};
    const float name_width = text_width(name, size, Weight::Bold);
    const float role_width = shows_role ? gap + text_width(role_text, role_style.size, Weight::SemiBold) : 0;

    const bool on_left = node_layout.side == Side::Left;
    const Align align = on_left ? Align::Right : Align::Left;
    float x = on_left ? node_layout.label.right() : node_layout.label.x;
    if (node_layout.side == Side::Below) {
        // Centred, but a long role at the edge stays on the stage.
        const float width = name_width + role_width;
        const Rect& area = canvas.scene.area;
        x = std::max(std::min(node_layout.label.center().x - width / 2, area.right() - gap - width), area.x + gap);
    }
    write_over_links(canvas, {x, y}, name, {size, Weight::Bold, align, canvas.theme.text});
    if (shows_role) {
        const float role_offset = name_width + gap;
        write_over_links(canvas, {on_left ? x - role_offset : x + role_offset, y}, role_text,
                         {role_style.size, role_style.weight, align, role_style.color});
    }
    if (status.empty()) return;
    write_over_links(canvas, {x, node_layout.label.y + canvas.em(lines.timer)}, status,
                     {canvas.em(kSmallText), Weight::Regular, align, canvas.theme.muted_text});
}

} // namespace

std::string_view role_label_key(const sim::World& world, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    const DisplayedRole role = displayed_role_of(server);
    if (role == DisplayedRole::Leader && is_transferring(server.node)) return "role.hands_over";
    if (role == DisplayedRole::Leader || role == DisplayedRole::Stopped) return role_key(role);
    if (sim::has_missed_its_removal(world, node))
        return role == DisplayedRole::Candidate ? "role.removed_candidate" : "role.removed_follower";
    const sim::Membership membership = sim::membership_of(world, node);
    if (role != DisplayedRole::Follower || membership == sim::Membership::Member) return role_key(role);
    return membership == sim::Membership::Learner ? "role.learner" : "role.no_member";
}

void draw_node(const StageCanvas& base_canvas, raft::NodeId node) {
    const StageCanvas canvas = base_canvas.for_target(NodeTarget{node});
    const sim::Server& server = canvas.world.servers[node];
    const DisplayedRole role = visible_role(canvas, server);
    const Point center = canvas.layout_of(node).center;
    const bool timer_highlighted = canvas.view.visible.rings && canvas.is_highlighted(node, NodePart::Timer);
    if (timer_highlighted || canvas.is_highlighted(node, NodePart::Node))
        draw_halo(canvas, center, canvas.layout.outer_radius(), kNodeHalo);
    draw_focus(canvas, node);
    draw_pulse(canvas, node, colors_of(canvas.theme, role).line);
    draw_body(canvas, node, role);
    if (canvas.view.visible.rings) draw_timer_ring(canvas, node);
    draw_inside(canvas, node, role);
    draw_pause_icon(canvas, node);
    draw_disk_icon(canvas, node);
    draw_clock_icon(canvas, node);
    draw_read_icon(canvas, node);
    draw_name(canvas, node, role);

    canvas.scene.hits.push_back(
        {.target = NodeTarget{node}, .a = center, .b = center, .radius = canvas.layout.outer_radius(), .rect = {}});
}

} // namespace render
