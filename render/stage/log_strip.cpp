#include "render/stage/log_strip.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/logs.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/stage/annotations.h"
#include "render/stage/canvas.h"
#include "render/stage/entry_picture.h"
#include "render/stage/tally_picture.h"
#include "render/text_layout.h"

namespace render {

namespace {

// A log and its position on the stage.
struct Strip {
    const StageCanvas& canvas;
    raft::NodeId node;
    const LogLayout& layout;
    const LogWindow& window;
    Rect bounds; // all entries, without the text below them
    sim::Commitments commitments;

    const raft::Log& log() const { return log_of(canvas.world.servers[node]); }
    const raft::Snapshot& snapshot() const { return sim::snapshot_of(canvas.world.servers[node]); }
    float baseline() const { return canvas.layout_of(node).label.y + canvas.em(canvas.layout.lines.index_line); }

    Rect box(raft::Index index) const {
        return {bounds.x + window.leading_width + layout.left_of(window, index), bounds.y,
                layout.width_of(window, index), bounds.height};
    }
    raft::Index end() const { return window.first + window.visible_count; }
};

Strip strip_of(const StageCanvas& canvas, raft::NodeId node, const LogLayout& layout) {
    const LogWindow& window = layout.windows[node];
    const NodeLayout& node_layout = canvas.layout_of(node);
    const LabelLines& lines = canvas.layout.lines;
    const float width = layout.width(window);
    const float left = node_layout.side == Side::Right ? node_layout.label.x : node_layout.label.right() - width;
    return {canvas,
            node,
            layout,
            window,
            {left, node_layout.label.y + canvas.em(lines.entry_row), width, canvas.em(lines.entry_height)},
            sim::Commitments(canvas.world)};
}

void draw_entry(const Strip& strip, raft::Index index) {
    const Rect box = strip.box(index);
    const EntryTarget target{strip.node, index};
    const EntryState state = entry_state(strip.canvas, strip.commitments, target);
    const auto draw = strip.layout.shows_command(strip.canvas, target) ? draw_full_entry : draw_compact_entry;
    // When comparing with another world, each entry is dimmed or not on its own, depending on whether it differs.
    const bool dims_individually = strip.canvas.view.compared_with != nullptr;
    const StageCanvas canvas = dims_individually ? strip.canvas.for_target(target) : strip.canvas;
    if (index == strip.snapshot().last_index()) {
        draw_snapshot(canvas, strip.snapshot(), box);
    } else {
        draw(canvas, strip.log().at(index), state, box);
    }
    draw_entry_focus(strip.canvas, target, box, strip.canvas.em(strip.layout.compact ? 0.07F : 0.14F));
    // Compact cells include half of the gaps, so that the mouse is always over one of them.
    const float extra = strip.layout.compact ? strip.layout.gap / 2 : 0;
    strip.canvas.scene.hits.push_back({.target = target,
                                       .a = {},
                                       .b = {},
                                       .radius = 0,
                                       .rect = Rect{box.x - extra, box.y, box.width + 2 * extra, box.height}});
}

// The highest visible index of all logs, so that the text below them follows the same rule everywhere.
raft::Index highest_index(const LogLayout& layout) {
    raft::Index highest = 1;
    for (const LogWindow& window : layout.windows) {
        if (window.visible_count > 0) highest = std::max<raft::Index>(highest, window.first + window.visible_count - 1);
    }
    return highest;
}

// The size of the indexes below the entries. Below narrow cells they are smaller, so that more of them fit. When
// presenting, they keep their size and some are left out instead.
float index_font_size(const Strip& strip) {
    const StageCanvas& canvas = strip.canvas;
    const float max_size = small_text_size(canvas);
    if (!strip.layout.compact || canvas.view.presenting) return max_size;
    constexpr float kMinSize = 0.62F; // em
    const float pitch = strip.layout.entry_width + strip.layout.gap - canvas.em(0.14F);
    const float widest = text_width(std::to_string(highest_index(strip.layout)), 1, Weight::Regular);
    const float fitting_size = std::clamp(pitch / widest, canvas.em(kMinSize), max_size);
    // Use the nearest crisp size that is not wider.
    constexpr float kStep = 0.4F;
    float size = fitting_size;
    while (crisp_size(size) > fitting_size + 0.05F && size > canvas.em(kMinSize))
        size -= kStep;
    return std::max(size, canvas.em(kMinSize));
}

// The text is darker on a halo.
TextFormat index_text_style(const Strip& strip, raft::Index index) {
    const StageCanvas& canvas = strip.canvas;
    const bool highlighted =
        canvas.is_highlighted(EntryTarget{strip.node, index}) || canvas.is_highlighted(strip.node, NodePart::Log);
    return {index_font_size(strip), Weight::Regular, Align::Center,
            highlighted ? canvas.theme.text : canvas.theme.muted_text};
}

float index_width(const Strip& strip, raft::Index index) {
    return text_width(std::to_string(index), crisp_size(index_font_size(strip)), Weight::Regular);
}

// Draws the index and term below an entry.
void draw_index_and_term(const Strip& strip, raft::Index index) {
    const StageCanvas& canvas = strip.canvas;
    const Rect box = strip.box(index);
    const bool is_snapshot = index == strip.snapshot().last_index();
    std::string text = is_snapshot ? covered_text(index) : std::to_string(index);
    const raft::Term term = strip.log().term_at(index);
    if (term != 0 && !is_snapshot && strip.layout.shows_command(canvas, {strip.node, index}))
        text += "·t" + std::to_string(term); // 0: not reported by an imported trace
    const float size = index_font_size(strip);
    if (text_width(text, size, Weight::Regular) > box.width + canvas.em(0.2F)) text = std::to_string(index);
    write_over_links(canvas, {box.center().x, strip.baseline()}, std::move(text), index_text_style(strip, index));
}

// The rectangle of an entry or of all entries, including the text below.
Rect with_index_line(const Strip& strip, Rect box) {
    const StageCanvas& canvas = strip.canvas;
    const float padding = canvas.em(0.16F);
    const LabelLines& lines = canvas.layout.lines;
    constexpr float kBottomPadding = 0.52F;
    return {box.x - padding, box.y - canvas.em(0.16F), box.width + 2 * padding,
            canvas.em(lines.index_line - lines.entry_row + kBottomPadding)};
}

void draw_entry_highlight(const Strip& strip, raft::Index index) {
    const StageCanvas& canvas = strip.canvas;
    Rect box = strip.box(index);
    if (strip.layout.compact) {
        // If the index is wider than its cell, the halo extends slightly over the next cells.
        const float extra = std::max(0.0F, (index_width(strip, index) - box.width) / 2) - canvas.em(0.06F);
        box = {box.x - extra, box.y, box.width + 2 * extra, box.height};
    }
    const EntryTarget target{strip.node, index};
    const bool focused = canvas.is_selected(target) || canvas.is_hovered(target);
    const Rect halo = grown(with_index_line(strip, box), focused ? canvas.em(0.16F) : 0); // outside the focus outline
    draw_halo(canvas, halo, canvas.em(strip.layout.compact ? 0.3F : 0.45F));
    const bool has_tally_below = !strip.layout.compact && has_tally(canvas, strip.node, strip.log().last_index());
    if (!has_tally_below) point_at_entry(canvas, halo, canvas.layout_of(strip.node).label);
}

void draw_hidden_counts(const Strip& strip) {
    const StageCanvas& canvas = strip.canvas;
    const float y = strip.bounds.center().y + 0.5F * kCapHeight * small_text_size(canvas);
    const bool highlighted = canvas.is_highlighted(strip.node, NodePart::Log);
    const auto write_count = [&](float x, std::string text, Align align) {
        write_over_links(canvas, {x, y}, std::move(text),
                         {small_text_size(canvas), Weight::SemiBold, align,
                          highlighted ? canvas.theme.text : canvas.theme.muted_text});
    };
    if (strip.window.earlier_count() > 0 && strip.snapshot()) { // the snapshot icon replaces the ellipsis
        const float width = canvas.em(0.8F);
        const Rect icon{strip.bounds.x, strip.bounds.center().y - width / 2, width, width};
        draw_card_stack(canvas.scene, icon, term_colors(canvas.theme, strip.snapshot().last_term()).fill,
                        canvas.theme.surface);
        const raft::Index hidden_count = strip.window.earlier_count() - strip.snapshot().last_index();
        if (hidden_count > 0)
            write_count(icon.right() + canvas.em(0.1F), "+" + std::to_string(hidden_count), Align::Left);
    } else if (strip.window.earlier_count() > 0) {
        write_count(strip.bounds.x, earlier_entries_text(canvas, strip.window.earlier_count()), Align::Left);
    }
    if (strip.window.later_count > 0)
        write_count(strip.bounds.right(), later_entries_text(canvas, strip.window.later_count), Align::Right);
}

void draw_full(const Strip& strip) {
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        if (strip.canvas.is_highlighted(EntryTarget{strip.node, i})) draw_entry_highlight(strip, i);
    }
    draw_hidden_counts(strip);
    bool is_first_tally = true;
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        draw_entry(strip, i);
        const bool shows_tally = has_tally(strip.canvas, strip.node, i);
        if (shows_tally) draw_tally(strip.canvas, strip.node, i, strip.box(i), std::exchange(is_first_tally, false));
        if (!shows_tally || !tally_replaces_index(strip.canvas.layout)) draw_index_and_term(strip, i);
    }
}

// Returns the interval between two written indexes: 1, or if they do not fit, 5, 10, 50, 100 and so on.
raft::Index index_step(const Strip& strip, float gap) {
    const float pitch = strip.layout.entry_width + strip.layout.gap;
    const float min_distance = index_width(strip, highest_index(strip.layout)) + gap;
    raft::Index step = 1;
    for (raft::Index factor = 5; static_cast<float>(step) * pitch < min_distance; factor = factor == 5 ? 2 : 5)
        step *= factor;
    return step;
}

// Writes the indexes below compact cells. If not all fit, writes those of highlighted, selected or hovered entries, the
// first and the last one, and the multiples of a step that is the same for all logs.
void draw_indices(const Strip& strip, const std::vector<raft::Index>& focused) {
    const StageCanvas& canvas = strip.canvas;
    const float gap = canvas.em(0.14F);
    const raft::Index step = index_step(strip, gap);
    std::vector<raft::Index> candidates = focused;
    candidates.push_back(strip.end() - 1);
    candidates.push_back(strip.window.first);
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        if (i % step == 0) candidates.push_back(i);
    }
    std::vector<raft::Index> drawn;
    for (const raft::Index index : candidates) {
        const float x = strip.box(index).center().x;
        const bool touches = std::any_of(drawn.begin(), drawn.end(), [&](raft::Index other) {
            const float total_width = index_width(strip, index) + index_width(strip, other);
            return std::abs(strip.box(other).center().x - x) < total_width / 2 + gap;
        });
        if (touches) continue;
        write_over_links(canvas, {x, strip.baseline()}, std::to_string(index), index_text_style(strip, index));
        drawn.push_back(index);
    }
}

// Draws highlighted, selected and hovered cells last, on top of their neighbours.
void draw_compact(const Strip& strip) {
    const StageCanvas& canvas = strip.canvas;
    std::vector<raft::Index> highlighted;
    std::vector<raft::Index> focused;
    draw_hidden_counts(strip);
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        const EntryTarget target{strip.node, i};
        if (canvas.is_highlighted(target)) {
            highlighted.push_back(i);
        } else if (canvas.is_selected(target) || canvas.is_hovered(target)) {
            focused.push_back(i);
        } else {
            draw_entry(strip, i);
        }
    }
    for (const raft::Index i : highlighted)
        draw_entry_highlight(strip, i);
    highlighted.insert(highlighted.end(), focused.begin(), focused.end());
    for (const raft::Index i : highlighted)
        draw_entry(strip, i);
    draw_indices(strip, highlighted);
}

// An empty log is only drawn (as text) if it is highlighted.
void draw_empty(const StageCanvas& canvas, raft::NodeId node) {
    if (!canvas.is_highlighted(node, NodePart::Log)) return;
    const NodeLayout& node_layout = canvas.layout_of(node);
    const LabelLines& lines = canvas.layout.lines;
    const std::string text(canvas.catalog.get("stage.empty_log"));
    const float size = crisp_size(canvas.em(kNormalText));
    const float padding = canvas.em(0.35F);
    const float width = text_width(text, size, Weight::SemiBold) + 2 * padding;
    const float left = node_layout.side == Side::Right ? node_layout.label.x : node_layout.label.right() - width;
    const Rect box{left, node_layout.label.y + canvas.em(lines.entry_row), width, canvas.em(lines.entry_height)};
    draw_halo(canvas, box, canvas.em(0.45F));
    write(canvas.scene, {box.x + padding, box.center().y + 0.5F * kCapHeight * size}, text,
          {size, Weight::SemiBold, Align::Left, canvas.theme.text});
}

} // namespace

void draw_log(const StageCanvas& base_canvas, raft::NodeId node, const LogLayout& layout) {
    const StageCanvas canvas = base_canvas.for_target(NodeTarget{node});
    if (canvas.layout.lines.entry_row <= 0) return;
    draw_joint_votes(canvas, node);
    if (layout.windows[node].visible_count == 0) return draw_empty(canvas, node);
    const Strip strip = strip_of(canvas, node, layout);
    if (canvas.is_highlighted(node, NodePart::Log))
        draw_halo(canvas, with_index_line(strip, strip.bounds), canvas.em(0.45F));
    if (layout.compact) {
        draw_compact(strip);
    } else {
        draw_full(strip);
    }
}

} // namespace render
