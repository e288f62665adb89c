#include "raft/core/client.h"

#include <algorithm>
#include <utility>

#include "raft/core/leadership_transfer.h"
#include "raft/core/membership.h"
#include "raft/core/message.h"
#include "raft/core/replication.h"

namespace raft::inline abi {
namespace {

// --- Requests that go through the log ---

void reply_to_client(const Node& node, const ClientReply& reply, Effects& out) {
    out.send(node.id, kClientSide, node.current_term, reply);
}

bool is_request(const Entry& entry, ClientId client, RequestNumber request) {
    return entry.client == client && entry.request == request;
}

// Returns the index of the last unapplied entry for a request, or 0 if there is none. Applied requests are tracked by
// the client's session.
Index find_unapplied(const Node& node, ClientId client, RequestNumber request) {
    for (Index index = node.log.last_index(); index > node.last_applied; --index) {
        if (is_request(node.log.at(index), client, request)) return index;
    }
    return 0;
}

// Records that a request needs a reply. A request that is in the log several times gets one reply, so only its last
// index is kept.
void add_pending(Node& node, const PendingRequest& request) {
    std::erase_if(node.pending_requests, [&](const PendingRequest& pending) {
        return pending.client == request.client && pending.request == request.request;
    });
    node.pending_requests.insert(
        std::ranges::upper_bound(node.pending_requests, request.index, {}, &PendingRequest::index), request);
}

// Returns the index of the new entry.
Index append_to_leader_log(Node& node, const Entry& entry, Effects& out) {
    node.log.append(entry);
    out.persist = true;
    out.emit_entry(NodeEventKind::AppendsRequest, node.current_term, node.log.last_index(), entry);
    return node.log.last_index();
}

// If `replicate` is AtOnce, sends AppendEntries to all followers now and postpones the next heartbeat.
void replicate_if_eager(Node& node, Effects& out) {
    if (node.options.replicate != Replicate::AtOnce) return;
    // CheckQuorum measures time in heartbeats, so they must not be postponed.
    if (!node.options.extensions.contains(Rule::CheckQuorum) && count_eager_send(node)) out.arm(Timer::Heartbeat);
    send_append_entries_to_all(node, out);
}

void append_request(Node& node, const ClientRequest& request, Effects& out) {
    const Index index =
        append_to_leader_log(node, {node.current_term, request.command, request.client, request.request}, out);
    if (request.client != 0) add_pending(node, {index, request.client, request.request});
    // A node that is not the leader gets here only if AppendOnlyAsLeader is disabled.
    if (node.role == Role::Leader) replicate_new_entry(node, out);
}

} // namespace

void append_internal(Node& node, const Command& command, Effects& out) {
    append_to_leader_log(node, {node.current_term, command}, out);
}

void replicate_new_entry(Node& node, Effects& out) {
    if (!node.options.slow_disk) count_own_log(node, node.log.last_index(), out);
    replicate_if_eager(node, out);
}

void handle(Node& node, const Message&, const ClientRequest& request, Effects& out) {
    // Even with this rule disabled, a node in term 0 redirects the client, because an entry needs a term.
    const bool accepts = out.judge(Rule::AppendOnlyAsLeader, node.role == Role::Leader, {{Fact::Leader, node.leader}});
    if (!accepts || node.current_term == 0) [[unlikely]] {
        out.mark_obeyed(Rule::AppendOnlyAsLeader);
        out.emit(NodeEventKind::RedirectsClient, node.current_term, node.leader);
        return reply_to_client(node,
                               {.client = request.client,
                                .request = request.request,
                                .outcome = Outcome::NotLeader,
                                .leader = node.leader,
                                .result = 0},
                               out);
    }

    const ClientSession* session = find_session(node.machine, request.client);
    const bool applied = session != nullptr && request.request <= session->request;
    // An entry from an earlier term is not committed by counting replicas (§5.4.2), so its client might wait forever.
    // Appending the request again in this term commits both entries, and the client's session ensures that it takes
    // effect once.
    const Index unapplied_index = applied ? 0 : find_unapplied(node, request.client, request.request);
    const bool is_pending_in_this_term = unapplied_index != 0 && node.log.term_at(unapplied_index) == node.current_term;
    const Index pending_index = is_pending_in_this_term ? unapplied_index : 0;
    const bool is_new_request = !applied && pending_index == 0;
    if (is_transferring(node) && refuses_during_transfer(node, request, is_new_request, out)) [[unlikely]] {
        out.emit(NodeEventKind::RefusesRequest, node.current_term);
        return reply_to_client(node,
                               {.client = request.client,
                                .request = request.request,
                                .outcome = Outcome::TransfersLeadership,
                                .leader = kNobody,
                                .result = 0},
                               out);
    }
    FactValue duplicate_fact{};
    if (applied) {
        duplicate_fact = FactValue(Fact::AppliedRequest, session->request);
    } else if (pending_index != 0) {
        duplicate_fact = FactValue(Fact::EntryIndex, pending_index);
    }
    if (out.judge(Rule::AppendRequestOnce, is_new_request,
                  {{Fact::Client, request.client},
                   {Fact::Request, request.request},
                   {Fact::CurrentTerm, node.current_term},
                   duplicate_fact})) {
        return append_request(node, request, out);
    }
    out.emit(NodeEventKind::RecognizesRetry, node.current_term, kNobody, pending_index);
    if (pending_index != 0) return add_pending(node, {pending_index, request.client, request.request});
    // A client waits only for the answer to its newest request, so older answers are not kept.
    if (session != nullptr && request.request == session->request) {
        reply_to_client(node,
                        {.client = request.client,
                         .request = request.request,
                         .outcome = Outcome::Done,
                         .leader = node.id,
                         .result = session->result},
                        out);
    }
}

void append_no_op(Node& node, Effects& out) {
    if (!out.judge(Rule::BeginTermWithNoOp, node.log.last_term() != node.current_term,
                   {{Fact::CurrentTerm, node.current_term}})) {
        return;
    }
    const Index index = append_to_leader_log(node, {node.current_term, {Op::NoOp, 0}}, out);
    if (!node.options.slow_disk) count_own_log(node, index, out);
}

void answer_applied(Node& node, const Entry& entry, std::int64_t result, Effects& out) {
    if (entry.client == 0 || node.pending_requests.empty()) return;
    const auto pending = std::ranges::find_if(node.pending_requests, [&](const PendingRequest& candidate) {
        return is_request(entry, candidate.client, candidate.request);
    });
    if (pending == node.pending_requests.end()) return;
    // With this mistake, a node applies every copy of a request in its log, and answers only after the last one.
    if (makes(node, Mistake::AppliesRetryAgain) && pending->index > node.last_applied) return;
    node.pending_requests.erase(pending);
    const ClientSession* session = find_session(node.machine, entry.client);
    const bool is_newest = session != nullptr && session->request == entry.request;
    if (!is_newest) return; // the client has moved on to a later request
    reply_to_client(node,
                    {.client = entry.client,
                     .request = entry.request,
                     .outcome = Outcome::Done,
                     .leader = node.leader,
                     .result = result},
                    out);
}

void answer_removed(Node& node, Index first, Effects& out) {
    const auto first_removed = std::ranges::lower_bound(node.pending_requests, first, {}, &PendingRequest::index);
    const std::vector<PendingRequest> removed(first_removed, node.pending_requests.end());
    node.pending_requests.erase(first_removed, node.pending_requests.end());
    for (auto it = removed.rbegin(); it != removed.rend(); ++it) {
        const PendingRequest& pending = *it;
        if (const Index remaining_index = find_unapplied(node, pending.client, pending.request)) {
            add_pending(node, {remaining_index, pending.client, pending.request});
            continue;
        }
        reply_to_client(node,
                        {.client = pending.client,
                         .request = pending.request,
                         .outcome = Outcome::Lost,
                         .leader = node.leader,
                         .result = 0},
                        out);
    }
}

// The snapshot may cover a request that this node did not know was committed.
void answer_installed(Node& node, Effects& out) {
    for (const PendingRequest& pending : std::exchange(node.pending_requests, {})) {
        const ClientSession* session = find_session(node.machine, pending.client);
        const RequestNumber newest = session == nullptr ? 0 : session->request;
        if (newest > pending.request) continue; // the client has moved on to a later request
        const bool done = newest == pending.request;
        reply_to_client(node,
                        {.client = pending.client,
                         .request = pending.request,
                         .outcome = done ? Outcome::Done : Outcome::Lost,
                         .leader = node.leader,
                         .result = done ? session->result : 0},
                        out);
    }
}

// --- Reads without a log entry ---

namespace {

bool is_replication_request(const Message& message) {
    return std::holds_alternative<AppendEntries>(message.body) || std::holds_alternative<InstallSnapshot>(message.body);
}

// Returns whether the reply rejects a request because the request's term was stale.
bool refuses_term(const Message& reply) {
    if (const auto* entries = std::get_if<AppendEntriesReply>(&reply.body)) return entries->refuses_term();
    const auto& snapshot = std::get<InstallSnapshotReply>(reply.body);
    return snapshot.match_index == 0 && snapshot.next_part == 0;
}

void emit_read(const Node& node, NodeEventKind kind, const WaitingRead& read, Effects& out) {
    const Entry entry{node.current_term, {Op::Get, 0}, read.client, read.request};
    out.emit_entry(kind, node.current_term, 0, entry, kind == NodeEventKind::AnswersRead ? node.machine.value : 0);
}

void answer_read(const Node& node, const WaitingRead& read, Effects& out) {
    emit_read(node, NodeEventKind::AnswersRead, read, out);
    out.send(node.id, kClientSide, node.current_term,
             ClientReply{.client = read.client,
                         .request = read.request,
                         .outcome = Outcome::Done,
                         .leader = node.id,
                         .result = node.machine.value});
}

// A read waits first for a committed entry of the leader's term, and then for a majority to confirm its round.
bool is_confirmed(const Node& node, const WaitingRead& read, Effects& out) {
    if (!has_committed_own_entry(node)) {
        return out.judge(Rule::ReadIndex, false,
                         {{Fact::CommitIndex, node.commit_index}, {Fact::CurrentTerm, node.current_term}});
    }
    const Quorum quorum = node.configuration.quorum(nodes_that_confirmed(node, read.round));
    return out.judge(Rule::ReadIndex, quorum.is_reached() && node.last_applied >= read.index,
                     {{Fact::Answered, quorum.agreeing}, majority_fact(node, quorum), {Fact::EntryIndex, read.index}},
                     quorum.agreeing_nodes);
}

// A client has one request at a time. A retry keeps the index and round of the first attempt.
const WaitingRead& enqueue_read(Node& node, const ClientRequest& request) {
    std::vector<WaitingRead>& waiting = node.reads.waiting;
    const auto existing = std::ranges::find(waiting, request.client, &WaitingRead::client);
    if (existing != waiting.end() && existing->request >= request.request) return *existing;
    if (existing != waiting.end()) waiting.erase(existing);
    return waiting.emplace_back(WaitingRead{.client = request.client,
                                            .request = request.request,
                                            .index = has_committed_own_entry(node) ? node.commit_index : 0,
                                            .round = node.reads.round + 1});
}

void answer_reads(Node& node, Effects& out) {
    std::vector<WaitingRead> remaining;
    for (WaitingRead& read : std::exchange(node.reads.waiting, {})) {
        if (read.index == 0 && has_committed_own_entry(node)) read.index = node.commit_index;
        if (is_confirmed(node, read, out)) {
            answer_read(node, read, out);
        } else {
            remaining.push_back(read);
        }
    }
    node.reads.waiting = std::move(remaining);
}

// Gives the leader's outgoing requests the number of a new round, and a reply the round of its request.
void assign_rounds(Node& node, const Event& event, Effects& out) {
    if (node.role == Role::Leader && std::ranges::any_of(out.messages, is_replication_request)) ++node.reads.round;
    const auto* received = std::get_if<Received>(&event);
    for (Message& message : out.messages) {
        if (is_replication_request(message)) message.round = node.reads.round;
        if (is_replication_reply(message.body) && received != nullptr) message.round = received->message.round;
    }
}

} // namespace

bool trusts_lease(const Node& leader) {
    return !leader.reads.lease_revoked && has_committed_own_entry(leader);
}

bool has_committed_own_entry(const Node& leader) {
    return committed_term(leader) == leader.current_term;
}

NodeSet nodes_that_confirmed(const Node& leader, Round round) {
    NodeSet nodes{leader.id};
    for (NodeId peer = 0; peer < leader.options.nodes; ++peer) {
        if (leader.reads.confirmed[peer] >= round) nodes.insert(peer);
    }
    return nodes;
}

bool try_handle_read(Node& node, const Received& event, const ClientRequest& request, Effects& out) {
    if (node.role != Role::Leader || request.command.op != Op::Get || is_transferring(node)) return false;
    const RuleSet extensions = node.options.extensions;
    if (extensions.contains(Rule::ReadByLease) &&
        out.judge(Rule::ReadByLease, event.lease && trusts_lease(node), {{Fact::CurrentTerm, node.current_term}})) {
        answer_read(node, {.client = request.client, .request = request.request}, out);
        return true;
    }
    if (errs(node, Mistake::LeaderReadsLocally, true, out)) {
        const WaitingRead read{.client = request.client, .request = request.request, .round = node.reads.round + 1};
        if (is_confirmed(node, read, out)) out.mark_obeyed(Rule::ReadIndex); // the leader alone is a majority
        answer_read(node, read, out);
        return true;
    }
    if (!extensions.contains(Rule::ReadIndex)) return false;
    const WaitingRead read = enqueue_read(node, request);
    if (is_confirmed(node, read, out)) return true; // the leader alone is a majority; finish_reads answers
    emit_read(node, NodeEventKind::QueuesRead, read, out);
    if (node.log.last_term() != node.current_term) {
        // The read waits until an entry of this term is committed, and the log has none yet.
        append_internal(node, {Op::NoOp, 0}, out);
        replicate_new_entry(node, out);
    } else {
        replicate_if_eager(node, out);
    }
    return true;
}

void record_read_round(Node& leader, const Message& reply) {
    if (leader.role != Role::Leader) return; // a former leader gets here if CountOnlyCurrentReplies is disabled
    // Rounds restart in each term. The rejection of a message from an earlier term carries the current term, but echoes
    // a round of the earlier one.
    if (refuses_term(reply)) return;
    Round& newest = leader.reads.confirmed[reply.from];
    newest = std::max(newest, reply.round);
}

void finish_reads(Node& node, const Event& event, Effects& out) {
    if (!reads_without_entries(node.options)) return;
    if (!node.reads.waiting.empty()) answer_reads(node, out);
    assign_rounds(node, event, out);
}

void refuse_reads(Node& node, Effects& out) {
    // `out.refusal` is about the message that deposed the leader. Refusing the reads must not change it.
    const std::optional<Judgement> refusal = out.refusal;
    for (const WaitingRead& read : std::exchange(node.reads, {}).waiting) {
        out.judge(Rule::AppendOnlyAsLeader, false, {{Fact::Leader, node.leader}});
        out.mark_obeyed(Rule::AppendOnlyAsLeader); // there is no entry to append
        out.emit(NodeEventKind::RedirectsClient, node.current_term, node.leader);
        out.send(node.id, kClientSide, node.current_term,
                 ClientReply{.client = read.client,
                             .request = read.request,
                             .outcome = Outcome::NotLeader,
                             .leader = node.leader,
                             .result = 0});
    }
    out.refusal = refusal;
}

} // namespace raft::inline abi
