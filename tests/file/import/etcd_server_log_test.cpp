// The ordinary log of etcd servers yields terms, roles, votes and members, in every format that etcd writes.
#include <gmock/gmock.h>

#include <utility>

#include "raft/sim/capabilities.h"
#include "tests/file/import/conversion_helpers.h"

namespace file {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::StartsWith;

using Lines = std::vector<std::pair<int, std::string>>; // each with its second

// In `format`, SS stands for the second and TEXT for the message.
std::string server_log_of(const Lines& lines, const std::string& format = "raft2024/03/02 10:00:SS INFO: TEXT") {
    std::string log;
    for (const auto& [second, text] : lines)
        log += replace_all(replace_all(format, "SS", std::to_string(second)), "TEXT", text) + '\n';
    return log;
}

Lines candidate() {
    return {{10, "b2 is starting a new election at term 7"},
            {12, "b2 became candidate at term 8"},
            {12, "b2 received MsgVoteResp from b2 at term 8"},
            {12, "b2 [logterm: 7, index: 50] sent MsgVote request to a1 at term 8"},
            {12, "b2 received MsgVoteResp from a1 at term 8"},
            {12, "b2 has received 2 MsgVoteResp votes and 0 vote rejections"},
            {12, "b2 became leader at term 8"},
            {12, "raft.node: b2 elected leader b2 at term 8"}};
}

Lines voter() {
    return {{12, "a1 became follower at term 8"},
            {12, "a1 [logterm: 7, index: 49, vote: 0] cast MsgVote for b2 [logterm: 7, index: 50] at term 8"},
            {12, "raft.node: a1 elected leader b2 at term 8"}};
}

std::string startup_lines(int second, int term) {
    const std::string number = std::to_string(term);
    return server_log_of(
        {{second, "a1 switched to configuration voters=()"},
         {second, "a1 became follower at term " + number},
         {second, "newRaft a1 [peers: [], term: " + number + ", commit: 8, applied: 0, lastindex: 8, lastterm: 2]"},
         {second, "a1 switched to configuration voters=(161)"},
         {second, "a1 switched to configuration voters=(161 178) learners=(195)"}});
}

TEST(EtcdServerLog, logs_of_several_members_are_ordered_even_within_a_second) {
    const Scenario scenario = converted(server_log_of(voter()) + server_log_of(candidate()));
    EXPECT_THAT(events_in(scenario),
                ElementsAre("B adopts_term", "B starts_election", "B message_sent", "A adopts_term",
                            "A message_delivered", "A grants_vote", "B counts_vote", "B becomes_leader"));
    const sim::World world = at_end(scenario);
    EXPECT_EQ(world.servers[1].node.current_term, 8U);
    EXPECT_EQ(world.servers[0].node.leader, 1);
    EXPECT_FALSE(sim::Capabilities(world).knows_log(0)) << "the log does not follow the entries";
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

TEST(EtcdServerLog, every_format_means_the_same) {
    const Conversion expected = conversion_of(server_log_of(candidate()));
    EXPECT_THAT(expected.notes, ElementsAre(testing::StartsWith("no line lists the members")));
    const auto without_clock = [](const Conversion& conversion) {
        return replace_all(conversion.events, std::to_string(conversion.source.clock_start.value()), "");
    };
    for (const std::string format : {
             R"({"level":"info","ts":"2024-03-02T18:00:SS.000+0800","logger":"raft","msg":"TEXT"})",
             R"({"level":"info","ts":17093736SS.25,"caller":"raft/raft.go:720","msg":"TEXT"})",
             "2024-03-02T10:00:SS.915Z\tinfo\traft\traft/raft.go:720\tTEXT",
             "2024-03-02 10:00:SS.123456 I | raft: TEXT",
             "Mar  2 10:00:SS host etcd[712]: TEXT",
             R"(Mar 02 10:00:59 host etcd[712]: {"level":"info","ts":"2024-03-02T10:00:SS.5Z","msg":"TEXT"})",
             R"({"MESSAGE":"TEXT","__REALTIME_TIMESTAMP":"17093736SS000000"})",
             R"({"log":"{\"level\":\"info\",\"ts\":\"2024-03-02T10:00:SS.5Z\",\"msg\":\"TEXT\"}\n"})",
         }) {
        EXPECT_EQ(without_clock(conversion_of(server_log_of(candidate(), format))), without_clock(expected)) << format;
    }
}

TEST(EtcdServerLog, keeps_the_time_of_day_that_its_lines_show) {
    const auto clock_of = [](const std::string& format) {
        return conversion_of(server_log_of(voter(), format)).source.clock_start.value();
    };
    EXPECT_EQ(clock_of("2024-03-02T18:00:SS+0800 TEXT"), clock_of("2024-03-02T18:00:SSZ TEXT"));
    EXPECT_EQ(clock_of("Mar  2 00:01:SS TEXT") % (86'400 * sim::kSecond), 72 * sim::kSecond);
    EXPECT_FALSE(conversion_of(server_log_of(voter(), "TEXT")).source.clock_start);
}

TEST(EtcdServerLog, other_lines_are_counted) {
    EXPECT_THAT(conversion_of("listening for peers\n" + server_log_of(voter()) + "\nslow fdatasync\n").notes,
                ElementsAre("2 lines were not understood", testing::StartsWith("no line lists the members")));
}

TEST(EtcdServerLog, shows_restarts_and_members_also_if_the_older_file_comes_last) {
    const Scenario scenario = converted(startup_lines(50, 8) + startup_lines(10, 7) + server_log_of(voter()));
    EXPECT_EQ(std::ranges::count(events_in(scenario), "A restart"), 1);
    EXPECT_THAT(violations_in(scenario), IsEmpty());
    const raft::Node node = at_end(scenario).servers[0].node;
    EXPECT_EQ(node.configuration.members, raft::NodeSet::first(2));
    EXPECT_EQ(node.target_members, raft::NodeSet::first(3)) << "C is a learner";
}

TEST(EtcdServerLog, term_may_be_lost_only_before_it_is_stored) {
    const std::string campaigns = startup_lines(10, 7) + server_log_of({{11, "a1 became candidate at term 8"}});
    EXPECT_THAT(violations_in(converted(campaigns + startup_lines(20, 7))), IsEmpty());
    const std::string answered = campaigns + server_log_of({{12, "a1 received MsgVoteResp from b2 at term 8"}});
    EXPECT_THAT(violations_in(converted(answered + startup_lines(20, 7))), Contains(StartsWith("terms_only_grow")));
}

TEST(EtcdServerLog, pre_vote_is_no_vote) {
    const std::string request =
        "a1 [logterm: 7, index: 49, vote: b2] cast MsgVote for c3 [logterm: 7, index: 50] at term 8";
    EXPECT_THAT(violations_in(converted(server_log_of(voter()) +
                                        server_log_of({{13, replace_all(request, "MsgVote", "MsgPreVote")}}))),
                IsEmpty());
    EXPECT_THAT(violations_in(converted(server_log_of(voter()) + server_log_of({{13, request}}))),
                ElementsAre(StartsWith("one_vote_per_term")));
}

TEST(EtcdServerLog, member_that_has_nothing_to_write_is_not_silent) {
    const sim::World world = at_end(converted(server_log_of(candidate()) + server_log_of(voter()) +
                                              server_log_of({{59, "a1 no leader at term 8"}})));
    EXPECT_TRUE(world.servers[1].up);
}

TEST(EtcdServerLog, members_that_lose_each_other_both_run) {
    const std::string leader = server_log_of(candidate()) + server_log_of({{20, "rafthttp: peer a1 became inactive"}});
    EXPECT_TRUE(at_end(converted(leader + server_log_of(voter()))).servers[0].silent);
    const sim::World world =
        at_end(converted(leader + server_log_of(voter()) + server_log_of({{22, "rafthttp: peer b2 became inactive"}})));
    EXPECT_TRUE(world.servers[0].up && world.servers[1].up);
}

TEST(EtcdServerLog, restart_within_a_second_leaves_the_member_running) {
    const std::string stops =
        startup_lines(10, 7) + server_log_of({{20, "received terminated signal, shutting down..."}});
    EXPECT_FALSE(at_end(converted(stops)).servers[0].up);
    EXPECT_TRUE(at_end(converted(stops + startup_lines(20, 7))).servers[0].up);
}

TEST(EtcdServerLog, of_months_yields_its_last_days) {
    const std::string log = "raft2024/01/02 10:00:00 INFO: a1 became follower at term 2\n" + server_log_of(voter());
    EXPECT_EQ(conversion_of(log).events, conversion_of(server_log_of(voter())).events);
    EXPECT_THAT(conversion_of(log).notes, ElementsAre(testing::HasSubstr("older lines are left out: 1"),
                                                      testing::StartsWith("no line lists the members")));
}

} // namespace
} // namespace file
