#include "raft/practice/question_cases.h"

#include <algorithm>
#include <cassert>

#include "raft/practice/question_generators.h"

namespace practice::inline abi {
namespace {

using lesson::QuestionKind;

struct QuestionCase {
    QuestionKind kind;
    std::string_view id; // stable: files use it
    detail::CaseGenerator* generate;
    std::string_view answers; // one character each; they are equally likely
};

constexpr std::string_view kYesOrNo = "yn";
constexpr std::string_view kAnySet = "*"; // the answer is a set of nodes, and the generator may choose any

constexpr auto kCases = std::to_array<QuestionCase>({
    {QuestionKind::Possible, "term-order", detail::term_order, kYesOrNo},
    {QuestionKind::Possible, "log-matching", detail::log_matching, kYesOrNo},
    {QuestionKind::Possible, "one-leader", detail::one_leader, kYesOrNo},
    {QuestionKind::Possible, "election", detail::election, kYesOrNo},
    {QuestionKind::Electable, "by-length", detail::by_length, kAnySet},
    {QuestionKind::Electable, "by-last-term", detail::by_last_term, kAnySet},
    {QuestionKind::Electable, "rival-logs", detail::rival_logs, kAnySet},
    {QuestionKind::Safe, "on-majority", detail::on_majority, "12345"},
    {QuestionKind::Safe, "with-conflicts", detail::with_conflicts, "12345"},
    {QuestionKind::Safe, "figure-8", detail::figure_8, "1234"},
    {QuestionKind::Repair, "short-log", detail::short_log, "12345"},
    {QuestionKind::Repair, "long-log", detail::long_log, "12345"},
    {QuestionKind::Repair, "several-terms", detail::several_terms, "1234"},
    {QuestionKind::Reply, "vote-term", detail::vote_term, kYesOrNo},
    {QuestionKind::Reply, "append-term", detail::append_term, kYesOrNo},
    {QuestionKind::Reply, "vote-once", detail::vote_once, kYesOrNo},
    {QuestionKind::Reply, "append-gap", detail::append_gap, kYesOrNo},
    {QuestionKind::Reply, "vote-length", detail::vote_length, kYesOrNo},
    {QuestionKind::Reply, "append-match", detail::append_match, kYesOrNo},
    {QuestionKind::Reply, "vote-last-term", detail::vote_last_term, kYesOrNo},
    {QuestionKind::Reply, "remove-conflict", detail::remove_conflict, "02345"},
    {QuestionKind::Reply, "follow-commit", detail::follow_commit, "02345"},
    {QuestionKind::Reply, "remove-overlap", detail::remove_overlap, "03456"},
    {QuestionKind::Reply, "remove-late", detail::remove_late, "3456"},
    {QuestionKind::Reply, "follow-heartbeat", detail::follow_heartbeat, "1234"},
    {QuestionKind::Lead, "retry-index", detail::retry_index, "12345"},
    {QuestionKind::Lead, "retry-term", detail::retry_term, "1234"},
    {QuestionKind::Lead, "retry-entries", detail::retry_entries, "1234"},
    {QuestionKind::Lead, "retry-or-step-down", detail::retry_or_step_down, kYesOrNo},
    {QuestionKind::Lead, "commit-majority", detail::commit_majority, "12345"},
    {QuestionKind::Lead, "commit-old-term", detail::commit_old_term, "3456"},
    {QuestionKind::Lead, "read-majority", detail::read_majority, kYesOrNo},
    {QuestionKind::Lead, "read-late-reply", detail::read_late_reply, kYesOrNo},
    {QuestionKind::Lead, "read-new-leader", detail::read_new_leader, kYesOrNo},
    {QuestionKind::Lead, "single-change", detail::single_change, kYesOrNo},
    {QuestionKind::Lead, "joint-change", detail::joint_change, kYesOrNo},
});

// Consecutive seeds go through the case's answers, first without `has_trap` and then with it. That flag chooses between
// two situations of the case that look alike.
detail::Wanted wanted_for(const QuestionCase& row, std::uint64_t seed) {
    const char answer = row.answers[static_cast<std::size_t>(seed % row.answers.size())];
    const std::uint64_t round = seed / row.answers.size();
    const bool has_trap = round % 2 == 1;
    if (answer == 'y') return {"yes", has_trap};
    if (answer == 'n') return {"no", has_trap};
    return {std::string(1, answer), has_trap};
}

// Returns whether always giving the same answer, or always taking the first choice, gets every question right.
bool is_guessable(const std::vector<Quiz>& quizzes) {
    return std::ranges::all_of(quizzes, [&](const Quiz& quiz) { return quiz.correct == quizzes.front().correct; }) ||
           std::ranges::all_of(quizzes, [](const Quiz& quiz) { return quiz.correct == quiz.choices.front(); });
}

} // namespace

std::vector<std::string_view> cases_of(QuestionKind kind) {
    std::vector<std::string_view> ids;
    for (const QuestionCase& row : kCases) {
        if (row.kind == kind) ids.push_back(row.id);
    }
    return ids;
}

Quiz quiz_of_case(std::string_view id, std::uint64_t seed) {
    assert(std::ranges::count(kCases, id, &QuestionCase::id) == 1);
    const QuestionCase& row = *std::ranges::find(kCases, id, &QuestionCase::id);
    const detail::Wanted wanted = wanted_for(row, seed);
    detail::Draws draws(seed);
    while (true) {
        std::optional<Quiz> quiz = row.generate(draws, wanted);
        if (!quiz || (row.answers != kAnySet && quiz->correct != wanted.answer)) continue;
        quiz->case_id = row.id;
        return std::move(*quiz);
    }
}

std::vector<Quiz> quizzes_of_cases(std::span<const std::string> ids, std::uint64_t seed) {
    std::vector<Quiz> quizzes;
    std::uint64_t count = 0;
    do {
        quizzes.clear();
        for (const std::string& id : ids)
            quizzes.push_back(quiz_of_case(id, explore::hash_of(seed, ++count)));
    } while (quizzes.size() >= 3 && is_guessable(quizzes));
    return quizzes;
}

} // namespace practice::inline abi
