// The key "conversion" of a trace's first line: what a converter knows about the log besides its events.
#pragma once

#include <string>

#include "raft/file/text/field.h"
#include "raft/sim/trace_source.h"

namespace file::detail {
RAFTARIUM_ABI_BEGIN

// Adds the key to the line "cluster", with which `events` must begin. The notes are written only to explain a doubt, so
// that unrelated lines in a log do not change its trace.
void add_to_header(const sim::TraceSource& source, std::string& events);

sim::TraceSource read_source(const Field& conversion);

RAFTARIUM_ABI_END
} // namespace file::detail
