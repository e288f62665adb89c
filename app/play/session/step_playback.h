// A step as a short piece of film: it says which simulated time each frame shows on the way to the next event.
#pragma once

#include <span>
#include <vector>

#include "raft/history/run.h"
#include "render/scene/motion.h"

namespace app {

// Returns what the inputs after the world's time, up to and including `until`, are about to deliver or fire.
std::vector<render::Approach> approaches_of(const sim::InputSequence& inputs, const sim::World& world,
                                            sim::Time until = sim::kNever);

// A step plays as fast as the eye can follow. It slows down for messages whose arrival belongs to a stop. If
// that would take too long, the beginning passes in a time-lapse, and only the end is played.
class StepPlayback {
  public:
    // `branches` are those on the screen. They must be known up to the end of `span`.
    StepPlayback(const history::Run& run, std::span<const history::BranchId> branches, sim::Range span);

    // Lets `seconds` of real time pass.
    void advance(double seconds) { seconds_ += seconds; }
    // Returns whether the step has been played to its end. A step that has nothing to animate takes no time.
    bool is_over() const { return seconds_ >= keyframes_.back().seconds; }

    sim::Range span() const { return {keyframes_.front().at, keyframes_.back().at}; }
    sim::Time now() const { return current().at; }
    float opacity() const { return current().opacity; } // see render::Motion

  private:
    struct Keyframe {
        double seconds = 0; // of real time since the step began
        sim::Time at = 0;
        float opacity = 1;
    };

    Keyframe current() const;

    std::vector<Keyframe> keyframes_; // never empty; the frames between two of them are interpolated
    double seconds_ = 0;
};

} // namespace app
