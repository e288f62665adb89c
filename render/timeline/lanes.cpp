#include "render/timeline/lanes.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "render/color.h"
#include "render/pen.h"
#include "render/short_words.h"
#include "render/stage/role_looks.h"

namespace render {

namespace {

float thickness(const TimelineCanvas& canvas, Look look) {
    const float pitch = canvas.pitch();
    switch (look) {
        case Look::Follower: return std::clamp(0.09F * pitch, 1.5F, canvas.em(0.25F));
        case Look::Candidate: return std::clamp(0.17F * pitch, 2.5F, canvas.em(0.44F));
        case Look::Leader: return std::clamp(0.21F * pitch, 3.0F, canvas.em(0.55F));
        case Look::Stopped: return std::clamp(0.26F * pitch, 3.0F, canvas.em(0.6F));
    }
    return 1;
}

void draw_band(const TimelineCanvas& canvas, const sim::RoleSpan& span, float left, float right, float y) {
    const Look look = look_of(span.role, span.up);
    const Color color = colors_of(canvas.theme, look).line;
    // Round to whole pixels, otherwise lanes of the same role could look different.
    const float thick = std::max(1.0F, std::round(thickness(canvas, look)));
    y = std::round(y - thick / 2) + thick / 2;
    if (look == Look::Stopped) {
        canvas.scene.shapes.emplace_back(Box{.rect = {left, y - thick / 2, right - left, thick},
                                             .rounding = 0,
                                             .fill = canvas.theme.sunken,
                                             .stroke = {color, canvas.em(0.09F)},
                                             .hatched = true});
        return;
    }
    if (look == Look::Follower && !span.member && !span.paused) {
        canvas.scene.shapes.emplace_back(Line{{left, y}, {right, y}, {color, thick, thick, 2 * thick}});
        return;
    }
    if (span.paused) {
        canvas.scene.shapes.emplace_back(
            Line{{left, y}, {right, y}, {color, thick, canvas.em(0.45F), canvas.em(0.35F)}});
        return;
    }
    canvas.scene.shapes.emplace_back(
        Box{.rect = {left, y - thick / 2, right - left, thick}, .rounding = 0, .fill = color, .stroke = {}});
}

struct Piece {
    const sim::RoleSpan* span = nullptr; // determines the look
    sim::Time lasted = 0;                // total time with that look
    float left = 0;
    float right = 0;
};

bool looks_alike(const sim::RoleSpan& a, const sim::RoleSpan& b) {
    return look_of(a.role, a.up) == look_of(b.role, b.up) && a.paused == b.paused && a.member == b.member;
}

// Joins a part to a piece that is too narrow to be visible. The piece gets the look of the longer part, but a stopped
// or paused node always has priority, so that it remains visible.
void join(Piece& piece, const sim::RoleSpan& span, sim::Time lasted, float right) {
    const auto is_halted = [](const sim::RoleSpan& one) { return !one.up || one.paused; };
    const bool both = is_halted(span) == is_halted(*piece.span);
    if (both ? lasted > piece.lasted : is_halted(span)) {
        piece.span = &span;
        piece.lasted = lasted;
    }
    piece.right = right;
}

void draw_lane(const TimelineCanvas& canvas, const sim::SharedList<sim::RoleSpan>& lane, float y) {
    constexpr float kLeastWidth = 1.5F; // pixels
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    std::vector<Piece> pieces;
    auto span = std::ranges::upper_bound(lane, canvas.from, {}, &sim::RoleSpan::to);
    for (; span != lane.end() && span->from <= end; ++span) {
        const sim::Time from = std::max(span->from, canvas.from);
        const sim::Time to = std::min(span->to, end);
        const float right = canvas.clamped_x(to);
        // A new term alone does not change the look.
        if (!pieces.empty() && looks_alike(*pieces.back().span, *span)) {
            pieces.back().lasted += to - from;
            pieces.back().right = right;
        } else if (!pieces.empty() && pieces.back().right - pieces.back().left < kLeastWidth) {
            join(pieces.back(), *span, to - from, right);
        } else {
            pieces.push_back({&*span, to - from, canvas.clamped_x(from), right});
        }
    }
    for (const Piece& piece : pieces) {
        if (piece.right > piece.left) draw_band(canvas, *piece.span, piece.left, piece.right, y);
    }
}

} // namespace

void draw_lanes(const TimelineCanvas& canvas) {
    const float size = std::min(canvas.em(1), 0.95F * canvas.pitch());
    for (std::size_t i = 0; i < canvas.timeline.outline->node_count(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const float y = canvas.y_of(node);
        const NodeTarget target{node};
        const bool marked = canvas.view.selected == Target{target} || canvas.view.selected_nodes.contains(node);
        const Rect name{canvas.scene.area.x, y - canvas.pitch() / 2,
                        canvas.lanes.x - canvas.scene.area.x - canvas.em(0.3F), canvas.pitch()};
        const Point middle{name.right() - canvas.em(0.9F), y};
        if (marked) {
            canvas.scene.shapes.emplace_back(Box{.rect = {middle.x - 0.7F * size, y - size / 2, 1.4F * size, size},
                                                 .rounding = 0.3F * size,
                                                 .fill = canvas.theme.text,
                                                 .stroke = {}});
        }
        write(canvas.scene, {middle.x, y + 0.36F * size}, node_name(node),
              {size, Weight::Bold, Align::Center, marked ? canvas.theme.surface : canvas.theme.text});
        draw_lane(canvas, canvas.timeline.outline->lane(node), y);
        canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .reach = 0, .rect = name});
    }
}

} // namespace render
