// Points and rectangles in pixels, y downwards.
#pragma once

#include <algorithm>

namespace render {

struct Point {
    float x = 0;
    float y = 0;

    friend bool operator==(const Point&, const Point&) = default;
};

inline Point operator+(Point a, Point b) {
    return {a.x + b.x, a.y + b.y};
}
inline Point operator-(Point a, Point b) {
    return {a.x - b.x, a.y - b.y};
}
inline Point operator*(Point a, float s) {
    return {a.x * s, a.y * s};
}

inline float dot(Point a, Point b) {
    return a.x * b.x + a.y * b.y;
}

struct Rect {
    float x = 0;
    float y = 0;
    float width = 0;
    float height = 0;

    float right() const { return x + width; }
    float bottom() const { return y + height; }
    Point center() const { return {x + width / 2, y + height / 2}; }
    bool contains(Point p) const { return p.x >= x && p.x < right() && p.y >= y && p.y < bottom(); }

    friend bool operator==(const Rect&, const Rect&) = default;
};

inline Rect rect_around(Point center, float width, float height) {
    return {center.x - width / 2, center.y - height / 2, width, height};
}

inline Rect grown(Rect rect, float margin) {
    return {rect.x - margin, rect.y - margin, rect.width + 2 * margin, rect.height + 2 * margin};
}

// The smallest rectangle that contains both.
inline Rect bounding_rect(const Rect& a, const Rect& b) {
    const float x = std::min(a.x, b.x);
    const float y = std::min(a.y, b.y);
    return {x, y, std::max(a.right(), b.right()) - x, std::max(a.bottom(), b.bottom()) - y};
}

inline bool overlap(const Rect& a, const Rect& b) {
    return a.x < b.right() && b.x < a.right() && a.y < b.bottom() && b.y < a.bottom();
}

// True if the line from a to b touches the rectangle.
inline bool line_touches(const Rect& rect, Point a, Point b) {
    // Clips the line at each side in turn (Liang and Barsky).
    const Point delta = b - a;
    float first = 0;
    float last = 1;
    const auto clip = [&](float component, float gap) {
        if (component == 0) return gap >= 0;
        const float t = gap / component;
        if (component < 0 && t > first) first = t;
        if (component > 0 && t < last) last = t;
        return first <= last;
    };
    return clip(-delta.x, a.x - rect.x) && clip(delta.x, rect.right() - a.x) && clip(-delta.y, a.y - rect.y) &&
           clip(delta.y, rect.bottom() - a.y);
}

} // namespace render
