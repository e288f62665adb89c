// Logs are read as their author meant them, or refused. In typed_forms.jsonl, "logs" is null for a refusal.
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "raft/practice/logs.h"
#include "raft/sim/random.h"
#include "tests/source_folder.h"

namespace practice {
namespace {

using testing::ElementsAre;

std::vector<nlohmann::json> forms() {
    std::ifstream file(tests::source_folder() / "tests/practice/typed_forms.jsonl");
    std::vector<nlohmann::json> all;
    for (std::string line; std::getline(file, line);)
        all.push_back(nlohmann::json::parse(line));
    EXPECT_FALSE(all.empty());
    return all;
}

TypedLogs typed(std::string_view text) {
    return std::get<TypedLogs>(read_typed_logs(text));
}

TEST(TypedForms, are_read_or_refused_as_listed) {
    for (const nlohmann::json& form : forms()) {
        const auto result = parse_logs(form["typed"].get<std::string>());
        nlohmann::json terms;
        if (const auto* logs = std::get_if<Logs>(&result)) {
            for (const LogRow& row : *logs)
                terms.push_back(row.terms);
        }
        EXPECT_EQ(terms.dump(), form["logs"].dump()) << form["name"];
    }
}

// A click on a cell rewrites the text, in whatever state the user has left it.
TEST(TypedForms, keep_their_logs_when_they_are_rewritten_also_with_a_part_deleted) {
    sim::Random random(1);
    for (const nlohmann::json& form : forms()) {
        for (std::size_t deleted = 0; deleted < 12; ++deleted) {
            std::string text = form["typed"];
            text.erase(random.next() % text.size(), deleted);
            const auto result = read_typed_logs(text);
            const auto* first = std::get_if<TypedLogs>(&result);
            if (first == nullptr) continue;
            const TypedLogs second = typed(write_labelled_logs(first->logs, first->labels));
            EXPECT_EQ(second.logs, first->logs) << text;
            EXPECT_TRUE(deleted > 0 || second.labels == first->labels) << text;
        }
    }
}

TEST(TypedForms, keep_their_labels_and_name_what_is_ignored) {
    const TypedLogs read =
        typed("Figure 7\n1 4 leader for term 8\na) 1 (crashed)\nfollower: 1 commitIndex=1\nfollower: -");
    EXPECT_THAT(read.labels, ElementsAre("leader", "(a)", "follower 1", "follower 2"));
    EXPECT_THAT(read.ignored, ElementsAre("Figure 7", "(crashed)", "commitIndex=1"));
    EXPECT_EQ(read.logs[0].current_term, 8U);
    EXPECT_THAT(typed("B: 1\nA: 2").labels, ElementsAre("B", "A"));
}

TEST(TypedForms, with_two_readings_get_both_in_a_form_that_is_read) {
    const auto problem = std::get<LogsProblem>(read_typed_logs("112 / 11"));
    EXPECT_EQ(problem.kind, LogsProblem::Kind::TwoReadings);
    EXPECT_EQ(typed(problem.word).logs, (Logs{{{1, 1, 2}}, {{11}}}));
    EXPECT_EQ(typed(problem.other).logs, (Logs{{{1, 1, 2}}, {{1, 1}}}));
}

TEST(TypedForms, are_refused_for_their_own_reason) {
    using enum LogsProblem::Kind;
    for (const auto& [text, kind] : {std::pair{"1 1 - 2", Hole},
                                     {"1:1 2:1\n1 1", OtherNotation},
                                     {"S1 | 4 | 1 2\nS2 | 4 | 1", OtherColumns},
                                     {"index 20 21\n1 1", LateStart},
                                     {"Round 2\nS1: 1", TwoReadings},
                                     {"1 2 3 4 5 6\n1 1", TwoReadings}})
        EXPECT_EQ(std::get<LogsProblem>(read_typed_logs(text)).kind, kind) << text;
    const Logs like_indexes{{{1, 2, 3, 4, 5, 6}}, {{1, 1}}};
    EXPECT_EQ(typed(write_logs(like_indexes)).logs, like_indexes);
}

TEST(TypedForms, keep_indexes_that_begin_after_1) {
    const TypedLogs read = typed("index 3 4\nS1: 2 2\nS2: -");
    EXPECT_EQ(read.logs, (Logs{{{1, 1, 2, 2}}, {{1, 1}}}));
    EXPECT_EQ(read.assumed_entries, 2U);
    EXPECT_TRUE(read.ignored.empty());
    EXPECT_EQ(typed("index 19 20\n2 2").logs[0].terms.size(), kMaxEntries);
    EXPECT_EQ(std::get<LogsProblem>(read_typed_logs("index 7 8 9\nS1: 2 - 3")).word, "8");
}

TEST(TypedForms, have_a_limit_of_size) {
    EXPECT_EQ(typed("1" + std::string(kMaxTextSize - 1, ' ')).logs.size(), 1U);
    EXPECT_EQ(std::get<LogsProblem>(read_typed_logs("1" + std::string(kMaxTextSize, ' '))).kind,
              LogsProblem::Kind::TooLong);
}

} // namespace
} // namespace practice
