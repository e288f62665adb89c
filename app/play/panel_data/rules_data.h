// The data for the Roles, Code and Safety tabs: the paper's roles, rules and properties as they apply to a run.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/session/session.h"
#include "app/play/text/event_text.h"
#include "raft/history/history.h"
#include "raft/why/safety/clients_verdict.h"
#include "raft/why/safety/contradiction.h"
#include "raft/why/safety/evidence.h"
#include "render/scene/catalog.h"
#include "render/timeline/highlights.h"

namespace app {

// The data for the role diagram: each node's latest transition, and an explanation of one of them.
struct RolesData {
    std::array<std::optional<history::RoleChange>, raft::kMaxNodes> transitions;
    // The node whose transition is explained, and the explanation. nullopt if no node has changed its role yet.
    std::optional<raft::NodeId> node;
    Sentence explanation;
};

// Explains the latest transition of `node`, or of any node if it is nullopt.
RolesData roles_data(const history::History& history, sim::Time now, std::optional<raft::NodeId> node,
                     const render::Catalog& catalog);

struct RulesView {
    sim::Time now = 0;
    std::optional<raft::NodeId> node;   // nullopt: all nodes
    std::optional<raft::Rule> expanded; // its occurrences between `from` and `to` are collected
    sim::Time from = 0;
    sim::Time to = 0;
};

// The data for the page of a rule: how often each rule was applied up to the current time, the latest decision of
// the expanded rule, and its occurrences on the timeline.
struct RulesData {
    std::optional<raft::NodeId> node;
    history::RuleUses uses;

    // The latest event in which the expanded rule was applied.
    struct LatestUse {
        Sentence sentence;
        bool ignored = false; // the rule is disabled and was not followed
        bool decided = false; // this rule decided the outcome; otherwise a later rule did
    };
    std::optional<LatestUse> latest_use;
    std::vector<render::Occurrence> occurrences;

    history::RuleUse use(raft::Rule rule) const { return uses.use_of(rule, node); }
};

RulesData rules_data(const history::History& history, const RulesView& view, const render::Catalog& catalog);

// The data for the Safety tab: the latest election that was won, and the evidence for each violated property.
struct SafetyData {
    // The win of the highest term up to the current time; nullopt if there is none.
    std::optional<why::Win> win;
    // One for each property that has been violated up to the current time.
    std::array<std::optional<why::Contradiction>, check::kFigure3PropertyCount> contradictions;
    why::ClientsVerdict clients;
};

struct SafetyKey {
    history::Identity inputs_identity;
    history::RoleChanges::Win win;
    // The event that violated each property; 0: it holds.
    std::array<std::uint64_t, check::kFigure3PropertyCount> violating_events{};
    std::size_t requests = 0; // requests sent plus requests completed, over all clients

    friend bool operator==(const SafetyKey&, const SafetyKey&) = default;
};
using SafetyCache = Cached<SafetyKey, SafetyData>;

const SafetyData& safety_data(SafetyCache& cache, const Session& session);

} // namespace app
