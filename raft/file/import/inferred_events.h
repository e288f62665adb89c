// Infers what a node of an imported trace did from two of its successive states.
#pragma once

#include <vector>

#include "raft/sim/imported_trace.h"

namespace file::inline abi {

// Appends the events that explain the change from `before` to `after`, in the order in which Raft performs them. The
// events carry no reasons.
void infer_node_events(const raft::Node& before, const raft::Node& after,
                       std::vector<sim::ImportedStep::ReportedEvent>& node_events);

} // namespace file::inline abi
