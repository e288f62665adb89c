#include "raft/history/role_changes.h"

#include <algorithm>

namespace history::inline abi {

// Uses the node events and not Record::state: all events of one step carry the state after the whole step.
void RoleChanges::add(const Page& page, const Record& record) {
    if (record.node >= raft::kMaxNodes) return;
    if (record.kind == Record::Kind::Input) {
        const auto& changes = changes_[record.node];
        const bool was_up = changes.empty() || changes.back().to != RoleState::Stopped;
        if (was_up != record.up()) add_change(page, record, record.up() ? RoleState::Follower : RoleState::Stopped);
        return;
    }
    if (record.is(raft::NodeEventKind::StartsElection)) add_change(page, record, RoleState::Candidate);
    if (record.is(raft::NodeEventKind::StepsDown)) add_change(page, record, RoleState::Follower);
    if (record.is(raft::NodeEventKind::BecomesLeader)) add_change(page, record, RoleState::Leader);
    if (!record.is(raft::NodeEventKind::BecomesLeader) && !record.is(raft::NodeEventKind::IsNamedLeader)) return;
    if (wins_.empty() || wins_.back().term < record.term) wins_.push_back({record.at, record.term, record.node});
}

void RoleChanges::add_change(const Page& page, const Record& record, RoleState to) {
    auto& changes = changes_[record.node];
    const RoleState initial = initial_leaders_.contains(record.node) ? RoleState::Leader : RoleState::Follower;
    const RoleState from = changes.empty() ? initial : changes.back().to;
    const bool has_rule = record.kind == Record::Kind::NodeEvent && record.has_rule();
    changes.push_back({.at = record.at,
                       .number = page.number_of(record),
                       .term = record.term,
                       .from = from,
                       .to = to,
                       .rule = has_rule ? std::optional(record.rule) : std::nullopt});
}

const RoleChange* RoleChanges::last_change(raft::NodeId node, sim::Time at) const {
    const auto& changes = changes_[node];
    const auto after = std::ranges::upper_bound(changes, at, {}, &RoleChange::at);
    return after == changes.begin() ? nullptr : &*std::prev(after);
}

RoleChanges::Win RoleChanges::highest_win(sim::Time at) const {
    const auto after = std::ranges::upper_bound(wins_, at, {}, &Win::at);
    return after == wins_.begin() ? Win{} : *std::prev(after);
}

} // namespace history::inline abi
