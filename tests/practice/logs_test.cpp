// Typed logs, and the answers about them.
#include "raft/practice/logs.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <bit>
#include <set>

#include "raft/explore/state_search.h"
#include "raft/history/run.h"
#include "raft/practice/possibility.h"
#include "raft/practice/quiz.h"
#include "raft/sim/logs.h"
#include "tests/sweep.h"

namespace practice {
namespace {

Logs logs_of(std::string_view text) {
    return std::get<Logs>(parse_logs(text));
}

constexpr std::string_view kFigure7 =
    "leader: 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n"
    "(d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3\n";

// The logs at the end of the run, when the ordinary engine plays its scenario.
std::vector<Terms> logs_after(const PlayedRun& played) {
    history::Run run(played.scenario.config, played.scenario.inputs);
    std::vector<Terms> logs;
    for (const sim::Server& server : run.at(*played.scenario.until).servers)
        logs.push_back(terms_of(sim::log_of(server)));
    return logs;
}

TEST(TypedLogs, mean_the_same_however_they_are_written) {
    const Logs plain{{{1, 1, 4}, 5}, {{}}, {{1, 12}}};
    for (const char* text : {"1 1 4 @5/-/1 12", "S1: 114 term 5\r\nS2: empty\r\n\r\nS3: [1, 12]",
                             "a １ １ ４ @５ | b | c 1,12", "1. 1 1 4 @5 / (2) - / 3) 1 12"})
        EXPECT_EQ(logs_of(text), plain) << text;
    EXPECT_EQ(logs_of(write_logs(plain)), plain);
}

TEST(TypedLogs, name_the_row_of_a_problem) {
    using Kind = LogsProblem::Kind;
    const auto problem_of = [](const std::string& text) { return std::get<LogsProblem>(parse_logs(text)); };
    EXPECT_EQ(problem_of("1 / 1 x").row, 2U);
    EXPECT_EQ(problem_of("1 / 1 x").word, "x");
    EXPECT_EQ(problem_of("1 0").kind, Kind::NotATerm);
    EXPECT_EQ(problem_of(std::string(kMaxEntries + 1, '1')).kind, Kind::TooManyEntries);
    EXPECT_EQ(problem_of("1/1/1/1/1/1/1/1/1/1").kind, Kind::TooManyLogs);
    EXPECT_EQ(problem_of(" \n").kind, Kind::NoLog);
}

TEST(Figure7, can_occur_and_has_four_electable_nodes) {
    const Logs logs = logs_of(kFigure7);
    const Possibility possibility = possibility_of({logs});
    ASSERT_TRUE(possibility.run);
    EXPECT_TRUE(std::ranges::equal(logs_after(*possibility.run), logs, {}, {}, &LogRow::terms));
    EXPECT_EQ(raft::names_of(electable_nodes(logs)), "ABDE");
    EXPECT_EQ(safe_entry_count(logs), 9U);
    const std::optional<Repair> repair = repair_of(logs, 0, 6);
    ASSERT_TRUE(repair);
    EXPECT_EQ(repair->rejected, (std::vector<Index>{10, 9, 8, 7, 6, 5, 4}));
    EXPECT_EQ(repair->kept, 3U);
}

TEST(Possibility, may_need_a_leader_that_left_no_entry) {
    EXPECT_EQ(possibility_of({logs_of("1 2 / 1 2 / 1 3")}).is_possible(), true);
    EXPECT_EQ(possibility_of({logs_of("1 2 @3 / 1 2 @3 / 1 3 @3")}).is_possible(), false);
}

TEST(Possibility, names_the_obstacle) {
    using enum Obstacle::Kind;
    for (const auto& [text, kind] : {std::pair{"2 1", TermsDecrease},
                                     {"1 3 @2", TermIsBehind},
                                     {"1 3 / 2 3", LogMatching},
                                     {"1 2 / 2", TwoLeaders},
                                     {"1 @1 / - @0 / - @0", NoElection}}) {
        const Possibility possibility = possibility_of({logs_of(text)});
        ASSERT_TRUE(possibility.obstacle) << text;
        EXPECT_EQ(possibility.obstacle->kind, kind) << text;
    }
}

// Every log within the bounds, with every current term.
std::vector<LogRow> all_rows(const explore::Bounds& bounds) {
    std::vector<Terms> logs(1);
    for (std::size_t i = 0; i < logs.size(); ++i) {
        for (Term term = logs[i].empty() ? 1 : logs[i].back(); term <= bounds.terms && logs[i].size() < bounds.log;
             ++term) {
            Terms longer = logs[i];
            longer.push_back(term);
            logs.push_back(std::move(longer));
        }
    }
    std::vector<LogRow> rows;
    for (const Terms& log : logs) {
        for (Term term = log.empty() ? 0 : log.back(); term <= bounds.terms; ++term)
            rows.push_back({log, term});
    }
    return rows;
}

// The order of the nodes does not matter.
std::multiset<std::string> key_of(const Logs& logs) {
    std::multiset<std::string> key;
    for (const LogRow& row : logs)
        key.insert(write_logs({row}));
    return key;
}

void expect_agreement_with_explorer(const explore::Bounds& bounds) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.replicate = raft::Replicate::AtOnce;
    config.time_mode = sim::TimeMode::Manual;
    explore::StateSearch search({.start = sim::make_world(config), .bounds = bounds});
    ASSERT_EQ(search.advance(~std::uint64_t{0}), explore::Search::Status::Exhausted);
    std::set<std::multiset<std::string>> reached;
    for (const explore::StateSet::Position position : search.states_with_distinct_nodes()) {
        Logs logs;
        for (const raft::Node* node : search.nodes_in(position))
            logs.push_back({terms_of(node->log), node->current_term});
        reached.insert(key_of(logs));
    }
    const std::vector<LogRow> rows = all_rows(bounds);
    for (std::size_t a = 0; a < rows.size(); ++a) {
        for (std::size_t b = a; b < rows.size(); ++b) {
            for (std::size_t c = b; c < rows.size(); ++c) {
                const Logs logs{rows[a], rows[b], rows[c]};
                const Possibility possibility = possibility_of({logs});
                // The explorer sends all missing entries at once, so it cannot leave a follower with a part of them.
                // Without crashes, its leaders cannot become candidates either.
                const auto is_kill = [](const sim::TimedInput& timed) {
                    return std::holds_alternative<sim::Kill>(timed.input);
                };
                const file::Scenario* run = possibility.run ? &possibility.run->scenario : nullptr;
                const bool is_beyond_explorer =
                    run != nullptr && (run->config.timing.max_entries != 0 ||
                                       (!bounds.crashes && std::ranges::any_of(run->inputs, is_kill)));
                EXPECT_EQ(possibility.is_possible(), is_beyond_explorer || reached.contains(key_of(logs)))
                    << write_logs(logs);
            }
        }
    }
}

TEST(Possibility, agrees_with_the_explorer_on_all_small_cases) {
    expect_agreement_with_explorer({.nodes = 3, .terms = 3, .log = 1, .crashes = true});
    expect_agreement_with_explorer({.nodes = 3, .terms = tests::by_size<raft::Term>(2, 3), .log = 2});
}

TEST(SafeEntries, are_not_those_that_leaders_can_endanger_by_overwriting_others) {
    for (const char* text : {"1 2 4 / 3 / 1 5 / 1 5 / 1", "1 2 5 / 3 / 1 4 6 / 1 7 / 1 7 / 1 7 / 1"}) {
        const Logs logs = logs_of(text);
        EXPECT_FALSE(electable_nodes(logs).contains(1));
        EXPECT_EQ(safe_entry_count(logs), 0U) << text;
        const std::optional<PlayedRun> run = run_that_loses({logs}, 0, 1);
        ASSERT_TRUE(run) << text;
        for (const Terms& after : logs_after(*run))
            EXPECT_EQ(after.front(), 3U);
    }
}

TEST(SafeEntries, survive_and_the_next_one_has_a_run_that_loses_it) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const Logs logs = generate_quizzes(lesson::QuestionKind::Safe, seed).front().logs;
        SCOPED_TRACE(write_logs(logs));
        const Index safe = safe_entry_count(logs);
        const NodeId winner = static_cast<NodeId>(std::countr_zero(electable_nodes(logs).bits()));
        for (NodeId node = 0; node < logs.size(); ++node) {
            for (Index index = 1; index <= logs[node].terms.size(); ++index) {
                const std::optional<PlayedRun> run = run_that_loses({logs}, node, index);
                ASSERT_EQ(!run, index <= std::min(safe, common_prefix_length(logs[node].terms, logs[winner].terms)));
                for (const Terms& after : run ? logs_after(*run) : std::vector<Terms>())
                    EXPECT_LT(common_prefix_length(after, logs[node].terms), index);
            }
        }
    }
}

} // namespace
} // namespace practice
