#include "app/play/text/node_text.h"

#include <algorithm>
#include <cstddef>

#include "app/framework/text/short_text.h"
#include "raft/core/client.h"
#include "raft/core/replication.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/lease.h"
#include "render/scene/format.h"

namespace app {
namespace {

std::vector<FactLine> lines_of(const raft::Disk& disk, const render::Catalog& catalog) {
    std::vector<FactLine> lines{
        {"currentTerm", std::to_string(disk.current_term)},
        {"votedFor", node_name(disk.voted_for, catalog)},
        {"log[]",
         catalog.fill("node.entries", {{"count", std::to_string(sim::count_entries(disk.log, disk.snapshot))}})}};
    if (disk.snapshot) {
        lines.insert(lines.end() - 1,
                     {std::string(catalog.get("facts.snapshot")), render::covered_text(disk.snapshot.last_index())});
    }
    return lines;
}

// Removes the values that an imported trace does not report.
void remove_unreported(const sim::World& world, raft::NodeId node, std::vector<FactLine>& lines) {
    std::erase_if(lines, [&](const FactLine& line) {
        if (line.name == "currentTerm") return !sim::Capabilities(world).knows_term(node);
        if (line.name == "votedFor") return !sim::Capabilities(world).knows(sim::Detail::VotedFor, node);
        return line.name == "log[]" && !sim::Capabilities(world).knows_log(node);
    });
}

std::string names_or_none(raft::NodeSet nodes, const render::Catalog& catalog) {
    return nodes.empty() ? "–" : catalog.names().spaced(nodes);
}

} // namespace

std::vector<FactLine> disk_lines(const sim::World& world, raft::NodeId node, const render::Catalog& catalog) {
    std::vector<FactLine> lines = lines_of(world.servers[node].disk, catalog);
    remove_unreported(world, node, lines);
    return lines;
}

std::vector<FactLine> disk_write_lines(const sim::World& world, raft::NodeId node, const render::Catalog& catalog) {
    const sim::DiskWrite* write = sim::write_in_progress(world, node);
    if (write == nullptr) return {};
    std::vector<FactLine> lines = lines_of(write->contents, catalog);
    lines.push_back({std::string(catalog.get("node.written")),
                     write->due == sim::kNever
                         ? std::string(catalog.get("node.written_by_hand"))
                         : catalog.fill("node.written_at", {{"seconds", render::seconds(write->due, 3)},
                                                            {"left", render::milliseconds(write->due - world.now)}})});
    if (const sim::DiskWrite* next = sim::queued_write(world, node)) {
        lines.push_back(
            {std::string(catalog.get("node.written_next")),
             catalog.fill(
                 next->contents.snapshot ? "facts.disk_with_snapshot" : "facts.disk",
                 {{"term", std::to_string(next->contents.current_term)},
                  {"count", std::to_string(sim::count_entries(next->contents.log, next->contents.snapshot))}})});
    }
    return lines;
}

std::vector<FactLine> memory_lines(const sim::World& world, raft::NodeId id, const render::Catalog& catalog) {
    const sim::Server& server = world.servers[id];
    const raft::Node& node = server.node;
    std::vector<FactLine> lines;
    const auto add = [&](sim::Detail detail, std::string_view name, const std::string& value) {
        if (sim::Capabilities(world).knows(detail, node.id)) lines.push_back({std::string(name), value});
    };
    add(sim::Detail::Commit, "commitIndex", std::to_string(node.commit_index));
    add(sim::Detail::Applied, "lastApplied", std::to_string(node.last_applied));
    add(sim::Detail::Value, catalog.get("facts.value"), std::to_string(node.machine.value));
    add(sim::Detail::Leader, catalog.get("facts.leader"), node_name(node.leader, catalog));
    if (is_transferring(node)) {
        lines.push_back(
            {std::string(catalog.get("facts.hands_over_to")), node_name(node.transfer.transferee, catalog)});
    }
    // Each node uses the latest configuration in its log. It is omitted if all nodes are members.
    const raft::Configuration all{raft::NodeSet::first(world.node_count()), {}};
    if (node.configuration != all || sim::configuration_of(world) != all) {
        lines.push_back(
            {std::string(catalog.get("facts.members")), command_text(command_of(node.configuration), catalog.names())});
    }
    if (server.timer_due != sim::kNever && !server.paused) {
        const bool is_heartbeat_timer = server.timer == raft::Timer::Heartbeat;
        const sim::Time remaining = std::max<sim::Time>(0, server.timer_due - world.now);
        const sim::Time duration = server.timer_due - server.timer_armed;
        lines.push_back({std::string(catalog.get(is_heartbeat_timer ? "node.heartbeat_in" : "node.timeout_in")),
                         catalog.fill("node.left_of", {{"left", render::milliseconds(remaining)},
                                                       {"whole", render::milliseconds(duration)}})});
    }
    if (server.clock_percent != 100) {
        lines.push_back({std::string(catalog.get("node.clock")), std::to_string(server.clock_percent) + " %"});
    }
    if (const auto time = world.servers[id].own_disk_time)
        lines.push_back({std::string(catalog.get("node.disk_time")), render::milliseconds(*time)});
    if (node.role == raft::Role::Leader && sim::has_lease(world, node.id) && raft::trusts_lease(node)) {
        lines.push_back({std::string(catalog.get("node.lease")),
                         render::milliseconds(sim::lease_expiry(world, node.id) - world.now)});
    }
    const bool needs_snapshot = node.incoming_snapshot.snapshot.last_index() > node.commit_index;
    if (node.incoming_snapshot.next_part > 1 && node.incoming_snapshot.peer == node.leader && needs_snapshot) {
        lines.push_back({std::string(catalog.get("node.parts")),
                         catalog.fill("node.parts_of", {{"count", std::to_string(node.incoming_snapshot.next_part - 1)},
                                                        {"all", std::to_string(node.options.snapshot_parts)}})});
    }
    if (!node.reads.waiting.empty()) {
        lines.push_back({std::string(catalog.get("node.reads")), std::to_string(node.reads.waiting.size())});
    }
    if (server.backlog.size() > 0) {
        lines.push_back({std::string(catalog.get("node.backlog")), std::to_string(server.backlog.size())});
    }
    if (const std::size_t held = sim::count_held_messages(world, node.id); held > 0) {
        lines.push_back({std::string(catalog.get("node.held")), std::to_string(held)});
    }
    return lines;
}

std::vector<FactLine> vote_lines(const sim::World& world, raft::NodeId id, const render::Catalog& catalog) {
    const raft::Node& node = world.servers[id].node;
    std::vector<FactLine> lines{{std::string(catalog.get("node.granted")), names_or_none(node.votes_granted, catalog)},
                                {std::string(catalog.get("node.refused")), names_or_none(node.votes_refused, catalog)}};
    for (const raft::NodeSet members : {node.configuration.old_members, node.configuration.members}) {
        if (members.empty()) continue;
        const bool all_are_members = members.size() == world.node_count() && !node.configuration.is_joint();
        lines.push_back({std::string(catalog.get("node.needed")),
                         catalog.fill(all_are_members ? "node.of" : "node.of_members",
                                      {{"count", std::to_string(raft::quorum_size(node.options, members.size()))},
                                       {"nodes", all_are_members ? std::to_string(members.size())
                                                                 : catalog.names().spaced(members)}})});
    }
    return lines;
}

std::string committed_entry_holders_text(const raft::Node& leader, const render::Catalog& catalog) {
    if (leader.commit_index == 0) return {};
    const raft::NodeSet holders = raft::nodes_storing(leader, leader.commit_index);
    // Without a quorum, the leader learned this commit index while it was a follower.
    if (!leader.configuration.quorum(holders).is_reached()) return {};
    return catalog.fill("node.carried",
                        {{"index", std::to_string(leader.commit_index)}, {"nodes", catalog.names().spaced(holders)}});
}

std::string_view entry_state_key(const sim::World& world, const sim::Commitments& commitments, raft::NodeId node,
                                 raft::Index index) {
    const sim::Server& server = world.servers[node];
    const bool knows_applied = sim::Capabilities(world).knows(sim::Detail::Applied);
    if (knows_applied && server.up && index <= server.node.last_applied) return "node.applied";
    switch (commitments.status_of(node, index)) {
        case sim::Commitment::Known: return "node.committed";
        case sim::Commitment::NotKnownHere: return "node.committed_unknown";
        case sim::Commitment::NotCommitted: break;
    }
    return "node.uncommitted";
}

} // namespace app
