// The headings of the event list describe the cluster correctly, even in situations that are easy to get wrong.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/play/text/event_list_text.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

std::vector<std::string> headings(const std::string& inputs, sim::Time now, const std::string& extra_keys = "") {
    const auto parsed = file::read_scenario(R"({"raftarium": 9, )" + extra_keys + R"("inputs": [)" + inputs + "]}");
    app::Session session(std::get<file::Scenario>(parsed));
    app_tests::seek_to(session, now);
    const history::Highlights& highlights = session.history().highlights();
    std::vector<std::string> all;
    for (std::size_t i = 0; i <= highlights.periods().index_at(now); ++i)
        all.push_back(app::leadership_text(highlights, i, now, 5, app_tests::languages().get("en").catalog));
    return all;
}

constexpr const char* kLateWinInputs = R"({"at": 0, "do": "pause", "node": "C"}, {"at": 0, "do": "pause", "node": "D"},
    {"at": 0, "do": "pause", "node": "E"}, {"at": 100, "do": "timeout", "node": "A"},
    {"at": 121, "do": "resume", "node": "C"}, {"at": 121, "do": "resume", "node": "D"},
    {"at": 121, "do": "resume", "node": "E"}, {"at": 500, "do": "kill", "node": "A"})";

TEST(Heading, shows_the_win_of_an_election_that_began_without_a_majority) {
    const auto titles = headings(kLateWinInputs, 560 * kMs);
    EXPECT_TRUE(std::ranges::count(titles, "Election in term 1: A wins with 3 votes") == 1)
        << testing::PrintToString(titles);
    EXPECT_EQ(titles.back(), "No leader for 0.1 s");
}

TEST(Heading, does_not_call_an_election_lost_while_votes_are_in_flight) {
    constexpr const char* kCutDuringElection =
        R"({"at": 100, "do": "timeout", "node": "A"}, {"at": 110, "do": "isolate", "node": "E"})";
    EXPECT_EQ(headings(kCutDuringElection, 118 * kMs)[1], "Election in term 1");
    EXPECT_EQ(headings(kCutDuringElection, 300 * kMs)[1], "Election in term 1: A wins with 3 votes");
}

TEST(Heading, counts_leaderless_time_from_the_loss_of_the_last_leader) {
    const auto titles = headings(R"({"at": 100, "do": "timeout", "node": "A"},
        {"at": 160, "do": "cut", "from": "A", "to": "E", "both": false},
        {"at": 200, "do": "request", "client": 1, "to": "A", "op": "SET 5"},
        {"at": 400, "do": "timeout", "node": "E"}, {"at": 600, "do": "isolate", "node": "E"})",
                                 680 * kMs, R"("timing": {"election_ms": [300, 600]}, )");
    EXPECT_EQ(titles.back(), "Partition A B C D | E · No leader for 0.3 s");
}

TEST(Heading, a_one_way_link_does_not_make_a_majority) {
    const auto titles = headings(R"({"at": 100, "do": "timeout", "node": "A"},
        {"at": 200, "do": "partition", "groups": ["AB", "CDE"]},
        {"at": 250, "do": "mend", "from": "A", "to": "C", "both": false})",
                                 300 * kMs, R"("timing": {"election_ms": [500, 900]}, )");
    EXPECT_EQ(titles.back(), "Some links are still cut · A leads, but too few members reply to it");
}

TEST(Heading, uses_the_configuration_in_the_leaders_log) {
    // A and B are a majority of ABC, and the change from ABCD is not committed yet.
    const auto titles = headings(R"({"at": 100, "do": "timeout", "node": "A"},
        {"at": 150, "do": "request", "client": 1, "to": "A", "op": "SET 5"},
        {"at": 300, "do": "partition", "groups": ["AB", "CDE"]},
        {"at": 305, "do": "members", "members": "ABC"})",
                                 306 * kMs, R"("members": "ABCD", )");
    ASSERT_GE(titles.size(), 2U);
    EXPECT_TRUE(titles[titles.size() - 2].ends_with("A leads, but too few members reply to it"))
        << testing::PrintToString(titles);
    EXPECT_EQ(titles.back(), "Term 1 · A leads");
}

TEST(Heading, credits_a_departing_leaders_last_commit_and_omits_joint_vote_counts) {
    const auto titles = headings(R"({"at": 100, "do": "timeout", "node": "A"},
        {"at": 200, "do": "members", "members": "CDE", "one_at_a_time": false},
        {"at": 285, "do": "kill", "node": "A"}, {"at": 290, "do": "timeout", "node": "B"})",
                                 500 * kMs, R"("members": "ABC", )");
    EXPECT_THAT(titles, testing::Contains("Election in term 2: B wins"));
    EXPECT_THAT(titles, testing::Contains("Term 2 · B leads · 3 entries committed"));
    EXPECT_EQ(titles.back(), "No leader for 0.1 s");
}

TEST(Heading, does_not_say_no_leader_yet_if_logs_have_entries) {
    const std::string path = (app_tests::assets() / "scenarios" / "figure-8.json").string();
    app::Session session(std::get<file::Scenario>(file::read_scenario(app_tests::read_text_file(path))));
    app_tests::seek_to(session, 50 * kMs);
    EXPECT_EQ(app::leadership_text(session.history().highlights(), 0, session.now(), 5,
                                   app_tests::languages().get("en").catalog)
                  .find("yet"),
              std::string::npos);
}

TEST(Heading, election_ends_when_no_candidate_is_left) {
    const auto titles = headings(R"({"at": 100, "do": "timeout", "node": "A"},
        {"at": 300, "do": "request", "client": 1, "to": "A", "op": "SET 5"},
        {"at": 500, "do": "members", "members": "AB"}, {"at": 560, "do": "kill", "node": "A"})",
                                 1300 * kMs, R"("nodes": 3, "seed": 3, )");
    EXPECT_THAT(titles.back(), testing::StartsWith("No leader for"));
}

TEST(Heading, stays_with_the_leader_while_a_removed_server_campaigns) {
    const auto titles = headings(R"({"at": 100, "do": "timeout", "node": "A"},
        {"at": 200, "do": "members", "members": "ABCD"})",
                                 2000 * kMs, R"("additions": ["disregard_candidates"], )");
    EXPECT_THAT(titles.back(), testing::StartsWith("Term 1 · A leads"));
}

TEST(Heading, reports_simultaneous_wins_and_a_winner_that_stops_at_once) {
    const std::string cluster = R"("nodes": 3, "timing": {"latency_ms": [10, 10], "election_ms": [2000, 3000]}, )";
    const auto both = headings(R"({"at": 50, "do": "latency", "from": "B", "to": "A", "ms": [40, 40]},
        {"at": 50, "do": "latency", "from": "C", "to": "A", "ms": [40, 40]},
        {"at": 100, "do": "timeout", "node": "A"}, {"at": 130, "do": "timeout", "node": "B"})",
                               400 * kMs, cluster);
    EXPECT_THAT(both, testing::Contains("Election in term 1: A wins with 2 votes"));
    const auto stops = headings(R"({"at": 1000, "do": "timeout", "node": "A"}, {"at": 1020, "do": "kill", "node": "A"},
        {"at": 1100, "do": "pause", "node": "B"})",
                                1220 * kMs, cluster);
    EXPECT_EQ(stops.back(), "No leader for 0.2 s");
}

TEST(Heading, counts_a_link_that_loses_all_messages_as_cut) {
    const auto titles =
        headings(R"({"at": 10, "do": "timeout", "node": "A"}, {"at": 100, "do": "loss", "percent": 100})", 150 * kMs);
    EXPECT_THAT(titles.back(), testing::EndsWith("too few members reply to it"));
}

} // namespace
