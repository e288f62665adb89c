#include "raft/step_check/step_check.h"

#include <algorithm>
#include <cstddef>
#include <stdexcept>
#include <string>

#include "raft/step_check/extensions.h"
#include "raft/step_check/transitions.h"

namespace step_check::inline abi {
namespace {

// --- The node's state ---

bool pending_requests_match_log(const raft::Node& node) {
    raft::Index previous_index = node.last_applied;
    for (const raft::PendingRequest& pending : node.pending_requests) {
        if (pending.index <= previous_index || pending.index > node.log.last_index()) return false;
        const raft::Entry& entry = node.log.at(pending.index);
        if (entry.client != pending.client || entry.request != pending.request) return false;
        previous_index = pending.index;
    }
    return true;
}

// Invariants of a node's state that hold after every step.
constexpr std::array kStateChecks{
    StepCheck{"last_applied is above commit_index",
              {},
              [](const ObservedStep& s) { return s.after.last_applied <= s.after.commit_index; }},
    StepCheck{"commit_index is above the last index", kConsistencyRules,
              [](const ObservedStep& s) { return s.after.commit_index <= s.after.log.last_index(); }},
    StepCheck{"committed entries were not applied",
              {raft::Rule::ApplyWhatIsCommitted},
              [](const ObservedStep& s) { return s.after.last_applied == s.after.commit_index; }},
    StepCheck{
        "a candidate has not voted for itself",
        {raft::Rule::VoteOncePerTerm},
        [](const ObservedStep& s) { return s.after.role != raft::Role::Candidate || s.after.voted_for == s.after.id; }},
    StepCheck{"a candidate does not count its own vote",
              {},
              [](const ObservedStep& s) {
                  return s.after.role != raft::Role::Candidate || s.after.options.slow_disk ||
                         s.after.votes_granted.contains(s.after.id);
              }},
    StepCheck{"a candidate does not count its own vote exactly when it is on disk",
              {},
              [](const ObservedStep& s) {
                  if (s.after.role != raft::Role::Candidate || !s.after.options.slow_disk) return true;
                  const bool already_counted = s.before.role == raft::Role::Candidate && s.same_term() &&
                                               !s.starts_election() && s.before.votes_granted.contains(s.after.id);
                  return s.after.votes_granted.contains(s.after.id) == (already_counted || s.completes_write());
              }},
    // A candidate that does not follow the leader of its term may receive a smaller configuration from it.
    StepCheck{"a candidate has a majority but is not the leader",
              {raft::Rule::FollowLeaderOfThisTerm},
              [](const ObservedStep& s) {
                  return s.after.role != raft::Role::Candidate ||
                         !s.after.configuration.quorum(s.after.votes_granted).is_reached();
              }},
    StepCheck{"a node that is not a candidate has votes",
              {raft::Rule::CountOnlyCurrentVotes},
              [](const ObservedStep& s) {
                  return s.after.role == raft::Role::Candidate ||
                         (s.after.votes_granted.empty() && s.after.votes_refused.empty());
              }},
    StepCheck{"the node's role and the leader it knows disagree",
              {},
              [](const ObservedStep& s) { return is_leader(s.after) == (s.after.leader == s.after.id); }},
    StepCheck{"match_index is not below next_index",
              {},
              [](const ObservedStep& s) {
                  return !is_leader(s.after) || all_peers(s.after, [&](raft::NodeId peer) {
                      return s.after.match_index[peer] < s.after.next_index[peer];
                  });
              }},
    StepCheck{"next_index is above the last index + 1",
              {},
              [](const ObservedStep& s) {
                  return !is_leader(s.after) || all_peers(s.after, [&](raft::NodeId peer) {
                      return s.after.next_index[peer] <= s.after.log.last_index() + 1;
                  });
              }},
    StepCheck{"a leader's own match_index is not its last index",
              {raft::Rule::CountOnlyCurrentVotes},
              [](const ObservedStep& s) {
                  return !is_leader(s.after) || s.after.options.slow_disk ||
                         s.after.match_index[s.after.id] == s.after.log.last_index();
              }},
    StepCheck{"a leader's own match_index differs from what is on its disk",
              {},
              [](const ObservedStep& s) {
                  if (!s.remains_leader() || !s.after.options.slow_disk) return true;
                  const raft::Index before = s.before.match_index[s.after.id];
                  const raft::Index stored =
                      s.completes_write() ? std::min(s.stored->last_index, s.after.log.last_index()) : 0;
                  return s.after.match_index[s.after.id] == std::max(before, stored);
              }},
    StepCheck{"a node that is not the leader has next_index or match_index",
              {},
              [](const ObservedStep& s) {
                  constexpr std::array<raft::Index, raft::kMaxNodes> kNone{};
                  return is_leader(s.after) || (s.after.next_index == kNone && s.after.match_index == kNone);
              }},
    StepCheck{"a node that is not the leader has waiting reads",
              {},
              [](const ObservedStep& s) { return is_leader(s.after) || s.after.reads == raft::Reads{}; }},
    StepCheck{"a pending request is not in the log", kConsistencyRules,
              [](const ObservedStep& s) { return pending_requests_match_log(s.after); }},
    StepCheck{"the node's id or options changed",
              {},
              [](const ObservedStep& s) { return s.after.id == s.before.id && s.after.options == s.before.options; }},
};

} // namespace

std::string_view check_node(const raft::Node& before, const raft::Event& event, const raft::Node& after) {
    const ObservedStep step(before, event, after);
    for (const auto check :
         {check_election, check_log, check_commitment, check_transfer, check_configurations, check_leadership}) {
        if (const auto error = check(step); !error.empty()) return error;
    }
    return first_failure(kStateChecks, step);
}

// --- The effects of a step ---

namespace {

// Checks one message that a step sent. Each overload returns an error, or an empty string.
struct MessageChecker {
    const ObservedStep& step;
    raft::NodeId to;

    const raft::Node& node() const { return step.after; }
    // Compares with the log before the step, because the step may have appended an entry after sending.
    bool is_end_of_log(raft::Index index, raft::Term term) const {
        return index == step.before.log.last_index() && term == step.before.log.last_term();
    }

    std::string_view operator()(const raft::RequestVote& request) const {
        if (!step.starts_election()) return "requests votes without starting an election";
        if (request.leadership_transfer != (step.received<raft::TimeoutNow>() != nullptr)) {
            return "sets leadership_transfer without a TimeoutNow, or omits it after one";
        }
        const bool matches_log = is_end_of_log(request.last_log_index, request.last_log_term);
        return matches_log ? "" : "requests votes with the wrong last index or term";
    }

    std::string_view operator()(const raft::RequestPreVote& request) const {
        if (!step.is_enabled(raft::Rule::PreVote) || !step.timer_fired || step.before.role == raft::Role::Leader) {
            return "requests pre-votes without a cause";
        }
        const bool matches_log = is_end_of_log(request.last_log_index, request.last_log_term);
        return matches_log ? "" : "requests pre-votes with the wrong last index or term";
    }

    std::string_view operator()(const raft::RequestPreVoteReply& reply) const {
        const auto* request = step.received<raft::RequestPreVote>();
        if (request == nullptr || step.message->from != to) return "replies to a pre-vote that was not requested";
        if (!reply.vote_granted || !node().options.disabled_rules.empty()) return {};
        if (step.has_current_leader()) return "grants a pre-vote although it has a current leader";
        if (step.message->term < node().current_term) return "grants a pre-vote to a node whose term is behind";
        const raft::Log& log = node().log;
        const bool behind = request->last_log_term != log.last_term() ? request->last_log_term < log.last_term()
                                                                      : request->last_log_index < log.last_index();
        return behind ? "grants a pre-vote to a node whose log is behind" : "";
    }

    std::string_view operator()(const raft::RequestVoteReply& reply) const {
        if (step.received<raft::RequestVote>() == nullptr || step.message->from != to)
            return "replies to a vote that was not requested";
        if (reply.vote_granted && node().voted_for != to) return "grants a vote without recording it";
        return {};
    }

    std::string_view operator()(const raft::AppendEntries& request) const {
        const raft::Log& log = node().log;
        if (step.may_have_been_leader() && step.is_removed()) return {}; // it stepped down after sending
        if (node().role != raft::Role::Leader) return "sends entries but is not the leader";
        if (request.prev_log_index > log.last_index() || log.term_at(request.prev_log_index) != request.prev_log_term) {
            return "sends a previous entry that is not in its log";
        }
        // Equal slices share their memory, so this takes constant time however far the follower lags.
        const raft::Index last = request.prev_log_index + request.entries.size();
        if (last > log.last_index() || log.slice(request.prev_log_index + 1, last) != request.entries)
            return "sends entries that are not in its log";
        if (request.prev_log_index + 1 > node().next_index[to]) return "skips entries that the follower lacks";
        if (request.leader_commit > node().commit_index) return "sends a leader_commit above its commit_index";
        return {};
    }

    std::string_view operator()(const raft::AppendEntriesReply& reply) const {
        const auto* request = step.received<raft::AppendEntries>();
        if (request == nullptr || step.message->from != to) return "replies to entries that were not sent";
        if (!reply.success) return {};
        if (node().role == raft::Role::Leader) return "acknowledges entries while it is the leader";
        if (reply.match_index > node().log.last_index()) return "acknowledges entries that it does not have";
        if (reply.match_index > request->prev_log_index + request->entries.size())
            return "acknowledges entries that were not sent";
        return {};
    }

    std::string_view operator()(const raft::InstallSnapshot& request) const {
        if (step.may_have_been_leader() && step.is_removed()) return {}; // it stepped down after sending
        if (node().role != raft::Role::Leader) return "sends a snapshot but is not the leader";
        // During a membership change it may take a newer snapshot in the same step.
        const bool has_newer = step.changes_members() && request.snapshot.last_index() < node().snapshot.last_index();
        const raft::SnapshotTransfer snapshot_transfer{to, request.part, request.snapshot};
        const bool already_started =
            request.parts > 1 &&
            std::ranges::find(node().outgoing_snapshots, snapshot_transfer) != node().outgoing_snapshots.end();
        if (!request.snapshot || (request.snapshot != node().snapshot && !has_newer && !already_started)) {
            return "sends a snapshot that it does not have";
        }
        const bool is_needed = node().next_index[to] <= request.snapshot.last_index();
        return is_needed ? "" : "sends a snapshot to a node that does not need it";
    }

    std::string_view operator()(const raft::InstallSnapshotReply& reply) const {
        const auto* request = step.received<raft::InstallSnapshot>();
        if (request == nullptr || step.message->from != to) return "replies to a snapshot that was not sent";
        if (reply.next_part != 0) {
            const bool is_missing =
                step.accepts_leader() && !step.completes_snapshot() && reply.next_part <= request->parts;
            return is_missing ? "" : "requests a snapshot part that it already has";
        }
        if (reply.match_index == 0) return step.accepts_leader() ? "refuses the snapshot of its leader" : "";
        return reply.match_index == request->snapshot.last_index()
                   ? ""
                   : "acknowledges a different snapshot than it received";
    }

    std::string_view operator()(const raft::TimeoutNow&) const {
        if (step.may_have_been_leader() && step.is_removed()) return {}; // it stepped down after sending
        if (node().role != raft::Role::Leader || node().transfer.transferee != to)
            return "sends TimeoutNow without a leadership transfer";
        return node().match_index[to] == node().log.last_index() ? ""
                                                                 : "sends TimeoutNow to a node whose log is behind";
    }

    std::string_view operator()(const raft::ClientRequest&) const { return "sends a client request"; }

    // Returns the round that a majority must confirm before the leader may answer this GET from its state, or 0 if the
    // reply is not for such a read.
    raft::Round round_of_read(const raft::ClientReply& reply) const {
        const raft::Reads& reads = step.before.reads;
        const auto waiting_read = std::ranges::find_if(reads.waiting, [&](const raft::WaitingRead& read) {
            return read.client == reply.client && read.request == reply.request;
        });
        if (waiting_read != reads.waiting.end()) return waiting_read->round;
        const auto* request = step.received<raft::ClientRequest>();
        const bool is_new_read = step.receives_read() && request->client == reply.client;
        return is_new_read ? reads.round + 1 : 0;
    }

    std::string_view check_read(const raft::ClientReply& reply, raft::Round round) const {
        if (reply.result != node().machine.value) return "answers a read with a value that differs from its state";
        if (!raft::has_committed_own_entry(node())) return "answers a read before committing an entry of its term";
        if (step.is_enabled(raft::Rule::ReadByLease) && step.lease && !node().reads.lease_revoked) return {};
        const bool still_leader = node().configuration.quorum(raft::nodes_that_confirmed(node(), round)).is_reached();
        return still_leader ? "" : "answers a read without confirming its leadership";
    }

    std::string_view operator()(const raft::ClientReply& reply) const {
        if (reply.outcome != raft::Outcome::Done) return {};
        const raft::ClientSession* session = raft::find_session(node().machine, reply.client);
        const bool applied = session != nullptr && session->request >= reply.request;
        const bool is_newest_request = applied && session->request == reply.request;
        if (applied && (!is_newest_request || session->result == reply.result)) return {};
        if (const raft::Round round = round_of_read(reply); round != 0) return check_read(reply, round);
        return applied ? "replies with the wrong result" : "reports an unapplied request as done";
    }
};

std::string_view check_messages(const ObservedStep& step, const raft::Effects& out) {
    std::size_t replies = 0;
    for (const raft::Message& message : out.messages) {
        const bool to_client = message.to == raft::kClientSide;
        const bool valid_receiver = to_client || (message.to < step.after.options.nodes && message.to != step.after.id);
        if (message.from != step.after.id || !valid_receiver) return "sends from or to a node that does not exist";
        if (message.term != step.after.current_term) return "sends a term other than its current term";
        if (to_client != std::holds_alternative<raft::ClientReply>(message.body))
            return "confuses client messages and node messages";
        if (const auto error = std::visit(MessageChecker{step, message.to}, message.body); !error.empty()) return error;
        replies += std::holds_alternative<raft::RequestVoteReply>(message.body) ||
                           std::holds_alternative<raft::RequestPreVoteReply>(message.body) ||
                           std::holds_alternative<raft::AppendEntriesReply>(message.body) ||
                           std::holds_alternative<raft::InstallSnapshotReply>(message.body)
                       ? 1U
                       : 0U;
    }
    // Two leaders of the same term ignore each other. This is only possible with disabled rules.
    const bool old_leaders_refused = step.received<raft::InstallSnapshot>() != nullptr ||
                                     !step.after.options.disabled_rules.contains(raft::Rule::AppendOnlyFromCurrentTerm);
    const bool from_leader =
        step.received<raft::AppendEntries>() != nullptr || step.received<raft::InstallSnapshot>() != nullptr;
    const bool ignored =
        from_leader && step.remains_leader() && (step.message->term >= step.after.current_term || !old_leaders_refused);
    const bool needs_reply = (step.received<raft::RequestVote>() != nullptr && !step.disregards_candidate()) ||
                             step.received<raft::RequestPreVote>() != nullptr || (from_leader && !ignored);
    if (replies != (needs_reply ? 1U : 0U)) return "a request from another node does not get exactly one reply";
    const auto requests = std::ranges::count_if(out.messages, [](const raft::Message& message) {
        return std::holds_alternative<raft::RequestVote>(message.body);
    });
    raft::NodeSet voters = step.before.configuration.members.union_with(step.before.configuration.old_members);
    voters.remove(step.after.id);
    if (step.starts_election() && requests != voters.size())
        return "a candidate does not request votes from all members";
    return {};
}

std::string_view check_timer(const ObservedStep& step, const raft::Effects& out) {
    const bool is_leader = step.after.role == raft::Role::Leader;
    if (out.arm_timer && (out.timer == raft::Timer::Heartbeat) != is_leader) return "arms the wrong timer for its role";
    const bool was_leader = step.before.role == raft::Role::Leader;
    const bool must_arm = step.timer_fired || is_leader != was_leader || (step.accepts_leader() && !is_leader) ||
                          (step.casts_vote() && step.received<raft::RequestVote>() != nullptr && !is_leader);
    return must_arm && !out.arm_timer ? "does not arm its timer" : "";
}

} // namespace

std::string_view check_effects(const raft::Node& before, const raft::Event& event, const raft::Node& after,
                               const raft::Effects& out) {
    const ObservedStep step(before, event, after);
    const bool changed = !step.same_term() || before.voted_for != after.voted_for || before.log != after.log ||
                         before.snapshot != after.snapshot;
    if (changed && !out.persist) return "term, vote, log or snapshot changed but is not persisted";
    if (const auto error = check_messages(step, out); !error.empty()) return error;
    return check_timer(step, out);
}

std::string_view checked_step(raft::Node& node, const raft::Event& event, raft::Effects& out) {
    const raft::Node before = node;
    raft::step(node, event, out);
    if (!node.options.mistakes.empty() || !node.options.undermined_rules.empty()) return {};
    const std::string_view error = check_node(before, event, node);
    return error.empty() ? check_effects(before, event, node, out) : error;
}

#ifndef NDEBUG
void asserted_step(raft::Node& node, const raft::Event& event, raft::Effects& out) {
    const std::string_view error = checked_step(node, event, out);
    if (error.empty()) return;
    throw std::logic_error(std::string("node ") + raft::name_of(node.id) + " in term " +
                           std::to_string(node.current_term) + ": " + std::string(error));
}
#endif

} // namespace step_check::inline abi
