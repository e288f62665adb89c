// The look of an entry, a term and a small node. The stage, the tables, the timeline and sentences all draw them with
// these functions. All sizes are in pixels.
#pragma once

#include <cstdint>
#include <string>

#include "raft/sim/logs.h"
#include "render/scene/role_style.h"
#include "render/scene/scene.h"

namespace render {

enum class EntryBorder : std::uint8_t {
    Plain,  // the picture does not say whether the entry is committed
    Dashed, // the node that holds it does not know it to be committed
    Solid,  // that node knows it to be committed
};

struct EntrySymbol {
    raft::Term term = 0;           // 0: unknown
    std::string command = {};      // empty: only the term is drawn
    bool is_configuration = false; // it has round ends
    EntryBorder border = EntryBorder::Plain;
    float flash = 0; // 0 to 1: the border is thicker, because the node has just learned of the commit
};
EntrySymbol symbol_of(const raft::Entry& entry, const sim::NodeNames& names, EntryBorder border = EntryBorder::Plain);

// The border is solid only if this node knows the entry to be committed. Its log must contain the entry.
EntryBorder border_of(const sim::World& world, const sim::AuthoritativeLog& logs, const EntryTarget& entry);

// Returns the width that the entry needs in a box of this height. `text_size` is the font size of the command, and the
// minimum for the term.
float entry_width(const EntrySymbol& entry, float height, float text_size);
// Leaves out the command if the box is narrower than entry_width().
void draw_entry(Scene& scene, const Theme& theme, const EntrySymbol& entry, Rect box, float text_size);

// Draws a stack of cards in the colour of the last term that the snapshot covers.
void draw_snapshot(Scene& scene, const Theme& theme, raft::Term term, const std::string& text, Rect box,
                   float text_size);

// Strikes through something that a node has lost, and adds it to Scene::struck.
void strike_through(Scene& scene, const Theme& theme, Rect box);

// A term is drawn as text such as "term 3" on its plate: a rounded rectangle in the colour of the term.
Rect term_plate(const std::string& text, Point center, float text_size);
void draw_term(Scene& scene, const Theme& theme, raft::Term term, const std::string& text, Point center,
               float text_size);

struct NodeSymbol {
    raft::NodeId node = 0;
    DisplayedRole role = DisplayedRole::Follower;
    bool is_member = true; // according to its own log; otherwise its border is dotted
};
NodeSymbol symbol_of(const sim::World& world, raft::NodeId node);

// Draws the fill and the border of a node of any size. `line_width` is that of a follower's border.
void draw_node_body(Scene& scene, const Theme& theme, const NodeSymbol& node, Point center, float radius,
                    float line_width);
// Draws a small node with only its name. It is a circle, unless `width` is more than its diameter. The name shrinks to
// fit.
void draw_node_symbol(Scene& scene, const Theme& theme, const NodeSymbol& node, const std::string& name, Point center,
                      float radius, float width = 0);
// Returns the width at which the name need not shrink.
float node_symbol_width(std::string_view name, float radius);

} // namespace render
