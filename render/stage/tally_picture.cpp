#include "render/stage/tally_picture.h"

#include <algorithm>
#include <array>
#include <string>

#include "raft/core/replication.h"
#include "raft/sim/told_run.h"
#include "render/motion.h"
#include "render/pen.h"
#include "render/stage/role_looks.h"
#include "render/stage/words.h"
#include "render/text_measure.h"
#include "render/text_sizes.h"

namespace render {

namespace {

constexpr float kPitch = 1.25F;      // em between two dots
constexpr float kLeastPitch = 0.56F; // em; closer dots cannot be counted, so a number stands for them
constexpr float kRadius = 0.4F;      // of the pitch
constexpr float kRowPitch = 1.05F;   // em between two dots where two rows stand one below the other
constexpr float kRowStep = 1.25F;    // em from the upper to the lower row
constexpr float kMark = 0.62F;       // em that the mark of a majority reaches up and down

bool is_counted(const StageCanvas& canvas, const sim::Server& server, raft::Index index) {
    const bool leads = server.up && server.node.role == raft::Role::Leader && canvas.view.shows.roles;
    if (!leads || index == 0 || canvas.world.node_count() < 2 || !sim::is_known(canvas.world, sim::Detail::Match)) {
        return false;
    }
    if (index > server.node.commit_index) return true;
    const sim::RecentCommit& commit = server.recent.commit;
    return commit.first <= index && index <= commit.last &&
           effect_progress(canvas.view, canvas.world.now, commit.at, kCommits) < 1;
}

// Only the members' copies count. Of joint consensus: those of the majority that is further away.
raft::Quorum stored_by(const raft::Node& leader, raft::Index index) {
    return leader.configuration.quorum(raft::copies_of(leader, index));
}

// Both majorities of joint consensus, the old members first.
std::array<raft::Quorum, 2> both_quorums(const raft::Configuration& joint, raft::NodeSet agree) {
    std::array both{raft::Configuration{joint.old_members, {}}.quorum(agree),
                    raft::Configuration{joint.members, {}}.quorum(agree)};
    both[0].of = raft::Quorum::Of::OldMembers;
    both[1].of = raft::Quorum::Of::NewMembers;
    return both;
}

std::string copies_text(const StageCanvas& canvas, const raft::Quorum& stored) {
    const bool is_joint = stored.of != raft::Quorum::Of::Members;
    const bool old = stored.of == raft::Quorum::Of::OldMembers;
    return canvas.words.fill(is_joint ? (old ? "stage.copies_old" : "stage.copies_new") : "stage.copies",
                             {{"count", std::to_string(stored.agree)}, {"nodes", std::to_string(stored.members)}});
}

// The dots of a tally, from the left.
struct Dots {
    Point first;
    float pitch = 0;
    int count = 0;

    Rect area() const { return {first.x - pitch / 2, first.y - pitch / 2, pitch * static_cast<float>(count), pitch}; }
};

void draw_dots(const StageCanvas& canvas, const Dots& dots, int stored, Color color) {
    const Theme& theme = canvas.theme;
    if (canvas.space.is_crossed(dots.area())) {
        canvas.scene.shapes.emplace_back(
            Box{.rect = dots.area(), .rounding = dots.pitch / 2, .fill = theme.background, .stroke = {}});
    }
    const float line = 0.09F * dots.pitch;
    for (int i = 0; i < dots.count; ++i) {
        const bool full = i < stored;
        canvas.scene.shapes.emplace_back(Circle{.center = dots.first + Point{dots.pitch * static_cast<float>(i), 0},
                                                .radius = kRadius * dots.pitch,
                                                .fill = full ? color : kNone,
                                                .stroke = {full ? color : theme.muted_text, line}});
    }
    const float majority = static_cast<float>(raft::majority_of(dots.count)) - 0.5F;
    const Point mark = dots.first + Point{dots.pitch * majority, 0};
    const Point reach{0, std::min(canvas.em(kMark), 0.72F * dots.pitch)};
    canvas.scene.shapes.emplace_back(Line{mark - reach, mark + reach, {theme.text, canvas.em(0.12F)}});
}

// In joint consensus one row of dots for the old members and one for the new ones, so that a class sees which majority
// is still missing. False if there is no room for them: the lower row reaches below the label.
bool draw_two_tallies(const StageCanvas& canvas, raft::NodeId node, raft::NodeSet agree, Rect box) {
    const sim::Server& server = canvas.world.servers[node];
    const std::array both = both_quorums(server.node.configuration, agree);
    const LookColors colors = colors_of(canvas.theme, look_of(server));
    const Rect& label = canvas.place(node).label;
    const float pitch = canvas.em(kRowPitch);
    const float size = crisp_size(remark_size(canvas));
    const float beside = canvas.em(0.5F);
    const float dots = pitch * static_cast<float>(std::max(both[0].members, both[1].members));
    float words = 0;
    for (const raft::Quorum& stored : both)
        words = std::max(words, text_width(copies_text(canvas, stored), size, Weight::SemiBold));
    const float width = dots + beside + words;
    const float top = label.y + canvas.em(canvas.places.lines.position + kTallyBelow);
    const float left = std::clamp(box.center().x - width / 2, label.x, std::max(label.x, label.right() - width));
    const Rect area{left, top - pitch / 2, width, canvas.em(kRowStep) + pitch};
    const auto is_in_the_way = [&](const NodePlace& place) {
        return &place != &canvas.place(node) && overlap(shown_label(canvas.places, place), area);
    };
    const bool fits = width <= label.width && area.bottom() <= canvas.scene.area.bottom();
    if (!fits || std::ranges::any_of(canvas.places.nodes, is_in_the_way)) return false;

    canvas.space.take(area);
    float y = top;
    for (const raft::Quorum& stored : both) {
        draw_dots(canvas, {{left + pitch / 2, y}, pitch, stored.members}, static_cast<int>(stored.agree), colors.line);
        write_clear(canvas, {left + dots + beside, y + 0.5F * kCapHeight * size}, copies_text(canvas, stored),
                    {remark_size(canvas), Weight::SemiBold, Align::Left,
                     stored.is_reached() ? colors.text : canvas.theme.text});
        y += canvas.em(kRowStep);
    }
    return true;
}

} // namespace

bool tally_for_position(const StagePlaces& places) {
    return places.detail != Detail::Whole;
}

bool has_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index) {
    return canvas.view.shows.logs && is_counted(canvas, canvas.world.servers[node], index);
}

std::string copies_of_newest(const StageCanvas& canvas, raft::NodeId node) {
    const raft::Node& leader = canvas.world.servers[node].node;
    if (!has_tally(canvas, node, leader.log.last_index())) return {};
    return copies_text(canvas, stored_by(leader, leader.log.last_index()));
}

void draw_joint_votes(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const bool counts = look_of(server) == Look::Candidate && canvas.view.shows.roles &&
                        sim::is_known(canvas.world, sim::Detail::Votes, node);
    if (!counts || !server.node.configuration.is_joint() || tally_for_position(canvas.places)) return;
    draw_two_tallies(canvas, node, server.node.votes_granted, canvas.place(node).label);
}

void draw_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index, Rect box, bool first) {
    const sim::Server& server = canvas.world.servers[node];
    const raft::Quorum stored = stored_by(server.node, index);
    const int nodes = stored.members;
    const Rect& label = canvas.place(node).label;
    const bool low = tally_for_position(canvas.places);
    const float position = label.y + canvas.em(canvas.places.lines.position);
    const float y = low ? position - 0.5F * kCapHeight * remark_size(canvas) : position + canvas.em(kTallyBelow);

    const std::string text = copies_text(canvas, stored);
    const Ink ink{remark_size(canvas), Weight::SemiBold, Align::Left, canvas.theme.leader_text};
    const float size = crisp_size(ink.size);
    const float width = text_width(text, size, ink.weight);
    const float baseline = y + 0.5F * kCapHeight * size;
    const float beside = canvas.em(0.5F);

    // Several tallies stand below their entries and must not touch each other. One alone has the whole line. Joint
    // consensus needs it for one entry: the first, which is committed next.
    const bool joint = server.node.configuration.is_joint() && !low;
    if (joint && (!first || draw_two_tallies(canvas, node, raft::copies_of(server.node, index), box))) return;
    const bool alone = first && (joint || index == server.node.log.last_index()) && !low;
    const float room = alone ? label.width - width - beside : box.width;
    const float pitch = std::min(canvas.em(kPitch), room / static_cast<float>(nodes));
    if (pitch < canvas.em(kLeastPitch)) {
        write_clear(canvas, {box.center().x - width / 2, baseline}, text, ink);
        return;
    }
    const float all = pitch * static_cast<float>(nodes);
    float left = box.center().x - all / 2;
    if (alone) left = std::clamp(left, label.x, std::max(label.x, label.right() - all));
    draw_dots(canvas, {{left + pitch / 2, y}, pitch, nodes}, static_cast<int>(stored.agree), canvas.theme.leader);
    if (!first || low) return;
    if (alone && left + all + beside + width <= label.right()) {
        write_clear(canvas, {left + all + beside, baseline}, text, ink);
    } else if (left - beside - width >= label.x) {
        write_clear(canvas, {left - beside - width, baseline}, text, ink);
    }
}

} // namespace render
