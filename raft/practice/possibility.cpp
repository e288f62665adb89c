#include "raft/practice/possibility.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "raft/explore/tables.h"

namespace practice {
RAFTARIUM_ABI_BEGIN
namespace {

// --- The tree of logs ---

using LogId = std::size_t; // 0 is the empty log

class LogSet {
  public:
    LogSet() = default;
    explicit LogSet(LogId log) { insert(log); }

    void insert(LogId log) { words_[log / 64] |= std::uint64_t{1} << log % 64; }
    bool contains(LogId log) const { return (words_[log / 64] >> log % 64 & 1U) != 0; }
    bool empty() const {
        return std::apply([](auto... words) { return (words | ...) == 0; }, words_);
    }
    LogSet intersection_with(const LogSet& other) const {
        LogSet result;
        for (std::size_t i = 0; i < words_.size(); ++i)
            result.words_[i] = words_[i] & other.words_[i];
        return result;
    }
    LogSet without(const LogSet& other) const {
        LogSet result;
        for (std::size_t i = 0; i < words_.size(); ++i)
            result.words_[i] = words_[i] & ~other.words_[i];
        return result;
    }
    std::uint64_t hash() const {
        return std::apply([](auto... words) { return explore::hash_of(words...); }, words_);
    }
    // Requires a set that is not empty.
    LogId first() const {
        LogId log = 0;
        while (!contains(log))
            ++log;
        return log;
    }

    friend bool operator==(const LogSet& a, const LogSet& b) { return a.without(b).empty() && b.without(a).empty(); }

  private:
    // There are two ids for each prefix of a given log: one for the prefix, and one for its unknown continuations.
    // Beyond the typed entries, there is the empty log, and one entry that ShortLogs keeps or caveats_of() appends.
    static constexpr std::size_t kMaxLogIds = 2 * (raft::kMaxNodes * kMaxEntries + 2);
    std::array<std::uint64_t, (kMaxLogIds + 63) / 64> words_{}; // one bit for each id
};

// Holds every prefix of the given logs; these are the visible logs. Each has a hidden log as a child, which stands for
// all its continuations with entries that were overwritten later. The child's id is the parent's plus visible_count().
class LogTree {
  public:
    struct Log {
        Terms terms;
        LogId parent = 0;
        LogSet extensions = {}; // the logs that begin with this one, itself included
        LogSet voters = {};     // the logs that are not more up to date
    };
    // A term that occurs in the given logs.
    struct KnownTerm {
        Term term = 0;
        LogId elected_with = 0; // the log of the term's leader at its election
        LogId log = 0;          // the same log with all entries of the term
    };

    explicit LogTree(const Logs& logs) : logs_(1) {
        for (const LogRow& row : logs)
            finals_.push_back(add(row.terms));
        std::ranges::sort(known_terms_, {}, &KnownTerm::term);
        visible_count_ = logs_.size();
        for (LogId log = 0; log < visible_count_; ++log) {
            // A hidden log votes as if it ended in the lowest possible term. As a candidate it gets every vote.
            Terms terms = logs_[log].terms;
            terms.push_back(terms.empty() ? 1 : terms.back() + 1);
            while (std::ranges::count(known_terms_, terms.back(), &KnownTerm::term) > 0)
                ++terms.back();
            logs_.push_back({std::move(terms), log});
        }
        for (LogId log = 0; log < logs_.size(); ++log) {
            logs_[0].extensions.insert(log);
            for (LogId prefix = log; prefix != 0; prefix = logs_[prefix].parent)
                logs_[prefix].extensions.insert(log);
            for (LogId other = 0; other < logs_.size(); ++other) {
                if (log >= visible_count_ || gets_vote(logs_[log].terms, logs_[other].terms))
                    logs_[log].voters.insert(other);
            }
        }
    }

    const Log& operator[](LogId log) const { return logs_[log]; }
    std::size_t visible_count() const { return visible_count_; }
    // Returns the logs whose last term is below `term`, and the empty log.
    LogSet ending_before(Term term) const {
        LogSet logs(0);
        for (LogId log = 1; log < logs_.size(); ++log) {
            if (logs_[log].terms.back() < term) logs.insert(log);
        }
        return logs;
    }
    LogId final_log(NodeId node) const { return finals_[node]; }
    const std::vector<KnownTerm>& known_terms() const { return known_terms_; }

    // A follower keeps its log, or takes any prefix of the leader's that its own does not begin with.
    LogSet after_replication(const LogSet& before, LogId leader_log) const {
        LogSet after = before;
        for (LogId prefix = leader_log; prefix != 0; prefix = logs_[prefix].parent) {
            if (!before.without(logs_[prefix].extensions).empty()) after.insert(prefix);
        }
        return after;
    }

  private:
    // Adds the log and those of its prefixes that are new. Returns the log's id.
    LogId add(const Terms& terms) {
        LogId log = 0;
        Terms prefix;
        for (const Term term : terms) {
            prefix.push_back(term);
            const auto child = static_cast<LogId>(std::ranges::find(logs_, prefix, &Log::terms) - logs_.begin());
            if (child == logs_.size()) {
                logs_.push_back({prefix, log});
                const auto known = std::ranges::find(known_terms_, term, &KnownTerm::term);
                if (known == known_terms_.end()) {
                    known_terms_.push_back({term, log, child});
                } else {
                    known->log = child;
                }
            }
            log = child;
        }
        return log;
    }

    std::vector<Log> logs_;
    std::size_t visible_count_ = 0;
    std::vector<LogId> finals_;
    std::vector<KnownTerm> known_terms_;
};

// --- The search ---

class LeaderSearch {
  public:
    enum class Result : std::uint8_t { Found, Impossible, GaveUp };
    // An extra leader is the leader of a term that no log shows. If their number is kUnlimited, the search is relaxed:
    // they may also append hidden entries. That covers more than Raft can do, so only Impossible is then reliable.
    static constexpr int kUnlimited = 1000;

    // With `limits_hidden_terms`, a hidden log gets no vote from a log of a later term. The search then proves more
    // logs impossible, but visits more states.
    LeaderSearch(const Logs& logs, const LogTree& tree, int extra_leaders, std::size_t effort,
                 bool limits_hidden_terms = false)
        : logs_(logs),
          tree_(tree),
          extra_leaders_(extra_leaders),
          effort_left_(effort),
          limits_hidden_terms_(limits_hidden_terms) {}

    Result run() {
        State start{.extra_leaders = extra_leaders_};
        start.logs.fill(LogSet(0));
        if (visit(start)) return Result::Found;
        return effort_left_ == 0 ? Result::GaveUp : Result::Impossible;
    }

    // How far the search got: the number of known terms, from the first on, for which it has elected leaders.
    std::size_t elected_count() const { return elected_count_; }

    // Requires Result::Found. Walks the path backwards from the given logs. A follower receives entries from a leader
    // only if it cannot have had the same log before that leader's election.
    std::vector<Leadership> leaderships() const {
        std::vector<LogId> present; // by node: its log at the point that the walk has reached
        for (NodeId node = 0; node < logs_.size(); ++node)
            present.push_back(tree_.final_log(node));
        std::vector<Leadership> result;
        for (auto step = path_.rbegin(); step != path_.rend(); ++step) {
            Leadership leadership{step->term, step->leader, step->voters, tree_[step->log].terms,
                                  std::vector<Index>(logs_.size())};
            for (NodeId node = 0; node < logs_.size(); ++node) {
                const LogSet& before = step->before[node];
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

  private:
    using LogSets = std::array<LogSet, raft::kMaxNodes>; // by node

    struct State {
        LogSets logs = {};
        std::size_t next_known = 0; // index into LogTree::known_terms
        Term next_term = 1;
        int extra_leaders = 0;                  // how many more may be elected
        std::map<LogId, Term> ends_before = {}; // for hidden logs: a term above those of all their entries
    };
    // One leadership: the leader wins with the log `elected_with`, and extends it to `log`.
    struct Step {
        Term term = 0;
        NodeId leader = 0;
        LogId elected_with = 0;
        LogId log = 0;
        raft::NodeSet voters = {};
        LogSets before = {};     // the logs that the nodes can have had in this election
        LogSet voting_logs = {}; // the logs that grant the leader a vote
    };

    // Returns whether the node can have been in this term, given its current term.
    bool reaches(NodeId node, Term term) const { return logs_[node].current_term.value_or(term) >= term; }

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
        return true;
    }

    bool is_goal(const State& state) const {
        for (NodeId node = 0; node < logs_.size(); ++node) {
            if (!state.logs[node].contains(tree_.final_log(node))) return false;
        }
        return true;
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
        if (!seen_.insert(hash).second) return false;
        elected_count_ = std::max(elected_count_, state.next_known);

        const std::vector<LogTree::KnownTerm>& known = tree_.known_terms();
        if (state.next_known == known.size()) return is_goal(state) || try_extra_leader(state);
        const LogTree::KnownTerm& next = known[state.next_known];
        State after = state;
        ++after.next_known;
        after.next_term = next.term + 1;
        // A node that still has the entries is the most plausible leader.
        for (const bool has_entries : {true, false}) {
            for (NodeId node = 0; node < logs_.size(); ++node) {
                if (tree_[next.log].extensions.contains(tree_.final_log(node)) == has_entries &&
                    try_leader(after, {next.term, node, next.elected_with, next.log})) {
                    return true;
                }
            }
        }
        // An extra leader needs an unused term before the next known one.
        return state.next_term < next.term && try_extra_leader(state);
    }

    bool try_extra_leader(const State& state) {
        if (state.extra_leaders == 0) return false;
        const bool is_relaxed = extra_leaders_ == kUnlimited;
        State after = state;
        // The relaxed search stops counting terms after a few, so that it ends.
        constexpr Term kCountedTerms = 3;
        const Term last_known = state.next_known == 0 ? 0 : tree_.known_terms()[state.next_known - 1].term;
        if (!is_relaxed || state.next_term <= last_known + kCountedTerms) ++after.next_term;
        if (!is_relaxed) --after.extra_leaders;
        const std::size_t visible = tree_.visible_count();
        for (NodeId node = 0; node < logs_.size(); ++node) {
            if (!reaches(node, state.next_term)) continue;
            for (LogId log = 0; log < (is_relaxed ? 2 * visible : visible) && effort_left_ > 0; ++log) {
                if (!state.logs[node].contains(log)) continue;
                // A leader that appends nothing matters only if it gives some node a new possible log, or renews the
                // limit of its hidden log in `ends_before`.
                const auto gains = [&](const LogSet& set) { return tree_.after_replication(set, log) != set; };
                const bool adds_choices = std::ranges::any_of(std::span(state.logs).first(logs_.size()), gains);
                const bool renews_log = log >= visible && state.ends_before.contains(log);
                if ((adds_choices || renews_log) && try_leader(after, {state.next_term, node, log, log})) return true;
                // The leader appends hidden entries: `visible + log` is the hidden child of its log.
                if (is_relaxed && log < visible && try_leader(after, {state.next_term, node, log, visible + log}))
                    return true;
            }
        }
        return false;
    }

    // Continues the search with this leadership. It takes the voters that lose no possible log by voting, and branches
    // only over the others. `state` has the logs before the election, and the counters after it.
    bool try_leader(const State& state, Step step) {
        if (!state.logs[step.leader].contains(step.elected_with) || !reaches(step.leader, step.term)) return false;
        State after = state;
        const auto term_limit = state.ends_before.find(step.elected_with);
        step.voting_logs = term_limit == state.ends_before.end() ? tree_[step.elected_with].voters
                                                                 : tree_.ending_before(term_limit->second);
        if (limits_hidden_terms_ && step.log >= tree_.visible_count()) {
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
        if (missing_votes == 0) {
            path_.push_back(step);
            if (visit(after)) return true;
            path_.pop_back();
            return false;
        }
        for (; std::ssize(candidates) >= missing_votes && effort_left_ > 0; candidates = candidates.subspan(1)) {
            State with_voter = after;
            Step step_with_voter = step;
            add_voter(with_voter, step_with_voter, candidates.front());
            if (try_voters(with_voter, step_with_voter, candidates.subspan(1), missing_votes - 1)) return true;
        }
        return false;
    }

    static constexpr std::size_t kMaxDepth = 60; // of the recursion, which must fit a browser's stack

    const Logs& logs_;
    const LogTree& tree_;
    int extra_leaders_;
    std::size_t effort_left_;
    bool limits_hidden_terms_;
    std::set<std::uint64_t> seen_;
    std::vector<Step> path_;
    std::size_t elected_count_ = 0;
};

// Blames the election of this term. Each node is assumed to vote with its entries of earlier terms.
Obstacle obstacle_of_election(const Logs& logs, const LogTree& tree, const LogTree::KnownTerm& known) {
    const auto has_term = [&](const LogRow& row) { return std::ranges::count(row.terms, known.term) > 0; };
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
            .node = static_cast<NodeId>(std::ranges::find_if(logs, has_term) - logs.begin()),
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

// Logs that are short enough for the search. Longer ones begin with common entries of term 1 (see possibility_of),
// and the answer does not depend on how many of those there are.
class ShortLogs {
  public:
    explicit ShortLogs(Logs logs) : logs_(std::move(logs)) {
        for (const LogRow& row : logs_) {
            if (row.terms.size() > kMaxEntries + 1) omitted_ = std::max(omitted_, row.terms.size() - kMaxEntries - 1);
        }
        for (LogRow& row : logs_) {
            row.terms.erase(row.terms.begin(),
                            row.terms.begin() + static_cast<std::ptrdiff_t>(std::min(omitted_, row.terms.size())));
        }
    }

    const Logs& logs() const { return logs_; }

    // These two translate the results of a search back to the whole logs.
    Obstacle restored(Obstacle obstacle) const {
        if (obstacle.index > 0) obstacle.index += omitted_;
        return obstacle;
    }
    std::vector<Leadership> restored(std::vector<Leadership> leaderships) const {
        for (Leadership& leadership : leaderships) {
            if (leadership.log.empty() || leadership.log.front() != 1) continue;
            leadership.log.insert(leadership.log.begin(), omitted_, 1);
            for (Index& length : leadership.receives) {
                if (length > 0) length += omitted_;
            }
        }
        return leaderships;
    }

  private:
    Logs logs_;
    std::size_t omitted_ = 0;
};

bool ends_with(const PlayedRun& run, const Logs& logs) {
    return std::ranges::equal(run.logs, logs, [](const LogRow& played, const LogRow& given) {
        return played.terms == given.terms && (!given.current_term || played.current_term == given.current_term);
    });
}

} // namespace

Possibility possibility_of(const Logs& logs, std::size_t effort) {
    Possibility possibility = detail::possibility_for_quiz(logs, effort);
    if (possibility.is_possible().has_value()) return possibility;
    const ShortLogs shortened(logs);
    const LogTree tree(shortened.logs());
    LeaderSearch search(shortened.logs(), tree, LeaderSearch::kUnlimited, effort / 3, /*limits_hidden_terms=*/true);
    if (search.run() == LeaderSearch::Result::Impossible) {
        possibility.obstacle =
            shortened.restored(obstacle_of_elections(shortened.logs(), tree, search.elected_count()));
    }
    return possibility;
}

Caveats caveats_of(const Logs& logs, const Possibility& possibility) {
    const bool has_two_commands = possibility.obstacle && possibility.obstacle->kind == Obstacle::Kind::TwoCommands;
    if (has_two_commands || plain_obstacle(logs)) return {};
    const auto search = [](const Logs& other, int extra_leaders) {
        const ShortLogs shortened(other);
        return LeaderSearch(shortened.logs(), LogTree(shortened.logs()), extra_leaders, kFullEffort / 30).run();
    };
    Caveats caveats{.needs_hidden_term = possibility.run && search(logs, 0) == LeaderSearch::Result::Impossible};
    if (possibility.obstacle) {
        Logs more = logs;
        while (!caveats.enough_nodes && more.size() < raft::kMaxNodes) {
            more.emplace_back();
            if (search(more, /*extra_leaders=*/0) == LeaderSearch::Result::Found) caveats.enough_nodes = more.size();
        }
    }
    if (!possibility.run) return caveats;

    // A node that still leads its current term can append an entry of that term.
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (logs[node].current_term.value_or(0) == 0 || logs[node].is_down) continue;
        Logs appended = logs;
        appended[node].terms.push_back(*logs[node].current_term);
        if (plain_obstacle(appended) || safe_entry_count(appended) >= safe_entry_count(logs)) continue;
        if (search(appended, /*extra_leaders=*/2) == LeaderSearch::Result::Found) {
            caveats.old_leader = node;
            break;
        }
    }
    return caveats;
}

RAFTARIUM_ABI_END
} // namespace practice

namespace practice::detail {
RAFTARIUM_ABI_BEGIN

Possibility possibility_for_quiz(const Logs& logs, std::size_t effort) {
    if (const auto obstacle = plain_obstacle(logs)) return {std::nullopt, obstacle};
    const ShortLogs shortened(logs);
    const LogTree tree(shortened.logs());
    // Runs with few extra leaders are tried first. The attempt at a proof precedes the expensive searches.
    constexpr std::array kExtraLeaders{0, 1, LeaderSearch::kUnlimited, 2, 3, 5};
    for (const int extra_leaders : kExtraLeaders) {
        LeaderSearch search(shortened.logs(), tree, extra_leaders, effort / kExtraLeaders.size());
        const LeaderSearch::Result result = search.run();
        if (extra_leaders == LeaderSearch::kUnlimited) {
            if (result == LeaderSearch::Result::Impossible) {
                return {std::nullopt,
                        shortened.restored(obstacle_of_elections(shortened.logs(), tree, search.elected_count()))};
            }
        } else if (result == LeaderSearch::Result::Found) {
            sim::Config config;
            config.options.nodes = static_cast<std::uint8_t>(logs.size());
            std::optional<PlayedRun> run = play_leaderships(config, shortened.restored(search.leaderships()), logs);
            if (run && ends_with(*run, logs)) return {std::move(run), std::nullopt};
        }
    }
    return {};
}

RAFTARIUM_ABI_END
} // namespace practice::detail
