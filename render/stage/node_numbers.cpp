#include "render/stage/node_numbers.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <string>

#include "raft/sim/capabilities.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/stage/annotations.h"
#include "render/text_layout.h"
#include "render/theme.h"
#include "render/view.h"

namespace render {

namespace {

// In radii of the node's circle. If the names fit, term and value are in two rows:
constexpr float kRowFontSize = 0.44F;
constexpr float kTermRowY = -0.15F; // middle of the row, measured downwards from the center
constexpr float kValueRowY = 0.41F; // likewise
constexpr float kRowPlateHalfHeight = 0.27F;
constexpr float kRowPadding = 0.12F;  // between the text and the edge of its plate
constexpr float kNameGap = 0.1F;      // between a name and its number
constexpr float kMaxNameSize = 0.33F; // font size
constexpr float kTextRadius = 0.9F;   // text stays within this part of the circle
// Otherwise they are side by side in two columns:
constexpr float kColumnFontSize = 0.52F;
constexpr float kValueOnlyFontSize = 0.61F; // for a value without a term beside it
constexpr float kColumnY = -0.03F;          // middle of both numbers, measured downwards from the center
constexpr float kPlateHalfHeight = 0.3F;
constexpr float kTermPadding = 0.13F; // between the term and the edge of its plate
constexpr float kMinPlateWidth = 0.56F;
constexpr float kGap = 0.12F; // between the plate and the value

struct Number {
    std::string text;
    float size = 0;
    float width = 0;
};

Number number_of(std::string text, float size, Weight weight) {
    size = crisp_size(size);
    const float width = text_width(text, size, weight);
    return {std::move(text), size, width};
}

// A number, preceded by its name if that fits.
struct Row {
    Number name;
    Number number;
    float gap = 0;

    float width() const { return name.width + gap + number.width; }
};

// Term and value beside each other, without names.
struct Columns {
    Number term;
    float plate_width = 0;
    Number value;
    float gap = 0;

    float width() const { return plate_width + gap + value.width; }
};

bool has_value(const StageCanvas& canvas, const sim::Server& server) {
    return canvas.view.visible.values && server.up &&
           sim::Capabilities(canvas.world).knows(sim::Detail::Value, server.node.id);
}

raft::Term term_of(const sim::Server& server) {
    return server.up ? server.node.current_term : server.disk.current_term;
}

std::string brief_term(const StageCanvas& canvas, const sim::Server& server) {
    return canvas.catalog.fill("stage.term_brief", {{"term", std::to_string(term_of(server))}});
}

struct RowText {
    std::string_view name;
    std::string with_name;                   // the number as written after the name
    std::array<std::string, 2> without_name; // the second is used if the first does not fit
};

// Returns the largest row that fits in the circle, with its name if the number stays large. `edge_distance` maps a font
// size to the distance from the center to the row's upper or lower edge, whichever is further. `padding` is left and
// right of the text.
template <class EdgeDistance>
Row fitting_row(const StageCanvas& canvas, const RowText& text, float padding, EdgeDistance edge_distance) {
    const float radius = canvas.layout.body_radius();
    const auto row_of = [&](const std::string& number, float scale, float name_size) {
        Row row{.name = {}, .number = number_of(number, scale * kRowFontSize * radius, Weight::Bold)};
        if (name_size <= 0) return row;
        row.name = number_of(std::string(text.name), canvas.em(name_size), Weight::Regular);
        row.gap = kNameGap * radius;
        return row;
    };
    const auto fits = [&](const Row& row) {
        return std::hypot(row.width() / 2 + padding * radius, edge_distance(row.number.size)) <= kTextRadius * radius;
    };
    const float min_size = canvas.em(canvas.view.presenting ? kNormalText : kSmallText);
    for (const float name_size : {kNormalText, kSmallText}) {
        if (canvas.em(name_size) > kMaxNameSize * radius || (name_size > kSmallText && !canvas.view.presenting))
            continue;
        for (const float scale : {1.1F, 1.0F, 0.9F, 0.85F, 0.8F}) {
            if (scale * kRowFontSize * radius < min_size) break;
            if (Row row = row_of(text.with_name, scale, name_size); fits(row)) return row;
        }
    }
    // Digits matter more than their size, as long as they can be read.
    for (const std::string& number : text.without_name) {
        for (const float scale : {1.1F, 1.0F, 0.9F, 0.8F, 0.7F, 0.65F, 0.6F}) {
            if (scale * kRowFontSize * radius < min_size) break;
            if (Row row = row_of(number, scale, 0); fits(row)) return row;
        }
    }
    return row_of(text.without_name.back(), 0.6F, 0);
}

Row term_row(const StageCanvas& canvas, const sim::Server& server) {
    const float edge = (kRowPlateHalfHeight - kTermRowY) * canvas.layout.body_radius();
    const std::string brief = brief_term(canvas, server);
    const RowText text{canvas.catalog.get("stage.term"), std::to_string(term_of(server)), {brief, brief}};
    return fitting_row(canvas, text, kRowPadding, [edge](float) { return edge; });
}

Row value_row(const StageCanvas& canvas, const sim::Server& server) {
    const float middle = kValueRowY * canvas.layout.body_radius();
    const std::int64_t value = server.node.machine.value;
    const std::string all_digits = short_number(value);
    const RowText text{canvas.catalog.get("stage.value"), all_digits, {all_digits, brief_number(value)}};
    return fitting_row(canvas, text, 0, [middle](float size) { return middle + kCapHeight * size / 2; });
}

// In smaller circles the names would leave no space for the numbers.
bool rows_fit(const StageCanvas& canvas) {
    return canvas.em(kSmallText) <= kMaxNameSize * canvas.layout.body_radius();
}

// Returns nullopt if the numbers would be smaller than ordinary text, or would lose digits that fit when term and value
// are stacked.
std::optional<Columns> fitting_columns(const StageCanvas& canvas, const sim::Server& server) {
    const float radius = canvas.layout.body_radius();
    const float min_size = std::min(canvas.em(kNormalText), 0.9F * kColumnFontSize * radius);
    const bool shows_value = has_value(canvas, server);
    const std::string all_digits = short_number(server.node.machine.value);
    const bool fits_alone = text_width(all_digits, min_size, Weight::Bold) <= 1.7F * radius;
    for (const std::string& digits : {all_digits, brief_number(server.node.machine.value)}) {
        for (const float scale : {1.0F, 0.88F, 0.76F, 0.66F}) {
            Columns columns{
                .term = number_of(brief_term(canvas, server), scale * kColumnFontSize * radius, Weight::Bold),
                .value = {}};
            columns.plate_width = std::max(columns.term.width + 2 * kTermPadding * radius, kMinPlateWidth * radius);
            if (shows_value) columns.value = number_of(digits, scale * kColumnFontSize * radius, Weight::Bold);
            if (!shows_value && !server.up) columns.value.width = 0.4F * radius; // for the cross
            if (columns.value.width > 0) columns.gap = kGap * radius;
            const float half = columns.width() / 2;
            const bool fits_in_circle =
                std::hypot(half - 0.1F * radius, (kPlateHalfHeight - kColumnY) * radius) <= kTextRadius * radius &&
                half <= kTextRadius * radius;
            if (fits_in_circle && columns.term.size >= min_size) return columns;
        }
        if (fits_alone) break;
    }
    return std::nullopt;
}

// The value before a change, shown for a short time if it fits.
struct PreviousValue {
    Number number;
    float arrow_half_width = 0; // of the arrow between the two values, including the space around it
    float width_fraction = 1;   // 1 while it is visible; then falls to 0 as the new value moves to the center

    bool is_visible() const { return width_fraction >= 1; }
    float width() const { return number.width + 2 * arrow_half_width; }
};

std::optional<PreviousValue> previous_value(const StageCanvas& canvas, const sim::Server& server,
                                            float available_width) {
    const sim::RecentCommit& commit = server.recent.commit;
    if (commit.value_before == server.node.machine.value) return std::nullopt;
    const float progress = effect_progress(canvas.view, canvas.world.now, commit.at, kCommitDuration);
    if (progress >= 1) return std::nullopt;
    const float size = std::max(canvas.em(kNormalText), 0.3F * canvas.layout.body_radius());
    constexpr float kProgressAtHalfTime = 0.875F; // eased progress after half of the time
    PreviousValue previous{number_of(short_number(commit.value_before), size, Weight::SemiBold), 0.3F * size,
                           std::min((1 - progress) / (1 - kProgressAtHalfTime), 1.0F)};
    if (previous.width() > available_width) return std::nullopt;
    return previous;
}

void draw_previous_value(const StageCanvas& canvas, const PreviousValue& previous, Point left, Color color) {
    const float size = previous.number.size;
    write(canvas.scene, {left.x, left.y + 0.5F * kCapHeight * size}, previous.number.text,
          {size, Weight::SemiBold, Align::Left, color});
    const Point tip{left.x + previous.number.width + 1.35F * previous.arrow_half_width, left.y};
    const float extent = 0.2F * size;
    canvas.scene.shapes.emplace_back(
        Polyline{{tip + Point{-extent, -extent}, tip, tip + Point{-extent, extent}}, {color, 0.1F * size}});
}

void write_number(const StageCanvas& canvas, const Number& number, Point center, Color color) {
    write(canvas.scene, {center.x, center.y + 0.5F * kCapHeight * number.size}, number.text,
          {number.size, Weight::Bold, Align::Center, color});
}

void draw_number_halo(const StageCanvas& canvas, float width, Point center, float half_height) {
    const float radius = canvas.layout.body_radius();
    const float half = std::max(width, 0.5F * radius) / 2 + 0.08F * radius;
    const float extent = half_height + 0.05F * radius;
    draw_halo(canvas, Rect{center.x - half, center.y - extent, 2 * half, 2 * extent}, 0.2F * radius);
}

void write_row(const StageCanvas& canvas, const Row& row, Point center, Color name_color, Color number_color) {
    constexpr float kXHeight = 0.55F; // height of lowercase characters, relative to the font size
    const float left = center.x - row.width() / 2;
    if (!row.name.text.empty()) {
        write(canvas.scene, {left, center.y + 0.5F * kXHeight * row.name.size + 0.5F}, row.name.text,
              {row.name.size, Weight::Regular, Align::Left, name_color});
    }
    write(canvas.scene, {left + row.name.width + row.gap, center.y + 0.5F * kCapHeight * row.number.size},
          row.number.text, {row.number.size, Weight::Bold, Align::Left, number_color});
}

struct TermStyle {
    Color plate;
    Color text;
};

// The term of a stopped node is only on its disk, so it is pale. Term 0, before the first election, has no colour.
TermStyle term_style(const StageCanvas& canvas, const sim::Server& server) {
    const Theme& theme = canvas.theme;
    const TermColors& colors = term_colors(theme, term_of(server));
    if (term_of(server) == 0) return {theme.ring_track, theme.text};
    return server.up ? TermStyle{colors.fill, colors.on_fill} : TermStyle{pale_fill(theme, colors), theme.text};
}

void draw_plate(const StageCanvas& canvas, const Rect& rect, Color color) {
    canvas.scene.shapes.emplace_back(Box{.rect = rect, .rounding = 0.21F * rect.height, .fill = color, .stroke = {}});
}

// Draws the plate behind a term, with a halo if the term is highlighted.
void draw_term_plate(const StageCanvas& canvas, raft::NodeId node, Point center, float width, float half_height) {
    if (canvas.is_highlighted(node, NodePart::Term)) draw_number_halo(canvas, width, center, half_height);
    draw_plate(canvas, {center.x - width / 2, center.y - half_height, width, 2 * half_height},
               term_style(canvas, canvas.world.servers[node]).plate);
}

// In a small circle the term is drawn below the value.
void draw_term_below(const StageCanvas& canvas, raft::NodeId node, Point center) {
    const sim::Server& server = canvas.world.servers[node];
    const float radius = canvas.layout.body_radius();
    const std::string text = brief_term(canvas, server);
    const float preferred_size = std::min(canvas.em(kNormalText), 0.68F * radius);
    const float baseline_offset = std::max(0.64F * radius, 0.29F * radius + 0.76F * preferred_size);
    const float available_width = 1.7F * std::sqrt(std::max(radius * radius - baseline_offset * baseline_offset, 0.0F));
    const float scale =
        std::min(1.0F, available_width / std::max(text_width(text, preferred_size, Weight::Bold), 1.0F));
    const Number term = number_of(text, preferred_size * scale, Weight::Bold);
    const Point middle{center.x, center.y + baseline_offset - 0.5F * kCapHeight * term.size};
    const Rect plate{middle.x - term.width / 2 - 0.25F * term.size, middle.y - 0.56F * term.size,
                     term.width + 0.5F * term.size, 1.12F * term.size};
    if (canvas.is_highlighted(node, NodePart::Term))
        draw_halo(canvas, grown(plate, 0.2F * term.size), 0.5F * term.size);
    const TermStyle style = term_style(canvas, server);
    draw_plate(canvas, plate, style.plate);
    write_number(canvas, term, middle, style.text);
}

// `available_width` is the space for the previous value.
void draw_value(const StageCanvas& canvas, raft::NodeId node, const Number& number, Point center,
                float available_width) {
    const sim::Server& server = canvas.world.servers[node];
    const bool highlighted = canvas.is_highlighted(node, NodePart::Value);
    if (highlighted) draw_number_halo(canvas, number.width, center, 0.42F * number.size);
    const std::optional<PreviousValue> previous = previous_value(canvas, server, available_width);
    const float previous_width = previous ? previous->width_fraction * previous->width() : 0;
    if (previous && previous->is_visible()) {
        const float left = center.x - (number.width + previous_width) / 2;
        draw_previous_value(canvas, *previous, {left, center.y},
                            highlighted ? canvas.theme.text : canvas.theme.muted_text);
    }
    write_number(canvas, number, center + Point{previous_width / 2, 0}, canvas.theme.text);
}

void draw_stopped_marker(const StageCanvas& canvas, Point center) {
    const float radius = canvas.layout.body_radius();
    draw_cross(canvas.scene, center, 0.2F * radius, {canvas.theme.stopped, 0.09F * radius});
}

// Returns the value in the largest size that fits. In a small circle a long number loses digits rather than becoming
// too small.
Number value_without_term(const StageCanvas& canvas, const sim::Server& server) {
    const float radius = canvas.layout.body_radius();
    const float available_width = 1.7F * radius;
    const float preferred_size = std::max(kValueOnlyFontSize * radius, std::min(canvas.em(kNormalText), 0.8F * radius));
    const float min_size = std::min(canvas.em(kNormalText), preferred_size);
    std::string text = short_number(server.node.machine.value);
    if (text_width(text, min_size, Weight::Bold) > available_width) text = brief_number(server.node.machine.value);
    const float scale =
        std::min(1.0F, available_width / std::max(text_width(text, preferred_size, Weight::Bold), 1.0F));
    return number_of(std::move(text), preferred_size * scale, Weight::Bold);
}

void draw_rows(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Point center = canvas.layout_of(node).center;
    const float radius = canvas.layout.body_radius();
    const Point above = center + Point{0, kTermRowY * radius};
    const Point below = center + Point{0, kValueRowY * radius};
    const Row term = term_row(canvas, server);
    draw_term_plate(canvas, node, above, term.width() + 2 * kRowPadding * radius, kRowPlateHalfHeight * radius);
    const Color color = term_style(canvas, server).text;
    write_row(canvas, term, above, color, color);
    if (!server.up) return draw_stopped_marker(canvas, below);
    if (!has_value(canvas, server)) return;
    const Row value = value_row(canvas, server);
    const bool highlighted = canvas.is_highlighted(node, NodePart::Value);
    if (highlighted) draw_number_halo(canvas, value.width(), below, 0.42F * value.number.size);
    write_row(canvas, value, below, highlighted ? canvas.theme.text : canvas.theme.muted_text, canvas.theme.text);
}

} // namespace

void draw_term_and_value(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Point center = canvas.layout_of(node).center;
    const float radius = canvas.layout.body_radius();
    const bool with_term = canvas.view.visible.terms && sim::Capabilities(canvas.world).knows_state(node);
    if (with_term && rows_fit(canvas)) return draw_rows(canvas, node);
    const std::optional<Columns> columns = with_term ? fitting_columns(canvas, server) : std::nullopt;
    if (!columns) {
        if (with_term) draw_term_below(canvas, node, center);
        if (!server.up) return draw_stopped_marker(canvas, center);
        if (!has_value(canvas, server)) return;
        const Number value = value_without_term(canvas, server);
        // Above a term, the value moves up a little, so that the term does not have to shrink.
        const float lift = with_term ? std::clamp(canvas.em(2.7F) - radius, 0.0F, canvas.em(0.16F)) : 0;
        return draw_value(canvas, node, value, center - Point{0, lift}, 1.7F * radius - value.width);
    }
    const float middle = center.y + kColumnY * radius;
    const float left = center.x - columns->width() / 2;
    const Point term_center{left + columns->plate_width / 2, middle};
    draw_term_plate(canvas, node, term_center, columns->plate_width, kPlateHalfHeight * radius);
    write_number(canvas, columns->term, term_center, term_style(canvas, server).text);
    const Point value_center{left + columns->width() - columns->value.width / 2, middle};
    if (!server.up) return draw_stopped_marker(canvas, value_center);
    if (has_value(canvas, server)) draw_value(canvas, node, columns->value, value_center, 0);
}

} // namespace render
