#include "raft/practice/typed/rows.h"

#include <algorithm>
#include <set>
#include <utility>

#include "raft/file/text/typed_text.h"
#include "raft/practice/typed/label_shape.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;

// Removes the tokens from `begin` up to `end`, and returns them.
std::vector<Token> take(std::vector<Token>& tokens, std::size_t begin, std::size_t end) {
    const auto first = tokens.begin() + static_cast<std::ptrdiff_t>(begin);
    const auto last = tokens.begin() + static_cast<std::ptrdiff_t>(end);
    std::vector<Token> taken(first, last);
    tokens.erase(first, last);
    return taken;
}

// How the cells are written. If a pattern occurs twice in one row, it belongs to the cells, and is not read as a label
// or a remark in any row.
struct CellStyle {
    bool names_terms = false;    // "term 1, term 2"
    bool has_structs = false;    // "{Term:1 Index:1}"
    bool prefixes_terms = false; // "T1 T2"
    bool joins_numbers = false;  // "1:1 2:1" or "1.1 1.2"
    bool brackets_words = false; // "1 (add) 2 (mov)"
};

bool is_sentence(Tokens row) {
    const auto is_plain_word = [](const Token& token) { return token.is(Word) && !prefixed_term(token); };
    for (std::size_t at = 0; at + 3 <= row.size(); ++at) {
        if (std::ranges::all_of(row.subspan(at, 3), is_plain_word) && count_of(row, ":") == 0) return true;
    }
    return false;
}

// Returns whether the tokens begin with an entry such as "{Term:1 Index:1}".
bool begins_with_struct(Tokens rest) {
    const Tokens group = rest.first(group_size(rest));
    return !group.empty() && count_of(group, kTermWords) == 1 && count_of(group, kLogWords) == 0 &&
           (count_of(group, "index idx") + count_of(group, kCommandWords) > 0);
}

CellStyle style_of(const std::vector<TextRow>& text) {
    std::vector<Tokens> rows;
    for (const TextRow& row : text) {
        if (row.marked ? row.marked == LineRole::Log : !is_sentence(row.tokens)) rows.emplace_back(row.tokens);
    }
    const auto occurs_in_some_row = [&](int times, const auto& matches) {
        return std::ranges::any_of(rows, [&](Tokens row) {
            int count = 0;
            for (std::size_t at = 0; at < row.size(); ++at) {
                if (matches(row.subspan(at))) ++count;
            }
            return count >= times;
        });
    };
    const auto begins_with_term_word = [](Tokens rest) { return rest[0].is(kTermWords); };
    const auto is_prefixed_term = [](Tokens rest) { return prefixed_term(rest[0]).has_value(); };
    const auto is_prefixed_label = [&](Tokens rest) {
        return is_prefixed_term(rest) && (peek(rest, 1).is(Number) || peek(rest, 1).is(": = ["));
    };
    const auto is_joined_number = [](Tokens rest) { return rest[0].is(Number) && peek(rest, 1).is(": ."); };
    const auto precedes_bracketed_word = [](Tokens rest) {
        return (rest[0].is(Number) || rest[0].is(Close)) && peek(rest, 1).is(Open) && peek(rest, 2).is(Word);
    };
    const bool has_structs = occurs_in_some_row(1, begins_with_struct);
    return {.names_terms = has_structs || occurs_in_some_row(2, begins_with_term_word),
            .has_structs = has_structs,
            .prefixes_terms = occurs_in_some_row(2, is_prefixed_term) || !occurs_in_some_row(1, is_prefixed_label),
            .joins_numbers = occurs_in_some_row(2, is_joined_number),
            .brackets_words = occurs_in_some_row(2, precedes_bracketed_word)};
}

// Returns the number of tokens at `at` that belong to an entry, whatever they say: "(set term 5)" in "1(set term 5)".
std::size_t entry_part_size(Tokens row, std::size_t at) {
    const Tokens rest = row.subspan(at);
    const bool is_command = at > 0 && row[at - 1].is(Number) && rest[0].is("(") && rest[0].gap == Gap::None &&
                            peek(rest, 1).is(kCommandWords) && peek(rest, 2).is(":");
    return is_command || begins_with_struct(rest) ? group_size(rest) : 0;
}

// Returns the fact at `at`, unless its tokens are entries or their heading.
std::optional<Fact> fact_in_row(Tokens row, std::size_t at, const CellStyle& style) {
    const Tokens rest = row.subspan(at);
    std::optional<Fact> fact = fact_at(rest);
    if (!fact || (rest[0].is("@") && count_of(row, "@") > 1)) return std::nullopt; // "1@1 2@1" are entries
    if (fact->key == StateKey::PerFollower) {
        // nextIndex has a value for each follower, unless the log follows it, as in "S2 nextIndex=4 1 1".
        const bool precedes_log = rest[1].is("=") && rest[1].gap == Gap::None && count_of(row.first(at), Number) == 0 &&
                                  peek(rest, fact->size).gap != Gap::Comma;
        while (!precedes_log && (peek(rest, fact->size).is(Number) || peek(rest, fact->size).is(Blank)))
            ++fact->size;
        fact->text = text_of(rest.first(fact->size));
        return fact;
    }
    // In "term: 1 1 2", the word is the heading of the entries.
    const Token& next = peek(rest, fact->size);
    const bool begins_log = next.is(Number) && next.value() >= fact->value.value() && !rest[1].is("=");
    if (begins_log && fact->key != StateKey::CurrentTerm) return std::nullopt;
    if (fact->key == StateKey::Term && style.names_terms && !style.has_structs) return std::nullopt;
    const bool describes_entries =
        rest[0].is("committed applied") && count_of(row, "committed uncommitted applied") > 1;
    return describes_entries && rest[1].is(Number) ? std::nullopt : fact;
}

// Takes "@5", "for term 5", "(currentTerm=5)" and "commitIndex: 3" from anywhere in the row.
void take_state(TypedRow& row, const CellStyle& style) {
    std::vector<Token>& rest = row.cells;
    // In "[log] nextIndex: 1 2", the marker makes "nextIndex" the name of a node, and not a key of its state.
    const bool begins_with_label = row.marked == LineRole::Log && !rest[0].is("@") && !peek(rest, 1).is("=");
    for (std::size_t at = begins_with_label ? 1 : 0; at < rest.size();) {
        const std::optional<Fact> fact = fact_in_row(rest, at, style);
        if (!fact) {
            at += std::max<std::size_t>(entry_part_size(rest, at), 1);
            continue;
        }
        if (!row.facts.add(*fact)) row.remarks.push_back(fact->text);
        const std::size_t end = at + fact->size;
        // Words that lead up to the state go with it, as in "leader for term 5".
        while (at > 0 && rest[at - 1].is("for in of at with"))
            --at;
        take(rest, at, end);
        const bool leaves_empty_brackets = at > 0 && rest[at - 1].is(Open) && peek(rest, at).is(Close);
        if (leaves_empty_brackets) {
            --at;
            take(rest, at, at + 2);
        }
    }
}

// Returns the number of tokens of a label such as "(a)", "a)" or "1.", or 0.
std::size_t list_item_size(Tokens row, const CellStyle& style) {
    const bool is_in_brackets = group_size(row) == 3;
    const Token& name = peek(row, is_in_brackets ? 1 : 0);
    const std::size_t size = is_in_brackets ? 3 : 2;
    if (!is_in_brackets && !peek(row, 1).is(") .")) return 0;
    if (name.is(Word)) {
        const bool is_term = style.prefixes_terms && prefixed_term(name);
        return is_term ? 0 : size;
    }
    if (!name.is(Number) || row.size() == size) return 0;

    // The number belongs to a cell in "[1] [2]", "(1) (2)" and "1.1 1.2".
    const Token& next = peek(row, size);
    if (is_in_brackets && (!row[0].is("(") || next.is("("))) return 0;
    if (!is_in_brackets && style.joins_numbers && next.gap == Gap::None) return 0;
    return size;
}

// Returns the number of tokens of a label such as "S1", "Server 1:" or "A (leader) log =", or 0.
std::size_t name_size(Tokens row, const CellStyle& style) {
    const auto is_name = [&](const Token& token) {
        return token.is(Word) && !(style.prefixes_terms && prefixed_term(token)) &&
               !(style.names_terms && token.is(kTermWords));
    };
    std::size_t size = 0;
    for (;;) {
        const Tokens rest = row.subspan(size);
        const std::size_t group = group_size(rest);
        const bool is_words_in_brackets =
            group > 2 && count_of(rest.first(group), Word) == group - 2 && is_name(rest[1]);
        // A number before a colon ends the label, unless it begins a cell, as in "1:1 2:1" and "A 1:1 2:1".
        const bool is_joined = rest.size() > 2 && rest[2].gap == Gap::None && !rest[2].is(Open);
        const bool is_set_apart = peek(rest, 0).gap > Gap::Space;
        const bool begins_cell = is_joined && (style.joins_numbers || is_set_apart);
        const bool is_label_number = peek(rest, 0).is(Number) && peek(rest, 1).is(": =") && !begins_cell;
        if (is_words_in_brackets) {
            size += group;
        } else if (is_name(peek(rest, 0)) || is_label_number) {
            ++size;
        } else if (peek(rest, 0).is(": = :=")) {
            ++size;
            if (!peek(rest, 1).is(kLogWords)) return size; // the label goes on in "S1: log = 1 2"
        } else {
            return size;
        }
    }
}

// Remarks such as "(leader)" and "(crashed)" set the row's flags. Any other remark is kept, to be reported as unused.
void add_remark(TypedRow& row, Tokens remark) {
    const std::size_t words = count_of(remark, Word) + count_of(remark, Number);
    if (words == 0) return;
    const std::size_t leader_words = count_of(remark, kLeaderWords);
    const std::size_t down_words = count_of(remark, kDownWords);
    std::size_t known_words = leader_words + down_words + count_of(remark, kPresentWords);
    if (down_words > 0) known_words += count_of(remark, kPastWords) + count_of(remark, "is has now follower");
    if (leader_words + down_words == 0 || words != known_words || count_of(remark, "?") > 0) {
        row.remarks.push_back(text_of(remark));
    } else if (down_words > 0) {
        row.facts.is_down = true;
    } else {
        row.facts.is_leader = true;
    }
}

// Adds the words and numbers to the row's label. Once the label has begun, text in brackets becomes a remark.
void add_to_label(TypedRow& row, Tokens tokens) {
    while (!tokens.empty()) {
        const std::size_t group = row.label.empty() ? 0 : group_size(tokens);
        const Token& token = tokens.front();
        if (group > 0) add_remark(row, tokens.first(group));
        const bool is_label_word = token.is(Word) && (row.label.empty() || !token.is(kLogWords));
        if (token.is(Number) || is_label_word) row.label.push_back(token);
        if (token.is(": = :=") && row.separator.empty()) row.separator = token.is(":") ? ":" : "=";
        tokens = tokens.subspan(std::max<std::size_t>(group, 1));
    }
}

bool begins_comment(Tokens cells, std::size_t at) {
    return is_comment_mark(cells, at) || (at > 0 && cells[at].is(kDownWords));
}

// Takes what follows the cells: a comment, words in brackets, or words that begin with a role, a name or "log index".
void take_ending(TypedRow& row, const CellStyle& style) {
    const Tokens cells = row.cells;
    for (std::size_t at = 0; at < cells.size(); at += std::max<std::size_t>(group_size(cells.subspan(at)), 1)) {
        const Tokens rest = cells.subspan(at);
        const Token& first = rest.front();
        // As in "[1, 1]   - too short".
        const bool is_note = at > 0 && cells[at - 1].is(Close) && first.gap == Gap::Wide && !first.is(Open) &&
                             rest.size() > 1 && count_of(rest, Word) > 0 && count_of(rest, Number) == 0;
        const bool is_comment = begins_comment(cells, at) || (is_note && !row.label.empty());
        const bool is_aside = first.is(Open) && peek(rest, 1).is(Word) && !style.brackets_words;
        const bool is_trailing_label =
            row.label.empty() && is_node_name(first) && first.text.size() > 1 && !prefixed_term(first);
        const bool is_name = first.is(kRoleWords) || first.is(kLogWords) ||
                             first.is("index indexes indices 索引 日志索引") || is_trailing_label;
        const bool is_set_apart =
            first.gap != Gap::None || peek(rest, 1).is(kDownWords) || peek(rest, 1).is(kLeaderWords);
        const bool is_text = at > 0 && is_set_apart && (is_aside || is_name) && count_of(rest, Number) == 0;
        if (!is_comment && !is_text) continue;
        if (is_text && row.label.empty() && !peek(rest, 1).is(kDownWords)) {
            row.is_list_item = is_aside;
            row.label_follows = true;
            add_to_label(row, rest);
        } else {
            add_remark(row, rest);
        }
        row.cells.resize(at);
        return;
    }
}

TypedRow divide(const TextRow& text, const CellStyle& style, bool has_bullets) {
    TypedRow row;
    static_cast<TextRow&>(row) = {with_whole_keys(text.tokens), text.line, text.marked};
    row.role = text.marked;
    std::vector<Token>& rest = row.cells = row.tokens;
    const bool is_bullet = rest.size() > 1 && rest[0].is(Blank) && (has_bullets || rest[1].is(Word));
    if (is_bullet) take(rest, 0, 1);
    take_state(row, style);
    const std::vector<Token> item = take(rest, 0, list_item_size(rest, style));
    add_to_label(row, take(rest, 0, name_size(rest, style)));
    // In "1. S1: 1 2", the name is the better label.
    if (row.label.empty() && !item.empty()) {
        row.is_list_item = true;
        add_to_label(row, item);
    }
    take_ending(row, style);
    // As in "S4 crashed: 1 2".
    if (row.label.size() == 2 && row.label[1].is(kDownWords)) add_remark(row, take(row.label, 1, 2));
    return row;
}

// Returns the word of a row that begins like "Server 1", in lower case, or else nothing.
std::string word_before_number(const TypedRow& row) {
    const bool has_bare_word =
        row.label.size() == 1 && row.label[0].text == row.tokens[0].text && row.separator.empty() && !row.is_list_item;
    const bool number_follows = peek(row.cells, 0).is(Number) && row.cells[0].gap == Gap::Space;
    return may_be_log(row) && has_bare_word && number_follows ? file::normalize_name(row.label[0].text) : "";
}

// Returns the rows that begin with this word and a number, apart from a heading such as "Server 1 2 3".
std::vector<TypedRow*> rows_numbered_with(const std::string& word, TypedRows& rows) {
    std::vector<TypedRow*> numbered;
    for (TypedRow& row : rows) {
        if (word_before_number(row) == word) numbered.push_back(&row);
    }
    const Tokens first = numbered[0]->cells;
    const bool may_be_heading = first.size() > 1 && first[1].gap == Gap::Space && counts_up(first);
    const bool is_outside_series = numbered.size() == 1
                                       ? numbered[0] != &rows.back() || (rows.size() > 1 && first[0].is("1"))
                                       : numbered.size() > 2 && numbered[1]->cells[0].value() <= first[0].value() &&
                                             numbered[2]->cells[0].value() == numbered[1]->cells[0].value() + 1;
    if (may_be_heading && is_outside_series) numbered.erase(numbered.begin());
    return numbered;
}

// Returns whether the row names no node. Examples are "1 1 2", "log: 1 1 2" and "currentTerm: 3".
bool continues_row_above(const TypedRow& row) {
    const bool has_heading = row.label.size() == 1 && (row.label[0].is(kLogWords) || row.label[0].is(kTermWords));
    return row.role == LineRole::State || row.role == LineRole::Indexes || row.label.empty() || has_heading;
}

bool holds_log(const TypedRow& row) {
    return may_be_log(row) && (!row.cells.empty() || !row.label.empty());
}

// A label, and the rows that continue it.
using Block = std::span<TypedRow>;

std::vector<Block> blocks_in(TypedRows& rows) {
    std::vector<Block> blocks;
    for (auto label = rows.begin(); label != rows.end(); ++label) {
        if (!may_be_log(*label) || continues_row_above(*label) || !label->cells.empty()) continue;
        const Block block(label, std::find_if_not(label + 1, rows.end(), continues_row_above));
        const auto logs = std::ranges::count_if(block.subspan(1), holds_log);
        const bool is_empty_log =
            logs == 0 && block.size() > 1 && !blocks.empty() && label->label.size() == blocks[0][0].label.size();
        if (label->label.size() <= kMaxLabelWords && (logs == 1 || is_empty_log)) blocks.push_back(block);
    }
    return blocks;
}

void merge_into(TypedRow& label, TypedRow& row) {
    const bool is_log = holds_log(row);
    const bool has_only_facts = row.cells.empty() && row.label.empty();
    if (!is_log && !has_only_facts) return;
    if (is_log) label.cells = row.cells;
    if (is_log && row.marked) label.role = row.role;
    if (row.facts.current_term) label.facts.current_term = row.facts.current_term;
    if (row.facts.commit_index) label.facts.commit_index = row.facts.commit_index;
    label.facts.is_leader = label.facts.is_leader || row.facts.is_leader;
    label.facts.is_down = label.facts.is_down || row.facts.is_down;
    label.remarks.insert(label.remarks.end(), row.remarks.begin(), row.remarks.end());
    row.role = is_log ? LineRole::Log : row.role.value_or(LineRole::State);
    row.is_merged = true;
}

} // namespace

TypedRows divide_rows(const std::vector<TextRow>& rows) {
    const CellStyle style = style_of(rows);
    // A dash is an empty cell, unless it begins every row but the titles.
    const auto has_dash = [](const TextRow& row) {
        return row.tokens[0].is("-") && count_of(row.tokens, Number) > count_of(row.tokens, "@");
    };
    const auto may_be_log_without_dash = [](const TextRow& row) {
        const Token& first = row.tokens[0];
        return !first.is("-") &&
               (!first.is(Word) || is_node_name(first) || first.is(kRoleWords) || has_adjacent_numbers(row.tokens));
    };
    const bool has_bullets = std::ranges::any_of(rows, has_dash) && std::ranges::none_of(rows, may_be_log_without_dash);
    TypedRows divided;
    for (const TextRow& row : rows)
        divided.push_back(divide(row, style, has_bullets));
    return divided;
}

std::optional<LogsProblem> take_label_numbers(TypedRows& rows) {
    std::set<std::string> words;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const std::string word = word_before_number(rows[i]);
        if (word.empty() || !words.insert(word).second) continue;
        const std::vector<TypedRow*> numbered = rows_numbered_with(word, rows);
        if (numbered.empty()) continue;
        std::multiset<std::uint64_t> numbers;
        bool is_set_apart = false; // in some row, a wide gap or a bracket follows the number
        for (const TypedRow* row : numbered) {
            // A sentence such as "Server 2 is down" repeats a number.
            const bool is_about_node = row->cells.size() == 1 ? count_of(row->tokens, Word) > 1
                                                              : row->cells[1].is(Word) && !prefixed_term(row->cells[1]);
            if (!is_about_node) numbers.insert(row->cells[0].value());
            is_set_apart = is_set_apart || peek(row->cells, 1).gap >= Gap::Wide || peek(row->cells, 1).is(Open);
        }
        const TypedRow& first = *numbered[0];
        const bool is_node_word = first.label[0].is(kNodeWords);
        const bool has_repeated_number = std::ranges::adjacent_find(numbers) != numbers.end();
        if (has_repeated_number || (numbers.size() <= 1 && !is_node_word)) continue;
        if (!is_node_word && !is_set_apart) {
            const std::string& name = first.label[0].text;
            const auto earlier_logs = std::ranges::count_if(std::span(rows).first(i), may_be_log);
            return LogsProblem{LogsProblem::Kind::TwoReadings, static_cast<std::size_t>(earlier_logs) + 1,
                               name + ": " + text_of(first.cells),
                               name + ' ' + first.cells[0].text + ": " + text_of(Tokens(first.cells).subspan(1))};
        }
        for (TypedRow* row : numbered) {
            add_to_label(*row, take(row->cells, 0, 1));
            add_to_label(*row,
                         take(row->cells, 0, name_size(row->cells, {.prefixes_terms = true, .joins_numbers = true})));
        }
    }
    return std::nullopt;
}

void use_first_cell_as_label(TypedRow& row) {
    add_to_label(row, take(row.cells, 0, 1));
}

void join_labels_above(TypedRows& rows) {
    const std::vector<Block> blocks = blocks_in(rows);
    const auto has_log = [](Block block) { return std::ranges::any_of(block.subspan(1), holds_log); };
    if (std::ranges::count_if(blocks, has_log) < 2) return; // a single pair is not enough to show this layout
    // If other logs follow their labels, these pairs are more likely sentences above rows of numbers.
    const auto has_log_beside_name = [](const TypedRow& row) {
        return may_be_log(row) && !continues_row_above(row) && !row.cells.empty() && shape_of(row).is_plain;
    };
    const auto has_name = [](Block block) { return shape_of(block[0]).is_plain; };
    if (std::ranges::any_of(rows, has_log_beside_name) && !std::ranges::all_of(blocks, has_name)) return;
    // If the logs are written as "term 1 1 2", a row "term 1" is a log of one entry, and not a current term.
    const auto is_headed_by_term = [](const TypedRow& row) { return peek(row.label, 0).is(kTermWords); };
    if (std::ranges::any_of(rows, is_headed_by_term) && !std::ranges::all_of(blocks, has_log)) return;
    // State below the last log may be about the whole cluster, unless the first log has state below it too.
    const bool has_state_below_logs = !holds_log(blocks[0].back());
    for (const Block block : blocks) {
        for (TypedRow& row : block.subspan(1)) {
            const bool is_log = holds_log(row);
            merge_into(block[0], row);
            if (is_log && !has_state_below_logs) break;
        }
    }
}

} // namespace practice::inline abi::detail
