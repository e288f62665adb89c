#include "render/timeline/highlights.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/theme.h"
#include "render/timeline/canvas.h"

namespace render {

namespace {

// Draws the visible part of a line.
void draw_clipped_line(const TimelineCanvas& canvas, Point a, Point b, const Stroke& stroke) {
    if (a.x > b.x) std::swap(a, b);
    const float left = canvas.lanes.x;
    const float right = canvas.lanes.right();
    if (b.x < left || a.x > right) return;
    const float width = std::max(b.x - a.x, 0.001F);
    const Point from = a.x < left ? between(a, b, (left - a.x) / width) : a;
    const Point to = b.x > right ? between(a, b, (right - a.x) / width) : b;
    canvas.scene.shapes.emplace_back(Line{from, to, stroke});
}

void draw_occurrence(const TimelineCanvas& canvas, const Occurrence& occurrence) {
    const float half = std::clamp(0.2F * canvas.pitch(), 2.5F, canvas.em(0.34F));
    const float left = canvas.clamped_x(occurrence.from);
    const float right = canvas.clamped_x(occurrence.to);
    const float y = canvas.y_of(occurrence.node);
    const Rect rect{left - half, y - half, right - left + 2 * half, 2 * half};
    // Dim events after the current time.
    const Color color = occurrence.from > canvas.now ? faded(canvas.theme.accent, 0.45F) : canvas.theme.accent;
    const float ring_width = std::max(1.0F, half * 0.35F);
    // Draw a background first, because the lanes below have many colours.
    canvas.scene.shapes.emplace_back(Box{
        .rect = grown(rect, ring_width), .rounding = half + ring_width, .fill = canvas.theme.surface, .stroke = {}});
    canvas.scene.shapes.emplace_back(Box{.rect = grown(rect, -ring_width / 2),
                                         .rounding = half - ring_width / 2,
                                         .fill = occurrence.condition_held ? color : canvas.theme.surface,
                                         .stroke = {color, ring_width}});
}

} // namespace

void draw_causes(const TimelineCanvas& canvas, std::span<const CausePoint> causes) {
    if (causes.size() < 2) return;
    const Stroke stroke{canvas.theme.accent, canvas.em(0.16F)};
    const auto position_of = [&](const CausePoint& cause) {
        return Point{canvas.x_of(cause.at), canvas.y_of(cause.node, cause.other)};
    };
    std::vector<bool> has_no_cause(causes.size(), true);
    for (std::size_t i = 1; i < causes.size(); ++i) {
        has_no_cause[causes[i].effect] = false;
        const Point a = position_of(causes[causes[i].effect]);
        const Point b = position_of(causes[i]);
        if (a != b) draw_clipped_line(canvas, a, b, stroke);
    }
    for (std::size_t i = 1; i < causes.size(); ++i) {
        const Point point = position_of(causes[i]);
        if (!has_no_cause[i] || point.x < canvas.lanes.x || point.x > canvas.lanes.right()) continue;
        canvas.scene.shapes.emplace_back(
            Circle{point, canvas.em(0.3F), canvas.theme.surface, {canvas.theme.accent, canvas.em(0.16F)}});
    }
}

void draw_occurrences(const TimelineCanvas& canvas, std::span<const Occurrence> occurrences) {
    const sim::Time merge_distance = canvas.time_of(canvas.em(0.5F));
    std::array<std::optional<Occurrence>, raft::kMaxNodes> pending;
    for (const Occurrence& occurrence : occurrences) {
        if (occurrence.node >= canvas.timeline.outline->node_count() || occurrence.to < canvas.from ||
            occurrence.from > canvas.to)
            continue;
        std::optional<Occurrence>& last = pending[occurrence.node];
        const bool crosses_now = last && (last->to > canvas.now) != (occurrence.from > canvas.now);
        if (last && !crosses_now && last->condition_held == occurrence.condition_held &&
            occurrence.from - last->to < merge_distance) {
            last->to = std::max(last->to, occurrence.to);
            continue;
        }
        if (last) draw_occurrence(canvas, *last);
        last = occurrence;
    }
    for (const std::optional<Occurrence>& last : pending) {
        if (last) draw_occurrence(canvas, *last);
    }
}

} // namespace render
