// The list of events keeps its past: its lines stay, keep their dates, and stand in the order of their events.
#include <gmock/gmock.h>

#include <map>

#include "tests/app/common_steps.h"
#include "tests/app/play/random_lecturer.h"
#include "tests/sweep.h"

namespace app_tests {
namespace {

std::vector<app::ListedEvent> lines_so_far(const app::Session& session) {
    const history::ExpandedRows none;
    app::EventListCache cache;
    return app::list_events(cache, session.past().history(),
                            {.now = session.now(), .expanded = none, .limits = {10'000, 0}, .world = &session.world()},
                            languages().get("en").catalog)
        .lines;
}

std::vector<std::string> dated_titles(const app::Session& session) {
    std::vector<std::string> titles;
    for (const app::ListedEvent& line : lines_so_far(session))
        titles.push_back(std::to_string(line.at / sim::kMillisecond) + " " + line.sentences.front().title);
    return titles;
}

// Returns the time of the line that tells what has become of a command.
sim::Time date_of_line(const app::Session& session, std::string_view command) {
    for (const app::ListedEvent& line : lines_so_far(session)) {
        if (line.fold_key != 0 && line.sentences.front().title.starts_with(command)) return line.at;
    }
    ADD_FAILURE() << "no line is about " << command;
    return 0;
}

// The run is stepped event by event, so that no change between two looks at the list is missed.
void expect_lasting_lines(app::Session& session) {
    const sim::Position end = session.position();
    const history::History& history = session.history();
    std::map<std::uint64_t, app::ListedEvent> stories; // by id
    apply_and_settle(session, app::GoToStart{});
    while (session.position() < end && !testing::Test::HasFailure()) {
        apply_and_settle(session, app::StepToNextEvent{});
        std::map<std::uint64_t, app::ListedEvent> earlier = std::exchange(stories, {});
        std::uint64_t previous_event = 0;
        for (const app::ListedEvent& line : lines_so_far(session)) {
            const std::string& title = line.sentences.front().title;
            if (line.is_heartbeats) continue;
            EXPECT_GE(line.event, previous_event) << title;
            previous_event = line.event;
            EXPECT_EQ(history.event(line.event).record.at, line.at) << title;
            for (const app::Sentence& sentence : line.fold_key == 0 ? line.sentences : std::vector<app::Sentence>())
                EXPECT_EQ(history.position_of(sentence.number).actions, history.position_of(line.event).actions)
                    << title;
            if (line.fold_key != 0) stories[line.id] = line;
        }
        for (const auto& [id, line] : earlier) {
            const std::string& title = line.sentences.front().title;
            const bool is_outcome = title.find(" logs") != std::string::npos ||
                                    title.find(" term ") != std::string::npos ||
                                    title.find(" copies") != std::string::npos || title.ends_with("is committed");
            if (!is_outcome) continue;
            const auto now = stories.find(id);
            if (title.find("becomes a candidate") != std::string::npos || title.find(" wins ") != std::string::npos) {
                ASSERT_NE(now, stories.end()) << title << " has gone at " << session.now();
            }
            if (now != stories.end() && now->second.sentences.front().title == title &&
                line.sentences.front().tone != history::Tone::Follower) {
                EXPECT_EQ(now->second.event, line.event) << title << " has another date at " << session.now();
            }
        }
    }
}

TEST(EventListPast, lines_stay_and_keep_their_dates_in_random_sessions) {
    for (std::uint32_t seed = 0; seed < tests::run_count(20, 500) && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        RandomLecturer lecturer(seed);
        app::Session session(lecturer.scenario());
        session.set_playing(false);
        for (int move = 0; move < RandomLecturer::kMoves; ++move)
            lecturer.move(session);
        expect_lasting_lines(session);
    }
}

TEST(EventListPast, a_second_election_does_not_replace_the_lines_of_the_first) {
    file::Scenario scenario = quiet_scenario(4);
    scenario.inputs = {{10 * kMs, sim::FireTimer{0}}, {11 * kMs, sim::FireTimer{3}}, {12 * kMs, sim::FireTimer{0}}};
    app::Session session(scenario);
    seek_to(session, 12 * kMs);
    EXPECT_THAT(dated_titles(session),
                testing::IsSupersetOf({"10 A becomes a candidate in term 1", "11 D becomes a candidate in term 1",
                                       "12 A becomes a candidate in term 2"}));
}

TEST(EventListPast, a_crash_that_loses_a_later_entry_does_not_date_the_line_of_an_earlier_one) {
    file::Scenario scenario = quiet_scenario(3);
    scenario.config.timing.disk = 5 * kMs;
    scenario.inputs = {{10 * kMs, sim::FireTimer{0}},
                       {100 * kMs, sim::Isolate{0}},
                       {110 * kMs, sim::Request{1, 0, {raft::Op::Set, 7}}},
                       {150 * kMs, sim::Request{2, 0, {raft::Op::Set, 8}}}};
    app::Session session(scenario);
    seek_to(session, 150 * kMs);
    while (session.world().servers[0].node.log.last_index() < 2)
        apply_and_settle(session, app::StepToNextEvent{});
    const sim::Time date = date_of_line(session, "SET 7");
    apply_and_settle(session, app::ApplyInputs{sim::Kill{0}});
    ASSERT_EQ(session.world().servers[0].disk.log.last_index(), 1);
    EXPECT_EQ(date_of_line(session, "SET 7"), date);
}

TEST(EventListPast, the_removal_of_another_entry_at_the_same_index_does_not_date_a_line) {
    // A, B and D lead one after the other, and each appends its own entry 1. C gets that of B, and then that of D.
    file::Scenario scenario = quiet_scenario(7);
    scenario.config.timing.election = {10 * sim::kSecond, 20 * sim::kSecond};
    scenario.inputs = {{10 * kMs, sim::FireTimer{0}},
                       {100 * kMs, sim::Isolate{0}},
                       {110 * kMs, sim::FireTimer{1}},
                       {200 * kMs, sim::Partition{{0, 1, 1, 2, 2, 2, 2}}},
                       {210 * kMs, sim::Request{1, 0, {raft::Op::Set, 7}}},
                       {250 * kMs, sim::Request{2, 1, {raft::Op::Set, 8}}},
                       {300 * kMs, sim::FireTimer{3}},
                       {400 * kMs, sim::Partition{{0, 1, 2, 2, 3, 3, 3}}},
                       {410 * kMs, sim::Request{3, 3, {raft::Op::Set, 9}}}};
    app::Session session(scenario);
    const auto term_of_entry_at_c = [&] { return session.world().servers[2].node.log.term_at(1); };
    seek_to(session, 400 * kMs);
    ASSERT_EQ(term_of_entry_at_c(), 2);
    const sim::Time date = date_of_line(session, "SET 7");
    seek_to(session, 500 * kMs);
    ASSERT_EQ(term_of_entry_at_c(), 3);
    EXPECT_EQ(date_of_line(session, "SET 7"), date);
}

TEST(EventListPast, copies_stand_above_the_crash_that_follows_them) {
    app::Session session({.config = {.seed = 1}});
    seek_to(session, 400 * sim::kMillisecond);
    const raft::NodeId leader = sim::current_leader(session.world()).value();
    apply_and_settle(session, app::ApplyInputs{sim::Request{1, leader, {raft::Op::Set, 5}}});
    while (std::ranges::any_of(session.world().servers,
                               [](const sim::Server& server) { return server.node.log.last_index() == 0; }))
        apply_and_settle(session, app::StepToStop{true, {}});
    apply_and_settle(session, app::ApplyInputs{sim::Kill{leader}});
    const std::vector<std::string> titles = dated_titles(session);
    EXPECT_THAT(std::span(titles).last(2),
                testing::ElementsAre(testing::EndsWith("SET 5 is in 5 of 5 logs"), testing::EndsWith("crashes")));
}

} // namespace
} // namespace app_tests
