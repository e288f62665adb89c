#include "raft/why/answers/refusal.h"

#include "raft/sim/lease.h"
#include "raft/sim/world.h"
#include "raft/why/answers/log_comparison.h"

namespace why {

namespace {

// Does the node only ask who would vote for it?
bool asks_first(const sim::World& world, const raft::Node& node) {
    return node.role != raft::Role::Candidate && world.config.options.extensions.contains(raft::Rule::PreVote);
}

} // namespace

// A pre-vote is refused by all that know a leader, a candidate only where that rule is in force.
Hindrance known_leader(const sim::World& world, const raft::Node& candidate, raft::NodeId voter) {
    const bool disregards = world.config.options.extensions.contains(raft::Rule::DisregardCandidates);
    if (!disregards && !asks_first(world, candidate)) return Hindrance::None;
    // Nobody disregards a candidate whom the leader told to stand.
    const bool told = world.servers[candidate.id].recent.transfer_term == candidate.current_term;
    if (told && candidate.role == raft::Role::Candidate) return Hindrance::None;
    const sim::Server& server = world.servers[voter];
    if (server.node.role == raft::Role::Leader) return Hindrance::Leads;
    const bool knows_leader = server.node.leader != raft::kNobody;
    if (sim::has_lease(world, voter)) {
        return server.lease.heard_at == server.up_since ? Hindrance::Restarted : Hindrance::HearsLeader;
    }
    return knows_leader && !sim::has_election_timeout_elapsed(world, voter) ? Hindrance::HearsLeader : Hindrance::None;
}

Hindrance refusal(const sim::World& world, const raft::Node& candidate, raft::Term term, raft::NodeId voter) {
    const raft::Node& node = world.servers[voter].node;
    const raft::RuleSet off = world.config.options.disabled_rules;
    if (node.current_term > term) return Hindrance::LaterTerm;
    // The voter looks at other things first, but its log also keeps it from voting when they are over.
    const bool newer = more_up_to_date(node.log, candidate.log);
    if (newer && !off.contains(raft::Rule::VoteOnlyIfUpToDate)) return Hindrance::NewerLog;
    if (const Hindrance by = known_leader(world, candidate, voter); by != Hindrance::None) return by;
    if (asks_first(world, candidate)) return Hindrance::None; // it would stand in the next term
    const bool voted = node.current_term == term && node.voted_for != raft::kNobody && node.voted_for != candidate.id;
    return voted && !off.contains(raft::Rule::VoteOncePerTerm) ? Hindrance::OtherVote : Hindrance::None;
}

Hindrance refusal_to_come(Hindrance by) {
    switch (by) {
        case Hindrance::OtherVote: return Hindrance::OtherAsks;
        case Hindrance::NewerLog: return Hindrance::LogGrows;
        case Hindrance::LaterTerm: return Hindrance::TermGrows;
        case Hindrance::Leads:
        case Hindrance::HearsLeader: return Hindrance::LeaderComes;
        default: return by;
    }
}

Hindrance refusal_by(std::optional<raft::Rule> rule) {
    if (rule == raft::Rule::VoteOnlyInCurrentTerm) return Hindrance::LaterTerm;
    if (rule == raft::Rule::VoteOncePerTerm) return Hindrance::OtherVote;
    if (rule == raft::Rule::DisregardCandidates) return Hindrance::HearsLeader;
    return rule == raft::Rule::VoteOnlyIfUpToDate ? Hindrance::NewerLog : Hindrance::Refused;
}

} // namespace why
