#include "raft/practice/typed/roles.h"

#include <algorithm>

#include "raft/practice/typed/columns.h"
#include "raft/practice/typed/header.h"
#include "raft/practice/typed/shape.h"
#include "raft/practice/typed/state_lines.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using LabelKind = LabelShape::Kind;

// A role, and the other one that the row may have.
struct RoleReading {
    LineRole role;
    std::optional<LineRole> other = {};
};

constexpr RoleReading kLogOrRemark{LineRole::Log, LineRole::Remark};

bool is_state_key(const Token& token) {
    return key_of(token) != StateKey::None;
}

// --- What a row's own words say ---

// Returns whether the row is "commitIndex: 2 2 1" or "S1's nextIndex is 4".
bool is_headed_by_state(const TypedRow& row) {
    const auto is_state = [](const Token& word) { return is_state_key(word) && key_of(word) != StateKey::Term; };
    if (std::ranges::any_of(row.label, is_state)) return true;
    const Tokens tokens = row.tokens;
    if (!is_state(tokens[0]) || tokens[0].is("@")) return false;
    // In "commit=2 1 1" and "commit 2: 1 1", a log follows the value.
    const Tokens values = tokens.subspan(peek(tokens, 1).is(": =") ? 2 : 1);
    const bool is_assigned = peek(tokens, 1).is("=") && tokens[1].gap == Gap::None && peek(values, 1).gap != Gap::Comma;
    const bool precedes_log = peek(values, 0).is(Number) && (is_assigned || peek(values, 1).is(":")) && shows_log(row);
    return !precedes_log && count_of(values, kLogWords) == 0;
}

std::optional<LineRole> role_by_words(const TypedRow& row) {
    if (is_headed_by_index(row)) return LineRole::Indexes;
    if (is_comment_mark(row.tokens, 0)) return LineRole::Remark;
    if (is_headed_by_state(row)) return row.tokens.back().is("?") ? LineRole::Remark : LineRole::State;
    if (row.label.empty() || row.label_follows) return std::nullopt;
    const Token& first = row.label[0];
    const bool may_head_names = first.is(kNameWords) && row.cells.size() > 1 && counts_up(row.cells);
    if (row.label.size() <= 2 && first.is(kSummaryWords) && !may_head_names) return LineRole::Remark;
    // "Q1: 1 1" may be a log, but "Question 1" is not.
    const bool has_log = has_adjacent_numbers(row.cells) || (!row.separator.empty() && shows_log(row));
    if (begins_caption(first) && !has_log) return LineRole::Remark;
    return std::nullopt;
}

// --- Rows with entries ---

// Returns what the row most likely is if it is not a log.
LineRole other_role_of(const TypedRow& row, bool is_above_logs) {
    if (is_state_key(row.tokens[0]) || row.tokens[0].is(kLeaderWords)) return LineRole::State;
    const std::vector<Token> numbers = indexes_in(row);
    const bool may_be_indexes =
        count_of(row.cells, Number) > 1 && counts_up(numbers) && (is_above_logs || numbers[0].value() <= 1);
    return may_be_indexes ? LineRole::Indexes : LineRole::Remark;
}

RoleReading role_of_entries(const LogCandidate& log, const TableShape& shape) {
    const TypedRow& row = *log.row;
    const LogCandidates& all = shape.candidates();
    const bool is_above_logs = std::none_of(all.data(), &log, [](const LogCandidate& other) {
        return other.row->role == LineRole::Log && !other.row->other_role;
    });
    const RoleReading doubt{LineRole::Log, other_role_of(row, is_above_logs)};
    const bool fits = shape.fits(log);
    const bool has_run_of_terms =
        has_adjacent_numbers(row.cells) || (prefixed_term(peek(row.cells, 0)) && prefixed_term(peek(row.cells, 1)));
    const bool is_prose = shape.is_prose(log);
    // A row that is labelled like the logs is a log even if it has a typo. Reading its cells then reports the typo.
    const bool is_labelled_as_log =
        log.has_label_of_node() && (log.label.kind != LabelKind::Name || log.label.series == shape.series());
    if (is_labelled_as_log)
        return fits && !(is_prose && row.tokens.back().is("?")) ? RoleReading{LineRole::Log} : doubt;
    if (is_prose) {
        const bool may_have_typo = fits && row.label.size() <= 1 && loose_words_in(row.cells) == 1;
        const bool has_stray_letter = row.label.empty() && row.cells.back().text.size() == 1 && row.cells.size() == 2;
        if (may_have_typo && (has_run_of_terms || has_stray_letter)) return {LineRole::Log};
        const bool may_be_log = may_have_typo && (!row.separator.empty() || row.cells.size() > 2);
        const bool is_in_series =
            log.label.kind == LabelKind::Name && log.label.series == shape.series() && log.terms.size() > 1;
        return has_run_of_terms || may_be_log || is_in_series ? doubt : RoleReading{LineRole::Remark};
    }
    if (!log.is_readable && !has_run_of_terms && all.size() > 1) {
        if (!fits) return {LineRole::Remark}; // "Fall 2024"
        if (is_above_logs) return doubt;
    }
    if (!shape.may_be_prose(log)) return fits ? RoleReading{LineRole::Log} : doubt;
    const bool is_title = !fits && is_above_logs && log.terms.size() == 1; // "After 2 elections"
    return is_title ? RoleReading{LineRole::Remark} : doubt;
}

// --- Rows without entries ---

bool mentions_state(const TypedRow& row) {
    return row.facts.is_down || std::ranges::any_of(row.tokens, is_state_key);
}

// Returns whether another row gives the log of the node that this one names.
bool has_log_elsewhere(const TypedRow& row, const LabelShape& label, const TypedRows& rows) {
    if (label.name.empty()) return false;
    return std::ranges::any_of(rows, [&](const TypedRow& other) {
        if (&other == &row || !may_be_log(other) || other.other_role) return false;
        const LabelShape other_label = shape_of(other);
        // Of two rows without entries, "S3" is the log, and not "S3 crashed".
        const bool is_bare_name = other_label.is_plain && other.cells.empty() && !mentions_state(other);
        return other_label.name == label.name && (shows_log(other) || is_bare_name);
    });
}

// Returns whether the row is one word that may be a name. A Chinese sentence is one word too, but a long one.
bool may_be_name(const TypedRow& row) {
    constexpr std::size_t kMaxBytes = 18;
    return row.cells.empty() && row.label.size() == 1 && row.label[0].text.size() <= kMaxBytes &&
           count_of(row.tokens, kLogWords) == 0 && !row.tokens.back().ends_sentence;
}

// Returns the role of a row that is labelled like the logs and has no entries. It may be the label of the next row.
RoleReading role_of_empty_log(const TypedRow& row, const LogCandidates& logs) {
    const auto is_next_without_label = [&](const LogCandidate& log) {
        return log.row == &row + 1 && log.label.kind == LabelKind::None;
    };
    return std::ranges::any_of(logs, is_next_without_label) ? kLogOrRemark : RoleReading{LineRole::Log};
}

// Decides for a single word, which may be a title or the name of a node with an empty log.
RoleReading role_of_word(const TypedRow& row, const LogCandidates& logs, const TableShape& shape,
                         const TypedRows& rows) {
    if (logs.empty()) {
        const auto has_numbers = [](const TypedRow& other) { return count_of(other.tokens, Number) > 1; };
        return mentions_state(row) || std::ranges::none_of(rows, has_numbers) ? RoleReading{LineRole::Log}
                                                                              : kLogOrRemark;
    }
    const bool follows_log = logs.front().row < &row;
    const bool is_between_logs = follows_log && &row < logs.back().row;
    if (!shape.allows_text()) return is_between_logs ? kLogOrRemark : RoleReading{LineRole::Remark};
    const auto is_in_series = [&](const LogCandidate& log) { return log.label.series == shape.series(); };
    const bool has_one_series = !shape.series().empty() && logs.size() > 1 && std::ranges::all_of(logs, is_in_series);
    if (!follows_log && (has_one_series || !shape.allows_text_label(row))) return {LineRole::Remark};
    const bool is_second_of_two = follows_log && logs.size() == 1 && shape.allows_text_label(row);
    return is_between_logs || is_second_of_two || mentions_state(row) ? role_of_empty_log(row, logs) : kLogOrRemark;
}

// Decides for a row such as "S3:", "Bob", "S1 is the leader" or "Raft logs". Only the first two may be empty logs.
RoleReading role_without_entries(const TypedRow& row, const TableShape& shape, const TypedRows& rows) {
    LogCandidates logs;
    std::ranges::copy_if(shape.candidates(), std::back_inserter(logs), [](const LogCandidate& log) {
        return log.row->role == LineRole::Log && !log.row->other_role;
    });
    const LabelShape label = shape_of(row);
    const bool has_state = mentions_state(row);
    const bool is_only_label = row.cells.empty() && label.is_plain;
    if (label.kind == LabelKind::None) return {has_state && row.cells.empty() ? LineRole::State : LineRole::Remark};
    if (has_log_elsewhere(row, label, rows)) {
        if (has_state) return {LineRole::State};
        return is_only_label && row.remarks.empty() && !row.facts.is_leader ? kLogOrRemark
                                                                            : RoleReading{LineRole::Remark};
    }
    if (row.tokens.back().is("?")) return {LineRole::Remark};

    const RoleReading empty_log = role_of_empty_log(row, logs);
    if (label.kind == LabelKind::Name && (logs.empty() || label.series == shape.series())) {
        const bool is_name =
            label.is_plain || (row.cells.empty() && label.name.find(' ') != std::string::npos && row.label.size() == 2);
        if (is_name) return empty_log;
        // "S4 is down" speaks of a node that has no log. "A simple case" does not.
        return label.series != "a" || has_state ? kLogOrRemark : RoleReading{LineRole::Remark};
    }
    if (is_only_label && label.kind == LabelKind::Role) {
        if (row.facts.commit_index) return {LineRole::State};
        // "leader for term 8" may end the line above, and "Leader" may head the log of S1.
        const auto is_name = [](const LogCandidate& log) { return log.label.kind == LabelKind::Name; };
        const bool may_be_heading = logs.size() > 1 && std::ranges::all_of(logs, is_name);
        return (has_state && !row.facts.is_down) || may_be_heading ? kLogOrRemark : empty_log;
    }
    if (is_only_label) return label.is_host_name && shape.allows_text() ? empty_log : kLogOrRemark;
    return label.kind == LabelKind::Text && may_be_name(row) ? role_of_word(row, logs, shape, rows)
                                                             : RoleReading{LineRole::Remark};
}

// --- The order of the rows ---

bool is_certain_log(const TypedRow& row) {
    return row.role == LineRole::Log && !row.is_merged && !row.other_role;
}

// A row above the header is a log only if it is labelled like a node.
void doubt_logs_above_header(TypedRows& rows) {
    const auto header = std::ranges::find(rows, LineRole::Indexes, &TypedRow::role);
    if (std::none_of(header, rows.end(), is_certain_log)) return;
    for (TypedRow& row : std::span(rows.begin(), header)) {
        if (is_certain_log(row) && !row.marked && !shape_of(row).is_plain) row.other_role = LineRole::Remark;
    }
}

// If a remark or a header stands between unnamed logs, they may belong to two different situations.
void doubt_rows_between_unnamed_logs(TypedRows& rows) {
    for (auto row = std::ranges::find_if(rows, is_certain_log); row != rows.end(); ++row) {
        if (row->marked || row->other_role || row->role == LineRole::Log || row->role == LineRole::State) continue;
        const auto next = std::find_if(row, rows.end(), is_certain_log);
        if (next != rows.end() && !identifies_node(*next)) row->other_role = LineRole::Log;
    }
}

void settle(TypedRow& row, const RoleReading& reading) {
    row.role = reading.role;
    row.other_role = reading.other;
}

} // namespace

std::optional<LogsProblem> assign_roles(TypedRows& rows) {
    const std::optional<LogsProblem> column_problem = read_named_columns(rows);
    const bool is_one_word = rows.size() == 1 && rows[0].tokens.size() == 1;
    for (TypedRow& row : rows) {
        if (!row.role && !is_one_word) row.role = role_by_words(row);
    }
    const std::optional<LogsProblem> label_problem = take_label_numbers(rows);
    find_index_rows(rows);
    label_rows_below_header(rows);
    join_labels_above(rows);

    const TableShape shape(rows);
    for (const LogCandidate& log : shape.candidates()) {
        if (!log.row->role) settle(*log.row, role_of_entries(log, shape));
    }
    doubt_logs_above_header(rows);
    for (TypedRow& row : rows) {
        if (!row.role) settle(row, role_without_entries(row, shape, rows));
    }
    find_state_lines(rows);
    doubt_rows_between_unnamed_logs(rows);
    return column_problem ? column_problem : label_problem;
}

} // namespace practice::inline abi::detail
