#include "render/role_diagram.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "render/color.h"
#include "render/motion.h"
#include "render/pen.h"
#include "render/short_words.h"
#include "render/stage/role_looks.h"
#include "render/text_measure.h"
#include "render/text_sizes.h"

namespace render {
namespace {

// In em.
constexpr float kAbove = 1.75F;     // height above the states, for the transitions towards leader
constexpr float kName = 1.5F;       // height of a state's name
constexpr float kToken = 0.7F;      // radius of a node's token
constexpr float kPitch = 1.62F;     // distance between tokens
constexpr float kPadding = 0.2F;    // around the tokens
constexpr float kStep = 1.45F;      // distance between the transitions back, below the states
constexpr float kStopped = 1.95F;   // height of the strip of stopped processes
constexpr float kLeastGap = 1.2F;   // between two states
constexpr float kLeastState = 5.4F; // width that has room for the state's name
constexpr float kLine = 0.09F;

// The layout of the three states, side by side.
struct Columns {
    float width = 0; // of a state, in pixels
    float gap = 0;
    int tokens = 1; // per row in a state
    int rows = 1;
};

Columns columns_of(int nodes, float width, float em) {
    const auto wide = [&](int tokens) { return em * (kPitch * static_cast<float>(tokens) + 2 * kPadding); };
    Columns columns;
    while (columns.tokens < std::min(nodes, 4) && 3 * wide(columns.tokens + 1) + 2 * em * kLeastGap <= width)
        ++columns.tokens;
    columns.width =
        std::min(std::max(wide(columns.tokens) + em * 0.9F, em * kLeastState), (width - 2 * em * kLeastGap) / 3);
    columns.gap = (width - 3 * columns.width) / 2;
    columns.rows = (nodes + columns.tokens - 1) / columns.tokens;
    return columns;
}

float state_height(const Columns& columns, float em) {
    return em * (kName + kPitch * static_cast<float>(columns.rows) + kPadding);
}

struct Diagram {
    const sim::World& world;
    const View& view;
    const Theme& theme;
    const RoleDiagramOptions& wish;
    Scene& scene;
    Columns columns;
    float size; // em

    float em(float count = 1) const { return count * size; }
    Rect state(sim::RoleState state) const {
        if (state == sim::RoleState::Stopped) {
            const float height = em(kStopped);
            return {wish.area.x, wish.area.bottom() - height, wish.area.width, height};
        }
        const float x = wish.area.x + static_cast<float>(state) * (columns.width + columns.gap);
        return {x, wish.area.y + em(kAbove), columns.width, state_height(columns, em())};
    }
    const sim::RoleMove* lit() const {
        if (!wish.lit || !wish.moves[*wish.lit]) return nullptr;
        return &*wish.moves[*wish.lit];
    }
    bool is_highlighted(sim::RoleState from, sim::RoleState to) const {
        const sim::RoleMove* move = lit();
        return move != nullptr && move->from == from && move->to == to;
    }
};

sim::RoleState shown_state(const sim::Server& server) {
    return static_cast<sim::RoleState>(look_of(server));
}
static_assert(static_cast<int>(Look::Stopped) == static_cast<int>(sim::RoleState::Stopped));

// A token only moves within its state if a node with a smaller id enters or leaves it.
Point place_of(const Diagram& diagram, raft::NodeId node, sim::RoleState at) {
    int before = 0;
    for (raft::NodeId other = 0; other < node; ++other)
        before += shown_state(diagram.world.servers[other]) == at ? 1 : 0;
    const Rect state = diagram.state(at);
    const float half = diagram.em(kPitch / 2);
    if (at == sim::RoleState::Stopped) {
        const float first = state.x + diagram.columns.width + half;
        return {first + diagram.em(kPitch) * static_cast<float>(before), state.center().y};
    }
    const auto in_row = before % diagram.columns.tokens;
    const auto rows_above = before / diagram.columns.tokens;
    const auto column = static_cast<float>(in_row);
    const auto row = static_cast<float>(rows_above);
    const float left = state.x + (state.width - diagram.em(kPitch) * static_cast<float>(diagram.columns.tokens)) / 2;
    return {left + half + diagram.em(kPitch) * column, state.y + diagram.em(kName) + half + diagram.em(kPitch) * row};
}

void draw_state(const Diagram& diagram, sim::RoleState state) {
    const auto look = static_cast<Look>(state);
    const LookColors colors = colors_of(diagram.theme, look);
    const Rect place = diagram.state(state);
    const bool stopped = look == Look::Stopped;
    diagram.scene.shapes.emplace_back(
        Box{.rect = place, .rounding = diagram.em(0.5F), .fill = colors.fill, .stroke = {}});
    const std::string_view name = diagram.view.words->get(word_of(look));
    const bool fits =
        text_width(name, crisp_size(diagram.em(kText)), Weight::SemiBold) <= place.width - diagram.em(0.4F);
    const float size = diagram.em(fits ? kText : kRemark);
    const float middle = stopped ? place.center().y : place.y + diagram.em(0.85F);
    const Point at{stopped ? place.x + diagram.em(0.6F) : place.center().x,
                   middle + 0.5F * kCapHeight * crisp_size(size)};
    write(diagram.scene, at, std::string(name),
          {size, Weight::SemiBold, stopped ? Align::Left : Align::Center, colors.text});
}

// A transition between two states.
struct Transition {
    sim::RoleState from;
    sim::RoleState to;
    std::string_view key;
    std::string_view brief = {}; // key of a shorter text if there is little room; empty: leave the text out then
};

struct WordsPlace {
    Point at; // the middle or left end of the text, at half the height of capitals
    float room = 0;
    Align align = Align::Center;
};

// Writes the text on an opaque box, so that no line crosses it.
void write_on_ground(const Diagram& diagram, const Transition& transition, const WordsPlace& place, bool lit,
                     Color color) {
    const Weight weight = lit ? Weight::Bold : Weight::Regular;
    const float size = crisp_size(diagram.em(kRemark));
    const auto width_of = [&](std::string_view text) { return text_width(text, size, weight); };
    std::string_view text = diagram.view.words->get(transition.key);
    if (width_of(text) > place.room && !transition.brief.empty()) text = diagram.view.words->get(transition.brief);
    const float width = width_of(text);
    if (width > place.room) return;
    const float left = place.align == Align::Left ? place.at.x : place.at.x - width / 2;
    const Rect ground{left - diagram.em(0.2F), place.at.y - 0.5F * size, width + diagram.em(0.4F), size};
    diagram.scene.shapes.emplace_back(Box{.rect = ground, .fill = diagram.theme.surface, .stroke = {}});
    write(diagram.scene, {place.at.x, place.at.y + 0.5F * kCapHeight * size}, std::string(text),
          {diagram.em(kRemark), weight, place.align, color});
}

// The words of Figure 4 give way to the real reason of a move by a rule that the figure lacks.
Transition as_taken(Transition transition, const sim::RoleMove& move) {
    if (!move.by) return transition;
    const bool stands = move.to == sim::RoleState::Candidate;
    const auto with = [&](std::string_view key) { return Transition{transition.from, transition.to, key}; };
    switch (*move.by) {
        case raft::Rule::StepDownUnheard: return with("roles.unheard");
        case raft::Rule::StepDownWhenRemoved: return with("roles.removed");
        case raft::Rule::StandWhenTold: return with("roles.told");
        case raft::Rule::StandOnlyWithPreVotes: return with(stands ? "roles.pre_votes" : "roles.stands");
        case raft::Rule::StartElectionOnTimeout: return stands ? transition : with("roles.stands"); // it asks first
        default: return transition;
    }
}

void draw_transition(const Diagram& diagram, const Transition& transition, std::vector<Point> way,
                     const WordsPlace& words) {
    const bool lit = diagram.is_highlighted(transition.from, transition.to);
    const Color color = lit ? diagram.theme.text : diagram.theme.muted_text;
    const Stroke stroke{color, std::max(1.0F, diagram.em(lit ? 2 * kLine : kLine))};
    const Point tip = way.back();
    const Point before = way[way.size() - 2];
    const float head = diagram.em(0.55F);
    way.back() = tip - direction(before, tip) * (head * 0.8F);
    diagram.scene.shapes.emplace_back(Polyline{std::move(way), stroke});
    arrow_head(diagram.scene, before, tip, head, color);
    write_on_ground(diagram, lit ? as_taken(transition, *diagram.lit()) : transition, words, lit, color);
}

// Draws the transitions towards leader, above the states.
void draw_transitions_up(const Diagram& diagram) {
    using enum sim::RoleState;
    const float aside = diagram.em(0.9F);
    const auto draw = [&](const Transition& transition) {
        const Rect from = diagram.state(transition.from);
        const Rect to = diagram.state(transition.to);
        const float y = from.y - diagram.em(0.75F);
        const float start = from.center().x + aside;
        const float end = to.center().x - aside;
        draw_transition(diagram, transition, {{start, from.y}, {start, y}, {end, y}, {end, to.y}},
                        {.at = {(start + end) / 2, y}, .room = end - start - diagram.em()});
    };
    draw({Follower, Candidate, "roles.stands"});
    draw({Candidate, Leader, "roles.wins"});
}

// Draws the transitions back, below the states, the longer one lower.
void draw_transitions_back(const Diagram& diagram) {
    using enum sim::RoleState;
    const Rect follower = diagram.state(Follower);
    const Rect candidate = diagram.state(Candidate);
    const Rect leader = diagram.state(Leader);
    const Rect stopped = diagram.state(Stopped);
    const float bottom = follower.bottom();
    const float first = bottom + diagram.em(0.8F);
    const float second = first + diagram.em(kStep);
    const auto draw = [&](const Transition& transition, float start, float end, float y) {
        draw_transition(diagram, transition, {{start, bottom}, {start, y}, {end, y}, {end, bottom}},
                        {.at = {(start + end) / 2, y}, .room = start - end - diagram.em()});
    };
    draw({Candidate, Follower, "roles.finds_leader", "roles.finds_leader_brief"},
         candidate.center().x + diagram.em(0.7F), follower.center().x + diagram.em(0.2F), first);
    draw({Leader, Follower, "roles.adopts_term"}, leader.center().x + diagram.em(0.7F),
         follower.center().x - diagram.em(0.8F), second);

    const float loop = candidate.right() - diagram.em(0.5F);
    draw_transition(
        diagram, {Candidate, Candidate, "roles.stands_again", "roles.stands"},
        {{loop, bottom}, {loop, first}, {loop - diagram.em(1.4F), first}, {loop - diagram.em(1.4F), bottom}},
        {.at = {loop + diagram.em(0.45F), first},
         .room = leader.center().x - loop - diagram.em(0.2F),
         .align = Align::Left});
    const float up = follower.x + diagram.em(0.9F);
    draw_transition(
        diagram, {Stopped, Follower, "roles.restarts"}, {{up, stopped.y}, {up, bottom}},
        {.at = {up + diagram.em(0.6F), stopped.y - diagram.em(0.85F)}, .room = leader.x - up, .align = Align::Left});
}

// Draws a trail from the previous state that shortens towards the token, like that of a message.
void draw_trail(const Diagram& diagram, raft::NodeId node, Point to) {
    const auto& move = diagram.wish.moves[node];
    if (!move || move->from == move->to) return;
    const float done = effect_progress(diagram.view, diagram.world.now, move->at);
    if (done >= 1) return;
    const Rect state = diagram.state(move->from);
    const Point from{move->from == sim::RoleState::Stopped ? to.x : state.center().x, state.center().y};
    const LookColors colors = colors_of(diagram.theme, look_of(diagram.world.servers[node]));
    constexpr int kDots = 9;
    const Point tail = between(from, to, done);
    for (int i = 0; i < kDots; ++i) {
        const float part = static_cast<float>(i) / kDots;
        diagram.scene.shapes.emplace_back(Circle{.center = between(tail, to, part),
                                                 .radius = diagram.em(kToken * (0.25F + 0.5F * part)),
                                                 .fill = faded(colors.line, 0.15F + 0.3F * part),
                                                 .stroke = {}});
    }
}

Stroke border_of(const Diagram& diagram, Look look) {
    const Color color = colors_of(diagram.theme, look).line;
    switch (look) {
        case Look::Follower: return {color, diagram.em(0.11F)};
        case Look::Candidate: return {color, diagram.em(0.17F), diagram.em(0.34F), diagram.em(0.2F)};
        case Look::Leader: return {color, diagram.em(0.24F)};
        case Look::Stopped: return {color, diagram.em(0.11F)};
    }
    return {};
}

void draw_token(const Diagram& diagram, raft::NodeId node, Point center) {
    const Theme& theme = diagram.theme;
    const sim::Server& server = diagram.world.servers[node];
    const Look look = look_of(server);
    const float radius = diagram.em(kToken);
    auto& shapes = diagram.scene.shapes;
    const Target target = NodeTarget{node};
    const bool selected = diagram.view.selected == target || diagram.view.selected_nodes.contains(node);
    if (selected || diagram.view.hovered == target) {
        shapes.emplace_back(Circle{.center = center,
                                   .radius = radius + diagram.em(0.07F),
                                   .fill = kNone,
                                   .stroke = {faded(theme.text, selected ? 1 : 0.55F), diagram.em(0.1F)}});
    }
    shapes.emplace_back(Circle{center, radius, theme.surface, {}});
    shapes.emplace_back(Circle{center, radius - diagram.em(0.1F), kNone, border_of(diagram, look)});
    const float size = crisp_size(diagram.em(kRemark));
    write(diagram.scene, {center.x, center.y + 0.5F * kCapHeight * size}, node_name(node),
          {diagram.em(kRemark), Weight::Bold, Align::Center, look == Look::Stopped ? theme.muted_text : theme.text});
    if (server.paused) { // the pause sign at the lower right, as on the stage
        const Point at = center + Point{0.75F * radius, 0.75F * radius};
        shapes.emplace_back(Circle{at, diagram.em(0.31F), theme.text, {}});
        for (const float side : {-0.1F, 0.1F}) {
            shapes.emplace_back(Line{at + Point{diagram.em(side), diagram.em(-0.14F)},
                                     at + Point{diagram.em(side), diagram.em(0.14F)},
                                     {theme.surface, diagram.em(0.1F)}});
        }
    }
    diagram.scene.hits.push_back({.target = target, .a = center, .b = center, .reach = radius, .rect = {}});
}

} // namespace

float role_diagram_height(int nodes, float width, float em) {
    return em * (kAbove + 2 * kStep + 0.8F + kStopped) + state_height(columns_of(nodes, width, em), em);
}

Scene role_diagram(const sim::World& world, const View& view, const RoleDiagramOptions& wish) {
    Scene scene{.area = wish.area, .shapes = {}, .hits = {}, .pointed = {}};
    const Diagram diagram{.world = world,
                          .view = view,
                          .theme = *view.theme,
                          .wish = wish,
                          .scene = scene,
                          .columns = columns_of(world.node_count(), wish.area.width, view.font_size),
                          .size = view.font_size};
    for (const auto state :
         {sim::RoleState::Follower, sim::RoleState::Candidate, sim::RoleState::Leader, sim::RoleState::Stopped})
        draw_state(diagram, state);
    std::vector<Point> places;
    for (const sim::Server& server : world.servers)
        places.push_back(place_of(diagram, server.node.id, shown_state(server)));
    for (std::size_t node = 0; node < places.size(); ++node)
        draw_trail(diagram, static_cast<raft::NodeId>(node), places[node]);
    draw_transitions_up(diagram);
    draw_transitions_back(diagram);
    for (std::size_t node = 0; node < places.size(); ++node)
        draw_token(diagram, static_cast<raft::NodeId>(node), places[node]);
    return scene;
}

} // namespace render
