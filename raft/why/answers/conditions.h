// Explains why a claim is not true: lists the conditions for it under the rules of the paper, and the state of each in
// a world. When all conditions are met, the claim becomes true.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/node.h"
#include "raft/why/answers/claim.h"
#include "raft/why/answers/course.h"
#include "raft/why/answers/hindrance.h"
#include "raft/why/answers/need.h"

namespace why {

enum class Status : std::uint8_t {
    Met,
    Waits,   // not met, but may become so without an act of the user
    Missing, // cannot be met in the present state
};

// A node that does not do what a condition requires, and the reason.
struct Without {
    NodeId node = 0;
    Hindrance by{};
    // Cut or Lossy: it is stopped or paused, in a later term, or has voted for another node, and this is true of its
    // link as well, or of all if no other node is meant.
    Hindrance link = Hindrance::None;
    bool newer_log = false; // and it would not vote for the candidate either way
    bool stopped = false;   // it has voted for another node, and is stopped
    raft::NodeSet others{}; // where no single other node is meant: those to which its links are like that
    friend bool operator==(const Without&, const Without&) = default;
};

// A condition and its state. Need and Case say what the other fields mean.
struct Condition {
    Need need{};
    Case which{};
    Status status{};
    NodeId node = raft::kNobody;
    NodeId peer = raft::kNobody;
    raft::Term term = 0;
    raft::Term other_term = 0;
    raft::Index index = 0;
    sim::Time due = sim::kNever;
    raft::NodeSet have{};           // nodes that do what is required
    int needed = 0;                 // how many nodes must do it; 0: the condition is not about a number of nodes
    raft::NodeSet members{};        // and of which; empty: of all
    raft::Quorum::Group of{};       // in joint consensus: of which members
    bool lacks_both = false;        // in joint consensus: a majority of the other members is missing, too
    std::vector<Without> without{}; // nodes that do not do it
    Elections elections{};
    int lost_messages = 0; // of the client that waits for an answer
    bool resolves = false; // Missing, but the run goes on to a state in which it is met or no longer needed
    bool in_vain = false;  // it resolves, but something else is missing then
    bool later = false;    // Missing only after the run has been played on for kTrialDuration (outlook.h)
    friend bool operator==(const Condition&, const Condition&) = default;
};

// The conditions of a claim in the order in which a reader would check them. If the claim is true already, they are all
// met, or the list is empty. Conditions of rules that are switched off are left out. Requires is_applicable(claim,
// world).
std::vector<Condition> conditions_of(const Claim& claim, const sim::World& world);

// True if the condition asks for a majority, and the rule that does so is switched off.
bool needs_no_majority(const Condition& condition, const sim::World& world);

// The rule of the paper that a condition comes from, if any.
std::optional<raft::Rule> rule_of(Need need);

// Only members count: of joint consensus those of whom a majority is missing for good, or else those of whom more are
// missing.
void count_members(Condition& counted, const raft::Configuration& configuration);

// The standing of a condition about a number of nodes; Waits if enough of `without` may still follow by themselves.
Status standing_of(const Condition& counted);

} // namespace why
