#include "raft/why/answers/needs_of_joining.h"

#include <algorithm>
#include <iterator>

#include "raft/sim/logs.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"
#include "raft/why/answers/needs_of_followers.h"

namespace why {
namespace {

// Does the leader first have to go back in its log, or to send its snapshot?
bool takes_long(const Condition& one) {
    return (one.need == Need::PreviousMatches && one.status == Status::Waits) ||
           (one.need == Need::EntriesCome && (one.which == Case::Snapshot || one.which == Case::NoAnswer));
}

} // namespace

std::vector<Condition> needs_to_join(const sim::World& world, NodeId server, NodeId leader) {
    const raft::Node& asked = world.servers[leader].node;
    std::vector<Condition> needs;
    if (world.servers[leader].paused) needs.push_back(runs(world, leader));
    // It begins a change when an entry of its own term is committed, and so is the change before.
    const bool waits_for_change = !is_off(world, raft::Rule::ChangeOneAtATime) || asked.configuration.is_joint();
    const raft::Index first = std::max(is_off(world, raft::Rule::CommitBeforeChange) ? 0 : first_of_own_term(asked),
                                       waits_for_change ? asked.configuration_index : 0);
    if (asked.commit_index < first) {
        std::vector<Condition> counted = needs_to_count(world, leader, first);
        const bool missing = std::ranges::count(counted, Status::Missing, &Condition::status) > 0;
        const bool is_own = first == asked.configuration_index && asked.configuration.contains(server);
        needs.push_back({.need = Need::ChangeMayBegin,
                         .which = is_own ? Case::Own : Case::Usual,
                         .status = missing ? Status::Missing : Status::Waits,
                         .node = leader,
                         .peer = is_own ? server : raft::kNobody,
                         .index = first});
        std::ranges::move(counted, std::back_inserter(needs));
    }
    if (is_transferring(asked)) {
        needs.push_back(
            {.need = Need::TakesRequests, .status = Status::Waits, .node = leader, .peer = asked.transfer.transferee});
    }
    if (is_off(world, raft::Rule::CatchUpBeforeVoting)) return needs;
    // All who join at once have to catch up.
    const raft::Index committed = std::min(asked.commit_index, asked.log.last_index()); // a rule may be off
    const raft::Index last = std::max(committed, first);
    const raft::NodeSet joining =
        asked.use_joint_consensus ? asked.target_members.without(asked.configuration.members) : raft::NodeSet{server};
    for (const sim::Server& one : world.servers) {
        const NodeId node = one.node.id;
        if (!joining.contains(node) || asked.match_index[node] >= last) continue;
        const Hindrance by = reason_without_copy(world, asked, node, last);
        // Where only its answers are kept away, what it lacks is not the point.
        const bool unheard = needs_repair(by) && hindrance_to(world, leader, node) == Hindrance::None;
        const bool has_it = unheard || sim::contains_entry(sim::log_of(one), {last, asked.log.term_at(last)});
        needs.push_back({.need = Need::HasCaughtUp,
                         .which = has_it ? Case::Usual : Case::Lacks,
                         .status = passes(by) ? Status::Waits : Status::Missing,
                         .node = leader,
                         .peer = node,
                         .index = last,
                         .without = {{node, by}}});
        std::ranges::copy_if(needs_of_log(world, node, leader), std::back_inserter(needs), takes_long);
    }
    return needs;
}

} // namespace why
