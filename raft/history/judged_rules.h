// Finds which rules a node applied in one event: the rule that decided it, and those that had been passed before. The
// event names only the first; the others follow from the order in which Figure 2 applies them.
#pragma once

#include <cstdint>

#include "raft/core/events.h"
#include "raft/core/rules.h"
#include "raft/history/record.h"
#include "raft/sim/config.h"
#include "raft/sim/trace.h"

namespace sim {

struct JudgedRules {
    raft::RuleSet held;    // the condition was true
    raft::RuleSet failed;  // the condition was false
    raft::RuleSet ignored; // those of both sets that are switched off, so the node did not follow them

    raft::RuleSet all() const {
        raft::RuleSet rules = held;
        rules.insert_all(failed);
        return rules;
    }
};

// Reads the node events of a run in order, starting at any moment. It remembers the current step of a node, because a
// step with several events judges each rule once.
class RuleReader {
  public:
    RuleReader() = default;
    // In a run that another program recorded, only the rule that an event names is known to be applied.
    explicit RuleReader(const Config& config)
        : engine_(!config.told),
          disregards_candidates_(config.options.additions.contains(raft::Rule::DisregardCandidates)) {}

    // `cause`: the number of the event that started the node's step.
    JudgedRules read(raft::NodeId node, std::uint64_t cause, const NodeActed& acted) {
        if (!acted.says_why) return {};
        const raft::NodeEvent& event = acted.event;
        return read(node, cause, Deed{event.kind, event.term, event.peer, event.by.rule, event.by.held, event.ignored});
    }

    // Empty if the record is not a node event.
    JudgedRules read(const Page& page, const Record& record);

  private:
    // What both a raft::NodeEvent and a Record tell.
    struct Deed {
        raft::NodeEventKind kind;
        raft::Term term;
        raft::NodeId peer;
        raft::Rule by;
        bool held;
        raft::RuleSet ignored;
    };

    JudgedRules read(raft::NodeId node, std::uint64_t cause, const Deed& deed);
    bool answers_successor(raft::NodeId node, const Deed& deed);

    bool engine_ = true;
    bool disregards_candidates_ = false;

    // The last node that stood because the leader told it to, and its term.
    raft::NodeId successor_ = raft::kNobody;
    raft::Term successors_term_ = 0;

    // The current step, and the rules that were already returned for it.
    raft::NodeId node_ = raft::kNobody;
    std::uint64_t cause_ = 0;
    raft::RuleSet returned_;
};

} // namespace sim
