// On all small clusters, an entry is called safe exactly if the explorer can elect no leader without it.
#include <gtest/gtest.h>

#include <set>

#include "raft/check/durability.h"
#include "raft/explore/staging.h"
#include "raft/explore/state_search.h"
#include "raft/practice/possibility.h"
#include "raft/sim/logs.h"

namespace practice {
namespace {

Logs logs_in(const sim::World& world) {
    Logs logs;
    for (const sim::Server& server : world.servers)
        logs.push_back({terms_of(server.node.log), server.node.current_term});
    return logs;
}

// Returns whether the explorer elects a node without the entry in the highest term of the task.
bool can_elect_without(explore::SearchTask task, const raft::Log& log, Index index) {
    lesson::AnyOf goal;
    for (NodeId node = 0; node < task.start.node_count(); ++node) {
        const lesson::Group group{.named = {node}};
        const lesson::NodesAre leads{.group = group, .role = raft::Role::Leader, .term = task.bounds.terms};
        const lesson::NodesAre has_it{.group = group, .has_entry = lesson::NodesAre::HasEntry{index, log.at(index)}};
        goal.parts.emplace_back(lesson::AllOf{{leads, lesson::Not{{has_it}}}});
    }
    task.goal = goal;
    task.model = explore::NetworkModel::Restricted;
    return explore::StateSearch(std::move(task)).advance(~std::uint64_t{0}) == explore::Search::Status::Found;
}

// Calls `visit(log, index)` once for each distinct entry.
void for_each_entry(const sim::World& world, const auto& visit) {
    std::set<raft::LogPosition> seen;
    for (const sim::Server& server : world.servers) {
        for (Index index = 1; index <= server.node.log.last_index(); ++index) {
            if (seen.insert({server.node.log.term_at(index), index}).second) visit(server.node.log, index);
        }
    }
}

TEST(SafeEntries, agree_with_the_explorer_while_old_leaders_are_in_office) {
    const sim::World start = sim::make_world(
        {.options = {.nodes = 3, .replicate = raft::Replicate::AtOnce}, .time_mode = sim::TimeMode::Manual});
    explore::StateSearch search({.start = start, .bounds = {.terms = 3, .log = 1}});
    ASSERT_EQ(search.advance(~std::uint64_t{0}), explore::Search::Status::Exhausted);
    std::set<std::multiset<std::tuple<Terms, Term, bool>>> seen;
    int safe_only_after_restart = 0;
    for (const explore::StateSet::Position position : search.states_with_distinct_nodes()) {
        std::multiset<std::tuple<Terms, Term, bool>> key;
        for (const raft::Node* node : search.nodes_in(position))
            key.emplace(terms_of(node->log), node->current_term, node->role == raft::Role::Leader);
        if (!seen.insert(key).second) continue;
        const sim::World world =
            explore::stage(start, search.moves_to(position), explore::Ending::WithoutMessages).world();
        const Logs logs = logs_in(world);
        for_each_entry(world, [&](const raft::Log& log, Index index) {
            const bool is_safe = check::threats_to(world, {index, log.term_at(index)}).empty();
            const explore::Bounds bounds{.terms = highest_term(logs) + 1, .log = 1, .crashes = true};
            EXPECT_NE(is_safe, can_elect_without({world, bounds}, log, index)) << write_logs(logs);
            if (!is_safe && safe_entries({logs}) == terms_of(log)) ++safe_only_after_restart;
        });
    }
    EXPECT_GT(safe_only_after_restart, 0);
}

void expect_same_as_explorer(const Logs& logs) {
    SCOPED_TRACE(write_logs(logs));
    sim::Config config = cluster_with(logs);
    config.time_mode = sim::TimeMode::Manual;
    config.timing.max_entries = 1;
    const sim::World world = sim::make_world(config);
    const explore::Bounds bounds{.nodes = world.node_count(), .terms = highest_term(logs) + 2, .log = kMaxEntries};
    for_each_entry(world, [&](const raft::Log& log, Index index) {
        const bool can_be_lost =
            can_elect_without({.start = world, .bounds = bounds, .allowed = {.writes = false}}, log, index);
        EXPECT_EQ(common_prefix_length(safe_entries({logs}), terms_of(log)) < index, can_be_lost) << index;
        EXPECT_NE(check::threats_to(world, {index, log.term_at(index)}).empty(), can_be_lost) << index;
    });
}

TEST(SafeEntries, agree_with_the_explorer_on_all_small_typed_logs) {
    const std::vector<Terms> rows{{}, {1}, {2}, {3}, {1, 1}, {1, 2}, {1, 3}, {2, 2}, {2, 3}, {3, 3}};
    for (std::size_t a = 0; a < rows.size(); ++a) {
        for (std::size_t b = a; b < rows.size(); ++b) {
            for (std::size_t c = b; c < rows.size(); ++c) {
                const Logs logs{{rows[a]}, {rows[b]}, {rows[c]}};
                if (!plain_obstacle(logs)) expect_same_as_explorer(logs);
            }
        }
    }
    // A must make C's log older before B can win.
    expect_same_as_explorer({{{1, 2, 4}}, {{3}}, {{1, 5}}});
}

} // namespace
} // namespace practice
