// Imports the debug log format that is common in the MIT labs, from "Debugging by Pretty Printing" (J. J. Gonzalez
// Ortiz, https://blog.josejg.com/debugging-pretty/). A line has a time in tenths of a millisecond, a topic, a server
// and free text:
//
//   008258 VOTE S4 Granting Vote to S1 at T1
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "raft/file/import/foreign_log.h"

namespace file::inline abi {

struct DslogsLine {
    std::uint64_t time = 0; // tenths of a ms
    std::string_view topic;
    std::size_t server = 0;
    std::string_view text;                 // the rest of the line after the server
    std::optional<std::int64_t> term = {}; // in the prefix, just before or after the server
};

// Returns nullopt if the line does not have this format.
std::optional<DslogsLine> read_dslogs_line(std::string_view line);

ConversionResult convert_dslogs(std::string_view text);

} // namespace file::inline abi
