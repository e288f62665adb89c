// Converts the existing log formats of other programs to the event format of docs/events.md: debug logs of the MIT
// labs, state traces of etcd's raft, and error traces of the TLC model checker.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "raft/file/text/problem.h"

namespace file {

enum class ForeignLog { Dslogs, Etcd, Tlc };

// The names used on the command line, in the order of ForeignLog.
inline constexpr std::array<std::string_view, 3> kForeignLogNames{"dslogs", "etcd", "tlc"};

// Detects the format from the first line that is characteristic of one. Returns nullopt if there is no such line.
std::optional<ForeignLog> detect_log_format(std::string_view text);

// Returns whether the text looks like a run, possibly a malformed one, rather than unrelated text.
bool looks_like_run(std::string_view text);

// The converted events, or the problem with the input.
using ConversionResult = std::variant<std::string, Problem>;
ConversionResult convert(ForeignLog kind, std::string_view log);

} // namespace file
