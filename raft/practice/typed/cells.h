// The last step of reading typed logs: the cells become terms, by one notation for all rows.
#pragma once

#include <span>
#include <variant>

#include "raft/practice/logs.h"
#include "raft/practice/typed/tokens.h"

namespace practice::inline abi::detail {

// Returns the number of entries before the first of these indexes, which may be none.
inline Index omitted_entries(Tokens indexes) {
    return indexes.empty() || indexes[0].value() == 0 ? 0 : indexes[0].value() - 1;
}

struct TypedEntries {
    Logs logs;
    std::vector<Commands> commands; // by node
    // The index of the first entry after a dummy one, as the indexes or the entries give it. It may be 0.
    Index first_index = 1;
};

// `rows` has the cells of each log, and `indexes` those of the row of indexes, if there is one.
std::variant<TypedEntries, LogsProblem> read_cells(std::span<const Tokens> rows, Tokens indexes);

} // namespace practice::inline abi::detail
