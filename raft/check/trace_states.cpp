#include "raft/check/trace_states.h"

#include <algorithm>

namespace check::inline abi::detail {
namespace {

// Returns the positions among the trace's events at which the node crashes or restarts.
std::vector<std::size_t> process_changes(const sim::ImportedTrace& trace, raft::NodeId node) {
    std::vector<std::size_t> positions;
    for (std::size_t position = 0; position < trace.events.size(); ++position) {
        const auto* input = std::get_if<sim::ImportedInput>(&trace.events[position].payload);
        if (input == nullptr || trace.events[position].node != node) continue;
        if (std::holds_alternative<sim::Kill>(input->input) || std::holds_alternative<sim::Restart>(input->input))
            positions.push_back(position);
    }
    return positions;
}

} // namespace

sim::Time end_time_of(const sim::ImportedTrace& trace) {
    sim::Time end = trace.events.empty() ? 0 : trace.events.back().at;
    if (!trace.ends.empty()) end = std::max(end, trace.ends.back().at);
    for (const std::vector<sim::StateReport>& reports : trace.state_reports) {
        if (!reports.empty()) end = std::max(end, reports.back().at);
    }
    return end;
}

ReportedStates::ReportedStates(const sim::ImportedTrace& trace, raft::NodeId node)
    : reports_(&trace.state_reports.at(node)) {
    const std::vector<std::size_t> changes = process_changes(trace, node);
    for (const std::size_t position : changes) {
        const sim::ImportedEvent& event = trace.events[position];
        if (std::holds_alternative<sim::Restart>(std::get<sim::ImportedInput>(event.payload).input))
            restarts_.emplace_back(position, event.at);
    }
    const sim::Time end = end_time_of(trace);
    auto next_change = changes.begin();
    bool knows_term = false;
    bool knows_role = false;
    bool awaits_log = false;
    Item previous;
    items_.reserve(reports_->size());
    for (const sim::StateReport& report : *reports_) {
        const raft::Node& now = trace.states[report.state_index];
        Item item;
        for (; next_change != changes.end() && *next_change < report.position; ++next_change)
            item.follows_restart = awaits_log = true;
        item.process_end = next_change == changes.end() ? end : trace.events[*next_change].at;
        item.is_first_log = report.gives_log && std::exchange(awaits_log, false);

        const bool enters_term = knows_term && now.current_term != previous.state.term;
        knows_term = knows_term || report.gives_term;
        knows_role = knows_role || report.gives_role;
        item.has_given_vote = report.gives_vote || (previous.has_given_vote && now.current_term == previous.state.term);

        step_check::NodeState& state = item.state;
        state.term = now.current_term;
        state.snapshot = now.snapshot.last_index();
        state.configuration = now.configuration;
        if (knows_term && knows_role) state.role = now.role;
        if (report.gives_vote || enters_term || previous.state.voted_for) state.voted_for = now.voted_for;
        if ((report.gives_log || previous.state.log != nullptr) && !report.installs_snapshot) state.log = &now.log;
        state.log_term = report.gives_log ? state.term : std::min(state.term, previous.state.log_term);
        if (report.gives_commit || (previous.state.commit && !item.follows_restart)) state.commit = now.commit_index;
        const bool keeps_match = !enters_term && !item.follows_restart && previous.state.role == raft::Role::Leader;
        for (raft::NodeId peer = 0; peer < raft::kMaxNodes; ++peer) {
            const bool was_known = keeps_match && previous.state.match.at(peer) != step_check::kAnyIndex;
            const bool is_known = was_known || report.gives_match.contains(peer);
            state.match.at(peer) = is_known ? now.match_index.at(peer) : step_check::kAnyIndex;
        }
        previous = items_.emplace_back(item);
    }
    link_later_reports();
    const auto has_members_entry = [](const Item& item) {
        return item.state.log != nullptr && item.state.log->may_have_configuration();
    };
    reports_members_ = std::ranges::any_of(*reports_, &sim::StateReport::gives_members) &&
                       std::ranges::none_of(items_, has_members_entry);
}

sim::Time ReportedStates::next_restart(std::size_t position) const {
    const auto next = std::ranges::upper_bound(restarts_, position, {}, &std::pair<std::size_t, sim::Time>::first);
    return next == restarts_.end() ? sim::kNever : next->second;
}

void ReportedStates::link_later_reports() {
    for (std::size_t next = size(); next-- > 1;) {
        const Item& later = items_[next];
        Item& item = items_[next - 1];
        item.next_stored_log = report(next).gives_log ? next : later.next_stored_log;
        if (later.follows_restart) continue;
        item.next_log = report(next).gives_log || report(next).installs_snapshot ? next : later.next_log;
        item.next_match = report(next).gives_match.empty() ? later.next_match : next;
        item.next_members = report(next).gives_members ? next : later.next_members;
    }
}

// Of simultaneous reports, the last one counts.
const raft::Log* ReportedStates::next_log(std::size_t number, sim::Time at) const {
    std::size_t next = items_[number].next_log;
    if (next == kNone) return is_complete(number, at) ? state(number).log : nullptr;
    constexpr int kMaxSimultaneous = 100;
    for (int i = 0; i < kMaxSimultaneous && items_[next].next_log != kNone; ++i) {
        if (report(items_[next].next_log).at != report(next).at) break;
        next = items_[next].next_log;
    }
    return state(next).log;
}

// A line that lists other peers may lack this one because it has just been removed, so its value is then unknown.
raft::Index ReportedStates::next_match(std::size_t number, raft::NodeId peer) const {
    const raft::NodeSet given = report(number).gives_match;
    if (!given.empty() && !given.contains(peer)) return step_check::kAnyIndex;
    const std::size_t next = items_[number].next_match;
    if (next != kNone && state(next).term == state(number).term && state(next).role == raft::Role::Leader)
        return report(next).gives_match.contains(peer) ? state(next).match.at(peer) : step_check::kAnyIndex;
    return is_complete(number, report(number).at) ? state(number).match.at(peer) : step_check::kAnyIndex;
}

std::array<raft::Index, raft::kMaxNodes> ReportedStates::match_by_then(std::size_t number) const {
    std::array match = state(number).match;
    const std::size_t next = items_[number].next_match;
    const bool is_given_again_at_once = next != kNone && report(next).at == report(number).at;
    for (raft::NodeId peer = 0; peer < raft::kMaxNodes; ++peer) {
        if (report(number).gives_match.contains(peer) && !is_given_again_at_once) continue;
        const raft::Index known = match.at(peer) == step_check::kAnyIndex ? 0 : match.at(peer);
        match.at(peer) = std::max(known, next_match(number, peer));
    }
    return match;
}

step_check::NodeState ReportedStates::if_reported_late(std::size_t number) const {
    const sim::StateReport& line = report(number);
    const Item& item = items_[number];
    step_check::NodeState late = item.state;
    if (!line.gives_log && late.log != nullptr) late.log = next_log(number, line.at);
    // A new leader may write a line before it has reset its matchIndex.
    if (number > 0 && (state(number - 1).role != late.role || state(number - 1).term != late.term)) {
        for (raft::NodeId peer = 0; peer < raft::kMaxNodes; ++peer)
            late.match.at(peer) = std::min(late.match.at(peer), next_match(number, peer));
    }
    if (item.next_members != kNone && report(item.next_members).at <= line.at + sim::kMaxClockSkew)
        late.configuration = state(item.next_members).configuration;
    return late;
}

step_check::NodeState ReportedStates::after_sending(std::size_t number, raft::Term term, sim::Time at) const {
    constexpr std::size_t kMaxReports = 100;
    const auto is_near = [&](std::size_t next) {
        return next < size() && !follows_restart(next) && report(next).at <= at + sim::kMaxClockSkew;
    };
    std::size_t last = number;
    while (last - number < kMaxReports && is_near(last + 1) && state(last + 1).term <= term)
        ++last;
    if (last == number && !is_near(last + 1) && !is_complete(number, at)) return {}; // its line may be missing
    step_check::NodeState after = state(last);
    if (!items_[last].has_given_vote) after.voted_for = std::nullopt;
    after.log = next_log(number, at);
    const std::size_t next = items_[number].next_log;
    const bool may_be_replaced = next != kNone && state(next).term > term;
    if (may_be_replaced && after.log != nullptr && (state(number).log == nullptr || *after.log != *state(number).log))
        after.log = nullptr;
    return after;
}

bool ReportedStates::certainly_lacks(std::size_t number, sim::Time at, raft::Term leader_term, raft::Index index,
                                     const raft::Entry& entry) const {
    const auto lacks = [&](const step_check::NodeState& node) {
        // A later leader may have made it remove the entry.
        if (node.log == nullptr || node.term > leader_term || index <= node.snapshot) return false;
        return index > node.log->last_index() || !raft::may_be_same(node.log->at(index), entry);
    };
    if (!lacks(state(number))) return false;
    const Item& item = items_[number];
    if (item.next_log == kNone ? is_complete(number, at) : report(item.next_log).at > at + sim::kMaxClockSkew)
        return true;
    // A later line that still lacks the entry rules out that the entry was only reported late.
    const std::size_t next = item.next_stored_log;
    return next != kNone && !report(next).is_late && report(next).at > at && lacks(state(next));
}

} // namespace check::inline abi::detail
