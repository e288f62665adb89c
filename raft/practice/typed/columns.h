// Tables whose header names columns besides the entries, such as "Server | currentTerm | Log".
#pragma once

#include <optional>

#include "raft/practice/typed/rows.h"

namespace practice::inline abi::detail {

// Settles each such header, and moves the values in those columns from the cells of the rows below it to their facts
// and remarks. Returns a problem if it is not certain which value stands in which column.
std::optional<LogsProblem> read_named_columns(TypedRows& rows);

} // namespace practice::inline abi::detail
