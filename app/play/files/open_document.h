// Opens a file or a pasted text: a scenario, a saved run, the events of a run, an imported trace, a lesson or a file of
// a feature. A folder of trace files opens as one run.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/framework/feature.h"
#include "app/framework/text/languages.h"
#include "app/play/code/listing.h"
#include "raft/file/import/trace_files.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/compile.h"

namespace app {

// If the file cannot be read, the problem's `location` is "reading".
std::variant<file::Scenario, file::Problem> load_scenario(const std::string& path);

// Makes one run of these files, and of the traces and logs in these folders. `paths` must not be empty.
std::variant<file::ImportedRun, file::TraceFileProblem> import_paths(std::span<const std::string> paths,
                                                                     std::optional<file::ForeignLog> format);

// A run that was read from an event file. It cannot be saved back to that file.
struct EventFileRun {
    file::Scenario scenario;
};

// For a file of a feature, such as an experiment, this holds the Action that opens it.
using OpenedFile = std::variant<file::Scenario, EventFileRun, lesson::CompiledLesson, Action, file::Problem>;

// Opens a path, or "-" for standard input. A text with chapters is a lesson; errors in a lesson are reported in the
// CompiledLesson. If the file cannot be read, the problem's `location` is "reading".
OpenedFile open_file(const std::string& path, Features features = {});

// Opens a text. A lesson opened this way has no translations.
OpenedFile open_text(std::string_view text, Features features = {});

// Replaces a scenario that the explorer wrote by its lesson; see counterexample_lesson.
void convert_to_lesson(OpenedFile& opened, const Languages& languages, const CodeLibrary& code);

} // namespace app
