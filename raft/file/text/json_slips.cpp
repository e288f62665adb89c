// A message names one cause only if the text around it rules out the others. Otherwise it says what was found, and
// lists what would be right there.
#include "raft/file/text/json_slips.h"

#include <algorithm>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/utf8.h"
#include "raft/file/text/problem.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi::detail {
namespace {

// --- Tokens ---

struct JsonToken {
    enum class Kind { End, Punctuation, String, UnclosedString, Word };
    Kind kind = Kind::End;
    std::size_t begin = 0;
    std::string_view text = {};

    std::size_t end() const { return begin + text.size(); }
    bool is_one_of(std::string_view marks) const {
        return kind == Kind::Punctuation && marks.find(text) != std::string_view::npos;
    }
    bool is_string() const { return kind == Kind::String; }
    bool is_word() const { return kind == Kind::Word; }
    bool begins_value() const { return is_string() || is_one_of("{[") || (is_word() && nlohmann::json::accept(text)); }

    std::string for_message() const {
        constexpr std::size_t kMaxBytes = 24;
        const std::string shortened = printable(text, kMaxBytes);
        return text.starts_with('"') ? shortened : '\'' + shortened + '\'';
    }
};

std::size_t skip_space_and_comments(std::string_view text, std::size_t at) {
    while (true) {
        at = std::min(text.find_first_not_of(" \t\r\n", at), text.size());
        if (text.substr(at).starts_with("//")) {
            at = text.find_first_of("\r\n", at);
        } else if (text.substr(at).starts_with("/*")) {
            at = std::min(text.find("*/", at + 2), text.size()) + 2;
        } else {
            return at;
        }
    }
}

JsonToken json_token_after(std::string_view text, std::size_t offset) {
    using enum JsonToken::Kind;
    const std::size_t begin = skip_space_and_comments(text, offset);
    const std::string_view rest = text.substr(begin);
    if (rest.empty()) return {End, begin};
    if (std::string_view("{}[],:").find(rest.front()) != std::string_view::npos)
        return {Punctuation, begin, rest.substr(0, 1)};
    if (rest.front() != '"') return {Word, begin, rest.substr(0, rest.find_first_of("{}[],:\"/ \t\r\n", 1))};
    std::size_t end = 1;
    while (end < rest.size() && rest[end] != '"' && rest[end] != '\r' && rest[end] != '\n')
        end += rest[end] == '\\' ? 2 : 1;
    if (end < rest.size() && rest[end] == '"') return {String, begin, rest.substr(0, end + 1)};
    return {UnclosedString, begin, rest.substr(0, end)};
}

// --- Quotation marks ---

bool is_foreign_quote(char32_t code) {
    constexpr std::u32string_view kSingleAndCorner = U"'`\u2018\u2019\u201A\u300C\u300D\u300E\u300F";
    return is_typographic_quote(code) || kSingleAndCorner.find(code) != std::u32string_view::npos;
}

// Counts the straight quotation marks in the first line that are not escaped.
std::size_t straight_quotes_in_line(std::string_view text) {
    std::size_t count = 0;
    for (std::size_t at = 0; at < text.size() && text[at] != '\n'; at += text[at] == '\\' ? 2 : 1) {
        if (text[at] == '"') ++count;
    }
    return count;
}

// Finds a typographic quotation mark that has no partner in the string, and stands where a string could end.
std::optional<JsonSlip> wrong_closing_quote(const JsonToken& string) {
    std::vector<std::size_t> marks;
    for (std::size_t at = 0; at < string.text.size();) {
        const raft::Character character = raft::first_character(string.text.substr(at));
        if (is_typographic_quote(character.code)) marks.push_back(at);
        at += character.bytes;
    }
    if (marks.size() % 2 == 0) return std::nullopt;
    const std::string_view rest = string.text.substr(marks.back());
    const std::string mark(rest.substr(0, raft::first_character(rest).bytes));
    const std::string after = normalize_text(rest.substr(mark.size()));
    if (!after.empty() && after.find_first_of(",:]}") != 0) return std::nullopt;
    return JsonSlip{string.begin + marks.back(),
                    "the text ends with the quotation mark " + mark + ", expected the straight one, \""};
}

// A string without its closing mark runs on to the opening mark of the next one, so it ends with a separator.
bool ends_with_separator(const JsonToken& string) {
    const std::string content = normalize_text(string.text.substr(1, string.text.size() - 2));
    return !content.empty() && std::string_view(",:[{").find(content.back()) != std::string_view::npos;
}

// --- The grammar ---

class SlipFinder {
  public:
    SlipFinder(std::string_view text, std::size_t first_line) : text_(text), first_line_(first_line) {}

    std::optional<JsonSlip> find(std::size_t error_offset) {
        constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
        token_ = json_token_after(text_, text_.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0);
        while (token_.kind != JsonToken::Kind::End) {
            note_indentation();
            if (!fits()) return misfit();
            if (error_offset < token_.end()) return wrong_escape(error_offset);
            if (token_.kind == JsonToken::Kind::UnclosedString) return unclosed_string();
            advance();
        }
        const bool ends_in_comment = text_.find("/*", previous_.end()) != std::string_view::npos;
        if (wanted_ != Wanted::Separator || open_.empty() || ends_in_comment) return std::nullopt;
        return here("unexpected end of input, expected " + closing_bracket() + indentation_hint());
    }

  private:
    enum class Wanted { Value, Key, Colon, Separator };

    struct OpenBracket {
        JsonToken token;
        std::size_t indentation = 0; // of its line
    };

    bool is_in_object() const { return !open_.empty() && open_.back().token.is_one_of("{"); }
    bool closes() const { return !open_.empty() && token_.is_one_of(is_in_object() ? "}" : "]"); }
    JsonToken next() const { return json_token_after(text_, token_.end()); }
    std::string_view gap() const { return text_.substr(previous_.end(), token_.begin - previous_.end()); }
    bool begins_line() const { return gap().find('\n') != std::string_view::npos; }

    bool fits() const {
        if (closes()) return wanted_ == Wanted::Separator || previous_.is_one_of("{[");
        switch (wanted_) {
            case Wanted::Value: return token_.text.starts_with('"') || token_.begins_value();
            case Wanted::Key: return token_.text.starts_with('"');
            case Wanted::Colon: return token_.is_one_of(":");
            case Wanted::Separator: return !open_.empty() && token_.is_one_of(",");
        }
        return false;
    }

    void advance() {
        if (token_.is_one_of("{[")) open_.push_back({token_, indentation_});
        if (token_.is_one_of("}]")) open_.pop_back();
        if (token_.is_one_of("{[,")) {
            wanted_ = is_in_object() ? Wanted::Key : Wanted::Value;
        } else if (token_.is_one_of(":")) {
            wanted_ = Wanted::Value;
        } else {
            wanted_ = wanted_ == Wanted::Key && token_.is_string() ? Wanted::Colon : Wanted::Separator;
        }
        previous_ = std::exchange(token_, next());
    }

    // The grammar may notice a missing bracket many lines later, but the indentation shows it in the next line.
    void note_indentation() {
        if (!begins_line()) return;
        const std::string_view margin = gap().substr(gap().rfind('\n') + 1);
        indentation_ = std::min(margin.find_first_not_of(" \t"), margin.size());
        if (outdented_ || open_.empty() || open_.back().indentation == 0) return;
        const std::size_t min_indentation = open_.back().indentation + (token_.is_one_of("}]") ? 0 : 1);
        if (indentation_ < min_indentation) outdented_ = open_.back().token;
    }

    // --- Parts of messages ---

    JsonSlip here(std::string message) const { return {token_.begin, std::move(message)}; }
    JsonSlip unexpected(const std::string& expected) const {
        return here("unexpected " + token_.for_message() + ", expected " + expected);
    }

    std::string with_line(const JsonToken& token) const {
        const auto lines_before = static_cast<std::size_t>(std::ranges::count(text_.substr(0, token.begin), '\n'));
        return "the " + token.for_message() + " in line " + std::to_string(first_line_ + lines_before);
    }

    std::string closing_bracket() const { return is_in_object() ? "'}'" : "']'"; }

    std::string indentation_hint() const {
        if (!outdented_) return {};
        int balance = 0;
        for (JsonToken token = token_; token.kind != JsonToken::Kind::End;
             token = json_token_after(text_, token.end())) {
            if (token.is_one_of("{[")) ++balance;
            if (token.is_one_of("}]")) --balance;
        }
        const bool lacks_bracket = std::ssize(open_) + balance > 0;
        return lacks_bracket ? "; the indentation suggests that " + with_line(*outdented_) + " is not closed" : "";
    }

    // --- Slips ---

    std::optional<JsonSlip> wrong_escape(std::size_t error_offset) const {
        const std::string_view before = text_.substr(0, error_offset);
        const std::size_t backslashes = before.size() - (before.find_last_not_of('\\') + 1);
        if (backslashes % 2 == 0) return std::nullopt;
        return JsonSlip{error_offset - 1, R"(the backslash begins no escape such as \n, expected \\ for a backslash)"};
    }

    std::optional<JsonSlip> unclosed_string() const {
        if (auto slip = wrong_closing_quote(token_)) return slip;
        if (token_.end() == text_.size()) return std::nullopt; // the file may have been cut off
        return here(
            R"(the text has no closing quotation mark in its line, expected " at its end, or \n for a line break)");
    }

    JsonSlip misfit() const {
        if (previous_.is_string() && !begins_line()) {
            if (auto slip = misplaced_end_of_string()) return *slip;
        }
        if (open_.empty()) {
            if (wanted_ == Wanted::Value) return unexpected("JSON that begins with '{'");
            if (token_.is_one_of(":")) return unexpected("'{' before the first key");
            return unexpected("nothing after " + with_line(previous_) + ", which ends the JSON");
        }
        if (wanted_ == Wanted::Separator) return wrong_separator();
        if (wanted_ == Wanted::Colon) {
            if (!token_.begins_value()) return unexpected("':' after a key, or '[' and ']' around a list");
            if (is_key()) return unexpected("':' and a value after the key " + previous_.for_message());
            return {previous_.end(), "a colon is missing, expected ':' after the key " + previous_.for_message()};
        }
        if (token_.is_word()) return wrong_word();
        if (wanted_ == Wanted::Value) return unexpected("a value" + indentation_hint());
        if (token_.is_one_of(",:") || previous_.is_one_of("{")) return unexpected("a key");
        return unexpected("a key inside " + with_line(open_.back().token) + indentation_hint());
    }

    bool is_key() const { return token_.is_string() && next().is_one_of(":"); }

    // Finds out whether the previous string has ended earlier or later than its author meant.
    std::optional<JsonSlip> misplaced_end_of_string() const {
        if (auto slip = wrong_closing_quote(previous_)) return slip;
        const std::size_t later_quotes = straight_quotes_in_line(text_.substr(token_.begin));
        if (later_quotes % 2 == 1 && ends_with_separator(previous_))
            return JsonSlip{previous_.begin, "the text has no closing quotation mark, expected \" at its end"};
        const bool has_two_marks = gap().empty() && (token_.text.starts_with('"') || previous_.text == R"("")");
        if (later_quotes % 2 == 1 && has_two_marks)
            return JsonSlip{previous_.end() - 1, R"(the quotation mark is doubled, expected one, or \" inside a text)"};
        constexpr std::u32string_view kWrongSeparators = U";.=\u3001\u3002";
        const bool is_prose =
            token_.is_word() && (gap().empty() || !token_.begins_value()) &&
            kWrongSeparators.find(raft::first_character(token_.text).code) == std::u32string_view::npos;
        if (wanted_ != Wanted::Separator || later_quotes == 0 || !is_prose) return std::nullopt;
        return JsonSlip{previous_.end() - 1, "the quotation mark ends the text before " + token_.for_message() +
                                                 R"(, expected \" inside a text, or ',' after it)"};
    }

    JsonSlip wrong_separator() const {
        const bool begins_element = is_in_object() ? is_key() : token_.begins_value() && !is_key();
        if (begins_element)
            return {previous_.end(), "a comma is missing, expected ',' after " + previous_.for_message()};
        if (token_.is_one_of(":") && previous_.is_string()) {
            const std::string key = "unexpected key " + previous_.for_message();
            if (is_in_object()) return {previous_.begin, key + ", expected a value or '{' before it"};
            return {previous_.begin, key + " in a list, expected '{' before it, or ']' to close " +
                                         with_line(open_.back().token) + indentation_hint()};
        }
        return unexpected("',', or " + closing_bracket() + " to close " + with_line(open_.back().token) +
                          (token_.is_one_of("}]") ? indentation_hint() : ""));
    }

    std::optional<JsonSlip> wrong_number() const {
        constexpr std::string_view kDigits = "0123456789";
        if (token_.text.find_first_not_of(kDigits) != std::string_view::npos || next().is_one_of(":"))
            return std::nullopt;
        if (wanted_ == Wanted::Value && token_.text.starts_with('0'))
            return unexpected("a number without leading zeros");
        const bool follows_digit = gap().empty() && previous_.is_one_of(",") &&
                                   kDigits.find(text_[previous_.begin - 1]) != std::string_view::npos;
        if (wanted_ != Wanted::Key || !follows_digit) return std::nullopt;
        return JsonSlip{previous_.begin, "the number has a comma, expected a number such as 1000 or 0.5"};
    }

    JsonSlip wrong_word() const {
        if (token_.end() == text_.size())
            return {token_.end(), "unexpected end of input, expected the rest of " + token_.for_message()};
        if (const raft::Character first = raft::first_character(token_.text); is_foreign_quote(first.code)) {
            return here("the text begins with the quotation mark " + std::string(token_.text.substr(0, first.bytes)) +
                        ", expected the straight double one, \", at both ends");
        }
        if (auto slip = wrong_number()) return *slip;
        if (wanted_ == Wanted::Key) return unexpected("a key between quotation marks");
        return unexpected("a text between quotation marks, a number such as 0.5, true, false or null");
    }

    std::string_view text_;
    std::size_t first_line_;
    JsonToken previous_;
    JsonToken token_;
    Wanted wanted_ = Wanted::Value;
    std::vector<OpenBracket> open_;
    std::size_t indentation_ = 0;        // of the current line
    std::optional<JsonToken> outdented_; // the first bracket with contents that are not indented beyond its own line
};

} // namespace

bool is_typographic_quote(char32_t code) {
    constexpr std::u32string_view kQuotes = U"\u201C\u201D\u201E\u201F\u2033\u00AB\u00BB\uFF02";
    return kQuotes.find(code) != std::u32string_view::npos;
}

std::optional<JsonSlip> find_json_slip(std::string_view text, std::size_t error_offset, std::size_t first_line) {
    return SlipFinder(text, first_line).find(error_offset);
}

} // namespace file::inline abi::detail
