// What a picture needs to know about playback, so that messages and rings move without jumps.
//
// Everything on the stage moves with simulated time, with one exception. A step ends at the time of an event, when the
// messages that it sent are still at their sender. So during a pause they glide a little way along their paths.
#pragma once

#include <limits>
#include <vector>

#include "raft/sim/network.h"
#include "raft/sim/target.h"

namespace render {

// The latest pause of playback. It stays the latest one after playback has resumed.
struct Pause {
    sim::Time at = -1;  // -1: there was none
    double seconds = 0; // the real time since the pause began
    // What happened up to and including this time is at rest, and does not move again during this pause.
    sim::Time settled_until = -1;
    // Messages with lower ids are at rest, too. The time alone cannot tell, because an input during a pause sends new
    // messages while the time stays the same.
    sim::MessageId first_new_message = 0;

    // Returns a pause in which everything is at rest, as after a jump in time.
    static Pause settled_at(sim::Time at) { return {at, std::numeric_limits<double>::infinity(), at}; }
};

// The real seconds for which new messages glide at the beginning of a pause.
inline constexpr double kGlideSeconds = 0.4;

// In manual mode, messages have no arrival time. A message leaves its sender during kDepartureTime and then waits. It
// flies on during kApproachTime, before the input that delivers it. Both times fit between two of the user's inputs.
inline constexpr sim::Time kDepartureTime = 4 * sim::kMillisecond;
inline constexpr sim::Time kApproachTime = 6 * sim::kMillisecond;

// An input at `during.max` will deliver this message or fire the frozen timer of this node. Until then the message
// flies to its receiver, or the ring runs out.
struct Approach {
    sim::Target target;
    sim::Range during;
};

struct Motion {
    Pause pause;
    std::vector<Approach> approaches = {};
    // The opacity of messages and rings, 0 to 1. They fade out while time passes too quickly for them to be followed.
    float opacity = 1;

    // Returns how far the target's approach has got, 0 to 1; 0 if it has none.
    float approach_progress(const sim::Target& target, sim::Time now) const;
};

} // namespace render
