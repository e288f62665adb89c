#include "raft/practice/typed/tokens.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "raft/core/utf8.h"
#include "raft/file/text/typed_text.h"

namespace practice::detail {
RAFTARIUM_ABI_BEGIN
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using TokenRow = std::vector<Token>;

constexpr std::string_view kDigits = "0123456789";

bool is_one_of(char c, std::string_view set) {
    return set.find(c) != std::string_view::npos;
}

bool is_letter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || static_cast<unsigned char>(c) >= 0x80;
}

// --- Characters ---

// Replaces typographic characters with ASCII, so that all others outside ASCII can count as letters.
std::string plain_text(std::string_view typed) {
    constexpr std::pair<std::u32string_view, std::string_view> kReplacements[] = {{U"\r\v\f\u0085\u2028\u2029", "\n"},
                                                                                  {U"、", ","},
                                                                                  {U"。", "."},
                                                                                  {U"…⋯", "..."},
                                                                                  {U"←", "<-"},
                                                                                  {U"→", "->"},
                                                                                  {U"–—∅", "-"},
                                                                                  {U"│┃║", "|"},
                                                                                  {U"【⟨〈", "["},
                                                                                  {U"】⟩〉", "]"},
                                                                                  {U"\"`$“”", ""},
                                                                                  {U"•", " "},
                                                                                  {U"’", "'"}};
    std::string text;
    while (!typed.empty()) {
        const raft::Character next = raft::first_character(typed);
        const auto replacement = std::ranges::find_if(
            kReplacements, [&](const auto& pair) { return pair.first.find(next.code) != std::u32string_view::npos; });
        const bool draws_box = next.code >= 0x2500 && next.code <= 0x257F;
        if (replacement != std::end(kReplacements)) {
            text += replacement->second;
        } else if (draws_box) {
            text += '=';
        } else if (const char ascii = file::to_ascii(next.code); ascii != 0) {
            text += ascii;
        } else {
            text += typed.substr(0, next.bytes);
        }
        typed.remove_prefix(next.bytes);
    }
    return text;
}

void replace_each(std::string& text, std::string_view from, std::string_view to) {
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
}

// Returns whether the line is a border of a table, or begins or ends a LaTeX environment.
bool is_decoration(std::string_view line) {
    const auto has = [line](std::string_view part) { return line.find(part) != std::string_view::npos; };
    const bool is_border = line.find_first_not_of("-=+|: \t") == std::string_view::npos &&
                           (has("---") || has("=") || has("+") || has("-|-"));
    return is_border || has("\\begin{") || has("\\end{");
}

// Returns the text inside the comment if all of it is one, and otherwise the text itself.
std::string uncommented(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\n");
    if (first == std::string_view::npos) return {};
    const std::string_view trimmed = text.substr(first, text.find_last_not_of(" \t\n") + 1 - first);
    if (trimmed.starts_with("/*") && trimmed.substr(2).ends_with("*/"))
        return std::string(trimmed.substr(2, trimmed.size() - 4));
    std::string inside;
    for (std::string_view line : file::split_at(trimmed, '\n')) {
        line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t")));
        if (line.empty()) continue;
        if (!line.starts_with("//") && !is_one_of(line.front(), "#%")) return std::string(text);
        line.remove_prefix(std::min(line.size(), line.find_first_not_of(line.front())));
        if (!line.empty() && is_one_of(line.front(), "0123456789")) return std::string(text); // "#1" numbers a node
        if (line.starts_with(' ')) line.remove_prefix(1); // further spaces indent the row
        inside.append(line).push_back('\n');
    }
    return inside;
}

// --- Tokens ---

// Returns the token at the start of the text, which is not empty.
Token first_token(std::string_view text) {
    const auto token = [text](Token::Kind kind, std::size_t size) {
        return Token{.kind = kind, .text = std::string(text.substr(0, size))};
    };
    const char first = text.front();
    if (is_one_of(first, kDigits)) return token(Number, text.find_first_not_of(kDigits));
    if (is_letter(first)) {
        std::size_t size = 1;
        const auto is_alphanumeric_at = [text](std::size_t at) {
            return at < text.size() && (is_letter(text[at]) || is_one_of(text[at], kDigits));
        };
        // A word may have single joining characters inside it, as in "voted_for" and "S3-S5".
        while (is_alphanumeric_at(size) || (is_alphanumeric_at(size + 1) && is_one_of(text[size], "_-'")))
            ++size;
        const bool means_empty = token(Word, size).is("empty none nil null 空 无");
        return token(means_empty ? Blank : Word, size);
    }
    for (const std::string_view symbol : {"<--", "<-", "->", ":=", "//", "..."}) {
        if (text.starts_with(symbol)) return token(Symbol, symbol.size());
    }
    if (is_one_of(first, "([{<")) return token(Open, 1);
    if (is_one_of(first, ")]}>")) return token(Close, 1);
    const bool precedes_digit = text.size() > 1 && is_one_of(text[1], kDigits);
    return token(is_one_of(first, "-_") && !precedes_digit ? Blank : Symbol, 1);
}

// Keeps "|" and ";" as tokens, since it is decided only later whether they separate columns or logs.
TokenRow tokens_of(std::string_view line) {
    TokenRow row;
    Gap gap = Gap::None;
    for (std::size_t column = 0; !line.empty();) {
        Token token = first_token(line);
        line.remove_prefix(token.text.size());
        token.column = column;
        const auto begins_character = [](char byte) { return (byte & 0xC0) != 0x80; }; // in UTF-8
        column += static_cast<std::size_t>(std::ranges::count_if(token.text, begins_character));
        // A star or a prime that only marks an entry or a leader is dropped. The star in "1*3" is kept.
        const bool multiplies = !row.empty() && !line.empty() && is_one_of(line.front(), kDigits);
        const bool is_mark = token.is("* '") && !multiplies;
        const bool is_quotation = token.is(">") && row.empty(); // as in Markdown
        if (token.text == " ") {
            gap = gap == Gap::None ? Gap::Space : Gap::Wide;
        } else if (!is_mark && !is_quotation) {
            token.gap = std::exchange(gap, Gap::None);
            row.push_back(std::move(token));
        }
    }
    return row;
}

Gap gap_of_separator(const Token& separator) {
    if (separator.is("| & ;")) return Gap::Column;
    if (separator.is("\t")) return Gap::Wide;
    return Gap::Comma;
}

// Turns column separators into gaps. Two in succession enclose an empty cell.
TokenRow without_separators(Tokens tokens) {
    TokenRow row;
    const Token* separator = nullptr; // the last one since the previous cell; a tab does not replace another
    for (const Token& token : tokens) {
        if (token.is(", \t | & ; ->")) {
            // After a label, tabs only align the entries.
            const bool aligns = row.empty() || (token.is("\t") && !row.back().is(Number));
            if (separator != nullptr && separator->text == token.text && !aligns)
                row.push_back({Blank, Gap::Column, token.column, "-"});
            if (separator == nullptr || !token.is("\t")) separator = &token;
            continue;
        }
        row.push_back(token);
        if (separator != nullptr) row.back().gap = gap_of_separator(*separator);
        separator = nullptr;
    }
    if (!row.empty() && row.back().is(".")) row.pop_back();
    return row;
}

// --- Several logs in one line ---

// Returns whether another log follows the separator at `at`, which is in a comment. None does in "# on 3/5" or "#
// crashed; back soon".
bool ends_comment(Tokens line, std::size_t at) {
    const Token& first = peek(line, at + 1);
    const Token& second = peek(line, at + 2);
    if (first.is(Word)) return second.is(": = )") || second.is(Number) || second.is(Open);
    const bool is_fraction = line[at - 1].is(Number) && first.gap == Gap::None;
    if (first.is(Number)) return second.is(Number) || (!is_fraction && !second.is(Word));
    return first.is(Open) || first.is(Blank);
}

// Returns the position of the first "/", "|" or ";" that is not part of a remark, or else the size of the line.
std::size_t find_separator(Tokens line) {
    bool is_in_comment = false;
    for (std::size_t at = 0; at < line.size(); at += std::max<std::size_t>(group_size(line.subspan(at)), 1)) {
        if (line[at].is("/ | ;") && (!is_in_comment || ends_comment(line, at))) return at;
        is_in_comment = is_in_comment || is_comment_mark(line, at);
    }
    return line.size();
}

// "/", "|" and ";" separate logs in a text of one line. In a longer text they may separate columns, so the line is
// split only if the first of them is a slash after a space, or comes after adjacent numbers.
std::vector<TokenRow> split_at_separators(Tokens line, bool is_only_line) {
    const std::size_t first = find_separator(line);
    const bool is_spaced_slash = peek(line, first).is("/") && line[first].gap != Gap::None;
    const bool splits =
        (is_only_line && first > 0) || is_spaced_slash || has_adjacent_numbers(without_separators(line.first(first)));
    if (!splits) return {without_separators(line)};
    std::vector<TokenRow> rows;
    while (true) {
        const std::size_t end = find_separator(line);
        rows.push_back(without_separators(line.first(end)));
        if (end == line.size()) return rows;
        line = line.subspan(end + 1);
    }
}

// Returns whether a label such as the row's own begins at `at`: "S1: 1 2, S2: 1" or "(a) 1 2 (b) 1".
bool repeats_label(Tokens row, std::size_t at) {
    if (row[at].gap == Gap::None) return false;
    const Tokens rest = row.subspan(at);
    if (row[0].is(Open)) {
        return group_size(row) == 3 && group_size(rest) == 3 && is_node_name(row[1]) && is_node_name(rest[1]) &&
               rest.size() > 3;
    }
    const bool are_names = is_node_name(row[0]) && is_node_name(rest[0]) && row[0].text.size() == rest[0].text.size();
    // "x=1" and "t=2" look like labels, but are parts of entries.
    const bool is_command = rest[0].is("x y z t");
    return are_names && !is_command && row[1].is(": = )") && row[1].text == peek(rest, 1).text;
}

// Splits "S1: 1 2, S2: 1" and, if the text has no other rows, "[1, 2], [1]". "[1][2]" is one log of two cells.
void split_at_labels_and_lists(Tokens row, bool is_only_row, std::vector<TokenRow>& rows) {
    const bool has_lists = is_only_row && peek(row, 0).is("[ {") && has_adjacent_numbers(row);
    std::size_t begin = 0;
    for (std::size_t at = 0; at < row.size();) {
        // Among other rows, a label in a comment refers to one of them.
        const bool is_rest_comment = !is_only_row && is_comment_mark(row, at);
        at = is_rest_comment ? row.size() : at + std::max<std::size_t>(group_size(row.subspan(at)), 1);
        const bool ends_log = at >= row.size() || repeats_label(row, at) || (has_lists && row[at].is(Open));
        if (!ends_log) continue;
        const Tokens part = row.subspan(begin, at - begin);
        rows.emplace_back(part.begin(), part.end());
        begin = at;
    }
}

// Removes the brackets around a list of lists, or around a JSON object.
std::string_view without_outer_brackets(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\n");
    if (first == std::string_view::npos || !is_one_of(text[first], "[{")) return text;
    const std::string_view trimmed = text.substr(first, text.find_last_not_of(" \t\n") + 1 - first);
    const TokenRow tokens = tokens_of(trimmed);
    const bool holds_lists = group_size(tokens) == tokens.size() && trimmed.find('[', 1) != std::string_view::npos;
    return holds_lists ? trimmed.substr(1, trimmed.size() - 2) : text;
}

} // namespace

bool Token::is(std::string_view words) const {
    const auto is_same = [](char typed, char lower) {
        if (typed >= 'A' && typed <= 'Z') return typed - 'A' + 'a' == lower;
        return typed == lower;
    };
    for (std::size_t begin = 0, end = 0; begin < words.size(); begin = end + 1) {
        end = std::min(words.find(' ', begin), words.size());
        if (std::ranges::equal(text, words.substr(begin, end - begin), is_same)) return true;
    }
    return false;
}

std::uint64_t Token::value() const {
    std::uint64_t number = ~std::uint64_t{0}; // from_chars keeps this maximum if the number is too large
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

const Token& peek(Tokens tokens, std::size_t at) {
    static const Token kEnd;
    return at < tokens.size() ? tokens[at] : kEnd;
}

std::size_t group_size(Tokens tokens) {
    if (!peek(tokens, 0).is(Open)) return 0;
    constexpr int kMaxDepth = 8; // keeps a text of many unclosed brackets quick
    int depth = 0;
    for (std::size_t at = 0; at < tokens.size() && depth < kMaxDepth; ++at) {
        if (tokens[at].is(Open)) ++depth;
        if (tokens[at].is(Close)) --depth;
        if (depth == 0) return at + 1;
    }
    return 0;
}

bool has_adjacent_numbers(Tokens tokens) {
    const auto are_numbers = [](const Token& a, const Token& b) { return a.is(Number) && b.is(Number); };
    return std::ranges::adjacent_find(tokens, are_numbers) != tokens.end();
}

std::string text_of(Tokens tokens) {
    std::string text;
    for (const Token& token : tokens) {
        if (!text.empty() && token.gap != Gap::None) text += token.gap == Gap::Comma ? ", " : " ";
        text += token.text;
    }
    return text;
}

bool is_node_name(const Token& word) {
    return word.is(Word) && (word.text.size() == 1 || is_one_of(word.text.back(), kDigits));
}

bool is_comment_mark(Tokens tokens, std::size_t at) {
    if (tokens[at].is("# // %")) return true;
    // An arrow points at the log, unless it is part of a command such as "x <- 5".
    return at > 0 && tokens[at].is("<- <--") && !tokens[at - 1].is(Word) && !peek(tokens, at + 1).is(Number);
}

std::vector<TokenRow> split_into_rows(std::string_view typed) {
    std::string text = uncommented(plain_text(typed));
    replace_each(text, "\\\\", "\n");
    for (const std::string_view markup : {"\\hline", "\\toprule", "\\midrule", "\\bottomrule", "**"})
        replace_each(text, markup, "");
    std::vector<TokenRow> lines;
    for (const std::string_view line : file::split_at(without_outer_brackets(text), '\n')) {
        TokenRow tokens = tokens_of(line);
        if (!is_decoration(line) && !without_separators(tokens).empty()) lines.push_back(std::move(tokens));
    }
    std::vector<TokenRow> rows;
    for (const TokenRow& line : lines) {
        const std::vector<TokenRow> parts = split_at_separators(line, lines.size() == 1);
        for (const TokenRow& part : parts)
            split_at_labels_and_lists(part, lines.size() == 1 && parts.size() == 1, rows);
    }
    return rows;
}

RAFTARIUM_ABI_END
} // namespace practice::detail
