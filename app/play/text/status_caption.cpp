#include "app/play/text/status_caption.h"

#include <algorithm>
#include <functional>

#include "app/framework/text/short_text.h"
#include "raft/core/join.h"
#include "raft/core/replication.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

using render::Catalog;
using StatusKind = why::Status::Kind;

// Describes a node with its term and its last entry.
CaptionFacts facts_of_node(const raft::Node& node, const render::Catalog& catalog) {
    const raft::Index last = node.log.last_index();
    return {.node = node.id,
            .term = node.current_term,
            .index = last,
            .op = last == 0 ? std::string() : command_or_entry(node.log, last, catalog)};
}

bool is_committed_in_truth(const why::Status& status, const sim::World& world) {
    return sim::Commitments(world).status_of(status.node, status.index) != sim::Commitment::NotCommitted;
}

Caption caption_of_leader(const why::Status& status, const sim::World& world, const Catalog& catalog) {
    const raft::Node& leader = world.servers[status.node].node;
    CaptionFacts facts = facts_of_node(leader, catalog);
    facts.quorum = leader.configuration.quorum(raft::nodes_storing(leader, status.index));
    const auto text = [&](std::string_view key) { return fill_caption(key, facts, catalog); };
    const std::string copies = leader.configuration.is_joint() ? text("caption.joint") : text("caption.copies");
    const why::Claim is_committed = why::KnowsCommitted{leader.id, status.index};
    switch (status.kind) {
        case StatusKind::Paused: return {text("caption.leader_paused"), text("caption.pause.note")};
        case StatusKind::ReachesNoMajority:
            return {text("caption.leads_minority"), reach_text(world, leader.id, catalog)};
        case StatusKind::LacksCopies:
            return {.text = text("caption.cannot_commit"), .note = copies, .question = is_committed};
        case StatusKind::HasOldEntries:
            if (is_committed_in_truth(status, world))
                return {text("caption.unaware_of_commit"), text("caption.old_entry.note")};
            return {
                .text = text("caption.old_entry"), .note = text("caption.old_entry.note"), .question = is_committed};
        case StatusKind::Replicates:
            return {.text = text("caption.replicates"), .note = copies, .question = is_committed};
        case StatusKind::UnderLoad: return {text("caption.under_load"), text("caption.under_load.note")};
        default: break;
    }
    const bool has_followers = !why::all_members(leader.configuration).without({leader.id}).empty();
    if (!has_followers || leader.options.disabled_rules.contains(raft::Rule::HeartbeatWhenDue))
        return {text("caption.leads")};
    return {text("caption.sends_heartbeats"), text("caption.heartbeats.note")};
}

Caption caption_of_several_leaders(const why::Status& status, const sim::World& world, const Catalog& catalog) {
    const raft::Node& oldest = world.servers[status.node].node;
    const raft::Node& newest = world.servers[sim::leader_even_if_paused(world).value()].node;
    CaptionFacts facts = facts_of_node(oldest, catalog);
    facts.nodes = status.nodes;
    facts.peer = newest.id;
    facts.other_term = newest.current_term;
    const auto text = [&](std::string_view key) { return fill_caption(key, facts, catalog); };
    if (oldest.current_term == newest.current_term) return {text("caption.several_leaders")};

    Caption caption{.text = text(status.nodes.size() == 2 ? "caption.two_leaders" : "caption.several_leaders"),
                    .question = why::HasSteppedDown{oldest.id}};
    const StatusKind kind = why::status_of_leader(world, oldest.id).kind;
    const auto lacks_majority = [&](raft::NodeId node) { return !why::reachable_quorum(world, node).is_reached(); };
    if (kind == StatusKind::Paused) {
        caption.note = text("caption.leader_paused");
    } else if (status.nodes.size() == 2 && lacks_majority(oldest.id) && lacks_majority(newest.id)) {
        caption.note = text("caption.both_in_minorities");
    } else if (kind == StatusKind::LacksCopies) {
        caption.note = text("caption.old_leader_is_stuck");
    } else if (kind == StatusKind::ReachesNoMajority && world.config.options.is_correct_raft()) {
        caption.note = text("caption.old_leader_is_cut_off");
    } else if (world.config.options.is_correct_raft()) {
        caption.note = text("caption.old_leader_is_unaware");
    }
    return caption;
}

Caption caption_of_election(const why::Status& status, const sim::World& world, const Catalog& catalog) {
    const raft::Node& candidate = world.servers[status.node].node;
    const CaptionFacts facts{
        .nodes = status.nodes, .term = candidate.current_term, .quorum = candidate.configuration.quorum({})};
    Caption caption{.text = fill_caption("caption.candidates", facts, catalog),
                    .note = fill_caption(candidate.configuration.is_joint() ? "caption.joint" : "caption.votes_needed",
                                         facts, catalog),
                    .question = why::Leads{candidate.id}};
    if (status.kind == StatusKind::SplitVote) {
        std::vector<std::string> tallies;
        for (const sim::Server& server : world.servers) {
            if (status.nodes.contains(server.node.id))
                tallies.push_back(std::to_string(server.node.votes_granted.size()));
        }
        std::ranges::sort(tallies, std::greater{}); // each is a single digit
        caption.text = catalog.fill("caption.split_vote", {{"votes", raft::join(tallies, catalog.get("caption.to"))}});
    }
    return caption;
}

Caption caption_without_leader(const why::Status& status, const sim::World& world, const Catalog& catalog) {
    const bool is_new_cluster =
        std::ranges::all_of(world.servers, [](const sim::Server& server) { return server.node.current_term == 0; });
    const bool has_majority = status.kind == StatusKind::NoLeader;
    return {.text = std::string(catalog.get(is_new_cluster ? "caption.no_leader_yet" : "caption.no_leader")),
            .note = std::string(catalog.get(has_majority ? "caption.rings" : "caption.no_majority")),
            .question = why::HasLeader{}};
}

} // namespace

std::string reach_text(const sim::World& world, raft::NodeId node, const Catalog& catalog) {
    const raft::Configuration& configuration = world.servers[node].node.configuration;
    if (configuration.is_joint()) return std::string(catalog.get("caption.joint"));
    if (!configuration.contains(node) || world.servers[node].paused) return {};
    const raft::Quorum reached = why::reachable_quorum(world, node);
    return fill_caption(reached.is_reached() ? "caption.reaches_majority" : "caption.reaches_minority",
                        {.node = node, .quorum = reached}, catalog);
}

raft::NodeSet followers_with_lost_entries(const sim::World& world, raft::NodeId leader) {
    // With another flaw, a matchIndex may be too high although no entry was lost.
    const raft::Options& options = world.config.options;
    const raft::Node& node = world.servers[leader].node;
    if (options.undermined_rules.empty() || !options.disabled_rules.empty() || !options.mistakes.empty() ||
        node.role != raft::Role::Leader) {
        return {};
    }
    raft::NodeSet followers;
    for (const sim::Server& server : world.servers) {
        const raft::Node& follower = server.node;
        if (follower.id != leader && server.up && follower.current_term == node.current_term &&
            node.match_index[follower.id] > follower.log.last_index()) {
            followers.insert(follower.id);
        }
    }
    return followers;
}

Caption caption_of_status(const why::Status& status, const sim::World& world, const Catalog& catalog) {
    switch (status.kind) {
        case StatusKind::SeveralLeaders: return caption_of_several_leaders(status, world, catalog);
        case StatusKind::Election:
        case StatusKind::SplitVote: return caption_of_election(status, world, catalog);
        case StatusKind::FutileElections: {
            const bool uses_pre_vote = world.config.options.extensions.contains(raft::Rule::PreVote);
            const CaptionFacts facts{.nodes = status.nodes};
            return {
                .text = fill_caption("caption.futile", facts, catalog),
                .note = fill_caption(uses_pre_vote ? "caption.futile.pre_vote" : "caption.futile.note", facts, catalog),
                .question = why::Leads{status.node}};
        }
        case StatusKind::NoMajority:
        case StatusKind::NoLeader: return caption_without_leader(status, world, catalog);
        default: break;
    }
    Caption caption = caption_of_leader(status, world, catalog);
    const raft::NodeSet behind = followers_with_lost_entries(world, status.node);
    if (!behind.empty() && status.kind != StatusKind::Paused && status.kind != StatusKind::ReachesNoMajority)
        caption.note = fill_caption("caption.lost_acknowledged", {.node = status.node, .nodes = behind}, catalog);
    return caption;
}

Caption caption_of_cluster(const history::History& history, const sim::World& world, const Catalog& catalog) {
    if (sim::Capabilities(world).knows_all_events()) return caption_of_status(why::status_of(world), world, catalog);
    const std::optional<raft::NodeId> leader = sim::current_leader(world);
    const bool knows_all_roles = std::ranges::all_of(
        world.servers, [&](const sim::Server& server) { return sim::Capabilities(world).knows_state(server.node.id); });
    if (!leader && knows_all_roles && history.highlights().sees_all_nodes())
        return {std::string(catalog.get("caption.no_leader"))};
    if (!leader) return {full_sentence(catalog.get("trace.no_known_leader"), catalog)};
    return {full_sentence(catalog.fill("chapter.leads", {{"node", node_name(*leader, catalog)}}), catalog)};
}

} // namespace app
