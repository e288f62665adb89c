// Leases (thesis 6.4.1). A node that hears from a leader does not vote for anyone else until the minimum election
// timeout has passed. So once a majority has acknowledged a message, no other leader can be elected for that long after
// it was sent, and the leader may answer reads locally. Each node measures time with its own clock. The leader
// therefore uses a shorter lease, which is safe as long as no clock runs more than kClockMargin percent faster than its
// own.
#pragma once

#include "raft/core/node.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

struct World;

// The tolerated difference between clock speeds, in percent.
inline constexpr int kClockMargin = 25;

// The lease state of one node, in a cluster that uses lease reads.
struct Lease {
    Time heard_at = kNever; // when it last heard from a leader or restarted; its promise not to vote starts then
    // For a leader: the start of its lease (kNever if it has none), and the round whose replies will renew it.
    Time since = kNever;
    raft::Round renewal_round = 0; // 0: the next round that it sends
    Time renewal_sent_at = 0;

    friend bool operator==(const Lease&, const Lease&) = default;
};

// Returns the duration of a lease on the leader's clock.
constexpr Time lease_duration(const Timing& timing) {
    return timing.election.min * 100 / (100 + kClockMargin);
}

// Returns when the leader's lease expires, or a time in the past if it has none.
Time lease_expiry(const World& world, raft::NodeId leader);

// Returns the value of raft::Received::lease, which the node gets with each message.
bool has_lease(const World& world, raft::NodeId node);

// Updates the lease after a step of the node. `round_before` is the node's read round before the step.
void update_lease(World& world, const raft::Event& event, raft::NodeId node, raft::Round round_before);

// Revokes all leases, because promises made under a different timing no longer hold.
void revoke_leases(World& world);

} // namespace sim::inline abi
