#include "raft/why/story/outcomes.h"

#include <algorithm>
#include <utility>

#include "raft/sim/logs.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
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

// Follows the copies of an entry through the events after its append. The history does not record every entry that a
// node receives or loses, so in case of doubt a node counts as a holder.
class CopyTracker {
  public:
    // `skips_events`: the tracking begins long after the append, when any node may have got the entry.
    CopyTracker(const WriteHistory::Append& append, bool skips_events, const sim::World& world)
        : append_(append),
          world_(world),
          skips_events_(skips_events),
          holders_(skips_events ? raft::NodeSet::first(world.node_count()) : raft::NodeSet{append.leader}),
          leaders_with_entry_{{append.leader, append.entry.term}} {}

    // Takes the next event. Returns true if it may have added a copy that `world` has, or removed one that it lacks.
    bool track(const history::RecordedEvent& event) {
        const history::Record& record = event.record;
        const bool is_holder = holders_.contains(record.node);
        if (record.is(NodeEventKind::BecomesLeader) && is_holder)
            leaders_with_entry_.emplace_back(record.node, record.term);
        if (is_holder && (removes_index(event) || may_remove_index(event))) {
            if (removes_index(event)) holders_ = holders_.without({record.node});
            return !stores_append(world_.servers[record.node], append_);
        }
        if (!receives_index(record) && !restores_index(event)) return false;
        if (!receives_index(record) || sender_may_have_entry(record)) holders_.insert(record.node);
        return stores_append(world_.servers[record.node], append_);
    }

  private:
    bool includes_index(raft::Index first, raft::Index last) const {
        return first <= append_.index && append_.index <= last;
    }

    bool receives_index(const history::Record& record) const {
        return (record.is(NodeEventKind::AppendsEntries) || record.is(NodeEventKind::InstallsSnapshot)) &&
               includes_index(record.first, record.last);
    }

    // A leader neither receives nor removes entries, so a later leader has the entry if it had it when it was elected.
    bool sender_may_have_entry(const history::Record& record) const {
        return skips_events_ || std::ranges::count(leaders_with_entry_, std::pair(record.peer, record.term)) > 0;
    }

    // A crash undoes a removal that the disk has not written yet.
    bool restores_index(const history::RecordedEvent& event) const {
        if (!event.record.is_input<sim::Kill>()) return false;
        const sim::UnsavedState& unsaved = event.page.unsaved_state_of(event.record);
        return includes_index(unsaved.restored_first, unsaved.restored_last);
    }

    bool removes_index(const history::RecordedEvent& event) const {
        const auto& [page, record] = event;
        if (record.is(NodeEventKind::RemovesConflict)) return record.last <= append_.index;
        if (!record.is_input<sim::Kill>()) return restarts_with(event, sim::StorageFault::EmptyDisk);
        const sim::UnsavedState& unsaved = page.unsaved_state_of(record);
        return includes_index(unsaved.first, unsaved.last);
    }

    // The record of a snapshot or of a disk's lost entry does not say which entries the node has lost.
    static bool may_remove_index(const history::RecordedEvent& event) {
        return event.record.is(NodeEventKind::InstallsSnapshot) || restarts_with(event, sim::StorageFault::LostEntry);
    }

    static bool restarts_with(const history::RecordedEvent& event, sim::StorageFault fault) {
        return event.record.is_input<sim::Restart>() &&
               std::get<sim::Restart>(event.page.input_of(event.record)).fault == fault;
    }

    const WriteHistory::Append& append_;
    const sim::World& world_;
    bool skips_events_;
    raft::NodeSet holders_;
    std::vector<std::pair<raft::NodeId, raft::Term>> leaders_with_entry_;
};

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
    const bool skips_events = end - first > kMaxSearchedMoments;
    if (skips_events) {
        first = end - kMaxSearchedMoments;
        last_change = highlights.all()[first].number;
    }
    CopyTracker copies(append, skips_events, world);
    for (std::size_t i = first; i < end; ++i) {
        for (const history::RecordedEvent& event : history.events(highlights.all()[i].at, highlights.all()[i].at)) {
            const history::Record& record = event.record;
            if (event.number() <= last_change || record.node >= world.node_count()) continue;
            const bool changes_members = counts_members && record.node == append.leader && appends_configuration(event);
            if (copies.track(event) || changes_members) last_change = event.number();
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

} // namespace why::inline abi
