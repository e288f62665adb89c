// The state in which a run begins, as JSON: the keys "disks", "leader" and "commit_index".
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"
#include "raft/sim/config.h"

namespace file::inline abi {

// Reads the three keys into `config`, whose nodes and rules must already be set. It reports any inconsistency that
// sim::find_problem() or sim::find_state_problem() finds.
void read_initial_state(const Fields& fields, sim::Config& config);

// Returns an object with the keys "leader" and "commit_index", as far as they are needed.
Json initial_states_json(const sim::Config& config);

// Writes `{ "A": { "term": 4, "voted_for": null, "log": ["1: SET 5", "4: ADD 2"] }, … }`. An entry consists of its term
// and its command. Its client is not stored, because no client is waiting for a reply at startup. An entry with a
// foreign command is an object: `{ "term": 4, "command": "x←3" }`.
std::string write_disks(const std::vector<raft::Disk>& disks);

// Formats an entry as its term and its command: "4: ADD 2".
std::string write_entry_text(const raft::Entry& entry);

// Parses that format. Returns nullopt for other text, or if the term is not between 1 and sim::kMaxTerm.
std::optional<raft::Entry> parse_entry(std::string_view text);

inline constexpr std::string_view kEntryForm =
    "an entry such as \"1: SET 5\", its term from 1 to 1000000000000 and its command";

} // namespace file::inline abi
