// The functions of logs.h that read a text. They put the steps in this folder together.
#include <algorithm>
#include <utility>

#include "raft/core/join.h"
#include "raft/core/utf8.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/logs.h"
#include "raft/practice/typed/cells.h"
#include "raft/practice/typed/header.h"
#include "raft/practice/typed/label_shape.h"
#include "raft/practice/typed/roles.h"
#include "raft/practice/typed/state_lines.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using ProblemKind = LogsProblem::Kind;

constexpr std::size_t kMaxRows = 100; // with captions

// A bare number or "a" would be hard to find in a sentence, so list items keep their parentheses.
std::string label_text(const TypedRow& row) {
    constexpr std::size_t kMaxBytes = 24;
    const std::string text = text_of(row.label);
    // Shortens the label to about kMaxBytes without splitting a UTF-8 character.
    std::size_t size = 0;
    while (size < std::min(text.size(), kMaxBytes))
        size += raft::first_character(std::string_view(text).substr(size)).bytes;
    const bool is_number = row.label.size() == 1 && row.label[0].is(Token::Kind::Number);
    const bool needs_parentheses = is_number || (row.is_list_item && size == 1);
    const std::string shortened = text.substr(0, size);
    return needs_parentheses ? '(' + shortened + ')' : shortened;
}

// Numbers the labels that several rows have: "follower 1", "follower 2".
Labels labels_of(const TypedRows& rows) {
    Labels typed;
    Labels letters;
    for (const TypedRow& row : rows) {
        letters.push_back(label_of(static_cast<NodeId>(typed.size()), {}));
        typed.push_back(row.label.empty() ? letters.back() : label_text(row));
    }
    if (typed == letters) return {}; // empty Labels stand for the default letters
    Labels labels = typed;
    for (std::string& label : labels) {
        if (std::ranges::count(typed, label) == 1) continue;
        int number = 1;
        while (std::ranges::count(labels, label + ' ' + std::to_string(number)) > 0)
            ++number;
        label += ' ' + std::to_string(number);
    }
    return labels;
}

// Two logs of one node are two situations, which were probably printed side by side.
std::optional<LogsProblem> find_repeated_label(const TypedRows& rows) {
    std::vector<std::string> earlier;
    for (const TypedRow& row : rows) {
        const std::string label = text_of(row.label);
        if (identifies_node(row) && std::ranges::count(earlier, label) > 0)
            return LogsProblem{LogsProblem::Kind::RepeatedLabel, earlier.size() + 1, label_text(row)};
        earlier.push_back(label);
    }
    return std::nullopt;
}

// Returns whether the terms begin again after a wide gap, as in "1 2      1 2 3".
bool has_logs_side_by_side(Tokens cells) {
    if (cells.empty() || count_of(cells, Number) != cells.size()) return false;
    const Tokens rest = cells.subspan(1);
    if (std::ranges::count(rest, Gap::Wide, &Token::gap) != 1 || std::ranges::count(rest, Gap::Space, &Token::gap) == 0)
        return false;
    const auto second = std::ranges::find(rest, Gap::Wide, &Token::gap);
    const Token& before = cells[static_cast<std::size_t>(second - rest.begin())];
    constexpr std::size_t kMinGap = 3; // fewer spaces may only align a term with one of two digits
    return second->text == cells[0].text && second->column >= before.column + before.text.size() + kMinGap;
}

std::optional<LogsProblem> find_several_logs(const TypedRows& logs) {
    for (std::size_t i = 0; i < logs.size(); ++i) {
        if (names_several_nodes(logs[i].label) || has_logs_side_by_side(logs[i].cells))
            return LogsProblem{ProblemKind::SeveralLogs, i + 1, text_of(logs[i].tokens)};
    }
    return std::nullopt;
}

// The first column of "1,1,1", "2,1,1" and "3,1" may hold the numbers of the nodes. Read as terms, they would decrease.
std::optional<LogsProblem> find_column_of_numbers(const TypedRows& logs) {
    constexpr std::size_t kMinRows = 3;
    if (logs.size() < kMinRows || logs.front().line == logs.back().line) return std::nullopt;
    std::vector<Token> first_column;
    for (const TypedRow& row : logs) {
        if (row.marked || !row.label.empty() || count_of(row.cells, Number) != row.cells.size()) return std::nullopt;
        first_column.push_back(peek(row.cells, 0));
    }
    const auto decreases = [](const TypedRow& row) {
        return row.cells.size() > 1 && row.cells[1].value() < row.cells[0].value();
    };
    if (!counts_up(first_column) || std::ranges::none_of(logs, decreases)) return std::nullopt;
    const auto as_terms = [](const TypedRow& row) { return text_of(row.cells); };
    const auto as_labelled = [](const TypedRow& row) {
        return row.cells[0].text + ": " + text_of(Tokens(row.cells).subspan(1));
    };
    return LogsProblem{ProblemKind::TwoReadings, 1, raft::join(logs, " / ", as_terms),
                       raft::join(logs, " / ", as_labelled)};
}

// Returns whether the label calls the node the leader. The letter L does, unless it is one of K, L, M.
bool is_labelled_leader(const TypedRow& row, const TypedRows& rows) {
    if (row.label.size() != 1 || !row.label[0].is("l"))
        return count_of(row.label, kLeaderWords) > 0 && count_of(row.label, kPastWords) == 0;
    return std::ranges::none_of(rows, [](const TypedRow& other) { return peek(other.label, 0).is("k m"); });
}

// Sets the flag of each log whose label says that it leads now, unlike "next leader".
void find_labelled_leaders(TypedRows& rows) {
    for (TypedRow& row : rows) {
        if (is_labelled_leader(row, rows) && shape_of(row).is_plain) row.facts.is_leader = true;
    }
}

struct TypedTable {
    TypedRows rows;
    std::optional<LogsProblem> problem;
};

TypedTable table_of(std::string_view text) {
    if (text.size() > kMaxTextSize) return {{}, LogsProblem{ProblemKind::TooLong}};
    const std::vector<TextRow> rows = split_into_rows(text);
    if (rows.size() > kMaxRows) return {{}, LogsProblem{ProblemKind::TooManyLogs, raft::kMaxNodes + 1}};
    TypedTable table{divide_rows(rows), {}};
    find_labelled_leaders(table.rows);
    table.problem = assign_roles(table.rows);
    find_labelled_leaders(table.rows);
    return table;
}

std::vector<TypedLine> lines_of(const TypedRows& rows, std::string_view text) {
    const std::vector<SourceLine> source = source_lines(text);
    std::vector<TypedLine> lines;
    for (const TypedRow& row : rows) {
        const bool continues_line = !lines.empty() && lines.back().number == row.line;
        if (!continues_line) {
            const SourceLine& typed = source[row.line - 1];
            const std::size_t begin = std::min(typed.text.size(), typed.text.find_first_not_of(" \t"));
            const std::string_view trimmed = typed.text.substr(begin, typed.text.find_last_not_of(" \t") + 1 - begin);
            lines.push_back({row.line, std::string(trimmed), *row.role, row.other_role, typed.role.has_value()});
            continue;
        }
        TypedLine& line = lines.back();
        line.has_several_rows = true;
        if (line.other_role || (!row.other_role && (row.role != LineRole::Log || line.is_marked))) continue;
        line.role = *row.role;
        line.other_role = row.other_role;
    }
    return lines;
}

std::optional<LogsProblem> find_doubt(const TypedRows& rows, std::string_view text) {
    const auto row = std::ranges::find_if(rows, [](const TypedRow& other) { return other.other_role.has_value(); });
    if (row == rows.end()) return std::nullopt;
    const std::vector<TypedLine> lines = lines_of(rows, text);
    const TypedLine& line = *std::ranges::find(lines, row->line, &TypedLine::number);
    const std::string typed = ' ' + (line.has_several_rows ? text_of(row->tokens) : line.text);
    return LogsProblem{
        ProblemKind::TwoReadings, static_cast<std::size_t>(std::count_if(rows.begin(), row, may_be_log)) + 1,
        std::string(marker_of(*row->role)) + typed, std::string(marker_of(*row->other_role)) + typed, line};
}

// Returns the longest row of indexes, or none. All such rows must begin alike.
std::variant<std::vector<Token>, LogsProblem> indexes_of(const TypedRows& rows) {
    std::vector<Token> longest;
    for (const TypedRow& row : rows) {
        if (row.role != LineRole::Indexes) continue;
        std::vector<Token> indexes = indexes_in(row);
        if (!counts_up(indexes) || (!longest.empty() && indexes[0].value() != longest[0].value()))
            return LogsProblem{ProblemKind::NotIndexes, 1, text_of(row.tokens)};
        if (indexes.size() > longest.size()) longest = std::move(indexes);
    }
    if (omitted_entries(longest) >= kMaxFirstIndex) return LogsProblem{ProblemKind::LateStart, 1, longest[0].text};
    return longest;
}

// Returns the lines that are not used, or their unused parts.
std::vector<std::string> unused_lines(const TypedRows& rows, Tokens indexes) {
    std::vector<std::string> unused;
    for (const TypedRow& row : rows) {
        if (row.is_merged) continue;
        if (row.role == LineRole::State) unused.insert(unused.end(), row.remarks.begin(), row.remarks.end());
        const auto heads_state = [](const Token& token) { return key_of(token) != StateKey::None; };
        const bool is_idle_header = row.role == LineRole::Indexes && omitted_entries(indexes) == 0 &&
                                    std::ranges::none_of(row.tokens, heads_state);
        if (row.role == LineRole::Remark || is_idle_header) unused.push_back(text_of(row.tokens));
        // A star after a name often marks the leader, but may mean anything.
        if (row.role == LineRole::Log && !row.label.empty() &&
            peek(row.tokens, row.label.size()).before.starts_with('*'))
            unused.push_back(text_of(row.label) + '*');
    }
    return unused;
}

// Adds the state of each node, in the numbering of `typed.logs`.
std::optional<LogsProblem> add_states(const TypedRows& logs, TypedLogs& typed) {
    // A commitIndex of -1 shows that the text counts from 0, so the others are unclear if its entries do not.
    const bool is_numbering_clear = typed.is_renumbered || std::ranges::none_of(logs, [](const TypedRow& row) {
                                        return row.facts.commit_index && row.facts.commit_index->is_negative;
                                    });
    for (std::size_t i = 0; i < logs.size(); ++i) {
        const NodeFacts& facts = logs[i].facts;
        typed.ignored.insert(typed.ignored.end(), logs[i].remarks.begin(), logs[i].remarks.end());
        typed.logs[i].is_down = facts.is_down;
        if (!typed.leader && (facts.is_leader || is_labelled_leader(logs[i], logs)))
            typed.leader = static_cast<NodeId>(i);
        if (facts.current_term && facts.current_term->value() > kMaxTerm)
            return LogsProblem{ProblemKind::NotATerm, i + 1, facts.current_term->text};
        if (facts.current_term) typed.logs[i].current_term = facts.current_term->value();
        VolatileState& state = typed.states.emplace_back(VolatileState{facts.is_leader && !facts.is_down});
        if (!facts.commit_index) continue;
        const Fact& commit = *facts.commit_index;
        constexpr std::size_t kMaxDigits = 18; // so that an index cannot overflow
        const bool is_of_other_node = commit.key == StateKey::LeaderCommit && !facts.is_leader;
        if (commit.is_negative) {
            state.commit_index = 0;
        } else if (is_numbering_clear && !is_of_other_node && commit.value.text.size() <= kMaxDigits) {
            state.commit_index = commit.value.value() + (typed.is_renumbered ? 1 : 0);
        } else {
            typed.ignored.push_back(commit.text);
        }
    }
    return std::nullopt;
}

// A text in which nothing looks like a log is refused for its first row, unless the user has settled all roles.
LogsProblem problem_without_logs(const TypedRows& rows) {
    const auto row = std::ranges::find_if(rows, [](const TypedRow& other) { return !other.marked; });
    if (row == rows.end()) return {ProblemKind::NoLog};
    return {row->is_merged ? ProblemKind::OtherColumns : ProblemKind::NotATerm, 1, text_of(row->tokens)};
}

std::variant<TypedLogs, LogsProblem> read_table(std::string_view text) {
    auto [rows, table_problem] = table_of(text);
    if (table_problem) return *table_problem;
    if (const auto problem = find_doubt(rows, text)) return *problem;
    apply_state_lines(rows);
    TypedRows logs;
    std::ranges::copy_if(rows, std::back_inserter(logs), may_be_log);
    if (logs.empty()) return problem_without_logs(rows);
    if (const auto problem = find_several_logs(logs)) return *problem;
    if (const auto problem = find_repeated_label(logs)) return *problem;
    const auto found = indexes_of(rows);
    if (const auto* problem = std::get_if<LogsProblem>(&found)) return *problem;
    const Tokens indexes = std::get<std::vector<Token>>(found);
    if (logs.size() > raft::kMaxNodes) return LogsProblem{ProblemKind::TooManyLogs, raft::kMaxNodes + 1};
    if (const auto problem = find_column_of_numbers(logs)) return *problem;

    std::vector<Tokens> cells(logs.size());
    std::ranges::transform(logs, cells.begin(), &TypedRow::cells);
    auto read = read_cells(cells, indexes);
    if (const auto* problem = std::get_if<LogsProblem>(&read)) return *problem;
    auto& entries = std::get<TypedEntries>(read);
    TypedLogs typed{.logs = std::move(entries.logs),
                    .labels = labels_of(logs),
                    .ignored = unused_lines(rows, indexes),
                    .assumed_entries = std::max<Index>(entries.first_index, 1) - 1,
                    .commands = std::move(entries.commands),
                    .is_renumbered = entries.first_index == 0};
    for (LogRow& row : typed.logs)
        row.terms.insert(row.terms.begin(), static_cast<std::size_t>(typed.assumed_entries), 1);
    if (const auto problem = add_states(logs, typed)) return *problem;
    return typed;
}

// Returns the text with this marker, or none, at the start of the line.
std::string with_marker(std::string_view text, const SourceLine& line, std::optional<LineRole> role) {
    const std::string marker = role ? std::string(marker_of(*role)) + ' ' : "";
    return std::string(text).replace(static_cast<std::size_t>(line.marker.data() - text.data()), line.marker.size(),
                                     marker);
}

} // namespace
} // namespace practice::inline abi::detail

namespace practice::inline abi {

std::variant<TypedLogs, LogsProblem> read_typed_logs(std::string_view text) {
    return detail::read_table(text);
}

std::vector<TypedLine> roles_of_lines(std::string_view text) {
    return detail::lines_of(detail::table_of(text).rows, text);
}

std::string with_role(std::string_view text, std::size_t line, std::optional<LineRole> role) {
    const std::vector<detail::SourceLine> source = detail::source_lines(text);
    if (line < 1 || line > source.size()) return std::string(text);
    std::string unmarked = detail::with_marker(text, source[line - 1], std::nullopt);
    const std::vector<TypedLine> lines = roles_of_lines(unmarked);
    const auto found = std::ranges::find(lines, line, &TypedLine::number);
    if (found != lines.end() && found->role == role && !found->other_role) return unmarked;
    return detail::with_marker(text, source[line - 1], role);
}

} // namespace practice::inline abi
