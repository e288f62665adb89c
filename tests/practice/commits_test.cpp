// Leaders and commit indexes in a question: whether they can occur, and what is committed.
#include "raft/practice/commits.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <compare>
#include <map>
#include <set>
#include <tuple>

#include "raft/explore/moves.h"
#include "raft/explore/state_search.h"
#include "raft/history/run.h"
#include "raft/sim/disk_check.h"
#include "tests/sweep.h"

namespace practice {
namespace {

// --- Small clusters, compared with the explorer ---

// What the explorer knows of a node.
struct ExploredNode {
    Terms terms;
    Term current_term = 0;
    bool is_leader = false;
    Index commit_index = 0;

    auto key() const { return std::tie(terms, current_term, is_leader, commit_index); }
    // The algorithms of std::ranges require it, but do not call it.
    [[maybe_unused]] friend bool operator==(const ExploredNode&, const ExploredNode&) = default;
    friend std::strong_ordering operator<=>(const ExploredNode& a, const ExploredNode& b) {
        return a.key() <=> b.key();
    }
};
using Explored = std::vector<ExploredNode>;
using CommitIndexes = std::vector<Index>;

// Maps each reachable question without commit indexes to all commit indexes that it can have. A question may leave out
// any of the leaders. The explorer sends either all missing entries or one at a time.
std::map<Explored, std::set<CommitIndexes>> explore_commit_indexes(const explore::Bounds& bounds) {
    std::set<Explored> states;
    for (std::uint32_t max_entries = 0; max_entries < bounds.log; ++max_entries) {
        sim::Config config;
        config.options.nodes = static_cast<std::uint8_t>(bounds.nodes);
        config.options.replicate = raft::Replicate::AtOnce;
        config.time_mode = sim::TimeMode::Manual;
        config.timing.max_entries = max_entries;
        explore::StateSearch search({.start = sim::make_world(config), .bounds = bounds});
        EXPECT_EQ(search.advance(~std::uint64_t{0}), explore::Search::Status::Exhausted);
        for (const explore::StateSet::Position position : search.states_with_distinct_nodes()) {
            Explored state;
            for (const raft::Node* node : search.nodes_in(position))
                state.push_back(
                    {terms_of(node->log), node->current_term, node->role == raft::Role::Leader, node->commit_index});
            states.insert(std::move(state));
        }
    }
    std::map<Explored, std::set<CommitIndexes>> reached;
    for (const Explored& state : states) {
        for (unsigned named = 0; named < 1U << state.size(); ++named) {
            Explored nodes = state;
            for (std::size_t node = 0; node < nodes.size(); ++node)
                nodes[node].is_leader = nodes[node].is_leader && (named >> node & 1U) != 0;
            // The order of the nodes does not matter, so each order in which the question is sorted counts.
            std::ranges::sort(nodes);
            do {
                Explored question = nodes;
                CommitIndexes indexes;
                for (ExploredNode& node : question)
                    indexes.push_back(std::exchange(node.commit_index, 0));
                if (std::ranges::is_sorted(question)) reached[question].insert(indexes);
            } while (std::ranges::next_permutation(nodes).found);
        }
    }
    return reached;
}

ClusterState state_of(const Explored& nodes) {
    ClusterState state;
    for (const ExploredNode& node : nodes) {
        state.logs.push_back({node.terms, node.current_term});
        state.states.push_back({.is_leader = node.is_leader});
    }
    return state;
}

std::string text_of(const ClusterState& state) {
    std::string text;
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        text += write_logs({state.logs[node]}) + (state.state_of(node).is_leader ? " leader" : "");
        if (const auto index = state.state_of(node).commit_index) text += " commitIndex=" + std::to_string(*index);
        text += " / ";
    }
    return text;
}

// Counts through all commit indexes within the logs. Returns false after the last.
bool next_commit_indexes(CommitIndexes& indexes, const Explored& nodes) {
    for (std::size_t node = 0; node < nodes.size(); ++node) {
        if (++indexes[node] <= nodes[node].terms.size()) return true;
        indexes[node] = 0;
    }
    return false;
}

// Compares the highest commit indexes, each additional leader, and each combination of commit indexes.
void expect_commits_of_explorer(const explore::Bounds& bounds) {
    const auto reached = explore_commit_indexes(bounds);
    int count = 0;
    int undecided = 0;
    for (const auto& [nodes, all_indexes] : reached) {
        const ClusterState question = state_of(nodes);
        CommitIndexes highest(nodes.size());
        for (const CommitIndexes& indexes : all_indexes)
            std::ranges::transform(highest, indexes, highest.begin(), [](Index a, Index b) { return std::max(a, b); });
        EXPECT_EQ(commit_bounds_of(question).max_commit_indexes, highest) << text_of(question);
        for (NodeId node = 0; node < nodes.size(); ++node) {
            Explored led = nodes;
            led[node].is_leader = true;
            const Possibility possibility = possibility_of(state_of(led));
            std::ranges::sort(led);
            EXPECT_EQ(possibility.is_possible(), reached.contains(led)) << text_of(state_of(led));
        }
        CommitIndexes indexes(nodes.size());
        do {
            ClusterState state = question;
            for (NodeId node = 0; node < nodes.size(); ++node)
                state.states[node].commit_index = indexes[node];
            const std::optional<bool> is_possible = possibility_of(state).is_possible();
            const bool is_reached = all_indexes.contains(indexes);
            EXPECT_NE(is_possible, !is_reached) << text_of(state);
            ++count;
            if (!is_possible.has_value()) ++undecided;
        } while (next_commit_indexes(indexes, nodes));
    }
    EXPECT_LT(100 * undecided, count);
}

TEST(WhatIsCommitted, agrees_with_the_explorer_on_one_and_two_nodes) {
    expect_commits_of_explorer({.nodes = 1, .terms = 3, .log = 3, .crashes = true});
    expect_commits_of_explorer({.nodes = 2, .terms = 3, .log = 2, .crashes = true});
}

TEST(WhatIsCommitted, agrees_with_the_explorer_on_three_nodes) {
    expect_commits_of_explorer({.nodes = 3, .terms = 3, .log = 1, .crashes = true});
    expect_commits_of_explorer({.nodes = 3, .terms = 2, .log = 2, .crashes = true});
}

// --- Larger clusters, compared with random runs ---

// Returns the state of the cluster after each of some random moves.
std::vector<ClusterState> states_of_random_run(std::uint64_t seed) {
    using Kind = explore::Move::Kind;
    sim::Random random(seed);
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(random.between(3, 5));
    config.options.replicate = raft::Replicate::AtOnce;
    config.time_mode = sim::TimeMode::Manual;
    config.timing.max_entries = static_cast<std::uint32_t>(random.between(0, 1));
    explore::MovePlayer player(sim::make_world(config));
    std::vector<ClusterState> states;
    for (int count = 1; count <= 300; ++count) {
        const auto id = static_cast<NodeId>(random.between(0, config.options.nodes - 1));
        const raft::Node& node = player.world().servers[id].node;
        const bool leads = node.role == raft::Role::Leader;
        const std::int64_t choice = random.between(0, 99);
        if (choice < 2) {
            player.play({.kind = Kind::Crash, .node = id});
        } else if (choice < (leads ? 25 : 6)) {
            player.play({.kind = Kind::FireTimer, .node = id});
        } else if (leads && choice < 45 && node.log.last_index() < 6) {
            player.play({.kind = Kind::Write, .node = id});
        } else {
            const std::int64_t number = player.message_count() - random.between(1, 5);
            player.play({.kind = Kind::Deliver, .message = static_cast<std::uint32_t>(number)});
        }
        if (count % 60 != 0) continue;
        ClusterState& state = states.emplace_back();
        for (const sim::Server& server : player.world().servers) {
            state.logs.push_back({terms_of(server.node.log), server.node.current_term});
            state.states.push_back({server.node.role == raft::Role::Leader, server.node.commit_index});
        }
    }
    return states;
}

TEST(WhatIsCommitted, rules_out_no_state_of_a_real_run_and_such_a_state_continues_safely) {
    int with_commits = 0;
    int undecided = 0;
    for (std::uint64_t seed = 1; seed <= tests::by_size<std::uint64_t>(40, 2000); ++seed) {
        for (const ClusterState& state : states_of_random_run(seed)) {
            SCOPED_TRACE(text_of(state));
            const Possibility possibility = possibility_of(state);
            ASSERT_FALSE(possibility.obstacle);
            const CommitBounds bounds = commit_bounds_of(state.without_commit_indexes());
            for (NodeId node = 0; node < state.logs.size(); ++node)
                EXPECT_LE(state.states[node].commit_index, bounds.max_commit_indexes[node]);
            if (commit_bounds_of(state).highest_given > 0) ++with_commits;
            if (!possibility.run) ++undecided;

            sim::Config config = cluster_in(state);
            config.seed = seed;
            ASSERT_EQ(sim::find_problem(config), std::nullopt);
            history::Run run(config, {{20 * sim::kMillisecond, sim::Request{1, 0, {raft::Op::Add, 1}}},
                                      {120 * sim::kMillisecond, sim::Kill{sim::kTheLeader}}});
            run.at(sim::kSecond);
            EXPECT_TRUE(run.history(0).violations().empty());
        }
    }
    EXPECT_GT(with_commits, 50);
    EXPECT_LT(10 * undecided, with_commits);
}

// --- Examples ---

// `leader` is a letter or empty, and a commit index of -1 is not given.
ClusterState example(std::string_view logs, std::string_view leader, const std::vector<int>& commit_indexes = {}) {
    ClusterState state{std::get<Logs>(parse_logs(logs))};
    state.states.resize(state.logs.size());
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        state.states[node].is_leader = leader.find(raft::name_of(node)) != std::string_view::npos;
        if (node < commit_indexes.size() && commit_indexes[node] >= 0)
            state.states[node].commit_index = static_cast<Index>(commit_indexes[node]);
    }
    return with_terms_of_leaders(state);
}

TEST(WhatIsCommitted, is_not_the_old_entry_on_a_majority_in_figure_8) {
    const CommitBounds before = commit_bounds_of(example("1 2 4 / 1 2 / 1 2 / 1 / 1 3", "A"));
    EXPECT_EQ(before.max_commit_indexes, (CommitIndexes{1, 1, 1, 1, 1}));
    ASSERT_TRUE(before.uncommitted);
    EXPECT_EQ(before.uncommitted->index, 2U);
    EXPECT_EQ(before.uncommitted->reason, UncommittedEntry::Reason::LaterLeader);
    EXPECT_EQ(before.uncommitted->other, 4);

    const CommitBounds after = commit_bounds_of(example("1 2 4 / 1 2 4 / 1 2 4 / 1 2 / 1 3", "A"));
    EXPECT_EQ(after.max_commit_indexes, (CommitIndexes{3, 3, 3, 2, 1}));
    EXPECT_EQ(after.replicated, 3U);
    EXPECT_FALSE(after.uncommitted);
    EXPECT_TRUE(possibility_of(example("1 2 4 / 1 2 4 / 1 2 4 / 1 2 / 1 3", "A", {3, 3, 1, 2, 1})).run);
}

TEST(WhatIsCommitted, keeps_followers_below_the_given_commit_index_of_their_leader) {
    const CommitBounds bounds = commit_bounds_of(example("1 1 1 / 1 1 1 / 1 1", "A", {1}));
    EXPECT_EQ(bounds.max_commit_indexes, (CommitIndexes{3, 1, 1}));
    EXPECT_EQ(bounds.max_committed, 1U);
    EXPECT_EQ(bounds.replicated, 3U);
}

TEST(SittingLeader, without_a_term_leads_the_lowest_one_that_it_can) {
    EXPECT_EQ(example("1 3 3 / 1 3 / 1 1", "A").logs[0].current_term, 3U);
    EXPECT_EQ(example("1 3 / 1 3 3 / 1 1", "A").logs[0].current_term, 4U);
    EXPECT_EQ(example("- / - / -", "B").logs[1].current_term, 1U);
    // A guessed term is never the reason for a "No".
    EXPECT_TRUE(possibility_of(example("1 1 / 1 1 / 1 / 1 / 1", "AC")).run);
    EXPECT_TRUE(possibility_of(example("1 1 2 / 1 1 2 / 1 1", "A", {2, 3})).run);
}

TEST(WhatIsCommitted, knows_a_commit_index_long_before_the_first_typed_index) {
    ClusterState state = example("1 1 @1 / 1 1 @2 / 1 @2", "A", {50});
    for (LogRow& row : state.logs)
        row.terms.insert(row.terms.begin(), 99, 1);
    EXPECT_TRUE(possibility_of(state).run);
    const CommitBounds bounds = commit_bounds_of(state);
    EXPECT_EQ(bounds.max_committed, 50U);
    EXPECT_EQ(bounds.max_commit_indexes, (CommitIndexes{101, 50, 50}));
}

TEST(CommitIndexes, can_occur_if_only_another_sequence_of_leaders_gives_them) {
    EXPECT_TRUE(possibility_of(example("1 1 2 / 1 1 2 / 1 1", "", {1, 2})).run);
}

TEST(SittingLeader, can_lose_an_entry_that_would_be_safe_after_a_restart) {
    const ClusterState state = example("1 2 @4 / 1 2 @4 / 1 2 @4 / 1 @3 / 1 @3", "E");
    ASSERT_TRUE(possibility_of(state).run);
    EXPECT_EQ(safe_entries({state.logs}), (Terms{1, 2}));
    EXPECT_EQ(safe_entries(state), Terms{1});
    const std::optional<PlayedRun> loss = run_that_loses(state, 0, 2);
    ASSERT_TRUE(loss);
    for (const LogRow& row : loss->logs)
        EXPECT_LT(common_prefix_length(row.terms, {1, 2}), 2U);
}

TEST(ImpossibleState, is_refused_with_its_reason) {
    using enum sim::StateFault;
    for (const auto& [state, fault] : {std::pair{example("- @0 / - / -", "A"), LeaderInTermZero},
                                       {example("1 @1 / 1 @1 / 1", "AB"), TwoLeaders},
                                       {example("1 @1 / 1 1 / 1", "A"), LeaderLacksEntry},
                                       {example("1 @3 / 1 2 / 1 2", "A"), LeaderWithoutVotes},
                                       {example("1 / 1 / 1", "", {2}), CommitBeyondLog},
                                       {example("1 1 2 / 1 1 / 1 1", "", {3}), CommitWithoutMajority},
                                       {example("1 2 / 1 2 / 1 3", "", {2}), LaterLeaderLacksEntry},
                                       {example("1 2 @2 / 1 2 4 / 1 2 4 / 1 2 4 / 1 3", "", {2}), CommitInLaterTerm},
                                       {example("1 1 @1 / 1 1 / 1", "A", {1, 2}), CommitAboveLeader},
                                       {example("1 1 @1", "A", {1}), SingleLeaderIsBehind}}) {
        const Possibility possibility = possibility_of(state);
        ASSERT_TRUE(possibility.obstacle) << text_of(state);
        EXPECT_EQ(possibility.obstacle->kind, Obstacle::Kind::State) << text_of(state);
        EXPECT_EQ(possibility.obstacle->state_problem.fault, fault) << text_of(state);
    }
    // Only A can have led term 1, and it had to restart to begin term 2.
    const Possibility forgotten = possibility_of(example("1 1 @2 / 1 @2 / - @2", "A", {1}));
    ASSERT_TRUE(forgotten.obstacle);
    EXPECT_EQ(forgotten.obstacle->kind, Obstacle::Kind::NoSuchCommit);
}

} // namespace
} // namespace practice
