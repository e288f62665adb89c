// Slow motion: time is spent on what is new. Heartbeats pass at the speed that the user chose, while votes, new
// entries, rejections and a leader that steps down pass slowly.
#pragma once

#include <cstdint>

#include "raft/sim/world.h"

namespace app {

enum class SlowMotion : std::uint8_t { Off, Elections, Everything };

// Returns whether slow motion applies at this speed. It applies at typical viewing speeds, where a message would be
// visible for only a quarter of a second. At higher speeds, the user wants to skip ahead or to see real time.
bool has_slow_motion(double speed);

// Returns the effective speed if the user chose `speed`. A cluster with long timeouts is played faster by
// `speed_factor`, which is left out when deciding whether slow motion applies.
double slowed_speed(double speed, SlowMotion slow_motion, const sim::World& world, double speed_factor = 1);

} // namespace app
