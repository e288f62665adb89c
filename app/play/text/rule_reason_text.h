// Explains a decision by a rule of the paper: the facts, and the result.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/events.h"
#include "raft/core/node.h"
#include "raft/history/decision.h"
#include "render/scene/catalog.h"

namespace app {

// Returns whether the client's request was superseded by a later request of the same client.
bool is_superseded_request(const raft::Judgement& judgement);

// Example: "3 of 5 servers are known to store entry 3, and it is from its own term 2". `holders` are the nodes that
// store the entry, as far as the deciding node knows.
std::string judgement_text(const raft::Judgement& judgement, raft::NodeSet holders, int nodes,
                           const render::Catalog& catalog);

// The reason of a decision, for events, captions and questions alike: every condition that a granted request has met,
// or the obstacle that would remain. It does not name a flaw.
std::string reason_text(const history::Decision& decision, raft::NodeSet holders, int nodes,
                        const render::Catalog& catalog);

// Joint consensus needs two majorities, and a sentence names only the one that is harder to reach. If that one is
// reached, so is the other, and this text says so: "; a majority of the old members agrees, too". `is_old_majority` is
// true if the sentence names the majority of the old members.
std::string other_majority_text(bool is_old_majority, const render::Catalog& catalog);

// Like judgement_text, for a disabled rule whose violation had no effect.
std::string ignored_judgement_text(const raft::Judgement& judgement, raft::NodeSet holders, int nodes,
                                   const render::Catalog& catalog);

// Returns one clause for each disabled rule that the node ignored, and one for each mistake that it made.
std::string flaws_text(raft::RuleSet disabled_rules, raft::MistakeSet mistakes, const render::Catalog& catalog);

// Example: "the vote is not persisted".
std::string_view mistake_name(raft::Mistake mistake, const render::Catalog& catalog);

// The key of the title of a box in Figure 2.
std::string_view box_key(raft::Box box);

// Example: "Leaders · §5.4.2".
std::string citation_of(raft::Rule rule, const render::Catalog& catalog);
// Cites the part of the paper that says how to avoid the mistake. This may be another section than that of its rule.
std::string citation_of(raft::Mistake mistake, const render::Catalog& catalog);
// The citation of the decision's mistake, or else of its rule.
std::string citation_of(const history::Decision& decision, const render::Catalog& catalog);

// Keys that the functions above use. Tests check that every language has them.
std::string rule_key(raft::Rule rule);
// Returns the key for a rule as this cluster uses it: with Pre-Vote alone, DisregardCandidates applies only to
// pre-votes.
std::string rule_key(raft::Rule rule, const raft::Options& options);
std::string refusal_key(raft::Rule rule); // explains why a candidate did not get a vote
std::string judgement_key(raft::Rule rule, bool held);

// For a judgement of VoteOnlyIfUpToDate with all its facts: names the last entry of both logs.
std::string log_comparison_text(const raft::Judgement& judgement, const render::Catalog& catalog);

} // namespace app
