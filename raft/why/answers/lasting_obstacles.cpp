#include "raft/why/answers/lasting_obstacles.h"

#include <algorithm>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/reasons.h"
#include "raft/why/answers/trace_facts.h"
#include "raft/why/safety/past_terms.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

using Kind = Statement::Kind;
using raft::NodeSet;
using raft::Rule;

// A disk that has lost data undermines rules too, but the nodes still follow them.
bool follows(const sim::World& world, raft::RuleSet rules) {
    const raft::Options& options = world.config.options;
    return !options.disabled_rules.has_any(rules) && !options.mistakes.rules().has_any(rules);
}

// Returns the nodes whose votes the candidate has, or may still receive without asking again.
NodeSet votes_granted_to(const sim::World& world, const raft::Node& candidate) {
    if (candidate.role != raft::Role::Candidate) return {};
    NodeSet voters = votes_for(world, candidate);
    for (const raft::Message* message : sim::pending_messages(world)) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message->body);
        const bool is_vote = reply != nullptr && reply->vote_granted && message->term == candidate.current_term;
        if (is_vote && message->to == candidate.id) voters.insert(message->from);
    }
    return voters;
}

// A trace may not report the members, and its nodes may break any rule. So this only compares the reported logs.
std::optional<Statement> outdated_log_in_trace(const sim::World& world, NodeId node) {
    const auto request = vote_request_of(world, node);
    if (!request) return std::nullopt;
    const raft::Configuration configuration = sim::configuration_of(world);
    const NodeSet members = all_members(configuration);
    NodeSet newer;
    for_each_node(members.without(votes_granted_to(world, world.servers[node].node)), [&](NodeId voter) {
        if (has_newer_log(world, voter, *request)) newer.insert(voter);
    });
    if (newer.empty() || configuration.quorum(members.without(newer)).is_reached()) return std::nullopt;
    return Statement{.kind = Kind::NewerLog, .node = node, .nodes = newer};
}

// Leaves out the disks.
sim::Range round_trip(const sim::World& world, NodeId node, NodeId other) {
    const auto latency = [&](NodeId from, NodeId to) {
        const sim::Range* own = world.network.latency(from, to);
        return own != nullptr ? *own : world.config.timing.latency;
    };
    const sim::Range there = latency(node, other);
    const sim::Range back = latency(other, node);
    return {there.min + back.min, there.max + back.max};
}

// Returns the node's election timeouts in simulated time.
sim::Range waiting_time(const sim::World& world, NodeId node) {
    const sim::Range timeout = sim::election_timeout(world, node);
    const sim::Server& server = world.servers[node];
    return {sim::from_node_time(server, timeout.min), sim::from_node_time(server, timeout.max)};
}

bool holds_for_all_nodes(const sim::World& world, const Statement& slow) {
    for (NodeId node = 0; node < world.node_count(); ++node) {
        if (waiting_time(world, node) != slow.timeout || sim::disk_time(world, node) != sim::disk_time(world, 0))
            return false;
        for (NodeId other = 0; other < node; ++other) {
            if (round_trip(world, node, other) != slow.round_trip) return false;
        }
    }
    return true;
}

// Returns kNobody if no node has been elected for the term between the start of the run and the position.
NodeId elected_in_run(const history::Run& run, history::BranchTime position, raft::Term term) {
    for (const history::Mark& mark : run.history(position.branch).outline().marks()) {
        if (mark.kind == history::Mark::Kind::Leader && mark.term == term && mark.at <= position.at) return mark.node;
    }
    return raft::kNobody;
}

} // namespace

std::optional<Statement> outdated_log(const sim::World& world, NodeId node) {
    if (!sim::Capabilities(world).trusts_nodes()) return outdated_log_in_trace(world, node);
    if (!follows(world, {Rule::VoteOnlyIfUpToDate, Rule::LeadWithMajority, Rule::CountOnlyCurrentVotes}))
        return std::nullopt;
    const raft::Node& candidate = world.servers[node].node;
    const NodeSet members = all_members(candidate.configuration);
    const NodeSet granted = votes_granted_to(world, candidate);
    NodeSet newer;
    for_each_node(members.without(granted), [&](NodeId voter) {
        if (sim::log_of(world.servers[voter]).last_position() > candidate.log.last_position()) newer.insert(voter);
    });
    const auto is_majority = [&](NodeSet nodes) { return candidate.configuration.quorum(nodes).is_reached(); };
    if (!is_majority(members.without(newer))) return Statement{.kind = Kind::LogBehind, .node = node, .nodes = newer};
    // If the node reaches no majority at all, the faults alone are the reason.
    const NodeSet reachable = possible_senders(world, node).union_with(granted);
    if (!is_majority(reachable) || is_majority(reachable.without(newer))) return std::nullopt;
    return Statement{.kind = Kind::LogBehindReachable, .node = node, .nodes = newer.intersection_with(reachable)};
}

std::optional<Statement> slow_votes(const sim::World& world, NodeId node) {
    const bool timers_run = sim::Capabilities(world).knows_timing() && world.config.time_mode == sim::TimeMode::Timed;
    if (!timers_run || !follows(world, {Rule::LeadWithMajority, Rule::CountOnlyCurrentVotes})) return std::nullopt;
    const raft::Configuration& configuration = world.servers[node].node.configuration;
    const NodeSet reachable = reachable_from(world, node).intersection_with(all_members(configuration));
    Statement slow{
        .kind = Kind::SlowVotes, .node = node, .round_trip = {sim::kNever, 0}, .timeout = waiting_time(world, node)};
    for_each_node(reachable.without({node}), [&](NodeId voter) {
        const sim::Range trip = round_trip(world, node, voter);
        // Each of the two first writes the vote to its disk.
        if (trip.max + sim::disk_time(world, node) + sim::disk_time(world, voter) < slow.timeout.min) return;
        slow.nodes.insert(voter);
        slow.round_trip = {std::min(slow.round_trip.min, trip.min), std::max(slow.round_trip.max, trip.max)};
    });
    if (!configuration.quorum(reachable).is_reached() ||
        configuration.quorum(reachable.without(slow.nodes)).is_reached())
        return std::nullopt;
    if (holds_for_all_nodes(world, slow)) {
        slow.node = raft::kNobody;
        slow.nodes = {};
    }
    return slow;
}

std::optional<Statement> decided_term(const history::Run& run, history::BranchTime position, const sim::World& world,
                                      NodeId candidate) {
    const raft::Node& node = world.servers[candidate].node;
    const bool has_one_leader_per_term =
        sim::Capabilities(world).trusts_nodes() && world.config.options.is_correct_raft();
    if (node.role != raft::Role::Candidate || !has_one_leader_per_term) return std::nullopt;
    const raft::Term term = node.current_term;
    Statement decided{
        .kind = Kind::WonEarlier, .node = candidate, .peer = elected_in_run(run, position, term), .term = term};
    if (decided.peer != raft::kNobody) return decided;
    // Votes alone do not show that their receiver has counted them.
    const bool had_leader = has_entry_of_term(world, term);
    for (NodeId rival = 0; rival < world.node_count(); ++rival) {
        const NodeSet voters = votes_cast_for(world, rival, term);
        if (rival == candidate || !node.configuration.quorum(voters).is_reached()) continue;
        decided.kind = had_leader ? Kind::WonWithVotes : Kind::MajorityVotedForOther;
        decided.peer = rival;
        decided.nodes = voters;
        return decided;
    }
    decided.kind = Kind::TermHadLeader;
    return had_leader ? std::optional(decided) : std::nullopt;
}

} // namespace why::inline abi
