// Parses and formats commands: "SET 5", "ADD -2", "GET".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "raft/core/configuration.h"

namespace file::inline abi {

// Describes the syntax that parse_command accepts, for error messages.
inline constexpr std::string_view kCommandForms = "SET n, ADD n or GET with a 64-bit integer n";

// Accepts only these exact forms: "set 5" in an imported trace is a command of another program.
std::optional<raft::Command> parse_command(std::string_view text);

// Like parse_command, but ignores case and extra spaces: "set  5".
std::optional<raft::Command> parse_typed_command(std::string_view typed);

std::string write_command(const raft::Command& command);

// Returns a command that is only displayed (raft/core/foreign_command.h), or raft::kOmittedCommand for an empty text.
// It reads back what write_command has written. A text that is too long first loses the spaces around its signs.
raft::Command foreign_command_of(std::string_view typed);

// Parses node names such as "ACD". Returns nullopt if the text is empty, contains anything else or repeats a node.
std::optional<raft::NodeSet> parse_nodes(std::string_view typed, int nodes = raft::kMaxNodes);

// Parses a configuration entry as write_command writes it: "members ABD", or "members ABD with ABC" in joint consensus.
std::optional<raft::Command> parse_members(std::string_view typed);

// The text that write_command uses for a no-op entry. Clients cannot request a no-op.
inline constexpr std::string_view kNoOp = "no-op";

} // namespace file::inline abi
