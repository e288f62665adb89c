// Artificial states for testing the monitor, including states that Raft never reaches.
#pragma once

#include "raft/check/invariants.h"

namespace check::testing {

using raft::Entry;
using raft::Role;

inline Entry set_entry(raft::Term term, std::int64_t number) {
    return {.term = term, .command = {raft::Op::Set, number}, .client = 1, .request = 1};
}

// A world whose nodes a test changes directly. Each change is reported to the monitor as an event of that node.
class TamperedCluster {
  public:
    explicit TamperedCluster(int nodes = 3, raft::RuleSet extensions = {})
        : world_(sim::make_world({.options = {.nodes = static_cast<std::uint8_t>(nodes), .extensions = extensions}})) {}

    template <class Change>
    void change(NodeId id, Change change) {
        sim::Server& server = world_.servers[id];
        change(server.node);
        server.disk = {server.node.current_term, server.node.voted_for, server.node.log};
        world_.now += sim::kMillisecond;
        const raft::NodeEvent node_event;
        emit(id, sim::NodeActed{node_event});
    }

    // Changes the node but not its disk, as if a slow write were still pending.
    template <class Change>
    void change_unstored(NodeId id, Change change) {
        change(world_.servers[id].node);
        const raft::NodeEvent node_event;
        emit(id, sim::NodeActed{node_event});
    }

    void append(NodeId id, const Entry& entry) {
        change(id, [&](raft::Node& node) { node.log.append(entry); });
    }
    // Makes `id` the leader, with the votes of all nodes that are in a lower term and are not leaders.
    void make_leader(NodeId id, raft::Term term) {
        for (NodeId voter = 0; voter < world_.node_count(); ++voter) {
            const raft::Node& node = world_.servers[voter].node;
            if (voter != id && node.role != Role::Leader && node.current_term < term) vote(voter, term, id);
        }
        make_leader_without_votes(id, term);
    }
    void make_leader_without_votes(NodeId id, raft::Term term) {
        change(id, [&](raft::Node& node) {
            node.current_term = term;
            node.voted_for = id;
            node.role = Role::Leader;
            for (NodeId peer = 0; peer < node.options.nodes; ++peer)
                node.next_index[peer] = node.log.last_index() + 1;
        });
    }
    void vote(NodeId id, raft::Term term, NodeId candidate) {
        change(id, [&](raft::Node& node) {
            node.current_term = term;
            node.voted_for = candidate;
            node.role = Role::Follower;
        });
        send({.from = id, .to = candidate, .term = term, .body = raft::RequestVoteReply{.vote_granted = true}});
    }
    void send(const raft::Message& message) {
        const sim::InFlight sent(1, raft::Message(message));
        emit(message.from, sim::MessageEvent{sim::MessageEvent::Kind::Sent, sent});
    }
    void make_follower(NodeId id, raft::Term term) {
        change(id, [&](raft::Node& node) {
            node.current_term = term;
            node.role = Role::Follower;
        });
    }
    // Commits and applies, as every step of a node does.
    void commit(NodeId id, raft::Index index) {
        change(id, [&](raft::Node& node) { node.commit_index = node.last_applied = index; });
    }
    void restart_from_disk(NodeId id) {
        raft::Node& node = world_.servers[id].node;
        node = raft::start_from(world_.servers[id].disk, id, node.options);
        const sim::Input kill = sim::Kill{id};
        emit(id, sim::InputApplied{kill});
        const sim::Input restart = sim::Restart{id};
        emit(id, sim::InputApplied{restart});
    }

    void restart(NodeId id) { restart_from_disk(id); }

    const std::vector<Violation>& violations() const { return monitor_.violations(); }
    std::vector<Violation> violations_of(Property property) const {
        std::vector<Violation> found;
        std::ranges::copy_if(violations(), std::back_inserter(found),
                             [&](const Violation& violation) { return violation.property == property; });
        return found;
    }
    const sim::World& world() const { return world_; }

  private:
    void emit(NodeId id, const decltype(sim::TraceEvent::payload)& payload) {
        ++world_.events;
        monitor_.observe(world_, {.at = world_.now, .number = world_.events, .node = id, .payload = payload});
    }

    sim::World world_;
    Monitor monitor_{world_};
};

} // namespace check::testing
