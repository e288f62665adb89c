// Random runs. Half of them have membership changes, a third have leadership transfers, and a fifth have extensions,
// drifting clocks and reads.
#pragma once

#include <algorithm>

#include "tests/sim/random_scenario.h"

namespace why_tests {

inline sim::testing::RandomScenario with_changing_members(std::uint64_t seed) {
    sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
    sim::Random random(seed);
    const int nodes = scenario.config.options.nodes;
    const auto random_members = [&] {
        return raft::NodeSet(static_cast<std::uint16_t>(random.between(1, (1 << nodes) - 1)));
    };
    if (random.chance(50)) scenario.config.options.initial_members = random_members();
    for (int i = 0; i < 12; ++i) {
        scenario.inputs.push_back({.at = random.between(0, sim::testing::kScenarioLength),
                                   .input = sim::ChangeMembers{random_members(), random.chance(50)}});
    }
    for (sim::TimedInput& input : scenario.inputs)
        input.same_action = false;
    std::ranges::stable_sort(scenario.inputs, {}, &sim::TimedInput::at);
    return scenario;
}

inline void add_transfers(sim::testing::RandomScenario& scenario, std::uint64_t seed) {
    sim::Random random(seed);
    for (int i = 0; i < 12; ++i) {
        const auto to = static_cast<raft::NodeId>(random.between(0, scenario.config.options.nodes - 1));
        scenario.inputs.push_back(
            {.at = random.between(0, sim::testing::kScenarioLength), .input = sim::TransferLeadership{to}});
    }
    for (sim::TimedInput& input : scenario.inputs)
        input.same_action = false;
    std::ranges::stable_sort(scenario.inputs, {}, &sim::TimedInput::at);
}

inline void add_extensions(sim::testing::RandomScenario& scenario, std::uint64_t seed) {
    sim::Random random(seed);
    raft::RuleSet& extensions = scenario.config.options.extensions;
    for (const raft::RuleInfo& rule : raft::kExtensions) {
        if (random.chance(50)) extensions.insert(rule.rule);
    }
    if (extensions.contains(raft::Rule::ReadByLease)) extensions.insert(raft::Rule::DisregardCandidates);
    for (int i = 0; i < 12; ++i) {
        const auto node = static_cast<raft::NodeId>(random.between(0, scenario.config.options.nodes - 1));
        const sim::Time at = random.between(0, sim::testing::kScenarioLength);
        if (random.chance(30)) {
            scenario.inputs.push_back({at, sim::SetClock{node, static_cast<int>(random.between(10, 1000))}});
        } else {
            const auto client = static_cast<raft::ClientId>(random.between(1, 3));
            scenario.inputs.push_back({at, sim::Request{client, node, {raft::Op::Get, 0}}});
        }
    }
    std::ranges::stable_sort(scenario.inputs, {}, &sim::TimedInput::at);
}

inline sim::testing::RandomScenario varied_scenario(std::uint64_t seed) {
    auto scenario = seed % 2 == 0 ? with_changing_members(seed) : sim::testing::random_scenario(seed);
    if (seed % 3 == 0) add_transfers(scenario, seed);
    if (seed % 5 == 0) add_extensions(scenario, seed);
    return scenario;
}

} // namespace why_tests
