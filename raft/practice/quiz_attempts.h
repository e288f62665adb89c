// generate_quizzes() of quiz.h, for a caller that must pause: it may discard hundreds of questions as too easy.
#pragma once

#include <functional>

#include "raft/practice/quiz.h"

namespace practice::inline abi {

// Each call makes one attempt, whose search is bounded. The first result that is not nullopt is that of
// generate_quizzes().
using QuizAttempts = std::function<std::optional<std::vector<Quiz>>()>;

QuizAttempts quiz_attempts(lesson::QuestionKind kind, std::uint64_t seed);

} // namespace practice::inline abi
