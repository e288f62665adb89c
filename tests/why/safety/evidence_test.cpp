// The evidence shown for why a property holds or is violated is correct.
#include "raft/why/safety/evidence.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <initializer_list>
#include <map>
#include <string_view>

#include "raft/check/schedules.h"
#include "raft/check/trial.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/contradiction.h"
#include "tests/sim/random_scenario.h"
#include "tests/sweep.h"

namespace why::testing {
namespace {

using raft::Index;

using check::Property;
using check::Violation;

TEST(Evidence, of_an_election_is_a_majority_that_shares_a_node_with_what_was_committed) {
    int overlaps = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(sim::testing::kScenarioLength);
        const int nodes = scenario.config.options.nodes;
        for (sim::Time at = 0; at <= sim::testing::kScenarioLength; at += 97 * sim::kMillisecond) {
            const history::RoleChanges::Win won = run.history(0).roles().highest_win(at);
            if (won.node == raft::kNobody) continue;
            const Win win = win_of(run, 0, won);
            EXPECT_TRUE(win.voters.empty() || win.voters.size() >= raft::majority_of(nodes));
            if (win.commit_index == 0 || win.voters.empty()) continue;
            EXPECT_GE(win.stored_on.size(), raft::majority_of(nodes));
            EXPECT_GT(win.overlap().size(), 0);
            EXPECT_EQ(win.log.at(win.commit_index), win.committed_entry);
            EXPECT_LT(win.committed_entry.term, win.term);
            ++overlaps;
        }
        ASSERT_FALSE(HasFailure()) << "seed " << seed;
    }
    EXPECT_GT(overlaps, 50);
}

TEST(Evidence, of_equal_logs_and_values_matches_a_brute_force_comparison) {
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        for (sim::Time at = 0; at <= sim::testing::kScenarioLength; at += 59 * sim::kMillisecond) {
            const sim::World& world = run.at(at);
            // The highest index at which two logs have an entry of the same term.
            Index highest = 0;
            std::map<Index, int> applied;
            for (const sim::Server& a : world.servers) {
                if (a.up) ++applied[a.node.last_applied];
                for (const sim::Server& b : world.servers) {
                    const Index common_length = std::min(sim::log_of(a).last_index(), sim::log_of(b).last_index());
                    for (Index i = 1; a.node.id < b.node.id && i <= common_length; ++i) {
                        if (sim::log_of(a).term_at(i) == sim::log_of(b).term_at(i)) highest = std::max(highest, i);
                    }
                }
            }
            const auto shared = shared_entry(world);
            ASSERT_EQ(shared ? shared->index : 0, highest) << "seed " << seed << " at " << at;
            EXPECT_TRUE(!shared || shared->nodes.size() >= 2);
            const auto newest = applied_entry(world);
            for (const sim::Server& server : world.servers) {
                const bool has_applied = newest && server.up && server.node.last_applied >= newest->index;
                ASSERT_EQ(newest && newest->nodes.contains(server.node.id), has_applied);
                EXPECT_TRUE(!has_applied || server.node.log.at(newest->index) == newest->entry);
            }
            EXPECT_TRUE(newest || applied.empty() || applied.rbegin()->first == 0);
        }
    }
}

// A property breaks only if a rule that is listed as its guard is disabled.
TEST(Guards, are_named_for_each_property_that_breaks) {
    std::map<Property, raft::RuleSet> breaking_rules;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        const raft::RuleSet disabled{rule.rule};
        for (std::uint64_t seed = 0; seed < tests::run_count(40, 120); ++seed) {
            const check::Trial trial = check::play(check::random_schedule(seed, disabled));
            for (const Violation& violation : trial.violations) {
                if (static_cast<std::size_t>(violation.property) >= check::kFigure3PropertyCount) continue;
                ASSERT_TRUE(guards_of(violation.property, trial.end).contains(rule.rule))
                    << rule.id << " guards " << id_of(violation.property);
                breaking_rules[violation.property].insert(rule.rule);
            }
        }
    }
    EXPECT_GE(breaking_rules[Property::ElectionSafety].size(), 2);
    EXPECT_GE(breaking_rules[Property::LogMatching].size(), 5);
    EXPECT_GE(breaking_rules[Property::LeaderCompleteness].size(), 6);
}

// A node can take several steps at one time, and the world at that time shows only the result of the last. Returns
// whether the side's node has one of these events at the side's time, after the event with the number `after`.
bool is_undone_at_once(const check::Schedule& schedule, const Contradiction::Side& side,
                       std::initializer_list<std::string_view> names, std::uint64_t after = 0) {
    bool undone = false;
    check::play(schedule, [&](const sim::World&, const sim::TraceEvent& event) {
        if (event.at != side.at || event.node != side.node || event.number <= after) return;
        undone = undone || std::ranges::find(names, sim::name_of(event)) != names.end();
    });
    return undone;
}

// Each side of a contradiction is visible at its time and node.
TEST(Contradiction, is_visible_at_both_sides) {
    std::map<Property, int> seen;
    for (const raft::Rule rule :
         {raft::Rule::VoteOncePerTerm, raft::Rule::LeadWithMajority, raft::Rule::VoteOnlyIfUpToDate,
          raft::Rule::CommitOnlyOnMajority, raft::Rule::AppendOnlyIfPreviousMatches, raft::Rule::AppendOnlyAsLeader}) {
        const raft::RuleSet disabled{rule};
        for (std::uint64_t seed = 0; seed < 60; ++seed) {
            const check::Schedule schedule = check::random_schedule(seed, disabled);
            history::Run run(schedule.config, schedule.inputs);
            run.at(schedule.until);
            const history::History& history = run.history(0);
            for (const Violation& violation : history.violations()) {
                if (static_cast<std::size_t>(violation.property) >= check::kFigure3PropertyCount) continue;
                const Contradiction contradiction = contradiction_of(history, violation);
                EXPECT_LE(contradiction.first.at, violation.at);
                EXPECT_LE(contradiction.second.at, violation.at);
                const auto server = [&](const Contradiction::Side& side) { return run.at(side.at).servers[side.node]; };
                const auto entry = [&](const Contradiction::Side& side) {
                    const raft::Log log = server(side).node.log;
                    return side.index <= log.last_index() ? log.at(side.index) : raft::Entry();
                };
                if (violation.property == Property::ElectionSafety) {
                    const auto role = history.roles().last_change(contradiction.first.node, contradiction.first.at);
                    EXPECT_TRUE((role->to == history::RoleState::Leader && role->term == violation.term) ||
                                is_undone_at_once(schedule, contradiction.first, {"steps_down", "kill", "pause"}));
                    EXPECT_EQ(contradiction.second.node, violation.node);
                } else if (violation.property == Property::LogMatching) {
                    EXPECT_TRUE(entry(contradiction.second) == violation.found ||
                                is_undone_at_once(schedule, contradiction.second,
                                                  {"removes_conflict", "installs_snapshot", "kill"}, violation.event));
                } else if (violation.property == Property::StateMachineSafety &&
                           contradiction.first.at < violation.at) {
                    EXPECT_TRUE(server(contradiction.first).node.commit_index >= violation.index ||
                                is_undone_at_once(schedule, contradiction.first, {"kill"}));
                }
                ++seen[violation.property];
            }
            ASSERT_FALSE(HasFailure()) << raft::info(rule).id << ", seed " << seed;
        }
    }
    EXPECT_EQ(seen.size(), 4U) << "all but Leader Append-Only, which no rule can break";
}

} // namespace
} // namespace why::testing
