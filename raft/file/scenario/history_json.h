// The history of a saved run as JSON: branches, checkpoints and bookmarks.
#pragma once

#include <string>
#include <vector>

#include "raft/file/scenario/scenario.h"
#include "raft/file/text/field.h"
#include "raft/sim/bookmark.h"

namespace file::inline abi {

// Each branch forks from the scenario itself or from an earlier branch. All other fields of `scenario` must already
// have been read.
std::vector<ScenarioBranch> read_branches(const Field& list, const Scenario& scenario, int format);
std::string write_branch(const ScenarioBranch& branch, int nodes);

std::vector<Checkpoint> read_checkpoints(const Field& list);
std::string write_checkpoint(const Checkpoint& checkpoint);

// Reads sim::Position::actions. A missing field means all actions.
std::uint32_t read_action_count(const Field& count);
std::vector<sim::Bookmark> read_bookmarks(const Field& list);
std::string write_bookmark(const sim::Bookmark& bookmark);

} // namespace file::inline abi
