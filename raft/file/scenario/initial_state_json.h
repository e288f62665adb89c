// The state in which a run begins, as JSON: the keys "disks", "leader" and "commit_index". The released functions for
// disks and entries are declared in config_json.h.
#pragma once

#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"
#include "raft/sim/config.h"

namespace file::inline abi {

// Reads the three keys into `config`, whose nodes and rules must already be set. It reports any inconsistency that
// sim::find_problem() or sim::find_state_problem() finds.
void read_initial_state(const Fields& fields, sim::Config& config);

// Returns an object with the keys "leader" and "commit_index", as far as they are needed.
Json initial_states_json(const sim::Config& config);

} // namespace file::inline abi
