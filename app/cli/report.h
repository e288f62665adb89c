// Output of the commands: results go to standard output, each error as one line to standard error.
#pragma once

#include <string>
#include <string_view>

#include "raft/file/text/problem.h"
#include "raft/history/run.h"

namespace app {

// Writes "raftarium: FILE: where: what is wrong, what was expected". Returns the exit code.
int report_bad_input(std::string_view file, std::string_view where, std::string_view message);
inline int report_bad_input(std::string_view file, const file::Problem& problem) {
    return report_bad_input(file, problem.location, problem.message);
}

// Writes "raftarium: SUBJECT: what is wrong, what was expected, see raftarium --help". Returns the exit code.
int report_bad_usage(std::string_view subject, std::string_view error);

// The maximum number of events that a command plays to reach --at. The window allows fewer, because it keeps several
// branches.
inline constexpr std::uint64_t kMaxCommandEvents = 10 * history::Run::kMaxEvents;

// Reports that the run would exceed that limit before the time given by this option.
int report_event_limit(std::string_view option);

// Writes a text to a file or, as "-", to standard output. Returns `code`, or another exit code if that fails.
int write_output(const std::string& path, std::string_view text, int code);
inline int print(std::string_view text, int code) {
    return write_output("-", text, code);
}

} // namespace app
