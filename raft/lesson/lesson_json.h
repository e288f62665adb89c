// Reads lessons and their translations. assets/lessons/README.md describes the format for teachers.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/text/field.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/lesson.h"

namespace lesson::inline abi {

// Reads a lesson, or returns the first problem of the file. Does not check whether the lesson makes sense; check() in
// compile.h does. `parts` names the parts of the user interface that a lesson may hide or point at.
std::variant<Lesson, file::Problem> read_lesson(std::string_view json_text, const PartNames& parts);

// Returns up to 50 problems that keep read_lesson() from reading the text, beginning with the one that it returns. Each
// input, condition and other value contributes only its first one.
std::vector<file::Problem> find_problems(std::string_view json_text, const PartNames& parts);

// True if the text is a lesson and not a scenario: a JSON object with "chapters".
bool is_lesson(std::string_view json_text);

// Reads a translation of a lesson from a separate file next to it: NAME.LANGUAGE.json.
// Adds the texts and the language to the lesson. On a problem, returns the first one and leaves the lesson unchanged.
// Texts that the file lacks are reported by check().
std::optional<file::Problem> add_translation(Lesson& lesson, std::string_view json_text);

} // namespace lesson::inline abi
