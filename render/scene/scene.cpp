#include "render/scene/scene.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "render/scene/draw.h"

namespace render {

namespace {

float norm_squared(Point p) {
    return p.x * p.x + p.y * p.y;
}

// The squared distance from the line a–b, which may be a single point.
float squared_distance(Point p, Point a, Point b) {
    const Point delta = b - a;
    const float squared_length = norm_squared(delta);
    if (squared_length <= 0) return norm_squared(p - a);
    const Point ap = p - a;
    const float t = std::clamp((ap.x * delta.x + ap.y * delta.y) / squared_length, 0.0F, 1.0F);
    return norm_squared(ap - delta * t);
}

bool contains(const HitArea& area, Point p, float touch_size = 0) {
    if (!area.rect) return std::sqrt(squared_distance(p, area.a, area.b)) <= std::max(area.radius, touch_size / 2);
    const Point middle = area.rect->center();
    return area.rect->contains(p) || (std::abs(p.x - middle.x) <= std::max(area.rect->width, touch_size) / 2 &&
                                      std::abs(p.y - middle.y) <= std::max(area.rect->height, touch_size) / 2);
}

bool is_line(const HitArea& area) {
    return !area.rect && area.a != area.b;
}

} // namespace

std::optional<float> distance_within(const HitArea& area, Point at, float touch_size) {
    if (!contains(area, at, touch_size)) return std::nullopt;
    return area.rect ? distance(area.rect->center(), at) : std::sqrt(squared_distance(at, area.a, area.b));
}

bool is_nearer(std::optional<float> a, std::optional<float> b) {
    return a && (!b || *a < *b);
}

std::optional<Target> hit_test(const Scene& scene, Point at, float touch_size) {
    const auto exact =
        std::find_if(scene.hits.rbegin(), scene.hits.rend(), [at](const HitArea& area) { return contains(area, at); });
    const HitArea* const top_hit = exact == scene.hits.rend() ? nullptr : &*exact;
    if (top_hit != nullptr && !is_line(*top_hit)) return top_hit->target;

    // From here on, `top_hit` is a line or null. Targets on a line are small and may move, whereas the line is long.
    // They therefore win on a near miss too, but only within a limit that leaves enough of the line clickable.
    constexpr float kMaxLineFraction = 0.3F; // to each side
    const float max_radius =
        top_hit == nullptr ? std::numeric_limits<float>::max() : kMaxLineFraction * distance(top_hit->a, top_hit->b);
    const auto distance_to = [&](const HitArea& area) {
        const float hit_size = std::min(std::max(2 * area.aim_radius, touch_size), 2 * max_radius);
        return is_line(area) || hit_size <= 0 ? std::nullopt : distance_within(area, at, hit_size);
    };
    const auto nearest = std::ranges::min_element(scene.hits, is_nearer, distance_to);
    if (nearest != scene.hits.end() && distance_to(*nearest)) return nearest->target;
    if (top_hit != nullptr) return top_hit->target;

    const auto distance_to_line = [&](const HitArea& area) {
        return touch_size > 0 && is_line(area) ? distance_within(area, at, touch_size) : std::nullopt;
    };
    const auto nearest_line = std::ranges::min_element(scene.hits, is_nearer, distance_to_line);
    if (nearest_line != scene.hits.end() && distance_to_line(*nearest_line)) return nearest_line->target;
    return std::nullopt;
}

} // namespace render
