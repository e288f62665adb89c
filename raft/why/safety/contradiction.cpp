#include "raft/why/safety/contradiction.h"

#include <algorithm>

namespace why::inline abi {
namespace {

using raft::Index;

// Returns the time at which the node won that term, or `fallback` if it is unknown.
sim::Time won_at(const history::RoleChanges& roles, raft::NodeId node, raft::Term term, sim::Time fallback) {
    if (node >= raft::kMaxNodes) return fallback;
    for (const history::RoleChange& move : roles.for_node(node)) {
        if (move.to == history::RoleState::Leader && move.term == term && move.at <= fallback) return move.at;
    }
    return fallback;
}

// Returns the time at which the node committed the entry as leader, or `fallback` if it is unknown.
sim::Time committed_at(const history::History& history, raft::NodeId node, Index index, sim::Time fallback) {
    const auto contains_entry = [&](const history::CommitBurst& burst) {
        return burst.node == node && index <= burst.last && burst.last < index + burst.entries;
    };
    const auto commits = std::ranges::find_if(history.outline().commits(), contains_entry);
    if (commits == history.outline().commits().end()) return fallback;
    for (const auto& [page, record] : history.events(commits->from, std::min(commits->to, fallback))) {
        const bool commits_entry =
            record.is(raft::NodeEventKind::Commits) && record.first <= index && index <= record.last;
        if (record.node == node && commits_entry) return record.at;
    }
    return fallback;
}

} // namespace

Contradiction contradiction_of(const history::History& history, const check::Violation& violation) {
    const history::RoleChanges& roles = history.roles();
    const sim::Time at = violation.at;
    Contradiction contradiction{.first = {at, violation.other, violation.index},
                                .second = {at, violation.node, violation.index}};
    switch (violation.property) {
        case check::Property::ElectionSafety:
            contradiction.first.at = won_at(roles, violation.other, violation.term, at);
            break;
        case check::Property::LeaderAppendOnly:
            contradiction.first = {std::max<sim::Time>(at - 1, 0), violation.node, violation.index};
            break;
        case check::Property::LeaderCompleteness:
            contradiction.second = {won_at(roles, violation.node, violation.term, at), violation.node, 0};
            [[fallthrough]];
        case check::Property::StateMachineSafety:
            contradiction.first.at = committed_at(history, violation.other, violation.index, at);
            break;
        default: break;
    }
    return contradiction;
}

} // namespace why::inline abi
