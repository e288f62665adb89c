// Describes the membership of a server as the window shows it. Like Raft itself (§6), it goes by the latest
// configuration in the server's own log, committed or not.
#pragma once

#include <cstdint>

#include "raft/core/types.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

enum class Membership : std::uint8_t {
    Member,  // its own configuration contains it
    Learner, // its own configuration does not contain it yet, but the cluster replicates to it or counts it
    Outside,
};

// Returns whether the server's own configuration contains it. An imported trace need not report the configuration of
// every server, so there the cluster's configuration decides.
bool is_member(const World& world, raft::NodeId node);

Membership membership_of(const World& world, raft::NodeId node);

// Returns whether the server is a member by its own log although its removal is committed. The leader stops replicating
// to a server when it removes it, so the server may never learn of that.
bool has_missed_its_removal(const World& world, raft::NodeId node);

} // namespace sim::inline abi
