#include "app/framework/text/short_text.h"

#include <array>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "raft/core/foreign_command.h"
#include "raft/core/join.h"
#include "raft/core/reflection.h"
#include "render/scene/format.h"
#include "render/timeline/input_labels.h"

namespace app {
namespace {

using render::Catalog;

// Describes the messages that a fault affects: all, those from one node, those to one node, or those from one node to
// another.
std::string scope_text(const auto& input, const Catalog& catalog) {
    const std::optional<sim::NodeId> from = input.from;
    const std::optional<sim::NodeId> to = input.to;
    const std::string any(catalog.get("input.any_node"));
    if (!from && !to) return std::string(catalog.get("input.everywhere"));
    return (from ? node_name(*from, catalog) : any) + (input.both ? " – " : " → ") +
           (to ? node_name(*to, catalog) : any);
}

std::string link_text(const auto& link, const Catalog& catalog) {
    return node_name(link.from, catalog) + (link.both ? " – " : " → ") + node_name(link.to, catalog);
}

// "12", or "A → B" if the input gives the link of its message.
std::string message_reference(const auto& input, const Catalog& catalog) {
    const auto* link = std::get_if<sim::OldestOnLink>(&input.message);
    if (link == nullptr) return std::to_string(std::get<sim::MessageId>(input.message));
    return node_name(link->from, catalog) + " → " + node_name(link->to, catalog);
}

} // namespace

std::string imgui_label(const Catalog& catalog, std::string_view key, std::string_view id) {
    return std::string(catalog.get(key)) + "###" + std::string(id);
}

std::string node_name(raft::NodeId node, const Catalog& catalog) {
    if (node < raft::kMaxNodes) return catalog.names().of(node);
    if (node == sim::kTheLeader) return std::string(catalog.get("app.the_leader"));
    return std::string(catalog.get("app.nobody"));
}

std::string client_name(raft::ClientId client, const render::Catalog& catalog) {
    return catalog.fill("app.client_n", {{"client", std::to_string(client)}});
}

std::string listed_names(raft::NodeSet nodes, const Catalog& catalog) {
    std::string text;
    int remaining = nodes.size();
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (!nodes.contains(node)) continue;
        text += node_name(node, catalog);
        --remaining;
        if (remaining > 0) text += catalog.get(remaining == 1 ? "act.and" : "act.comma");
    }
    return text;
}

std::string command_text(const raft::Command& command, const sim::NodeNames& names) {
    switch (command.op) {
        case raft::Op::Set: return fmt::format("SET {}", command.number);
        case raft::Op::Add: return fmt::format("ADD {}", command.number);
        case raft::Op::Get: break;
        case raft::Op::NoOp: return "no-op";
        case raft::Op::Members: return render::short_command(command, names);
        case raft::Op::Other: return command == raft::kOmittedCommand ? "–" : raft::foreign_command_text(command);
    }
    return "GET";
}

std::string command_or_term(const raft::Entry& entry, const Catalog& catalog) {
    if (entry.command != raft::kOmittedCommand) return command_text(entry.command, catalog.names());
    return catalog.fill("facts.of_term", {{"term", std::to_string(entry.term)}});
}

std::string command_or_entry(const raft::Log& log, raft::Index index, const Catalog& catalog) {
    const raft::Command& command = log.at(index).command;
    if (command != raft::kOmittedCommand) return command_text(command, catalog.names());
    return catalog.fill("ask.entry", {{"index", std::to_string(index)}});
}

std::string seconds_text(sim::Time time, int decimals) {
    return fmt::format("{:.{}f} s", static_cast<double>(time) / static_cast<double>(sim::kSecond), decimals);
}

std::string role_name(raft::Role role, const Catalog& catalog) {
    switch (role) {
        case raft::Role::Follower: return std::string(catalog.get("role.follower"));
        case raft::Role::Candidate: return std::string(catalog.get("role.candidate"));
        case raft::Role::Leader: return std::string(catalog.get("role.leader"));
    }
    return {};
}

std::string groups_text(const sim::Partition& partition, int nodes, const sim::NodeNames& names) {
    std::vector<raft::NodeSet> groups; // in the order of their first nodes
    raft::NodeSet listed;
    for (raft::NodeId first = 0; first < nodes; ++first) {
        if (listed.contains(first)) continue;
        raft::NodeSet group;
        for (raft::NodeId node = first; node < nodes; ++node) {
            if (partition.group[node] == partition.group[first]) group.insert(node);
        }
        groups.push_back(group);
        listed = listed.union_with(group);
    }
    return raft::join(groups, " | ", [&](raft::NodeSet group) { return names.spaced(group); });
}

std::string input_text(const sim::Input& input, int nodes, const Catalog& catalog) {
    const auto node_text = [&](std::string_view key, raft::NodeId node) {
        return catalog.fill(key, {{"node", node_name(node, catalog)}});
    };
    const auto link_input_text = [&](std::string_view key, const auto& link) {
        return catalog.fill(key, {{"link", link_text(link, catalog)}});
    };
    return std::visit(
        raft::Overloaded{
            [&](const sim::Kill& i) { return node_text("input.kill", i.node); },
            [&](const sim::Restart& i) {
                if (i.count > 1) {
                    return catalog.fill("input.restart_lost_entries",
                                        {{"node", node_name(i.node, catalog)}, {"count", std::to_string(i.count)}});
                }
                const bool is_intact = i.fault == sim::StorageFault::None;
                return node_text(is_intact ? "input.restart" : "input.restart_" + std::string(sim::name_of(i.fault)),
                                 i.node);
            },
            [&](const sim::Pause& i) { return node_text("input.pause", i.node); },
            [&](const sim::Resume& i) { return node_text("input.resume", i.node); },
            [&](const sim::FireTimer& i) { return node_text("input.timeout", i.node); },
            [&](const sim::TakeSnapshot& i) { return node_text("input.snapshot", i.node); },
            [&](const sim::SetSnapshotEvery& i) {
                return catalog.fill(i.count == 0 ? "input.snapshots_by_hand" : "input.snapshot_every",
                                    {{"count", std::to_string(i.count)}});
            },
            [&](const sim::SetClock& i) {
                return catalog.fill(i.percent == 100 ? "input.clock_as_usual" : "input.clock",
                                    {{"node", node_name(i.node, catalog)}, {"percent", std::to_string(i.percent)}});
            },
            [&](const sim::TransferLeadership& i) { return node_text("input.hand_over", i.to); },
            [&](const sim::ChangeMembers& i) {
                return catalog.fill(i.one_at_a_time ? "input.members" : "input.members_jointly",
                                    {{"members", catalog.names().compact(i.members)}});
            },
            [&](const sim::Cut& i) { return link_input_text("input.cut", i); },
            [&](const sim::RestoreLink& i) { return link_input_text("input.mend", i); },
            [&](const sim::Partition& i) {
                return catalog.fill("input.partition", {{"groups", groups_text(i, nodes, catalog.names())}});
            },
            [&](const sim::Isolate& i) { return node_text("input.isolate", i.node); },
            [&](const sim::Heal&) { return std::string(catalog.get("input.heal")); },
            [&](const sim::Loss& i) {
                return catalog.fill(i.percent == 0 ? "input.no_loss" : "input.loss",
                                    {{"percent", std::to_string(i.percent)}, {"where", scope_text(i, catalog)}});
            },
            [&](const sim::Latency& i) {
                if (!i.range) return catalog.fill("input.cluster_latency", {{"where", scope_text(i, catalog)}});
                return catalog.fill("input.latency",
                                    {{"range", render::milliseconds(*i.range)}, {"where", scope_text(i, catalog)}});
            },
            [&](const sim::Duplicate& i) {
                return catalog.fill(i.percent == 0 ? "input.no_duplicate" : "input.duplicate",
                                    {{"percent", std::to_string(i.percent)}});
            },
            [&](const sim::Deliver& i) {
                return catalog.fill("input.deliver", {{"id", message_reference(i, catalog)}});
            },
            [&](const sim::Drop& i) {
                return catalog.fill("input.drop", {{"id", message_reference(i, catalog)}});
            },
            [&](const sim::Delay& i) {
                return catalog.fill("input.delay",
                                    {{"id", message_reference(i, catalog)}, {"time", render::milliseconds(i.by)}});
            },
            [&](const sim::Copy& i) {
                return catalog.fill("input.copy", {{"id", message_reference(i, catalog)}});
            },
            [&](const sim::Request& i) {
                return catalog.fill("input.request", {{"client", std::to_string(i.client)},
                                                      {"op", command_text(i.command)},
                                                      {"to", node_name(i.to.value_or(sim::kTheLeader), catalog)}});
            },
            [&](const sim::Load& i) {
                return catalog.fill(i.per_second == 0 ? "input.end_load" : "input.load",
                                    {{"client", std::to_string(i.client)},
                                     {"rate", std::to_string(i.per_second)},
                                     {"op", command_text(i.command)},
                                     {"to", node_name(i.to.value_or(sim::kTheLeader), catalog)}});
            },
            [&](const sim::Retry& i) {
                return catalog.fill("input.retry", {{"client", std::to_string(i.client)}});
            },
            [&](const sim::EndWrite& i) { return node_text("input.written", i.node); },
            [&](const sim::SetTimeMode& i) {
                return std::string(catalog.get(i.time_mode == sim::TimeMode::Manual ? "input.by_hand" : "input.timed"));
            },
            [&](const sim::SetTiming& i) { return timing_text(nullptr, i.timing, catalog); },
            [&](const sim::SetOwnTimeout& i) {
                return render::own_timing_text(node_name(i.node, catalog), i, catalog);
            },
            [&](const sim::SetOwnDiskTime& i) {
                return render::own_timing_text(node_name(i.node, catalog), i, catalog);
            },
        },
        input);
}

std::string timing_text(const sim::Timing* before, const sim::Timing& timing, const render::Catalog& catalog) {
    std::vector<std::string> changes;
    const auto add_time = [&](auto field, std::string_view key) {
        if (before != nullptr && before->*field == timing.*field) return;
        changes.push_back(catalog.fill(key, {{"time", render::milliseconds(timing.*field)}}));
    };
    add_time(&sim::Timing::election, "conditions.election");
    add_time(&sim::Timing::heartbeat, "conditions.heartbeat");
    add_time(&sim::Timing::latency, "conditions.latency");
    add_time(&sim::Timing::disk, "input.timing_disk");
    if (before == nullptr || before->max_entries != timing.max_entries) {
        changes.push_back(
            catalog.fill(timing.max_entries == 0 ? "input.timing_any_entries" : "input.timing_most_entries",
                         {{"count", std::to_string(timing.max_entries)}}));
    }
    if (before == nullptr || before->back_up != timing.back_up) {
        // In the order of raft::BackUp.
        constexpr std::array kKeys{"input.timing_back_by_one", "input.timing_back_by_term", "input.timing_decrement"};
        changes.emplace_back(catalog.get(kKeys[static_cast<std::size_t>(timing.back_up)]));
    }
    return catalog.fill("input.timing", {{"changes", raft::join(changes, catalog.get("undone.and"))}});
}

} // namespace app
