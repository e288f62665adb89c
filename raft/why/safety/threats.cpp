#include "raft/why/safety/threats.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "raft/core/membership.h"
#include "raft/core/message.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/pending_messages.h"
#include "raft/why/safety/voters.h"

namespace why {
namespace {

// Uses the configuration in the node's log.
bool is_majority(const sim::Server& server, raft::NodeSet nodes) {
    return server.node.configuration.quorum(nodes).is_reached();
}

// Returns the states that the node's disk may have after a crash: the current one, or the result of any pending write.
std::vector<const raft::Disk*> disks_of(const sim::World& world, const sim::Server& server) {
    std::vector<const raft::Disk*> disks{&server.disk};
    for (const sim::DiskWrite& write : world.writes) {
        if (write.node == server.node.id && !write.written) disks.push_back(&write.contents);
    }
    return disks;
}

// The last term and index of a log, by which voters compare (§5.4.1).
using LogEnd = std::pair<raft::Term, raft::Index>;

LogEnd end_of(const raft::Log& log) {
    return {log.last_term(), log.last_index()};
}

// Returns the nodes whose votes a candidate has or may still get in its term. It asks each node only once. With
// `crash`, voters lose everything that they have not written to disk.
raft::NodeSet possible_votes(const sim::World& world, const sim::Server& candidate, bool crash) {
    const raft::Term term = candidate.node.current_term;
    raft::NodeSet votes = candidate.node.votes_granted;
    votes.insert(candidate.node.id);
    for (const sim::Server& voter : world.servers) {
        const raft::Term voter_term = crash ? voter.disk.current_term : voter.node.current_term;
        const raft::NodeId voted_for = crash ? voter.disk.voted_for : voter.node.voted_for;
        const bool can_vote = voter_term < term || (voter_term == term && voted_for == raft::kNobody);
        const bool grants =
            can_vote && end_of(crash ? voter.disk.log : sim::log_of(voter)) <= end_of(candidate.node.log);
        const bool will_be_asked = grants && is_vote_request_pending(world, candidate.node, voter.node.id);
        if (will_be_asked || is_vote_pending(world, candidate.node, voter.node.id)) votes.insert(voter.node.id);
    }
    return votes;
}

bool may_lead_its_term(const sim::World& world, const sim::Server& server) {
    if (!server.up || server.node.role == raft::Role::Follower) return false;
    return server.node.role == raft::Role::Leader || is_majority(server, possible_votes(world, server, true));
}

// Returns the log up to `prev_index`, followed by the sent entries.
raft::Log log_with(raft::Log log, const raft::SentEntries& sent) {
    if (sent.prev_index < log.last_index()) log.remove_from(sent.prev_index + 1);
    for (const raft::Entry& entry : sent.entries)
        log.append(entry);
    return log;
}

// Returns the log that a node would have after an in-flight request. The part before the request's entries is taken
// from another log. Returns nullopt if no log has that part.
std::optional<raft::Log> log_after(const sim::World& world, const raft::SentEntries& sent) {
    const auto has_previous = [&](const sim::Server& server) {
        return sim::contains_entry(sim::log_of(server), {sent.prev_index, sent.prev_term});
    };
    const auto found = std::ranges::find_if(world.servers, has_previous);
    return found == world.servers.end() ? std::nullopt : std::optional(log_with(sim::log_of(*found), sent));
}

// Calls `visit` with the entries of each in-flight request that would leave the node with a log that lacks this entry.
template <class Visitor>
void each_request_without(const sim::World& world, const sim::Server& server, const sim::EntryId& entry,
                          Visitor visit) {
    any_pending(world, [&](const raft::Message& message) {
        const auto sent = raft::entries_sent_by(message.body);
        const bool is_relevant =
            sent && message.to == server.node.id && message.term >= server.disk.current_term && !sent->entries.empty();
        if (!is_relevant) return false;
        const auto has_previous_but_not_entry = [&](const sim::Server& other) {
            return sim::contains_entry(sim::log_of(other), {sent->prev_index, sent->prev_term}) &&
                   !sim::contains_entry(sim::log_of(other), entry);
        };
        if (sent->prev_index >= entry.index && std::ranges::none_of(world.servers, has_previous_but_not_entry))
            return false;
        raft::Index index = sent->prev_index;
        for (const raft::Entry& next : sent->entries) {
            if (++index == entry.index && next.term == entry.term) return false;
        }
        visit(*sent);
        return false; // Keep visiting.
    });
}

// Returns the newest configuration entry, or index 0 if there is none.
sim::EntryId newest_members(const raft::Log& log) {
    const raft::Index index = log.last_configuration_index(0, log.last_index());
    return {index, log.term_at(index)};
}

// Returns the end of the most up-to-date log without the entry that an in-flight request could give the node, without
// changing its configuration.
LogEnd end_after_requests(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    LogEnd best;
    each_request_without(world, server, entry, [&](const raft::SentEntries& sent) {
        const auto log = log_after(world, sent);
        if (log && newest_members(*log) != newest_members(sim::log_of(server))) return;
        LogEnd end{0, sent.prev_index};
        for (const raft::Entry& next : sent.entries)
            end = {next.term, end.second + 1};
        best = std::max(best, end);
    });
    return best;
}

// Returns the end of the most up-to-date log without the entry with which the node can start an election now. A leader
// may first append entries of its own term.
LogEnd best_end(const sim::World& world, const sim::Server& server) {
    const LogEnd end = end_of(sim::log_of(server));
    return may_lead_its_term(world, server) ? LogEnd{server.node.current_term, end.second + 1} : end;
}

// The voters for a node, itself included.
struct Support {
    raft::NodeSet nodes;
    bool crash = false;          // Some of them vote for it only after a crash.
    bool after_delivery = false; // They vote for it only after its in-flight requests have arrived.
};

// Returns the nodes that would vote for this one if its log ended at `end`: first as they are now, and second after
// crashes that lose everything not written to disk.
std::pair<Support, Support> voters_by_log(const sim::World& world, raft::NodeId node, LogEnd end) {
    Support now;
    Support after_crash{.crash = true};
    for (const sim::Server& voter : world.servers) {
        const bool votes = voter.node.id == node || end_of(sim::log_of(voter)) <= end;
        if (votes) now.nodes.insert(voter.node.id);
        const auto is_no_newer = [&](const raft::Disk* disk) { return end_of(disk->log) <= end; };
        if (votes || std::ranges::any_of(disks_of(world, voter), is_no_newer)) after_crash.nodes.insert(voter.node.id);
    }
    return {now, after_crash};
}

// Returns the nodes whose votes could make this one leader without the entry.
Support voters_for(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    // A leader of a term before the entry's replaces nothing, because the nodes that have the entry reject it.
    const bool is_later_candidate = server.node.role == raft::Role::Candidate && server.node.current_term > entry.term;
    // Nor does a node that wins its term while so many others have entries of a later term that it can never be elected
    // again.
    const auto may_be_reelected = [&] {
        return is_majority(server, voters_by_log(world, server.node.id, best_end(world, server)).second.nodes);
    };
    if (is_later_candidate && may_lead_its_term(world, server) && may_be_reelected()) {
        const raft::NodeSet now = possible_votes(world, server, false);
        if (is_majority(server, now)) return {now};
        // In a later term it may need no crash.
        const Support by_log = voters_by_log(world, server.node.id, best_end(world, server)).first;
        if (is_majority(server, by_log.nodes)) return by_log;
        return {.nodes = possible_votes(world, server, true), .crash = true};
    }
    const LogEnd end = best_end(world, server);
    auto [now, after_crash] = voters_by_log(world, server.node.id, end);
    if (is_majority(server, now.nodes)) return now;
    const LogEnd later_end = end_after_requests(world, server, entry);
    if (is_majority(server, after_crash.nodes) || later_end <= end) return after_crash;
    std::tie(now, after_crash) = voters_by_log(world, server.node.id, later_end);
    now.after_delivery = after_crash.after_delivery = true;
    return is_majority(server, now.nodes) ? now : after_crash;
}

// Returns a threat if the node could become leader with this log and the configuration in it.
std::optional<Threat> threat_with_log(const sim::World& world, const sim::Server& server, const raft::Log& log) {
    raft::Node updated = server.node;
    updated.log = log;
    raft::refresh_configuration(updated);
    if (!can_campaign(updated)) return std::nullopt;
    const auto [now, after_crash] = voters_by_log(world, server.node.id, end_of(log));
    const Support& voters = updated.configuration.quorum(now.nodes).is_reached() ? now : after_crash;
    if (!updated.configuration.quorum(voters.nodes).is_reached()) return std::nullopt;
    const raft::NodeSet members = updated.configuration.members.union_with(updated.configuration.old_members);
    const bool changes = updated.configuration_index > server.node.configuration_index;
    return Threat{.node = server.node.id,
                  .voters = voters.nodes.intersection_with(members),
                  .voters_crash = voters.crash,
                  .after_delivery = !changes,
                  .configuration_index = changes ? updated.configuration_index : 0};
}

// A node may receive earlier entries without this one, and with them another configuration or a newer log. That happens
// if an in-flight message ends there or the next message is full. The sender is a node that has the entry and is, or
// may become, leader.
std::optional<Threat> threat_with_more_entries(const sim::World& world, const sim::Server& server,
                                               const sim::EntryId& entry) {
    std::optional<Threat> threat;
    each_request_without(world, server, entry, [&](const raft::SentEntries& sent) {
        const auto log = log_after(world, sent);
        if (!threat && log) threat = threat_with_log(world, server, *log);
    });
    if (threat || world.config.timing.max_entries == 0) return threat;
    for (const sim::Server& sender : world.servers) {
        const raft::Log& log = sim::log_of(sender);
        const bool sends = (sender.node.role == raft::Role::Leader || can_campaign(sender.node)) &&
                           replicates_to(sender.node, server.node.id) && sender.node.id != server.node.id;
        if (!sends || !sim::contains_entry(log, entry)) continue;
        for (raft::Index last = entry.index - 1; last > 0 && !threat;) {
            raft::Log prefix = log;
            prefix.remove_from(last + 1);
            if (!sim::contains_entry(server.node.log, {last, log.term_at(last)}))
                threat = threat_with_log(world, server, prefix);
            last = std::max<raft::Index>(log.last_configuration_index(0, last), 1) - 1;
        }
    }
    return threat;
}

// A leader that lacks the entry may still commit its joint configuration and then append C_new (§6).
std::optional<Threat> threat_after_joint(const sim::World& world, const sim::Server& server) {
    const raft::Node& leader = server.node;
    if (!server.up || leader.role != raft::Role::Leader || !leader.configuration.is_joint()) return std::nullopt;
    raft::NodeSet copies;
    for (const sim::Server& other : world.servers) {
        const raft::NodeId id = other.node.id;
        const bool acknowledges = other.disk.current_term <= leader.current_term ||
                                  leader.match_index[id] >= leader.configuration_index ||
                                  is_acknowledgment_pending(world, leader, id, leader.configuration_index);
        if (acknowledges) copies.insert(id);
    }
    if (!is_majority(server, copies)) return std::nullopt;
    raft::Log log = leader.log;
    log.append({leader.current_term, raft::command_of({leader.configuration.members, {}})});
    return threat_with_log(world, server, log);
}

// Returns the server as it would be after restarting from this disk.
sim::Server restarted(const sim::Server& server, const raft::Disk& disk) {
    sim::Server after = server;
    after.disk = disk;
    after.node = raft::start_from(disk, server.node.id, server.node.options);
    after.up = true;
    return after;
}

// Requires that `server` lacks the entry.
std::optional<Threat> threat_by(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    if (server.node.role == raft::Role::Follower && !can_campaign(server.node)) return std::nullopt;
    const Support voters = voters_for(world, server, entry);
    if (!is_majority(server, voters.nodes)) return std::nullopt;
    // A candidate asks only members.
    const raft::Configuration& configuration = server.node.configuration;
    const raft::NodeSet member_voters =
        voters.nodes.intersection_with(configuration.members.union_with(configuration.old_members));
    return Threat{.node = server.node.id,
                  .voters = member_voters,
                  .voters_crash = voters.crash,
                  .after_delivery = voters.after_delivery};
}

// A crash may cost a node the entry, or its current configuration.
std::optional<Threat> threat_after_crash(const sim::World& world, const sim::Server& server,
                                         const sim::EntryId& entry) {
    for (const raft::Disk* disk : disks_of(world, server)) {
        if (sim::contains_entry(disk->log, entry) || disk->log == sim::log_of(server)) continue;
        std::optional<Threat> threat = threat_by(world, restarted(server, *disk), entry);
        if (!threat) continue;
        (sim::contains_entry(sim::log_of(server), entry) ? threat->after_crash : threat->voters_crash) = true;
        return threat;
    }
    return std::nullopt;
}

// A node that stores the entry may lose it to an in-flight request with conflicting entries from an earlier leader.
std::optional<Threat> threat_after_conflict(const sim::World& world, const sim::Server& server,
                                            const sim::EntryId& entry) {
    std::optional<Threat> threat;
    each_request_without(world, server, entry, [&](const raft::SentEntries& sent) {
        const raft::Log& current_log = sim::log_of(server);
        if (threat || !sim::contains_entry(current_log, {sent.prev_index, sent.prev_term})) return;
        raft::Disk after = server.disk;
        after.log = log_with(current_log, sent);
        const bool conflicts =
            raft::first_difference(after.log, current_log) <= std::min(after.log.last_index(), entry.index);
        if (conflicts) threat = threat_by(world, restarted(server, after), entry);
    });
    if (threat) threat->overwritten = true;
    return threat;
}

} // namespace

std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry) {
    std::vector<Threat> threats;
    for (const sim::Server& server : world.servers) {
        const bool has_entry = sim::contains_entry(sim::log_of(server), entry);
        auto threat = has_entry ? threat_after_conflict(world, server, entry) : threat_by(world, server, entry);
        if (!threat) threat = threat_after_crash(world, server, entry);
        if (!threat && !sim::contains_entry(server.disk.log, entry))
            threat = threat_with_more_entries(world, server, entry);
        if (!threat && !has_entry) threat = threat_after_joint(world, server);
        if (threat) threats.push_back(*threat);
    }
    return threats;
}

bool is_committed_unnoticed(const sim::World& world, const sim::EntryId& entry) {
    raft::NodeSet copies;
    // A node that commits the entry has it, and uses the configuration in its own log.
    const sim::Server* newest = nullptr;
    for (const sim::Server& server : world.servers) {
        if (!sim::contains_entry(server.disk.log, entry)) continue;
        copies.insert(server.node.id);
        if (server.up && (newest == nullptr || end_of(server.node.log) > end_of(newest->node.log))) newest = &server;
    }
    const raft::Configuration members = newest != nullptr ? newest->node.configuration : deciding_members(world);
    return members.quorum(copies).is_reached() && threats_to(world, entry).empty();
}

} // namespace why
