// Says whether an answer to a question was right, and why. The exam and the marks of homework use it.
#pragma once

#include <string>

#include "app/homework/assignment/task_mark.h"
#include "render/scene/catalog.h"

namespace app {

// The texts of a review have **bold** words.
struct AnswerReview {
    TaskOutcome outcome = TaskOutcome::Unanswered;
    std::string verdict; // the given and the right answer
    std::string reason;
    std::string details;
};

// `given` is empty if there is no answer.
std::string verdict_text(const std::string& given, const std::string& right, const render::Catalog& catalog);
// This can be slow, because it may simulate a run to explain the answer.
AnswerReview review_answer(const practice::Quiz& quiz, const std::string& given, const render::Catalog& catalog);

} // namespace app
