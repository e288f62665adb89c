#include "app/cli/film.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <memory>
#include <utility>
#include <vector>

#include "app/cli/command_line.h"
#include "app/cli/language.h"
#include "app/cli/picture_subject.h"
#include "app/cli/report.h"
#include "app/io/atomic_file.h"
#include "app/session/film.h"
#include "app/text/text_analysis.h"
#include "raft/history/replay.h"

namespace app {
namespace {

constexpr int kWordsPerMinute = 180; // the reading speed for the text of a step

// A part of a film: one time range of a run and, for a lesson, the step that it belongs to.
struct Part {
    PictureSubject subject;
    FilmTimes times;
    std::shared_ptr<const lesson::CompiledLesson> lesson; // nullptr: a scenario
    std::size_t step = 0;
};

Part part_of_step(const std::shared_ptr<const lesson::CompiledLesson>& lesson, std::size_t step,
                  const FilmOptions& options) {
    Part part{
        .subject = step_subject(*lesson, step, options.style.language), .times = {}, .lesson = lesson, .step = step};
    part.times = {.from = lesson->steps[step].start,
                  .to = lesson->steps[step].end,
                  .speed = options.speed.value_or(part.subject.speed)};
    const double playing_seconds = static_cast<double>(part.times.moving_frames()) / kFilmFrameRate;
    part.times.hold_seconds = std::max(1.0, reading_seconds(part.subject.narration, kWordsPerMinute) - playing_seconds);
    return part;
}

// Returns an exit code if recording fails.
std::optional<int> record(Part& part, const FilmMoments& moments, const FilmOptions& options,
                          const render::Catalog& catalog, FilmWriter& writer) {
    history::Run& run = part.subject.run;
    const sim::InputSequence inputs = run.inputs(0);
    sim::Cursor cursor = history::replay(run, {0, part.times.from});
    render::View view = view_of(options.style, catalog, part.times.speed);
    for (int picture = 0; picture < moments.frame_count(); ++picture) {
        cursor.play(inputs, moments.at(picture));
        view.paused_for = moments.still_for(picture);
        if (part.lesson != nullptr) part.subject.focus = focus_of(*part.lesson, part.step, cursor.world());
        const auto error = writer.add(picture_of(part.subject, cursor.world(), view, options.style));
        if (error) return report_bad_input(options.out, "film", *error);
    }
    return std::nullopt;
}

// The parts of the film, in order. Uses a deque because parts cannot be copied.
std::variant<std::deque<Part>, file::Problem> parts_of(const FilmOptions& options, const render::Catalog& catalog) {
    std::deque<Part> parts;
    if (!options.steps) {
        auto subject = scenario_subject(options.file, options.to, catalog);
        if (auto* problem = std::get_if<file::Problem>(&subject)) return std::move(*problem);
        const FilmTimes times{.from = options.from, .to = options.to, .speed = options.speed.value_or(kDefaultSpeed)};
        parts.push_back({.subject = std::get<PictureSubject>(std::move(subject)), .times = times});
        return parts;
    }
    auto read = compiled_lesson(options.file);
    if (auto* problem = std::get_if<file::Problem>(&read)) return std::move(*problem);
    const auto lesson =
        std::make_shared<const lesson::CompiledLesson>(std::get<lesson::CompiledLesson>(std::move(read)));
    for (const std::uint64_t step : {options.steps->first, options.steps->second}) {
        if (auto problem = validate_step_number(*lesson, "--beats", step)) return *problem;
    }
    for (std::size_t step = options.steps->first - 1; step < options.steps->second; ++step)
        parts.push_back(part_of_step(lesson, step, options));
    return parts;
}

} // namespace

int film(const FilmOptions& options, const FilmWriterFactory& start) {
    const auto languages = languages_with(options.style.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).find(options.style.language)->catalog;
    if (options.file != "-" && same_file(options.out, options.file)) {
        return report_bad_usage("--out", "is the file itself, expected another one");
    }
    auto read = parts_of(options, catalog);
    if (const auto* problem = std::get_if<file::Problem>(&read)) return report_bad_input(options.file, *problem);
    auto& parts = std::get<std::deque<Part>>(read);
    double seconds = 0;
    std::vector<FilmMoments> moments; // of each part
    for (Part& part : parts) {
        history::Run& run = part.subject.run;
        run.set_max_events(kMaxCommandEvents);
        run.at(part.times.to);
        if (run.known_until(0) < part.times.to && run.full()) return report_event_limit("--to");
        moments.emplace_back(part.times, run, options.slow_elections);
        seconds += static_cast<double>(moments.back().frame_count()) / kFilmFrameRate;
    }
    if (film_kind(options.out) == FilmKind::Gif && seconds > kMaxGifSeconds) {
        return report_bad_usage(
            "--out", fmt::format("is a GIF of {:.0f} s, expected at most {:.0f} s, or .mp4", seconds, kMaxGifSeconds));
    }

    const render::Theme& theme = options.style.dark ? render::dark_theme() : render::light_theme();
    auto started = start({.path = options.out,
                          .width = options.style.width,
                          .height = options.style.height,
                          .background = theme.background});
    if (const auto* error = std::get_if<std::string>(&started)) return report_bad_input(options.out, "film", *error);
    FilmWriter& writer = *std::get<std::unique_ptr<FilmWriter>>(started);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (const auto code = record(parts[i], moments[i], options, catalog, writer)) return *code;
    }
    if (const auto error = writer.finish()) return report_bad_input(options.out, "film", *error);
    return kExitSuccess;
}

} // namespace app
