#include "app/play/panel_data/caption_track.h"

#include "app/play/text/status_caption.h"
#include "app/play/text/stop_caption.h"
#include "app/play/text/wrong_step_text.h"

namespace app {
namespace {

// In real seconds. A caption that would be visible for less than the minimum is left out.
constexpr double kMinCaptionSeconds = 1;
constexpr double kUsualCaptionSeconds = 3;
static_assert(kMinCaptionSeconds < kSecondsPerStop);
static_assert(kUsualCaptionSeconds + kSecondsPerStop <= kForecastSeconds);

// Returns whether a commit or an election that is no stop has happened since the stop, as under a steady load or in a
// minority. The terms and values in the stop's caption may then be outdated.
bool is_overtaken(const history::History& history, sim::Time stop, sim::Time now) {
    const history::Highlights& highlights = history.highlights();
    const std::size_t end = highlights.first_after(now);
    for (std::size_t i = highlights.first_after(stop); i < end; ++i) {
        const history::Highlight& later = highlights.all()[i];
        if ((later.starts_election || later.is(history::EventKind::Commit)) && !history.stops().has_event_at(later.at))
            return true;
    }
    return false;
}

// Returns the latest win or commit up to `stop`, provided that in all stops since, other nodes only learn of it.
std::optional<sim::Time> standing_decision(const history::Stops& stops, sim::Time stop) {
    using enum history::StopKind;
    for (std::optional<sim::Position> position = stop; position; position = stops.before(*position)) {
        const history::Stops::Contents contents = stops.contents_at(position->at);
        if (contents.action != 0) break;
        if (contents.kind == Elected || contents.kind == Commits) return position->at;
        if (contents.kind != Follows && contents.kind != Concedes && contents.kind != LearnsCommit) break;
    }
    return std::nullopt;
}

} // namespace

CaptionTrack::Subject CaptionTrack::subject_while_playing(const Frame& frame) {
    if (frame.interval.from < 0) return {};
    const history::History& history = frame.run.history(frame.branch);
    const auto seconds = [&](sim::Time span) { return static_cast<double>(span) / sim::kSecond / frame.speed; };
    sim::Time stop = frame.interval.from;
    const std::optional<sim::Time> decision = standing_decision(history.stops(), stop);
    // Without slow motion, the followers react before the caption of a win or commit can be read, so it stays.
    if (decision && !frame.has_time_for_each_stop && seconds(stop - *decision) < kSecondsPerStop) stop = *decision;

    const double duration = seconds(frame.interval.to - stop);
    const bool must_be_shown = stop == decision || history.stops().contents_at(stop).action != 0;
    if (duration < kMinCaptionSeconds && !must_be_shown) return {};
    const bool has_time_for_status = duration >= kUsualCaptionSeconds + kSecondsPerStop;
    if (has_time_for_status && seconds(frame.world.now - stop) >= kUsualCaptionSeconds) return {};
    if (is_overtaken(history, stop, frame.world.now)) return {};
    return {Subject::Kind::Stop, stop};
}

CaptionTrack::Subject CaptionTrack::subject_while_paused(const Frame& frame) const {
    const history::History& history = frame.run.history(frame.branch);
    const history::Stops& stops = history.stops();
    const sim::Time now = frame.world.now;
    if (frame.every_message || frame.world.config.time_mode == sim::TimeMode::Manual) {
        const sim::Time latest = history.event_before(now + 1);
        // A stop of several events would repeat those that had their own steps.
        const bool is_own_stop = stops.has_event_at(latest) && stops.contents_at(latest).events.size() <= 1;
        const bool is_action = stops.contents_at(latest).action != 0;
        return {is_own_stop || is_action ? Subject::Kind::Stop : Subject::Kind::Moment, latest};
    }
    if (stops.has_event_at(now)) return {Subject::Kind::Stop, now};
    if (played_branch_ == history.identity() && played_until_ == now) return played_subject_;
    return {};
}

const Caption& CaptionTrack::update(const Frame& frame, const render::Catalog& catalog) {
    if (frame.playback == Playback::Stepping) {
        past_caption_ = {.text = caption_.value().text, .note = caption_.value().note, .tone = Caption::Tone::Past};
        return past_caption_;
    }
    const history::History& history = frame.run.history(frame.branch);
    const bool is_playing = frame.playback == Playback::Playing;
    const Subject subject = is_playing ? subject_while_playing(frame) : subject_while_paused(frame);
    if (is_playing) {
        played_branch_ = history.identity();
        played_until_ = frame.world.now;
        played_subject_ = subject;
    }
    // An input may add events to a stop while the time stays the same.
    const WorldVersion world = subject.kind == Subject::Kind::Stop
                                   ? WorldVersion{.events = history.first_event_at(subject.at + 1) - 1}
                                   : version_of(frame.world);
    return caption_.get({history.identity(), subject, world, std::string(frame.language)}, [&] {
        // A wrong step needs no event: a trace may end long after its last one without having made progress.
        const sim::Time at = subject.kind == Subject::Kind::Stop ? subject.at : frame.world.now;
        if (std::optional<Caption> wrong = caption_of_wrong_step(history, at, catalog)) return std::move(*wrong);
        Caption caption;
        if (subject.kind == Subject::Kind::Stop)
            caption = caption_of_stop(frame.run, {frame.branch, subject.at}, catalog);
        if (subject.kind == Subject::Kind::Moment) caption = caption_of_moment(history, subject.at, catalog);
        return caption.text.empty() ? caption_of_cluster(history, frame.world, catalog) : caption;
    });
}

const Caption& CaptionTrack::update(const history::Run& run, const sim::World& world, double speed,
                                    SlowMotion slow_motion, const render::Catalog& catalog) {
    const history::StopInterval interval = run.history(0).stops().interval_at(world.now);
    return update({.run = run,
                   .world = world,
                   .interval = interval,
                   .speed = slowed_speed(speed, slow_motion, world, interval),
                   .has_time_for_each_stop = slows_for_stops(speed, slow_motion)},
                  catalog);
}

} // namespace app
