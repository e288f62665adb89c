// The rows of the event list, and the stops of the arrow keys.
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>

#include "app/play/panel_data/event_list_data.h"
#include "app/play/session/session.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"

namespace {

constexpr sim::Time kScenarioEnd = sim::testing::kScenarioLength;

file::Scenario random_run(std::uint64_t seed) {
    const auto scenario = sim::testing::random_scenario(seed);
    return {.name = {}, .config = scenario.config, .inputs = scenario.inputs};
}

std::vector<sim::Time> stop_times(app::Session& session, const app::SessionAction& step,
                                  std::size_t max_stops = 10'000) {
    std::vector<sim::Time> found;
    while (found.size() < max_stops) {
        const sim::Time before = session.now();
        session.apply(step);
        do {
            session.tick(0);
        } while (session.progress());
        if (session.now() == before || session.now() > kScenarioEnd) break;
        found.push_back(session.now());
    }
    return found;
}

class EventRows : public testing::TestWithParam<std::uint64_t> {};

TEST_P(EventRows, of_faults_wins_and_commits_are_stops_in_both_directions) {
    app::Session session(random_run(GetParam()));
    app_tests::seek_to(session, 0);
    std::vector<sim::Time> forward = stop_times(session, app::StepToStop{true, {}});
    const history::History& known = session.history();
    for (const history::Highlight& highlight : known.highlights().all()) {
        const bool commits =
            highlight.is(history::EventKind::Commit) && highlight.similar_step != history::SimilarStep::LoadReplication;
        const bool needs_stop = commits || highlight.wins_election || highlight.is(history::EventKind::Fault);
        if (!needs_stop || highlight.at == 0 || highlight.at > kScenarioEnd) continue;
        EXPECT_TRUE(std::ranges::binary_search(forward, highlight.at)) << highlight.at;
    }
    // After a jump, steps backward leave out the rounds of heartbeats.
    std::erase_if(forward, [&](sim::Time at) { return !known.stops().has_event_at(at); });
    ASSERT_FALSE(forward.empty());
    app_tests::seek_to(session, forward.back());
    forward.insert(forward.begin(), 0);
    forward.pop_back();
    std::ranges::reverse(forward);
    EXPECT_EQ(stop_times(session, app::StepToStop{false, {}}), forward);
}

TEST_P(EventRows, have_the_same_stops_whether_later_events_are_known_or_not) {
    app::Session known(random_run(GetParam()));
    app_tests::seek_to(known, kScenarioEnd + 2 * sim::kSecond);
    app_tests::seek_to(known, 0);
    app::Session unknown(random_run(GetParam()));
    app_tests::seek_to(unknown, 0);
    const auto steps = stop_times(unknown, app::StepToStop{true, {}});
    ASSERT_FALSE(steps.empty());
    EXPECT_EQ(stop_times(known, app::StepToStop{true, {}}), steps);
    EXPECT_LE(unknown.run().known_until(unknown.branch()), std::max(kScenarioEnd, unknown.now()))
        << "nothing after it is known";
}

TEST_P(EventRows, with_every_message_include_every_time_with_an_event) {
    app::Session session(random_run(GetParam()));
    app_tests::seek_to(session, 300 * kMs);
    app::EventListCache cache;
    const app::EventListData& list = app::list_events(cache, session.history(), {session.now(), "en", true, {}},
                                                      app_tests::languages().get("en").catalog);
    std::vector<sim::Time> listed;
    for (const app::ListedEvent& row : list.rows)
        listed.push_back(row.at);
    const auto back = stop_times(session, app::StepToPreviousEvent{}, listed.size());
    ASSERT_FALSE(back.empty());
    for (std::size_t i = 0; i < std::min(back.size(), listed.size()); ++i) {
        const std::size_t row = listed.size() - 1 - i - (listed.back() == 300 * kMs ? 1 : 0);
        if (row >= listed.size()) break;
        EXPECT_EQ(back[i], listed[row]);
    }
}

// The periods that the headings describe match the world's actual leader and commit index.
TEST_P(EventRows, headings_agree_with_the_world) {
    app::Session session(random_run(GetParam()));
    app_tests::seek_to(session, kScenarioEnd);
    const history::Highlights& known = session.history().highlights();
    history::Run run(session.run().config(), session.run().inputs(0).to_vector());
    for (sim::Time at = 7 * kMs; at < kScenarioEnd; at += 31 * kMs) {
        const history::LeadershipPeriod& period = known.periods().all()[known.periods().index_at(at)];
        const sim::World& world = run.at(at);
        EXPECT_EQ(known.committed_at(at), world.committed.index) << at;
        if (period.election_term != 0) continue;
        EXPECT_EQ(period.leadership.leader, sim::leader_even_if_paused(world).value_or(raft::kNobody)) << at;
        EXPECT_EQ(period.groups, sim::groups_of(world)) << at;
        if (period.leadership.leader == raft::kNobody) continue;
        EXPECT_EQ(period.leadership.term, world.servers[period.leadership.leader].node.current_term) << at;
        EXPECT_EQ(period.leadership.paused, world.servers[period.leadership.leader].paused) << at;
    }
    for (const history::LeadershipPeriod& period : known.periods().all()) {
        for (const history::LeadershipPeriod::Win& win : period.wins) {
            const int nodes = run.config().options.nodes;
            const raft::Node winner = run.at(win.at).servers[win.node].node;
            EXPECT_EQ(winner.current_term, period.election_term);
            EXPECT_EQ(winner.role, raft::Role::Leader);
            EXPECT_EQ(win.votes, raft::majority_of(nodes)) << "counting stops at the deciding vote";
            const raft::Node& before = run.at(win.at - 1).servers[win.node].node;
            EXPECT_TRUE(nodes == 1 || before.votes_granted.size() == win.votes - 1);
        }
    }
}

TEST(HeartbeatRounds, are_skipped_on_the_way_to_an_input_and_back) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs = {{90 * sim::kSecond, sim::Kill{0}}};
    app::Session session(scenario);
    app_tests::seek_to(session, 10 * sim::kSecond);
    const auto back = stop_times(session, app::StepToStop{false, {}}, 1);
    ASSERT_EQ(back.size(), 1U);
    EXPECT_LT(back.front(), sim::kSecond) << "one step goes back to the election";
    stop_times(session, app::StepToStop{true, {}}, 1);
    EXPECT_EQ(session.now(), 90 * sim::kSecond);
    EXPECT_EQ(session.run().known_until(0), session.now()) << "a search does not extend the known history";
    EXPECT_EQ(stop_times(session, app::StepToStop{false, {}}, 1), back);
}

TEST(ExpandedRow, has_a_stop_for_each_of_its_steps) {
    app::Session session(app_tests::quiet_scenario());
    app_tests::seek_to(session, sim::kSecond);
    const auto highlights = session.history().highlights().all(); // a timeout, and then four votes
    app_tests::seek_to(session, highlights[0].at);
    EXPECT_EQ(stop_times(session, app::StepToStop{true, {highlights[1].number}}, 2),
              std::vector({highlights[1].at, highlights[2].at}));
}

INSTANTIATE_TEST_SUITE_P(Random, EventRows, testing::Range<std::uint64_t>(1, 13));

} // namespace
