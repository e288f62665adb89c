// A program may write a line after each assignment. A node then seems to keep its vote or its leadership in a new term,
// or to erase its vote in the old one, although no other node can have seen it in that state.
#pragma once

#include <cstddef>
#include <functional>

#include "raft/file/import/trace_node.h"
#include "raft/file/text/json_value.h"

namespace file::inline abi {

// Returns the line at this distance after the present one, which has the distance 0, or nullptr beyond the last line.
// Its keys are those of docs/events.md. The pointers stay valid.
using LinesAhead = std::function<JsonValue*(std::size_t distance)>;

// The present line reports the state of a node that has been in the state `before`. If it shows only a part of a change
// of term, and the node's next lines complete that change within 100 ms, this gives all those lines the final term,
// role and vote. It leaves invalid lines as they are.
void join_split_step(const raft::Node& before, const LinesAhead& line_at, const TraceCluster& cluster);

} // namespace file::inline abi
