// Lessons and their translations as JSON.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/text/field.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/lesson.h"

namespace lesson {

// Reads steps from a lesson file.

// The parts of the lesson that are needed to read a step.
struct StepContext {
    const PartNames& parts;
    const std::vector<std::string>& languages;
    int nodes;
    sim::Timing& current_timing; // the timing before the step; read_step updates it
};

Step read_step(const file::Field& field, const StepContext& context);

// Reads a time in ms, or { "when": condition, "then": ms, "within": ms }.
Until read_until(const file::Field& field, int nodes);

// Reads the names of parts to show or to hide.
std::vector<std::string> read_parts(const file::Field& field, const PartNames& parts);

// Reads the id of a chapter or step: lower-case letters, digits and dashes.
std::string read_id(const file::Field& field);

// Reads lesson files. assets/lessons/README.md describes the format for teachers.

// Reads a lesson, or returns the first problem of the file. Does not check whether the lesson makes sense, see check.h.
// `parts`: names of the parts of the user interface that a lesson may hide or point at.
std::variant<Lesson, file::Problem> read_lesson(std::string_view json_text, const PartNames& parts);

// True if the text is a lesson and not a scenario: a JSON object with "chapters".
bool is_lesson(std::string_view json_text);

// Reads a translation of a lesson from a separate file next to it: NAME.LANGUAGE.json.

// Adds the texts and the language to the lesson. On a problem, returns the first one and leaves the lesson unchanged.
// Texts that the file lacks are reported by check().
std::optional<file::Problem> add_translation(Lesson& lesson, std::string_view json_text);

} // namespace lesson
