// The exit codes of the program.
#pragma once

namespace app {

inline constexpr int kExitSuccess = 0;
inline constexpr int kExitCheckFailed = 1; // a property of Raft was violated, or a check failed
inline constexpr int kExitBadInput = 2;    // bad usage, bad input, or an output that cannot be written
inline constexpr int kExitUndecided = 3;   // a search has found nothing, and has proved nothing

} // namespace app
