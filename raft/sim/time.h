// Virtual time, and how manual mode freezes it.
#pragma once

#include <cstdint>
#include <limits>

namespace sim::inline abi {

// Virtual time: integer microseconds since the start of the run. Files use milliseconds.
using Time = std::int64_t;

inline constexpr Time kMillisecond = 1'000;
inline constexpr Time kSecond = 1'000'000;

// Later than everything.
inline constexpr Time kNever = std::numeric_limits<Time>::max();

// The latest moment a scenario may name: about eleven and a half days.
inline constexpr Time kLatest = 1'000'000 * kSecond;

// The remaining time of a timer, message or write that manual mode has frozen. One that started earlier keeps its
// elapsed and remaining time, and continues from there. One that starts in manual mode gets its full duration when time
// resumes.
struct Frozen {
    Time elapsed = 0;
    Time remaining = kNever; // kNever: not frozen, or not started yet

    bool has_started() const { return remaining != kNever; }
    friend bool operator==(const Frozen&, const Frozen&) = default;
};

} // namespace sim::inline abi
