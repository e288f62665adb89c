// How things stand in a simulated cluster: who leads, and what cannot happen as long as its faults last. The claims
// that a node cannot commit or cannot win assume correct Raft, and are not made about a cluster with a flaw.
#pragma once

#include <cstdint>

#include "raft/sim/world.h"

namespace why::inline abi {

struct Status {
    enum class Kind : std::uint8_t {
        // `node` is the leader.
        Leads,
        Paused,
        ReachesNoMajority,
        LacksCopies,   // it cannot get a majority for the entry at `index`
        HasOldEntries, // its log ends with the entry at `index`, which it may not commit by counting copies (§5.4.2)
        Replicates,    // it waits for copies of the entry at `index`, and can get them
        UnderLoad,

        SeveralLeaders,  // `nodes` lead, and `node` has the lowest term of them
        Election,        // `nodes` are the candidates of the newest term in which one of them reaches a majority
        SplitVote,       // as Election, but the votes are so divided that none of them can win (§5.2)
        FutileElections, // `nodes` follow no leader and reach no majority, and `node` is asking for votes
        NoMajority,      // there is no leader, and no node reaches a majority
        NoLeader,
    };

    Kind kind = Kind::NoLeader;
    raft::NodeId node = raft::kNobody;
    raft::NodeSet nodes = {};
    raft::Index index = 0;
};

// Returns what matters most about the cluster.
Status status_of(const sim::World& world);

// Returns one of the kinds that describe a leader, whatever the other nodes do. The node must be a leader that is up.
Status status_of_leader(const sim::World& world, raft::NodeId leader);

// Counts the running members with which the node can exchange messages, itself included.
raft::Quorum reachable_quorum(const sim::World& world, raft::NodeId node);

// Returns the candidates of a split vote, or an empty set if there is none. A vote counts as split only when the
// candidates have received all the votes that were given to them, and no other node may have won the term.
raft::NodeSet candidates_of_split_vote(const sim::World& world);

} // namespace why::inline abi
