#include "render/paint/line_patterns.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "render/scene/draw.h"

namespace render {

void for_each_dash(std::span<const Point> path, bool closed, float dash, float gap,
                   const std::function<void(std::span<const Point>)>& stroke) {
    if (path.size() < 2 || dash <= 0) return;
    gap = std::max(gap, 0.5F);
    std::vector<Point> piece;
    bool drawing = true;
    float remaining = dash; // remaining length of the current dash or gap
    piece.push_back(path.front());
    const std::size_t edges = closed ? path.size() : path.size() - 1;
    for (std::size_t i = 0; i < edges; ++i) {
        const Point a = path[i];
        const Point b = path[(i + 1) % path.size()];
        const float length = distance(a, b);
        float traveled = 0;
        while (length - traveled > remaining) {
            traveled += remaining;
            const Point at = between(a, b, traveled / length);
            piece.push_back(at);
            if (drawing) stroke(piece);
            piece.assign(1, at);
            drawing = !drawing;
            remaining = drawing ? dash : gap;
        }
        remaining -= length - traveled;
        piece.push_back(b);
    }
    if (drawing && piece.size() >= 2) stroke(piece);
}

std::vector<Point> box_outline(const Rect& rect, float rounding) {
    // Each side keeps a straight part. Otherwise two points would coincide, and Dear ImGui would draw a spike there.
    constexpr float kMinSide = 0.5F;
    const float r = std::max(0.0F, std::min(rounding, (std::min(rect.width, rect.height) - kMinSide) / 2));
    constexpr int kSteps = 5; // per corner
    const std::array<Point, 4> centers{{{rect.x + r, rect.y + r},
                                        {rect.right() - r, rect.y + r},
                                        {rect.right() - r, rect.bottom() - r},
                                        {rect.x + r, rect.bottom() - r}}};
    std::vector<Point> outline;
    outline.reserve(4 * (kSteps + 1));
    for (std::size_t corner = 0; corner < centers.size(); ++corner) {
        for (int step = 0; step <= kSteps; ++step) {
            const float quarter = static_cast<float>(corner) + static_cast<float>(step) / kSteps;
            const float angle = std::numbers::pi_v<float> / 2 * (quarter - 2); // clockwise, starting at the left
            outline.push_back(centers[corner] + Point{r * std::cos(angle), r * std::sin(angle)});
        }
    }
    return outline;
}

std::vector<Line> hatch_circle(Point center, float radius, float pitch) {
    constexpr float kSin45 = std::numbers::sqrt2_v<float> / 2;
    std::vector<Line> lines;
    for (float offset = -std::floor(radius / pitch) * pitch; offset < radius; offset += pitch) {
        const float half_length = std::sqrt(std::max(radius * radius - offset * offset, 0.0F));
        const Point middle = center + Point{offset * kSin45, offset * kSin45};
        const Point along{half_length * kSin45, -half_length * kSin45};
        lines.push_back({middle - along, middle + along, {}});
    }
    return lines;
}

std::vector<Line> hatch_box(const Rect& rect, float pitch) {
    const float step = std::max(pitch, 1.0F) * std::numbers::sqrt2_v<float>;
    std::vector<Line> lines;
    // Each line starts on the left or lower edge and ends on the upper or right one. x + y is constant along a line.
    for (float sum = step / 2; sum < rect.width + rect.height; sum += step) {
        const float from_x = std::max(0.0F, sum - rect.height);
        const float to_x = std::min(rect.width, sum);
        lines.push_back({{rect.x + from_x, rect.y + sum - from_x}, {rect.x + to_x, rect.y + sum - to_x}, {}});
    }
    return lines;
}

} // namespace render
