// Shrinking reduces a failing schedule to a few inputs and nodes with the same failure.
#include "raft/check/shrink.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tests/check/schedule_helpers.h"

namespace check::testing {
namespace {

using raft::Rule;

// Returns the first random schedule that fails without `rule`. Skips manual mode, where every delivery is an input.
Schedule failing_schedule(Rule rule) {
    const raft::RuleSet disabled{rule};
    for (std::uint64_t seed = 0; seed < 1000; ++seed) {
        Schedule schedule = random_schedule(seed, disabled);
        if (schedule.config.time_mode == sim::TimeMode::Timed && find_failure(schedule, play(schedule)))
            return schedule;
    }
    ADD_FAILURE() << "nothing breaks without " << raft::info(rule).id;
    return random_schedule(0, disabled);
}

class Shrink : public ::testing::TestWithParam<Rule> {};

TEST_P(Shrink, result_has_the_same_failure_and_is_minimal) {
    const Schedule original = failing_schedule(GetParam());
    const auto finding = find_failure(original, play(original));
    const auto shrunk = shrink(original);
    ASSERT_TRUE(shrunk.has_value());
    EXPECT_EQ(shrunk->finding.failure_id, finding->failure_id);
    EXPECT_EQ(find_failure(shrunk->schedule, play(shrunk->schedule)), shrunk->finding)
        << "the reported finding is reproducible";
    Schedule with_rule = shrunk->schedule;
    with_rule.config.options.disabled_rules = {};
    EXPECT_FALSE(find_failure(with_rule, play(with_rule))) << "the disabled rule is the cause";
    EXPECT_LE(shrunk->schedule.inputs.size(), original.inputs.size());
    EXPECT_LE(shrunk->schedule.config.options.nodes, original.config.options.nodes);
    EXPECT_LE(shrunk->schedule.until, original.until);
    EXPECT_LE(shrunk->schedule.inputs.size(), 20U);
    for (std::size_t i = 0; i < shrunk->schedule.inputs.size(); ++i) {
        if (shrunk->schedule.inputs[i].at >= shrunk->schedule.calm_from) break;
        Schedule reduced = shrunk->schedule;
        reduced.inputs.erase(reduced.inputs.begin() + static_cast<std::ptrdiff_t>(i));
        const auto remaining = find_failure(reduced, play(reduced));
        EXPECT_TRUE(!remaining || remaining->failure_id != finding->failure_id) << "input " << i << " is unnecessary";
    }
}

INSTANTIATE_TEST_SUITE_P(Rules, Shrink,
                         ::testing::Values(Rule::VoteOncePerTerm, Rule::LeadWithMajority, Rule::VoteOnlyIfUpToDate,
                                           Rule::AppendOnlyIfPreviousMatches, Rule::CommitOnlyOnMajority,
                                           Rule::HeartbeatWhenDue, Rule::BackUpOnMismatch, Rule::CommitBeforeChange),
                         [](const auto& test) { return std::string(raft::info(test.param).id); });

TEST(Shrink, does_not_blame_a_rule_for_a_failure_that_occurs_with_all_rules) {
    Schedule schedule{.config = {.options = {.nodes = 3, .disabled_rules = {Rule::CommitBeforeChange}}}};
    schedule.inputs = {{0, sim::Kill{0}}, {0, sim::Kill{1}}, {sim::kSecond, sim::Request{kCalmClient, {}, {}}}};
    schedule.stable_from = sim::kSecond;
    schedule.until = 2 * sim::kSecond;
    EXPECT_TRUE(shrink(schedule)->schedule.config.options.disabled_rules.empty());
}

TEST(Shrink, is_deterministic) {
    const Schedule original = failing_schedule(Rule::VoteOncePerTerm);
    const auto first = shrink(original);
    const auto second = shrink(original);
    EXPECT_EQ(first->schedule.config, second->schedule.config);
    EXPECT_EQ(first->schedule.inputs, second->schedule.inputs);
    EXPECT_EQ(first->finding, second->finding);
}

TEST(Shrink, passing_schedule_is_not_shrunk) {
    EXPECT_FALSE(shrink(random_schedule(1)).has_value());
}

TEST(Shrink, stops_at_the_trial_limit) {
    const auto shrunk = shrink(failing_schedule(Rule::VoteOncePerTerm), 5);
    ASSERT_TRUE(shrunk.has_value());
    EXPECT_LE(shrunk->trials, 5);
}

} // namespace
} // namespace check::testing
