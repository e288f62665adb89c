// Follows the reasons for an event back through the run, in one pass from the newest event to the oldest.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/why/causes/past.h"

namespace why::inline abi {

struct ChainLink {
    std::uint64_t number = 0;
    std::uint64_t led_to = 0; // the number of the later event that this one caused; 0 for the first link
};
using Chain = std::vector<ChainLink>;

// Returns the event and its direct and indirect causes, newest first, and at most `max_events` of them.
Chain chain_of(const Past& past, std::uint64_t number, std::size_t max_events);

} // namespace why::inline abi
