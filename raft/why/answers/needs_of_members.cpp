#include "raft/why/answers/needs_of_members.h"

#include <algorithm>

#include "raft/core/membership.h"
#include "raft/core/message.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/coming.h"
#include "raft/why/answers/deciding_members.h"
#include "raft/why/answers/present_leader.h"

namespace why {
namespace {

// Is the node a member by the newest configuration, and by an entry that `lacking` does not have?
bool is_member_unknown_to(const sim::World& world, NodeId node, NodeId lacking) {
    const auto leader = present_leader(world);
    const bool by_leader = leader && world.servers[*leader].node.configuration.contains(node);
    if (!by_leader && !deciding_members(world).contains(node)) return false;
    return std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        const raft::Index index = server.node.configuration_index;
        return index != 0 && server.node.configuration.contains(node) &&
               !sim::contains_entry(sim::log_of(world.servers[lacking]), {index, server.node.log.term_at(index)});
    });
}

} // namespace

std::optional<Condition> never_stands(const sim::World& world, NodeId node) {
    const sim::Server& server = world.servers[node];
    if (!sim::Capabilities(world).knows_configurations() || server.node.role != raft::Role::Follower ||
        can_campaign(server.node))
        return std::nullopt;
    return Condition{.need = Need::IsMember,
                     .which = is_member_unknown_to(world, node, node) ? Case::Unaware : Case::Usual,
                     .status = Status::Missing,
                     .node = node};
}

namespace {

// What does not fit into one message goes out when the node has answered the first part, even if it is no member by
// then.
bool gets_the_rest(const sim::World& world, NodeId leader, NodeId node) {
    const raft::Options& options = world.servers[leader].node.options;
    if (options.max_entries == 0 && options.snapshot_parts == 1) return false;
    const auto of_log = [&](const raft::Message& one) {
        return (raft::is_replication_reply(one.body) && one.from == node && one.to == leader) ||
               (raft::entries_sent_by(one.body) && one.from == leader && one.to == node);
    };
    return find_coming(world, of_log).has_value();
}

} // namespace

bool is_sent_nothing(const sim::World& world, std::optional<NodeId> leader, NodeId node) {
    if (!sim::Capabilities(world).knows_configurations() || leader == node) return false;
    if (leader && gets_the_rest(world, *leader, node)) return false;
    if (leader) return !replicates_to(world.servers[*leader].node, node);
    const auto paused = present_leader(world); // it may resume
    if (paused && world.servers[*paused].paused && replicates_to(world.servers[*paused].node, node)) return false;
    const auto counts_it = [node](const MembersInLogs& some) { // or it may be the next leader itself
        return some.configuration.contains(node) || some.nodes.contains(node);
    };
    return !deciding_members(world).contains(node) && std::ranges::none_of(members_in_logs(world), counts_it);
}

bool add_if_sent_nothing(const sim::World& world, std::optional<NodeId> leader, NodeId node,
                         std::vector<Condition>& needs) {
    if (!is_sent_nothing(world, leader, node)) return false;
    needs.push_back(
        {.need = Need::IsSentLog, .status = Status::Missing, .node = node, .peer = leader.value_or(raft::kNobody)});
    return true;
}

std::optional<Condition> is_not_asked(const sim::World& world, NodeId candidate, NodeId voter) {
    if (world.servers[candidate].node.configuration.contains(voter)) return std::nullopt;
    return Condition{.need = Need::IsMember,
                     .which = is_member_unknown_to(world, voter, candidate) ? Case::Unknown : Case::NotAsked,
                     .status = Status::Missing,
                     .node = voter,
                     .peer = candidate};
}

std::optional<Condition> left_unaware(const sim::World& world, NodeId node) {
    const raft::Log* committed = sim::Commitments(world).log();
    if (!sim::Capabilities(world).knows_configurations() || committed == nullptr ||
        !world.config.options.disabled_rules.empty())
        return std::nullopt;
    const raft::Index removed = committed->last_configuration_index(0, world.committed.index);
    if (removed == 0 || configuration_of(committed->at(removed).command).contains(node)) return std::nullopt;
    // Logs that have the newest committed entry have all before it.
    const raft::Log& log = sim::log_of(world.servers[node]);
    const raft::Index newest = world.committed.index;
    if (sim::contains_entry(log, {newest, committed->term_at(newest)})) return std::nullopt;
    const bool knows = sim::contains_entry(log, {removed, committed->term_at(removed)});
    const raft::Index index = knows ? newest : removed;
    return Condition{
        .need = Need::IsMember, .which = Case::Left, .status = Status::Missing, .node = node, .index = index};
}

bool begins_with_no_op(const sim::World& world) {
    if (world.config.options.extensions.contains(raft::Rule::BeginTermWithNoOp)) return true;
    return std::ranges::any_of(world.servers, [](const sim::Server& server) {
        return server.node.configuration_index > server.node.commit_index;
    });
}

} // namespace why
