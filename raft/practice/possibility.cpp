#include "raft/practice/possibility.h"

#include <algorithm>
#include <array>

#include "raft/practice/search/leader_search.h"
#include "raft/practice/search/leadership_player.h"

namespace practice::inline abi {
namespace {

using detail::LogTree;
using detail::SearchOutcome;
using detail::ShortState;
using SearchResult = SearchOutcome::Result;

constexpr std::array kExtraLeaders{0, 1, detail::kUnlimitedLeaders, 2, 3, 5}; // the searches share the effort equally

// Blames the election of this term. Each node is assumed to vote with its entries of earlier terms.
Obstacle obstacle_of_election(const Logs& logs, const LogTree& tree, const LogTree::KnownTerm& known) {
    const auto has_term = [&](const LogRow& row) { return std::ranges::count(row.terms, known.term) > 0; };
    const auto holder = static_cast<NodeId>(std::ranges::find_if(logs, has_term) - logs.begin());
    const Terms& elected_with = tree[known.elected_with].terms;
    raft::NodeSet voters;
    raft::NodeSet refusers;
    for (NodeId node = 0; node < logs.size(); ++node) {
        const Terms earlier(logs[node].terms.begin(), std::ranges::lower_bound(logs[node].terms, known.term));
        if (gets_vote(elected_with, earlier)) {
            voters.insert(node);
        } else {
            refusers.insert(node);
        }
    }
    return {.kind = Obstacle::Kind::NoElection,
            .node = known.sitting_leader == raft::kNobody ? holder : known.sitting_leader,
            .index = elected_with.size(),
            .term = known.term,
            .refusers = is_majority(logs, voters) ? raft::NodeSet() : refusers};
}

// Prefers the last election that the given logs visibly contradict.
Obstacle obstacle_of_elections(const Logs& logs, const LogTree& tree, std::size_t elected_count) {
    const std::vector<LogTree::KnownTerm>& known = tree.known_terms();
    for (auto term = known.rbegin(); term != known.rend(); ++term) {
        Obstacle obstacle = obstacle_of_election(logs, tree, *term);
        if (!obstacle.refusers.empty()) return obstacle;
    }
    return elected_count == known.size() ? Obstacle() : obstacle_of_election(logs, tree, known[elected_count]);
}

// The searches for one state.
class StateSearches {
  public:
    explicit StateSearches(const ClusterState& state)
        : state_(state),
          shortened_(state),
          tree_(shortened_.state()),
          goal_(detail::commit_goal_of(shortened_.state())) {}

    SearchOutcome search(const detail::SearchOptions& options) const {
        return search_leaderships(shortened_.state(), tree_, goal_, options);
    }

    // Runs with few extra leaders are tried first. The attempt at a proof precedes the expensive searches.
    Possibility find_run_or_obstacle(std::size_t effort) const {
        for (const int extra_leaders : kExtraLeaders) {
            detail::SearchOptions options{extra_leaders, effort / kExtraLeaders.size()};
            if (extra_leaders == detail::kUnlimitedLeaders) {
                const SearchOutcome outcome = search(options);
                if (outcome.result == SearchResult::Impossible) return {std::nullopt, obstacle_of(outcome)};
                continue;
            }
            // The engine cannot give the nodes exact commit indexes with every sequence of leaders.
            int attempts_left = state_.nodes_with_commit_index().empty() ? 1 : 6;
            std::optional<PlayedRun> run;
            options.is_last = [&](const std::vector<Leadership>& leaderships) {
                run = detail::play_to_state(shortened_.restored(leaderships), state_, shortened_.omitted_count());
                return run || --attempts_left == 0;
            };
            search(options);
            if (run) return {std::move(run), std::nullopt};
        }
        return {};
    }

    // Adds a last, more expensive attempt to prove the state impossible.
    Possibility decide(std::size_t effort) const {
        Possibility possibility = find_run_or_obstacle(effort);
        if (possibility.is_possible().has_value()) return possibility;
        const SearchOutcome outcome = search({detail::kUnlimitedLeaders, effort / 3, /*limits_hidden_terms=*/true});
        if (outcome.result == SearchResult::Impossible) possibility.obstacle = obstacle_of(outcome);
        return possibility;
    }

    // Returns an obstacle if a relaxed search rules the state out. It plays no run.
    std::optional<Obstacle> refute(std::size_t effort) const {
        if (search({0, effort / 2}).result == SearchResult::Found) return std::nullopt;
        const SearchOutcome outcome = search({detail::kUnlimitedLeaders, effort / 2, /*limits_hidden_terms=*/true});
        return outcome.result == SearchResult::Impossible ? std::optional(obstacle_of(outcome)) : std::nullopt;
    }

  private:
    Obstacle obstacle_of(const SearchOutcome& outcome) const {
        Obstacle obstacle = obstacle_of_elections(shortened_.state().logs, tree_, outcome.elected_count);
        obstacle.index = shortened_.restored(obstacle.index);
        return obstacle;
    }

    const ClusterState& state_;
    ShortState shortened_;
    LogTree tree_;
    detail::CommitGoal goal_;
};

std::optional<Obstacle> obstacle_without_search(const ClusterState& state) {
    if (auto obstacle = plain_obstacle(state.logs)) return obstacle;
    if (!state.has_states()) return std::nullopt;
    const std::optional<sim::StateProblem> problem = sim::find_state_problem(cluster_in(state));
    if (!problem) return std::nullopt;
    return Obstacle{.kind = Obstacle::Kind::State, .state_problem = *problem};
}

// The state is impossible. This blames as small a part of it as a search can rule out: the logs, the leaders, or one
// commit index.
Obstacle smallest_obstacle(const ClusterState& state, std::size_t effort) {
    using enum Obstacle::Kind;
    const auto refute = [&](const ClusterState& part) { return StateSearches(part).refute(effort / 6); };
    if (const auto obstacle = refute({state.logs})) return *obstacle;
    const ClusterState with_leaders = state.without_commit_indexes();
    if (const auto obstacle = state.leaders().empty() ? std::nullopt : refute(with_leaders)) {
        const bool blames_leader = obstacle->kind == NoElection && state.state_of(obstacle->node).is_leader &&
                                   state.logs[obstacle->node].current_term == obstacle->term;
        return blames_leader ? *obstacle : Obstacle{.kind = NoStateEnding};
    }
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        const Index index = state.state_of(node).commit_index.value_or(0);
        if (index > 0 && refute(with_leaders.with_commit_index(node, index)))
            return {.kind = NoSuchCommit, .node = node, .index = index};
    }
    return {.kind = NoStateEnding};
}

// Returns the state with each combination of terms that is worth trying for its leaders, the lowest terms first.
std::vector<ClusterState> choices_of_leader_terms(const ClusterState& state) {
    constexpr std::size_t kMaxChoices = 100;
    const Term highest = std::max<Term>(highest_term(state.logs), 1);
    std::vector<ClusterState> choices{state};
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        if (!state.state_of(node).is_leader || state.logs[node].current_term) continue;
        // One of several leaders may be a stale one.
        const Term last = std::max<Term>(last_position(state.logs[node].terms).term, 1);
        std::vector<Term> terms{highest, highest + 1, highest + 2};
        if (state.leaders().size() > 1 && last < highest) terms.insert(terms.begin(), last);
        std::vector<ClusterState> extended;
        for (const ClusterState& choice : choices) {
            for (const Term term : terms) {
                if (extended.size() < kMaxChoices) extended.emplace_back(choice).logs[node].current_term = term;
            }
        }
        choices = std::move(extended);
    }
    return choices;
}

} // namespace

Possibility possibility_of(const ClusterState& state, std::size_t effort) {
    if (const auto obstacle = obstacle_without_search(state)) return {std::nullopt, obstacle};
    Possibility possibility = StateSearches(state).decide(effort);
    if (possibility.obstacle && state.has_states()) possibility.obstacle = smallest_obstacle(state, effort);
    return possibility;
}

ClusterState with_terms_of_leaders(ClusterState state) {
    const std::vector<ClusterState> choices = choices_of_leader_terms(state);
    if (choices.size() == 1) return choices.front();
    for (const bool with_commit_indexes : {true, false}) {
        if (with_commit_indexes && state.nodes_with_commit_index().empty()) continue;
        int searches_left = 6;
        for (const ClusterState& choice : choices) {
            const ClusterState part = with_commit_indexes ? choice : choice.without_commit_indexes();
            if (obstacle_without_search(part)) continue;
            if (searches_left-- == 0 || !StateSearches(part).refute(kFullEffort / 100)) return choice;
        }
    }
    // The obstacle is clearest if a single leader is in a new term, unless another node's term is given.
    const bool has_given_term = std::ranges::count(state.logs, highest_term(state.logs), &LogRow::current_term) > 0;
    return choices[state.leaders().size() == 1 && !has_given_term ? 1 : 0];
}

Caveats caveats_of(const Logs& logs, const Possibility& possibility) {
    const bool is_about_elections = !possibility.obstacle || possibility.obstacle->kind == Obstacle::Kind::NoElection ||
                                    possibility.obstacle->kind == Obstacle::Kind::NoEnding;
    if (!is_about_elections || plain_obstacle(logs)) return {};
    const auto search = [](const Logs& other, int extra_leaders) {
        return StateSearches({other}).search({extra_leaders, kFullEffort / 30}).result;
    };
    Caveats caveats{.needs_hidden_term = possibility.run && search(logs, 0) == SearchResult::Impossible};
    if (possibility.obstacle) {
        Logs more = logs;
        while (!caveats.enough_nodes && more.size() < raft::kMaxNodes) {
            more.emplace_back();
            if (search(more, /*extra_leaders=*/0) == SearchResult::Found) caveats.enough_nodes = more.size();
        }
    }
    if (!possibility.run) return caveats;

    // A node that still leads its current term can append an entry of that term.
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (logs[node].current_term.value_or(0) == 0 || logs[node].is_down) continue;
        Logs appended = logs;
        appended[node].terms.push_back(*logs[node].current_term);
        if (plain_obstacle(appended) || safe_entry_count(appended) >= safe_entry_count(logs)) continue;
        if (search(appended, /*extra_leaders=*/2) == SearchResult::Found) {
            caveats.old_leader = node;
            break;
        }
    }
    return caveats;
}

} // namespace practice::inline abi

namespace practice::inline abi::detail {

Possibility possibility_for_quiz(const Logs& logs, std::size_t effort) {
    if (const auto obstacle = plain_obstacle(logs)) return {std::nullopt, obstacle};
    return StateSearches({logs}).find_run_or_obstacle(effort);
}

bool may_have_obstacle(const Logs& logs, std::size_t effort) {
    if (plain_obstacle(logs)) return true;
    return StateSearches({logs}).search({kUnlimitedLeaders, effort / kExtraLeaders.size()}).result ==
           SearchResult::Impossible;
}

} // namespace practice::inline abi::detail
