// Opening scenarios, saved runs, traces and lessons from files and texts.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/scenario/scenario.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/compile.h"

namespace app {

// Reads a scenario from a file.

// Reads as much as is needed to open a file: all of it, or only the first line of an event file if that line holds the
// run. "-" is standard input. If the file cannot be read, the problem's `where` is "reading".
std::variant<std::string, file::Problem> read_for_opening(const std::string& path);

// Parses the text of a scenario, a saved run, or a file of events.
std::variant<file::Scenario, file::Problem> parse_scenario(std::string_view text);

// If the file cannot be read, the problem's `where` is "reading".
std::variant<file::Scenario, file::Problem> load_scenario(const std::string& path);

// Opens a file or a pasted text: a scenario, a saved run, the events of a run, or a lesson.

// A run that was read from an event file. It cannot be saved back to that file.
struct RunOfEvents {
    file::Scenario scenario;
};

using OpenedFile = std::variant<file::Scenario, RunOfEvents, lesson::CompiledLesson, file::Problem>;

// Opens a path, or "-" for standard input. A text with chapters is a lesson; errors in a lesson are reported in the
// CompiledLesson. If the file cannot be read, the problem's `where` is "reading".
OpenedFile open_file(const std::string& path);

// Opens a text. A lesson opened this way has no translations.
OpenedFile open_text(std::string_view text);

} // namespace app
