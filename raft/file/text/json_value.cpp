#include "raft/file/text/json_value.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include <nlohmann/json.hpp>

#include "raft/core/utf8.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {

// --- Repairing ---

namespace {

constexpr std::string_view kJsonWhitespace = " \t\r\n";

// Word processors and input methods write these instead of a straight quotation mark.
bool is_typographic_quote(char32_t code) {
    constexpr std::u32string_view kQuotes = U"\u201C\u201D\u201E\u201F\u2033\u00AB\u00BB\uFF02";
    return kQuotes.find(code) != std::u32string_view::npos;
}

class Tidier {
  public:
    explicit Tidier(std::string_view text) : rest_(text) { output_.reserve(text.size()); }

    std::string tidy() {
        while (!rest_.empty()) {
            if (rest_.front() == '#' || is_at_fence()) {
                rest_.remove_prefix(rest_of_line().size());
            } else if (rest_.starts_with("//")) {
                copy(rest_of_line().size());
            } else if (rest_.starts_with("/*")) {
                copy(end_of("*/", 2));
            } else if (rest_.front() == '"') {
                on_token('"');
                copy_string();
            } else {
                consume_character();
            }
        }
        on_token('\0');
        return std::move(output_);
    }

  private:
    bool is_at_fence() const {
        // Searching the line again at each of its spaces would take quadratic time.
        const bool may_begin_here =
            output_.empty() || output_.back() == '\n' || rest_.front() == '`' || rest_.front() == '~';
        return may_begin_here && is_at_line_start() && is_fence(rest_of_line());
    }

    bool is_at_line_start() const {
        const std::size_t last = output_.find_last_not_of(" \t");
        return last == std::string::npos || output_[last] == '\n';
    }

    std::string_view rest_of_line() const { return rest_.substr(0, rest_.find('\n')); }

    // Returns the position after the next `terminator`, or the end of the text.
    std::size_t end_of(std::string_view terminator, std::size_t from) const {
        const std::size_t found = rest_.find(terminator, from);
        return found == std::string_view::npos ? rest_.size() : found + terminator.size();
    }

    void copy(std::size_t count) {
        output_ += rest_.substr(0, count);
        rest_.remove_prefix(count);
    }

    void copy_string() {
        std::size_t end = 1;
        while (end < rest_.size() && rest_[end] != '"')
            end += rest_[end] == '\\' ? 2 : 1;
        copy(std::min(end + 1, rest_.size()));
    }

    // Records the next token. Blanks out the preceding comma if it turns out to be a trailing comma.
    void on_token(char next) {
        const bool closes = next == ']' || next == '}' || next == '\0';
        const bool follows_value =
            token_before_comma_ != '[' && token_before_comma_ != '{' && token_before_comma_ != ',';
        if (last_token_ == ',' && closes && follows_value) output_[comma_offset_] = ' ';
        if (next == ',') {
            token_before_comma_ = last_token_;
            comma_offset_ = output_.size();
        }
        last_token_ = next;
    }

    void consume_character() {
        const raft::Character character = raft::first_character(rest_);
        if (is_typographic_quote(character.code) && consume_typographic_string(character.bytes)) return;
        const char ascii = to_ascii(character.code);
        if (ascii == '\0') {
            on_token('?');
            return copy(character.bytes);
        }
        if (kJsonWhitespace.find(ascii) == std::string_view::npos) on_token(ascii);
        output_ += ascii;
        rest_.remove_prefix(character.bytes);
    }

    // Converts a string in typographic quotes. To be unambiguous, it must contain no ASCII quote and end on the same
    // line.
    bool consume_typographic_string(std::size_t content_begin) {
        std::size_t end = content_begin;
        while (end < rest_.size() && rest_[end] != '"' && rest_[end] != '\n') {
            const raft::Character character = raft::first_character(rest_.substr(end));
            if (is_typographic_quote(character.code)) {
                on_token('"');
                output_.append(1, '"').append(rest_.substr(content_begin, end - content_begin)).append(1, '"');
                rest_.remove_prefix(end + character.bytes);
                return true;
            }
            end += character.bytes;
        }
        return false;
    }

    std::string_view rest_;
    std::string output_;
    char last_token_ = '['; // '"' stands for a string and '?' for any non-ASCII character
    char token_before_comma_ = '[';
    std::size_t comma_offset_ = 0;
};

} // namespace

std::string tidy_json(std::string_view text) {
    return Tidier(text).tidy();
}

bool is_fence(std::string_view line) {
    const std::size_t first = line.find_first_not_of(" \t");
    if (first == std::string_view::npos) return false;
    return line.substr(first).starts_with("```") || line.substr(first).starts_with("~~~");
}

// --- Parsing ---

namespace {

// Returns the position of the byte at `offset` as "line 3, column 5". Columns count characters.
std::string line_and_column(std::string_view text, TextPosition begin, std::size_t offset) {
    const std::string_view before = text.substr(0, std::min(offset, text.size()));
    const auto lines = static_cast<std::size_t>(std::ranges::count(before, '\n'));
    const std::size_t line_start = before.rfind('\n') + 1;
    const auto characters = static_cast<std::size_t>(std::ranges::count_if(
        before.substr(line_start), [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80; }));
    const std::size_t column = characters + (lines == 0 ? begin.column : 1);
    return "line " + std::to_string(begin.line + lines) + ", column " + std::to_string(column);
}

constexpr std::size_t kMaxReasonLength = 120;

// Rewrites the parser's message "… - description; last read: '…'; expected …" in our format, without the "last read"
// part.
std::string reason_of(std::string_view message) {
    const std::size_t dash = message.find(" - ");
    const std::string_view reason = dash == std::string_view::npos ? message : message.substr(dash + 3);
    const std::size_t expected_at = reason.rfind("; expected ");
    const std::string_view expected =
        expected_at == std::string_view::npos ? "valid JSON" : reason.substr(expected_at + 11);
    const std::string_view description = reason.substr(0, std::min(expected_at, reason.find("; last read")));
    return printable(description, kMaxReasonLength) + ", expected " +
           printable(expected.substr(0, expected.find("; last read")));
}

// A SAX handler for nlohmann-json that builds a JsonValue.
class TreeBuilder {
  public:
    TreeBuilder(std::string_view text, TextPosition begin) : text_(text), begin_(begin) {}

    JsonValue root;
    FirstProblem problem;
    std::optional<std::size_t> syntax_error; // the offset at which parsing failed

    bool null() { return add({nullptr}); }
    bool boolean(bool value) { return add({value}); }
    bool number_integer(std::int64_t value) { return add({JsonNumber{std::to_string(value)}}); }
    bool number_unsigned(std::uint64_t value) { return add({JsonNumber{std::to_string(value)}}); }
    bool number_float(double, const std::string& written) { return add({JsonNumber{written}}); }
    bool string(std::string& value) { return add({std::move(value)}); }
    bool binary(nlohmann::json::binary_t&) { return false; }

    bool start_object(std::size_t) {
        // A trace has millions of objects, and would spend much of its time in growing them.
        JsonValue::Object object;
        object.reserve(open_containers_.empty() ? 16 : 2);
        return open({std::move(object)});
    }
    bool start_array(std::size_t) { return open({JsonValue::List{}}); }
    bool end_object() { return close(); }
    bool end_array() { return close(); }

    bool key(std::string& key) {
        auto& object = std::get<JsonValue::Object>(open_containers_.back()->value);
        const bool is_duplicate =
            std::ranges::any_of(object, [&](const JsonMember& member) { return member.key == key; });
        object.push_back({key, {}});
        if (is_duplicate) return fail(path(), "the key appears twice, expected it once");
        if (object.size() > kMaxKeys)
            return fail(path(), "too many keys, expected at most " + std::to_string(kMaxKeys));
        return true;
    }

    bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception& error) {
        const std::size_t offset = position == 0 ? 0 : position - 1;
        const std::string location = line_and_column(text_, begin_, offset);
        // Error 406 is not a syntax error: the number overflows a double.
        if (error.id == 406) return fail(location, "a number is too large, expected one that fits in 64 bits");
        syntax_error = std::min(offset, text_.size());
        return fail(location, reason_of(error.what()));
    }

    std::variant<JsonValue, Problem> take_result() {
        if (!problem.found()) return std::move(root);
        return *problem.get();
    }

  private:
    bool fail(std::string location, std::string message) {
        problem.add(std::move(location), std::move(message));
        return false;
    }

    JsonValue* insert(JsonValue&& value) {
        if (open_containers_.empty()) return &(root = std::move(value));
        if (auto* list = std::get_if<JsonValue::List>(&open_containers_.back()->value))
            return &list->emplace_back(std::move(value));
        return &(std::get<JsonValue::Object>(open_containers_.back()->value).back().value = std::move(value));
    }

    bool count_value() {
        if (++value_count_ <= kMaxValues) return true;
        return fail("scenario", "too many values, expected at most " + std::to_string(kMaxValues));
    }

    bool add(JsonValue&& value) {
        insert(std::move(value));
        return count_value();
    }

    bool open(JsonValue&& container) {
        if (open_containers_.size() >= kMaxDepth) {
            return fail(path(), "too deeply nested, expected at most " + std::to_string(kMaxDepth) + " levels");
        }
        // The parent receives no other value until this container is closed, so the pointer stays valid.
        open_containers_.push_back(insert(std::move(container)));
        return count_value();
    }

    bool close() {
        open_containers_.pop_back();
        return true;
    }

    // Returns the path of the most recently started value.
    std::string path() const {
        std::string path;
        for (const JsonValue* container : open_containers_) {
            if (const auto* list = std::get_if<JsonValue::List>(&container->value)) {
                path += '[' + std::to_string(list->empty() ? 0 : list->size() - 1) + ']';
            } else if (const auto& object = std::get<JsonValue::Object>(container->value); !object.empty()) {
                path += (path.empty() ? "" : ".") + printable_key(object.back().key);
            }
        }
        return path.empty() ? "scenario" : path;
    }

    std::string_view text_;
    TextPosition begin_;
    std::vector<JsonValue*> open_containers_;
    std::size_t value_count_ = 0;
};

void build_tree(std::string_view text, TreeBuilder& builder) {
    constexpr bool kStrict = true;
    constexpr bool kIgnoreComments = true;
    nlohmann::json::sax_parse(text, &builder, nlohmann::json::input_format_t::json, kStrict, kIgnoreComments);
}

// Returns whether the key is already normalized, as nearly all keys are.
bool is_plain_key(std::string_view key) {
    return std::ranges::all_of(key, [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; });
}

struct DescribeValue {
    std::string operator()(std::nullptr_t) const { return "null"; }
    std::string operator()(bool value) const { return value ? "true" : "false"; }
    std::string operator()(const JsonNumber& number) const { return printable(number.text); }
    std::string operator()(const std::string& text) const { return "\"" + printable(text) + "\""; }
    std::string operator()(const JsonValue::List&) const { return "a list"; }
    std::string operator()(const JsonValue::Object&) const { return "an object"; }
};

} // namespace

std::variant<JsonValue, Problem> parse_json(std::string_view text, TextPosition begin) {
    // The parser would treat a NUL as the end of the text and ignore the rest.
    if (const std::size_t nul = text.find('\0'); nul != std::string_view::npos) {
        return Problem{line_and_column(text, begin, nul),
                       "a NUL byte, expected text in UTF-8, or in UTF-16 with a byte-order mark"};
    }
    // Versions of the parser differ in their message for empty input.
    if (text.empty()) return Problem{line_and_column(text, begin, 0), "the file is empty, expected valid JSON"};
    TreeBuilder builder(text, begin);
    build_tree(text, builder);
    if (!builder.syntax_error) return builder.take_result();
    // Several values in a row indicate an event file. Tidying cannot make it one value and the file may be large, so do
    // not retry.
    const std::string_view rest = text.substr(*builder.syntax_error);
    if (rest.starts_with('{') || rest.starts_with('[')) return builder.take_result();
    const std::string tidied = tidy_json(text);
    TreeBuilder retry_builder(tidied, begin);
    build_tree(tidied, retry_builder);
    return retry_builder.take_result();
}

JsonValue::Object::const_iterator find_key(const JsonValue::Object& object, std::string_view key) {
    const auto exact = std::ranges::find(object, key, &JsonMember::key);
    if (exact != object.end()) return exact;
    return std::ranges::find_if(
        object, [&](const JsonMember& member) { return !is_plain_key(member.key) && is_same_name(member.key, key); });
}

std::string describe(const JsonValue& value) {
    return std::visit(DescribeValue{}, value.value);
}

// --- Serializing ---

namespace {

struct AppendJson {
    std::string& text;

    void operator()(std::nullptr_t) const { text += "null"; }
    void operator()(bool value) const { text += value ? "true" : "false"; }
    void operator()(const JsonNumber& number) const { text += number.text; }
    void operator()(const std::string& value) const { text += in_quotes(value); }
    void operator()(const JsonValue::List& list) const {
        text += '[';
        for (const JsonValue& element : list) {
            if (&element != &list.front()) text += ',';
            std::visit(*this, element.value);
        }
        text += ']';
    }
    void operator()(const JsonValue::Object& object) const {
        text += '{';
        for (const JsonMember& member : object) {
            if (&member != &object.front()) text += ',';
            text += in_quotes(member.key) + ':';
            std::visit(*this, member.value.value);
        }
        text += '}';
    }
};

} // namespace

std::string compact_json(const JsonValue& value) {
    std::string text;
    std::visit(AppendJson{text}, value.value);
    return text;
}

} // namespace file::inline abi
