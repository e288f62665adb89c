#include "render/stage/tally_picture.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "raft/core/replication.h"
#include "raft/sim/capabilities.h"
#include "render/draw.h"
#include "render/stage/annotations.h"
#include "render/stage/canvas.h"
#include "render/stage/role_style.h"
#include "render/text_layout.h"
#include "render/view.h"

namespace render {

// --- Tallies ---

namespace {

constexpr float kPitch = 1.25F;      // em between two dots
constexpr float kMinPitch = 0.56F;   // in em; closer dots cannot be counted, so a number replaces them
constexpr float kDotRadius = 0.4F;   // relative to the pitch
constexpr float kRowPitch = 1.05F;   // in em, between two dots if there are two rows
constexpr float kRowStep = 1.25F;    // em from the upper to the lower row
constexpr float kMarkExtent = 0.62F; // in em; how far the majority mark extends up and down

bool is_counting_replicas(const StageCanvas& canvas, const sim::Server& server, raft::Index index) {
    const bool is_leader = server.up && server.node.role == raft::Role::Leader && canvas.view.visible.roles;
    if (!is_leader || index == 0 || canvas.world.node_count() < 2 ||
        !sim::Capabilities(canvas.world).knows(sim::Detail::Match)) {
        return false;
    }
    if (index > server.node.commit_index) return true;
    const sim::RecentCommit& commit = server.recent.commit;
    return commit.first <= index && index <= commit.last &&
           effect_progress(canvas.view, canvas.world.now, commit.at, kCommitDuration) < 1;
}

// Only replicas on members count. In joint consensus, returns the majority that is further from being reached.
raft::Quorum replication_quorum(const raft::Node& leader, raft::Index index) {
    return leader.configuration.quorum(raft::nodes_storing(leader, index));
}

// Both majorities of joint consensus, the old members first.
std::array<raft::Quorum, 2> both_quorums(const raft::Configuration& joint, raft::NodeSet agreeing) {
    std::array quorums{raft::Configuration{joint.old_members, {}}.quorum(agreeing),
                       raft::Configuration{joint.members, {}}.quorum(agreeing)};
    quorums[0].group = raft::Quorum::Group::OldMembers;
    quorums[1].group = raft::Quorum::Group::NewMembers;
    return quorums;
}

std::string quorum_text(const StageCanvas& canvas, const raft::Quorum& quorum) {
    const bool is_joint = quorum.group != raft::Quorum::Group::Members;
    const bool is_old = quorum.group == raft::Quorum::Group::OldMembers;
    return canvas.catalog.fill(is_joint ? (is_old ? "stage.copies_old" : "stage.copies_new") : "stage.copies",
                               {{"count", std::to_string(quorum.agreeing)}, {"nodes", std::to_string(quorum.members)}});
}

// The dots of a tally, from the left.
struct Dots {
    Point first;
    float pitch = 0;
    int count = 0;

    Rect area() const { return {first.x - pitch / 2, first.y - pitch / 2, pitch * static_cast<float>(count), pitch}; }
};

void draw_dots(const StageCanvas& canvas, const Dots& dots, int filled_count, Color color) {
    const Theme& theme = canvas.theme;
    if (canvas.space.is_crossed(dots.area())) {
        canvas.scene.shapes.emplace_back(
            Box{.rect = dots.area(), .rounding = dots.pitch / 2, .fill = theme.background, .stroke = {}});
    }
    const float line_width = 0.09F * dots.pitch;
    for (int i = 0; i < dots.count; ++i) {
        const bool is_filled = i < filled_count;
        canvas.scene.shapes.emplace_back(Circle{.center = dots.first + Point{dots.pitch * static_cast<float>(i), 0},
                                                .radius = kDotRadius * dots.pitch,
                                                .fill = is_filled ? color : kNone,
                                                .stroke = {is_filled ? color : theme.muted_text, line_width}});
    }
    const float majority = static_cast<float>(raft::majority_of(dots.count)) - 0.5F;
    const Point mark = dots.first + Point{dots.pitch * majority, 0};
    const Point extent{0, std::min(canvas.em(kMarkExtent), 0.72F * dots.pitch)};
    canvas.scene.shapes.emplace_back(Line{mark - extent, mark + extent, {theme.text, canvas.em(0.12F)}});
}

// In joint consensus, draws one row of dots for the old members and one for the new members, so that students see which
// majority is still missing. Returns false if they do not fit; the lower row extends below the label.
bool draw_two_tallies(const StageCanvas& canvas, raft::NodeId node, raft::NodeSet agreeing, Rect box) {
    const sim::Server& server = canvas.world.servers[node];
    const std::array quorums = both_quorums(server.node.configuration, agreeing);
    const RoleColors colors = colors_of(canvas.theme, displayed_role_of(server));
    const Rect& label = canvas.layout_of(node).label;
    const float pitch = canvas.em(kRowPitch);
    const float size = crisp_size(small_text_size(canvas));
    const float gap = canvas.em(0.5F);
    const float dots_width = pitch * static_cast<float>(std::max(quorums[0].members, quorums[1].members));
    float text_column_width = 0;
    for (const raft::Quorum& quorum : quorums) {
        text_column_width =
            std::max(text_column_width, text_width(quorum_text(canvas, quorum), size, Weight::SemiBold));
    }
    const float width = dots_width + gap + text_column_width;
    const float top = label.y + canvas.em(canvas.layout.lines.index_line + kTallyBelow);
    const float left = std::clamp(box.center().x - width / 2, label.x, std::max(label.x, label.right() - width));
    const Rect area{left, top - pitch / 2, width, canvas.em(kRowStep) + pitch};
    const auto overlaps_tallies = [&](const NodeLayout& node_layout) {
        return &node_layout != &canvas.layout_of(node) && overlap(label_bounds(canvas.layout, node_layout), area);
    };
    const bool fits = width <= label.width && area.bottom() <= canvas.scene.area.bottom();
    if (!fits || std::ranges::any_of(canvas.layout.nodes, overlaps_tallies)) return false;

    canvas.space.occupy(area);
    float y = top;
    for (const raft::Quorum& quorum : quorums) {
        draw_dots(canvas, {{left + pitch / 2, y}, pitch, quorum.members}, static_cast<int>(quorum.agreeing),
                  colors.line);
        write_over_links(canvas, {left + dots_width + gap, y + 0.5F * kCapHeight * size}, quorum_text(canvas, quorum),
                         {small_text_size(canvas), Weight::SemiBold, Align::Left,
                          quorum.is_reached() ? colors.text : canvas.theme.text});
        y += canvas.em(kRowStep);
    }
    return true;
}

} // namespace

bool tally_replaces_index(const StageLayout& layout) {
    return layout.detail != LabelDetail::Full;
}

bool has_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index) {
    return canvas.view.visible.logs && is_counting_replicas(canvas, canvas.world.servers[node], index);
}

std::string newest_replica_count_text(const StageCanvas& canvas, raft::NodeId node) {
    const raft::Node& leader = canvas.world.servers[node].node;
    if (!has_tally(canvas, node, leader.log.last_index())) return {};
    return quorum_text(canvas, replication_quorum(leader, leader.log.last_index()));
}

void draw_joint_votes(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const bool is_counting_votes = displayed_role_of(server) == DisplayedRole::Candidate && canvas.view.visible.roles &&
                                   sim::Capabilities(canvas.world).knows(sim::Detail::Votes, node);
    if (!is_counting_votes || !server.node.configuration.is_joint() || tally_replaces_index(canvas.layout)) return;
    draw_two_tallies(canvas, node, server.node.votes_granted, canvas.layout_of(node).label);
}

void draw_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index, Rect box, bool is_first) {
    const sim::Server& server = canvas.world.servers[node];
    const raft::Quorum quorum = replication_quorum(server.node, index);
    const int nodes = quorum.members;
    const Rect& label = canvas.layout_of(node).label;
    const bool replaces_index = tally_replaces_index(canvas.layout);
    const float index_baseline = label.y + canvas.em(canvas.layout.lines.index_line);
    const float y = replaces_index ? index_baseline - 0.5F * kCapHeight * small_text_size(canvas)
                                   : index_baseline + canvas.em(kTallyBelow);

    const std::string text = quorum_text(canvas, quorum);
    const TextFormat style{small_text_size(canvas), Weight::SemiBold, Align::Left, canvas.theme.leader_text};
    const float size = crisp_size(style.size);
    const float width = text_width(text, size, style.weight);
    const float baseline = y + 0.5F * kCapHeight * size;
    const float gap = canvas.em(0.5F);

    // Several tallies are drawn below their entries and must not touch each other. A single tally can use the whole
    // line. Joint consensus needs the whole line for one entry: the first, which is committed next.
    const bool joint = server.node.configuration.is_joint() && !replaces_index;
    if (joint && (!is_first || draw_two_tallies(canvas, node, raft::nodes_storing(server.node, index), box))) return;
    const bool has_whole_line = is_first && (joint || index == server.node.log.last_index()) && !replaces_index;
    const float available_width = has_whole_line ? label.width - width - gap : box.width;
    const float pitch = std::min(canvas.em(kPitch), available_width / static_cast<float>(nodes));
    if (pitch < canvas.em(kMinPitch)) {
        write_over_links(canvas, {box.center().x - width / 2, baseline}, text, style);
        return;
    }
    const float dots_width = pitch * static_cast<float>(nodes);
    float left = box.center().x - dots_width / 2;
    if (has_whole_line) left = std::clamp(left, label.x, std::max(label.x, label.right() - dots_width));
    draw_dots(canvas, {{left + pitch / 2, y}, pitch, nodes}, static_cast<int>(quorum.agreeing), canvas.theme.leader);
    if (!is_first || replaces_index) return;
    if (has_whole_line && left + dots_width + gap + width <= label.right()) {
        write_over_links(canvas, {left + dots_width + gap, baseline}, text, style);
    } else if (left - gap - width >= label.x) {
        write_over_links(canvas, {left - gap - width, baseline}, text, style);
    }
}

// --- Votes ---

namespace {

// The positions of the pips for one set of voters: in one row or, if they would be too small, in two rows of which the
// upper one is a majority.
struct Pips {
    raft::NodeSet voters;
    int nodes = 0;
    int first_row_count = 0;
    float pitch = 0;
    float radius = 0;      // of a pip
    Point center;          // of the first row
    float mark_extent = 0; // how far the majority mark extends up and down, in radii

    int rows() const { return first_row_count < nodes ? 2 : 1; }
    Point at(int pip) const {
        const bool below = pip >= first_row_count;
        const int count = below ? nodes - first_row_count : first_row_count;
        const float column =
            static_cast<float>(below ? pip - first_row_count : pip) - static_cast<float>(count - 1) / 2;
        return center + Point{pitch * column, below ? row_pitch() : 0};
    }
    float row_pitch() const { return 2.6F * radius; }
};

// Joint consensus needs two majorities: the upper row is that of the old members.
std::vector<Pips> pips_of(const StageCanvas& canvas, raft::NodeId node) {
    constexpr float kRadiusPerPitch = 0.36F;
    constexpr float kMinRadius = 0.13F; // of a pip, in em
    const raft::Configuration& configuration = canvas.world.servers[node].node.configuration;
    const raft::NodeSet members = configuration.members;
    const int nodes = members.size();
    const float body_radius = canvas.layout.body_radius();
    const Point center = canvas.layout_of(node).center;
    const auto pitch_of = [&](int count, float width) {
        return std::min(0.3F * body_radius, width * body_radius / static_cast<float>(count));
    };
    if (configuration.is_joint()) {
        const int old_count = configuration.old_members.size();
        const float joint_pitch = std::min(0.24F * body_radius, pitch_of(std::max(nodes, old_count), 0.98F));
        const float radius = 0.3F * joint_pitch;
        const Point lower = center - Point{0, 0.48F * body_radius + 1.2F * radius}; // just above the numbers
        const Point upper = lower - Point{0, 2.8F * radius};
        return {{configuration.old_members, old_count, old_count, joint_pitch, radius, upper, 1.2F},
                {members, nodes, nodes, joint_pitch, radius, lower, 1.2F}};
    }
    const float pitch = pitch_of(nodes, 1.3F);
    // From the last row of a lecture hall, many pips in one row cannot be distinguished.
    constexpr int kMaxInOneRow = 5;
    const bool allows_one_row = !canvas.view.presenting || nodes <= kMaxInOneRow;
    if (allows_one_row && kRadiusPerPitch * pitch >= canvas.em(kMinRadius))
        return {{members, nodes, nodes, pitch, kRadiusPerPitch * pitch, center - Point{0, 0.64F * body_radius}, 1.9F}};
    const int majority = raft::majority_of(nodes);
    const float two_row_pitch = std::min(0.2F * body_radius, pitch_of(majority, 1.14F));
    const float radius = 0.43F * two_row_pitch;
    // Place the lower row just above the numbers.
    return {{members, nodes, majority, two_row_pitch, radius, center - Point{0, 0.44F * body_radius + 3.5F * radius},
             1.3F}};
}

// Draws a bar through the granted votes of one row.
void draw_bar(const StageCanvas& canvas, const Pips& pips, int first, int end, Color color) {
    if (end - first < 2) return;
    canvas.scene.shapes.emplace_back(Line{pips.at(first), pips.at(end - 1), {color, 0.8F * pips.radius}});
}

void draw_pips(const StageCanvas& canvas, const Pips& pips, raft::NodeSet granting, raft::NodeSet refusing,
               Color color) {
    const int granted = granting.intersection_with(pips.voters).size();
    const int refused = refusing.intersection_with(pips.voters).size();
    const int nodes = pips.nodes;
    const Theme& theme = canvas.theme;
    const float radius = pips.radius;
    draw_bar(canvas, pips, 0, std::min(granted, pips.first_row_count), color);
    draw_bar(canvas, pips, pips.first_row_count, granted, color);
    for (int i = 0; i < nodes; ++i) {
        const Point at = pips.at(i);
        if (i >= nodes - refused) {
            // A refusal is not a fault, so it does not have the colour of faults.
            draw_cross(canvas.scene, at, 0.75F * radius, {theme.muted_text, 0.4F * radius});
            continue;
        }
        canvas.scene.shapes.emplace_back(Circle{
            .center = at, .radius = radius, .fill = i < granted ? color : kNone, .stroke = {color, 0.35F * radius}});
    }
    const Point mark = pips.at(0) + Point{pips.pitch * (static_cast<float>(raft::majority_of(nodes)) - 0.5F), 0};
    const Point extent{0, pips.mark_extent * radius};
    canvas.scene.shapes.emplace_back(Line{mark - extent, mark + extent, {theme.text, 0.3F * radius}});
}

} // namespace

void draw_vote_pips(const StageCanvas& canvas, raft::NodeId node) {
    const raft::Node& candidate = canvas.world.servers[node].node;
    for (const Pips& pips : pips_of(canvas, node)) {
        if (canvas.is_highlighted(node, NodePart::Votes)) {
            const float half_width = pips.pitch * static_cast<float>(pips.first_row_count) / 2 + pips.radius;
            const float half_height = 2 * pips.radius;
            const float extra_height = pips.rows() == 1 ? 0 : pips.row_pitch();
            draw_halo(canvas,
                      Rect{pips.center.x - half_width, pips.center.y - half_height, 2 * half_width,
                           2 * half_height + extra_height},
                      half_height);
        }
        draw_pips(canvas, pips, candidate.votes_granted, candidate.votes_refused, canvas.theme.candidate);
    }
}

void draw_pre_vote_pips(const StageCanvas& canvas, raft::NodeId node) {
    const raft::Node::PreVotes& votes = canvas.world.servers[node].node.pre_votes;
    for (const Pips& pips : pips_of(canvas, node))
        draw_pips(canvas, pips, votes.granted, votes.refused, canvas.theme.muted_text);
}

bool draw_deciding_votes(const StageCanvas& canvas, raft::NodeId leader) {
    const sim::Server& server = canvas.world.servers[leader];
    if (effect_progress(canvas.view, canvas.world.now, server.role_since, kVoteLingerDuration) >= 1) return false;
    const sim::RecentElection& votes = server.recent.election;
    if (votes.granted.empty()) return false; // unknown in an imported trace
    const Color color = canvas.theme.leader;
    for (const Pips& pips : pips_of(canvas, leader)) {
        draw_pips(canvas, pips, votes.granted, votes.refused, color);
        const raft::NodeSet granted = votes.granted.intersection_with(pips.voters);
        if (!granted.contains(votes.decided_by)) continue;
        canvas.scene.shapes.emplace_back(Circle{.center = pips.at(granted.size() - 1),
                                                .radius = 1.7F * pips.radius,
                                                .fill = kNone,
                                                .stroke = {color, 0.35F * pips.radius}});
    }
    return true;
}

} // namespace render
