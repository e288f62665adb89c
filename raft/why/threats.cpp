#include "raft/why/threats.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "raft/core/log_messages.h"
#include "raft/core/members.h"
#include "raft/sim/log_of.h"
#include "raft/why/coming_votes.h"
#include "raft/why/deciding_members.h"
#include "raft/why/needs_of_members.h"

namespace why {
namespace {

// The configuration by which these nodes decide, as this one sees it: the newest in its log or, after a crash, that on
// its disk. nullopt: they are no majority.
std::optional<raft::Configuration> deciding(const sim::Server& server, raft::NodeSet nodes) {
    if (server.node.configuration.quorum(nodes).is_reached()) return server.node.configuration;
    if (server.node.log == server.disk.log) return std::nullopt;
    raft::Node restarted = server.node;
    restarted.log = server.disk.log;
    restarted.snapshot = server.disk.snapshot;
    raft::find_configuration(restarted);
    if (!restarted.configuration.quorum(nodes).is_reached()) return std::nullopt;
    return restarted.configuration;
}

bool is_majority(const sim::Server& server, raft::NodeSet nodes) {
    return deciding(server, nodes).has_value();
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
        const NodeId voted_for = crash ? voter.disk.voted_for : voter.node.voted_for;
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

// The log that a request on its way would leave to the node. Another log shows what stands before its entries. nullopt:
// none does, or nobody has ever changed the members.
std::optional<raft::Log> log_after(const sim::World& world, const raft::SentEntries& sent) {
    const auto shows = [&](const sim::Server& server) {
        return sim::holds(sim::log_of(server), {sent.prev_index, sent.prev_term}) &&
               sim::log_of(server).may_have_members();
    };
    const auto found = std::ranges::find_if(world.servers, shows);
    if (found == world.servers.end()) return std::nullopt;
    raft::Log log = sim::log_of(*found);
    if (sent.prev_index < log.last_index()) log.remove_from(sent.prev_index + 1);
    for (const raft::Entry& entry : sent.entries)
        log.append(entry);
    return log;
}

// Calls `look` with the entries of each request on its way that would leave the node a log without this one.
template <class Look>
void each_request_without(const sim::World& world, const sim::Server& server, const sim::EntryId& entry, Look look) {
    find_coming(world, [&](const raft::Message& one) {
        const auto sent = raft::entries_sent_by(one.body);
        const bool counts = sent && one.to == server.node.id && one.term >= server.disk.current_term &&
                            !sent->entries.empty() && sent->prev_index < entry.index;
        if (!counts) return false;
        raft::Index index = sent->prev_index;
        for (const raft::Entry& next : sent->entries) {
            if (++index == entry.index && next.term == entry.term) return false;
        }
        look(*sent);
        return false; // look at all of them
    });
}

raft::Index newest_members(const raft::Log& log) {
    return log.newest_members(0, log.last_index());
}

// The end of the best log without the entry that a request on its way would leave to the node, as long as the same
// members decide.
LogEnd end_after_requests(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    LogEnd best;
    each_request_without(world, server, entry, [&](const raft::SentEntries& sent) {
        const auto log = log_after(world, sent);
        if (log && newest_members(*log) > server.node.configuration_index) return;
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
        if (votes || end_of(voter.disk.log) <= end) after_crash.nodes.insert(voter.node.id);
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
    if (later.configuration_index <= server.node.configuration_index || !may_stand(later)) return std::nullopt;
    const auto [now, after_crash] = voters_by_log(world, server.node.id, end_of(log));
    const Voters& voters = later.configuration.quorum(now.nodes).is_reached() ? now : after_crash;
    if (!later.configuration.quorum(voters.nodes).is_reached()) return std::nullopt;
    const raft::NodeSet members = later.configuration.members.and_also(later.configuration.old_members);
    return Threat{.node = server.node.id,
                  .voters = voters.nodes.only(members),
                  .voters_crash = voters.crash,
                  .members = later.configuration_index};
}

// A node may get an entry that changes the members without this one, which stands behind it: a message on its way ends
// there, or the next one has no room for both. A node that has the entry sends it, as it leads or may do so.
std::optional<Threat> threat_with_other_members(const sim::World& world, const sim::Server& server,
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
        if (!sends || !log.may_have_members() || !sim::holds(log, entry)) continue;
        for (raft::Index last = entry.index - 1; last > 0 && !threat;) {
            raft::Log first = log;
            first.remove_from(last + 1);
            if (!sim::holds(server.node.log, {last, log.term_at(last)})) threat = threat_with_log(world, server, first);
            last = std::max<raft::Index>(log.newest_members(0, last), 1) - 1;
        }
    }
    return threat;
}

// The node after a crash: what it has not written to its disk is gone.
sim::Server restarted(const sim::Server& server) {
    sim::Server after = server;
    after.node = raft::start_from(server.disk, server.node.id, server.node.options);
    after.up = true;
    return after;
}

std::optional<Threat> threat_by(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    const bool crashes = sim::holds(sim::log_of(server), entry);
    if (crashes) {
        const sim::Server after = restarted(server);
        auto threat = may_stand(after.node) ? threat_by(world, after, entry) : std::nullopt;
        if (threat) threat->after_crash = true;
        return threat;
    }
    if (never_stands(world, server.node.id)) return std::nullopt;
    const Voters voters = voters_for(world, server, entry);
    const auto configuration = deciding(server, voters.nodes);
    if (!configuration) return std::nullopt;
    // A candidate asks only members.
    const raft::NodeSet asked = voters.nodes.only(configuration->members.and_also(configuration->old_members));
    // Its own crash may take away the members by which it decides now.
    const bool crash = voters.crash || *configuration != server.node.configuration;
    return Threat{.node = server.node.id, .voters = asked, .voters_crash = crash, .later = voters.later};
}

// A node that stores the entry loses it by a request on its way, of an earlier leader, whose entries conflict.
std::optional<Threat> threat_after_conflict(const sim::World& world, const sim::Server& server,
                                            const sim::EntryId& entry) {
    std::optional<Threat> threat;
    each_request_without(world, server, entry, [&](const raft::SentEntries& sent) {
        if (threat || !sim::holds(server.disk.log, {sent.prev_index, sent.prev_term})) return;
        sim::Server after = server;
        raft::Log& log = after.disk.log;
        log.remove_from(sent.prev_index + 1);
        for (const raft::Entry& next : sent.entries)
            log.append(next);
        const bool conflicts = raft::first_difference(log, server.disk.log) <= std::min(log.last_index(), entry.index);
        if (conflicts) threat = threat_by(world, restarted(after), entry);
    });
    if (threat) threat->overwritten = true;
    return threat;
}

} // namespace

std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry) {
    std::vector<Threat> threats;
    for (const sim::Server& server : world.servers) {
        const bool stores = sim::holds(server.disk.log, entry);
        auto threat = stores ? threat_after_conflict(world, server, entry) : threat_by(world, server, entry);
        if (!threat && !stores) threat = threat_with_other_members(world, server, entry);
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
