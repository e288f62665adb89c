// Formats numbers, commands and times compactly. The result is the same in every language.
#pragma once

#include <cstdint>
#include <string>

#include "raft/core/configuration.h"
#include "raft/core/types.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"

namespace render {

// Up to six digits in full, otherwise like "9.22e18".
std::string short_number(std::int64_t number);

// Like short_number, but with at most six characters: "1234", "-1e18".
std::string brief_number(std::int64_t number);

// "SET 5", "ADD -2", "GET", with the number formatted by short_number or brief_number. Only a
// configuration needs the names, so they can be left out for the command of a client.
std::string short_command(const raft::Command& command, const sim::NodeNames& names = {});
std::string brief_command(const raft::Command& command);

// "1–6": the entries that a snapshot covers.
std::string covered_text(raft::Index last);

// Seconds with `decimals` (0 to 6) decimal places.
std::string seconds(sim::Time time, int decimals);

// "126 ms", "0.5 ms"; a range is "8–15 ms", or a single number if its ends are equal.
std::string milliseconds(sim::Time time);
std::string milliseconds(const sim::Range& range);

} // namespace render
