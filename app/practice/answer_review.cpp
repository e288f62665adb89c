#include "app/practice/answer_review.h"

#include "app/practice/quiz_text.h"

namespace app {
namespace {

TaskOutcome outcome_of_answer(const practice::Quiz& quiz, const std::string& given) {
    if (given.empty()) return TaskOutcome::Unanswered;
    return given == quiz.correct ? TaskOutcome::Right : TaskOutcome::Wrong;
}

// A hand-in may hold any text, so an answer that the question does not offer is not repeated.
std::string given_answer_text(const practice::Quiz& quiz, const std::string& given, const render::Catalog& catalog) {
    if (is_offered(quiz, given)) return choice_text(quiz, given, catalog);
    return given.empty() ? "" : "?";
}

} // namespace

std::string verdict_text(const std::string& given, const std::string& right, const render::Catalog& catalog) {
    if (given.empty()) return catalog.fill("review.no_answer", {{"right", right}});
    return catalog.fill(given == right ? "review.right_answer" : "review.wrong_answer",
                        {{"given", given}, {"right", right}});
}

AnswerReview review_answer(const practice::Quiz& quiz, const std::string& given, const render::Catalog& catalog) {
    const std::string right = choice_text(quiz, quiz.correct, catalog);
    return {.outcome = outcome_of_answer(quiz, given),
            .verdict = verdict_text(given_answer_text(quiz, given, catalog), right, catalog),
            .reason = quiz_reason(quiz, catalog, is_offered(quiz, given) ? given : ""),
            .details = quiz_details(quiz, catalog)};
}

} // namespace app
