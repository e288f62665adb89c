// Output of the commands: results go to standard output, each error as one line to standard error.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "app/framework/text/languages.h"
#include "app/system/exit_code.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/compile.h"
#include "raft/sim/config.h"
#include "render/scene/scene.h"

namespace app {

// Writes "raftarium: FILE: where: what is wrong, what was expected". Returns the exit code.
int report_bad_input(std::string_view file, std::string_view where, std::string_view message);
inline int report_bad_input(std::string_view file, const file::Problem& problem) {
    return report_bad_input(file, problem.location, problem.message);
}

// Writes "raftarium: FILE: note: …" for each note.
void report_notes(std::string_view file, std::span<const std::string> notes);
void report_warnings(std::string_view file, std::span<const std::string> warnings);
// Writes the notes that a converter has left in an imported trace, if the configuration has one.
void report_notes(std::string_view file, const sim::Config& config);

// Writes "raftarium: SUBJECT: what is wrong, what was expected, see raftarium --help". Returns the exit code.
int report_bad_usage(std::string_view subject, std::string_view error);

// Writes each error in the lesson as a line to standard error. Returns the exit code.
int report_lesson_errors(const std::string& path, const lesson::CompiledLesson& lesson);

// Adds an error for each text of the lesson with letters that the program's fonts lack. A text can be read without its
// emoji, so for those it only writes a note to standard error.
void check_glyphs(const std::string& path, lesson::CompiledLesson& lesson);

// Writes a line to standard error for each text of a picture that has characters the fonts lack.
void report_missing_glyphs(const std::string& file, std::span<const render::Scene> scenes);

// Returns all languages if `code` is one of them. Otherwise reports an error and returns the exit code.
std::variant<Languages, int> load_languages_requiring(const std::string& code);

// Writes the text to a file, or to standard output if `path` is "-". Returns the exit code `code`, or an error code if
// writing fails.
int write_output(const std::string& path, std::string_view text, int code);
inline int print(std::string_view text, int code) {
    return write_output("-", text, code);
}

} // namespace app
