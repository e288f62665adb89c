// Finds typing errors among the unknown keys of a trace, which its reader ignores. Such an error could hide a second
// leader, or accuse a rightful one.
#pragma once

#include <optional>
#include <string_view>

#include "raft/file/text/problem.h"
#include "raft/sim/config.h"

namespace file {
RAFTARIUM_ABI_BEGIN

// Reports the first key that resembles a key such as "role" which its event lacks. Returns nullopt if there is none, or
// if the text is no trace.
std::optional<Problem> find_misspelt_key(std::string_view text);

// Reports the first misspelt key of the trace inside a saved run. `config` must hold an imported trace.
std::optional<Problem> find_misspelt_key(const sim::Config& config);

RAFTARIUM_ABI_END
} // namespace file

// Deprecated: the names that the first release used.
namespace file::detail {
RAFTARIUM_ABI_BEGIN
using file::find_misspelt_key;
RAFTARIUM_ABI_END
} // namespace file::detail
