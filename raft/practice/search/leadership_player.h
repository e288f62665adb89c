// Makes the moves with which the engine does what a sequence of leaderships describes.
#pragma once

#include <optional>
#include <vector>

#include "raft/practice/leaderships.h"

namespace practice::inline abi::detail {

// See play_leaderships(). The leaders commit whatever they can.
std::optional<PlayedRun> play_from(sim::Config config, std::vector<Leadership> leaderships, const Logs& final_terms);

// Returns nullopt unless the run ends in this state. The first leader's log begins with `assumed_entries` entries,
// all of term 1. If those are many, it has them from the start; otherwise the run begins with empty logs.
std::optional<PlayedRun> play_to_state(std::vector<Leadership> leaderships, const ClusterState& state,
                                       Index assumed_entries);

} // namespace practice::inline abi::detail
