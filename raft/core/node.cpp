#include "raft/core/node.h"

#include <algorithm>
#include <cassert>

#include "raft/core/client.h"
#include "raft/core/compaction.h"
#include "raft/core/election.h"
#include "raft/core/leadership_transfer.h"
#include "raft/core/membership.h"
#include "raft/core/replication.h"

namespace raft::inline abi {
namespace {

void handle(Node&, const Message&, const ClientReply&, Effects&) {
    assert(false && "a reply to a client never reaches a node");
}

void handle(Node&, const Message&, const RequestPreVote&, Effects&) {
    assert(false && "a pre-vote request is answered before dispatch");
}

// Returns whether a message with a higher term needs no handling beyond adopting that term. A reply then refers to an
// obsolete request, and TimeoutNow applies only to a node that has all entries of the leader's term.
bool is_obsolete_after_term_change(const Message& message) {
    return std::holds_alternative<RequestVoteReply>(message.body) ||
           std::holds_alternative<AppendEntriesReply>(message.body) ||
           std::holds_alternative<RequestPreVoteReply>(message.body) ||
           std::holds_alternative<InstallSnapshotReply>(message.body) ||
           std::holds_alternative<TimeoutNow>(message.body);
}

// Lets the extensions handle a message before its term is examined. Returns whether one of them did.
bool try_handle_by_extension(Node& node, const Received& event, Effects& out) {
    if (const auto* request = std::get_if<RequestPreVote>(&event.message.body)) {
        answer_pre_vote(node, event, *request, out);
        return true;
    }
    if (const auto* request = std::get_if<ClientRequest>(&event.message.body)) {
        return try_handle_read(node, event, *request, out);
    }
    if (!node.options.extensions.contains(Rule::DisregardCandidates)) return false;
    const auto* request = std::get_if<RequestVote>(&event.message.body);
    if (request == nullptr || is_transfer_election(event.message, *request, out) ||
        !disregards_candidate(node, event, out)) {
        return false;
    }
    out.emit(NodeEventKind::DisregardsCandidate, node.current_term, event.message.from);
    return true;
}

void on_event(Node& node, const Received& event, Effects& out) {
    const Message& message = event.message;
    const bool is_figure_2 = node.options.extensions.empty() && node.options.mistakes.empty();
    if (!is_figure_2 && try_handle_by_extension(node, event, out)) [[unlikely]] {
        return;
    }
    if (adopt_higher_term(node, message, out) && is_obsolete_after_term_change(message)) return out.refuse();
    // Fast path for the most common messages: heartbeats and their replies.
    if (const auto* request = std::get_if<AppendEntries>(&message.body)) return handle(node, message, *request, out);
    if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) return handle(node, message, *reply, out);
    std::visit([&](const auto& body) { handle(node, message, body, out); }, message.body);
}

// Only followers and candidates wait for an election timeout; a leader's timer is its heartbeat (§5.2).
void on_event(Node& node, const TimerFired&, Effects& out) {
    const bool is_leader = node.role == Role::Leader;
    const bool is_candidate = node.role == Role::Candidate; // a candidate that won no majority in time (§5.2)
    const RuleSet extensions = node.options.extensions;
    assert((is_leader || can_campaign(node)) && "other nodes have no timer");
    if (is_leader && extensions.contains(Rule::CheckQuorum) && step_down_without_quorum(node, out)) return;
    if (is_transferring(node)) [[unlikely]] {
        tick_transfer(node, out);
    }
    out.arm(is_leader ? Timer::Heartbeat : Timer::Election);
    const Quorum votes = node.configuration.quorum(node.votes_granted);
    if (out.judge(Rule::StartElectionOnTimeout, !is_leader,
                  {{Fact::CurrentTerm, node.current_term},
                   is_candidate ? FactValue(Fact::Votes, votes.agreeing) : FactValue(),
                   is_candidate ? majority_fact(node, votes) : FactValue()})) {
        if (extensions.contains(Rule::PreVote)) {
            start_pre_vote(node, out);
        } else {
            start_election(node, out);
        }
    }
    if (out.judge(Rule::HeartbeatWhenDue, is_leader, {{Fact::CurrentTerm, node.current_term}})) {
        out.emit(NodeEventKind::SendsHeartbeat, node.current_term);
        count_heartbeat(node);
        send_append_entries_to_all(node, out);
    }
}

void on_event(Node& node, const Started&, Effects& out) {
    assert(node.role != Role::Candidate);
    out.arm(node.role == Role::Leader ? Timer::Heartbeat : Timer::Election); // see resume_from()
}

// A candidate started its term itself, so any write in this term includes its vote. A leader's log only grows, so the
// entries it wrote in this term still exist, unless a rule is disabled.
void on_event(Node& node, const Stored& stored, Effects& out) {
    if (stored.term != node.current_term) return;
    if (node.role == Role::Candidate) return count_own_vote(node, out);
    if (node.role == Role::Leader) count_own_log(node, std::min(stored.last_index, node.log.last_index()), out);
}

void on_event(Node& node, const SnapshotRequested&, Effects& out) {
    take_snapshot(node, out);
}

void on_event(Node& node, const MembershipChangeRequested& request, Effects& out) {
    change_members(node, request, out);
}

void on_event(Node& node, const TransferRequested& request, Effects& out) {
    transfer_leadership(node, request, out);
}

} // namespace

void step(Node& node, const Event& event, Effects& out) {
    assert(node.id < node.options.nodes);
    out.begin(node.options.disabled_rules);
    if (const auto* received = std::get_if<Received>(&event)) {
        on_event(node, *received, out);
    } else if (const auto* fired = std::get_if<TimerFired>(&event)) {
        on_event(node, *fired, out);
    } else {
        std::visit([&](const auto& other) { on_event(node, other, out); }, event);
    }
    const bool may_be_changing_members =
        node.role == Role::Leader && (node.configuration_index != 0 || !node.target_members.empty());
    if (may_be_changing_members) [[unlikely]] {
        continue_membership_change(node, out);
    }
    if (node.options.slow_disk && node.options.extensions.contains(Rule::SendWhileWriting)) [[unlikely]] {
        report_send_while_writing(node, out);
    }
    if (!node.options.extensions.empty()) [[unlikely]] {
        finish_reads(node, event, out);
    }
    out.end(node.current_term);
}

Node start_from(const Disk& disk, NodeId id, const Options& options) {
    assert(options.nodes >= 1 && options.nodes <= kMaxNodes && id < options.nodes);
    Node node;
    node.id = id;
    node.options = options;
    node.current_term = disk.current_term;
    node.voted_for = disk.voted_for;
    node.log = disk.log;
    if (disk.snapshot) {
        node.snapshot = disk.snapshot;
        node.machine = disk.snapshot.machine();
        node.commit_index = node.last_applied = disk.snapshot.last_index();
    }
    refresh_configuration(node);
    return node;
}

Node resume_from(const Disk& disk, NodeId id, const Options& options, const VolatileState& state) {
    assert(state.commit_index <= disk.log.last_index());
    Node node = start_from(disk, id, options);
    node.commit_index = std::max(node.commit_index, state.commit_index);
    while (node.last_applied < node.commit_index)
        apply(node.machine, node.log.at(++node.last_applied));
    node.leader = state.leader;
    if (state.leader == id) {
        node.role = Role::Leader;
        node.next_index = state.next_index;
        node.match_index = state.match_index;
    }
    return node;
}

} // namespace raft::inline abi
