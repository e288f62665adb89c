#include "render/stage/tally_picture.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

#include "raft/core/join.h"
#include "raft/core/replication.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "render/scene/annotations.h"
#include "render/scene/format.h"
#include "render/scene/symbols.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// In em, between two dots.
constexpr float kDotPitch = 1.05F;
constexpr float kMinDotPitch = 0.5F; // closer dots cannot be counted, so only their number is written

struct Tally {
    int members = 0;
    int agreeing = 0;
    int refusing = 0;
    std::string text;
};

// Returns one tally for the node's configuration, or two in joint consensus: the old members, then the new ones.
std::vector<Tally> tallies_of(const StageCanvas& canvas, raft::NodeId node, raft::NodeSet agreeing,
                              raft::NodeSet refusing = {}) {
    const auto among = [&](raft::NodeSet members, std::string_view key) {
        const int count = agreeing.intersection_with(members).size();
        return Tally{.members = members.size(),
                     .agreeing = count,
                     .refusing = refusing.intersection_with(members).size(),
                     .text = canvas.catalog.fill(
                         key, {{"count", std::to_string(count)}, {"nodes", std::to_string(members.size())}})};
    };
    const raft::Configuration& configuration = canvas.world.servers[node].node.configuration;
    if (!configuration.is_joint()) return {among(configuration.members, "stage.copies")};
    return {among(configuration.old_members, "stage.copies_old"), among(configuration.members, "stage.copies_new")};
}

const Tally& furthest_from_majority(const std::vector<Tally>& tallies) {
    return *std::ranges::min_element(
        tallies, {}, [](const Tally& tally) { return tally.agreeing - raft::majority_of(tally.members); });
}

// The picture may show more copies than the leader has heard of, so a count of replicas says what it counts. The brief
// form has the ✓ of the replies in place of the word.
std::string confirmed_text(const StageCanvas& canvas, const std::string& count, bool is_brief) {
    return is_brief ? count + " ✓" : canvas.catalog.fill("stage.confirmed", {{"copies", count}});
}

// Returns the number of dots in the longest row.
float longest_row(const std::vector<Tally>& tallies) {
    return static_cast<float>(std::max({1, tallies.front().members, tallies.back().members}));
}

// Draws a dot for each member, and a mark after the majority. `left` is the left end of the row's middle line.
void draw_tally_dots(const StageCanvas& canvas, const Tally& tally, Point left, float pitch, Color color) {
    const float radius = 0.385F * pitch;
    for (int i = 0; i < tally.members; ++i) {
        const Point at = left + Point{pitch * (static_cast<float>(i) + 0.5F), 0};
        if (i >= tally.members - tally.refusing) {
            // A refusal is not a fault, so it does not have the colour of faults.
            draw_cross(canvas.scene, at, 0.75F * radius, {canvas.theme.muted_text, 0.35F * radius});
        } else {
            canvas.scene.shapes.emplace_back(
                Circle{at, radius, i < tally.agreeing ? color : kNone, {color, 0.25F * radius}});
        }
    }
    const Point mark = left + Point{pitch * static_cast<float>(raft::majority_of(tally.members)), 0};
    canvas.scene.shapes.emplace_back(
        Line{mark - Point{0, pitch / 2}, mark + Point{0, pitch / 2}, {canvas.theme.entry_border, 0.3F * radius}});
}

bool counts_votes(const StageCanvas& canvas, const sim::Server& server) {
    return displayed_role_of(server) == DisplayedRole::Candidate && canvas.view.visible.roles &&
           sim::Capabilities(canvas.world).knows(sim::Detail::Votes, server.node.id);
}

// Returns whether the count of this entry's replicas may appear beside the text of a lesson's step.
bool fits_step(const StageCanvas& canvas, const raft::Node& leader, raft::Index index) {
    const View& view = canvas.view;
    if (!view.step) return true;
    // Unless the step is about this entry, its count could be mistaken for a count of votes.
    if (!highlights_logs(view) || !is_emphasized(view, canvas.world, EntryTarget{leader.id, index})) return false;
    const bool is_playing = canvas.world.now < view.step->end;
    if (is_playing || view.step->marks.replica_count) return true;
    // The lesson's text counts all copies, but the tally only those that the leader knows of. Hide it if they differ.
    const auto has_uncounted_copy = [&](const sim::Server& server) {
        return index <= sim::log_of(server).last_index() && sim::log_of(server).at(index) == leader.log.at(index) &&
               server.node.id != leader.id && leader.match_index[server.node.id] < index;
    };
    return std::ranges::none_of(canvas.world.servers, has_uncounted_copy);
}

// Returns whether a tally that reached its majority at `at` is still shown. It lingers for `duration`, and for as long
// as playback is paused at that time.
bool has_just_decided(const StageCanvas& canvas, sim::Time at, double duration) {
    const bool is_paused_there = canvas.view.motion && at == canvas.world.now && at > 0;
    return is_paused_there || effect_progress(canvas.view, canvas.world.now, at, duration) < 1;
}

// --- Ballots ---

float ballot_text_size(const StageCanvas& canvas) {
    return crisp_size(std::max(small_text_size(canvas), 0.22F * canvas.layout.body_radius()));
}

// Draws the empty plate as low as it fits inside the node's circle, and returns its rectangle.
Rect draw_ballot_plate(const StageCanvas& canvas, raft::NodeId node, Point size, float min_top, Color border) {
    const Point center = canvas.layout_of(node).center;
    // The plate has round ends. Their centres must stay within `reach` of the node's centre.
    const float reach = canvas.layout.outer_radius() - size.y / 2;
    const float half_straight = std::max(0.0F, size.x - size.y) / 2;
    const float lowest = center.y + std::sqrt(std::max(0.0F, reach * reach - half_straight * half_straight));
    const Rect plate = rect_around({center.x, std::max(lowest, min_top + size.y / 2)}, size.x, size.y);
    if (canvas.is_highlighted(node, NodePart::Votes))
        draw_halo(canvas.scene, canvas.theme, grown(plate, canvas.em(0.15F)), canvas.em());
    canvas.scene.shapes.emplace_back(
        Box{plate, std::min(size.y / 2, canvas.em(0.7F)), canvas.theme.surface, {border, canvas.em(0.08F)}});
    canvas.space.occupy(plate);
    return plate;
}

Rect draw_votes(const StageCanvas& canvas, raft::NodeId node, const std::vector<Tally>& tallies, Color color,
                float min_top) {
    const float size = ballot_text_size(canvas);
    const float pitch = std::min(1.1F * size, 1.5F * canvas.layout.body_radius() / longest_row(tallies));
    if (pitch < canvas.em(kMinDotPitch) && tallies.size() == 1) {
        const std::string text = std::to_string(tallies[0].agreeing) + "/" + std::to_string(tallies[0].members);
        const Rect plate = draw_ballot_plate(
            canvas, node, {text_width(text, size, Weight::SemiBold) + size, 1.2F * size}, min_top, color);
        write_centered(canvas.scene, plate.center(), text, {size, Weight::SemiBold, Align::Center, canvas.theme.text});
        return plate;
    }
    const Point extent = Point{longest_row(tallies) + 0.4F, static_cast<float>(tallies.size()) + 0.3F} * pitch;
    const Rect plate = draw_ballot_plate(canvas, node, extent, min_top, color);
    for (std::size_t i = 0; i < tallies.size(); ++i) {
        draw_tally_dots(canvas, tallies[i], {plate.x + 0.2F * pitch, plate.y + (static_cast<float>(i) + 0.65F) * pitch},
                        pitch, color);
    }
    return plate;
}

// A vote matters until the node knows the winner of its term, and as long as anybody else still claims that term.
bool vote_matters(const StageCanvas& canvas, const sim::Server& voter) {
    const sim::World& world = canvas.world;
    if (canvas.view.step && !canvas.view.step->marks.votes) return false;
    const auto claims_term = [&](const sim::Server& other) {
        if (!other.up || other.node.current_term != voter.node.current_term) return false;
        const bool is_unknown_leader =
            other.node.role == raft::Role::Leader && voter.up && other.node.id != voter.node.leader;
        return other.node.role == raft::Role::Candidate || is_unknown_leader;
    };
    const bool awaits_leader = !canvas.view.step && voter.up && voter.node.leader == raft::kNobody &&
                               sim::Capabilities(world).knows(sim::Detail::Leader, voter.node.id);
    return awaits_leader || std::ranges::any_of(world.servers, claims_term);
}

// Draws the plate that says for whom the node has voted, with a lost vote struck through.
Rect draw_own_vote(const StageCanvas& canvas, raft::NodeId node, float min_top) {
    const sim::Server& server = canvas.world.servers[node];
    const sim::LostVote& lost = server.recent.lost_vote;
    const raft::NodeId vote = server.node.voted_for;
    const bool matters = vote_matters(canvas, server);
    const bool has_lost_vote = lost.term != 0 && lost.term >= server.node.current_term && lost.candidate != vote;
    // A lost vote stays at least until the winner of its term has reached the node's log.
    const bool shows_lost = has_lost_vote && (matters || server.node.log.last_term() < lost.term);
    const bool is_subject =
        canvas.is_highlighted(node, NodePart::Votes) ||
        (canvas.is_highlighted(node, NodePart::Node) && canvas.view.step && canvas.view.step->marks.votes);
    const bool shows_vote = vote != raft::kNobody && (shows_lost || is_subject || matters);
    if (!shows_lost && !shows_vote) return {};

    const float size = ballot_text_size(canvas);
    const std::string lost_name = shows_lost ? canvas.world.config.names.brief(lost.candidate) : "";
    const std::string vote_name = shows_vote ? canvas.world.config.names.brief(vote) : "";
    const auto width_of = [&](const std::string& text) { return text_width(text, size, Weight::Bold) + 0.2F * size; };
    const float name_width = std::max({size, width_of(lost_name), width_of(vote_name)});
    const float names_width = (shows_lost && shows_vote ? 2.0F : 1.0F) * name_width;
    std::string caption(canvas.catalog.get("stage.voted"));
    const auto width = [&] { return text_width(caption, size, Weight::Regular) + names_width + 0.8F * size; };
    if (width() > 1.9F * canvas.layout.body_radius()) caption = "✓";
    const Rect plate = draw_ballot_plate(canvas, node, {width(), 1.3F * size}, min_top,
                                         shows_lost ? canvas.theme.trouble : canvas.theme.candidate);
    write_centered(canvas.scene, {plate.x + 0.42F * size, plate.center().y}, caption,
                   {size, Weight::Regular, Align::Left, canvas.theme.text});
    const TextFormat name{size, Weight::Bold, Align::Center, canvas.theme.text};
    Point at{plate.right() - names_width + name_width / 2 - 0.28F * size, plate.center().y};
    if (shows_lost) {
        write_centered(canvas.scene, at, lost_name, name);
        strike_through(canvas.scene, canvas.theme,
                       shows_vote ? rect_around(at, 0.9F * name_width, size) : grown(plate, -0.15F * size));
        at.x += name_width;
    }
    if (shows_vote) write_centered(canvas.scene, at, vote_name, name);
    return plate;
}

// Returns whether a new leader still shows the votes that elected it.
bool has_just_won(const StageCanvas& canvas, const sim::Server& leader) {
    const View& view = canvas.view;
    if (view.step) return leader.role_since > view.step->start && !highlights_logs(view);
    return has_just_decided(canvas, leader.role_since, kVoteLingerDuration);
}

} // namespace

raft::Index tallied_index(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const bool is_visible = canvas.view.visible.roles && canvas.view.visible.logs && canvas.world.node_count() > 1;
    if (!is_visible || displayed_role_of(server) != DisplayedRole::Leader ||
        !sim::Capabilities(canvas.world).knows(sim::Detail::Match))
        return 0;
    const sim::RecentCommit& commit = server.recent.commit;
    const bool step_counts_replicas = canvas.view.step && canvas.view.step->marks.replica_count;
    const bool commits_now = commit.at == canvas.world.now && commit.first > 0;
    const bool is_recent =
        has_just_decided(canvas, commit.at, kCommitDuration) || (step_counts_replicas && commits_now);
    const raft::Index first = is_recent ? commit.first : server.node.commit_index + 1;
    const raft::Index last = server.node.log.last_index();
    if (first > last) return 0;

    raft::Index index = last;
    for (const sim::TextTarget& highlighted : canvas.view.highlighted) {
        const auto* entry = std::get_if<EntryTarget>(std::get_if<Target>(&highlighted));
        if (entry != nullptr && entry->node == node && first <= entry->index) index = std::min(index, entry->index);
    }
    return fits_step(canvas, server.node, index) ? index : 0;
}

std::vector<std::string> replica_count_texts(const StageCanvas& canvas, raft::NodeId node) {
    const raft::Index index = tallied_index(canvas, node);
    if (index == 0) return {};
    const std::vector<Tally> tallies =
        tallies_of(canvas, node, raft::nodes_storing(canvas.world.servers[node].node, index));
    const std::string both = raft::join(tallies, " · ", &Tally::text);
    const std::string& furthest = furthest_from_majority(tallies).text;
    return {confirmed_text(canvas, both, /*is_brief=*/false), confirmed_text(canvas, furthest, /*is_brief=*/false),
            confirmed_text(canvas, furthest, /*is_brief=*/true)};
}

bool has_tally(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    return tallied_index(canvas, node) > 0 || (server.node.configuration.is_joint() && counts_votes(canvas, server));
}

bool draw_tally(const StageCanvas& canvas, raft::NodeId node, std::optional<float> x) {
    const sim::Server& server = canvas.world.servers[node];
    const bool shows_votes = counts_votes(canvas, server);
    if (!has_tally(canvas, node) || (!x && !shows_votes)) return false;
    const raft::NodeSet agreeing =
        shows_votes ? server.node.votes_granted : raft::nodes_storing(server.node, tallied_index(canvas, node));
    std::vector<Tally> tallies = tallies_of(canvas, node, agreeing);
    const bool is_flat = canvas.layout.detail == LabelDetail::Flat;
    if (is_flat) tallies = {furthest_from_majority(tallies)};
    const bool replaces_indexes = is_flat || tallies.size() > 1;

    const RoleColors colors = colors_of(canvas.theme, displayed_role_of(server));
    const TextFormat format{crisp_size(small_text_size(canvas)), Weight::SemiBold, Align::Left, colors.text};
    const Rect label = canvas.layout_of(node).label;
    const float gap = canvas.em(0.4F);
    if (!shows_votes) {
        const float max_width = label.width - gap - canvas.em(kMinDotPitch) * longest_row(tallies);
        const bool is_brief = std::ranges::any_of(tallies, [&](const Tally& tally) {
            return text_width(confirmed_text(canvas, tally.text, /*is_brief=*/false), format.size, format.weight) >
                   max_width;
        });
        for (Tally& tally : tallies)
            tally.text = confirmed_text(canvas, tally.text, is_brief);
    }
    const float text_space = gap + std::max(text_width(tallies.front().text, format.size, format.weight),
                                            text_width(tallies.back().text, format.size, format.weight));
    const float pitch = std::min(canvas.em(kDotPitch), (label.width - text_space) / longest_row(tallies));
    const float dots_width = pitch < canvas.em(kMinDotPitch) ? 0 : pitch * longest_row(tallies);

    // The dots stay below their entry, and the text takes the side that has more space.
    const float middle = x.value_or(canvas.layout_of(node).center.x);
    const bool text_first = middle > label.center().x;
    const float wanted_left = middle - dots_width / 2 - (text_first ? text_space : 0);
    const float left = std::max(label.x, std::min(wanted_left, label.right() - dots_width - text_space));
    const float text_x = text_first ? left : left + dots_width + gap;
    const float dots_x = text_first ? left + text_space : left;
    float y = label.y + canvas.em(replaces_indexes ? kIndexLine : kTallyLine);
    for (const Tally& tally : tallies) {
        write_over_links(canvas, {text_x, y + kCapHeight * format.size / 2}, tally.text, format);
        if (dots_width > 0) draw_tally_dots(canvas, tally, {dots_x, y}, pitch, colors.line);
        y = label.y + canvas.em(kTallyLine);
    }
    return replaces_indexes;
}

Rect draw_ballot(const StageCanvas& canvas, raft::NodeId node, float min_top) {
    if (!canvas.view.visible.roles) return {};
    const sim::Server& server = canvas.world.servers[node];
    const auto draw = [&](raft::NodeSet granted, raft::NodeSet refused, Color color) {
        return draw_votes(canvas, node, tallies_of(canvas, node, granted, refused), color, min_top);
    };
    // Pre-votes are grey, because they decide nothing yet.
    if (server.up && raft::is_pre_candidate(server.node))
        return draw(server.node.pre_votes.granted, server.node.pre_votes.refused, canvas.theme.muted_text);
    if (counts_votes(canvas, server))
        return draw(server.node.votes_granted, server.node.votes_refused, canvas.theme.candidate);
    if (displayed_role_of(server) != DisplayedRole::Leader) {
        if (!sim::Capabilities(canvas.world).knows(sim::Detail::VotedFor, node)) return {};
        return draw_own_vote(canvas, node, min_top);
    }

    const sim::RecentElection& votes = server.recent.election; // empty if an imported trace does not report it
    if (!has_just_won(canvas, server) || votes.granted.empty()) return {};
    return draw(votes.granted, votes.refused, canvas.theme.leader);
}

} // namespace render
