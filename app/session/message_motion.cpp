#include "app/session/message_motion.h"

#include <algorithm>
#include <utility>

#include "render/stage/message_positions.h"

namespace app {
namespace {

// In path lengths per second.
constexpr float kArrivalSpeed = 3;
constexpr float kDepartureSpeed = 1.4F;

// The first frame after the window has slept must not skip the movement.
constexpr double kMaxFrameSeconds = 0.05;

} // namespace

std::span<const render::GlidingMessage> MessageMotion::advance(const sim::World& world, bool paused, double seconds) {
    using render::GlidingMessage;
    const auto elapsed = static_cast<float>(std::min(seconds, kMaxFrameSeconds));
    const bool continues = world.now >= now_ && world.events >= events_;
    if (!continues) messages_.clear();
    const auto rests = [&](const sim::InFlight& message) { return paused || message.due == sim::kNever; };

    // The world lists only its latest losses, so after any loss no missing message is known to have arrived.
    const bool has_new_loss = world.losses != losses_;
    std::vector<GlidingMessage> next;
    for (const GlidingMessage& old : messages_) {
        const raft::NodeId to = old.message.message.to;
        if (world.network.find(old.id()) != nullptr || old.message.lost || !rests(old.message)) continue;
        if (has_new_loss || (to != raft::kClientSide && !world.servers[to].up)) continue;
        const float progress = old.progress + kArrivalSpeed * elapsed;
        if (progress < 1) next.push_back({old.message, progress});
    }
    const std::size_t arriving = next.size();
    is_moving_ = arriving > 0;

    for (const sim::InFlight* message : world.network.in_flight()) {
        const auto old = std::ranges::lower_bound(messages_, message->id, {}, &GlidingMessage::id);
        const float before = old != messages_.end() && old->id() == message->id ? old->progress : 0;
        if (!rests(*message)) {
            // When playback resumes, a message that is ahead of its time waits instead of jumping back.
            next.push_back({*message, std::max(before, render::progress_of(*message, world.now))});
            continue;
        }
        // A reply leaves once its request is seen to arrive.
        const bool waits = before == 0 && std::ranges::any_of(std::span(next).first(arriving), [&](const auto& other) {
                               return other.message.message.to == message->message.from;
                           });
        const float reach = waits ? 0 : kDepartureSpeed * elapsed;
        const float target = render::resting_progress(*message, world.now);
        next.push_back({*message, continues ? std::clamp(target, before - reach, before + reach) : target});
        is_moving_ = is_moving_ || next.back().progress != target;
    }
    std::ranges::sort(next, {}, &GlidingMessage::id);
    messages_ = std::move(next);
    now_ = world.now;
    events_ = world.events;
    if (has_new_loss) losses_ = world.losses;
    return messages_;
}

} // namespace app
