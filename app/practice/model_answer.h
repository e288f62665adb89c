// The solutions of the shipped challenges, which a lecture demonstrates. They are stored, because a search can take
// seconds, and its result need not agree with the challenge's hint.
#pragma once

#include <filesystem>
#include <optional>
#include <string_view>
#include <variant>

#include "app/homework/assignment/assignment.h"

namespace app {

// Translates moves such as "timeout A, A>B, B>A" (docs/recipes.md). If the challenge has code, the answer first marks
// its faulty line. Returns nullopt if a move is not possible. The exercise must be a challenge.
std::optional<Answer> answer_of_script(const Exercise& exercise, std::string_view script);

// Returns the challenge's solution from challenges/solutions.json. If the challenge hides a mistake, the answer ends by
// naming it.
std::variant<Answer, file::Problem> load_model_answer(const std::filesystem::path& assets, const Exercise& exercise);

} // namespace app
