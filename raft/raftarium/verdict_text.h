// The English sentences of a verdict.
#pragma once

#include <string>

#include "raft/check/trial.h"
#include "raft/check/verdict.h"
#include "raft/sim/config.h"
#include "raftarium/raftarium.h"

namespace raftarium {

// Names the wrong steps that lead to the first violation, that violation, and the first breach and wrong answer:
// "violated: election_safety at 812.5 ms (event 412, node B)". If there is none, says what held and what could not be
// judged: "all 11 properties held, the answers …".
std::string describe(const check::Verdict& verdict, const sim::Config& config);

// In a trace, these give the line instead of the event, and each node has the name that the trace gives it.
std::string describe(const check::Violation& violation, const sim::Config& config);
// Example: "remove_conflicts at 485.52 ms (line 152, node S4): S4 removed entry 1, although …".
std::string describe(const check::StepFinding& finding, const sim::Config& config);

// Example: "not_linearizable at 700 ms (event 226, client 1): 5 for GET".
std::string describe(const check::WrongAnswer& wrong);
// Example: "wrong_step at 812.5 ms (event 412, node B): commit_index decreased".
std::string describe(const check::Finding& finding, const sim::NodeNames& names = {});

// Says what the trace lacks for these properties, and which of its keys were not understood.
std::string describe_missing_data(const Properties& properties, const sim::Config& config);

} // namespace raftarium
