// Conditions as JSON.
#pragma once

#include <string_view>
#include <variant>

#include "raft/file/text/field.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/condition.h"

namespace lesson::inline abi {

// Reads a condition from a lesson file: an object with a key that identifies its kind ("nodes", "leader", "leaders",
// "candidates", "client", "logs", "under_way", "links", "event", "so", "all", "any", "not").
Condition read_condition(const file::Field& field, int nodes);

// Reads a single condition that the user typed.
// The text is JSON as in a lesson file: { "nodes": "AB", "role": "candidate" }.
// It may use the names of the run; see file::names_as_typed().
std::variant<Condition, file::Problem> read_typed_condition(std::string_view json_text, int nodes,
                                                            const sim::NodeNames& names = {});

} // namespace lesson::inline abi
