// What would come of an election that a node begins now.
#pragma once

#include <optional>
#include <vector>

#include "raft/sim/world.h"

namespace why {

struct Refusal {
    raft::NodeId voter = 0;
    std::optional<raft::Rule> by;
};

struct PlayedElection {
    sim::World world;     // when it is decided: the candidate has won, has stepped down, or would begin another one
    raft::Node candidate; // at the beginning of its candidacy
    raft::NodeSet votes;  // that it counted
    std::vector<Refusal> refusals;
    raft::NodeSet late; // would vote for it, but it no longer asks when it learns of that
    bool won = false;
};

// Plays it in a copy of the world, with every message that is under way now. nullopt: the rule by which a node begins
// an election is switched off. Requires that the node runs and does not lead, and that time passes by itself.
std::optional<PlayedElection> play_election(const sim::World& world, raft::NodeId node);

// The same for the election that this candidate has begun already.
PlayedElection play_on(const sim::World& world, raft::NodeId candidate);

struct FirstCandidate {
    raft::NodeId node = raft::kNobody;
    sim::Time at = 0;
    raft::NodeSet refusers; // in its Pre-Votes until then
};

// Which member is the first to begin an election by itself. nullopt: nobody does, though every timer has had the time
// to run out. Requires that time passes by itself.
std::optional<FirstCandidate> first_to_stand(const sim::World& world);

// When the node next becomes a candidate by itself, and otherwise who kept it from that.
struct NextCandidacy {
    std::optional<sim::Time> at;
    raft::NodeId leader = raft::kNobody;       // from which it hears before its timer runs out, which starts it anew
    raft::NodeId votes_for = raft::kNobody;    // the same for a candidate that gets its vote
    raft::NodeId told_by = raft::kNobody;      // the leader that hands over to it, and for which it does not wait
    raft::NodeId overtaken_by = raft::kNobody; // gets its vote while it first asks who would vote for it
    raft::NodeSet refusers = {};               // in its Pre-Votes until then
};

// Plays on until its timer has had the time to run out. Requires a running follower, and that time passes by itself.
NextCandidacy next_candidacy(const sim::World& world, raft::NodeId node);

// What the voter makes of a request of this candidate that is on its way, even if its answer comes too late to count;
// nullopt: none arrives.
std::optional<sim::RecentVoteRequest> played_request(const sim::World& world, const raft::Node& candidate,
                                                     raft::NodeId voter);

} // namespace why
