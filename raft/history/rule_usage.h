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
#include "raft/sim/capabilities.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"

namespace history {

// The rules that a node judged in one event: the deciding rule, and the guards that it passed first. The event names
// only the deciding rule; the others follow from the order in which Figure 2 applies them.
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

// Reads the node events of a run in order, starting at any moment. It remembers the node's current step, because a step
// with several events judges each rule only once.
class RuleReader {
  public:
    RuleReader() = default;
    // In an imported trace, only the rule that an event names is known to have been applied.
    explicit RuleReader(const sim::Config& config)
        : knows_all_rules_(sim::Capabilities(config).knows_all_rules()),
          disregards_candidates_(config.options.extensions.contains(raft::Rule::DisregardCandidates)) {}

    // `cause`: the number of the event that started the node's step.
    JudgedRules read(raft::NodeId node, std::uint64_t cause, const sim::NodeActed& acted) {
        if (!acted.has_rule) return {};
        const raft::NodeEvent& event = acted.event;
        return read(
            node, cause,
            EventFields{event.kind, event.term, event.peer, event.reason.rule, event.reason.held, event.ignored});
    }

    // Empty if the record is not a node event.
    JudgedRules read(const Page& page, const Record& record);

  private:
    // The fields that raft::NodeEvent and Record have in common.
    struct EventFields {
        raft::NodeEventKind kind;
        raft::Term term;
        raft::NodeId peer;
        raft::Rule rule;
        bool held;
        raft::RuleSet ignored;
    };

    JudgedRules read(raft::NodeId node, std::uint64_t cause, const EventFields& event);
    bool answers_transferee(raft::NodeId node, const EventFields& event);

    bool knows_all_rules_ = true;
    bool disregards_candidates_ = false;

    // The last node that started an election because of a leadership transfer, and its term.
    raft::NodeId transferee_ = raft::kNobody;
    raft::Term transferee_term_ = 0;

    // The current step, and the rules that were already returned for it.
    raft::NodeId node_ = raft::kNobody;
    std::uint64_t cause_ = 0;
    raft::RuleSet returned_;
};

// The use of one rule.
struct RuleUse {
    std::uint32_t held = 0;   // how often the condition was true (counted only if that produced an event)
    std::uint32_t failed = 0; // how often it was false
    std::uint32_t ignored = 0;
    sim::Time last_held = -1; // time of the last such event; -1: never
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

} // namespace history
