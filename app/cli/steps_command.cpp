// `raftarium steps`: lists the stops of a run or the steps of a lesson, and writes a picture of each.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "app/cli/command_outputs.h"
#include "app/cli/event_limit.h"
#include "app/cli/picture_subject.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/files/open_document.h"
#include "app/play/files/slides.h"
#include "app/play/session/session.h"
#include "app/system/exit_code.h"
#include "raft/file/text/json_writer.h"
#include "render/scene/theme.h"

namespace app {
namespace {

struct StepsOptions {
    std::string file;
    std::optional<sim::Time> from;
    std::optional<sim::Time> to;
    std::optional<StepRange> steps;
    bool is_json = false;
    std::string out;
    bool force = false;
    std::string extension = ".png";
    PictureStyle style;
    std::uint64_t max_events = kMaxHistoryEvents;
};

std::string as_picture_extension(const Argument& argument) {
    const std::string extension = "." + std::string(argument.text);
    for (const char* known : {".png", ".svg"}) {
        if (extension.size() == std::string_view(known).size() && has_extension(extension, known)) return known;
    }
    argument.reject("png or svg");
}

std::string as_folder_name(const Argument& argument) {
    if (argument.text.empty() || argument.text == "-") argument.reject("a folder, or a name that ends in .zip");
    return std::string(argument.text);
}

Slides slides_of_run(const file::Scenario& scenario, const StepsOptions& options, const render::Catalog& catalog) {
    if (options.steps) throw OptionError{"--beats", "is given with a scenario, expected a lesson, or --from and --to"};
    history::Run run(scenario.config, file::current_inputs(scenario));
    run.set_max_events(history::Run::kUnlimited);
    const sim::Time end = end_with_reaction(run.inputs(0), scenario.until.value_or(0), run.at(0));
    const sim::Range range{options.from.value_or(0), options.to.value_or(end)};
    if (range.max < range.min) {
        throw OptionError{"--from", options.to ? "is after --to, expected an earlier moment"
                                               : "is after the end of the run, expected an earlier moment, or --to"};
    }
    return {menu_title(catalog, scenario.name), std::move(run), range, end};
}

std::variant<Slides, file::Problem> slides_of_lesson(const lesson::CompiledLesson& lesson,
                                                     const StepsOptions& options) {
    if (options.from || options.to)
        throw OptionError{options.from ? "--from" : "--to", "is given with a lesson, expected a scenario, or --beats"};
    const StepRange steps = options.steps.value_or(StepRange{1, lesson.last_number()});
    if (auto problem = validate_step_number(lesson, "--beats", steps.second)) return *problem;
    return Slides(lesson, lesson.first_with_number(steps.first), lesson.last_with_number(steps.second) + 1);
}

std::variant<Slides, file::Problem> slides_of(const OpenedFile& opened, const StepsOptions& options,
                                              const render::Catalog& catalog) {
    if (const auto* problem = std::get_if<file::Problem>(&opened)) return *problem;
    if (const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened)) return slides_of_lesson(*lesson, options);
    if (const auto* imported = std::get_if<EventFileRun>(&opened))
        return slides_of_run(imported->scenario, options, catalog);
    if (const auto* scenario = std::get_if<file::Scenario>(&opened)) return slides_of_run(*scenario, options, catalog);
    return file::Problem{"line 1", "begins a web page that has only a link, expected a scenario, a trace or a lesson"};
}

// Returns false if there are too many.
bool find_stops(Slides& slides, const StepsOptions& options) {
    EventLimit limit(options.to ? "--to" : "the end of the run", options.max_events);
    while (true) {
        const Slides::Status status = slides.prepare(kEventsPerCheck);
        const history::Run* run = slides.run();
        if (status == Slides::Status::TooMany || run == nullptr) return status == Slides::Status::Ready;
        limit.check(run->history(0).newest(), run->inputs(0), slides.end());
        if (status != Slides::Status::Playing) return true;
        show_playing(run->known_until(0), slides.end());
    }
}

// Also takes the id of a built-in lesson.
OpenedFile open_run_or_lesson(const std::string& file) {
    OpenedFile opened = open_file(file);
    const auto* problem = std::get_if<file::Problem>(&opened);
    if (problem == nullptr || problem->location != "reading" || file == "-") return opened;
    auto lesson = load_and_compile_lesson(file);
    auto* built_in = std::get_if<lesson::CompiledLesson>(&lesson);
    return built_in != nullptr ? OpenedFile(std::move(*built_in)) : opened;
}

std::string without_markup(const std::string& text) {
    std::string plain;
    for (const render::TextRun& run : text_runs(text))
        plain += run.text;
    return plain;
}

std::string listing_of(Slides& slides, const StepsOptions& options, const render::Catalog& catalog) {
    std::string lines;
    file::Json list = file::Json::array();
    for (std::size_t index = 0; index < slides.size(); ++index) {
        const auto [position, caption, violation] = slides.slide(index, catalog, options.style.language);
        const std::string text = without_markup(caption.text);
        const std::string note = without_markup(caption.note);
        lines += fmt::format("{:3}  {:>9}  {}\n", index + 1, seconds_text(position.at), text);
        if (!note.empty()) lines += fmt::format("{:16}{}\n", "", note);
        if (!violation.empty()) lines += fmt::format("{:16}{}\n", "", violation);
        file::Json& step = list.emplace_back(file::Json{{"step", index + 1}, {"at", file::time_json(position.at)}});
        if (position.actions != sim::kAllActions) step["actions"] = position.actions;
        if (const auto number = slides.step_number(index)) step["beat"] = *number;
        step["caption"] = text;
        step["note"] = note;
        if (!violation.empty()) step["violation"] = violation;
    }
    return options.is_json ? list.dump(2, ' ', false, file::Json::error_handler_t::replace) + '\n' : lines;
}

int write_pictures(Slides& slides, const StepsOptions& options, const render::Catalog& catalog,
                   const PngPainter& paint_png) {
    const bool is_archive = names_zip_file(options.out);
    SlideFiles files(is_archive ? "" : options.out, options.extension);
    const render::Theme& theme = options.style.dark ? render::dark_theme() : render::light_theme();
    for (std::size_t index = 0; index < slides.size(); ++index) {
        show_progress("painting", index, slides.size());
        const std::vector<render::Scene> scenes = slides.picture(index, catalog, options.style);
        if (index == 0 || slides.run() == nullptr)
            report_missing_glyphs(options.file, scenes); // a run's texts share names
        const auto painted =
            encode_picture(files.name_of(index), options.style.size, scenes, theme.background, paint_png);
        if (const auto* error = std::get_if<std::string>(&painted))
            return report_bad_input(options.out, "painting", *error);
        if (const auto problem = files.add(index, std::get<PictureBytes>(painted).bytes))
            return report_bad_input(problem->location, "writing", problem->message);
    }
    if (files.has_file_after(slides.size())) {
        report_notes(options.out,
                     std::array{files.name_of(slides.size()) + " was there before, and is not one of these steps"});
    }
    return is_archive ? write_output(options.out, files.finish_archive(), kExitSuccess) : kExitSuccess;
}

int list_steps(const StepsOptions& options, const PngPainter& paint_png) {
    const auto languages = load_languages_requiring(options.style.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).find(options.style.language)->catalog;
    guard_outputs({.inputs = files_of_argument(options.file),
                   .outputs = {planned_slides(options.out, options.extension)},
                   .force = options.force});
    show_reading(options.file);
    const OpenedFile opened = open_run_or_lesson(options.file);
    const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened);
    auto loaded = slides_of(opened, options, catalog);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(options.file, *problem);
    auto& slides = std::get<Slides>(loaded);
    if (!find_stops(slides, options)) {
        return report_bad_input(options.file, "steps",
                                fmt::format("are more than {0}, expected at most {0}: choose a part with {1}",
                                            kMaxSlides, lesson != nullptr ? "--beats" : "--from and --to"));
    }
    if (slides.size() == 0) {
        report_notes(options.file, std::array{std::string("there is no step between --from and --to")});
    } else if (!options.out.empty()) {
        if (const int code = write_pictures(slides, options, catalog, paint_png); code != kExitSuccess) return code;
    }
    const int code = print(listing_of(slides, options, catalog), kExitSuccess);
    return code == kExitSuccess && lesson != nullptr ? report_lesson_errors(options.file, *lesson) : code;
}

} // namespace

void add_steps(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("steps", "List the steps of a run or lesson, or save them as slides",
                               {{kExitSuccess, "the steps were listed, even if one names a violation"},
                                {kExitCheckFailed, "the steps were listed, but the lesson has errors"}});
    auto& options = command.make_options<StepsOptions>();
    command.parser()
        .add_option("FILE", options.file, "A scenario, a trace or a lesson; - is standard input")
        ->required();
    command.option("--from", "MS", "Start time, in simulated ms (default: 0)", options.from, as_time);
    command.option("--to", "MS", "End time, in simulated ms (default: the end of the run)", options.to, as_time);
    command.option("--beats", "N-M", "Steps of a lesson, counting from 1: 4 or 4-9", options.steps, as_step_range);
    command.parser().add_flag("--json", options.is_json, "Print JSON");
    command.option("--out", "FOLDER", "Write 001.png, 002.png … there, or into X.zip", options.out, as_folder_name);
    command.option("--format", "FORMAT", "png or svg; svg needs no display (default: png)", options.extension,
                   as_picture_extension);
    add_force_option(command, options.force);
    add_style_options(command, options.style);
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend& media) { return list_steps(options, media.paint_png); });
}

} // namespace app
