// The part of Monitor that is about elected leaders: their votes, and the logs with which they were elected.
#include "raft/check/invariants.h"

#include <algorithm>

#include "raft/core/letters.h"
#include "raft/sim/told_run.h"

namespace check {

using raft::Entry;
using raft::Index;
using raft::may_be_same;
using raft::Node;

namespace {

Entry entry_when_elected(const Elected& leader, Index index) {
    return leader.log_known || index <= leader.log.last_index() ? entry_or_none(leader.log, index) : raft::kUntoldEntry;
}

} // namespace

void Monitor::check_election(const After& after, const Node& node, NodeState& previous) {
    const auto place = std::ranges::upper_bound(leaders_, node.current_term, {}, &Elected::term);
    if (place != leaders_.begin()) {
        const Elected& before = *std::prev(place);
        if (before.term == node.current_term && before.node != node.id) {
            report(after, {.property = Property::ElectionSafety,
                           .node = node.id,
                           .other = before.node,
                           .term = node.current_term});
        }
    }
    const bool log_known = sim::is_log_known(after.world, node.id);
    leaders_.insert(place, {node.current_term, node.id, node.log, log_known});
    check_votes(after, node);
    if (log_known) compare_with_committed(after, node, previous);
    forget_old_terms(after.world);
}

void Monitor::check_votes(const After& after, const Node& leader) {
    Violation minority{.property = Property::ElectedByMajority, .node = leader.id, .term = leader.current_term};
    if (const sim::Told& told = after.world.config.told) {
        const sim::ToldMinority* found = told->minority_of(leader);
        if (found != nullptr) minority.votes = found->votes;
        return found != nullptr ? report(after, minority) : void();
    }
    // A candidate votes for itself without sending a message.
    const raft::Disk& disk = after.world.servers[leader.id].disk;
    const bool voted = disk.current_term == leader.current_term && disk.voted_for == leader.id;
    if (voted) votes_.cast(leader.current_term, leader.id, leader.id);
    const raft::NodeSet voters = votes_.voters(leader.current_term, leader.id);
    if (!leader.configuration.quorum(voters).is_reached()) report(after, minority);
}

void Monitor::compare_with_committed(const After& after, const Node& node, NodeState& previous) {
    previous.as_committed = count_as_committed(node.log, committed_, previous.as_committed);
    for (Index index = previous.as_committed + 1; index <= committed_.size(); ++index) {
        const Entry found = entry_or_none(node.log, index);
        const CommittedLog::By by = committed_.by(index);
        if (by.in_term >= node.current_term || may_be_same(found, committed_.at(index))) continue;
        return report(after, {.property = Property::LeaderCompleteness,
                              .node = node.id,
                              .other = by.node,
                              .term = node.current_term,
                              .index = index,
                              .expected = committed_.at(index),
                              .found = found});
    }
}

// No leader can be elected in terms below those of all nodes and disks, even after a crash.
void Monitor::forget_old_terms(const sim::World& world) {
    raft::Term lowest = world.servers.front().disk.current_term;
    for (const sim::Server& server : world.servers)
        lowest = std::min({lowest, server.node.current_term, server.disk.current_term});
    votes_.forget_below(lowest);
    committed_.forget_below(lowest);
    leaders_.erase(leaders_.begin(), std::ranges::lower_bound(leaders_, lowest, {}, &Elected::term));
}

// A leader of a higher term may have been elected already, without the node knowing it that commits this entry.
void Monitor::check_later_leaders(const After& after, const Node& node, Index index) {
    const Entry& entry = node.log.at(index);
    for (auto leader = leaders_.rbegin(); leader != leaders_.rend() && leader->term > node.current_term; ++leader) {
        const Entry found = entry_when_elected(*leader, index);
        if (may_be_same(found, entry)) continue;
        report(after, {.property = Property::LeaderCompleteness,
                       .node = leader->node,
                       .other = node.id,
                       .term = leader->term,
                       .index = index,
                       .expected = entry,
                       .found = found});
    }
}

} // namespace check
