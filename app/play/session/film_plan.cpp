#include "app/play/session/film_plan.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "app/play/session/step_playback.h"
#include "app/system/media_writer.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/history/replay.h"
#include "raft/sim/time.h"

namespace app {
namespace {

constexpr double kMaxFilmSeconds = 600;

Notice film_error(std::string key) {
    return {.is_error = true, .key = std::move(key), .values = {}};
}

} // namespace

std::optional<sim::Time> parse_seconds(const std::string& typed) {
    constexpr int kDecimals = 6; // sim::Time counts microseconds
    constexpr std::size_t kMaxDigits = 15;
    const auto scaled = file::scaled_integer(file::normalize_text(typed), kDecimals, kMaxDigits);
    const auto* digits = std::get_if<std::string>(&scaled);
    if (digits == nullptr) return std::nullopt;
    sim::Time time = 0;
    const std::errc error = std::from_chars(digits->data(), digits->data() + digits->size(), time).ec;
    if (error != std::errc() || time < 0 || time > sim::kLatest) return std::nullopt;
    return time;
}

std::variant<RecordFilm, Notice> read_film_form(const FilmForm& form) {
    if (form.kinds.empty()) return film_error("film.unavailable");
    const auto from = parse_seconds(form.from);
    const auto to = parse_seconds(form.to);
    if (!from || !to || *from >= *to) return film_error("film.no_times");
    const auto kind = film_kind(form.path);
    if (!kind || std::ranges::find(form.kinds, *kind) == form.kinds.end()) return film_error("film.no_name");
    const RecordFilm film{
        .path = form.path, .from = *from, .to = *to, .speed = form.speed, .has_captions = form.has_captions};
    if (kind == FilmKind::Gif && duration_of(film) > kMaxGifSeconds) return film_error("film.too_long_gif");
    if (duration_of(film) > kMaxFilmSeconds) return film_error("film.too_long");
    return film;
}

double duration_of(const RecordFilm& film) {
    return static_cast<double>(film.to - film.from) / static_cast<double>(sim::kSecond) / film.speed;
}

FilmMoments::FilmMoments(const FilmTimes& times, const history::Run& run, SlowMotion slow_motion)
    : still_frames_(times.frame_count() - times.moving_frames() - 1) {
    if (slow_motion == SlowMotion::Off) {
        for (int frame = 0; frame <= times.moving_frames(); ++frame)
            times_.push_back(times.at(frame));
        return;
    }
    const sim::InputSequence inputs = run.inputs(0);
    sim::Cursor cursor = history::replay(run, {0, times.from});
    double at = static_cast<double>(times.from);
    while (at < static_cast<double>(times.to)) {
        times_.push_back(static_cast<sim::Time>(at));
        cursor.play(inputs, times_.back());
        const history::StopInterval interval = run.history(0).stops().interval_at(times_.back());
        const double speed = slowed_speed(times.speed, slow_motion, cursor.world(), interval);
        at = std::min(at + speed * static_cast<double>(sim::kSecond) / kFilmFrameRate,
                      static_cast<double>(frame_limit(times.speed, slow_motion, interval)));
    }
    times_.push_back(times.to);
}

sim::Time FilmMoments::at(int frame) const {
    return times_[std::min(static_cast<std::size_t>(frame), times_.size() - 1)];
}

double FilmMoments::seconds_frozen(int frame) const {
    const int last = static_cast<int>(times_.size()) - 1;
    return static_cast<double>(std::max(0, frame - last)) / kFilmFrameRate;
}

// A film begins with a picture at rest and ends with a pause, so that the films of consecutive lesson steps can be
// joined without a jump.
render::Motion FilmMoments::motion(int frame, const sim::World& world, const sim::InputSequence& inputs) const {
    render::Pause pause = render::Pause::settled_at(times_.front());
    if (world.now == times_.back())
        pause = {.at = world.now, .seconds = seconds_frozen(frame), .settled_until = times_.front()};
    return {.pause = pause, .approaches = approaches_of(inputs, world, times_.back())};
}

} // namespace app
