// The first step of reading typed logs: the text becomes rows of tokens.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/practice/logs.h"

namespace practice::inline abi::detail {

struct Token {
    enum class Kind : std::uint8_t {
        Number,
        Word,   // may contain digits after its first letter, as in "S1"
        Open,   // a bracket
        Close,  // a bracket
        Blank,  // an empty cell: "-", "empty", or nothing between two column separators
        Symbol, // anything else
    };
    // What precedes a token, from the weakest separation to the strongest.
    enum class Gap : std::uint8_t { None, Space, Comma, Wide, Column };

    Kind kind = Kind::Symbol;
    Gap gap = Gap::None;
    std::size_t column = 0; // in characters, from 0
    std::string text;
    std::string before = {};    // the spaces, separators and marks between the previous token and this one
    bool is_implied = false;    // a Blank that stands for nothing between two column separators
    bool ends_sentence = false; // it is the last of its row, and a full stop followed it

    // Returns whether the text, in any letter case, is one of these words, which spaces separate.
    bool is(std::string_view words) const;
    bool is(Kind other) const { return kind == other; }
    // The value of a Number. A large one saturates.
    std::uint64_t value() const;
};

using Tokens = std::span<const Token>;

// Returns an empty Symbol past the end, so that a caller can look ahead freely.
const Token& peek(Tokens tokens, std::size_t at);

// Returns the number of tokens up to and including the bracket that closes the first token, or 0 if there is none.
std::size_t group_size(Tokens tokens);

// `kind_or_words` is an argument of Token::is.
std::size_t count_of(Tokens tokens, auto kind_or_words) {
    return static_cast<std::size_t>(
        std::ranges::count_if(tokens, [&](const Token& token) { return token.is(kind_or_words); }));
}

// Returns whether there are only numbers, at least one, and each is one more than the last.
bool counts_up(Tokens tokens);

bool has_adjacent_numbers(Tokens tokens);

// The tokens much as they were typed, for messages.
std::string text_of(Tokens tokens);
// The tokens with exactly what was typed between them.
std::string exact_text_of(Tokens tokens);

// Returns whether the word looks like the name of a node: "a", "S1", "node3".
bool is_node_name(const Token& word);

// Returns "node" for "node12".
std::string_view without_trailing_digits(std::string_view word);

// Returns the number in a word such as "T3" or "term3".
std::optional<Token> prefixed_term(const Token& word);

// Returns whether the token at `at` is a symbol that begins a comment: "#", "//", "%", or an arrow to the left.
bool is_comment_mark(Tokens tokens, std::size_t at);

struct SourceLine {
    std::string_view marker; // with the spaces around it; where a marker would stand if there is none
    std::string_view text;   // what follows the marker, without the line end
    std::optional<LineRole> role;
};

// Returns all lines, also empty ones. They refer to `text`.
std::vector<SourceLine> source_lines(std::string_view text);

struct TextRow {
    std::vector<Token> tokens;
    std::size_t line = 0;                // from 1
    std::optional<LineRole> marked = {}; // the role that a marker gives it
};

// Splits the text at line ends, and splits a line that holds several logs. Leaves out the borders of tables and the
// markup of Markdown and LaTeX. If the whole text is a comment in source code, it reads what the comment says. No row
// is empty.
std::vector<TextRow> split_into_rows(std::string_view text);

} // namespace practice::inline abi::detail
