// The state trace of etcd's raft. The order of events is that of raft.go in version 3.6.
#include <gmock/gmock.h>

#include "raft/file/text/command_text.h"
#include "raft/sim/capabilities.h"
#include "tests/file/import/conversion_helpers.h"

namespace file {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

std::string etcd_line(const std::string& seconds, const std::string& event) {
    return R"({"level":"debug","ts":17.)" + seconds + R"(,"msg":"trace","tag":"trace","event":{)" + event + "}}\n";
}

std::string etcd_event(const std::string& name, int node, const std::string& role, const std::string& state, int log,
                       const std::string& extra_fields = "") {
    return R"("name":")" + name + R"(","nid":")" + std::to_string(node) + R"(","state":{)" + state +
           R"(},"role":"State)" + role + R"(","log":)" + std::to_string(log) + R"(,"conf":[["1","2","3"],[]])" +
           extra_fields;
}

TEST(EtcdStateTrace, becomes_states_and_messages) {
    const std::string voted = R"("term":2,"vote":"2","commit":0)";
    const std::string message =
        R"(,"msg":{"type":"MsgApp","term":2,"from":"2","to":"1","entries":1,"logTerm":0,"index":0,"commit":0,"vote":"0","reject":false,"rejectHint":0})";
    const std::string answer =
        R"(,"msg":{"type":"MsgAppResp","term":2,"from":"1","to":"2","entries":0,"logTerm":0,"index":1,"commit":0,"vote":"0","reject":false,"rejectHint":0})";
    const Scenario scenario =
        converted(etcd_line("001", etcd_event("InitState", 1, "Follower", R"("term":0,"vote":"0","commit":0)", 0)) +
                  etcd_line("002", etcd_event("BecomeCandidate", 2, "Candidate", voted, 0)) +
                  etcd_line("004", etcd_event("BecomeLeader", 2, "Leader", voted, 0)) +
                  etcd_line("003", etcd_event("Ready", 1, "Follower", voted, 0)) + // nodes write concurrently
                  etcd_line("005", etcd_event("SendAppendEntriesRequest", 2, "Leader", voted, 1, message)) +
                  etcd_line("009", etcd_event("ReceiveAppendEntriesRequest", 1, "Follower", voted, 0, message)) +
                  etcd_line("010", etcd_event("SendAppendEntriesResponse", 1, "Follower", voted, 1, answer)));
    EXPECT_THAT(events_in(scenario), ElementsAre("B starts_election", "A adopts_term", "A grants_vote",
                                                 "B becomes_leader", "B appends_request", "B message_sent",
                                                 "A message_delivered", "A appends_entries", "A message_sent"));
    const sim::World world = at_end(scenario);
    EXPECT_EQ(world.servers[0].node.log.term_at(1), 2U) << "the leader appended it in its own term";
    EXPECT_FALSE(sim::Capabilities(world).knows_state(2));
    EXPECT_EQ(scenario.until, 9 * sim::kMillisecond);
}

TEST(EtcdStateTrace, follows_membership_changes) {
    const std::string leader_state = R"("term":2,"vote":"2","commit":1)";
    const auto line = [&](const std::string& at, const std::string& name, const std::string& conf,
                          const std::string& extra_fields = "") {
        return etcd_line(at, R"("name":")" + name + R"(","nid":"2","role":"StateLeader","log":1,"state":{)" +
                                 leader_state + R"(},"conf":)" + conf + extra_fields);
    };
    const std::string add_learner = R"(,"prop":{"cc":{"changes":[{"nid":"4","action":"AddLearner"}]}})";
    const Scenario scenario = converted(line("001", "BecomeLeader", R"([["1","2","3"],[]])") +
                                        line("002", "ChangeConf", R"([["1","2","3"],[]])", add_learner) +
                                        line("003", "ApplyConfChange", R"([["1","2","3"],[]])") +
                                        line("004", "Ready", R"([["2","3","4"],["1","2","3"]])") +
                                        line("005", "Ready", R"([["2","3","4"],[]])"));
    const auto nodes = [](const std::string& names) { return *parse_nodes(names, 4); };
    sim::Cursor cursor(scenario.config);
    cursor.play({}, 2 * sim::kMillisecond);
    EXPECT_EQ(sim::configuration_of(cursor.world()), (raft::Configuration{nodes("ABC"), {}}));
    EXPECT_TRUE(replicates_to(cursor.world().servers[1].node, 3)) << "D is a learner";
    cursor.play({}, 3 * sim::kMillisecond);
    EXPECT_EQ(sim::configuration_of(cursor.world()), (raft::Configuration{nodes("BCD"), nodes("ABC")}));
    cursor.play({}, 4 * sim::kMillisecond);
    EXPECT_EQ(sim::configuration_of(cursor.world()), (raft::Configuration{nodes("BCD"), {}}));
}

// Three lines with numbers that other tools may write differently.
std::string etcd_trace() {
    return etcd_line("001", etcd_event("Ready", 1, "Follower", R"("term":7,"vote":"0","commit":0)", 0)) +
           etcd_line("002", etcd_event("BecomeCandidate", 2, "Candidate", R"("term":8,"vote":"2","commit":0)", 0)) +
           etcd_line("003", etcd_event("BecomeLeader", 2, "Leader", R"("term":8,"vote":"2","commit":0)", 0));
}

TEST(EtcdStateTrace, accepts_json_as_other_tools_rewrite_it) {
    const std::string trace = etcd_trace();
    const Scenario clean = converted(trace);
    ASSERT_EQ(at_end(clean).servers[1].node.current_term, 8U);
    const std::string one_list = "[" + replace_all(trace, "}}\n", "}},\n") + "]";
    for (const std::string& text :
         {replace_all(trace, "\"term\":8", "\"term\":8.0"), replace_all(trace, "\"term\":8", "\"term\":\"8\""),
          replace_all(trace, "\"nid\":\"2\"", "\"nid\":2"), replace_all(trace, "}}\n", "}},\n"), one_list,
          replace_all(trace, ",\"", ",\n  \""), replace_all(one_list, ",\"", ",\r\n\u00A0\u00A0\""),
          "=== RUN   TestIt\n[INFO] it's \"on\n" + trace,
          trace + R"({"level":"debug","ts":17.004,"event":{"nid":"1","sta)"}) {
        const Scenario actual = converted(text);
        EXPECT_EQ(actual.config, clean.config) << text;
    }
}

TEST(EtcdStateTrace, non_numeric_value_is_rejected_with_its_location) {
    EXPECT_EQ(
        conversion_error(ForeignLog::Etcd, replace_all(etcd_trace(), "\"term\":8", "\"term\":\"x\"")).substr(0, 38),
        "line 2: event.state.term: is \"x\", expe");
}

struct State {
    int term = 0;
    int vote = 0;
    int commit = 0;
    int log = 0;
};

struct Message {
    std::string type;
    int from = 0;
    int to = 0;
    int term = 0;
    int index = 0;
    int entries = 0;
};

std::string event(const std::string& name, int node, const std::string& role, State state,
                  const Message& message = {}) {
    using std::to_string;
    const std::string fields = R"(,"msg":{"type":")" + message.type + R"(","from":")" + to_string(message.from) +
                               R"(","to":")" + to_string(message.to) + R"(","term":)" + to_string(message.term) +
                               R"(,"index":)" + to_string(message.index) + R"(,"entries":)" +
                               to_string(message.entries) + '}';
    const std::string hard_state = R"("term":)" + to_string(state.term) + R"(,"vote":")" + to_string(state.vote) +
                                   R"(","commit":)" + to_string(state.commit);
    return '{' + etcd_event(name, node, role, hard_state, state.log, message.type.empty() ? "" : fields) + "}\n";
}

std::string start(int node, State stored) {
    return event("InitState", node, "Follower", {.log = stored.log}) +
           event("ApplyConfChange", node, "Follower", {.log = stored.log}) +
           event("BecomeFollower", node, "Follower", stored) + event("Ready", node, "Follower", stored);
}

TEST(EtcdStateTrace, restart_keeps_the_stored_state) {
    const Scenario scenario = converted(start(1, {4, 2, 3, 5}) + start(1, {4, 2, 3, 5}));
    EXPECT_EQ(std::ranges::count(events_in(scenario), "A restart"), 1);
    EXPECT_THAT(violations_in(scenario), IsEmpty());
    const raft::Node node = at_end(scenario).servers[0].node;
    EXPECT_EQ(node.current_term, 4U);
    EXPECT_EQ(node.voted_for, 1);
    EXPECT_EQ(node.commit_index, 3U);
}

TEST(EtcdStateTrace, restart_may_undo_only_what_was_not_yet_stored) {
    const State old_state{4, 2, 3, 5};
    const State voted{5, 3, 3, 5};
    const Message vote{"MsgVoteResp", 1, 3, 5};
    const std::string ready = event("Ready", 1, "Follower", voted);
    const std::string before =
        start(1, old_state) + event("SendRequestVoteResponse", 1, "Follower", voted, vote) + ready;
    EXPECT_THAT(violations_in(converted(before + start(1, old_state))), IsEmpty());
    EXPECT_THAT(conversion_of(before + start(1, old_state)).notes, ElementsAre(StartsWith("2 lines are left out")));
    for (const std::string& evidence : {ready, event("ReceiveRequestVoteResponse", 3, "Candidate", voted, vote)}) {
        EXPECT_THAT(violations_in(converted(before + evidence + start(1, old_state))),
                    Contains(StartsWith("terms_only_grow")));
    }
}

TEST(EtcdStateTrace, candidate_stays_one_in_its_next_term) {
    const Scenario scenario =
        converted(event("BecomeCandidate", 1, "Candidate", {2, 1}) + event("BecomeCandidate", 1, "Candidate", {3, 1}));
    EXPECT_THAT(events_in(scenario), ElementsAre("A starts_election", "A starts_election"));
}

// Node 1 has three entries of term 1 that were never committed. Node 2 commits two of term 2, which node 3 has too.
std::string deposed_leader() {
    return event("BecomeLeader", 1, "Leader", {1, 1, 0, 0}) + event("Ready", 1, "Leader", {1, 1, 0, 3}) +
           event("BecomeLeader", 2, "Leader", {2, 2, 0, 0}) + event("Ready", 2, "Leader", {2, 2, 0, 2}) +
           event("Commit", 2, "Leader", {2, 2, 2, 2}) + event("BecomeFollower", 1, "Follower", {2, 0, 0, 3});
}

TEST(EtcdStateTrace, restored_snapshot_replaces_the_whole_log) {
    const Scenario scenario =
        converted(deposed_leader() +
                  event("ReceiveAppendEntriesRequest", 1, "Follower", {2, 0, 0, 3}, {"MsgSnap", 2, 1, 2, 0, 2}) +
                  event("ApplyConfChange", 1, "Follower", {2, 0, 2, 2}) +
                  event("SendAppendEntriesResponse", 1, "Follower", {2, 0, 2, 2}, {"MsgAppResp", 1, 2, 2, 2}));
    EXPECT_THAT(violations_in(scenario), IsEmpty());
    const raft::Node node = at_end(scenario).servers[0].node;
    EXPECT_EQ(node.snapshot.last_index(), 2U);
    EXPECT_EQ(node.log.last_index(), 2U);
}

TEST(EtcdStateTrace, entries_of_unknown_terms_replace_known_ones) {
    const Scenario scenario =
        converted(deposed_leader() +
                  event("ReceiveAppendEntriesRequest", 1, "Follower", {2, 0, 0, 3}, {"MsgApp", 2, 1, 2, 0, 2}) +
                  event("SendAppendEntriesResponse", 1, "Follower", {2, 0, 2, 2}, {"MsgAppResp", 1, 2, 2, 2}));
    EXPECT_THAT(violations_in(scenario), IsEmpty()) << "the trace lacks the sending, and so the terms";
    EXPECT_EQ(at_end(scenario).servers[0].node.log.term_at(1), 0U);
}

TEST(EtcdStateTrace, is_preferred_to_the_server_log_around_it) {
    const std::string log = "raft2024/03/02 10:00:03 INFO: 1 became follower at term 9\n" + start(1, {4, 2, 3, 5});
    EXPECT_EQ(at_end(converted(log)).servers[0].node.current_term, 4U);
    EXPECT_THAT(conversion_of(log).notes, ElementsAre(HasSubstr("1 line was not understood")));
    EXPECT_THAT(events_in(converted(log)), Not(Contains("A restart")));
}

} // namespace
} // namespace file
