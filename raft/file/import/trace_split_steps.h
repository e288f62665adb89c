// A program may write a line after each assignment. A node then seems to keep its vote or its leadership in a new term,
// or to erase its vote in the old one, although no other node can have seen it in that state.
#pragma once

#include <cstddef>
#include <functional>
#include <set>

#include "raft/file/import/trace_node.h"
#include "raft/file/text/json_value.h"

namespace file::inline abi {

// Looks ahead in the trace: distance 0 is the present line, 1 the next, and so on. Returns nullptr beyond the last
// line. The line's keys are already spelt as in docs/events.md, and looking further does not invalidate earlier
// pointers.
using LinesAhead = std::function<JsonValue*(std::size_t distance)>;

class SplitSteps {
  public:
    // The present line reports the state of a node that has been in the state `before`, at `now` on the trace's own
    // clock. If it shows only a part of a change of term, and the node's next lines soon complete that change, this
    // gives all those lines the final term, role and vote. It leaves invalid lines as they are.
    void join(const raft::Node& before, sim::Time now, const LinesAhead& line_at, const TraceCluster& cluster);

  private:
    // The roles for which some line has changed both the term and the vote. The program then writes whole steps, so two
    // lines are joined only if they are almost simultaneous.
    std::set<raft::Role> whole_steps_;
};

} // namespace file::inline abi
