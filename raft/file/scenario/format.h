// The keys of a scenario file and the versions of its format.
//
// The version is the number under "raftarium"; docs/scenario-files.md lists what each version added. This program reads
// every version. It writes the oldest one that can represent the scenario, so that older programs can open the file.
#pragma once

#include <span>
#include <string_view>

#include "raft/file/scenario/scenario.h"

namespace file::inline abi {

// Increase this only when an existing key, input or rule changes its meaning. Give a new one this version: an older
// program rejects it anyway, because it does not know the name.
inline constexpr int kNewestFormat = 9;
inline constexpr int kLessonFormat = 1;

// The keys at the top level of a scenario.
std::span<const std::string_view> scenario_keys();

// Returns the oldest version that can represent the scenario or the input.
int required_format(const Scenario& scenario);
int required_format(const sim::Input& input);

} // namespace file::inline abi
