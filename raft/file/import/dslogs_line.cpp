// Splits a line of the MIT labs' debug log into its time, topic, server, term and text.
#include <algorithm>
#include <charconv>

#include "raft/file/import/dslogs.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {
namespace {

bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

constexpr std::string_view kWordSeparators = " \t";

std::string_view take_word(std::string_view& text) {
    text.remove_prefix(std::min(text.find_first_not_of(kWordSeparators), text.size()));
    const std::string_view word = text.substr(0, text.find_first_of(kWordSeparators));
    text.remove_prefix(word.size());
    return word;
}

template <class Number>
bool read_number(std::string_view digits, Number& number) {
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return error == std::errc{} && end == digits.data() + digits.size();
}

// Go's log package prefixes each line with the date and time unless the program calls log.SetFlags(0): "2026/03/01
// 14:05:09.123456 008258 VOTE S4 …".
void skip_date(std::string_view& line) {
    for (const char separator : {'/', ':'}) {
        std::string_view rest = line;
        const std::string_view word = take_word(rest);
        const auto is_date_character = [&](char c) { return is_digit(c) || c == separator || c == '.'; };
        const bool is_date = std::ranges::count(word, separator) == 2 && std::ranges::all_of(word, is_date_character);
        if (is_date) line = rest;
    }
}

void skip_punctuation(std::string_view& text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t[](){}:=,|@"), text.size()));
}

// Takes the number after one of these names, which are in lower case: "S1", "T:1", "[Term 1".
std::optional<std::int64_t> take_named_number(std::string_view& text, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names) {
        std::string_view rest = text;
        skip_punctuation(rest);
        if (!is_same_name(rest.substr(0, name.size()), name)) continue;
        rest.remove_prefix(name.size());
        skip_punctuation(rest);
        const std::string_view digits = rest.substr(0, rest.find_first_not_of("0123456789"));
        std::int32_t number = 0;
        if (!read_number(digits, number) || rest.substr(digits.size()).starts_with("ms")) continue;
        text = rest.substr(digits.size());
        return number;
    }
    return std::nullopt;
}

// A role in brackets may come first, as in "S1 [Leader T2]" and "S1 (F) T2".
std::optional<std::int64_t> term_after_server(std::string_view text) {
    if (const auto term = take_named_number(text, {"term", "t"})) return term;
    if (!text.starts_with('[') && !text.starts_with('(')) return std::nullopt;
    text.remove_prefix(std::min(text.find_first_of(" ,:|])"), text.size()));
    return take_named_number(text, {"term", "t"});
}

} // namespace

std::optional<DslogsLine> read_dslogs_line(std::string_view line) {
    DslogsLine parsed;
    skip_date(line);
    const std::string_view time = take_word(line);
    constexpr std::size_t kMinDigits = 6;
    if (time.size() < kMinDigits || !std::ranges::all_of(time, is_digit) || !read_number(time, parsed.time)) return {};
    parsed.topic = take_word(line);
    const auto is_topic_character = [](char c) { return is_digit(c) || (c >= 'A' && c <= 'Z') || c == '_'; };
    if (parsed.topic.size() != 4 || !std::ranges::all_of(parsed.topic, is_topic_character)) return {};
    parsed.term = take_named_number(line, {"term", "t"});
    const auto server = take_named_number(line, {"s"});
    if (!server) return {};
    parsed.server = static_cast<std::size_t>(*server);
    line.remove_prefix(std::min(line.find_first_not_of(" \t:,]"), line.size()));
    parsed.text = line;
    if (!parsed.term) parsed.term = term_after_server(line);
    return parsed;
}

} // namespace file::inline abi
