// Several nodes and the messages between them, controlled by a test. Every step must pass the step checks. Only changes
// that a step marks with `persist` are written to disk, and the disk must always be up to date.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

#include "raft/core/node.h"
#include "raft/step_check/step_check.h"

namespace raft::testing {

class Cluster {
  public:
    explicit Cluster(int nodes, Replicate replicate = Replicate::Heartbeat, RuleSet disabled_rules = {},
                     RuleSet extensions = {}, std::uint32_t snapshot_every = 0, NodeSet members = {}) {
        const Options options{.nodes = static_cast<std::uint8_t>(nodes),
                              .replicate = replicate,
                              .snapshot_every = snapshot_every,
                              .disabled_rules = disabled_rules,
                              .extensions = extensions,
                              .initial_members = members,
                              .heartbeats_in_timeout = 3};
        for (NodeId id = 0; id < nodes; ++id) {
            disks_.emplace_back();
            nodes_.push_back(start_from(disks_.back(), id, options));
        }
    }

    Node& node(NodeId id) { return nodes_[id]; }
    const Disk& disk(NodeId id) const { return disks_[id]; }
    int size() const { return static_cast<int>(nodes_.size()); }

    std::vector<Message> in_flight;   // between nodes, in the order of sending
    std::vector<ClientReply> replies; // to clients
    Effects out;

    void fire(NodeId id) { run_step(id, TimerFired{}); }

    void receive(const Message& message, bool election_timeout_elapsed = false) {
        run_step(message.to, Received{message, election_timeout_elapsed});
    }

    void take_snapshot(NodeId id) { run_step(id, SnapshotRequested{}); }

    void change_members(NodeId leader, NodeSet members, bool one_at_a_time = true) {
        run_step(leader, MembershipChangeRequested{members, one_at_a_time});
    }

    void transfer_leadership(NodeId leader, NodeId to) { run_step(leader, TransferRequested{to, 3}); }

    void request(NodeId to, ClientId client, RequestNumber number, Command command) {
        receive({.from = kClientSide, .to = to, .term = 0, .body = ClientRequest{client, number, command}});
    }

    // Crashes a node and restarts it from its disk.
    void crash(NodeId id) {
        nodes_[id] = start_from(disks_[id], id, nodes_[id].options);
        run_step(id, Started{});
    }

    // Replaces a node with a new server that has the same id and an empty disk.
    void replace(NodeId id) {
        disks_[id] = {};
        crash(id);
    }

    Message pop_message(std::size_t index) {
        Message message = std::move(in_flight[index]);
        in_flight.erase(in_flight.begin() + static_cast<std::ptrdiff_t>(index));
        return message;
    }

    // Delivers all messages and their replies, except those for which `is_lost` returns true.
    void deliver_all(const std::function<bool(const Message&)>& is_lost = {}) {
        while (!in_flight.empty()) {
            const Message message = pop_message(0);
            if (!is_lost || !is_lost(message)) receive(message);
        }
    }

    // Makes `id` start an election and delivers all messages, so that it becomes the known leader if it can win.
    void elect(NodeId id) {
        fire(id);
        deliver_all();
    }

    // Fires a leader's heartbeat timer and delivers all resulting messages.
    void heartbeat(NodeId id) { elect(id); }

    std::optional<NodeId> leader() const {
        std::optional<NodeId> found;
        for (const Node& node : nodes_) {
            if (node.role != Role::Leader) continue;
            if (!found || node.current_term > nodes_[*found].current_term) found = node.id;
        }
        return found;
    }

  private:
    void run_step(NodeId id, const Event& event) {
        const Node before = nodes_[id];
        step(nodes_[id], event, out);
        ASSERT_EQ(step_check::check_node(before, event, nodes_[id]), "") << name_of(id);
        ASSERT_EQ(step_check::check_effects(before, event, nodes_[id], out), "") << name_of(id);
        if (before.snapshot) expect_compacted_entries_unused(before, event, nodes_[id]);
        if (out.persist) {
            disks_[id] = {nodes_[id].current_term, nodes_[id].voted_for, nodes_[id].log, nodes_[id].snapshot};
        }
        ASSERT_TRUE(is_on_disk(nodes_[id], disks_[id])) << "a change was not declared for the disk";
        for (const Message& message : out.messages) {
            if (const auto* reply = std::get_if<ClientReply>(&message.body)) {
                replies.push_back(*reply);
            } else {
                in_flight.push_back(message);
            }
        }
    }

    // A node must not read entries that its snapshot covers. Repeats the step with those entries replaced, keeping only
    // the last term, and expects the same result.
    void expect_compacted_entries_unused(const Node& before, const Event& event, const Node& after) const {
        const Index covered = before.snapshot.last_index();
        Node other = before;
        other.log = {};
        for (Index index = 1; index < covered; ++index)
            other.log.append({.term = 0, .command = {Op::Other, 0}});
        other.log.append({.term = before.snapshot.last_term(), .command = {Op::Other, 0}});
        for (const Entry& entry : before.log.entries().without_first(covered))
            other.log.append(entry);
        Effects other_out;
        step(other, event, other_out);
        ASSERT_EQ(other_out.messages, out.messages) << name_of(before.id);
        ASSERT_EQ(other.log.last_index(), after.log.last_index()) << name_of(before.id);
        ASSERT_TRUE(
            std::ranges::equal(other.log.entries().without_first(covered), after.log.entries().without_first(covered)))
            << name_of(before.id);
        other.log = after.log;
        ASSERT_EQ(other, after) << name_of(before.id);
    }

    std::vector<Node> nodes_;
    std::vector<Disk> disks_;
};

} // namespace raft::testing
