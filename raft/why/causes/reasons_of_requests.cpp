// The part of ReasonCollector that deals with requests from clients and from the user.
#include "raft/why/causes/reason_collector.h"

#include <algorithm>

namespace why {

using history::Record;
using raft::NodeEventKind;

// Adds the end of an aborted leadership transfer, if the leader had refused this request because of the transfer.
void ReasonCollector::add_aborted_transfer() {
    if (!past_.may_follow<sim::TransferLeadership>(number_)) return;
    std::uint64_t transfer_aborted = 0;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != record_.node) return false;
        if (node_event.is(NodeEventKind::AbortsTransfer)) transfer_aborted = earlier.number();
        const bool refuses =
            node_event.is(NodeEventKind::RefusesRequest) &&
            value_of(earlier.page.node_event_of(node_event).reason, raft::Fact::Client) == node_event_.entry.client;
        if (refuses) add(transfer_aborted);
        return refuses || node_event.is(NodeEventKind::BecomesLeader);
    });
}

// For a repeated request, adds the arrival of the entry that carries it. If no such entry is pending, adds the event
// that applied this request or a later one of the client.
void ReasonCollector::add_original_request() {
    if (record_.last != 0) return add_arrival(record_.node, record_.last);
    const auto client = value_of(node_event_.reason, raft::Fact::Client);
    const auto request = value_of(node_event_.reason, raft::Fact::AppliedRequest);
    if (!client || !request) return;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (!node_event.is(NodeEventKind::Applies) || node_event.node != record_.node) return false;
        const raft::Entry& entry = earlier.page.node_event_of(node_event).entry;
        const bool found = entry.client == *client && entry.request == *request;
        if (found) reasons_.push_back({earlier.number(), node_event.last});
        return found;
    });
}

// Adds the request for a membership change. The direct cause of each step of the change is only the event that the
// leader was waiting for.
void ReasonCollector::add_membership_request() {
    // Before it changes the members, a leader commits an entry of its own term.
    const bool prepares =
        node_event_.entry.command.op == raft::Op::NoOp && record_.rule != raft::Rule::BeginTermWithNoOp;
    if (node_event_.entry.command.op != raft::Op::Members && !prepares) return;
    // The end of a joint configuration belongs to the request that began it, although there may be a newer request.
    if (record_.rule == raft::Rule::EndJointConsensus) {
        return add_arrival(record_.node, value_of(node_event_.reason, raft::Fact::EntryIndex).value_or(0));
    }
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != record_.node) return false;
        const bool is_request = node_event.is(NodeEventKind::ChangesMembers);
        if (is_request) add(earlier.cause());
        return is_request || node_event.term != record_.term;
    });
}

// Adds the event in which the leader queued the read or, for a lease read, the inputs without which its lease would
// have expired.
void ReasonCollector::add_read() {
    if (record_.rule == raft::Rule::ReadByLease) {
        // A fault may end a lease that a slow clock extends, so the two are searched for separately.
        add_all(find_causing_inputs(run_, past_, search_for(leadership_start(), sets_clock)));
        return add_all(find_causing_inputs(run_, past_, search_for(leadership_start(), is_fault)));
    }
    if (record_.rule != raft::Rule::ReadIndex) return;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != record_.node) return false;
        const bool is_this_read = node_event.is(NodeEventKind::QueuesRead) &&
                                  earlier.page.node_event_of(node_event).entry.client == node_event_.entry.client &&
                                  earlier.page.node_event_of(node_event).entry.request == node_event_.entry.request;
        if (is_this_read) add(earlier.number());
        if (is_this_read) add_all(find_causing_inputs(run_, past_, search_for(node_event.at, is_repair)));
        return is_this_read || node_event.term != record_.term;
    });
}

// Adds why the leader had no lease, with which it would have answered the read immediately. It has none if no majority
// answers it.
void ReasonCollector::add_end_of_lease() {
    if (!run_.config().options.extensions.contains(raft::Rule::ReadByLease)) return;
    // It also has none for the rest of its term after sending TimeoutNow.
    const std::size_t previous_count = reasons_.size();
    if (past_.may_follow<sim::TransferLeadership>(number_)) {
        add_newest(
            0,
            [this](const Record& record) {
                return record.is(NodeEventKind::SendsTimeoutNow) && record.node == record_.node;
            },
            [this](const Record& record) {
                return record.is(NodeEventKind::BecomesLeader) && record.node == record_.node;
            });
    }
    if (reasons_.size() > previous_count) return;
    const sim::Time since = std::max(leadership_start(), record_.at - past_.timing_at(record_.at).election.max);
    add_faults(since, since); // An election timeout is longer than a lease.
}

} // namespace why
