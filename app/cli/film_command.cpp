// `raftarium film`: records a part of a run, or steps of a lesson.
#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <memory>
#include <utility>
#include <vector>

#include "app/cli/command_outputs.h"
#include "app/cli/event_limit.h"
#include "app/cli/picture_subject.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/panel_data/caption_track.h"
#include "app/play/session/film_plan.h"
#include "raft/history/replay.h"

namespace app {
namespace {

struct FilmOptions {
    std::string file;
    sim::Time from = 0;
    sim::Time to = 0;
    // For a lesson, instead of the times: the first and the last step.
    std::optional<StepRange> steps;
    std::optional<double> speed; // simulated seconds per second; default: the lesson's, or the window's initial speed
    bool slow_elections = false;
    bool slow_motion = false;
    bool has_captions = false;
    std::string out;
    bool force = false;
    PictureStyle style{.size = {1920, 1080}};
    std::uint64_t max_events = kMaxHistoryEvents;
};

// "1/20", "0.05" or "2", optionally with the × that the window shows: "1/20×".
double as_speed(const Argument& argument) {
    std::string_view number = argument.text;
    if (number.ends_with("×")) number.remove_suffix(std::string_view("×").size());
    const std::size_t slash = number.find('/');
    double numerator = 0;
    double denominator = 1;
    const bool parsed = parse_number(number.substr(0, slash), numerator) &&
                        (slash == std::string_view::npos || parse_number(number.substr(slash + 1), denominator));
    const double speed = parsed && denominator > 0 ? numerator / denominator : 0;
    const bool in_range = speed >= kSlowest && speed <= kFastest; // false for "nan"
    if (!in_range) argument.reject("a speed from 1/1000 to 4, such as 1/20");
    return speed;
}

std::string as_film_name(const Argument& argument) {
    if (!film_kind(argument.text)) argument.reject("a name that ends in .mp4, .webm or .gif");
    return std::string(argument.text);
}

OutputFormat film_output_format(FilmKind kind) {
    return {fmt::format("a {} film", extension_of(kind)), [kind](std::string_view bytes) {
                switch (kind) {
                    case FilmKind::Mp4: return bytes.find("ftyp") == 4;
                    case FilmKind::WebM: return bytes.starts_with("\x1A\x45\xDF\xA3");
                    case FilmKind::Gif: return bytes.starts_with("GIF8");
                }
                return false;
            }};
}

// Recording takes about as long as the film, and the time of every frame is kept in memory.
constexpr int kMaxFilmHours = 10;

void validate(const Subcommand& command, const FilmOptions& options) {
    if (command.has("--to") == command.has("--beats") || (command.has("--from") && !command.has("--to"))) {
        throw OptionError{"command line", "film needs --to or --beats, expected exactly one of them"};
    }
    if (options.steps && options.has_captions) {
        throw OptionError{"--captions", "is given with --beats, expected a scenario: a lesson's film has its own text"};
    }
    if (!options.steps && options.to <= options.from) {
        throw OptionError{"--to", "is not after --from, expected a later moment"};
    }
    const double hours = static_cast<double>(options.to - options.from) / static_cast<double>(3600 * sim::kSecond) /
                         options.speed.value_or(kDefaultSpeed);
    if (hours > kMaxFilmHours) {
        throw OptionError{"--to",
                          fmt::format("makes a film of {:.1f} hours, expected at most {}: an earlier moment, or a "
                                      "higher --speed",
                                      hours, kMaxFilmHours)};
    }
    const auto [width, height] = options.style.size;
    if (width % 2 != 0 || height % 2 != 0) {
        Argument{"--size", fmt::format("{}x{}", width, height)}.reject("even numbers, which films need");
    }
}

constexpr int kWordsPerMinute = 180; // the reading speed for the text of a step

// A part of a film: one time range of a run and, for a lesson, the step that it belongs to.
struct FilmPart {
    PictureSubject subject;
    FilmTimes times;
    std::shared_ptr<const lesson::CompiledLesson> lesson; // nullptr: a scenario
    std::size_t step = 0;
};

FilmPart part_of_step(const std::shared_ptr<const lesson::CompiledLesson>& lesson, std::size_t step,
                      const FilmOptions& options) {
    FilmPart part{
        .subject = step_subject(*lesson, step, options.style.language), .times = {}, .lesson = lesson, .step = step};
    part.times = {.from = lesson->steps[step].start,
                  .to = lesson->steps[step].end,
                  .speed = options.speed.value_or(part.subject.speed)};
    const double playing_seconds = static_cast<double>(part.times.moving_frames()) / kFilmFrameRate;
    part.times.hold_seconds = std::max(1.0, reading_seconds(part.subject.narration, kWordsPerMinute) - playing_seconds);
    return part;
}

SlowMotion slow_motion_of(const FilmOptions& options) {
    if (options.slow_motion) return SlowMotion::Everything;
    return options.slow_elections ? SlowMotion::Elections : SlowMotion::Off;
}

struct FrameCount {
    std::uint64_t recorded = 0;
    std::uint64_t total = 0;
};

// Returns an exit code if recording fails.
std::optional<int> record_part(FilmPart& part, const FilmMoments& moments, const FilmOptions& options,
                               const render::Catalog& catalog, FilmWriter& writer, FrameCount& frames) {
    history::Run& run = part.subject.run;
    const sim::InputSequence inputs = run.inputs(0);
    sim::Cursor cursor = history::replay(run, {0, part.times.from});
    render::View view = view_of(options.style, catalog, part.times.speed);
    CaptionTrack captions;
    for (int frame = 0; frame < moments.frame_count(); ++frame) {
        show_progress("recording", frames.recorded++, frames.total);
        cursor.play(inputs, moments.at(frame));
        view.motion = moments.motion(frame, cursor.world(), inputs);
        if (part.lesson != nullptr) part.subject.focus = focus_of(*part.lesson, part.step, cursor.world());
        const Caption* caption = nullptr;
        if (options.has_captions)
            caption = &captions.update(run, cursor.world(), part.times.speed, slow_motion_of(options), catalog);
        const auto error = writer.add(picture_of(part.subject, cursor.world(), view, options.style, caption));
        if (error) return report_bad_input(options.out, "film", *error);
    }
    return std::nullopt;
}

// The parts of the film, in order. Uses a deque because parts cannot be copied.
std::variant<std::deque<FilmPart>, file::Problem> parts_of(const FilmOptions& options, const render::Catalog& catalog) {
    std::deque<FilmPart> parts;
    if (!options.steps) {
        auto subject = load_scenario_subject(options.file, options.to, catalog);
        if (auto* problem = std::get_if<file::Problem>(&subject)) return std::move(*problem);
        const FilmTimes times{.from = options.from, .to = options.to, .speed = options.speed.value_or(kDefaultSpeed)};
        parts.push_back({.subject = std::get<PictureSubject>(std::move(subject)), .times = times});
        return parts;
    }
    auto compiled = load_and_compile_lesson(options.file);
    if (auto* problem = std::get_if<file::Problem>(&compiled)) return std::move(*problem);
    const auto lesson =
        std::make_shared<const lesson::CompiledLesson>(std::get<lesson::CompiledLesson>(std::move(compiled)));
    for (const std::uint64_t step : {options.steps->first, options.steps->second}) {
        if (auto problem = validate_step_number(*lesson, "--beats", step)) return *problem;
    }
    const std::size_t last = lesson->last_with_number(options.steps->second);
    for (std::size_t step = lesson->first_with_number(options.steps->first); step <= last; ++step)
        parts.push_back(part_of_step(lesson, step, options));
    return parts;
}

int record_film(const FilmOptions& options, const FilmWriterFactory& start_film) {
    const auto languages = load_languages_requiring(options.style.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).find(options.style.language)->catalog;
    guard_outputs({.inputs = files_of_argument(options.file),
                   .outputs = {{"--out", options.out, film_output_format(*film_kind(options.out))}},
                   .force = options.force});
    show_reading(options.file);
    auto loaded_parts = parts_of(options, catalog);
    if (const auto* problem = std::get_if<file::Problem>(&loaded_parts))
        return report_bad_input(options.file, *problem);
    auto& parts = std::get<std::deque<FilmPart>>(loaded_parts);
    FrameCount frames;
    std::vector<FilmMoments> moments; // of each part
    for (FilmPart& part : parts) {
        history::Run& run = part.subject.run;
        play_to(run, part.times.to, {options.steps ? "--beats" : "--to", options.max_events});
        moments.emplace_back(part.times, run, slow_motion_of(options));
        frames.total += static_cast<std::uint64_t>(moments.back().frame_count());
    }
    const double seconds = static_cast<double>(frames.total) / kFilmFrameRate;
    if (film_kind(options.out) == FilmKind::Gif && seconds > kMaxGifSeconds) {
        return report_bad_usage(
            "--out", fmt::format("is a GIF of {:.0f} s, expected at most {:.0f} s, or .mp4", seconds, kMaxGifSeconds));
    }

    const render::Theme& theme = options.style.dark ? render::dark_theme() : render::light_theme();
    auto started = start_film({.path = options.out,
                               .width = options.style.size.width,
                               .height = options.style.size.height,
                               .background = theme.background});
    if (const auto* error = std::get_if<std::string>(&started)) return report_bad_input(options.out, "film", *error);
    FilmWriter& writer = *std::get<std::unique_ptr<FilmWriter>>(started);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const render::Catalog named = catalog.with_names(parts[i].subject.run.config().names);
        if (const auto code = record_part(parts[i], moments[i], options, named, writer, frames)) return *code;
    }
    show_progress("encoding");
    if (const auto error = writer.finish()) return report_bad_input(options.out, "film", *error);
    return options.steps ? report_lesson_errors(options.file, *parts.front().lesson) : kExitSuccess;
}

} // namespace

void add_film(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("film", "Record a film of a run or lesson; needs ffmpeg",
                               {{kExitSuccess, "the film was written"},
                                {kExitCheckFailed, "the film was written, but the lesson has errors"}});
    auto& options = command.make_options<FilmOptions>();
    command.parser().add_option("FILE", options.file, "A scenario, or a lesson; - is standard input")->required();
    command.option("--from", "MS", "Start time, in simulated ms (default: 0)", options.from, as_time);
    command.option("--to", "MS", "End time, in simulated ms", options.to, as_time);
    command.option("--beats", "N-M", "Steps of a lesson, counting from 1: 4 or 4-9", options.steps, as_step_range);
    command.option("--speed", "SPEED", "1/20, 0.5, 2 … (default: 1/20; in a lesson, each step's own speed)",
                   options.speed, as_speed);
    command.parser().add_flag("--slow-motion", options.slow_motion, "Slow motion for what is new, as in the window");
    command.parser().add_flag("--slow-elections", options.slow_elections, "Slow motion only during elections");
    command.parser().add_flag("--captions", options.has_captions, "Say below the stage what happens, and why");
    command.option("--out", "OUT", "X.mp4, X.webm or X.gif", options.out, as_film_name)->required();
    add_force_option(command, options.force);
    add_style_options(command, options.style);
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend& media) {
        validate(command, options);
        return record_film(options, media.start_film);
    });
}

} // namespace app
