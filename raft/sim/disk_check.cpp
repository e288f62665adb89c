#include "raft/sim/disk_check.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

namespace sim::inline abi {
namespace {

using raft::NodeId;
using raft::Rule;
using raft::Term;

// Each set lists the rules that a group of checks relies on. If one is disabled, those checks are skipped.
constexpr raft::RuleSet kNodeTermRules{Rule::StepDownOnHigherTerm};
constexpr raft::RuleSet kEntryTermRules{Rule::StepDownOnHigherTerm, Rule::AppendOnlyIfPreviousMatches,
                                        Rule::RemoveConflicts};
constexpr raft::RuleSet kVoteRules{Rule::StepDownOnHigherTerm, Rule::VoteOnlyInCurrentTerm, Rule::VoteOncePerTerm};
constexpr raft::RuleSet kSingleLeaderRules{
    Rule::StepDownOnHigherTerm, Rule::VoteOncePerTerm,  Rule::CountOnlyCurrentVotes, Rule::LeadWithMajority,
    Rule::AppendOnlyAsLeader,   Rule::ChangeOneAtATime, Rule::CommitBeforeChange};
constexpr raft::RuleSet kTermMajorityRules{Rule::VoteOnlyInCurrentTerm, Rule::VoteOnlyIfUpToDate,
                                           Rule::AppendOnlyFromCurrentTerm, Rule::AppendMissing};

// The entries of one term in one log.
struct TermEntries {
    Term term = 0;
    raft::Index first = 0;
    raft::Index last = 0;
    NodeId node = 0;
};

// Returns the runs of entries in all logs, sorted by term and then by node.
std::vector<TermEntries> entries_by_term(std::span<const raft::Disk> disks) {
    std::vector<TermEntries> runs;
    for (std::size_t node = 0; node < disks.size(); ++node) {
        raft::Index index = 0;
        Term term = 0;
        for (const raft::Entry& entry : disks[node].log.entries()) {
            ++index;
            if (index == 1 || entry.term != term) runs.push_back({entry.term, index, index, static_cast<NodeId>(node)});
            term = entry.term;
            runs.back().last = index;
        }
    }
    std::ranges::stable_sort(runs, {}, &TermEntries::term);
    return runs;
}

// Returns the first index at which both logs have the same term although they differ up to there, or 0.
raft::Index find_mismatch(const raft::Log& a, const raft::Log& b) {
    if (a == b) return 0;
    const auto entries = b.entries();
    auto other = entries.begin();
    bool same = true;
    raft::Index index = 0;
    for (const raft::Entry& entry : a.entries()) {
        if (other == entries.end()) return 0;
        ++index;
        same = same && entry == *other;
        if (!same && entry.term == (*other).term) return index;
        ++other;
    }
    return 0;
}

class DiskCheck {
  public:
    explicit DiskCheck(const Config& config)
        : disks_(config.disks),
          nodes_(config.options.nodes),
          broken_rules_(config.options.broken_rules()),
          has_custom_members_(
              !config.options.initial_members.empty() ||
              std::ranges::any_of(disks_, [](const raft::Disk& disk) { return disk.log.may_have_configuration(); })) {}

    std::optional<DiskProblem> find_problem() const {
        if (disks_.empty()) return std::nullopt;
        if (static_cast<int>(disks_.size()) != nodes_) return DiskProblem{.fault = DiskFault::WrongDiskCount};
        for (NodeId node = 0; node < nodes_; ++node) {
            if (auto problem = check_terms(node)) return problem;
        }
        for (NodeId node = 0; node < nodes_; ++node) {
            if (auto problem = check_vote(node)) return problem;
        }
        if (!are_enabled(kVoteRules)) return std::nullopt;
        if (auto problem = check_highest_term()) return problem;
        if (!are_enabled(kEntryTermRules) || !are_enabled(kSingleLeaderRules)) return std::nullopt;
        if (auto problem = check_log_matching()) return problem;
        return check_leaders();
    }

  private:
    bool are_enabled(raft::RuleSet needed) const { return !needed.has_any(broken_rules_); }

    std::optional<DiskProblem> check_terms(NodeId node) const {
        const raft::Disk& disk = disks_[node];
        if (disk.current_term > kMaxTerm) return DiskProblem{.fault = DiskFault::TermTooLarge, .node = node};
        Term highest_term = are_enabled({Rule::AppendOnlyAsLeader}) ? 1 : 0; // in term 0 no node leads
        raft::Index index = 0;
        for (const raft::Entry& entry : disk.log.entries()) {
            ++index;
            if (entry.term > kMaxTerm) return DiskProblem{DiskFault::TermTooLarge, node, index};
            if (entry.term < highest_term && are_enabled(kEntryTermRules))
                return DiskProblem{DiskFault::InvalidEntryTerm, node, index};
            highest_term = std::max(highest_term, entry.term);
        }
        if (index > 0 && highest_term > disk.current_term && are_enabled(kNodeTermRules))
            return DiskProblem{DiskFault::EntryNewerThanTerm, node, index};
        return std::nullopt;
    }

    std::optional<DiskProblem> check_vote(NodeId node) const {
        const raft::Disk& disk = disks_[node];
        const NodeId candidate = disk.voted_for;
        if (candidate == raft::kNobody) return std::nullopt;
        const auto make_problem = [&](DiskFault fault) {
            return DiskProblem{.fault = fault, .node = node, .other = candidate, .term = disk.current_term};
        };
        if (candidate >= nodes_) return make_problem(DiskFault::VoteForUnknownNode);
        if (!are_enabled(kVoteRules)) return std::nullopt;
        if (disk.current_term == 0) return make_problem(DiskFault::VoteInTermZero);
        const raft::Disk& other = disks_[candidate];
        if (other.current_term < disk.current_term) return make_problem(DiskFault::CandidateBehind);
        if (other.current_term == disk.current_term && other.voted_for != candidate)
            return make_problem(DiskFault::CandidateVotedOtherwise);
        return std::nullopt;
    }

    std::optional<DiskProblem> check_highest_term() const {
        const auto highest = std::ranges::max_element(disks_, {}, &raft::Disk::current_term);
        const Term term = highest->current_term;
        if (term == 0) return std::nullopt;
        for (NodeId node = 0; node < nodes_; ++node) {
            if (disks_[node].current_term == term && disks_[node].voted_for == node) return std::nullopt;
        }
        const auto node = static_cast<NodeId>(highest - disks_.begin());
        return DiskProblem{.fault = DiskFault::NoCandidate, .node = node, .term = term};
    }

    std::optional<DiskProblem> check_log_matching() const {
        for (NodeId a = 0; a < nodes_; ++a) {
            for (NodeId b = 0; b < a; ++b) {
                if (const raft::Index index = find_mismatch(disks_[a].log, disks_[b].log); index != 0)
                    return DiskProblem{.fault = DiskFault::LogsDiffer, .node = a, .index = index, .other = b};
            }
        }
        return std::nullopt;
    }

    // An entry proves that its term had a leader. Checks that each such term can have had exactly one, elected by a
    // majority.
    std::optional<DiskProblem> check_leaders() const {
        const std::vector<TermEntries> runs = entries_by_term(disks_);
        const auto differs = [](const TermEntries& a, const TermEntries& b) {
            return a.term == b.term && a.first != b.first;
        };
        if (const auto conflict = std::ranges::adjacent_find(runs, differs); conflict != runs.end()) {
            const TermEntries& other = *std::next(conflict);
            return DiskProblem{
                .fault = DiskFault::TwoLeaders, .node = other.node, .index = other.first, .other = conflict->node};
        }
        if (!are_enabled(kTermMajorityRules) || has_custom_members_) return std::nullopt;
        for (const TermEntries& run : runs) {
            const auto reached = static_cast<int>(
                std::ranges::count_if(disks_, [&](const raft::Disk& disk) { return disk.current_term >= run.term; }));
            if (reached >= raft::majority_of(nodes_)) continue;
            return DiskProblem{.fault = DiskFault::TermWithoutMajority,
                               .node = run.node,
                               .index = run.first,
                               .term = run.term,
                               .reached = reached};
        }
        return std::nullopt;
    }

    std::span<const raft::Disk> disks_;
    const int nodes_;
    const raft::RuleSet broken_rules_;
    const bool has_custom_members_; // if so, a majority may be less than half of all nodes
};

class VoteCompleter {
  public:
    VoteCompleter(Config& config, raft::NodeSet known)
        : config_(config), disks_(config.disks), known_(known), entries_(entries_by_term(disks_)) {}

    void complete() {
        for (NodeId node = 0; node < disks_.size(); ++node) {
            if (has_received_vote(node)) vote(node, node);
        }
        const Term highest = std::ranges::max_element(disks_, {}, &raft::Disk::current_term)->current_term;
        for (NodeId node = 0; node < disks_.size(); ++node) {
            const Term term = disks_[node].current_term;
            if (known_.contains(node) || term == 0) continue;
            NodeId candidate = leader_of(term);
            if (candidate == raft::kNobody && term == highest && !has_candidate(term)) candidate = node;
            if (candidate != raft::kNobody) vote_for(candidate, term);
        }
    }

  private:
    void vote(NodeId node, NodeId candidate) {
        if (known_.contains(node)) return;
        disks_[node].voted_for = candidate;
        known_.insert(node);
    }

    bool has_received_vote(NodeId node) const {
        const Term term = disks_[node].current_term;
        return std::ranges::any_of(
            disks_, [&](const raft::Disk& disk) { return disk.voted_for == node && disk.current_term == term; });
    }

    bool has_candidate(Term term) const {
        for (NodeId node = 0; node < disks_.size(); ++node) {
            if (disks_[node].current_term == term && disks_[node].voted_for == node) return true;
        }
        return false;
    }

    std::span<const TermEntries> entries_of(Term term) const {
        const auto first = std::ranges::lower_bound(entries_, term, {}, &TermEntries::term);
        const auto end = std::ranges::upper_bound(entries_, term, {}, &TermEntries::term);
        return {first, end};
    }

    // Returns the node that still leads the term. Otherwise, among the nodes that have all entries of the term, returns
    // one that voted for itself in that term, or else the first that may have done so.
    NodeId leader_of(Term term) const {
        NodeId leader = initial_leader(config_, term);
        if (leader != raft::kNobody) return leader;
        std::pair<raft::Index, bool> best{0, false};
        for (const TermEntries& run : entries_of(term)) {
            const raft::Disk& disk = disks_[run.node];
            const bool voted = disk.current_term == term && disk.voted_for == run.node;
            if (!voted && disk.current_term == term && known_.contains(run.node)) continue;
            if (std::pair(run.last, voted) <= best) continue;
            best = {run.last, voted};
            leader = run.node;
        }
        return leader;
    }

    // Returns the term and index of the node's last entry before `term`, which say how up to date its log was (§5.4.1).
    raft::LogPosition last_entry_before(Term term, NodeId node) const {
        const raft::Log& log = disks_[node].log;
        const std::span<const TermEntries> term_entries = entries_of(term);
        const auto node_entries =
            std::find_if(term_entries.begin(), term_entries.end(), [&](const auto& run) { return run.node == node; });
        const raft::Index end = node_entries == term_entries.end() ? log.last_index() : node_entries->first - 1;
        return {log.term_at(end), end};
    }

    void vote_for(NodeId candidate, Term term) {
        const auto end = last_entry_before(term, candidate);
        for (NodeId node = 0; node < disks_.size(); ++node) {
            const bool may_vote = node == candidate || last_entry_before(term, node) <= end;
            if (disks_[node].current_term == term && may_vote) vote(node, candidate);
        }
    }

    const Config& config_;
    std::vector<raft::Disk>& disks_;
    raft::NodeSet known_;
    std::vector<TermEntries> entries_;
};

} // namespace

std::optional<DiskProblem> find_problem(const Config& config) {
    return DiskCheck(config).find_problem();
}

void complete_votes(Config& config, raft::NodeSet known) {
    if (!config.disks.empty()) VoteCompleter(config, known).complete();
}

} // namespace sim::inline abi
