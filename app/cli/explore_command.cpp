// `raftarium explore`: searches all orders of events in a small cluster for a run that breaks it or reaches a goal.
#include <fmt/format.h>

#include <chrono>
#include <csignal>

#include "app/cli/command_outputs.h"
#include "app/cli/counterexample_page.h"
#include "app/cli/flaw_options.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/text/flaw_text.h"
#include "app/system/assets.h"
#include "app/system/exit_code.h"
#include "app/system/os/atomic_file.h"
#include "raft/lesson/condition_json.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

constexpr std::uint64_t kDefaultSeconds = 30;
constexpr std::uint64_t kWorkPerSlice = 200'000;
constexpr sim::Time kMaxStartTime = 3600 * sim::kSecond;
constexpr int kExitInterrupted = 128 + SIGINT; // as a shell reports it

struct ExploreOptions {
    std::optional<std::string> file;
    std::optional<sim::Time> at;
    std::optional<std::string> goal;
    std::vector<std::string> disabled_rules; // ids, as are the next two
    std::vector<std::string> mistakes;
    std::vector<std::string> faults;
    std::optional<int> nodes;
    std::optional<raft::Term> terms;
    std::optional<raft::Index> log;
    bool crashes = false;
    bool changes = false;
    std::optional<std::uint64_t> seconds;
    std::uint64_t megabytes = 1000;
    std::string out;
    bool force = false;
    std::string language = "en";
    bool table = false;
};

// Returns the search that the options ask for, or the exit code if their file cannot be used.
std::variant<explore::Request, int> request_of(const ExploreOptions& options) {
    explore::Request request{.nodes = options.nodes,
                             .terms = options.terms,
                             .log = options.log,
                             .crashes = options.crashes ? std::optional(true) : std::nullopt,
                             .changes = options.changes,
                             .max_bytes = static_cast<std::size_t>(options.megabytes * 1'000'000)};
    if (options.file) {
        show_reading(*options.file);
        const auto loaded = load_scenario(*options.file);
        if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(*options.file, *problem);
        const auto& scenario = std::get<file::Scenario>(loaded);
        if (!sim::Capabilities(scenario.config).can_simulate())
            return report_bad_input(*options.file, "told", "is a trace of another program, expected a scenario");
        const std::vector<sim::TimedInput> inputs = current_inputs(scenario);
        const sim::Time scenario_end = scenario.until.value_or(inputs.empty() ? 0 : inputs.back().at);
        const sim::Time at = options.at.value_or(scenario_end);
        if (at > kMaxStartTime) throw OptionError{"--at", "is after the first hour, expected an earlier moment"};
        request.from = {scenario.config, inputs, at};
        request.flaws = explore::flaws_of(scenario.config);
    }
    add_flaws<raft::Rule>(request.flaws, "--off", options.disabled_rules);
    add_flaws<raft::Mistake>(request.flaws, "--mistake", options.mistakes);
    add_flaws<sim::StorageFault>(request.flaws, "--fault", options.faults);
    if (!options.goal) return request;
    const int nodes = request.from ? request.from->config.options.nodes : options.nodes.value_or(3);
    auto goal = lesson::read_typed_condition(*options.goal, nodes,
                                             request.from ? request.from->config.names : sim::NodeNames());
    if (const auto* problem = std::get_if<file::Problem>(&goal))
        throw OptionError{"--goal", problem->location + ": " + problem->message};
    request.goal = std::get<lesson::Condition>(std::move(goal));
    return request;
}

// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): a signal handler can reach nothing else
volatile std::sig_atomic_t was_interrupted = 0;

// Runs the explorer until it is done, the time is up, or the user presses Ctrl+C.
void search(explore::Explorer& explorer, std::optional<std::uint64_t> seconds) {
    const auto previous_handler = std::signal(SIGINT, [](int) { was_interrupted = 1; });
    const auto began = std::chrono::steady_clock::now();
    while (was_interrupted == 0 && explorer.advance(kWorkPerSlice) == explore::Explorer::Status::Running) {
        const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - began;
        if (seconds && elapsed.count() >= static_cast<double>(*seconds)) break;
        show_progress("exploring, " + grouped_number(explorer.state_count()) + " states");
    }
    std::signal(SIGINT, previous_handler);
}

std::string search_report(const explore::Explorer& explorer, const render::Catalog& catalog) {
    std::string report;
    if (explorer.finding()) {
        const explore::Story story = explore::story_of(explorer.finding()->scenario);
        int number = 0;
        for (const std::string& step : step_texts(story, catalog))
            report += fmt::format("{}. {}\n", ++number, step);
        if (explorer.request().goal) report += std::string(catalog.get("verdict.goal_reached")) + '\n';
        if (const std::string broken = breakage_text(story.breakage, catalog); !broken.empty()) report += broken + '\n';
    }
    for (const std::string& line : verdict_of(explorer, catalog))
        report += line + '\n';
    return lesson::strip_markup(report);
}

int search_exit_code(const explore::Explorer& explorer) {
    // A goal is something to reach; without one, a finding is a violation.
    const bool has_goal = explorer.request().goal.has_value();
    if (explorer.finding()) return has_goal ? kExitSuccess : kExitCheckFailed;
    if (explorer.status() == explore::Explorer::Status::Proved) return has_goal ? kExitCheckFailed : kExitSuccess;
    return was_interrupted != 0 ? kExitInterrupted : kExitUndecided;
}

// A search that finds nothing must not make a harmful flaw look harmless.
void name_stored_counterexamples(const explore::Flaws& flaws) {
    for (const explore::Flaw& flaw : flaws) {
        const std::string_view id = explore::id_of(flaw);
        const std::string path = counterexample_path(find_assets().value_or(""), id).string();
        if (os::status_of(path))
            report_notes(id, std::array{"this search found no counterexample, but one is stored in " + path});
    }
}

int explore_cluster(const ExploreOptions& options) {
    const auto languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).get(options.language).catalog;
    if (options.table) return print_counterexample_page(catalog);
    guard_outputs({.inputs = {options.file.value_or("")},
                   .outputs = {{"--out", options.out, scenario_format()}},
                   .force = options.force});
    auto request = request_of(options);
    if (const int* code = std::get_if<int>(&request)) return *code;

    explore::Explorer explorer(std::get<explore::Request>(std::move(request)));
    const bool ends_by_itself =
        options.terms && options.log && !explore::traits_of(explorer.request().goal).needs_world;
    std::optional<std::uint64_t> max_seconds = options.seconds;
    if (!max_seconds && !ends_by_itself) max_seconds = kDefaultSeconds;
    search(explorer, max_seconds);
    const bool has_found = explorer.finding().has_value();
    const int code = search_exit_code(explorer);
    if (has_found && !options.out.empty()) {
        const int written = write_output(options.out, file::write_scenario(explorer.finding()->scenario), code);
        const bool has_write_failed = written != code;
        if (has_write_failed || os::is_standard_output(options.out)) return written;
    }
    const sim::NodeNames names = has_found ? explorer.finding()->scenario.config.names : sim::NodeNames();
    const int printed = print(search_report(explorer, catalog.with_names(names)), code);
    if (!has_found && !options.goal) name_stored_counterexamples(explorer.request().flaws);
    return printed;
}

} // namespace

void add_explore(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("explore", "Search all orders of events for a run that breaks Raft",
                               {{kExitSuccess, "proved that nothing breaks; with --goal, a run reaches it"},
                                {kExitCheckFailed, "a run breaks Raft; with --goal, proved that none reaches it"},
                                {kExitUndecided, "nothing was found, and nothing was proved"},
                                {kExitInterrupted, "Ctrl C ended the search before it found a run"}});
    auto& options = command.make_options<ExploreOptions>();
    command.option("FILE", "TEXT", "A scenario to continue (default: a new cluster)", options.file);
    command.option("--at", "MS", "The moment of FILE from which to search (default: its end)", options.at, as_time);
    command.option("--goal", "CONDITION", "A condition of a lesson to reach, as JSON (default: a violation)",
                   options.goal);
    add_flaw_option(command, "--off", "RULE", "Disable this rule", options.disabled_rules);
    add_flaw_option(command, "--mistake", "ID", "Let every node make this mistake", options.mistakes);
    add_flaw_option(command, "--fault", "ID", "Let nodes restart with this storage fault", options.faults);
    command.option("--nodes", "N", "Number of nodes (default: 3, then more)", options.nodes,
                   as_number<int, 1, raft::kMaxNodes>);
    command.option("--terms", "N", "The highest term (default: widened step by step)", options.terms,
                   as_number<raft::Term, 1, 1'000'000'000'000>);
    command.option("--log", "N", "The longest log (default: widened step by step)", options.log,
                   as_number<raft::Index, 0, 1'000'000>);
    command.parser().add_flag("--crashes", options.crashes, "Let nodes crash and restart");
    command.parser().add_flag("--changes", options.changes, "Let leaders add and remove servers");
    command.option("--seconds", "N", "Give up after this time (default: 30, or never with --terms and --log)",
                   options.seconds, as_number<std::uint64_t, 1, 1'000'000>);
    command.option("--memory", "MB", "Give up at this much memory (default: 1000)", options.megabytes,
                   as_number<std::uint64_t, 10, 4000>);
    command.option("--out", "OUT", "Write the run that is found as a scenario; - is standard output", options.out);
    add_force_option(command, options.force);
    command.option("--lang", "LANG", "en, zh … (default: en)", options.language);
    command.parser().add_flag("--table", options.table, "Print the stored counterexamples as a Markdown page");
    command.set_handler([&](const MediaBackend&) {
        if (options.at && !options.file) throw OptionError{"--at", "is given without FILE, expected a scenario"};
        if (options.nodes && options.file)
            throw OptionError{"--nodes", "cannot be combined with FILE, expected one of the two"};
        return explore_cluster(options);
    });
}

} // namespace app
