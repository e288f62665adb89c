#include "app/cli/check_schedules.h"

#include <fmt/format.h>

#include "app/cli/command_outputs.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/system/os/atomic_file.h"
#include "raft/check/shrink.h"
#include "raft/core/plural.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/numbers.h"
#include "raft/raftarium/checked_run.h"

namespace app {
namespace {

raft::Rule as_disabled_rule(const Argument& argument) {
    const auto rule = raft::find_rule(argument.text);
    if (!rule || !raft::can_be_disabled(*rule)) argument.reject("a rule's id such as commit_only_current_term");
    return *rule;
}

file::Scenario scenario_of(std::uint64_t seed, const check::ShrinkResult& shrunk) {
    return {.name = fmt::format("{} (schedule {})", shrunk.finding.failure_id, seed),
            .config = shrunk.schedule.config,
            .inputs = shrunk.schedule.inputs,
            .until = shrunk.schedule.until};
}

// Returns the verdict as a line, or nothing if the output is piped: scripts rely on the first line of the details.
std::string on_terminal(std::string_view verdict) {
    return os::is_terminal(os::Stream::Output) ? std::string(verdict) + '\n' : "";
}

// Reports the failure, and writes the smallest run found that still shows it.
int report_failure(const check::ScheduleSearch::Failure& failure, const std::optional<std::string>& out) {
    show_progress("shrinking");
    const check::ShrinkResult shrunk = *check::shrink(failure.schedule);
    const raft::Options& options = shrunk.schedule.config.options;
    std::string report =
        on_terminal("A violation was found.") +
        fmt::format("schedule with seed {}: violated: {}\nminimized: {}, {}, violated: {}\n", failure.seed,
                    raftarium::describe(failure.finding), raft::pluralize(options.nodes, "node"),
                    raft::pluralize(shrunk.schedule.inputs.size(), "input"), raftarium::describe(shrunk.finding));
    if (!failure.schedule.config.options.disabled_rules.empty()) {
        report += options.disabled_rules.empty() ? "it also fails with all rules enabled\n"
                                                 : "it passes with all rules enabled\n";
    }
    if (check::is_liveness_finding(shrunk.finding)) {
        report += fmt::format(
            "the faults end at {} ms, but the cluster does not recover as it should; check FILE does not test "
            "recovery\n",
            file::write_milliseconds(shrunk.schedule.calm_from));
    }
    const std::string text = file::write_scenario(scenario_of(failure.seed, shrunk));
    if (!out) return print(report + text, kExitCheckFailed);

    const int code = write_output(*out, text, kExitCheckFailed);
    const bool has_write_failed = code != kExitCheckFailed;
    if (has_write_failed || os::is_standard_output(*out)) return code;
    return print(report, kExitCheckFailed);
}

} // namespace

int check_schedules(const ScheduleOptions& options) {
    raft::RuleSet disabled_rules;
    for (const std::string& id : options.disabled_rules)
        disabled_rules.insert(as_disabled_rule({"--off", id}));
    guard_outputs({.outputs = {{"--out", options.out.value_or(""), scenario_format()}}, .force = options.force});
    if (options.schedules == 0) return print("0 schedules: nothing was played\n", kExitSuccess);

    const check::ScheduleSearch search = check::search_schedules(
        options.seed, options.schedules, disabled_rules,
        [&](std::uint64_t done) { show_progress("playing schedules", done, options.schedules); });
    if (search.failure) return report_failure(*search.failure, options.out);
    return print(
        on_terminal("No violation was found.") +
            fmt::format("{} from seed {}: all {} properties held, no answer to a client was found inconsistent, "
                        "every step passed its checks, and each cluster recovered after the faults, {}\n",
                        raft::pluralize(options.schedules, "schedule"), options.seed, check::kPropertyIds.size(),
                        raft::pluralize(search.events, "event")),
        kExitSuccess);
}

} // namespace app
