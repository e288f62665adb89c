// The loop that plays a run: it applies inputs and advances time up to a given moment.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "raft/sim/input.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

// A position in a branch, from which the branch can be played further. A regular value type.
class Cursor {
  public:
    // At time 0, before any input.
    explicit Cursor(const Config& config) : world_(make_world(config)) {}

    const World& world() const { return world_; }
    World take_world() && { return std::move(world_); }
    Time now() const { return world_.now; }

    // The number of the branch's inputs that have been applied.
    std::size_t inputs_applied() const { return inputs_applied_; }

    // Runs everything that is due up to and including `until`, which must not be in the past. `inputs` are the branch's
    // inputs, sorted by time; those already applied must be unchanged.
    void play(const InputSequence& inputs, Time until, Listener listener = {});

    // Like play(), but may stop early after `max_events` events. It always advances by at least 20 ms, unless `until`
    // comes first or share_long_backlogs() was called. Returns whether `until` was reached.
    bool play_some(const InputSequence& inputs, Time until, std::uint64_t max_events, Listener listener = {});

    // Applies the branch's next input at the current time.
    void apply_next(const TimedInput& input, Listener listener = {});

    // Returns the time of the next event or input, or kNever.
    Time next_time(const InputSequence& inputs) const;

    // Returns whether the cursor is at this time, and has played everything that happens then.
    bool has_completed(const InputSequence& inputs, Time time) const {
        return now() == time && next_time(inputs) > time;
    }

    // Makes the world cheap to copy (sim::share_long_backlogs). Once that has found a long backlog, play_some() may
    // also stop within a burst, and while a resumed node catches up.
    void share_long_backlogs() { had_long_backlog_ |= sim::share_long_backlogs(world_); }

    // Returns whether play_some() has stopped before a resumed node had caught up. The events at now() are then
    // incomplete, and the next call that plays continues with them.
    bool is_catching_up() const { return resumed_.has_value(); }

    // Returns the time of the next input up to `until` that resumes a node with a shared backlog, or kNever.
    Time next_long_resume(const InputSequence& inputs, Time until) const;

  private:
    bool play_or_begin_long_resume(const InputSequence& inputs, Time until, Listener listener);
    void finish_catching_up(Listener listener);

    World world_;
    std::size_t inputs_applied_ = 0;
    bool group_had_effect_ = false; // an input of the latest input group changed something
    bool had_long_backlog_ = false;
    std::optional<NodeId> resumed_; // the node that is catching up
};

} // namespace sim::inline abi
