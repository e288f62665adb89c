// A trace of another program as people copy, convert and save it tells the same run as the clean file.
#include <gmock/gmock.h>

#include "raft/file/text_encoding.h"
#include "tests/file/told_run.h"

namespace file {
namespace {

constexpr std::string_view kFirst = R"({ "event": "cluster", "nodes": ["n1", "n2"] })";
constexpr std::string_view kSecond = R"({ "at": 5, "node": "n1", "role": "leader", "term": 1 })";
constexpr std::string_view kThird = R"({ "at": 7, "node": "n2", "term": 1, "log": [1] })";

std::string lines(std::string_view first, std::string_view second, std::string_view third,
                  std::string_view between = "\n") {
    return std::string(first).append(between).append(second).append(between).append(third);
}

void expect_the_same(const std::string& text) {
    const Scenario clean = read_told(lines(kFirst, kSecond, kThird));
    const Scenario typed = read_told(text);
    EXPECT_EQ(events_in(typed), events_in(clean)) << text;
    EXPECT_EQ(typed.until, clean.until) << text;
}

TEST(TypedTrace, may_be_one_json_list) {
    expect_the_same("[" + lines(kFirst, kSecond, kThird, ", ") + "]");
    expect_the_same("```json\n[\n  " + lines(kFirst, kSecond, kThird, ",\n  ") + ",\n]\n```\n");
    expect_the_same(
        "[" + lines(kFirst, "{\n  \"at\": 5,\n  \"node\": \"n1\", \"role\": \"leader\", \"term\": 1\n}", kThird, ",") +
        "]");
}

TEST(TypedTrace, may_have_comments_commas_and_a_fence) {
    expect_the_same("// of Monday\n\n" + lines(kFirst, kSecond, kThird));
    expect_the_same("```\n" + lines(kFirst, kSecond, kThird, "\n# then\n") + "\n```");
    expect_the_same(lines(kFirst, kSecond, kThird, ",\n"));
    expect_the_same("/* of\nMonday */\n" + lines(kFirst, kSecond, kThird, "\n/* then */\n"));
    expect_the_same("[ // events\n" + lines(kFirst, kSecond, kThird, " /* next */, # one\n") + "]");
}

TEST(TypedTrace, may_have_the_line_ends_of_an_old_mac) {
    expect_the_same(std::get<std::string>(text_of_bytes(lines(kFirst, kSecond, kThird, "\r"))));
}

TEST(TypedTrace, may_spell_names_and_numbers_in_other_ways) {
    expect_the_same(lines(kFirst, R"({ "at": "5.0", "node": "n1", "role": " Leader ", "term": 1.0 })", kThird));
    expect_the_same(
        lines(kFirst, R"({ "at": 5, "node": "n1", "role": "leader", "term": "1", "commit": null })", kThird));
}

TEST(TypedTrace, may_write_nodes_and_indexes_as_other_kinds_of_numbers) {
    const std::string first = R"({ "event": "cluster", "nodes": [0, 1] })"
                              "\n";
    EXPECT_EQ(at_end(read_told(first + R"({ "node": 1.0, "term": 1, "voted_for": 0.0, "log": "2" })")).servers[1].node,
              at_end(read_told(first + R"({ "node": 1, "term": 1, "voted_for": 0, "log": 2 })")).servers[1].node);
}

TEST(TypedTrace, may_write_the_names_of_events_in_any_letters) {
    for (const std::string first :
         {"Cluster", "CLUSTER", " cluster\u00A0", "\uFF23\uFF4C\uFF55\uFF53\uFF54\uFF45\uFF52"}) {
        const std::string line = R"({ "event": ")" + first + R"(", "nodes": ["n1", "n2"] })";
        EXPECT_TRUE(begins_told_run(line)) << line;
        expect_the_same(lines(line, kSecond, kThird));
    }
    // Of n2 messages are all that is told, and what is committed is not applied at once.
    const std::string sent =
        R"({ "event": "message_sent", "type": "RequestVote", "from": "n2", "to": "n1", "term": 5 })";
    const std::string applies = R"({ "event": "applies", "node": "n1", "index": 1 })";
    const auto with = [&](std::string_view message, std::string_view deed) {
        return events_in(read_told(lines(kFirst, message, R"({ "node": "n1", "log": [1, 1], "commit": 2 })") + "\n" +
                                   std::string(deed)));
    };
    EXPECT_EQ(with(R"({ "event": "Message_Sent", "type": "RequestVote", "from": "n2", "to": "n1", "term": 5 })",
                   R"({ "event": "Applies", "node": "n1", "index": 1 })"),
              with(sent, applies));
    EXPECT_THAT(with(sent, applies), testing::Contains("B starts_election"));
}

TEST(TypedTrace, may_have_its_events_over_several_lines) {
    const auto spread = [](std::string_view event) {
        std::string text;
        for (const char c : event)
            text += c == ',' ? ",\n   " : c == '[' ? "[\n  " : c == '{' ? "{\n " : std::string(1, c);
        return text;
    };
    expect_the_same(lines(spread(kFirst), spread(kSecond), spread(kThird)));
    expect_the_same(lines(spread(kFirst), spread(kSecond), spread(kThird)) + "\n{\n  \"at\": 9,\n  \"no");
}

TEST(TypedTrace, of_which_a_line_broke_off_loses_no_other_line) {
    for (const std::string broken : {R"({ "at": 6,)", R"({ "at": 6, "node": "n)", R"({ "at": 6, "log": [)"})
        EXPECT_EQ(told_problem(lines(kFirst, broken, kSecond) + "\n{ \"at\"").substr(0, 7), "line 2,") << broken;
    EXPECT_EQ(told_problem(lines(kFirst, R"({ "at": 6,)", "panic: out of range") + "\nexit status 2").substr(0, 7),
              "line 2,");
}

TEST(TypedTrace, has_keys_of_its_logger_that_are_none_of_ours) {
    expect_the_same(
        lines(kFirst, R"({ "at": 5, "node": "n1", "role": "leader", "term": 1, "Log": "x", "Event": "y" })", kThird));
}

TEST(TypedTrace, names_nodes_by_their_exact_letters) {
    const Scenario scenario = read_told(R"({ "event": "cluster", "nodes": ["a", "A", "b"] }
        { "node": "b", "role": "leader", "term": 1, "log": [1, 1], "match": { "A": 1 } })");
    const raft::Node leader = at_end(scenario).servers.at(2).node;
    EXPECT_EQ(leader.match_index[0], 0U);
    EXPECT_EQ(leader.match_index[1], 1U);
}

TEST(TypedTrace, is_refused_with_the_line_and_column_of_the_file) {
    EXPECT_EQ(told_problem("[\n" + lines(kFirst, "{ \"at\": 1, ? }", kThird, ",\n") + "]").substr(0, 17),
              "line 3, column 12");
    EXPECT_EQ(
        told_problem("# one\n[" + lines(kFirst, R"({ "at": 1, "node": "n3" })", kThird, ", ") + "]").substr(0, 13),
        "line 2: node:");
    EXPECT_EQ(told_problem("[" + lines(kFirst, kSecond, "5", ",\n") + "]").substr(0, 7), "line 3:");
    EXPECT_EQ(told_problem("[" + lines(kFirst, "", kSecond, ",") + "]").substr(0, 7), "line 1,") << "a comma too many";
    EXPECT_EQ(told_problem("[" + lines(kFirst, kSecond, kThird, ",\n")).substr(0, 7), "line 3,") << "cut off";
}

} // namespace
} // namespace file
