#include "render/figures/role_diagram.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/role_style.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"

namespace render {
namespace {

// In em.
constexpr float kDiagramTopMargin = 1.75F;  // height above the states, for the transitions towards leader
constexpr float kNameHeight = 1.5F;         // height of a state's name
constexpr float kTokenRadius = 0.7F;        // radius of a node's token
constexpr float kTokenPitch = 1.62F;        // distance between tokens
constexpr float kDiagramPadding = 0.2F;     // around the tokens
constexpr float kTransitionSpacing = 1.45F; // distance between the backward transitions, below the states
constexpr float kStoppedHeight = 1.95F;     // height of the strip of stopped processes
constexpr float kMinStateGap = 1.2F;        // between two states
constexpr float kMinStateBoxWidth = 5.4F;   // wide enough for the state's name
constexpr float kDiagramLineWidth = 0.09F;

// The layout of the three states, side by side.
struct Columns {
    float width = 0; // of a state, in pixels
    float gap = 0;
    int tokens_per_row = 1;
    int rows = 1;
};

Columns columns_of(int nodes, float width, float em) {
    const auto width_for = [&](int tokens) {
        return em * (kTokenPitch * static_cast<float>(tokens) + 2 * kDiagramPadding);
    };
    Columns columns;
    while (columns.tokens_per_row < std::min(nodes, 4) &&
           3 * width_for(columns.tokens_per_row + 1) + 2 * em * kMinStateGap <= width)
        ++columns.tokens_per_row;
    columns.width = std::min(std::max(width_for(columns.tokens_per_row) + em * 0.9F, em * kMinStateBoxWidth),
                             (width - 2 * em * kMinStateGap) / 3);
    columns.gap = (width - 3 * columns.width) / 2;
    columns.rows = (nodes + columns.tokens_per_row - 1) / columns.tokens_per_row;
    return columns;
}

float state_height(const Columns& columns, float em) {
    return em * (kNameHeight + kTokenPitch * static_cast<float>(columns.rows) + kDiagramPadding);
}

struct Diagram {
    const sim::World& world;
    const View& view;
    const Theme& theme;
    const RoleDiagramOptions& options;
    Scene& scene;
    Columns columns;
    float font_size; // in pixels

    float em(float count = 1) const { return count * font_size; }
    Rect state(history::RoleState state) const {
        if (state == history::RoleState::Stopped) {
            const float height = em(kStoppedHeight);
            return {options.area.x, options.area.bottom() - height, options.area.width, height};
        }
        const auto column = static_cast<float>(state); // follower, candidate and leader are 0, 1 and 2
        const float x = options.area.x + column * (columns.width + columns.gap);
        return {x, options.area.y + em(kDiagramTopMargin), columns.width, state_height(columns, em())};
    }
    const history::RoleChange* highlighted_change() const {
        if (!options.highlighted || !options.role_changes[*options.highlighted]) return nullptr;
        return &*options.role_changes[*options.highlighted];
    }
    bool is_highlighted(history::RoleState from, history::RoleState to) const {
        const history::RoleChange* change = highlighted_change();
        return change != nullptr && change->from == from && change->to == to;
    }
};

// DisplayedRole and RoleState list the same states in the same order.
history::RoleState displayed_state(const sim::Server& server) {
    return static_cast<history::RoleState>(displayed_role_of(server));
}
static_assert(static_cast<int>(DisplayedRole::Stopped) == static_cast<int>(history::RoleState::Stopped));

// A token only moves within its state if a node with a smaller id enters or leaves it.
Point token_center(const Diagram& diagram, raft::NodeId node, history::RoleState role_state) {
    int slot = 0;
    for (raft::NodeId other = 0; other < node; ++other)
        slot += displayed_state(diagram.world.servers[other]) == role_state ? 1 : 0;
    const Rect rect = diagram.state(role_state);
    const float half = diagram.em(kTokenPitch / 2);
    if (role_state == history::RoleState::Stopped) {
        const float first = rect.x + diagram.columns.width + half;
        return {first + diagram.em(kTokenPitch) * static_cast<float>(slot), rect.center().y};
    }
    const auto column_index = slot % diagram.columns.tokens_per_row;
    const auto row_index = slot / diagram.columns.tokens_per_row;
    const auto column = static_cast<float>(column_index);
    const auto row = static_cast<float>(row_index);
    const float left =
        rect.x + (rect.width - diagram.em(kTokenPitch) * static_cast<float>(diagram.columns.tokens_per_row)) / 2;
    return {left + half + diagram.em(kTokenPitch) * column,
            rect.y + diagram.em(kNameHeight) + half + diagram.em(kTokenPitch) * row};
}

void draw_state(const Diagram& diagram, history::RoleState state) {
    const auto role = static_cast<DisplayedRole>(state);
    const RoleColors colors = colors_of(diagram.theme, role);
    const Rect rect = diagram.state(state);
    const bool stopped = role == DisplayedRole::Stopped;
    diagram.scene.shapes.emplace_back(
        Box{.rect = rect, .rounding = diagram.em(0.5F), .fill = colors.fill, .stroke = {}});
    const std::string_view name = diagram.view.catalog->get(role_key(role));
    const bool fits =
        text_width(name, crisp_size(diagram.em(kNormalText)), Weight::SemiBold) <= rect.width - diagram.em(0.4F);
    const float size = diagram.em(fits ? kNormalText : kSmallText);
    const float middle = stopped ? rect.center().y : rect.y + diagram.em(0.85F);
    const Point at{stopped ? rect.x + diagram.em(0.6F) : rect.center().x,
                   middle + 0.5F * kCapHeight * crisp_size(size)};
    write(diagram.scene, at, std::string(name),
          {size, Weight::SemiBold, stopped ? Align::Left : Align::Center, colors.text});
}

// A transition between two states.
struct Transition {
    history::RoleState from;
    history::RoleState to;
    std::string_view key;
    std::string_view short_key = {}; // key of a shorter text for when space is tight; empty: omit the text in that case
};

struct LabelPosition {
    Point at; // the centre or left end of the text, at half the cap height
    float max_width = 0;
    Align align = Align::Center;
};

// Writes the text on an opaque box, so that no line crosses it.
void draw_label(const Diagram& diagram, const Transition& transition, const LabelPosition& position, bool highlighted,
                Color color) {
    const Weight weight = highlighted ? Weight::Bold : Weight::Regular;
    const float size = crisp_size(diagram.em(kSmallText));
    const auto width_of = [&](std::string_view text) { return text_width(text, size, weight); };
    std::string_view text = diagram.view.catalog->get(transition.key);
    if (width_of(text) > position.max_width && !transition.short_key.empty())
        text = diagram.view.catalog->get(transition.short_key);
    const float width = width_of(text);
    if (width > position.max_width) return;
    const float left = position.align == Align::Left ? position.at.x : position.at.x - width / 2;
    const Rect background{left - diagram.em(0.2F), position.at.y - 0.5F * size, width + diagram.em(0.4F), size};
    diagram.scene.shapes.emplace_back(Box{.rect = background, .fill = diagram.theme.surface, .stroke = {}});
    write(diagram.scene, {position.at.x, position.at.y + 0.5F * kCapHeight * size}, std::string(text),
          {diagram.em(kSmallText), weight, position.align, color});
}

// If the transition was caused by a rule that Figure 4 lacks, replaces the figure's label with the actual reason.
Transition with_actual_reason(Transition transition, const history::RoleChange& change) {
    if (!change.rule) return transition;
    const bool becomes_candidate = change.to == history::RoleState::Candidate;
    const auto with_label = [&](std::string_view key) { return Transition{transition.from, transition.to, key}; };
    switch (*change.rule) {
        case raft::Rule::CheckQuorum: return with_label("roles.unheard");
        case raft::Rule::StepDownWhenRemoved: return with_label("roles.removed");
        case raft::Rule::CampaignOnTimeoutNow: return with_label("roles.told");
        case raft::Rule::PreVote: return with_label(becomes_candidate ? "roles.pre_votes" : "roles.stands");
        // With Pre-Vote, a timeout first starts a Pre-Vote round and does not make the node a candidate.
        case raft::Rule::StartElectionOnTimeout: return becomes_candidate ? transition : with_label("roles.stands");
        default: return transition;
    }
}

void draw_transition(const Diagram& diagram, const Transition& transition, std::vector<Point> path,
                     const LabelPosition& label_position) {
    const bool highlighted = diagram.is_highlighted(transition.from, transition.to);
    const Color color = highlighted ? diagram.theme.text : diagram.theme.muted_text;
    const Stroke stroke{color, std::max(1.0F, diagram.em(highlighted ? 2 * kDiagramLineWidth : kDiagramLineWidth))};
    const Point tip = path.back();
    const Point before = path[path.size() - 2];
    const float head_length = diagram.em(0.55F);
    path.back() = tip - direction(before, tip) * (head_length * 0.8F);
    diagram.scene.shapes.emplace_back(Polyline{std::move(path), stroke});
    draw_arrow_head(diagram.scene, before, tip, head_length, color);
    draw_label(diagram, highlighted ? with_actual_reason(transition, *diagram.highlighted_change()) : transition,
               label_position, highlighted, color);
}

// Draws the transitions towards leader, above the states.
void draw_forward_transitions(const Diagram& diagram) {
    using enum history::RoleState;
    const float offset = diagram.em(0.9F);
    const auto draw = [&](const Transition& transition) {
        const Rect from = diagram.state(transition.from);
        const Rect to = diagram.state(transition.to);
        const float y = from.y - diagram.em(0.75F);
        const float start = from.center().x + offset;
        const float end = to.center().x - offset;
        draw_transition(diagram, transition, {{start, from.y}, {start, y}, {end, y}, {end, to.y}},
                        {.at = {(start + end) / 2, y}, .max_width = end - start - diagram.em()});
    };
    draw({Follower, Candidate, "roles.stands"});
    draw({Candidate, Leader, "roles.wins"});
}

// Draws the backward transitions below the states, the longer one lower.
void draw_backward_transitions(const Diagram& diagram) {
    using enum history::RoleState;
    const Rect follower = diagram.state(Follower);
    const Rect candidate = diagram.state(Candidate);
    const Rect leader = diagram.state(Leader);
    const Rect stopped = diagram.state(Stopped);
    const float bottom = follower.bottom();
    const float upper_y = bottom + diagram.em(0.8F);
    const float lower_y = upper_y + diagram.em(kTransitionSpacing);
    const auto draw = [&](const Transition& transition, float start, float end, float y) {
        draw_transition(diagram, transition, {{start, bottom}, {start, y}, {end, y}, {end, bottom}},
                        {.at = {(start + end) / 2, y}, .max_width = start - end - diagram.em()});
    };
    draw({Candidate, Follower, "roles.finds_leader", "roles.finds_leader_brief"},
         candidate.center().x + diagram.em(0.7F), follower.center().x + diagram.em(0.2F), upper_y);
    draw({Leader, Follower, "roles.adopts_term"}, leader.center().x + diagram.em(0.7F),
         follower.center().x - diagram.em(0.8F), lower_y);

    const float loop_x = candidate.right() - diagram.em(0.5F);
    draw_transition(diagram, {Candidate, Candidate, "roles.stands_again", "roles.stands"},
                    {{loop_x, bottom},
                     {loop_x, upper_y},
                     {loop_x - diagram.em(1.4F), upper_y},
                     {loop_x - diagram.em(1.4F), bottom}},
                    {.at = {loop_x + diagram.em(0.45F), upper_y},
                     .max_width = leader.center().x - loop_x - diagram.em(0.2F),
                     .align = Align::Left});
    const float restart_x = follower.x + diagram.em(0.9F);
    draw_transition(diagram, {Stopped, Follower, "roles.restarts"}, {{restart_x, stopped.y}, {restart_x, bottom}},
                    {.at = {restart_x + diagram.em(0.6F), stopped.y - diagram.em(0.85F)},
                     .max_width = leader.x - restart_x,
                     .align = Align::Left});
}

// Draws a trail from the previous state that shortens towards the token, like that of a message.
void draw_role_trail(const Diagram& diagram, raft::NodeId node, Point to) {
    const auto& change = diagram.options.role_changes[node];
    if (!change || change->from == change->to) return;
    const float progress = effect_progress(diagram.view, diagram.world.now, change->at);
    if (progress >= 1) return;
    const Rect previous_rect = diagram.state(change->from);
    const Point from{change->from == history::RoleState::Stopped ? to.x : previous_rect.center().x,
                     previous_rect.center().y};
    const RoleColors colors = colors_of(diagram.theme, displayed_role_of(diagram.world.servers[node]));
    constexpr int kDots = 9;
    const Point tail = between(from, to, progress);
    for (int i = 0; i < kDots; ++i) {
        const float fraction = static_cast<float>(i) / kDots;
        diagram.scene.shapes.emplace_back(Circle{.center = between(tail, to, fraction),
                                                 .radius = diagram.em(kTokenRadius * (0.25F + 0.5F * fraction)),
                                                 .fill = faded(colors.line, 0.15F + 0.3F * fraction),
                                                 .stroke = {}});
    }
}

Stroke state_border(const Diagram& diagram, DisplayedRole role) {
    const Color color = colors_of(diagram.theme, role).line;
    switch (role) {
        case DisplayedRole::Follower: return {color, diagram.em(0.11F)};
        case DisplayedRole::Candidate: return {color, diagram.em(0.17F), diagram.em(0.34F), diagram.em(0.2F)};
        case DisplayedRole::Leader: return {color, diagram.em(0.24F)};
        case DisplayedRole::Stopped: return {color, diagram.em(0.11F)};
    }
    return {};
}

void draw_token(const Diagram& diagram, raft::NodeId node, Point center) {
    const Theme& theme = diagram.theme;
    const sim::Server& server = diagram.world.servers[node];
    const DisplayedRole role = displayed_role_of(server);
    const float radius = diagram.em(kTokenRadius);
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
    shapes.emplace_back(Circle{center, radius - diagram.em(0.1F), kNone, state_border(diagram, role)});
    const std::string name = diagram.world.config.names.brief(node);
    const Color color = role == DisplayedRole::Stopped ? theme.muted_text : theme.text;
    write_centered(diagram.scene, center, name,
                   fitted({diagram.em(kSmallText), Weight::Bold, Align::Center, color}, name, 1.5F * radius));
    if (server.paused) { // the pause icon at the lower right, as on the stage
        const Point at = center + Point{0.75F * radius, 0.75F * radius};
        shapes.emplace_back(Circle{at, diagram.em(0.31F), theme.text, {}});
        for (const float side : {-0.1F, 0.1F}) {
            shapes.emplace_back(Line{at + Point{diagram.em(side), diagram.em(-0.14F)},
                                     at + Point{diagram.em(side), diagram.em(0.14F)},
                                     {theme.surface, diagram.em(0.1F)}});
        }
    }
    diagram.scene.hits.push_back({.target = target, .a = center, .b = center, .radius = radius, .rect = {}});
}

} // namespace

float role_diagram_height(int nodes, float width, float em) {
    return em * (kDiagramTopMargin + 2 * kTransitionSpacing + 0.8F + kStoppedHeight) +
           state_height(columns_of(nodes, width, em), em);
}

Scene role_diagram(const sim::World& world, const View& view, const RoleDiagramOptions& options) {
    Scene scene{.area = options.area, .shapes = {}, .hits = {}, .halos = {}};
    const Diagram diagram{.world = world,
                          .view = view,
                          .theme = *view.theme,
                          .options = options,
                          .scene = scene,
                          .columns = columns_of(world.node_count(), options.area.width, view.font_size),
                          .font_size = view.font_size};
    for (const auto state : {history::RoleState::Follower, history::RoleState::Candidate, history::RoleState::Leader,
                             history::RoleState::Stopped})
        draw_state(diagram, state);
    std::vector<Point> centers;
    for (const sim::Server& server : world.servers)
        centers.push_back(token_center(diagram, server.node.id, displayed_state(server)));
    for (std::size_t node = 0; node < centers.size(); ++node)
        draw_role_trail(diagram, static_cast<raft::NodeId>(node), centers[node]);
    draw_forward_transitions(diagram);
    draw_backward_transitions(diagram);
    for (std::size_t node = 0; node < centers.size(); ++node)
        draw_token(diagram, static_cast<raft::NodeId>(node), centers[node]);
    return scene;
}

} // namespace render
