// The cases of generated questions.
#include "raft/practice/question_cases.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "raft/history/run.h"
#include "raft/lesson/lesson_json.h"
#include "raft/practice/assignment.h"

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

std::variant<Assignment, file::Problem> homework_with(const std::string& task) {
    const auto lesson = lesson::read_lesson(
        R"({"raftarium": 1, "languages": ["en"], "homework": true, "title": {"en": "T"}, "chapters": [)"
        R"({"id": "c", "title": {"en": "C"}, "world": {}, "beats": [{"id": "q", "task": )" +
            task + "}]}]}",
        {});
    if (const auto* problem = std::get_if<file::Problem>(&lesson)) return *problem;
    return assignment_of(std::get<lesson::Lesson>(lesson), {});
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

// The seeds above are consecutive, while those of a class are hashes of names.
TEST(QuestionCases, a_class_gets_balanced_answers_too) {
    constexpr int kStudents = 400;
    for (const auto& [task, max_percent] : {std::pair{R"({"question": "repair", "cases": ["short-log"]})", 30},
                                            {R"({"question": "reply", "cases": ["vote-term"]})", 55}}) {
        const auto assignment = std::get<Assignment>(homework_with(task));
        std::map<std::string, int> counts;
        for (int student = 0; student < kStudents; ++student)
            ++counts[quizzes_of(assignment, assignment.exercises[0], std::to_string(student)).at(0).correct];
        for (const auto& [answer, count] : counts)
            EXPECT_LE(100 * count, max_percent * kStudents) << answer;
    }
}

TEST(QuestionCases, each_case_of_impossible_logs_has_its_own_cause) {
    using enum Obstacle::Kind;
    const std::map<std::string_view, Obstacle::Kind> causes{{"term-order", TermsDecrease},
                                                            {"log-matching", LogMatching},
                                                            {"one-leader", TwoLeaders},
                                                            {"election", NoElection}};
    for_each_quiz(QuestionKind::Possible, 10, [&](const Quiz& quiz) {
        EXPECT_EQ(possibility_of(quiz.logs).is_possible(), quiz.correct == "yes");
        EXPECT_TRUE(quiz.correct == "yes" ? run_of(quiz).value().logs == quiz.logs
                                          : quiz.possibility.obstacle.value().kind == causes.at(quiz.case_id));
    });
}

TEST(QuestionCases, one_leader_can_lose_any_entry_after_the_safe_ones) {
    for_each_quiz(QuestionKind::Safe, 10, [](const Quiz& quiz) {
        const Index next = std::stoull(quiz.correct) + 1;
        for (NodeId node = 0; node < quiz.logs.size(); ++node) {
            if (quiz.logs[node].terms.size() < next) continue;
            EXPECT_EQ(run_that_loses(quiz.logs, node, next).value().leaderships.size(), 1U);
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
            EXPECT_TRUE(possibility_of(logs).run) << write_logs(logs);
            history::Run run(quiz.scenario->config, quiz.scenario->inputs);
            EXPECT_TRUE(run.at(*quiz.scenario->now).servers[quiz.node.id].node == quiz.node);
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

TEST(QuestionCases, the_task_chooses_the_case_and_the_student_the_numbers) {
    const auto assignment = std::get<Assignment>(homework_with(R"({"question": "safe", "cases": ["figure-8"]})"));
    std::set<std::string> variants;
    for (const char* student : {"1", "2", "3"}) {
        const Quiz quiz = quizzes_of(assignment, assignment.exercises[0], student).at(0);
        EXPECT_EQ(quiz.case_id, "figure-8");
        EXPECT_EQ(quizzes_of(assignment, assignment.exercises[0], student, 1).at(0).logs, quiz.logs);
        variants.insert(write_logs(quiz.logs));
    }
    EXPECT_EQ(variants.size(), 3U);
    EXPECT_NE(assignment.fingerprint, std::get<Assignment>(homework_with(R"({"question": "safe"})")).fingerprint);
}

TEST(QuestionCases, a_file_must_name_cases_of_its_kind) {
    const auto problem = std::get<file::Problem>(homework_with(R"({"question": "safe", "cases": ["election"]})"));
    EXPECT_EQ(problem.location, "step 1 'q': task.cases[0]");
    EXPECT_EQ(problem.message, R"(is "election", expected one of on-majority, with-conflicts, figure-8)");
    EXPECT_TRUE(std::holds_alternative<file::Problem>(homework_with(R"({"question": "safe", "cases": []})")));
}

} // namespace
} // namespace practice
