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
        history::RuleReader reader;
        const auto listener = [&](const World&, const TraceEvent& event) {
            const auto* acted = std::get_if<NodeActed>(&event.payload);
            // The event that triggers a step is emitted before the step.
            if (acted == nullptr) return effects.clear_seen();
            const history::JudgedRules rules = reader.read(event.node, event.cause, *acted);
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
    raft::NodeEvent granted_vote(raft::NodeEventKind::GrantsVote, 1,
                                 {.rule = raft::Rule::VoteOnlyIfUpToDate, .held = true, .facts = {}});
    history::RuleReader reader;
    const history::JudgedRules rules = reader.read(1, 7, {granted_vote});
    EXPECT_EQ(rules.held.size(), 3);
    EXPECT_TRUE(rules.held.contains(raft::Rule::VoteOncePerTerm));
    EXPECT_TRUE(rules.failed.empty());
}

// A single judgement makes a node both adopt a term and step down.
TEST(JudgedRules, count_once_in_a_step) {
    const raft::Judgement reason{.rule = raft::Rule::StepDownOnHigherTerm, .held = true, .facts = {}};
    history::RuleReader reader;
    const auto count_judged_rules = [&](std::uint64_t cause, raft::NodeEventKind kind) {
        const raft::NodeEvent node_event(kind, 3, reason);
        return reader.read(2, cause, {node_event}).all().size();
    };
    EXPECT_EQ(count_judged_rules(9, raft::NodeEventKind::AdoptsTerm), 1);
    EXPECT_EQ(count_judged_rules(9, raft::NodeEventKind::StepsDown), 0);
    EXPECT_EQ(count_judged_rules(10, raft::NodeEventKind::AdoptsTerm), 1) << "another step";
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
