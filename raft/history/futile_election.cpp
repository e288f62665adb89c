#include "raft/history/futile_election.h"

namespace history::inline abi {
namespace {

// Returns the node whose election the event belongs to, or kNobody.
raft::NodeId candidate_of(const ClusterSummary& cluster, const Record& record) {
    using enum raft::NodeEventKind;
    if (record.kind != Record::Kind::NodeEvent) return raft::kNobody;
    switch (static_cast<raft::NodeEventKind>(record.subkind)) {
        case StartsElection:
        case CountsVote:
        case CountsRefusal:
        case RequestsPreVotes:
        case CountsPreVote:
        case CountsPreVoteRefusal: return record.node;
        case GrantsVote:
        case RefusesVote:
        case GrantsPreVote:
        case RefusesPreVote: return record.peer;
        case AdoptsTerm:
        case StepsDown:
            return record.peer < raft::kMaxNodes && !cluster.is_leader(record.peer) ? record.peer : raft::kNobody;
        default: return raft::kNobody;
    }
}

} // namespace

bool is_of_futile_election(const ClusterSummary& cluster, const Record& record) {
    const raft::NodeId candidate = candidate_of(cluster, record);
    return candidate < raft::kMaxNodes && cluster.is_confined_to_minority(candidate);
}

} // namespace history::inline abi
