#include "raft/practice/typed/header.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>

#include "raft/practice/typed/shape.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using LogsBelow = std::span<const LogCandidate>;

// Outside a table with borders, fewer numbers that count up do not look like a row of indexes.
constexpr std::size_t kMinHeaderLength = 3;

enum class IsHeader : std::uint8_t { No, Perhaps, Yes };

// Returns whether a border, a comma or a tab precedes the token.
bool follows_border(const Token& token) {
    return token.before.find_first_not_of(' ') != std::string::npos;
}

// Returns whether no log has more entries than the row has numbers.
bool spans_all(const TypedRow& row, LogsBelow logs) {
    return std::ranges::all_of(logs, [&](const LogCandidate& log) {
        const bool may_begin_with_label = log.row->label.empty() && row.cells[0].gap > Gap::Space;
        return log.terms.size() <= row.cells.size() + (may_begin_with_label ? 1 : 0) ||
               !std::ranges::is_sorted(log.terms);
    });
}

// Returns whether the row shares its first terms with a log. A row that begins with 1 must share more of them, because
// the indexes begin with 1 too.
bool begins_like_a_log(const LogCandidate& row, LogsBelow logs) {
    const std::size_t count = row.row->cells[0].value() > 1 ? 1 : std::max<std::size_t>(2, row.row->cells.size() / 2);
    return std::ranges::any_of(logs, [&](const LogCandidate& log) {
        const bool has_only_terms = count_of(log.row->cells, Number) == log.row->cells.size();
        return has_only_terms && common_prefix_length(row.terms, log.terms) >= count;
    });
}

// Returns whether only the rows below have a first column, as "1,1,2" has below ",1,2".
bool has_empty_corner(const TypedRow& header, const TypedRow& next) {
    return header.label.empty() && next.label.empty() && !next.cells.empty() && follows_border(header.cells[0]) &&
           header.cells[0].before != next.cells[0].before && next.cells[0].value() <= 1;
}

// Returns whether the row is the indexes. It counts up, and is at least as long as every log.
IsHeader is_header(const LogCandidate& candidate, LogsBelow logs) {
    const TypedRow& row = *candidate.row;
    const TypedRow& next = *logs[0].row;
    const bool is_unlike_logs = !begins_like_a_log(candidate, logs);
    const bool has_columns = row.cells[0].gap > Gap::Space && row.cells[1].gap > Gap::Space;
    const bool is_long = row.cells.size() >= kMinHeaderLength || row.cells[1].gap == Gap::Column;
    // A header has a line of its own.
    const IsHeader by_numbers = is_unlike_logs && is_long && next.line != row.line ? IsHeader::Perhaps : IsHeader::No;
    if (row.label.empty()) {
        const auto labelled =
            std::ranges::count_if(logs, [](const LogCandidate& log) { return !log.row->label.empty(); });
        const bool lacks_label = !next.label.empty() && 2 * labelled > std::ssize(logs);
        const bool is_indented = row.cells[0].gap != Gap::None;
        if (lacks_label) return is_unlike_logs || is_indented ? IsHeader::Yes : IsHeader::Perhaps;
        return has_empty_corner(row, next) ? IsHeader::Yes : by_numbers;
    }
    const Token& word = row.label[0];
    if (key_of(word) != StateKey::None) return IsHeader::No;
    if (row.label.size() == 1 && (word.is(kNodeWords) || word.is(kNameWords) || word.is(kLogWords))) {
        // The heading of the labels, as in "server 1 2 3".
        const bool is_set_apart = row.cells[0].gap > Gap::Space;
        if (next.label.empty()) return is_set_apart && word.is(kNodeWords) ? IsHeader::Yes : by_numbers;
        return is_set_apart || text_of(next.label) != word.text ? IsHeader::Yes : by_numbers;
    }
    if (candidate.label.kind == LabelShape::Kind::Text) {
        // Any word may head the column of the names, if the row cannot be taken for one more log.
        constexpr std::size_t kUnlikelyLength = 5;
        const bool is_one_column = std::ranges::none_of(Tokens(row.label).subspan(1), follows_border);
        const bool is_evident = is_one_column && is_unlike_logs && (has_columns || row.cells.size() >= kUnlikelyLength);
        if (!is_evident || !std::ranges::all_of(logs, &LogCandidate::has_label_of_node)) return by_numbers;
        const auto has_host_name = [](const LogCandidate& log) { return log.label.is_host_name; };
        return std::ranges::any_of(logs, has_host_name) ? IsHeader::Perhaps : IsHeader::Yes;
    }
    // A letter may stand for "index", unless it belongs to the series of the logs.
    if (candidate.label.series != "a" || row.is_list_item || word.is("a f l")) return IsHeader::No;
    const bool has_neighbor = std::ranges::any_of(logs, [&](const LogCandidate& log) {
        return log.label.series == "a" && std::abs(log.label.name[0] - candidate.label.name[0]) <= 1;
    });
    if (has_neighbor) return IsHeader::No;
    return word.is("i") ? IsHeader::Yes : by_numbers;
}

// Returns whether the row may be a title with a number in it, and so may stand above the header.
bool may_be_title(const LogCandidate& log) {
    const Tokens cells = log.row->cells;
    if (cells.size() > 1 && counts_up(cells)) return false;
    const bool is_setting = log.row->separator == "=" && cells.size() == 1;
    const bool has_other_label = !log.row->label.empty() && !log.has_label_of_node();
    return is_setting || (has_other_label && cells.size() == 1 && cells[0].gap <= Gap::Space) ||
           (!log.has_label_of_node() && (loose_words_in(cells) > 0 || !log.is_readable));
}

} // namespace

std::vector<Token> indexes_in(const TypedRow& row) {
    std::vector<Token> numbers;
    std::ranges::copy_if(row.tokens, std::back_inserter(numbers), [](const Token& token) { return token.is(Number); });
    return numbers;
}

bool is_headed_by_index(const TypedRow& row) {
    const Tokens tokens = row.tokens;
    if (tokens[0].is("#")) return tokens.size() > kMinHeaderLength && counts_up(tokens.subspan(1));
    const auto is_heading = [](const Token& token) {
        return !token.is(Word) || token.is(kIndexWords) || token.is(kLogWords) || token.is(kNodeWords) ||
               token.is(kNameWords);
    };
    if (row.label.empty() || count_of(tokens, kIndexWords) == 0 || count_of(tokens, Number) < 2) return false;
    // In "Server 1: {Index:1} {Index:2}", the word belongs to the entries.
    const bool is_in_label = count_of(row.label, kIndexWords) > 0;
    return std::ranges::all_of(tokens, is_heading) && (is_in_label || counts_up(indexes_in(row)));
}

void find_index_rows(TypedRows& rows) {
    LogCandidates logs = candidates_in(rows);
    for (const LogCandidate& log : logs) {
        TypedRow& row = *log.row;
        if (row.role || count_of(row.label, kIndexWords) == 0 || !counts_up(row.cells)) continue;
        row.role = LineRole::Indexes;
        if (row.cells[0].value() > 1 && !spans_all(row, logs)) row.other_role = LineRole::Remark; // "Entry 3"
    }
    if (std::ranges::count(rows, LineRole::Indexes, &TypedRow::role) > 0) return;
    const auto first = std::ranges::find_if_not(logs, may_be_title);
    if (logs.end() - first < 2) return;
    TypedRow& row = *first->row;
    if (row.role || row.cells.size() < 2 || !counts_up(row.cells) || row.facts.current_term || row.facts.is_leader)
        return;
    // Only the rows that may be logs are compared.
    const auto is_prose = [](const LogCandidate& log) { return !log.has_label_of_node() && !log.is_readable; };
    LogCandidates below;
    std::remove_copy_if(first + 1, logs.end(), std::back_inserter(below), is_prose);
    if (below.empty() || !spans_all(row, below)) return;
    const IsHeader answer = is_header(*first, below);
    if (answer != IsHeader::No) row.role = LineRole::Indexes;
    if (answer == IsHeader::Perhaps) row.other_role = LineRole::Log;
}

void label_rows_below_header(TypedRows& rows) {
    const auto header = std::ranges::find(rows, LineRole::Indexes, &TypedRow::role);
    if (header == rows.end() || header->cells.empty()) return;
    const auto next = std::find_if(header + 1, rows.end(), may_be_log);
    if (next == rows.end() || !next->label.empty()) return;
    if (!has_empty_corner(*header, *next) && !peek(header->label, 0).is(kNodeWords)) return;
    for (TypedRow& row : std::span(next, rows.end())) {
        if (may_be_log(row) && row.label.empty() && peek(row.cells, 0).is(Number)) use_first_cell_as_label(row);
    }
}

} // namespace practice::inline abi::detail
