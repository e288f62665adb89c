// Decides what an imported trace proves. It may omit facts or report them late, and neither is a violation.
#pragma once

#include <functional>
#include <optional>

#include "raft/check/property.h"
#include "raft/sim/world.h"

namespace check::inline abi {

// What a trace must report before a property can be judged.
enum class MissingData : std::uint8_t {
    Trust,      // its converter doubts the lines
    Terms,      // of enough nodes
    Leader,     // with its term
    Logs,       // of enough nodes
    EntryTerms, // it gives only the lengths of logs
    Commands,   // they are under an unknown key
    Commit,
    Votes,
    Disks
};

// Returns the first thing that the run lacks for checking the property. A simulated run lacks nothing.
std::optional<MissingData> missing_data(Property property, const sim::Config& config);
inline bool can_judge(Property property, const sim::Config& config) {
    return !missing_data(property, config);
}

// Returns whether the node's log, which ends before its commit index, was reported at this very time. Always true in a
// simulated run.
bool is_log_up_to_date(const sim::World& world, NodeId node);

// Returns whether a quorum may store the entry although only `holders` are reported to. A node counts if it never
// reports its log, if a leader reports its acknowledgment, or if it reports or commits the entry by the time `until`.
// It does not count if it has just removed the entry, or still reports a log without it after kMaxClockSkew. Always
// false in a simulated run.
bool may_be_stored_unreported(const sim::World& world, raft::Index index, const raft::Entry& entry,
                              raft::NodeSet holders, const std::function<bool(raft::NodeSet)>& is_quorum,
                              sim::Time until);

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
