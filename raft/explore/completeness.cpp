#include "raft/explore/completeness.h"

#include <algorithm>

namespace explore::inline abi {
namespace {

using raft::Rule;

// A proof is still possible if these rules are disabled. A node then still writes each index at most once in a term,
// and the entries that it applies stay in its log until the end of the step. The search relies on that to tell entries
// apart.
constexpr raft::RuleSet kCoveredRules{// clang-format off
    Rule::StepDownOnHigherTerm, Rule::ApplyWhatIsCommitted, Rule::StartElectionOnTimeout, Rule::VoteOnlyInCurrentTerm,
    Rule::VoteOncePerTerm, Rule::VoteOnlyIfUpToDate, Rule::LeadWithMajority, Rule::FollowLeaderOfThisTerm,
    Rule::HeartbeatWhenDue, Rule::AppendRequestOnce, Rule::AppendOnlyFromCurrentTerm, Rule::AppendOnlyIfPreviousMatches,
    Rule::RemoveConflicts, Rule::AppendMissing, Rule::CommitWhatLeaderCommitted, Rule::CountOnlyCurrentReplies,
    Rule::MatchWhatIsAcknowledged, Rule::BackUpOnMismatch, Rule::CommitOnlyOnMajority, Rule::CommitOnlyCurrentTerm,
    Rule::ChangeOneAtATime, Rule::CommitBeforeChange, Rule::CatchUpBeforeVoting};
// clang-format on

bool is_correct(const SearchTask& task) {
    return task.start.config.options.is_correct_raft() && task.faults.empty();
}

bool covers_options(const SearchTask& task) {
    const raft::Options options = sim::effective_options(task.start.config);
    // This binding stops compiling when raft::Options gets a new field. Add the field here, and make this function
    // return false for those of its values that the search does not handle.
    [[maybe_unused]] const auto& [nodes, replicate, back_up, max_entries, snapshot_every, snapshot_parts, slow_disk,
                                  disabled_rules, extensions, members, heartbeats_in_timeout, mistakes,
                                  undermined_rules] = options;
    raft::RuleSet covered{Rule::BeginTermWithNoOp, Rule::SendWhileWriting, Rule::CheckQuorum};
    // The search sends no ReadIndex reads. In a correct cluster it misses nothing by that: such a read makes the leader
    // append an entry or send AppendEntries, as the search's writes and heartbeats do. With CheckQuorum a heartbeat is
    // no substitute, because it also brings the next quorum check closer.
    if (is_correct(task) && !extensions.contains(Rule::CheckQuorum)) covered.insert(Rule::ReadIndex);
    const auto is_covered = [](sim::StorageFault fault) {
        return fault == sim::StorageFault::LostVote || fault == sim::StorageFault::LostEntry;
    };
    // A slow server may join after ten rounds of catching up, but the search does not count rounds. Each round needs a
    // new entry, so that matters only if the bounds leave space for ten entries after the committed ones.
    constexpr raft::Index kRoundsToJoin = 10;
    const bool has_space_for_all_rounds = task.bounds.log >= task.start.committed.index + kRoundsToJoin;
    if (task.bounds.changes && has_space_for_all_rounds) return false;
    // A state stores two equal messages as one. Without duplicates, a delivery removes that one, so the search would
    // miss the runs in which both arrive.
    if (!task.allowed.duplicates) return false;

    const bool covers_extensions = extensions.without(covered).empty();
    const bool covers_rules = disabled_rules.without(kCoveredRules).empty() && undermined_rules.empty();
    const bool covers_mistakes = mistakes.with(raft::MistakeInfo::AllowsProof) == mistakes;
    return covers_extensions && covers_rules && covers_mistakes && std::ranges::all_of(task.faults, is_covered);
}

bool covers_start(const SearchTask& task) {
    const auto has_nothing_pending = [](const sim::Server& server) {
        return !server.paused && server.node.target_members.empty();
    };
    // Without a goal, the search checks safety. For that it needs an unbroken past with all entries committed so far.
    const bool knows_past = !task.past.is_broken && task.past.committed.last_index() >= task.start.committed.index;
    return !task.past.has_forced_steps && (task.goal || knows_past) &&
           std::ranges::all_of(task.start.servers, has_nothing_pending);
}

// A visitor of conditions. Each overload returns whether the search varies everything on which its condition depends.
struct CoversGoal {
    const SearchTask& task;
    // Unless the goal asks for stopped nodes, a node restarts in the move in which it crashes.
    bool skips_stopped_nodes = task.bounds.crashes && !traits_of(task.goal).needs_stopped_nodes;
    bool is_negated = false;  // the visit is inside an odd number of `Not` conditions
    bool has_values = false;  // a visited condition names the value of a state machine
    bool has_entries = false; // a visited condition names log entries

    // The search never pauses a node, but a pause can change which node counts as the leader. So groups that are
    // defined by the leader are not covered. Nor is a majority if the members may change, because a pause could then
    // change whose configuration defines it.
    bool covers(const lesson::Group& group) const {
        using enum lesson::Group::Kind;
        if (group.kind == Running) return !skips_stopped_nodes;
        if (group.kind == Majority) return !task.may_change_members();
        return group.kind == Named || group.kind == All;
    }
    bool covers(const std::vector<lesson::Condition>& parts) {
        return std::ranges::all_of(parts, [this](const lesson::Condition& part) { return std::visit(*this, part); });
    }

    bool operator()(const lesson::NodesAre& nodes) {
        // This binding stops compiling when lesson::NodesAre gets a new field. Add the field here, and return false
        // if it is set and the search does not vary it.
        [[maybe_unused]] const auto& [group, up, paused, role, term, voted_for, value, commit, min_commit,
                                      min_last_index, uncommitted, votes, log, has_entry] = nodes;
        has_values |= value.has_value();
        has_entries |= log || has_entry;
        const auto is_write = [](const raft::Entry& entry) { return raft::has_number(entry.command.op); };
        // A stopped node has no value and is not a follower, but a restarted node has a value and is one. So the
        // negation of such a condition may hold only between a crash and the restart.
        const bool fails_while_stopped = value || role == raft::Role::Follower;
        const bool needs_stopped_node = is_negated && fails_while_stopped;
        if (needs_stopped_node && skips_stopped_nodes) return false;
        const bool names_only_writes =
            (!has_entry || is_write(has_entry->entry)) && (!log || std::ranges::all_of(log->entries, is_write));
        return covers(group) && !paused.has_value() && names_only_writes;
    }
    bool operator()(const lesson::RoleCount& count) const {
        return count.role != raft::Role::Follower || !skips_stopped_nodes;
    }
    bool operator()(const lesson::LogsAgree& logs) const { return covers(logs.group) && is_correct(task); }
    bool operator()(const lesson::AllOf& all) { return covers(all.parts); }
    bool operator()(const lesson::AnyOf& any) { return covers(any.parts); }
    bool operator()(const lesson::Not& negation) {
        is_negated = !is_negated;
        const bool is_covered = covers(negation.part);
        is_negated = !is_negated;
        return is_covered;
    }
    bool operator()(const auto&) const { return false; } // all other conditions
};

// Requires a task with a goal.
bool covers_goal(const SearchTask& task) {
    CoversGoal goal{task};
    if (!std::visit(goal, *task.goal)) return false;
    if (!goal.has_values) return true;
    // To reach a value, the search writes a SET of it, although a real client could also get there with an ADD. The SET
    // can replace that ADD unless the goal also names entries, or a flaw lets the nodes apply different entries.
    return !goal.has_entries && is_correct(task);
}

} // namespace

std::optional<ProofGap> proof_gap_of(const SearchTask& task) {
    if (task.goal && !covers_goal(task)) return ProofGap::Goal;
    if (task.start.config.options.extensions.has_any({Rule::DisregardCandidates, Rule::PreVote, Rule::ReadByLease}))
        return ProofGap::Timing;
    if (!covers_options(task)) return ProofGap::Options;
    if (!covers_start(task)) return ProofGap::Start;
    return std::nullopt;
}

} // namespace explore::inline abi
