// The names that users give to nodes: which are allowed, and which nodes a text names.
//
// A text may call a node by its name or by its letter, in any letter case, and saved files use the letters. So a name
// must not be readable as anything else.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/sim/node_names.h"

namespace file::inline abi {

inline constexpr std::size_t kMaxNameLength = 12; // in characters

enum class NameProblem : std::uint8_t {
    NoLetter, // a number would read like a term or an index
    TooLong,
    Character, // one that cannot be printed, separates names, or is markup
    Letters,   // it is the letter of another node, or a group such as "AB"
    Keyword,   // such as "leader"
    Repeated,
};

// Checks the name of the node that follows the `earlier` ones. It must have passed through normalize_text().
std::optional<NameProblem> find_name_problem(const std::string& name, std::span<const std::string> earlier);

// Returns the allowed names that are closest to these labels: "S1" for "1", "L" for "leader", and "(B)" for a first
// node that is labelled "B".
sim::NodeNames closest_names(std::span<const std::string> labels);

// Returns the names with which to read a question that a person types about a run. A node that closest_names() has
// called "(B)" is then the one that "B" means. Files must not be read with these, because their letters are positions.
sim::NodeNames names_as_typed(const sim::NodeNames& names);

// Returns the node with this name or letter, if it is among the first `nodes`.
std::optional<raft::NodeId> find_node(std::string_view text, int nodes, const sim::NodeNames& names);

// Reads one or more different nodes: "ACD", or names with commas or spaces between them.
std::optional<raft::NodeSet> find_nodes(std::string_view text, int nodes, const sim::NodeNames& names);

// For error messages: "A to E", or "S1 S2 S3".
std::string expected_nodes(int nodes, const sim::NodeNames& names);

} // namespace file::inline abi
