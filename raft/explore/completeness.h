// The tasks for which a search covers every run. Everything is excluded unless completeness.cpp lists it, so a new
// option, flaw or condition gets no proof until somebody has shown that the search handles it.
//
// "Every run" means every order of messages, timeouts, pauses, link faults and client requests within the bounds. In
// it, nobody changes a setting, or requests a snapshot, a leadership transfer or a joint change.
#pragma once

#include "raft/explore/search.h"

namespace explore::inline abi {

// Why a search that finds nothing is no proof.
enum class ProofGap : std::uint8_t {
    Goal,    // it depends on something that the search does not vary
    Timing,  // an option depends on elapsed time, which stands still in a search
    Options, // a combination of options and flaws is not listed
    Start,   // the starting state has futures that the search lacks
    Replay,  // the search found moves that do not have the same result when they are played
};

// Returns nullopt if a search with the complete network model covers every run of the task.
std::optional<ProofGap> proof_gap_of(const SearchTask& task);

} // namespace explore::inline abi
