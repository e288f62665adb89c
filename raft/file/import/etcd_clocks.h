// Finds members of an etcd cluster whose logs have different clocks, usually because they are in different time zones
// that the lines do not name. The evidence is the lines that two members write about the same election.
#pragma once

#include <optional>
#include <string>

#include "raft/file/import/etcd_members.h"

namespace file::inline abi::detail {

struct ClockDifference {
    std::string behind; // ids
    std::string ahead;
    sim::Time amount = 0; // more than a minute
};

// Returns the largest difference that the logs show.
std::optional<ClockDifference> find_clock_difference(const MemberLogs& logs);

// Rounds to minutes: "30 min", "3 h", "5 h 45 min".
std::string hours_and_minutes(sim::Time duration);

} // namespace file::inline abi::detail
