// The second step of reading typed logs: each row is divided into its label, its cells and its remarks.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/practice/logs.h"
#include "raft/practice/typed/facts.h"
#include "raft/practice/typed/tokens.h"

namespace practice::inline abi::detail {

inline constexpr std::size_t kMaxLabelWords = 3; // more words are a sentence

struct TypedRow : TextRow {
    std::vector<Token> label;   // its words and numbers
    bool is_list_item = false;  // the label is "(a)", "a)" or "1."
    bool label_follows = false; // the label stands after the cells
    std::string separator;      // after the label: ":", "=" or nothing
    std::vector<Token> cells;
    NodeFacts facts;
    std::vector<std::string> remarks; // whatever else the row has

    std::optional<LineRole> role;
    std::optional<LineRole> other_role; // if the role is in doubt
    bool is_merged = false;             // other rows have taken over its content
};

using TypedRows = std::vector<TypedRow>;

// Only the rows that a marker has settled get a role.
TypedRows divide_rows(const std::vector<TextRow>& rows);

// In "Server 1  1 1 2", the first number belongs to the label. Moves such numbers from the cells to the labels,
// provided that all rows with the same word have different numbers.
std::optional<LogsProblem> take_label_numbers(TypedRows& rows);

void use_first_cell_as_label(TypedRow& row);

// Joins the rows of each node, if its label has a line of its own above its log and its state.
void join_labels_above(TypedRows& rows);

// Returns whether the row has no role yet, or is a log.
inline bool may_be_log(const TypedRow& row) {
    return !row.is_merged && row.role.value_or(LineRole::Log) == LineRole::Log;
}

} // namespace practice::inline abi::detail
