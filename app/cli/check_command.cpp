// `raftarium check`: plays the given scenarios, or random fault schedules, and checks the properties of Raft.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "app/cli/check_schedules.h"
#include "app/cli/command_outputs.h"
#include "app/cli/event_limit.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/play/files/open_document.h"
#include "app/system/os/system.h"
#include "raft/core/join.h"
#include "raft/file/import/trace_keys.h"
#include "raft/file/text/typed_text.h"
#include "raft/raftarium/checked_run.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

struct CheckOptions {
    std::vector<std::string> files;
    std::optional<std::string> required;
    std::uint64_t max_events = kMaxCheckedEvents; // for each file
    ScheduleOptions random;                       // applies if there are no files
};

raftarium::Properties required_properties(std::string_view list) {
    if (file::normalize_name(list) == "none") return {};
    raftarium::Properties ids;
    for (const std::string_view id : file::split_at(list, ',')) {
        ids.push_back(file::normalize_name(id));
        if (std::ranges::count(check::kPropertyIds, std::string_view(ids.back())) > 0) continue;
        throw OptionError{"--require", fmt::format("\"{}\" is not understood, expected none, or some of {}",
                                                   file::printable(id), raft::join(check::kPropertyIds, ", "))};
    }
    return ids;
}

// Returns the sentence that precedes the details on a terminal. A run that differs from its recording fails the check,
// but not for lack of data.
std::string plain_verdict(const raftarium::Verdict& verdict, const raftarium::CheckedRun& run,
                          const std::string& name) {
    if (verdict.outcome == raftarium::Verdict::Outcome::Violated) return "A violation was found in " + name + '.';
    if (verdict.passed() || run.differs_at) return "No violation was found in " + name + '.';
    return "There is too little data to judge " + name + '.';
}

int check_files(const CheckOptions& options) {
    const auto required = options.required ? std::optional(required_properties(*options.required)) : std::nullopt;
    const bool is_terminal = os::is_terminal(os::Stream::Output);

    // Read all files first, so that a bad one is reported before any run is played.
    std::vector<file::Scenario> scenarios;
    for (const std::string& path : options.files) {
        show_reading(path);
        auto loaded = load_scenario(path);
        if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(path, *problem);
        if (const auto problem = file::find_misspelt_key(std::get<file::Scenario>(loaded).config))
            return report_bad_input(path, *problem);
        if (!is_terminal) report_notes(path, std::get<file::Scenario>(loaded).config);
        scenarios.push_back(std::move(std::get<file::Scenario>(loaded)));
    }

    std::string text;
    int code = kExitSuccess;
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        sim::StepChecks steps;
        const sim::Time until = raftarium::end_of(scenarios[i]);
        EventLimit limit(options.files[i] + ": until", options.max_events);
        const auto watch = [&](const sim::Cursor& cursor, const sim::InputSequence& inputs) {
            limit.check(cursor, inputs, until);
            show_playing(cursor.now(), until);
            return true;
        };
        const auto run = raftarium::run_checked(scenarios[i], until, sim::Listener().with(&steps), watch);
        const raftarium::Verdict verdict = raftarium::judge_run(run, required);
        const std::string name = file::printable(options.files[i], 200);
        if (is_terminal) {
            code = print(fmt::format("{}\n  {}\n", plain_verdict(verdict, run, name), verdict.text), code);
            report_notes(options.files[i], scenarios[i].config);
        } else {
            text += fmt::format("{}: {}\n", name, verdict.text);
        }
        report_warnings(options.files[i], verdict.warnings);
        if (verdict.passed()) continue;
        code = kExitCheckFailed;
        // If a converter doubts its log, its own note says why, and a weaker check is no remedy.
        if (!failure_of(run) && !required && !sim::Capabilities(run.world).source()->doubts_leaders) {
            const std::string advice =
                "nothing was found to be wrong, but too little was judged; --require none accepts less";
            report_notes(options.files[i], std::span(&advice, 1));
        }
    }
    return print(text, code);
}

} // namespace

void add_check(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("check", "Check Raft's safety properties",
                               {{kExitSuccess, "every run has passed"},
                                {kExitCheckFailed, "a run has failed, or has too little data to pass"}});
    auto& options = command.make_options<CheckOptions>();
    command.parser().add_option("FILE", options.files,
                                "Scenarios, traces or logs to check (default: random fault schedules)");
    command.option("--schedules", "N", "Number of random schedules (default: 1000)", options.random.schedules,
                   as_unsigned);
    command.option("--seed", "S", "Seed of the first schedule (default: 1)", options.random.seed, as_unsigned);
    command.parser()
        .add_option("--off", options.random.disabled_rules, "Disable this rule, to see what breaks without it")
        ->type_name("RULE")
        ->expected(1)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    command.option("--out", "OUT",
                   "Write the first failing schedule as a minimized scenario; "
                   "- is standard output (default: standard output)",
                   options.random.out);
    add_force_option(command, options.random.force);
    command.parser()
        .add_option(
            "--require", options.required,
            "A trace passes only if these properties could be judged: ids with commas between them, or none "
            "(default: election_safety, and leader_completeness and state_machine_safety once it reports entries)")
        ->type_name("IDS");
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend&) {
        if (options.files.empty() && command.has("--max-events"))
            throw OptionError{"--max-events", "is given without FILE, expected a scenario"};
        if (options.files.empty() && command.has("--require"))
            throw OptionError{"--require", "is given without FILE, expected a trace"};
        if (options.files.empty()) return check_schedules(options.random);
        for (const char* option : {"--seed", "--schedules", "--off", "--out", "--force"}) {
            if (command.has(option)) throw OptionError{option, "cannot be combined with FILE, expected one of the two"};
        }
        return check_files(options);
    });
}

} // namespace app
