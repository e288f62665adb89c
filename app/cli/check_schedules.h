// `raftarium check` without files: plays random fault schedules, and shrinks one that fails.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace app {

struct ScheduleOptions {
    std::uint64_t schedules = 1000;
    std::uint64_t seed = 1;
    std::vector<std::string> disabled_rules; // ids
    std::optional<std::string> out;          // the file for the counterexample; default: standard output
    bool force = false;
};

// Returns the exit code.
int check_schedules(const ScheduleOptions& options);

} // namespace app
