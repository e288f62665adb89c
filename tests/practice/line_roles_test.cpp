// Each line of a pasted table has a role, and what it says about the nodes is used or reported.
#include <gmock/gmock.h>

#include "raft/practice/logs.h"
#include "raft/practice/possibility.h"
#include "raft/sim/random.h"

namespace practice {
namespace {

using enum LineRole;
using testing::ElementsAre;
using testing::IsEmpty;

const std::string kThreeLogs = "S1: 1 1 3\nS2: 1 1\nS3: 1 1 3\n";
const Logs kThreeLogsRead{{{1, 1, 3}}, {{1, 1}}, {{1, 1, 3}}};

TypedLogs read_logs(const std::string& text) {
    const auto read = read_typed_logs(text);
    EXPECT_TRUE(std::holds_alternative<TypedLogs>(read)) << text;
    return std::get<TypedLogs>(read);
}

LogsProblem problem_in(const std::string& text) {
    const auto read = read_typed_logs(text);
    EXPECT_TRUE(std::holds_alternative<LogsProblem>(read)) << text;
    return std::get<LogsProblem>(read);
}

std::vector<LineRole> roles_in(const std::string& text) {
    std::vector<LineRole> roles;
    for (const TypedLine& line : roles_of_lines(text))
        roles.push_back(line.role);
    return roles;
}

TEST(LineRoles, keep_a_title_and_a_heading_from_voting) {
    const std::string text = "Raft logs,,,\nServer,1,2,3\nS1,1,1,3\nS2,1,1,\nS3,1,1,3\n";
    EXPECT_THAT(roles_in(text), ElementsAre(Remark, Indexes, Log, Log, Log));
    EXPECT_EQ(read_logs(text).logs, kThreeLogsRead);
    EXPECT_EQ(read_logs("Server state after the crash\n" + kThreeLogs).logs, kThreeLogsRead);
    EXPECT_EQ(roles_in(kThreeLogs + "What is committed?").back(), Remark);
    EXPECT_EQ(possibility_of({read_logs(text).logs}).is_possible(), true);
}

TEST(LineRoles, report_state_on_which_no_answer_depends) {
    for (const char* line :
         {"nextIndex: 4 3 4", "matchIndex = [3, 2, 3]", "S1 nextIndex: 4 3 4", "votedFor: S1 S1 S3", "commitIndex: 2 2",
          "commitIndex = 3", "S1 was the leader", "Is S1 the leader?", "S1 and S3 are the leader", "Total 3 3 2"}) {
        const TypedLogs typed = read_logs(kThreeLogs + line);
        EXPECT_EQ(typed.logs, kThreeLogsRead) << line;
        EXPECT_EQ(typed.states, VolatileStates(3)) << line;
        EXPECT_THAT(typed.ignored, ElementsAre(line));
    }
    const TypedLogs typed = read_logs("S1: 1 1 3 nextIndex: 4 3 4\nS2: 1 # leader 2");
    EXPECT_EQ(typed.logs, (Logs{{{1, 1, 3}}, {{1}}}));
    EXPECT_THAT(typed.ignored, ElementsAre("nextIndex: 4 3 4", "# leader 2"));
}

TEST(LineRoles, are_in_doubt_for_a_row_that_may_be_a_log_but_has_another_shape) {
    for (const auto& [line, other] : {std::pair{"stored: 3 3 2", Remark},
                                      {"n = 3", Remark},
                                      {"7", Remark},
                                      {"Leader", Remark},
                                      {"Candidate: 3", Remark},
                                      {"S4 is down", Remark},
                                      {"1 2 3", Indexes},
                                      {"term: 3 2 2", State},
                                      {"Leader: 2", State}}) {
        const LogsProblem problem = problem_in("\r\nLogs\r\n---\r\n" + kThreeLogs + "  " + line);
        EXPECT_EQ(problem.doubtful_line, (TypedLine{7, line, Log, other}));
        EXPECT_EQ(problem.word, std::string("[log] ") + line);
    }
    EXPECT_TRUE(problem_in("Before\n1 1\n1\nAfter\n1 1\n1 1").doubtful_line);
    EXPECT_TRUE(problem_in("A: 1 1\nB: 1\nN: 3").doubtful_line);
    EXPECT_TRUE(problem_in("Attempt 2 / S1: 1").doubtful_line.value().has_several_rows);
}

TEST(LineRoles, let_any_word_name_a_node_among_host_names) {
    for (const char* text : {"us-east-1: 1 1 3\nus-east-2: 1 1\ntokyo: 1 1 3", "laptop,1,1,3\ndb01,1,1,\ndb02,1,1,3"})
        EXPECT_EQ(read_logs(text).logs, kThreeLogsRead) << text;
    EXPECT_EQ(read_logs("Ada: 1 1\nBoris\nChen: 1").logs, (Logs{{{1, 1}}, {}, {{1}}}));
    EXPECT_EQ(read_logs("Raft\netcd-0,1,1,3\netcd-1,1,1\netcd-2,1,1,3").logs, kThreeLogsRead);
    for (const char* text : {"Ada 1\nBoris 1 1", "Round 1\nAda 1\nBoris 1 1"})
        EXPECT_EQ(read_logs(text).logs, (Logs{{{1}}, {{1, 1}}})) << text;
    EXPECT_EQ(read_logs("S1: 1 1\nwitness: 1").logs.size(), 2U);
    for (const char* text : {"Attempt 2\nAda 1 1\nBoris 1", "Attempt 1\nAda: 1 1\nBoris: 1", "Attempt 1\nS1 1\nS2 1"})
        EXPECT_EQ(problem_in(text).doubtful_line.value().number, 1U) << text;
    EXPECT_EQ(read_logs("leader: 1 2\nBoris: 1 3").logs, (Logs{{{1, 2}}, {{1, 3}}}));
    EXPECT_EQ(read_logs("Ada: [1][1]\nBoris: [1]").logs, (Logs{{{1, 1}}, {{1}}}));
    EXPECT_EQ(problem_in(kThreeLogs + "result: 1 1 3").doubtful_line.value().number, 4U);
}

TEST(LineRoles, never_drop_a_line_that_may_be_a_node_or_count_one_that_may_be_the_indexes) {
    EXPECT_EQ(read_logs("Logs\n#1: 1 1 3\n#2: 1 1\n#3: 1 1 3\nExplain.").logs, kThreeLogsRead);
    EXPECT_EQ(read_logs("考虑下面的日志：\n甲：1 1 3\n乙：1 1\n丙：1 1 3").logs, kThreeLogsRead);
    EXPECT_EQ(read_logs("Ada: T1 T2\nBoris: T1 <- behind").logs, (Logs{{{1, 2}}, {{1}}}));
    for (const char* text : {"S1: 1 1\nBob\nS3: 1", "S1: 1 1\nserver: [1][2]\nS2: 1", "S1 1 1\nserver 1 2 3",
                             "Knoten A: T1 T1\nKnoten B: T1 T1 up to date"})
        EXPECT_EQ(problem_in(text).doubtful_line.value().number, 2U) << text;
}

TEST(LineRoles, are_in_doubt_for_a_total_that_is_written_like_the_logs) {
    for (const char* text : {"1 1 3\n1 1\n1 1 3\n3 3 2", "Ada: 2 2\nBoris: 2 2\nChen: 2 3\nAnzahl: 3 3"})
        EXPECT_EQ(problem_in(text).doubtful_line.value().number, 4U) << text;
}

TEST(FirstColumn, is_not_read_as_terms_if_it_may_number_the_nodes) {
    const LogsProblem problem = problem_in("1,1,1,3\n2,1,1\n3,1,1,3");
    EXPECT_EQ(read_logs(problem.other).logs, kThreeLogsRead);
    const Logs as_terms{{{1, 1, 1, 3}}, {{2, 1, 1}}, {{3, 1, 1, 3}}};
    EXPECT_EQ(read_logs(problem.word).logs, as_terms);
    EXPECT_EQ(read_logs(write_logs(as_terms)).logs, as_terms);
}

TEST(LineRoles, are_settled_by_a_marker) {
    EXPECT_EQ(read_logs(kThreeLogs + "[remark] S4: 1 / 2").logs, kThreeLogsRead);
    EXPECT_EQ(read_logs(kThreeLogs + "[LOG] nextIndex: 4 3 4").logs[3].terms, (Terms{4, 3, 4}));
    EXPECT_EQ(read_logs(kThreeLogs + "[log] # S4: 2").logs[3].terms, Terms{2});
    EXPECT_EQ(read_logs("[indexes] Platz 7 8 9\n" + kThreeLogs).assumed_entries, 6U);
    EXPECT_EQ(read_logs(kThreeLogs + "[state] term: 5 4 4").logs[1].current_term, 4U);
    EXPECT_EQ(read_logs(kThreeLogs + "[state] currentTerm = 4").logs[2].current_term, 4U);
    EXPECT_EQ(read_logs(kThreeLogs + "[state] Leader: 2").leader, 1);
    EXPECT_EQ(problem_in("[indexes] 1 1 2\n1").kind, LogsProblem::Kind::NotIndexes);
    EXPECT_EQ(problem_in("[remark] 1 1 2").kind, LogsProblem::Kind::NoLog);
    // A marker does not move the columns of its line.
    EXPECT_EQ(problem_in("[indexes]     1 2 3\nS1: 1 1 2\nS2: 1   3").kind, LogsProblem::Kind::Hole);
}

TEST(LineRoles, change_in_the_text_which_the_earlier_role_restores) {
    const std::string text = "\xEF\xBB\xBFRaft\r\n\r\n// S0: 1\r\n  S1: 1 2\r\nS2: 1";
    for (const TypedLine& line : roles_of_lines(text)) {
        for (const LineRole role : {Log, Indexes, State, Remark}) {
            const std::string changed = with_role(text, line.number, role);
            const std::vector<TypedLine> lines = roles_of_lines(changed);
            EXPECT_EQ(*std::ranges::find(lines, line.number, &TypedLine::number),
                      (TypedLine{line.number, line.text, role, {}, role != line.role}));
            EXPECT_EQ(with_role(changed, line.number, line.role), text);
            EXPECT_EQ(with_role(changed, line.number, std::nullopt), text);
        }
    }
    EXPECT_EQ(with_role(text, 0, Log), text);
    EXPECT_EQ(with_role(text, 6, Log), text);
}

TEST(TypedState, names_the_leader_of_the_present) {
    const TypedLogs sitting = read_logs("K (leader, term 3): 1 3 3\nM: 1 3\nN: 1 1\n");
    EXPECT_THAT(sitting.labels, ElementsAre("K", "M", "N"));
    EXPECT_EQ(sitting.states, (VolatileStates{{true}, {}, {}}));
    EXPECT_EQ(sitting.logs[0].current_term, 3U);
    for (const char* line :
         {"Leader: S3", "S3 is the leader of term 3.", "The leader is S3", "S3是领导者，任期3", "S3: role=leader"}) {
        const TypedLogs typed = read_logs(kThreeLogs + line);
        EXPECT_EQ(typed.states, (VolatileStates{{}, {}, {true}})) << line;
        EXPECT_EQ(typed.leader, 2) << line;
        EXPECT_THAT(typed.ignored, IsEmpty());
    }
    for (const char* text : {"old leader: 1\nB: 1", "leader: 1 (down)\nB: 1", "next leader: 1 1\nB: 1", "K: 1\nL: 1",
                             "A: 1 (leader?)\nB: 1", "A (leader): 1\nB: 1\nA has crashed"})
        EXPECT_EQ(read_logs(text).states, VolatileStates(2)) << text;
}

TEST(TypedState, says_who_is_down) {
    const std::string logs = "S1: 1 1\nS2 (leader): 1 1\n";
    for (const char* line : {"Suppose S2 is down", "The leader has crashed.", "假设领导者已宕机"})
        EXPECT_EQ(read_logs(logs + line).logs, (Logs{{{1, 1}}, {.terms = {1, 1}, .is_down = true}})) << line;
    const TypedLogs typed = read_logs(kThreeLogs + "S1 was the leader of term 3 and has crashed\nThe leader is down");
    EXPECT_TRUE(typed.logs[0].is_down);
    EXPECT_EQ(typed.logs[0].current_term, std::nullopt);
    EXPECT_THAT(typed.ignored, ElementsAre("was the leader of term 3", "The leader is down"));
}

TEST(TypedState, has_the_commit_index_of_a_row) {
    for (const char* text :
         {"S1: 1 1 2 (commitIndex=3)", "S1: 1 1 2 commit: 3", "S1 (commitIndex 3): 1 1 2",
          "S1 commit_index=3 log=[1 1 2]", "S1: 1 1 2, commit index 3", "S1：1 1 2（已提交 3）", "S1: 1 1 2 已提交3",
          "S1: 1 1 2\nS2: 1\nS1's commitIndex is 3", "S1: 1 1 2\nS2: 1\ncommitIndex: S1=3",
          "leader: 1 1 2\nS2: 1\nleaderCommit=3", "S1: 1 1 2\nS2: 1\ncommitIndex = 3\nS1 is the leader"}) {
        const TypedLogs typed = read_logs(text);
        EXPECT_EQ(typed.logs[0].terms, (Terms{1, 1, 2})) << text;
        EXPECT_EQ(typed.states[0].commit_index, 3U) << text;
        EXPECT_THAT(typed.ignored, IsEmpty()) << text;
    }
    EXPECT_THAT(read_logs("S1: 1 commitIndex=1\nS2: 1\nS1: commitIndex=0").ignored, ElementsAre("S1: commitIndex=0"));
    EXPECT_THAT(read_logs(kThreeLogs + "S1: commitIndex=3, votedFor=S2").ignored, ElementsAre("votedFor=S2"));
    EXPECT_THAT(read_logs("S1: 1\nS2: 1 leaderCommit=1").ignored, ElementsAre("leaderCommit=1"));
}

TEST(TypedState, counts_its_indexes_as_the_logs_do) {
    EXPECT_EQ(read_logs("index 0 1\nS1: 1 2 commit=0\nS2: 1 commit=-1").states,
              (VolatileStates{{false, 1}, {false, 0}}));
    EXPECT_EQ(read_logs("index 0 1\nS1: 0 2 commit=1").states[0].commit_index, 1U);
    EXPECT_EQ(read_logs("index 7 8\nS1: 1 2 commit=8").states[0].commit_index, 8U);
    // Here nothing but the -1 says where the indexes begin.
    EXPECT_THAT(read_logs("S1: 1 2 commit=0\nS2: 1 commit=-1").ignored, ElementsAre("commit=0"));
}

TEST(TypedState, means_the_same_in_rows_in_columns_and_in_blocks) {
    for (const char* text :
         {"S1: 1 1 2\nS2: 1\ncurrentTerm: 3 2\ncommitIndex: 2 1",
          "Node | Term | commitIndex | Log\nS1 | 3 | 2 | 1 1 2\nS2 | 2 | 1 | 1",
          "Server,term,1,2,3,commit index\nS1,3,1,1,2,2\nS2,2,1,,,1",
          "S1: 1 1 2\nS2: 1\nServer,term,commitIndex\nS1,3,2\nS2,2,1",
          "S1\ncurrentTerm: 3\ncommitIndex: 2\nlog: 1 1 2\n\nS2\ncurrentTerm: 2\ncommitIndex: 1\nlog: 1"}) {
        const TypedLogs typed = read_logs(text);
        EXPECT_EQ(typed.logs, (Logs{{{1, 1, 2}, 3}, {{1}, 2}})) << text;
        EXPECT_EQ(typed.states, (VolatileStates{{false, 2}, {false, 1}})) << text;
    }
    EXPECT_EQ(read_logs("[indexes] Knoten,Alter,1,2\nS1,7,1,1\nS2,8,1,").logs, (Logs{{{1, 1}}, {{1}}}));
    EXPECT_EQ(read_logs("Server,1,2,Total\nS1,1,1,2\nS2,1,,1").logs, (Logs{{{1, 1}}, {{1}}}));
    for (const char* text : {"server term log\nS1 4 1 1\nS2 4 1", "Node\tterm\t1\t2\nS1\t\t1\t1\nS2\t2\t1\t",
                             "Node | Term | Log\nS1 | 3 1 | 2\nS2 | 2 | 1"})
        EXPECT_EQ(problem_in(text).kind, LogsProblem::Kind::OtherColumns) << text;
}

TEST(IndexInAnEntry, is_its_index) {
    for (const char* text :
         {"leader: {Index:31 Term:4} {Index:32 Term:4} {Index:33 Term:6}\nfollower: {Index:31 Term:4}",
          "31:4 32:4 33:6\n31:4", "index 31 32 33\nA: (4,31) (4,32) (6,33)\nB: (4,31)"}) {
        const TypedLogs typed = read_logs(text);
        EXPECT_EQ(typed.assumed_entries, 30U) << text;
        EXPECT_EQ(common_prefix_length(typed.logs[0].terms, typed.logs[1].terms), 31U) << text;
        EXPECT_THAT(typed.commands, testing::Each(IsEmpty())) << text;
    }
    EXPECT_TRUE(read_logs("0:1 1:2\n0:1").is_renumbered);
    EXPECT_EQ(problem_in("A: {Index:2001 Term:1}").kind, LogsProblem::Kind::LateStart);
}

TEST(IndexInAnEntry, is_refused_if_it_does_not_fit) {
    for (const char* text : {"n1: {Index:7 Term:2} {Index:8 Term:2} {Index:9 Term:2}\nn2: {Index:9 Term:2} {Index:10 "
                             "Term:2}\nn3: {Index:7 Term:2}",
                             "n1: (7,2) (8,2) (9,2)\nn2: (9,2) (10,2)", "n1: {Index:6 Term:2} {Index:9 Term:2}",
                             "index 7 8\nn1: {Index:9 Term:2}"}) {
        const LogsProblem problem = problem_in(text);
        EXPECT_EQ(problem.kind, LogsProblem::Kind::WrongIndex) << text;
        EXPECT_EQ(std::pair(problem.word, problem.other), std::pair(std::string("9"), std::string("7"))) << text;
    }
}

TEST(GoPrint, is_read_without_its_dummy_entry) {
    const TypedLogs typed = read_logs(
        "S0: [{0 <nil>} {1 710} {1 720}]\nS1: [{0 <nil>} {1 710} {3 730}]\n"
        "S2: [{0 <nil>} {1 710} {3 730}]\n");
    EXPECT_EQ(typed.logs, (Logs{{{1, 1}}, {{1, 3}}, {{1, 3}}}));
    EXPECT_THAT(typed.commands[1], ElementsAre("710", "730"));
    for (const char* log : {"[{0 <nil>} {1 5} {2 5} {2 <nil>}]", "[{<nil> 0} {5 1} {5 2} {<nil> 2}]",
                            "[{0 0 <nil>} {1 1 5} {2 2 5} {3 2 <nil>}]",
                            "[{Term:0 Command:<nil>} {Term:1 Command:5} {Term:2 Command:5} {Term:2 Command:<nil>}]"}) {
        const TypedLogs other = read_logs(std::string("S0 ") + log);
        EXPECT_EQ(other.logs, (Logs{{{1, 2, 2}}})) << log;
        EXPECT_THAT(other.commands[0], ElementsAre("5", "5", "")) << log;
    }
}

TEST(TypedCommands, are_only_what_the_user_wrote_as_the_command) {
    for (const auto& [log, command] : {std::pair{"1 x←3", "x←3"},
                                       {"1 x <- 3", "x <- 3"},
                                       {"1 add", "add"},
                                       {"1:710 1:720", "710"},
                                       {"1(put(k,v))", "put(k,v)"},
                                       {"[1, x=1] [1, y=2]", "x=1"},
                                       {"{Index:1 Term:1 Command:add}", "add"},
                                       {"<1, 1, mov> <1, 2, add>", "mov"}})
        EXPECT_EQ(read_logs(std::string("A: ") + log).commands[0].at(0), command) << log;
}

TEST(TypedCommands, are_written_so_that_they_are_read_back) {
    EXPECT_EQ(write_entries({1, 1, 2}, {"x←3", "710"}), "1(x←3) 1(cmd: 710) 2");
    EXPECT_EQ(write_entries({}, {}), "-");
    EXPECT_EQ(write_entries({1, 2}, {"a)", "b"}), "1 2(b)");
    const Commands samples{"",      "x←3",    "x <- 3", "add",      "SET 5",     "710",  "1",    "put(k, v)", "x=y-1",
                           "x3",    "T2",     "term 4", "commit=2", "leader",    "down", "写 x", "a/b",       "a; b",
                           "no-op", "cmd: 5", "x=a*b",  "index",    "committed", "x→y",  "a|b",  "# 1"};
    sim::Random random(1);
    for (int round = 0; round < 500; ++round) {
        Terms terms;
        Commands commands;
        for (std::uint64_t count = 1 + random.next() % 5; count > 0; --count) {
            terms.push_back(1 + random.next() % 12);
            commands.push_back(samples[random.next() % samples.size()]);
        }
        const std::string text = write_entries(terms, commands);
        const TypedLogs typed = read_logs("A: " + text);
        if (std::ranges::count(commands, "") == std::ssize(commands)) commands.clear();
        ASSERT_EQ(typed.logs, Logs{{terms}}) << text;
        ASSERT_EQ(typed.commands[0], commands) << text;
        ASSERT_THAT(typed.ignored, IsEmpty()) << text;
    }
}

} // namespace
} // namespace practice
