#include "app/text/short_text.h"

#include <fmt/format.h>

#include <array>
#include <string_view>

#include "app/text/timing_text.h"
#include "raft/core/letters.h"
#include "raft/core/overloaded.h"
#include "render/short_words.h"

namespace app {
namespace {

using render::Words;

// The messages that a fault affects: all, those from one node, to one node, or from one node to another.
std::string reach_text(const std::optional<sim::NodeId>& from, const std::optional<sim::NodeId>& to,
                       const Words& words) {
    const std::string any(words.get("input.any_node"));
    if (!from && !to) return std::string(words.get("input.everywhere"));
    return (from ? node_name(*from, words) : any) + " → " + (to ? node_name(*to, words) : any);
}

std::string link_text(const auto& link, const Words& words) {
    return node_name(link.from, words) + (link.both ? " – " : " → ") + node_name(link.to, words);
}

} // namespace

std::string imgui_label(const Words& words, std::string_view key, std::string_view id) {
    return std::string(words.get(key)) + "###" + std::string(id);
}

std::string node_name(raft::NodeId node, const Words& words) {
    if (node < raft::kMaxNodes) return {raft::name_of(node)};
    if (node == sim::kTheLeader) return std::string(words.get("app.the_leader"));
    return std::string(words.get("app.nobody"));
}

std::string client_name(raft::ClientId client, const render::Words& words) {
    return words.fill("app.client_n", {{"client", std::to_string(client)}});
}

std::string spaced_names(raft::NodeSet set) {
    std::string names;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (!set.contains(node)) continue;
        if (!names.empty()) names += ' ';
        names += raft::name_of(node);
    }
    return names;
}

std::string listed_names(raft::NodeSet nodes, const Words& words) {
    std::string text;
    int left = nodes.size();
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (!nodes.contains(node)) continue;
        text += node_name(node, words);
        --left;
        if (left > 0) text += words.get(left == 1 ? "act.and" : "act.comma");
    }
    return text;
}

std::string command_text(const raft::Command& command) {
    switch (command.op) {
        case raft::Op::Set: return fmt::format("SET {}", command.number);
        case raft::Op::Add: return fmt::format("ADD {}", command.number);
        case raft::Op::Get: break;
        case raft::Op::Nothing: return "no-op";
        case raft::Op::Members: return render::short_command(command);
        case raft::Op::Other: return raft::letters_of(command);
    }
    return "GET";
}

std::string seconds_text(sim::Time time, int decimals) {
    return fmt::format("{:.{}f} s", static_cast<double>(time) / static_cast<double>(sim::kSecond), decimals);
}

std::string role_name(raft::Role role, const Words& words) {
    switch (role) {
        case raft::Role::Follower: return std::string(words.get("role.follower"));
        case raft::Role::Candidate: return std::string(words.get("role.candidate"));
        case raft::Role::Leader: return std::string(words.get("role.leader"));
    }
    return {};
}

std::string groups_text(const sim::Partition& partition, int nodes) {
    std::string text;
    std::array<bool, raft::kMaxNodes> listed{};
    for (int first = 0; first < nodes; ++first) {
        if (listed[static_cast<std::size_t>(first)]) continue;
        if (!text.empty()) text += " |";
        for (int node = first; node < nodes; ++node) {
            const auto i = static_cast<std::size_t>(node);
            if (partition.group[i] != partition.group[static_cast<std::size_t>(first)]) continue;
            listed[i] = true;
            if (!text.empty()) text += ' ';
            text += raft::name_of(static_cast<raft::NodeId>(node));
        }
    }
    return text;
}

std::string input_text(const sim::Input& input, int nodes, const Words& words) {
    const auto of_node = [&](std::string_view key, raft::NodeId node) {
        return words.fill(key, {{"node", node_name(node, words)}});
    };
    const auto of_link = [&](std::string_view key, const auto& link) {
        return words.fill(key, {{"link", link_text(link, words)}});
    };
    return std::visit(
        raft::Overloaded{
            [&](const sim::Kill& i) { return of_node("input.kill", i.node); },
            [&](const sim::Restart& i) { return of_node("input.restart", i.node); },
            [&](const sim::Pause& i) { return of_node("input.pause", i.node); },
            [&](const sim::Resume& i) { return of_node("input.resume", i.node); },
            [&](const sim::FireTimer& i) { return of_node("input.timeout", i.node); },
            [&](const sim::TakeSnapshot& i) { return of_node("input.snapshot", i.node); },
            [&](const sim::SetSnapshotEvery& i) {
                return words.fill(i.count == 0   ? "input.snapshots_by_hand"
                                  : i.count == 1 ? "input.snapshot_every_one"
                                                 : "input.snapshot_every",
                                  {{"count", std::to_string(i.count)}});
            },
            [&](const sim::SetClock& i) {
                return words.fill(i.percent == 100 ? "input.clock_as_usual" : "input.clock",
                                  {{"node", node_name(i.node, words)}, {"percent", std::to_string(i.percent)}});
            },
            [&](const sim::HandOver& i) { return of_node("input.hand_over", i.to); },
            [&](const sim::ChangeMembers& i) {
                return words.fill(i.one_at_a_time ? "input.members" : "input.members_jointly",
                                  {{"members", names_of(i.members)}});
            },
            [&](const sim::Cut& i) { return of_link("input.cut", i); },
            [&](const sim::Mend& i) { return of_link("input.mend", i); },
            [&](const sim::Partition& i) {
                return words.fill("input.partition", {{"groups", groups_text(i, nodes)}});
            },
            [&](const sim::Isolate& i) { return of_node("input.isolate", i.node); },
            [&](const sim::Heal&) { return std::string(words.get("input.heal")); },
            [&](const sim::Loss& i) {
                return words.fill(i.percent == 0 ? "input.no_loss" : "input.loss",
                                  {{"percent", std::to_string(i.percent)}, {"where", reach_text(i.from, i.to, words)}});
            },
            [&](const sim::Latency& i) {
                return words.fill("input.latency", {{"range", render::milliseconds(i.range)},
                                                    {"where", reach_text(i.from, i.to, words)}});
            },
            [&](const sim::Duplicate& i) {
                return words.fill(i.percent == 0 ? "input.no_duplicate" : "input.duplicate",
                                  {{"percent", std::to_string(i.percent)}});
            },
            [&](const sim::Deliver& i) {
                return words.fill("input.deliver", {{"id", std::to_string(i.message)}});
            },
            [&](const sim::Drop& i) {
                return words.fill("input.drop", {{"id", std::to_string(i.message)}});
            },
            [&](const sim::Delay& i) {
                return words.fill("input.delay",
                                  {{"id", std::to_string(i.message)}, {"time", render::milliseconds(i.by)}});
            },
            [&](const sim::Copy& i) {
                return words.fill("input.copy", {{"id", std::to_string(i.message)}});
            },
            [&](const sim::Request& i) {
                return words.fill("input.request",
                                  {{"client", std::to_string(i.client)},
                                   {"op", command_text(i.command)},
                                   {"to", i.to ? node_name(*i.to, words) : std::string(words.get("app.the_leader"))}});
            },
            [&](const sim::Load& i) {
                return words.fill(i.per_second == 0 ? "input.end_load" : "input.load",
                                  {{"client", std::to_string(i.client)},
                                   {"rate", std::to_string(i.per_second)},
                                   {"op", command_text(i.command)},
                                   {"to", i.to ? node_name(*i.to, words) : std::string(words.get("app.the_leader"))}});
            },
            [&](const sim::Retry& i) {
                return words.fill("input.retry", {{"client", std::to_string(i.client)}});
            },
            [&](const sim::EndWrite& i) { return of_node("input.written", i.node); },
            [&](const sim::SetPace& i) {
                return std::string(words.get(i.pace == sim::Pace::ByHand ? "input.by_hand" : "input.timed"));
            },
            [&](const sim::SetTiming& i) { return timing_text(nullptr, i.timing, words); },
        },
        input);
}

} // namespace app
