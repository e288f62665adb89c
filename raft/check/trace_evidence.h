// Decides what an imported trace proves. It may omit facts or report them late, and neither is a violation.
#pragma once

#include <functional>

#include "raft/check/property.h"
#include "raft/sim/world.h"

namespace check::inline abi {

// Returns whether a run has the facts that are needed to check the property. A simulated run has them all.
bool can_judge(Property property, const sim::Config& config);

// Returns whether the node's log, which ends before its commit index, was reported at this very time. Always true in a
// simulated run.
bool is_log_up_to_date(const sim::World& world, NodeId node);

// Returns whether a quorum may store the entry although only `holders` are reported to. A node counts if its log is
// unknown, if a leader reports its acknowledgment, or if it later reports or commits the entry. It does not count
// if it has just removed the entry, or still reports a log without it after kMaxClockSkew. Always false in a simulated
// run.
bool may_be_stored_unreported(const sim::World& world, raft::Index index, const raft::Entry& entry,
                              raft::NodeSet holders, const std::function<bool(raft::NodeSet)>& is_quorum);

} // namespace check::inline abi

namespace check::inline abi::detail {

enum class Evidence : std::uint8_t {
    Conclusive,
    Open,       // a line that is late, or missing at the end of the trace, could explain it
    Overturned, // a later line explains it, or the converter does not trust the lines
};

// Returns whether the violation rests on an entry that an unreported snapshot may have replaced (sim::UnlistedCommit).
bool may_be_snapshot(const Violation& violation, const sim::World& world);

// Weighs a violation that the present state of an imported trace shows. `is_quorum` is for StoredByMajority.
Evidence weigh(const Violation& violation, const sim::World& world,
               const std::function<bool(raft::NodeSet)>& is_quorum);

} // namespace check::inline abi::detail
