// Adds to the practice progress what earlier versions did not store. The next save stores the additions.
#pragma once

#include <filesystem>

#include "app/practice/practice_state.h"

namespace app {

// Call it once, after the file has been loaded.
void upgrade_progress(PracticeState& state, const std::filesystem::path& assets);

// The part of upgrade_progress() for one assignment. The progress does not have the tasks of a user's own file, so call
// this when such a file is opened.
void upgrade_work(AssignmentWork& work);

} // namespace app
