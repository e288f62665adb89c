// Finds the two contradicting facts behind a safety violation, and where they can be seen.
#pragma once

#include "raft/check/property.h"
#include "raft/history/history.h"

namespace why::inline abi {

struct Contradiction {
    struct Side {
        sim::Time at = 0; // The time at which the fact is visible.
        raft::NodeId node = raft::kNobody;
        raft::Index index = 0; // The log entry in question, or 0 for the node itself.

        friend bool operator==(const Side&, const Side&) = default;
    };
    Side first;  // the earlier or expected fact
    Side second; // the fact that contradicts it

    friend bool operator==(const Contradiction&, const Contradiction&) = default;
};

// Searches the history for the time at which each fact arose.
Contradiction contradiction_of(const history::History& history, const check::Violation& violation);

} // namespace why::inline abi
