// A trace passes only if all of it was read.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "raftarium/raftarium.h"
#include "tests/raftarium/wrong_step_cases.h"

namespace {

using raftarium::judge_trace;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;
using tests::expand_trace_script;

// C leads without the entry that A has committed.
std::string trace_with_lost_entry(const std::string& term, const std::string& log, const std::string& commit) {
    return expand_trace_script("event=cluster nodes=3; A role=leader " + term + "=1 " + log +
                               "=[{\"Term\":1,\"Command\":5}] " + commit + "=1;" + "B role=follower " + term + "=1 " +
                               log + "=[{\"Term\":1,\"Command\":5}];" + "C role=leader " + term + "=2 " + log + "=[]");
}

TEST(WholeTrace, is_read_with_the_names_of_figure_2_in_any_spelling) {
    for (const auto& [term, log, commit] : {std::tuple("currentTerm", "log", "commitIndex"),
                                            {"current_term", "log", "commit_index"},
                                            {"CurrentTerm", "Log", "CommitIndex"},
                                            {"CURRENT_TERM", "LOG", "commit-index"}})
        EXPECT_THAT(judge_trace(trace_with_lost_entry(term, log, commit)).text,
                    StartsWith("violated: leader_completeness"))
            << term;
    const auto after = [](const std::string& script) {
        return judge_trace(tests::trace_after_first_commit(script)).text;
    };
    EXPECT_THAT(after("B votedFor=C"), StartsWith("violated: vote_once_per_term"));
    EXPECT_THAT(after("B term=2 lastApplied=1"), HasSubstr("applied an entry beyond its commit index"));
    EXPECT_THAT(after("A log=[1,1] commitIndex=1; A matchIndex=[2,2,0]"),
                StartsWith("violated: match_what_is_acknowledged"));
    EXPECT_THAT(after("A>B AppendEntries Term=1 PrevLogIndex=1 PrevLogTerm=7"), HasSubstr("term 7 for entry 1"));
    EXPECT_THAT(after(R"(B Log=[{"Term":0},{"Term":1}])"), StartsWith("10 of 11 properties held"));
    EXPECT_THAT(after("B commitIndex=-1"), HasSubstr("commitIndex: is -1, expected an integer"));
    EXPECT_THAT(after(R"(B state={"term":2})"), HasSubstr("state: is an object"));
    EXPECT_THAT(after("B>C RequestVote term=2 PreVote=true"), HasSubstr("expected the types \"RequestPreVote\""));
    EXPECT_THAT(after(R"(B log=[{"term":1,"cmd":"put","value":2}])"),
                HasSubstr("the key \"value\" of entries is not read"));
    EXPECT_THAT(after("event=end"), HasSubstr("at: is missing"));
    EXPECT_THAT(after("B state=running msg=applied"), StartsWith("10 of 11 properties held"));
}

TEST(WholeTrace, must_suffice_to_compare_its_entries) {
    const std::string without_commit = trace_with_lost_entry("term", "log", "ci");
    EXPECT_THAT(judge_trace(without_commit).text,
                StartsWith("required, but not judged: leader_completeness, state_machine_safety (no line has the key "
                           "\"commit\"; keys that were not understood: \"ci\")"));
    EXPECT_TRUE(judge_trace(without_commit, {"election_safety"}).passed());
    EXPECT_THAT(judge_trace(trace_with_lost_entry("term", "entries", "commit")).text,
                HasSubstr("(too few nodes report the key \"log\"; keys that were not understood: \"entries\")"));
}

TEST(WholeTrace, may_have_lines_without_json_but_no_damaged_ones) {
    const std::string head = expand_trace_script("event=cluster nodes=3");
    const std::string lines = expand_trace_script("A at=1 term=1 role=leader; B at=2 term=1 role=follower");
    const raftarium::Verdict chatty =
        judge_trace("=== RUN Test2A\n" + head + "[INFO] peers {1 2}\n" + lines + "PASS\n");
    EXPECT_TRUE(chatty.passed()) << chatty.text;
    EXPECT_THAT(chatty.notes, ElementsAre("3 lines without JSON were skipped"));
    EXPECT_THAT(judge_trace(head + lines + R"({"node": "C", "ro)").notes,
                ElementsAre("an incomplete last line was skipped: line 4"));
    for (const char* damaged :
         {R"({"node": "C", "ro)", R"(le": "leader"})", "1}", R"(12:00 {"node": "C"})", "[n2] {node: 'C'}"})
        EXPECT_THAT(judge_trace(head + damaged + '\n' + lines).text, StartsWith("line 2")) << damaged;

    const std::string rival = expand_trace_script("C at=3 term=1 role=leader");
    EXPECT_THAT(raftarium::judge_trace_files({{"a", head + lines}, {"c", "listening\n" + head + rival}}).text,
                StartsWith("violated: election_safety at 3 ms (c, line 3, node C)"));
    EXPECT_THAT(raftarium::judge_trace_files({{"a", head + lines}, {"c", rival}}).text,
                StartsWith("c: line 1: event: is missing"));
}

TEST(WholeTrace, includes_every_test_of_a_debug_log) {
    const auto test = [](const std::string& name, const std::string& more, const std::string& result) {
        return "=== RUN " + name +
               "\n000110 VOTE S1 Granting Vote to S0 at T1\n000120 LEAD S0 Converting to Leader T:1\n" + more + "--- " +
               result + '\n';
    };
    const std::string rival = "000220 LEAD S2 Converting to Leader T:1\n";
    for (const char* result : {"PASS", "FAIL"}) {
        const raftarium::Verdict verdict = judge_trace(test("First", rival, "PASS") + test("Second", "", result));
        EXPECT_THAT(verdict.text, StartsWith("violated: election_safety"));
        EXPECT_THAT(verdict.notes, testing::Contains(testing::EndsWith("does not pass the check is used: First")));
    }
    EXPECT_TRUE(judge_trace(test("First", "", "PASS") + test("Second", "", "PASS")).passed());
    const std::string unread = "=== RUN Unread\n000110 INFO S0 ponders\n--- PASS\n";
    const raftarium::Verdict verdict = judge_trace(unread + test("Second", "", "PASS"));
    EXPECT_FALSE(verdict.passed());
    EXPECT_FALSE(judge_trace("=== RUN Silent\n--- PASS\n" + test("Second", "", "PASS")).passed());
    EXPECT_THAT(verdict.notes, testing::Contains(testing::EndsWith("does not pass the check is used: Unread")));
    EXPECT_THAT(judge_trace(test("First", rival, "PASS") + unread).text, StartsWith("violated: election_safety"));
}

// The damaged second line shows that the trace was refused before it was read.
TEST(WholeTrace, is_refused_unread_if_it_has_too_many_events) {
    std::string changing = "{\"event\": \"cluster\", \"nodes\": 1}\n{\n";
    std::string repeating = changing;
    for (int line = 1; line <= 300'001; ++line) {
        changing += R"({"node":"A","term":)" + std::to_string(line) + "}\n";
        repeating += "{\"node\":\"A\",\"term\":1}\n";
    }
    EXPECT_EQ(judge_trace(changing).text, "line 300003: too many events, expected at most 300000");
    EXPECT_THAT(judge_trace(repeating).text, StartsWith("line 2,"));
}

} // namespace
