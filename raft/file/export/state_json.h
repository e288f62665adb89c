// Writes the state of a world as JSON, for people and other programs.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "raft/sim/world.h"

namespace file::inline abi {

// A safety property that a run violated, with the evidence.
struct ReportedViolation {
    std::string property; // "election_safety"
    sim::Time at = 0;
    std::uint64_t event = 0;           // the number of the event after which it was detected
    raft::NodeId node = raft::kNobody; // the node whose change caused the violation
    raft::NodeId other = raft::kNobody;
    raft::Term term = 0;
    raft::Index index = 0;
};

// Returns the whole file. The output is deterministic.
std::string write_state(const sim::World& world, std::span<const ReportedViolation> violations = {});

std::string_view name_of(raft::Role role);
std::string_view name_of(sim::Client::State state);

} // namespace file::inline abi
