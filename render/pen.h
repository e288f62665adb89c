// Helpers that add common shapes to a scene.
#pragma once

#include <string>

#include "render/scene.h"

namespace render {

// The style of a text. `size`: font size in pixels.
struct Ink {
    float size = 0;
    Weight weight = Weight::Regular;
    Align align = Align::Left;
    Color color;
};

// Writes text in the crisp font size nearest to the given one.
void write(Scene& scene, Point at, std::string text, const Ink& ink);

// Draws a cross: two diagonal strokes through `center`, which extend `reach` pixels to each side.
void cross(Scene& scene, Point center, float reach, Stroke stroke);

void star(Scene& scene, Point center, float radius, Color color);

// Draws the head of an arrow from `from` to `tip`.
void arrow_head(Scene& scene, Point from, Point tip, float length, Color color);

float distance(Point a, Point b);

// The point at a fraction `t` of the way from a to b.
inline Point between(Point a, Point b, float t) {
    return a + (b - a) * t;
}

// The unit vector from a to b; to the right if they are equal.
Point direction(Point a, Point b);

struct Cards {
    float step = 0; // by which each card is shifted against the next
    float rounding = 0;
    float line = 0;
};
// The sign of a snapshot: a pile of three cards that fills the box. `ground`: of the cards below the top one.
// Returns the place of the top card.
Rect pile(Scene& scene, Rect box, const Cards& cards, Color color, Color ground);
// As a small sign: the cards are in proportion to the box.
void pile(Scene& scene, Rect box, Color color, Color ground);

} // namespace render
