// Presets that configure a cluster like the paper or like real systems. docs/raft.md names the source of each value.
#pragma once

#include <array>
#include <string_view>

#include "raft/sim/config.h"

namespace sim::inline abi {

// The latency that a set-up has by default. Exam questions assume that all messages take equally long.
inline constexpr Range kLatencyOfSetUp{10 * kMillisecond, 10 * kMillisecond};

struct ClusterPreset {
    std::string_view id; // stable: options and translations use it
    Range election;
    Time heartbeat = 0;
    raft::Replicate replicate = raft::Replicate::AtOnce;
    raft::BackUp back_up = raft::BackUp::ByOne;
    std::uint32_t snapshot_every = 0; // 0: no automatic snapshots
    raft::RuleSet extensions;
};

inline constexpr std::array<ClusterPreset, 4> kClusterPresets{{
    {.id = "paper", .election = {150 * kMillisecond, 300 * kMillisecond}, .heartbeat = 75 * kMillisecond},
    {.id = "etcd",
     .election = {1000 * kMillisecond, 1900 * kMillisecond},
     .heartbeat = 100 * kMillisecond,
     .back_up = raft::BackUp::ByTerm,
     .snapshot_every = 10'000,
     .extensions = {raft::Rule::BeginTermWithNoOp, raft::Rule::DisregardCandidates, raft::Rule::CheckQuorum,
                    raft::Rule::PreVote, raft::Rule::ReadIndex, raft::Rule::SendWhileWriting}},
    {.id = "hashicorp",
     .election = {1000 * kMillisecond, 2000 * kMillisecond},
     .heartbeat = 150 * kMillisecond,
     .snapshot_every = 8192,
     .extensions = {raft::Rule::BeginTermWithNoOp, raft::Rule::DisregardCandidates, raft::Rule::CheckQuorum,
                    raft::Rule::PreVote}},
    {.id = "lab",
     .election = {300 * kMillisecond, 600 * kMillisecond},
     .heartbeat = 100 * kMillisecond,
     .back_up = raft::BackUp::ByTerm},
}};

} // namespace sim::inline abi
