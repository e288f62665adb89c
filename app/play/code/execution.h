// The lines of the listing that a step of the engine corresponds to. The engine has already decided everything: the
// result of a condition is read from the step's judgements and events, and its values from the message and the node.
// tests/app/play/code/listing_in_python_test.cpp compares both with what Python does.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/play/code/listing.h"
#include "app/play/code/node_step.h"
#include "raft/sim/node_names.h"

namespace app {

// A line that runs several times reports the first time that its condition was true, or else the last time.
struct ExecutedLine {
    std::size_t line = 0;
    std::optional<bool> result = {};        // if the line has a condition
    std::vector<std::string> operands = {}; // of the condition, from left to right
};

// In the order in which the lines first ran.
using Execution = std::vector<ExecutedLine>;

// Returns null if the line has not run.
const ExecutedLine* find_executed(const Execution& execution, std::size_t line);

// Requires a step that the listing covers (coverage.h).
Execution execution_of(const Listing& listing, const NodeStep& step, const sim::NodeNames& names);

// Returns the condition with values in place of its operands, such as "2 != 3". It is empty if there is no operator.
std::string condition_with_values(const CodeLine& line, const ExecutedLine& executed);

// Returns the line that explains the step's main event, or the event with this index. That may be a line which a flaw
// has removed. `execution` must not be empty.
std::size_t deciding_line(const Listing& listing, const NodeStep& step, const Execution& execution,
                          std::optional<std::size_t> event = {});

} // namespace app
