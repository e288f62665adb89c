#include "raft/why/answers/missing_copy.h"

#include <algorithm>

#include "raft/core/message.h"
#include "raft/sim/logs.h"
#include "raft/sim/world.h"
#include "raft/why/answers/coming_entries.h"

namespace why {

bool sends_nothing(const sim::World& world, raft::NodeId leader, raft::NodeId node) {
    if (!is_off(world, raft::Rule::HeartbeatWhenDue)) return false;
    return !find_coming(world, [&](const raft::Message& one) {
        const bool of_log = raft::entries_sent_by(one.body) || raft::is_replication_reply(one.body);
        return of_log && ((one.from == leader && one.to == node) || (one.from == node && one.to == leader));
    });
}

bool refuses_for_ever(const sim::World& world, const raft::Node& leader, raft::NodeId follower) {
    if (is_off(world, raft::Rule::AppendOnlyIfPreviousMatches)) return false;
    const raft::Index next =
        is_off(world, raft::Rule::BackUpOnMismatch) ? leader.next_index[follower] - 1 : leader.match_index[follower];
    const raft::Index previous = std::min(next, leader.log.last_index());
    return !contains_entry(world.servers[follower].node.log, sim::EntryId{previous, leader.log.term_at(previous)});
}

bool stays_behind(const sim::World& world, const raft::Node& leader, raft::NodeId follower) {
    return is_off(world, raft::Rule::StepDownOnHigherTerm) && !is_off(world, raft::Rule::CountOnlyCurrentReplies) &&
           world.servers[follower].node.current_term < leader.current_term;
}

bool lacks_what_is_covered(const sim::World& world, const raft::Node& leader, raft::NodeId follower) {
    const raft::Index covered = leader.snapshot.last_index();
    return !contains_entry(world.servers[follower].node.log, sim::EntryId{covered, leader.log.term_at(covered)});
}

namespace {

// Does the follower lack entries that the leader has only in its snapshot, and none of them are on their way?
bool needs_snapshot(const sim::World& world, const raft::Node& leader, raft::NodeId follower) {
    const auto coming = coming_entry(world, leader, follower, leader.snapshot.last_index());
    if (coming && std::holds_alternative<raft::AppendEntries>(coming->message->body)) return false;
    return lacks_what_is_covered(world, leader, follower);
}

// Why no acknowledgement of the follower has reached the leader yet.
Hindrance reason_without_acknowledgement(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                                         raft::Index index) {
    const sim::Server& server = world.servers[follower];
    // A paused node does not notice that its disk has written.
    const Hindrance disk = server.paused ? Hindrance::Paused : Hindrance::Disk;
    if (follower == leader.id) return disk;
    // An acknowledgement on its way counts, whatever has become of the follower since.
    const auto acknowledgement = coming_acknowledgement(world, leader, follower, index);
    const Hindrance back = hindrance_to(world, follower, leader.id);
    const bool returns = back != Hindrance::Cut && back != Hindrance::Lossy;
    if (acknowledgement && !acknowledgement->waits_for_disk) return way_of(*acknowledgement, disk);
    if (acknowledgement && returns) return disk;
    const bool later = server.node.current_term > leader.current_term;
    const Hindrance way = hindrance_between(world, leader.id, follower);
    if (way == Hindrance::Cut && later) return Hindrance::CutLater;
    const bool runs = way != Hindrance::Stopped && way != Hindrance::Paused;
    if (later && runs) return Hindrance::LaterTerm;
    if (runs && leads_itself(server.node, leader.current_term)) return Hindrance::Leads;
    if (runs && stays_behind(world, leader, follower)) return Hindrance::EarlierTerm;
    // A request on its way arrives, whatever becomes of the link for later ones. One that waits for the disk is a later
    // one.
    auto request = coming_entry(world, leader, follower, index);
    if (request && request->waits_for_disk && way != Hindrance::None) request = std::nullopt;
    // With a rule switched off, two nodes may append different entries in the same place and term.
    const bool has_it = contains_entry(server.node.log, sim::EntryId{index, leader.log.term_at(index)}) &&
                        server.node.log.at(index) == leader.log.at(index);
    if (runs && request && !refuses_for_ever(world, leader, follower)) {
        if (!returns) return back;
        return way_of(*request, has_it ? Hindrance::Unknown : Hindrance::SendersDisk);
    }
    if (way != Hindrance::None) return way;
    if (sends_nothing(world, leader.id, follower)) return Hindrance::NothingSent;
    if (refuses_for_ever(world, leader, follower)) return Hindrance::RefusesAll;
    if (!has_it && is_off(world, raft::Rule::AppendMissing)) return Hindrance::RuleOff;
    // After a snapshot the leader goes on only when it has the answer.
    const bool sends_snapshot = leader.next_index[follower] <= leader.snapshot.last_index();
    if (sends_snapshot && sim::count_held_messages(world, follower) > 0) return Hindrance::Disk;
    if (!has_it) return needs_snapshot(world, leader, follower) ? Hindrance::GetsSnapshot : Hindrance::ToBeSent;
    return sim::count_held_messages(world, follower) > 0 ? Hindrance::Disk : Hindrance::Unknown;
}

} // namespace

Hindrance reason_without_copy(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                              raft::Index index) {
    const Hindrance by = reason_without_acknowledgement(world, leader, follower, index);
    const bool counts = follower == leader.id || !is_off(world, raft::Rule::MatchWhatIsAcknowledged);
    return counts || !passes(by) ? by : Hindrance::NotCounted;
}

} // namespace why
