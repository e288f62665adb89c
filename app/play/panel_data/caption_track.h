// Decides which caption a run shows in each frame, as subtitles do for a film.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/framework/cached.h"
#include "app/play/panel_data/world_version.h"
#include "app/play/session/slow_motion.h"
#include "app/play/text/caption_text.h"
#include "raft/history/run.h"

namespace app {

// A run that rests at a stop shows the caption of that stop. While the run plays, it shows that of the latest stop for
// a few seconds, unless the next one follows too soon for reading; actions, wins and commits are never left out. At all
// other times the caption says how things stand.
class CaptionTrack {
  public:
    enum class Playback : std::uint8_t { Paused, Stepping, Playing };

    struct Frame {
        const history::Run& run;
        history::BranchId branch = 0;
        const sim::World& world; // at the frame's time
        Playback playback = Playback::Playing;
        history::StopInterval interval = {}; // Playing: the one that contains the frame's time
        double speed = 1;                    // Playing: including slow motion
        bool has_time_for_each_stop = false; // Playing: see slows_for_stops()
        std::string_view language = {};
        bool every_message = false; // minor events have captions too
    };

    // The result is valid until the next call.
    const Caption& update(const Frame& frame, const render::Catalog& catalog);
    // For a frame of a film of the run's first branch, which must be known up to the film's end.
    const Caption& update(const history::Run& run, const sim::World& world, double speed, SlowMotion slow_motion,
                          const render::Catalog& catalog);

  private:
    struct Subject {
        enum class Kind : std::uint8_t { Cluster, Stop, Moment };
        Kind kind = Kind::Cluster;
        sim::Time at = 0; // of the stop or moment
        friend bool operator==(const Subject&, const Subject&) = default;
    };
    struct Source {
        history::Identity identity;
        Subject subject;
        WorldVersion world; // the one that the caption describes
        std::string language;
        friend bool operator==(const Source&, const Source&) = default;
    };

    static Subject subject_while_playing(const Frame& frame);
    Subject subject_while_paused(const Frame& frame) const;

    Cached<Source, Caption> caption_;
    Caption past_caption_; // shown during a step

    // The last frame of playback, so that a pause does not take away the caption that is being read.
    history::Identity played_branch_;
    sim::Time played_until_ = -1;
    Subject played_subject_;
};

} // namespace app
