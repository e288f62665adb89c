#include "app/play/session/checkpoint_cache.h"

#include <bit>

#include "raft/file/scenario/fingerprint.h"

namespace app {
namespace {

// A saved run holds at most this many fingerprints of its world, which show where a replay begins to differ.
constexpr std::size_t kMaxCheckpoints = 16;

std::vector<const sim::World*> checkpoint_worlds(const history::Run& run, history::BranchId branch) {
    const history::History& history = run.history(branch);
    const sim::InputSequence inputs = run.inputs(branch);
    // With a power of two, a growing run keeps using the fingerprints that it has.
    const std::size_t step = std::bit_ceil(history.keyframe_count() / kMaxCheckpoints + 1);
    std::vector<const sim::World*> worlds;
    for (std::size_t i = step; i < history.keyframe_count(); i += step) {
        const sim::Cursor& cursor = history.keyframe(i).start;
        // Skip a keyframe if more inputs follow at the same time.
        if (cursor.inputs_applied() == inputs.count_until(cursor.now())) worlds.push_back(&cursor.world());
    }
    return worlds;
}

} // namespace

void CheckpointCache::prepare_one(const history::Run& run, history::BranchId branch) {
    switch_to(run, branch);
    for (const sim::World* world : checkpoint_worlds(run, branch)) {
        if (add_if_missing(*world)) return;
    }
}

std::vector<file::Checkpoint> CheckpointCache::checkpoints_of(const history::Run& run, history::BranchId branch) {
    switch_to(run, branch);
    std::vector<file::Checkpoint> checkpoints;
    for (const sim::World* world : checkpoint_worlds(run, branch)) {
        add_if_missing(*world);
        checkpoints.push_back({world->now, fingerprints_.at({world->now, world->events})});
    }
    return checkpoints;
}

// Keeps the fingerprints of the past that both branches share.
void CheckpointCache::switch_to(const history::Run& run, history::BranchId branch) {
    const bool is_same_run = branch_ < run.branch_count() && run.identity(branch_) == identity_;
    const sim::Time common = is_same_run ? run.common_until(branch_, branch) : 0;
    fingerprints_.erase(fingerprints_.lower_bound({common, 0}), fingerprints_.end());
    branch_ = branch;
    identity_ = run.identity(branch);
}

bool CheckpointCache::add_if_missing(const sim::World& world) {
    const auto [cached, is_new] = fingerprints_.try_emplace({world.now, world.events});
    if (is_new) cached->second = file::fingerprint(world);
    return is_new;
}

} // namespace app
