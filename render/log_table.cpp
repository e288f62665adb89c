#include "render/log_table.h"

#include <algorithm>
#include <cmath>

#include "render/stage/annotations.h"
#include "render/text_layout.h"

namespace render {
namespace {

// In em of the table.
constexpr float kHeaderHeight = 1.3F; // the row of indexes
constexpr float kPitch = 2.7F;        // from one row to the next
constexpr float kMinPitch = 2.15F;
constexpr float kTightPitch = 1.5F; // with less, the text shrinks
constexpr float kLargePitch = 4.2F;
constexpr float kTextGap = 0.7F;
constexpr float kNextIndexWidth = 0.9F; // after the last entry, for a next_index past the end of the log

// The thickness of the bars below entries, in em of a marker.
constexpr float kUnderlineThickness = 0.36F;
constexpr float kMatchThickness = 0.14F;

void draw_bar(Scene& scene, float left, float right, float y, float thickness, Color color) {
    scene.shapes.emplace_back(
        Box{.rect = {left, y - thickness / 2, right - left, thickness}, .fill = color, .stroke = {}});
}

float table_em(float rows, float font_size, const LogTableOptions& options) {
    constexpr float kMaxScale = 1.5F;
    constexpr float kRoomyWidth = 52; // em; for Figure 7 with all fields
    const Rect area = options.area;
    const float roomy = std::min(area.height / (kHeaderHeight + 0.8F * kLargePitch * rows), area.width / kRoomyWidth);
    const float em = options.large ? std::clamp(roomy, font_size, kMaxScale * font_size) : font_size;
    return std::max(1.0F, std::min(em, area.height / (kHeaderHeight + kTightPitch * rows)));
}

class TablePainter {
  public:
    TablePainter(std::span<const LogRow> rows, const View& view, const StageThemes& themes,
                 const LogTableOptions& options)
        : rows_(rows), options_(options), space_(options.area), canvas_{table_.scene, view, themes, space_} {
        table_.scene.area = options.area;
        for (const LogRow& row : rows)
            table_.newest = std::max(table_.newest, row.last);
        const auto count = static_cast<float>(rows.size());
        em_ = table_em(count, view.font_size, options);
        // The cells of long logs are narrow, and should not be much higher than wide.
        const float by_width =
            std::max(kPitch * em_, 1.3F * options.area.width / static_cast<float>(table_.newest + 3));
        pitch_ = std::clamp((options.area.height - kHeaderHeight * em_) / count, 1.0F,
                            std::min(by_width, (options.large ? kLargePitch : kPitch) * em_));
        canvas_.height = (options.has_markers ? 0.76F : 0.87F) * pitch_;
        canvas_.text_size = (view.presenting ? kNormalText : kSmallText) * em_;
        radius_ = std::min(0.46F * pitch_, 0.45F * em_ + 0.21F * pitch_);
        share_width();
    }

    LogTable paint() && {
        const float header_y = table_.bounds.y + 0.42F * kHeaderHeight * em_;
        draw_indexes(canvas_, columns_, {entries_x_, header_y}, false, false);
        const TextFormat header{canvas_.text_size, Weight::Regular, Align::Center, canvas_.themes.normal.muted_text};
        for (std::size_t i = 0; i < field_widths_.size(); ++i)
            write_centered(table_.scene, {field_x(i), header_y}, options_.headers[i], header);
        if (role_width_ > 0 && !columns_.columns.empty()) {
            write_centered(table_.scene, {entries_x_ - kTextGap * em_, header_y},
                           std::string(canvas_.view.catalog->get("logs.index")),
                           {header.size, header.weight, Align::Right, header.color});
        }
        float top = table_.bounds.y + kHeaderHeight * em_;
        for (const LogRow& row : rows_) {
            draw_row(row, top);
            top += pitch_;
        }
        return std::move(table_);
    }

  private:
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

    // Lost entries are smaller than the others if those are large, because they belong to no column.
    LogCanvas removed_canvas() const {
        LogCanvas smaller = canvas_;
        smaller.height = std::min(canvas_.height, std::max(1.9F * em_, 0.72F * canvas_.height));
        return smaller;
    }

    LogColumns removed_of(const LogRow& row, float width) const {
        const auto is_named = [&](const EntrySymbol& entry) {
            return entry.is_configuration || canvas_.view.names(entry.command);
        };
        return removed_columns(
            removed_canvas(), row, width,
            options_.commands != Commands::None || std::ranges::any_of(row.removed.entries, is_named));
    }

    // The entries come first. Lost entries, fields, roles and remarks get, in this order, the space that they leave.
    void share_width() {
        constexpr float kMaxReservedWidth = 28; // em; longer logs are folded anyway
        const float node_width =
            std::max(2.5F * radius_, widest([&](const LogRow& row) { return note_width(row.label); }));
        const float end_margin =
            widest([&](const LogRow& row) { return row.next_index > 0 ? kNextIndexWidth * em_ : 0; });
        float width = options_.area.width - node_width - end_margin;
        const LogColumns alone =
            log_columns(canvas_, rows_, width, options_.large ? Commands::None : options_.commands, options_.from);
        constexpr float kLargeCellWidth = 2.8F; // em; wider cells give way to the fields
        const float reserved = std::min({alone.width + 1, kMaxReservedWidth * em_,
                                         options_.large && !options_.headers.empty()
                                             ? kLargeCellWidth * em_ * static_cast<float>(table_.newest)
                                             : width});
        const auto take = [&](float wanted, bool always = false) {
            if (width - wanted < reserved && !always) return 0.0F;
            width -= wanted;
            return wanted;
        };
        max_removed_width_ = std::min(0.3F * width, std::max(width - reserved, 0.15F * width));
        const float removed_width =
            take(widest([&](const LogRow& row) { return removed_of(row, max_removed_width_).width; }), true);
        float fields_width = 0;
        for (std::size_t i = 0; i < options_.headers.size(); ++i) {
            const float wanted = std::max(note_width(options_.headers[i]),
                                          widest([&](const LogRow& row) { return note_width(row.fields[i].text); }));
            if (take(wanted, options_.shows_all) < wanted) break;
            fields_width += field_widths_.emplace_back(wanted);
        }
        role_width_ = take(
            widest([&](const LogRow& row) { return row.role.empty() ? 0 : std::max(6 * em_, note_width(row.role)); }));
        const float full_tail = widest(
            [&](const LogRow& row) { return removed_of(row, max_removed_width_).width + note_width(row.remark.text); });
        tail_width_ = removed_width + take(full_tail - removed_width);

        columns_ = log_columns(canvas_, rows_, width, options_.commands, options_.from);
        while (options_.shows_all && columns_.columns.size() < table_.newest) {
            width += 2 * em_;
            columns_ = log_columns(canvas_, rows_, width, options_.commands);
        }
        // Beside fields, the table widens in large steps, so that they rarely move.
        const float step = fields_width > 0 && !options_.shows_all ? 12 * em_ : 1;
        const float entries_width = std::min(width, step * std::ceil((columns_.width + 1) / step)) + end_margin;
        place(role_width_ + node_width + entries_width + tail_width_ + fields_width);
        entries_x_ = table_.bounds.x + role_width_ + node_width;
    }

    void place(float width) {
        const Rect area = options_.area;
        Rect& bounds = table_.bounds;
        bounds = {area.x, area.y, width, kHeaderHeight * em_ + pitch_ * static_cast<float>(rows_.size())};
        if (options_.centered) {
            // What comes and goes after the entries does not move them, if there is space.
            bounds.x += std::min((area.width - width + tail_width_) / 2, area.width - width);
            bounds.y += (area.height - bounds.height) / 2;
        }
        table_.scene.area = bounding_rect(area, bounds);
        table_.field_count = field_widths_.size();
        if (columns_.columns.empty()) return;
        table_.first = columns_.columns.front().index;
        table_.last = columns_.columns.back().index;
    }

    float field_x(std::size_t field) const {
        float x = table_.bounds.right() - field_widths_[field] / 2;
        for (std::size_t later = field + 1; later < field_widths_.size(); ++later)
            x -= field_widths_[later];
        return x;
    }

    void draw_node(const LogRow& row, float y) {
        Scene& scene = table_.scene;
        const Theme& theme = canvas_.theme(row.is_dimmed);
        if (!row.label.empty()) {
            return write_centered(scene, {entries_x_ - kTextGap * em_, y}, row.label,
                                  {em_, Weight::SemiBold, Align::Right, theme.text});
        }
        const Point center{table_.bounds.x + role_width_ + radius_, y};
        const Target target = NodeTarget{row.node.node};
        if (row.node_has_halo || (row.has_halo && columns_.columns.empty()))
            draw_halo(scene, theme, center, radius_, 0.25F * radius_);
        draw_node_symbol(scene, theme, row.node, center, radius_);
        if (canvas_.view.selected == target || canvas_.view.hovered == target)
            scene.shapes.emplace_back(Circle{center, 1.15F * radius_, kNone, {theme.text, 0.1F * em_}});
        scene.hits.push_back(
            {.target = target, .a = center, .b = center, .rect = rect_around(center, 2 * radius_, 2 * radius_)});
        if (role_width_ <= 0) return;
        write_centered(scene, {center.x - radius_ - kTextGap * em_, y}, row.role,
                       {em_, Weight::Regular, Align::Right, colors_of(theme, row.node.role).text});
    }

    void draw_markers(const LogRow& row, float top) {
        Scene& scene = table_.scene;
        const Theme& theme = canvas_.theme(row.is_dimmed);
        const float y = top + (canvas_.height + pitch_) / 2;
        const float size = 1.2F * (pitch_ - canvas_.height);
        for (const LogColumn& column : columns_.columns) {
            const float left = entries_x_ + column.x;
            const Point middle{left + column.width / 2, y};
            const LogCell cell =
                row.snapshot.last < column.index && column.index <= row.last ? row.cell_at(column.index) : LogCell{};
            if (cell.underline != kNone && !(cell.is_dimmed && canvas_.view.dim_rest))
                draw_bar(scene, left, left + column.width, y, kUnderlineThickness * size, cell.underline);
            if (column.index == std::min(row.match_index, table_.last))
                draw_bar(scene, entries_x_, middle.x, y, kMatchThickness * size, theme.leader);
            if (column.index == row.match_index) draw_log_marker(scene, theme, LogMarker::Match, middle, size);
            if (column.index == row.next_index) draw_log_marker(scene, theme, LogMarker::Next, middle, size);
            if (column.index == table_.newest && row.next_index > column.index) {
                draw_log_marker(scene, theme, LogMarker::Next, {left + column.width + kNextIndexWidth * em_ / 2, y},
                                size);
            }
        }
    }

    void draw_row(const LogRow& row, float top) {
        const float y = top + canvas_.height / 2;
        draw_node(row, y);
        draw_log_row(canvas_, row, columns_, {entries_x_, top});
        if (options_.has_markers) draw_markers(row, top);

        const float end = entries_x_ + columns_.width;
        const LogColumns removed = removed_of(row, max_removed_width_);
        draw_removed(removed_canvas(), row, removed, {end, y - removed_canvas().height / 2});
        const auto write_note = [&](float x, const LogNote& note, Align align) {
            if (!note.text.empty())
                write_centered(table_.scene, {x, y}, note.text, {em_, Weight::SemiBold, align, note.color});
        };
        if (removed.width + note_width(row.remark.text) <= tail_width_ + 0.5F)
            write_note(end + removed.width + kTextGap * em_, row.remark, Align::Left);
        for (std::size_t i = 0; i < field_widths_.size(); ++i)
            write_note(field_x(i), row.fields[i], Align::Center);
    }

    std::span<const LogRow> rows_;
    const LogTableOptions& options_;
    LogTable table_;
    FreeSpace space_;
    LogCanvas canvas_;
    LogColumns columns_;
    float em_ = 0;
    float pitch_ = 0;
    float radius_ = 0; // of a node
    float role_width_ = 0;
    float entries_x_ = 0;
    float max_removed_width_ = 0;
    float tail_width_ = 0; // for lost entries and remarks
    std::vector<float> field_widths_;
};

} // namespace

float log_table_height(int nodes, float em) {
    return (kHeaderHeight + kPitch * static_cast<float>(nodes)) * em;
}

float min_log_table_height(int nodes, float em) {
    return (kHeaderHeight + kMinPitch * static_cast<float>(nodes)) * em;
}

LogTable log_table(std::span<const LogRow> rows, const View& view, const StageThemes& themes,
                   const LogTableOptions& options) {
    return TablePainter(rows, view, themes, options).paint();
}

void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em) {
    const float half = em * 0.32F;
    switch (marker) {
        case LogMarker::Safe:
        case LogMarker::Conflict:
            draw_bar(scene, center.x - em / 2, center.x + em / 2, center.y, kUnderlineThickness * em,
                     marker == LogMarker::Safe ? theme.leader : theme.trouble);
            break;
        case LogMarker::Match:
            draw_bar(scene, center.x - em / 2, center.x, center.y, kMatchThickness * em, theme.leader);
            scene.shapes.emplace_back(
                Circle{.center = center, .radius = em * 0.28F, .fill = theme.leader, .stroke = {}});
            break;
        case LogMarker::NewEntry:
            scene.shapes.emplace_back(Box{rect_around(center, 1.2F * em, 1.2F * em), 0.2F * em, theme.sunken, {}});
            write_centered(scene, center, "+", {em, Weight::SemiBold, Align::Center, theme.muted_text});
            break;
        case LogMarker::Next:
            scene.shapes.emplace_back(Polygon{.points = {{center.x, center.y - half},
                                                         {center.x + 1.2F * half, center.y + half},
                                                         {center.x - 1.2F * half, center.y + half}},
                                              .fill = theme.surface,
                                              .stroke = {theme.leader, em * 0.14F}});
            break;
    }
}

void draw_log_legend(Scene& scene, const View& view, std::span<const LegendItem> items, Rect area) {
    const float em = view.font_size;
    const float pitch = 1.3F * em;
    Point at{area.x, area.y + pitch / 2};
    for (const LegendItem& item : items) {
        const std::string text(view.catalog->get(item.key));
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
