// Explains a decision by a rule of the paper: the facts, and the result.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/events.h"
#include "raft/core/node.h"
#include "render/text.h"

namespace app {

// Was the client's request overtaken by a later request of the same client?
bool is_passed(const raft::Judgement& judgement);

// Example: "3 of 5 servers are known to store entry 3, and it is from its own term 2". `stores`: the nodes that store
// the entry, as far as the deciding node knows.
std::string judgement_text(const raft::Judgement& judgement, raft::NodeSet stores, int nodes,
                           const render::Words& words);

// Joint consensus needs two majorities, and a sentence names the one that is further away. Where that one agrees, so
// does the other: "; a majority of the old members agrees, too". `of_old`: the one that is named is of the old members.
std::string other_majority_text(bool of_old, const render::Words& words);

// The same for a rule that is switched off and whose violation had no effect.
std::string ignored_judgement_text(const raft::Judgement& judgement, raft::NodeSet stores, int nodes,
                                   const render::Words& words);

// For each of these rules: "; the rule “one vote in a term” (RequestVote 2 · §5.2) is switched off and was not kept
// to".
std::string ignored_text(raft::RuleSet ignored, const render::Words& words);

// The key of the title of a box in Figure 2.
std::string_view box_key(raft::Box box);

// Example: "Leaders · §5.4.2".
std::string citation_of(raft::Rule rule, const render::Words& words);

// Keys that the functions above use. Tests check that every language has them.
std::string rule_key(raft::Rule rule);
// The same for a rule as this cluster has it: with Pre-Vote alone, one rule is only about pre-votes.
std::string rule_key(raft::Rule rule, const raft::Options& options);
std::string judgement_key(raft::Rule rule, bool held);

} // namespace app
