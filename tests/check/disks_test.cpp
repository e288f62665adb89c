// The validation of initial disks must accept every state that a real run can produce.
#include <gtest/gtest.h>

#include <stdexcept>

#include "raft/check/invariants.h"
#include "raft/check/schedules.h"
#include "raft/check/trial.h"
#include "raft/sim/cursor.h"
#include "raft/sim/disk_check.h"

namespace {

using check::Schedule;

sim::Config config_with_disks_of(const sim::World& world) {
    sim::Config config;
    config.options = world.config.options;
    for (const sim::Server& server : world.servers)
        config.disks.push_back(server.disk);
    return config;
}

// Calls `callback` with the state of the disks after every `interval` events.
template <class Callback>
void for_each_state(const Schedule& schedule, std::uint64_t interval, Callback callback) {
    const check::Trial trial = check::play(schedule, [&](const sim::World& world, const sim::TraceEvent& event) {
        if (event.number % interval == 0) callback(config_with_disks_of(world));
    });
    EXPECT_FALSE(trial.step_failure) << trial.step_failure->error;
}

void expect_all_are_accepted(const Schedule& schedule, std::uint64_t seed, std::uint64_t interval) {
    int refused = 0;
    for_each_state(schedule, interval, [&](sim::Config config) {
        const auto problem = sim::find_problem(config);
        if (problem && ++refused == 1) {
            ADD_FAILURE() << "seed " << seed << ": fault " << static_cast<int>(problem->fault) << " on node "
                          << static_cast<int>(problem->node) << ", entry " << problem->index << ", term "
                          << problem->term;
        }
        sim::complete_votes(config, {});
        EXPECT_EQ(sim::find_problem(config).has_value(), problem.has_value()) << "seed " << seed;
    });
}

TEST(Disks, from_any_point_of_a_random_schedule_are_accepted) {
    for (std::uint64_t seed = 1; seed <= 200; ++seed)
        expect_all_are_accepted(check::random_schedule(seed), seed, 97);
}

class DisksWithout : public ::testing::TestWithParam<raft::RuleInfo> {};

TEST_P(DisksWithout, from_runs_with_the_rule_disabled_are_accepted) {
    const raft::RuleSet disabled{GetParam().rule};
    for (std::uint64_t seed = 1; seed <= 10; ++seed)
        expect_all_are_accepted(check::random_schedule(seed, disabled), seed, 397);
}

INSTANTIATE_TEST_SUITE_P(Rules, DisksWithout, ::testing::ValuesIn(raft::kSwitchableRules),
                         [](const auto& test) { return std::string(test.param.id); });

// These disks are impossible: C has an entry of term 2, but no majority voted for it. The validation does not count
// votes, so it accepts them.
TEST(Disks, impossible_state_that_passes_validation_violates_a_property_later) {
    sim::Config config{.options = {.nodes = 3}};
    config.disks = {{.current_term = 2}, {.current_term = 1, .voted_for = 1}, {.current_term = 2, .voted_for = 2}};
    config.disks[2].log.append({.term = 2, .command = {raft::Op::Set, 1}});
    ASSERT_FALSE(sim::find_problem(config));
    const std::vector<sim::TimedInput> inputs{{0, sim::FireTimer{1}},
                                              {100'000, sim::Request{1, {}, {raft::Op::Set, 5}}}};
    const auto has_violation = [&](std::uint64_t seed) {
        config.seed = seed;
        sim::Cursor cursor(config);
        check::Monitor monitor(cursor.world());
        try {
            cursor.play(sim::InputSequence(inputs), sim::kSecond, sim::Listener(monitor));
        } catch (const std::logic_error&) {
            return true; // with assertions enabled, the step checks find it first
        }
        return !monitor.violations().empty();
    };
    int failures = 0;
    for (std::uint64_t seed = 1; seed <= 50; ++seed)
        failures += has_violation(seed) ? 1 : 0;
    EXPECT_GT(failures, 0);
}

} // namespace
