#include "app/play/session/slow_motion.h"

#include <algorithm>
#include <variant>

#include "raft/sim/capabilities.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

constexpr double kMaxSlowedSpeed = 0.1;
constexpr double kVotingSpeed = 0.01;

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

bool has_slow_motion(double speed) {
    return speed > kVotingSpeed && speed <= kMaxSlowedSpeed;
}

double slowed_speed(double speed, SlowMotion slow_motion, const sim::World& world,
                    const history::StopInterval& interval, double speed_factor) {
    if (slow_motion == SlowMotion::Off || !has_slow_motion(speed / speed_factor)) return speed;
    // The stops of an imported trace include all its repetitions, so it would crawl.
    if (slow_motion == SlowMotion::Elections || !sim::Capabilities(world).knows_all_events())
        return is_voting(world) ? std::min(speed, kVotingSpeed) : speed;
    if (interval.from < 0 || interval.is_repetitive) return speed;
    return std::min(speed, static_cast<double>(interval.to - interval.from) / sim::kSecond / kSecondsPerStop);
}

bool slows_for_stops(double speed, SlowMotion slow_motion, double speed_factor) {
    return slow_motion == SlowMotion::Everything && has_slow_motion(speed / speed_factor);
}

sim::Time frame_limit(double speed, SlowMotion slow_motion, const history::StopInterval& interval,
                      double speed_factor) {
    return slows_for_stops(speed, slow_motion, speed_factor) ? interval.to : sim::kNever;
}

} // namespace app
