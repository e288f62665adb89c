#include "raft/sim/config.h"

#include <algorithm>

namespace sim::inline abi {

std::vector<TimingWarning> timing_warnings(const Timing& timing, int nodes) {
    std::vector<TimingWarning> warnings;
    if (nodes < 2) return warnings;
    const auto warn = [&](TimingWarningKind kind, Time duration, Time timeout) {
        warnings.push_back({.kind = kind, .duration = duration, .timeout = timeout});
    };

    // A candidate sends its requests once its own vote is on disk, and a voter replies once its vote is on disk.
    const Time fastest_vote = 2 * (timing.latency.min + timing.disk);
    const Time slowest_vote = 2 * (timing.latency.max + timing.disk);
    if (fastest_vote > timing.election.max) {
        warn(TimingWarningKind::NobodyIsElected, fastest_vote, timing.election.max);
    } else if (slowest_vote > timing.election.min) {
        warn(TimingWarningKind::VotesMayBeLate, slowest_vote, timing.election.min);
    }

    // The first of two heartbeats may come early and the second one late.
    const Time jitter = timing.latency.max - timing.latency.min;
    if (timing.heartbeat + jitter > timing.election.min) {
        warn(TimingWarningKind::HeartbeatsLate, timing.heartbeat + jitter, timing.election.min);
    } else if (2 * timing.heartbeat + jitter > timing.election.min) {
        warn(TimingWarningKind::OneLossCausesTimeout, 2 * timing.heartbeat + jitter, timing.election.min);
    }

    const Time spread = timing.election.max - timing.election.min;
    if (spread < timing.latency.max + timing.disk) {
        warn(TimingWarningKind::TimeoutsTooClose, timing.latency.max + timing.disk, spread);
    }
    return warnings;
}

raft::NodeId initial_leader(const Config& config, raft::Term term) {
    for (raft::NodeId node = 0; node < config.initial_states.size(); ++node) {
        if (config.initial_states[node].is_leader && config.disks[node].current_term == term) return node;
    }
    return raft::kNobody;
}

// A log does not mix the two kinds in practice, so its last entry decides.
bool begins_with_foreign_commands(const Config& config) {
    return std::ranges::any_of(config.disks, [](const raft::Disk& disk) {
        return disk.log.last_index() > 0 && disk.log.at(disk.log.last_index()).command.op == raft::Op::Other;
    });
}

Config with_spare_server(Config config) {
    config.options.initial_members = raft::initial_members(config.options);
    ++config.options.nodes;
    ++config.spare_servers;
    if (!config.disks.empty()) config.disks.emplace_back();
    if (!config.initial_states.empty()) config.initial_states.emplace_back();
    return config;
}

} // namespace sim::inline abi
