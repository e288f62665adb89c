#include "render/stage/annotations.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "render/draw.h"
#include "render/text_layout.h"
#include "render/theme.h"

namespace render {

namespace {

constexpr float kOutlineOpacity = 0.85F;
constexpr float kArrowLength = 1.5F;    // length in em
constexpr float kArrowGap = 0.2F;       // em
constexpr float kHalfHeadWidth = 0.42F; // half the width of the arrow head in em
constexpr float kBadgeRadius = 0.68F;   // em
constexpr float kBadgeSpacing = 1.5F;   // in em, between several badges on the same item

// Returns the opacity of the soft glow. The values look equally strong in both themes.
float glow_opacity(const StageCanvas& canvas) {
    return canvas.theme.dark ? 0.24F : 0.16F;
}

Rect square_around(Point center, float radius) {
    return grown({center.x, center.y, 0, 0}, radius);
}

void draw_arrow(const StageCanvas& canvas, Point from, Point tip) {
    const Color accent = canvas.theme.accent;
    const float head_length = canvas.em(0.85F);
    canvas.scene.shapes.emplace_back(
        Line{from, tip - direction(from, tip) * (0.8F * head_length), {accent, canvas.em(0.24F)}});
    draw_arrow_head(canvas.scene, from, tip, head_length, accent);
}

Rect arrow_box(const StageCanvas& canvas, Point from, Point tip) {
    const Point low{std::min(from.x, tip.x), std::min(from.y, tip.y)};
    const Point high{std::max(from.x, tip.x), std::max(from.y, tip.y)};
    return grown({low.x, low.y, high.x - low.x, high.y - low.y}, canvas.em(kHalfHeadWidth));
}

// Returns the position of a badge: at the lower right of a rectangle, on the outline of a disc, or in the middle of a
// link. `earlier_badges` is the number of badges that the same item already has.
Point badge_position(const HitArea& area, int earlier_badges, float em) {
    const float step = kBadgeSpacing * em;
    if (area.rect) return {area.rect->right() + step * static_cast<float>(earlier_badges), area.rect->bottom()};
    const Point middle{(area.a.x + area.b.x) / 2, (area.a.y + area.b.y) / 2};
    if (!(area.a == area.b)) return {middle.x + step * static_cast<float>(earlier_badges), middle.y};
    constexpr float kFirstAngle = 0.5F; // radians from the top, clockwise
    const float angle = kFirstAngle - static_cast<float>(earlier_badges) * step / area.radius;
    return {middle.x + std::sin(angle) * area.radius, middle.y - std::cos(angle) * area.radius};
}

} // namespace

void draw_halo(const StageCanvas& canvas, Point center, float radius, float thickness) {
    // Draw two rings, so that the inside keeps its colours. The sharp outline is far outside, to stay apart from a
    // selection ring.
    const Color accent = canvas.theme.accent;
    const float width = canvas.em(thickness);
    canvas.scene.shapes.emplace_back(
        Circle{center,
               radius + 0.86F * width,
               kNone,
               {faded(accent, kOutlineOpacity), std::min(canvas.em(0.16F), 0.4F * width)}});
    canvas.scene.shapes.emplace_back(
        Circle{center, radius + 0.5F * width, kNone, {faded(accent, glow_opacity(canvas)), width}});
    canvas.scene.halos.push_back(square_around(center, radius + width));
}

void draw_halo(const StageCanvas& canvas, Rect rect, float rounding) {
    const Color accent = canvas.theme.accent;
    const Rect outer = grown(rect, canvas.em(0.24F));
    canvas.scene.shapes.emplace_back(Box{.rect = outer,
                                         .rounding = rounding + canvas.em(0.24F),
                                         .fill = faded(accent, 0.6F * glow_opacity(canvas)),
                                         .stroke = {}});
    canvas.scene.shapes.emplace_back(Box{.rect = rect,
                                         .rounding = rounding,
                                         .fill = faded(accent, 0.6F * glow_opacity(canvas)),
                                         .stroke = {faded(accent, kOutlineOpacity), canvas.em(0.12F)}});
    canvas.scene.halos.push_back(outer);
}

void draw_link_halo(const StageCanvas& canvas, Point from, Point to) {
    const Color accent = canvas.theme.accent;
    canvas.scene.shapes.emplace_back(Line{from, to, {faded(accent, glow_opacity(canvas)), canvas.em(1.3F)}});
    const Point along = direction(from, to);
    for (const float side : {-0.6F, 0.6F}) { // outside the edges of a selected link
        const Point side_offset = Point{-along.y, along.x} * canvas.em(side);
        canvas.space.add_line(from + side_offset, to + side_offset);
        canvas.scene.shapes.emplace_back(
            Line{from + side_offset, to + side_offset, {faded(accent, kOutlineOpacity), canvas.em(0.12F)}});
    }
    const Point low{std::min(from.x, to.x), std::min(from.y, to.y)};
    canvas.scene.halos.push_back(
        grown({low.x, low.y, std::abs(to.x - from.x), std::abs(to.y - from.y)}, canvas.em(0.65F)));
}

void point_at_message(const StageCanvas& canvas, Point center, float radius,
                      const std::function<bool(Point tail)>& is_unambiguous) {
    constexpr float kDiagonal = 0.7071F;
    constexpr std::array<Point, 8> kSides{{{0, -1},
                                           {0, 1},
                                           {kDiagonal, -kDiagonal},
                                           {-kDiagonal, -kDiagonal},
                                           {kDiagonal, kDiagonal},
                                           {-kDiagonal, kDiagonal},
                                           {1, 0},
                                           {-1, 0}}};
    const float tip_distance = radius + canvas.em(kMessageHalo + kArrowGap);
    const auto arrow_from = [&](Point side) { return center + side * (tip_distance + canvas.em(kArrowLength)); };
    const auto* free_side = std::find_if(kSides.begin(), kSides.end(), [&](Point side) {
        return canvas.space.is_free(arrow_box(canvas, arrow_from(side), center + side * tip_distance)) &&
               is_unambiguous(arrow_from(side));
    });
    if (free_side == kSides.end()) return; // the halo alone is enough
    draw_arrow(canvas, arrow_from(*free_side), center + *free_side * tip_distance);
    canvas.space.occupy(arrow_box(canvas, arrow_from(*free_side), center + *free_side * tip_distance));
}

void point_at_entry(const StageCanvas& canvas, Rect rect, Rect label) {
    const Point tip{rect.center().x, rect.bottom() + canvas.em(0.26F + kArrowGap)};
    const Point from = tip + Point{0, canvas.em(kArrowLength)};
    const Rect box = arrow_box(canvas, from, tip);
    if (!canvas.space.is_free(box, label)) return;
    draw_arrow(canvas, from, tip);
    canvas.space.occupy(box);
}

void draw_number_badge(Scene& scene, const View& view, Point center, std::size_t number, Color fill) {
    const float em = view.font_size;
    scene.shapes.emplace_back(
        Circle{center, kBadgeRadius * em, fill, {view.theme->surface, std::max(1.0F, 0.1F * em)}});
    const float size = (view.presenting ? kNormalText : kSmallText) * em;
    scene.shapes.emplace_back(Text{.at = {center.x, center.y + 0.36F * size},
                                   .text = std::to_string(number),
                                   .size = size,
                                   .weight = Weight::Bold,
                                   .align = Align::Center,
                                   .color = view.theme->surface});
}

void draw_number_badges(Scene& scene, const View& view) {
    const float em = view.font_size;
    for (std::size_t i = 0; i < view.numbered.size(); ++i) {
        const Target& target = view.numbered[i];
        const auto area = std::find_if(scene.hits.rbegin(), scene.hits.rend(),
                                       [&](const HitArea& hit) { return hit.target == target; });
        if (area == scene.hits.rend()) continue;
        const auto earlier_badges =
            std::count(view.numbered.begin(), view.numbered.begin() + static_cast<std::ptrdiff_t>(i), target);
        const Point position = badge_position(*area, static_cast<int>(earlier_badges), em);
        const Point center{std::min(position.x, scene.area.right() - em), std::max(position.y, scene.area.y + em)};
        draw_number_badge(scene, view, center, i + 1, view.theme->text);
    }
}

} // namespace render
