#include "app/practice/drill.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "app/homework/assignment/assignment.h"
#include "app/practice/misconceptions.h"
#include "app/system/text_hash.h"

namespace app {
namespace {

using practice::Quiz;

// Unlike the distributions of <random>, this gives the same numbers with every compiler.
class DrillRandom {
  public:
    explicit DrillRandom(std::uint64_t seed) : state_(seed) {}

    std::uint64_t next() {
        state_ = hash_of_text(state_, "drill");
        return state_;
    }

    void shuffle(std::vector<Quiz>& questions) {
        for (std::size_t count = questions.size(); count > 1; --count)
            std::swap(questions[count - 1], questions[static_cast<std::size_t>(next() % count)]);
    }

  private:
    std::uint64_t state_;
};

// Maps a prefix of the id of a case to its idea. The first row that matches counts.
constexpr auto kIdeasOfCases = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"vote-term", "terms"},          {"vote-once", "terms"},
    {"append-term", "terms"},        {"retry-or-step-down", "terms"},
    {"vote-", "up-to-date"},         {"by-", "up-to-date"},
    {"rival-logs", "up-to-date"},    {"append-", "log-matching"},
    {"retry-", "next-index"},        {"commit-majority", "next-index"},
    {"remove-", "repair"},           {"short-log", "repair"},
    {"long-log", "repair"},          {"several-terms", "repair"},
    {"term-order", "possible-logs"}, {"log-matching", "possible-logs"},
    {"one-leader", "possible-logs"}, {"election", "possible-logs"},
    {"follow-", "commit-index"},     {"commit-old-term", "old-terms"},
    {"figure-8", "old-terms"},       {"on-majority", "old-terms"},
    {"with-conflicts", "old-terms"}, {"read-", "reads"},
    {"single-change", "membership"}, {"joint-change", "membership"},
});

bool is_yes_or_no(const Quiz& quiz) {
    return quiz.choices.front() == "yes";
}

// Returns a question with other numbers that is decided by the same reason. Only a question that was generated
// from a case (see question_cases.h) can vary. Any other is returned unchanged.
Quiz new_form_of(const Quiz& missed, DrillRandom& random) {
    if (missed.case_id.empty()) return missed;
    Misconceptions exposed = misconceptions_of(missed.case_id);
    std::erase_if(exposed, [&](const Misconception& row) { return !row.is_exposed_by(missed); });
    while (true) {
        Quiz quiz = question_exposing(missed.case_id, exposed, random.next());
        const bool is_new = quiz.logs != missed.logs || quiz.node.log != missed.node.log;
        if (is_new && (!is_yes_or_no(quiz) || quiz.correct == missed.correct)) return quiz;
    }
}

Quiz question_with_other_answer(const Quiz& model, DrillRandom& random) {
    while (true) {
        Quiz quiz = question_exposing(model.case_id, {}, random.next());
        if (quiz.correct != model.correct) return quiz;
    }
}

} // namespace

std::vector<Quiz> first_drill_round(std::span<const std::string> cases, std::uint64_t seed) {
    DrillRandom random(seed);
    std::vector<Quiz> round;
    for (const std::string& id : std::set<std::string>(cases.begin(), cases.end())) {
        const Misconceptions misconceptions = misconceptions_of(id);
        for (const Misconception& misconception : misconceptions)
            round.push_back(question_exposing(id, {misconception}, random.next()));
        for (auto count = std::ssize(misconceptions); count < std::ranges::count(cases, id); ++count)
            round.push_back(question_exposing(id, {}, random.next()));
    }
    random.shuffle(round);
    return round;
}

std::vector<Quiz> next_drill_round(std::span<const Quiz> round, std::span<const std::string> answers,
                                   std::uint64_t seed) {
    DrillRandom random(seed);
    std::vector<Quiz> next;
    std::set<std::string> revealed_answers;
    for (std::size_t i = 0; i < round.size(); ++i) {
        if (answers[i] == round[i].correct) continue;
        next.push_back(new_form_of(round[i], random));
        revealed_answers.insert(round[i].correct);
    }
    if (next.empty() || next.front().case_id.empty()) return next;

    // The student must not get through by repeating the one answer that the feedback has revealed.
    const auto has_revealed_answer = [&](const Quiz& quiz) { return revealed_answers.contains(quiz.correct); };
    if (revealed_answers.size() == 1 && std::ranges::all_of(next, has_revealed_answer))
        next.push_back(question_with_other_answer(next.front(), random));
    random.shuffle(next);
    return next;
}

std::string_view idea_of_case(std::string_view case_id) {
    for (const auto& [beginning, idea] : kIdeasOfCases) {
        if (case_id.starts_with(beginning)) return idea;
    }
    return {};
}

bool repeats_error(std::span<const Quiz> questions, std::span<const std::string> answers) {
    if (answers.empty()) return false;
    const std::size_t last = answers.size() - 1;
    if (answers[last] == questions[last].correct) return false;
    const std::string_view misconception = misconception_behind(questions[last], answers[last]);
    for (std::size_t i = 0; i < last; ++i) {
        if (answers[i] == questions[i].correct) continue;
        const bool is_same = misconception.empty()
                                 ? idea_of_case(questions[i].case_id) == idea_of_case(questions[last].case_id)
                                 : misconception_behind(questions[i], answers[i]) == misconception;
        if (is_same) return true;
    }
    return false;
}

} // namespace app
