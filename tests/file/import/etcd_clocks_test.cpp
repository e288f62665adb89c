// If the clocks of two members' logs differ, a note says so, and nothing is judged across the logs. A member that is
// only late never gets that note.
#include <gmock/gmock.h>

#include "raft/check/trace_evidence.h"
#include "tests/file/import/conversion_helpers.h"
#include "tests/source_folder.h"

namespace file::clocks {
namespace {

using testing::StartsWith;

std::string log_in(const std::string& folder, const std::string& name) {
    return text_of(tests::source_folder() / "tests/file/traces" / folder / (name + ".log"));
}

// Returns the amount in the note, or "" if there is no such note.
std::string difference_in(const std::string& log) {
    const sim::TraceSource source = conversion_of(log).source;
    const bool has_note = !source.notes.empty() && source.notes.front().id == "clocks_differ";
    EXPECT_EQ(source.doubts_leaders, has_note);
    return has_note ? source.notes.front().values.at(1) : "";
}

// Candidate a wins term 8 with the vote of b.
std::string election_at(const std::string& time) {
    return replace_all(
        "@ a became candidate at term 8\n@ a received MsgVoteResp from b at term 8\n"
        "@ a became leader at term 8\n",
        "@", "2024-03-02T" + time);
}

std::string line_at(const std::string& time, const std::string& text) {
    return "2024-03-02T" + time + ' ' + text + '\n';
}

std::string vote_at(const std::string& time, const std::string& voter) {
    return line_at(time,
                   voter + " [logterm: 7, index: 5, vote: 0] cast MsgVote for a [logterm: 7, index: 5] at term 8");
}

TEST(EtcdClocks, that_differ_are_named_and_exclude_election_safety) {
    const Conversion conversion = conversion_of(log_in("etcd-time-zones", "east") + log_in("etcd-time-zones", "west"));
    EXPECT_THAT(conversion.notes.at(0),
                StartsWith("the clocks of two logs (aaaa000000000001, bbbb000000000002) differ by about 3 h,"));
    EXPECT_FALSE(check::can_judge(check::Property::ElectionSafety, load_trace(conversion.events).config));
}

TEST(EtcdClocks, are_compared_in_utc_if_the_lines_name_their_zones) {
    EXPECT_EQ(difference_in(election_at("10:00:00Z") + vote_at("15:45:00+05:45", "b")), "");
    EXPECT_EQ(difference_in(election_at("10:00:00Z") + vote_at("15:45:00", "b")), "5 h 45 min");
    EXPECT_EQ(difference_in(election_at("10:00:00") + vote_at("09:53:00", "b")), "7 min");
    EXPECT_EQ(difference_in(election_at("10:00:00") + vote_at("10:00:20", "b")), "");
}

TEST(EtcdClocks, agree_if_a_member_learns_of_a_term_hours_later) {
    const std::string election = election_at("10:00:00") + vote_at("10:00:00", "b");
    const std::string returns = line_at("13:00:00", "c became follower at term 8") +
                                line_at("13:00:00", "raft.node: c elected leader a at term 8");
    EXPECT_EQ(difference_in(election + line_at("13:00:00", "newRaft c [peers: [], term: 7]") + returns), "");
    EXPECT_EQ(difference_in(election + line_at("11:00:00", "c became pre-candidate at term 7") + returns), "");
}

TEST(EtcdClocks, agree_if_a_late_voter_may_have_been_frozen) {
    const std::string election = election_at("10:00:00");
    EXPECT_EQ(difference_in(election + vote_at("13:07:00", "c")), "");
    EXPECT_EQ(difference_in(election + line_at("10:00:05", "peer c became inactive") + vote_at("13:00:00", "c")), "");
    EXPECT_EQ(difference_in(election + vote_at("13:00:00", "c")), "3 h");
    EXPECT_EQ(difference_in(election + line_at("12:00:00", "c no leader at term 7") + vote_at("13:07:00", "c")),
              "3 h 7 min");
}

TEST(EtcdClocks, agree_if_a_restored_cluster_uses_a_term_again) {
    const auto restore = [](const std::string& id) {
        return line_at("10:30:00", "newRaft " + id + " [peers: [a,b], term: 1]");
    };
    const std::string first_vote = vote_at("10:00:00", "b");
    EXPECT_EQ(
        difference_in(restore("a") + election_at("11:00:00") + first_vote + restore("b") + vote_at("11:00:00", "b")),
        "");
    EXPECT_EQ(difference_in(restore("a") + election_at("11:04:00") + first_vote), "");
}

TEST(EtcdClocks, that_differ_unnoticed_make_no_rival_of_a_leader_from_before_a_restore) {
    const auto restore = [](const std::string& time, const std::string& id) {
        return line_at(time, "newRaft " + id + " [peers: [a,b,c], term: 1]");
    };
    const std::string new_leader = restore("10:00:00", "a") + line_at("10:00:02", "a became leader at term 2");
    const std::string other_leader = line_at("10:07:00", "b became leader at term 2");
    const auto has_rivals = testing::Contains(StartsWith("election_safety"));
    EXPECT_THAT(violations_in(converted(new_leader + other_leader)), testing::Not(has_rivals));
    EXPECT_THAT(violations_in(converted(new_leader + other_leader + restore("10:20:00", "b"))),
                testing::Not(has_rivals));
    EXPECT_THAT(violations_in(converted(new_leader + restore("10:00:00", "b") + other_leader)), has_rivals);
}

TEST(EtcdClocks, of_real_logs_differ_only_if_one_is_shifted) {
    struct Logs {
        std::string folder;
        std::string time; // the beginning of all its times
        std::map<std::string, std::string> shifts;
    };
    for (const auto& [folder, time, shifts] : {
             Logs{"etcd-3.5", "T19:0", {{"T19:3", "30 min"}, {"T18:3", "30 min"}, {"T20:0", "1 h"}, {"T11:0", "8 h"}}},
             Logs{"etcd-json", "T23:0", {{"T23:3", "30 min"}, {"T22:0", "1 h"}, {"T15:0", "8 h"}}},
             Logs{"etcd-text", " 15:5", {{" 15:2", "30 min"}, {" 16:5", "1 h"}, {" 23:5", "8 h"}, {" 07:5", "8 h"}}},
             Logs{"etcd-restore",
                  " 11:4",
                  {{" 12:4", "1 h"}, {" 03:4", "8 h"}, {" 11:3", "10 min"}, {" 13:5", "2 h 10 min"}}},
         }) {
        const std::vector logs{log_in(folder, "m1"), log_in(folder, "m2"), log_in(folder, "m3")};
        EXPECT_EQ(difference_in(logs[0] + logs[1] + logs[2]), "") << folder;
        for (const auto& [shifted_time, amount] : shifts) {
            for (std::size_t member = 0; member < logs.size(); ++member) {
                std::vector shifted = logs;
                shifted[member] = replace_all(logs[member], time, shifted_time);
                EXPECT_EQ(difference_in(shifted[0] + shifted[1] + shifted[2]), amount) << folder << ' ' << member;
            }
        }
    }
}

TEST(EtcdClocks, that_differ_leave_only_what_each_log_shows_by_itself) {
    const Scenario scenario = converted(log_in("etcd-3.5", "m1") + log_in("etcd-3.5", "m2") +
                                        replace_all(log_in("etcd-3.5", "m3"), "T19:", "T20:"));
    EXPECT_THAT(violations_in(scenario), testing::Contains(StartsWith("entries_lost")));
    EXPECT_THAT(events_in(scenario), testing::Not(testing::Contains(testing::EndsWith("falls_silent"))));
}

} // namespace
} // namespace file::clocks
