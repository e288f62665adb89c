// Stepping through free play tells five stories as a lecturer would. The transcripts of one seed are kept in golden/.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>

#include "app/play/text/status_caption.h"
#include "raft/sim/situations.h"
#include "tests/app/interface.h"
#include "tests/app/play/text/lecture.h"
#include "tests/golden.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace {

using app_tests::Lecture;
using Transcript = std::vector<app::Caption>;

Lecture lecture_with_seed(std::uint64_t seed, std::string_view language = "en") {
    return {{.config = {.seed = seed}}, app_tests::languages().get(language).catalog};
}

raft::NodeId node_after(raft::NodeId node, int distance = 1) {
    return static_cast<raft::NodeId>((node + distance) % 5);
}

std::string text_of_transcript(const Transcript& transcript) {
    std::string text;
    for (const app::Caption& caption : transcript)
        text += caption.text + "\n" + (caption.note.empty() ? "" : "    " + caption.note + "\n");
    return text;
}

struct FiveStories {
    Transcript election, write, split_vote, two_leaders, heal;
};

FiveStories tell_five_stories(Lecture lecture) {
    const auto finish_story = [&] {
        lecture.step_until_quiet();
        return lecture.take_transcript();
    };
    FiveStories stories;
    stories.election = finish_story();

    lecture.write(lecture.leader(), 5);
    stories.write = finish_story();

    const raft::NodeId old_leader = lecture.leader();
    lecture.act({sim::partition_members(raft::NodeSet::first(5), old_leader, 2, 5)});
    lecture.step_until_quiet();
    lecture.write(old_leader, 3);
    stories.two_leaders = finish_story();

    lecture.write(lecture.leader(), 8);
    finish_story();
    lecture.act({sim::Heal{}});
    stories.heal = finish_story();

    lecture.act({sim::Kill{lecture.leader()}});
    lecture.act(sim::inputs_for(sim::Situation::SplitVote, lecture.world()).value());
    stories.split_vote = finish_story();
    return stories;
}

// The captions must match these patterns in order, with at most `max_others` further stops among them. Chance may add
// an election that nobody wins, which is allowed five more.
void expect_story(const Transcript& transcript, const std::vector<std::string>& patterns, std::size_t max_others) {
    auto next = patterns.begin();
    std::size_t others = 0;
    for (const app::Caption& caption : transcript) {
        if (next != patterns.end() && std::regex_search(caption.text, std::regex(*next))) {
            ++next;
            continue;
        }
        ++others;
        if (caption.text.starts_with("The vote is split")) max_others += 5;
    }
    EXPECT_TRUE(next == patterns.end()) << "no stop says \"" << *next << "\":\n" << text_of_transcript(transcript);
    EXPECT_LE(others, max_others) << text_of_transcript(transcript);
}

TEST(Stories, have_the_stored_transcripts) {
    for (const std::string language : {"en", "zh"}) {
        const FiveStories stories = tell_five_stories(lecture_with_seed(9, language));
        golden::expect("app/play/text", "stories_" + language,
                       "# An election\n" + text_of_transcript(stories.election) + "\n# A write\n" +
                           text_of_transcript(stories.write) + "\n# Two leaders\n" +
                           text_of_transcript(stories.two_leaders) + "\n# A heal\n" + text_of_transcript(stories.heal) +
                           "\n# A split vote\n" + text_of_transcript(stories.split_vote));
    }
}

TEST(Stories, have_about_the_same_stops_for_any_seed) {
    for (std::uint64_t seed = 1; seed <= tests::run_count(8, 30); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        const FiveStories stories = tell_five_stories(lecture_with_seed(seed));
        // The further stops of an election are those of a rival, which times out and later gives up.
        expect_story(stories.election,
                     {"for votes", "votes? for", "has 2 of the 3 votes", "becomes the leader", "heartbeat"}, 3);
        expect_story(stories.write,
                     {"sends SET 5 to", "appends SET 5 as entry 1", "sends entry 1 to its followers",
                      "^., ., . and . store entry 1", "commits entry 1 and answers the client",
                      "The followers learn that entry 1 is committed"},
                     0);
        expect_story(stories.two_leaders,
                     {"are cut off from", "for votes", "vote for", "has 2 of the 3 votes", "becomes the leader",
                      "heartbeat", "both act as leaders", "sends SET 3", "appends SET 3", "sends entry 2",
                      "stores entry 2", "cannot commit SET 3"},
                     0);
        // Either leader may send first, and the two nodes may replace their entries together or one by one.
        expect_story(stories.heal, {"The partition is healed", "steps down", "All logs agree again"}, 4);
        expect_story(stories.heal, {"sends entry 2 to . and .", "replaces? SET 3 with SET 8"}, 5);
        expect_story(stories.split_vote,
                     {"crashes", "each ask for votes", "votes for ., and . votes for", "The vote is split, 2 to 2",
                      "for votes in term", "votes? for", "has 2 of the 3 votes", "becomes the leader", "heartbeat"},
                     3);
    }
}

// A leader has been elected, and nothing else has happened.
class QuietLecture : public testing::Test {
  protected:
    QuietLecture() {
        lecture.step_until_quiet();
        lecture.take_transcript();
        leader = lecture.leader();
    }

    Lecture lecture = lecture_with_seed(1);
    raft::NodeId leader = 0;
};

TEST_F(QuietLecture, each_step_plays_one_round_of_heartbeats) {
    for (int step = 0; step < 3; ++step) {
        const sim::Time before = lecture.world().now;
        EXPECT_THAT(lecture.step().text, testing::HasSubstr("heartbeats"));
        EXPECT_EQ(lecture.session().history().highlights().rounds_between(before, sim::kNever).size(), 1U);
        for (const sim::Server& server : lecture.world().servers)
            EXPECT_GT(server.timer_armed, before);
    }
}

TEST_F(QuietLecture, a_step_rests_on_entries_that_are_on_their_way) {
    lecture.write(leader, 5);
    lecture.step();
    lecture.step();
    int messages_with_entry = 0;
    for (const sim::InFlight* in_flight : lecture.world().network.in_flight())
        messages_with_entry += sim::summarize(in_flight->message.body).last == 1 ? 1 : 0;
    EXPECT_EQ(messages_with_entry, 4);
}

TEST_F(QuietLecture, the_caption_is_about_the_latest_of_several_actions) {
    lecture.act({sim::Kill{0}, sim::Isolate{1}});
    lecture.step();
    EXPECT_EQ(lecture.act({sim::Kill{4}}).text, "E crashes.");
    EXPECT_EQ(lecture.act({sim::Heal{}}).text, "The partition is healed.");
    EXPECT_EQ(lecture.act({sim::Restart{0}}).text, "A restarts.");
    const app::Caption timeout = lecture.act({sim::FireTimer{0}});
    EXPECT_EQ(timeout.text, "A times out and asks for votes.");
    EXPECT_EQ(timeout.note, "It moves to term 2 and votes for itself.");
}

TEST_F(QuietLecture, a_prepared_fault_says_that_the_leader_crashes) {
    const app::Caption caption =
        lecture.act(sim::inputs_for(sim::Situation::KillAfterFirstCopy, lecture.world()).value());
    EXPECT_THAT(caption.text, testing::StartsWith(raft::name_of(leader) + std::string(" crashes")));
    EXPECT_EQ(caption.note, "SET 1 is in the logs of A and C, and has not been committed.");
}

TEST_F(QuietLecture, retries_and_elections_that_change_nothing_are_no_stops) {
    lecture.act({sim::Kill{leader}, sim::Kill{node_after(leader)}, sim::Kill{node_after(leader, 2)}});
    lecture.act({sim::Request{1, std::nullopt, {raft::Op::Set, 5}}});
    lecture.step_until_quiet();
    const sim::Time quiet_since = lecture.world().now;
    EXPECT_LT(quiet_since, sim::kSecond);
    while (lecture.world().now < 4 * sim::kSecond)
        ASSERT_THAT(lecture.step().text, testing::EndsWith("cannot win an election."));
    EXPECT_GT(lecture.world().clients[0].attempts, 2);
    EXPECT_FALSE(lecture.session().history().stops().after(quiet_since));
}

TEST_F(QuietLecture, with_two_leaders_it_says_why_the_old_one_cannot_commit) {
    lecture.act({sim::Isolate{leader}});
    lecture.write(leader, 3);
    lecture.step_until_quiet();
    const app::Caption caption = lecture.step();
    EXPECT_THAT(caption.text, testing::HasSubstr("both act as leaders"));
    EXPECT_EQ(caption.note,
              raft::name_of(leader) + std::string(" cannot communicate with a majority, so it cannot commit SET 3."));
}

TEST_F(QuietLecture, says_so_if_neither_of_two_leaders_has_a_majority) {
    lecture.act({sim::Isolate{leader}});
    lecture.step_until_quiet();
    lecture.act({sim::Isolate{lecture.leader()}});
    EXPECT_EQ(
        app::caption_of_cluster(lecture.session().history(), lecture.world(), app_tests::languages().get("en").catalog)
            .note,
        "Neither can communicate with a majority.");
}

TEST_F(QuietLecture, a_redirect_is_not_called_a_retry) {
    lecture.write(node_after(leader), 5);
    EXPECT_THAT(lecture.step().text, testing::HasSubstr("redirects"));
    EXPECT_THAT(lecture.step().note, testing::HasSubstr("followed a redirect"));
}

TEST_F(QuietLecture, one_action_of_several_clients_counts_them) {
    const raft::Command command{raft::Op::Add, 1};
    EXPECT_EQ(lecture.act({sim::Request{1, leader, command}, sim::Request{2, leader, command}}).text,
              "2 clients send requests at the same time.");
}

TEST_F(QuietLecture, a_write_keeps_its_stops_when_it_travels_with_entries_of_a_load) {
    lecture.write(leader, 5);
    lecture.step();
    lecture.act({sim::Load{2, 20, leader, {raft::Op::Add, 1}}});
    lecture.take_transcript();
    lecture.step_until_quiet();
    expect_story(lecture.take_transcript(),
                 {"sends entries 1 and 2", "store entries 1 and 2", "commits entries 1 and 2", "learn"}, 0);
}

TEST_F(QuietLecture, a_follower_that_catches_up_with_a_load_has_a_stop) {
    lecture.act({sim::Kill{node_after(leader)}, sim::Load{2, 20, leader, {raft::Op::Add, 1}}});
    while (lecture.world().committed.index < 3)
        lecture.step();
    lecture.take_transcript();
    lecture.act({sim::Restart{node_after(leader)}});
    lecture.step_until_quiet();
    expect_story(lecture.take_transcript(), {"restarts", "stores entries 1 to"}, 1);
}

TEST(Stories, a_candidate_that_comes_too_late_is_told_why_it_is_refused) {
    Lecture lecture = lecture_with_seed(1);
    lecture.act({sim::Kill{4}, sim::FireTimer{0}});
    lecture.step_until_quiet();
    lecture.act({sim::Kill{0}, sim::Restart{4}, sim::FireTimer{4}});
    const app::Caption refusal = lecture.step();
    EXPECT_EQ(refusal.text, "B, C and D refuse to vote for E.");
    EXPECT_EQ(refusal.note, "They have already voted in term 1.");
}

// Returns the texts of all steps of a scenario in which every message takes equally long.
std::string transcript_with_equal_latency(const std::string& keys) {
    const std::string text =
        R"({"raftarium": 9, "nodes": 5, "seed": 1, "timing": {"latency_ms": [10, 10]}, )" + keys + "}";
    Lecture lecture(std::get<file::Scenario>(file::read_scenario(text)), app_tests::languages().get("en").catalog);
    lecture.step_until_quiet();
    return text_of_transcript(lecture.take_transcript());
}

TEST(Stories, a_phase_with_two_outcomes_tells_both) {
    const std::string disks = R"("disks": {"A": {"term": 1, "log": [1]}, "B": {"term": 1, "log": [1, 1]}},
                                 "inputs": [{"at": 1, "do": "timeout", "node": "A"}])";
    const std::string election = transcript_with_equal_latency(disks);
    EXPECT_THAT(election,
                testing::HasSubstr("C, D and E vote for A; B refuses.\n    A’s log is less up to date than its own."));
    EXPECT_THAT(election, testing::HasSubstr("B accepts A’s heartbeat; C, D and E reject A’s AppendEntries."));
    EXPECT_THAT(
        transcript_with_equal_latency(disks + R"(, "additions": ["stand_only_with_pre_votes"])"),
        testing::HasSubstr("C, D and E would vote for A; B would not.\n    A’s log is less up to date than its own."));
}

TEST(Stories, two_outcomes_neither_repeat_nor_contradict_each_other) {
    const std::string twice = R"({"at": 20, "do": "timeout", "node": "E"}, {"at": 20, "do": "timeout", "node": "E"})";
    EXPECT_THAT(transcript_with_equal_latency(R"("inputs": [)" + twice + "]"),
                testing::Not(testing::HasSubstr("E; A")));
    EXPECT_THAT(transcript_with_equal_latency(R"("disks": {"B": {"term": 1, "log": [1]}},
                                                 "inputs": [{"at": 0, "do": "kill", "node": "D"},
                                                            {"at": 0, "do": "kill", "node": "E"},
                                                            {"at": 1, "do": "timeout", "node": "A"},
                                                            {"at": 5, "do": "timeout", "node": "C"},
                                                            {"at": 6, "do": "timeout", "node": "C"}])"),
                testing::HasSubstr("B and C refuse to vote for A.\n"));
    EXPECT_THAT(transcript_with_equal_latency(R"("inputs": [{"at": 200, "do": "timeout", "node": "B"},
                                                  {"at": 220, "do": "members", "members": "ACDE", "one_at_a_time": false},
                                                  {"at": 220, "do": "hand_over", "to": "C"},
                                                  {"at": 270, "do": "members", "members": "ABDE", "one_at_a_time": false}])"),
                testing::Not(testing::HasSubstr("; C cannot")));
}

TEST(Stories, a_committed_configuration_says_who_has_joined_or_left) {
    const std::string transcript =
        transcript_with_equal_latency(R"("members": "ABC", "inputs": [{"at": 1, "do": "timeout", "node": "A"},
            {"at": 100, "do": "request", "client": 1, "to": "A", "op": "SET 1"}, {"at": 200, "do": "members", "members": "ABDE", "one_at_a_time": false}])");
    EXPECT_THAT(transcript, testing::HasSubstr(": D and E are joining, and C is leaving."));
    EXPECT_THAT(transcript, testing::HasSubstr(": D and E have joined, and C has left."));
}

TEST(Stories, a_further_cut_names_the_group_that_it_splits) {
    Lecture lecture = lecture_with_seed(1);
    lecture.act({sim::Isolate{4}});
    EXPECT_EQ(lecture.act({sim::Isolate{3}}).text, "D is cut off from A, B and C.");
}

TEST(Stories, a_crash_says_what_the_leader_leaves_behind) {
    const std::string write = R"("inputs": [{"at": 1, "do": "timeout", "node": "A"},
                                            {"at": 40, "do": "request", "client": 1, "to": "A", "op": "SET 1"}, )";
    EXPECT_THAT(
        transcript_with_equal_latency(write + R"({"at": 85, "do": "kill", "node": "A"}])"),
        testing::HasSubstr("SET 1 is in the logs of A, B, C, D and E, but no node has marked it as committed."));
    // No follower has heard of this leader.
    EXPECT_THAT(transcript_with_equal_latency(R"("inputs": [{"at": 1, "do": "timeout", "node": "A"},
                                                  {"at": 15, "do": "request", "client": 1, "to": "A", "op": "SET 1"},
                                                  {"at": 26, "do": "kill", "node": "A"}])"),
                testing::HasSubstr("SET 1 is in the log of A, and has not been committed."));
}

TEST(Stories, healing_says_that_messages_in_the_cut_stay_lost) {
    Lecture lecture = lecture_with_seed(1);
    lecture.step_until_quiet();
    const raft::NodeId leader = lecture.leader();
    lecture.act({sim::Isolate{leader}});
    lecture.act({sim::FireTimer{node_after(leader)}});
    EXPECT_EQ(lecture.act({sim::Heal{}}).note,
              "What was sent to C while the link was cut is lost, and will not arrive.");
}

} // namespace
