// The rules attributed to a node event must be ones that the engine judged in that step, with the same results.
#include "raft/history/rule_usage.h"

#include <gtest/gtest.h>

#include <array>

#include "raft/history/run.h"
#include "tests/sim/random_scenario.h"

namespace sim {
namespace {

using raft::RuleSet;

testing::RandomScenario scenario_for(std::uint64_t seed) {
    testing::RandomScenario scenario = testing::random_scenario(seed);
    if (seed % 2 == 0)
        scenario.config.options.disabled_rules.insert(static_cast<raft::Rule>(seed / 2 % raft::kFigure2RuleCount));
    for (Time at = 400 * kMillisecond; at < testing::kScenarioLength; at += 250 * kMillisecond)
        scenario.inputs.push_back({at, Request{1, std::nullopt, {raft::Op::Add, 1}}});
    std::ranges::stable_sort(scenario.inputs, {}, &TimedInput::at);
    return scenario;
}

TEST(JudgedRules, agree_with_the_judgements_of_the_engine) {
    std::array<int, raft::kFigure2RuleCount> held{};
    std::array<int, raft::kFigure2RuleCount> failed{};
    int ignored = 0;
    for (std::uint64_t seed = 1; seed <= 120; ++seed) {
        const testing::RandomScenario scenario = scenario_for(seed);
        World world = make_world(scenario.config);
        raft::Effects& effects = world.scratch.effects;
        effects.clear_seen();
        const auto listener = [&](const World&, const TraceEvent& event) {
            const auto* acted = std::get_if<NodeActed>(&event.payload);
            // The event that triggers a step is emitted before the step.
            if (acted == nullptr) return effects.clear_seen();
            const history::JudgedRules rules = history::judged_rules(*acted);
            EXPECT_TRUE(rules.held.without(effects.seen_held).empty()) << name_of(event) << ", seed " << seed;
            EXPECT_TRUE(rules.failed.without(effects.seen_failed).empty()) << name_of(event) << ", seed " << seed;
            EXPECT_TRUE(rules.ignored.without(scenario.config.options.disabled_rules).empty());
            EXPECT_TRUE(rules.ignored.without(rules.all()).empty());
            for (std::size_t rule = 0; rule < raft::kFigure2RuleCount; ++rule) {
                held[rule] += rules.held.contains(static_cast<raft::Rule>(rule)) ? 1 : 0;
                failed[rule] += rules.failed.contains(static_cast<raft::Rule>(rule)) ? 1 : 0;
            }
            ignored += rules.ignored.size();
        };
        for (const TimedInput& input : scenario.inputs) {
            advance(world, input.at, listener);
            apply(world, input.input, listener);
        }
        advance(world, testing::kScenarioLength, listener);
        ASSERT_FALSE(::testing::Test::HasFailure());
    }
    for (const raft::RuleInfo& rule : raft::kFigure2Rules) {
        const auto i = static_cast<std::size_t>(rule.rule);
        EXPECT_GT(held[i], 0) << rule.id;
        // A trigger that does not fire usually emits no event.
        if (rule.kind == raft::RuleKind::Guard && rule.rule != raft::Rule::LeadWithMajority) {
            EXPECT_GT(failed[i], 0) << rule.id;
        }
    }
    EXPECT_GT(ignored, 100);
}

TEST(JudgedRules, granted_vote_includes_all_three_conditions) {
    history::Run run({}, {{0, FireTimer{0}}});
    run.at(100 * kMillisecond);
    for (const raft::Rule rule :
         {raft::Rule::VoteOnlyInCurrentTerm, raft::Rule::VoteOncePerTerm, raft::Rule::VoteOnlyIfUpToDate})
        EXPECT_EQ(run.history(0).rules().use_of(rule, raft::NodeId{1}).held, 1U) << raft::info(rule).id;
}

// A single judgement makes a node both adopt a term and step down.
TEST(JudgedRules, count_once_in_a_step) {
    history::Run run({}, {{0, FireTimer{0}}, {100 * kMillisecond, FireTimer{1}}});
    ASSERT_EQ(run.at(140 * kMillisecond).servers[0].node.role, raft::Role::Follower);
    EXPECT_EQ(run.history(0).rules().use_of(raft::Rule::StepDownOnHigherTerm, raft::NodeId{0}).held, 1U);
}

TEST(RuleUses, count_every_rule) {
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        history::RuleUses uses(2);
        history::JudgedRules judged;
        judged.held.insert(rule.rule);
        uses.add(1, 5, judged);
        EXPECT_EQ(uses.use_of(rule.rule, raft::NodeId{1}).held, 1U) << rule.id;
        EXPECT_EQ(uses.use_of(rule.rule, std::nullopt).last(), 5) << rule.id;
    }
}

TEST(JudgedRules, leadership_transfer_counts_the_votes_but_no_client_request) {
    Config config;
    config.options.extensions.insert(raft::Rule::DisregardCandidates);
    history::Run run(config, {{0, FireTimer{0}}, {300 * kMillisecond, TransferLeadership{1}}});
    run.at(kSecond);
    EXPECT_EQ(run.history(0).rules().use_of(raft::Rule::AnswerTransferee, std::nullopt).held, 4U);
    EXPECT_EQ(run.history(0).rules().use_of(raft::Rule::AppendOnlyAsLeader, std::nullopt).count(), 0U);
}

} // namespace
} // namespace sim
