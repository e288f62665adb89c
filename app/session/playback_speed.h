// Playback speeds, in simulated seconds per second, and slow motion during elections.
#pragma once

#include <array>
#include <string>

#include "raft/sim/world.h"

namespace app {

inline constexpr double kSlowest = 0.001;
inline constexpr double kFastest = 4;
inline constexpr double kDefaultSpeed = 0.05;

// The speeds that the keys [ and ] step through.
inline constexpr std::array<double, 12> kSpeeds{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 4};

double clamp_speed(double speed);
double next_faster(double speed);
double next_slower(double speed);

// Returns the position on a logarithmic slider: 0 for the slowest speed, 1 for the fastest.
double slider_position(double speed);
double speed_at(double position);

// Like speed_at(), but snaps to a nearby entry of kSpeeds so that round speeds are easy to hit.
double snapped_speed_at(double position);

// "1/20×", "2×", "1/3.4×".
std::string speed_name(double speed);

// Returns whether elections play in slow motion at this speed. At typical viewing speeds they do, because the votes
// would take only half a second. At higher speeds they do not, because the user wants to skip ahead.
bool slows_elections(double speed);

// Returns the effective speed if the user chose `speed`. `speed_factor` is the part of that speed which only
// compensates for long timeouts.
double speed_with_slow_elections(double speed, const sim::World& world, double speed_factor = 1);

} // namespace app
