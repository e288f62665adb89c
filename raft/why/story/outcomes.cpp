#include "raft/why/story/outcomes.h"

#include <algorithm>

#include "raft/sim/logs.h"
#include "raft/why/safety/voters.h"

namespace why {
RAFTARIUM_ABI_BEGIN
namespace {

using raft::NodeEventKind;

bool stores_append(const sim::Server& server, const WriteHistory::Append& append) {
    const raft::Log& log = sim::log_of(server);
    return append.index <= log.last_index() && log.at(append.index) == append.entry;
}

// Returns the node's last event at this time that may have changed its role or term.
std::uint64_t role_event_at(const history::History& history, raft::NodeId node, sim::Time at) {
    std::uint64_t number = history.first_event_at(at);
    for (const auto& [page, record] : history.events(at, at)) {
        const bool changes_role = record.is(NodeEventKind::StartsElection) || record.is(NodeEventKind::StepsDown) ||
                                  record.is_input<sim::Kill>();
        if (record.node == node && changes_role) number = page.number_of(record);
    }
    return number;
}

// Returns the event with which the node that appended the entry stopped leading, or 0 if it still leads.
std::uint64_t end_of_appending_leader(const WriteHistory::Append& append, const history::History& history,
                                      sim::Time now) {
    const auto& lane = history.outline().lane(append.leader);
    const sim::Time appended_at = history.event(append.event).record.at;
    auto span = std::ranges::upper_bound(lane, appended_at, {}, &history::RoleSpan::from) - 1;
    for (; span != lane.end() && span->from <= now; ++span) {
        if (span->up && span->role == raft::Role::Leader && span->term == append.entry.term) continue;
        return std::max(append.event, role_event_at(history, append.leader, span->from));
    }
    return 0;
}

// Returns the first event that committed this index, or 0 if it was committed before the run began.
std::uint64_t first_commit_of(raft::Index index, const history::History& history) {
    const auto& highlights = history.highlights().all();
    const auto first = std::ranges::lower_bound(highlights, index, {}, &history::Highlight::committed);
    if (first == highlights.end()) return 0;
    for (const auto& [page, record] : history.events(first->at, first->at)) {
        if (record.is(NodeEventKind::Commits) && record.last >= index) return page.number_of(record);
    }
    return 0;
}

// An entry that is not in the committed log can never get there once its index is taken, or once that log has reached
// a later term. Before that, a single copy may be enough (Figure 8). Returns the index whose commit has ruled the entry
// out, or 0.
raft::Index index_that_rules_out(const WriteHistory::Append& append, const raft::Log& committed, raft::Index last) {
    raft::Index index = std::min(append.index, last);
    if (index < append.index && committed.term_at(index) <= append.entry.term) return 0;
    while (index > 1 && committed.term_at(index - 1) > append.entry.term)
        --index;
    return index;
}

// Returns the event since which none of the write's entries can be committed and its client sends no other, or 0.
std::uint64_t event_that_loses(const WriteHistory& write, const history::History& history, const sim::World& world) {
    const raft::Log* committed = sim::Commitments(world).log();
    // With a flaw, even an overwritten entry may come back.
    if (!world.config.options.is_correct_raft() || committed == nullptr || !write.has_all_appends) return 0;
    if (write.retries && write.end_event == 0) return 0;
    std::uint64_t event = write.retries ? write.end_event : 0;
    for (const WriteHistory::Append& append : write.appends) {
        const raft::Index index = index_that_rules_out(append, *committed, world.committed.index);
        if (index == 0) return 0;
        event = std::max({event, append.event, first_commit_of(index, history)});
    }
    return event;
}

bool may_add_copy(const history::Record& record, const WriteHistory::Append& append) {
    return record.is(NodeEventKind::InstallsSnapshot) ||
           (record.is(NodeEventKind::AppendsEntries) && record.first <= append.index && append.index <= record.last);
}

bool may_remove_copy(const history::RecordedEvent& event, const WriteHistory::Append& append) {
    const auto& [page, record] = event;
    if (record.is(NodeEventKind::RemovesConflict)) return record.last <= append.index;
    if (record.is_input<sim::Kill>()) return page.unsaved_state_of(record).any();
    return record.is_input<sim::Restart>() &&
           std::get<sim::Restart>(page.input_of(record)).fault != sim::StorageFault::None;
}

bool appends_configuration(const history::RecordedEvent& event) {
    return event.record.is(NodeEventKind::AppendsRequest) &&
           event.page.node_event_of(event.record).entry.command.op == raft::Op::Members;
}

// Returns the last event that may have changed who stores the entry or, with `counts_members`, whose copies count. If
// that is so long ago that the search gives up, it returns a later event.
std::uint64_t last_change_of_copies(const WriteHistory::Append& append, bool counts_members,
                                    const history::History& history, const sim::World& world) {
    constexpr std::size_t kMaxSearchedMoments = 1000;
    const history::Highlights& highlights = history.highlights();
    const std::size_t end = highlights.first_after(world.now);
    std::size_t first = highlights.first_after(history.event(append.event).record.at - 1);
    std::uint64_t last_change = append.event;
    raft::NodeSet possible_holders{append.leader};
    if (end - first > kMaxSearchedMoments) {
        first = end - kMaxSearchedMoments;
        last_change = highlights.all()[first].number;
        possible_holders = raft::NodeSet::first(world.node_count());
    }
    for (std::size_t i = first; i < end; ++i) {
        for (const history::RecordedEvent& event : history.events(highlights.all()[i].at, highlights.all()[i].at)) {
            const history::Record& record = event.record;
            if (event.number() <= last_change || record.node >= world.node_count()) continue;
            bool is_change = counts_members && record.node == append.leader && appends_configuration(event);
            if (may_add_copy(record, append)) {
                possible_holders.insert(record.node);
                is_change =
                    record.is(NodeEventKind::InstallsSnapshot) || stores_append(world.servers[record.node], append);
            } else if (possible_holders.contains(record.node) && may_remove_copy(event, append)) {
                is_change = true;
            }
            if (is_change) last_change = event.number();
        }
    }
    return last_change;
}

// Returns nullptr if none of the write's entries is committed.
const WriteHistory::Append* committed_append(const WriteHistory& write, const sim::World& world) {
    const sim::Commitments commitments(world);
    for (const WriteHistory::Append& append : write.appends) {
        for (const sim::Server& server : world.servers) {
            if (stores_append(server, append) &&
                commitments.status_of(server.node.id, append.index) != sim::Commitment::NotCommitted)
                return &append;
        }
    }
    return nullptr;
}

} // namespace

WriteOutcome outcome_of_write(const WriteHistory& write, const history::History& history, const sim::World& world) {
    using OutcomeKind = WriteOutcome::Kind;
    if (write.appends.empty()) return {};
    if (const WriteHistory::Append* append = committed_append(write, world)) {
        // With a flaw, the first commit of an index may have been that of another entry.
        const std::uint64_t commit =
            world.config.options.is_correct_raft() ? first_commit_of(append->index, history) : write.commit_event;
        if (commit == 0) return {};
        return {.kind = OutcomeKind::Committed, .append = *append, .since_event = commit};
    }
    const WriteHistory::Append& append = write.appends.back();
    const std::uint64_t deposed = end_of_appending_leader(append, history, world.now);
    const std::uint64_t lost = deposed == 0 ? 0 : event_that_loses(write, history, world);
    if (lost != 0) return {.kind = OutcomeKind::Lost, .append = append, .since_event = std::max(lost, deposed)};

    raft::NodeSet holders;
    for (const sim::Server& server : world.servers) {
        if (stores_append(server, append)) holders.insert(server.node.id);
    }
    const raft::NodeSet members = all_members(world.servers[append.leader].node.configuration);
    const int copies = holders.intersection_with(members).size();
    const bool lacks_copies = deposed == 0 && copies < raft::majority_of(members.size());
    const std::uint64_t since = last_change_of_copies(append, /*counts_members=*/lacks_copies, history, world);
    if (lacks_copies) return {OutcomeKind::LacksCopies, append, copies, members.size(), since};
    return {OutcomeKind::Open, append, holders.size(), world.node_count(), since};
}

RAFTARIUM_ABI_END
} // namespace why
