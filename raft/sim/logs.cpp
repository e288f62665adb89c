#include "raft/sim/logs.h"

#include <algorithm>
#include <cassert>

#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"

namespace sim::inline abi {
namespace {

// The snapshot of a stopped server still shows that its entries were committed.
raft::Index commit_index_of(const Server& server) {
    return server.up ? server.node.commit_index : server.disk.snapshot.last_index();
}

} // namespace

bool has_same_entry(const raft::Log& log, const raft::Log& holder, raft::Index index) {
    if (!contains_entry(log, {index, holder.term_at(index)})) return false;
    return index == 0 || raft::may_be_same(log.at(index), holder.at(index));
}

// Two logs that hold the same entry are identical up to it (Log Matching, §5.3), so any log with the last committed
// entry contains all of them. With a flaw there may be no such log, or different ones. Then a node that has committed
// the entry has the right one.
Commitments::Commitments(const World& world) : world_(world) {
    if (world.committed.index == 0) return;
    bool is_confirmed = false; // the cluster has a flaw, and committed_ is from a node that committed the entry
    for (const Server& server : world.servers) {
        const bool has_committed = commit_index_of(server) >= world.committed.index;
        if (!contains_entry(log_of(server), world.committed) || (is_confirmed && !has_committed)) continue;
        committed_ = &log_of(server);
        is_confirmed = has_committed && !world.config.options.is_correct_raft();
    }
    // Without one of these rules, entries with the same index and term may differ, so only a confirmed log is used.
    constexpr raft::RuleSet kIdentifyEntries{raft::Rule::AppendOnlyAsLeader, raft::Rule::AppendOnlyIfPreviousMatches};
    if (!is_confirmed && world.config.options.disabled_rules.has_any(kIdentifyEntries)) committed_ = nullptr;
}

Commitment Commitments::status_of(raft::NodeId node, raft::Index index) const {
    const Server& server = world_.servers[node];
    const raft::Log& log = log_of(server);
    assert(1 <= index && index <= log.last_index());
    if (server.up && index <= server.node.commit_index) return Commitment::Known;
    // If a rule is disabled, nodes may commit different entries, and world_.committed follows only some of them.
    const auto knows_committed = [&](const Server& other) {
        return index <= std::min(commit_index_of(other), log_of(other).last_index()) &&
               log_of(other).at(index) == log.at(index);
    };
    if (!world_.config.options.is_correct_raft() && std::ranges::any_of(world_.servers, knows_committed))
        return Commitment::NotKnownHere;
    const bool in_committed_range = committed_ != nullptr && index <= world_.committed.index;
    const auto agrees = [&](const raft::Log& other) {
        return other.term_at(index) == log.term_at(index) &&
               (world_.config.options.is_correct_raft() || raft::may_be_same(other.at(index), log.at(index)));
    };
    // An imported trace may not report the terms of some logs, committed_ included. Then another log can confirm the
    // entry.
    const auto confirms = [&](const Server& other) {
        const bool has_committed = index <= other.node.commit_index || contains_entry(log_of(other), world_.committed);
        return has_committed && index <= log_of(other).last_index() && agrees(log_of(other));
    };
    if (!in_committed_range) return Commitment::NotCommitted;
    if (agrees(*committed_)) return Commitment::NotKnownHere;
    const bool is_confirmed_by_another_log =
        !Capabilities(world_).knows_all_entries() && std::ranges::any_of(world_.servers, confirms);
    return is_confirmed_by_another_log ? Commitment::NotKnownHere : Commitment::NotCommitted;
}

// It is enough to compare each log with the longest one: where two logs conflict, one of them conflicts with it too.
raft::Index first_conflict(const World& world) {
    const auto length = [](const Server& server) { return log_of(server).last_index(); };
    const raft::Log& longest = log_of(*std::ranges::max_element(world.servers, {}, length));
    raft::Index first = 0;
    for (const Server& server : world.servers) {
        const raft::Log& log = log_of(server);
        raft::Index index = raft::first_difference(log, longest);
        while (index <= log.last_index() && raft::may_be_same(log.at(index), longest.at(index)))
            ++index;
        if (index <= log.last_index() && (first == 0 || index < first)) first = index;
    }
    return first;
}

AuthoritativeLog::AuthoritativeLog(const World& world) : world_(world), commitments_(world) {
    if (const auto leader = leader_even_if_paused(world)) leader_log_ = &log_of(world.servers[*leader]);
}

bool AuthoritativeLog::differs(raft::NodeId node, raft::Index index) const {
    const raft::Log& log = log_of(world_.servers[node]);
    if (index < 1 || index > log.last_index()) return false;
    const bool is_committed = commitments_.log() != nullptr && index <= world_.committed.index;
    const raft::Log* authoritative = is_committed ? commitments_.log() : leader_log_;
    return authoritative != nullptr && index <= authoritative->last_index() &&
           !raft::may_be_same(log.at(index), authoritative->at(index));
}

} // namespace sim::inline abi
