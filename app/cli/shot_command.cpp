// `raftarium shot`: writes a picture of one moment of a scenario or lesson, without a window.
#include "app/cli/command_outputs.h"
#include "app/cli/event_limit.h"
#include "app/cli/picture_subject.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"

namespace app {
namespace {

struct ShotOptions {
    std::string file;
    sim::Time at = 0;
    std::optional<std::uint64_t> step; // for a lesson, instead of `at`: the step, counted from 1 across all chapters
    std::string out;
    bool force = false;
    PictureStyle style;
    std::uint64_t max_events = kMaxHistoryEvents;
};

int write_shot(const ShotOptions& options, const PngPainter& paint_png) {
    const auto languages = load_languages_requiring(options.style.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).find(options.style.language)->catalog;
    guard_outputs({.inputs = files_of_argument(options.file),
                   .outputs = {{"--out", options.out, picture_format(options.out)}},
                   .force = options.force});
    show_reading(options.file);
    lesson::CompiledLesson lesson;
    std::variant<PictureSubject, file::Problem> loaded = file::Problem{};
    if (!options.step) {
        loaded = load_scenario_subject(options.file, options.at, catalog);
    } else {
        auto compiled = load_and_compile_lesson(options.file);
        auto* loaded_lesson = std::get_if<lesson::CompiledLesson>(&compiled);
        const auto problem = loaded_lesson == nullptr ? std::get<file::Problem>(compiled)
                                                      : validate_step_number(*loaded_lesson, "--beat", *options.step);
        if (problem) return report_bad_input(options.file, *problem);
        lesson = std::move(*loaded_lesson);
        loaded = step_subject(lesson, lesson.last_with_number(*options.step), options.style.language);
    }
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(options.file, *problem);

    auto& subject = std::get<PictureSubject>(loaded);
    play_to(subject.run, subject.at, {options.step ? "--beat" : "--at", options.max_events});
    show_progress("painting");
    const sim::World& world = subject.run.at(subject.at);
    const render::Catalog named = catalog.with_names(world.config.names);
    render::View view = view_of(options.style, named, subject.speed);
    view.motion = render::Motion{render::Pause::settled_at(subject.at)};
    const auto scenes = picture_of(subject, world, view, options.style);

    report_missing_glyphs(options.file, scenes);
    const auto painted = encode_picture(options.out, options.style.size, scenes, view.theme->background, paint_png);
    if (const auto* error = std::get_if<std::string>(&painted))
        return report_bad_input(options.out, "painting", *error);
    if (const int code = write_output(options.out, std::get<PictureBytes>(painted).bytes, kExitSuccess);
        code != kExitSuccess)
        return code;
    // The picture is written even if the lesson has errors, because it helps to find them.
    return report_lesson_errors(options.file, lesson);
}

} // namespace

void add_shot(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("shot", "Render one moment of a scenario or lesson; .svg needs no display",
                               {{kExitSuccess, "the picture was written"},
                                {kExitCheckFailed, "the picture was written, but the lesson has errors"}});
    auto& options = command.make_options<ShotOptions>();
    command.parser().add_option("FILE", options.file, "A scenario, or a lesson; - is standard input")->required();
    command.option("--at", "MS", "The moment of a scenario, in simulated ms", options.at, as_time);
    command.option("--beat", "N", "The end of this step of a lesson, counting from 1", options.step, as_unsigned);
    command.option("--out", "OUT", "X.png or X.svg; - writes SVG to standard output", options.out, as_picture_name)
        ->required();
    add_force_option(command, options.force);
    add_style_options(command, options.style);
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend& media) {
        if (command.has("--at") == command.has("--beat")) {
            throw OptionError{"command line", "shot needs --at or --beat, expected exactly one of them"};
        }
        return write_shot(options, media.paint_png);
    });
}

} // namespace app
