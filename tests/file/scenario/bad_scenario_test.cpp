// Every error in a scenario is reported with its exact location.
#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

struct Case {
    const char* name;
    std::string text;
    const char* location;
    const char* message_prefix;
};

class BadScenario : public testing::TestWithParam<Case> {};

TEST_P(BadScenario, is_rejected_with_its_location) {
    const Problem problem = problem_of(GetParam().text);
    EXPECT_EQ(problem.location, GetParam().location);
    EXPECT_EQ(problem.message.substr(0, std::string_view(GetParam().message_prefix).size()), GetParam().message_prefix);
    EXPECT_NE(problem.message.find(", expected "), std::string::npos) << problem.message;
    EXPECT_EQ((problem.location + problem.message).find('\n'), std::string::npos);
}

std::vector<Case> syntax_cases() {
    return {
        {"empty", "", "line 1, column 1", "the file is empty"},
        {"blank", " \n ", "line 2, column 2", "unexpected end of input"},
        {"truncated", "{\"raftarium\": 1,\n  \"nodes\": ", "line 2, column 12", "unexpected end of input"},
        {"trailing_garbage", "{\"raftarium\": 1}\n\nx", "line 3, column 1", "invalid literal, expected end of input"},
        {"second_value", "{\"raftarium\": 1} {}", "line 1, column 18", "unexpected '{'"},
        {"two_commas", "{\"raftarium\": 1,,}", "line 1, column 17", "unexpected ','"},
        {"open_comment", "{\"raftarium\": 1} /* yes", "line 1, column 24", "invalid comment"},
        {"bad_utf8", "{\"raftarium\": 1, \"name\": \"\xC3(\"}", "line 1, column 28", "invalid string"},
        {"lone_surrogate", "{\"raftarium\": 1, \"name\": \"\\ud800\"}", "line 1, column 33", "invalid string"},
        {"columns_count_characters", "{\"raftarium\": 1, \"näme\": é}", "line 1, column 26", "invalid literal"},
        {"missing_comma", "{\"raftarium\": 1\n \"nodes\": 3}", "line 2, column 8", "unexpected string literal"},
        {"nul", std::string("{\"raftarium\": 1}\0{", 18), "line 1, column 17", "a NUL byte"},
        {"huge_number", "{\"raftarium\": 1, \"seed\": 1e999}", "line 1, column 30", "a number is too large"},
        {"deep", scenario_with("\"inputs\": " + std::string(100'000, '[')),
         "inputs[0][0][0][0][0][0][0][0][0][0][0][0][0][0][0]", "too deeply nested"},
        {"many_keys",
         [] {
             std::string keys = "\"name\": \"\"";
             for (int i = 0; i < 100; ++i)
                 keys += ", \"k" + std::to_string(i) + "\": 0";
             return scenario_with(keys);
         }(),
         "k62", "too many keys"},
    };
}

std::vector<Case> top_level_cases() {
    return {
        {"no_format", "{}", "raftarium", "is missing, expected 1"},
        {"no_format_but_nodes", "{\"nodes\": 3}", "raftarium", "is missing, expected 1"},
        {"newer_format", "{\"raftarium\": 10, \"magic\": true}", "raftarium",
         "is 10, a newer format than this program knows"},
        {"format_0", "{\"raftarium\": 0}", "raftarium", "is 0, expected 1"},
        {"format_text", "{\"raftarium\": \"one\"}", "raftarium", "is \"one\", expected 1"},
        {"format_decimal", "{\"raftarium\": 1.5}", "raftarium", "is 1.5, expected 1"},
        {"unknown_key", scenario_with("\"node\": 5"), "node", "unknown key, expected one of raftarium, name, nodes"},
        {"empty_key", scenario_with("\"\": 5"), "\"\"", "unknown key"},
        {"key_twice", scenario_with("\"seed\": 1, \"seed\": 2"), "seed", "the key appears twice"},
        {"name", scenario_with("\"name\": 5"), "name", "is 5, expected a text"},
        {"nodes_0", scenario_with("\"nodes\": 0"), "nodes", "is 0, expected an integer from 1 to 9"},
        {"nodes_10", scenario_with("\"nodes\": 10"), "nodes", "is 10, expected an integer from 1 to 9"},
        {"nodes_decimal", scenario_with("\"nodes\": 5.5"), "nodes", "is 5.5, expected an integer"},
        {"nodes_text", scenario_with("\"nodes\": \"five\""), "nodes", "is \"five\", expected an integer"},
        {"input_null", scenario_with("\"inputs\": [null]"), "inputs[0]", "is null, expected an object"},
        {"seed_negative", scenario_with("\"seed\": -1"), "seed",
         "is -1, expected an integer from 0 to 18446744073709551615"},
        {"seed_too_large", scenario_with("\"seed\": 18446744073709551616"), "seed",
         "is 18446744073709551616, expected"},
        {"pace", scenario_with("\"pace\": \"fast\""), "pace", "is \"fast\", expected \"timed\" or \"hand\""},
        {"replicate", scenario_with("\"replicate\": true"), "replicate",
         "is true, expected \"heartbeat\" or \"at_once\""},
        {"lease_alone", scenario_with("\"additions\": [\"read_by_lease\"]"), "additions",
         "is a list, expected \"disregard_candidates\" as well"},
        {"until_negative", scenario_with("\"until\": -1"), "until",
         "is -1, expected a number of ms from 0 to 1000000000"},
        {"until_too_late", scenario_with("\"until\": 1000000000.001"), "until", "is 1000000000.001, expected"},
        {"until_too_fine", scenario_with("\"until\": 0.0001"), "until", "is 0.0001, expected at most three decimals"},
        {"until_text", scenario_with("\"until\": \"3 s\""), "until", "is \"3 s\", expected a number"},
        {"inputs_object", scenario_with("\"inputs\": {}"), "inputs", "is an object, expected a list of inputs"},
        {"timing_list", scenario_with("\"timing\": [1]"), "timing", "is a list, expected an object"},
        {"timing_key", scenario_with("\"timing\": {\"latency\": [1, 2]}"), "timing.latency",
         "unknown key, expected one of"},
        {"timing_key_twice", scenario_with("\"timing\": {\"heartbeat_ms\": 1, \"heartbeat_ms\": 1}"),
         "timing.heartbeat_ms", "the key appears twice"},
        {"election_number", scenario_with("\"timing\": {\"election_ms\": 150}"), "timing.election_ms",
         "is 150, expected a list"},
        {"election_one", scenario_with("\"timing\": {\"election_ms\": [150]}"), "timing.election_ms",
         "has 1 element, expected"},
        {"election_three", scenario_with("\"timing\": {\"election_ms\": [1, 2, 3]}"), "timing.election_ms",
         "has 3 elements"},
        {"election_order", scenario_with("\"timing\": {\"election_ms\": [300, 150]}"), "timing.election_ms",
         "300 is more than 150, expected the minimum first"},
        {"election_0", scenario_with("\"timing\": {\"election_ms\": [0, 150]}"), "timing.election_ms[0]",
         "is 0, expected"},
        {"heartbeat_0", scenario_with("\"timing\": {\"heartbeat_ms\": 0}"), "timing.heartbeat_ms", "is 0, expected"},
        {"heartbeat_list", scenario_with("\"timing\": {\"heartbeat_ms\": [50, 60]}"), "timing.heartbeat_ms",
         "is a list"},
        {"latency_negative", scenario_with("\"timing\": {\"latency_ms\": [-1, 5]}"), "timing.latency_ms[0]",
         "is -1, expected"},
        {"latency_hours", scenario_with("\"timing\": {\"latency_ms\": [1, 3600001]}"), "timing.latency_ms[1]",
         "is 3600001"},
    };
}

std::vector<Case> input_cases() {
    return {
        {"input_number", scenario_with("\"inputs\": [5]"), "inputs[0]", "is 5, expected an object"},
        {"no_do", scenario_with("\"inputs\": [{\"at\": 5}]"), "inputs[0].do",
         "is missing, expected one of kill, restart"},
        {"do_number", scenario_with_input("\"do\": 5"), "inputs[0].do", "is 5, expected one of"},
        {"do_unknown", scenario_with_input("\"do\": \"explode\""), "inputs[0].do", "is \"explode\", expected one of"},
        {"no_at", scenario_with("\"inputs\": [{\"do\": \"heal\"}]"), "inputs[0].at",
         "is missing, expected a number of ms"},
        {"at_negative", scenario_with("\"inputs\": [{\"do\": \"heal\", \"at\": -0.001}]"), "inputs[0].at",
         "is -0.001, expected"},
        {"at_too_fine", scenario_with("\"inputs\": [{\"do\": \"heal\", \"at\": 1.0005}]"), "inputs[0].at",
         "is 1.0005, expected at most"},
        {"at_text", scenario_with("\"inputs\": [{\"do\": \"heal\", \"at\": \"5 s\"}]"), "inputs[0].at",
         "is \"5 s\", expected"},
        {"unknown_key", scenario_with_input("\"do\": \"heal\", \"node\": \"A\""), "inputs[0].node",
         "unknown key, expected one of at, do"},
        {"second_input", scenario_with("\"inputs\": [{\"at\": 1, \"do\": \"heal\"}, {\"at\": 2, \"do\": \"kil\"}]"),
         "inputs[1].do", "is \"kil\", expected"},
        {"key_twice", scenario_with_input("\"at\": 6, \"do\": \"heal\""), "inputs[0].at", "the key appears twice"},
        {"clock_too_fast", scenario_with_input("\"do\": \"clock\", \"node\": \"A\", \"percent\": 1001"),
         "inputs[0].percent", "is 1001, expected an integer from 10 to 1000"},
        {"no_node", scenario_with_input("\"do\": \"kill\""), "inputs[0].node",
         "is missing, expected \"leader\" or a node, A to E"},
        {"node_outside", scenario_with_input("\"do\": \"kill\", \"node\": \"F\""), "inputs[0].node",
         "is \"F\", expected \"leader\" or a node, A to E"},
        {"node_number", scenario_with_input("\"do\": \"kill\", \"node\": 1"), "inputs[0].node",
         "is 1, expected \"leader\" or a node"},
        {"node_list", scenario_with_input("\"do\": \"kill\", \"node\": [\"A\"]"), "inputs[0].node",
         "is a list, expected \"leader\" or a node"},
        {"only_node", scenario_with("\"nodes\": 1, \"inputs\": [{\"at\": 1, \"do\": \"kill\", \"node\": \"B\"}]"),
         "inputs[0].node", "is \"B\", expected \"leader\" or a node, A"},
        {"cut_itself", scenario_with_input("\"do\": \"cut\", \"from\": \"A\", \"to\": \"A\""), "inputs[0].to",
         "is \"A\", expected a node other than \"from\""},
        {"cut_no_to", scenario_with_input("\"do\": \"cut\", \"from\": \"A\""), "inputs[0].to",
         "is missing, expected \"leader\" or a node"},
        {"both", scenario_with_input("\"do\": \"mend\", \"from\": \"A\", \"to\": \"B\", \"both\": 1"), "inputs[0].both",
         "is 1, expected true or false"},
        {"no_groups", scenario_with_input("\"do\": \"partition\""), "inputs[0].groups",
         "is missing, expected a list of groups"},
        {"groups_text", scenario_with_input("\"do\": \"partition\", \"groups\": \"AB\""), "inputs[0].groups",
         "is \"AB\", expected a list"},
        {"group_number", scenario_with_input("\"do\": \"partition\", \"groups\": [\"AB\", 5]"), "inputs[0].groups[1]",
         "is 5, expected"},
        {"group_empty", scenario_with_input("\"do\": \"partition\", \"groups\": [\"AB\", \"\"]"), "inputs[0].groups[1]",
         "is \"\", expected"},
        {"group_outside", scenario_with_input("\"do\": \"partition\", \"groups\": [\"AF\"]"), "inputs[0].groups[0]",
         "is \"AF\", expected only nodes, A to E"},
        {"in_two_groups", scenario_with_input("\"do\": \"partition\", \"groups\": [\"AB\", \"BC\"]"),
         "inputs[0].groups[1]", "B appears twice, expected each node in one group"},
        {"twice_in_group", scenario_with_input("\"do\": \"partition\", \"groups\": [\"ABA\"]"), "inputs[0].groups[0]",
         "A appears twice"},
        {"loss_no_percent", scenario_with_input("\"do\": \"loss\""), "inputs[0].percent",
         "is missing, expected an integer from 0 to 100"},
        {"percent_101", scenario_with_input("\"do\": \"loss\", \"percent\": 101"), "inputs[0].percent",
         "is 101, expected"},
        {"percent_negative", scenario_with_input("\"do\": \"duplicate\", \"percent\": -1"), "inputs[0].percent",
         "is -1, expected"},
        {"percent_decimal", scenario_with_input("\"do\": \"loss\", \"percent\": 0.5"), "inputs[0].percent",
         "is 0.5, expected an integer"},
        {"loss_itself", scenario_with_input("\"do\": \"loss\", \"percent\": 5, \"from\": \"B\", \"to\": \"B\""),
         "inputs[0].to", "is \"B\""},
        {"latency_order", scenario_with_input("\"do\": \"latency\", \"ms\": [5, 4]"), "inputs[0].ms",
         "5 is more than 4"},
        {"latency_text", scenario_with_input("\"do\": \"latency\", \"ms\": [5, \"six\"]"), "inputs[0].ms[1]",
         "is \"six\", expected a number"},
        {"latency_to", scenario_with_input("\"do\": \"latency\", \"ms\": [5, 6], \"to\": \"nobody\""), "inputs[0].to",
         "is \"nobody\""},
        {"pace_missing", scenario_with_input("\"do\": \"pace\""), "inputs[0].pace",
         "is missing, expected \"timed\" or \"hand\""},
        {"pace", scenario_with_input("\"do\": \"pace\", \"pace\": \"slow\""), "inputs[0].pace",
         "is \"slow\", expected \"timed\" or \"hand\""},
        {"message_0", scenario_with_input("\"do\": \"deliver\", \"message\": 0"), "inputs[0].message",
         "is 0, expected an integer from 1"},
        {"message_missing", scenario_with_input("\"do\": \"drop\""), "inputs[0].message", "is missing"},
        {"client_0", scenario_with_input("\"do\": \"request\", \"client\": 0, \"to\": \"A\", \"op\": \"GET\""),
         "inputs[0].client", "is 0, expected an integer from 1 to 999"},
        {"client_1000", scenario_with_input("\"do\": \"request\", \"client\": 1000, \"to\": \"A\", \"op\": \"GET\""),
         "inputs[0].client", "is 1000, expected"},
        {"to_nobody", scenario_with_input("\"do\": \"request\", \"client\": 1, \"to\": \"follower\", \"op\": \"GET\""),
         "inputs[0].to", "is \"follower\", expected \"leader\" or a node, A to E"},
        {"no_op", scenario_with_input("\"do\": \"request\", \"client\": 1, \"to\": \"A\""), "inputs[0].op",
         "is missing, expected SET n"},
        {"op", scenario_with_input("\"do\": \"request\", \"client\": 1, \"to\": \"A\", \"op\": \"MUL 2\""),
         "inputs[0].op", "is \"MUL 2\", expected SET n, ADD n or GET"},
        {"op_too_large",
         scenario_with_input("\"do\": \"request\", \"client\": 1, \"to\": \"A\", \"op\": \"SET 9223372036854775808\""),
         "inputs[0].op", "is \"SET 9223372036854775808\""},
        {"timing_key", scenario_with_input("\"do\": \"timing\", \"election\": [1, 2]"), "inputs[0].election",
         "unknown key"},
        {"timing_nested_key", scenario_with_input("\"do\": \"timing\", \"timing\": {\"ms\": 1}"), "inputs[0].timing.ms",
         "unknown key"},
        {"timing_twice", scenario_with_input("\"do\": \"timing\", \"timing\": {}, \"heartbeat_ms\": 5"),
         "inputs[0].heartbeat_ms", "unknown key"},
        {"timing_range", scenario_with_input("\"do\": \"timing\", \"heartbeat_ms\": 0.5"), "inputs[0].heartbeat_ms",
         "is 0.5, expected"},
    };
}

const auto kCaseName = [](const auto& info) { return std::string(info.param.name); };

INSTANTIATE_TEST_SUITE_P(Syntax, BadScenario, testing::ValuesIn(syntax_cases()), kCaseName);
INSTANTIATE_TEST_SUITE_P(TopLevel, BadScenario, testing::ValuesIn(top_level_cases()), kCaseName);
INSTANTIATE_TEST_SUITE_P(Inputs, BadScenario, testing::ValuesIn(input_cases()), kCaseName);

TEST(ScenarioProblem, unrecognized_file_gets_a_hint_about_supported_formats) {
    for (const char* text : {"hello", "null", "[]", "2026/03/01 14:05:09 raft: n1 became leader", "[INFO] started",
                             R"([{"level": "info", "msg": "started"}])", R"({"name": "n1", "msg": "started"})",
                             "{\"level\": \"info\"}\n{\"level\": \"debug\"}\n"}) {
        const Problem problem = problem_of(text);
        EXPECT_EQ(problem.location, "line 1") << text;
        EXPECT_NE(problem.message.find("{ \"event\": \"cluster\", \"nodes\": [1, 2, 3] }"), std::string::npos) << text;
        EXPECT_NE(problem.message.find("raftarium convert"), std::string::npos) << text;
    }
}

TEST(ScenarioProblem, is_a_single_short_line_for_any_file) {
    const Problem problem = problem_of(scenario_with("\"a\\nb\\u001b[31m\\u2028" + std::string(500, 'x') + "\": 1"));
    EXPECT_EQ(problem.location.substr(0, 12), "a?b?[31m?xxx");
    EXPECT_LT(problem.location.size(), 80U);
}

TEST(ScenarioProblem, reports_only_the_first_error) {
    EXPECT_EQ(problem_of(scenario_with("\"nodes\": 0, \"seed\": -1")).location, "nodes");
}

TEST(ScenarioProblem, reports_too_many_values) {
    for (std::string many : {"0", "[]", "{}"}) {
        for (int i = 0; i < 21; ++i)
            many += ',' + many;
        EXPECT_EQ(problem_of(scenario_with("\"inputs\": [" + many + "]")).message.substr(0, 15), "too many values");
    }
}

} // namespace
} // namespace file
