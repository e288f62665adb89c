#include "raft/why/answers/candidacy.h"

#include "raft/why/answers/needs_of_hand_over.h"
#include "raft/why/answers/played_election.h"

namespace why {

Condition candidacy_of(const sim::World& world, NodeId node) {
    const sim::Server& server = world.servers[node];
    Condition condition{.need = Need::Stands, .node = node, .term = server.node.current_term};
    const bool stands = !world.config.options.disabled_rules.contains(raft::Rule::StartElectionOnTimeout);
    const bool may_stand = stands && server.up && !server.paused && server.node.role == raft::Role::Follower;
    condition.status = is_candidate(server) ? Status::Met : may_stand ? Status::Waits : Status::Missing;
    if (server.up && server.node.role == raft::Role::Leader) condition.which = Case::Leads;
    if (condition.status != Status::Waits) return condition;
    if (!is_timed(world)) return told_to_stand(world, node).value_or(condition);
    const NextCandidacy next = next_candidacy(world, node);
    condition.due = next.at.value_or(sim::kNever);
    if (next.told_by != raft::kNobody) {
        condition.need = Need::ToldToStand;
        condition.peer = next.told_by;
        if (!hands_over_to(world, next.told_by, node)) condition.which = Case::Told;
        return condition;
    }
    condition.have = next.refusers;
    const bool asks_first = world.config.options.extensions.contains(raft::Rule::PreVote);
    const NodeId by = next.votes_for != raft::kNobody ? next.votes_for : next.leader;
    const bool asks_in_vain = asks_first && (by >= world.node_count() || is_pre_candidate(server.node));
    if (!next.at && asks_in_vain) { // a majority would not vote for it
        condition.status = Status::Missing;
        const bool overtaken = next.overtaken_by != raft::kNobody && next.refusers.empty();
        condition.which = overtaken ? Case::Overtaken : Case::AsksInVain;
        if (overtaken) condition.peer = next.overtaken_by;
        return condition;
    }
    if (next.at || by >= world.node_count()) return condition;
    condition.peer = by;
    if (next.votes_for != raft::kNobody) condition.which = Case::VotesForOther;
    condition.status = Status::Missing; // it starts its timer anew
    return condition;
}

} // namespace why
