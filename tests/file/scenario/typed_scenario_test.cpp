// A scenario with typical typing and copying variations means the same as the clean file.
#include "raft/file/text/json_value.h"
#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

constexpr std::string_view kClean = R"({"raftarium": 1, "name": "Mine", "nodes": 5,
  "inputs": [{"at": 600, "do": "request", "client": 1, "to": "leader", "op": "SET 5"},
             {"at": 900, "do": "partition", "groups": ["AB", "CDE"]},
             {"at": 950, "do": "cut", "from": "A", "to": "B", "both": false}]})";

// Replaces `original` in the clean file with `typed`.
struct Variation {
    const char* name;
    std::string_view original;
    std::string_view typed;
};

class TypedScenario : public testing::TestWithParam<Variation> {};

TEST_P(TypedScenario, means_the_same_as_the_clean_one) {
    std::string text(kClean);
    const auto& [name, original, typed] = GetParam();
    const std::size_t at = text.find(original);
    ASSERT_NE(at, std::string::npos);
    text.replace(at, original.size(), typed);
    EXPECT_EQ(read(text), read(kClean)) << text;
}

constexpr Variation kVariations[] = {
    {"comma_after_last_key", "false}", "false,}"},
    {"comma_after_last_element", "}]}", "}\n , ] }"},
    {"comma_after_all", "}]}", "}]},\n"},
    {"line_comments", "{\"raftarium\"", "// exported\n# by hand\n{ /* \" */ \"raftarium\""},
    {"comment_behind_last_comma", "}]}", "}, // the last\n]}"},
    {"fence_before", "{\"raftarium\"", "```json\n{\"raftarium\""},
    {"fence_after", "}]}", "}]}\n```\n"},
    {"capitals", "\"request\"", "\"Request\""},
    {"blanks", "\"request\"", "\" request \""},
    {"no_break_space", "\"request\"", "\"request\u00A0\""},
    {"full_width_letters", "\"request\"", "\"\uFF32\uFF45\uFF51\uFF55\uFF45\uFF53\uFF54\""},
    {"leader", "\"leader\"", "\"LEADER\""},
    {"node", "\"A\"", "\"a\""},
    {"groups", "\"AB\"", "\"ab\""},
    {"key", "\"nodes\"", "\"Nodes\""},
    {"command", "\"SET 5\"", "\"set  5 \""},
    {"whole_number_with_point", "\"nodes\": 5", "\"nodes\": 5.0"},
    {"version_with_point", "\"raftarium\": 1", "\"raftarium\": 1.0"},
    {"version_as_text", "\"raftarium\": 1", "\"raftarium\": \"1\""},
    {"number_as_text", "\"nodes\": 5", "\"nodes\": \"5\""},
    {"time_as_text", "600", "\"600.0\""},
    {"truth_as_text", "false", "\"False\""},
    {"null", "\"nodes\": 5", "\"nodes\": null, \"seed\": null, \"timing\": null"},
    {"typographic_quotes", "\"nodes\"", "\u201Cnodes\u201D"},
    {"full_width_signs", "\"nodes\": 5,", "\"nodes\"\uFF1A\u3000\uFF15\uFF0C"},
};

INSTANTIATE_TEST_SUITE_P(Forms, TypedScenario, testing::ValuesIn(kVariations),
                         [](const auto& test) { return std::string(test.param.name); });

TEST(TypedJson, leaves_strings_unchanged) {
    constexpr std::string_view kName = "a,] #b //c \u201Cd\u201D \uFF25 ";
    const Scenario scenario = read("{\"raftarium\": 1, \"name\": \"" + std::string(kName) + "\",}");
    EXPECT_EQ(scenario.name, kName);
}

TEST(TypedJson, error_location_refers_to_the_original_text) {
    const auto location_of = [](std::string_view text) { return problem_of(text).location; };
    EXPECT_EQ(location_of("```json\n{ // one\n \u201Craftarium\u201D: 1, \"seed\": [1,], x }\n```"),
              "line 3, column 32");
    EXPECT_EQ(location_of("{\"raftarium\": 1,\n # \u00E9\n \"nodes\"\uFF1A\uFF15 5}"), "line 3, column 12");
}

TEST(TypedJson, ambiguous_text_is_rejected) {
    for (const char* text : {"{\"raftarium\": 1, \"inputs\": [,]}", "{\"raftarium\": 1,, \"nodes\": 3}",
                             "{\"raftarium\": 1,,}", "{\"raftarium\": 1, \"name\": \u201Ca \"b\" c\u201D}",
                             "{\"raftarium\": 1, \"until\": \"1,5\"}", "{\"raftarium\": 1, \"seed\": \"007\"}"}) {
        EXPECT_FALSE(problem_of(text).location.empty()) << text;
    }
}

TEST(TypedKey, duplicate_key_in_different_case_is_rejected) {
    const Problem problem = problem_of(scenario_with("\"nodes\": 3, \"Nodes\": 5"));
    EXPECT_EQ(problem.location, "Nodes");
    EXPECT_EQ(problem.message, "the key appears twice, expected it once");
    EXPECT_EQ(problem_of(scenario_with("\"nodes\": 3, \"disks\": {\"A\": {}, \"a\": {}}")).location, "disks.a");
}

TEST(Null, is_meaningful_for_voted_for_and_parent) {
    const auto vote_of_a = [](const std::string& vote) {
        const Scenario scenario =
            read(scenario_with("\"nodes\": 1, \"disks\": {\"A\": {\"term\": 0, \"log\": []" + vote + "}}"));
        return scenario.config.disks.at(0).voted_for;
    };
    EXPECT_EQ(vote_of_a(", \"voted_for\": null"), raft::kNobody);
    const Scenario without_parent = read(scenario_with("\"branches\": [{\"parent\": null, \"inputs\": null}]"));
    EXPECT_EQ(without_parent.branches.at(0).parent, std::nullopt);
}

} // namespace
} // namespace file
