// The reasons why a log has or lacks an entry, why an entry is committed, and why a snapshot is taken or sent.
#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>
#include <vector>

#include "raft/why/causes/outages.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using enum raft::NodeEventKind;

// If an event covers more entries, only the newest are followed.
constexpr std::size_t kMaxEntries = 3;

bool covers(const PastEvent& event, raft::Index index) {
    return event.first <= index && index <= event.last;
}

bool adds_entry(const PastEvent& event, raft::NodeId node, raft::Index index) {
    return event.is_by(node, AppendsRequest, AppendsEntries, InstallsSnapshot) && covers(event, index);
}

PastEvent arrival_of(const Past& past, raft::NodeId node, raft::Index index, std::uint64_t before) {
    return past.newest(before, [=](const PastEvent& e) { return adds_entry(e, node, index); });
}

PastEvent commit_of(const Past& past, raft::NodeId node, raft::Index index, std::uint64_t before) {
    return past.newest(before, [=](const PastEvent& e) {
        return e.is_by(node, Commits, LearnsCommit, InstallsSnapshot) && covers(e, index);
    });
}

// Returns the newest indexes from `last` down to `first`, and at least `last`.
std::vector<raft::Index> newest_entries(raft::Index first, raft::Index last) {
    std::vector<raft::Index> entries{last};
    while (entries.back() > first && entries.size() < kMaxEntries)
        entries.push_back(entries.back() - 1);
    return entries;
}

// Returns the followed entry if the event covers it, and otherwise the newest entries that the event covers.
std::vector<raft::Index> followed_entries(const Collector& c) {
    if (covers(c.event, c.entry_index)) return {c.entry_index};
    return newest_entries(c.event.first, c.event.last);
}

// Adds the events that brought the entry to the leader and to the other members, and the replies that informed the
// leader. A reply may answer a later message than the one that carried the entry.
void add_replicas(Collector& c, raft::Index index) {
    const PastEvent& commit = c.event;
    std::array<std::uint64_t, raft::kMaxNodes> replies{};
    c.past.newest(commit.number, [&](const PastEvent& e) {
        if (!e.is_by(commit.node)) return false;
        if (e.is(MatchAdvances) && e.last >= index) replies[e.peer] = e.cause;
        return adds_entry(e, commit.node, index) || e.is(BecomesLeader) || e.term != commit.term;
    });
    add_arrival(c, commit.node, index);
    const raft::NodeSet members = members_before(c);
    for (raft::NodeId peer = 0; peer < replies.size(); ++peer) {
        const PastEvent reply = c.past.find(replies[peer]);
        if (!reply || !members.contains(peer)) continue;
        c.add(reply, index);
        // A copy that was lost in a crash before it reached the disk was never acknowledged.
        c.add(arrival_of(c.past, peer, index, reply.cause), index);
    }
}

// Adds the inputs without which the leader would have committed the entry at least one heartbeat interval earlier.
void add_replication_delay(Collector& c) {
    const PastEvent& commit = c.event;
    const sim::Time heartbeat = c.past.timing_at(commit.at).heartbeat;
    const PastEvent append = c.past.newest(
        commit.number,
        [&](const PastEvent& e) { return e.is_by(commit.node, AppendsRequest) && covers(e, commit.last); },
        [](const PastEvent& e) { return e.is(BecomesLeader); });
    if (!append || commit.at - append.at <= 2 * heartbeat) return;
    const auto commits = [&](const sim::TraceEvent& event) {
        const raft::NodeEvent* replayed = node_event_by(commit.node, event);
        return replayed != nullptr && replayed->kind == Commits && replayed->index >= commit.last;
    };
    c.add_faults({.at = commit.at,
                  .matches = commits,
                  .may_be_cause = is_fault_or_timing,
                  .since = append.at,
                  .preempts = [&](const sim::TraceEvent& e) { return commits(e) && e.at < commit.at - heartbeat; }});
}

// A leader counts only replicas of entries from its own term, which commits all earlier entries too (§5.4.2). For an
// earlier entry, the replicas of the counted one are therefore the reasons.
void add_commit_reasons(Collector& c) {
    const std::vector<raft::Index> entries = followed_entries(c);
    const PastEvent arrival = arrival_of(c.past, c.event.node, entries.front(), c.event.number);
    add_replicas(c, arrival.is(AppendsRequest) && arrival.term == c.event.term ? entries.front() : c.event.last);
    for (const raft::Index entry : entries)
        add_arrival(c, c.event.node, entry);
    add_replication_delay(c);
}

// Adds the leader's commits, and the restart that made the node forget them if it had known of them.
void add_learned_commits(Collector& c) {
    const std::vector<raft::Index> entries = followed_entries(c);
    for (const raft::Index entry : entries)
        add_commit(c, c.event.peer, entry);
    const PastEvent stop = last_stop(c.past, c.event.number, c.event.node);
    if (!commit_of(c.past, c.event.node, entries.back(), stop.number)) return;
    const PastEvent restart = c.past.newest_input(c.event.number, [&](const history::Mark& mark) {
        return std::holds_alternative<sim::Restart>(mark.input) && mark.node == c.event.node;
    });
    c.add(restart, 0);
}

// A manual snapshot needs only one committed entry. An automatic one needs enough entries since the last snapshot, and
// the input that set how many.
void add_snapshot_reasons(Collector& c) {
    const PastEvent& event = c.event;
    if (c.past.cause_of(event).kind == PastEvent::Kind::Input) return add_commit(c, event.node, event.last);
    for (const raft::Index entry : newest_entries(event.fact(raft::Fact::SnapshotIndex).value_or(0) + 1, event.last))
        add_commit(c, event.node, entry);
    c.add(c.past.newest_input(event.number, [](const history::Mark& mark) {
        return std::holds_alternative<sim::SetSnapshotEvery>(mark.input);
    }));
}

// Adds the event in which the node took or installed the snapshot that this event refers to.
void add_snapshot_origin(Collector& c, raft::NodeId node) {
    const auto obtains = [&](const PastEvent& e) {
        return e.is_by(node, TakesSnapshot, InstallsSnapshot) && e.last == c.event.last;
    };
    if (c.entry_index != kNoEntry) c.add(c.past.newest(c.event.number, obtains), 0);
}

// Adds the inputs that kept the entry from reaching the node.
void add_lack_of_entry(Collector& c, raft::NodeId node, raft::Index index) {
    if (index == 0 || c.entry_index == kNoEntry) return;
    const PastEvent append =
        c.past.newest(c.event.number, [=](const PastEvent& e) { return e.is(AppendsRequest) && e.last == index; });
    const auto may_block_entry = [node](const sim::Input& input) {
        const auto* change = std::get_if<sim::ChangeMembers>(&input);
        // In a later term, the node rejects what the leader sends.
        const bool starts_election = input == sim::Input(sim::FireTimer{node});
        return (change != nullptr && !change->members.contains(node)) || starts_election || is_fault_or_timing(input);
    };
    if (append) c.add_faults(c.search(append.at, may_block_entry));
}

// For a vote that was refused because of the candidate's log, returns the voter's first entry that is newer than the
// candidate's last.
raft::Index first_newer_entry(const Collector& c) {
    const PastEvent& refusal = c.event;
    raft::Index first = refusal.fact(raft::Fact::LastIndex).value_or(0);
    if (!c.past.capabilities().knows_all_entries()) return first;
    const std::pair candidate(refusal.fact(raft::Fact::CandidateTerm).value_or(0),
                              refusal.fact(raft::Fact::CandidateIndex).value_or(0));
    const sim::Cursor then = c.past.replay(refusal.at);
    const raft::Node& voter = then.world().servers[refusal.node].node;
    if (first > voter.log.last_index()) return first;
    while (first > voter.snapshot.last_index() + 1 && std::pair(voter.log.term_at(first - 1), first - 1) > candidate)
        --first;
    return first;
}

// Covers the refusals that depend on the log: one node has an entry that the other lacks.
void add_log_difference(Collector& c) {
    const PastEvent& event = c.event;
    if (event.is(PastEvent::kHeld) || !event.has_rule()) return;
    if (event.rule == raft::Rule::VoteOnlyIfUpToDate) {
        const raft::Index newer = first_newer_entry(c);
        add_arrival(c, event.node, newer);
        add_lack_of_entry(c, event.peer, newer);
    } else if (event.rule == raft::Rule::AppendOnlyIfPreviousMatches) {
        const raft::Index previous = event.fact(raft::Fact::PrevIndex).value_or(0);
        // When a later entry is followed, the origin of this one does not matter.
        if (c.entry_index == 0) add_arrival(c, event.peer, previous);
        add_lack_of_entry(c, event.node, previous);
    }
}

} // namespace

void add_entry_reasons(Collector& c) {
    const PastEvent& event = c.event;
    switch (static_cast<raft::NodeEventKind>(event.subkind)) {
        case AppendsEntries:
            if (c.entry_index != 0 && !covers(event, c.entry_index)) return;
            c.add(last_lossy_crash(c));
            for (const raft::Index entry : followed_entries(c))
                add_arrival(c, event.peer, entry);
            return;
        case RemovesConflict: { // All entries from `last` on are removed. Logs diverge only where the leader changed.
            const auto elects = [&](const PastEvent& e) {
                return e.is_by(event.peer, BecomesLeader) && e.term == event.term;
            };
            c.add(c.past.newest(event.number, elects), 0);
            add_arrival(c, event.peer, event.last);
            return add_arrival(c, event.node, std::max(event.last, c.entry_index));
        }
        case RejectsEntries:
        case RefusesPreVote:
        case RefusesVote: return add_log_difference(c);
        case SendsWhileWriting:
        case KeepsUncommitted: return add_arrival(c, event.node, event.last);
        case Commits: return add_commit_reasons(c);
        case LearnsCommit: return add_learned_commits(c);
        case Applies: return add_commit(c, event.node, event.last);
        case TakesSnapshot: return add_snapshot_reasons(c);
        case SendsSnapshot: add_snapshot_origin(c, event.node); return add_lack_of_entry(c, event.peer, event.last);
        case InstallsSnapshot: return add_snapshot_origin(c, event.peer);
        default: return;
    }
}

void add_arrival(Collector& c, raft::NodeId node, raft::Index index) {
    if (node < raft::kMaxNodes && index != 0) c.add(arrival_of(c.past, node, index, c.event.number), index);
}

void add_commit(Collector& c, raft::NodeId node, raft::Index index) {
    if (node < raft::kMaxNodes) c.add(commit_of(c.past, node, index, c.event.number), index);
}

} // namespace why::inline abi
