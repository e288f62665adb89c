// Which rules had a say in a deed: only such as the engine has judged in that step, and as they came out.
#include "raft/history/judged_rules.h"

#include <gtest/gtest.h>

#include <array>

#include "raft/history/rule_usage.h"
#include "raft/history/run.h"
#include "tests/sim/random_scenario.h"

namespace sim {
namespace {

using raft::RuleSet;

testing::RandomScenario scenario_for(std::uint64_t seed) {
    testing::RandomScenario scenario = testing::random_scenario(seed);
    if (seed % 2 == 0)
        scenario.config.options.switched_off.insert(static_cast<raft::Rule>(seed / 2 % raft::kRuleCount));
    for (Time at = 400 * kMillisecond; at < testing::kScenarioLength; at += 250 * kMillisecond)
        scenario.inputs.push_back({at, Request{1, std::nullopt, {raft::Op::Add, 1}}});
    std::ranges::stable_sort(scenario.inputs, {}, &TimedInput::at);
    return scenario;
}

TEST(JudgedRules, agree_with_the_judgements_of_the_engine) {
    std::array<int, raft::kRuleCount> held{};
    std::array<int, raft::kRuleCount> failed{};
    int ignored = 0;
    for (std::uint64_t seed = 1; seed <= 120; ++seed) {
        const testing::RandomScenario scenario = scenario_for(seed);
        World world = make_world(scenario.config);
        raft::Effects& effects = world.scratch.effects;
        effects.clear_seen();
        RuleReader reader;
        const auto listen = [&](const World&, const TraceEvent& event) {
            const auto* acted = std::get_if<NodeActed>(&event.what);
            // Whatever begins a step is told before it.
            if (acted == nullptr) return effects.clear_seen();
            const JudgedRules rules = reader.read(event.node, event.cause, *acted);
            EXPECT_TRUE(rules.held.without(effects.seen_held).empty()) << name_of(event) << ", seed " << seed;
            EXPECT_TRUE(rules.failed.without(effects.seen_failed).empty()) << name_of(event) << ", seed " << seed;
            EXPECT_TRUE(rules.ignored.without(scenario.config.options.switched_off).empty());
            EXPECT_TRUE(rules.ignored.without(rules.all()).empty());
            for (std::size_t rule = 0; rule < raft::kRuleCount; ++rule) {
                held[rule] += rules.held.contains(static_cast<raft::Rule>(rule)) ? 1 : 0;
                failed[rule] += rules.failed.contains(static_cast<raft::Rule>(rule)) ? 1 : 0;
            }
            ignored += rules.ignored.size();
        };
        for (const TimedInput& input : scenario.inputs) {
            advance(world, input.at, listen);
            apply(world, input.input, listen);
        }
        advance(world, testing::kScenarioLength, listen);
        ASSERT_FALSE(::testing::Test::HasFailure());
    }
    for (const raft::RuleInfo& rule : raft::kRules) {
        const auto i = static_cast<std::size_t>(rule.rule);
        EXPECT_GT(held[i], 0) << rule.id;
        // Of a trigger that does not act there is mostly nothing to tell.
        if (rule.kind == raft::RuleKind::Guard && rule.rule != raft::Rule::LeadWithMajority) {
            EXPECT_GT(failed[i], 0) << rule.id;
        }
    }
    EXPECT_GT(ignored, 100);
}

TEST(JudgedRules, of_a_granted_vote_are_all_three_conditions) {
    raft::NodeEvent grants(raft::NodeEventKind::GrantsVote, 1,
                           {.rule = raft::Rule::VoteOnlyIfUpToDate, .held = true, .facts = {}});
    RuleReader reader;
    const JudgedRules rules = reader.read(1, 7, {grants});
    EXPECT_EQ(rules.held.size(), 3);
    EXPECT_TRUE(rules.held.contains(raft::Rule::VoteOncePerTerm));
    EXPECT_TRUE(rules.failed.empty());
}

// By one judgement a node adopts a term and steps down.
TEST(JudgedRules, count_once_in_a_step) {
    const raft::Judgement by{.rule = raft::Rule::StepDownOnHigherTerm, .held = true, .facts = {}};
    RuleReader reader;
    const auto rules = [&](std::uint64_t cause, raft::NodeEventKind kind) {
        const raft::NodeEvent deed(kind, 3, by);
        return reader.read(2, cause, {deed}).all().size();
    };
    EXPECT_EQ(rules(9, raft::NodeEventKind::AdoptsTerm), 1);
    EXPECT_EQ(rules(9, raft::NodeEventKind::StepsDown), 0);
    EXPECT_EQ(rules(10, raft::NodeEventKind::AdoptsTerm), 1) << "another step";
}

TEST(RuleUses, count_every_rule) {
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        RuleUses uses(2);
        JudgedRules judged;
        judged.held.insert(rule.rule);
        uses.add(1, 5, judged);
        EXPECT_EQ(uses.of(rule.rule, raft::NodeId{1}).held, 1U) << rule.id;
        EXPECT_EQ(uses.of(rule.rule, std::nullopt).last(), 5) << rule.id;
    }
}

TEST(JudgedRules, count_the_answers_to_a_successor_but_no_request_for_a_hand_over) {
    Config config;
    config.options.additions.insert(raft::Rule::DisregardCandidates);
    sim::Run run(config, {{0, FireTimer{0}}, {300 * kMillisecond, HandOver{1}}});
    run.at(kSecond);
    EXPECT_EQ(run.history(0).rules().of(raft::Rule::AnswerSuccessor, std::nullopt).held, 4U);
    EXPECT_EQ(run.history(0).rules().of(raft::Rule::AppendOnlyAsLeader, std::nullopt).count(), 0U);
}

} // namespace
} // namespace sim
