// Small clusters and runs whose answers are easy to work out, such as a leader that is cut off with one follower.
#pragma once

#include "raft/history/run.h"
#include "tests/milliseconds.h"

namespace why_tests {

inline constexpr raft::NodeId kA = 0;
inline constexpr raft::NodeId kB = 1;
inline constexpr raft::NodeId kC = 2;
inline constexpr raft::NodeId kD = 3;
inline constexpr raft::NodeId kE = 4;

// Returns the configuration of three nodes with these rules disabled.
inline sim::Config three_nodes(raft::RuleSet disabled = {}) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.disabled_rules = disabled;
    return config;
}

// Five nodes; the leader is cut off with one other at 0.8 s, and gets a request at 0.9 s. The next leader gets
// another one at 1.6 s.
struct CutOff {
    history::Run run;
    raft::NodeId leader;
    raft::NodeId other;
};

inline CutOff cut_off_leader() {
    const sim::Config config;
    history::Run first(config);
    const raft::NodeId leader = *sim::current_leader(first.at(800 * kMs));
    const auto other = static_cast<raft::NodeId>((leader + 1) % 5);
    sim::Partition partition;
    partition.group[leader] = partition.group[other] = 1;
    return {.run = history::Run(config, {{800 * kMs, partition},
                                         {900 * kMs, sim::Request{1, leader, {raft::Op::Set, 3}}},
                                         {1600 * kMs, sim::Request{2, std::nullopt, {raft::Op::Set, 8}}}}),
            .leader = leader,
            .other = other};
}

} // namespace why_tests
