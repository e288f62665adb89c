// Finds what a step changed in a node.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/history/run.h"
#include "raft/why/causes/causes.h"

namespace why::inline abi {

struct Change {
    sim::Server before;
    sim::Server after;
};

// Returns the state of the node before and after the step that contains the event, or nullopt if the event has no node.
// Replays the run at that time.
std::optional<Change> change_by(const history::Run& run, const EventAt& event);

} // namespace why::inline abi
