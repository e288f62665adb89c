// Logs are read as their author meant them, or refused. In typed_forms.jsonl, "logs" is null for a refusal.
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "raft/practice/possibility.h"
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

TEST(TypedForms, report_a_star_after_a_name_but_not_a_header_that_is_used) {
    EXPECT_THAT(typed("S1*: 1 1 2\nS2: 1 1 2*\nS3: 1 1").ignored, ElementsAre("S1*"));
    EXPECT_TRUE(typed("Server,currentTerm,commitIndex,1,2\nS1,2,1,1,2\nS2,2,1,1,2\nS3,1,0,1,").ignored.empty());
}

TEST(TypedForms, keep_their_labels_and_name_what_is_ignored) {
    const TypedLogs read =
        typed("Figure 7\n1 4 leader for term 8\na) 1 (slow)\nfollower: 1 lastApplied=1\nfollower: -");
    EXPECT_THAT(read.labels, ElementsAre("leader", "(a)", "follower 1", "follower 2"));
    EXPECT_THAT(read.ignored, ElementsAre("Figure 7", "(slow)", "lastApplied=1"));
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
                                     {"index 2001 2002\n1 1", LateStart},
                                     {"(a) 1 (b) 2\n(a) 1 (b) 3", RepeatedLabel},
                                     {"Attempt 2\nS1: 1", TwoReadings},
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
    EXPECT_TRUE(typed("index 0 1\nS1: 1 2").is_renumbered);
    EXPECT_FALSE(typed("index 0 1\nS1: 0 2").is_renumbered);
    EXPECT_EQ(typed("index 19 20\n2 2").logs[0].terms.size(), kMaxEntries);
    EXPECT_EQ(std::get<LogsProblem>(read_typed_logs("index 7 8 9\nS1: 2 - 3")).word, "8");
}

TEST(TypedForms, get_the_same_answers_wherever_their_indexes_begin) {
    for (const char* rows :
         {"S1: 1 2\nS2: 1 2\nS3: 1 3", "S1: 2 4\nS2: 3\nS3: 2 5", "S1: 2 @3\nS2: 2 @3\nS3: 3 @3", "S1: 1 1\nS2: -"}) {
        SCOPED_TRACE(rows);
        const Logs early = typed(std::string("index 2 3\n") + rows).logs;
        const Logs late = typed(std::string("index 102 103\n") + rows).logs;
        const Possibility expected = possibility_of({early});
        const Possibility found = possibility_of({late});
        ASSERT_EQ(found.is_possible(), expected.is_possible().value());
        if (found.run) {
            EXPECT_EQ(safe_entry_count(late), safe_entry_count(early) + 100);
        } else {
            EXPECT_EQ(found.obstacle->index, expected.obstacle->index + 100);
        }
    }
}

TEST(TypedForms, may_have_more_entries_than_a_run_has_clients) {
    EXPECT_TRUE(possibility_of({typed("index 1000 1001\nS1: 1 2").logs}).run);
}

TEST(TypedForms, are_refused_if_a_row_that_counts_up_may_be_a_log_or_the_indexes) {
    for (const char* text : {"Alice 1 2 3\nBob 1 1", "1 2 3\n1 1 2\n1"})
        EXPECT_TRUE(std::get<LogsProblem>(read_typed_logs(text)).doubtful_line) << text;
    for (const char* text : {"Nr. 1 2 3\nS1 1 1 2\nS2 1", "i: 7 8\nA: 1 1\nB: 1", "S1 1 1 2\nS2 1\npos 1 2 3",
                             "old: 1 2 3\n(a) 1 1", "X: 1 2 3\nY: 1 1", "L: 1 2 3\nS2: 1 1", "# 4 5 6\nS1 1\nS2 1",
                             "I: 1 2 3\nII: 1 1", "1 2 3 / 1 1", "1 2 3\n1 2"})
        EXPECT_EQ(typed(text).logs.size(), 2U) << text;
}

TEST(TypedForms, have_a_node_down_only_if_they_plainly_say_so) {
    for (const char* text : {"S1: 1 (crashed)", "S1 (down): 1", "S1: 1 # is offline", "1 (dead)", "S1 crashed: 1",
                             "S1: 1\nS2: 1\nS1 and S2 are down", "S1: 1（宕机）"})
        EXPECT_TRUE(typed(text).logs[0].is_down) << text;
    for (const char* text : {"S1: 1 (not crashed)", "S1: 1 (stepped down)", "S1: 1 # crashed and restarted"}) {
        EXPECT_FALSE(typed(text).logs[0].is_down) << text;
        EXPECT_EQ(typed(text).ignored.size(), 1U) << text;
    }
}

TEST(TypedForms, have_their_commands_compared_in_every_notation) {
    for (const char* text :
         {"1 x←1\n1 x←2", "1 add x\n1 mov x", "S1: 1:x 1:y\nS2: 1:y", "1 x1=2\n1 x=12", "1 x=y-1\n1 x=y1",
          "S1: 1:101 1:103\nS2: 1:102", "S1 [{Term:1 Command:5} {Term:1 Command:7}]\nS2 [{Term:1 Command:6}]"})
        EXPECT_TRUE(obstacle_of_commands(typed(text))) << text;
    for (const char* text : {"1 x←1\n1 X = 1", "1 nop\n1 no-op", "1 x←1\n2 x←2", "1:1 2:1\n1:1", "1:1 2:1\n(1,1) (2,1)",
                             "1 (committed) 1 (committed)\n1 (uncommitted)"})
        EXPECT_FALSE(obstacle_of_commands(typed(text))) << text;
}

TEST(TypedForms, have_a_limit_of_size) {
    EXPECT_EQ(typed("1" + std::string(kMaxTextSize - 1, ' ')).logs.size(), 1U);
    EXPECT_EQ(std::get<LogsProblem>(read_typed_logs("1" + std::string(kMaxTextSize, ' '))).kind,
              LogsProblem::Kind::TooLong);
}

} // namespace
} // namespace practice
