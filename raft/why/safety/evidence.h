// Collects the facts of a run that show why each of the five properties of Figure 3 holds at a given time. The results
// are plain data, used for text and for drawing.
#pragma once

#include <optional>

#include "raft/check/property.h"
#include "raft/core/log.h"
#include "raft/core/node.h"
#include "raft/core/rules.h"
#include "raft/history/role_changes.h"
#include "raft/history/run.h"

namespace why::inline abi {

// A won election.
struct Win {
    sim::Time at = 0;
    raft::Term term = 0;
    raft::NodeId leader = raft::kNobody;
    raft::NodeSet voters; // The nodes that elected the leader. Empty if its process stopped at the same time.

    // Just before the election was won:
    raft::Log log;                // the leader's log
    raft::Index commit_index = 0; // the last entry that any node knew to be committed; 0: none
    raft::Entry committed_entry;  // that entry
    raft::NodeSet stored_on;      // the nodes that stored it; stopped nodes count with their disks

    // Returns the nodes that both stored the entry and voted. Without the entry, the leader would not have received
    // their votes.
    raft::NodeSet overlap() const;
};

// Returns the details of an election win recorded in RoleMoves. Replays the run around that time.
Win win_of(const history::Run& run, history::BranchId branch, const history::RoleChanges::Win& won);

// The newest entry up to which at least two logs are equal. Stopped nodes count with their disks.
struct SharedEntry {
    raft::Index index = 0;
    raft::Term term = 0;
    raft::NodeSet nodes;

    friend bool operator==(const SharedEntry&, const SharedEntry&) = default;
};
std::optional<SharedEntry> shared_entry(const sim::World& world);

// The newest entry that at least two running nodes have applied, or else the newest that one node has applied. `nodes`
// is empty if their logs differ at that index, which is only possible with a rule disabled.
struct AppliedEntry {
    raft::Index index = 0;
    raft::Entry entry;
    raft::NodeSet nodes;

    friend bool operator==(const AppliedEntry&, const AppliedEntry&) = default;
};
std::optional<AppliedEntry> applied_entry(const sim::World& world);

// True if the winner still leads in that term. A paused leader counts.
bool leads(const sim::World& world, const Win& win);

// Returns whether all facts that show why the property holds are known by now. An imported trace may lack some.
bool can_be_judged(check::Property property, const sim::World& world);

// The rules that protect the property in this world.
raft::RuleSet guards_of(check::Property property, const sim::World& world);

} // namespace why::inline abi
