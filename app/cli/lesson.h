// The command `lesson`: checks, creates and prints lessons.
#pragma once

#include <string>
#include <vector>

#include "app/cli/options.h"
#include "raft/lesson/compile.h"

namespace app {

// Writes each error in the lesson as a line to standard error. Returns the exit code.
int report_lesson_errors(const std::string& path, const lesson::CompiledLesson& lesson);

// Writes a line for each valid lesson to standard output, and one for each problem to standard error. Returns the exit
// code: kExitBadInput if a file is not a lesson, kExitCheckFailed if a lesson has errors.
int check_lessons(const std::vector<std::string>& files);

// Writes a small lesson as a starting point. The file must not exist yet. Returns the exit code.
int new_lesson(const std::string& path);

// Prints all steps as text, even if the lesson has errors. Returns the exit code.
int print_lesson(const LessonPrintOptions& options);

} // namespace app
