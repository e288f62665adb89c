// Counts the votes with which the leaders of an imported trace were elected.
#pragma once

#include "raft/sim/imported_trace.h"

namespace file::inline abi {

// Sets `minority_leaders` and `confirms_all_elections`. `nodes_reporting_votes` are the nodes whose votes are all in
// the trace. Call it after the last line, because a voter's line may come after the leader's.
void count_votes(sim::ImportedTrace& trace, raft::NodeSet nodes_reporting_votes);

} // namespace file::inline abi
