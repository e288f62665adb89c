// Existing log formats are converted to valid events, and nothing is invented.
#include "raft/file/import/foreign_log.h"

#include <gmock/gmock.h>

#include "raft/file/text/command_text.h"
#include "raft/sim/capabilities.h"
#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

Scenario converted(const std::string& log) {
    const auto kind = detect_log_format(log);
    if (!kind) {
        ADD_FAILURE() << "not recognised: " << log;
        return {};
    }
    const ConversionResult events = convert(*kind, log);
    if (const auto* problem = std::get_if<Problem>(&events)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    return load_trace(std::get<std::string>(events));
}

std::string conversion_error(ForeignLog kind, const std::string& log) {
    const ConversionResult events = convert(kind, log);
    const auto* problem = std::get_if<Problem>(&events);
    return problem == nullptr ? "was converted" : problem->location + ": " + problem->message;
}

TEST(Dslogs, become_terms_votes_roles_and_logs) {
    const Scenario scenario = converted(R"(Test (3A): initial election ...
001000 TIMR S1 Converting to Candidate, calling election T:1
001000 PERS S1 Saved State T:1 VF:1
001012 VOTE S0 Granting Vote to S1 at T1
001013 PERS S0 Saved State T:1 VF:1
001020 VOTE S1 <- S0 Got vote
001021 LEAD S1 Achieved Majority for T1 (2), converting to Leader
001022 LOG1 S1 -> S2 Sending PLI: 0 PLT: 0 N: 0 LC: 0 - []
001030 LOG2 S1 Saved Log (-1, 0) [{<nil> 0} {101 1}]
001031 TIMR S2 some words of no meaning
)");
    EXPECT_THAT(events_in(scenario), ElementsAre("B starts_election", "A adopts_term", "A grants_vote", "B counts_vote",
                                                 "B becomes_leader", "B message_sent", "B appends_request"));
    const sim::World world = at_end(scenario);
    ASSERT_EQ(world.node_count(), 3);
    EXPECT_EQ(world.servers[1].node.role, raft::Role::Leader);
    EXPECT_EQ(world.servers[0].node.voted_for, 1);
    EXPECT_EQ(raft::foreign_command_text(world.servers[1].node.log.at(1).command), "101");
    EXPECT_EQ(scenario.until, 3 * sim::kMillisecond) << "times are tenths of a millisecond";
    EXPECT_EQ(scenario.name, "Test (3A): initial election");
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

TEST(Dslogs, dummy_entry_may_replace_a_snapshot) {
    const Scenario scenario = converted(R"(001000 LEAD S0 Converting to Leader T:1
001010 PERS S0 Saved Log (-1, 0) [{<nil> 0} {101 1} {102 1} {103 1}]
001020 CMIT S0 CI:3
001030 PERS S0 Saved Log (2, 1) [{<nil> 1} {103 1}]
)");
    EXPECT_EQ(at_end(scenario).servers[0].node.log.last_index(), 3U);
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

TEST(Dslogs, log_of_several_tests_yields_the_one_that_failed) {
    const auto test = [](const std::string& name, int term) {
        return "Test (3A): " + name + " ...\n001000 PERS S0 Saved State T:" + std::to_string(term) + " VF:0\n";
    };
    const std::string passed = "  ... Passed --   3.5  3   88   24106    0\n";
    const Scenario scenario =
        converted(test("one", 7) + passed + test("two", 3) + "--- FAIL: TestTwo (2.1s)\n" + test("three", 1) + passed);
    EXPECT_EQ(scenario.name, "Test (3A): two");
    EXPECT_EQ(at_end(scenario).servers[0].node.current_term, 3U);
}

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
                                        line("004", "ApplyConfChange", R"([["2","3","4"],["1","2","3"]])") +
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
    return etcd_line("001", etcd_event("InitState", 1, "Follower", R"("term":7,"vote":"0","commit":0)", 0)) +
           etcd_line("002", etcd_event("BecomeCandidate", 2, "Candidate", R"("term":8,"vote":"2","commit":0)", 0)) +
           etcd_line("003", etcd_event("BecomeLeader", 2, "Leader", R"("term":8,"vote":"2","commit":0)", 0));
}

std::string replace_all(std::string text, std::string_view from, std::string_view to) {
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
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

constexpr std::string_view kTlc = R"(Error: Invariant ElectionSafety is violated.
Error: The behavior up to this point is:
State 1: <Initial predicate>
/\ messages = << >>
/\ log = (n1 :> <<>> @@ n2 :> <<>> @@ n3 :> << >>)
/\ state = (n1 :> Follower @@ n2 :> Follower @@ n3 :> Follower)
/\ commitIndex = (n1 :> 0 @@ n2 :> 0 @@ n3 :> 0)
/\ currentTerm = (n1 :> 1 @@ n2 :> 1 @@ n3 :> 1)
/\ votedFor = (n1 :> Nil @@ n2 :> Nil @@ n3 :> Nil)

State 2: <Timeout(n1) line 10, col 5 to line 20, col 50 of module raft>
/\ messages = << >>
/\ log = (n1 :> <<>> @@ n2 :> <<>> @@ n3 :> << >>)
/\ state = (n1 :> Candidate @@ n2 :> Follower @@ n3 :> Follower)
/\ commitIndex = (n1 :> 0 @@ n2 :> 0 @@ n3 :> 0)
/\ currentTerm = (n1 :> 2 @@ n2 :> 1 @@ n3 :> 1)
/\ votedFor = (n1 :> Nil @@ n2 :> Nil @@ n3 :> Nil)

State 3: <RequestVote(n1,n2) line 30, col 5 to line 40, col 50 of module raft>
/\ messages = ( [ mtype |-> RequestVoteRequest,
    mterm |-> 2,
    mlastLogTerm |-> 0,
    mlastLogIndex |-> 0,
    msource |-> n1,
    mdest |-> n2 ] :>
      1 )
/\ log = (n1 :> <<>> @@ n2 :> <<>> @@ n3 :> << >>)
/\ state = (n1 :> Candidate @@ n2 :> Follower @@ n3 :> Follower)
/\ commitIndex = (n1 :> 0 @@ n2 :> 0 @@ n3 :> 0)
/\ currentTerm = (n1 :> 2 @@ n2 :> 1 @@ n3 :> 1)
/\ votedFor = (n1 :> Nil @@ n2 :> Nil @@ n3 :> Nil)

State 4: <Receive(n2) line 50, col 5 to line 60, col 50 of module raft>
/\ messages = ( [ mtype |-> RequestVoteRequest,
    mterm |-> 2,
    mlastLogTerm |-> 0,
    mlastLogIndex |-> 0,
    msource |-> n1,
    mdest |-> n2 ] :>
      0 )
/\ log = (n1 :> <<[term |-> 2, value |-> v1]>> @@ n2 :> <<>> @@ n3 :> << >>)
/\ state = (n1 :> Leader @@ n2 :> Follower @@ n3 :> Follower)
/\ commitIndex = (n1 :> 0 @@ n2 :> 0 @@ n3 :> 0)
/\ currentTerm = (n1 :> 2 @@ n2 :> 2 @@ n3 :> 1)
/\ votedFor = (n1 :> n1 @@ n2 :> n1 @@ n3 :> Nil)
)";

TEST(TlcTrace, becomes_steps_of_nodes_and_messages) {
    const Scenario scenario = converted(std::string(kTlc));
    EXPECT_EQ(scenario.name, "TLC: Invariant ElectionSafety is violated.");
    EXPECT_THAT(events_in(scenario), Contains("A starts_election"));
    EXPECT_THAT(events_in(scenario), Contains("A message_sent"));
    EXPECT_THAT(events_in(scenario), Contains("B message_delivered"));
    EXPECT_THAT(events_in(scenario), Contains("B grants_vote"));
    const sim::World world = at_end(scenario);
    ASSERT_EQ(world.node_count(), 3);
    EXPECT_EQ(world.servers[0].node.role, raft::Role::Leader);
    EXPECT_EQ(world.servers[1].node.voted_for, 0);
    EXPECT_EQ(raft::foreign_command_text(world.servers[0].node.log.at(1).command), "v1");
    EXPECT_EQ(world.servers[2].node.current_term, 1U);
}

TEST(ForeignLog, copy_from_a_web_page_converts_the_same) {
    const std::string dslogs = "001000 PERS S0 Saved State T:1 VF:1\n001010 PERS S1 Saved State T:3 VF:1\n";
    for (const std::string& log : {dslogs, std::string(kTlc)}) {
        const Scenario clean = converted(log);
        EXPECT_EQ(converted(replace_all(log, " ", "\u00A0")).config, clean.config) << log;
        EXPECT_EQ(converted(replace_all("\n" + log, "\n", "\n\u00A0 ")).config, clean.config) << "indented: " << log;
    }
    EXPECT_EQ(converted(replace_all(dslogs, " PERS ", "\tPERS\t")).config, converted(dslogs).config);
}

TEST(CopiedText, unrelated_text_is_distinguished_from_a_malformed_run) {
    for (const char* text : {"", "see you at four", "https://raft.github.io", "Raft\n\nLeaders and terms"})
        EXPECT_FALSE(looks_like_run(text)) << text;
    for (const char* text :
         {R"({ "raftarium": 1, "nodes": 99 })", R"([{ "event": "cluster" }])",
          "Copy this:\n```\n{ \"raftarium\": 1, }\n```", "001000 TIMR S1 hello", "State 1: <Init>"}) {
        EXPECT_TRUE(looks_like_run(text)) << text;
    }
}

TEST(TlcTrace, ignores_output_after_the_last_state) {
    const Scenario clean = converted(std::string(kTlc));
    for (const std::string separator : {"\n", " \n"})
        EXPECT_EQ(converted(std::string(kTlc) + separator + "42 states generated, 7 distinct states found.\n").config,
                  clean.config);
}

TEST(ForeignLog, wrong_format_is_rejected_with_what_was_expected) {
    EXPECT_FALSE(detect_log_format("{\"level\":\"info\",\"msg\":\"entering follower state\"}\nhello\n"));
    EXPECT_FALSE(detect_log_format(""));
    EXPECT_THAT(conversion_error(ForeignLog::Dslogs, "hello"), HasSubstr("expected lines such as"));
    EXPECT_THAT(conversion_error(ForeignLog::Dslogs, "001000 TIMR S1 hello"), HasSubstr("expected some of those"));
    EXPECT_THAT(conversion_error(ForeignLog::Etcd, "hello"), HasSubstr("expected an object"));
    EXPECT_THAT(conversion_error(ForeignLog::Etcd, "{\"nid\":"), HasSubstr("line 1, column 8: unexpected end"));
    EXPECT_THAT(conversion_error(ForeignLog::Tlc, "hello"), HasSubstr("expected \"State 1"));
    EXPECT_THAT(conversion_error(ForeignLog::Tlc, "State 1: <Init>\n/\\ x = 1\n"), HasSubstr("currentTerm"));
}

} // namespace
} // namespace file
