// `raftarium check`: plays the given scenarios, or random fault schedules, and checks the properties of Raft.
#include <fmt/format.h>

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/cli/checked_run.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/files/open_document.h"
#include "app/io/atomic_file.h"
#include "raft/check/schedules.h"
#include "raft/check/trial.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/numbers.h"
#include "raft/sim/capabilities.h"
#include "raft/why/clients_verdict.h"

namespace app {
namespace {

struct CheckOptions {
    std::vector<std::string> files;
    // The others apply to random schedules.
    std::uint64_t schedules = 1000;
    std::uint64_t seed = 1;
    std::vector<std::string> disabled_rules; // ids
    std::optional<std::string> out; // file for the smallest schedule that breaks a property; default: standard output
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
        requests_.add(world, event);
        const auto* client = std::get_if<sim::ClientEvent>(&event.payload);
        if (client != nullptr && client->kind == sim::ClientEvent::Kind::Done)
            answers_[{event.at, client->client}] = event.number;
    }

    // Describes the first result that is inconsistent with the earlier ones, such as a stale read. Example:
    // "not_linearizable at 700 ms (event 226, client 1): 5 for GET".
    std::optional<std::string> linearizability_violation(const sim::World& end) const {
        const auto found = why::judge_clients(requests_, end.config, end.now).first_inconsistent;
        if (!found) return std::nullopt;
        return fmt::format("{} at {} ms (event {}, client {}): {} for {}", check::kNotLinearizable,
                           file::write_milliseconds(found->at), answers_.at({found->at, found->client}), found->client,
                           found->result, file::write_command(found->command));
    }

  private:
    history::Operations requests_;
    std::map<std::pair<sim::Time, raft::ClientId>, std::uint64_t> answers_; // (time, client) → event number
};

std::string verdict(const std::string& name, const CheckedRun& played, const std::optional<std::string>& violation) {
    if (violation) return fmt::format("{}: broken: {}\n", name, *violation);
    if (played.differs_at) {
        return fmt::format("{}: plays differently from {} ms on than when it was recorded, with another version\n",
                           name, file::write_milliseconds(*played.differs_at));
    }
    const bool knows_clients = sim::Capabilities(played.world).knows_clients();
    return fmt::format(
        "{}: {}, {}, {} events\n", name, describe_held_properties(played.world.config),
        knows_clients ? "the answers to clients are linearizable" : "answers to clients were not checked",
        played.world.events);
}

int check_files(const CheckOptions& options) {
    // Read all files first, so that a bad one is reported before any run is played.
    std::vector<file::Scenario> scenarios;
    for (const std::string& path : options.files) {
        auto loaded = load_scenario(path);
        if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(path, *problem);
        scenarios.push_back(std::move(std::get<file::Scenario>(loaded)));
    }

    std::string text;
    int code = kExitSuccess;
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        ClientRecorder clients;
        const CheckedRun played =
            run_checked(scenarios[i], end_of(scenarios[i]), sim::Listener(clients, raft::TraceLevel::Events));
        const std::optional<std::string> violation = played.violations.empty()
                                                         ? clients.linearizability_violation(played.world)
                                                         : describe(played.violations.front());
        text += verdict(file::printable(options.files[i], 200), played, violation);
        if (violation || played.differs_at) code = kExitCheckFailed;
    }
    return print(text, code);
}

std::string describe(const check::Finding& finding) {
    const std::string node_suffix =
        finding.node == raft::kNobody ? "" : fmt::format(", node {}", raft::name_of(finding.node));
    return fmt::format("{} at {} ms (event {}{})", finding.failure_id, file::write_milliseconds(finding.at),
                       finding.event, node_suffix);
}

file::Scenario scenario_of(std::uint64_t seed, const check::ShrinkResult& shrunk) {
    return {.name = fmt::format("{} (schedule {})", shrunk.finding.failure_id, seed),
            .config = shrunk.schedule.config,
            .inputs = shrunk.schedule.inputs,
            .until = shrunk.schedule.until};
}

// Reports the violation, and writes the smallest run found that still shows it.
int report_violation(std::uint64_t seed, const check::Schedule& schedule, const check::Finding& finding,
                     const std::optional<std::string>& out) {
    const check::ShrinkResult shrunk = *check::shrink(schedule);
    const std::string text = file::write_scenario(scenario_of(seed, shrunk));
    const std::string report = fmt::format(
        "schedule with seed {}: broken: {}\nmade small: {} nodes, {} inputs, broken: {}\n", seed, describe(finding),
        shrunk.schedule.config.options.nodes, shrunk.schedule.inputs.size(), describe(shrunk.finding));
    if (!out) return print(report + text, kExitCheckFailed);

    const int code = write_output(*out, text, kExitCheckFailed);
    return code == kExitCheckFailed && !is_standard_output(*out) ? print(report, kExitCheckFailed) : code;
}

raft::Rule as_disabled_rule(const Argument& argument) {
    const auto rule = raft::find_rule(argument.text);
    if (!rule || !raft::can_be_disabled(*rule)) argument.reject("a rule's id such as commit_only_current_term");
    return *rule;
}

int check_schedules(const CheckOptions& options) {
    const std::uint64_t count = options.schedules;
    raft::RuleSet disabled_rules;
    for (const std::string& id : options.disabled_rules)
        disabled_rules.insert(as_disabled_rule({"--off", id}));
    std::uint64_t events = 0;
    for (std::uint64_t i = 0; i < count; ++i) {
        const std::uint64_t seed = options.seed + i;
        const check::Schedule schedule = check::random_schedule(seed, disabled_rules);
        const check::Trial trial = check::play(schedule);
        events += trial.end.events;
        if (const auto finding = check::find_failure(schedule, trial))
            return report_violation(seed, schedule, *finding, options.out);
    }
    if (count == 0) return print("0 schedules: nothing was played\n", kExitSuccess);
    return print(
        fmt::format(
            "{} schedules from seed {}: all {} properties held, clients were told what one register would tell, "
            "and each cluster came to rest once it was left alone, {} events\n",
            count, options.seed, check::kPropertyIds.size(), events),
        kExitSuccess);
}

} // namespace

void add_check(Subcommand& program) {
    Subcommand& command = program.add_subcommand("check", "Check the safety properties of Raft");
    auto& options = command.make_options<CheckOptions>();
    command.parser().add_option("FILE", options.files, "Scenarios to check; without one, random fault schedules");
    command.option("--schedules", "N", "How many random schedules (default: 1000)", options.schedules, as_unsigned);
    command.option("--seed", "S", "The first one's seed (default: 1)", options.seed, as_unsigned);
    command.parser()
        .add_option("--off", options.disabled_rules, "Switch this rule off, to see what breaks without it")
        ->type_name("RULE")
        ->expected(1)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    command.option("--out", "OUT",
                   "Write the first schedule that breaks something as a scenario, as small as it can be made; "
                   "- is standard output (default: it is printed)",
                   options.out);
    command.set_handler([&](const MediaBackend&) {
        if (options.files.empty()) return check_schedules(options);
        for (const char* option : {"--seed", "--schedules", "--off", "--out"}) {
            if (command.has(option)) throw OptionError{option, "cannot be combined with FILE, expected one of the two"};
        }
        return check_files(options);
    });
}

} // namespace app
