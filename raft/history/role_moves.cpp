#include "raft/history/role_moves.h"

#include <algorithm>

namespace sim {

// Uses the node events and not Record::state: all events of one step carry the state after the whole step.
void RoleMoves::take(const Page& page, const Record& record) {
    if (record.node >= raft::kMaxNodes) return;
    if (record.kind == Record::Kind::Taken) {
        const auto& moves = moves_[record.node];
        const bool was_up = moves.empty() || moves.back().to != RoleState::Stopped;
        if (was_up != record.up()) move(page, record, record.up() ? RoleState::Follower : RoleState::Stopped);
        return;
    }
    if (record.is(raft::NodeEventKind::StartsElection)) move(page, record, RoleState::Candidate);
    if (record.is(raft::NodeEventKind::StepsDown)) move(page, record, RoleState::Follower);
    if (!record.is(raft::NodeEventKind::BecomesLeader)) return;
    move(page, record, RoleState::Leader);
    if (wins_.empty() || wins_.back().term < record.term) wins_.push_back({record.at, record.term, record.node});
}

void RoleMoves::move(const Page& page, const Record& record, RoleState to) {
    auto& moves = moves_[record.node];
    const RoleState from = moves.empty() ? RoleState::Follower : moves.back().to;
    const bool by_rule = record.kind == Record::Kind::Deed && record.says_why();
    moves.push_back({.at = record.at,
                     .number = page.number_of(record),
                     .term = record.term,
                     .from = from,
                     .to = to,
                     .by = by_rule ? std::optional(record.rule) : std::nullopt});
}

const RoleMove* RoleMoves::last(raft::NodeId node, Time at) const {
    const auto& moves = moves_[node];
    const auto behind = std::ranges::upper_bound(moves, at, {}, &RoleMove::at);
    return behind == moves.begin() ? nullptr : &*std::prev(behind);
}

RoleMoves::Win RoleMoves::highest_win(Time at) const {
    const auto behind = std::ranges::upper_bound(wins_, at, {}, &Win::at);
    return behind == wins_.begin() ? Win{} : *std::prev(behind);
}

} // namespace sim
