#include "render/logs/log_columns.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "render/scene/annotations.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// Relative to LogCanvas::text_size.
constexpr float kCountGap = 0.35F;      // between the entries and the number of hidden ones
constexpr float kEllipsisWidth = 1.05F; // also for the icon of a hidden snapshot
constexpr float kMinGap = 0.1F;         // between two columns
constexpr float kMinCellWidth = 1.04F;
constexpr float kMinRemovedWidth = 1.25F; // the stroke through a narrower entry would hide its term
constexpr float kRoomyCellWidth = 2.9F;
constexpr float kIndexGap = 0.6F; // between two indexes of several digits

constexpr raft::Index kMaxFullyNumbered = 20; // a table of up to this many columns has space for all their indexes
constexpr raft::Index kLongLog = 100;         // hardly any table has space for so many entries

float number_width(const LogCanvas& canvas, const std::string& text) {
    return text_width(text, crisp_size(canvas.text_size), Weight::Regular);
}

void write_number(const LogCanvas& canvas, Point middle, std::string text, Align align, bool is_dimmed) {
    const Theme& theme = canvas.theme(is_dimmed);
    write_over_links(canvas.scene, canvas.space, theme, middle + Point{0, kCapHeight * canvas.text_size / 2},
                     std::move(text), {canvas.text_size, Weight::Regular, align, theme.muted_text});
}

// Returns the width that a lost entry needs in a table beside its replacement, where it shows only its term.
float width_beside_replacement(const LogCanvas& canvas, const LogRow& row, raft::Index index) {
    if (!canvas.has_removed_in_cells || !row.removed.contains(index) || !row.has_cell(index)) return 0;
    return std::max(kMinRemovedWidth * canvas.text_size,
                    entry_width({row.removed.entry_at(index).term}, canvas.height, canvas.text_size));
}

// Chooses the columns that fit into a width, and which of them show their commands. The "window" is the range of
// visible indexes.
class ColumnLayout {
  public:
    ColumnLayout(const LogCanvas& canvas, std::span<const LogRow> rows, float width, Commands commands,
                 CommandNeed max_need = CommandNeed::Required)
        : canvas_(canvas),
          rows_(rows),
          width_(width),
          commands_(commands),
          max_need_(max_need),
          first_index_(rows.front().snapshot.last) {
        for (const LogRow& row : rows) {
            first_index_ = std::min(first_index_, row.snapshot.last);
            newest_index_ = std::max({newest_index_, row.last, row.removed.last});
        }
        // Beside a node, a snapshot takes one column. In a table, it spans those of the entries that it covers.
        if (first_index_ == 0 || rows.size() > 1) first_index_ = 1;
    }

    LogColumns columns(raft::Index from) && {
        if (newest_index_ == 0) return {};
        const bool may_all_fit = static_cast<float>(newest_index_ - first_index_) * canvas_.text_size < width_;
        if (may_all_fit) {
            for (raft::Index index = first_index_; index <= newest_index_; ++index)
                slots_.push_back(measure(index));
        }
        if (slots_.empty() || spare_width() < 0) choose_window(from);
        add_commands();
        widen_for_removed();
        return position_columns();
    }

  private:
    enum class WindowSide { Before, After };

    // A column that has no position yet.
    struct Slot : LogColumn {
        float full_width = 0; // with commands
        CommandNeed need = CommandNeed::Optional;
        float removed_width = 0; // what a lost entry would like to add

        void show_command() {
            width = full_width;
            shows_command = true;
        }
    };

    // Returns the width that a column needs for the index above it.
    float min_column_width(raft::Index index) const {
        const float min_width = kMinCellWidth * canvas_.text_size;
        // If there are many indexes or they are long, only some columns get theirs, starting with the newest. A table
        // that can show only a part of the logs anyway has no need to save that space.
        const bool is_table = rows_.size() > 1;
        const bool is_excerpt = is_table && newest_index_ >= kLongLog;
        const bool has_space_for_index = is_table ? newest_index_ <= kMaxFullyNumbered : index < kLongLog;
        const bool shows_index = is_excerpt || index == newest_index_ || has_space_for_index;
        if (!shows_index) return min_width;
        const float gap = is_excerpt ? kIndexGap * canvas_.text_size : 0;
        return std::max(min_width, number_width(canvas_, std::to_string(index)) + gap);
    }

    // Returns a column that is wide enough for what every row has at this index.
    Slot measure(raft::Index index) const {
        Slot slot{{.index = index, .width = min_column_width(index)}};
        std::optional<EntrySymbol> measured; // most rows have the same entry as the one above
        for (const LogRow& row : rows_) {
            if (index == row.snapshot.last) {
                slot.width = std::max({slot.width, number_width(canvas_, covered_text(index)),
                                       number_width(canvas_, row.snapshot.text) + 1.2F * canvas_.text_size});
            }
            slot.removed_width = std::max(slot.removed_width, width_beside_replacement(canvas_, row, index));
            if (row.removed.contains(index)) {
                const float height = std::min(canvas_.height, canvas_.max_removed_height());
                slot.full_width =
                    std::max(slot.full_width, entry_width(row.removed.entry_at(index), height, canvas_.text_size));
            }
            if (!row.has_cell(index)) continue;
            LogCell cell = row.cell_at(index);
            slot.need = std::min(std::max(slot.need, cell.need), max_need_);
            if (measured && measured->term == cell.entry.term && measured->command == cell.entry.command) continue;
            slot.full_width = std::max(slot.full_width, entry_width(cell.entry, canvas_.height, canvas_.text_size));
            slot.width = std::max(slot.width, entry_width({cell.entry.term}, canvas_.height, canvas_.text_size));
            measured = std::move(cell.entry);
        }
        slot.full_width = std::max(slot.full_width, slot.width);
        if (slot.need == CommandNeed::Required) {
            slot.full_width += std::exchange(slot.removed_width, 0.0F);
            slot.show_command();
        }
        return slot;
    }

    // The space for "…+12". It depends only on the number of digits, so that the entries do not jitter.
    float count_width(raft::Index count) const {
        float width = count == 0 ? 0 : count_sign_width_;
        for (; count > 0; count /= 10)
            width += digit_width_;
        return width;
    }

    // These two return the space for the number of hidden entries before and after the window.
    float leading_width() const {
        return slots_.front().index == first_index_ ? 0 : count_width(slots_.front().index - 1);
    }
    float trailing_width() const { return count_width(newest_index_ - slots_.back().index); }

    // The result is negative if the columns do not fit.
    float spare_width() const {
        float used = leading_width() + trailing_width() - gap_;
        for (const Slot& slot : slots_)
            used += slot.width + gap_;
        return width_ - used;
    }

    // Adds columns on one side for as long as there are entries and they fit.
    void extend_window(WindowSide side) {
        const bool before = side == WindowSide::Before;
        while (true) {
            const raft::Index index = before ? slots_.front().index - 1 : slots_.back().index + 1;
            if (index < first_index_ || index > newest_index_) return;
            const auto added = slots_.insert(before ? slots_.begin() : slots_.end(), measure(index));
            const bool fits = spare_width() >= 0;
            if (!fits) {
                slots_.erase(added);
                return;
            }
        }
    }

    // Fills the window from `index` on. If it reaches the newest entry, earlier entries take the remaining space.
    void start_window_at(raft::Index index) {
        slots_ = {measure(std::clamp(index, first_index_, newest_index_))};
        Slot& first = slots_.front();
        // Not all entries fit in any case, so this one shows its command. A log with a focused index is being compared
        // with others, and uses the space for more entries instead.
        const bool wants_command = commands_ == Commands::Newest && rows_.front().focus == 0;
        if (wants_command && first.full_width - first.width <= spare_width()) first.show_command();
        // The first column is always shown. It shrinks if it is too wide even on its own.
        first.width = std::max(first.width + std::min(spare_width(), 0.0F), canvas_.text_size);
        extend_window(WindowSide::After);
        if (slots_.back().index == newest_index_) extend_window(WindowSide::Before);
    }

    // Starts the window at `from`. If that is 0, shows the newest entries, unless that would hide the focused one.
    void choose_window(raft::Index from) {
        start_window_at(from > 0 ? from : newest_index_);
        const raft::Index focus = rows_.front().focus;
        if (from == 0 && focus > 0 && focus < slots_.front().index) start_window_at(focus);
    }

    // Shows the commands that have this need, from the newest backwards, until one does not fit.
    void show_commands(CommandNeed need) {
        for (auto slot = slots_.rbegin(); slot != slots_.rend(); ++slot) {
            if (slot->need != need) continue;
            if (slot->full_width - slot->width > spare_width()) break;
            slot->show_command();
        }
    }

    void add_commands() {
        if (commands_ == Commands::None) return;
        float width_of_all_commands = 0;
        for (const Slot& slot : slots_)
            width_of_all_commands += slot.full_width - slot.width;
        const bool shows_optional = commands_ == Commands::Newest || width_of_all_commands <= spare_width();
        show_commands(CommandNeed::Preferred);
        if (shows_optional) show_commands(CommandNeed::Optional);
    }

    // Lost entries go soon, so they get only spare space, and hide no entry.
    void widen_for_removed() {
        float wanted = 0;
        for (const Slot& slot : slots_)
            wanted += slot.removed_width;
        if (wanted <= 0) return;
        const float share = std::clamp(spare_width() / wanted, 0.0F, 1.0F);
        for (Slot& slot : slots_)
            slot.width += share * slot.removed_width;
    }

    // Shares the remaining space between the gaps and the narrow columns.
    LogColumns position_columns() {
        constexpr float kShareOfGaps = 0.3F;
        const auto count = static_cast<float>(slots_.size());
        const float widened_gap = gap_ + kShareOfGaps * spare_width() / count;
        gap_ = std::max(gap_, std::min(canvas_.gap(), widened_gap));
        const float share = std::max(0.0F, spare_width() / count);
        // Even in a table with low rows, the entries get the space before any empty column does.
        const float roomy_width = commands_ == Commands::Newest
                                      ? 0.9F * canvas_.height
                                      : std::max(1.3F * canvas_.height, kRoomyCellWidth * canvas_.text_size);
        LogColumns result{.columns = {}, .width = leading_width()};
        result.columns.reserve(slots_.size());
        for (const Slot& slot : slots_) {
            const float width = std::max(slot.width, std::min(slot.width + share, roomy_width));
            result.columns.push_back({slot.index, result.width, width, slot.shows_command});
            result.width += width + gap_;
        }
        result.width += trailing_width() - gap_;
        return result;
    }

    const LogCanvas& canvas_;
    std::span<const LogRow> rows_;
    float width_;
    Commands commands_;
    CommandNeed max_need_;
    raft::Index first_index_;
    raft::Index newest_index_ = 0;
    float gap_ = kMinGap * canvas_.text_size;
    float digit_width_ = number_width(canvas_, "4"); // the widest digit
    float count_sign_width_ = number_width(canvas_, "+") + (kEllipsisWidth + kCountGap) * canvas_.text_size;
    std::vector<Slot> slots_;
};

bool shows_highlighted_entries(const View& view, std::span<const LogRow> rows, const LogColumns& columns) {
    return std::ranges::all_of(view.highlighted, [&](const sim::TextTarget& highlighted) {
        const auto* entry = std::get_if<EntryTarget>(std::get_if<Target>(&highlighted));
        if (entry == nullptr) return true;
        const bool has_row = std::ranges::any_of(rows, [&](const LogRow& row) { return row.node.node == entry->node; });
        return !has_row || columns.find(entry->index) != nullptr;
    });
}

Rect box_of(const LogCanvas& canvas, const LogColumn& column, Point corner) {
    return {corner.x + column.x, corner.y, column.width, canvas.height};
}

// Writes the number of hidden entries after the last column.
void write_later_count(const LogCanvas& canvas, Rect last_box, raft::Index count, bool is_dimmed) {
    write_number(canvas, {last_box.right() + kCountGap * canvas.text_size, last_box.center().y},
                 canvas.view.catalog->fill("stage.later_entries", {{"count", std::to_string(count)}}), Align::Left,
                 is_dimmed);
}

// Writes the number of hidden entries before the first column. If a snapshot is hidden, its icon replaces the ellipsis.
void write_earlier_count(const LogCanvas& canvas, const LogRow& row, const LogColumn& first, Point corner) {
    const raft::Index count = std::min(row.last, first.index - 1) - row.snapshot.last;
    const float y = corner.y + canvas.height / 2;
    std::string text = "+" + std::to_string(count);
    if (row.snapshot.last > 0) {
        const Theme& theme = canvas.theme(row.snapshot.is_dimmed);
        const float size = 0.9F * canvas.text_size;
        draw_card_stack(canvas.scene, {corner.x, y - size / 2, size, size}, theme.entry_border, theme.surface);
    } else {
        text = canvas.view.catalog->fill("stage.more_entries", {{"count", std::to_string(count)}});
    }
    if (count > 0)
        write_number(canvas, {corner.x + first.x - kCountGap * canvas.text_size, y}, text, Align::Right, row.is_dimmed);
}

// Adds the hit area of an entry, and an outline if it is selected or hovered.
void add_entry_target(const LogCanvas& canvas, const Target& target, Rect box) {
    canvas.scene.hits.push_back({.target = target, .a = box.center(), .b = box.center(), .rect = box});
    const bool selected = canvas.view.selected == target;
    if (!selected && canvas.view.hovered != target) return;
    const float size = canvas.text_size;
    const Stroke outline{faded(canvas.themes.normal.text, selected ? 1 : 0.55F), (selected ? 0.16F : 0.11F) * size};
    canvas.scene.shapes.emplace_back(
        Box{.rect = grown(box, 0.22F * size), .rounding = 0.45F * size, .fill = kNone, .stroke = outline});
}

void draw_cell(const LogCanvas& canvas, LogCell cell, const LogColumn& column, Rect box) {
    const Theme& theme = canvas.theme(cell.is_dimmed);
    if (cell.has_halo) {
        draw_halo(canvas.scene, theme, grown(box, (canvas.view.selected ? 0.42F : 0.2F) * canvas.text_size),
                  canvas.text_size);
    }
    if (!column.shows_command) cell.entry.command.clear();
    draw_entry(canvas.scene, theme, cell.entry, box, canvas.text_size);
}

// Draws a lost entry, struck through. If its term does not fit, only the colour tells it.
void draw_removed_entry(const LogCanvas& canvas, const LogRow::Removed& removed, const EntrySymbol& entry, Rect box,
                        bool fits_text) {
    const Theme& theme = canvas.theme(removed.is_dimmed);
    const std::size_t first_shape = canvas.scene.shapes.size();
    // The text goes first when the entry fades, because pale text cannot be read.
    if (fits_text && removed.opacity >= 1) {
        draw_entry(canvas.scene, theme, entry, box, canvas.text_size);
    } else {
        const float rounding = std::min(canvas.gap(), box.width / 2);
        canvas.scene.shapes.emplace_back(Box{box, rounding, term_fill(theme, entry.term), {theme.trouble, 1}});
    }
    strike_through(canvas.scene, theme, box);
    fade(std::span(canvas.scene.shapes).subspan(first_shape), removed.opacity);
}

// Draws the lost entry of a table's cell, which shrinks towards the right edge. Returns the part that it leaves free.
Rect draw_removed_in_cell(const LogCanvas& canvas, const LogRow& row, const LogColumn& column, Rect cell) {
    constexpr float kHeightAtRest = 0.72F; // of the cell
    constexpr float kMinWidth = 3;         // in pixels
    const LogRow::Removed& removed = row.removed;
    EntrySymbol entry = removed.entry_at(column.index);
    const float wanted = width_beside_replacement(canvas, row, column.index);
    if (wanted > 0 || !column.shows_command) entry.command.clear();
    float width = cell.width;
    if (wanted > 0) {
        const raft::Term new_term = row.cell_at(column.index).entry.term;
        width = std::min(wanted, cell.width - entry_width({new_term}, canvas.height, canvas.text_size));
        if (width < kMinWidth) return cell;
    }
    const float min_height = std::min(cell.height, canvas.max_removed_height());
    const float height = std::lerp(cell.height, std::max(min_height, kHeightAtRest * cell.height), removed.fall);
    const float current_width = std::lerp(cell.width, width, removed.fall) * (wanted > 0 ? removed.opacity : 1);
    const Rect box{cell.right() - current_width, cell.center().y - height / 2, current_width, height};
    draw_removed_entry(canvas, removed, entry, box, current_width >= 0.8F * wanted);
    return {cell.x, cell.y, cell.width - current_width, cell.height};
}

// The outline keeps clear of the entry's own border, which says whether it is committed.
void draw_outline(const LogCanvas& canvas, const LogRow::Outline& outline, const LogColumns& columns, Point corner) {
    const LogColumn* column = columns.find(outline.index);
    if (column == nullptr) return;
    const float size = canvas.text_size;
    canvas.scene.shapes.emplace_back(
        Box{grown(box_of(canvas, *column, corner), 0.27F * size), 0.45F * size, kNone, {outline.color, 0.17F * size}});
}

// Writes the labels of a message's visible cells. A label that is wider than its cells grows away from the other one.
void write_message_labels(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner,
                          float right) {
    constexpr float kLabelGap = 0.6F; // relative to the text size
    const float y = corner.y - 0.6F * canvas.message_label_height();
    const raft::Index first_carried = std::max(row.message->index + 1, columns.columns.front().index);
    if (const LogColumn* column = columns.find(first_carried); column != nullptr && first_carried <= row.last) {
        const std::string label(canvas.view.catalog->get("opened.entries"));
        const float left = std::min(corner.x + column->x + canvas.gap(), right - number_width(canvas, label));
        write_number(canvas, {left, y}, label, Align::Left, /*is_dimmed=*/false);
        right = left - kLabelGap * canvas.text_size;
    }
    if (const LogColumn* column = columns.find(row.message->index)) {
        const std::string label(canvas.view.catalog->get(row.message->label_key));
        const float end = box_of(canvas, *column, corner).center().x + number_width(canvas, label) / 2;
        write_number(canvas, {std::min(end, right), y}, label, Align::Right, /*is_dimmed=*/false);
    }
}

// Draws a message's named entry if its index is not visible. It stands where the logs count their hidden entries, and
// has its index as a label.
void draw_hidden_named_entry(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner) {
    const raft::Index index = row.message->index;
    const float width = 1.6F * canvas.text_size;
    const LogColumn column{index, index < columns.columns.front().index ? 0 : columns.width - width, width};
    const Rect box = box_of(canvas, column, corner);
    draw_cell(canvas, row.cell_at(index), column, box);
    draw_outline(canvas, row.outline, {{column}}, corner);
    write_number(canvas, {box.center().x, corner.y - 0.6F * canvas.message_label_height()}, std::to_string(index),
                 Align::Center, /*is_dimmed=*/false);
}

} // namespace

const LogColumn* LogColumns::find(raft::Index index) const {
    const auto found = std::ranges::find(columns, index, &LogColumn::index);
    return found == columns.end() ? nullptr : &*found;
}

LogColumns log_columns(const LogCanvas& canvas, std::span<const LogRow> rows, float width, Commands commands,
                       raft::Index from) {
    LogColumns columns = ColumnLayout(canvas, rows, width, commands).columns(from);
    if (from > 0 || shows_highlighted_entries(canvas.view, rows, columns)) return columns;
    // A highlighted entry matters more than any command.
    LogColumns narrow = ColumnLayout(canvas, rows, width, commands, CommandNeed::Preferred).columns(from);
    return shows_highlighted_entries(canvas.view, rows, narrow) ? narrow : columns;
}

void draw_log_row(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner) {
    if (columns.columns.empty()) return;
    const LogColumn& first = columns.columns.front();
    const LogColumn& last = columns.columns.back();
    const auto box_up_to = [&](raft::Index index) {
        const LogColumn& end = *columns.find(std::clamp(index, first.index, last.index));
        return bounding_rect(box_of(canvas, first, corner), box_of(canvas, end, corner));
    };
    if (row.has_halo) {
        draw_halo(canvas.scene, canvas.themes.normal, grown(box_up_to(row.last), 0.2F * canvas.text_size),
                  canvas.text_size);
    }
    if (const LogRow::Snapshot& snapshot = row.snapshot; snapshot.last >= first.index) {
        draw_snapshot(canvas.scene, canvas.theme(snapshot.is_dimmed), snapshot.term, snapshot.text,
                      box_up_to(snapshot.last), canvas.text_size);
        add_entry_target(canvas, EntryTarget{row.node.node, snapshot.last}, box_up_to(snapshot.last));
    } else if (first.index > 1) {
        write_earlier_count(canvas, row, first, corner);
    }
    for (const LogColumn& column : columns.columns) {
        Rect box = box_of(canvas, column, corner);
        if (canvas.has_removed_in_cells && row.removed.contains(column.index) && column.index > row.snapshot.last)
            box = draw_removed_in_cell(canvas, row, column, box);
        if (!row.has_cell(column.index)) continue;
        if (box.width >= 0.5F * canvas.text_size) draw_cell(canvas, row.cell_at(column.index), column, box);
        add_entry_target(canvas, EntryTarget{row.node.node, column.index}, box);
    }
    if (row.last > last.index)
        write_later_count(canvas, box_of(canvas, last, corner), row.last - last.index, row.is_dimmed);
    draw_outline(canvas, row.outline, columns, corner);
}

void draw_message_row(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner,
                      float right) {
    if (columns.columns.empty()) return;
    for (const LogColumn& column : columns.columns) {
        if (row.has_cell(column.index))
            draw_cell(canvas, row.cell_at(column.index), column, box_of(canvas, column, corner));
    }
    const LogColumn& last = columns.columns.back();
    const raft::Index named = row.message->index;
    if (named > 0 && columns.find(named) == nullptr) draw_hidden_named_entry(canvas, row, columns, corner);
    if (named <= last.index && row.last > last.index)
        write_later_count(canvas, box_of(canvas, last, corner), row.last - last.index, row.is_dimmed);
    draw_outline(canvas, row.outline, columns, corner);
    write_message_labels(canvas, row, columns, corner, right);
}

void draw_indexes(const LogCanvas& canvas, const LogColumns& columns, Point at, bool is_snapshot, bool is_dimmed) {
    const float min_gap = columns.columns.size() > kMaxFullyNumbered ? 0.5F : 0.9F * kMinGap;
    // Go from right to left, and skip each index that would touch the one after it.
    float free_until = canvas.scene.area.right();
    for (auto column = columns.columns.rbegin(); column != columns.columns.rend(); ++column) {
        const bool is_range = is_snapshot && column + 1 == columns.columns.rend();
        std::string text = is_range ? covered_text(column->index) : std::to_string(column->index);
        const float x = at.x + column->x + column->width / 2;
        const float half = number_width(canvas, text) / 2;
        if (x + half > free_until) continue;
        free_until = x - half - min_gap * canvas.text_size;
        write_number(canvas, {x, at.y}, std::move(text), Align::Center, is_dimmed);
    }
}

void draw_removed_below(const LogCanvas& canvas, const LogRow& row, const LogColumns& columns, Point corner, float top,
                        float bottom) {
    const float height = bottom - top;
    const bool fits_text = height >= 1.1F * canvas.text_size;
    for (const LogColumn& column : columns.columns) {
        if (!row.removed.contains(column.index)) continue;
        EntrySymbol entry = row.removed.entry_at(column.index);
        if (!column.shows_command) entry.command.clear();
        const Rect cell = box_of(canvas, column, corner);
        const float wanted_width =
            std::max(1.6F * height, fits_text ? entry_width(entry, height, canvas.text_size) : 0);
        const float width = std::min(cell.width, wanted_width);
        const float fall = row.removed.fall;
        const Rect box{std::lerp(cell.x, cell.right() - width, fall), std::lerp(cell.y, top, fall),
                       std::lerp(cell.width, width, fall), std::lerp(cell.height, height, fall)};
        draw_removed_entry(canvas, row.removed, entry, box, fits_text);
    }
}

} // namespace render
