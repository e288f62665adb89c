#include "app/practice/case_scores.h"

#include <algorithm>

#include "raft/practice/question_cases.h"

namespace app {
namespace {

CaseScore score_of_case(const CaseScores& scores, std::string_view id) {
    const auto found = scores.find(id);
    return found == scores.end() ? CaseScore() : found->second;
}

} // namespace

KindScore score_of(const CaseScores& scores, lesson::QuestionKind kind) {
    KindScore sum;
    for (const std::string_view id : practice::cases_of(kind)) {
        const CaseScore score = score_of_case(scores, id);
        sum.asked += score.asked;
        sum.right += score.right;
        ++sum.case_count;
        if (score.right > 0) ++sum.solved_cases;
    }
    return sum;
}

void count_answer(CaseScores& scores, lesson::QuestionKind kind, std::string_view id, bool is_right) {
    const std::uint32_t question_number = score_of(scores, kind).asked + 1;
    CaseScore& score = scores[std::string(id)];
    ++score.asked;
    if (is_right) ++score.right;
    score.last_asked = question_number;
    score.was_wrong = !is_right;
}

std::string_view next_case(const CaseScores& scores, lesson::QuestionKind kind) {
    const std::uint32_t asked = score_of(scores, kind).asked;
    // Cases that are due for another try come first. Apart from that, the case that has waited longest does.
    return std::ranges::min(practice::cases_of(kind), {}, [&](std::string_view id) {
        const CaseScore score = score_of_case(scores, id);
        const bool is_due = score.was_wrong && score.last_asked < asked;
        return std::pair(!is_due, score.last_asked);
    });
}

} // namespace app
