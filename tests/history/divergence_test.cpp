// Where two branches diverge: no earlier event differs, and the first different event of each is identified.
#include "raft/history/run.h"

#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

// Returns the events of a branch, without its inputs.
std::vector<ObservedEvent> events_of(const history::Run& run, history::BranchId branch, Time until) {
    std::vector<ObservedEvent> events;
    Cursor cursor(run.config());
    const auto listener = [&](const World&, const TraceEvent& event) {
        if (std::holds_alternative<InputApplied>(event.payload)) return;
        ObservedEvent observed = observed_event_of(event);
        observed.number = observed.cause = observed.message = 0; // these depend on the number of earlier events
        events.push_back(std::move(observed));
    };
    cursor.play(run.inputs(branch), until, listener);
    return events;
}

TEST(Divergence, branch_does_not_diverge_from_itself) {
    history::Run run(config_for(3));
    run.at(kSecond);
    EXPECT_EQ(history::find_divergence(run, 0, 0, kSecond), std::nullopt);
    EXPECT_EQ(run.common_until(0, 0), kNever);
}

TEST(Divergence, is_the_input_and_not_its_consequences) {
    history::Run run(config_for(5));
    run.at(2 * kSecond);
    Time quiet = kSecond; // a time with no message in flight that the cut would stop
    while (run.at(quiet).network.in_flight_count() > 0)
        quiet += kMs;
    const history::BranchId other = run.fork({0, quiet}, {{quiet, Partition{{0, 0, 1, 1, 1}}}});
    run.at(history::BranchTime{other, 2 * kSecond});
    const std::optional<history::Divergence> divergence = history::find_divergence(run, 0, other, 2 * kSecond);
    ASSERT_TRUE(divergence);
    EXPECT_EQ(divergence->at, quiet) << "at the input, not at the first heartbeat that the cut stops";
    EXPECT_FALSE(divergence->in_first);
    EXPECT_TRUE(divergence->in_second);
    EXPECT_EQ(run.common_until(0, other), quiet);
}

TEST(Divergence, input_without_effect_is_not_a_divergence) {
    history::Run run(config_for(3));
    run.at(2 * kSecond);
    const history::BranchId other = run.fork({0, kSecond}, {{kSecond, Heal{}}});
    run.at(history::BranchTime{other, 2 * kSecond});
    EXPECT_EQ(history::find_divergence(run, 0, other, 2 * kSecond), std::nullopt);
}

// In both branches a client sends a request at the same time, but with different commands.
TEST(Divergence, branches_with_different_requests_diverge_at_the_request) {
    history::Run run(config_for(3));
    run.at(2 * kSecond);
    const history::BranchId branch = run.fork({0, kSecond}, {{kSecond, Request{1, std::nullopt, {raft::Op::Set, 8}}}});
    const history::BranchId other = run.fork({0, kSecond}, {{kSecond, Request{1, std::nullopt, {raft::Op::Set, 9}}}});
    run.at(history::BranchTime{branch, 2 * kSecond});
    run.at(history::BranchTime{other, 2 * kSecond});
    const std::optional<history::Divergence> divergence = history::find_divergence(run, branch, other, 2 * kSecond);
    ASSERT_TRUE(divergence);
    EXPECT_EQ(divergence->at, kSecond);
    EXPECT_TRUE(divergence->in_first && divergence->in_second);
    EXPECT_EQ(history::find_divergence(run, branch, other, kSecond - 1), std::nullopt) << "not yet";
    EXPECT_EQ(history::find_divergence(run, branch, other, 2 * kSecond), divergence);
}

// An event that only one branch has at the end of the known past may still happen in the other.
TEST(Divergence, may_disappear_when_the_other_branch_continues) {
    Config config = config_for(3);
    config.time_mode = TimeMode::Manual;
    history::Run run(config);
    const history::BranchId branch = run.fork({0, kSecond});
    const history::BranchId other = run.fork({0, kSecond});
    run.at(history::BranchTime{branch, kSecond});
    run.at(history::BranchTime{other, kSecond});
    run.record({branch, kSecond}, FireTimer{A});
    const std::optional<history::Divergence> divergence = history::find_divergence(run, branch, other, kSecond);
    ASSERT_TRUE(divergence);
    EXPECT_FALSE(divergence->in_second);
    run.record({other, kSecond}, FireTimer{A});
    EXPECT_EQ(history::find_divergence(run, branch, other, kSecond), std::nullopt);
}

// Two forks of the same branch share their past until the earlier fork.
TEST(Divergence, comes_after_the_common_past) {
    history::Run run(config_for(3));
    run.at(3 * kSecond);
    const history::BranchId branch = run.fork({0, 2 * kSecond}, {{2 * kSecond, Kill{A}}});
    const history::BranchId other = run.fork({0, kSecond}, {{kSecond, Kill{B}}});
    const history::BranchId deeper = run.fork({branch, 2 * kSecond + 5}, {{2 * kSecond + 5, Kill{C}}});
    EXPECT_EQ(run.common_until(branch, other), kSecond);
    EXPECT_EQ(run.common_until(deeper, other), kSecond);
    EXPECT_EQ(run.common_until(deeper, branch), 2 * kSecond + 5);
    const history::BranchId unrelated = run.add_root({{0, Kill{A}}});
    EXPECT_EQ(run.common_until(unrelated, branch), -1);
}

TEST(Divergence, random_branches_diverge_at_their_first_different_event) {
    int diverged = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        SCOPED_TRACE(seed);
        Random random(seed);
        const RandomScenario scenario = random_scenario(seed);
        const int nodes = scenario.config.options.nodes;
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        const Time fork_time = random.between(0, kScenarioLength / kMs) * kMs;
        const history::BranchId other = run.fork({0, fork_time}, {{fork_time, random_input(random, nodes)}});
        run.at(history::BranchTime{other, kScenarioLength});

        EXPECT_EQ(history::find_divergence(run, 0, other, fork_time / 2 - 1), std::nullopt) << "all of that is common";
        const std::optional<history::Divergence> divergence = history::find_divergence(run, 0, other, kScenarioLength);
        if (divergence) {
            EXPECT_EQ(history::find_divergence(run, 0, other, divergence->at - 1), std::nullopt);
            EXPECT_EQ(history::find_divergence(run, 0, other, divergence->at), divergence);
        }

        const std::vector<ObservedEvent> original = events_of(run, 0, kScenarioLength);
        const std::vector<ObservedEvent> forked = events_of(run, other, kScenarioLength);
        std::size_t common_count = 0;
        while (common_count < original.size() && common_count < forked.size() &&
               original[common_count] == forked[common_count])
            ++common_count;
        if (!divergence) {
            EXPECT_EQ(common_count, original.size());
            EXPECT_EQ(common_count, forked.size());
            continue;
        }
        ++diverged;
        // find_divergence() compares more fields than this test, so it may find a difference earlier, but never later.
        const Time first = std::min(common_count < original.size() ? original[common_count].at : kNever,
                                    common_count < forked.size() ? forked[common_count].at : kNever);
        EXPECT_LE(divergence->at, first);
        EXPECT_GE(divergence->at, fork_time);
        EXPECT_TRUE(divergence->in_first || divergence->in_second);
    }
    EXPECT_GT(diverged, 20);
}

} // namespace
} // namespace sim::testing
