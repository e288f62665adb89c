// What becomes of a claim if the user does nothing more.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/answers/conditions.h"
#include "raft/why/what_if/trial.h"

namespace why {

struct Outlook {
    std::optional<sim::Time> reached;  // when the claim becomes true; nullopt: not within kTrialDuration (what_if.h)
    std::vector<Condition> missing;    // what the claim lacks after kTrialDuration, if it has not become true
    NodeId new_leader = raft::kNobody; // at that time, if another than the present one leads then
    bool led = true;                   // whether a running node leads then
    raft::NodeSet about;               // the nodes that the claim is about: they must run themselves
    std::optional<Condition> deposed = {}; // Need::LeaderChanges, if the present leader steps down meanwhile
    Condition otherwise;                   // Need::ComesByItself: what is missing if no state of the nodes shows it
};

// Plays on from the place, without the inputs planned after it. The claim must make sense there and be false. nullopt:
// in manual mode nothing happens by itself; or the answer takes more than `most` events.
std::optional<Outlook> outlook_of(const history::Run& run, history::BranchTime position, const Claim& claim,
                                  std::uint64_t most);

// The same from a trial of this claim that has ended: it plays on from `now` without further inputs, for
// kTrialDuration.
Outlook outlook_after(const Trial& trial, const Claim& claim, const sim::World& now);

// Corrects the conditions of the claim by what the run shows. If the claim becomes true by itself, nothing is missing;
// otherwise something is.
void settle(std::vector<Condition>& conditions, const Outlook& outlook);

} // namespace why
