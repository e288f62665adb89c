// Reads single values of a trace's line. An invalid value is recorded as the field's problem.
#pragma once

#include <optional>
#include <string>

#include "raft/core/node.h"
#include "raft/file/import/date_time.h"
#include "raft/file/text/field.h"
#include "raft/sim/time.h"

namespace file::inline abi {

// Returns nullopt if the value is not a string that begins with a date.
std::optional<DateTime> date_in(const Field& field);

// Reads the time of a line: milliseconds with any number of decimals, or a date. Truncates it to microseconds.
sim::Time read_timestamp(const Field& field);

// Returns the name of the line's event in lower case, or "state" if it has none.
std::string kind_of_event(const Fields& line);

raft::Role read_role(const Field& field);

} // namespace file::inline abi
