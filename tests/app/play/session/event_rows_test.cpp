// The rows of the event list, and the arrow keys that step through them.
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>

#include "app/play/panel_data/event_list_data.h"
#include "app/play/session/session.h"
#include "tests/app/interface.h"
#include "tests/sim/random_scenario.h"

namespace {

constexpr sim::Time kMs = sim::kMillisecond;
constexpr sim::Time kEnd = sim::testing::kScenarioLength;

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
        if (session.now() == before || session.now() > kEnd) break;
        found.push_back(session.now());
    }
    return found;
}

class EventRows : public testing::TestWithParam<std::uint64_t> {};

TEST_P(EventRows, are_each_visited_once_by_the_arrow_keys) {
    app::Session session(random_run(GetParam()));
    app_tests::seek_to(session, kEnd);
    const history::Highlights& known = session.history().highlights();
    const auto listed = history::rows_around(known, kEnd, 100'000, 0, {});
    ASSERT_EQ(listed.rows.size(), listed.past);
    std::vector<sim::Time> ends;
    for (const history::EventRow& row : listed.rows) {
        if (!row.open) ends.push_back(row.to);
    }
    ASSERT_FALSE(ends.empty());
    EXPECT_TRUE(std::ranges::is_sorted(ends));

    const std::size_t closed_row_count = ends.size();
    session.apply(app::GoTo{0});
    std::vector<sim::Time> forward = stop_times(session, app::StepToRow{true, {}}, closed_row_count);
    EXPECT_EQ(forward, ends);
    forward.insert(forward.begin(), 0);
    forward.pop_back();
    std::ranges::reverse(forward);
    EXPECT_EQ(stop_times(session, app::StepToRow{false, {}}), forward);
}

TEST_P(EventRows, are_the_same_whether_later_events_are_known_or_not) {
    app::Session known(random_run(GetParam()));
    app_tests::seek_to(known, kEnd + 2 * sim::kSecond);
    app_tests::seek_to(known, 0);
    app::Session unknown(random_run(GetParam()));
    app_tests::seek_to(unknown, 0);
    const auto steps = stop_times(unknown, app::StepToRow{true, {}});
    ASSERT_FALSE(steps.empty());
    const auto known_stops = stop_times(known, app::StepToRow{true, {}});
    ASSERT_FALSE(known_stops.empty());
    for (const sim::Time at : known_stops)
        EXPECT_TRUE(std::ranges::find(steps, at) != steps.end() || at > kEnd - sim::kSecond) << at;
    EXPECT_LE(unknown.run().known_until(unknown.position().branch), std::max(kEnd, unknown.now()))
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
    app_tests::seek_to(session, kEnd);
    const history::Highlights& known = session.history().highlights();
    history::Run run(session.run().config(), session.run().inputs(0).to_vector());
    for (sim::Time at = 7 * kMs; at < kEnd; at += 31 * kMs) {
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

TEST(HeartbeatRounds, are_one_step_of_the_arrow_keys) {
    app::Session session(app_tests::quiet_scenario());
    app_tests::seek_to(session, 60 * sim::kSecond);
    const auto back = stop_times(session, app::StepToRow{false, {}}, 1);
    ASSERT_EQ(back.size(), 1U);
    EXPECT_LT(back.front(), sim::kSecond) << "one step goes back to the election";
    const sim::Time known = session.run().known_until(0);
    session.apply(app::StepToRow{true, {}});
    while (session.progress())
        session.tick(0);
    EXPECT_GT(session.now(), 59 * sim::kSecond);
    EXPECT_EQ(session.run().known_until(0), known) << "a search does not extend the known history";
    EXPECT_EQ(stop_times(session, app::StepToRow{false, {}}, 1), back);
}

INSTANTIATE_TEST_SUITE_P(Random, EventRows, testing::Range<std::uint64_t>(1, 13));

} // namespace
