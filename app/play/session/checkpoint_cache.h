// The checkpoints with which a run is saved. Each fingerprint reads all logs, so they are computed ahead of time.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "raft/file/scenario/scenario.h"
#include "raft/history/run.h"

namespace app {

class CheckpointCache {
  public:
    // Computes at most one missing fingerprint, which fits into a frame.
    void prepare_one(const history::Run& run, history::BranchId branch);

    std::vector<file::Checkpoint> checkpoints_of(const history::Run& run, history::BranchId branch);

  private:
    void switch_to(const history::Run& run, history::BranchId branch);
    bool add_if_missing(const sim::World& world);

    history::BranchId branch_ = 0;
    history::Identity identity_;                                                // of that branch
    std::map<std::pair<sim::Time, std::uint64_t>, std::uint64_t> fingerprints_; // by time and number of events
};

} // namespace app
