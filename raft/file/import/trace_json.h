// Reads an imported trace: a run that another program recorded in Raftarium's event format (events_json.h). Any event
// may be omitted. docs/events.md describes the format.
//
//   { "event": "cluster", "nodes": ["n1", "n2", "n3"] }
//   { "at": 151.2, "node": "n1", "event": "starts_election", "term": 1 }
//   { "at": 163.9, "node": "n1", "role": "leader", "term": 1 }
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/scenario/scenario.h"
#include "raft/file/text/field.h"
#include "raft/file/text/problem.h"
#include "raft/sim/config.h"
#include "raft/sim/trace_source.h"

namespace file::inline abi {

// For error messages: explains how to open another program's log.
inline constexpr std::string_view kTraceHint =
    "a line such as { \"event\": \"cluster\", \"nodes\": [1, 2, 3] }; "
    "raftarium convert creates such lines from etcd and dslogs logs that give a term or role, as in \"became leader at "
    "term 2\", and from tlc logs with their \"State 1\"";

// Returns whether the text's first event marks the start of a trace. Lines without JSON may precede it.
bool starts_trace(std::string_view text);

// Reads and writes a trace that is embedded in a scenario as a list of its events.
void read_embedded_trace(const Field& list, sim::Config& config);
std::string write_embedded_trace(const sim::SharedTrace& trace);

// Reads a whole trace file, or returns the problem with its first invalid line.
std::variant<Scenario, Problem> read_trace(std::string_view text, sim::LineOrigins origins = {});

} // namespace file::inline abi
