#include "render/logs/log_table.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "render/scene/annotations.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// In em of the table.
constexpr float kHeaderHeight = 1.3F;  // the row of indexes
constexpr float kBarLineHeight = 1.6F; // below the rows, for the bar of the committed entries
constexpr float kStarWidth = 1.1F;     // for the leader's star, before the symbol of a node
constexpr float kMinWidthForStars = 24;
constexpr float kRemarkWidth = 5.3F; // for "2 of 5" above "confirmed"
constexpr float kTextGap = 0.7F;
constexpr float kNextIndexWidth = 0.9F; // after the last entry, for a next_index past the end of the log
constexpr float kMaxReservedWidth = 28; // for the entries; longer logs are folded anyway
constexpr float kBarLabelGap = 0.4F;
constexpr float kTwoLineHeight = 1.9F; // of a remark

// The thickness of the bars below entries, in em of a marker.
constexpr float kUnderlineThickness = 0.36F;
constexpr float kCommittedThickness = 0.28F;
constexpr float kMatchThickness = 0.14F;

void draw_table_bar(Scene& scene, float left, float right, float y, float thickness, Color color) {
    scene.shapes.emplace_back(
        Box{.rect = {left, y - thickness / 2, std::max(0.0F, right - left), thickness}, .fill = color, .stroke = {}});
}

float message_labels_height(std::span<const LogRow> rows) {
    const auto messages = std::ranges::count_if(rows, [](const LogRow& row) { return row.message.has_value(); });
    return kMessageLabelHeight * static_cast<float>(messages);
}

// Returns the height of the lines above, between and below the rows, in em.
float frame_height(std::span<const LogRow> rows, const LogTableOptions& options) {
    return kHeaderHeight + message_labels_height(rows) + (options.committed ? kBarLineHeight : 0);
}

// Returns the table's font size. A large table grows with its area, and any table shrinks until its rows fit.
float table_em(std::span<const LogRow> rows, float font_size, const LogTableOptions& options) {
    constexpr float kMaxScale = 1.5F;
    constexpr float kRoomyWidth = 52; // em; for Figure 7 with all fields
    const Rect area = options.area;
    const auto row_count = static_cast<float>(rows.size());
    const float roomy_height = frame_height(rows, options) + 0.8F * kLargeRowPitch * row_count; // em
    const float tight_height = frame_height(rows, options) + kTightRowPitch * row_count;        // em
    const float roomy_em = std::min(area.height / roomy_height, area.width / kRoomyWidth);
    const float wanted_em = options.large ? std::clamp(roomy_em, font_size, kMaxScale * font_size) : font_size;
    return std::max(1.0F, std::min(wanted_em, area.height / tight_height));
}

// From left to right, a row consists of the leader's star, the node, the entries, a remark and the fields.
class TablePainter {
  public:
    TablePainter(std::span<const LogRow> rows, const View& view, const StageThemes& themes,
                 const LogTableOptions& options, Scene below)
        : rows_(rows.first(rows.size() - options.detached_rows)),
          with_detached_rows_(rows),
          options_(options),
          table_{std::move(below)},
          space_(options.area),
          canvas_{
              .scene = table_.scene, .view = view, .themes = themes, .space = space_, .has_removed_in_cells = true} {
        table_.scene.area = options.area;
        for (const LogRow& row : rows)
            window().newest = std::max(window().newest, row.last);
        choose_row_sizes();
        share_width();
    }

    LogTable paint() && {
        add_empty_columns();
        draw_header();
        for (std::size_t i = 0; i < rows_.size(); ++i)
            draw_row(rows_[i], top_of(i));
        if (options_.committed) draw_committed_bar(top_of(rows_.size()) + 0.6F * kBarLineHeight * em_);
        table_.grid = {std::move(columns_), entries_x_, canvas_.height, canvas_.text_size};
        return std::move(table_);
    }

  private:
    LogWindow& window() { return table_.scene.logs; }
    const LogWindow& window() const { return table_.scene.logs; }

    // Chooses the font size, the distance between the rows, and the sizes of entries and nodes.
    void choose_row_sizes() {
        const auto row_count = static_cast<float>(rows_.size());
        em_ = table_em(rows_, canvas_.view.font_size, options_);
        float max_pitch = (options_.large ? kLargeRowPitch : kRowPitch) * em_;
        if (!options_.fills_area) {
            // The cells of long logs are narrow, and should not be much higher than wide.
            const float pitch_for_width = 1.3F * options_.area.width / static_cast<float>(window().newest + 3);
            max_pitch = std::clamp(pitch_for_width, kRowPitch * em_, max_pitch);
        }
        const float rows_height = options_.area.height - frame_height(rows_, options_) * em_;
        pitch_ = std::clamp(rows_height / row_count, 1.0F, max_pitch);
        canvas_.height = (options_.has_markers ? 0.76F : 0.87F) * pitch_;
        canvas_.text_size = (canvas_.view.presenting ? kNormalText : kSmallText) * em_;
        radius_ = std::min(0.46F * pitch_, 0.45F * em_ + 0.21F * pitch_);
        symbol_width_ = widest([&](const LogRow& row) { return node_symbol_width(name_in(row), radius_); });
    }

    // The space after the last column, for the markers that may stand there.
    float end_margin() const { return options_.fills_area && options_.has_markers ? kNextIndexWidth * em_ : 0; }

    float top_of(std::size_t row) const {
        const float labels = message_labels_height(rows_.first(std::min(row + 1, rows_.size())));
        return table_.bounds.y + (kHeaderHeight + labels) * em_ + pitch_ * static_cast<float>(row);
    }

    float note_width(const std::string& text) const {
        return text.empty() ? 0 : text_width(text, crisp_size(em_), Weight::SemiBold) + kTextGap * em_;
    }

    template <class Width>
    float widest(const Width& width_of) const {
        float width = 0;
        for (const LogRow& row : rows_)
            width = std::max(width, width_of(row));
        return width;
    }

    std::string name_in(const LogRow& row) const {
        const sim::NodeNames& names = canvas_.view.catalog->names();
        return options_.area.width >= kMinWidthForStars * em_ ? names.of(row.node.node) : names.brief(row.node.node);
    }

    // Returns the width of the nodes before the entries, including the star.
    float node_column_width() const { return star_width_ + symbol_width_ + 0.5F * radius_; }

    std::string bar_label() const { return std::string(canvas_.view.catalog->get("logs.committed")); }

    // Includes the gap before the bar.
    float bar_label_width() const {
        return text_width(bar_label(), crisp_size(canvas_.text_size), Weight::SemiBold) + kBarLabelGap * em_;
    }

    // Returns how far the rows move to the right, so that the label of the bar fits before the first column.
    // `spare_width` is what the entries do not need.
    float indent_for_bar_label(float spare_width) const {
        constexpr float kWideTable = 31; // em; it keeps the indent, so that growing logs do not move its rows
        if (!options_.committed) return 0;
        const float indent = std::max(0.0F, bar_label_width() - node_column_width());
        return indent <= spare_width || options_.area.width >= kWideTable * canvas_.view.font_size ? indent : 0;
    }

    float field_width(std::size_t field) const {
        const float value_width = widest([&](const LogRow& row) { return note_width(row.fields[field].text); });
        const std::string& header = options_.headers[field];
        const float header_width = text_width(header, crisp_size(canvas_.text_size), Weight::Regular) + kTextGap * em_;
        return std::max(header.empty() ? 0 : header_width, value_width);
    }

    // Returns the columns that the entries would get if there were no fields and no remarks.
    LogColumns columns_of_entries_alone(float width) const {
        // Logs that are too long for the table take all of its width, and need not be laid out twice to learn that.
        const bool is_too_long = static_cast<float>(window().newest) * canvas_.text_size > width + canvas_.text_size;
        if (is_too_long) return {.columns = {}, .width = width};
        const Commands commands = options_.large ? Commands::None : options_.commands;
        return log_columns(canvas_, with_detached_rows_, width, commands, options_.from);
    }

    // Returns the width that fields and remarks must leave to the entries.
    float width_reserved_for(const LogColumns& entries, float available_width) const {
        constexpr float kLargeCellWidth = 2.8F; // em; wider cells give way to the fields
        constexpr float kSmallCellWidth = 1.8F; // the same in a table with low rows
        const float max_term_width = std::max(kSmallCellWidth * em_, 1.3F * canvas_.height);
        float needed = entries.width + 1;
        for (const LogColumn& column : entries.columns) {
            if (!column.shows_command) needed -= std::max(0.0F, column.width - max_term_width);
        }
        float limit = available_width;
        if (options_.large && !options_.headers.empty())
            limit = kLargeCellWidth * em_ * static_cast<float>(window().newest);
        return std::min({needed, kMaxReservedWidth * em_, limit});
    }

    // Divides the width of the table. The entries are served first, then the fields, the label of the bar and the
    // remarks.
    void share_width() {
        const bool has_stars = options_.fills_area && options_.area.width >= kMinWidthForStars * em_;
        star_width_ = has_stars ? kStarWidth * em_ : 0;
        const float node_width = node_column_width();
        float width = options_.area.width - node_width - end_margin(); // what is left for the entries
        const LogColumns entries_alone = columns_of_entries_alone(width);
        const float reserved = width_reserved_for(entries_alone, width);

        float fields_width = 0;
        for (std::size_t i = 0; i < options_.headers.size(); ++i) {
            const float wanted = field_width(i);
            const bool fits = wanted == 0 || width - wanted >= reserved;
            if (!fits && !options_.shows_all && i >= options_.required_fields) break;
            field_widths_.push_back(wanted);
            fields_width += wanted;
            width -= wanted;
        }

        indent_ = indent_for_bar_label(width - reserved);
        width -= indent_;

        // No width is reserved for remarks if all entries fit without them but not with them. Beside fields, only a
        // lesson's step about the count of replicas gets it.
        const float width_beside_remarks = width - kRemarkWidth * em_;
        const bool is_remark_too_wide = reserved >= kMaxReservedWidth * em_ &&
                                        entries_alone.columns.size() == window().newest &&
                                        entries_alone.width > width_beside_remarks;
        const bool wants_remarks = fields_width == 0 || (canvas_.view.step && canvas_.view.step->marks.replica_count);
        const bool has_remarks =
            options_.fills_area && wants_remarks && !is_remark_too_wide && width_beside_remarks >= reserved;
        const float remark_width = has_remarks ? kRemarkWidth * em_ : 0;
        width -= remark_width;

        columns_ = log_columns(canvas_, with_detached_rows_, width, options_.commands, options_.from);
        if (entries_alone.columns.size() == window().newest && columns_.columns.size() < window().newest) {
            // The indent is not worth hiding an entry.
            width += std::exchange(indent_, 0.0F);
            columns_ = log_columns(canvas_, with_detached_rows_, width, options_.commands, options_.from);
        }
        while (options_.shows_all && columns_.columns.size() < window().newest) {
            width += 2 * em_;
            columns_ = log_columns(canvas_, with_detached_rows_, width, options_.commands);
        }

        // Beside fields, the table widens in large steps, so that they rarely move.
        const float step = fields_width > 0 && !options_.shows_all ? 12 * em_ : 1;
        const float entries_width =
            options_.fills_area ? width : std::min(width, step * std::ceil((columns_.width + 1) / step));
        set_bounds(indent_ + node_width + entries_width + end_margin() + remark_width + fields_width);
        entries_x_ = table_.bounds.x + indent_ + node_width;
        fields_x_ = table_.bounds.right() - fields_width;
    }

    // Positions a table of this width in its area, and records which indexes are visible.
    void set_bounds(float width) {
        const Rect area = options_.area;
        Rect& bounds = table_.bounds;
        bounds = {area.x, area.y, width,
                  frame_height(rows_, options_) * em_ + pitch_ * static_cast<float>(rows_.size())};
        if (options_.centered) {
            // A table that is wider than its area sticks out on the left.
            bounds.x += std::min((area.width - width) / 2, area.width - width);
            bounds.y += (area.height - bounds.height) / 2;
        }
        table_.scene.area = bounding_rect(area, bounds);
        if (columns_.columns.empty()) return;
        window().first = columns_.columns.front().index;
        window().last = columns_.columns.back().index;
    }

    // Continues the columns into the free space. The new ones are as wide as the last one.
    void add_empty_columns() {
        constexpr float kFirstWidth = 4.6F; // em; about that of an entry with its command
        with_empty_columns_ = columns_;
        if (!options_.fills_area || window().last < window().newest) return;
        const float gap = canvas_.gap();
        LogColumn next{.index = 1, .x = 0, .width = kFirstWidth * em_};
        if (!columns_.columns.empty())
            next = {.index = window().last + 1, .x = columns_.width + gap, .width = columns_.columns.back().width};
        while (entries_x_ + next.x + next.width <= fields_x_ - kTextGap * em_) {
            with_empty_columns_.columns.push_back(next);
            next = {.index = next.index + 1, .x = next.x + next.width + gap, .width = next.width};
        }
    }

    // Returns the x coordinate of the middle of a field.
    float field_x(std::size_t field) const {
        float x = table_.bounds.right() - field_widths_[field] / 2;
        for (std::size_t later = field + 1; later < field_widths_.size(); ++later)
            x -= field_widths_[later];
        return x;
    }

    void draw_header() {
        const float y = table_.bounds.y + 0.42F * kHeaderHeight * em_;
        draw_indexes(canvas_, with_empty_columns_, {entries_x_, y}, /*is_snapshot=*/false, /*is_dimmed=*/false);
        TextFormat format{canvas_.text_size, Weight::Regular, Align::Center, canvas_.themes.normal.muted_text};
        for (std::size_t i = 0; i < field_widths_.size(); ++i)
            write_centered(table_.scene, {field_x(i), y}, options_.headers[i], format);
        if (star_width_ > 0) {
            format.align = Align::Left;
            write_centered(table_.scene, {table_.bounds.x + indent_, y},
                           std::string(canvas_.view.catalog->get("logs.index")), format);
        }
    }

    void draw_node(const LogRow& row, float y) {
        Scene& scene = table_.scene;
        const Theme& theme = canvas_.theme(row.is_dimmed);
        const Point center{table_.bounds.x + indent_ + star_width_ + symbol_width_ / 2, y};
        const Rect box = rect_around(center, symbol_width_, 2 * radius_);
        const Target target = NodeTarget{row.node.node};
        if (row.node_has_halo || (row.has_halo && columns_.columns.empty())) {
            if (box.width > box.height) {
                draw_halo(scene, theme, grown(box, 0.1F * radius_), em_);
            } else {
                draw_halo(scene, theme, center, radius_, 0.25F * radius_);
            }
        }
        draw_node_symbol(scene, theme, row.node, name_in(row), center, radius_, symbol_width_);
        if (canvas_.view.selected == target || canvas_.view.hovered == target) {
            scene.shapes.emplace_back(
                Box{grown(box, 0.15F * radius_), 1.15F * radius_, kNone, {theme.text, 0.1F * em_}});
        }
        scene.hits.push_back({.target = target, .a = center, .b = center, .rect = box});
        if (star_width_ > 0 && row.node.role == DisplayedRole::Leader)
            draw_star(scene, {table_.bounds.x + indent_ + 0.36F * star_width_, y}, 0.42F * em_, theme.leader);
    }

    // The bar shows what is committed, even if no node knows it yet. Its label stands before it. In a table without
    // space for that, the label takes the place of the bar's beginning, but never reaches an uncommitted column.
    void draw_committed_bar(float y) {
        if (columns_.columns.empty() || *options_.committed < window().first) return;
        const LogColumn& last = *columns_.find(std::min(*options_.committed, window().last));
        const float right = entries_x_ + last.x + last.width;
        const float after_label = std::max(entries_x_, table_.bounds.x + bar_label_width());
        const bool has_label = after_label + kBarLabelGap * em_ <= right;
        const Color color = canvas_.themes.normal.text;
        draw_table_bar(table_.scene, has_label ? after_label : entries_x_, right, y, kCommittedThickness * em_, color);
        if (!has_label) return;
        write_centered(table_.scene, {after_label - kBarLabelGap * em_, y}, bar_label(),
                       {canvas_.text_size, Weight::SemiBold, Align::Right, color});
    }

    void draw_markers(const LogRow& row, float top) {
        Scene& scene = table_.scene;
        const Theme& theme = canvas_.theme(row.is_dimmed);
        // The markers hang from their own row, and leave the lower part of the gap free.
        const float gap = pitch_ - canvas_.height;
        const float y = top + canvas_.height + 0.24F * gap;
        const float size = 1.1F * gap;
        const auto draw_next_index = [&](float x, bool is_below_entry) {
            // Past the end of the log, the marker stands in the empty cell.
            const float center_y = is_below_entry ? y - 0.14F * gap : top + canvas_.height - 0.6F * size;
            draw_log_marker(scene, theme, LogMarker::Next, {x, center_y}, is_below_entry ? size : 1.3F * size);
        };
        for (const LogColumn& column : columns_.columns) {
            const float left = entries_x_ + column.x;
            const Point middle{left + column.width / 2, y};
            const LogCell cell = row.has_cell(column.index) ? row.cell_at(column.index) : LogCell{};
            if (cell.underline != kNone && !(cell.is_dimmed && canvas_.view.dim_rest))
                draw_table_bar(scene, left, left + column.width, y, kUnderlineThickness * size, cell.underline);
            if (column.index == std::min(row.match_index, window().last))
                draw_table_bar(scene, entries_x_, middle.x, y, kMatchThickness * size, theme.leader);
            if (column.index == row.match_index) draw_log_marker(scene, theme, LogMarker::Match, middle, 0.9F * size);
            if (column.index == row.next_index)
                draw_next_index(middle.x, column.index <= row.last || row.removed.contains(column.index));
            if (column.index == window().last && column.index >= window().newest && row.next_index > column.index)
                draw_next_index(left + column.width + kNextIndexWidth * em_ / 2, /*is_below_entry=*/false);
        }
    }

    // Writes the text after the columns: in one line, or else with its last word in a second one. Returns whether it
    // fits.
    bool write_remark(const std::string& text, Color color, float y) {
        const float x = entries_x_ + columns_.width + kTextGap * em_;
        const auto fits = [&](const std::string& line, float size) {
            return x + text_width(line, crisp_size(size), Weight::SemiBold) <= fields_x_;
        };
        for (const float size : {em_, canvas_.text_size}) {
            if (!fits(text, size)) continue;
            write_centered(table_.scene, {x, y}, text, {size, Weight::SemiBold, Align::Left, color});
            return true;
        }
        const std::size_t last_space = text.rfind(' ');
        if (last_space == std::string::npos || pitch_ < kTwoLineHeight * em_) return false;
        const std::string upper = text.substr(0, last_space);
        const std::string lower = text.substr(last_space + 1);
        const TextFormat format{canvas_.text_size, Weight::SemiBold, Align::Left, color};
        if (!fits(upper, format.size) || !fits(lower, format.size)) return false;
        write_centered(table_.scene, {x, y - 0.53F * format.size}, upper, format);
        write_centered(table_.scene, {x, y + 0.53F * format.size}, lower, format);
        return true;
    }

    // Writes the first of the row's remarks that fits. Returns the x coordinate up to which empty cells may be drawn.
    float draw_remark(const LogRow& row, float y) {
        for (const LogNote& remark : row.remarks) {
            if (write_remark(remark.text, remark.color, y)) return entries_x_ + columns_.width;
        }
        return fields_x_;
    }

    void draw_row(const LogRow& row, float top) {
        const float y = top + canvas_.height / 2;
        draw_node(row, y);
        const float empty_cells_end = draw_remark(row, y);
        for (const LogColumn& column : with_empty_columns_.columns) {
            const Rect cell{entries_x_ + column.x, top, column.width, canvas_.height};
            if (!options_.fills_area || column.index <= row.last || cell.x >= empty_cells_end) continue;
            table_.scene.shapes.emplace_back(Box{cell, canvas_.gap(), faded(canvas_.themes.normal.sunken, 0.6F), {}});
        }
        if (row.message) {
            draw_message_row(canvas_, row, columns_, {entries_x_, top}, table_.bounds.right());
        } else {
            draw_log_row(canvas_, row, columns_, {entries_x_, top});
        }
        if (options_.has_markers) draw_markers(row, top);
        for (std::size_t i = 0; i < field_widths_.size(); ++i)
            draw_field(row.fields[i], {field_x(i), y});
    }

    void draw_field(const LogNote& field, Point center) {
        if (field.text.empty()) return;
        const Theme& theme = canvas_.themes.normal;
        if (field.stands_out) {
            const float height = std::min(canvas_.height, 1.6F * em_);
            const Rect plate = rect_around(center, std::max(1.2F * height, note_width(field.text)), height);
            table_.scene.shapes.emplace_back(Box{plate, 0.3F * em_, theme.text, {}});
        }
        write_centered(table_.scene, center, field.text,
                       {em_, Weight::SemiBold, Align::Center, field.stands_out ? theme.surface : field.color});
    }

    std::span<const LogRow> rows_;
    std::span<const LogRow> with_detached_rows_;
    const LogTableOptions& options_;
    LogTable table_;
    FreeSpace space_;
    LogCanvas canvas_;
    LogColumns columns_;
    LogColumns with_empty_columns_;
    float em_ = 0;
    float pitch_ = 0;        // the distance between two rows
    float radius_ = 0;       // of a node
    float symbol_width_ = 0; // of a node
    float indent_ = 0;       // before the star
    float star_width_ = 0;
    float entries_x_ = 0;
    float fields_x_ = 0;
    std::vector<float> field_widths_;
};

} // namespace

float log_table_height(int nodes, float pitch, float em) {
    return (kHeaderHeight + pitch * static_cast<float>(nodes) + kBarLineHeight) * em;
}

LogTable log_table(std::span<const LogRow> rows, const View& view, const StageThemes& themes,
                   const LogTableOptions& options, Scene below) {
    return TablePainter(rows, view, themes, options, std::move(below)).paint();
}

void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em) {
    const float half = em * 0.42F;
    switch (marker) {
        case LogMarker::Committed:
            draw_table_bar(scene, center.x - em / 2, center.x + em / 2, center.y, kMatchThickness * em, theme.text);
            break;
        case LogMarker::Safe:
        case LogMarker::Conflict:
            draw_table_bar(scene, center.x - em / 2, center.x + em / 2, center.y, kUnderlineThickness * em,
                           marker == LogMarker::Safe ? theme.leader : theme.trouble);
            break;
        case LogMarker::Match:
            draw_table_bar(scene, center.x - em / 2, center.x, center.y, kMatchThickness * em, theme.leader);
            scene.shapes.emplace_back(
                Circle{.center = center, .radius = em * 0.36F, .fill = theme.leader, .stroke = {}});
            break;
        case LogMarker::Next:
            scene.shapes.emplace_back(Polygon{.points = {{center.x, center.y - half},
                                                         {center.x + 1.2F * half, center.y + half},
                                                         {center.x - 1.2F * half, center.y + half}},
                                              .fill = theme.leader,
                                              .stroke = {}});
            break;
    }
}

void draw_log_legend(Scene& scene, const View& view, std::span<const LegendItem> items, Rect area) {
    const float em = (view.presenting ? kNormalText : kSmallText) * view.font_size;
    const float pitch = 1.3F * em;
    Point at{area.x, area.y + pitch / 2};
    for (const LegendItem& item : items) {
        const std::string& text = item.text;
        const float width = 1.4F * em + text_width(text, crisp_size(em), Weight::Regular);
        if (at.x + width > area.right()) at = {area.x, at.y + pitch};
        if (at.y + em / 2 > area.bottom()) return;
        draw_log_marker(scene, *view.theme, item.marker, {at.x + em / 2, at.y}, em);
        write_centered(scene, {at.x + 1.4F * em, at.y}, text,
                       {em, Weight::Regular, Align::Left, view.theme->muted_text});
        at.x += width + em;
    }
}

} // namespace render
