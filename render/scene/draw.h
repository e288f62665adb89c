// Helpers that add common shapes to a scene.
#pragma once

#include <span>
#include <string>

#include "render/scene/scene.h"

namespace render {

// The style of a text. `size`: font size in pixels.
struct TextFormat {
    float size = 0;
    Weight weight = Weight::Regular;
    Align align = Align::Left;
    Color color;
};

// Writes text in the crisp font size nearest to the given one.
void write(Scene& scene, Point at, std::string text, const TextFormat& format);

// Like write(), but `at.y` is the middle of the capital letters instead of the baseline.
void write_centered(Scene& scene, Point at, std::string text, const TextFormat& format);

// Returns the format with a smaller size if the text would be wider than `width`.
TextFormat fitted(TextFormat format, const std::string& text, float width);

// Draws a cross: two diagonal strokes through `center`, which extend `half_size` pixels to each side.
void draw_cross(Scene& scene, Point center, float half_size, Stroke stroke);

// Draws the ✓ or ✕ of a reply, in a size that fits into a circle of this radius.
void draw_answer(Scene& scene, Point center, float radius, bool is_positive, Color color);

void draw_star(Scene& scene, Point center, float radius, Color color);

// Draws the head of an arrow from `from` to `tip`.
void draw_arrow_head(Scene& scene, Point from, Point tip, float length, Color color);

// Multiplies the opacity of all colours of the shapes.
void fade(std::span<Shape> shapes, float opacity);

float distance(Point a, Point b);

// The point at a fraction `t` of the way from a to b.
inline Point between(Point a, Point b, float t) {
    return a + (b - a) * t;
}

// The unit vector from a to b; to the right if they are equal.
Point direction(Point a, Point b);

struct CardStyle {
    float offset = 0; // offset between adjacent cards
    float rounding = 0;
    float line_width = 0;
};
// Draws the snapshot icon: a stack of three cards that fills the box. `background` fills the cards below the top one.
// Returns the rectangle of the top card.
Rect draw_card_stack(Scene& scene, Rect box, const CardStyle& cards, Color color, Color fill, Color background);
// Draws a small snapshot icon, with the cards in proportion to the box.
void draw_card_stack(Scene& scene, Rect box, Color color, Color background);

} // namespace render
