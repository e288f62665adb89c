// Limits how many messages of one burst the stage and the timeline draw.
#pragma once

#include <array>

#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace render {

// A resumed node answers thousands of messages at one moment. A few dozen of the answers fill their link already.
class BurstFilter {
  public:
    static constexpr int kMaxMessages = 64; // that one node sends to another at one time

    // Call this for each message, in the order in which they were sent. The messages of clients always pass.
    bool passes(raft::NodeId from, raft::NodeId to, sim::Time sent) {
        if (from >= raft::kMaxNodes || to >= raft::kMaxNodes) return true;
        Burst& burst = bursts_[from][to];
        if (burst.at != sent) burst = {.at = sent};
        return ++burst.count <= kMaxMessages;
    }

  private:
    struct Burst {
        sim::Time at = 0;
        int count = 0;
    };
    std::array<std::array<Burst, raft::kMaxNodes>, raft::kMaxNodes> bursts_{};
};

} // namespace render
