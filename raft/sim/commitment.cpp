#include "raft/sim/commitment.h"

#include <algorithm>
#include <cassert>

#include "raft/core/letters.h"
#include "raft/sim/log_of.h"

namespace sim {

// Two logs that hold the same entry are equal up to it (Log Matching, §5.3): any log with the last committed entry
// tells all of them. With a rule switched off there may be none.
Commitments::Commitments(const World& world) : world_(world) {
    if (world.committed.index == 0) return;
    for (const Server& server : world.servers) {
        if (holds(log_of(server), world.committed)) committed_ = &log_of(server);
    }
}

Commitment Commitments::of(raft::NodeId node, raft::Index index) const {
    const Server& server = world_.servers[node];
    const raft::Log& log = log_of(server);
    assert(1 <= index && index <= log.last_index());
    if (server.up && index <= server.node.commit_index) return Commitment::Known;
    const bool has_place = committed_ != nullptr && index <= world_.committed.index;
    const auto agrees = [&](const raft::Log& other) {
        return other.term_at(index) == log.term_at(index) &&
               (world_.config.options.switched_off.empty() || raft::may_be_same(other.at(index), log.at(index)));
    };
    // In a run that another program recorded, the terms of some logs are not told.
    const auto tells_it = [&](const Server& other) {
        const bool has_committed = index <= other.node.commit_index || holds(log_of(other), world_.committed);
        return has_committed && index <= log_of(other).last_index() && agrees(log_of(other));
    };
    const bool committed =
        has_place && (agrees(*committed_) || (world_.config.told && std::ranges::any_of(world_.servers, tells_it)));
    return committed ? Commitment::NotKnownHere : Commitment::No;
}

} // namespace sim
