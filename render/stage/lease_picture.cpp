#include "render/stage/lease_picture.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "raft/sim/lease.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/text_layout.h"

namespace render {
namespace {

// In em.
constexpr float kBarWidth = 7;
constexpr float kBarHeight = 0.6F;
constexpr float kTextHeight = 1.3F;
constexpr float kGap = 0.35F; // from the node

// The directions from the node in which a bar may lie, the preferred ones first.
constexpr float kDiagonal = 0.7071F;
constexpr std::array<Point, 8> kSides{{{0, 1},
                                       {0, -1},
                                       {-kDiagonal, kDiagonal},
                                       {kDiagonal, kDiagonal},
                                       {-kDiagonal, -kDiagonal},
                                       {kDiagonal, -kDiagonal},
                                       {1, 0},
                                       {-1, 0}}};

bool leads(const sim::Server& server) {
    return server.up && server.node.role == raft::Role::Leader;
}

bool has_successor(const sim::World& world, const sim::Server& leader) {
    return std::ranges::any_of(world.servers, [&](const sim::Server& other) {
        return leads(other) && other.node.current_term > leader.node.current_term;
    });
}

// Returns a rectangle on one side of the node, whose nearest edge or corner faces it.
Rect beside(const StageCanvas& canvas, Point center, Point side, Point size) {
    const Point touch = center + side * (canvas.layout.outer_radius() + canvas.em(kGap));
    return {touch.x + (std::round(side.x) - 1) * size.x / 2, touch.y + (std::round(side.y) - 1) * size.y / 2, size.x,
            size.y};
}

bool is_on_line(const Rect& rect, const std::vector<Curve>& lines) {
    return std::ranges::any_of(lines, [&](const Curve& line) {
        return std::ranges::adjacent_find(line, [&](Point a, Point b) { return line_touches(rect, a, b); }) !=
               line.end();
    });
}

// Returns an empty rectangle if no side is free.
Rect find_space(const StageCanvas& canvas, Point center, Point size, const std::vector<Curve>& partition_lines) {
    for (const bool on_links : {false, true}) {
        for (const float shift : {0.0F, -0.3F, 0.3F}) { // sideways, relative to the width
            for (const Point side : kSides) {
                if (shift != 0 && side.x != 0) continue;
                Rect rect = beside(canvas, center, side, size);
                rect.x += shift * size.x;
                if (!canvas.space.is_free(rect) || is_on_line(rect, partition_lines)) continue;
                if (on_links || !canvas.space.is_crossed(rect)) return rect;
            }
        }
    }
    return {};
}

void draw_bar(const StageCanvas& canvas, Rect bar, float fraction, Color color, float opacity = 1) {
    canvas.scene.shapes.emplace_back(
        Box{.rect = bar, .rounding = 0, .fill = canvas.theme.surface, .stroke = {color, canvas.em(0.08F)}});
    bar.width *= fraction;
    if (bar.width <= 0) return;
    canvas.scene.shapes.emplace_back(Box{.rect = bar, .rounding = 0, .fill = faded(color, opacity), .stroke = {}});
}

// On a crowded stage, the bar lies across the bottom of the node. The text is inside it if there is space.
void draw_bar_on_node(const StageCanvas& canvas, Point center, float fraction, Color color, const std::string& text,
                      const std::vector<Curve>& partition_lines) {
    const float radius = canvas.layout.outer_radius();
    const float size = crisp_size(small_text_size(canvas));
    const float text_space = text_width(text, size, Weight::SemiBold) + canvas.em(0.5F);
    const Rect with_text{center.x - text_space / 2, center.y + radius - size, text_space, 1.35F * size};
    const bool has_text = text_space <= 2.2F * radius && !is_on_line(with_text, partition_lines);
    const float width = std::max(1.4F * radius, has_text ? text_space : 0);
    const float height = has_text ? 1.35F * size : canvas.em(kBarHeight);
    const Rect bar{center.x - width / 2, center.y + radius - 0.75F * height, width, height};
    draw_bar(canvas, bar, fraction, color, has_text ? 0.3F : 1);
    canvas.space.occupy(bar);
    if (!has_text) return;
    write(canvas.scene, {center.x, bar.center().y + 0.5F * kCapHeight * size}, text,
          {size, Weight::SemiBold, Align::Center, canvas.theme.text});
}

void draw_lease(const StageCanvas& canvas, const sim::Server& leader, const std::vector<Curve>& partition_lines) {
    const sim::World& world = canvas.world;
    const Theme& theme = canvas.theme;
    const bool had_lease = leader.lease.since != sim::kNever && !leader.node.reads.lease_revoked;
    const sim::Time expiry = had_lease ? sim::lease_expiry(world, leader.node.id) : 0;
    const sim::Time remaining = std::max<sim::Time>(expiry - world.now, 0);
    const sim::Time duration = std::max<sim::Time>(from_node_time(leader, lease_duration(world.config.timing)), 1);
    const float fraction = std::min(static_cast<float>(remaining) / static_cast<float>(duration), 1.0F);

    std::string text(canvas.catalog.get(had_lease ? "stage.lease_expired" : "stage.no_lease"));
    Color bar_color = theme.muted_text;
    Color text_color = theme.muted_text;
    if (remaining > 0) {
        const sim::Time rounded_up = (remaining + sim::kMillisecond - 1) / sim::kMillisecond * sim::kMillisecond;
        text = canvas.catalog.fill("stage.lease", {{"time", milliseconds(rounded_up)}});
        const bool overlaps = has_successor(world, leader);
        bar_color = overlaps ? theme.trouble : theme.leader;
        text_color = overlaps ? theme.trouble_text : theme.leader_text;
    }

    const Point center = canvas.layout_of(leader.node.id).center;
    const float size = crisp_size(canvas.em(kNormalText));
    const float width = std::max(canvas.em(kBarWidth), text_width(text, size, Weight::SemiBold));
    const Rect rect = find_space(canvas, center, {width, canvas.em(kTextHeight + kBarHeight)}, partition_lines);
    if (rect.width <= 0) return draw_bar_on_node(canvas, center, fraction, bar_color, text, partition_lines);
    write_over_links(canvas, {rect.center().x, rect.y + 0.95F * size}, text,
                     {size, Weight::SemiBold, Align::Center, text_color});
    draw_bar(canvas, {rect.x, rect.bottom() - canvas.em(kBarHeight), rect.width, canvas.em(kBarHeight)}, fraction,
             bar_color);
    canvas.space.occupy(rect);
}

} // namespace

void draw_leases(const StageCanvas& canvas, const std::vector<Curve>& partition_lines) {
    if (!canvas.view.visible.roles || !canvas.world.config.options.extensions.contains(raft::Rule::ReadByLease)) return;
    for (const sim::Server& server : canvas.world.servers) {
        if (leads(server)) draw_lease(canvas.for_target(NodeTarget{server.node.id}), server, partition_lines);
    }
}

} // namespace render
