// Chooses the questions of a drill. A drill goes in rounds: what the student misses in one round comes back in a new
// form in the next, until a round has no mistake. Only the answers are stored, so the same arguments must give the same
// questions in every version.
#pragma once

#include <span>

#include "raft/practice/quiz.h"

namespace app {

// Returns a question for each misconception of these cases, in a mixed order. A case that is listed more often than it
// has misconceptions gets further questions.
std::vector<practice::Quiz> first_drill_round(std::span<const std::string> cases, std::uint64_t seed);

// `answers` has an answer to each question of `round`. The result is empty if all are right.
std::vector<practice::Quiz> next_drill_round(std::span<const practice::Quiz> round,
                                             std::span<const std::string> answers, std::uint64_t seed);

// Returns the idea that a case of the generated questions drills (CourseItem::teaches), or an empty text.
std::string_view idea_of_case(std::string_view case_id);

// Returns whether the last of the answers is wrong, and an earlier one has the same misconception. A wrong answer that
// no known misconception explains repeats any earlier error on the same idea.
bool repeats_error(std::span<const practice::Quiz> questions, std::span<const std::string> answers);

} // namespace app
