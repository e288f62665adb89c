#include "render/stage/lease_picture.h"

#include <algorithm>
#include <string>

#include "raft/sim/lease.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/symbols.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// In em.
constexpr float kLeasePitch = 1.55F;
constexpr float kLeaseMargin = 0.4F;
constexpr float kLeaseTextWidth = 7.5F;
constexpr float kMaxLeaseWidth = 36;

bool is_running_leader(const sim::Server& server) {
    return server.up && server.node.role == raft::Role::Leader;
}

bool has_successor(const sim::World& world, const sim::Server& leader) {
    return std::ranges::any_of(world.servers, [&](const sim::Server& other) {
        return is_running_leader(other) && other.node.current_term > leader.node.current_term;
    });
}

// Returns the duration of a full lease in simulated time. It is longer if the leader's clock runs slow.
float full_lease(const sim::World& world, const sim::Server& leader) {
    return static_cast<float>(
        std::max<sim::Time>(from_node_time(leader, sim::lease_duration({.election = election_timeouts(world)})), 1));
}

// Draws a row with the leader, the time that its lease has left, and a bar. A lease of the duration `longest` fills the
// row.
void draw_lease(const StageCanvas& canvas, const sim::Server& leader, Rect row, float longest) {
    const sim::World& world = canvas.world;
    const Theme& theme = canvas.theme;
    const bool had_lease = leader.lease.since != sim::kNever && !leader.node.reads.lease_revoked;
    const sim::Time remaining =
        had_lease ? std::max<sim::Time>(sim::lease_expiry(world, leader.node.id) - world.now, 0) : 0;
    const bool overlaps = has_successor(world, leader);
    std::string text(canvas.catalog.get(had_lease ? "stage.lease_expired" : "stage.no_lease"));
    Color text_color = theme.muted_text;
    if (remaining > 0) {
        const sim::Time rounded_up = (remaining + sim::kMillisecond - 1) / sim::kMillisecond * sim::kMillisecond;
        text = canvas.catalog.fill("stage.lease", {{"time", milliseconds(rounded_up)}});
        text_color = overlaps ? theme.trouble_text : theme.leader_text;
    }
    const float em = canvas.view.font_size;
    const float y = row.center().y;
    draw_node_symbol(canvas.scene, theme, symbol_of(world, leader.node.id), world.config.names.brief(leader.node.id),
                     {row.x + row.height / 2, y}, 0.45F * row.height);
    const float text_x = row.x + row.height + kLeaseMargin * em;
    write_centered(canvas.scene, {text_x, y}, text, {em, Weight::SemiBold, Align::Left, text_color});

    const float left = text_x + kLeaseTextWidth * em;
    const auto draw_bar = [&](float time, Color color) {
        const float width = std::max(0.0F, row.right() - left) * std::min(time / longest, 1.0F);
        canvas.scene.shapes.emplace_back(Box{{left, y - 0.35F * em, width, 0.7F * em}, 0, color, {}});
    };
    draw_bar(full_lease(world, leader), theme.ring_track);
    if (remaining > 0) draw_bar(static_cast<float>(remaining), overlaps ? theme.trouble : theme.leader);
}

} // namespace

float leases_height(const sim::World& world, const View& view) {
    if (!view.visible.roles || !world.config.options.extensions.contains(raft::Rule::ReadByLease)) return 0;
    // There is always space for two rows, so that a second leader does not move the nodes.
    const auto rows = std::max<std::ptrdiff_t>(2, std::ranges::count_if(world.servers, is_running_leader));
    return (kLeaseMargin + kLeasePitch * static_cast<float>(rows)) * view.font_size;
}

void draw_leases(const StageCanvas& canvas, Rect area) {
    if (area.height <= 0) return;
    float longest = 0;
    for (const sim::Server& server : canvas.world.servers) {
        if (is_running_leader(server)) longest = std::max(longest, full_lease(canvas.world, server));
    }
    const float em = canvas.view.font_size;
    const float width = std::min(kMaxLeaseWidth * em, area.width - 2 * em);
    Rect row{area.center().x - width / 2, area.y + kLeaseMargin * em, width, kLeasePitch * em};
    for (const sim::Server& server : canvas.world.servers) {
        if (!is_running_leader(server)) continue;
        draw_lease(canvas, server, row, longest);
        row.y += row.height;
    }
}

} // namespace render
