// Slow motion: time is spent on what is new. Each stop (raft/history/stops.h) lasts long enough for its caption to be
// read, while heartbeats and other repetitions pass at the speed that the user chose.
#pragma once

#include <cstdint>

#include "raft/history/stops.h"
#include "raft/sim/world.h"

namespace app {

enum class SlowMotion : std::uint8_t {
    Off,
    Elections, // only while votes are in flight, for `raftarium film --slow-elections`
    Everything,
};

// The minimum real time from one stop to the next.
inline constexpr double kSecondsPerStop = 1.5;
// Playback must know the stops this far ahead, in real time at the speed that the user chose.
inline constexpr double kForecastSeconds = 4.5;

// Returns whether slow motion applies at this speed. It applies at typical viewing speeds, where a message would be
// visible for only a quarter of a second. At higher speeds, the user wants to skip ahead or to see real time.
bool has_slow_motion(double speed);

// Returns the effective speed if the user chose `speed`. `interval` contains the world's time. A cluster with long
// timeouts is played faster by `speed_factor`, which is left out when deciding whether slow motion applies.
double slowed_speed(double speed, SlowMotion slow_motion, const sim::World& world,
                    const history::StopInterval& interval, double speed_factor = 1);

// Returns whether slowed_speed() gives each stop of a simulated run kSecondsPerStop.
bool slows_for_stops(double speed, SlowMotion slow_motion, double speed_factor = 1);

// Returns the latest time that the next frame may show. Two stops may be less than a frame apart, and slow motion must
// not jump over the first.
sim::Time frame_limit(double speed, SlowMotion slow_motion, const history::StopInterval& interval,
                      double speed_factor = 1);

} // namespace app
