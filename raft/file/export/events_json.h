// Event files: a header with the scenario, followed by one line per event.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/scenario/scenario.h"
#include "raft/file/text/problem.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace file::inline abi {

// Returns the header line with its newline. The header is a special first event that contains the scenario, so that the
// run can be replayed exactly; the remaining lines only report the results. It holds only the current branch of the
// scenario, played up to `until`.
//
//   { "at": 0, "n": 0, "node": null, "event": "scenario", …, "scenario": { "raftarium": 1, … }, "cause": null }
std::string write_events_header(const Scenario& scenario, sim::Time until);

// Returns whether the text is a single event. A file that starts with one is an event file, so the caller need not read
// the rest.
bool is_event(std::string_view text);

// Reads the scenario of an event file from the whole file or from its first line alone.
std::variant<Scenario, Problem> read_events_header(std::string_view text);

// Returns the event as a JSON object on one line, including its newline. `world` is the state just after the event.
//
// Every line has "at", "n", "node" (null if no node is involved), "event", "term" (null if no term is involved), "rule"
// and "why" (the facts that the rule examined; null and {} if no rule applied). The remaining fields depend on the kind
// of event. A node event has "held" (whether the rule's condition was true), "peer", "index", "op", "result" and so on.
// A message has its id and contents. An input has the same fields as in a scenario.
std::string write_event(const sim::World& world, const sim::TraceEvent& event);

} // namespace file::inline abi
