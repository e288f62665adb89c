// Invariants of the simulation beyond Raft's own properties, checked after every event.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace check::testing {

class WorldInvariants {
  public:
    explicit WorldInvariants(const sim::World& world)
        : at_(world.now), number_(world.events), nodes_(world.servers.size()) {}

    void observe(const sim::World& world, const sim::TraceEvent& event) {
        ASSERT_EQ(event.number, ++number_) << "events are numbered one by one";
        ASSERT_EQ(event.number, world.events);
        ASSERT_GE(event.at, at_) << "time never goes back";
        ASSERT_EQ(event.at, world.now);
        at_ = event.at;
        if (event.node >= nodes_.size()) return;
        const bool is_writing =
            std::ranges::find(world.writes, event.node, &sim::DiskWrite::node) != world.writes.end();
        check_server(world.servers[event.node], event, is_writing, nodes_[event.node]);
    }

  private:
    struct NodeState {
        raft::Term term = 0;
        raft::Term term_on_disk = 0;
        raft::NodeId voted_for = raft::kNobody;
        raft::Index commit_index = 0;
    };

    // A slow disk lags behind its node, and a crash undoes the unwritten changes.
    static void check_server(const sim::Server& server, const sim::TraceEvent& event, bool is_writing,
                             NodeState& previous) {
        const raft::Node& node = server.node;
        ASSERT_TRUE(is_writing || raft::is_on_disk(node, server.disk)) << "state is on disk unless a write is pending";
        ASSERT_GE(server.disk.current_term, previous.term_on_disk) << "terms never decrease, not even by a crash";
        previous.term_on_disk = server.disk.current_term;
        if (const auto* input_event = std::get_if<sim::InputApplied>(&event.payload);
            input_event != nullptr && std::holds_alternative<sim::Kill>(input_event->input)) {
            previous.term = server.disk.current_term;
            previous.voted_for = server.disk.voted_for;
        }
        ASSERT_GE(node.current_term, previous.term) << "terms never decrease";
        if (node.current_term == previous.term && previous.voted_for != raft::kNobody) {
            ASSERT_EQ(node.voted_for, previous.voted_for) << "a vote is cast once in a term";
        }
        ASSERT_LE(node.commit_index, node.log.last_index());
        ASSERT_EQ(node.last_applied, node.commit_index) << "what is committed is applied in the same step";
        if (std::holds_alternative<sim::InputApplied>(event.payload)) {
            previous.commit_index = node.commit_index; // an input may be a crash, which resets commit_index
        } else {
            ASSERT_GE(node.commit_index, previous.commit_index) << "commit_index never decreases";
            previous.commit_index = node.commit_index;
        }
        previous.term = node.current_term;
        previous.voted_for = node.voted_for;
    }

    sim::Time at_;
    std::uint64_t number_;
    std::vector<NodeState> nodes_;
};

} // namespace check::testing
