#include "raft/why/answers/needs_of_followers.h"

#include <algorithm>
#include <iterator>

#include "raft/core/foreign_command.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/coming_entries.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/present_leader.h"
#include "raft/why/answers/retransmission.h"

namespace why {
namespace {

// Whether the leader's messages reach the node.
Condition hears(const sim::World& world, NodeId node, NodeId leader) {
    Condition condition{.need = Need::HearsFromLeader, .node = node, .peer = leader};
    Hindrance way = hindrance_to(world, leader, node);
    if (way == Hindrance::None && sends_nothing(world, leader, node)) way = Hindrance::NothingSent;
    if (way == Hindrance::None) {
        const bool loses_some = leader != node && world.network.link(leader, node).loss_percent > 0;
        if (loses_some) condition.which = Case::LosesSome;
        return condition;
    }
    condition.status = Status::Missing;
    condition.without = {{node, way}};
    return condition;
}

// Whether the node accepts what this leader sends, or refuses it because it is in a later term.
Condition leader_not_behind(const sim::World& world, NodeId node, NodeId leader) {
    const raft::Term term = world.servers[leader].node.current_term;
    const raft::Term own = world.servers[node].node.current_term;
    const bool refuses = term < own && !is_off(world, raft::Rule::AppendOnlyFromCurrentTerm);
    return {.need = Need::LeaderNotBehind,
            .status = refuses ? Status::Missing : Status::Met,
            .node = node,
            .peer = leader,
            .term = term,
            .other_term = own};
}

// Whether the follower gets this far with the leader's log. Without its answers the leader goes on sending the same.
// Requires that the leader's messages arrive.
std::optional<Condition> kept_back(const sim::World& world, const raft::Node& leader, NodeId follower,
                                   raft::Index index) {
    const Hindrance by = reason_without_progress(world, leader, follower);
    if (by == Hindrance::None || next_send_covers(world, leader, follower, index)) return std::nullopt;
    return Condition{.need = Need::LeaderHears,
                     .status = Status::Missing,
                     .node = follower,
                     .peer = leader.id,
                     .without = {{follower, by}}};
}

// Adds that the node is no member, and what would still keep the leader's messages away if it were one. Returns whether
// it is none.
bool add_if_outside(const sim::World& world, std::optional<NodeId> leader, NodeId node, std::vector<Condition>& needs) {
    if (!add_if_sent_nothing(world, leader, node, needs)) return false;
    if (leader && hindrance_of_link(world, *leader, node) != Hindrance::None) {
        needs.push_back(hears(world, node, *leader));
    }
    return true;
}

// Adds that this leader runs; if it does not, or there is none, also what it takes to elect one. Returns true if it
// does and sends the node its log.
bool add_leader(const sim::World& world, std::vector<Condition>& needs, std::optional<NodeId> leader, NodeId node) {
    const bool leads = leader && !world.servers[*leader].paused;
    Condition condition{.need = Need::HasLeader, .status = leads ? Status::Met : Status::Waits};
    if (leads) {
        condition.peer = *leader;
        condition.term = world.servers[*leader].node.current_term;
        condition.other_term = later_term(world, *leader);
    } else {
        add_old_leader(world, condition);
        if (condition.other_term == 0 && sim::current_leader(world)) condition.which = Case::Overtaken;
    }
    needs.push_back(condition);
    if (!leads) std::ranges::copy(needs_of_any_leader(world), std::back_inserter(needs));
    return !add_if_outside(world, leads ? leader : std::nullopt, node, needs) && leads;
}

// The leader from which the node learns what is committed: the present one, or one whose term is over for most, but
// which this node still follows.
std::optional<NodeId> teller_of(const sim::World& world, NodeId node, const sim::EntryId& entry) {
    const auto tells = [&](const sim::Server& server) {
        const bool knows = server.up && !server.paused && server.node.role == raft::Role::Leader &&
                           server.node.commit_index >= entry.index && contains_entry(server.node.log, entry);
        return knows && replicates_to(server.node, node) &&
               server.node.current_term >= world.servers[node].node.current_term &&
               hindrance_to(world, server.node.id, node) == Hindrance::None;
    };
    const auto present = present_leader(world);
    if (present && tells(world.servers[*present])) return present;
    const auto other = std::ranges::find_if(world.servers, tells);
    return other == world.servers.end() ? present : std::optional(other->node.id);
}

// The sender of a message on its way that tells the node that the entry is committed, whatever has become of the sender
// since.
std::optional<NodeId> is_being_told(const sim::World& world, NodeId node, const sim::EntryId& entry) {
    const raft::Node& receiver = world.servers[node].node;
    if (!world.config.options.disabled_rules.empty() || !contains_entry(receiver.log, entry)) return std::nullopt;
    const auto coming = find_coming(world, [&](const raft::Message& one) {
        const auto* request = std::get_if<raft::AppendEntries>(&one.body);
        return request != nullptr && one.to == node && one.term >= receiver.current_term &&
               request->leader_commit >= entry.index && request->prev_log_index >= entry.index &&
               contains_entry(receiver.log, sim::EntryId{request->prev_log_index, request->prev_log_term});
    });
    return coming && !coming->waits_for_disk && !coming->is_there ? std::optional(coming->message->from) : std::nullopt;
}

// What a leader has sent arrives, though it is paused by now or its link loses all. That is enough if the follower
// takes it before its timer runs out.
bool has_sent_all_before_fault(const sim::World& world, NodeId leader, NodeId follower) {
    const sim::Server& sender = world.servers[leader];
    const sim::Server& receiver = world.servers[follower];
    if (!sender.paused && hindrance_of_link(world, leader, follower) == Hindrance::None) return false;
    const raft::Log& log = sender.node.log;
    const auto coming = sender.paused ? coming_entry(world, sender.node, follower, log.last_index())
                                      : coming_copy(world, receiver, {log.last_index(), log.last_term()});
    return coming && !coming->waits_for_disk && coming->message->from == leader &&
           (coming->is_there || coming->due <= receiver.timer_due);
}

} // namespace

std::vector<Condition> needs_to_know(const sim::World& world, NodeId node, raft::Index index) {
    Condition committed{.need = Need::IsCommitted, .index = index};
    if (sim::Commitments(world).status_of(node, index) == sim::Commitment::NotCommitted) {
        std::vector<Condition> needs = needs_to_commit(world, node, index);
        const bool comes = std::ranges::find(needs, Status::Missing, &Condition::status) == needs.end();
        committed.status = comes ? Status::Waits : Status::Missing;
        // With a rule switched off, a node may have it in the place of an entry that was committed.
        const sim::EntryId entry{index, sim::log_of(world.servers[node]).term_at(index)};
        const bool seems_committed = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
            return server.up && server.node.commit_index >= index && contains_entry(server.node.log, entry);
        });
        if (!seems_committed) needs.insert(needs.begin(), committed);
        needs.insert(needs.begin(), runs(world, node));
        const auto leader = running_leader(world);
        if (!leader || leader == node || add_if_outside(world, leader, node, needs)) return needs;
        const Condition heard = hears(world, node, *leader); // to learn it afterwards
        if (heard.status == Status::Missing) needs.push_back(heard);
        return needs;
    }
    const sim::EntryId entry{index, sim::log_of(world.servers[node]).term_at(index)};
    for (const sim::Server& server : world.servers) {
        // With a rule switched off, another entry may have the same place and term.
        const bool knows = server.up && server.node.commit_index >= index && contains_entry(server.node.log, entry) &&
                           raft::may_be_same(server.node.log.at(index), sim::log_of(world.servers[node]).at(index));
        if (knows) committed.have.insert(server.node.id);
    }
    std::vector<Condition> needs{committed, runs(world, node)};
    // A node that knows it applies it at once, unless that rule is off.
    if (committed.have.contains(node)) return needs;
    if (needs.back().status != Status::Met) {
        const auto leader = running_leader(world);
        const bool knows = leader && world.servers[*leader].node.commit_index >= index;
        std::ranges::copy(lacks_when_it_runs(world, node, !knows), std::back_inserter(needs));
        return needs;
    }
    if (const auto from = is_being_told(world, node, entry)) {
        needs.push_back({.need = Need::HearsFromLeader, .status = Status::Waits, .node = node, .peer = *from});
        return needs;
    }
    const auto teller = teller_of(world, node, entry);
    if (!add_leader(world, needs, teller, node)) {
        if (committed.have.empty() && std::ranges::count(needs, Need::IsSentLog, &Condition::need) == 0) {
            add_carried_by_next(world, entry.term, needs);
        }
        return needs;
    }
    const NodeId leader = *teller;
    if (!contains_entry(world.servers[leader].node.log, entry)) { // only possible with a rule switched off
        needs.back() = {.need = Need::LeaderHasIt,
                        .status = Status::Missing,
                        .peer = leader,
                        .term = world.servers[leader].node.current_term,
                        .index = index};
        return needs;
    }
    if (world.servers[leader].node.commit_index < index) {
        // A new leader only learns this by committing an entry of its own term.
        const bool counts =
            first_of_own_term(world.servers[leader].node) != 0 || is_off(world, raft::Rule::CommitOnlyCurrentTerm);
        needs.push_back({.need = Need::LeaderKnows,
                         .status = counts ? Status::Waits : Status::Missing,
                         .node = leader,
                         .term = world.servers[leader].node.current_term,
                         .index = index});
        add_if_cut_off(world, leader, needs);
    }
    if (leader == node) return needs;
    needs.push_back(hears(world, node, leader));
    if (is_off(world, raft::Rule::CommitWhatLeaderCommitted) && needs.back().status == Status::Met) {
        needs.back().status = Status::Missing;
        needs.back().which = Case::RuleOff;
        return needs;
    }
    const Condition accepts = leader_not_behind(world, node, leader);
    if (accepts.status == Status::Missing) {
        needs.push_back(accepts);
    } else if (needs.back().status == Status::Met) {
        const auto kept = kept_back(world, world.servers[leader].node, node, index);
        if (kept) needs.push_back(*kept);
        if (!kept) {
            needs.back().status = Status::Waits; // the next message tells it
            // A node that has all that the snapshot covers learns nothing from it.
            if (needs.back().which == Case::Usual && lacks_what_is_covered(world, world.servers[leader].node, node)) {
                needs.back().which = Case::Snapshot;
            }
        }
    }
    return needs;
}

std::vector<Condition> needs_of_log(const sim::World& world, NodeId follower, std::optional<NodeId> of_leader) {
    std::vector<Condition> needs{runs(world, follower)};
    if (of_leader && has_sent_all_before_fault(world, *of_leader, follower)) {
        needs.push_back({.need = Need::EntriesCome, .status = Status::Waits, .node = follower, .peer = *of_leader});
        return needs;
    }
    if (!add_leader(world, needs, of_leader, follower)) return needs;
    const raft::Node& leader = world.servers[*of_leader].node;
    const raft::Node& node = world.servers[follower].node;
    const bool leads_too = node.role == raft::Role::Leader && node.current_term == leader.current_term;
    if (leads_too) { // only possible with a rule switched off
        return {{.need = Need::LeaderHasIt,
                 .which = Case::LeadsToo,
                 .status = Status::Missing,
                 .peer = follower,
                 .term = leader.current_term}};
    }
    needs.push_back(hears(world, follower, leader.id));
    const bool arrives = needs.back().status == Status::Met;
    if (!is_off(world, raft::Rule::AppendOnlyFromCurrentTerm)) {
        needs.push_back(leader_not_behind(world, follower, leader.id));
        if (needs.back().status == Status::Missing) return needs; // its refusal makes this leader step down
    }
    // What the follower needs next is in the leader's log no more: it gets the snapshot, until its answer arrives.
    const raft::Index covered = leader.snapshot.last_index();
    const bool lacks_it = lacks_what_is_covered(world, leader, follower);
    Condition snapshot_comes{.need = Need::EntriesCome,
                             .which = Case::Snapshot,
                             .status = Status::Waits,
                             .node = follower,
                             .peer = leader.id,
                             .index = covered};
    // It sends no snapshot if it learns before that the follower needs none.
    const auto brought = coming_entry(world, leader, follower, covered);
    const bool needs_none = (!lacks_it && coming_acknowledgement(world, leader, follower, covered)) ||
                            (brought && std::holds_alternative<raft::AppendEntries>(brought->message->body));
    if (leader.next_index[follower] <= covered && needs_none) {
        needs.push_back({.need = Need::EntriesCome, .status = Status::Waits, .node = follower, .peer = leader.id});
        return needs;
    }
    if (leader.next_index[follower] <= covered) {
        // In parts it may still send an earlier one.
        const raft::SnapshotTransfer* parts = snapshot_in_progress(leader, follower);
        const raft::Index begun = parts == nullptr ? 0 : parts->snapshot.last_index();
        const bool has_that = contains_entry(node.log, sim::EntryId{begun, leader.log.term_at(begun)});
        if (begun >= leader.next_index[follower] && !has_that) snapshot_comes.index = begun;
        // A snapshot that it lacks it gets whether or not its answers come back, unless further parts wait for them.
        const bool needs_no_answer = lacks_it && completes_snapshot(world, leader, follower);
        const Hindrance back = reason_without_progress(world, leader, follower);
        if (!lacks_it && back == Hindrance::NotCounted) {
            needs.push_back(*kept_back(world, leader, follower, leader.log.last_index()));
            return needs;
        }
        const auto coming = lacks_it ? coming_entry(world, leader, follower, covered) : std::nullopt;
        const bool on_its_way = coming && !coming->waits_for_disk;
        if (!arrives && !on_its_way) return needs;
        const bool comes = needs_no_answer || back == Hindrance::None || on_its_way;
        if (!comes) {
            snapshot_comes.which = Case::NoAnswer;
            snapshot_comes.status = Status::Missing;
            snapshot_comes.without = {{follower, back}};
        }
        needs.push_back(snapshot_comes);
        return needs;
    }
    const raft::Index previous = std::min(leader.next_index[follower] - 1, leader.log.last_index());
    const sim::EntryId before{previous, leader.log.term_at(previous)};
    const bool matches = contains_entry(node.log, before);
    // If the leader believes that the logs are equal, it neither backs up nor sends entries.
    const bool content = leader.match_index[follower] >= leader.log.last_index();
    bool takes_nothing = false;
    if (!is_off(world, raft::Rule::AppendOnlyIfPreviousMatches) && (arrives || previous != 0)) {
        // The leader only backs up when it receives the follower's refusal, and it counts.
        const bool backs_up = !refuses_for_ever(world, leader, follower) && !stays_behind(world, leader, follower);
        const bool hears_back = hindrance_between(world, leader.id, follower) == Hindrance::None;
        // It goes back only as far as its log does.
        if (lacks_it && !matches && hears_back && !content && backs_up) {
            needs.push_back(snapshot_comes);
            return needs;
        }
        needs.push_back({.need = Need::PreviousMatches,
                         .status = matches                              ? Status::Met
                                   : hears_back && !content && backs_up ? Status::Waits
                                                                        : Status::Missing,
                         .node = follower,
                         .peer = leader.id,
                         .term = before.term,
                         .index = before.index});
        takes_nothing = !matches && !backs_up && !content;
    }
    // What it has in the place of the leader's entries goes first.
    const raft::Index next = raft::first_difference(node.log, leader.log);
    const bool conflicts = next <= std::min(node.log.last_index(), leader.log.last_index());
    if (conflicts && is_off(world, raft::Rule::RemoveConflicts)) {
        needs.push_back({.need = Need::EntriesCome,
                         .which = Case::Keeps,
                         .status = Status::Missing,
                         .node = follower,
                         .peer = leader.id});
        return needs;
    }
    if (takes_nothing) return needs;
    const raft::Index last = leader.log.last_index();
    if (const auto kept = arrives && !content ? kept_back(world, leader, follower, last) : std::nullopt) {
        needs.push_back(*kept);
        return needs;
    }
    if (node.log.last_index() > last && sim::contains_entry(node.log, {last, leader.log.last_term()})) {
        needs.push_back({.need = Need::ConflictComes,
                         .status = Status::Missing,
                         .node = follower,
                         .peer = leader.id,
                         .index = last + 1});
        return needs;
    }
    const auto coming = coming_entry(world, leader, follower, last);
    if (!arrives && !content && !(coming && !coming->waits_for_disk)) return needs; // which is reason enough
    const bool ignores = !content && is_off(world, raft::Rule::AppendMissing);
    needs.push_back({.need = Need::EntriesCome,
                     .which = ignores                 ? Case::RuleOff
                              : conflicts && !content ? Case::Conflicts
                                                      : Case::Usual,
                     .status = content || ignores ? Status::Missing : Status::Waits,
                     .node = follower,
                     .peer = leader.id});
    return needs;
}

} // namespace why
