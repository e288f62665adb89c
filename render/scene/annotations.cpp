#include "render/scene/annotations.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace render {

namespace {

constexpr float kBadgeRadius = 0.68F; // em
constexpr float kBadgeSpacing = 1.5F; // in em, between several badges on the same item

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

void draw_halo(Scene& scene, const Theme& theme, Point center, float radius, float width) {
    // The halo is two rings, so that the inside keeps its colours. The sharp one is far outside, to stay apart from a
    // selection ring.
    scene.shapes.emplace_back(
        Circle{center, radius + 0.86F * width, kNone, {faded(theme.accent, kHaloOutlineOpacity), 0.3F * width}});
    scene.shapes.emplace_back(
        Circle{center, radius + 0.5F * width, kNone, {faded(theme.accent, halo_glow_opacity(theme)), width}});
    scene.halos.push_back(grown(rect_around(center, 0, 0), radius + width));
}

void draw_halo(Scene& scene, const Theme& theme, Rect rect, float em) {
    scene.shapes.emplace_back(Box{.rect = rect,
                                  .rounding = 0.45F * em,
                                  .fill = faded(theme.accent, 0.7F * halo_glow_opacity(theme)),
                                  .stroke = {faded(theme.accent, kHaloOutlineOpacity), 0.12F * em}});
    scene.halos.push_back(rect);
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
