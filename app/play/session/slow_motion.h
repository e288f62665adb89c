// Slow motion: time is spent on what is new. Heartbeats pass at the speed that the user chose, while votes, new
// entries, rejections and a leader that steps down pass slowly.
#pragma once

#include <cstdint>

#include "raft/sim/world.h"

namespace app {

enum class SlowMotion : std::uint8_t { Off, Elections, Everything };

// Returns whether there is slow motion at this speed. At typical viewing speeds there is, because a message would take
// only a quarter of a second. At higher speeds there is not, because the user wants to skip ahead or to see real time.
bool has_slow_motion(double speed);

// Returns the effective speed if the user chose `speed`. `speed_factor` is the part of that speed which only
// compensates for long timeouts.
double slowed_speed(double speed, SlowMotion slow_motion, const sim::World& world, double speed_factor = 1);

} // namespace app
