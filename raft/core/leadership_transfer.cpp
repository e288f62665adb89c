#include "raft/core/leadership_transfer.h"

#include "raft/core/client.h"
#include "raft/core/election.h"
#include "raft/core/membership.h"
#include "raft/core/replication.h"

namespace raft::inline abi {

void transfer_leadership(Node& node, const TransferRequested& request, Effects& out) {
    if (node.role != Role::Leader || request.to == node.id || !node.configuration.contains(request.to)) return;
    node.transfer = {.transferee = request.to, .timeout_now_sent = false, .heartbeats_left = request.heartbeats};
    out.judge(Rule::AppendOnlyAsLeader, true, {{Fact::Leader, node.leader}}); // the reason for the next event
    out.emit(NodeEventKind::TransfersLeadership, node.current_term, request.to);
    try_send_timeout_now(node, out);
    if (!node.transfer.timeout_now_sent) send_append_entries(node, request.to, out);
}

void try_send_timeout_now(Node& node, Effects& out) {
    LeadershipTransfer& transfer = node.transfer;
    const Index match_index = node.match_index[transfer.transferee];
    if (transfer.timeout_now_sent || !out.judge(Rule::TransferOnlyWhenUpToDate, match_index == node.log.last_index(),
                                                {{Fact::Server, transfer.transferee},
                                                 {Fact::MatchIndex, match_index},
                                                 {Fact::LastIndex, node.log.last_index()}})) {
        return;
    }
    transfer.timeout_now_sent = true;
    node.reads.lease_revoked = reads_without_entries(node.options);
    out.emit(NodeEventKind::SendsTimeoutNow, node.current_term, transfer.transferee);
    out.send(node.id, transfer.transferee, node.current_term, TimeoutNow{});
}

void tick_transfer(Node& node, Effects& out) {
    const NodeId to = node.transfer.transferee;
    if (!out.judge(Rule::AbortTransferOnTimeout, node.transfer.heartbeats_left == 0,
                   {{Fact::Server, to}, {Fact::CurrentTerm, node.current_term}})) {
        --node.transfer.heartbeats_left;
        return;
    }
    node.transfer = {};
    out.emit(NodeEventKind::AbortsTransfer, node.current_term, to);
}

bool refuses_during_transfer(const Node& node, const ClientRequest& request, bool is_new, Effects& out) {
    return out.judge(
        Rule::RefuseDuringTransfer, is_new,
        {{Fact::Server, node.transfer.transferee}, {Fact::Client, request.client}, {Fact::Request, request.request}});
}

bool is_transfer_election(const Message& message, const RequestVote& request, Effects& out) {
    return out.judge(Rule::AnswerTransferee, request.leadership_transfer, {{Fact::Candidate, message.from}});
}

// A TimeoutNow from an earlier term is stale, because its sender is no longer the leader. One from a later term is
// dropped before it gets here, once the node has adopted that term. This is rare: only a leader with an empty log sends
// TimeoutNow to a node that has not yet replied in the leader's term.
void handle(Node& node, const Message& message, const TimeoutNow&, Effects& out) {
    const bool is_leader = node.role == Role::Leader; // only possible with disabled rules
    const bool allowed = message.term == node.current_term && !is_leader && can_campaign(node);
    if (!out.judge(Rule::CampaignOnTimeoutNow, allowed,
                   {{Fact::CurrentTerm, node.current_term},
                    {Fact::Leader, message.from},
                    is_leader ? FactValue() : FactValue(Fact::MessageTerm, message.term)})) {
        return out.emit(NodeEventKind::IgnoresTimeoutNow, node.current_term, message.from);
    }
    start_election(node, out, true);
}

} // namespace raft::inline abi
