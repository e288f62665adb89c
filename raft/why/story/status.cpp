#include "raft/why/story/status.h"

#include <algorithm>

#include "raft/core/replication.h"
#include "raft/why/safety/past_terms.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

Status status_of_election(const sim::World& world) {
    Status election{Status::Kind::Election};
    raft::Term term = 0;
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        if (!is_running(server) || node.role != raft::Role::Candidate) continue;
        if (node.current_term <= term || !reachable_quorum(world, node.id).is_reached()) continue;
        term = node.current_term;
        election.node = node.id;
    }
    for (const sim::Server& server : world.servers) {
        if (!server.up || term == 0) continue;
        if (server.node.role == raft::Role::Leader && server.node.current_term >= term) return {};
        if (server.node.role == raft::Role::Candidate && server.node.current_term == term)
            election.nodes.insert(server.node.id);
    }
    return election;
}

// Returns whether the candidate has counted all the votes that it was given, and too few are left for it.
bool has_lost_election(const sim::World& world, const raft::Node& candidate) {
    const raft::NodeSet senders = possible_senders(world, candidate.id);
    raft::NodeSet possible_votes = candidate.votes_granted;
    for (const sim::Server& server : world.servers) {
        const raft::Node& voter = server.node;
        if (!senders.contains(voter.id) || candidate.votes_granted.contains(voter.id)) continue;
        if (voter.current_term > candidate.current_term) return false; // the next election has begun
        const raft::NodeId vote = voter.current_term == candidate.current_term ? voter.voted_for : raft::kNobody;
        if (vote == candidate.id) return false;
        if (vote == raft::kNobody && !candidate.votes_refused.contains(voter.id)) possible_votes.insert(voter.id);
    }
    return !candidate.configuration.quorum(possible_votes).is_reached();
}

// `node` is kNobody if no such node is asking for votes.
Status status_of_minority(const sim::World& world) {
    Status minority{Status::Kind::FutileElections};
    if (!world.config.options.is_correct_raft()) return minority;
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        if (!is_running(server) || node.leader != raft::kNobody || !can_start_election(world, node.id)) continue;
        if (node.configuration.quorum(possible_senders(world, node.id).union_with(node.votes_granted)).is_reached())
            continue;
        minority.nodes.insert(node.id);
        if (node.role == raft::Role::Candidate || raft::is_pre_candidate(node)) minority.node = node.id;
    }
    return minority;
}

Status status_of_leaders(const sim::World& world) {
    Status leaders{Status::Kind::SeveralLeaders};
    for (const sim::Server& server : world.servers) {
        if (!server.up || server.node.role != raft::Role::Leader) continue;
        if (leaders.nodes.empty() || server.node.current_term < world.servers[leaders.node].node.current_term)
            leaders.node = server.node.id;
        leaders.nodes.insert(server.node.id);
    }
    return leaders;
}

} // namespace

raft::Quorum reachable_quorum(const sim::World& world, raft::NodeId node) {
    return world.servers[node].node.configuration.quorum(reachable_from(world, node));
}

raft::NodeSet candidates_of_split_vote(const sim::World& world) {
    const Status election = status_of_election(world);
    const raft::NodeSet candidates = election.nodes;
    if (candidates.size() < 2 || !world.config.options.is_correct_raft()) return {};
    const bool have_all_lost = std::ranges::all_of(world.servers, [&](const sim::Server& server) {
        return !candidates.contains(server.node.id) || has_lost_election(world, server.node);
    });
    const raft::Node& candidate = world.servers[election.node].node;
    const bool is_split = have_all_lost && !may_have_been_won(world, candidate.current_term, candidate.configuration);
    return is_split ? candidates : raft::NodeSet();
}

Status status_of_leader(const sim::World& world, raft::NodeId leader) {
    using enum Status::Kind;
    const raft::Node& node = world.servers[leader].node;
    const raft::Index last = node.log.last_index();
    const auto status = [&](Status::Kind kind) { return Status{kind, leader, {leader}, last}; };
    if (world.servers[leader].paused) return status(Paused);
    const bool has_open_entry = last > node.commit_index && world.config.options.is_correct_raft();
    const bool is_own_entry = node.log.last_term() == node.current_term;
    if (!reachable_quorum(world, leader).is_reached()) {
        const raft::NodeSet possible = possible_senders(world, leader).union_with(raft::nodes_storing(node, last));
        const bool is_stuck = has_open_entry && is_own_entry && !node.configuration.quorum(possible).is_reached();
        return status(is_stuck ? LacksCopies : ReachesNoMajority);
    }
    if (std::ranges::any_of(world.clients, [](const sim::Client& client) { return client.load.is_active(); }))
        return status(UnderLoad);
    if (!has_open_entry) return status(Leads);
    return status(is_own_entry ? Replicates : HasOldEntries);
}

Status status_of(const sim::World& world) {
    const Status leaders = status_of_leaders(world);
    if (leaders.nodes.size() > 1) return leaders;
    if (Status election = status_of_election(world); !election.nodes.empty()) {
        if (!candidates_of_split_vote(world).empty()) election.kind = Status::Kind::SplitVote;
        return election;
    }
    const Status minority = status_of_minority(world);
    const bool has_futile_election = minority.node != raft::kNobody;
    if (!leaders.nodes.empty()) {
        const Status leader = status_of_leader(world, leaders.node);
        return leader.kind == Status::Kind::Leads && has_futile_election ? minority : leader;
    }
    const bool has_majority = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return is_running(server) && reachable_quorum(world, server.node.id).is_reached();
    });
    if (has_majority) return {Status::Kind::NoLeader};
    return has_futile_election ? minority : Status{Status::Kind::NoMajority};
}

} // namespace why::inline abi
