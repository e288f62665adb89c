#include "raft/why/causes/reason_collector.h"

#include <algorithm>
#include <iterator>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/why/causes/outages.h"
#include "raft/why/causes/sending_event.h"
#include "raft/why/causes/silence.h"
#include "raft/why/variation.h"

namespace why {

using history::Record;
using raft::NodeEventKind;

namespace {

// If an event covers more entries, only the newest are followed.
constexpr std::size_t kMaxEntries = 3;

bool commits(const Record& record, raft::NodeId node, raft::Index index) {
    const bool is_commit = record.is(NodeEventKind::Commits) || record.is(NodeEventKind::LearnsCommit) ||
                           record.is(NodeEventKind::InstallsSnapshot);
    return is_commit && record.node == node && record.first <= index && index <= record.last;
}

} // namespace

// Returns a search for the inputs after `since` without which this event would not have happened.
InputSearch ReasonCollector::search_for(sim::Time since, std::function<bool(const sim::Input&)> may_be_cause) const {
    const bool any_term = !record_.is(NodeEventKind::AppendsRequest); // A later leader has other reasons to append.
    const auto is_same_event = [this, any_term](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        const bool peer_matters = record_.is(NodeEventKind::GrantsVote) || record_.is(NodeEventKind::RefusesVote) ||
                                  record_.is(NodeEventKind::RedirectsClient);
        if (acted == nullptr || (peer_matters && acted->event.peer != record_.peer)) return false;
        return event.node == record_.node && acted->event.kind == node_event_.kind &&
               (any_term || acted->event.term == record_.term) && acted->event.reason.rule == node_event_.reason.rule &&
               acted->event.entry.client == node_event_.entry.client &&
               acted->event.entry.request == node_event_.entry.request;
    };
    return {.position = {branch_, record_.at},
            .matches = is_same_event,
            .not_before = since,
            .may_be_cause = std::move(may_be_cause),
            .since = since};
}

// Adds the faults after `since` without which this event would not have happened, and earlier faults that still lasted
// at `moment`.
void ReasonCollector::add_faults(sim::Time since, sim::Time moment,
                                 std::function<bool(const sim::Input&)> may_be_cause) {
    const InputSearch search = search_for(since, std::move(may_be_cause));
    const std::vector<std::uint64_t> found = find_causing_inputs_and_faults(run_, past_, search, moment);
    add_all(found);
    add_all(find_causing_settings(run_, past_, search, found));
}

sim::Time ReasonCollector::leadership_start() const {
    const auto& changes = past_.history().roles().for_node(record_.node);
    auto change = std::ranges::lower_bound(changes, number_, {}, &history::RoleChange::number);
    while (change != changes.begin() && past_.contains((--change)->number)) {
        if (change->to == history::RoleState::Leader) return change->at;
    }
    return 0;
}

void ReasonCollector::add_commit(raft::NodeId node, raft::Index index) {
    if (node >= raft::kMaxNodes) return;
    add_newest(index, [=](const Record& record) { return commits(record, node, index); });
}

// Adds the restart that made the node forget that this entry is committed, if it had known that.
void ReasonCollector::add_restart_that_lost_commit(raft::Index index) {
    const std::uint64_t stop = last_stop(past_, number_, record_.node);
    past_.scan_backward(stop, [&](const history::RecordedEvent& earlier) {
        const bool knew = commits(earlier.record, record_.node, index);
        if (knew) {
            add_newest(0, [this](const Record& record) {
                return record.is_input<sim::Restart>() && record.node == record_.node;
            });
        }
        return knew;
    });
}

// Adds the event in which the node took or installed the snapshot that this event refers to.
void ReasonCollector::add_snapshot(raft::NodeId node) {
    add_newest(0, [=, last = record_.last](const Record& record) {
        const bool obtains = record.is(NodeEventKind::TakesSnapshot) || record.is(NodeEventKind::InstallsSnapshot);
        return obtains && record.node == node && record.last == last;
    });
}

// Returns the members of the node's configuration just before this event.
raft::NodeSet ReasonCollector::members_before() const {
    // An imported trace does not always report the configuration.
    if (!sim::Capabilities(run_.config()).knows_configurations()) return raft::NodeSet::first(raft::kMaxNodes);
    const sim::Cursor before = history::replay_before(run_, {branch_, record_.at});
    const raft::Configuration& configuration = before.world().servers[record_.node].node.configuration;
    return configuration.members.union_with(configuration.old_members);
}

// Adds the election of the leader that sent the message. Two logs can only diverge where the leader changed.
void ReasonCollector::add_election_of_sender() {
    add_newest(0, [=, peer = record_.peer, term = record_.term](const Record& record) {
        return record.is(NodeEventKind::BecomesLeader) && record.node == peer && record.term == term;
    });
}

// Adds the inputs without which the leader would have committed the entry at least one heartbeat interval earlier.
void ReasonCollector::add_replication_delay() {
    const sim::Time heartbeat = past_.timing_at(record_.at).heartbeat;
    sim::Time begin = record_.at;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const bool appends =
            earlier.record.is(NodeEventKind::AppendsRequest) && adds_entry(earlier.record, record_.node, record_.last);
        if (appends) begin = earlier.record.at;
        return appends || earlier.record.is(NodeEventKind::BecomesLeader);
    });
    if (record_.at - begin <= 2 * heartbeat) return;
    const auto commits_before = [this](const sim::TraceEvent& event, sim::Time before) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        return acted != nullptr && acted->event.kind == NodeEventKind::Commits && event.node == record_.node &&
               acted->event.index >= record_.last && event.at < before;
    };
    InputSearch search = search_for(begin, is_fault_or_timing);
    search.matches = [=](const sim::TraceEvent& event) { return commits_before(event, sim::kNever); };
    search.preempts = [=, at = record_.at](const sim::TraceEvent& event) {
        return commits_before(event, at - heartbeat);
    };
    add_all(find_causing_inputs_and_faults(run_, past_, search, begin));
}

// Returns the followed entry if this event covers it, and otherwise the newest entries that the event covers.
std::vector<raft::Index> ReasonCollector::followed_entries() const {
    if (record_.first <= entry_index_ && entry_index_ <= record_.last) return {entry_index_};
    std::vector<raft::Index> entries{record_.last};
    while (entries.back() > record_.first && entries.size() < kMaxEntries)
        entries.push_back(entries.back() - 1);
    return entries;
}

// Returns whether a user input directly triggered this event.
bool ReasonCollector::is_manual() const {
    const std::optional<history::RecordedEvent> cause = past_.find(event_.cause());
    return cause && cause->record.kind == history::Record::Kind::Input;
}

// A manual snapshot needs only one committed entry. An automatic one needs enough entries since the last snapshot.
std::vector<raft::Index> ReasonCollector::entries_triggering_snapshot() const {
    std::vector<raft::Index> entries{record_.last};
    const raft::Index previous_snapshot = value_of(node_event_.reason, raft::Fact::SnapshotIndex).value_or(0);
    while (!is_manual() && entries.back() > previous_snapshot + 1 && entries.size() < kMaxEntries)
        entries.push_back(entries.back() - 1);
    return entries;
}

// Adds the input that set the snapshot interval, unless this snapshot was taken manually.
void ReasonCollector::add_snapshot_setting() {
    if (is_manual()) return;
    const auto& marks = past_.history().outline().marks();
    for (auto mark = std::ranges::lower_bound(marks, number_, {}, &history::Mark::number); mark != marks.begin();) {
        if (std::holds_alternative<sim::SetSnapshotEvery>((--mark)->input)) return add(mark->number);
    }
}

// Adds the events that appended and committed the entry that removes this leader.
void ReasonCollector::add_removal() {
    const raft::Index entry = value_of(node_event_.reason, raft::Fact::EntryIndex).value_or(0);
    add_commit(record_.node, entry);
    add_arrival(record_.node, entry);
}

void ReasonCollector::add_reasons_of_node_event() {
    const raft::Index last = record_.last;
    const std::vector<raft::Index> entries = followed_entries();
    first_event_reason_ = reasons_.size();
    switch (static_cast<NodeEventKind>(record_.subkind)) {
        case NodeEventKind::BecomesLeader: return add_votes();
        case NodeEventKind::Commits:
            std::ranges::copy(reasons_for_commit(past_, event_, entries.front(), members_before()),
                              std::back_inserter(reasons_));
            for (const raft::Index entry : entries)
                add_arrival(record_.node, entry);
            return add_replication_delay();
        case NodeEventKind::AppendsRequest:
            add_aborted_transfer();
            return node_event_.entry.command.op == raft::Op::Get ? add_end_of_lease() : add_membership_request();
        case NodeEventKind::GrantsVote:
            add(causing_crash(past_, event_));
            add_missed_entries();
            [[fallthrough]];
        case NodeEventKind::GrantsPreVote: return add_leader_silence();
        case NodeEventKind::RedirectsClient: return add_lack_of_leader();
        case NodeEventKind::LearnsCommit:
            for (const raft::Index entry : entries)
                add_commit(record_.peer, entry);
            return add_restart_that_lost_commit(entries.back());
        case NodeEventKind::TakesSnapshot:
            for (const raft::Index entry : entries_triggering_snapshot())
                add_commit(record_.node, entry);
            return add_snapshot_setting();
        case NodeEventKind::Applies: return add_commit(record_.node, last);
        case NodeEventKind::AppendsEntries:
            if (entry_index_ != 0 && entries.front() != entry_index_) return;
            add(causing_crash(past_, event_));
            for (const raft::Index entry : entries)
                add_arrival(record_.peer, entry);
            return;
        case NodeEventKind::RemovesConflict: // All entries from `last` on are removed.
            add_arrival(record_.peer, last);
            add_election_of_sender();
            return add_arrival(record_.node, std::max(last, entry_index_));
        case NodeEventKind::StartsElection:
            add_joining(record_.node);
            return record_.rule == raft::Rule::PreVote ? add_pre_votes() : void();
        case NodeEventKind::StepsDown:
            if (record_.rule == raft::Rule::CheckQuorum) return add_causes_of_lost_quorum();
            if (record_.rule != raft::Rule::StepDownWhenRemoved) {
                add_candidacy();
                return add_term_of_sender();
            }
            return add_removal();
        case NodeEventKind::AdoptsTerm: add(causing_crash(past_, event_)); return add_term_of_sender();
        case NodeEventKind::TransfersLeadership: return add_joining(record_.peer);
        case NodeEventKind::SendsTimeoutNow: return add(transfer_start_event());
        case NodeEventKind::IgnoresTimeoutNow: add_term_of(record_.node); return add_message_delay();
        case NodeEventKind::RefusesRequest:
        case NodeEventKind::AbortsTransfer: return add_causes_of_stalled_transfer();
        case NodeEventKind::RecognizesRetry: return add_original_request();
        case NodeEventKind::SendsWhileWriting:
        case NodeEventKind::KeepsUncommitted: return add_arrival(record_.node, last);
        case NodeEventKind::QueuesRead: add_aborted_transfer(); return add_end_of_lease();
        case NodeEventKind::AnswersRead: return add_read();
        case NodeEventKind::SendsSnapshot: return entry_index_ == kNoEntry ? void() : add_snapshot(record_.node);
        case NodeEventKind::InstallsSnapshot: return entry_index_ == kNoEntry ? void() : add_snapshot(record_.peer);
        case NodeEventKind::RejectsEntries:
        case NodeEventKind::RefusesSnapshot:
        case NodeEventKind::RefusesPreVote:
        case NodeEventKind::DisregardsCandidate:
        case NodeEventKind::RefusesVote: return add_refusal();
        default: return;
    }
}

// Adds the repairs that let the triggering message through, if the other causes of the event already existed during the
// outage.
void ReasonCollector::add_repairs() {
    add(causing_resume(past_, event_));
    const std::optional<history::RecordedEvent> delivery = past_.find(event_.cause());
    if (!delivery || !is_between_nodes(delivery->record) || first_event_reason_ == reasons_.size()) return;
    const std::vector<Reason> event_reasons(reasons_.begin() + static_cast<std::ptrdiff_t>(first_event_reason_),
                                            reasons_.end());
    for (const Outage& outage : outages_before(past_, *delivery)) {
        const auto was_delayed = [&](const Reason& reason) {
            return blocked_message(past_, *delivery, outage, reason.number);
        };
        if (std::ranges::any_of(event_reasons, was_delayed)) add(outage.end);
    }
}

} // namespace why
