// Essay questions: students answer them in their own words, and compare that with a model answer. Nothing is scored.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace app {

// The kind and the id of their item in the course, and their key in the progress file.
inline constexpr std::string_view kEssayKind = "essay";
inline constexpr std::string_view kEssayId = "core";
inline constexpr std::string_view kEssayWork = "essays";

// Each question is named after the idea that it is about (CourseItem::teaches). The catalog has the question
// "essay.IDEA", its model answer "essay.IDEA.answer", and the points to check, from "essay.IDEA.1" on.
inline constexpr auto kEssayIdeas =
    std::to_array<std::string_view>({"timing", "terms", "up-to-date", "log-matching", "old-terms", "persistence",
                                     "membership", "reads", "strong-leader", "cap"});
inline constexpr std::size_t kEssayPoints = 3;

} // namespace app
