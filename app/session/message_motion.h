// Moves messages in real time while simulated time cannot: after a step, and in manual mode.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "raft/sim/world.h"
#include "render/view.h"

namespace app {

// A step ends at the time of an event, when its messages have only just left. They glide on to a resting position, and
// those that the step delivered glide to their receivers. Only the picture changes, never the run or its time.
class MessageMotion {
  public:
    // Call once per frame with a world of the same branch. The result is for render::View::gliding.
    std::span<const render::GlidingMessage> advance(const sim::World& world, bool paused, double seconds);

    bool is_moving() const { return is_moving_; }

  private:
    std::vector<render::GlidingMessage> messages_; // sorted by id
    bool is_moving_ = false;
    // Of the last world.
    sim::Time now_ = sim::kNever;
    std::uint64_t events_ = 0;
    sim::RecentLosses losses_;
};

} // namespace app
