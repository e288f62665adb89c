#include "render/scene/draw.h"

#include <cmath>
#include <numbers>
#include <utility>

#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace render {

void write(Scene& scene, Point at, std::string text, const TextFormat& format) {
    scene.shapes.emplace_back(Text{.at = at,
                                   .text = std::move(text),
                                   .size = crisp_size(format.size),
                                   .weight = format.weight,
                                   .align = format.align,
                                   .color = format.color});
}

TextFormat fitted(TextFormat format, const std::string& text, float width) {
    const float fitting = width / std::max(text_width(text, 1, format.weight), 0.1F);
    format.size = std::max(1.0F, std::min(format.size, fitting));
    return format;
}

void write_centered(Scene& scene, Point at, std::string text, const TextFormat& format) {
    write(scene, {at.x, at.y + kCapHeight * crisp_size(format.size) / 2}, std::move(text), format);
}

void draw_cross(Scene& scene, Point center, float half_size, Stroke stroke) {
    const Point down{half_size, half_size};
    const Point up{half_size, -half_size};
    scene.shapes.emplace_back(Line{center - down, center + down, stroke});
    scene.shapes.emplace_back(Line{center - up, center + up, stroke});
}

void draw_answer(Scene& scene, Point center, float radius, bool is_positive, Color color) {
    const Stroke stroke{color, 0.25F * radius};
    if (!is_positive) {
        draw_cross(scene, center, 0.4F * radius, stroke);
        return;
    }
    const auto at = [&](float x, float y) { return center + Point{x, y} * radius; };
    scene.shapes.emplace_back(Polyline{{at(-0.48F, 0.02F), at(-0.13F, 0.38F), at(0.48F, -0.36F)}, stroke});
}

void draw_star(Scene& scene, Point center, float radius, Color color) {
    constexpr int kPoints = 5;
    constexpr float kInnerRadiusRatio = 0.42F;
    Polygon shape{.points = {}, .fill = color, .stroke = {}};
    shape.points.reserve(2 * kPoints);
    for (int i = 0; i < 2 * kPoints; ++i) {
        const float angle = std::numbers::pi_v<float> * static_cast<float>(i) / kPoints;
        const float r = i % 2 == 0 ? radius : radius * kInnerRadiusRatio;
        shape.points.push_back(center + Point{r * std::sin(angle), -r * std::cos(angle)});
    }
    scene.shapes.emplace_back(std::move(shape));
}

void draw_arrow_head(Scene& scene, Point from, Point tip, float length, Color color) {
    const Point along = direction(from, tip);
    const Point normal{-along.y, along.x};
    const Point base = tip - along * length;
    scene.shapes.emplace_back(
        Polygon{.points = {tip, base + normal * (length * 0.36F), base - normal * (length * 0.36F)},
                .fill = color,
                .stroke = {}});
}

void fade(std::span<Shape> shapes, float opacity) {
    const auto fade_shape = [opacity](auto& shape) {
        if constexpr (requires { shape.fill; }) shape.fill = faded(shape.fill, opacity);
        if constexpr (requires { shape.stroke; }) shape.stroke.color = faded(shape.stroke.color, opacity);
        if constexpr (requires { shape.color; }) shape.color = faded(shape.color, opacity);
    };
    for (Shape& shape : shapes)
        std::visit(fade_shape, shape);
}

float distance(Point a, Point b) {
    return std::sqrt((b.x - a.x) * (b.x - a.x) + (b.y - a.y) * (b.y - a.y));
}

Point direction(Point a, Point b) {
    const float length = distance(a, b);
    if (length <= 0) return {1, 0};
    return (b - a) * (1 / length);
}

Rect draw_card_stack(Scene& scene, Rect box, const CardStyle& cards, Color color, Color fill, Color background) {
    const float offset = cards.offset;
    const Rect top{box.x, box.y + 2 * offset, box.width - 2 * offset, box.height - 2 * offset};
    for (const float shift : {2 * offset, offset, 0.0F}) {
        scene.shapes.emplace_back(Box{.rect = {top.x + shift, top.y - shift, top.width, top.height},
                                      .rounding = cards.rounding,
                                      .fill = shift == 0 ? fill : background,
                                      .stroke = {color, cards.line_width}});
    }
    return top;
}

void draw_card_stack(Scene& scene, Rect box, Color color, Color background) {
    const float offset = 0.19F * box.height;
    draw_card_stack(scene, box, {.offset = offset, .rounding = 0.8F * offset, .line_width = 0.4F * offset}, color,
                    color, background);
}

} // namespace render
