// Whether an entry can still be lost: the nodes that could lead without it, and would remove it.
#pragma once

#include <vector>

#include "raft/core/node.h"
#include "raft/sim/world.h"

namespace why {

// A node that lacks the entry and could still win an election with the votes of these nodes, itself included.
struct Threat {
    raft::NodeId node = raft::kNobody;
    raft::NodeSet voters;
    bool after_crash = false;  // it has the entry, but not on its disk yet
    bool voters_crash = false; // the same is true of a voter, which refuses until then
    bool later = false;        // only when a request has arrived that is on its way to it
    bool overwritten = false;  // it stores the entry, until a request has arrived that is on its way to it
    raft::Index members = 0;   // it first gets this entry, which changes who has to vote for it; 0: it needs none
    friend bool operator==(const Threat&, const Threat&) = default;
};

// Assumes that any node may stop and start, and any message may be lost or late. An entry without a threat stays for
// ever (§5.4). Requires that no rule is switched off.
std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry);

// True if the entry is committed, whether or not a node has found that out: a majority's disks hold it, and it stays
// for ever. Requires that no rule is switched off.
bool is_committed_unnoticed(const sim::World& world, const sim::EntryId& entry);

} // namespace why
