#include "render/paint/paint.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <span>
#include <vector>

#include "render/paint/line_patterns.h"
#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "third_party/fonts/font_metrics.h"
#include "third_party/imgui/outlines.h"

namespace render {

namespace {

constexpr float kTurn = 2 * std::numbers::pi_v<float>;

ImU32 packed(Color c) {
    return IM_COL32(c.r, c.g, c.b, c.a);
}
bool is_visible(const Stroke& stroke) {
    return stroke.width > 0 && stroke.color.a > 0;
}

// The number of segments with which the polygon stays within a tenth of a pixel of the circle. (ImGui's own choice has
// a limit that is too low for big rings.)
int segments_for(float radius) {
    const float segments = kTurn / (2 * std::acos(1 - 0.1F / std::max(radius, 0.5F)));
    return std::clamp(static_cast<int>(std::ceil(segments)), 6, 512);
}

// Rotates the vector `arm` clockwise by `angle` radians, `segments` times, and calls `visit` before each
// step. Each vector is computed from the previous one, because a sine per point would be most of the cost of a circle.
template <class Visit>
void for_each_rotation(Point arm, float angle, int segments, Visit visit) {
    const float sine = std::sin(angle);
    const float cosine = std::cos(angle);
    for (int i = 0; i < segments; ++i) {
        visit(arm);
        arm = {arm.x * cosine - arm.y * sine, arm.x * sine + arm.y * cosine};
    }
}

class Painter {
  public:
    Painter(ImDrawList& draw_list, const PaintFonts& fonts, Point offset)
        : draw_list_(draw_list),
          fonts_(fonts),
          offset_(offset),
          rounds_widths_(ImGui::GetIO().DisplayFramebufferScale.x == 1) {}

    void operator()(const Line& line) {
        if (!is_visible(line.stroke)) return;
        const Point from = line.stroke.dash > 0 ? stroke_whole_dashes(line) : line.from;
        if (from != line.to) stroke_segment(from, line.to, line.stroke);
    }

    void operator()(const Polyline& line) {
        if (is_visible(line.stroke)) stroke_path(line.points, line.stroke, false);
    }

    void operator()(const Polygon& polygon) {
        // Stars are not convex. Arrow heads are triangles, for which the cheaper function is enough.
        if (const std::vector<Point>& points = polygon.points; points.size() == 3) {
            const ImVec2 corners[]{to_imgui(points[0]), to_imgui(points[1]), to_imgui(points[2])};
            draw_list_.AddConvexPolyFilled(corners, 3, packed(polygon.fill));
        } else if (polygon.fill.a > 0) {
            set_path(points);
            draw_list_.PathFillConcave(packed(polygon.fill));
        }
        if (is_visible(polygon.stroke)) stroke_path(polygon.points, polygon.stroke, true);
    }

    void operator()(const Circle& circle) {
        if (circle.radius < 0.5F) return; // less than a pixel
        const int segments = segments_for(circle.radius + circle.stroke.width / 2);
        if (circle.fill.a > 0) {
            fill_below(circle, [&] { fill_disk(circle.center, circle.radius, circle.fill, segments); });
        }
        if (!is_visible(circle.stroke)) return;
        if (circle.hatched) {
            paint_lines(hatch_circle(circle.center, circle.radius, hatch_pitch(circle.stroke)), circle.stroke);
        } else if (circle.stroke.dash <= 0) {
            set_circle_path(circle.center, circle.radius - 0.5F, segments); // ImGui's own circles subtract 0.5, too
            outlines::path(draw_list_, packed(circle.stroke.color), width_of(circle.stroke), ImDrawFlags_Closed);
        } else {
            stroke_path(arc_points(circle.center, circle.radius, 0, 1),
                        with_fitted_dashes(circle.stroke, kTurn * circle.radius), false);
        }
    }

    void operator()(const Arc& arc) {
        if (!is_visible(arc.stroke) || arc.to <= arc.from) return;
        const std::vector<Point> path = arc_points(arc.center, arc.radius, arc.from, arc.to);
        stroke_path(path, arc.stroke, false);
        const bool is_full_circle = arc.to - arc.from >= 0.9999F;
        if (is_full_circle) return;
        // Draw round ends.
        const float half = width_of(arc.stroke) / 2;
        for (const Point end : {path.front(), path.back()}) {
            fill_disk(end, half, arc.stroke.color, segments_for(half));
        }
    }

    void operator()(const Box& box) {
        const ImVec2 min = to_imgui({box.rect.x, box.rect.y});
        const ImVec2 max = to_imgui({box.rect.right(), box.rect.bottom()});
        if (box.fill.a > 0)
            fill_below(box, [&] { draw_list_.AddRectFilled(min, max, packed(box.fill), box.rounding); });
        if (!is_visible(box.stroke)) return;
        if (box.hatched) {
            paint_lines(hatch_box(box.rect, hatch_pitch(box.stroke)), box.stroke);
        } else if (box.stroke.dash <= 0) {
            outlines::rect(draw_list_, min, max, packed(box.stroke.color), box.rounding, width_of(box.stroke));
        } else {
            const std::vector<Point> outline = box_outline(box.rect, box.rounding);
            stroke_path(outline, box.stroke, true);
        }
    }

    void operator()(const Text& text) {
        ImFont* font = font_of(text.weight);
        if (font == nullptr || text.text.empty()) return;
        const float width = text.align == Align::Left ? 0 : text_width(text.text, text.size, text.weight);
        const float shift = text.align == Align::Center ? width / 2 : width;
        const ImVec2 at = to_imgui({text.at.x - shift, text.at.y - fonts::kAscent * text.size});
        // Whole pixels keep the glyphs sharp.
        draw_list_.AddText(font, fonts::imgui_size(text.size), ImVec2(std::round(at.x), std::round(at.y)),
                           packed(text.color), text.text.data(), text.text.data() + text.text.size());
    }

  private:
    ImVec2 to_imgui(Point p) const { return {p.x + offset_.x, p.y + offset_.y}; }

    ImFont* font_of(Weight weight) const {
        switch (weight) {
            case Weight::Regular: return fonts_.regular;
            case Weight::SemiBold: return fonts_.semibold;
            case Weight::Bold: return fonts_.bold;
        }
        return fonts_.regular;
    }

    // Dear ImGui needs a third of the triangles for a line whose width is a whole number. On a screen of high density
    // the exact width is kept, because rounding would change it by several of that screen's pixels.
    float width_of(const Stroke& stroke) const { return rounds_widths_ ? std::round(stroke.width) : stroke.width; }

    // Calls `fill`, without anti-aliasing if the shape's outline will cover the edge anyway.
    template <class Outlined, class Fill>
    void fill_below(const Outlined& shape, const Fill& fill) {
        const Stroke& stroke = shape.stroke;
        const ImDrawListFlags flags = draw_list_.Flags;
        const bool is_edge_covered =
            !shape.hatched && stroke.dash <= 0 && stroke.color.a == 255 && width_of(stroke) >= 2;
        if (is_edge_covered) draw_list_.Flags &= ~ImDrawListFlags_AntiAliasedFill;
        fill();
        draw_list_.Flags = flags;
    }

    void set_path(std::span<const Point> points) {
        draw_list_.PathClear();
        for (const Point p : points)
            draw_list_.PathLineTo(to_imgui(p));
    }

    void set_circle_path(Point center, float radius, int segments) {
        draw_list_.PathClear();
        for_each_rotation({radius, 0}, kTurn / static_cast<float>(segments), segments,
                          [&](Point arm) { draw_list_.PathLineTo(to_imgui(center + arm)); });
    }

    void fill_disk(Point center, float radius, Color color, int segments) {
        set_circle_path(center, radius, segments);
        draw_list_.PathFillConvex(packed(color));
    }

    void stroke_path(std::span<const Point> points, const Stroke& stroke, bool closed) {
        if (stroke.dash <= 0) {
            set_path(points);
            outlines::path(draw_list_, packed(stroke.color), width_of(stroke),
                           closed ? ImDrawFlags_Closed : ImDrawFlags_None);
            return;
        }
        for_each_dash(points, closed, stroke.dash, stroke.gap, [&](std::span<const Point> dash) {
            set_path(dash);
            outlines::path(draw_list_, packed(stroke.color), width_of(stroke));
        });
    }

    // Ignores the stroke's dashes.
    void stroke_segment(Point from, Point to, const Stroke& stroke) {
        outlines::segment(draw_list_, to_imgui(from), to_imgui(to), packed(stroke.color), width_of(stroke));
    }

    // Paints the first dash of a straight line, and copies it for the others. Returns where the last, shorter dash
    // begins.
    Point stroke_whole_dashes(const Line& line) {
        const Stroke& stroke = line.stroke;
        const float length = distance(line.from, line.to);
        if (length < stroke.dash) return line.from;
        const Point along = (line.to - line.from) * (1 / length);
        dash_.record(draw_list_, [&] { stroke_segment(line.from, line.from + along * stroke.dash, stroke); });
        const float pitch = stroke.dash + std::max(stroke.gap, 0.5F);
        const int copies = static_cast<int>((length - stroke.dash) / pitch);
        dash_.add_copies_to(draw_list_, copies, {along.x * pitch, along.y * pitch});
        const float start = pitch * static_cast<float>(copies + 1);
        return start < length ? line.from + along * start : line.to;
    }

    // Changes dash and gap so that a whole number of them fits: otherwise a circle would show a short dash at its
    // start.
    static Stroke with_fitted_dashes(Stroke stroke, float length) {
        const float count = std::max(1.0F, std::round(length / (stroke.dash + stroke.gap)));
        const float scale = length / count / (stroke.dash + stroke.gap);
        stroke.dash *= scale;
        stroke.gap *= scale;
        return stroke;
    }

    // The points lie at fixed angles from the start. When a timer's ring drains, only the triangles at its end change,
    // so that little has to be drawn again (damage.h).
    static std::vector<Point> arc_points(Point center, float radius, float from, float to) {
        constexpr float kMinLastSegment = 0.25F; // as a share of the others; a tiny one would have no clear direction
        const auto segments_per_turn = static_cast<float>(segments_for(radius));
        const int segments =
            std::max(1, static_cast<int>(std::ceil((to - from) * segments_per_turn - kMinLastSegment)));
        std::vector<Point> path;
        path.reserve(static_cast<std::size_t>(segments) + 1);
        const Point first{radius * std::sin(kTurn * from), -radius * std::cos(kTurn * from)};
        for_each_rotation(first, kTurn / segments_per_turn, segments, [&](Point arm) { path.push_back(center + arm); });
        path.push_back(center + Point{radius * std::sin(kTurn * to), -radius * std::cos(kTurn * to)});
        return path;
    }

    void paint_lines(const std::vector<Line>& lines, const Stroke& stroke) {
        for (const Line& line : lines) {
            draw_list_.AddLine(to_imgui(line.from), to_imgui(line.to), packed(stroke.color), width_of(stroke));
        }
    }

    ImDrawList& draw_list_;
    const PaintFonts& fonts_;
    Point offset_;
    bool rounds_widths_;
    Triangles dash_;
};

} // namespace

void paint(const Scene& scene, ImDrawList& draw_list, const PaintFonts& fonts, Point offset) {
    Painter painter(draw_list, fonts, offset);
    for (const Shape& shape : scene.shapes)
        std::visit(painter, shape);
}

// Makes one slot for each shape. When a message appears or disappears in the middle of a scene, the shapes after it
// keep their slots, and thus their triangles.
void ScenePainter::fit_slots_to(std::span<const Shape> shapes) {
    if (slots_.size() == shapes.size()) return;
    // The tail consists of the unchanged shapes at the end. The slots before it, the head, keep their positions.
    const auto tail_end =
        std::mismatch(slots_.rbegin(), slots_.rend(), shapes.rbegin(), shapes.rend(), has_shape).first;
    const auto tail = static_cast<std::size_t>(tail_end - slots_.rbegin());
    const std::size_t head = std::min(slots_.size(), shapes.size()) - tail;
    std::vector<Slot> fitted(shapes.size());
    std::move(slots_.rbegin(), tail_end, fitted.rbegin());
    for (std::size_t i = 0; i < head; ++i) {
        fitted[i] = std::move(slots_[i]);
        const bool is_batch_cut = i + fitted[i].batch_size > head;
        if (is_batch_cut) fitted[i].batch_size = 0;
    }
    slots_ = std::move(fitted);
}

// Returns the end of the unchanged shapes from `first` on. It is at most `max_end`, and never past the start of another
// recorded batch.
std::size_t ScenePainter::end_of_unchanged(std::span<const Shape> shapes, std::size_t first,
                                           std::size_t max_end) const {
    for (std::size_t i = first; i < max_end; ++i) {
        const bool starts_other_batch = i > first && slots_[i].batch_size > 0;
        if (starts_other_batch || !has_shape(slots_[i], shapes[i])) return i;
    }
    return max_end;
}

void ScenePainter::paint(const Scene& scene, ImDrawList& draw_list, const PaintFonts& fonts, Point offset) {
    constexpr std::size_t kMaxBatchSize = 32; // one shape that changes has its whole batch painted again
    if (offset != offset_ || surface_of(draw_list) != surface_) slots_.clear();
    offset_ = offset;
    surface_ = surface_of(draw_list);
    fit_slots_to(scene.shapes);
    Painter painter(draw_list, fonts, offset);
    for (std::size_t first = 0; first < slots_.size();) {
        Slot& slot = slots_[first];
        // A new glyph may make Dear ImGui repack its font atlas, which invalidates the recorded triangles.
        const bool is_recorded = slot.batch_size > 0 && surface_of(draw_list) == surface_;
        const std::size_t max_end = std::min(slots_.size(), first + (is_recorded ? slot.batch_size : kMaxBatchSize));
        std::size_t end = end_of_unchanged(scene.shapes, first, max_end);
        if (end == first) {
            // The shape has changed, and may well change again, so it is not recorded.
            slot.shape = scene.shapes[first];
            slot.batch_size = 0;
            std::visit(painter, slot.shape);
            end = first + 1;
        } else if (is_recorded && end == max_end) {
            // The whole recorded batch is unchanged.
            slot.triangles.add_to(draw_list);
        } else {
            // The unchanged shapes become a new batch.
            slot.triangles.record(draw_list, [&] {
                for (std::size_t i = first; i < end; ++i)
                    std::visit(painter, slots_[i].shape);
            });
            slot.batch_size = end - first;
        }
        first = end;
    }
}

} // namespace render
