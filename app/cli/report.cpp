#include "app/cli/report.h"

#include <fmt/format.h>

#include <cstdio>

#include "app/cli/command_line.h"
#include "app/io/file_system.h"

namespace app {
namespace {

constexpr std::size_t kMaxTextLength = 1000;

void write_error_line(const std::string& line) {
    // A failure is ignored: without standard error there is no way to report it.
    std::fputs(line.c_str(), stderr);
    std::fflush(stderr);
}

std::string shortened(std::string_view text) {
    return text.empty() ? "\"\"" : file::printable(text, kMaxTextLength);
}

} // namespace

int report_bad_input(std::string_view file, std::string_view where, std::string_view message) {
    write_error_line(fmt::format("raftarium: {}: {}: {}\n", shortened(file), shortened(where), shortened(message)));
    return kExitBadInput;
}

int report_bad_usage(std::string_view subject, std::string_view error) {
    write_error_line(fmt::format("raftarium: {}: {}, see raftarium --help\n", shortened(subject), shortened(error)));
    return kExitBadInput;
}

int report_event_limit(std::string_view option) {
    return report_bad_usage(option, fmt::format("comes after {} million events, more than a run can keep, expected an "
                                                "earlier moment",
                                                kMaxCommandEvents / 1'000'000));
}

int write_output(const std::string& path, std::string_view text, int code) {
    const auto problem = write_whole_file(path, text);
    return problem ? report_bad_input(path, "writing", problem->message) : code;
}

} // namespace app
