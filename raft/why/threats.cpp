#include "raft/why/threats.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "raft/core/log_messages.h"
#include "raft/core/members.h"
#include "raft/sim/log_of.h"
#include "raft/why/coming_entries.h"
#include "raft/why/coming_votes.h"
#include "raft/why/deciding_members.h"

namespace why {
namespace {

// By the members that the node's log names.
bool is_majority(const sim::Server& server, raft::NodeSet nodes) {
    return server.node.configuration.quorum(nodes).is_reached();
}

// What the node may find on its disk after a crash: what is there now, or after any of the writes that have begun.
std::vector<const raft::Disk*> disks_of(const sim::World& world, const sim::Server& server) {
    std::vector<const raft::Disk*> disks{&server.disk};
    for (const sim::DiskWrite& write : world.writes) {
        if (write.node == server.node.id && !write.written) disks.push_back(&write.what);
    }
    return disks;
}

// The last term and index of a log, by which voters compare (§5.4.1).
using LogEnd = std::pair<raft::Term, raft::Index>;

LogEnd end_of(const raft::Log& log) {
    return {log.last_term(), log.last_index()};
}

// The nodes whose votes a candidate has or may still get in its term. It asks each node once. `crash`: what a voter has
// not written to its disk is gone.
raft::NodeSet possible_votes(const sim::World& world, const sim::Server& candidate, bool crash) {
    const raft::Term term = candidate.node.current_term;
    raft::NodeSet votes = candidate.node.votes_granted;
    votes.insert(candidate.node.id);
    for (const sim::Server& voter : world.servers) {
        const raft::Term own = crash ? voter.disk.current_term : voter.node.current_term;
        const raft::NodeId voted_for = crash ? voter.disk.voted_for : voter.node.voted_for;
        const bool free = own < term || (own == term && voted_for == raft::kNobody);
        const bool grants = free && end_of(crash ? voter.disk.log : sim::log_of(voter)) <= end_of(candidate.node.log);
        const bool asked = grants && coming_request(world, candidate.node, voter.node.id);
        if (asked || is_vote_coming(world, candidate.node, voter.node.id)) votes.insert(voter.node.id);
    }
    return votes;
}

bool may_lead_its_term(const sim::World& world, const sim::Server& server) {
    if (!server.up || server.node.role == raft::Role::Follower) return false;
    return server.node.role == raft::Role::Leader || is_majority(server, possible_votes(world, server, true));
}

// The log up to the entry before those that are sent, and then these.
raft::Log log_with(raft::Log log, const raft::SentEntries& sent) {
    if (sent.prev_index < log.last_index()) log.remove_from(sent.prev_index + 1);
    for (const raft::Entry& entry : sent.entries)
        log.append(entry);
    return log;
}

// The log that a request on its way would leave to a node. Another log shows what stands before its entries. nullopt:
// none does.
std::optional<raft::Log> log_after(const sim::World& world, const raft::SentEntries& sent) {
    const auto shows = [&](const sim::Server& server) {
        return sim::holds(sim::log_of(server), {sent.prev_index, sent.prev_term});
    };
    const auto found = std::ranges::find_if(world.servers, shows);
    return found == world.servers.end() ? std::nullopt : std::optional(log_with(sim::log_of(*found), sent));
}

// Calls `look` with the entries of each request on its way that would leave the node a log without this one.
template <class Look>
void each_request_without(const sim::World& world, const sim::Server& server, const sim::EntryId& entry, Look look) {
    find_coming(world, [&](const raft::Message& one) {
        const auto sent = raft::entries_sent_by(one.body);
        const bool counts =
            sent && one.to == server.node.id && one.term >= server.disk.current_term && !sent->entries.empty();
        if (!counts) return false;
        const auto shows_lack = [&](const sim::Server& other) {
            return sim::holds(sim::log_of(other), {sent->prev_index, sent->prev_term}) &&
                   !sim::holds(sim::log_of(other), entry);
        };
        if (sent->prev_index >= entry.index && std::ranges::none_of(world.servers, shows_lack)) return false;
        raft::Index index = sent->prev_index;
        for (const raft::Entry& next : sent->entries) {
            if (++index == entry.index && next.term == entry.term) return false;
        }
        look(*sent);
        return false; // look at all of them
    });
}

// The newest entry that changes the members; index 0: there is none.
sim::EntryId newest_members(const raft::Log& log) {
    const raft::Index index = log.newest_members(0, log.last_index());
    return {index, log.term_at(index)};
}

// The end of the best log without the entry that a request on its way would leave to the node, as long as the same
// members decide.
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

// The best log without the entry with which the node can stand for election now. A leader may first append entries of
// its own term.
LogEnd best_end(const sim::World& world, const sim::Server& server) {
    const LogEnd end = end_of(sim::log_of(server));
    return may_lead_its_term(world, server) ? LogEnd{server.node.current_term, end.second + 1} : end;
}

// Voters for a node, itself included.
struct Voters {
    raft::NodeSet nodes;
    bool crash = false; // some of them vote for it only after a crash
    bool later = false; // they vote for it only when it has got what is on its way to it
};

// The nodes that vote for this one if its log ends like that; and if others crash first, which takes away what they
// have not written to their disks.
std::pair<Voters, Voters> voters_by_log(const sim::World& world, raft::NodeId node, LogEnd end) {
    Voters now;
    Voters after_crash{.crash = true};
    for (const sim::Server& voter : world.servers) {
        const bool votes = voter.node.id == node || end_of(sim::log_of(voter)) <= end;
        if (votes) now.nodes.insert(voter.node.id);
        const auto is_no_newer = [&](const raft::Disk* disk) { return end_of(disk->log) <= end; };
        if (votes || std::ranges::any_of(disks_of(world, voter), is_no_newer)) after_crash.nodes.insert(voter.node.id);
    }
    return {now, after_crash};
}

// The nodes with whose votes this one could lead without the entry.
Voters voters_for(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    // A leader of an earlier term than the entry's replaces nothing: who has the entry refuses it.
    const bool stands = server.node.role == raft::Role::Candidate && server.node.current_term > entry.term;
    // Nor does one that wins its term when so many have entries of a later one that it is never elected again.
    const auto may_last = [&] {
        return is_majority(server, voters_by_log(world, server.node.id, best_end(world, server)).second.nodes);
    };
    if (stands && may_lead_its_term(world, server) && may_last()) {
        const raft::NodeSet now = possible_votes(world, server, false);
        if (is_majority(server, now)) return {now};
        // In a later term it may need no crash.
        const Voters by_log = voters_by_log(world, server.node.id, best_end(world, server)).first;
        if (is_majority(server, by_log.nodes)) return by_log;
        return {.nodes = possible_votes(world, server, true), .crash = true};
    }
    const LogEnd end = best_end(world, server);
    auto [now, after_crash] = voters_by_log(world, server.node.id, end);
    if (is_majority(server, now.nodes)) return now;
    const LogEnd later = end_after_requests(world, server, entry);
    if (is_majority(server, after_crash.nodes) || later <= end) return after_crash;
    std::tie(now, after_crash) = voters_by_log(world, server.node.id, later);
    now.later = after_crash.later = true;
    return is_majority(server, now.nodes) ? now : after_crash;
}

// Could the node lead if its log were this one, by the members that it names?
std::optional<Threat> threat_with_log(const sim::World& world, const sim::Server& server, const raft::Log& log) {
    raft::Node later = server.node;
    later.log = log;
    raft::find_configuration(later);
    if (!may_stand(later)) return std::nullopt;
    const auto [now, after_crash] = voters_by_log(world, server.node.id, end_of(log));
    const Voters& voters = later.configuration.quorum(now.nodes).is_reached() ? now : after_crash;
    if (!later.configuration.quorum(voters.nodes).is_reached()) return std::nullopt;
    const raft::NodeSet members = later.configuration.members.and_also(later.configuration.old_members);
    const bool changes = later.configuration_index > server.node.configuration_index;
    return Threat{.node = server.node.id,
                  .voters = voters.nodes.only(members),
                  .voters_crash = voters.crash,
                  .later = !changes,
                  .members = changes ? later.configuration_index : 0};
}

// A node may get entries before this one without it, and with them other members or a newer log: a message on its way
// ends there, or the next one has no room for more. A node that has the entry sends it, as it leads or may do so.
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
        const bool sends = (sender.node.role == raft::Role::Leader || may_stand(sender.node)) &&
                           reaches(sender.node, server.node.id) && sender.node.id != server.node.id;
        if (!sends || !sim::holds(log, entry)) continue;
        for (raft::Index last = entry.index - 1; last > 0 && !threat;) {
            raft::Log first = log;
            first.remove_from(last + 1);
            if (!sim::holds(server.node.log, {last, log.term_at(last)})) threat = threat_with_log(world, server, first);
            last = std::max<raft::Index>(log.newest_members(0, last), 1) - 1;
        }
    }
    return threat;
}

// A leader that lacks the entry may still commit its joint configuration, and then appends the new members alone (§6).
std::optional<Threat> threat_after_joint(const sim::World& world, const sim::Server& server) {
    const raft::Node& leader = server.node;
    if (!server.up || leader.role != raft::Role::Leader || !leader.configuration.is_joint()) return std::nullopt;
    raft::NodeSet copies;
    for (const sim::Server& other : world.servers) {
        const raft::NodeId id = other.node.id;
        const bool acknowledges = other.disk.current_term <= leader.current_term ||
                                  leader.match_index[id] >= leader.configuration_index ||
                                  coming_acknowledgement(world, leader, id, leader.configuration_index);
        if (acknowledges) copies.insert(id);
    }
    if (!is_majority(server, copies)) return std::nullopt;
    raft::Log log = leader.log;
    log.append({leader.current_term, raft::command_of({leader.configuration.members, {}})});
    return threat_with_log(world, server, log);
}

// The node when it has started from this disk.
sim::Server restarted(const sim::Server& server, const raft::Disk& disk) {
    sim::Server after = server;
    after.disk = disk;
    after.node = raft::start_from(disk, server.node.id, server.node.options);
    after.up = true;
    return after;
}

// `server` lacks the entry.
std::optional<Threat> threat_by(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    if (server.node.role == raft::Role::Follower && !may_stand(server.node)) return std::nullopt;
    const Voters voters = voters_for(world, server, entry);
    if (!is_majority(server, voters.nodes)) return std::nullopt;
    // A candidate asks only members.
    const raft::Configuration& configuration = server.node.configuration;
    const raft::NodeSet asked = voters.nodes.only(configuration.members.and_also(configuration.old_members));
    return Threat{.node = server.node.id, .voters = asked, .voters_crash = voters.crash, .later = voters.later};
}

// A crash takes the entry from a node, or the members by which it decides now.
std::optional<Threat> threat_after_crash(const sim::World& world, const sim::Server& server,
                                         const sim::EntryId& entry) {
    for (const raft::Disk* disk : disks_of(world, server)) {
        if (sim::holds(disk->log, entry) || disk->log == sim::log_of(server)) continue;
        std::optional<Threat> threat = threat_by(world, restarted(server, *disk), entry);
        if (!threat) continue;
        (sim::holds(sim::log_of(server), entry) ? threat->after_crash : threat->voters_crash) = true;
        return threat;
    }
    return std::nullopt;
}

// A node that stores the entry loses it by a request on its way, of an earlier leader, whose entries conflict.
std::optional<Threat> threat_after_conflict(const sim::World& world, const sim::Server& server,
                                            const sim::EntryId& entry) {
    std::optional<Threat> threat;
    each_request_without(world, server, entry, [&](const raft::SentEntries& sent) {
        const raft::Log& own = sim::log_of(server);
        if (threat || !sim::holds(own, {sent.prev_index, sent.prev_term})) return;
        raft::Disk after = server.disk;
        after.log = log_with(own, sent);
        const bool conflicts = raft::first_difference(after.log, own) <= std::min(after.log.last_index(), entry.index);
        if (conflicts) threat = threat_by(world, restarted(server, after), entry);
    });
    if (threat) threat->overwritten = true;
    return threat;
}

} // namespace

std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry) {
    std::vector<Threat> threats;
    for (const sim::Server& server : world.servers) {
        const bool has_it = sim::holds(sim::log_of(server), entry);
        auto threat = has_it ? threat_after_conflict(world, server, entry) : threat_by(world, server, entry);
        if (!threat) threat = threat_after_crash(world, server, entry);
        if (!threat && !sim::holds(server.disk.log, entry)) threat = threat_with_more_entries(world, server, entry);
        if (!threat && !has_it) threat = threat_after_joint(world, server);
        if (threat) threats.push_back(*threat);
    }
    return threats;
}

bool is_committed_unnoticed(const sim::World& world, const sim::EntryId& entry) {
    raft::NodeSet copies;
    const sim::Server* newest = nullptr; // who commits it has it, and counts by its own log
    for (const sim::Server& server : world.servers) {
        if (!sim::holds(server.disk.log, entry)) continue;
        copies.insert(server.node.id);
        if (server.up && (newest == nullptr || end_of(server.node.log) > end_of(newest->node.log))) newest = &server;
    }
    const raft::Configuration members = newest != nullptr ? newest->node.configuration : deciding_members(world);
    return members.quorum(copies).is_reached() && threats_to(world, entry).empty();
}

} // namespace why
