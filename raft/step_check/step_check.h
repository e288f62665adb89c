// Checks that each step of a node keeps the invariants that Figure 2 implies. The checks restate the algorithm
// independently of the engine, so a mistake in one is caught by the other.
#pragma once

#include <string_view>

#include "raft/core/node.h"

namespace step_check::inline abi {

// Checks the transition from `before` to `after` that `event` caused. Returns a description of the first error, or an
// empty string. Skips checks that depend on a disabled rule.
std::string_view check_node(const raft::Node& before, const raft::Event& event, const raft::Node& after);

// Like check_node, but checks the effects of the step: what it persists, the messages it sends and the timer it arms.
std::string_view check_effects(const raft::Node& before, const raft::Event& event, const raft::Node& after,
                               const raft::Effects& out);

// Calls step() and applies both checks to it. Returns the first error, or an empty string. Checks nothing in a cluster
// that makes a mistake on purpose, or in which a disk has lost data.
std::string_view checked_step(raft::Node& node, const raft::Event& event, raft::Effects& out);

// Calls step(). If assertions are enabled, also checks the step and throws std::logic_error when a check fails.
#ifdef NDEBUG
inline void asserted_step(raft::Node& node, const raft::Event& event, raft::Effects& out) {
    raft::step(node, event, out);
}
#else
void asserted_step(raft::Node& node, const raft::Event& event, raft::Effects& out);
#endif

} // namespace step_check::inline abi
