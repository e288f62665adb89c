// An imported trace with typical copying and formatting variations gives the same run as the clean file.
#include <gmock/gmock.h>

#include "raft/file/text/text_encoding.h"
#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

constexpr std::string_view kFirstLine = R"({ "event": "cluster", "nodes": ["n1", "n2"] })";
constexpr std::string_view kSecondLine = R"({ "at": 5, "node": "n1", "role": "leader", "term": 1 })";
constexpr std::string_view kThirdLine = R"({ "at": 7, "node": "n2", "term": 1, "log": [1] })";

std::string lines(std::string_view first, std::string_view second, std::string_view third,
                  std::string_view separator = "\n") {
    return std::string(first).append(separator).append(second).append(separator).append(third);
}

void expect_same_run(const std::string& text) {
    const Scenario clean = load_trace(lines(kFirstLine, kSecondLine, kThirdLine));
    const Scenario typed = load_trace(text);
    EXPECT_EQ(events_in(typed), events_in(clean)) << text;
    EXPECT_EQ(typed.until, clean.until) << text;
}

TEST(TypedTrace, may_be_one_json_list) {
    expect_same_run("[" + lines(kFirstLine, kSecondLine, kThirdLine, ", ") + "]");
    expect_same_run("```json\n[\n  " + lines(kFirstLine, kSecondLine, kThirdLine, ",\n  ") + ",\n]\n```\n");
    expect_same_run("[" +
                    lines(kFirstLine, "{\n  \"at\": 5,\n  \"node\": \"n1\", \"role\": \"leader\", \"term\": 1\n}",
                          kThirdLine, ",") +
                    "]");
}

TEST(TypedTrace, may_have_comments_commas_and_a_fence) {
    expect_same_run("// of Monday\n\n" + lines(kFirstLine, kSecondLine, kThirdLine));
    expect_same_run("```\n" + lines(kFirstLine, kSecondLine, kThirdLine, "\n# then\n") + "\n```");
    expect_same_run(lines(kFirstLine, kSecondLine, kThirdLine, ",\n"));
    expect_same_run("/* of\nMonday */\n" + lines(kFirstLine, kSecondLine, kThirdLine, "\n/* then */\n"));
    expect_same_run("[ // events\n" + lines(kFirstLine, kSecondLine, kThirdLine, " /* next */, # one\n") + "]");
}

TEST(TypedTrace, may_use_carriage_returns_as_line_ends) {
    expect_same_run(std::get<std::string>(decode_text(lines(kFirstLine, kSecondLine, kThirdLine, "\r"))));
}

TEST(TypedTrace, may_spell_names_and_numbers_in_other_ways) {
    expect_same_run(lines(kFirstLine, R"({ "at": "5.0", "node": "n1", "role": " Leader ", "term": 1.0 })", kThirdLine));
    expect_same_run(
        lines(kFirstLine, R"({ "at": 5, "node": "n1", "role": "leader", "term": "1", "commit": null })", kThirdLine));
}

TEST(TypedTrace, may_write_nodes_and_indexes_as_decimals_or_strings) {
    const std::string header = R"({ "event": "cluster", "nodes": [0, 1] })"
                               "\n";
    EXPECT_EQ(
        at_end(load_trace(header + R"({ "node": 1.0, "term": 1, "voted_for": 0.0, "log": "2" })")).servers[1].node,
        at_end(load_trace(header + R"({ "node": 1, "term": 1, "voted_for": 0, "log": 2 })")).servers[1].node);
}

TEST(TypedTrace, event_names_are_case_insensitive) {
    for (const std::string name :
         {"Cluster", "CLUSTER", " cluster\u00A0", "\uFF23\uFF4C\uFF55\uFF53\uFF54\uFF45\uFF52"}) {
        const std::string line = R"({ "event": ")" + name + R"(", "nodes": ["n1", "n2"] })";
        EXPECT_TRUE(starts_trace(line)) << line;
        expect_same_run(lines(line, kSecondLine, kThirdLine));
    }
    // n2 appears only in messages, and committed entries are not applied at once.
    const std::string sent =
        R"({ "event": "message_sent", "type": "RequestVote", "from": "n2", "to": "n1", "term": 5 })";
    const std::string applies = R"({ "event": "applies", "node": "n1", "index": 1 })";
    const auto events_with = [&](std::string_view message, std::string_view node_event) {
        return events_in(load_trace(lines(kFirstLine, message, R"({ "node": "n1", "log": [1, 1], "commit": 2 })") +
                                    "\n" + std::string(node_event)));
    };
    EXPECT_EQ(events_with(R"({ "event": "Message_Sent", "type": "RequestVote", "from": "n2", "to": "n1", "term": 5 })",
                          R"({ "event": "Applies", "node": "n1", "index": 1 })"),
              events_with(sent, applies));
    EXPECT_THAT(events_with(sent, applies), testing::Contains("B starts_election"));
}

TEST(TypedTrace, events_may_span_several_lines) {
    const auto spread = [](std::string_view event) {
        std::string text;
        for (const char c : event)
            text += c == ',' ? ",\n   " : c == '[' ? "[\n  " : c == '{' ? "{\n " : std::string(1, c);
        return text;
    };
    expect_same_run(lines(spread(kFirstLine), spread(kSecondLine), spread(kThirdLine)));
    expect_same_run(lines(spread(kFirstLine), spread(kSecondLine), spread(kThirdLine)) + "\n{\n  \"at\": 9,\n  \"no");
}

TEST(TypedTrace, truncated_line_does_not_swallow_the_next) {
    for (const std::string truncated : {R"({ "at": 6,)", R"({ "at": 6, "node": "n)", R"({ "at": 6, "log": [)"})
        EXPECT_EQ(trace_error(lines(kFirstLine, truncated, kSecondLine) + "\n{ \"at\"").substr(0, 7), "line 2,")
            << truncated;
    EXPECT_EQ(trace_error(lines(kFirstLine, R"({ "at": 6,)", "panic: out of range") + "\nexit status 2").substr(0, 7),
              "line 2,");
}

TEST(TypedTrace, logger_keys_that_differ_only_in_case_are_ignored) {
    expect_same_run(lines(
        kFirstLine, R"({ "at": 5, "node": "n1", "role": "leader", "term": 1, "Log": "x", "Event": "y" })", kThirdLine));
}

TEST(TypedTrace, node_names_are_case_sensitive) {
    const Scenario scenario = load_trace(R"({ "event": "cluster", "nodes": ["a", "A", "b"] }
        { "node": "b", "role": "leader", "term": 1, "log": [1, 1], "match": { "A": 1 } })");
    const raft::Node leader = at_end(scenario).servers.at(2).node;
    EXPECT_EQ(leader.match_index[0], 0U);
    EXPECT_EQ(leader.match_index[1], 1U);
}

TEST(TypedTrace, error_has_the_line_and_column_of_the_file) {
    EXPECT_EQ(trace_error("[\n" + lines(kFirstLine, "{ \"at\": 1, ? }", kThirdLine, ",\n") + "]").substr(0, 17),
              "line 3, column 12");
    EXPECT_EQ(trace_error("# one\n[" + lines(kFirstLine, R"({ "at": 1, "node": "n3" })", kThirdLine, ", ") + "]")
                  .substr(0, 13),
              "line 2: node:");
    EXPECT_EQ(trace_error("[" + lines(kFirstLine, kSecondLine, "5", ",\n") + "]").substr(0, 7), "line 3:");
    EXPECT_EQ(trace_error("[" + lines(kFirstLine, "", kSecondLine, ",") + "]").substr(0, 7), "line 1,")
        << "a comma too many";
    EXPECT_EQ(trace_error("[" + lines(kFirstLine, kSecondLine, kThirdLine, ",\n")).substr(0, 7), "line 3,")
        << "cut off";
}

} // namespace
} // namespace file
