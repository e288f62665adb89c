// `raftarium lab`: plays the trials of an experiment on all cores, and writes statistics, plots, CSV or a single run.
#include <fmt/format.h>

#include <atomic>
#include <future>
#include <thread>

#include "app/cli/command_outputs.h"
#include "app/cli/lab_report.h"
#include "app/cli/picture_subject.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/lab/experiment_files.h"
#include "app/lab/lab_text.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"
#include "app/system/os/atomic_file.h"
#include "raft/core/join.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"
#include "raft/lab/trials_csv.h"

namespace app {
namespace {

struct LabOptions {
    std::string experiment;
    std::array<std::vector<lab::Value>, lab::kSettings.size()> values; // by setting; empty: not given
    std::optional<lab::Setting> sweep;
    std::optional<std::size_t> trials;
    lab::TrialNumber first_trial = 1;
    std::optional<lab::TrialNumber> trial;
    unsigned threads = std::max(1U, std::thread::hardware_concurrency());
    std::vector<std::string> parts; // the CSV files of --from
    bool json = false;
    bool prints_file = false;
    std::string out;
    std::string csv;
    bool force = false;
    PictureStyle style;
};

std::string option_of(lab::Setting setting) {
    return "--" + std::string(lab::info(setting).name);
}

// --- Choosing the settings ---

// Returns each of the samples with each of the values, without equivalent duplicates.
std::vector<lab::Sample> combine_samples(const std::vector<lab::Sample>& samples, lab::Setting setting,
                                         const std::vector<lab::Value>& values) {
    std::vector<lab::Sample> combined;
    for (const lab::Sample& sample : samples) {
        for (const lab::Value value : values) {
            const lab::Settings added = sample.settings.with(setting, value);
            const auto is_same = [&](const lab::Sample& other) { return other.settings.is_equivalent(added); };
            if (std::ranges::none_of(combined, is_same)) combined.push_back({added});
        }
    }
    return combined;
}

// Removes the samples whose settings the experiment refuses, and returns the first refusal.
std::optional<lab::Refusal> remove_refused_samples(const lab::Experiment& experiment,
                                                   std::vector<lab::Sample>& samples) {
    std::optional<lab::Refusal> first_refusal;
    std::erase_if(samples, [&](const lab::Sample& sample) {
        const auto plan = lab::make_plan(experiment, sample.settings);
        const auto* refusal = std::get_if<lab::Refusal>(&plan);
        if (refusal != nullptr && !first_refusal) first_refusal = *refusal;
        return refusal != nullptr;
    });
    return first_refusal;
}

// Returns every combination of the given values.
std::vector<lab::Sample> requested_samples(const LabOptions& options, const lab::Experiment& experiment) {
    std::vector<lab::Sample> samples{{experiment.settings}};
    for (const lab::Setting setting : lab::kSettings) {
        const std::vector<lab::Value>& given = options.values[static_cast<std::size_t>(setting)];
        if (given.empty() && setting != options.sweep) continue;
        const std::vector<lab::Value> values = given.empty() ? lab::values_of_sweep(experiment, setting) : given;
        if (samples.size() * values.size() > lab::kMaxSamples) {
            throw OptionError{
                option_of(setting),
                fmt::format("gives too many combinations of settings, expected at most {}", lab::kMaxSamples)};
        }
        samples = combine_samples(samples, setting, values);
    }
    const std::optional<lab::Refusal> refusal = remove_refused_samples(experiment, samples);
    if (!refusal) return samples;
    const std::string location = (refusal->conflict ? "--" : options.experiment + ": ") + refusal->location;
    // The user has not chosen the values of a default sweep, so it is no error if some of them are refused.
    const bool has_default_sweep = options.sweep && options.values[static_cast<std::size_t>(*options.sweep)].empty();
    if (samples.empty() || !has_default_sweep) throw OptionError{location, refusal->message};
    report_notes("--sweep", std::array{"left out the values for which " + location + ' ' + refusal->message});
    return samples;
}

// Returns the setting on the plot's x axis, or nullopt for a plot of distributions. A question with yes or no has no
// distribution to draw, so its plot is always a sweep. Throws if the samples cannot be plotted.
std::optional<lab::Setting> plotted_sweep(const LabOptions& options, const lab::Experiment& experiment,
                                          std::span<const lab::Sample> samples) {
    std::optional<lab::Setting> sweep = options.sweep;
    if (!sweep && experiment.unit == lab::Unit::YesOrNo) {
        const std::vector<lab::Setting> varied = lab::differences(samples.front().settings, samples.back().settings);
        sweep = varied.empty() ? experiment.sliders.front() : varied.front();
    }
    std::vector<lab::Settings> curves;
    for (const lab::Sample& sample : samples) {
        if (sweep == lab::Setting::Preset && sample.settings.get(*sweep) == lab::Value{}) {
            throw OptionError{"--sweep",
                              "is preset, but other settings override the presets, expected a plot without --sweep"};
        }
        if (const auto key = curve_key(sample.settings, sweep); std::ranges::count(curves, key) == 0)
            curves.push_back(key);
    }
    if (curves.size() <= render::kCurveStyles) return sweep;
    throw OptionError{"--out", fmt::format("would have {} curves, expected at most {}; --sweep joins them",
                                           curves.size(), render::kCurveStyles)};
}

// --- Getting the trials ---

// Each trial has its own seed and its own slot, so the result does not depend on the thread that plays it.
void play_samples(const LabOptions& options, const lab::Experiment& experiment, std::vector<lab::Sample>& samples) {
    const std::size_t trials = options.trials.value_or(experiment.trials);
    const std::size_t total = trials * samples.size();
    if (total > lab::kMaxTrials) {
        throw OptionError{
            "--trials", fmt::format("gives {} trials for all settings, expected at most {}; --first-trial splits a job",
                                    total, lab::kMaxTrials)};
    }
    for (lab::Sample& sample : samples)
        sample.outcomes.resize(trials);
    std::atomic<std::size_t> next = 0;
    const auto play_next_trials = [&](bool shows_progress) {
        std::optional<lab::Plan> plan;
        for (std::size_t i = next++; i < total; i = next++) {
            if (shows_progress) show_progress("playing trials", i, total);
            lab::Sample& sample = samples[i / trials];
            if (!plan || plan->settings != sample.settings)
                plan = std::get<lab::Plan>(lab::make_plan(experiment, sample.settings));
            sample.outcomes[i % trials] = lab::play_trial(*plan, options.first_trial + i % trials);
        }
    };
    // A worker for which the system has no thread is deferred, and then finds nothing left to do.
    std::vector<std::future<void>> workers;
    while (workers.size() + 1 < std::min<std::size_t>(options.threads, total))
        workers.push_back(std::async(std::launch::async | std::launch::deferred, play_next_trials, false));
    play_next_trials(/*shows_progress=*/true);
    for (std::future<void>& worker : workers)
        worker.get();
}

// Writes a note about the first gap in the numbers of the trials, if there is one.
void note_missing_trials(const std::vector<lab::Sample>& samples) {
    const auto are_apart = [](const lab::Outcome& a, const lab::Outcome& b) { return a.trial + 1 != b.trial; };
    for (const lab::Sample& sample : samples) {
        const auto gap = std::ranges::adjacent_find(sample.outcomes, are_apart);
        if (gap == sample.outcomes.end()) continue;
        const std::string note = fmt::format("trials {} to {} are missing", gap->trial + 1, std::next(gap)->trial - 1);
        report_notes("--from", std::array{note});
        return;
    }
}

// Adds the trials in the CSV files of --from to the samples. Returns the exit code.
int read_parts(const LabOptions& options, const lab::Experiment& experiment, std::vector<lab::Sample>& samples) {
    constexpr std::size_t kMaxCsvSize = 256 * lab::kMaxTrials; // no row that --csv writes is longer
    for (const std::string& path : options.parts) {
        show_reading(path);
        auto bytes = read_whole_file(path, kMaxCsvSize);
        if (const auto* problem = std::get_if<FileProblem>(&bytes))
            return report_bad_input(path, "reading", problem->message);
        const auto text = file::decode_text(std::get<std::string>(std::move(bytes)));
        if (const auto* problem = std::get_if<file::Problem>(&text)) return report_bad_input(path, *problem);
        if (const auto problem = lab::read_csv(std::get<std::string>(text), experiment, samples))
            return report_bad_input(path, *problem);
    }
    note_missing_trials(samples);
    return kExitSuccess;
}

// --- Output ---

// Returns two lines: the id and the title, and below the title the default of each slider.
std::string experiment_listing(const std::string& id, std::string_view title, const lab::Experiment& experiment) {
    std::string text = fmt::format("{:14}{}\n{:13}", id, title, "");
    for (const lab::Setting setting : experiment.sliders)
        text += ' ' + option_of(setting) + ' ' + lab::write_value(setting, experiment.settings.get(setting));
    return text + '\n';
}

int list_experiments(const std::filesystem::path& assets, bool as_json, const Language& language) {
    std::vector<std::string> items;
    for (const std::string& id : experiment_ids(assets)) {
        const std::string path = experiment_path(assets, id).string();
        const auto loaded = load_experiment(path);
        if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(path, *problem);
        const auto& experiment = std::get<lab::Experiment>(loaded);
        const std::string_view title = experiment.title.in(language.code);
        if (as_json) {
            items.push_back(
                fmt::format("\n  {{ \"id\": {}, \"title\": {} }}", file::in_quotes(id), file::in_quotes(title)));
        } else {
            items.push_back(experiment_listing(id, title, experiment));
        }
    }
    if (as_json) return print('[' + raft::join(items, ",") + "\n]\n", kExitSuccess);
    return print(raft::join(items, ""), kExitSuccess);
}

int write_trial(const LabOptions& options, const lab::Experiment& experiment, const Language& language) {
    const std::vector<lab::Sample> samples = requested_samples(options, experiment);
    if (samples.size() > 1) throw OptionError{"--trial", "is given with a list, expected one value for each setting"};
    const lab::Recording recording =
        lab::record_trial(std::get<lab::Plan>(lab::make_plan(experiment, samples.front().settings)), *options.trial);
    const lab::Sample sample{samples.front().settings, {recording.outcome}};
    report_notes(options.experiment, result_notes({&sample}, language.catalog));
    const file::Scenario scenario = trial_scenario(experiment, recording, language);
    if (!options.out.empty()) {
        const int code = write_output(options.out, file::write_scenario(scenario), kExitSuccess);
        if (code != kExitSuccess || os::is_standard_output(options.out)) return code;
    }
    const std::string story = lesson::strip_markup(trial_story(recording, language.catalog));
    if (!options.json) return print(scenario.name + '\n' + story + (story.empty() ? "" : "\n"), kExitSuccess);
    const bool is_finished = recording.outcome.value != lab::kUnfinished;
    return print(fmt::format("{{ \"trial\": {}, \"value\": {}, \"unit\": \"{}\" }}\n", *options.trial,
                             is_finished ? file::write_milliseconds(recording.outcome.value) : "null",
                             lab::name_of(experiment.unit)),
                 kExitSuccess);
}

int write_plot(const LabOptions& options, const lab::Experiment& experiment, const PlotRequest& request,
               const Language& language, const PngPainter& paint_png) {
    const render::View view = view_of(options.style, language.catalog, kDefaultSpeed);
    const render::Rect area{0, 0, static_cast<float>(options.style.size.width),
                            static_cast<float>(options.style.size.height)};
    const std::array scenes{plot_picture_of(experiment, request, language, view, area)};
    report_missing_glyphs(options.experiment, scenes);
    const auto painted = encode_picture(options.out, options.style.size, scenes, view.theme->background, paint_png);
    if (const auto* error = std::get_if<std::string>(&painted))
        return report_bad_input(options.out, "painting", *error);
    return write_output(options.out, std::get<PictureBytes>(painted).bytes, kExitSuccess);
}

int write_results(const LabOptions& options, const lab::Experiment& experiment, const Language& language,
                  const PngPainter& paint_png) {
    std::vector<lab::Sample> samples;
    if (options.parts.empty()) samples = requested_samples(options, experiment);
    if (const int code = read_parts(options, experiment, samples); code != kExitSuccess) return code;
    // The plot is checked first, so that no trials are played for a plot that is then refused.
    PlotRequest request{};
    if (!options.out.empty()) request.sweep = plotted_sweep(options, experiment, samples);
    if (options.parts.empty()) play_samples(options, experiment, samples);

    // If one output fails, the others are still written, so that the trials are not lost.
    int code = kExitSuccess;
    if (!options.csv.empty()) code = write_output(options.csv, lab::write_csv(experiment, samples), kExitSuccess);
    const std::vector<lab::Setting> settings = lab::reported_settings(experiment, samples);
    std::vector<LabResult> results;
    results.reserve(samples.size());
    for (lab::Sample& sample : samples)
        results.emplace_back(std::move(sample), experiment.unit);
    for (const LabResult& result : results)
        request.results.push_back(&result);
    if (!options.out.empty()) code = std::max(code, write_plot(options, experiment, request, language, paint_png));
    const bool has_printed = os::is_standard_output(options.out) || os::is_standard_output(options.csv);
    // The text report has the notes next to each result.
    if (has_printed || options.json)
        report_notes(options.experiment, result_notes(request.samples(), language.catalog));
    if (has_printed) return code;
    return print(options.json ? lab_json_report(experiment, results, settings)
                              : lab_text_report(experiment, results, settings, language),
                 code);
}

void guard_lab_outputs(const LabOptions& options, const std::string& experiment_file) {
    if (!options.out.empty() && !options.trial) as_picture_name({"--out", options.out}); // throws for any other name
    if (options.trial && (has_extension(options.out, ".svg") || has_extension(options.out, ".png")))
        Argument{"--out", options.out}.reject("the name of a scenario, such as run.json, with --trial");
    const OutputFormat trials{"a table of trials", [](std::string_view bytes) {
                                  const std::string_view header = bytes.substr(0, bytes.find('\n'));
                                  return header.starts_with("experiment,") &&
                                         header.find(",trial,") != std::string_view::npos;
                              }};
    std::vector<std::string> inputs = options.parts;
    inputs.push_back(experiment_file);
    guard_outputs({.inputs = inputs,
                   .outputs = {{"--out", options.out, options.trial ? scenario_format() : picture_format(options.out)},
                               {"--csv", options.csv, trials},
                               {"--json", options.json ? "-" : "", {}}},
                   .force = options.force});
}

int run_lab(const LabOptions& options, const PngPainter& paint_png) {
    const auto languages = load_languages_requiring(options.style.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const Language& language = std::get<Languages>(languages).get(options.style.language);
    const std::filesystem::path assets = find_assets().value_or("");
    if (options.experiment.empty()) return list_experiments(assets, options.json, language);

    const std::vector<std::string> ids = experiment_ids(assets);
    const auto id = file::find_name(ids, options.experiment);
    const std::string path = id == ids.end() ? options.experiment : experiment_path(assets, *id).string();
    if (std::error_code error; path != "-" && !std::filesystem::exists(path, error))
        Argument{"lab", path}.reject("a file, or one of " + raft::join(ids, ", "));
    const auto loaded = load_experiment(path);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(path, *problem);
    const auto& experiment = std::get<lab::Experiment>(loaded);
    if (options.prints_file) return print(experiment.text, kExitSuccess);
    guard_lab_outputs(options, path);
    return options.trial ? write_trial(options, experiment, language)
                         : write_results(options, experiment, language, paint_png);
}

// --- Options ---

lab::Setting as_setting(const Argument& argument) {
    const auto setting = lab::find_setting(argument.text);
    if (!setting) argument.reject("the name of a setting, such as nodes or election");
    return *setting;
}

void add_setting_option(Subcommand& command, lab::Setting setting, std::vector<lab::Value>& values) {
    using enum lab::SettingInfo::Kind;
    const lab::SettingInfo& info = lab::info(setting);
    const bool is_switch = info.kind == Switch;
    const auto parse = [setting, is_switch](const Argument& argument) {
        std::vector<lab::Value> parsed =
            lab::parse_values(setting, is_switch && argument.text.empty() ? "on" : argument.text);
        if (parsed.empty()) argument.reject(lab::expected_value(setting));
        return parsed;
    };
    const std::map<lab::SettingInfo::Kind, std::string> value_names{
        {Count, "N"}, {Percent, "PERCENT"}, {Time, "MS"}, {Range, "MIN-MAX"}, {Switch, "[on|off]"}, {Choice, "NAME"}};
    std::string help(info.help);
    const auto name_of_value = [setting](lab::Value value) { return lab::write_value(setting, value); };
    if (info.kind == Choice) help += ": " + raft::join(lab::offered_values(setting), ", ", name_of_value);
    CLI::Option* option = command.option(option_of(setting), value_names.at(info.kind), help, values, parse);
    option->expected(is_switch ? 0 : 1, 1)->group("Settings; each takes a list, such as 3,5,7");
}

// Refuses options that the chosen job would ignore.
void reject_unused_options(Subcommand& command) {
    for (const CLI::Option* option : command.parser().get_options()) {
        const std::string name = option->get_name();
        if (option->count() == 0 || !name.starts_with("--")) continue;
        const auto reject_with = [&](const std::string& job) {
            if (name != job && command.has(job))
                throw OptionError{name, "is given with " + job + ", expected only one of them"};
        };
        if (!command.has("EXPERIMENT") && name != "--json" && name != "--lang")
            throw OptionError{name, "needs an experiment, expected its name after lab"};
        const bool chooses_trials = name == "--trials" || name == "--first-trial" || name == "--trial";
        if (chooses_trials || lab::find_setting(name.substr(2))) reject_with("--from");
        if (chooses_trials || name == "--csv" || name == "--sweep") reject_with("--trial");
        reject_with("--print");
    }
}

} // namespace

void add_lab(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("lab", "Measure many runs of an experiment; without one, list the experiments",
                               {{kExitSuccess, "the results were written"}});
    auto& options = command.make_options<LabOptions>();
    const auto as_trial = as_number<lab::TrialNumber, 0, lab::kMaxTrialNumber>;
    command.parser().add_option("EXPERIMENT", options.experiment, "A name, or a file; - is standard input");
    command.option("--trials", "N", "The trials for each combination of settings", options.trials,
                   as_number<std::size_t, 1, lab::kMaxTrials>);
    command.option("--first-trial", "N", "The number, and so the seed, of the first trial (default 1)",
                   options.first_trial, as_trial);
    command.option("--trial", "N", "Play only this trial; --out then saves it as a scenario", options.trial, as_trial);
    command.option("--sweep", "SETTING", "Vary this setting, and plot against it", options.sweep, as_setting);
    command.option("--threads", "N", "The threads that play trials (default: one for each core)", options.threads,
                   as_number<unsigned, 1, 1024>);
    command.parser()
        .add_option("--from", options.parts, "Read the trials from these files instead of playing them")
        ->type_name("CSV")
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    command.parser().add_flag("--json", options.json, "Print the statistics as JSON");
    command.option("--csv", "OUT", "Write a row for each trial; - is standard output", options.csv);
    command.option("--out", "OUT", "Write the plot to X.svg or X.png; - writes SVG to standard output", options.out);
    add_force_option(command, options.force);
    command.parser().add_flag("--print", options.prints_file, "Print the experiment's file, as a start for your own");
    add_style_options(command, options.style);
    for (const lab::Setting setting : lab::kSettings)
        add_setting_option(command, setting, options.values[static_cast<std::size_t>(setting)]);
    command.set_handler([&](const MediaBackend& media) {
        reject_unused_options(command);
        return run_lab(options, media.paint_png);
    });
}

} // namespace app
