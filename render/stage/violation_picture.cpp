#include "render/stage/violation_picture.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "render/scene/annotations.h"
#include "render/scene/draw.h"
#include "render/scene/sentence.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// In em.
constexpr float kCaptionMargin = 0.4F; // around the caption
constexpr float kPadding = 0.5F;       // inside it
constexpr float kIndent = 1.8F;        // of a fact, after its number
constexpr float kFactRowGap = 0.2F;
constexpr float kTitleGap = 1.2F;       // between the title and facts beside it
constexpr float kMinWidthBeside = 24;   // of facts beside the title; with less they are below it
constexpr float kMaxHeightShare = 0.3F; // of its area

struct CaptionLayout {
    Rect box;
    Point title;                                    // the left end of its baseline
    std::vector<std::pair<Point, Paragraph>> facts; // with their upper left corners
};

float title_size(const View& view) {
    return crisp_size(kLargeText * view.font_size);
}

std::optional<CaptionLayout> layout_caption(const View& view, Rect area) {
    const ViolationMarks& violation = view.violation;
    if (violation.facts.empty()) return std::nullopt;
    const float em = view.font_size;
    const float max_width = area.width - 2 * (kCaptionMargin + 2 * kPadding) * em;
    const float title_width = text_width(violation.title, title_size(view), Weight::Bold);
    if (title_width > max_width) return std::nullopt;
    const bool beside = max_width - title_width >= kMinWidthBeside * em;
    const float title_height = 1.3F * title_size(view);
    // The letters in symbols are smaller than the text, and must still be readable on a projector.
    const float fact_size = view.presenting ? 1.2F * em : em;

    // The positions are relative to the content until its size is known.
    CaptionLayout layout;
    Point next{kIndent * em + (beside ? title_width + kTitleGap * em : 0), beside ? 0 : title_height};
    float width = title_width;
    for (const ViolationMarks::Fact& fact : violation.facts) {
        Paragraph text = layout_sentence({{fact.text}}, {raft::kMaxNodes, view.catalog->names()}, fact_size,
                                         max_width - next.x, view.catalog);
        for (const Paragraph::Piece& piece : text.pieces) {
            const float piece_width = piece.symbol == Mention::Kind::None
                                          ? text_width(piece.text, text.size, Weight::Regular)
                                          : symbol_advance({piece.text, false, piece.symbol}, text.size);
            width = std::max(width, next.x + piece.x + piece_width);
        }
        const float height = text.height();
        layout.facts.emplace_back(next, std::move(text));
        next.y += height + kFactRowGap * em;
    }
    const float height = std::max(next.y - kFactRowGap * em, title_height);
    const Point corner{area.center().x - width / 2, area.bottom() - (kCaptionMargin + kPadding) * em - height};
    layout.box = grown({corner.x - kPadding * em, corner.y, width + 2 * kPadding * em, height}, kPadding * em);
    layout.title = corner + Point{0, ((beside ? height : title_height) + kCapHeight * title_size(view)) / 2};
    for (auto& fact : layout.facts)
        fact.first = fact.first + corner;
    return layout;
}

void draw_caption(Scene& scene, const View& view, const CaptionLayout& layout) {
    const Theme& theme = *view.theme;
    const float em = view.font_size;
    scene.shapes.emplace_back(
        Box{.rect = layout.box, .rounding = 0.5F * em, .fill = theme.surface, .stroke = {theme.trouble, 0.14F * em}});
    write(scene, layout.title, view.violation.title, {title_size(view), Weight::Bold, Align::Left, theme.trouble_text});
    for (std::size_t i = 0; i < layout.facts.size(); ++i) {
        const auto& [corner, text] = layout.facts[i];
        draw_number_badge(scene, view, corner + Point{-0.6F * kIndent * em, text.pitch / 2}, i + 1, theme.trouble_text);
        write(scene, text, corner, theme.text);
        draw_symbols(scene, text, corner, theme, nullptr);
    }
}

// A node has several hit areas; its disc is preferred to its label.
const HitArea* hit_area_of_fact(const Scene& scene, const ViolationMarks::Fact& fact) {
    for (const Target& target : fact.targets) {
        const HitArea* found = nullptr;
        for (const HitArea& hit : scene.hits) {
            if (hit.target == target && (found == nullptr || !hit.rect)) found = &hit;
        }
        if (found != nullptr) return found;
    }
    return nullptr;
}

// Returns the nearest position for a number beside an entry at which it covers no text, such as the entry's index.
Point position_beside(const Scene& scene, const Rect& entry, float em) {
    const Point middle = entry.center();
    const std::array<Point, 5> candidates{{{middle.x, entry.bottom() + 0.7F * em},
                                           {entry.right() + 0.7F * em, middle.y},
                                           {middle.x, entry.bottom() + 1.9F * em},
                                           {entry.x - 0.7F * em, middle.y},
                                           {middle.x, entry.y - 0.7F * em}}};
    for (const Point center : candidates) {
        const Rect badge = grown({center.x, center.y, 0, 0}, 0.65F * em);
        const bool covers_text = std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
            const auto* text = std::get_if<Text>(&shape);
            return text != nullptr && overlap(text_box(*text), badge);
        });
        const bool covers_node = std::ranges::any_of(scene.hits, [&](const HitArea& hit) {
            const bool is_node = !hit.rect && std::holds_alternative<NodeTarget>(hit.target);
            return is_node && distance(hit.a, center) < hit.radius + 0.65F * em;
        });
        if (!covers_text && !covers_node) return center;
    }
    return {entry.right(), entry.y};
}

// Outlines the item, and returns the position for its number.
Point draw_evidence_outline(Scene& scene, const View& view, const HitArea& item) {
    const float em = view.font_size;
    const Stroke stroke{view.theme->trouble, 0.2F * em};
    if (item.rect) {
        const Rect rect = grown(*item.rect, 0.1F * em);
        scene.shapes.emplace_back(Box{.rect = rect, .rounding = 0.4F * em, .fill = kNone, .stroke = stroke});
        return position_beside(scene, rect, em);
    }
    // Clients get no outline here: the one that received a wrong answer already has one.
    if (std::holds_alternative<ClientTarget>(item.target)) return item.a + Point{item.radius + 0.8F * em, 0};
    scene.shapes.emplace_back(Circle{item.a, item.radius + 0.1F * em, kNone, stroke});
    return item.a + Point{0.3F, -0.95F} * (item.radius + 0.2F * em); // the diagonals are for a node's icons
}

} // namespace

float violation_height(const View& view, float width) {
    // The caption ends at the bottom of its area. That is y = 0 here, so the caption's top is at minus its height.
    const std::optional<CaptionLayout> caption = layout_caption(view, {0, 0, width, 0});
    return caption ? -caption->box.y : 0;
}

Rect violation_strip(const View& view, Rect area) {
    float height = violation_height(view, area.width);
    if (height > kMaxHeightShare * area.height) height = 0;
    return {area.x, area.bottom() - height, area.width, height};
}

void draw_violation(Scene& scene, const View& view, Rect strip) {
    const float em = view.font_size;
    const HitArea* previous = nullptr;
    for (std::size_t i = 0; i < view.violation.facts.size(); ++i) {
        const HitArea* item = hit_area_of_fact(scene, view.violation.facts[i]);
        if (item == nullptr) continue;
        Point center = draw_evidence_outline(scene, view, *item);
        if (item == previous) center.y += 1.5F * em; // below the badge of the previous fact
        previous = item;
        center = {std::min(center.x, scene.area.right() - em), std::min(center.y, scene.area.bottom() - em)};
        draw_number_badge(scene, view, center, i + 1, view.theme->trouble_text);
    }
    if (strip.height <= 0) return;
    if (const std::optional<CaptionLayout> caption = layout_caption(view, strip)) draw_caption(scene, view, *caption);
}

} // namespace render
