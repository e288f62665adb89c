// Assignments as files: reading them, and writing a challenge from a teacher's choices.
#pragma once

#include <filesystem>
#include <string>
#include <variant>
#include <vector>

#include "app/framework/text/languages.h"
#include "app/homework/assignment/hand_in.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/json_writer.h"

namespace app {

// --- Reading ---

std::filesystem::path challenges_path(const std::filesystem::path& assets);

using LoadedAssignment = std::variant<Assignment, file::Problem>;

// The challenges that come with the program.
LoadedAssignment load_challenges(const std::filesystem::path& assets);

// Resolves the lesson's references to the shipped challenges.
LoadedAssignment load_assignment(const lesson::Lesson& lesson, const std::filesystem::path& assets);
LoadedAssignment read_assignment(std::string_view text, const Assignment& shipped);

// --- Writing ---

struct ExportedText {
    std::string file_name; // a suggestion
    std::string text;
};

std::string indented_json(const file::Json& json);

struct OfferedGoal {
    lesson::Texts text;
    std::string condition; // JSON; empty: break a property
};

// Returns the goals that a challenge may have at this moment.
std::vector<OfferedGoal> offered_goals(const sim::World& world, const Languages& languages);

// What a teacher chooses for a new challenge.
struct ChallengeDraft {
    std::string title;
    std::size_t goal = 0; // index into offered_goals()
    lesson::Challenge::Moves moves{.timeouts = true, .writes = true, .restarts = true};
    friend bool operator==(const ChallengeDraft&, const ChallengeDraft&) = default;
};

// Returns the lesson file of a challenge that begins at the scenario's `until`.
std::string write_challenge(const ChallengeDraft& draft, const OfferedGoal& goal, file::Scenario start,
                            std::size_t par);

} // namespace app
