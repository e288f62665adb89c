// Merges the traces of several processes into one, in the order of time.
#pragma once

#include <span>
#include <string>
#include <variant>
#include <vector>

#include "raft/file/import/trace_files.h"
#include "raft/file/import/trace_lines.h"

namespace file::inline abi {

using LineSource = sim::LineOrigins::Source;

// A text that is made of the lines of several files.
struct MergedText {
    std::string text;
    std::vector<LineSource> sources; // one for each line
    SkippedLines skipped = {};
};

// Each file starts with the event "cluster". The run has the nodes of all of them.
std::variant<MergedText, TraceFileProblem> merge_traces(std::span<const TraceFile> files);

} // namespace file::inline abi
