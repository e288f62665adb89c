#include "raft/why/answers/trace_facts.h"

#include <algorithm>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/sim/membership.h"

namespace why::inline abi {
namespace {

// Returns nullopt if a trace does not report the node's last entry. An unreported entry has term 0.
std::optional<sim::EntryId> last_entry_of(const sim::World& world, NodeId node) {
    const raft::Log& log = world.servers[node].node.log;
    const bool is_known = sim::Capabilities(world).knows_log(node) && (log.last_index() == 0 || log.last_term() != 0);
    return is_known ? std::optional(sim::EntryId{log.last_index(), log.last_term()}) : std::nullopt;
}

struct IsReported {
    const sim::World& world;
    sim::Capabilities known{world};

    // Returns whether the trace shows if the node's entry is committed. It is not enough that the index is committed,
    // because a different entry may be the committed one.
    bool knows_entry(NodeId node, raft::Index index) const {
        const auto reports_commit = [&](const sim::Server& server) {
            const raft::Node& other = server.node;
            return index <= std::min(other.commit_index, other.log.last_index()) && other.log.term_at(index) != 0;
        };
        const bool is_committed_entry_unknown =
            index <= world.committed.index && std::ranges::none_of(world.servers, reports_commit) &&
            sim::Commitments(world).status_of(node, index) == sim::Commitment::NotCommitted;
        return known.knows_log(node) && known.knows(sim::Detail::Commit) &&
               sim::log_of(world.servers[node]).term_at(index) != 0 && !is_committed_entry_unknown;
    }

    bool operator()(const Committed& claim) const { return knows_entry(claim.node, claim.index); }
    bool operator()(const KnowsCommitted& claim) const { return knows_entry(claim.node, claim.index); }
    bool operator()(const Leads& claim) const { return known.knows_role(claim.node); }
    bool operator()(const HasLeader&) const {
        return std::ranges::any_of(world.servers, [this](const sim::Server& server) {
            return known.knows_role(server.node.id) || !server.up;
        });
    }
    bool operator()(const VotesFor& claim) const {
        const bool knows_vote = known.knows_state(claim.node) && known.knows(sim::Detail::VotedFor);
        return (knows_vote && vote_request_of(world, claim.candidate)) ||
               refusal_of(world, claim.node, claim.candidate);
    }
    bool operator()(const HasLeadersLog& claim) const {
        const auto leader = sim::leader_even_if_paused(world);
        const auto knows_log = [this](NodeId node) { return known.knows_state(node) && known.knows_log(node); };
        return leader && knows_log(claim.node) && knows_log(*leader);
    }
    bool operator()(const auto&) const { return false; }
};

} // namespace

bool is_reported(const Claim& claim, const sim::World& world) {
    return sim::Capabilities(world).knows_all_events() || std::visit(IsReported{world}, claim);
}

std::optional<sim::VoteRequest> vote_request_of(const sim::World& world, NodeId candidate) {
    if (!sim::Capabilities(world).knows_state(candidate)) return sim::last_vote_request(world, candidate);
    const raft::Node& node = world.servers[candidate].node;
    if (node.role == raft::Role::Follower) return std::nullopt;
    const sim::VoteRequest own{node.current_term, last_entry_of(world, candidate)};
    if (own.last_entry) return own;
    // The trace does not report the candidate's last entry, but its RequestVote of this term may name it.
    const auto sent = sim::last_vote_request(world, candidate);
    return sent && sent->term == own.term ? *sent : own;
}

raft::NodeSet unseen_members(const sim::World& world) {
    raft::NodeSet unseen;
    for (const sim::Server& server : world.servers) {
        const NodeId node = server.node.id;
        if (!sim::Capabilities(world).knows_state(node) && (server.up || server.silent) && sim::is_member(world, node))
            unseen.insert(node);
    }
    return unseen;
}

std::optional<Statement> counted_answer(const sim::World& world, NodeId voter, NodeId candidate) {
    const sim::Capabilities known(world);
    const raft::Node& node = world.servers[candidate].node;
    const bool is_pre_vote = is_pre_candidate(node);
    const bool counts =
        is_pre_vote || (node.role == raft::Role::Candidate && known.knows(sim::Detail::Votes, candidate));
    if (!counts || known.knows_state(voter)) return std::nullopt;
    const bool has_refused = (is_pre_vote ? node.pre_votes.refused : node.votes_refused).contains(voter);
    if (!has_refused && !world.servers[voter].up) return std::nullopt;
    return Statement{.kind = has_refused ? Statement::Kind::RefusalCounted : Statement::Kind::NoAnswerCounted,
                     .node = candidate,
                     .nodes = {voter}};
}

std::optional<NodeId> silent_leader(const sim::World& world) {
    const auto newest = std::ranges::max_element(world.servers, {}, [](const sim::Server& server) {
        return std::pair(server.node.current_term, server.node.role == raft::Role::Leader);
    });
    if (!newest->silent || newest->node.role != raft::Role::Leader) return std::nullopt;
    return newest->node.id;
}

std::optional<Statement> refusal_of(const sim::World& world, NodeId voter, NodeId candidate) {
    const std::optional<raft::NodeEvent> event = sim::reported_refusal(world, voter, candidate);
    if (!event) return std::nullopt;
    const auto vote = value_of(event->reason, raft::Fact::VotedFor);
    if (event->reason.rule == raft::Rule::VoteOncePerTerm && !vote) return std::nullopt;
    const bool is_pre_vote =
        event->kind == raft::NodeEventKind::RefusesPreVote || is_pre_candidate(world.servers[candidate].node);
    return Statement{.kind = vote == voter ? Statement::Kind::VotedForItself : Statement::Kind::Refused,
                     .node = candidate,
                     .nodes = {voter},
                     .term = event->term,
                     .message = is_pre_vote ? "RequestPreVote" : "RequestVote",
                     .judgement = event->reason};
}

bool has_newer_log(const sim::World& world, NodeId voter, const sim::VoteRequest& request) {
    const auto own = last_entry_of(world, voter);
    if (!own || !request.last_entry) return false;
    return raft::LogPosition{own->term, own->index} >
           raft::LogPosition{request.last_entry->term, request.last_entry->index};
}

raft::NodeSet votes_for(const sim::World& world, const raft::Node& candidate) {
    raft::NodeSet votes = candidate.votes_granted;
    if (sim::Capabilities(world).knows_all_events()) return votes;
    for (const sim::Server& voter : world.servers) {
        if (voter.node.current_term == candidate.current_term && voter.node.voted_for == candidate.id)
            votes.insert(voter.node.id);
    }
    return votes;
}

} // namespace why::inline abi
