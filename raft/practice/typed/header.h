// The row of indexes.
#pragma once

#include <vector>

#include "raft/practice/typed/rows.h"

namespace practice::inline abi::detail {

// Returns the numbers of a row of indexes.
std::vector<Token> indexes_in(const TypedRow& row);

// Returns whether the row is "log index: 1 2 3", "# 1 2 3" or "Server | Entry 1 | Entry 2".
bool is_headed_by_index(const TypedRow& row);

// Settles the rows that count up and have the word "index" among others, and the first row that counts up above the
// logs. Such a row is put in doubt if it may be something else as well.
void find_index_rows(TypedRows& rows);

// Below a header whose first column is "server" or empty, the first number of a row without a label is its label.
void label_rows_below_header(TypedRows& rows);

} // namespace practice::inline abi::detail
