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
    const auto is_due_for_retry = [&](const CaseScore& score) { return score.was_wrong && score.last_asked < asked; };
    const auto comes_first = [&](std::string_view left_id, std::string_view right_id) {
        const CaseScore left = score_of_case(scores, left_id);
        const CaseScore right = score_of_case(scores, right_id);
        if (is_due_for_retry(left) != is_due_for_retry(right)) return is_due_for_retry(left);
        return left.last_asked < right.last_asked;
    };
    return std::ranges::min(practice::cases_of(kind), comes_first);
}

} // namespace app
