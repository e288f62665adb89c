#include "raft/why/answers/goal.h"

#include <algorithm>

#include "raft/check/durability.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {

std::optional<Goal> Goal::of(const Claim& claim, const sim::World& world) {
    if (const auto* answered = std::get_if<IsAnswered>(&claim)) {
        return Goal(claim, {answered->client, sim::find_client(world, answered->client)->request, 0, 0});
    }
    if (std::holds_alternative<IsUpToDate>(claim)) {
        // The target is the entry that is committed now, because another branch may have fewer committed entries.
        const raft::Log* log = sim::Commitments(world).log();
        if (log == nullptr || world.committed.index == 0) return std::nullopt;
        const raft::Entry& newest = log->at(world.committed.index);
        const raft::Term term = newest.client == 0 ? newest.term : 0;
        return Goal(claim, {newest.client, newest.request, term, world.committed.index});
    }
    if (const auto* arrives = std::get_if<Arrives>(&claim)) {
        const sim::InFlight& in_flight = *world.network.find(arrives->message);
        Goal goal(claim, {});
        if (!in_flight.lost) goal.receiver_ = in_flight.message.to;
        return goal;
    }
    if (const auto* safe = std::get_if<IsSafe>(&claim)) {
        return Goal(claim, {0, 0, sim::log_of(world.servers[safe->node]).term_at(safe->index), safe->index});
    }
    if (const auto* votes = std::get_if<VotesFor>(&claim)) {
        return Goal(claim, {0, 0, world.servers[votes->candidate].node.current_term, 0});
    }
    const auto* committed = std::get_if<Committed>(&claim);
    const auto* known = std::get_if<KnowsCommitted>(&claim);
    if (committed == nullptr && known == nullptr) return Goal(claim, {});
    const NodeId node = committed != nullptr ? committed->node : known->node;
    const raft::Index index = committed != nullptr ? committed->index : known->index;
    const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
    Goal goal(claim, {entry.client, entry.request, entry.term, index});
    // Without these rules, a request may be at several indexes in one term.
    goal.by_index_ = world.config.options.disabled_rules.has_any(
        {raft::Rule::AppendRequestOnce, raft::Rule::AppendOnlyIfPreviousMatches});
    return goal;
}

void Goal::begin(const sim::World& world, bool same_past) {
    // With the same past, the branch has this exact entry, which may repeat the request of an earlier one.
    if (same_past && std::holds_alternative<IsUpToDate>(claim_)) by_index_ = true;
    // For claims about a node's knowledge, the entry may have been committed long ago.
    searched_until_ = is_about_knowledge() ? 0 : world.committed.index;
    for (const sim::Server& server : world.servers)
        searched_of_[server.node.id] = is_about_knowledge() ? 0 : server.node.commit_index;
}

bool Goal::is_target_entry(const raft::Entry& entry, raft::Index index) const {
    if (request_.term != 0 && entry.term != request_.term) return false;
    if (entry.client != request_.client || entry.request != request_.number) return false;
    return (entry.client != 0 && !by_index_) || index == request_.index;
}

bool Goal::committed_by_any(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        raft::Index& searched = searched_of_[server.node.id];
        const raft::Index last = server.up ? std::min(server.node.commit_index, server.node.log.last_index()) : 0;
        while (searched < last) {
            const raft::Entry& entry = server.node.log.at(++searched);
            if (!is_target_entry(entry, searched)) continue;
            found_ = {searched, entry.term};
            return true;
        }
    }
    return false;
}

bool Goal::committed(const sim::World& world) {
    if (!world.config.options.is_correct_raft()) return committed_by_any(world);
    if (world.committed.index <= searched_until_) return false;
    const raft::Log* log = sim::Commitments(world).log();
    if (log == nullptr) return false;
    while (searched_until_ < std::min(world.committed.index, log->last_index())) {
        const raft::Entry& entry = log->at(++searched_until_);
        if (!is_target_entry(entry, searched_until_)) continue;
        found_ = {searched_until_, entry.term};
        return true;
    }
    return false;
}

bool Goal::known(const sim::World& world, NodeId node) {
    if (found_.index == 0 && !committed(world)) return false;
    const sim::Server& server = world.servers[node];
    const raft::Index until =
        std::holds_alternative<IsUpToDate>(claim_) ? server.node.last_applied : server.node.commit_index;
    // Once Log Matching is violated, the index and the term do not identify the entry.
    return server.up && until >= found_.index && contains_entry(server.node.log, found_) &&
           is_target_entry(server.node.log.at(found_.index), found_.index);
}

// The client may send its next request at the same moment, so its recent requests are searched too.
bool Goal::answered(const sim::World& world) const {
    const sim::Client* client = sim::find_client(world, request_.client);
    if (client == nullptr) return false;
    if (client->request == request_.number) return client->state == sim::Client::State::Done;
    return std::ranges::any_of(client->recent.past, [&](const sim::Client::PastRequest& past) {
        return past.request == request_.number && past.state == sim::Client::State::Done;
    });
}

// The vote may be granted after the candidate has moved on to a later term, where a vote may again come too late.
bool Goal::voted(const sim::World& world, const VotesFor& claim) const {
    const raft::Node& voter = world.servers[claim.node].node;
    const bool late = voter.voted_for == claim.candidate && voter.current_term >= request_.term;
    return late || is_true(claim_, world);
}

bool Goal::arrived(const sim::World& world) const {
    if (receiver_ == raft::kNobody || is_applicable(claim_, world)) return false;
    return receiver_ == raft::kClientSide || world.servers[receiver_].up;
}

void Goal::observe(const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    const auto* leads = std::get_if<Leads>(&claim_);
    const bool wins = acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader;
    has_led_ = has_led_ || (wins && leads != nullptr && leads->node == event.node);
}

bool Goal::reached(const sim::World& world) {
    if (std::holds_alternative<Committed>(claim_)) return committed(world);
    if (const auto* claim = std::get_if<KnowsCommitted>(&claim_)) return known(world, claim->node);
    if (const auto* claim = std::get_if<IsUpToDate>(&claim_)) return known(world, claim->node);
    if (std::holds_alternative<IsAnswered>(claim_)) return answered(world);
    if (std::holds_alternative<Arrives>(claim_)) return arrived(world);
    if (const auto* claim = std::get_if<VotesFor>(&claim_)) return voted(world, *claim);
    if (const auto* claim = std::get_if<HasVote>(&claim_)) {
        const auto leader = present_leader(world);
        return leader && world.servers[*leader].node.configuration.contains(claim->node);
    }
    if (std::holds_alternative<IsSafe>(claim_))
        return check::threats_to(world, {request_.index, request_.term}).empty();
    // This claim is no longer applicable once it is true, because the node then knows the later term.
    if (std::holds_alternative<HasSteppedDown>(claim_)) return is_true(claim_, world);
    return has_led_ || (is_applicable(claim_, world) && is_true(claim_, world));
}

} // namespace why::inline abi
