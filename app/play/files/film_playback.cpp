#include "app/play/files/film_playback.h"

#include <utility>

#include "raft/history/replay.h"

namespace app {
namespace {

FilmMoments moments_of(history::Run& run, const RecordFilm& film, SlowMotion slow_motion) {
    run.at(film.to); // simulates the run up to the end of the film
    return {{.from = film.from, .to = film.to, .speed = film.speed}, run, slow_motion};
}

} // namespace

FilmPlayback::FilmPlayback(const RecordFilm& film, history::Run run, SlowMotion slow_motion)
    : speed_(film.speed),
      slow_motion_(slow_motion),
      run_(std::move(run)),
      moments_(moments_of(run_, film, slow_motion)),
      cursor_(history::replay(run_, {0, film.from})) {
    if (film.has_captions) captions_.emplace();
}

PictureMoment FilmPlayback::play_to(int frame, const render::Catalog& catalog) {
    const sim::InputSequence inputs = run_.inputs(0);
    cursor_.play(inputs, moments_.at(frame));
    PictureMoment moment{.history = run_.history(0),
                         .world = cursor_.world(),
                         .speed = speed_,
                         .violation = &violation_,
                         .motion = moments_.motion(frame, cursor_.world(), inputs)};
    if (captions_) moment.caption = &captions_->update(run_, moment.world, speed_, slow_motion_, catalog);
    return moment;
}

} // namespace app
