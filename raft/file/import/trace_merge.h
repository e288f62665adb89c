// Merges the traces of several processes into one, in the order of time.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "raft/file/import/trace_files.h"

namespace file::inline abi {

struct LineSource {
    std::size_t file = 0;
    std::size_t line = 0;
};

// A text that is made of the lines of several files.
struct MergedText {
    std::string text;
    std::vector<LineSource> sources; // one for each line
};

// Each file starts with the event "cluster". The run has the nodes of all of them.
std::variant<MergedText, TraceFileProblem> merge_traces(std::span<const TraceFile> files);

} // namespace file::inline abi
