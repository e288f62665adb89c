// Existing log formats are converted to valid events, and nothing is invented.
#include "raft/file/import/foreign_log.h"

#include <gmock/gmock.h>

#include "raft/sim/capabilities.h"
#include "tests/file/import/conversion_helpers.h"
#include "tests/source_folder.h"

namespace file {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

TEST(Dslogs, lines_convert_to_terms_votes_roles_and_logs) {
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

TEST(Dslogs, dummy_entry_may_stand_for_a_snapshot) {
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

TEST(Dslogs, tests_are_told_apart_by_every_kind_of_heading) {
    for (const std::string heading : {"=== RUN   Test", "Test: ", "Test (4A): "}) {
        const std::string log =
            heading + "One\n001000 LEAD S0 becomes leader T:5\n" + heading + "Two\n151000 LEAD S0 becomes leader T:1\n";
        EXPECT_THAT(violations_in(converted(log)), IsEmpty()) << heading;
        EXPECT_THAT(conversion_of(log).notes,
                    ElementsAre(testing::AllOf(StartsWith("contains 2 tests, which were all checked; the last is used"),
                                               testing::EndsWith("Two"))));
    }
}

TEST(Dslogs, vote_without_a_term_is_no_evidence_of_a_second_vote) {
    const auto log = [](const std::string& second_term, const std::string& second_vote) {
        return "001000 ROLE S2 --> Follower at Term 3\n001001 VOTE S2 votes for S0\n005000 ROLE S2 " + second_term +
               "\n005001 VOTE S2 " + second_vote + "\n009000 LEAD S1 T4 becomes leader\n";
    };
    const std::string known = log("--> Follower at Term 4", "votes for S1");
    EXPECT_THAT(events_in(converted(known)),
                ElementsAre("C adopts_term", "C grants_vote", "C adopts_term", "C grants_vote", "B becomes_leader"));
    EXPECT_THAT(conversion_of(known).notes, IsEmpty());
    const std::string unknown = log("enters epoch 4", "votes for S1");
    EXPECT_THAT(violations_in(converted(unknown)), IsEmpty());
    EXPECT_THAT(conversion_of(unknown).notes, ElementsAre("2 lines were not understood"));
    EXPECT_THAT(violations_in(converted(log("idles", "votes for S1 at T3"))),
                ElementsAre(StartsWith("one_vote_per_term")));
}

TEST(Dslogs, refusal_is_no_vote) {
    for (const std::string refusal : {"Not granting vote to S1 at T3", "Rejecting S1 at T3, voted for S0"}) {
        const Scenario scenario = converted("001000 PERS S2 Saved State T:3 VF:-1\n001001 VOTE S2 " + refusal);
        EXPECT_THAT(events_in(scenario), ElementsAre("C adopts_term")) << refusal;
    }
}

TEST(Dslogs, leaders_without_terms_are_not_of_one_term) {
    EXPECT_THAT(violations_in(converted(R"(001000 PERS S0 Saved State T:1 VF:0
001001 PERS S1 Saved State T:1 VF:0
001002 LEAD S0 Converting to Leader
005000 TIMR S1 Starting election
005010 LEAD S1 Converting to Leader
)")),
                IsEmpty());
}

TEST(Dslogs, commit_index_waits_for_the_log) {
    const std::string early = "001000 PERS S0 Saved Log (-1, 0) [{101 1}]\n001001 CMIT S0 CI:2\n";
    EXPECT_EQ(at_end(converted(early)).servers[0].node.commit_index, 0U);
    const Scenario later = converted(early + "001002 PERS S0 Saved Log (-1, 0) [{101 1} {102 1}]\n");
    EXPECT_EQ(at_end(later).servers[0].node.commit_index, 2U);
}

TEST(Dslogs, clock_that_starts_again_is_a_new_process) {
    const Scenario scenario = converted(R"(001000 PERS S0 Saved State T:1 VF:0
050000 PERS S0 Saved State T:2 VF:0 CI:4
000010 PERS S0 Saved State T:3 VF:0 CI:0
000020 LEAD S0 Converting to Leader
)");
    EXPECT_THAT(events_in(scenario), Contains("A restart"));
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

TEST(Dslogs, term_in_the_prefix_is_read_whatever_follows) {
    for (const std::string prefix :
         {"S0 T7,", "S0 [T:7]", "S0(T7)", "[S0 T7]", "T0007 S0", "S0 [Leader term=7]", "S0: Term 7 |"})
        EXPECT_EQ(at_end(converted("001000 INFO " + prefix + " ponders T9")).servers.at(0).node.current_term, 7U)
            << prefix;
}

TEST(Dslogs, prefix_may_have_the_term_before_a_vote) {
    EXPECT_THAT(violations_in(converted("001000 VOTE S2 T1 votes for S0\n002000 VOTE S2 T1 votes for S1 at T2\n"
                                        "002010 LEAD S1 T2 becomes leader\n002020 INFO S0 T2 sees S1 became leader")),
                IsEmpty());
}

TEST(Dslogs, mention_of_a_leader_is_no_election) {
    for (const std::string text :
         {"failed to become leader", "needs 2 votes before becoming leader", "reply --> leader S0"}) {
        const std::string log = "001000 LEAD S0 T1 becomes leader\n002000 INFO S1 T1 " + text;
        EXPECT_THAT(violations_in(converted(log)), IsEmpty()) << text;
        EXPECT_THAT(conversion_of(log).notes, ElementsAre("lines of which only the term was understood: 1"));
    }
}

TEST(Dslogs, accuse_nobody_if_most_lines_are_skipped) {
    const std::string two_leaders = "001000 LEAD S0 T1 becomes leader\n002000 LEAD S1 T1 becomes leader\n";
    const std::string other = "003000 INFO S2 ponders\n";
    EXPECT_THAT(violations_in(converted(two_leaders + other + other)), ElementsAre(StartsWith("election_safety")));
    const std::string log = two_leaders + other + other + other;
    EXPECT_THAT(violations_in(converted(log)), IsEmpty());
    EXPECT_THAT(conversion_of(log).notes.at(0), HasSubstr("lead term 1: S0, S1"));
    EXPECT_THAT(conversion_of(log).notes.at(1), testing::AllOf(StartsWith("only 2 of 5 lines"), HasSubstr("recipe")));
}

TEST(Dslogs, accuse_nobody_if_no_leader_is_found) {
    const std::string log = "001000 VOTE S2 T1 votes for S0\n002000 VOTE S2 T1 votes for S1\n";
    EXPECT_THAT(violations_in(converted(log)), IsEmpty());
    EXPECT_THAT(conversion_of(log).notes, ElementsAre(StartsWith("no line was understood to name a leader")));
}

TEST(Dslogs, new_process_that_has_forgotten_its_term_is_accused) {
    const std::string restarts = "050000 LEAD S0 T5 becomes leader\n000010 INFO S0 T0 starts\n";
    EXPECT_THAT(violations_in(converted(restarts + "003000 TERM S0 T6 becomes candidate")), IsEmpty());
    EXPECT_THAT(violations_in(converted(restarts + "003000 TERM S0 T1 becomes candidate")),
                ElementsAre(StartsWith("terms_only_grow")));
}

std::string tlc_output() {
    return text_of(tests::source_folder() / "tests/file/traces/tlc.txt");
}

TEST(TlcTrace, converts_to_node_events_and_messages) {
    const Scenario scenario = converted(tlc_output());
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

// A state of two nodes after a step that TLC does not name.
std::string tlc_state(int number, const std::string& messages, const std::string& terms, int commit = 0) {
    return "State " + std::to_string(number) +
           ": <Next line 9, col 9 to line 20, col 58 of module raft>\n/\\ messages = " + messages +
           "\n/\\ state = <<Follower, Candidate>>\n/\\ currentTerm = " + terms + "\n/\\ commitIndex = <<" +
           std::to_string(commit) + ", 0>>\n\n";
}

TEST(TlcTrace, message_that_vanishes_without_effect_is_lost) {
    const std::string sent =
        tlc_state(1, "([mtype |-> RequestVoteRequest, mterm |-> 2, msource |-> 2, mdest |-> 1] :> 1)", "<<1, 2>>");
    EXPECT_EQ(events_in(converted(sent + tlc_state(2, "<<>>", "<<1, 2>>"))).back(), "A message_lost");
    EXPECT_THAT(events_in(converted(sent + tlc_state(2, "<<>>", "<<2, 2>>"))), Contains("A message_delivered"));
}

TEST(TlcTrace, node_that_forgets_its_commit_index_has_restarted) {
    const Scenario scenario = converted(tlc_state(1, "<<>>", "<<1, 2>>", 1) + tlc_state(2, "<<>>", "<<1, 2>>", 0));
    EXPECT_THAT(events_in(scenario), Contains("A restart"));
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

TEST(TlcTrace, commit_index_that_goes_back_otherwise_is_kept_with_a_note) {
    const std::string log = tlc_state(1, "<<>>", "<<1, 2>>", 2) + tlc_state(2, "<<>>", "<<1, 2>>", 1);
    EXPECT_EQ(at_end(converted(log)).servers[0].node.commit_index, 2U);
    EXPECT_THAT(conversion_of(log).notes, ElementsAre(StartsWith("a commitIndex decreases")));
}

TEST(TlcTrace, new_term_keeps_the_role_and_reports_no_vote_without_that_variable) {
    const std::string log = tlc_state(1, "<<>>", "<<1, 2>>") + tlc_state(2, "<<>>", "<<1, 3>>");
    EXPECT_EQ(events_in(converted(log)).back(), "B starts_election");
    EXPECT_FALSE(sim::Capabilities(converted(log).config).knows(sim::Detail::VotedFor));
}

TEST(TlcTrace, only_the_first_of_several_is_used) {
    const std::string two = tlc_output() + "\nError: Invariant Other is violated.\n" + tlc_state(1, "<<>>", "<<1, 1>>");
    EXPECT_EQ(conversion_of(two).events, conversion_of(tlc_output()).events);
    EXPECT_THAT(conversion_of(two).notes, ElementsAre("contains 2 error traces; the first is used"));
    EXPECT_THAT(conversion_of(tlc_output()).notes, IsEmpty());
}

TEST(ForeignLog, copy_from_a_web_page_converts_the_same) {
    const std::string dslogs = "001000 PERS S0 Saved State T:1 VF:1\n001010 PERS S1 Saved State T:3 VF:1\n";
    for (const std::string& log : {dslogs, tlc_output()}) {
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
    const Scenario clean = converted(tlc_output());
    for (const std::string separator : {"\n", " \n"})
        EXPECT_EQ(converted(tlc_output() + separator + "42 states generated, 7 distinct states found.\n").config,
                  clean.config);
}

TEST(ForeignLog, wrong_format_is_rejected_with_what_was_expected) {
    EXPECT_FALSE(detect_log_format("{\"level\":\"info\",\"msg\":\"entering follower state\"}\nhello\n"));
    EXPECT_FALSE(detect_log_format(""));
    EXPECT_THAT(conversion_error(ForeignLog::Dslogs, "hello"), HasSubstr("expected lines such as"));
    EXPECT_THAT(conversion_error(ForeignLog::Dslogs, "001000 TIMR S1 hello"), HasSubstr("expected one of those"));
    EXPECT_THAT(conversion_error(ForeignLog::Etcd, "hello"), HasSubstr("expected an object"));
    EXPECT_THAT(conversion_error(ForeignLog::Etcd, "{\"nid\":"), HasSubstr("line 1, column 8: unexpected end"));
    EXPECT_THAT(conversion_error(ForeignLog::Tlc, "hello"), HasSubstr("expected \"State 1"));
    EXPECT_THAT(conversion_error(ForeignLog::Tlc, "State 1: <Init>\n/\\ x = 1\n"), HasSubstr("currentTerm"));
}

} // namespace
} // namespace file
