#include "raft/practice/typed/tokens.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "raft/core/utf8.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using TokenRow = std::vector<Token>;

constexpr std::string_view kDigits = "0123456789";
constexpr std::u32string_view kLineEnds = U"\n\r\v\f\u0085\u2028\u2029";
constexpr std::string_view kLeftArrow = "←";
constexpr std::string_view kRightArrow = "→";

bool is_one_of(char c, std::string_view set) {
    return set.find(c) != std::string_view::npos;
}

bool is_letter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || static_cast<unsigned char>(c) >= 0x80;
}

// --- Characters ---

// Replaces typographic characters with ASCII, so that all others outside ASCII but arrows can count as letters.
std::string plain_text(std::string_view typed) {
    constexpr std::pair<std::u32string_view, std::string_view> kReplacements[] = {
        {U"、", ","},    {U"。", "."},    {U"…⋯", "..."},  {U"–—∅", "-"}, {U"│┃║", "|"},
        {U"【⟨〈", "["}, {U"】⟩〉", "]"}, {U"\"`$“”", ""}, {U"•", " "},   {U"’", "'"}};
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

// Returns the text inside the comment if all of it is one, and otherwise the text itself. Each line keeps its number.
std::string uncommented(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\n");
    if (first == std::string_view::npos) return {};
    const std::string_view trimmed = text.substr(first, text.find_last_not_of(" \t\n") + 1 - first);
    if (trimmed.starts_with("/*") && trimmed.substr(2).ends_with("*/"))
        return std::string(text.substr(0, first)).append(trimmed.substr(2, trimmed.size() - 4));
    std::string inside;
    for (std::string_view line : file::split_at(text, '\n')) {
        line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t")));
        if (line.empty()) {
            inside.push_back('\n');
            continue;
        }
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
    const auto is_arrow_at = [text](std::size_t at) {
        return text.substr(at).starts_with(kLeftArrow) || text.substr(at).starts_with(kRightArrow);
    };
    if (is_arrow_at(0)) return token(Symbol, kLeftArrow.size());
    if (is_letter(first)) {
        std::size_t size = 1;
        const auto is_alphanumeric_at = [&](std::size_t at) {
            return at < text.size() && (is_letter(text[at]) || is_one_of(text[at], kDigits)) && !is_arrow_at(at);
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
    std::string before;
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
        if (token.text == " ") gap = gap == Gap::None ? Gap::Space : Gap::Wide;
        if (token.text == " " || is_mark || is_quotation) {
            before += token.text;
        } else {
            token.gap = std::exchange(gap, Gap::None);
            token.before = std::exchange(before, {});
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
    std::string before;
    for (const Token& token : tokens) {
        before += token.before;
        if (token.is(", \t | & ; -> →")) {
            before += token.text;
            // After a label, tabs only align the entries.
            const bool aligns = row.empty() || (token.is("\t") && !row.back().is(Number));
            if (separator != nullptr && separator->text == token.text && !aligns)
                row.push_back({Blank, Gap::Column, token.column, "-", "", /*is_implied=*/true});
            if (separator == nullptr || !token.is("\t")) separator = &token;
            continue;
        }
        row.push_back(token);
        row.back().before = std::exchange(before, {});
        if (separator != nullptr) row.back().gap = gap_of_separator(*separator);
        separator = nullptr;
    }
    while (!row.empty() && row.back().is_implied)
        row.pop_back();
    if (!row.empty() && row.back().is(".")) {
        row.pop_back();
        if (!row.empty()) row.back().ends_sentence = true;
    }
    return row;
}

// In "#1: 1 2" above "#2: 1", the sign belongs to the names, and begins no comment.
void join_number_signs(std::vector<TextRow>& rows) {
    std::vector<Token> numbers;
    std::vector<std::pair<TokenRow*, std::ptrdiff_t>> signs; // each row that has one, and its position
    for (TextRow& row : rows) {
        const std::size_t at = row.tokens[0].is("-") ? 1 : 0; // after a bullet
        const Token& number = peek(row.tokens, at + 1);
        if (!peek(row.tokens, at).is("#") || !number.is(Number) || number.gap != Gap::None) continue;
        numbers.push_back(number);
        signs.emplace_back(&row.tokens, at);
    }
    if (numbers.size() < 2 || !counts_up(numbers)) return;
    for (const auto& [tokens, at] : signs) {
        const auto sign = tokens->begin() + at;
        sign->kind = Word;
        sign->text += sign[1].text;
        tokens->erase(sign + 1);
    }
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
std::string without_outer_brackets(std::string text) {
    const std::size_t first = text.find_first_not_of(" \t\n");
    if (first == std::string_view::npos || !is_one_of(text[first], "[{")) return text;
    const std::size_t last = text.find_last_not_of(" \t\n");
    const std::string_view trimmed = std::string_view(text).substr(first, last + 1 - first);
    const TokenRow tokens = tokens_of(trimmed);
    const bool holds_lists = group_size(tokens) == tokens.size() && trimmed.find('[', 1) != std::string_view::npos;
    return holds_lists ? text.erase(last).erase(first, 1) : text;
}

// --- Lines ---

// Returns the line with the marker at its start set apart.
SourceLine divide_line(std::string_view line) {
    constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
    if (line.starts_with(kByteOrderMark)) line.remove_prefix(kByteOrderMark.size());
    const std::size_t begin = std::min(line.size(), line.find_first_not_of(' '));
    for (const LineRole role : {LineRole::Log, LineRole::Indexes, LineRole::State, LineRole::Remark}) {
        const std::string_view marker = marker_of(role);
        if (!Token{.text = std::string(line.substr(begin, marker.size()))}.is(marker)) continue;
        std::size_t end = begin + marker.size();
        if (line.substr(end).starts_with(' ')) ++end; // further spaces indent the row
        return {line.substr(0, end), line.substr(end), role};
    }
    return {line.substr(0, 0), line, std::nullopt};
}

// Returns whether the line is one piece of prose or state, whatever separators it has.
bool is_kept_whole(const SourceLine& line) {
    return line.role == LineRole::Remark || line.role == LineRole::State;
}

// "\\" ends a row of LaTeX, but not the line, so it becomes "\r".
std::string without_markup(std::string text) {
    replace_each(text, "\\\\", "\r");
    for (const std::string_view markup : {"\\hline", "\\toprule", "\\midrule", "\\bottomrule", "**"})
        replace_each(text, markup, "");
    return text;
}

// Returns the lines of the table, without those that are only a border or markup. Their separators stay.
std::vector<TextRow> lines_of_table(std::span<const SourceLine> source) {
    std::string text;
    for (const SourceLine& line : source)
        text += (is_kept_whole(line) ? "" : plain_text(line.text)) + '\n';
    text = without_outer_brackets(without_markup(uncommented(text)));
    std::vector<TextRow> lines;
    std::size_t number = 0;
    for (const std::string_view line : file::split_at(text, '\n')) {
        ++number;
        for (const std::string_view part : file::split_at(line, '\r')) {
            TokenRow tokens = tokens_of(part);
            if (!is_decoration(part) && !without_separators(tokens).empty())
                lines.push_back({std::move(tokens), number, source[number - 1].role});
        }
    }
    return lines;
}

// Returns whether the line is "[[1, 1], [1]]" or "[1, 1], [1]", and no other line can be a log.
bool holds_all_lists(const TextRow& line, std::span<const TextRow> lines) {
    const auto may_be_log = [](const TextRow& other) {
        return other.tokens[0].is(Open) || has_adjacent_numbers(without_separators(other.tokens));
    };
    return line.tokens[0].is("[") && count_of(line.tokens, "[") > 1 && std::ranges::count_if(lines, may_be_log) == 1;
}

} // namespace

// The reader spends most of its time here, so this uses plain pointers, which are quick without optimization too.
bool Token::is(std::string_view words) const {
    const char* const typed = text.data();
    const std::size_t size = text.size();
    const char* const end = words.data() + words.size();
    for (const char* word = words.data(); word < end;) {
        std::size_t length = 0;
        bool matches = true;
        for (; word + length < end && word[length] != ' '; ++length) {
            const char c = matches && length < size ? typed[length] : '\0';
            matches = (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c) == word[length];
        }
        if (matches && length == size) return true;
        if (word + length == end) break;
        word += length + 1;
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

bool counts_up(Tokens tokens) {
    if (tokens.empty() || count_of(tokens, Number) != tokens.size()) return false;
    const auto breaks_sequence = [](const Token& a, const Token& b) { return b.value() != a.value() + 1; };
    return std::ranges::adjacent_find(tokens, breaks_sequence) == tokens.end();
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

std::string exact_text_of(Tokens tokens) {
    std::string text;
    for (const Token& token : tokens) {
        if (!token.is_implied) text += text.empty() ? token.text : token.before + token.text;
    }
    return text;
}

bool is_node_name(const Token& word) {
    return word.is(Word) && (word.text.size() == 1 || is_one_of(word.text.back(), kDigits));
}

std::string_view without_trailing_digits(std::string_view word) {
    return word.substr(0, word.find_last_not_of(kDigits) + 1);
}

std::optional<Token> prefixed_term(const Token& word) {
    const std::size_t digits = without_trailing_digits(word.text).size();
    const Token prefix{.text = word.text.substr(0, digits)};
    if (digits == word.text.size() || !(prefix.is("t") || prefix.is(kTermWords))) return std::nullopt;
    return Token{Number, word.gap, word.column, word.text.substr(digits)};
}

bool is_comment_mark(Tokens tokens, std::size_t at) {
    if (tokens[at].is("# // %")) return true;
    // An arrow points at the log, unless it is part of a command such as "x <- 5".
    if (at == 0 || !tokens[at].is("<- <-- ←") || peek(tokens, at + 1).is(Number)) return false;
    return !tokens[at - 1].is(Word) || prefixed_term(tokens[at - 1]).has_value();
}

std::vector<SourceLine> source_lines(std::string_view text) {
    std::vector<SourceLine> lines;
    std::size_t begin = 0;
    for (std::size_t at = 0; at < text.size();) {
        const raft::Character next = raft::first_character(text.substr(at));
        const std::size_t end = at;
        at += text.substr(at).starts_with("\r\n") ? 2 : next.bytes;
        if (kLineEnds.find(next.code) == std::u32string_view::npos) continue;
        lines.push_back(divide_line(text.substr(begin, end - begin)));
        begin = at;
    }
    lines.push_back(divide_line(text.substr(begin)));
    return lines;
}

std::vector<TextRow> split_into_rows(std::string_view text) {
    const std::vector<SourceLine> source = source_lines(text);
    const std::vector<TextRow> lines = lines_of_table(source);
    std::vector<TextRow> rows;
    for (const TextRow& line : lines) {
        Tokens tokens = line.tokens;
        const bool has_lists = lines.size() > 1 && holds_all_lists(line, lines);
        if (has_lists && group_size(tokens) == tokens.size()) tokens = tokens.subspan(1, tokens.size() - 2);
        if (line.marked && tokens.size() > 1 && is_comment_mark(tokens, 0)) tokens = tokens.subspan(1);
        const bool is_only_line = lines.size() == 1 || has_lists;
        const std::vector<TokenRow> parts = split_at_separators(tokens, is_only_line);
        std::vector<TokenRow> split;
        for (const TokenRow& part : parts)
            split_at_labels_and_lists(part, is_only_line && parts.size() == 1, split);
        for (std::size_t i = 0; i < split.size(); ++i) {
            const bool is_marked = i == 0 || line.marked == LineRole::Log; // logs may follow the indexes
            rows.push_back({std::move(split[i]), line.line, is_marked ? line.marked : std::nullopt});
        }
    }
    join_number_signs(rows);
    for (std::size_t i = 0; i < source.size(); ++i) {
        if (!is_kept_whole(source[i])) continue;
        std::string line = without_markup(plain_text(source[i].text));
        std::ranges::replace(line, '\r', ' ');
        TokenRow tokens = without_separators(tokens_of(line));
        if (!tokens.empty()) rows.push_back({std::move(tokens), i + 1, source[i].role});
    }
    std::ranges::stable_sort(rows, {}, &TextRow::line);
    return rows;
}

} // namespace practice::inline abi::detail
