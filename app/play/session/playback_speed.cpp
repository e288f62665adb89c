#include "app/play/session/playback_speed.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

namespace app {
namespace {

// Speeds that differ by less than this fraction count as equal.
constexpr double kEpsilon = 1e-6;

std::string format_number(double value) {
    const bool is_nearly_whole = std::abs(value - std::round(value)) < 0.05; // its decimal would be 0
    if (value >= 10 || is_nearly_whole) return fmt::format("{:.0f}", value);
    return fmt::format("{:.1f}", value);
}

} // namespace

double clamp_speed(double speed) {
    return std::clamp(speed, kSlowest, kFastest);
}

double next_faster(double speed) {
    const auto* const found =
        std::ranges::find_if(kSpeeds, [&](double preset) { return preset > speed * (1 + kEpsilon); });
    return found == kSpeeds.end() ? kFastest : *found;
}

double next_slower(double speed) {
    double slower = kSlowest;
    for (const double preset : kSpeeds) {
        if (preset < speed * (1 - kEpsilon)) slower = preset;
    }
    return slower;
}

double slider_position(double speed) {
    return std::log(clamp_speed(speed) / kSlowest) / std::log(kFastest / kSlowest);
}

double speed_at(double position) {
    return kSlowest * std::pow(kFastest / kSlowest, std::clamp(position, 0.0, 1.0));
}

double snapped_speed_at(double position) {
    constexpr double kSnapDistance = 0.012;
    for (const double preset : kSpeeds) {
        if (std::abs(slider_position(preset) - position) < kSnapDistance) return preset;
    }
    return speed_at(position);
}

std::string speed_name(double speed) {
    return speed >= 1 - kEpsilon ? format_number(speed) + "×" : "1/" + format_number(1 / speed) + "×";
}

} // namespace app
