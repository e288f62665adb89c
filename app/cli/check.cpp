#include "app/cli/check.h"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/cli/checked_run.h"
#include "app/cli/command_line.h"
#include "app/cli/report.h"
#include "app/files/scenario_file.h"
#include "app/io/atomic_file.h"
#include "raft/check/schedules.h"
#include "raft/check/shrink.h"
#include "raft/file/command_text.h"
#include "raft/file/milliseconds.h"
#include "raft/why/clients_verdict.h"

namespace app {
namespace {

constexpr std::uint64_t kDefaultSchedules = 1000;

// How long to play after the last input if the scenario has no end.
constexpr sim::Time kAfterLastInput = 5 * sim::kSecond;

sim::Time end_of(const file::Scenario& scenario) {
    if (scenario.until) return *scenario.until;
    return (scenario.inputs.empty() ? 0 : scenario.inputs.back().at) + kAfterLastInput;
}

// What the clients of a run asked and were told, and by which events.
class ClientWatch {
  public:
    void operator()(const sim::World&, const sim::TraceEvent& event) {
        requests_.take(event);
        const auto* client = std::get_if<sim::ClientEvent>(&event.what);
        if (client != nullptr && client->kind == sim::ClientEvent::Kind::Done)
            answers_[{event.at, client->client}] = event.number;
    }

    // The first answer that does not fit those before, such as a stale read. Example: "not_linearizable at 700 ms
    // (event 226, client 1): 5 for GET".
    std::optional<std::string> misfit(const sim::World& end) const {
        const auto found = why::judge_clients(requests_, end.config, end.now).misfit;
        if (!found) return std::nullopt;
        return fmt::format("{} at {} ms (event {}, client {}): {} for {}", check::kNotLinearizable,
                           file::write_milliseconds(found->at), answers_.at({found->at, found->client}), found->client,
                           found->result, file::write_command(found->command));
    }

  private:
    sim::Operations requests_;
    std::map<std::pair<sim::Time, raft::ClientId>, std::uint64_t> answers_; // when and for whom: the event's number
};

std::string verdict(const std::string& name, const CheckedRun& played, const std::optional<std::string>& broken) {
    if (broken) return fmt::format("{}: broken: {}\n", name, *broken);
    if (played.differs_at) {
        return fmt::format("{}: plays differently from {} ms on than when it was recorded, with another version\n",
                           name, file::write_milliseconds(*played.differs_at));
    }
    return fmt::format("{}: all {} properties held{}, {} events\n", name, check::kPropertyIds.size(),
                       played.world.config.told ? " as far as the file tells" : "", played.world.events);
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
    int code = kFine;
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        ClientWatch clients;
        const CheckedRun played =
            run_checked(scenarios[i], end_of(scenarios[i]), sim::Listener(clients, raft::Telling::Events));
        const std::optional<std::string> broken =
            played.violations.empty() ? clients.misfit(played.world) : describe(played.violations.front());
        text += verdict(file::shown(options.files[i], 200), played, broken);
        if (broken || played.differs_at) code = kBroken;
    }
    return print(text, code);
}

std::string describe(const check::Finding& finding) {
    const std::string who = finding.node == raft::kNobody ? "" : fmt::format(", node {}", raft::name_of(finding.node));
    return fmt::format("{} at {} ms (event {}{})", finding.broken, file::write_milliseconds(finding.at), finding.event,
                       who);
}

file::Scenario scenario_of(std::uint64_t seed, const check::Shrunk& shrunk) {
    return {.name = fmt::format("{} (schedule {})", shrunk.finding.broken, seed),
            .config = shrunk.schedule.config,
            .inputs = shrunk.schedule.inputs,
            .until = shrunk.schedule.until};
}

// Reports what broke, and writes the smallest run that was found in which it still breaks.
int show_broken(std::uint64_t seed, const check::Schedule& schedule, const check::Finding& finding,
                const std::optional<std::string>& out) {
    const check::Shrunk shrunk = *check::shrink(schedule);
    const std::string text = file::write_scenario(scenario_of(seed, shrunk));
    const std::string report = fmt::format(
        "schedule with seed {}: broken: {}\nmade small: {} nodes, {} inputs, broken: {}\n", seed, describe(finding),
        shrunk.schedule.config.options.nodes, shrunk.schedule.inputs.size(), describe(shrunk.finding));
    if (!out) return print(report + text, kBroken);

    const int code = write_output(*out, text, kBroken);
    return code == kBroken && !is_standard_output(*out) ? print(report, kBroken) : code;
}

int check_schedules(const CheckOptions& options) {
    const std::uint64_t count = options.schedules.value_or(kDefaultSchedules);
    std::uint64_t events = 0;
    for (std::uint64_t i = 0; i < count; ++i) {
        const std::uint64_t seed = options.seed + i;
        const check::Schedule schedule = check::random_schedule(seed, options.switched_off);
        const check::Trial trial = check::play(schedule);
        events += trial.end.events;
        if (const auto finding = check::judge(schedule, trial))
            return show_broken(seed, schedule, *finding, options.out);
    }
    if (count == 0) return print("0 schedules: nothing was played\n", kFine);
    return print(
        fmt::format(
            "{} schedules from seed {}: all {} properties held, clients were told what one register would tell, "
            "and each cluster came to rest once it was left alone, {} events\n",
            count, options.seed, check::kPropertyIds.size(), events),
        kFine);
}

} // namespace

int check_properties(const CheckOptions& options) {
    return options.files.empty() ? check_schedules(options) : check_files(options);
}

} // namespace app
