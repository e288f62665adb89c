// The versions of the scenario format.
//
// The version is the number under "raftarium"; docs/scenario-files.md lists what each version added. The program reads
// every version, and writes the newest.
#pragma once

namespace file::inline abi {

// Increase this only when an existing key, input or rule changes its meaning.
inline constexpr int kNewestFormat = 9;
inline constexpr int kLessonFormat = 1;

} // namespace file::inline abi
