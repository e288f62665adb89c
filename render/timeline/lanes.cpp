#include "render/timeline/lanes.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/role_style.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace render {

namespace {

float thickness(const TimelineCanvas& canvas, DisplayedRole role) {
    const float pitch = canvas.pitch();
    switch (role) {
        case DisplayedRole::Follower: return std::clamp(0.09F * pitch, 1.5F, canvas.em(0.25F));
        case DisplayedRole::Candidate: return std::clamp(0.17F * pitch, 2.5F, canvas.em(0.44F));
        case DisplayedRole::Leader: return std::clamp(0.21F * pitch, 3.0F, canvas.em(0.55F));
        case DisplayedRole::Stopped: return std::clamp(0.26F * pitch, 3.0F, canvas.em(0.6F));
    }
    return 1;
}

void draw_band(const TimelineCanvas& canvas, const history::RoleSpan& span, float left, float right, float y) {
    const DisplayedRole role = displayed_role_of(span.role, span.up);
    const Color color = colors_of(canvas.theme, role).line;
    // Round to whole pixels, otherwise lanes of the same role could look different.
    const float height = std::max(1.0F, std::round(thickness(canvas, role)));
    y = std::round(y - height / 2) + height / 2;
    if (role == DisplayedRole::Stopped) {
        canvas.scene.shapes.emplace_back(Box{.rect = {left, y - height / 2, right - left, height},
                                             .rounding = 0,
                                             .fill = canvas.theme.sunken,
                                             .stroke = {color, canvas.em(0.09F)},
                                             .hatched = true});
        return;
    }
    if (!span.observed && role == DisplayedRole::Follower) {
        canvas.scene.shapes.emplace_back(Line{{left, y}, {right, y}, {canvas.theme.border, 1}});
        return;
    }
    if (!span.observed) { // a reported leader has only an outline
        canvas.scene.shapes.emplace_back(Box{.rect = {left, y - height / 2, right - left, height},
                                             .rounding = 0,
                                             .fill = faded(color, 0.2F),
                                             .stroke = {color, canvas.em(0.09F)}});
        return;
    }
    if (role == DisplayedRole::Follower && !span.member && !span.paused) {
        canvas.scene.shapes.emplace_back(Line{{left, y}, {right, y}, {color, height, height, 2 * height}});
        return;
    }
    if (span.paused) {
        canvas.scene.shapes.emplace_back(
            Line{{left, y}, {right, y}, {color, height, canvas.em(0.45F), canvas.em(0.35F)}});
        return;
    }
    canvas.scene.shapes.emplace_back(
        Box{.rect = {left, y - height / 2, right - left, height}, .rounding = 0, .fill = color, .stroke = {}});
}

struct LaneSegment {
    const history::RoleSpan* span = nullptr; // determines the style
    sim::Time duration = 0;                  // total time with that style
    float left = 0;
    float right = 0;
};

bool has_same_style(const history::RoleSpan& a, const history::RoleSpan& b) {
    return displayed_role_of(a.role, a.up) == displayed_role_of(b.role, b.up) && a.paused == b.paused &&
           a.member == b.member;
}

// Merges a span into a segment that is too narrow to be visible. The segment takes the style of the longer of the two,
// but a stopped or paused state always has priority, so that it remains visible.
void merge_span(LaneSegment& segment, const history::RoleSpan& span, sim::Time duration, float right) {
    const auto is_halted = [](const history::RoleSpan& role_span) { return !role_span.up || role_span.paused; };
    const bool same_priority = is_halted(span) == is_halted(*segment.span);
    if (same_priority ? duration > segment.duration : is_halted(span)) {
        segment.span = &span;
        segment.duration = duration;
    }
    segment.right = right;
}

void draw_lane(const TimelineCanvas& canvas, const history::SharedList<history::RoleSpan>& lane, float y) {
    constexpr float kMinWidth = 1.5F; // pixels
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    std::vector<LaneSegment> segments;
    auto span = std::ranges::upper_bound(lane, canvas.from, {}, &history::RoleSpan::to);
    for (; span != lane.end() && span->from <= end; ++span) {
        const sim::Time from = std::max(span->from, canvas.from);
        const sim::Time to = std::min(span->to, end);
        const float right = canvas.clamped_x(to);
        // A new term alone does not change the style.
        if (!segments.empty() && has_same_style(*segments.back().span, *span)) {
            segments.back().duration += to - from;
            segments.back().right = right;
        } else if (!segments.empty() && segments.back().right - segments.back().left < kMinWidth) {
            merge_span(segments.back(), *span, to - from, right);
        } else {
            segments.push_back({&*span, to - from, canvas.clamped_x(from), right});
        }
    }
    for (const LaneSegment& segment : segments) {
        if (segment.right > segment.left) draw_band(canvas, *segment.span, segment.left, segment.right, y);
    }
}

} // namespace

Ticks round_ticks(sim::Time span, float width, float min_gap) {
    const double max_ticks = static_cast<double>(std::max(width, 1.0F)) / static_cast<double>(std::max(min_gap, 1.0F));
    sim::Time power = 1;
    int decimals = 6; // the first step is one microsecond
    while (true) {
        for (const sim::Time factor : std::array<sim::Time, 3>{1, 2, 5}) {
            const sim::Time step = factor * power;
            if (static_cast<double>(span) / static_cast<double>(step) <= max_ticks)
                return {step, std::max(decimals, 0)};
        }
        power *= 10;
        --decimals;
    }
}

void draw_axis(const TimelineCanvas& canvas) {
    const Ticks ticks = round_ticks(canvas.to - canvas.from, canvas.lanes.width, canvas.em(5.6F));
    const sim::Time first = (canvas.from + ticks.step - 1) / ticks.step * ticks.step;
    const float size = crisp_size(canvas.em(kSmallText));
    const Rect& area = canvas.scene.area;
    for (sim::Time at = first; at <= canvas.to; at += ticks.step) {
        const float x = canvas.x_of(at);
        canvas.scene.shapes.emplace_back(Line{{x, canvas.lanes.y + canvas.labels_height()},
                                              {x, canvas.lanes.bottom()},
                                              {faded(canvas.theme.border, 0.6F), 1}});
        std::string label = canvas.catalog.fill("timeline.seconds", {{"seconds", seconds(at, ticks.decimals)}});
        const float half = text_width(label, size, Weight::Regular) / 2;
        const float left = canvas.lanes.x + half; // the corner above the node names is reserved for a button
        const float middle = std::clamp(x, left, std::max(left, area.right() - half));
        const bool is_under_playhead = std::abs(middle - canvas.x_of(canvas.now)) < canvas.em(1.6F);
        if (is_under_playhead) continue;
        write(canvas.scene, {middle, canvas.lanes.y - canvas.em(0.4F)}, std::move(label),
              {size, Weight::Regular, Align::Center, canvas.theme.muted_text});
    }
}

void draw_lanes(const TimelineCanvas& canvas) {
    const float size = std::min(canvas.em(1), 0.95F * canvas.pitch());
    for (std::size_t i = 0; i < canvas.timeline.outline->node_count(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const float y = canvas.y_of(node);
        const NodeTarget target{node};
        const bool selected = canvas.view.selected == Target{target} || canvas.view.selected_nodes.contains(node);
        const Rect name_rect{canvas.scene.area.x, y - canvas.pitch() / 2,
                             canvas.lanes.x - canvas.scene.area.x - canvas.em(0.3F), canvas.pitch()};
        const std::string name = canvas.catalog.names().brief(node);
        const TextFormat format =
            fitted({size, Weight::Bold, Align::Center, selected ? canvas.theme.surface : canvas.theme.text}, name,
                   0.88F * name_rect.width);
        const float width = std::max(1.4F * size, 1.1F * text_width(name, format.size, format.weight));
        const Point middle{name_rect.right() - std::max(canvas.em(0.9F), width / 2), y};
        if (selected) {
            canvas.scene.shapes.emplace_back(Box{.rect = rect_around(middle, width, size),
                                                 .rounding = 0.3F * size,
                                                 .fill = canvas.theme.text,
                                                 .stroke = {}});
        }
        write(canvas.scene, {middle.x, y + 0.36F * format.size}, name, format);
        draw_lane(canvas, canvas.timeline.outline->lane(node), y);
        canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .radius = 0, .rect = name_rect});
    }
}

void draw_partition_lines(const TimelineCanvas& canvas) {
    for (const history::PartitionLine& partition_line : canvas.timeline.outline->partition_lines()) {
        const sim::Time end = std::min(partition_line.to, canvas.timeline.to);
        if (end < canvas.from || partition_line.from > std::min(canvas.to, canvas.timeline.to)) continue;
        const float left = canvas.clamped_x(partition_line.from);
        const float right = canvas.clamped_x(end);
        const float y = canvas.y_of(partition_line.above) + canvas.pitch() / 2;
        Stroke stroke{canvas.theme.trouble, canvas.em(0.11F), canvas.em(0.5F), canvas.em(0.38F)};
        if (right - left < stroke.dash) stroke.dash = stroke.gap = 0; // keep short ones visible
        const float min_right = std::min(left + canvas.em(0.15F), canvas.lanes.right());
        canvas.scene.shapes.emplace_back(Line{{left, y}, {std::max(right, min_right), y}, stroke});
        canvas.add_item({.kind = TimelineItem::Kind::PartitionLine,
                         .at = partition_line.from,
                         .ended = partition_line.to,
                         .target = TimeTarget{partition_line.from}},
                        {left, y}, {right, y}, canvas.em(0.3F));
    }
}

} // namespace render
