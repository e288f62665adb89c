#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "tests/picture/color_names.h"
#include "tests/picture/scene_checks.h"

namespace picture_tests {

namespace {

using namespace render;

constexpr float kOverhangTolerance = 0.75F; // in pixels; a smaller overlap is invisible
constexpr double kMinTextContrast = 4.5;    // the ratio that WCAG level AA requires

bool overlap_visibly(const Rect& a, const Rect& b) {
    return a.x + kOverhangTolerance < b.right() && b.x + kOverhangTolerance < a.right() &&
           a.y + kOverhangTolerance < b.bottom() && b.y + kOverhangTolerance < a.bottom();
}

bool encloses(const Rect& outer, const Rect& inner) {
    return inner.x >= outer.x - kOverhangTolerance && inner.y >= outer.y - kOverhangTolerance &&
           inner.right() <= outer.right() + kOverhangTolerance && inner.bottom() <= outer.bottom() + kOverhangTolerance;
}

bool in_disc(const Circle& disc, Point p) {
    return std::hypot(p.x - disc.center.x, p.y - disc.center.y) <= disc.radius + kOverhangTolerance;
}

bool is_opaque(Color color) {
    return color.a == 255;
}

// The background of a text is the last opaque shape painted under its center. It must contain the whole text.
void expect_inside_its_background(const Scene& scene, std::size_t index) {
    const auto& text = std::get<Text>(scene.shapes[index]);
    const Rect bounds = glyph_bounds(text);
    for (std::size_t i = index; i-- > 0;) {
        if (const auto* box = std::get_if<Box>(&scene.shapes[i])) {
            if (!is_opaque(box->fill) || !box->rect.contains(bounds.center())) continue;
            EXPECT_TRUE(encloses(box->rect, bounds)) << "\"" << text.text << "\" reaches out of its box";
            return;
        }
        if (const auto* disc = std::get_if<Circle>(&scene.shapes[i])) {
            if (!is_opaque(disc->fill) || !in_disc(*disc, bounds.center())) continue;
            EXPECT_TRUE(in_disc(*disc, {bounds.x, bounds.center().y}) &&
                        in_disc(*disc, {bounds.right(), bounds.center().y}))
                << "\"" << text.text << "\" reaches out of its circle";
            return;
        }
    }
}

bool covers(const Shape& shape, const Rect& bounds) {
    if (const auto* box = std::get_if<Box>(&shape)) return is_opaque(box->fill) && encloses(box->rect, bounds);
    const auto* disc = std::get_if<Circle>(&shape);
    return disc != nullptr && is_opaque(disc->fill) && in_disc(*disc, {bounds.x, bounds.center().y}) &&
           in_disc(*disc, {bounds.right(), bounds.center().y});
}

// With more than five nodes a link may pass below a label or another node, and messages follow it.
bool is_on_link(const Scene& scene, const Rect& bounds, float radius) {
    const Rect padded{bounds.x - radius, bounds.y - radius, bounds.width + 2 * radius, bounds.height + 2 * radius};
    return std::ranges::any_of(scene.hits, [&](const HitArea& area) {
        return std::holds_alternative<LinkTarget>(area.target) && line_touches(padded, area.a, area.b);
    });
}

// Returns the hit radius of the message centered at this point, or 0 if there is none.
float message_radius_at(const Scene& scene, Point middle) {
    for (const HitArea& area : scene.hits) {
        const Point offset = area.a - middle;
        if (std::holds_alternative<MessageTarget>(area.target) && std::hypot(offset.x, offset.y) < kOverhangTolerance)
            return area.radius;
    }
    return 0;
}

// Returns whether a message is centered at `middle`, and a link passes close enough to carry it over `bounds`.
bool follows_link(const Scene& scene, const Rect& bounds, Point middle) {
    const float radius = message_radius_at(scene, middle);
    return radius > 0 && is_on_link(scene, bounds, radius);
}

void expect_not_painted_over(const Scene& scene, std::size_t index) {
    const auto& text = std::get<Text>(scene.shapes[index]);
    const Rect bounds = glyph_bounds(text);
    const Point middle = bounds.center();
    for (std::size_t i = index + 1; i < scene.shapes.size(); ++i) {
        const auto* box = std::get_if<Box>(&scene.shapes[i]);
        const auto* disc = std::get_if<Circle>(&scene.shapes[i]);
        const bool hides_center = (box != nullptr && is_opaque(box->fill) && box->rect.contains(middle)) ||
                                  (disc != nullptr && is_opaque(disc->fill) && in_disc(*disc, middle));
        if (!hides_center) continue;
        EXPECT_TRUE(follows_link(scene, bounds, box != nullptr ? box->rect.center() : disc->center))
            << "\"" << text.text << "\" is painted over";
    }
}

// Returns whether the line strikes through the text in `bounds` on purpose.
bool is_strike(const Scene& scene, const Line& line, const Rect& bounds) {
    return std::ranges::any_of(scene.struck, [&](const Rect& struck) {
        return struck.contains(bounds.center()) &&
               distance(struck.center(), between(line.from, line.to, 0.5F)) < kOverhangTolerance;
    });
}

// The ✓ of a reply is a part of its message, which may follow its link across a label.
bool is_answer_on_link(const Scene& scene, const Polyline& line, const Rect& bounds) {
    return std::ranges::any_of(scene.hits, [&](const HitArea& area) {
        const auto is_inside = [&](Point point) { return distance(point, area.a) < area.radius; };
        return std::ranges::all_of(line.points, is_inside) && follows_link(scene, bounds, area.a);
    });
}

// No line runs through text, either over it or behind it, except the one that strikes it through.
void expect_no_line_through(const Scene& scene, std::size_t index) {
    const auto& text = std::get<Text>(scene.shapes[index]);
    const Rect full_bounds = glyph_bounds(text);
    const Rect bounds{full_bounds.x + kOverhangTolerance, full_bounds.y + kOverhangTolerance,
                      full_bounds.width - 2 * kOverhangTolerance, full_bounds.height - 2 * kOverhangTolerance};
    // Lines that were painted before the text's opaque background are hidden by it.
    std::size_t background_index = 0;
    for (std::size_t i = 0; i < index; ++i) {
        if (covers(scene.shapes[i], full_bounds)) background_index = i;
    }
    for (std::size_t i = background_index; i < scene.shapes.size(); ++i) {
        if (const auto* line = std::get_if<Line>(&scene.shapes[i])) {
            if (follows_link(scene, bounds, (line->from + line->to) * 0.5F) || is_strike(scene, *line, bounds))
                continue;
            EXPECT_FALSE(line_touches(bounds, line->from, line->to)) << "a line runs through \"" << text.text << "\"";
        } else if (const auto* polyline = std::get_if<Polyline>(&scene.shapes[i])) {
            if (is_answer_on_link(scene, *polyline, bounds)) continue;
            for (std::size_t p = 1; p < polyline->points.size(); ++p) {
                EXPECT_FALSE(line_touches(bounds, polyline->points[p - 1], polyline->points[p]))
                    << "a curve runs through \"" << text.text << "\"";
            }
        }
    }
}

// A range such as "8–8 ms" should be written as one number.
void expect_no_degenerate_range(const std::string& text) {
    const std::string dash = "–";
    const auto is_number_char = [&](std::size_t at) { return (text[at] >= '0' && text[at] <= '9') || text[at] == '.'; };
    for (std::size_t at = text.find(dash); at != std::string::npos; at = text.find(dash, at + 1)) {
        std::size_t first = at;
        std::size_t last = at + dash.size();
        while (first > 0 && is_number_char(first - 1))
            --first;
        while (last < text.size() && is_number_char(last))
            ++last;
        const std::string low = text.substr(first, at - first);
        const std::string high = text.substr(at + dash.size(), last - at - dash.size());
        EXPECT_TRUE(low.empty() || low != high) << "\"" << text << "\" contains a range of one number";
    }
}

// No message is centered on the text, unless the text lies on a link.
void expect_clear_of_messages(const Scene& scene, std::size_t index) {
    const auto& text = std::get<Text>(scene.shapes[index]);
    const Rect bounds = glyph_bounds(text);
    for (const HitArea& area : scene.hits) {
        if (!std::holds_alternative<MessageTarget>(area.target)) continue;
        if (is_on_link(scene, bounds, area.radius)) continue;
        const float x = std::max({bounds.x - area.a.x, area.a.x - bounds.right(), 0.0F});
        const float y = std::max({bounds.y - area.a.y, area.a.y - bounds.bottom(), 0.0F});
        EXPECT_GT(std::hypot(x, y), kOverhangTolerance) << "a message lies on \"" << text.text << "\"";
    }
}

void expect_texts_apart(const std::vector<const Text*>& texts) {
    for (std::size_t i = 0; i < texts.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            EXPECT_FALSE(overlap_visibly(glyph_bounds(*texts[i]), glyph_bounds(*texts[j])))
                << "\"" << texts[i]->text << "\" lies on \"" << texts[j]->text << "\"";
        }
    }
}

Color blended(Color over, Color background) {
    return mixed(Color{over.r, over.g, over.b, 255}, background, static_cast<float>(over.a) / 255.0F);
}

// Returns the colour under the center of a text, starting from `background`, one of the picture's two base colours.
Color background_of(const Scene& scene, std::size_t index, Color background) {
    const Point middle = glyph_bounds(std::get<Text>(scene.shapes[index])).center();
    for (std::size_t i = 0; i < index; ++i) {
        const auto* box = std::get_if<Box>(&scene.shapes[i]);
        const auto* disc = std::get_if<Circle>(&scene.shapes[i]);
        if (box != nullptr && box->rect.contains(middle)) background = blended(box->fill, background);
        if (disc != nullptr && in_disc(*disc, middle)) background = blended(disc->fill, background);
    }
    return background;
}

void expect_contrast(const Scene& scene, std::size_t index, const Theme& theme) {
    const auto& text = std::get<Text>(scene.shapes[index]);
    for (const Color base : {theme.background, theme.surface}) {
        const Color background = background_of(scene, index, base);
        EXPECT_GE(contrast(blended(text.color, background), background), kMinTextContrast)
            << "\"" << text.text << "\" has too little contrast with its background";
    }
}

std::vector<Color> shape_colors(const Shape& shape) {
    if (const auto* line = std::get_if<Line>(&shape)) return {line->stroke.color};
    if (const auto* line = std::get_if<Polyline>(&shape)) return {line->stroke.color};
    if (const auto* arc = std::get_if<Arc>(&shape)) return {arc->stroke.color};
    if (const auto* text = std::get_if<Text>(&shape)) return {text->color};
    if (const auto* polygon = std::get_if<Polygon>(&shape)) return {polygon->fill, polygon->stroke.color};
    if (const auto* circle = std::get_if<Circle>(&shape)) return {circle->fill, circle->stroke.color};
    const auto& box = std::get<Box>(shape);
    return {box.fill, box.stroke.color};
}

void expect_colors(const Scene& scene, const Theme& theme) {
    const ColorNames names(theme);
    for (const Shape& shape : scene.shapes) {
        for (const Color color : shape_colors(shape)) {
            EXPECT_TRUE(color.a == 0 || names.find(color))
                << "colour is not in the theme: " << int{color.r} << ' ' << int{color.g} << ' ' << int{color.b};
        }
    }
}

} // namespace

Rect glyph_bounds(const Text& text) {
    const Rect line = text_box(text);
    return {line.x, text.at.y - kCapHeight * text.size, line.width, kCapHeight * text.size};
}

bool is_carried(const Scene& scene, const Text& text) {
    if (text.align != Align::Center) return false;
    const Point middle = glyph_bounds(text).center();
    return std::ranges::any_of(scene.hits, [&](const HitArea& area) {
        const bool is_level = std::abs(area.a.y - middle.y) < kOverhangTolerance;
        const bool is_near = std::abs(area.a.x - middle.x) < area.aim_radius;
        return std::holds_alternative<MessageTarget>(area.target) && is_level && is_near;
    });
}

void expect_readable(const Scene& scene, const Theme& theme) {
    std::vector<const Text*> texts;
    for (std::size_t i = 0; i < scene.shapes.size(); ++i) {
        const auto* text = std::get_if<Text>(&scene.shapes[i]);
        if (text == nullptr || text->text.empty()) continue;
        EXPECT_TRUE(encloses(scene.area, glyph_bounds(*text))) << "\"" << text->text << "\" is clipped";
        for (const char* prefix : {"stage.", "message.", "timeline.", "picture."})
            EXPECT_EQ(text->text.find(prefix), std::string::npos) << text->text << " is not in the catalogue";
        EXPECT_EQ(text->text.find('{'), std::string::npos) << text->text;
        expect_inside_its_background(scene, i);
        expect_contrast(scene, i, theme);
        if (is_carried(scene, *text)) continue;
        texts.push_back(text);
        expect_not_painted_over(scene, i);
        expect_no_line_through(scene, i);
        expect_no_degenerate_range(text->text);
        expect_clear_of_messages(scene, i);
    }
    expect_texts_apart(texts);
    expect_colors(scene, theme);
}

} // namespace picture_tests
