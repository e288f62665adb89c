#include "app/session/playback_speed.h"

#include <algorithm>
#include <cmath>
#include <variant>

#include <fmt/format.h>

#include "raft/why/safety/voters.h"

namespace app {
namespace {

// Speeds that differ by less than this fraction count as equal.
constexpr double kEpsilon = 1e-6;

std::string format_number(double value) {
    if (value >= 10 || std::abs(value - std::round(value)) < 0.05) return fmt::format("{:.0f}", value);
    return fmt::format("{:.1f}", value);
}

constexpr double kMaxSlowedSpeed = 0.1;
constexpr double kVotingSpeed = 0.01;

} // namespace

double clamp_speed(double speed) {
    return std::clamp(speed, kSlowest, kFastest);
}

double next_faster(double speed) {
    const auto* const found = std::ranges::find_if(kSpeeds, [&](double s) { return s > speed * (1 + kEpsilon); });
    return found == kSpeeds.end() ? kFastest : *found;
}

double next_slower(double speed) {
    double slower = kSlowest;
    for (const double s : kSpeeds) {
        if (s < speed * (1 - kEpsilon)) slower = s;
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
    for (const double s : kSpeeds) {
        if (std::abs(slider_position(s) - position) < kSnapDistance) return s;
    }
    return speed_at(position);
}

std::string speed_name(double speed) {
    return speed >= 1 - kEpsilon ? format_number(speed) + "×" : "1/" + format_number(1 / speed) + "×";
}

namespace {

// Returns whether a vote request or reply is in flight for a candidate that can win. Candidates that cannot reach a
// majority do not count, because they would slow down the run repeatedly.
bool is_voting(const sim::World& world) {
    const auto is_useful_vote = [&](const sim::InFlight* in_flight) {
        const raft::Message& message = in_flight->message;
        const bool is_request = std::holds_alternative<raft::RequestVote>(message.body);
        if (in_flight->lost || (!is_request && !std::holds_alternative<raft::RequestVoteReply>(message.body)))
            return false;
        const raft::NodeId candidate = is_request ? message.from : message.to;
        const sim::Server& server = world.servers[candidate];
        return server.up && server.node.role == raft::Role::Candidate && server.node.current_term == message.term &&
               server.node.configuration.quorum(why::reachable_from(world, candidate)).is_reached();
    };
    const sim::MessagesInFlight& messages = world.network.in_flight();
    return std::any_of(messages.begin(), messages.end(), is_useful_vote);
}

} // namespace

bool slows_elections(double speed) {
    return speed > kVotingSpeed && speed <= kMaxSlowedSpeed;
}

double speed_with_slow_elections(double speed, const sim::World& world, double speed_factor) {
    return slows_elections(speed / speed_factor) && is_voting(world) ? std::min(speed, kVotingSpeed) : speed;
}

} // namespace app
