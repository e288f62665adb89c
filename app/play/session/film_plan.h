// Planning a film: the user's form, and the simulated time of each frame.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <string>
#include <variant>
#include <vector>

#include "app/framework/overlays.h"
#include "app/play/session/run_actions.h"
#include "app/play/session/slow_motion.h"
#include "app/system/media_writer.h"
#include "raft/history/run.h"
#include "raft/sim/time.h"
#include "render/scene/motion.h"

namespace app {

// Reads a time that the user has typed in seconds. Returns nullopt if it is none.
std::optional<sim::Time> parse_seconds(const std::string& typed);

// The film dialog's fields as the user typed them, before validation.
struct FilmForm {
    std::string from; // seconds of the run
    std::string to;
    double speed = 0; // simulated seconds per second of the film
    std::string path;
    FilmKinds kinds = all_film_kinds(); // the formats that the platform can record
    bool has_captions = false;
};

// Returns the recording that the form describes, or a notice that says what is wrong. The caller fills in the
// notice's {endings}.
std::variant<RecordFilm, Notice> read_film_form(const FilmForm& form);

// Returns the length of the film in seconds.
double duration_of(const RecordFilm& film);

// The part of a run that a film shows, and its speed. Frames are equally spaced in simulated time, so that the film is
// smooth however long a frame takes to render. The last frame is held for a while.
struct FilmTimes {
    sim::Time from = 0;
    sim::Time to = 0;
    double speed = 1;        // simulated seconds per second of the film
    double hold_seconds = 1; // how long the last frame is held

    int moving_frames() const {
        const double seconds = static_cast<double>(to - from) / static_cast<double>(sim::kSecond) / speed;
        return static_cast<int>(std::ceil(seconds * kFilmFrameRate));
    }
    int frame_count() const { return moving_frames() + 1 + static_cast<int>(hold_seconds * kFilmFrameRate); }
    sim::Time at(int frame) const {
        const double step = speed * static_cast<double>(sim::kSecond) / kFilmFrameRate;
        return std::min(to, from + static_cast<sim::Time>(std::lround(step * frame)));
    }
};

// The simulated time that each frame of a film shows.
class FilmMoments {
  public:
    // The run must be known up to the end of the film.
    FilmMoments(const FilmTimes& times, const history::Run& run, SlowMotion slow_motion);

    int frame_count() const { return static_cast<int>(times_.size()) + still_frames_; }
    sim::Time at(int frame) const;
    // Returns how many seconds the picture has been frozen at this frame.
    double seconds_frozen(int frame) const;
    // `world` is the one that the frame shows, on a branch with these inputs.
    render::Motion motion(int frame, const sim::World& world, const sim::InputSequence& inputs) const;

  private:
    std::vector<sim::Time> times_; // of the moving frames; the last one is the end
    int still_frames_ = 0;         // the number of extra frames that hold the end
};

} // namespace app
