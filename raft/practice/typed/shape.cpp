#include "raft/practice/typed/shape.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "raft/practice/typed/cells.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using LabelKind = LabelShape::Kind;

bool has_numbers(Tokens cells) {
    return std::ranges::any_of(cells, [](const Token& token) { return token.is(Number) || prefixed_term(token); });
}

std::size_t words_in(Tokens cells) {
    const auto is_word = [](const Token& token) { return token.is(Word) && !prefixed_term(token); };
    return static_cast<std::size_t>(std::ranges::count_if(cells, is_word));
}

bool has_bound_words(Tokens cells) {
    return words_in(cells) > loose_words_in(cells);
}

// A row with an unusual label needs more than one number, in a plausible order, to count as a log.
bool has_usual_terms(const LogCandidate& log) {
    return log.row->cells.size() > 1 && log.is_readable && std::ranges::is_sorted(log.terms);
}

// Returns whether the row has the numbers 1, 2, 3 …, in any notation.
bool may_be_indexes(const LogCandidate& log) {
    Term index = 0;
    return log.terms.size() > 1 && std::ranges::all_of(log.terms, [&](Term term) { return term == ++index; });
}

// Returns whether the row is like "n = 3".
bool is_assignment_of_number(const TypedRow& row) {
    return row.separator == "=" && row.cells.size() == 1;
}

// Returns whether the cells have nothing but numbers, blanks and brackets.
bool has_only_terms(const TypedRow& row) {
    return count_of(row.cells, Word) + count_of(row.cells, Symbol) == 0;
}

// Returns whether the cells are plain numbers, perhaps in one pair of brackets. A total or a row of state looks like
// this.
bool has_bare_numbers(const TypedRow& row) {
    return has_only_terms(row) && count_of(row.cells, Open) <= 1;
}

// Returns whether both rows use the same notation, and have the same gap after their labels or align their first
// entries.
bool is_set_out_alike(const TypedRow& a, const TypedRow& b) {
    const Token& first = peek(a.cells, 0);
    const Token& second = peek(b.cells, 0);
    const bool is_same_notation = first.kind == second.kind && has_only_terms(a) == has_only_terms(b);
    const auto follows_spaces = [](const Token& token) {
        return token.before.find_first_not_of(' ') == std::string::npos;
    };
    const bool is_aligned = follows_spaces(first) && follows_spaces(second) && first.column == second.column;
    return is_same_notation && (first.gap == second.gap || is_aligned);
}

} // namespace

bool shows_log(const TypedRow& row) {
    const Tokens cells = row.cells;
    if (cells.empty()) return count_of(row.tokens, "@") > 0;
    if (has_numbers(cells)) return !cells[0].is(kNodeWords); // "Leader: Server 2"
    const std::size_t brackets = count_of(cells, Open) + count_of(cells, Close);
    return count_of(cells, Blank) + brackets == cells.size() && (brackets == 0 || group_size(cells) > 0);
}

std::size_t loose_words_in(Tokens cells) {
    std::size_t count = 0;
    for (std::size_t at = 0; at < cells.size(); at += std::max<std::size_t>(group_size(cells.subspan(at)), 1)) {
        const auto assigns = [](const Token& token) { return token.is("= := <- ←"); };
        const bool is_value =
            at > 0 && (assigns(cells[at - 1]) || (cells[at - 1].is(":") && cells[at].gap == Gap::None));
        if (cells[at].is(Word) && !prefixed_term(cells[at]) && !is_value && !assigns(peek(cells, at + 1))) ++count;
    }
    return count;
}

LogCandidates candidates_in(TypedRows& rows) {
    LogCandidates candidates;
    for (TypedRow& row : rows) {
        if (!may_be_log(row) || !shows_log(row)) continue;
        LogCandidate& candidate = candidates.emplace_back(LogCandidate{&row, shape_of(row)});
        const Tokens cells = row.cells;
        const auto read = read_cells(std::span(&cells, 1), {});
        if (const auto* entries = std::get_if<TypedEntries>(&read)) candidate.terms = entries->logs[0].terms;
        const auto* problem = std::get_if<LogsProblem>(&read);
        candidate.is_readable = problem == nullptr || problem->kind != LogsProblem::Kind::NotATerm;
    }
    return candidates;
}

TableShape::TableShape(TypedRows& rows) : candidates_(candidates_in(rows)) {
    find_notation();
    find_labels(rows);
}

// Decides whether a word between numbers, as in "1 add 2 mov", is a command. It is if most rows have such words. If
// some rows are labelled like nodes, only those rows count.
void TableShape::find_notation() {
    const auto is_node = [](const LogCandidate& log) {
        return log.has_label_of_node() && !is_assignment_of_number(*log.row);
    };
    const bool has_nodes = std::ranges::any_of(candidates_, is_node);
    int balance = 0;
    for (const LogCandidate& log : candidates_) {
        const Tokens cells = log.row->cells;
        if (!has_numbers(cells) || !log.is_readable || (has_nodes && !is_node(log))) continue;
        has_bound_commands_ = has_bound_commands_ || has_bound_words(cells);
        const bool is_long = log.terms.size() > 1;
        if (loose_words_in(cells) > 0 && !has_bound_words(cells)) {
            ++balance;
        } else {
            balance -= is_long && !has_nodes ? 2 : 1; // two titles do not outweigh a log
        }
    }
    has_loose_commands_ = balance > 0;
}

void TableShape::find_labels(const TypedRows& rows) {
    std::map<LabelKind, int> kinds;
    std::map<std::string, int> series;
    std::map<std::string, int> separators; // after freely chosen names
    std::pair<int, bool> best;             // the size of a series, and whether its names are plain
    int host_names = 0;
    const auto is_setting = [](const LogCandidate& log) { return is_assignment_of_number(*log.row); };
    const bool has_only_settings = std::ranges::all_of(candidates_, is_setting);
    for (const LogCandidate& log : candidates_) {
        const bool is_unreadable = !log.is_readable && !has_adjacent_numbers(log.row->cells);
        if (((is_prose(log) || is_unreadable) && !log.has_label_of_node()) || (is_setting(log) && !has_only_settings))
            continue;
        ++kinds[log.row->label_follows && log.label.kind == LabelKind::Role ? LabelKind::None : log.label.kind];
        if (log.label.kind == LabelKind::Text || log.label.is_host_name) ++separators[log.row->separator];
        if (log.label.is_host_name) ++host_names;
        if (log.label.kind != LabelKind::Name) continue;
        if (const std::pair rank(++series[log.label.series], log.label.is_plain); rank > best) {
            best = rank;
            series_ = log.label.series;
            separator_ = log.row->separator;
        }
    }
    // Empty logs count too, if they are labelled like others.
    int empty_logs = 0;
    for (const TypedRow& row : rows) {
        if (!may_be_log(row) || !row.cells.empty() || shows_log(row)) continue;
        const LabelShape label = shape_of(row);
        if (label.is_plain && label.kind == LabelKind::Name && label.series == series_) {
            ++empty_logs;
            if (label.is_host_name) ++host_names;
        }
        if (label.is_plain && label.kind == LabelKind::Role && kinds[LabelKind::Role] > 0) ++kinds[LabelKind::Role];
    }
    const int unlabelled = kinds[LabelKind::None];
    const int roles = kinds[LabelKind::Role];
    const int names = kinds[LabelKind::Name] + empty_logs;
    const int texts = kinds[LabelKind::Text];
    // If some nodes have host names such as "db01", a plain word such as "tokyo" may name a node too.
    const int usual_names = names - host_names;
    const int free_names = texts + host_names;
    allows_text_ = usual_names <= 1 && free_names > std::max(usual_names, unlabelled) && free_names >= roles;
    const int labelled = roles + names + (allows_text_ ? texts : 0);
    allows_no_label_ = unlabelled > labelled || (labelled + texts <= 1 && !allows_text_);
    const bool has_series = best.first + empty_logs > 1;
    is_repeated_ = has_series || roles > 1 || (allows_text_ && texts > 1) || (allows_no_label_ && unlabelled > 1);
    if (!has_series && (is_repeated_ || (!best.second && roles + unlabelled > 0))) series_.clear();
    if (allows_text_)
        separator_ = std::ranges::max_element(separators, {}, [](const auto& pair) { return pair.second; })->first;
}

bool TableShape::is_prose(const LogCandidate& log) const {
    const TypedRow& row = *log.row;
    if (row.tokens.back().is("?") && words_in(row.tokens) > 1) return true;
    if (loose_words_in(row.cells) == 0 || (log.is_readable && has_bound_words(row.cells))) return false;
    if (!log.is_readable || (!has_loose_commands_ && !has_bound_commands_)) return true;
    if (count_of(row.cells, "servers nodes replicas 个节点") > 0) return true;
    return !row.label.empty() && (row.label.size() > kMaxLabelWords || begins_caption(row.label[0]));
}

bool TableShape::may_be_prose(const LogCandidate& log) const {
    const Tokens cells = log.row->cells;
    return !has_loose_commands_ && !log.has_label_of_node() && loose_words_in(cells) > 0 && !has_bound_words(cells);
}

// Returns whether another row begins with the same `count` terms, as logs tend to.
bool TableShape::begins_like_another(const LogCandidate& log, std::size_t count) const {
    return std::ranges::any_of(candidates_, [&](const LogCandidate& other) {
        return &other != &log && common_prefix_length(log.terms, other.terms) >= count;
    });
}

// Returns whether the row is like "N: 3" below the logs of A and B.
bool TableShape::is_stray_letter(const LogCandidate& log) const {
    const auto is_neighbor = [&](const LogCandidate& other) {
        return &other != &log && other.label.series == "a" && std::abs(other.label.name[0] - log.label.name[0]) <= 1;
    };
    return candidates_.size() > 2 && log.row->cells.size() == 1 && log.terms.size() == 1 &&
           !log.row->label[0].is("a b l f") && !begins_like_another(log, 1) &&
           std::ranges::none_of(candidates_, is_neighbor);
}

// Returns whether the row counts, for each index, the logs above it that have an entry there.
bool TableShape::is_total(const LogCandidate& log) const {
    Terms counts;
    for (const LogCandidate& other : std::span(candidates_.data(), &log)) {
        if (is_prose(other) || may_be_prose(other) || is_title(other)) continue;
        counts.resize(std::max(counts.size(), other.terms.size()));
        for (std::size_t i = 0; i < other.terms.size(); ++i)
            ++counts[i];
    }
    return has_bare_numbers(*log.row) && !counts.empty() && counts[0] > 1 && counts == log.terms;
}

// Returns whether the row is a word and a number above the logs, such as "Attempt 2". "Ada 1" above "Boris 1 1" is not
// a title, because it is labelled and set out like that log, and begins with the same term.
bool TableShape::is_title(const LogCandidate& log) const {
    const auto is_plainly_log = [](const LogCandidate& other) {
        const Tokens cells = other.row->cells;
        const bool is_word_and_number = cells.size() == 1 && cells[0].is(Number) && cells[0].gap == Gap::Space;
        return other.is_readable && loose_words_in(cells) == 0 && !(is_word_and_number && other.row->separator.empty());
    };
    const auto first_log = std::ranges::find_if(candidates_, is_plainly_log);
    if (log.label.kind != LabelKind::Text || first_log == candidates_.end() || &log >= &*first_log ||
        log.row->cells.size() != 1) {
        return false;
    }
    const bool has_shape_of_logs = allows_text_label(*log.row) && is_set_out_alike(*log.row, *first_log->row);
    return !has_shape_of_logs || !begins_like_another(log, 1) || std::ranges::any_of(log.row->label, begins_caption);
}

bool TableShape::name_fits(const LogCandidate& log) const {
    const TypedRow& row = *log.row;
    // "S1 acks: 1 2" is not a second log of S1.
    const auto is_same_node = [&](const LogCandidate& other) {
        return other.label.name == log.label.name && other.label.is_plain;
    };
    if (!log.label.is_plain && std::ranges::any_of(candidates_, is_same_node)) return false;
    const auto has_equals_sign = [&](const LogCandidate& other) {
        return other.row->separator == "=" && !is_assignment_of_number(*other.row);
    };
    if (is_assignment_of_number(row) && separator_ != "=" && std::ranges::none_of(candidates_, has_equals_sign))
        return false;
    if (log.label.series == series_) return series_ != "a" || !is_stray_letter(log);
    if (!log.label.is_plain) return !row.separator.empty() && begins_like_another(log, 2);
    // A name from another series fits if its entries look like a log.
    const bool is_initial_of_role = row.label[0].text == "L" || row.label[0].text == "F";
    const bool may_number_answer = log.label.series.size() == 1 && !series_.empty(); // "a) 2" or "1. 2"
    if (log.label.is_host_name && allows_text_label(row)) return true;
    return !is_repeated_ || is_initial_of_role || has_usual_terms(log) || !has_numbers(row.cells) ||
           (!may_number_answer && begins_like_another(log, 1));
}

bool TableShape::role_fits(const LogCandidate& log) const {
    const TypedRow& row = *log.row;
    // "Leader: 2" may name the node S2.
    const auto is_named = [&](const LogCandidate& other) {
        return other.label.kind == LabelKind::Name && other.label.series != "f#" &&
               other.label.has_number(row.cells[0].text);
    };
    const bool may_name_node = row.label.size() == 1 && row.label[0].is(kRoleWords) &&
                               !row.label[0].is("witness learner") && !row.separator.empty() && row.cells.size() == 1 &&
                               std::ranges::any_of(candidates_, is_named);
    return !may_name_node && (log.label.is_plain || has_usual_terms(log) || !is_repeated_);
}

bool TableShape::text_fits(const LogCandidate& log) const {
    const TypedRow& row = *log.row;
    // "server" alone heads the indexes, unless the logs have that label too.
    const auto has_same_label = [&](const LogCandidate& other) {
        return text_of(other.row->label) == row.label[0].text;
    };
    if (row.label[0].is(kNodeWords) && may_be_indexes(log) && std::ranges::count_if(candidates_, has_same_label) == 1)
        return false;
    if (log.label.is_plain || row.facts.is_leader || row.facts.is_down || count_of(row.tokens, "@") > 0) return true;
    if (is_title(log) || is_total(log)) return false;
    const bool begins_like_log = begins_like_another(log, 2) || (!has_bare_numbers(row) && begins_like_another(log, 1));
    if (!allows_text_label(row))
        return begins_like_log && (!is_repeated_ || !has_bare_numbers(row)) && key_of(row.label[0]) == StateKey::None;
    if (candidates_.size() == 1 || !has_numbers(row.cells)) return true;
    if (begins_caption(row.label[0]) || key_of(row.label[0]) != StateKey::None) return false;
    // A freely chosen name proves nothing, so the rest of the row must look like the other logs.
    const auto is_alike = [&](const LogCandidate& other) {
        return &other != &log && other.is_readable && is_set_out_alike(row, *other.row);
    };
    const auto has_entries = [&](const LogCandidate& other) { return &other != &log && has_numbers(other.row->cells); };
    if (std::ranges::none_of(candidates_, has_entries) || begins_like_log) return true;
    const bool is_between_logs = std::ranges::any_of(candidates_.data(), &log, is_alike) && &log != &candidates_.back();
    if (is_between_logs || (has_usual_terms(log) && log.terms.size() != 1)) return true;
    const bool has_only_numbers = count_of(row.cells, Number) == row.cells.size();
    return std::ranges::any_of(candidates_, is_alike) &&
           (candidates_.size() == 2 || !has_only_numbers || (log.terms.size() == 1 && begins_like_another(log, 1)));
}

bool TableShape::unlabelled_row_fits(const LogCandidate& log) const {
    const TypedRow& row = *log.row;
    // "term: 3 2 2" may be a log after its current term, or the current terms of three nodes.
    const auto begins_with_state = [](const LogCandidate& other) {
        return other.row->tokens[0].is(Word) && key_of(other.row->tokens[0]) != StateKey::None;
    };
    if (begins_with_state(log) && words_in(row.cells) == 0 && candidates_.size() > 1 &&
        std::ranges::count_if(candidates_, begins_with_state) == 1)
        return false;
    // A total without a label looks like a log. Only decreasing numbers give it away, because terms never decrease.
    if (!std::ranges::is_sorted(log.terms) && is_total(log)) return false;
    // The first log of Figure 7 has no label of its own.
    const bool leads = &log == &candidates_.front() && has_usual_terms(log) && begins_like_another(log, 2);
    return allows_no_label_ || row.facts.is_leader || row.facts.is_down ||
           (leads && !counts_up(row.cells) && !may_be_indexes(log));
}

bool TableShape::fits(const LogCandidate& log) const {
    // The parts of "A: 1 2 / Bob: 1" are logs, whatever their labels are.
    const bool is_one_line = candidates_.front().row->line == candidates_.back().row->line;
    const bool has_colon_or_terms = log.row->separator == ":" || has_usual_terms(log);
    if (has_colon_or_terms && !log.row->label.empty() && is_one_line) return true;
    switch (log.label.kind) {
        case LabelKind::Name: return name_fits(log);
        case LabelKind::Role: return role_fits(log);
        case LabelKind::Text: return text_fits(log);
        case LabelKind::None: break;
    }
    return unlabelled_row_fits(log);
}

} // namespace practice::inline abi::detail
