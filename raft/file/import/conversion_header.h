// The key "conversion" of a trace's first line: what a converter knows about the log besides its events.
#pragma once

#include <string>

#include "raft/file/text/field.h"
#include "raft/sim/trace_source.h"

namespace file::inline abi::detail {

// Adds the key to the line "cluster", with which `events` must begin. The notes are included only if `source` doubts
// leaders or states. Otherwise an unrelated line in a log would change its trace, through the count of skipped lines.
void add_to_header(const sim::TraceSource& source, std::string& events);

sim::TraceSource read_source(const Field& conversion);

} // namespace file::inline abi::detail
