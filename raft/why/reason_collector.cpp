#include "raft/why/reason_collector.h"

#include <algorithm>
#include <iterator>

#include "raft/history/replay.h"
#include "raft/why/event_behind.h"
#include "raft/why/outages.h"
#include "raft/why/silence.h"
#include "raft/why/variation.h"

namespace why {

using raft::NodeEventKind;
using sim::Record;

namespace {

// Of more, only the newest are followed.
constexpr std::size_t kMostEntries = 3;

bool commits(const Record& record, raft::NodeId node, raft::Index index) {
    const bool deed = record.is(NodeEventKind::Commits) || record.is(NodeEventKind::LearnsCommit) ||
                      record.is(NodeEventKind::InstallsSnapshot);
    return deed && record.node == node && record.first <= index && index <= record.last;
}

} // namespace

// For the acts since then without which this event would not have happened.
ActSearch ReasonCollector::search_for(sim::Time since, std::function<bool(const sim::Input&)> may_be_behind) const {
    const bool any_term = !record_.is(NodeEventKind::AppendsRequest); // a later leader has other reasons to append
    const auto happens = [this, any_term](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.what);
        const bool of_peer = record_.is(NodeEventKind::GrantsVote) || record_.is(NodeEventKind::RefusesVote) ||
                             record_.is(NodeEventKind::RedirectsClient);
        if (acted == nullptr || (of_peer && acted->event.peer != record_.peer)) return false;
        return event.node == record_.node && acted->event.kind == deed_.kind &&
               (any_term || acted->event.term == record_.term) && acted->event.by.rule == deed_.by.rule &&
               acted->event.entry.client == deed_.entry.client && acted->event.entry.request == deed_.entry.request;
    };
    return {.place = {branch_, record_.at},
            .happens = happens,
            .not_before = since,
            .may_be_behind = std::move(may_be_behind),
            .since = since};
}

// Adds the faults since then without which this event would not have happened, and earlier ones that still lasted at
// `moment`.
void ReasonCollector::add_faults(sim::Time since, sim::Time moment,
                                 std::function<bool(const sim::Input&)> may_be_behind) {
    const ActSearch search = search_for(since, std::move(may_be_behind));
    const std::vector<std::uint64_t> found = find_acts_and_faults(run_, past_, search, moment);
    add_acts(found);
    add_acts(find_causing_settings(run_, past_, search, found));
}

sim::Time ReasonCollector::begin_of_leadership() const {
    sim::Time begin = 0;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const bool wins = before.record.is(NodeEventKind::BecomesLeader) && before.record.node == record_.node;
        if (wins) begin = before.record.at;
        return wins;
    });
    return begin;
}

void ReasonCollector::add_commit(raft::NodeId node, raft::Index index) {
    if (node >= raft::kMaxNodes) return;
    add_newest(index, [=](const Record& one) { return commits(one, node, index); });
}

// Adds the restart by which the node forgot that this entry is committed, if it had known that.
void ReasonCollector::add_forgetting(raft::Index index) {
    const std::uint64_t stop = last_stop(past_, number_, record_.node);
    past_.back_from(stop, [&](const sim::RecordedEvent& before) {
        const bool knew = commits(before.record, record_.node, index);
        if (knew) {
            add_newest(0,
                       [this](const Record& one) { return one.is_taken<sim::Restart>() && one.node == record_.node; });
        }
        return knew;
    });
}

// Adds how the node got the snapshot that the event is about.
void ReasonCollector::add_snapshot(raft::NodeId node) {
    add_newest(0, [=, last = record_.last](const Record& one) {
        const bool gets = one.is(NodeEventKind::TakesSnapshot) || one.is(NodeEventKind::InstallsSnapshot);
        return gets && one.node == node && one.last == last;
    });
}

// Whom the node counted before this event.
raft::NodeSet ReasonCollector::members_before() const {
    if (run_.config().told) return raft::NodeSet::first(raft::kMaxNodes); // its configuration is not known at all times
    const sim::Cursor before = sim::replay_before(run_, {branch_, record_.at});
    const raft::Configuration& configuration = before.world().servers[record_.node].node.configuration;
    return configuration.members.and_also(configuration.old_members);
}

// Adds how the leader that sent the message came to lead. Two logs differ only where the leader changed.
void ReasonCollector::add_election_of_sender() {
    add_newest(0, [=, peer = record_.peer, term = record_.term](const Record& one) {
        return one.is(NodeEventKind::BecomesLeader) && one.node == peer && one.term == term;
    });
}

// Adds the acts without which the leader would have committed the entry at least a heartbeat earlier.
void ReasonCollector::add_delay_of_copies() {
    const sim::Time heartbeat = past_.timing_at(record_.at).heartbeat;
    sim::Time begin = record_.at;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const bool appends =
            before.record.is(NodeEventKind::AppendsRequest) && takes_in(before.record, record_.node, record_.last);
        if (appends) begin = before.record.at;
        return appends || before.record.is(NodeEventKind::BecomesLeader);
    });
    if (record_.at - begin <= 2 * heartbeat) return;
    const auto commits_before = [this](const sim::TraceEvent& event, sim::Time before) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.what);
        return acted != nullptr && acted->event.kind == NodeEventKind::Commits && event.node == record_.node &&
               acted->event.index >= record_.last && event.at < before;
    };
    ActSearch search = search_for(begin, is_fault_or_timing);
    search.happens = [=](const sim::TraceEvent& event) { return commits_before(event, sim::kNever); };
    search.comes_too_late = [=, at = record_.at](const sim::TraceEvent& event) {
        return commits_before(event, at - heartbeat);
    };
    add_acts(find_acts_and_faults(run_, past_, search, begin));
}

// Of the entries that the event is about: the one whose history is followed or, if that is not among them, the newest.
std::vector<raft::Index> ReasonCollector::followed_entries() const {
    if (record_.first <= about_ && about_ <= record_.last) return {about_};
    std::vector<raft::Index> entries{record_.last};
    while (entries.back() > record_.first && entries.size() < kMostEntries)
        entries.push_back(entries.back() - 1);
    return entries;
}

// Does the node do this because the user told it to?
bool ReasonCollector::is_by_hand() const {
    const std::optional<sim::RecordedEvent> cause = past_.find(event_.cause());
    return cause && cause->record.kind == sim::Record::Kind::Taken;
}

// By hand, one that is committed is enough. Else so many must be since the last snapshot.
std::vector<raft::Index> ReasonCollector::entries_behind_snapshot() const {
    std::vector<raft::Index> entries{record_.last};
    const raft::Index before = value_of(deed_.by, raft::Fact::SnapshotIndex).value_or(0);
    while (!is_by_hand() && entries.back() > before + 1 && entries.size() < kMostEntries)
        entries.push_back(entries.back() - 1);
    return entries;
}

// Adds the act by which nodes take snapshots as often as they do, if this one is not taken by hand.
void ReasonCollector::add_snapshot_setting() {
    if (is_by_hand()) return;
    const auto& marks = past_.history().outline().marks();
    for (auto mark = std::ranges::lower_bound(marks, number_, {}, &sim::Mark::number); mark != marks.begin();) {
        if (std::holds_alternative<sim::SetSnapshotEvery>((--mark)->input)) return add(mark->number);
    }
}

// Adds how the entry that removes this leader came to be, and to be committed.
void ReasonCollector::add_removal() {
    const raft::Index entry = value_of(deed_.by, raft::Fact::EntryIndex).value_or(0);
    add_commit(record_.node, entry);
    add_arrival(record_.node, entry);
}

void ReasonCollector::add_reasons_of_node_event() {
    const raft::Index last = record_.last;
    const std::vector<raft::Index> entries = followed_entries();
    first_own_ = reasons_.size();
    switch (static_cast<NodeEventKind>(record_.what)) {
        case NodeEventKind::BecomesLeader: return add_votes();
        case NodeEventKind::Commits:
            std::ranges::copy(reasons_for_commit(past_, event_, entries.front(), members_before()),
                              std::back_inserter(reasons_));
            for (const raft::Index entry : entries)
                add_arrival(record_.node, entry);
            return add_delay_of_copies();
        case NodeEventKind::AppendsRequest:
            add_end_of_hand_over();
            return deed_.entry.command.op == raft::Op::Get ? add_end_of_lease() : add_wish();
        case NodeEventKind::GrantsVote:
            add(crash_behind(past_, event_));
            add_missed_entries();
            [[fallthrough]];
        case NodeEventKind::GrantsPreVote: return add_what_let_it_vote();
        case NodeEventKind::RedirectsClient: return add_lack_of_leader();
        case NodeEventKind::LearnsCommit:
            for (const raft::Index entry : entries)
                add_commit(record_.peer, entry);
            return add_forgetting(entries.back());
        case NodeEventKind::TakesSnapshot:
            for (const raft::Index entry : entries_behind_snapshot())
                add_commit(record_.node, entry);
            return add_snapshot_setting();
        case NodeEventKind::Applies: return add_commit(record_.node, last);
        case NodeEventKind::AppendsEntries:
            if (about_ != 0 && entries.front() != about_) return;
            add(crash_behind(past_, event_));
            for (const raft::Index entry : entries)
                add_arrival(record_.peer, entry);
            return;
        case NodeEventKind::RemovesConflict: // of all entries from `last` on
            add_arrival(record_.peer, last);
            add_election_of_sender();
            return add_arrival(record_.node, std::max(last, about_));
        case NodeEventKind::StartsElection:
            add_joining(record_.node);
            return record_.rule == raft::Rule::StandOnlyWithPreVotes ? add_pre_votes() : void();
        case NodeEventKind::StepsDown:
            if (record_.rule == raft::Rule::StepDownUnheard) return add_what_kept_answers_away();
            if (record_.rule != raft::Rule::StepDownWhenRemoved) {
                add_candidacy();
                return add_term_of_sender();
            }
            return add_removal();
        case NodeEventKind::AdoptsTerm: add(crash_behind(past_, event_)); return add_term_of_sender();
        case NodeEventKind::HandsOver: return add_joining(record_.peer);
        case NodeEventKind::TellsToStand: return add(begin_of_hand_over());
        case NodeEventKind::IgnoresTimeoutNow: add_term_of(record_.node); return add_delay_of_message();
        case NodeEventKind::RefusesRequest:
        case NodeEventKind::LeadsOn: return add_what_kept_successor_away();
        case NodeEventKind::RecognisesRetry: return add_first_copy();
        case NodeEventKind::SendsWhileWriting:
        case NodeEventKind::KeepsUncommitted: return add_arrival(record_.node, last);
        case NodeEventKind::TakesRead: add_end_of_hand_over(); return add_end_of_lease();
        case NodeEventKind::AnswersRead: return add_read();
        case NodeEventKind::SendsSnapshot: return about_ == kNoEntry ? void() : add_snapshot(record_.node);
        case NodeEventKind::InstallsSnapshot: return about_ == kNoEntry ? void() : add_snapshot(record_.peer);
        case NodeEventKind::RejectsEntries:
        case NodeEventKind::RefusesSnapshot:
        case NodeEventKind::RefusesPreVote:
        case NodeEventKind::DisregardsCandidate:
        case NodeEventKind::RefusesVote: return add_refusal();
        default: return;
    }
}

// Adds the repairs that let the message through to which the node reacts, if what led to the event was there before.
void ReasonCollector::add_repairs() {
    add(resume_behind(past_, event_));
    const std::optional<sim::RecordedEvent> delivery = past_.find(event_.cause());
    if (!delivery || !is_between_nodes(delivery->record) || first_own_ == reasons_.size()) return;
    const std::vector<Reason> own(reasons_.begin() + static_cast<std::ptrdiff_t>(first_own_), reasons_.end());
    for (const Outage& outage : outages_before(past_, *delivery)) {
        const auto waited = [&](const Reason& reason) { return kept_away(past_, *delivery, outage, reason.number); };
        if (std::ranges::any_of(own, waited)) add(outage.end);
    }
}

} // namespace why
