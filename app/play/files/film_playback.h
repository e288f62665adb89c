// Plays a run frame by frame for a film.
#pragma once

#include <optional>

#include "app/play/panel_data/caption_track.h"
#include "app/play/panel_data/violation_cache.h"
#include "app/play/session/film_plan.h"
#include "raft/history/run.h"
#include "render/stage/message_card.h"

namespace app {

// The moment that a picture shows.
struct PictureMoment {
    const history::History& history;
    const sim::World& world;
    double speed = 0;                    // of playback; short effects depend on it
    ViolationCache* violation = nullptr; // set only for a frame of a film
    render::Motion motion = {};
    const Caption* caption = nullptr;                  // set only for a frame of a film with captions
    const render::MessageCard* message_card = nullptr; // set only for a still picture
};

class FilmPlayback {
  public:
    // `run` is a private copy of the current branch, since the session may change during the recording.
    FilmPlayback(const RecordFilm& film, history::Run run, SlowMotion slow_motion);

    int frame_count() const { return moments_.frame_count(); }
    // The frames must be asked for in their order. The result is valid until the next call.
    PictureMoment play_to(int frame, const render::Catalog& catalog);

  private:
    double speed_;
    SlowMotion slow_motion_;
    history::Run run_;
    FilmMoments moments_;
    sim::Cursor cursor_;
    ViolationCache violation_;
    std::optional<CaptionTrack> captions_;
};

} // namespace app
