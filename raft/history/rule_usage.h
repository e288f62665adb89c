// Which rules a node judged in each event, and how often each rule was used.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/events.h"
#include "raft/core/rules.h"
#include "raft/history/record.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"

namespace history::inline abi {

// The rules that a node judged in one event: the deciding rule, and those that it passed or ignored first.
struct JudgedRules {
    raft::RuleSet held;    // the condition was true
    raft::RuleSet failed;  // the condition was false
    raft::RuleSet ignored; // the rules in either set that are disabled, so that the node did not follow them

    raft::RuleSet all() const {
        raft::RuleSet rules = held;
        rules.insert_all(failed);
        return rules;
    }
};

// Both functions return empty sets for an event without a rule. In an imported trace, only the rule that an event names
// is known.
JudgedRules judged_rules(const sim::NodeActed& acted);
JudgedRules judged_rules(const Page& page, const Record& record);

// The use of one rule.
struct RuleUse {
    std::uint32_t held = 0;    // how often the condition was true (counted only if that produced an event)
    std::uint32_t failed = 0;  // how often it was false
    std::uint32_t ignored = 0; // how often the node did not follow the rule, because it is disabled
    sim::Time last_held = -1;  // when the condition was last true; -1: never
    sim::Time last_failed = -1;

    std::uint32_t count() const { return held + failed; }
    sim::Time last() const { return std::max(last_held, last_failed); }

    friend bool operator==(const RuleUse&, const RuleUse&) = default;
};

// Counts, for each node, how often each rule was applied in a branch up to some time, and records when it was last
// applied.
class RuleUses {
  public:
    explicit RuleUses(int nodes = 0) : uses_(static_cast<std::size_t>(nodes) * raft::kAllRules.size()) {}

    void add(raft::NodeId node, sim::Time at, const JudgedRules& judged);

    // The use at one node, or (nullopt) at all nodes together.
    RuleUse use_of(raft::Rule rule, std::optional<raft::NodeId> node) const;

    friend bool operator==(const RuleUses&, const RuleUses&) = default;

  private:
    std::vector<RuleUse> uses_; // for each node one element per rule
};

} // namespace history::inline abi
