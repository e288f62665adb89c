#include "raft/practice/typed/cells.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "raft/core/join.h"

namespace practice::detail {
RAFTARIUM_ABI_BEGIN
namespace {

using enum Token::Kind;
using Gap = Token::Gap;
using Refusal = LogsProblem::Kind;
using Reading = std::variant<Logs, LogsProblem>;

// One entry, such as "2", "T2", "3:2", "2 x<-5" or "{Term:2 Command:5}".
struct Cell {
    Tokens tokens;
    std::vector<Token> numbers;            // those outside the command; none if the cell is empty
    std::optional<std::size_t> named_term; // the position in `numbers` of the one that is called a term
    Tokens command;                        // its last part
    std::string command_text = {};         // all of its parts

    auto notation() const { return std::tuple(numbers.size(), named_term, command.empty()); }
};

using Grid = std::vector<std::vector<Cell>>;

// --- Dividing a row into cells ---

void add_to_command(Cell& cell, const std::string& part) {
    if (!cell.command_text.empty()) cell.command_text += ' ';
    cell.command_text += part;
}

// Adds the field at the start of `rest` to the cell. Returns the number of its tokens, or 0 if it is not understood.
std::size_t read_field(Tokens rest, Cell& cell) {
    const Token& first = rest[0];
    if (first.is(Symbol)) {
        const bool joins_fields = first.is(": . - /") && !cell.numbers.empty() && first.gap == Gap::None;
        return joins_fields ? 1 : 0;
    }
    if (first.is(Open) && group_size(rest) == 0) return 0;
    if (first.is(Number)) cell.numbers.push_back(first);
    if (!first.is(Word)) return 1; // a number, a bracket or a blank
    if (const std::optional<Token> term = prefixed_term(first)) {
        cell.named_term = cell.numbers.size();
        cell.numbers.push_back(*term);
        return 1;
    }
    // A word may name the number after it, as in "term 2" and "index=3".
    const bool is_assignment = peek(rest, 1).is(": = := <-") && rest.size() > 2;
    const std::size_t value_at = is_assignment ? 2 : 1;
    const bool names_term = first.is(kTermWords) || first.is("t");
    if ((names_term || first.is("index idx")) && peek(rest, value_at).is(Number)) {
        if (names_term) cell.named_term = cell.numbers.size();
        cell.numbers.push_back(rest[value_at]);
        return value_at + 1;
    }
    // "1x3" may mean three entries, so its "x3" is refused instead of being read as a command.
    if (first.gap == Gap::None && !cell.numbers.empty() && is_node_name(first) && first.text.size() > 1) return 0;
    cell.command = rest.first(is_assignment ? 3 : 1);
    // A word such as "committed" says what a node knows about the entry, and may differ between its copies.
    if (!first.is("committed uncommitted applied stale")) add_to_command(cell, text_of(cell.command));
    return cell.command.size();
}

// Returns the cell at the start of `rest`, or the tokens that are not understood. It ends at a gap outside brackets.
std::variant<Cell, Tokens> first_cell(Tokens rest) {
    Cell cell;
    const std::size_t group = group_size(rest);
    std::size_t size = 0;
    std::size_t brackets_end = 0;
    while (true) {
        brackets_end = std::max(brackets_end, size + group_size(rest.subspan(size)));
        const std::size_t field = read_field(rest.subspan(size), cell);
        if (field == 0) {
            const bool is_negative_number = rest[size].is("-") && size + 1 < rest.size();
            return rest.subspan(size, is_negative_number ? 2 : 1);
        }
        size += field;
        if (size >= rest.size() || size == group) break;
        const bool is_in_brackets = size < brackets_end;
        if (!is_in_brackets && rest[size].gap != Gap::None) break;
    }
    cell.tokens = rest.first(size);
    return cell;
}

std::variant<std::vector<Cell>, LogsProblem> cells_of(Tokens rest, std::size_t row, Index omitted) {
    std::vector<Cell> cells;
    while (!rest.empty()) {
        auto next = first_cell(rest);
        if (const auto* unknown = std::get_if<Tokens>(&next))
            return LogsProblem{Refusal::NotATerm, row, text_of(*unknown)};
        Cell& cell = std::get<Cell>(next);
        rest = rest.subspan(cell.tokens.size());
        const bool is_only_command = cell.numbers.empty() && !cell.command.empty();
        if (!is_only_command) {
            cells.push_back(std::move(cell));
        } else if (!cells.empty() && !cells.back().numbers.empty()) {
            cells.back().command = cell.command; // it follows its term after a space
            add_to_command(cells.back(), cell.command_text);
        } else {
            return LogsProblem{Refusal::NotATerm, row, text_of(cell.tokens)};
        }
    }
    while (!cells.empty() && cells.back().numbers.empty())
        cells.pop_back();
    const auto hole = std::ranges::find_if(cells, [](const Cell& cell) { return cell.numbers.empty(); });
    if (hole != cells.end())
        return LogsProblem{Refusal::Hole, row, std::to_string(omitted + static_cast<Index>(hole - cells.begin()) + 1)};
    return cells;
}

// If no row has several cells, "1-2" and "1.1.2" are whole logs.
void split_chains(Grid& grid) {
    // In a chain, numbers alternate with single symbols.
    const auto is_chain = [](const std::vector<Cell>& row) {
        return row.empty() || (row.size() == 1 && row[0].tokens.size() == 2 * row[0].numbers.size() - 1);
    };
    const auto is_whole_log = [](const std::vector<Cell>& row) {
        return !row.empty() && (row[0].numbers.size() > 2 || peek(row[0].tokens, 1).is("-"));
    };
    if (!std::ranges::all_of(grid, is_chain) || std::ranges::none_of(grid, is_whole_log)) return;
    for (std::vector<Cell>& row : grid) {
        const std::vector<Cell> chains = std::exchange(row, {}); // at most one
        for (const Cell& chain : chains) {
            for (std::size_t i = 0; i < chain.numbers.size(); ++i)
                row.push_back({.tokens = chain.tokens.subspan(2 * i, 1), .numbers = {chain.numbers[i]}});
        }
    }
}

// --- One notation ---

// Returns a problem for the first cell that is not written like `model`, or is not separated like its neighbors.
std::optional<LogsProblem> find_other_notation(const Grid& grid, const Cell& model) {
    for (std::size_t row = 0; row < grid.size(); ++row) {
        const std::vector<Cell>& cells = grid[row];
        const auto has_border = [&](std::size_t i) { return cells[i].tokens[0].gap == Gap::Column; };
        for (std::size_t i = 0; i < cells.size(); ++i) {
            const Cell& cell = cells[i];
            if (model.command.empty() && !cell.command.empty())
                return LogsProblem{Refusal::NotATerm, row + 1, text_of(cell.command)};
            if (cell.notation() != model.notation()) {
                // Both spans point into the same row. A command after a space lies beyond the cell's own tokens.
                const bool has_separate_command = !model.command.empty() && model.command.data() > &model.tokens.back();
                std::string model_text = text_of(model.tokens);
                if (has_separate_command) model_text += ' ' + text_of(model.command);
                return LogsProblem{Refusal::OtherNotation, row + 1, text_of(cell.tokens), model_text};
            }
            // Refuse a row with "|" between only some cells. In "4 | 1 1 2", the 4 is probably not an entry.
            if (i > 1 && has_border(i) != has_border(1)) {
                const std::size_t border = has_border(1) ? 1 : i;
                return LogsProblem{Refusal::OtherColumns, row + 1,
                                   text_of(cells[border - 1].tokens) + " | " + text_of(cells[border].tokens)};
            }
        }
    }
    return std::nullopt;
}

// If every entry stands directly below an index, an index with only spaces below it is a missing entry.
std::optional<LogsProblem> find_hole_below(Tokens indexes, const Grid& grid) {
    const auto column_of = [](const Cell& cell) { return cell.tokens[0].column; };
    const auto is_aligned = [&](const std::vector<Cell>& row) {
        return std::ranges::includes(indexes, row, {}, &Token::column, column_of);
    };
    if (!std::ranges::all_of(grid, is_aligned)) return std::nullopt;
    for (std::size_t row = 0; row < grid.size(); ++row) {
        const auto [cell, index] = std::ranges::mismatch(grid[row], indexes, {}, column_of, &Token::column);
        if (cell != grid[row].end()) return LogsProblem{Refusal::Hole, row + 1, index->text};
    }
    return std::nullopt;
}

// Reads `numbers[field]` of each cell as its term. In a number of `run_length` or more digits, each digit is a term.
Reading terms_in(const Grid& grid, std::size_t field, std::size_t run_length) {
    // Many programs begin every log with a dummy entry.
    const bool has_dummies = std::ranges::all_of(
        grid, [&](const std::vector<Cell>& row) { return !row.empty() && row[0].numbers[field].is("0"); });
    Logs logs;
    for (const std::span<const Cell> row : grid) {
        Terms& terms = logs.emplace_back().terms;
        for (const Cell& cell : row.subspan(has_dummies ? 1 : 0)) {
            const std::string& digits = cell.numbers[field].text;
            const bool is_run = digits.size() >= run_length && cell.tokens.size() == 1;
            const std::size_t length = is_run ? 1 : digits.size(); // of one term
            for (std::size_t first = 0; first < digits.size(); first += length) {
                terms.push_back(Token{.text = digits.substr(first, length)}.value());
                if (terms.back() < 1 || terms.back() > kMaxTerm)
                    return LogsProblem{Refusal::NotATerm, logs.size(), digits};
            }
        }
        if (terms.size() > kMaxEntries) return LogsProblem{Refusal::TooManyEntries, logs.size()};
    }
    return logs;
}

// Returns the valid reading, or the first problem if neither is valid. If both are valid and differ, returns a problem
// that names both.
Reading only_valid_reading(const Reading& first, const Reading& second) {
    const auto* a = std::get_if<Logs>(&first);
    const auto* b = std::get_if<Logs>(&second);
    if (b == nullptr || (a != nullptr && *a == *b)) return first;
    if (a == nullptr) return second;
    const auto in_one_line = [](const Logs& logs) {
        return raft::join(logs, " / ", [](const LogRow& row) { return write_terms(row.terms); });
    };
    const auto differing_log = std::ranges::mismatch(*a, *b).in1;
    return LogsProblem{Refusal::TwoReadings, static_cast<std::size_t>(differing_log - a->begin()) + 1, in_one_line(*a),
                       in_one_line(*b)};
}

// A run is several terms without spaces between them, such as "112".
constexpr std::size_t kRunLength = 3; // no term has this many digits

// Reads cells that have one number each. If there is a run such as "112", the log "11" is doubtful: it may have one
// entry or two. The log "1 11" is not, because it has spaces between its entries.
Reading read_numbers(const Grid& grid, Tokens first_row) {
    const auto has_number_of_length = [](const std::vector<Cell>& row, std::size_t min, std::size_t max) {
        return std::ranges::any_of(row, [&](const Cell& cell) {
            return min <= cell.numbers[0].text.size() && cell.numbers[0].text.size() <= max;
        });
    };
    const auto has_run = [&](const std::vector<Cell>& row) {
        return has_number_of_length(row, kRunLength, kMaxEntries);
    };
    const auto is_doubtful = [&](const std::vector<Cell>& row) {
        return has_number_of_length(row, 2, 2) && (row.size() == 1 || has_run(row));
    };
    Reading reading = terms_in(grid, 0, kRunLength);

    // A row such as "1,1,2 1,1,3" or "112 113" may be several logs, because its terms start again with each group.
    const auto* logs = std::get_if<Logs>(&reading);
    const bool is_one_unsorted_log =
        logs != nullptr && logs->size() == 1 && !std::ranges::is_sorted(logs->front().terms);
    if (is_one_unsorted_log && grid[0].size() > 1) {
        const auto commas = std::ranges::count(first_row, Gap::Comma, &Token::gap);
        const bool mixes_separators = commas > 0 && commas + 1 < std::ssize(grid[0]);
        if (has_run(grid[0]) || mixes_separators) return LogsProblem{Refusal::SeveralLogs, 1, text_of(first_row)};
    }

    if (std::ranges::none_of(grid, has_run) || std::ranges::none_of(grid, is_doubtful)) return reading;
    return only_valid_reading(reading, terms_in(grid, 0, /*run_length=*/2));
}

// Of two numbers in a cell, one that counts the entries is the index. If neither does, one is a command.
Reading read_pairs(const Grid& grid) {
    for (const std::size_t first_index : {1U, 0U}) {
        for (const std::size_t field : {0U, 1U}) {
            const auto counts_entries = [&](const std::vector<Cell>& row) {
                std::size_t index = first_index;
                return std::ranges::all_of(row,
                                           [&](const Cell& cell) { return cell.numbers[field].value() == index++; });
            };
            if (std::ranges::all_of(grid, counts_entries)) return terms_in(grid, 1 - field, kRunLength);
        }
    }
    return only_valid_reading(terms_in(grid, 0, kRunLength), terms_in(grid, 1, kRunLength));
}

Reading read_terms(const Grid& grid, Tokens first_row, Tokens indexes) {
    // The first cell is the model: all others must be written like it.
    const auto first = std::ranges::find_if(grid, [](const std::vector<Cell>& row) { return !row.empty(); });
    if (first == grid.end()) return Logs(grid.size());
    const Cell& model = first->front();
    if (const auto problem = find_other_notation(grid, model)) return *problem;
    if (const auto problem = find_hole_below(indexes, grid)) return *problem;
    // A dummy entry stands only at the very start of a log.
    if (omitted_entries(indexes) > 0 && model.numbers[model.named_term.value_or(0)].is("0")) {
        return LogsProblem{Refusal::NotATerm, static_cast<std::size_t>(first - grid.begin()) + 1,
                           text_of(model.tokens)};
    }
    if (model.named_term) return terms_in(grid, *model.named_term, kRunLength);
    if (model.numbers.size() == 1) return read_numbers(grid, first_row);
    if (model.numbers.size() == 2) return read_pairs(grid);
    return LogsProblem{Refusal::NotATerm, static_cast<std::size_t>(first - grid.begin()) + 1, text_of(model.tokens)};
}

// Returns the commands of the last `count` cells, which leaves out a dummy entry. A second number in a cell may be an
// index or a command, so such a cell counts as a whole.
Commands commands_in(std::span<const Cell> cells, std::size_t count) {
    Commands commands;
    if (count > cells.size()) return commands; // a run such as "112"
    for (const Cell& cell : cells.last(count)) {
        const bool has_separate_command = !cell.command.empty() && cell.command.data() > &cell.tokens.back();
        commands.push_back(cell.numbers.size() > 1 && !has_separate_command ? text_of(cell.tokens) : cell.command_text);
    }
    if (std::ranges::all_of(commands, [](const std::string& command) { return command.empty(); })) commands.clear();
    return commands;
}

} // namespace

std::optional<Token> prefixed_term(const Token& word) {
    const std::size_t digits = word.text.find_last_not_of("0123456789") + 1;
    const Token prefix{.text = word.text.substr(0, digits)};
    if (digits == word.text.size() || !(prefix.is("t") || prefix.is(kTermWords))) return std::nullopt;
    return Token{Number, word.gap, word.column, word.text.substr(digits)};
}

std::variant<TypedEntries, LogsProblem> read_cells(std::span<const Tokens> rows, Tokens indexes) {
    // Brackets around a whole row enclose its log, unless some row shows that they enclose entries: "(1,1) (2,1)".
    const bool brackets_enclose_entries = std::ranges::any_of(
        rows, [](Tokens row) { return group_size(row) > 0 && peek(row, group_size(row)).is(Open); });
    Grid grid;
    for (const Tokens row : rows) {
        const bool is_list = !brackets_enclose_entries && !row.empty() && group_size(row) == row.size();
        auto cells =
            cells_of(is_list ? row.subspan(1, row.size() - 2) : row, grid.size() + 1, omitted_entries(indexes));
        if (const auto* problem = std::get_if<LogsProblem>(&cells)) return *problem;
        grid.push_back(std::get<std::vector<Cell>>(std::move(cells)));
    }
    split_chains(grid);
    Reading logs = read_terms(grid, rows[0], indexes);
    if (const auto* problem = std::get_if<LogsProblem>(&logs)) return *problem;
    TypedEntries entries{std::get<Logs>(std::move(logs)), {}};
    for (std::size_t row = 0; row < grid.size(); ++row)
        entries.commands.push_back(commands_in(grid[row], entries.logs[row].terms.size()));
    return entries;
}

RAFTARIUM_ABI_END
} // namespace practice::detail
