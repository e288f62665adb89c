// Makes one run of one or several files: traces in the format of docs/events.md, or logs of another program. Several
// files, such as one for each process, are merged by time.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/import/foreign_log.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/problem.h"

namespace file::inline abi {

struct TraceFile {
    std::string name;
    std::string text;
};

// Returns the file's name without its folders.
std::string_view short_name(const TraceFile& file);

// Bytes in an unknown encoding are kept: a log may have them in lines that are skipped anyway.
TraceFile decode_trace_file(std::string name, std::string bytes);

struct ImportedRun {
    Scenario scenario;
    Conversion conversion;                     // its events
    std::vector<ImportedRun> other_tests = {}; // see Conversion::other_tests

    // Adds a note about how the files were chosen. It is not written into the events.
    void add_note(const sim::TraceSource::Note& note);
};

struct TraceFileProblem {
    std::string file; // its name
    Problem problem;
};

// Returns whether the text is a log in a known format, or has the lines of a trace, even if it is damaged.
bool is_importable(const std::string& text);

// `files` must not be empty. The format is detected unless it is given.
std::variant<ImportedRun, TraceFileProblem> import_files(std::span<const TraceFile> files,
                                                         std::optional<ForeignLog> format = std::nullopt);

} // namespace file::inline abi
