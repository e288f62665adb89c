// Dates and times of day, as loggers write them.
#pragma once

#include <optional>
#include <string_view>

#include "raft/sim/time.h"

namespace file::inline abi {

struct DateTime {
    sim::Time time = 0;    // since 1970; UTC if the text names no zone
    std::string_view rest; // the text after it
    sim::Time zone = 0;    // how far the clock was ahead of UTC
};

// Reads the date and time at the start of the text: "2024-03-02T10:00:01.25+01:00" (RFC 3339), also with a space for
// the T, with slashes in the date, or without a zone.
std::optional<DateTime> read_date_time(std::string_view text);

// Reads "Mar  2 10:00:01", as syslog and the journal write it. It has no year, so a leap year is assumed.
std::optional<DateTime> read_syslog_time(std::string_view text);

// Reads the number of seconds since 1970 at the start of the text, which may have decimals or an exponent.
std::optional<sim::Time> time_of_seconds(std::string_view text);

} // namespace file::inline abi
