#include "render/scene/symbols.h"

#include <algorithm>

#include "raft/sim/membership.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// Relative to the size of an entry's command.
constexpr float kEntryPadding = 0.42F;
constexpr float kTermPadding = 0.12F; // of an entry without a command
constexpr float kCommandGap = 0.4F;
constexpr float kMinStackedHeight = 2.9F; // of an entry whose command is below its term

std::string digits_of(const EntrySymbol& entry) {
    return entry.term == 0 ? "?" : std::to_string(entry.term);
}

bool is_stacked(float height, float text_size) {
    return height >= kMinStackedHeight * text_size;
}

// Returns the font size of an entry's term. It grows with the box, and is never smaller than that of the command.
float term_size_for(float height, float text_size) {
    return crisp_size(std::max({text_size, std::min(0.64F * height, 1.4F * text_size), 0.44F * height}));
}

// Writes bold text in the middle of the box, smaller than `size` if it is too wide.
void write_to_fit(Scene& scene, Rect box, const std::string& text, float size, Color color) {
    write_centered(scene, box.center(), text, fitted({size, Weight::Bold, Align::Center, color}, text, box.width));
}

float node_name_size(float radius) {
    return std::min(1.42F * radius, 20 + 0.6F * radius);
}

Stroke entry_stroke(const Theme& theme, const EntrySymbol& entry, Rect box) {
    const float unit = std::max(1.0F, 0.75F + 0.016F * box.height);
    // In a narrow cell, a thick border would leave no space for the term.
    const float solid = std::clamp(0.085F * box.width, 1.2F, 1.8F * unit);
    switch (entry.border) {
        case EntryBorder::Dashed: return {theme.entry_border, unit, 3 * unit, 2.6F * unit};
        case EntryBorder::Solid: return {theme.entry_border, solid + 2 * entry.flash * unit};
        case EntryBorder::Plain: break;
    }
    return {faded(theme.link, 0.7F), 1};
}

Stroke node_stroke(const NodeSymbol& node, Color color, float width) {
    if (!node.is_member && node.role != DisplayedRole::Stopped)
        return {.color = color, .width = 1.4F * width, .dash = 1.4F * width, .gap = 2.4F * width};
    if (node.role == DisplayedRole::Candidate)
        return {.color = color, .width = 1.7F * width, .dash = 4 * width, .gap = 2.2F * width};
    return {color, node.role == DisplayedRole::Leader ? 2.3F * width : width};
}

Color node_fill(const Theme& theme, const NodeSymbol& node) {
    const bool is_hollow = node.role == DisplayedRole::Follower && !node.is_member;
    return is_hollow ? theme.background : colors_of(theme, node.role).fill;
}

// If a rule is disabled, a committed entry can be overwritten. The node's commit index then covers an entry that the
// node has neither committed nor applied.
bool replaces_committed_entry(const sim::Server& server, raft::Index index) {
    const sim::RecentRemoval& removal = server.recent.removal;
    const bool was_committed =
        removal.first <= index && index <= removal.commit_index && index - removal.first < removal.entries.size();
    return was_committed && removal.at >= server.up_since &&
           removal.entries.entries()[index - removal.first] != sim::log_of(server).at(index);
}

} // namespace

EntryBorder border_of(const sim::World& world, const sim::AuthoritativeLog& logs, const EntryTarget& entry) {
    const bool is_known = logs.commitments().status_of(entry.node, entry.index) == sim::Commitment::Known;
    return is_known && !replaces_committed_entry(world.servers[entry.node], entry.index) ? EntryBorder::Solid
                                                                                         : EntryBorder::Dashed;
}

EntrySymbol symbol_of(const raft::Entry& entry, const sim::NodeNames& names, EntryBorder border) {
    return {.term = entry.term,
            .command = short_command(entry.command, names),
            .is_configuration = entry.command.op == raft::Op::Members,
            .border = border};
}

float entry_width(const EntrySymbol& entry, float height, float text_size) {
    if (entry.command.empty())
        return text_width(digits_of(entry), 1.15F * text_size, Weight::Bold) + 2 * kTermPadding * text_size;
    const float term = text_width(digits_of(entry), term_size_for(height, text_size), Weight::Bold);
    const float command = text_width(entry.command, crisp_size(text_size), Weight::SemiBold);
    const float padding = 2 * kEntryPadding * text_size;
    if (!is_stacked(height, text_size)) return term + kCommandGap * text_size + command + padding;
    return std::max(term, command) + padding + (entry.is_configuration ? 0.3F * height : 0);
}

void draw_entry(Scene& scene, const Theme& theme, const EntrySymbol& entry, Rect box, float text_size) {
    const float shorter_side = std::min(box.width, box.height);
    const float rounding = entry.is_configuration ? shorter_side / 2 : 2 + 0.07F * shorter_side;
    scene.shapes.emplace_back(Box{box, rounding, term_fill(theme, entry.term), entry_stroke(theme, entry, box)});
    const std::string digits = digits_of(entry);
    const TextFormat term{term_size_for(box.height, text_size), Weight::Bold, Align::Center, theme.text};
    if (entry.command.empty() || box.width + 0.5F < entry_width(entry, box.height, text_size)) {
        write_to_fit(scene, grown(box, -kTermPadding * text_size), digits, term.size, theme.text);
        return;
    }

    const TextFormat command{crisp_size(text_size), Weight::SemiBold, Align::Center, theme.text};
    const float gap = kCommandGap * text_size;
    // Each of the two texts moves off the centre by half of the other.
    const auto half_of = [&](const std::string& text, const TextFormat& format) {
        return is_stacked(box.height, text_size) ? Point{0, (kCapHeight * format.size + gap) / 2}
                                                 : Point{(text_width(text, format.size, format.weight) + gap) / 2, 0};
    };
    write_centered(scene, box.center() - half_of(entry.command, command), digits, term);
    write_centered(scene, box.center() + half_of(digits, term), entry.command, command);
}

void draw_snapshot(Scene& scene, const Theme& theme, raft::Term term, const std::string& text, Rect box,
                   float text_size) {
    const CardStyle cards{.offset = std::min(0.16F * text_size, 0.08F * box.height),
                          .rounding = 0.25F * text_size,
                          .line_width = 0.1F * text_size};
    const Rect top = draw_card_stack(scene, box, cards, theme.entry_border, term_fill(theme, term), theme.surface);
    write_to_fit(scene, grown(top, -kTermPadding * text_size), text, std::max(text_size, 0.4F * box.height),
                 theme.text);
}

void strike_through(Scene& scene, const Theme& theme, Rect box) {
    const float overhang = 0.06F * box.height;
    scene.shapes.emplace_back(Line{{box.x - overhang, box.bottom()},
                                   {box.right() + overhang, box.y},
                                   {theme.trouble, 1.2F + 0.035F * box.height}});
    scene.struck.push_back(box);
}

Rect term_plate(const std::string& text, Point center, float text_size) {
    return rect_around(center, text_width(text, crisp_size(text_size), Weight::SemiBold) + 0.6F * text_size,
                       1.3F * text_size);
}

void draw_term(Scene& scene, const Theme& theme, raft::Term term, const std::string& text, Point center,
               float text_size) {
    scene.shapes.emplace_back(Box{term_plate(text, center, text_size), 0.32F * text_size, term_fill(theme, term), {}});
    write_centered(scene, center, text, {text_size, Weight::SemiBold, Align::Center, theme.text});
}

NodeSymbol symbol_of(const sim::World& world, raft::NodeId node) {
    return {node, displayed_role_of(world.servers[node]), sim::membership_of(world, node) == sim::Membership::Member};
}

void draw_node_body(Scene& scene, const Theme& theme, const NodeSymbol& node, Point center, float radius,
                    float line_width) {
    const RoleColors colors = colors_of(theme, node.role);
    scene.shapes.emplace_back(
        Circle{center, radius, node_fill(theme, node), node_stroke(node, colors.line, line_width)});
    if (node.role != DisplayedRole::Stopped) return;
    const Stroke hatching{faded(colors.line, 0.3F), std::max(1.0F, 0.7F * line_width)};
    scene.shapes.emplace_back(
        Circle{.center = center, .radius = radius, .fill = kNone, .stroke = hatching, .hatched = true});
}

void draw_node_symbol(Scene& scene, const Theme& theme, const NodeSymbol& node, const std::string& name, Point center,
                      float radius, float width) {
    const float line_width = 0.7F + 0.035F * radius;
    const Rect box = rect_around(center, std::max(width, 2 * radius), 2 * radius);
    const bool is_circle = box.width < box.height + 1;
    Color color = node.role == DisplayedRole::Leader ? theme.leader_text : theme.text;
    if (is_circle) {
        draw_node_body(scene, theme, node, center, radius, line_width);
    } else {
        const Stroke border = node_stroke(node, colors_of(theme, node.role).line, line_width);
        scene.shapes.emplace_back(Box{box, radius, node_fill(theme, node), border});
        if (node.role == DisplayedRole::Stopped) color = theme.muted_text; // in place of the hatching
    }
    write_to_fit(scene, grown(box, -0.2F * radius), name, node_name_size(radius), color);
}

float node_symbol_width(std::string_view name, float radius) {
    if (name.size() == 1) return 2 * radius;
    return std::max(2 * radius, text_width(name, node_name_size(radius), Weight::Bold) + 0.8F * radius);
}

} // namespace render
