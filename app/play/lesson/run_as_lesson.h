// Turns a run into the file of a lesson, with a step for each named bookmark.
#pragma once

#include "raft/file/scenario/scenario.h"
#include "raft/file/text/json_writer.h"

namespace app {

// Returns the bookmark's name, or an empty text if it is named only by its time.
std::string step_text_of(const sim::Bookmark& bookmark);
bool has_named_bookmark(const std::vector<sim::Bookmark>& bookmarks);

// Each step plays the current branch up to its bookmark. The run must be simulated, and have a named bookmark.
// `language` is the code of the language of the texts.
std::string write_run_as_lesson(const file::Scenario& run, const std::string& title, const std::string& language);

// Converts a scenario without branches to the "world" of a lesson that begins at the end of the scenario.
file::Json lesson_world_json(file::Scenario start);

} // namespace app
