// The third step of reading typed logs: every row gets a role.
//
// A marker or the row's own words may settle its role, as in "index 1 2 3" or "nextIndex: 4 3 4". Any other row is a
// log only if it has the shape of the table's logs. If it has not, it is a remark if it cannot be a log, and in doubt
// if it can.
#pragma once

#include <optional>

#include "raft/practice/typed/rows.h"

namespace practice::inline abi::detail {

// Sets `role` in every row, and `other_role` in those that are in doubt. It does so even if it returns a problem, which
// is one with the table's columns or labels.
std::optional<LogsProblem> assign_roles(TypedRows& rows);

} // namespace practice::inline abi::detail
