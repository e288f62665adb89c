#include "app/play/session/step_playback.h"

#include <algorithm>
#include <cmath>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// These durations are in real seconds. They do not include the glide of the new messages, which follows the step.
constexpr double kMinStepSeconds = 0.6;
constexpr double kMaxStepSeconds = 1.5; // a longer step gets a time-lapse
constexpr double kFadeSeconds = 0.1;
constexpr double kTimeLapseSeconds = 0.35;
constexpr double kSecondsAfterTimeLapse = 0.75;

// The minimum real seconds for a message to travel its path, or for a ring to run down.
constexpr double kRoutineSeconds = 4.0 / 60; // any message or heartbeat ring; in under four frames it would jump
constexpr double kNewsSeconds = 0.45;        // a message whose arrival belongs to a stop, or ends the step
constexpr double kElectionRingSeconds = 0.8; // the ring of an election timeout

// A step shows at most this many of its last events, and passes the earlier ones in the time-lapse. This bounds the
// work of planning it.
constexpr std::uint64_t kMaxPlayedEvents = 2'000;

// Planning a stretch looks at every message in flight. If there are more than this, a stretch spans many events.
constexpr std::size_t kManyMessages = 500;
constexpr sim::Time kCrowdedStretches = 8; // the maximum number of such stretches in a step

// A part of a step in which time passes at a constant speed.
struct Stretch {
    sim::Range span;
    double seconds_per_tick = 0; // real seconds for one unit of sim::Time

    double seconds() const { return seconds_per_tick * static_cast<double>(span.max - span.min); }

    // Accounts for a message or ring that moves `during` a range of time, which must last at least `min_seconds` of
    // real time. The stretch ends where that movement begins or ends, and slows down if it overlaps the movement.
    void make_visible(sim::Range during, double min_seconds) {
        if (during.max <= span.min) return;
        const bool begins_later = during.min > span.min;
        if (begins_later) {
            span.max = std::min(span.max, during.min);
            return;
        }
        span.max = std::min(span.max, during.max);
        seconds_per_tick = std::max(seconds_per_tick, min_seconds / static_cast<double>(during.max - during.min));
    }
};

// Slows the stretch down for everything that moves in this world. The step ends at `step_end`.
void make_world_visible(Stretch& stretch, const sim::World& world, const history::History& history,
                        sim::Time step_end) {
    for (const sim::InFlight* message : world.network.in_flight()) {
        if (message->due == sim::kNever) { // in manual mode, a message only leaves its sender, and then waits
            stretch.make_visible({message->sent, message->sent + render::kDepartureTime}, kNewsSeconds / 2);
            continue;
        }
        const bool ends_step = message->due == step_end;
        const bool is_news = ends_step || (message->due < step_end && history.stops().has_event_at(message->due));
        const sim::Progress progress = sim::progress_at(*message, world.now);
        const sim::Time flight_time = progress.elapsed + progress.remaining;
        stretch.make_visible({message->due - flight_time, message->due}, is_news ? kNewsSeconds : kRoutineSeconds);
    }
    if (!sim::Capabilities(world).knows_timing()) return;
    const sim::Timing& timing = world.config.timing;
    for (const sim::Server& server : world.servers) {
        if (server.timer_due == sim::kNever) continue;
        const double seconds_per_tick =
            server.timer == raft::Timer::Heartbeat
                ? kRoutineSeconds / static_cast<double>(timing.heartbeat)
                : kElectionRingSeconds / static_cast<double>(sim::election_timeouts(world).max);
        stretch.seconds_per_tick = std::max(stretch.seconds_per_tick, seconds_per_tick);
    }
}

// Divides the span into stretches, each as fast as it may be.
std::vector<Stretch> stretches_of(const history::Run& run, std::span<const history::BranchId> branches,
                                  sim::Range span) {
    std::vector<sim::Cursor> cursors;
    for (const history::BranchId branch : branches)
        cursors.push_back(history::replay(run, {branch, span.min}));
    std::vector<Stretch> stretches;
    for (sim::Time now = span.min; now < span.max; now = stretches.back().span.max) {
        Stretch stretch{{now, span.max}};
        for (std::size_t i = 0; i < branches.size(); ++i) {
            const sim::InputSequence inputs = run.inputs(branches[i]);
            cursors[i].play(inputs, now);
            const sim::World& world = cursors[i].world();
            const sim::Time next_event = std::max(now + 1, cursors[i].next_time(inputs));
            stretch.span.max = std::min(stretch.span.max, next_event);
            make_world_visible(stretch, world, run.history(branches[i]), span.max);
            for (const render::Approach& approach : approaches_of(inputs, world))
                stretch.make_visible(approach.during, kNewsSeconds);
            // A further approach may begin before the next event.
            const std::size_t later = inputs.count_until(now + render::kApproachTime);
            if (later < inputs.size())
                stretch.span.max = std::min(stretch.span.max, inputs[later].at - render::kApproachTime);
        }
        const auto is_crowded = [](const sim::Cursor& cursor) {
            return cursor.world().network.in_flight_count() > kManyMessages;
        };
        if (std::ranges::any_of(cursors, is_crowded))
            stretch.span.max = std::clamp(now + (span.max - span.min) / kCrowdedStretches, stretch.span.max, span.max);
        stretches.push_back(stretch);
    }
    return stretches;
}

double seconds_of(const std::vector<Stretch>& stretches) {
    double seconds = 0;
    for (const Stretch& stretch : stretches)
        seconds += stretch.seconds();
    return seconds;
}

// Removes time from the front until the rest takes `seconds`.
void keep_last_seconds(std::vector<Stretch>& stretches, double seconds) {
    for (auto stretch = stretches.rbegin(); stretch != stretches.rend(); ++stretch) {
        if (stretch->seconds() >= seconds) {
            stretch->span.min = stretch->span.max - std::llround(seconds / stretch->seconds_per_tick);
            stretches.erase(stretches.begin(), std::prev(stretch.base()));
            return;
        }
        seconds -= stretch->seconds();
    }
}

} // namespace

std::vector<render::Approach> approaches_of(const sim::InputSequence& inputs, const sim::World& world,
                                            sim::Time until) {
    std::vector<render::Approach> approaches;
    const std::size_t end = inputs.count_until(std::min(until, world.now + render::kApproachTime));
    for (std::size_t i = inputs.count_until(world.now); i < end; ++i) {
        const sim::Time at = inputs[i].at;
        const auto add = [&](const sim::Target& target, sim::Time waits_since) {
            approaches.push_back({target, {std::max(waits_since, at - render::kApproachTime), at}});
        };
        if (const auto* deliver = std::get_if<sim::Deliver>(&inputs[i].input)) {
            const sim::InFlight* message = sim::find_message(world, deliver->message);
            if (message != nullptr) add(sim::MessageTarget{message->id}, message->sent);
        } else if (const auto* fire = std::get_if<sim::FireTimer>(&inputs[i].input)) {
            const bool has_frozen_ring =
                fire->node < world.node_count() && world.servers[fire->node].frozen_timer.has_started();
            if (has_frozen_ring) add(sim::NodeTarget{fire->node}, world.servers[fire->node].timer_armed);
        }
    }
    return approaches;
}

StepPlayback::StepPlayback(const history::Run& run, std::span<const history::BranchId> branches, sim::Range span)
    : keyframes_{{.at = span.min}} {
    const history::History& history = run.history(branches.front());
    const std::uint64_t end = history.first_event_at(span.max + 1);
    const sim::Time earliest = end > kMaxPlayedEvents ? history.event(end - kMaxPlayedEvents).record.at : 0;
    sim::Time start = std::max(span.min, earliest);
    std::vector<Stretch> stretches = stretches_of(run, branches, {start, span.max});
    if (seconds_of(stretches) > kMaxStepSeconds) {
        keep_last_seconds(stretches, kSecondsAfterTimeLapse);
        start = stretches.front().span.min;
    }
    const auto add_keyframe = [&](double seconds, sim::Time at, float opacity) {
        keyframes_.push_back({keyframes_.back().seconds + seconds, at, opacity});
    };
    if (start > span.min) {
        // The time-lapse: fade out, pass the skipped time, and fade in again.
        add_keyframe(kFadeSeconds, span.min, 0);
        add_keyframe(kTimeLapseSeconds, start, 0);
        add_keyframe(kFadeSeconds / 2, start, 0); // so that no frame shows both the time-lapse and what follows
        add_keyframe(kFadeSeconds, start, 1);
    }
    // A very short step is slowed down to take kMinStepSeconds.
    const double seconds = seconds_of(stretches);
    const double scale = seconds > 0 ? std::max(1.0, kMinStepSeconds / seconds) : 1;
    for (const Stretch& stretch : stretches)
        add_keyframe(scale * stretch.seconds(), stretch.span.max, 1);
}

StepPlayback::Keyframe StepPlayback::current() const {
    if (is_over()) return keyframes_.back();
    const auto next = std::ranges::upper_bound(keyframes_, seconds_, {}, &Keyframe::seconds);
    const Keyframe& last = *std::prev(next);
    const double fraction = (seconds_ - last.seconds) / (next->seconds - last.seconds);
    return {.seconds = seconds_,
            .at = last.at + static_cast<sim::Time>(fraction * static_cast<double>(next->at - last.at)),
            .opacity = std::lerp(last.opacity, next->opacity, static_cast<float>(fraction))};
}

} // namespace app
