// The inputs of a scenario as JSON.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/file/scenario/config_json.h"
#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"
#include "raft/sim/input.h"

namespace file::inline abi {

inline constexpr std::string_view kSameAction = "same_action"; // see sim::TimedInput; not in format 1

// Adds the fields specific to the kind of input, which follow "do".
void add_input_fields(Json& object, const sim::Input& input, int nodes);

// `{ "at": 600, "do": "kill", "node": "A" }`. An input in the same input group as the previous one also has
// `"same_action": true`.
std::string write_input(const sim::TimedInput& input, int nodes);

// Returns the inputs sorted by time; ties keep their file order. `current_timing` holds the timing before the first
// input and receives the timing after the last; a "timing" input inherits any setting that it omits. `format` is the
// file's version (format.h). Format 1 does not record input groups, so they are guessed.
std::vector<sim::TimedInput> read_inputs(const Field& list, int nodes, sim::Timing& current_timing, int format);

// Reads the inputs of a lesson step. They are like those of format 1, but use the key "after" instead of "at", with
// times relative to the start of the step.
std::vector<sim::TimedInput> read_relative_inputs(const Field& list, int nodes, sim::Timing& current_timing);

} // namespace file::inline abi
