// Says what a node did and what decided it, for challenges and counterexamples.
#pragma once

#include <string>

#include "raft/history/decision.h"
#include "render/scene/catalog.h"

namespace app {

// "C grants its vote to B, although it already voted for A in term 1." `what` is the part before the reason, and
// `event` is the decision's event in its history.
std::string decision_sentence(std::string_view what, const history::Decision& decision,
                              const history::RecordedEvent& event, int nodes, const render::Catalog& catalog);

// The mistake that the node made, or else the rule that decided or was broken, with its place in the paper.
std::string decision_rule(const history::Decision& decision, const render::Catalog& catalog);

// Returns whether the decision's judgement says why the node should not have acted as it did.
bool contradicts_judgement(const history::Decision& decision);

// Returns whether the event is a vote that only the comparison of the logs explains: the candidate's log ends in
// another term than the voter's, or before a committed entry.
bool is_surprising_vote(const history::History& history, const history::RecordedEvent& vote);

} // namespace app
