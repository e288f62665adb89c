#include "raft/practice/typed/columns.h"

#include <algorithm>

#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;

enum class ColumnKind : std::uint8_t { Name, Entry, Log, Other };

struct TableColumn {
    ColumnKind kind;
    Tokens heading;
};

// Divides the tokens at gaps that are at least this strong, outside brackets.
std::vector<Tokens> split_at_gaps(Tokens tokens, Gap gap) {
    std::vector<Tokens> parts;
    std::size_t begin = 0;
    for (std::size_t at = 0; at < tokens.size();) {
        at += std::max<std::size_t>(group_size(tokens.subspan(at)), 1);
        if (at < tokens.size() && tokens[at].gap < gap) continue;
        parts.push_back(tokens.subspan(begin, at - begin));
        begin = at;
    }
    return parts;
}

ColumnKind kind_of_column(Tokens heading) {
    if (count_of(heading, Number) == 1 && count_of(heading, Word) == count_of(heading, kIndexWords))
        return ColumnKind::Entry;
    if (count_of(heading, kLogWords) > 0 && count_of(heading, "last length size index") == 0) return ColumnKind::Log;
    return ColumnKind::Other;
}

bool has_column(std::span<const TableColumn> columns, ColumnKind kind) {
    return std::ranges::count(columns, kind, &TableColumn::kind) > 0;
}

// Returns the columns, the first of which holds the names, or none if the row is not a header with other columns.
std::vector<TableColumn> columns_of(const TypedRow& row, Gap gap) {
    const std::vector<Tokens> headings = split_at_gaps(row.tokens, gap);
    const Token& corner = row.tokens[0];
    const bool has_empty_corner =
        corner.before.find_first_of(",;&\t") != std::string::npos || std::ranges::count(corner.before, '|') > 1;
    const bool has_corner = corner.is(kNodeWords) || corner.is(kNameWords) || corner.is(kIndexWords) ||
                            (row.marked == LineRole::Indexes && corner.is(Word) && !has_empty_corner);
    if (!has_corner && !has_empty_corner && key_of(corner) == StateKey::None && !corner.is(kLogWords)) return {};
    std::vector<TableColumn> columns{{ColumnKind::Name, {}}};
    std::vector<Token> indexes;
    bool has_state = false;
    for (const Tokens heading : std::span(headings).subspan(has_corner ? 1 : 0)) {
        const ColumnKind kind = kind_of_column(heading);
        const bool is_label = count_of(heading, ": =") > 0 || is_node_name(heading[0]);
        if (kind != ColumnKind::Entry && (count_of(heading, Number) > 0 || !heading[0].is(Word) || is_label)) return {};
        // Without borders, an unknown word makes the row a title, such as "Server state after the crash".
        const bool is_unknown =
            kind == ColumnKind::Other && key_of(heading[0]) == StateKey::None && !heading[0].is(kIndexWords);
        if (is_unknown && gap == Gap::Space) return {};
        if (kind == ColumnKind::Entry) indexes.push_back(*std::ranges::find(heading, Number, &Token::kind));
        has_state = has_state || key_of(heading[0]) != StateKey::None;
        columns.push_back({kind, heading});
    }
    if (has_corner && count_of(headings[0], Number) + count_of(headings[0], ": =") > 0) return {};
    // Without a heading for the names, a row of words and numbers is more likely a log or its state.
    const bool has_entries = has_column(columns, ColumnKind::Log) || indexes.size() > 1;
    if (!has_corner && !(has_state && has_entries && (indexes.empty() || has_empty_corner))) return {};
    if (!indexes.empty() && (indexes.size() < 2 || !counts_up(indexes))) return {};
    const bool is_header = has_state || (has_entries && gap > Gap::Space);
    return is_header && has_column(columns, ColumnKind::Other) ? columns : std::vector<TableColumn>();
}

// Returns whether the row is "index S1 S2 S3", which heads a table with a column for each log.
bool names_logs_as_columns(Tokens row) {
    const auto is_name = [](const Token& token) { return is_node_name(token) && !prefixed_term(token); };
    const auto names = static_cast<std::size_t>(std::ranges::count_if(row, is_name));
    return names > 1 &&
           names + count_of(row, kIndexWords) + count_of(row, kLogWords) + count_of(row, kNodeWords) == row.size();
}

void add_value(TypedRow& row, const TableColumn& column, Tokens value) {
    if (value[0].is(Blank) && value.size() == 1) return;
    std::vector<Token> tokens{column.heading[0], {Symbol, Gap::None, 0, "="}};
    tokens.insert(tokens.end(), value.begin(), value.end());
    const std::optional<Fact> fact = column.heading.size() == 1 ? fact_at(tokens) : std::nullopt;
    if (!fact || fact->size != tokens.size() || !row.facts.add(*fact))
        row.remarks.push_back(text_of(column.heading) + '=' + text_of(value));
}

// Returns false if the row's values cannot be assigned to the columns with certainty.
bool read_row(TypedRow& row, std::span<const TableColumn> columns, Gap gap) {
    const std::vector<Tokens> values = split_at_gaps(row.tokens, gap);
    const bool ends_with_entries = columns.back().kind != ColumnKind::Other;
    // Spaces and tabs do not show where a cell is empty, so only entries at the end may be missing.
    const bool shows_empty_cells = gap != Gap::Wide;
    const auto others = static_cast<std::size_t>(std::ranges::count(columns, ColumnKind::Other, &TableColumn::kind));
    const auto follows_tabs = [](Tokens value) { return std::ranges::count(value[0].before, '\t') > 1; };
    const bool may_be_short = shows_empty_cells || (ends_with_entries && values.size() > others &&
                                                    std::ranges::none_of(values, follows_tabs));
    if (gap == Gap::Space || (values.size() < columns.size() && !may_be_short)) return false;
    if (values.size() > columns.size() && columns.back().kind != ColumnKind::Log) return false;

    std::vector<Token> label_and_cells(values[0].begin(), values[0].end());
    label_and_cells.push_back({Symbol, Gap::None, 0, ":"});
    const std::size_t label_size = label_and_cells.size();
    TypedRow state;
    for (std::size_t i = 1; i < values.size(); ++i) {
        const TableColumn& column = columns[std::min(i, columns.size() - 1)];
        if (column.kind != ColumnKind::Other) {
            label_and_cells.insert(label_and_cells.end(), values[i].begin(), values[i].end());
        } else if (has_adjacent_numbers(values[i]) && key_of(column.heading[0]) != StateKey::PerFollower) {
            return false;
        } else {
            add_value(state, column, values[i]);
        }
    }
    if (!has_column(columns, ColumnKind::Log) && !has_column(columns, ColumnKind::Entry)) {
        // A table of state, beside the table of logs: "S1 | 3" becomes "S1: term=3".
        for (std::size_t i = 1; i < values.size(); ++i) {
            if (values[i][0].is(Blank)) continue;
            label_and_cells.insert(label_and_cells.end(), columns[i].heading.begin(), columns[i].heading.end());
            label_and_cells.push_back({Symbol, Gap::None, 0, "="});
            label_and_cells.insert(label_and_cells.end(), values[i].begin(), values[i].end());
        }
        row.tokens = std::move(label_and_cells);
        row.role = LineRole::State;
        return true;
    }
    if (label_and_cells.size() == label_size) label_and_cells.push_back({Blank, Gap::Space, 0, "-"});
    label_and_cells[label_size].gap = Gap::Space;
    row = divide_rows({{std::move(label_and_cells), row.line, row.marked}}).front();
    if (state.facts.current_term) row.facts.current_term = state.facts.current_term;
    if (state.facts.commit_index) row.facts.commit_index = state.facts.commit_index;
    row.facts.is_leader = row.facts.is_leader || state.facts.is_leader;
    row.facts.is_down = row.facts.is_down || state.facts.is_down;
    row.remarks.insert(row.remarks.end(), state.remarks.begin(), state.remarks.end());
    return true;
}

Gap strongest_gap(Tokens row) {
    return row.size() < 2 ? Gap::Space : std::max(Gap::Space, std::ranges::max(row.subspan(1), {}, &Token::gap).gap);
}

} // namespace

std::optional<LogsProblem> read_named_columns(TypedRows& rows) {
    std::optional<LogsProblem> problem;
    std::vector<TableColumn> columns;
    const TypedRow* header = nullptr;
    const auto refuse = [&](const TypedRow& row) {
        if (!problem) problem = LogsProblem{LogsProblem::Kind::OtherColumns, 1, text_of(row.tokens)};
    };
    for (TypedRow& row : rows) {
        if (row.marked && row.marked != LineRole::Log && row.marked != LineRole::Indexes) continue;
        const bool may_be_header = row.marked != LineRole::Log && &row != &rows.back();
        if (may_be_header && names_logs_as_columns(row.tokens)) {
            row.role = LineRole::Remark;
            refuse(row);
        } else if (auto found = columns_of(row, strongest_gap(row.tokens)); may_be_header && !found.empty()) {
            columns = std::move(found);
            header = &row;
            row.role = has_column(columns, ColumnKind::Entry) ? LineRole::Indexes : LineRole::Remark;
            row.is_merged = row.role == LineRole::Remark; // its words are used
        } else if (header != nullptr && (count_of(row.tokens, Number) > 0 || strongest_gap(row.tokens) > Gap::Space)) {
            const Gap gap = strongest_gap(header->tokens);
            // The table ends at a line that has none of its borders, unless that line may be a log.
            if (strongest_gap(row.tokens) < gap) {
                if (has_adjacent_numbers(row.tokens) && key_of(row.tokens[0]) == StateKey::None) refuse(*header);
            } else if (key_of(row.tokens[0]) == StateKey::None && !row.tokens[0].is(kSummaryWords) &&
                       !read_row(row, columns, gap)) {
                refuse(*header);
            }
        }
    }
    return problem;
}

} // namespace practice::inline abi::detail
