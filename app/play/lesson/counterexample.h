// Shows a run that the explorer found as a lesson, and knows the runs that come with the program.
#pragma once

#include <filesystem>
#include <string>

#include "app/framework/text/languages.h"
#include "app/play/code/listing.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/panel_data/branch_data.h"
#include "raft/explore/explorer.h"
#include "raft/lesson/compile.h"

namespace app {

// The stored run of a flaw, by its id. There is none for a flaw that breaks nothing.
std::filesystem::path counterexample_path(const std::filesystem::path& assets, std::string_view id);

// Returns the flaw's id if the path is that of a stored run, and an empty string otherwise.
std::string counterexample_id(const std::filesystem::path& assets, const std::string& path);

// The first chapter tells the run step by step, up to what breaks, beside the code that the flaw changes. The second
// plays the same moves in a correct cluster, beside the flawed one. `explorer`, if given, has found the run, and the
// lesson begins with its verdict.
lesson::CompiledLesson counterexample_lesson(const file::Scenario& scenario, const Languages& languages,
                                             const CodeLibrary& code, const explore::Explorer* explorer = nullptr);

// Compares the session's run with the one that the lesson shows beside it.
const Comparison& compare_in_lesson(ComparisonCache& cache, const Session& session, const LessonPlayer& lesson,
                                    std::string_view language);

} // namespace app
