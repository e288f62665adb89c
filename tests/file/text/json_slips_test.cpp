// A slip in JSON that was typed by hand is reported where it was made, and by its name.
#include <gmock/gmock.h>

#include "raft/file/text/json_value.h"

namespace file {
namespace {

std::string slip_in(std::string_view text) {
    const auto parsed = parse_json(text);
    const auto* problem = std::get_if<Problem>(&parsed);
    return problem == nullptr ? "" : problem->location + ": " + problem->message;
}

void expect_slip(std::string_view text, const std::string& part) {
    EXPECT_THAT(slip_in(text), testing::AllOf(testing::HasSubstr(part), testing::HasSubstr(", expected "))) << text;
}

TEST(JsonSlips, a_missing_separator_is_reported_where_it_belongs) {
    expect_slip("[{\"a\": 1} // one\n {\"a\": 2}]", "line 1, column 10: a comma is missing");
    expect_slip("{“a”：1\r\n \"b\": 2,}", "line 1, column 7: a comma is missing");
    expect_slip(R"(["A""B"])", "column 5: a comma is missing");
    expect_slip(R"({"a": "so:" "b": 1})", "column 12: a comma is missing");
    expect_slip(R"({"a" 1, "b": 2})", "column 5: a colon is missing");
    expect_slip(R"({"a" = "b"})", "unexpected '=', expected ':'");
    expect_slip(R"(["A"、"B"])", "unexpected '、', expected ','");
}

TEST(JsonSlips, a_wrong_quotation_mark_is_named) {
    expect_slip(R"({"a": "a "leader".", "b": 1})", "column 10: the quotation mark ends the text before 'leader'");
    expect_slip(R"({"a": "says: "no"", "b": 1})", "column 14: the quotation mark ends the text before 'no'");
    expect_slip(R"({"a": "x”, "b": 1})", "column 9: the text ends with the quotation mark ”");
    expect_slip("{\"a\": \"x”\n}", "line 1, column 9: the text ends with the quotation mark ”");
    expect_slip(R"({"a": “x", "b": 1})", "column 7: the text begins with the quotation mark “");
    expect_slip("{'a': 1}", "column 2: the text begins with the quotation mark '");
    expect_slip(R"({"a": "a “word”, "b": 1})", "column 7: the text has no closing quotation mark");
    expect_slip("{\"a\": \"two\nlines\"}", "line 1, column 7: the text has no closing quotation mark in its line");
    expect_slip(R"({"a": "x"", "b": 1})", "column 9: the quotation mark is doubled");
    expect_slip(R"({""a": 1})", "column 3: the quotation mark is doubled");
}

TEST(JsonSlips, a_word_or_an_escape_that_json_lacks_is_named) {
    expect_slip("{nodes: 3}", "unexpected 'nodes', expected a key between quotation marks");
    expect_slip(R"({"a": True})", "unexpected 'True'");
    expect_slip(R"({"a": 500ms})", "column 7: unexpected '500ms'");
    expect_slip(R"({"a": "C:\data"})", "column 10: the backslash");
    expect_slip(R"({"a": tr)", "unexpected end of input");
}

TEST(JsonSlips, a_number_that_json_lacks_is_named) {
    expect_slip(R"({"a": 1,000})", "column 8: the number has a comma");
    expect_slip(R"({"a": 0,5, "b": 1})", "column 8: the number has a comma");
    expect_slip(R"({"a": 07})", "unexpected '07', expected a number without leading zeros");
    expect_slip(R"({"1": 1,2: 2})", "expected a key between quotation marks");
}

TEST(JsonSlips, a_missing_bracket_is_traced_to_its_partner) {
    expect_slip("{\"a\": [1,\n2}", "']' to close the '[' in line 1");
    expect_slip("{\"a\": [1,\n\"b\": 2}", "']' to close the '[' in line 1");
    expect_slip("[{\"a\": 1,\n{\"a\": 2}]", "a key inside the '{' in line 1");
    expect_slip("{\n  \"a\": {\"b\": 1,\n  \"c\": 2\n}", "the '{' in line 2 is not closed");
    expect_slip("{\"a\": 1},\n\"b\": 2}", "nothing after the '}' in line 1");
}

TEST(JsonSlips, no_other_deletion_is_called_a_missing_comma_or_colon) {
    const std::string valid = R"({
  "title": "Votes: who, and when?", "nodes": ["A", "B"],
  "beats": [
    { "text": "3 nodes say “yes”", "until": [1, 2], "on": true },
    { "world": { "seed": 1 }, "text": "" }
  ]
})";
    for (std::size_t at = 0; at < valid.size(); ++at) {
        const std::string message = slip_in(std::string(valid).erase(at, 1));
        if (message.empty()) continue;
        EXPECT_EQ(message.find("a comma is missing") != std::string::npos, valid[at] == ',') << message;
        EXPECT_EQ(message.find("a colon is missing") != std::string::npos, valid[at] == ':') << message;
    }
}

} // namespace
} // namespace file
