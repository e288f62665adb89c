// Logs usually begin long after the last election. Its winner is shown as the leader, as far as the lines prove it.
#include <gmock/gmock.h>

#include <set>

#include "raft/file/import/date_time.h"
#include "raft/file/text/typed_text.h"
#include "tests/file/import/conversion_helpers.h"
#include "tests/source_folder.h"
#include "tests/sweep.h"

namespace file::earlier_leaders {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

std::string log_in(const std::string& folder, const std::string& name) {
    return text_of(tests::source_folder() / "tests/file/traces" / folder / (name + ".log"));
}

// Each line begins with its second, as two digits.
Scenario trace_of(const std::vector<std::string>& lines) {
    std::string log;
    for (const std::string& line : lines)
        log += "2024/03/02 10:00:" + line + '\n';
    return converted(log);
}

// Returns the leaders that are up, such as "a 20" with their terms.
std::set<std::string> leaders_at(sim::Time time, const Scenario& scenario) {
    sim::Cursor cursor(scenario.config);
    cursor.play({}, time);
    std::set<std::string> leaders;
    for (const sim::Server& server : cursor.world().servers) {
        if (!server.up || server.node.role != raft::Role::Leader) continue;
        leaders.insert(scenario.config.imported->names.at(server.node.id) + ' ' +
                       std::to_string(server.node.current_term));
    }
    return leaders;
}

bool shows_any_leader(const Scenario& scenario) {
    return std::ranges::count(scenario.config.imported->states, raft::Role::Leader, &raft::Node::role) > 0;
}

TEST(EtcdEarlierLeader, leads_until_it_is_deposed) {
    const std::string folder = "etcd-deposed-leader";
    const Scenario scenario = converted(log_in(folder, "one") + log_in(folder, "two") + log_in(folder, "three"));
    EXPECT_THAT(leaders_at(1, scenario), ElementsAre("aaaa000000000001 20"));
    EXPECT_THAT(leaders_at(3 * sim::kSecond - 1, scenario), ElementsAre("aaaa000000000001 20"));
    EXPECT_THAT(leaders_at(3 * sim::kSecond, scenario), IsEmpty());
    EXPECT_THAT(events_in(scenario),
                testing::AllOf(Contains("A steps_down"), testing::Not(Contains("A becomes_leader"))));
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

TEST(EtcdEarlierLeader, is_shown_by_its_own_log_with_a_note_that_the_election_is_older) {
    const Conversion conversion = conversion_of(log_in("etcd-deposed-leader", "one"));
    EXPECT_THAT(leaders_at(sim::kSecond, load_trace(conversion.events)), ElementsAre("aaaa000000000001 20"));
    EXPECT_THAT(conversion.notes, Contains("the leader of term 20 was elected before its log begins"));
    EXPECT_THAT(leaders_at(1, trace_of({"01 a stepped down to follower since quorum is not active",
                                        "01 a became follower at term 7", "01 raft.node: a lost leader a at term 7"})),
                ElementsAre("a 7"));
    EXPECT_THAT(leaders_at(1, trace_of({"01 a [term 7] starts to transfer leadership to b"})), ElementsAre("a 7"));
}

TEST(EtcdEarlierLeader, leads_from_the_first_line_of_a_follower_until_it_falls_silent) {
    const Scenario scenario = trace_of({"00 peer c became active", "20 peer a became inactive",
                                        "22 b became candidate at term 8", "22 raft.node: b lost leader a at term 8",
                                        "40 a became follower at term 7", "40 newRaft a [peers: [], term: 7]"});
    EXPECT_THAT(leaders_at(1, scenario), ElementsAre("a 7"));
    EXPECT_THAT(leaders_at(20 * sim::kSecond - 1, scenario), ElementsAre("a 7"));
    EXPECT_THAT(leaders_at(20 * sim::kSecond, scenario), IsEmpty());
    EXPECT_THAT(events_in(scenario), Contains("A restart"));
}

TEST(EtcdEarlierLeader, is_not_guessed) {
    // The log begins too late to show the old term.
    EXPECT_FALSE(shows_any_leader(
        trace_of({"01 b [logterm: 7, index: 5, vote: 0] cast MsgVote for c [logterm: 7, index: 5] at term 9",
                  "01 raft.node: b lost leader a at term 9"})));
    // The candidate that a member has voted for may have lost.
    EXPECT_FALSE(
        shows_any_leader(trace_of({"01 b [logterm: 7, index: 5, vote: a] ignored MsgVote from c [logterm: 7, "
                                   "index: 5] at term 7: lease is not expired"})));
    const std::string campaign = "01 b became pre-candidate at term 7";
    const std::string loss = "01 raft.node: b lost leader a at term 7";
    EXPECT_TRUE(shows_any_leader(trace_of({campaign, loss})));
    // The leader had already stepped down.
    EXPECT_FALSE(shows_any_leader(trace_of({campaign, loss, "02 a became pre-candidate at term 7"})));
    // The members disagree.
    EXPECT_FALSE(shows_any_leader(
        trace_of({campaign, loss, "02 c became pre-candidate at term 7", "02 raft.node: c lost leader d at term 7"})));
}

TEST(EtcdEarlierLeader, is_not_taken_from_a_member_that_wakes_up_long_after_its_term) {
    const Scenario scenario =
        trace_of({"01 c [term: 3] received a MsgHeartbeat message with higher term from b [term: 9]",
                  "01 c became follower at term 9", "01 raft.node: c changed leader from a to b at term 9"});
    EXPECT_THAT(events_in(scenario), testing::Not(Contains("A is_named_leader")));
    EXPECT_THAT(leaders_at(1, scenario), ElementsAre("b 9"));
}

TEST(EtcdEarlierLeader, is_reported_by_others_until_its_own_log_begins) {
    const Scenario scenario = trace_of(
        {"00 raft.node: b elected leader a at term 4", "10 b became follower at term 5", "30 a no leader at term 6"});
    EXPECT_THAT(leaders_at(5 * sim::kSecond, scenario), ElementsAre("a 4"));
    EXPECT_THAT(leaders_at(10 * sim::kSecond, scenario), IsEmpty());
}

// The lines of all logs in a folder, each with its time, or with that of the line before.
std::vector<std::pair<sim::Time, std::string>> timed_lines(const std::string& folder, int members) {
    std::vector<std::pair<sim::Time, std::string>> lines;
    sim::Time time = 0;
    for (int member = 1; member <= members; ++member) {
        const std::string log = log_in(folder, 'm' + std::to_string(member));
        for (const std::string_view line : split_at(log, '\n')) {
            const auto date = read_date_time(line.substr(std::min(line.find("20"), line.size())));
            if (date) time = date->time + date->zone;
            lines.emplace_back(time, line);
        }
    }
    return lines;
}

void expect_same_leaders_from_any_start(const std::string& folder, int members) {
    const auto lines = timed_lines(folder, members);
    const auto since = [&](sim::Time start) {
        std::string log;
        for (const auto& [time, line] : lines) {
            if (time >= start) log += line + '\n';
        }
        return converted(log);
    };
    const auto clock_of = [](const Scenario& scenario) { return scenario.config.imported->source.clock_start.value(); };
    const Scenario whole = since(0);
    const sim::Time end = clock_of(whole) + *whole.until;
    int compared = 0;
    // The logs are cut at whole seconds, because the Raft lines of the text format have no finer times.
    const sim::Time step = tests::by_size(3, 1) * sim::kSecond;
    for (sim::Time start = clock_of(whole) / sim::kSecond * sim::kSecond; start < end - 5 * sim::kSecond;
         start += step) {
        const Scenario cut = since(start);
        EXPECT_THAT(violations_in(cut), testing::SizeIs(testing::Le(violations_in(whole).size())));
        for (sim::Time time = clock_of(cut) + sim::kSecond / 2; time < end; time += sim::kSecond) {
            ASSERT_EQ(leaders_at(time - clock_of(cut), cut), leaders_at(time - clock_of(whole), whole))
                << folder << " from " << start - clock_of(whole) << " at " << time - clock_of(whole);
            ++compared;
        }
    }
    EXPECT_GT(compared, 100);
}

TEST(EtcdEarlierLeader, is_that_of_the_whole_logs_wherever_they_begin) {
    expect_same_leaders_from_any_start("etcd-3.5", 3);
    expect_same_leaders_from_any_start("etcd-json", 4);
    expect_same_leaders_from_any_start("etcd-text", 4);
}

} // namespace
} // namespace file::earlier_leaders
