// Keeps the score of random questions, and chooses the next one. Each kind of question has several cases, which are the
// situations that it can ask about.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "raft/lesson/task.h"

namespace app {

struct CaseScore {
    std::uint32_t asked = 0;
    std::uint32_t right = 0;
    std::uint32_t last_asked = 0; // the number of its latest question among all of its kind; 0: never asked
    bool was_wrong = false;       // the answer to that question was wrong
};

using CaseScores = std::map<std::string, CaseScore, std::less<>>; // by the id of the case

struct KindScore {
    std::uint32_t asked = 0;
    std::uint32_t right = 0;
    std::size_t case_count = 0;
    std::size_t solved_cases = 0; // those that were answered correctly at least once

    bool is_complete() const { return solved_cases == case_count; }
};

KindScore score_of(const CaseScores& scores, lesson::QuestionKind kind);

void count_answer(CaseScores& scores, lesson::QuestionKind kind, std::string_view id, bool is_right);

// The cases take turns, from easy to hard. One that was answered wrongly returns after one other question.
std::string_view next_case(const CaseScores& scores, lesson::QuestionKind kind);

} // namespace app
