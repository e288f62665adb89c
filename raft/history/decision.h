// Picks out what decided a step of a node. Events, captions, questions and answers all take their reasons from here.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "raft/core/events.h"
#include "raft/history/run.h"

namespace history::inline abi {

struct Decision {
    raft::NodeEvent event;     // the step's main effect
    raft::Judgement judgement; // the reason for the event, or the judgement of `broken_rule` if that is known
    std::optional<raft::Rule> broken_rule = {}; // a disabled or mistaken rule against which the node acted
    std::size_t position = 0;                   // of the event among those of its step

    // If the node grants a request: the conditions of Figure 2 that held before `judgement`. A student must check them
    // too.
    raft::RuleSet conditions = {};

    // Returns the rule that an explanation names. If several conditions fail, it is the one that would still fail if
    // the others were met.
    raft::Rule rule() const { return event.lasting_obstacle.value_or(event.refused_by.value_or(judgement.rule)); }

    // Returns the mistake by which the node got rule() wrong in this event, if there is one.
    std::optional<raft::Mistake> mistake_in_rule() const;
};

// `judgements` are all those of the event's step (TraceLevel::Judgements). A history keeps only the event's own, so
// they may be left out.
Decision decision_of(const raft::NodeEvent& event, std::span<const raft::Judgement> judgements);

// Returns the decision behind the most important of a step's events, or nullopt if there is no event.
std::optional<Decision> decision_of(std::span<const raft::NodeEvent> events,
                                    std::span<const raft::Judgement> judgements);

// Lets a copy of the node handle the message, and returns what decides that, or nullopt if the node ignores it without
// an event. A step may decide several things, such as what to remove and what to commit. If the node does not refuse
// the message, `part` selects one of them.
std::optional<Decision> decision_about(raft::Node node, const raft::Message& message,
                                       std::optional<raft::Rule> part = {});

struct JudgedStep {
    sim::Time at = 0;
    raft::NodeId node = 0;
    std::uint64_t first_event = 0; // its number in the history; the other events follow it
    std::vector<raft::NodeEvent> events;
    std::vector<raft::Judgement> judgements;
};

// A history keeps one judgement for each event, so this plays the run's first branch again. It returns the steps
// after the time `after`, up to and including `until`.
std::vector<JudgedStep> judged_steps(const Run& run, sim::Time after, sim::Time until);

} // namespace history::inline abi
