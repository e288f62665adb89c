#include "render/stage/node_picture.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <string>

#include "raft/core/membership.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/membership.h"
#include "raft/sim/world.h"
#include "render/scene/annotations.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/role_style.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"
#include "render/stage/canvas.h"
#include "render/stage/node_face.h"
#include "render/stage/tally_picture.h"

namespace render {

namespace {

// --- The timer ---

// The time left on the timer; 0: it is due. In manual mode it does not change.
sim::Time time_left(const StageCanvas& canvas, const sim::Server& server) {
    if (server.frozen_timer.has_started()) return server.frozen_timer.remaining;
    return std::max<sim::Time>(server.timer_due - canvas.world.now, 0);
}

// Draws the time left on the node's timer as a thick part of its border. A full ring is the largest election timeout,
// for a leader the heartbeat interval, both on the node's own clock. So a slow clock drains its ring slowly.
void draw_timer_ring(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Point center = canvas.layout_of(node).center;
    const float radius = canvas.layout.body_radius();
    const float width = canvas.layout.ring_width();

    const bool has_deadline = server.timer_due != sim::kNever || server.frozen_timer.has_started();
    if (!sim::has_timer(server) || !has_deadline) return;

    // All nodes use the largest timeout as the full ring, so that different random timeouts look different.
    const sim::Timing& timing = canvas.world.config.timing;
    const sim::Time full_time =
        server.timer == raft::Timer::Heartbeat ? timing.heartbeat : sim::election_timeouts(canvas.world).max;
    const double fraction = static_cast<double>(sim::to_node_time(server, time_left(canvas, server))) /
                            static_cast<double>(std::max<sim::Time>(full_time, 1));
    const float opacity = (server.paused ? 0.4F : 1) * canvas.view.motion_opacity();
    if (fraction <= 0 || opacity <= 0) return;
    const auto& motion = canvas.view.motion;
    const float drained = motion ? motion->approach_progress(NodeTarget{node}, canvas.world.now) : 0;
    const Color color = colors_of(canvas.theme, displayed_role_of(server)).line;
    canvas.scene.shapes.emplace_back(Arc{.center = center,
                                         .radius = radius,
                                         .from = 0,
                                         .to = static_cast<float>(std::min(fraction, 1.0)) * (1 - drained),
                                         .stroke = {faded(color, opacity), width}});
}

// The line below the role: why the node does not run, or else the time left on a highlighted timer. The ring shows that
// time anyway.
std::string status_text(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Catalog& catalog = canvas.catalog;
    if (!server.up && !sim::Capabilities(canvas.world).knows_all_events()) return {}; // an imported trace has no disks
    if (!server.up) return std::string(catalog.get("stage.on_disk"));
    if (server.paused && server.backlog.size() == 0) return std::string(catalog.get("stage.paused"));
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

constexpr float kIconRadius = 0.22F; // relative to the ring's radius

// Draws a disc on the ring, in the given direction from the node's center, and returns the center of the disc.
Point draw_icon_disc(const StageCanvas& canvas, raft::NodeId node, Point direction) {
    const float ring_radius = canvas.layout.body_radius();
    const Point at = canvas.layout_of(node).center + Point{0.9F * direction.x, 0.5F * direction.y} * ring_radius;
    canvas.scene.shapes.emplace_back(
        Circle{at, kIconRadius * ring_radius, canvas.theme.text, {canvas.theme.background, 0.05F * ring_radius}});
    canvas.space.occupy_disc(at, kIconRadius * ring_radius);
    return at;
}

// Draws a disk (cylinder) icon at the lower left while the node's disk is writing.
void draw_disk_icon(const StageCanvas& canvas, raft::NodeId node) {
    if (sim::write_in_progress(canvas.world, node) == nullptr) return;
    const float radius = kIconRadius * canvas.layout.body_radius();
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
    const float radius = kIconRadius * canvas.layout.body_radius();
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
    const float size = 0.35F * canvas.layout.body_radius();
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
    const float radius = kIconRadius * canvas.layout.body_radius();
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
        if (line_touches(canvas.layout_of(node).label, center + outward * from, center + outward * to)) continue;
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

// If roles are hidden, all running nodes look the same.
DisplayedRole visible_role(const StageCanvas& canvas, const sim::Server& server) {
    const DisplayedRole role = displayed_role_of(server);
    return canvas.view.visible.roles || role == DisplayedRole::Stopped ? role : DisplayedRole::Follower;
}

bool fits_label(const StageCanvas& canvas, raft::NodeId node, std::string_view text, const TextFormat& format) {
    return text_width(text, crisp_size(format.size), format.weight) <=
           canvas.layout_of(node).label.width + canvas.em(0.6F);
}

// Writes a line of the node's label, aligned towards the node, unless it is too wide. `y` is the middle of the line.
void write_label_line(const StageCanvas& canvas, raft::NodeId node, std::string_view text, float y, TextFormat format) {
    const NodeLayout& node_layout = canvas.layout_of(node);
    if (text.empty() || !fits_label(canvas, node, text, format)) return;
    float x = node_layout.center.x;
    format.align = Align::Center;
    if (node_layout.side == Side::Left) {
        x = node_layout.label.right();
        format.align = Align::Right;
    } else if (node_layout.side == Side::Right) {
        x = node_layout.label.x;
        format.align = Align::Left;
    }
    write_over_links(canvas, {x, y + kCapHeight * format.size / 2}, std::string(text), format);
}

void write_role_line(const StageCanvas& canvas, raft::NodeId node, DisplayedRole role, float y) {
    if (!canvas.view.visible.roles && role != DisplayedRole::Stopped) return;
    const std::string_view key = role_label_key(canvas.world, node);
    const bool is_follower = key == "role.follower";
    // Beside a table the picture is fuller, so only the roles that stand out are named.
    if (is_follower && canvas.view.visible.log_table) return;
    std::string_view text = canvas.catalog.get(key);
    const bool is_long = text_width(text, canvas.em(), Weight::SemiBold) > canvas.layout_of(node).label.width;
    const TextFormat format{.size = canvas.em(is_long && !canvas.view.presenting ? kSmallText : kNormalText),
                            .weight = is_follower || key == "trace.no_data" ? Weight::Regular : Weight::SemiBold,
                            .color = colors_of(canvas.theme, role).text};
    if (key == "trace.reported_leader" && !fits_label(canvas, node, text, format))
        text = canvas.catalog.get("trace.reported_brief");
    write_label_line(canvas, node, text, y, format);
}

bool label_shows_log(const StageCanvas& canvas, raft::NodeId node) {
    if (!canvas.layout.has_logs_in_labels() || !canvas.view.visible.logs) return false;
    const sim::Server& server = canvas.world.servers[node];
    return server.node.log.last_index() > 0 || server.recent.removal.first > 0 ||
           canvas.is_highlighted(node, NodePart::Log);
}

// Writes the role and the status: above and below the log if there is one, and otherwise level with the node.
void draw_label_text(const StageCanvas& canvas, raft::NodeId node, DisplayedRole role) {
    if (canvas.layout.detail == LabelDetail::None) return;
    const NodeLayout& node_layout = canvas.layout_of(node);
    const bool is_beside = node_layout.side != Side::Below;
    const bool has_log = label_shows_log(canvas, node);
    const bool has_status_line =
        has_log ? canvas.layout.detail == LabelDetail::Full && !has_tally(canvas, node) : is_beside;
    const std::string status = has_status_line && canvas.view.visible.rings ? status_text(canvas, node) : "";

    float role_y = node_layout.label.y + canvas.em(kRoleLine);
    float status_y = node_layout.label.y + canvas.em(kTallyLine);
    if (is_beside && !has_log) {
        role_y = node_layout.center.y - (status.empty() ? 0 : canvas.em(kRoleLine));
        status_y = node_layout.center.y + canvas.em(kRoleLine);
    }
    write_label_line(canvas, node, status, status_y,
                     {.size = canvas.em(kSmallText), .weight = Weight::Regular, .color = canvas.theme.muted_text});
    write_role_line(canvas, node, role, role_y);
}

} // namespace

std::string_view role_label_key(const sim::World& world, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    const DisplayedRole role = displayed_role_of(server);
    if (server.silent) return "trace.silent";
    if (role == DisplayedRole::Leader && is_transferring(server.node)) return "role.hands_over";
    const sim::Membership membership = sim::membership_of(world, node);
    if (server.up && !sim::Capabilities(world).knows_state(node)) {
        if (role == DisplayedRole::Leader) return "trace.reported_leader";
        if (membership == sim::Membership::Member) return "trace.no_data";
    }
    if (role != DisplayedRole::Follower || membership == sim::Membership::Member) return role_key(role);
    // A server learns that it is joining from the leader's messages. A trace may not report whom a server follows, so
    // there the label does not wait for that.
    const bool has_heard_from_leader = server.node.leader != raft::kNobody || !sim::Capabilities(world).can_simulate();
    return membership == sim::Membership::Learner && has_heard_from_leader ? "role.learner" : "role.no_member";
}

void draw_node(const StageCanvas& base_canvas, raft::NodeId node) {
    const StageCanvas canvas = base_canvas.for_target(NodeTarget{node});
    const sim::Server& server = canvas.world.servers[node];
    const DisplayedRole role = visible_role(canvas, server);
    const Point center = canvas.layout_of(node).center;
    const bool timer_highlighted = canvas.view.visible.rings && canvas.is_highlighted(node, NodePart::Timer);
    if (timer_highlighted || canvas.has_halo(NodeTarget{node})) {
        draw_halo(canvas.scene, canvas.theme, center, canvas.layout.outer_radius(),
                  canvas.em(canvas.layout_of(node).side == Side::Below ? kNodeHalo / 2 : kNodeHalo));
    }
    draw_focus(canvas, node);
    draw_pulse(canvas, node, colors_of(canvas.theme, role).line);
    NodeSymbol symbol = symbol_of(canvas.world, node);
    symbol.role = role;
    const float radius = canvas.layout.body_radius();
    draw_node_body(canvas.scene, canvas.theme, symbol, center, radius, std::min(0.04F * radius, canvas.em(0.14F)));
    if (canvas.view.visible.rings) draw_timer_ring(canvas, node);
    draw_node_face(canvas, symbol);
    draw_pause_icon(canvas, node);
    draw_disk_icon(canvas, node);
    draw_clock_icon(canvas, node);
    draw_read_icon(canvas, node);
    draw_label_text(canvas, node, role);

    canvas.scene.hits.push_back(
        {.target = NodeTarget{node}, .a = center, .b = center, .radius = canvas.layout.outer_radius(), .rect = {}});
}

} // namespace render
