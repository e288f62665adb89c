// `raftarium run`: plays a scenario without a window and writes the results.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "app/cli/command_outputs.h"
#include "app/cli/event_limit.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/play/files/open_document.h"
#include "app/play/text/trace_text.h"
#include "app/system/os/atomic_file.h"
#include "raft/core/plural.h"
#include "raft/file/export/events_json.h"
#include "raft/file/export/shiviz.h"
#include "raft/file/export/state_json.h"
#include "raft/file/text/numbers.h"
#include "raft/raftarium/checked_run.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/membership.h"

namespace app {
namespace {

using raftarium::CheckedRun;

struct RunOptions {
    std::string file;
    std::optional<sim::Time> until;
    std::optional<std::uint64_t> seed;
    std::optional<std::string> state;
    std::optional<std::string> events;
    std::optional<std::string> shiviz;
    std::uint64_t max_events = kMaxCheckedEvents;
    bool force = false;
};

struct Output {
    std::string path;
    os::AtomicFile file;
};

OutputPlan output_plan_of(const RunOptions& options) {
    const OutputFormat state{"the state of a cluster", [](std::string_view bytes) {
                                 return json_format("", R"({"at":)").matches(bytes) &&
                                        bytes.find("\n  \"nodes\": [") != std::string_view::npos;
                             }};
    const OutputFormat events = json_format("the events of a run", R"({"at":0,"n":0,"node":null,"event":"scenario")");
    const OutputFormat shiviz{"a log for ShiViz",
                              [](std::string_view bytes) { return bytes.starts_with(file::ShivizLog::header()); }};
    return {.inputs = {options.file},
            .outputs = {{"--state", options.state.value_or(""), state},
                        {"--events", options.events.value_or(""), events},
                        {"--shiviz", options.shiviz.value_or(""), shiviz}},
            .force = options.force};
}

std::variant<std::optional<Output>, int> open_output(const std::optional<std::string>& path) {
    if (!path) return std::nullopt;
    auto opened = os::AtomicFile::open(*path);
    if (const auto* error = std::get_if<std::string>(&opened)) return report_bad_input(*path, "writing", *error);
    return Output{*path, std::move(std::get<os::AtomicFile>(opened))};
}

std::string state_json_of(const CheckedRun& checked_run) {
    std::vector<file::ReportedViolation> violations;
    for (const check::StepFinding& finding : checked_run.verdict.steps.wrong_steps) {
        violations.push_back({.property = std::string(check::property_of(finding)),
                              .at = finding.at,
                              .event = finding.event,
                              .node = finding.step.node,
                              .other = finding.step.peer,
                              .term = finding.step.term,
                              .index = finding.step.index});
    }
    for (const check::Violation& violation : checked_run.verdict.violations) {
        violations.push_back({.property = std::string(check::id_of(violation)),
                              .at = violation.at,
                              .event = violation.event,
                              .node = violation.node,
                              .other = violation.other,
                              .term = violation.term,
                              .index = violation.index});
    }
    std::ranges::stable_sort(violations, {}, &file::ReportedViolation::at);
    return file::write_state(checked_run.world, violations);
}

std::string state_text(const sim::Server& server, const sim::World& world) {
    const sim::Capabilities known(world);
    const raft::Node& node = server.node;
    const raft::Term current_term = server.up ? node.current_term : server.disk.current_term;
    const std::string term = known.knows_term(node.id) ? std::to_string(current_term) : "?";
    if (!server.up) return fmt::format("{:<9}  term {}", server.silent ? "silent" : "stopped", term);
    const bool is_learner = !known.can_simulate() && sim::membership_of(world, node.id) == sim::Membership::Learner;
    if (const sim::LeaderReport* report = known.last_leader_report(node.id)) {
        return fmt::format("{} {}, as {} reports",
                           known.knows_role(node.id) ? "leader     term" : "no data    led term", report->term,
                           raft::name_of(report->reporter));
    }
    if (!known.knows_state(node.id)) return is_learner ? "no data  learner" : "no data";
    std::string text = fmt::format("{:<9}  term {}", file::name_of(node.role), term);
    if (known.knows(sim::Detail::Commit, node.id)) text += fmt::format("  commit {}", node.commit_index);
    if (known.knows(sim::Detail::Value, node.id)) text += fmt::format("  value {}", node.machine.value);
    if (server.paused) text += "  paused";
    if (is_learner) text += "  learner";
    return text;
}

std::string summary_of(const CheckedRun& checked_run, const file::Scenario& scenario) {
    const sim::World& world = checked_run.world;
    std::string text = file::printable(scenario.name, 200);
    if (!text.empty()) text += ": ";
    text += file::write_milliseconds(world.now) + " ms";
    if (sim::Capabilities(world).knows_timing()) text += fmt::format(", seed {}", scenario.config.seed);
    text += fmt::format(", {}\n", raft::pluralize(world.events, "event"));
    // The table of a trace keeps its letters, and gives each name beside it.
    const sim::NodeNames names = sim::Capabilities(world).can_simulate() ? world.config.names : sim::NodeNames();
    std::size_t width = 0;
    for (const sim::Server& server : world.servers)
        width = std::max(width, names.of(server.node.id).size());
    for (const sim::Server& server : world.servers) {
        text += fmt::format("{:{}}  {}", names.of(server.node.id), width, state_text(server, world));
        if (const std::string original = name_in_trace(world, server.node.id, names); !original.empty())
            text += "  = " + original;
        text += '\n';
    }
    if (checked_run.differs_at) text += raftarium::describe_difference(*checked_run.differs_at) + '\n';
    return text + raftarium::describe(checked_run.verdict, world.config) + '\n';
}

// Flushes all files to disk before any of them is moved to its final name.
std::optional<int> commit_outputs(const std::vector<Output*>& outputs) {
    for (Output* output : outputs) {
        if (const auto error = output->file.sync()) return report_bad_input(output->path, "writing", *error);
    }
    for (Output* output : outputs) {
        if (const auto error = output->file.commit()) return report_bad_input(output->path, "writing", *error);
    }
    return std::nullopt;
}

int play(const RunOptions& options, const file::Scenario& scenario, sim::Time until) {
    const std::array paths{options.state, options.events, options.shiviz};
    std::array<std::optional<Output>, 3> files;
    for (std::size_t i = 0; i < files.size(); ++i) {
        auto opened = open_output(paths.at(i));
        if (const int* code = std::get_if<int>(&opened)) return *code;
        files.at(i) = std::move(std::get<std::optional<Output>>(opened));
    }
    std::optional<Output>& state = files[0];
    std::optional<Output>& events = files[1];
    std::optional<Output>& shiviz = files[2];
    std::vector<Output*> outputs;
    for (std::optional<Output>& file : files) {
        if (file) outputs.push_back(&*file);
    }

    // A progress line would be mixed into events that are written to the terminal.
    const auto on_terminal = [](const std::optional<Output>& output) {
        return output && os::is_standard_output(output->path) && os::is_terminal(os::Stream::Output);
    };
    const bool shows_progress = !on_terminal(events) && !on_terminal(shiviz);
    if (!shows_progress) end_progress();

    if (events) events->file.write(file::write_events_header(scenario, until));
    if (shiviz) shiviz->file.write(file::ShivizLog::header());
    file::ShivizLog log;
    const auto write = [&](const sim::World& world, const sim::TraceEvent& event) {
        if (events) events->file.write(file::write_event(world, event));
        if (shiviz) shiviz->file.write(log.write(event));
    };
    EventLimit limit(options.until ? "--until" : options.file + ": until", options.max_events);
    const auto should_continue = [&](const sim::Cursor& cursor, const sim::InputSequence& inputs) {
        limit.check(cursor, inputs, until);
        if (shows_progress) show_playing(cursor.now(), until);
        return std::ranges::none_of(outputs, [](const Output* output) { return output->file.failed(); });
    };
    const bool needs_events = events || shiviz;
    const CheckedRun checked_run =
        raftarium::run_checked(scenario, until, needs_events ? sim::Listener(write) : sim::Listener(), should_continue);

    if (shows_progress) show_progress("writing");
    const std::string final_state = state ? state_json_of(checked_run) : "";
    if (on_terminal(state)) end_progress();
    if (state) state->file.write(final_state);
    if (const auto code = commit_outputs(outputs)) return *code;

    const check::Verdict& verdict = checked_run.verdict;
    const bool has_failed = !verdict.violations.empty() || verdict.is_broken() || checked_run.differs_at;
    const int code = has_failed ? kExitCheckFailed : kExitSuccess;
    const bool writes_to_stdout =
        std::ranges::any_of(outputs, [](const Output* output) { return os::is_standard_output(output->path); });
    if (!writes_to_stdout) return print(summary_of(checked_run, scenario), code);
    // The output alone may not show why the run has failed.
    if (has_failed) report_notes(options.file, std::array{raftarium::describe(checked_run)});
    return code;
}

int run(const RunOptions& options) {
    show_reading(options.file);
    auto loaded = load_scenario(options.file);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(options.file, *problem);
    guard_outputs(output_plan_of(options));
    report_notes(options.file, std::get<file::Scenario>(loaded).config);
    auto& scenario = std::get<file::Scenario>(loaded);
    if (options.seed) {
        scenario.config.seed = *options.seed;
        scenario.checkpoints.clear(); // checkpoints are valid only for the original seed
    }
    const std::optional<sim::Time> until = options.until ? options.until : scenario.until;
    if (!until) return report_bad_input(options.file, "until", "is missing, expected it in the file or as --until MS");
    return play(options, scenario, *until);
}

} // namespace

void add_run(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("run", "Play a scenario without a window and save the results",
                               {{kExitSuccess, "no violation was found"},
                                {kExitCheckFailed, "a violation, or a recording that now plays differently"}});
    auto& options = command.make_options<RunOptions>();
    command.parser().add_option("FILE", options.file, "A scenario or a trace; - is standard input")->required();
    command.option("--until", "MS", "When the run ends, in simulated ms (default: the scenario's)", options.until,
                   as_time);
    command.option("--seed", "N", "Override the scenario's seed", options.seed, as_unsigned);
    command.option("--state", "OUT", "Write the final state as JSON; - is standard output", options.state);
    command.option("--events", "OUT", "Write every event as a line of JSON; - is standard output", options.events);
    command.option("--shiviz", "OUT", "Write a log with vector clocks for ShiViz; - is standard output",
                   options.shiviz);
    add_force_option(command, options.force);
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend&) { return run(options); });
}

} // namespace app
