#include "render/stage/vote_pips.h"

#include <algorithm>
#include <vector>

#include "render/motion.h"
#include "render/pen.h"
#include "render/stage/halo.h"

namespace render {

namespace {

// The places of the pips for those of whom a majority is needed: in one row, or, if they would be too small, in two
// rows of which the upper one is a majority.
struct Pips {
    raft::NodeSet voters;
    int nodes = 0;
    int in_row = 0; // number of pips in the first row
    float pitch = 0;
    float radius = 0; // of a pip
    Point center;     // of the first row
    float mark = 0;   // how many radii the mark of a majority reaches up and down

    int rows() const { return in_row < nodes ? 2 : 1; }
    Point at(int pip) const {
        const bool below = pip >= in_row;
        const int count = below ? nodes - in_row : in_row;
        const float place = static_cast<float>(below ? pip - in_row : pip) - static_cast<float>(count - 1) / 2;
        return center + Point{pitch * place, below ? row_pitch() : 0};
    }
    float row_pitch() const { return 2.6F * radius; }
};

// Joint consensus needs two majorities: the upper row is that of the old members.
std::vector<Pips> pips_of(const StageCanvas& canvas, raft::NodeId node) {
    constexpr float kOfPitch = 0.36F;
    constexpr float kLeast = 0.13F; // em; least radius of a pip
    const raft::Configuration& configuration = canvas.world.servers[node].node.configuration;
    const raft::NodeSet members = configuration.members;
    const int nodes = members.size();
    const float body = canvas.places.body();
    const Point center = canvas.place(node).center;
    const auto pitch_of = [&](int count, float width) {
        return std::min(0.3F * body, width * body / static_cast<float>(count));
    };
    if (configuration.is_joint()) {
        const int before = configuration.old_members.size();
        const float joint_pitch = std::min(0.24F * body, pitch_of(std::max(nodes, before), 0.98F));
        const float radius = 0.3F * joint_pitch;
        const Point lower = center - Point{0, 0.48F * body + 1.2F * radius}; // just above the numbers
        const Point upper = lower - Point{0, 2.8F * radius};
        return {{configuration.old_members, before, before, joint_pitch, radius, upper, 1.2F},
                {members, nodes, nodes, joint_pitch, radius, lower, 1.2F}};
    }
    const float pitch = pitch_of(nodes, 1.3F);
    // From the last row of a lecture hall, many pips in one row cannot be distinguished.
    constexpr int kMostInOneRow = 5;
    const bool in_one = !canvas.view.presenting || nodes <= kMostInOneRow;
    if (in_one && kOfPitch * pitch >= canvas.em(kLeast))
        return {{members, nodes, nodes, pitch, kOfPitch * pitch, center - Point{0, 0.64F * body}, 1.9F}};
    const int majority = raft::majority_of(nodes);
    const float larger = std::min(0.2F * body, pitch_of(majority, 1.14F));
    const float radius = 0.43F * larger;
    // Place the lower row just above the numbers.
    return {{members, nodes, majority, larger, radius, center - Point{0, 0.44F * body + 3.5F * radius}, 1.3F}};
}

// Draws a bar through the granted votes of one row.
void draw_bar(const StageCanvas& canvas, const Pips& pips, int first, int end, Color color) {
    if (end - first < 2) return;
    canvas.scene.shapes.emplace_back(Line{pips.at(first), pips.at(end - 1), {color, 0.8F * pips.radius}});
}

void draw_pips(const StageCanvas& canvas, const Pips& pips, raft::NodeSet granting, raft::NodeSet refusing,
               Color color) {
    const int granted = granting.only(pips.voters).size();
    const int refused = refusing.only(pips.voters).size();
    const int nodes = pips.nodes;
    const Theme& theme = canvas.theme;
    const float radius = pips.radius;
    draw_bar(canvas, pips, 0, std::min(granted, pips.in_row), color);
    draw_bar(canvas, pips, pips.in_row, granted, color);
    for (int i = 0; i < nodes; ++i) {
        const Point at = pips.at(i);
        if (i >= nodes - refused) {
            // A refusal is no fault, so it is not in the colour of faults.
            cross(canvas.scene, at, 0.75F * radius, {theme.muted_text, 0.4F * radius});
            continue;
        }
        canvas.scene.shapes.emplace_back(Circle{
            .center = at, .radius = radius, .fill = i < granted ? color : kNone, .stroke = {color, 0.35F * radius}});
    }
    const Point mark = pips.at(0) + Point{pips.pitch * (static_cast<float>(raft::majority_of(nodes)) - 0.5F), 0};
    const Point reach{0, pips.mark * radius};
    canvas.scene.shapes.emplace_back(Line{mark - reach, mark + reach, {theme.text, 0.3F * radius}});
}

} // namespace

void draw_vote_pips(const StageCanvas& canvas, raft::NodeId node) {
    const raft::Node& candidate = canvas.world.servers[node].node;
    for (const Pips& pips : pips_of(canvas, node)) {
        if (canvas.is_highlighted(node, NodePart::Votes)) {
            const float half_width = pips.pitch * static_cast<float>(pips.in_row) / 2 + pips.radius;
            const float half_height = 2 * pips.radius;
            const float more = pips.rows() == 1 ? 0 : pips.row_pitch();
            halo_around(
                canvas,
                Rect{pips.center.x - half_width, pips.center.y - half_height, 2 * half_width, 2 * half_height + more},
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
    if (effect_progress(canvas.view, canvas.world.now, server.role_since, kVotesStay) >= 1) return false;
    const sim::RecentElection& votes = server.recent.election;
    if (votes.granted.empty()) return false; // unknown, in a run that another program recorded
    const Color color = canvas.theme.leader;
    for (const Pips& pips : pips_of(canvas, leader)) {
        draw_pips(canvas, pips, votes.granted, votes.refused, color);
        const raft::NodeSet granted = votes.granted.only(pips.voters);
        if (!granted.contains(votes.decided_by)) continue;
        canvas.scene.shapes.emplace_back(Circle{.center = pips.at(granted.size() - 1),
                                                .radius = 1.7F * pips.radius,
                                                .fill = kNone,
                                                .stroke = {color, 0.35F * pips.radius}});
    }
    return true;
}

} // namespace render
