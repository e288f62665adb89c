// The events that can happen next in a world, each expressed as the input that triggers it. Used by manual mode and by
// exhaustive searches.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "raft/sim/world.h"

namespace sim::inline abi {

// The input is one of these. Deliver: a message arrives, or is lost if the network has already decided to lose it.
// EndWrite: a slow disk finishes a write. FireTimer: a timer expires. Retry: a client stops waiting and retries.
struct Choice {
    Input input;
    std::uint64_t since = 0; // the number of the event that made this choice available

    friend bool operator==(const Choice&, const Choice&) = default;
};

// Returns messages and writes in progress first, then timers, then clients that can retry; within each category, the
// oldest comes first. Always taking the first choice elects a leader and keeps it.
std::vector<Choice> choices(const World& world);

// Returns whether the choice completes a message or a write, as opposed to a timeout.
inline bool is_in_progress(const Choice& choice) {
    return std::holds_alternative<Deliver>(choice.input) || std::holds_alternative<EndWrite>(choice.input);
}

} // namespace sim::inline abi
