// Playback speeds, in simulated seconds per second.
#pragma once

#include <array>
#include <string>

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

} // namespace app
