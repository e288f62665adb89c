#include "raftarium/raftarium.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <fstream>
#include <sstream>

#include "tests/source_folder.h"

namespace {

using raftarium::find_counterexample;
using raftarium::judge_trace;
using raftarium::play_scenario;
using testing::Contains;
using testing::HasSubstr;
using testing::StartsWith;
using Outcome = raftarium::Verdict::Outcome;
using SearchOutcome = raftarium::SearchResult::Outcome;

std::string source_text(const std::string& path) {
    std::ostringstream text;
    text << std::ifstream(tests::source_folder() / path).rdbuf();
    return text.str();
}

// A trace in which these nodes lead term 1.
std::string trace_of(const std::vector<std::string>& leaders, const std::string& role_key = "role") {
    std::string trace = R"({"event": "cluster", "nodes": ["n1", "n2", "n3"]})";
    for (const std::string& node : leaders)
        trace += "\n{\"at\": " + node.substr(1) + ".5, \"node\": \"" + node + "\", \"term\": 1, \"" + role_key +
                 "\": \"leader\"}";
    return trace;
}

TEST(JudgeTrace, names_the_property_the_time_and_the_node) {
    const raftarium::Verdict verdict = judge_trace(trace_of({"n1", "n2"}));
    EXPECT_EQ(verdict.outcome, Outcome::Violated);
    ASSERT_EQ(verdict.violations.size(), 1U);
    EXPECT_EQ(verdict.violations[0].property, "election_safety");
    EXPECT_EQ(verdict.violations[0].node, "n2");
    EXPECT_EQ(verdict.violations[0].at_ms, 2.5);
    EXPECT_EQ(verdict.violations[0].line, 3U);
    EXPECT_EQ(verdict.text, "violated: election_safety at 2.5 ms (line 3, node n2): it leads term 1, as does n1");
}

TEST(JudgeTrace, passes_only_if_the_required_properties_were_judged) {
    const std::string trace = trace_of({"n1"}) + '\n' + R"({"at": 9, "node": "n2", "term": 1, "role": "follower"})";
    const raftarium::Verdict verdict = judge_trace(trace);
    EXPECT_TRUE(verdict.passed());
    EXPECT_THAT(verdict.unjudged, Contains("log_matching"));
    EXPECT_THAT(judge_trace(trace, {"log_matching"}).text,
                StartsWith("required, but not judged: log_matching (too few nodes report the key \"log\");"));
    EXPECT_EQ(judge_trace(trace, {"log_maching"}).outcome, Outcome::BadInput);
    EXPECT_EQ(judge_trace(trace_of({"n1", "n2"}, "status")).outcome, Outcome::Undecided);
    EXPECT_EQ(judge_trace(trace_of({}), {}).outcome, Outcome::Undecided);
}

TEST(JudgeTrace, does_not_pass_a_commit_that_no_follower_confirms) {
    const raftarium::Verdict verdict = judge_trace(R"({"event": "cluster", "nodes": [1, 2, 3]}
        {"at": 1, "node": 2, "term": 1, "role": "follower", "log": [], "commit": 0}
        {"at": 1, "node": 3, "term": 1, "role": "follower", "log": [], "commit": 0}
        {"at": 2, "node": 1, "term": 1, "role": "leader", "log": [{"term": 1}], "commit": 1})");
    EXPECT_EQ(verdict.outcome, Outcome::Undecided);
    EXPECT_THAT(verdict.text, StartsWith("stored_by_majority is undecided"));
}

TEST(JudgeTrace, refuses_a_key_that_is_misspelt_in_one_line) {
    const auto with_key = [](const std::string& key) {
        return judge_trace(trace_of({"n1"}) + '\n' + R"({"at": 9, "node": "n2", "term": 1, ")" + key +
                           R"(": "leader"})");
    };
    for (const std::string key : {"rol", "roel", "rolle"})
        EXPECT_THAT(with_key(key).text, StartsWith("line 3: " + key + ": looks misspelt, expected \"role\""));
    for (const char* key : {"role", "Role", "state"})
        EXPECT_EQ(with_key(key).outcome, Outcome::Violated) << key;
    EXPECT_TRUE(with_key("logger").passed());
    EXPECT_THAT(raftarium::judge_trace_files({{"a", trace_of({"n1"})}, {"b", '\n' + trace_of({"n2"}, "rol")}}).text,
                StartsWith("b: line 3: rol: looks misspelt"));
    const std::string saved_run =
        R"({"raftarium": 9, "told": [{"event": "cluster", "nodes": [1]}, {"node": 1, "term": 1, "rol": 0}]})";
    EXPECT_THAT(judge_trace(saved_run).text, StartsWith("told: line 2: rol: looks misspelt"));
}

TEST(JudgeTrace, passes_no_trace_with_a_bug) {
    for (const auto& [name, outcome] : {std::pair("follower-drops-committed.jsonl", Outcome::Violated),
                                        {"commit-beyond-log.jsonl", Outcome::Undecided},
                                        {"figure8-commit.jsonl", Outcome::Undecided},
                                        {"diverge-command-key.jsonl", Outcome::Violated},
                                        {"misspelt-role.jsonl", Outcome::Violated},
                                        {"two-leaders-state-key.jsonl", Outcome::Violated},
                                        {"timer-lines-hide-two-leaders.log", Outcome::Violated}}) {
        EXPECT_EQ(judge_trace(source_text(std::string("tests/file/traces/bugs/") + name)).outcome, outcome) << name;
    }
}

TEST(JudgeTrace, judges_a_property_only_if_its_data_were_read) {
    const auto with_logs = [](const std::string& log) {
        const std::string state = R"("term": 1, "voted_for": "n1", "commit": 1, "log": )" + log + "}";
        return judge_trace(trace_of({"n1"}) + "\n{\"node\": \"n1\", " + state + "\n{\"node\": \"n2\", " + state,
                           {"log_matching", "state_machine_safety", "elected_by_majority"});
    };
    EXPECT_TRUE(with_logs(R"([{"term": 1, "op": "a", "cmd": 7}, {"term": 1, "type": "no-op"}])").passed());
    EXPECT_TRUE(with_logs(R"([{"term": 1, "index": 1}])").passed());
    EXPECT_THAT(with_logs("[1]").text, HasSubstr("compared by their terms alone"));
    EXPECT_THAT(with_logs(R"([{"Term": 1, "Op": "a"}])").text, StartsWith("10 of 11 properties held"));
    for (const char* log : {R"([{"term": 1, "payload": "a"}])", "1"})
        EXPECT_THAT(with_logs(log).text, StartsWith("required, but not judged: log_matching, state_machine_safety ("));
    const std::string only_own_vote = trace_of({"n1"}) + '\n' + R"({"node": "n1", "voted_for": "n1"})";
    EXPECT_THAT(judge_trace(only_own_vote).unjudged, Contains("elected_by_majority"));
}

TEST(JudgeTrace, refuses_what_is_no_trace) {
    for (const char* text :
         {"", " \n", "{}", "hello", R"({"raftarium": 9})", R"({"event": "clutser", "nodes": [1]})"}) {
        const raftarium::Verdict verdict = judge_trace(text);
        EXPECT_EQ(verdict.outcome, Outcome::BadInput) << text;
        EXPECT_THAT(verdict.text, HasSubstr("expected")) << text;
    }
}

TEST(JudgeTrace, reads_utf16_as_powershell_writes_it) {
    std::string wide = "\xFF\xFE";
    for (const char c : trace_of({"n1", "n2"}))
        wide += {c, '\0'};
    EXPECT_EQ(judge_trace(wide).outcome, Outcome::Violated);
    EXPECT_EQ(raftarium::judge_trace_files({{"a", wide}}).outcome, Outcome::Violated);
}

TEST(JudgeTrace, merges_the_files_of_several_processes) {
    const raftarium::TraceFile first{"a.jsonl", trace_of({"n1"})};
    const raftarium::Verdict verdict = raftarium::judge_trace_files({{"logs/b.jsonl", trace_of({"n2"})}, first});
    EXPECT_THAT(verdict.text, StartsWith("violated: election_safety at 2.5 ms (b.jsonl, line 2, node n2)"));
    EXPECT_EQ(verdict.violations.at(0).file, "b.jsonl");
    EXPECT_THAT(raftarium::judge_trace_files({first, {"b.jsonl", "hello"}}).text, StartsWith("b.jsonl: line 1: "));
    EXPECT_EQ(raftarium::judge_trace_files({}).outcome, Outcome::BadInput);
}

TEST(PlayScenario, follows_its_options) {
    const std::string story = source_text("assets/scenarios/story.json");
    const raftarium::Run run = play_scenario(story, {.keeps_events = true});
    EXPECT_TRUE(run.verdict.passed());
    EXPECT_EQ(run.nodes.size(), 5U);
    EXPECT_THAT(run.events, HasSubstr("becomes_leader"));
    EXPECT_EQ(play_scenario(run.events).verdict.text, run.verdict.text);
    EXPECT_NE(play_scenario(story, {.seed = 12345}).verdict.text, run.verdict.text);
    EXPECT_EQ(play_scenario(story, {.until_ms = 1}).nodes.at(0).term, 0U);
}

TEST(PlayScenario, refuses_what_it_cannot_play) {
    const char* const scenario = R"({"raftarium": 9})";
    for (const double until : {-1.0, 1e300, std::nan("")})
        EXPECT_THAT(play_scenario(scenario, {.until_ms = until}).verdict.text, StartsWith("until_ms: "));
    EXPECT_THAT(play_scenario(scenario, {.until_ms = 1e9, .max_events = 100}).verdict.text, HasSubstr("max_events"));
    EXPECT_EQ(play_scenario(trace_of({"n1"})).verdict.outcome, Outcome::BadInput);
}

TEST(PlayScenario, does_not_pass_a_wrong_answer_or_a_changed_recording) {
    const raftarium::Run stale = play_scenario(source_text("assets/counterexamples/leader_reads_locally.json"));
    EXPECT_EQ(stale.verdict.violations.at(0).property, "not_linearizable");
    EXPECT_EQ(play_scenario(source_text("tests/compatibility/1/plays-differently.json")).verdict.outcome,
              Outcome::Undecided);
}

TEST(FindCounterexample, returns_a_scenario_that_breaks) {
    const raftarium::SearchResult result = find_counterexample({.flaws = {"vote_once_per_term"}});
    EXPECT_EQ(result.outcome, SearchOutcome::Found);
    EXPECT_THAT(result.text, HasSubstr("election_safety"));
    EXPECT_EQ(play_scenario(result.scenario).verdict.text, result.text);
    EXPECT_THAT(find_counterexample({.flaws = {"start_election_on_timeout"}}).text, StartsWith("stuck: "));
}

TEST(FindCounterexample, proves_only_within_bounds) {
    const raftarium::SearchResult bounded = find_counterexample({.terms = 2, .log = 0, .crashes = true});
    EXPECT_EQ(bounded.outcome, SearchOutcome::Proved);
    EXPECT_THAT(bounded.text, HasSubstr("nodes: 3, terms up to 2, logs up to length 0, with crashes"));
    EXPECT_EQ(find_counterexample({.max_states = 1}).outcome, SearchOutcome::NotFound);
}

TEST(FindCounterexample, refuses_bad_options) {
    EXPECT_THAT(find_counterexample({.flaws = {"vote_twice"}}).text, HasSubstr("vote_once_per_term"));
    EXPECT_EQ(find_counterexample({.nodes = 10}).text, "nodes: is 10, expected 1 to 9");
    EXPECT_EQ(find_counterexample({.terms = -1}).outcome, SearchOutcome::BadInput);
}

} // namespace
