// What the nodes' logs and votes show about the election of a term. It may have taken place before the run began.
#pragma once

#include "raft/core/configuration.h"
#include "raft/sim/world.h"

namespace why::inline abi {

// Returns the nodes that are known to have voted for the candidate in the term, by their present or initial state.
raft::NodeSet votes_cast_for(const sim::World& world, raft::NodeId candidate, raft::Term term);

// Returns whether a present or initial log has an entry of the term, which only its leader can have created.
bool has_entry_of_term(const sim::World& world, raft::Term term);

// Returns false only if no node can have won the term so far. A node forgets its vote when it moves on to a later term,
// so it may have voted for anyone. `configuration` is that of a candidate of the term.
bool may_have_been_won(const sim::World& world, raft::Term term, const raft::Configuration& configuration);

} // namespace why::inline abi
