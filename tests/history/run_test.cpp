// At every position, a run shows the same world as playing from the beginning would.
#include "raft/history/run.h"

#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

std::vector<ObservedEvent> play_events(const RandomScenario& scenario, Time until) {
    std::vector<ObservedEvent> events;
    play(scenario, until, [&](const World&, const TraceEvent& event) { events.push_back(observed_event_of(event)); });
    return events;
}

TEST(Run, at_any_moment_is_what_playing_from_the_beginning_gives) {
    for (std::uint64_t seed = 0; seed < 60; ++seed) {
        SCOPED_TRACE(seed);
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        Random random(seed);
        for (int i = 0; i < 12; ++i) {
            const Time t = random.between(0, kScenarioLength);
            const World played = play(scenario, t);
            const World& actual = run.at(t);
            ASSERT_EQ(digest(actual), digest(played)) << t;
            ASSERT_EQ(actual, played) << t;
            ASSERT_EQ(run.at(t), played) << t;
        }
    }
}

TEST(Run, world_at_the_time_of_an_input_includes_that_input) {
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        for (const TimedInput& input : scenario.inputs) {
            ASSERT_EQ(run.at(input.at), play(scenario, input.at)) << seed << " at " << input.at;
            const Time before = std::max<Time>(0, input.at - 1);
            ASSERT_EQ(run.at(before), play(scenario, before)) << seed << " before " << input.at;
        }
    }
}

TEST(Run, distant_times_can_be_visited_in_any_order) {
    RandomScenario scenario{.config = config_for(5), .inputs = {}};
    for (Time t = 0; t < 60 * kSecond; t += 250 * kMillisecond)
        scenario.inputs.push_back({t, Request{1, std::nullopt, {raft::Op::Add, 1}}});
    history::Run run(scenario.config, scenario.inputs);
    Random random(3);
    for (int i = 0; i < 30; ++i) {
        const Time t = random.between(0, 70 * kSecond);
        ASSERT_EQ(digest(run.at(t)), digest(play(scenario, t))) << t;
    }
}

TEST(Run, sorts_inputs_by_time_and_keeps_the_order_of_ties) {
    const Config config = config_for(3);
    history::Run run(config, {{20, Kill{A}}, {10, Kill{B}}, {20, Restart{A}}, {10, Pause{B}}});
    EXPECT_EQ(run.inputs(0).to_vector(),
              (std::vector<TimedInput>{{10, Kill{B}}, {10, Pause{B}}, {20, Kill{A}}, {20, Restart{A}}}));
    EXPECT_TRUE(run.at(20).servers[A].up);
    EXPECT_FALSE(run.at(19).servers[B].up);
}

// Returns the distinct times at which events or inputs occur.
std::vector<Time> moments(const RandomScenario& scenario) {
    std::vector<Time> times;
    for (const ObservedEvent& event : play_events(scenario, kScenarioLength))
        times.push_back(event.at);
    times.erase(std::unique(times.begin(), times.end()), times.end());
    return times;
}

TEST(Run, next_event_visits_every_moment_at_which_anything_happens) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        SCOPED_TRACE(seed);
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        std::vector<Time> visited;
        for (Time t = run.next_event({0, 0}); t <= kScenarioLength; t = run.next_event({0, t})) {
            ASSERT_TRUE(visited.empty() || t > visited.back());
            run.at(t);
            visited.push_back(t);
        }
        for (const Time moment : moments(scenario)) {
            if (moment == 0) continue;
            ASSERT_TRUE(std::ranges::binary_search(visited, moment)) << moment;
        }
    }
}

TEST(Run, event_before_visits_every_moment_in_reverse) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        SCOPED_TRACE(seed);
        const RandomScenario scenario = random_scenario(seed);
        std::vector<Time> expected = moments(scenario);
        if (!expected.empty() && expected.front() == 0) expected.erase(expected.begin());
        std::ranges::reverse(expected);
        if (!expected.empty() && expected.front() == kScenarioLength) expected.erase(expected.begin());
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        std::vector<Time> visited;
        for (Time t = run.history(0).event_before(kScenarioLength); t > 0; t = run.history(0).event_before(t))
            visited.push_back(t);
        ASSERT_EQ(visited, expected);
    }
}

TEST(Run, next_event_is_never_if_nothing_is_due) {
    Config config = config_for(3);
    config.time_mode = TimeMode::Manual;
    history::Run run(config);
    EXPECT_EQ(run.next_event({0, 0}), kNever);
    run.record({0, 5 * kSecond}, FireTimer{A});
    EXPECT_EQ(run.next_event({0, 0}), 5 * kSecond);
    run.at(9 * kSecond);
    EXPECT_EQ(run.history(0).event_before(9 * kSecond), 5 * kSecond);
    EXPECT_EQ(run.history(0).event_before(5 * kSecond), 0);
}

TEST(Run, recorded_input_takes_effect_at_once) {
    history::Run run(config_for(3));
    EXPECT_EQ(run.record({0, 300 * kMillisecond}, Kill{A}), 0U);
    EXPECT_FALSE(run.at(300 * kMillisecond).servers[A].up);
    EXPECT_TRUE(run.at(299 * kMillisecond).servers[A].up);
    EXPECT_EQ(run.inputs(0).to_vector(), (std::vector<TimedInput>{{300 * kMillisecond, Kill{A}}}));
}

TEST(Run, input_recorded_in_the_past_forks_a_branch_and_keeps_the_original) {
    const RandomScenario scenario = random_scenario(11);
    ASSERT_GT(scenario.inputs.size(), 10U);
    const Time now = scenario.inputs[5].at;
    std::vector<TimedInput> expected;
    std::ranges::copy_if(scenario.inputs, std::back_inserter(expected),
                         [&](const TimedInput& i) { return i.at <= now; });

    history::Run run(scenario.config, scenario.inputs);
    run.at(kScenarioLength);
    EXPECT_EQ(run.inputs_after({0, now}), scenario.inputs.size() - expected.size());
    const history::BranchId other = run.record({0, now}, Heal{});
    EXPECT_EQ(other, 1U);
    EXPECT_NE(run.identity(other), run.identity(0));
    EXPECT_EQ(run.known_until(other), now);

    expected.push_back({now, Heal{}});
    EXPECT_EQ(run.inputs(other).to_vector(), expected);
    const RandomScenario changed{.config = scenario.config, .inputs = expected};
    for (const Time t : {Time{0}, now - 1, now, now + 1, kScenarioLength}) {
        EXPECT_EQ(run.at(history::BranchTime{other, t}), play(changed, t)) << t;
        EXPECT_EQ(run.at(t), play(scenario, t)) << t;
    }
}

TEST(Run, recorded_and_given_inputs_make_the_same_run) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run given(scenario.config, scenario.inputs);
        history::Run recorded(scenario.config);
        for (const TimedInput& input : scenario.inputs)
            ASSERT_EQ(recorded.record({0, input.at}, input.input), 0U)
                << "at the end of what is known a branch continues";
        ASSERT_EQ(given.inputs(0).to_vector(), recorded.inputs(0).to_vector());
        ASSERT_EQ(given.at(kScenarioLength), recorded.at(kScenarioLength));
    }
}

TEST(Run, identities_are_never_used_twice) {
    std::vector<history::Identity> held;
    history::Run run(config_for(3));
    held.push_back(run.identity(0));
    for (int i = 0; i < 20; ++i) {
        run.at(kSecond);
        const history::BranchId other = run.record({0, 500 * kMillisecond}, Kill{A});
        for (const history::Identity& before : held)
            EXPECT_NE(run.identity(other), before);
        held.push_back(run.identity(other));
        EXPECT_TRUE(run.drop_newest(other));
    }
    history::Run another(config_for(3));
    EXPECT_EQ(std::ranges::count(held, another.identity(0)), 0);
}

// Nested branches at any time, with inputs at exactly the time of the fork.
TEST(Run, every_position_in_a_random_tree_matches_a_straight_run) {
    for (std::uint64_t seed = 0; seed < 25; ++seed) {
        SCOPED_TRACE(seed);
        Random random(seed);
        const RandomScenario scenario = random_scenario(seed + 100);
        history::Run run(scenario.config, scenario.inputs);
        std::vector<std::vector<TimedInput>> inputs_by_branch{scenario.inputs};
        for (int i = 0; i < 30; ++i) {
            const auto branch = static_cast<history::BranchId>(
                random.between(0, static_cast<std::int64_t>(inputs_by_branch.size()) - 1));
            const Time t = random.between(0, kScenarioLength);
            if (random.chance(30)) {
                const Input input = random_input(random, scenario.config.options.nodes);
                const history::BranchId recorded_in = run.record({branch, t}, input);
                std::vector<TimedInput> branch_inputs = inputs_by_branch[branch];
                std::erase_if(branch_inputs, [&](const TimedInput& timed) { return timed.at > t; });
                branch_inputs.push_back({t, input});
                if (recorded_in == inputs_by_branch.size()) inputs_by_branch.emplace_back();
                ASSERT_LT(recorded_in, inputs_by_branch.size());
                inputs_by_branch[recorded_in] = branch_inputs;
            }
            ASSERT_EQ(run.inputs(branch).to_vector(), inputs_by_branch[branch]);
            ASSERT_EQ(run.at(history::BranchTime{branch, t}), play({scenario.config, inputs_by_branch[branch]}, t))
                << branch << '@' << t;
        }
    }
}

TEST(Run, fork_before_drops_the_input_and_all_later_ones) {
    for (std::uint64_t seed = 0; seed < 10; ++seed) {
        RandomScenario scenario = random_scenario(seed + 40);
        // Put several inputs at the same time, some of them at time 0.
        for (std::size_t i = 0; i < scenario.inputs.size(); ++i)
            scenario.inputs[i].at = scenario.inputs[i].at / kSecond * kSecond;
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        for (std::size_t i = 0; i < scenario.inputs.size(); ++i) {
            const history::BranchId forked = run.fork_before(0, i);
            std::vector<TimedInput> expected(scenario.inputs.begin(),
                                             scenario.inputs.begin() + static_cast<std::ptrdiff_t>(i));
            ASSERT_EQ(run.inputs(forked).to_vector(), expected);
            const Time t = scenario.inputs[i].at + 100 * kMillisecond;
            ASSERT_EQ(run.at(history::BranchTime{forked, t}), play({scenario.config, expected}, t)) << i;
        }
    }
}

// A branch may fork from another before that one's own fork, while neither has been played yet.
TEST(Run, fork_earlier_than_its_parents_fork_starts_from_the_grandparent) {
    const Config config = config_for(3);
    history::Run run(config, {{300 * kMillisecond, Kill{A}}});
    const history::BranchId parent = run.fork({0, 400 * kMillisecond}, {{500 * kMillisecond, Restart{A}}});
    const history::BranchId child = run.fork({parent, 350 * kMillisecond}, {{360 * kMillisecond, Kill{B}}});
    const RandomScenario straight{.config = config,
                                  .inputs = {{300 * kMillisecond, Kill{A}}, {360 * kMillisecond, Kill{B}}}};
    for (const Time t : {Time{900}, Time{355}, Time{100}})
        EXPECT_EQ(run.at(history::BranchTime{child, t * kMillisecond}), play(straight, t * kMillisecond)) << t;
}

TEST(Run, plays_towards_a_distant_position_in_slices) {
    history::Run run(config_for(5));
    int slices = 0;
    while (!run.play_towards({0, 60 * kSecond}, 1000)) {
        ++slices;
        ASSERT_LT(run.known_until(0), 60 * kSecond);
        ASSERT_LT(slices, 1000);
    }
    EXPECT_GT(slices, 5);
    EXPECT_EQ(run.at(60 * kSecond), play({config_for(5), {}}, 60 * kSecond));
}

TEST(Run, is_known_until_the_latest_moment_asked_for) {
    history::Run run(config_for(3));
    run.at(kSecond);
    run.at(2 * kSecond);
    run.at(kSecond);
    EXPECT_EQ(run.known_until(0), 2 * kSecond);
}

// A full run reports that it is full and stops growing. Its known past can still be viewed.
TEST(Run, full_run_is_not_played_further) {
    history::Run run(config_for(5));
    run.set_max_events(2'000);
    run.at(60 * kSecond);
    ASSERT_TRUE(run.full());
    const Time known = run.known_until(0);
    EXPECT_LT(known, 60 * kSecond);
    EXPECT_FALSE(run.play_towards({0, 60 * kSecond}, 1'000));
    EXPECT_EQ(run.known_until(0), known);
    EXPECT_EQ(run.at(60 * kSecond), play({config_for(5), {}}, known));
    EXPECT_EQ(run.at(known / 2), play({config_for(5), {}}, known / 2));
    EXPECT_TRUE(run.play_towards({0, known}, 1'000)) << "that is known";
}

} // namespace
} // namespace sim::testing
