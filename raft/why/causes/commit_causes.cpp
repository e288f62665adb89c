#include "raft/why/causes/commit_causes.h"

#include <array>

namespace why {
namespace {

using history::Record;
using raft::NodeEventKind;

// Returns the last event before `before` that added the entry to the node's log. Its number is 0 if it is unknown.
Reason entry_arrival(const Past& past, std::uint64_t before, raft::NodeId node, raft::Index index) {
    Reason found{};
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        const bool adds = adds_entry(event.record, node, index);
        if (adds) found = {event.number(), index};
        return adds;
    });
    return found;
}

// Adds the events that brought the entry to the leader and to the other members, and the replies that informed the
// leader. A reply may answer a later message than the one that carried the entry.
void add_quorum(const Past& past, const history::RecordedEvent& commit, raft::Index index, raft::NodeSet members,
                std::vector<Reason>& reasons) {
    const Record leader = commit.record;
    std::array<std::uint64_t, raft::kMaxNodes> replies{};
    past.scan_backward(commit.number(), [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != leader.node) return false;
        if (node_event.is(NodeEventKind::MatchAdvances) && node_event.last >= index)
            replies[node_event.peer] = earlier.cause();
        return adds_entry(node_event, leader.node, index) || node_event.is(NodeEventKind::BecomesLeader) ||
               node_event.term != leader.term;
    });
    reasons.push_back(entry_arrival(past, commit.number(), leader.node, index));
    for (raft::NodeId peer = 0; peer < replies.size(); ++peer) {
        const std::optional<history::RecordedEvent> reply = past.find(replies[peer]);
        if (!reply || !members.contains(peer)) continue;
        reasons.push_back({reply->number(), index});
        // A copy that was lost in a crash before it reached the disk was never acknowledged.
        reasons.push_back(entry_arrival(past, reply->cause(), peer, index));
    }
}

} // namespace

bool adds_entry(const Record& record, raft::NodeId node, raft::Index index) {
    const bool changes_log = record.is(NodeEventKind::AppendsRequest) || record.is(NodeEventKind::AppendsEntries) ||
                             record.is(NodeEventKind::InstallsSnapshot);
    return changes_log && record.node == node && record.first <= index && index <= record.last;
}

// A leader counts only replicas of entries from its own term, which commits all earlier entries too (§5.4.2). The entry
// that it counted is therefore also a cause.
std::vector<Reason> reasons_for_commit(const Past& past, const history::RecordedEvent& commit, raft::Index index,
                                       raft::NodeSet members) {
    std::vector<Reason> reasons;
    const Record record = commit.record;
    const Reason leader_arrival = entry_arrival(past, commit.number(), record.node, index);
    const std::optional<history::RecordedEvent> arrival_event = past.find(leader_arrival.number);
    const bool is_from_current_term = arrival_event && arrival_event->record.is(NodeEventKind::AppendsRequest) &&
                                      arrival_event->record.term == record.term;
    if (!is_from_current_term) reasons.push_back(leader_arrival);
    add_quorum(past, commit, is_from_current_term ? index : record.last, members, reasons);
    std::erase_if(reasons, [](const Reason& reason) { return reason.number == 0; });
    return reasons;
}

} // namespace why
