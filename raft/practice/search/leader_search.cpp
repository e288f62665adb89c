#include "raft/practice/search/leader_search.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <utility>

namespace practice::inline abi::detail {
namespace {

class LeaderSearch {
  public:
    LeaderSearch(const ClusterState& state, const LogTree& tree, const CommitGoal& goal, const SearchOptions& options)
        : logs_(state.logs),
          tree_(tree),
          commits_(state, tree, goal, options.extra_leaders == kUnlimitedLeaders),
          options_(options),
          effort_left_(options.effort) {
        for (NodeId node = 0; node < logs_.size(); ++node)
            term_limits_[node] = term_limit(state, node);
    }

    SearchOutcome run() {
        using enum SearchOutcome::Result;
        State start{.extra_leaders = options_.extra_leaders};
        start.logs.fill(LogSet(0));
        const bool is_found = visit(start);
        SearchOutcome outcome{.elected_count = elected_count_, .visited_count = options_.effort - effort_left_};
        if (is_found) {
            outcome.result = Found;
        } else if (effort_left_ > 0) {
            outcome.result = Impossible;
        }
        return outcome;
    }

  private:
    using LogSets = std::array<LogSet, raft::kMaxNodes>; // by node

    struct State {
        LogSets logs = {};
        std::size_t next_known = 0; // index into LogTree::known_terms
        Term next_term = 1;
        int extra_leaders = 0;                  // how many more may be elected
        std::map<LogId, Term> ends_before = {}; // for hidden logs: a term above those of all their entries
        CommitFlow::State commits = {};
    };
    // One leadership: the leader wins with the log `elected_with`, and extends it to `log`.
    struct Step {
        Term term = 0;
        NodeId leader = 0;
        LogId elected_with = 0;
        LogId log = 0;
        raft::NodeSet voters = {};
        LogSets before = {};                       // the logs that the nodes can have had in this election
        LogSet voting_logs = {};                   // the logs that grant the leader a vote
        const LogTree::KnownTerm* known = nullptr; // nullptr for an extra leader
        Index commits = 0;                         // the leader commits up to here; 0: nothing
        CommitFlow::State commits_before = {};
    };

    bool is_relaxed() const { return options_.extra_leaders == kUnlimitedLeaders; }
    bool reaches(NodeId node, Term term) const { return term_limits_[node] >= term; }

    // Walks the path backwards from the given logs. A follower receives entries from a leader only if it cannot have
    // had the same log before that leader's election.
    std::vector<Leadership> leaderships() const {
        std::vector<LogId> present; // by node: its log at the point that the walk has reached
        for (NodeId node = 0; node < logs_.size(); ++node)
            present.push_back(tree_.final_log(node));
        std::array<Index, raft::kMaxNodes> needed = commits_.goal().commit_indexes;
        std::vector<Leadership> result;
        for (auto step = path_.rbegin(); step != path_.rend(); ++step) {
            Leadership leadership{step->term, step->leader, step->voters, tree_[step->log].terms,
                                  std::vector<Index>(logs_.size())};
            leadership.still_leads = step->known != nullptr && step->known->sitting_leader == step->leader;
            leadership.commit_plan = commit_plan_of(*step, needed);
            for (NodeId node = 0; node < logs_.size(); ++node) {
                LogSet before = step->before[node];
                // The engine tells a follower to commit only a part of the leader's older entries if it sends them.
                const Index learned = leadership.commit_plan.learns[node];
                if (learned > 0 && learned <= tree_[step->elected_with].terms.size()) {
                    const LogSet lacking = before.without(commits_.logs_with(learned));
                    if (!lacking.empty() && commits_.logs_with(learned).contains(present[node]) &&
                        tree_[present[node]].extensions.contains(step->log))
                        before = lacking;
                }
                if (node == step->leader) {
                    present[node] = before.first();
                } else if (!before.contains(present[node])) {
                    leadership.receives[node] = tree_[present[node]].terms.size();
                    present[node] = before.without(tree_[present[node]].extensions).first();
                }
            }
            result.insert(result.begin(), std::move(leadership));
        }
        return result;
    }

    // `needed` has the commit index that each node needs after the step, and becomes what it needs before. A node
    // learns its commit index from the first leader that can tell it.
    CommitPlan commit_plan_of(const Step& step, std::array<Index, raft::kMaxNodes>& needed) const {
        CommitPlan plan{.commits = step.commits};
        if (needed[step.leader] > step.commits) plan.inherits = needed[step.leader];
        for (NodeId node = 0; node < logs_.size(); ++node) {
            if (node == step.leader || needed[node] == 0) continue;
            if (needed[node] <= step.commits_before.known[node]) {
                plan.keeps.insert(node);
                continue;
            }
            plan.learns[node] = std::exchange(needed[node], 0);
            if (plan.learns[node] > step.commits) plan.inherits = std::max(plan.inherits, plan.learns[node]);
        }
        needed[step.leader] = plan.inherits;
        return plan;
    }

    // Returns false if some node can no longer get its final log.
    bool is_promising(const State& state) const {
        const auto later_terms = std::span(tree_.known_terms()).subspan(state.next_known);
        for (NodeId node = 0; node < logs_.size(); ++node) {
            const LogId goal = tree_.final_log(node);
            const LogSet& sources = tree_[goal].extensions; // a leader with such a log can send the goal
            const auto contains_source = [&](const LogSet& set) { return !set.intersection_with(sources).empty(); };
            const bool may_get_goal =
                state.logs[node].contains(goal) ||
                std::ranges::any_of(later_terms,
                                    [&](const LogTree::KnownTerm& known) { return sources.contains(known.log); }) ||
                (goal != 0 && state.extra_leaders > 0 && std::ranges::any_of(state.logs, contains_source));
            const bool has_lost_empty_log = goal == 0 && !state.logs[node].contains(0); // no leader empties a log
            if (!may_get_goal || has_lost_empty_log) return false;
        }
        return !commits_.matters() || commits_.is_promising(state.commits, state.next_term);
    }

    bool is_goal(const State& state) const {
        for (NodeId node = 0; node < logs_.size(); ++node) {
            if (!state.logs[node].contains(tree_.final_log(node))) return false;
        }
        return commits_.is_goal(state.commits);
    }

    // Searches depth first. Returns whether the given logs can be reached; path_ then holds the elections.
    bool visit(const State& state) {
        if (path_.size() >= kMaxDepth) effort_left_ = 0; // gives up the whole search
        if (effort_left_ == 0) return false;
        --effort_left_;
        if (!is_promising(state)) return false;
        std::uint64_t hash = explore::hash_of(state.next_known, state.next_term, state.extra_leaders);
        for (NodeId node = 0; node < logs_.size(); ++node)
            hash = explore::hash_of(hash, state.logs[node].hash());
        for (const auto& [log, term] : state.ends_before)
            hash = explore::hash_of(hash, log, term);
        if (commits_.matters()) hash = explore::hash_of(hash, state.commits.hash());
        if (!seen_.insert(hash).second) return false;
        elected_count_ = std::max(elected_count_, state.next_known);

        const std::vector<LogTree::KnownTerm>& known = tree_.known_terms();
        if (state.next_known == known.size()) {
            return (is_goal(state) && (!options_.is_last || options_.is_last(leaderships()))) ||
                   try_extra_leader(state);
        }
        const LogTree::KnownTerm& next = known[state.next_known];
        State after = state;
        ++after.next_known;
        after.next_term = next.term + 1;
        // A node that still has the entries is the most plausible leader.
        for (const bool has_entries : {true, false}) {
            for (NodeId node = 0; node < logs_.size(); ++node) {
                if (next.sitting_leader != raft::kNobody && node != next.sitting_leader) continue;
                const Step step{.term = next.term,
                                .leader = node,
                                .elected_with = next.elected_with,
                                .log = next.log,
                                .known = &next};
                if (tree_[next.log].extensions.contains(tree_.final_log(node)) == has_entries &&
                    try_leader(after, step))
                    return true;
            }
        }
        // An extra leader needs an unused term before the next known one.
        return state.next_term < next.term && try_extra_leader(state);
    }

    bool try_extra_leader(const State& state) {
        if (state.extra_leaders == 0) return false;
        State after = state;
        // The relaxed search stops counting terms after a few, so that it ends.
        constexpr Term kCountedTerms = 3;
        const Term last_known = state.next_known == 0 ? 0 : tree_.known_terms()[state.next_known - 1].term;
        if (!is_relaxed() || state.next_term <= last_known + kCountedTerms) ++after.next_term;
        if (!is_relaxed()) --after.extra_leaders;
        const std::size_t visible = tree_.visible_count();
        for (NodeId node = 0; node < logs_.size(); ++node) {
            if (!reaches(node, state.next_term)) continue;
            const bool informs = commits_.matters() && informs_others(state, node);
            for (LogId log = 0; log < (is_relaxed() ? 2 * visible : visible) && effort_left_ > 0; ++log) {
                if (!state.logs[node].contains(log)) continue;
                // A leader that appends nothing matters only if it gives some node a new possible log or commit index,
                // or renews the limit of its hidden log in `ends_before`.
                const auto gains = [&](const LogSet& set) { return tree_.after_replication(set, log) != set; };
                const bool adds_choices = std::ranges::any_of(std::span(state.logs).first(logs_.size()), gains);
                const bool renews_log = log >= visible && state.ends_before.contains(log);
                if ((adds_choices || renews_log || informs) && try_leader(after, {state.next_term, node, log, log}))
                    return true;
                // The leader appends hidden entries: `visible + log` is the hidden child of its log.
                if (is_relaxed() && log < visible && try_leader(after, {state.next_term, node, log, visible + log}))
                    return true;
            }
        }
        return false;
    }

    // Returns whether some node can learn a higher commit index if this one is the next leader.
    bool informs_others(const State& state, NodeId leader) const {
        const CommitFlow::State after = commits_.after(state.commits, {leader, state.next_term, !is_relaxed()}, 0);
        return !std::ranges::equal(after.known, state.commits.known, std::less_equal());
    }

    // Continues the search with this leadership. It takes the voters that lose no possible log by voting, and branches
    // only over the others. `state` has the logs before the election, and the counters after it.
    bool try_leader(const State& state, Step step) {
        if (!state.logs[step.leader].contains(step.elected_with) || !reaches(step.leader, step.term)) return false;
        if (!commits_.logs_with(state.commits.committed).contains(step.elected_with)) return false;
        State after = state;
        const auto term_limit = state.ends_before.find(step.elected_with);
        step.voting_logs = term_limit == state.ends_before.end() ? tree_[step.elected_with].voters
                                                                 : tree_.ending_before(term_limit->second);
        if (options_.limits_hidden_terms && step.log >= tree_.visible_count()) {
            after.ends_before.erase(step.log);
            if (state.next_known < tree_.known_terms().size())
                after.ends_before[step.log] = tree_.known_terms()[state.next_known].term;
        }
        step.before = state.logs;
        step.before[step.leader] = LogSet(step.elected_with);
        after.logs[step.leader] = LogSet(step.log);
        int missing_votes = raft::majority_of(static_cast<int>(logs_.size())) - 1;
        std::vector<NodeId> costly; // voters for which the vote rules out some of their possible logs
        for (NodeId node = 0; node < logs_.size(); ++node) {
            if (node == step.leader || !reaches(node, step.term)) continue;
            after.logs[node] = tree_.after_replication(state.logs[node], step.log);
            const LogSet as_voter = state.logs[node].intersection_with(step.voting_logs);
            if (as_voter.empty() || missing_votes == 0) continue;
            if (tree_.after_replication(as_voter, step.log) != after.logs[node]) {
                costly.push_back(node);
                continue;
            }
            add_voter(after, step, node);
            --missing_votes;
        }
        return try_voters(after, step, costly, missing_votes);
    }

    void add_voter(State& after, Step& step, NodeId node) const {
        step.voters.insert(node);
        step.before[node] = step.before[node].intersection_with(step.voting_logs);
        after.logs[node] = tree_.after_replication(step.before[node], step.log);
    }

    // Continues the search with each way to choose the `missing_votes` voters among `candidates`.
    bool try_voters(const State& after, const Step& step, std::span<const NodeId> candidates, int missing_votes) {
        if (missing_votes == 0) return commits_.matters() ? try_commits(after, step) : visit_after(step, after);
        for (; std::ssize(candidates) >= missing_votes && effort_left_ > 0; candidates = candidates.subspan(1)) {
            State with_voter = after;
            Step step_with_voter = step;
            add_voter(with_voter, step_with_voter, candidates.front());
            if (try_voters(with_voter, step_with_voter, candidates.subspan(1), missing_votes - 1)) return true;
        }
        return false;
    }

    // Continues the search with each commit that the leader may make, and without any.
    bool try_commits(const State& after, Step step) {
        step.commits_before = after.commits;
        const CommitFlow::Election election{step.leader, step.term, step.known != nullptr || !is_relaxed()};
        const std::vector<Index> choices =
            step.known == nullptr ? std::vector<Index>{0} : commits_.commits_to_try(after.commits, *step.known);
        for (const Index index : choices) {
            State committed = after;
            committed.commits = commits_.after(after.commits, election, index);
            for (NodeId node = 0; node < logs_.size(); ++node) {
                if (reaches(node, step.term))
                    committed.logs[node] = after.logs[node].intersection_with(commits_.logs_after_commit(node, index));
            }
            step.commits = index;
            if (visit_after(step, committed)) return true;
        }
        return false;
    }

    bool visit_after(const Step& step, const State& after) {
        path_.push_back(step);
        if (visit(after)) return true;
        path_.pop_back();
        return false;
    }

    static constexpr std::size_t kMaxDepth = 60; // of the recursion, which must fit a browser's stack

    const Logs& logs_;
    const LogTree& tree_;
    CommitFlow commits_;
    SearchOptions options_;
    std::size_t effort_left_;
    std::array<Term, raft::kMaxNodes> term_limits_{};
    std::set<std::uint64_t> seen_;
    std::vector<Step> path_;
    std::size_t elected_count_ = 0;
};

} // namespace

SearchOutcome search_leaderships(const ClusterState& state, const LogTree& tree, const CommitGoal& goal,
                                 const SearchOptions& options) {
    return LeaderSearch(state, tree, goal, options).run();
}

ShortState::ShortState(ClusterState state) : state_(std::move(state)) {
    for (const LogRow& row : state_.logs) {
        if (row.terms.size() > kMaxEntries + 1) omitted_ = std::max(omitted_, row.terms.size() - kMaxEntries - 1);
    }
    for (LogRow& row : state_.logs) {
        row.terms.erase(row.terms.begin(),
                        row.terms.begin() + static_cast<std::ptrdiff_t>(std::min(omitted_, row.terms.size())));
    }
    // The first entry that remains stands for the omitted ones too.
    for (NodeId node = 0; node < state_.states.size(); ++node) {
        std::optional<Index>& index = state_.states[node].commit_index;
        if (index.value_or(0) == 0) continue;
        if (*index <= omitted_ + 1) early_commit_indexes_[node] = *index;
        index = std::max<Index>(*index, omitted_ + 1) - omitted_;
    }
}

// If the leader of term 1 has stopped among the omitted entries, nobody can know more than it does.
Index ShortState::restored_commit_bound(Index index) const {
    for (NodeId node = 0; index == 1 && node < state_.logs.size(); ++node) {
        if (state_.state_of(node).is_leader && state_.logs[node].current_term == 1U && early_commit_indexes_[node] > 0)
            return early_commit_indexes_[node];
    }
    return restored(index);
}

std::vector<Leadership> ShortState::restored(std::vector<Leadership> leaderships) const {
    const auto restore_commit_index = [&](Index& index, Index early) {
        index = index == 1 && early > 0 ? early : restored(index);
    };
    const Index highest_early = std::ranges::max(early_commit_indexes_);
    for (Leadership& leadership : leaderships) {
        if (leadership.log.empty() || leadership.log.front() != 1) continue;
        leadership.log.insert(leadership.log.begin(), omitted_, 1);
        for (Index& length : leadership.receives)
            length = restored(length);
        CommitPlan& plan = leadership.commit_plan;
        restore_commit_index(plan.inherits, early_commit_indexes_[leadership.leader]);
        restore_commit_index(plan.commits, highest_early);
        for (NodeId node = 0; node < raft::kMaxNodes; ++node)
            restore_commit_index(plan.learns[node], early_commit_indexes_[node]);
    }
    return leaderships;
}

} // namespace practice::inline abi::detail
