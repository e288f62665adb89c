// What follows from raft/check/durability.h, which decides whether an entry can still be lost.
#pragma once

#include <vector>

#include "raft/core/node.h"
#include "raft/sim/world.h"

namespace why::inline abi {

// A node that lacks the entry and could still win an election with the votes of these nodes, itself included.
struct Threat {
    raft::NodeId node = raft::kNobody;
    raft::NodeSet voters;
    bool after_crash = false;    // The node has the entry, but not on its disk yet.
    bool voters_crash = false;   // A voter has the entry, but not on its disk yet, and refuses until it crashes.
    bool after_delivery = false; // The threat arises only after an in-flight request reaches the node.
    bool overwritten = false;    // The node stores the entry, but an in-flight request would overwrite it.
    // The node must first get this entry, which changes whose votes it needs. 0 if it needs none.
    raft::Index configuration_index = 0;
    friend bool operator==(const Threat&, const Threat&) = default;
};

[[deprecated("use check::threats_to")]] std::vector<Threat> threats_to(const sim::World& world,
                                                                       const sim::EntryId& entry);

// Returns whether the entry is committed, even if no node knows it yet: a majority's disks hold it, and it stays
// forever. Requires that no rule is disabled.
bool is_committed_unnoticed(const sim::World& world, const sim::EntryId& entry);

} // namespace why::inline abi
