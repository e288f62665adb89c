#include "raft/lesson/selector.h"

#include <algorithm>

#include "raft/core/message.h"

namespace lesson::inline abi {
namespace {

bool endpoint_matches(const std::optional<Group>& group, raft::NodeId endpoint, const sim::World& world) {
    if (!group) return true;
    return endpoint < raft::kMaxNodes && members(*group, world).contains(endpoint);
}

std::optional<bool> carries_entries(const raft::Message& message) {
    if (const auto* request = std::get_if<raft::AppendEntries>(&message.body)) return !request->entries.empty();
    return std::nullopt;
}

std::optional<bool> is_granted(const raft::Message& message) {
    if (const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body)) return reply->vote_granted;
    if (const auto* reply = std::get_if<raft::RequestPreVoteReply>(&message.body)) return reply->vote_granted;
    if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body)) return reply->success;
    if (const auto* reply = std::get_if<raft::InstallSnapshotReply>(&message.body)) return reply->match_index != 0;
    return std::nullopt;
}

struct Resolve {
    const sim::World& world;
    PointedAt& pointed;

    template <class Callback>
    void for_each_member(const Group& group, const Callback& callback) const {
        const raft::NodeSet nodes = members(group, world);
        for (const sim::Server& server : world.servers) {
            if (nodes.contains(server.node.id)) callback(server);
        }
    }

    void operator()(const NodesPointer& pointer) const {
        for_each_member(pointer.group, [&](const sim::Server& server) {
            if (pointer.part == sim::NodePart::Node) return add(sim::NodeTarget{server.node.id});
            if (pointer.part == sim::NodePart::Timer && server.timer_due == sim::kNever) return;
            if (pointer.part == sim::NodePart::Votes && server.node.role != raft::Role::Candidate) return;
            pointed.targets.emplace_back(sim::PartTarget{server.node.id, pointer.part});
        });
    }
    void operator()(const EntryPointer& pointer) const {
        for_each_member(pointer.group, [&](const sim::Server& server) {
            if (server.node.log.last_index() >= pointer.index) add(sim::EntryTarget{server.node.id, pointer.index});
        });
    }
    void operator()(const MessagesPointer& pointer) const {
        for (const sim::InFlight* in_flight : world.network.in_flight()) {
            if (matches(pointer.message, in_flight->message, world)) add(sim::MessageTarget{in_flight->id});
        }
    }
    void operator()(const LinkPointer& pointer) const {
        add(sim::LinkTarget{std::min(pointer.from, pointer.to), std::max(pointer.from, pointer.to)});
    }
    void operator()(const ClientPointer& pointer) const {
        if (sim::find_client(world, pointer.client) != nullptr) add(sim::ClientTarget{pointer.client});
    }
    void operator()(const PartPointer& pointer) const { pointed.parts.push_back(pointer.name); }
    void add(const sim::Target& target) const { pointed.targets.emplace_back(target); }
};

} // namespace

raft::NodeSet members(const Group& group, const sim::World& world) {
    if (group.kind == Group::Kind::Named) return group.named;
    raft::NodeSet nodes;
    if (group.kind == Group::Kind::Leader) {
        if (const auto leader = sim::current_leader(world)) nodes.insert(*leader);
        return nodes;
    }
    for (const sim::Server& server : world.servers) {
        if (group.kind != Group::Kind::Running || server.up) nodes.insert(server.node.id);
    }
    return nodes;
}

bool matches(const MessagePattern& pattern, const raft::Message& message, const sim::World& world) {
    if (pattern.type && message.body.index() != static_cast<std::size_t>(*pattern.type)) return false;
    if (!endpoint_matches(pattern.from, message.from, world) || !endpoint_matches(pattern.to, message.to, world))
        return false;
    if (pattern.client && raft::client_of(message) != *pattern.client) return false;
    if (pattern.has_entries && carries_entries(message) != pattern.has_entries) return false;
    return !pattern.granted || is_granted(message) == pattern.granted;
}

PointedAt resolve(std::span<const Pointer> pointers, const sim::World& world) {
    PointedAt pointed;
    for (const Pointer& pointer : pointers)
        std::visit(Resolve{world, pointed}, pointer);
    return pointed;
}

} // namespace lesson::inline abi
