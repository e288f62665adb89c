#include "render/stage/log_strip.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/commitment.h"
#include "raft/sim/log_of.h"
#include "render/pen.h"
#include "render/short_words.h"
#include "render/stage/entry_picture.h"
#include "render/stage/halo.h"
#include "render/stage/snapshot_picture.h"
#include "render/stage/tally_picture.h"
#include "render/stage/words.h"
#include "render/text_measure.h"
#include "render/text_sizes.h"

namespace render {

namespace {

// A log with its place on the stage.
struct Strip {
    const StageCanvas& canvas;
    raft::NodeId node;
    const LogLayout& layout;
    const LogWindow& window;
    Rect whole; // all entries, without the text below them
    sim::Commitments commitments;

    const raft::Log& log() const { return log_of(canvas.world.servers[node]); }
    const raft::Snapshot& snapshot() const { return sim::snapshot_of(canvas.world.servers[node]); }
    float baseline() const { return canvas.place(node).label.y + canvas.em(canvas.places.lines.position); }

    Rect box(raft::Index index) const {
        return {whole.x + window.lead + layout.left_of(window, index), whole.y, layout.width_of(window, index),
                whole.height};
    }
    raft::Index end() const { return window.first + window.shown; }
};

Strip strip_of(const StageCanvas& canvas, raft::NodeId node, const LogLayout& layout) {
    const LogWindow& window = layout.windows[node];
    const NodePlace& place = canvas.place(node);
    const LabelLines& lines = canvas.places.lines;
    const float width = layout.width(window);
    const float left = place.side == Side::Right ? place.label.x : place.label.right() - width;
    return {canvas,
            node,
            layout,
            window,
            {left, place.label.y + canvas.em(lines.strip), width, canvas.em(lines.entry_height)},
            sim::Commitments(canvas.world)};
}

void draw_entry(const Strip& strip, raft::Index index) {
    const Rect box = strip.box(index);
    const EntryTarget target{strip.node, index};
    const EntryState state = entry_state(strip.canvas, strip.commitments, target);
    const auto draw = strip.layout.compact ? draw_compact_entry : draw_full_entry;
    // When comparing with another world, each entry is dimmed or not on its own, depending on whether it differs.
    const bool by_itself = strip.canvas.view.beside != nullptr;
    const StageCanvas canvas = by_itself ? strip.canvas.for_thing(target) : strip.canvas;
    if (index == strip.snapshot().last_index()) {
        draw_snapshot(canvas, strip.snapshot(), box);
    } else {
        draw(canvas, strip.log().at(index), state, box);
    }
    draw_entry_focus(strip.canvas, target, box, strip.canvas.em(strip.layout.compact ? 0.07F : 0.14F));
    // Compact cells include half of the gaps, so that the mouse is always over one of them.
    const float more = strip.layout.compact ? strip.layout.gap / 2 : 0;
    strip.canvas.scene.hits.push_back({.target = target,
                                       .a = {},
                                       .b = {},
                                       .reach = 0,
                                       .rect = Rect{box.x - more, box.y, box.width + 2 * more, box.height}});
}

// The highest visible index of all logs, so that the text below them follows the same rule everywhere.
raft::Index highest_index(const LogLayout& layout) {
    raft::Index highest = 1;
    for (const LogWindow& window : layout.windows) {
        if (window.shown > 0) highest = std::max<raft::Index>(highest, window.first + window.shown - 1);
    }
    return highest;
}

// The size of the indexes below the entries. Below narrow cells they are smaller, so that more of them fit. When
// presenting, they keep their size and some are left out instead.
float position_size(const Strip& strip) {
    const StageCanvas& canvas = strip.canvas;
    const float remark = remark_size(canvas);
    if (!strip.layout.compact || canvas.view.presenting) return remark;
    constexpr float kLeast = 0.62F; // em
    const float pitch = strip.layout.entry + strip.layout.gap - canvas.em(0.14F);
    const float widest = text_width(std::to_string(highest_index(strip.layout)), 1, Weight::Regular);
    const float wanted = std::clamp(pitch / widest, canvas.em(kLeast), remark);
    // Use the nearest crisp size that is not wider.
    constexpr float kStep = 0.4F;
    float size = wanted;
    while (crisp_size(size) > wanted + 0.05F && size > canvas.em(kLeast))
        size -= kStep;
    return std::max(size, canvas.em(kLeast));
}

// Darker text on a halo.
Ink position_ink(const Strip& strip, raft::Index index) {
    const StageCanvas& canvas = strip.canvas;
    const bool pointed =
        canvas.is_highlighted(EntryTarget{strip.node, index}) || canvas.is_highlighted(strip.node, NodePart::Log);
    return {position_size(strip), Weight::Regular, Align::Center,
            pointed ? canvas.theme.text : canvas.theme.muted_text};
}

float index_width(const Strip& strip, raft::Index index) {
    return text_width(std::to_string(index), crisp_size(position_size(strip)), Weight::Regular);
}

// Index and term below an entry.
void draw_position(const Strip& strip, raft::Index index) {
    const StageCanvas& canvas = strip.canvas;
    const Rect box = strip.box(index);
    const bool covered = index == strip.snapshot().last_index();
    std::string text = covered ? covered_text(index) : std::to_string(index);
    const raft::Term term = strip.log().term_at(index);
    if (term != 0 && !covered) text += "·t" + std::to_string(term); // 0: not told
    const float size = position_size(strip);
    if (text_width(text, size, Weight::Regular) > box.width + canvas.em(0.2F)) text = std::to_string(index);
    write_clear(canvas, {box.center().x, strip.baseline()}, std::move(text), position_ink(strip, index));
}

// The rectangle of an entry or of all entries, including the text below.
Rect with_position(const Strip& strip, Rect box) {
    const StageCanvas& canvas = strip.canvas;
    const float beside = canvas.em(0.16F);
    const LabelLines& lines = canvas.places.lines;
    constexpr float kBelow = 0.52F;
    return {box.x - beside, box.y - canvas.em(0.16F), box.width + 2 * beside,
            canvas.em(lines.position - lines.strip + kBelow)};
}

void highlight(const Strip& strip, raft::Index index) {
    const StageCanvas& canvas = strip.canvas;
    Rect box = strip.box(index);
    if (strip.layout.compact) {
        // If the index is wider than its cell, the halo extends slightly over the next cells.
        const float more = std::max(0.0F, (index_width(strip, index) - box.width) / 2) - canvas.em(0.06F);
        box = {box.x - more, box.y, box.width + 2 * more, box.height};
    }
    const EntryTarget target{strip.node, index};
    const bool focused = canvas.is_selected(target) || canvas.is_hovered(target);
    const Rect all = grown(with_position(strip, box), focused ? canvas.em(0.16F) : 0); // outside the focus outline
    halo_around(canvas, all, canvas.em(strip.layout.compact ? 0.3F : 0.45F));
    const bool dots_below = !strip.layout.compact && has_tally(canvas, strip.node, strip.log().last_index());
    if (!dots_below) point_at_entry(canvas, all, canvas.place(strip.node).label);
}

void draw_words(const Strip& strip) {
    const StageCanvas& canvas = strip.canvas;
    const float y = strip.whole.center().y + 0.5F * kCapHeight * remark_size(canvas);
    const bool pointed = canvas.is_highlighted(strip.node, NodePart::Log);
    const auto word = [&](float x, std::string text, Align align) {
        write_clear(
            canvas, {x, y}, std::move(text),
            {remark_size(canvas), Weight::SemiBold, align, pointed ? canvas.theme.text : canvas.theme.muted_text});
    };
    if (strip.window.earlier() > 0 && strip.snapshot()) { // its sign stands in the place of the dots
        const float width = canvas.em(0.8F);
        const Rect sign{strip.whole.x, strip.whole.center().y - width / 2, width, width};
        pile(canvas.scene, sign, term_colors(canvas.theme, strip.snapshot().last_term()).fill, canvas.theme.surface);
        const raft::Index between = strip.window.earlier() - strip.snapshot().last_index();
        if (between > 0) word(sign.right() + canvas.em(0.1F), "+" + std::to_string(between), Align::Left);
    } else if (strip.window.earlier() > 0) {
        word(strip.whole.x, earlier_entries(canvas, strip.window.earlier()), Align::Left);
    }
    if (strip.window.later > 0) word(strip.whole.right(), later_entries(canvas, strip.window.later), Align::Right);
}

void draw_full(const Strip& strip) {
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        if (strip.canvas.is_highlighted(EntryTarget{strip.node, i})) highlight(strip, i);
    }
    draw_words(strip);
    bool first = true;
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        draw_entry(strip, i);
        const bool tally = has_tally(strip.canvas, strip.node, i);
        if (tally) draw_tally(strip.canvas, strip.node, i, strip.box(i), std::exchange(first, false));
        if (!tally || !tally_for_position(strip.canvas.places)) draw_position(strip, i);
    }
}

// The distance between two written indexes: 1, or if there is no room, 5, 10, 50, 100 and so on.
raft::Index step_of_indices(const Strip& strip, float apart) {
    const float pitch = strip.layout.entry + strip.layout.gap;
    const float wanted = index_width(strip, highest_index(strip.layout)) + apart;
    raft::Index step = 1;
    for (raft::Index factor = 5; static_cast<float>(step) * pitch < wanted; factor = factor == 5 ? 2 : 5)
        step *= factor;
    return step;
}

// Writes the indexes below compact cells. If there is no room for all: those of highlighted, selected or hovered
// entries, the first and the last one, and the multiples of a number that is the same below all logs.
void draw_indices(const Strip& strip, const std::vector<raft::Index>& looked_at) {
    const StageCanvas& canvas = strip.canvas;
    const float apart = canvas.em(0.14F);
    const raft::Index step = step_of_indices(strip, apart);
    std::vector<raft::Index> wanted = looked_at;
    wanted.push_back(strip.end() - 1);
    wanted.push_back(strip.window.first);
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        if (i % step == 0) wanted.push_back(i);
    }
    std::vector<raft::Index> drawn;
    for (const raft::Index index : wanted) {
        const float x = strip.box(index).center().x;
        const bool touches = std::any_of(drawn.begin(), drawn.end(), [&](raft::Index other) {
            const float widths = index_width(strip, index) + index_width(strip, other);
            return std::abs(strip.box(other).center().x - x) < widths / 2 + apart;
        });
        if (touches) continue;
        write_clear(canvas, {x, strip.baseline()}, std::to_string(index), position_ink(strip, index));
        drawn.push_back(index);
    }
}

// Draws highlighted, selected and hovered cells last, on top of their neighbours.
void draw_compact(const Strip& strip) {
    const StageCanvas& canvas = strip.canvas;
    std::vector<raft::Index> pointed;
    std::vector<raft::Index> focused;
    draw_words(strip);
    for (raft::Index i = strip.window.first; i < strip.end(); ++i) {
        const EntryTarget target{strip.node, i};
        if (canvas.is_highlighted(target)) {
            pointed.push_back(i);
        } else if (canvas.is_selected(target) || canvas.is_hovered(target)) {
            focused.push_back(i);
        } else {
            draw_entry(strip, i);
        }
    }
    for (const raft::Index i : pointed)
        highlight(strip, i);
    pointed.insert(pointed.end(), focused.begin(), focused.end());
    for (const raft::Index i : pointed)
        draw_entry(strip, i);
    draw_indices(strip, pointed);
}

// An empty log is only drawn (as text) if it is highlighted.
void draw_empty(const StageCanvas& canvas, raft::NodeId node) {
    if (!canvas.is_highlighted(node, NodePart::Log)) return;
    const NodePlace& place = canvas.place(node);
    const LabelLines& lines = canvas.places.lines;
    const std::string word(canvas.words.get("stage.empty_log"));
    const float size = crisp_size(canvas.em(kText));
    const float inside = canvas.em(0.35F);
    const float width = text_width(word, size, Weight::SemiBold) + 2 * inside;
    const float left = place.side == Side::Right ? place.label.x : place.label.right() - width;
    const Rect box{left, place.label.y + canvas.em(lines.strip), width, canvas.em(lines.entry_height)};
    halo_around(canvas, box, canvas.em(0.45F));
    write(canvas.scene, {box.x + inside, box.center().y + 0.5F * kCapHeight * size}, word,
          {size, Weight::SemiBold, Align::Left, canvas.theme.text});
}

} // namespace

void draw_log(const StageCanvas& stage, raft::NodeId node, const LogLayout& layout) {
    const StageCanvas canvas = stage.for_thing(NodeTarget{node});
    if (canvas.places.lines.strip <= 0) return;
    draw_joint_votes(canvas, node);
    if (layout.windows[node].shown == 0) return draw_empty(canvas, node);
    const Strip strip = strip_of(canvas, node, layout);
    if (canvas.is_highlighted(node, NodePart::Log))
        halo_around(canvas, with_position(strip, strip.whole), canvas.em(0.45F));
    if (layout.compact) {
        draw_compact(strip);
    } else {
        draw_full(strip);
    }
}

} // namespace render
