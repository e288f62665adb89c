// Writes numbers, times, nodes and strings as JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace file::inline abi {

using Json = nlohmann::ordered_json; // keys stay in the order in which they were written

// Formats a value on one line, with spaces: `{ "at": 600, "do": "kill" }`. Invalid UTF-8 is replaced.
std::string one_line(const Json& value);

// Returns the text as a quoted and escaped JSON string.
std::string in_quotes(std::string_view text);

// Returns the node's name, such as "B", or null for kNobody.
Json node_json(raft::NodeId node);

// Returns the time in milliseconds, or null for sim::kNever.
Json time_json(sim::Time time);

} // namespace file::inline abi
