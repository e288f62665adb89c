#include "raft/step_check/transitions.h"

#include <algorithm>
#include <cstdint>

#include "raft/core/membership.h"
#include "raft/core/replication.h"

namespace step_check::inline abi {
namespace {

// --- Terms, votes and roles ---

constexpr std::array kElectionChecks{
    StepCheck{"current_term decreased",
              {},
              [](const ObservedStep& s) { return s.after.current_term >= s.before.current_term; }},
    StepCheck{"current_term changed without a cause",
              {},
              [](const ObservedStep& s) {
                  if (s.same_term()) return true;
                  if (s.timer_fired || s.starts_election())
                      return s.before.role != raft::Role::Leader && s.after.current_term == s.before.current_term + 1;
                  return s.message != nullptr && s.message->term == s.after.current_term;
              }},
    StepCheck{"a higher term did not make the node a follower",
              {raft::Rule::StepDownOnHigherTerm, raft::Rule::CountOnlyCurrentVotes},
              [](const ObservedStep& s) {
                  if (s.message == nullptr || s.message->term <= s.before.current_term || s.must_stay_unchanged())
                      return true;
                  return s.after.current_term == s.message->term && s.after.role == raft::Role::Follower;
              }},
    StepCheck{"the election timer fired but no election started",
              {raft::Rule::StartElectionOnTimeout},
              [](const ObservedStep& s) {
                  const bool requests_pre_votes =
                      s.is_enabled(raft::Rule::PreVote) && s.after.pre_votes.granted.contains(s.after.id);
                  return !s.timer_fired || s.before.role == raft::Role::Leader || s.starts_election() ||
                         requests_pre_votes;
              }},
    StepCheck{"a pre-vote request or a disregarded candidate changed the node",
              {},
              [](const ObservedStep& s) { return !s.must_stay_unchanged() || s.after == s.before; }},
    StepCheck{"an election started without a majority of pre-votes",
              {},
              [](const ObservedStep& s) {
                  if (!s.starts_election() || !s.is_enabled(raft::Rule::PreVote)) return true;
                  if (s.received<raft::TimeoutNow>() != nullptr) return true;
                  raft::NodeSet votes = s.timer_fired ? raft::NodeSet{} : s.before.pre_votes.granted;
                  votes.insert(s.after.id);
                  const auto* reply = s.received<raft::RequestPreVoteReply>();
                  if (reply != nullptr && reply->vote_granted && reply->request_term == s.before.current_term) {
                      votes.insert(s.message->from);
                  }
                  return s.after.configuration.quorum(votes).is_reached();
              }},
    StepCheck{"the node voted twice in one term",
              {raft::Rule::VoteOncePerTerm},
              [](const ObservedStep& s) {
                  return !s.same_term() || s.before.voted_for == raft::kNobody ||
                         s.after.voted_for == s.before.voted_for;
              }},
    StepCheck{"the node voted for a node that did not request a vote in this term",
              {raft::Rule::VoteOnlyInCurrentTerm, raft::Rule::StepDownOnHigherTerm},
              [](const ObservedStep& s) {
                  if (!s.casts_vote()) return true;
                  if (s.after.voted_for == s.after.id) return s.starts_election();
                  return s.received<raft::RequestVote>() != nullptr && s.message->from == s.after.voted_for &&
                         s.message->term == s.after.current_term;
              }},
    StepCheck{"the node voted for a candidate whose log is behind, or refused one whose log is up to date",
              {raft::Rule::VoteOnlyIfUpToDate, raft::Rule::VoteOncePerTerm, raft::Rule::VoteOnlyInCurrentTerm,
               raft::Rule::StepDownOnHigherTerm},
              [](const ObservedStep& s) {
                  const auto* request = s.received<raft::RequestVote>();
                  if (request == nullptr || s.message->term != s.after.current_term || s.disregards_candidate())
                      return true;
                  if (s.same_term() && s.before.voted_for != raft::kNobody) return true;
                  const raft::Log& voter_log = s.before.log;
                  const bool behind = request->last_log_term != voter_log.last_term()
                                          ? request->last_log_term < voter_log.last_term()
                                          : request->last_log_index < voter_log.last_index();
                  return behind == (s.after.voted_for == raft::kNobody);
              }},
    StepCheck{"the node became leader without a majority of votes",
              {raft::Rule::LeadWithMajority, raft::Rule::CountOnlyCurrentVotes},
              [](const ObservedStep& s) {
                  if (!s.becomes_leader()) return true;
                  raft::NodeSet votes;
                  if (s.same_term() && s.before.role == raft::Role::Candidate) votes = s.before.votes_granted;
                  if (!s.after.options.slow_disk || s.completes_write()) votes.insert(s.after.id);
                  const auto* reply = s.received<raft::RequestVoteReply>();
                  if (reply != nullptr && reply->vote_granted && s.message->term == s.after.current_term) {
                      votes.insert(s.message->from);
                  }
                  return s.after.configuration.quorum(votes).is_reached();
              }},
    StepCheck{"a vote was not counted",
              {},
              [](const ObservedStep& s) {
                  const auto* reply = s.received<raft::RequestVoteReply>();
                  if (reply == nullptr || !reply->vote_granted || s.before.role != raft::Role::Candidate) return true;
                  if (s.message->term != s.before.current_term || is_leader(s.after)) return true;
                  return s.after.votes_granted.contains(s.message->from) || s.is_removed();
              }},
    StepCheck{"a leader stepped down within its own term",
              {},
              [](const ObservedStep& s) {
                  return !s.same_term() || !is_leader(s.before) || is_leader(s.after) ||
                         (s.timer_fired && s.is_enabled(raft::Rule::CheckQuorum)) || s.is_removed();
              }},
    StepCheck{"CheckQuorum kept a leader without a majority, or deposed one with a majority",
              {},
              [](const ObservedStep& s) {
                  if (!s.checks_quorum()) return true;
                  raft::NodeSet answered = s.before.recently_active;
                  answered.insert(s.after.id);
                  return is_leader(s.after) == s.before.configuration.quorum(answered).is_reached();
              }},
    StepCheck{"a new leader did not initialize next_index and match_index",
              {},
              [](const ObservedStep& s) {
                  return !s.becomes_leader() || all_peers(s.after, [&](raft::NodeId peer) {
                      return s.after.next_index[peer] == s.before.log.last_index() + 1 &&
                             s.after.match_index[peer] == 0;
                  });
              }},
    StepCheck{"the node does not follow the leader of its term",
              {raft::Rule::FollowLeaderOfThisTerm, raft::Rule::StepDownOnHigherTerm},
              [](const ObservedStep& s) {
                  return !s.accepts_leader() ||
                         (s.after.role == raft::Role::Follower && s.after.leader == s.message->from);
              }},
};

} // namespace

std::string_view check_election(const ObservedStep& step) {
    return first_failure(kElectionChecks, step);
}

// --- The log ---

namespace {

// The log before and after a step, with the first index at which they differ.
struct LogChange {
    const ObservedStep& step;
    raft::Index first_changed;

    const raft::Log& before() const { return step.before.log; }
    const raft::Log& after() const { return step.after.log; }

    // Returns the last index without the entries of a membership change. These follow all other entries that the step
    // appends.
    raft::Index end_before_membership_entries() const {
        raft::Index end = after().last_index();
        if (!step.changes_members()) return end;
        const auto is_internal = [&](const raft::Entry& entry) {
            return entry.client == 0 && (entry.command.op == raft::Op::Members || entry.command.op == raft::Op::NoOp);
        };
        while (end > before().last_index() && is_internal(after().at(end)))
            --end;
        return end;
    }
    bool is_unchanged() const {
        return before().last_index() == after().last_index() && first_changed > after().last_index();
    }

    // Checks that the event is allowed to change the log in this way.
    std::string_view check_cause() const {
        if (is_unchanged()) return {};
        const raft::Node& node = step.after;
        if (step.received<raft::AppendEntries>() != nullptr) return {};
        const raft::Index end = end_before_membership_entries();
        if (end == before().last_index() && first_changed > end) return {};
        if (const auto* request = step.received<raft::InstallSnapshot>()) {
            const bool is_replaced = step.completes_snapshot() && after() == request->snapshot.covered();
            return is_replaced ? "" : "the log was not replaced entirely by a complete snapshot";
        }
        if (step.becomes_leader() && node.options.extensions.contains(raft::Rule::BeginTermWithNoOp)) {
            if (before().last_term() == node.current_term && is_unchanged()) return {};
            const raft::Entry no_op{node.current_term, {raft::Op::NoOp, 0}};
            const bool appended = end == before().last_index() + 1 && first_changed == end;
            return appended && after().at(first_changed) == no_op ? "" : "a term does not begin with one no-op";
        }
        const auto* request = step.received<raft::ClientRequest>();
        if (request == nullptr) return "the log changed without a cause";
        const bool is_read =
            step.receives_read() && step.is_enabled(raft::Rule::ReadIndex) && !raft::is_transferring(step.before);
        // A read appends a no-op, because it needs a committed entry of the leader's term.
        const raft::Entry entry =
            is_read ? raft::Entry{node.current_term, {raft::Op::NoOp, 0}}
                    : raft::Entry{node.current_term, request->command, request->client, request->request};
        if (end != before().last_index() + 1 || first_changed != end || after().at(first_changed) != entry) {
            return "a request is not appended as one entry of the current term";
        }
        return {};
    }

    // Checks steps 2 to 4 of the AppendEntries receiver in Figure 2.
    std::string_view check_merge() const {
        const auto* request = step.received<raft::AppendEntries>();
        if (request == nullptr) return {};
        if (!step.accepts_entries())
            return is_unchanged() ? "" : "entries were accepted despite a log or term mismatch";
        const auto entries = request->entries.entries();
        const raft::Index end = request->prev_log_index + entries.size();
        if (first_changed <= request->prev_log_index || after().last_index() < end) return "entries are missing";
        const std::size_t shared = raft::count_shared_entries(after(), *request);
        raft::Index index = request->prev_log_index + shared;
        for (const raft::Entry& entry : entries.without_first(shared)) {
            if (after().at(++index) != entry) return "an entry differs from the leader's";
        }
        // Entries after those that the leader sent are removed only if there is a conflict.
        const bool conflicts = first_changed <= std::min(end, before().last_index());
        const raft::Index last = conflicts ? end : std::max(end, before().last_index());
        return after().last_index() == last ? "" : "matching entries were removed, or conflicting ones kept";
    }

    std::string_view check_terms() const {
        for (raft::Index index = first_changed; index <= after().last_index(); ++index) {
            if (after().term_at(index) < after().term_at(index - 1)) return "the terms in the log decrease";
        }
        return after().last_term() <= step.after.current_term ? "" : "the log has a later term than the node";
    }
};

} // namespace

std::string_view check_log(const ObservedStep& step) {
    const bool has_consistency_rules = !kConsistencyRules.has_any(step.before.options.disabled_rules);
    const LogChange log{step, raft::first_difference(step.before.log, step.after.log)};
    if (step.remains_leader() && log.first_changed <= step.before.log.last_index())
        return "a leader overwrote or removed its own entries";
    if (has_consistency_rules && log.first_changed <= step.before.commit_index) return "a committed entry was removed";
    if (const auto error = log.check_cause(); !error.empty()) return error;
    if (has_consistency_rules) {
        if (const auto error = log.check_merge(); !error.empty()) return error;
    }
    return has_consistency_rules ? log.check_terms() : "";
}

// --- Commitment ---

namespace {

bool is_stored_by_majority(const raft::Node& leader, const raft::Configuration& configuration, raft::Index index) {
    raft::NodeSet nodes;
    for (raft::NodeId node = 0; node < leader.options.nodes; ++node) {
        if (leader.match_index[node] >= index) nodes.insert(node);
    }
    return configuration.quorum(nodes).is_reached();
}

// Returns the highest index that a majority stores. Uses a linear search, independently of the engine.
raft::Index highest_majority_index(const raft::Node& leader, const raft::Configuration& configuration) {
    raft::Index index = leader.log.last_index();
    while (index > 0 && !is_stored_by_majority(leader, configuration, index))
        --index;
    return index;
}

// The rules that the majority checks require. Without the membership rules, several configurations may take effect in
// one step.
constexpr raft::RuleSet kMajorityRules{raft::Rule::CommitOnlyOnMajority, raft::Rule::ChangeOneAtATime,
                                       raft::Rule::CommitBeforeChange, raft::Rule::CatchUpBeforeVoting};

// Checks of the commit index and of the leader's knowledge of its followers.
constexpr std::array kCommitmentChecks{
    StepCheck{"commit_index decreased",
              {},
              [](const ObservedStep& s) { return s.after.commit_index >= s.before.commit_index; }},
    StepCheck{"last_applied decreased",
              {},
              [](const ObservedStep& s) { return s.after.last_applied >= s.before.last_applied; }},
    StepCheck{"commit_index advanced without a cause",
              {},
              [](const ObservedStep& s) {
                  if (s.after.commit_index == s.before.commit_index) return true;
                  const bool appends = s.after.log.last_index() > s.before.log.last_index();
                  const bool may_gain_replica = appends || s.acknowledged() || s.completes_write();
                  if (is_leader(s.after)) return may_gain_replica;
                  return s.received<raft::AppendEntries>() != nullptr ||
                         s.received<raft::InstallSnapshot>() != nullptr ||
                         (s.changes_members() && may_gain_replica); // a removed leader steps down in the same step
              }},
    StepCheck{"a leader committed an entry that no majority stores", kMajorityRules,
              [](const ObservedStep& s) {
                  return !is_leader(s.after) || s.after.commit_index == s.before.commit_index ||
                         s.after.commit_index <= std::max(highest_majority_index(s.after, s.before.configuration),
                                                          highest_majority_index(s.after, s.after.configuration));
              }},
    StepCheck{"a leader committed by counting an entry of another term",
              {raft::Rule::CommitOnlyCurrentTerm},
              [](const ObservedStep& s) {
                  return !is_leader(s.after) || s.after.commit_index == s.before.commit_index ||
                         s.after.log.term_at(s.after.commit_index) == s.after.current_term;
              }},
    StepCheck{"a leader did not commit what a majority stores", kMajorityRules,
              [](const ObservedStep& s) {
                  if (!s.remains_leader() || s.after.match_index == s.before.match_index) return true;
                  // The new configuration may be smaller. Entries that a majority of it already stores are not
                  // committed until the next reply.
                  if (s.after.configuration_index > s.after.commit_index) return true;
                  const raft::Index stored = std::min(highest_majority_index(s.after, s.before.configuration),
                                                      highest_majority_index(s.after, s.after.configuration));
                  return s.after.commit_index >= stored || s.after.log.term_at(stored) != s.after.current_term;
              }},
    StepCheck{"a follower did not advance commit_index to min(leader_commit, last new entry)",
              [] {
                  raft::RuleSet set = kConsistencyRules;
                  set.insert(raft::Rule::CommitWhatLeaderCommitted);
                  return set;
              }(),
              [](const ObservedStep& s) {
                  const auto* request = s.received<raft::AppendEntries>();
                  if (request == nullptr) return true;
                  if (!s.accepts_entries()) return s.after.commit_index == s.before.commit_index;
                  const raft::Index expected_commit =
                      std::min(request->leader_commit, request->prev_log_index + request->entries.size());
                  return s.after.commit_index == std::max(s.before.commit_index, expected_commit);
              }},
    StepCheck{"a snapshot does not match the entries it covers, or its index decreased",
              {},
              [](const ObservedStep& s) {
                  if (s.after.snapshot == s.before.snapshot) return true;
                  if (s.after.snapshot.last_index() <= s.before.snapshot.last_index()) return false;
                  const auto* request = s.received<raft::InstallSnapshot>();
                  const bool installed = request != nullptr && s.after.snapshot == request->snapshot;
                  const bool due = s.snapshot_requested || s.after.options.snapshot_every != 0;
                  if (installed || !due) return installed;
                  // A leader that changes the members may commit more in the same step.
                  const raft::Index covered =
                      s.changes_members() ? s.after.snapshot.last_index() : s.after.last_applied;
                  raft::StateMachine machine = s.before.machine;
                  for (raft::Index index = s.before.last_applied + 1; index <= covered; ++index)
                      raft::apply(machine, s.after.log.at(index));
                  return s.after.snapshot == raft::Snapshot(s.after.log, covered, machine);
              }},
    StepCheck{"match_index decreased within a leader's term",
              {},
              [](const ObservedStep& s) {
                  return !s.remains_leader() || all_peers(s.after, [&](raft::NodeId peer) {
                      return s.after.match_index[peer] >= s.before.match_index[peer] ||
                             !raft::replicates_to(s.before, peer);
                  });
              }},
    StepCheck{"match_index is not what this follower acknowledged in this term",
              {raft::Rule::CountOnlyCurrentReplies, raft::Rule::MatchWhatIsAcknowledged},
              [](const ObservedStep& s) {
                  if (!s.remains_leader()) return true;
                  const auto stored = s.acknowledged();
                  const bool is_current_acknowledgment = stored && s.message->term == s.after.current_term;
                  return all_peers(s.after, [&](raft::NodeId peer) {
                      if (!raft::replicates_to(s.before, peer)) return true;
                      const raft::Index known = s.before.match_index[peer];
                      const raft::Index acknowledged_index = is_current_acknowledgment && s.message->from == peer
                                                                 ? std::min(*stored, s.after.log.last_index())
                                                                 : 0;
                      return s.after.match_index[peer] == std::max(known, acknowledged_index);
                  });
              }},
    StepCheck{"a rejection increased next_index, or a reply from another term or node changed it",
              {raft::Rule::CountOnlyCurrentReplies},
              [](const ObservedStep& s) {
                  if (!s.remains_leader()) return true;
                  const bool is_reply = s.received<raft::AppendEntriesReply>() != nullptr ||
                                        s.received<raft::InstallSnapshotReply>() != nullptr;
                  const bool is_current_reply = is_reply && s.message->term == s.after.current_term;
                  return all_peers(s.after, [&](raft::NodeId peer) {
                      if (!raft::replicates_to(s.before, peer)) return true;
                      if (!is_current_reply || s.message->from != peer)
                          return s.after.next_index[peer] == s.before.next_index[peer];
                      return s.acknowledged() || s.after.next_index[peer] <= s.before.next_index[peer];
                  });
              }},
};

} // namespace

std::string_view check_commitment(const ObservedStep& step) {
    return first_failure(kCommitmentChecks, step);
}

// --- Leadership transfer ---

namespace {

// Returns whether a leadership transfer was already in progress and this step does not request a new one.
bool continues_transfer(const ObservedStep& step) {
    return step.remains_leader() && raft::is_transferring(step.before) && !step.transfer_requested;
}

constexpr std::array kTransferChecks{
    StepCheck{
        "a node that is not the leader is transferring leadership",
        {},
        [](const ObservedStep& s) { return is_leader(s.after) || s.after.transfer == raft::LeadershipTransfer{}; }},
    StepCheck{"a leader started a transfer that was not requested",
              {},
              [](const ObservedStep& s) {
                  return s.transfer_requested || raft::is_transferring(s.before) || !raft::is_transferring(s.after);
              }},
    StepCheck{"a leader appended a request during a transfer",
              {raft::Rule::AppendRequestOnce},
              [](const ObservedStep& s) {
                  return !continues_transfer(s) || s.received<raft::ClientRequest>() == nullptr ||
                         s.after.log.last_index() == s.before.log.last_index();
              }},
    StepCheck{"a transfer did not time out after exactly one election timeout",
              {},
              [](const ObservedStep& s) {
                  if (!continues_transfer(s)) return true;
                  const raft::LeadershipTransfer& before = s.before.transfer;
                  const raft::LeadershipTransfer& after = s.after.transfer;
                  if (s.timer_fired && before.heartbeats_left == 0) return after == raft::LeadershipTransfer{};
                  return after.transferee == before.transferee &&
                         after.heartbeats_left == before.heartbeats_left - (s.timer_fired ? 1 : 0);
              }},
    StepCheck{"a node started an election on a TimeoutNow from an earlier term",
              {},
              [](const ObservedStep& s) {
                  return s.received<raft::TimeoutNow>() == nullptr || s.message->term >= s.before.current_term ||
                         s.same_term();
              }},
    StepCheck{"a node did not start an election on TimeoutNow",
              {},
              [](const ObservedStep& s) {
                  return s.received<raft::TimeoutNow>() == nullptr || s.message->term != s.before.current_term ||
                         is_leader(s.before) || !raft::can_campaign(s.before) || s.starts_election();
              }},
};

} // namespace

std::string_view check_transfer(const ObservedStep& step) {
    return first_failure(kTransferChecks, step);
}

} // namespace step_check::inline abi
