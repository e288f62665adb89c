// The cases of generated questions.
#include "raft/practice/question_cases.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "raft/history/run.h"

namespace practice {
namespace {

using lesson::QuestionKind;

void for_each_quiz(QuestionKind kind, std::uint64_t seeds, const auto& check) {
    for (const std::string_view id : cases_of(kind)) {
        for (std::uint64_t seed = 0; seed < seeds; ++seed) {
            SCOPED_TRACE(std::string(id) + ' ' + std::to_string(seed));
            check(quiz_of_case(id, seed));
        }
    }
}

// This holds for each case, and therefore for any mixture of them.
TEST(QuestionCases, no_constant_answer_scores_above_30_percent_or_55_for_yes_and_no) {
    constexpr int kSeeds = 20;
    for (std::size_t kind = 0; kind < lesson::kQuestionKinds.size(); ++kind) {
        std::map<std::pair<std::string_view, std::string>, int> counts;
        for_each_quiz(static_cast<QuestionKind>(kind), kSeeds, [&](const Quiz& quiz) {
            const int count = ++counts[{quiz.case_id, quiz.correct}];
            EXPECT_LE(100 * count / kSeeds, quiz.choices.front() == "yes" ? 55 : 30) << quiz.correct;
            EXPECT_TRUE(quiz.kind == Quiz::Kind::Electable || std::ranges::count(quiz.choices, quiz.correct) == 1);
        });
    }
}

TEST(QuestionCases, each_case_of_impossible_logs_has_its_own_cause) {
    using enum Obstacle::Kind;
    const std::map<std::string_view, Obstacle::Kind> causes{{"term-order", TermsDecrease},
                                                            {"log-matching", LogMatching},
                                                            {"one-leader", TwoLeaders},
                                                            {"election", NoElection}};
    for_each_quiz(QuestionKind::Possible, 10, [&](const Quiz& quiz) {
        EXPECT_EQ(possibility_of({quiz.logs}).is_possible(), quiz.correct == "yes");
        EXPECT_TRUE(quiz.correct == "yes" ? run_of(quiz).value().logs == quiz.logs
                                          : quiz.possibility.obstacle.value().kind == causes.at(quiz.case_id));
    });
}

TEST(QuestionCases, one_leader_can_lose_any_entry_after_the_safe_ones) {
    for_each_quiz(QuestionKind::Safe, 10, [](const Quiz& quiz) {
        const Index next = std::stoull(quiz.correct) + 1;
        for (NodeId node = 0; node < quiz.logs.size(); ++node) {
            if (quiz.logs[node].terms.size() < next) continue;
            EXPECT_EQ(run_that_loses({quiz.logs}, node, next).value().leaderships.size(), 1U);
        }
    });
}

TEST(QuestionCases, a_run_from_possible_logs_reaches_the_state_of_the_node_and_takes_its_step) {
    for (const QuestionKind kind : {QuestionKind::Reply, QuestionKind::Lead}) {
        for_each_quiz(kind, 4, [](const Quiz& quiz) {
            ASSERT_EQ(!quiz.scenario, quiz.case_id == "remove-overlap" || quiz.case_id == "follow-heartbeat");
            if (!quiz.scenario) return;
            Logs logs;
            for (const raft::Disk& disk : quiz.scenario->config.disks)
                logs.push_back({terms_of(disk.log), disk.current_term});
            EXPECT_TRUE(possibility_of({logs}).run) << write_logs(logs);
            history::Run run(quiz.scenario->config, quiz.scenario->inputs);
            EXPECT_TRUE(run.at(quiz.scenario->now->at).servers[quiz.node.id].node == quiz.node);
            EXPECT_TRUE(run.at(*quiz.scenario->until).servers[quiz.node.id].node == quiz.after);
        });
    }
}

TEST(QuestionCases, a_leader_backs_up_by_one_entry_and_sends_the_rest_as_in_figure_2) {
    for_each_quiz(QuestionKind::Lead, 10, [](const Quiz& quiz) {
        if (!quiz.retry) return;
        EXPECT_EQ(quiz.retry->prev_log_index + 2, quiz.node.next_index[quiz.message.from]);
        EXPECT_EQ(quiz.retry->prev_log_index + quiz.retry->entries.size(), quiz.node.log.last_index());
    });
}

} // namespace
} // namespace practice
