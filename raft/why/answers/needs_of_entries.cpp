#include "raft/why/answers/needs_of_entries.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include "raft/core/foreign_command.h"
#include "raft/core/membership.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/coming_entries.h"
#include "raft/why/answers/deciding_members.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/present_leader.h"

namespace why {
namespace {

// The leader of the highest term that has this entry of the node's log; the node itself, if it leads that term. Leaders
// of lower terms will step down.
std::optional<NodeId> leader_with(const sim::World& world, NodeId node, raft::Index index) {
    const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
    std::optional<NodeId> found;
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = server.node.log;
        const bool has_it = index <= log.last_index() && raft::may_be_same(log.at(index), entry);
        if (!server.up || server.node.role != raft::Role::Leader || !has_it) continue;
        const raft::Term term = server.node.current_term;
        const raft::Term highest = found ? world.servers[*found].node.current_term : 0;
        if (term > highest || (term == highest && server.node.id == node)) found = server.node.id;
    }
    return found;
}

Condition stored_by_majority(const sim::World& world, const raft::Node& leader, raft::Index index) {
    Condition stored{.need = Need::StoredByMajority, .node = leader.id, .index = index};
    for (const sim::Server& server : world.servers) {
        const NodeId node = server.node.id;
        if (leader.match_index[node] >= index) {
            stored.have.insert(node);
        } else {
            stored.without.push_back({node, reason_without_copy(world, leader, node, index)});
        }
    }
    count_members(stored, leader.configuration);
    stored.status = standing_of(stored);
    return stored;
}

raft::NodeSet holders(const sim::World& world, const sim::EntryId& entry) {
    raft::NodeSet all;
    for (const sim::Server& server : world.servers) {
        if (contains_entry(sim::log_of(server), entry)) all.insert(server.node.id);
    }
    return all;
}

bool is_running(const sim::Server& server) {
    return server.up && !server.paused;
}

// Why no running node that has the entry could send it to this one, even if it led.
Hindrance reason_without_entry(const sim::World& world, const raft::NodeSet& having, NodeId node) {
    Hindrance reason = Hindrance::None;
    for (const sim::Server& holder : world.servers) {
        if (!having.contains(holder.node.id) || !is_running(holder)) continue;
        reason = hindrance_between(world, holder.node.id, node);
        if (reason == Hindrance::None) break;
    }
    return reason;
}

// `led`: by a leader that lacks the entry. Otherwise the next one may have it, and then copies it to the others.
Condition held_by_majority(const sim::World& world, const sim::EntryId& entry, const raft::Configuration& members,
                           bool led) {
    Condition held{.need = Need::HeldByMajority, .index = entry.index, .have = holders(world, entry)};
    const raft::NodeSet having = held.have;
    bool copied = false;
    for (const sim::Server& server : world.servers) {
        const NodeId node = server.node.id;
        const bool has_it = having.contains(node);
        const auto comes = has_it ? std::nullopt : coming_copy(world, server, entry);
        const Hindrance kept = has_it || comes || led ? Hindrance::None : reason_without_entry(world, having, node);
        if (kept != Hindrance::None) held.without.push_back({node, kept});
        if (has_it && server.up && !contains_entry(server.disk.log, entry)) { // until then it does not count
            held.have.remove(node);
            held.without.push_back({node, Hindrance::Disk});
        }
        if (comes) held.without.push_back({node, way_of(*comes, Hindrance::SendersDisk)});
        const bool may_lead = !led && (has_it || comes) && is_running(server);
        copied = copied || (may_lead && majority_connected(world, node).status == Status::Met);
    }
    count_members(held, members);
    held.status = standing_of(held);
    if (copied && held.status == Status::Missing) held.status = Status::Waits;
    return held;
}

// If no running node has the entry, only those that have it can bring it back.
void add_stopped_holders(const sim::World& world, const raft::NodeSet& having, std::vector<Condition>& needs) {
    std::vector<Condition> stopped;
    for (const sim::Server& server : world.servers) {
        if (!having.contains(server.node.id)) continue;
        if (is_running(server)) return;
        stopped.push_back(runs(world, server.node.id));
    }
    std::ranges::copy(stopped, std::back_inserter(needs));
}

Condition of_own_term(const sim::World& world, const raft::Node& leader, raft::Index index) {
    const raft::Index own = first_of_own_term(leader);
    Condition condition{.need = Need::OfLeadersTerm,
                        .node = leader.id,
                        .term = leader.current_term,
                        .other_term = leader.log.term_at(index),
                        .index = index};
    if (own != 0 && own <= index) return condition;
    if (own == 0) {
        condition.status = Status::Missing;
        return condition;
    }
    condition.need = Need::CarriedAlong;
    condition.index = own;
    condition.status = stored_by_majority(world, leader, own).status;
    return condition;
}

} // namespace

void add_later_term(const sim::World& world, Condition& condition) {
    const auto newest = newest_leader(world);
    const raft::Term term = newest ? world.servers[*newest].node.current_term : 0;
    const bool led = term > condition.term;
    if (led) condition.peer = *newest;
    condition.other_term = led ? term : later_term(world, condition.node);
}

void add_old_leader(const sim::World& world, Condition& condition) {
    const auto old = sim::current_leader(world);
    const raft::Term term = old ? world.servers[*old].node.current_term : 0;
    const raft::Term later = old ? later_term(world, *old) : 0;
    if (later == 0) return;
    condition.peer = *old;
    condition.term = term;
    condition.other_term = later;
}

void add_if_cut_off(const sim::World& world, NodeId leader, std::vector<Condition>& needs) {
    if (needs.back().status == Status::Met) return;
    const Condition talks = majority_connected(world, leader);
    if (talks.status == Status::Missing) needs.push_back(talks);
}

void add_carried_by_next(const sim::World& world, raft::Term term, std::vector<Condition>& needs) {
    if (begins_with_no_op(world) || is_off(world, raft::Rule::CommitOnlyCurrentTerm)) return;
    const bool requested = std::ranges::any_of(world.clients, [&](const sim::Client& client) {
        const bool asks_in_vain = client.pinned_node && !world.servers[*client.pinned_node].up;
        return !asks_in_vain && (client.state == sim::Client::State::Waiting || client.load.is_active());
    });
    needs.push_back(
        {.need = Need::CarriedByNext, .status = requested ? Status::Waits : Status::Missing, .other_term = term});
}

// Terms in a log never decrease, so a binary search works.
raft::Index first_of_own_term(const raft::Node& leader) {
    if (leader.log.last_term() != leader.current_term) return 0;
    raft::Index earlier = 0; // the last index that is known to be of an earlier term
    raft::Index own = leader.log.last_index();
    while (own - earlier > 1) {
        const raft::Index middle = earlier + (own - earlier) / 2;
        (leader.log.term_at(middle) == leader.current_term ? own : earlier) = middle;
    }
    return own;
}

std::vector<Condition> needs_to_count(const sim::World& world, NodeId leader, raft::Index index) {
    const raft::Node& node = world.servers[leader].node;
    std::vector<Condition> needs;
    if (!is_off(world, raft::Rule::CommitOnlyOnMajority)) needs.push_back(stored_by_majority(world, node, index));
    if (!is_off(world, raft::Rule::CommitOnlyCurrentTerm)) {
        const bool stored = needs.empty() || needs.back().status != Status::Missing;
        needs.push_back(of_own_term(world, node, index));
        if (stored) add_if_cut_off(world, leader, needs);
    }
    return needs;
}

namespace {

// An entry may still be committed by a leader whose term is over: what a majority acknowledged before is on its way.
std::optional<NodeId> committing_old_leader(const sim::World& world, NodeId node, raft::Index index) {
    const raft::Term term = sim::log_of(world.servers[node]).term_at(index);
    for (const sim::Server& server : world.servers) {
        const bool leads =
            server.up && !server.paused && server.node.role == raft::Role::Leader && server.node.current_term == term;
        if (!leads || server.node.log.last_index() < index || later_term(world, server.node.id) == 0) continue;
        if (stored_by_majority(world, server.node, index).status != Status::Missing) return server.node.id;
    }
    return std::nullopt;
}

// By its log, which is on its disk where it does not run.
raft::ConfigurationAt newest_configuration(const sim::Server& server) {
    raft::Node node = server.node;
    node.log = sim::log_of(server);
    node.snapshot = sim::snapshot_of(server);
    return configuration_at(node, node.log.last_index());
}

// Whether a leader has the entry, and what it needs to commit it.
std::vector<Condition> needs_of_leader(const sim::World& world, NodeId node, raft::Index index) {
    const sim::EntryId entry{index, sim::log_of(world.servers[node]).term_at(index)};
    const auto old_leader = committing_old_leader(world, node, index);
    const auto leader = old_leader ? old_leader : leader_with(world, node, index);
    Condition led{.need = Need::LeaderHasIt, .index = index};
    if (!leader) {
        const auto other = present_leader(world);
        const Condition talks = most_that_talk(world);
        const bool comes = !other && talks.status == Status::Met;
        led.status = comes ? Status::Waits : Status::Missing;
        if (other) {
            led.peer = *other;
            led.term = world.servers[*other].node.current_term;
        } else {
            add_old_leader(world, led);
        }
        std::vector<Condition> needs{led};
        if (!other && !comes) needs.push_back(talks);
        // A leader that has the entry also has a change of members that comes with it.
        const raft::ConfigurationAt newest = newest_configuration(world.servers[node]);
        const bool changes =
            newest.index != 0 && sim::Commitments(world).status_of(node, newest.index) == sim::Commitment::NotCommitted;
        const raft::Configuration members = changes ? newest.configuration : deciding_members(world);
        needs.push_back(held_by_majority(world, entry, members, other.has_value()));
        if (!other) add_stopped_holders(world, holders(world, entry), needs);
        // A new leader first has to append an entry of its own term.
        if (!other) add_carried_by_next(world, entry.term, needs);
        return needs;
    }
    led.node = *leader;
    led.term = world.servers[*leader].node.current_term;
    if (!old_leader) add_later_term(world, led); // what is acknowledged already counts all the same
    std::vector<Condition> needs{led};
    if (world.servers[*leader].paused) needs.push_back(runs(world, *leader));
    std::ranges::copy(needs_to_count(world, *leader, index), std::back_inserter(needs));
    return needs;
}

// Has any running node applied this request, or a later one of its client?
bool is_applied(const sim::World& world, const raft::Entry& entry) {
    return std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        const raft::ClientSession* session = raft::find_session(server.node.machine, entry.client);
        return server.up && session != nullptr && session->request >= entry.request;
    });
}

} // namespace

sim::EntryId committed_request(const sim::World& world, const raft::Log& committed, const raft::Entry& entry) {
    if (entry.client == 0) return {};
    for (raft::Index index = world.committed.index; index > 0; --index) {
        const raft::Entry& other = committed.at(index);
        if (other.client == entry.client && other.request == entry.request) return {index, other.term};
    }
    return {};
}

std::optional<Condition> committed_instead(const sim::World& world, NodeId node, raft::Index index) {
    const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
    const raft::Log* committed = sim::Commitments(world).log();
    if (committed == nullptr || sim::Commitments(world).status_of(node, index) != sim::Commitment::NotCommitted)
        return std::nullopt;
    // An entry goes with those before it: where one of them conflicts with a committed one, it is removed as well.
    const raft::Log& log = sim::log_of(world.servers[node]);
    const sim::EntryId newest{world.committed.index, committed->term_at(world.committed.index)};
    const bool has_place = world.committed.index >= index;
    const bool conflicts = !has_place && newest.index > 0 && !contains_entry(log, newest);
    const bool taken = has_place || (conflicts && world.config.options.disabled_rules.empty());
    // The search takes long, and most entries are the only one with their request.
    const bool may_be = taken || is_applied(world, entry);
    const sim::EntryId same = may_be ? committed_request(world, *committed, entry) : sim::EntryId{};
    if (!taken && same.index == 0) return std::nullopt;
    const raft::Index place = has_place || !taken ? index : raft::first_difference(log, *committed);
    const sim::EntryId other = same.index != 0 ? same : sim::EntryId{place, committed->term_at(place)};
    return Condition{.need = same.index != 0 ? Need::RequestIsNew : Need::PlaceIsFree,
                     .which = same.index == 0 && place != index ? Case::Before : Case::Usual,
                     .status = taken ? Status::Missing : Status::Met,
                     .node = place != index ? node : raft::kNobody,
                     .other_term = other.term,
                     .index = other.index,
                     .have = holders(world, other)};
}

std::vector<Condition> needs_to_commit(const sim::World& world, NodeId node, raft::Index index) {
    std::vector<Condition> needs;
    const auto instead = committed_instead(world, node, index);
    if (instead) needs.push_back(*instead);
    const bool taken = instead && instead->status == Status::Missing;
    for (Condition& one : needs_of_leader(world, node, index)) {
        const bool comes = !taken || one.need != Need::CarriedByNext; // if taken, no new leader can have the entry
        if (comes) needs.push_back(std::move(one));
    }
    return needs;
}

} // namespace why
