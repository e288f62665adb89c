// `raftarium check`: plays the given scenarios, or random fault schedules, and checks the properties of Raft.
#include <fmt/format.h>

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/cli/check_schedules.h"
#include "app/cli/checked_run.h"
#include "app/cli/event_limit.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/files/open_document.h"
#include "raft/check/trial.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/numbers.h"
#include "raft/sim/capabilities.h"
#include "raft/why/safety/clients_verdict.h"

namespace app {
namespace {

struct CheckOptions {
    std::vector<std::string> files;
    std::uint64_t max_events = kMaxCheckedEvents; // for each file
    ScheduleOptions random;                       // applies if there are no files
};

// How long to play after the last input if the scenario has no end.
constexpr sim::Time kTimeAfterLastInput = 5 * sim::kSecond;

sim::Time end_of(const file::Scenario& scenario) {
    if (scenario.until) return *scenario.until;
    return (scenario.inputs.empty() ? 0 : scenario.inputs.back().at) + kTimeAfterLastInput;
}

// Records the clients' requests and results, and the event number of each result.
class ClientRecorder {
  public:
    void operator()(const sim::World& world, const sim::TraceEvent& event) {
        operations_.add(world, event);
        const auto* client = std::get_if<sim::ClientEvent>(&event.payload);
        if (client != nullptr && client->kind == sim::ClientEvent::Kind::Done)
            answer_event_numbers_[{event.at, client->client}] = event.number;
    }

    // Describes the first result that is inconsistent with the earlier ones, such as a stale read. Example:
    // "not_linearizable at 700 ms (event 226, client 1): 5 for GET".
    std::optional<std::string> linearizability_violation(const sim::World& final_world) const {
        const auto found = why::judge_clients(operations_, final_world.config, final_world.now).first_inconsistent;
        if (!found) return std::nullopt;
        return fmt::format("{} at {} ms (event {}, client {}): {} for {}", check::kNotLinearizable,
                           file::write_milliseconds(found->at), answer_event_numbers_.at({found->at, found->client}),
                           found->client, found->result, file::write_command(found->command));
    }

  private:
    history::Operations operations_;
    std::map<std::pair<sim::Time, raft::ClientId>, std::uint64_t>
        answer_event_numbers_; // (time, client) → event number
};

std::string verdict_line(const std::string& name, const CheckedRun& checked_run,
                         const std::optional<std::string>& violation) {
    if (violation) return fmt::format("{}: violated: {}\n", name, *violation);
    if (checked_run.differs_at) {
        return fmt::format("{}: was recorded with another version, and plays differently from {} ms on\n", name,
                           file::write_milliseconds(*checked_run.differs_at));
    }
    const bool knows_clients = sim::Capabilities(checked_run.world).knows_clients();
    return fmt::format(
        "{}: {}, {}, {} events\n", name, describe_held_properties(checked_run.world.config),
        knows_clients ? "the answers to clients are linearizable" : "answers to clients were not checked",
        checked_run.world.events);
}

int check_files(const CheckOptions& options) {
    // Read all files first, so that a bad one is reported before any run is played.
    std::vector<file::Scenario> scenarios;
    for (const std::string& path : options.files) {
        show_reading(path);
        std::vector<std::string> notes;
        auto loaded = load_scenario(path, &notes);
        if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(path, *problem);
        report_notes(path, notes);
        scenarios.push_back(std::move(std::get<file::Scenario>(loaded)));
    }

    std::string text;
    int code = kExitSuccess;
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        ClientRecorder clients;
        sim::StepChecks steps;
        const sim::Listener listener = sim::Listener(clients, raft::TraceLevel::Events).with(&steps);
        const CheckedRun checked_run = run_checked(scenarios[i], end_of(scenarios[i]), listener,
                                                   {options.files[i] + ": until", options.max_events});
        std::optional<std::string> violation = checked_run.violations.empty()
                                                   ? clients.linearizability_violation(checked_run.world)
                                                   : describe(checked_run.violations.front());
        if (!violation && steps.failure) violation = describe(check::finding_of(*steps.failure));
        text += verdict_line(file::printable(options.files[i], 200), checked_run, violation);
        if (violation || checked_run.differs_at) code = kExitCheckFailed;
    }
    return print(text, code);
}

} // namespace

void add_check(Subcommand& program) {
    Subcommand& command = program.add_subcommand("check", "Check Raft's safety properties");
    auto& options = command.make_options<CheckOptions>();
    command.parser().add_option("FILE", options.files, "Scenarios to check (default: random fault schedules)");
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
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend&) {
        if (options.files.empty() && command.has("--max-events"))
            throw OptionError{"--max-events", "is given without FILE, expected a scenario"};
        if (options.files.empty()) return check_schedules(options.random);
        for (const char* option : {"--seed", "--schedules", "--off", "--out"}) {
            if (command.has(option)) throw OptionError{option, "cannot be combined with FILE, expected one of the two"};
        }
        return check_files(options);
    });
}

} // namespace app
