#include "render/timeline/leases.h"

#include <algorithm>
#include <cstddef>

namespace render {
namespace {

constexpr float kBandHeight = 0.8F; // relative to the distance between lanes

// Draws a band from one lane to another, which may be the same.
void draw_lease_band(const TimelineCanvas& canvas, sim::Time from, sim::Time to, raft::NodeId node, raft::NodeId other,
                     Color fill, Stroke stroke = {}) {
    const float left = canvas.clamped_x(from);
    const float right = canvas.clamped_x(to);
    if (right <= left) return;
    const float half = std::min(kBandHeight * canvas.pitch(), canvas.em(1.3F)) / 2;
    const float top = canvas.y_of(std::min(node, other)) - half;
    const float bottom = canvas.y_of(std::max(node, other)) + half;
    canvas.scene.shapes.emplace_back(
        Box{.rect = {left, top, right - left, bottom - top}, .rounding = 0, .fill = fill, .stroke = stroke});
}

void draw_leases_of(const TimelineCanvas& canvas, raft::NodeId node) {
    const Theme& theme = canvas.theme;
    const history::SharedList<history::LeaseSpan>& leases = canvas.timeline.outline->leases(node);
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    sim::Time drawn_until = canvas.from;
    auto lease = std::ranges::upper_bound(leases, canvas.from, {}, &history::LeaseSpan::to);
    for (; lease != leases.end() && lease->from <= end; ++lease) {
        const sim::Time to = std::min(lease->to, end);
        const bool overlaps = lease->succeeded_at < to;
        if (!overlaps && canvas.width_of(to - drawn_until) < 1) continue; // at most one band for each pixel
        drawn_until = to;
        draw_lease_band(canvas, lease->from, std::min(to, lease->succeeded_at), node, node, faded(theme.leader, 0.28F));
        if (!overlaps) continue;
        draw_lease_band(canvas, lease->succeeded_at, to, node, lease->successor, faded(theme.trouble, 0.12F),
                        {theme.trouble, canvas.em(0.08F)});
        draw_lease_band(canvas, lease->succeeded_at, to, node, node, faded(theme.trouble, 0.35F));
    }
}

} // namespace

void draw_lease_bands(const TimelineCanvas& canvas) {
    for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
        draw_leases_of(canvas, static_cast<raft::NodeId>(node));
}

} // namespace render
