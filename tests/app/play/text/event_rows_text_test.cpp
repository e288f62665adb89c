// The rows of the event list in situations that are easy to describe incorrectly.
#include <gmock/gmock.h>

#include "app/play/text/event_list_text.h"
#include "raft/history/run.h"
#include "tests/app/interface.h"

namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

// All lines of all rows of a run of three nodes in which A leads at first.
std::vector<std::string> lines_of_rows(const std::string& keys, const std::string& inputs) {
    const auto parsed =
        file::read_scenario(R"({"raftarium": 9, "nodes": 3, )" + keys +
                            R"(, "inputs": [{"at": 10, "do": "timeout", "node": "A"}, )" + inputs + "]}");
    const auto& scenario = std::get<file::Scenario>(parsed);
    constexpr sim::Time kEnd = 2 * sim::kSecond;
    history::Run run(scenario.config, scenario.inputs);
    run.at(kEnd);
    const history::History& history = run.history(0);
    const render::Catalog& catalog = app_tests::languages().get("en").catalog;
    std::vector<std::string> lines;
    for (const history::EventRow& row : history::rows_around(history.highlights(), kEnd, 1000, 0, {}).rows) {
        if (row.count == 0) continue;
        const app::MomentText text = app::text_of_moment(history, row.from, false, catalog);
        if (row.count > 1) {
            lines.push_back(app::sentence_of_grouped_row(history, row, text, catalog).title);
            continue;
        }
        for (const app::Sentence& sentence : text.sentences)
            lines.push_back(sentence.title);
        std::ranges::copy(app::other_titles_of(text.sentences), std::back_inserter(lines));
    }
    return lines;
}

TEST(EventRows, show_that_an_isolated_leader_steps_down_and_then_only_asks_for_pre_votes) {
    const auto lines = lines_of_rows(R"("additions": ["stand_only_with_pre_votes", "step_down_unheard"])",
                                     R"({"at": 200, "do": "isolate", "node": "A"})");
    EXPECT_THAT(lines, Contains("A becomes a follower"));
    EXPECT_THAT(lines, Contains(HasSubstr("A asked for pre-votes")));
    EXPECT_THAT(lines, Not(Contains(HasSubstr("RequestVote"))));
}

TEST(EventRows, mention_an_abandoned_membership_change_only_if_it_was_not_appended) {
    const std::string change =
        R"({"at": 200, "do": "members", "members": "ABC"}, {"at": 900, "do": "timeout", "node": "B"})";
    EXPECT_THAT(lines_of_rows(R"("members": "AB")", R"({"at": 100, "do": "kill", "node": "C"}, )" + change),
                Contains(HasSubstr("A discards the membership changes")));
    EXPECT_THAT(lines_of_rows(R"("members": "AB")", change), Not(Contains(HasSubstr("forgets"))));
    const std::string joint = R"({"at": 100, "do": "request", "client": 1, "to": "A", "op": "SET 1"},
        {"at": 300, "do": "members", "members": "AB", "one_at_a_time": false}, {"at": 301, "do": "kill", "node": "A"})";
    EXPECT_THAT(lines_of_rows(R"("seed": 1)", joint), Not(Contains(HasSubstr("forgets"))));
}

TEST(EventRows, do_not_call_an_entry_uncommitted_if_it_is_committed_at_the_same_moment) {
    const auto lines = lines_of_rows(R"("timing": {"latency_ms": [10, 10]})",
                                     R"({"at": 200, "do": "members", "members": "AC", "one_at_a_time": false})");
    EXPECT_EQ(std::ranges::count(lines, "A cannot yet conclude that entry 2 is committed"), 1) << "when it appends it";
}

TEST(EventRows, show_that_a_removed_leader_steps_down_when_it_commits) {
    history::Run run(sim::Config{}, {{0, sim::FireTimer{0}},
                                     {100 * sim::kMillisecond, sim::ChangeMembers{raft::NodeSet{1, 2, 3, 4}}}});
    run.at(sim::kSecond);
    const sim::Time at = run.history(0).roles().last_change(0, sim::kSecond)->at;
    const auto text = app::text_of_moment(run.history(0), at, false, app_tests::languages().get("en").catalog);
    EXPECT_THAT(text.sentences, Contains(testing::Field(&app::Sentence::title, "A becomes a follower")));
}

TEST(EventRows, do_not_hide_that_a_leader_without_a_majority_steps_down) {
    const auto lines = lines_of_rows(R"("additions": ["stand_only_with_pre_votes"])",
                                     R"({"at": 100, "do": "request", "client": 1, "to": "A", "op": "SET 1"},
        {"at": 500, "do": "members", "members": "BC"}, {"at": 500, "do": "isolate", "node": "C"},
        {"at": 510, "do": "hand_over", "to": "B"}, {"at": 600, "do": "timeout", "node": "B"},
        {"at": 600, "do": "mend", "from": "B", "to": "C"})");
    EXPECT_THAT(lines, Contains("A becomes a follower"));
}

TEST(EventRows, do_not_claim_that_the_only_member_sends_heartbeats) {
    sim::Config config;
    config.options.initial_members = raft::NodeSet{0};
    history::Run run(config, {{0, sim::FireTimer{0}}});
    run.at(config.timing.heartbeat);
    const auto text =
        app::text_of_moment(run.history(0), config.timing.heartbeat, true, app_tests::languages().get("en").catalog);
    EXPECT_THAT(text.sentences.at(0).title, HasSubstr("there is no other member"));
    run.at(sim::kSecond);
    EXPECT_EQ(run.history(0).highlights().rounds_between(0, sim::kSecond).size(), 0U);
}

} // namespace
