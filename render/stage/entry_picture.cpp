#include "render/stage/entry_picture.h"

#include <algorithm>
#include <string>
#include <utility>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/stage/annotations.h"
#include "render/stage/log_layout.h"
#include "render/text_layout.h"
#include "render/theme.h"
#include "render/view.h"

namespace render {

namespace {

bool is_configuration(const raft::Entry& entry) {
    return entry.command.op == raft::Op::Members;
}

// Returns the radius of an entry's corners: `ordinary`, or that of the round ends of a configuration.
float rounding_of(const raft::Entry& entry, Rect box, float ordinary) {
    return is_configuration(entry) ? std::min(box.width, box.height) / 2 : ordinary;
}

// A configuration has no corner for the check mark, and it is in effect before it is applied.
void draw_check_mark(const StageCanvas& canvas, const raft::Entry& entry, Rect box, Color color) {
    if (is_configuration(entry)) return;
    // Smaller in a flat box, to stay clear of the command.
    const float unit = std::min(canvas.em(0.11F), 0.062F * box.height);
    const Point at{box.right() - 4.6F * unit, box.y + 2.7F * unit};
    canvas.scene.shapes.emplace_back(
        Polyline{.points = {at, at + Point{1.2F * unit, 1.2F * unit}, at + Point{3.4F * unit, -1.2F * unit}},
                 .stroke = {color, 0.8F * unit}});
}

// The style of an entry, as described in the header.
struct EntryStyle {
    Color fill;
    Color text_color;
    bool dashed = false;
};

EntryStyle style_of(const Theme& theme, sim::Commitment commitment, const TermColors& term) {
    switch (commitment) {
        case sim::Commitment::Known: return {term.fill, term.on_fill};
        case sim::Commitment::NotKnownHere: return {pale_fill(theme, term), theme.text};
        case sim::Commitment::NotCommitted: break;
    }
    return {theme.surface, term.text, true};
}

// Returns the strength of the effect that shows that the node has just learned of the commit. It falls from 1 to 0.
float commit_effect_strength(const EntryState& state) {
    return state.commitment == sim::Commitment::Known ? 1 - state.fill_progress : 0;
}

// Draws the part of the box that the full colour has not filled yet. The corners are cut off to stay within the rounded
// corners of the box.
void draw_unfilled_part(const StageCanvas& canvas, const EntryState& state, Rect inside, float corner,
                        const TermColors& term) {
    if (commit_effect_strength(state) <= 0) return;
    const float left = inside.x + state.fill_progress * inside.width;
    const float right = inside.right();
    const float cut = std::min(corner, right - left);
    const float left_cut = std::max(0.0F, corner - (left - inside.x));
    canvas.scene.shapes.emplace_back(Polygon{.points = {{left, inside.y + left_cut},
                                                        {left + left_cut, inside.y},
                                                        {right - cut, inside.y},
                                                        {right, inside.y + corner},
                                                        {right, inside.bottom() - corner},
                                                        {right - cut, inside.bottom()},
                                                        {left + left_cut, inside.bottom()},
                                                        {left, inside.bottom() - left_cut}},
                                             .fill = just_committed_fill(term),
                                             .stroke = {}});
}

std::string term_text(const raft::Entry& entry) {
    return entry.term == 0 ? "?" : std::to_string(entry.term); // 0: unknown in an imported trace
}

void draw_text(const StageCanvas& canvas, Rect box, const std::string& text, float max_size, float padding,
               Color text_color) {
    const float width = text_width(text, max_size, Weight::Bold);
    const float size = std::min(max_size, max_size * (box.width - padding) / std::max(width, 1.0F));
    write(canvas.scene, {box.center().x, box.center().y + 0.5F * kCapHeight * size + canvas.em(0.06F)}, text,
          {size, Weight::Bold, Align::Center, text_color});
}

} // namespace

EntryState entry_state(const StageCanvas& canvas, const sim::Commitments& commitments, const EntryTarget& entry) {
    const sim::Server& server = canvas.world.servers[entry.node];
    const sim::RecentCommit& commit = server.recent.commit;
    const bool recent = commit.first <= entry.index && entry.index <= commit.last;
    return {commitments.status_of(entry.node, entry.index), server.up && entry.index <= server.node.last_applied,
            recent ? effect_progress(canvas.view, canvas.world.now, commit.at, kCommitDuration) : 1};
}

void draw_full_entry(const StageCanvas& canvas, const raft::Entry& entry, EntryState state, Rect box) {
    const Theme& theme = canvas.theme;
    const TermColors& term = term_colors(theme, entry.term);
    const EntryStyle style = style_of(theme, state.commitment, term);
    canvas.scene.shapes.emplace_back(Box{
        .rect = box,
        .rounding = rounding_of(entry, box, canvas.em(0.3F)),
        .fill = style.fill,
        .stroke = {term.fill, canvas.em(0.1F + 0.12F * commit_effect_strength(state)),
                   style.dashed ? canvas.em(0.26F) : 0, canvas.em(0.19F)},
    });
    draw_unfilled_part(canvas, state, grown(box, canvas.em(-0.05F)), rounding_of(entry, box, canvas.em(0.14F)), term);
    draw_text(canvas, box, short_command(entry.command), canvas.em(kNormalText * canvas.layout.lines.entry_text_scale),
              canvas.em(0.3F), style.text_color);
    if (state.applied) draw_check_mark(canvas, entry, box, style.text_color);
}

void draw_compact_entry(const StageCanvas& canvas, const raft::Entry& entry, EntryState state, Rect box) {
    const Theme& theme = canvas.theme;
    const TermColors& term = term_colors(theme, entry.term);
    const float line_width = canvas.em(0.08F);
    const EntryStyle style = style_of(theme, state.commitment, term);
    canvas.scene.shapes.emplace_back(Box{
        .rect = {box.x + line_width / 2, box.y + line_width / 2, box.width - line_width, box.height - line_width},
        .rounding = rounding_of(entry, grown(box, -line_width / 2), canvas.em(0.12F)),
        .fill = style.fill,
        .stroke = {term.fill, line_width, style.dashed ? canvas.em(0.22F) : 0, canvas.em(0.16F)},
    });
    draw_unfilled_part(canvas, state, grown(box, -line_width), rounding_of(entry, box, canvas.em(0.06F)), term);
    draw_text(canvas, box, term_text(entry), canvas.em(kNormalText), canvas.em(0.18F), style.text_color);
    if (state.applied) draw_check_mark(canvas, entry, box, style.text_color);
}

void draw_cell(const StageCanvas& canvas, const raft::Entry& entry, EntryState state, Rect box, const CellText& text) {
    const TermColors& term = term_colors(canvas.theme, entry.term);
    const float rounding = rounding_of(entry, box, 0.12F * std::min(box.width, box.height));
    canvas.scene.shapes.emplace_back(Box{.rect = box, .rounding = rounding, .fill = term.fill, .stroke = {}});
    draw_unfilled_part(canvas, state, box, rounding, term);
    if (state.applied) draw_check_mark(canvas, entry, box, term.on_fill);

    const auto write_in = [&](Rect part, const std::string& label, float max_size, Weight weight) {
        const float fitting = (part.width - canvas.em(0.25F)) / std::max(text_width(label, 1, weight), 0.1F);
        const float size = std::max(1.0F, std::min(max_size, fitting));
        write(canvas.scene, {part.center().x, part.center().y + 0.5F * kCapHeight * crisp_size(size)}, label,
              {size, weight, Align::Center, term.on_fill});
    };
    if (text.command_size <= 0) return write_in(box, term_text(entry), text.term_size, Weight::Bold);
    Rect term_part{box.x, box.y + 0.06F * box.height, box.width, 0.54F * box.height};
    Rect command_part{box.x, box.y + 0.56F * box.height, box.width, 0.38F * box.height};
    if (!text.stacked) {
        const float term_width = text_width(term_text(entry), text.term_size, Weight::Bold) + canvas.em(0.4F);
        term_part = {box.x + canvas.em(0.15F), box.y, term_width, box.height};
        command_part = {term_part.right(), box.y, box.right() - canvas.em(0.35F) - term_part.right(), box.height};
    }
    write_in(term_part, term_text(entry), text.term_size, Weight::Bold);
    write_in(command_part, short_command(entry.command), text.command_size, Weight::SemiBold);
}

void draw_hidden_counts(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row,
                        float size) {
    const raft::Index last = sim::log_of(canvas.world.servers[node]).last_index();
    const float y = row.center().y + 0.5F * kCapHeight * crisp_size(size);
    const float gap = 0.35F * size;
    const auto write_count = [&](float x, std::string text, Align align) {
        write(canvas.scene, {x, y}, std::move(text), {size, Weight::SemiBold, align, canvas.theme.muted_text});
    };
    if (const raft::Index earlier = std::min(last, columns.front().index - 1); earlier > 0)
        write_count(row.x - gap, earlier_entries_text(canvas, earlier), Align::Right);
    if (const LogColumn& end = columns.back(); last > end.index)
        write_count(end.x + end.width + gap, later_entries_text(canvas, last - end.index), Align::Left);
}

void draw_log_halos(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row,
                    float margin) {
    const raft::Index last = sim::log_of(canvas.world.servers[node]).last_index();
    Rect log = row;
    for (const LogColumn& column : columns) {
        if (column.index > last) break;
        const Rect box{column.x, row.y, column.width, row.height};
        log = bounding_rect(log, box);
        if (canvas.is_highlighted(EntryTarget{node, column.index}))
            draw_halo(canvas, grown(box, margin), canvas.em(0.3F));
    }
    if (canvas.is_highlighted(node, NodePart::Log)) draw_halo(canvas, grown(log, margin), canvas.em(0.3F));
}

void draw_entry_focus(const StageCanvas& canvas, const EntryTarget& entry, Rect box, float margin) {
    const bool selected = canvas.is_selected(entry);
    if (!selected && !canvas.is_hovered(entry)) return;
    canvas.scene.shapes.emplace_back(
        Box{.rect = grown(box, margin),
            .rounding = margin / 0.35F,
            .stroke = {faded(canvas.theme.text, selected ? 1 : 0.55F), canvas.em(selected ? 0.14F : 0.1F)}});
}

std::string snapshot_text(const sim::World& world, const raft::Snapshot& snapshot) {
    if (!sim::Capabilities(world).knows(sim::Detail::Value)) return "…";
    return "= " + short_number(snapshot.machine().value);
}

void draw_snapshot(const StageCanvas& canvas, const raft::Snapshot& snapshot, Rect box) {
    const TermColors& term = term_colors(canvas.theme, snapshot.last_term());
    const CardStyle cards{.offset = std::min(canvas.em(0.14F), 0.08F * box.height),
                          .rounding = canvas.em(0.3F),
                          .line_width = canvas.em(0.1F)};
    const Rect top = draw_card_stack(canvas.scene, box, cards, term.fill, canvas.theme.surface);
    const std::string text = snapshot_text(canvas.world, snapshot);
    const float available_width = top.width - canvas.em(0.3F);
    const float max_size = canvas.em(kNormalText * canvas.layout.lines.entry_text_scale);
    const float size =
        std::min(max_size, max_size * available_width / std::max(1.0F, text_width(text, max_size, Weight::Bold)));
    write(canvas.scene, {top.center().x, top.center().y + 0.5F * kCapHeight * size + canvas.em(0.06F)}, text,
          {size, Weight::Bold, Align::Center, term.on_fill});
}

void draw_snapshot(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row) {
    const raft::Snapshot& snapshot = sim::snapshot_of(canvas.world.servers[node]);
    const raft::Index first = columns.front().index;
    if (snapshot.last_index() < first) return;
    const LogColumn& last = columns[std::min<std::size_t>(snapshot.last_index() - first, columns.size() - 1)];
    const Rect box{row.x, row.y, last.x + last.width - row.x, row.height};
    draw_snapshot(canvas, snapshot, box);
    const EntryTarget target{node, snapshot.last_index()};
    draw_entry_focus(canvas, target, box, canvas.em(0.1F));
    canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .radius = 0, .rect = box});
}

} // namespace render
