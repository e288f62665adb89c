// JSON documents: repairing, parsing and serializing them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/text/problem.h"

namespace file::inline abi {

// Repairs JSON that people have typed or copied: removes trailing commas, Markdown fences and # comments, and replaces
// full-width and typographic punctuation with ASCII. Strings are unchanged, as are the comments that nlohmann-json
// ignores. Everything else keeps its line and column, so error positions in the result also apply to the original.
std::string tidy_json(std::string_view text);

// Returns whether the line opens or closes a Markdown code block.
bool is_fence(std::string_view line);

// Limits that keep a malicious file from exhausting memory. Legitimate files stay far below them.
inline constexpr std::size_t kMaxDepth = 16;
inline constexpr std::size_t kMaxValues = 2'000'000;
inline constexpr std::size_t kMaxKeys = 64; // per object

struct JsonNumber {
    std::string text;
};

struct JsonMember;

// A JSON tree that preserves the text of numbers and the order of keys.
struct JsonValue {
    using List = std::vector<JsonValue>;
    using Object = std::vector<JsonMember>;

    std::variant<std::nullptr_t, bool, JsonNumber, std::string, List, Object> value;
};

struct JsonMember {
    std::string key;
    JsonValue value;
};

// The position of a text within its file, for error messages.
struct TextPosition {
    std::size_t line = 1;
    std::size_t column = 1; // in characters
};

// Tolerates common typing and copying mistakes (see tidy_json). Other syntax errors are reported with their line and
// column, and duplicate keys with their path.
std::variant<JsonValue, Problem> parse_json(std::string_view text, TextPosition begin = {});

// Finds a member by key, ignoring case. Returns `end()` if there is none.
JsonValue::Object::const_iterator find_key(const JsonValue::Object& object, std::string_view key);

// Describes a value for an error message: `a list`, `"x"`, `12`.
std::string describe(const JsonValue& value);

// Serializes a parsed JSON value on one line, without spaces and with numbers exactly as they were written.
std::string compact_json(const JsonValue& value);

} // namespace file::inline abi
