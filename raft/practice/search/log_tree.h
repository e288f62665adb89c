// The logs that the search of possibility.h considers, as a tree of prefixes, and sets of them.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <tuple>
#include <vector>

#include "raft/explore/tables.h"
#include "raft/practice/cluster_state.h"

namespace practice::inline abi::detail {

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
    // A term that occurs in the given logs, or that a node still leads.
    struct KnownTerm {
        Term term = 0;
        LogId elected_with = 0; // the log of the term's leader at its election
        LogId log = 0;          // the same log with all entries of the term
        NodeId sitting_leader = raft::kNobody;
    };

    // Each leader must have all entries of its term.
    explicit LogTree(const ClusterState& state) : logs_(1) {
        for (const LogRow& row : state.logs)
            finals_.push_back(add(row.terms));
        for (NodeId node = 0; node < state.logs.size(); ++node) {
            if (state.state_of(node).is_leader) add_sitting_leader(node, *state.logs[node].current_term);
        }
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
    void add_sitting_leader(NodeId node, Term term) {
        const auto known = std::ranges::find(known_terms_, term, &KnownTerm::term);
        if (known == known_terms_.end()) {
            known_terms_.push_back({term, finals_[node], finals_[node], node});
        } else {
            known->sitting_leader = node;
        }
    }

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

} // namespace practice::inline abi::detail
