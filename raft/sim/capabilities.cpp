#include "raft/sim/capabilities.h"

#include "raft/sim/imported_trace.h"

namespace sim::inline abi {

bool Capabilities::knows(Detail detail) const {
    return is_simulated() ? !is_meaningless(detail) : !trace_->nodes_reporting(detail).empty();
}

bool Capabilities::knows(Detail detail, NodeId node) const {
    return is_simulated() ? !is_meaningless(detail) : trace_->nodes_reporting(detail).contains(node);
}

bool Capabilities::knows_state(NodeId node) const {
    return is_simulated() || trace_->known_from.at(node) <= now_;
}

raft::NodeSet Capabilities::unobserved_nodes() const {
    raft::NodeSet nodes;
    if (is_simulated()) return nodes;
    for (std::size_t node = 0; node < trace_->names.size(); ++node) {
        if (trace_->known_from.at(node) == kNever) nodes.insert(static_cast<NodeId>(node));
    }
    return nodes;
}

const LeaderReport* Capabilities::last_leader_report(NodeId node) const {
    if (knows_state(node)) return nullptr;
    const std::vector<LeaderReport>& reports = trace_->leader_reports.at(node);
    const auto next = std::ranges::upper_bound(reports, now_, {}, &LeaderReport::at);
    return next == reports.begin() ? nullptr : &*std::prev(next);
}

NodeId Capabilities::reporter_of(NodeId node) const {
    const LeaderReport* report = last_leader_report(node);
    return report != nullptr && now_ < report->until ? report->reporter : raft::kNobody;
}

bool Capabilities::knows_term(NodeId node) const {
    return is_simulated() || trace_->term_known_from.at(node) <= now_ || reporter_of(node) != raft::kNobody;
}

bool Capabilities::knew_state_before(NodeId node, Time time) const {
    return is_simulated() || trace_->known_from.at(node) < time;
}

bool Capabilities::knows_log(NodeId node) const {
    return is_simulated() || trace_->log_known_from.at(node) <= now_;
}

bool Capabilities::knows_all_fields(MessageId message) const {
    return is_simulated() || trace_->given_fields[message - 1].all;
}

std::string_view Capabilities::original_name(NodeId node) const {
    return is_simulated() ? std::string_view() : trace_->names[node];
}

std::string_view Capabilities::label(NodeId node) const {
    return is_simulated() || node >= trace_->source.labels.size() ? std::string_view() : trace_->source.labels[node];
}

const TraceSource* Capabilities::source() const {
    return is_simulated() ? nullptr : &trace_->source;
}

const UnreadKeys* Capabilities::unread_keys() const {
    return is_simulated() ? nullptr : &trace_->unread_keys;
}

bool Capabilities::reports_entries() const {
    return !is_simulated() && (trace_->has_entry_terms || !trace_->unread_keys.entries.empty());
}

Place Capabilities::place_of_event(std::uint64_t event) const {
    if (is_simulated()) return {};
    const auto next = std::ranges::upper_bound(trace_->events, event, {}, &ImportedEvent::number);
    return next == trace_->events.begin() ? Place() : place_of_line(std::prev(next)->line);
}

Place Capabilities::place_of_line(std::size_t line) const {
    return is_simulated() ? Place() : trace_->origins.place_of(line);
}

} // namespace sim::inline abi
