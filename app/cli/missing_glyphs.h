// Reports characters that the program's fonts lack. They are painted as replacement characters.
#pragma once

#include <span>
#include <string>

#include "raft/lesson/compile.h"
#include "render/scene.h"

namespace app {

// Adds an error for each text of the lesson that has such characters.
void add_missing_glyph_errors(lesson::CompiledLesson& lesson);

// Writes a line to standard error for each text of a picture with such characters.
void report_missing_glyphs(const std::string& file, std::span<const render::Scene> scenes);

} // namespace app
