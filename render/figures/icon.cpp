#include "render/figures/icon.h"

#include <array>
#include <cmath>
#include <numbers>

#include "render/scene/draw.h"
#include "render/scene/role_style.h"

namespace render {
namespace {

constexpr std::size_t kNodes = 5;

void draw_icon_node(Scene& scene, const Theme& theme, DisplayedRole role, Point center, float radius) {
    const RoleColors colors = colors_of(theme, role);
    const float width = radius * (role == DisplayedRole::Leader ? 0.24F : 0.17F);
    scene.shapes.emplace_back(Circle{
        .center = center, .radius = radius, .fill = colors.fill, .stroke = {.color = colors.line, .width = width}});
    if (role == DisplayedRole::Leader) draw_star(scene, center, radius * 0.62F, colors.line);
}

} // namespace

Scene icon(const Theme& theme, float size) {
    Scene scene;
    scene.area = {0, 0, size, size};
    const float margin = size * 0.02F;
    scene.shapes.emplace_back(Box{.rect = {margin, margin, size - 2 * margin, size - 2 * margin},
                                  .rounding = size * 0.2F,
                                  .fill = theme.background,
                                  .stroke = {.color = theme.border, .width = size * 0.012F}});
    std::array<Point, kNodes> centers;
    for (std::size_t i = 0; i < kNodes; ++i) {
        const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(i) / static_cast<float>(kNodes);
        centers[i] = scene.area.center() + Point{std::sin(angle), -std::cos(angle)} * (size * 0.31F);
        centers[i].y += size * 0.055F;
    }
    // The leader is at the top.
    for (std::size_t i = 1; i < kNodes; ++i) {
        scene.shapes.emplace_back(Line{centers[0], centers[i], {.color = theme.link, .width = size * 0.016F}});
    }
    for (std::size_t i = 1; i < kNodes; ++i) {
        scene.shapes.emplace_back(
            Circle{.center = between(centers[0], centers[i], 0.58F), .radius = size * 0.032F, .fill = theme.leader});
        draw_icon_node(scene, theme, DisplayedRole::Follower, centers[i], size * 0.095F);
    }
    draw_icon_node(scene, theme, DisplayedRole::Leader, centers[0], size * 0.145F);
    return scene;
}

} // namespace render
