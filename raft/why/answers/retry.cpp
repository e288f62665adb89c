#include "raft/why/answers/retry.h"

#include <optional>

#include "raft/sim/logs.h"

namespace why {
namespace {

bool leads(const sim::World& world, raft::NodeId node) {
    return node < world.node_count() && world.servers[node].up && world.servers[node].node.role == raft::Role::Leader;
}

// A client that names a node asks only this one, which may send it on to the leader that it knows.
std::optional<raft::NodeId> asked_again(const sim::World& world, const sim::Client& client) {
    if (!client.pinned_node) return sim::current_leader(world);
    const sim::Server& named = world.servers[*client.pinned_node];
    const raft::NodeId next = named.node.role == raft::Role::Leader ? named.node.id : named.node.leader;
    return named.up && leads(world, next) ? std::optional(next) : std::nullopt;
}

} // namespace

raft::Index entry_of(const raft::Log& log, const sim::Client& client) {
    // A late copy of an earlier request may stand behind it, so the search goes on to the first entry.
    for (raft::Index index = log.last_index(); index > 0; --index) {
        const raft::Entry& entry = log.at(index);
        if (entry.client == client.id && entry.request == client.request) return index;
    }
    return 0;
}

bool would_append_again(const sim::World& world, raft::NodeId node, raft::Index index) {
    const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
    const sim::Client* client = sim::find_client(world, entry.client);
    const bool waits = client != nullptr && client->state == sim::Client::State::Waiting;
    if (!waits || client->request != entry.request) return false;
    if (sim::Commitments(world).status_of(node, index) != sim::Commitment::NotCommitted) return false;
    const auto asked = asked_again(world, *client);
    const bool lost = world.committed.index >= index; // another entry is committed in its place
    if (!asked || lost) return false;
    if (world.config.options.disabled_rules.contains(raft::Rule::AppendRequestOnce)) return true;
    // A leader recognises a request that it has committed, or has in an entry of its own term.
    const raft::Node& leader = world.servers[*asked].node;
    const raft::Index newest = entry_of(leader.log, *client);
    return newest > leader.commit_index ? leader.log.term_at(newest) != leader.current_term : newest == 0;
}

} // namespace why
