// The cases of each kind of question, from easy to hard. A task chooses the case, and a seed the numbers. Marking
// derives the questions again, so a case must give the same question for a seed in every version.
#pragma once

#include <span>
#include <string_view>

#include "raft/practice/quiz.h"

namespace practice::inline abi {

// Returns the ids of the kind's cases, from easy to hard. No two kinds share an id.
std::vector<std::string_view> cases_of(lesson::QuestionKind kind);

// Requires the id of a case. Consecutive seeds go through its possible answers in turn.
Quiz quiz_of_case(std::string_view id, std::uint64_t seed);

// Returns one question for each id. If there are three or more, a student cannot get them all right by always giving
// the same answer, or always the first choice.
std::vector<Quiz> quizzes_of_cases(std::span<const std::string> ids, std::uint64_t seed);

} // namespace practice::inline abi
