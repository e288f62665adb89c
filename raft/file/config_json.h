// What a world is made from, as the keys of a scenario, such as "nodes" and "timing". A lesson's worlds have them as
// well.
#pragma once

#include <cstdint>
#include <string_view>

#include "raft/file/field.h"
#include "raft/file/json_text.h"
#include "raft/sim/config.h"

namespace file {

inline constexpr std::int64_t kMostSnapshotParts = 100;

// Those of an object that may have other keys, too. Problems are noted in the fields.
sim::Config read_config(const Fields& fields);

// One or more nodes by their names: "ACD". `expected`: what a message says before the names that there are.
raft::NodeSet read_nodes(const Field& field, int nodes, std::string_view expected);

// `["commit_only_current_term"]`: the rules' ids.
Json rules_json(raft::RuleSet rules);

// "timed" or "hand", which must be there.
sim::Pace read_pace(const Field& field);
std::string_view name_of(sim::Pace pace);

} // namespace file
