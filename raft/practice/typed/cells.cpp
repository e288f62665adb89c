#include "raft/practice/typed/cells.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "raft/core/join.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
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
    std::optional<std::size_t> named_index = {};
    std::optional<std::size_t> nil = {}; // the number of `numbers` before Go's "<nil>", which stands for a command

    // A command in parentheses, as in "2(add)", is not part of the notation: an entry may have one or not.
    auto notation() const { return std::tuple(numbers.size(), named_term, named_index, command.empty()); }
};

using Grid = std::vector<std::vector<Cell>>;

// --- Dividing a row into cells ---

void add_to_command(Cell& cell, const std::string& part) {
    if (!cell.command_text.empty()) cell.command_text += ' ';
    cell.command_text += part;
}

// Such a word says what a node knows about the entry, and may differ between its copies.
bool is_status_word(const Token& word) {
    return word.is("committed uncommitted applied stale");
}

// Returns the command in a group such as "(x←3)", "(add 5)" or "(cmd: 710)", or nullopt if it is something else.
std::optional<std::string> command_in_parentheses(Tokens group) {
    if (group.size() < 3 || !group[0].is("(") || !group[1].is(Word)) return std::nullopt;
    const Tokens inside = group.subspan(1, group.size() - 2);
    const Token& first = inside[0];
    if (first.is(kCommandWords) && inside.size() > 2 && inside[1].is(":")) return exact_text_of(inside.subspan(2));
    const bool is_field = first.is(kTermWords) || first.is("t index idx") || prefixed_term(first);
    const bool may_multiply = inside.size() == 1 && is_node_name(first) && first.text.size() > 1; // "(x3)"
    if (is_field || may_multiply) return std::nullopt;
    return inside.size() == 1 && is_status_word(first) ? "" : exact_text_of(inside);
}

// Returns the number of tokens of a value such as "5", "<nil>" or "put(x, 1)".
std::size_t value_size(Tokens rest) {
    if (const std::size_t group = group_size(rest); group > 0) return group;
    const bool has_arguments = rest[0].is(Word) && peek(rest, 1).is("(") && rest[1].gap == Gap::None;
    return 1 + (has_arguments ? group_size(rest.subspan(1)) : 0);
}

bool is_nil(Tokens rest) {
    return group_size(rest) == 3 && rest[0].is("<") && rest[1].is("nil");
}

// Reads a command such as "add", "x←5" or "Command:5", and returns the number of its tokens.
std::size_t read_command(Tokens rest, Cell& cell) {
    const bool is_assignment = peek(rest, 1).is(": = := <- ←") && rest.size() > 2;
    const bool has_value = is_assignment && !rest[2].is(Close);
    std::size_t size = is_assignment ? 2 : value_size(rest);
    if (has_value) size += value_size(rest.subspan(2));
    cell.command = rest.first(size);
    const bool is_field = is_assignment && rest[0].is(kCommandWords);
    Tokens command = cell.command.subspan(is_field ? 2 : 0);
    if (is_nil(command) || is_status_word(rest[0]) || peek(command, 0).is(Blank)) return size;
    if (!command.empty() && group_size(command) == command.size()) command = command.subspan(1, command.size() - 2);
    if (!command.empty()) add_to_command(cell, exact_text_of(command));
    return size;
}

// Adds the field at the start of `rest` to the cell. Returns the number of its tokens, or 0 if it is not understood.
std::size_t read_field(Tokens rest, Cell& cell) {
    const Token& first = rest[0];
    if (first.is(Symbol)) {
        const bool joins_fields = first.is(": . - /") && !cell.numbers.empty() && first.gap == Gap::None;
        return joins_fields ? 1 : 0;
    }
    if (first.is(Open) && group_size(rest) == 0) return 0;
    if (is_nil(rest)) cell.nil = cell.numbers.size();
    if (first.is(Open) && !cell.numbers.empty() && first.gap == Gap::None) {
        if (const auto command = command_in_parentheses(rest.first(group_size(rest)))) {
            cell.command_text = *command;
            return group_size(rest);
        }
    }
    if (first.is(Number)) cell.numbers.push_back(first);
    if (!first.is(Word)) return 1; // a number, a bracket or a blank
    if (const std::optional<Token> term = prefixed_term(first)) {
        cell.named_term = cell.numbers.size();
        cell.numbers.push_back(*term);
        return 1;
    }
    // A word may name the number after it, as in "term 2" and "index=3".
    const bool is_assignment = peek(rest, 1).is(": = := <- ←") && rest.size() > 2;
    const std::size_t value_at = is_assignment ? 2 : 1;
    const bool names_term = first.is(kTermWords) || first.is("t");
    if ((names_term || first.is("index idx logindex 索引")) && peek(rest, value_at).is(Number)) {
        (names_term ? cell.named_term : cell.named_index) = cell.numbers.size();
        cell.numbers.push_back(rest[value_at]);
        return value_at + 1;
    }
    // "1x3" may mean three entries, so its "x3" is refused instead of being read as a command.
    if (first.gap == Gap::None && !cell.numbers.empty() && is_node_name(first) && first.text.size() > 1) return 0;
    return read_command(rest, cell);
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

// Removes the dummy entry that a Go program prints as "{0 <nil>}" or "{Term:0 Command:<nil>}". Returns the first one.
std::optional<Cell> take_printed_dummies(Grid& grid) {
    std::optional<Cell> first;
    const auto begins_with_dummy = [](const std::vector<Cell>& row) {
        return !row.empty() && row[0].tokens[0].is(Open) && row[0].tokens.size() > 3 &&
               count_of(row[0].numbers, "0") == row[0].numbers.size();
    };
    const auto is_short_dummy = [](const std::vector<Cell>& row) {
        return !row.empty() && text_of(row[0].tokens) == "{0 }";
    };
    if (!std::ranges::all_of(grid, begins_with_dummy) && !std::ranges::all_of(grid, is_short_dummy)) return first;
    for (std::vector<Cell>& row : grid) {
        if (!first) first = row[0];
        row.erase(row.begin());
    }
    return first;
}

// Go prints a missing command as "<nil>". This rewrites such a cell in the notation of the cells that have a command.
void fill_in_nil_commands(Grid& grid) {
    std::optional<Cell> model;
    for (const std::vector<Cell>& row : grid) {
        const auto found = std::ranges::find_if(row, [](const Cell& cell) { return !cell.nil; });
        if (!model && found != row.end()) model = *found;
    }
    if (!model) return;
    for (std::vector<Cell>& row : grid) {
        for (Cell& cell : row) {
            if (!cell.nil) continue;
            if (!model->command.empty()) {
                cell.command = cell.tokens;
            } else if (cell.numbers.size() < model->numbers.size()) {
                cell.numbers.insert(cell.numbers.begin() + static_cast<std::ptrdiff_t>(*cell.nil), Token{});
            }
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
        // Entries may line up by chance, but a missing one leaves a wide space.
        const bool leaves_space = cell != grid[row].end() && cell->tokens[0].before.ends_with("   ");
        if (leaves_space) return LogsProblem{Refusal::Hole, row + 1, index->text};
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
        const auto commas =
            std::ranges::count(grid[0], Gap::Comma, [](const Cell& cell) { return cell.tokens[0].gap; });
        const bool mixes_separators = commas > 0 && commas + 1 < std::ssize(grid[0]);
        if (has_run(grid[0]) || mixes_separators) return LogsProblem{Refusal::SeveralLogs, 1, text_of(first_row)};
    }

    if (std::ranges::none_of(grid, has_run) || std::ranges::none_of(grid, is_doubtful)) return reading;
    return only_valid_reading(reading, terms_in(grid, 0, /*run_length=*/2));
}

// --- What each number of a cell means ---

// Positions in Cell::numbers. Any other number is the command.
struct Fields {
    std::size_t term = 0;
    std::optional<std::size_t> index = {};
};

const Cell* first_cell_in(const Grid& grid) {
    const auto first = std::ranges::find_if(grid, [](const std::vector<Cell>& row) { return !row.empty(); });
    return first == grid.end() ? nullptr : &first->front();
}

// Returns a problem for the first entry whose number in this field is not its index, if the logs begin at `first`.
std::optional<LogsProblem> find_wrong_index(const Grid& grid, std::size_t field, Index first) {
    for (std::size_t row = 0; row < grid.size(); ++row) {
        for (std::size_t i = 0; i < grid[row].size(); ++i) {
            const Token& index = grid[row][i].numbers[field];
            if (index.value() != first + i)
                return LogsProblem{Refusal::WrongIndex, row + 1, index.text, std::to_string(first + i)};
        }
    }
    return std::nullopt;
}

bool all_cells(const Grid& grid, const auto& matches) {
    return std::ranges::all_of(grid, [&](const std::vector<Cell>& row) { return std::ranges::all_of(row, matches); });
}

// Returns whether the field counts up within each row, wherever the row begins.
bool counts_in_each_row(const Grid& grid, std::size_t field) {
    return std::ranges::all_of(grid, [&](const std::vector<Cell>& row) {
        return row.empty() || !find_wrong_index({row}, field, row[0].numbers[field].value());
    });
}

// Returns whether two logs have a cell with the same numbers at different positions.
bool has_shifted_cell(const Grid& grid) {
    std::map<std::string, std::size_t> positions;
    for (const std::vector<Cell>& row : grid) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            if (positions.emplace(text_of(row[i].tokens), i).first->second != i) return true;
        }
    }
    return false;
}

// Returns the field that no word names, but that counts the entries. `start` is the index of the first cell, if a row
// of indexes or a dummy entry gives it.
std::optional<std::size_t> counting_field(const Grid& grid, std::span<const std::size_t> unnamed,
                                          std::optional<Index> start) {
    const Cell& model = *first_cell_in(grid);
    const std::size_t longest = std::ranges::max_element(grid, {}, [](const auto& row) { return row.size(); })->size();
    const auto leaves_terms = [&](std::size_t field, Index first) {
        if (model.named_term || unnamed.size() != 2) return true;
        const Token& term = model.numbers[unnamed[0] + unnamed[1] - field];
        // Go prints a struct in braces. In "{1 710} {2 720}", the terms only happen to count up.
        const bool may_count_by_chance = model.tokens[0].is("{") || longest == 1;
        return (first == 0 || !term.is("0")) && (!may_count_by_chance || term.value() <= kMaxTerm);
    };
    for (const Index first : start ? std::vector{*start} : std::vector<Index>{1, 0}) {
        for (const std::size_t field : unnamed) {
            if (!find_wrong_index(grid, field, first) && leaves_terms(field, first)) return field;
        }
    }
    // Later indexes count only in the usual place, as in "31:4 32:4 33:6", because commands often count up too.
    const Index first = model.numbers[0].value();
    const bool is_evident = longest > 2 || (longest == 2 && first > kMaxTerm);
    if (model.numbers.size() != 2 || unnamed[0] != 0 || model.tokens[0].is("{") || !is_evident) return std::nullopt;
    return find_wrong_index(grid, 0, first) || counts_in_each_row(grid, 1) ? std::nullopt : std::optional(0U);
}

std::variant<Fields, LogsProblem> fields_of(const Grid& grid, const std::optional<Cell>& dummy, Tokens indexes) {
    const Cell& model = *first_cell_in(grid);
    // A dummy entry with "<nil>" shows which number is the command.
    const bool shows_command = dummy && dummy->nil && dummy->numbers.size() + 1 == model.numbers.size();
    std::vector<std::size_t> unnamed;
    for (std::size_t field = 0; field < model.numbers.size(); ++field) {
        const bool is_command = shows_command && field == dummy->nil;
        const auto has_number = [field](const Cell& cell) { return cell.numbers[field].is(Number); };
        if (field != model.named_term && field != model.named_index && !is_command && all_cells(grid, has_number))
            unnamed.push_back(field);
    }
    std::optional<std::size_t> index = model.named_index;
    if (!index && unnamed.size() > (model.named_term ? 0 : 1)) {
        std::optional<Index> start;
        if (dummy) start = 1;
        if (omitted_entries(indexes) > 0) start = indexes[0].value();
        index = counting_field(grid, unnamed, start);
        if (index) std::erase(unnamed, *index);
    }
    // Logs that begin at different indexes look like logs with different commands.
    for (const std::size_t field : unnamed) {
        if (!index && model.numbers.size() > 1 && counts_in_each_row(grid, field) && has_shifted_cell(grid) &&
            std::ranges::any_of(grid, [](const std::vector<Cell>& row) { return row.size() > 1; })) {
            if (const auto problem = find_wrong_index(grid, field, model.numbers[field].value())) return *problem;
        }
    }
    if (model.named_term) return Fields{*model.named_term, index};
    if (unnamed.size() == 1) return Fields{unnamed[0], index};
    if (unnamed.size() != 2) {
        const auto row = std::ranges::find_if(grid, [](const std::vector<Cell>& cells) { return !cells.empty(); });
        return LogsProblem{Refusal::NotATerm, static_cast<std::size_t>(row - grid.begin()) + 1, text_of(model.tokens)};
    }
    // One of the two is a command, and only the other can be a term.
    const Reading first = terms_in(grid, unnamed[0], kRunLength);
    const Reading valid = only_valid_reading(first, terms_in(grid, unnamed[1], kRunLength));
    if (const auto* problem = std::get_if<LogsProblem>(&valid)) return *problem;
    return Fields{unnamed[std::holds_alternative<Logs>(first) ? 0 : 1], index};
}

// Returns the commands of the last `count` cells, which leaves out a dummy entry.
Commands commands_in(std::span<const Cell> cells, std::size_t count, const Fields& fields) {
    Commands commands;
    if (count > cells.size()) return commands; // a run such as "112"
    for (Cell cell : cells.last(count)) {
        for (std::size_t field = 0; field < cell.numbers.size(); ++field) {
            if (field != fields.term && field != fields.index && cell.numbers[field].is(Number))
                add_to_command(cell, cell.numbers[field].text);
        }
        commands.push_back(cell.command_text);
    }
    if (std::ranges::all_of(commands, [](const std::string& command) { return command.empty(); })) commands.clear();
    return commands;
}

std::variant<TypedEntries, LogsProblem> entries_in(Grid grid, Tokens first_row, Tokens indexes) {
    if (const auto problem = find_hole_below(indexes, grid)) return *problem;
    const std::optional<Cell> dummy = omitted_entries(indexes) > 0 ? std::nullopt : take_printed_dummies(grid);
    fill_in_nil_commands(grid);
    // The first cell is the model: all others must be written like it.
    const Cell* model = first_cell_in(grid);
    if (model == nullptr)
        return TypedEntries{Logs(grid.size()), std::vector<Commands>(grid.size()), omitted_entries(indexes) + 1};
    if (const auto problem = find_other_notation(grid, *model)) return *problem;
    const auto found = fields_of(grid, dummy, indexes);
    if (const auto* problem = std::get_if<LogsProblem>(&found)) return *problem;
    const Fields& fields = std::get<Fields>(found);

    Index first = fields.index ? model->numbers[*fields.index].value() : 1;
    if (!indexes.empty()) first = indexes[0].value();
    if (dummy) first = 1;
    if (const auto problem = fields.index ? find_wrong_index(grid, *fields.index, first) : std::nullopt)
        return *problem;
    if (first > kMaxFirstIndex) return LogsProblem{Refusal::LateStart, 1, std::to_string(first)};
    // A dummy entry stands only at the very start of a log.
    const bool begins_with_zero = model->numbers[fields.term].is("0");
    if (begins_with_zero && (first > 1 || dummy)) return LogsProblem{Refusal::NotATerm, 1, text_of(model->tokens)};

    Reading logs = model->numbers.size() == 1 ? read_numbers(grid, first_row) : terms_in(grid, fields.term, kRunLength);
    if (const auto* problem = std::get_if<LogsProblem>(&logs)) return *problem;
    TypedEntries entries{std::get<Logs>(std::move(logs)), {}, begins_with_zero ? 1 : first};
    for (std::size_t row = 0; row < grid.size(); ++row)
        entries.commands.push_back(commands_in(grid[row], entries.logs[row].terms.size(), fields));
    return entries;
}

} // namespace

std::variant<TypedEntries, LogsProblem> read_cells(std::span<const Tokens> rows, Tokens indexes) {
    // Brackets around a whole row enclose its log, unless some row shows that they enclose entries: "(1,1) (2,1)".
    const bool brackets_enclose_entries = std::ranges::any_of(
        rows, [](Tokens row) { return group_size(row) > 0 && peek(row, group_size(row)).is(Open); });
    Grid grid;
    for (const Tokens row : rows) {
        const bool is_one_struct = peek(row, 0).is("{") && peek(row, 1).is(Word) && peek(row, 2).is(":");
        const bool is_list =
            !brackets_enclose_entries && !is_one_struct && !row.empty() && group_size(row) == row.size();
        auto cells =
            cells_of(is_list ? row.subspan(1, row.size() - 2) : row, grid.size() + 1, omitted_entries(indexes));
        if (const auto* problem = std::get_if<LogsProblem>(&cells)) return *problem;
        grid.push_back(std::get<std::vector<Cell>>(std::move(cells)));
    }
    split_chains(grid);
    return entries_in(std::move(grid), rows[0], indexes);
}

} // namespace practice::inline abi::detail
