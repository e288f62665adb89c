// Lines that give the state of nodes whose logs stand on other lines: "S1 is the leader", "commitIndex: 2 2 1".
#pragma once

#include <string>
#include <vector>

#include "raft/practice/typed/rows.h"

namespace practice::inline abi::detail {

// Gives the role State to each remark that is fully understood as a statement about the logs' nodes. A current term
// that belongs to no node in particular is put in doubt. Requires that all rows have a role.
void find_state_lines(TypedRows& rows);

// Adds what the lines of state say to the facts of the logs. Afterwards the remarks of such a line are its parts that
// are not used.
void apply_state_lines(TypedRows& rows);

} // namespace practice::inline abi::detail
