// The answer to "can this entry still be lost?". It can if a node that lacks it can become leader (§5.4).
//
// Any node may crash and restart, any message may be lost or late, and an AppendEntries may carry any number of
// entries. The functions assume correct Raft, disks that keep what was written, and no further request to change the
// members.
#pragma once

#include <cstddef>
#include <vector>

#include "raft/sim/world.h"

namespace check::inline abi {

// A node that could win an election without the entry.
struct Threat {
    // What must happen first. If several apply, the threat names the last of them.
    enum class Prerequisite : std::uint8_t {
        None,
        Append,    // the node appends an entry as the leader of its current term
        Crash,     // a crash loses what is not on disk yet
        Delivery,  // the node receives other entries
        Overwrite, // leaders overwrite entries of its voters. That may be impossible: see find_loss()
    };

    raft::NodeId node = raft::kNobody;
    raft::NodeSet voters; // the node itself included, if it is a member
    Prerequisite prerequisite = Prerequisite::None;
    raft::Index configuration_index = 0; // of the configuration under which it wins
};

// Returns the most direct threats, at most one for each node. If there is none, the entry is safe: it stays forever.
std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry);

// Returns how many messages, entries and logs threats_to() visits, so that a test can bound its work without a clock.
std::size_t work_to_find_threats(const sim::World& world, const sim::EntryId& entry);

// An election in a new term, and what the winner replicates.
struct Takeover {
    raft::NodeId leader = 0;
    raft::NodeSet voters;
    raft::Log log; // the leader's
    // By node: the length of the prefix of `log` that becomes the node's log; 0 if the node keeps its own.
    std::vector<raft::Index> receives;
};

// Searches for leaders that follow each other after all nodes have restarted, the last of which lacks the entry.
// Returns none if it finds none in 3000 states, which proves nothing.
std::vector<Takeover> find_loss(const sim::World& world, const sim::EntryId& entry);

} // namespace check::inline abi
