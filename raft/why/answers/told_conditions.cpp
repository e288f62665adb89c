#include "raft/why/answers/told_conditions.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/sim/vote_request.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"

namespace why {
namespace {

using raft::Index;

// Another entry that is committed in the place of this one. Where a log is not told, its terms are 0.
std::optional<Condition> taken_by(const sim::World& world, NodeId node, Index index) {
    const auto instead = committed_instead(world, node, index);
    return instead && instead->other_term != 0 ? instead : std::nullopt;
}

std::optional<sim::EntryId> last_entry_of(const sim::World& world, NodeId node) {
    const raft::Log& log = world.servers[node].node.log;
    const bool is_known = sim::Capabilities(world).knows_log(node) && (log.last_index() == 0 || log.last_term() != 0);
    return is_known ? std::optional(sim::EntryId{log.last_index(), log.last_term()}) : std::nullopt;
}

// What the candidate asks the voters for: according to its own state, or else to its RequestVote.
std::optional<sim::VoteRequest> request_of(const sim::World& world, NodeId candidate) {
    if (!sim::Capabilities(world).knows_state(candidate)) return sim::last_vote_request(world, candidate);
    const raft::Node& node = world.servers[candidate].node;
    if (node.role == raft::Role::Follower) return std::nullopt;
    const sim::VoteRequest own{node.current_term, last_entry_of(world, candidate)};
    if (own.last_entry) return own;
    const auto sent = sim::last_vote_request(world, candidate);
    return sent && sent->term == own.term ? *sent : own;
}

// Whether the voter's log is more up to date than the candidate's (§5.4.1); nullopt if a last entry is not reported.
std::optional<bool> has_newer_log(const sim::World& world, NodeId voter, const sim::VoteRequest& request) {
    const auto own = last_entry_of(world, voter);
    if (!own || !request.last_entry) return std::nullopt;
    return std::pair(own->term, own->index) > std::pair(request.last_entry->term, request.last_entry->index);
}

struct IsToldEnough {
    const sim::World& world;

    bool is_state(NodeId node) const { return sim::Capabilities(world).knows_state(node); }
    bool is_entry(NodeId node, Index index) const {
        const auto tells_committed = [&](const sim::Server& one) {
            return index <= std::min(one.node.commit_index, one.node.log.last_index()) &&
                   one.node.log.term_at(index) != 0;
        };
        // Where its place is committed, somebody must tell with which entry.
        const bool is_open = index <= world.committed.index && std::ranges::none_of(world.servers, tells_committed) &&
                             sim::Commitments(world).status_of(node, index) == sim::Commitment::NotCommitted &&
                             !taken_by(world, node, index);
        return sim::Capabilities(world).knows_log(node) && sim::Capabilities(world).knows(sim::Detail::Commit) &&
               sim::log_of(world.servers[node]).term_at(index) != 0 && !is_open;
    }

    bool operator()(const Committed& claim) const { return is_entry(claim.node, claim.index); }
    bool operator()(const KnowsCommitted& claim) const { return is_entry(claim.node, claim.index); }
    bool operator()(const Leads& claim) const { return is_state(claim.node); }
    bool operator()(const HasLeader&) const {
        return std::ranges::all_of(world.servers, [this](const sim::Server& one) { return is_state(one.node.id); });
    }
    bool operator()(const VotesFor& claim) const {
        return is_state(claim.node) && sim::Capabilities(world).knows(sim::Detail::VotedFor) &&
               request_of(world, claim.candidate).has_value();
    }
    bool operator()(const HasLeadersLog& claim) const {
        const auto leader = sim::leader_even_if_paused(world);
        const auto is_log = [this](NodeId node) { return is_state(node) && sim::Capabilities(world).knows_log(node); };
        return leader && is_log(claim.node) && is_log(*leader);
    }
    bool operator()(const auto&) const { return false; }
};

Condition stands(const sim::Server& server) {
    const bool is_candidate = server.up && server.node.role == raft::Role::Candidate;
    return {.need = Need::Stands,
            .status = is_candidate ? Status::Met : Status::Missing,
            .node = server.node.id,
            .term = server.node.current_term};
}

struct ConditionsOfTold {
    const sim::World& world;

    const sim::Server& server(NodeId node) const { return world.servers[node]; }

    // Why the voter has not voted for the candidate, as far as terms, votes and logs tell.
    Hindrance refusal(const raft::Node& candidate, const sim::Server& voter) const {
        const raft::Node& node = voter.node;
        if (!voter.up) return Hindrance::Stopped;
        if (!sim::Capabilities(world).knows_state(node.id)) return Hindrance::NotTold;
        if (node.current_term > candidate.current_term) return Hindrance::LaterTerm;
        if (node.current_term == candidate.current_term && node.voted_for != raft::kNobody) return Hindrance::OtherVote;
        const auto request = request_of(world, candidate.id);
        const bool newer = request && has_newer_log(world, node.id, *request).value_or(false);
        return newer ? Hindrance::NewerLog : hindrance_between(world, candidate.id, node.id);
    }

    // What is not told does not come by itself.
    static Condition judged(Condition counted, const raft::Configuration& configuration) {
        count_members(counted, configuration);
        counted.status = counted.have.size() >= counted.needed ? Status::Met : Status::Missing;
        return counted;
    }

    Condition votes_of(const raft::Node& candidate) const {
        Condition votes{.need = Need::HasVotes, .node = candidate.id};
        for (const sim::Server& voter : world.servers) {
            const raft::Node& node = voter.node;
            const bool voted = node.current_term == candidate.current_term && node.voted_for == candidate.id;
            if (voted || candidate.votes_granted.contains(node.id)) {
                votes.have.insert(node.id);
            } else if (const Hindrance by = refusal(candidate, voter); by != Hindrance::None) {
                votes.without.push_back({node.id, by});
            }
        }
        return judged(std::move(votes), candidate.configuration);
    }

    std::vector<Condition> operator()(const Leads& claim) const {
        const sim::Server& one = server(claim.node);
        std::vector<Condition> needs{runs(world, claim.node)};
        if (!one.up) return needs;
        if (one.node.role == raft::Role::Follower && !one.node.configuration.contains(claim.node)) {
            needs.push_back({.need = Need::IsMember, .status = Status::Missing, .node = claim.node});
            return needs;
        }
        needs.push_back(stands(one));
        if (needs.back().status == Status::Met) needs.push_back(votes_of(one.node));
        const auto leader = sim::leader_even_if_paused(world);
        if (leader && !replicates_to(server(*leader).node, claim.node)) { // it was removed, and does not know
            needs.push_back({.need = Need::IsSentLog, .status = Status::Missing, .node = claim.node, .peer = *leader});
        }
        return needs;
    }

    std::vector<Condition> operator()(const HasLeader&) const {
        const raft::Node* best = nullptr;
        for (const sim::Server& one : world.servers) {
            const bool is_candidate = one.up && one.node.role == raft::Role::Candidate;
            if (is_candidate && (best == nullptr || one.node.current_term > best->current_term)) best = &one.node;
        }
        if (best == nullptr) return {{.need = Need::HasCandidate, .status = Status::Missing}};
        return {{.need = Need::HasCandidate, .status = Status::Met, .node = best->id, .term = best->current_term},
                votes_of(*best)};
    }

    std::vector<Condition> operator()(const VotesFor& claim) const {
        const raft::Node& voter = server(claim.node).node;
        const sim::VoteRequest request = request_of(world, claim.candidate).value_or(sim::VoteRequest{});
        std::vector<Condition> needs{runs(world, claim.node)};
        const auto add = [&](bool met, Condition condition) {
            condition.status = met ? Status::Met : Status::Missing;
            condition.node = voter.id;
            needs.push_back(std::move(condition));
        };
        add(request.term >= voter.current_term, {.need = Need::CandidateNotBehind,
                                                 .peer = claim.candidate,
                                                 .term = request.term,
                                                 .other_term = voter.current_term});
        const bool voted = voter.current_term >= request.term && voter.voted_for != raft::kNobody;
        add(!voted, {.need = Need::VoteIsFree,
                     .peer = voted ? voter.voted_for : claim.candidate,
                     .term = std::max(voter.current_term, request.term)});
        if (const auto newer = has_newer_log(world, voter.id, request))
            add(!*newer, {.need = Need::CandidateUpToDate, .peer = claim.candidate});
        return needs;
    }

    // A majority's logs must have the entry, and its leader may only count copies of an entry of its own term (§5.4.2).
    std::vector<Condition> operator()(const Committed& claim) const {
        const Index index = claim.index;
        if (const auto taken = taken_by(world, claim.node, index)) return {*taken};
        const raft::Term term = sim::log_of(server(claim.node)).term_at(index);
        const auto leader = sim::leader_even_if_paused(world);
        Condition led{.need = Need::LeaderHasIt, .status = Status::Missing, .index = index};
        Condition held{.need = Need::HeldByMajority, .index = index};
        for (const sim::Server& one : world.servers) {
            const NodeId node = one.node.id;
            const bool has_no_term = sim::contains_entry(sim::log_of(one), {index, 0});
            const bool is_told =
                sim::Capabilities(world).knows_state(node) && sim::Capabilities(world).knows_log(node) && !has_no_term;
            if (sim::contains_entry(sim::log_of(one), {index, term})) {
                held.have.insert(node);
            } else if (const Hindrance by = leader ? hindrance_between(world, *leader, node) : Hindrance::None;
                       !is_told || by != Hindrance::None) {
                held.without.push_back({node, is_told ? by : Hindrance::NotTold});
            }
        }
        const raft::NodeSet holders = held.have;
        held = judged(std::move(held), sim::configuration_of(world));
        if (!leader) return {led, held};
        const raft::Node& node = server(*leader).node;
        led.term = node.current_term;
        if (!holders.contains(node.id)) {
            led.peer = node.id;
            return {led, held};
        }
        led.status = Status::Met;
        led.node = node.id;
        Condition own{.need = Need::OfLeadersTerm,
                      .status = term == node.current_term ? Status::Met : Status::Missing,
                      .node = node.id,
                      .term = node.current_term,
                      .other_term = term,
                      .index = index};
        if (own.status == Status::Met || node.log.last_term() != node.current_term) return {led, held, own};
        // A later entry of its own term will carry this one along.
        own.need = Need::CarriedAlong;
        own.index = node.log.last_index();
        while (node.log.term_at(own.index - 1) == node.current_term)
            --own.index;
        raft::NodeSet copies;
        for (const sim::Server& one : world.servers) {
            if (sim::contains_entry(sim::log_of(one), {own.index, node.current_term})) copies.insert(one.node.id);
        }
        own.status = node.configuration.quorum(copies).is_reached() ? Status::Met : Status::Waits;
        return {led, held, own};
    }

    std::vector<Condition> operator()(const KnowsCommitted& claim) const {
        const sim::EntryId entry{claim.index, sim::log_of(server(claim.node)).term_at(claim.index)};
        Condition known{.need = Need::IsCommitted, .index = claim.index};
        for (const sim::Server& one : world.servers) {
            const bool knows = one.up && one.node.commit_index >= claim.index && contains_entry(one.node.log, entry);
            if (knows) known.have.insert(one.node.id);
        }
        if (!known.have.empty()) return {runs(world, claim.node), known};
        known.status = Status::Missing;
        if (const auto taken = taken_by(world, claim.node, claim.index)) {
            return {runs(world, claim.node), *taken, known};
        }
        return {runs(world, claim.node), known};
    }

    std::vector<Condition> operator()(const HasLeadersLog& claim) const {
        const raft::Node& leader = server(*sim::leader_even_if_paused(world)).node;
        const sim::Server& follower = server(claim.node);
        const raft::Log& log = sim::log_of(follower);
        const raft::Term term = follower.node.current_term;
        Condition matches{.need = Need::PreviousMatches, .status = Status::Met, .node = claim.node, .peer = leader.id};
        Index parts = raft::first_difference(log, leader.log);
        while (parts <= std::min(log.last_index(), leader.log.last_index()) &&
               raft::may_be_same(log.at(parts), leader.log.at(parts)))
            ++parts;
        matches.index = parts - 1;
        matches.term = log.term_at(matches.index); // 0: not told
        if (!replicates_to(leader, claim.node)) {
            matches = {.need = Need::IsSentLog, .status = Status::Missing, .node = claim.node, .peer = leader.id};
        } else if (const Index covered = leader.snapshot.last_index(); parts <= covered) {
            matches = {.need = Need::EntriesCome,
                       .which = Case::Snapshot,
                       .status = Status::Waits,
                       .node = claim.node,
                       .peer = leader.id,
                       .index = covered};
        }
        return {runs(world, claim.node),
                {.need = Need::LeaderNotBehind,
                 .status = leader.current_term >= term ? Status::Met : Status::Missing,
                 .node = claim.node,
                 .peer = leader.id,
                 .term = leader.current_term,
                 .other_term = term},
                matches};
    }

    std::vector<Condition> operator()(const auto&) const { return {}; }
};

} // namespace

bool is_told_enough(const Claim& claim, const sim::World& world) {
    return std::visit(IsToldEnough{world}, claim);
}

std::vector<Condition> told_conditions(const Claim& claim, const sim::World& world) {
    return std::visit(ConditionsOfTold{world}, claim);
}

} // namespace why
