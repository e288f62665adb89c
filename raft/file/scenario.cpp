#include "raft/file/scenario.h"

#include <algorithm>
#include <array>
#include <limits>
#include <nlohmann/json.hpp>

#include "raft/core/reads.h"
#include "raft/file/action_guess.h"
#include "raft/file/bookmarks_json.h"
#include "raft/file/branches_json.h"
#include "raft/file/checkpoints_json.h"
#include "raft/file/command_text.h"
#include "raft/file/config_json.h"
#include "raft/file/decimal.h"
#include "raft/file/disks_json.h"
#include "raft/file/event_texts.h"
#include "raft/file/input_json.h"
#include "raft/file/input_list.h"
#include "raft/file/json_text.h"
#include "raft/file/milliseconds.h"
#include "raft/file/scenario_json.h"
#include "raft/file/told_json.h"
#include "raft/file/typed_text.h"

namespace file {
namespace {

constexpr std::array<std::string_view, 21> kKeys{
    "raftarium",      "name",           "nodes",     "seed",      "timing",  "pace",        "replicate",
    "snapshot_every", "snapshot_parts", "rules_off", "additions", "members", "disks",       "told",
    "inputs",         "until",          "now",       "branches",  "shown",   "checkpoints", "bookmarks"};

// Is this something else than a scenario with a mistake in it? Then it does not help to name the first mistake.
bool is_something_else(const JsonValue& value) {
    FirstProblem problem;
    const Fields fields(Field(&value, "", problem));
    if (!fields["raftarium"].present()) fields.allow(kKeys);
    return problem.found();
}

// The same of a text that is not JSON as a whole. Lines of a log may be.
bool is_something_else(std::string_view text) {
    const std::string_view first = first_event(text);
    if (first.empty()) return false;
    const auto parsed = parse_json(first);
    const auto* value = std::get_if<JsonValue>(&parsed);
    return value == nullptr ? !plain_text(first).starts_with('{') : is_something_else(*value);
}

Problem unknown_text() {
    return {"line 1", "begins neither a scenario nor a file of events, expected " + std::string(kHowToBegin)};
}

// First of all, so that a newer file is not blamed for keys that are unknown here.
int read_format(const Field& format, FirstProblem& problem) {
    static_assert(kNewestFormat == 9);
    const std::string number = format.present() ? number_in(*format.value()).value_or("") : "";
    const auto version = scaled_integer(number, 0, std::numeric_limits<std::uint32_t>::digits10);
    const auto* digits = std::get_if<std::string>(&version);
    const bool is_one_digit = digits != nullptr && digits->size() == 1;
    if (is_one_digit && *digits >= "1" && *digits <= "9") return digits->front() - '0';
    if (digits != nullptr && *digits != "0" && !digits->starts_with('-')) {
        problem.add(format.path(), "is " + shown(number) + ", a newer format than this program knows, expected 1 to 9");
    } else {
        format.refuse("1 to 9, the version of the format");
    }
    return kNewestFormat;
}

} // namespace

std::variant<Scenario, Problem> read_scenario(std::string_view json_text) {
    const auto parsed = parse_json(json_text);
    if (const auto* problem = std::get_if<Problem>(&parsed))
        return is_something_else(json_text) ? unknown_text() : *problem;
    const auto& value = std::get<JsonValue>(parsed);
    return is_something_else(value) ? unknown_text() : read_scenario(value, "");
}

std::variant<Scenario, Problem> read_scenario(const JsonValue& value, const std::string& place) {
    FirstProblem problem;
    const Fields fields(Field(&value, place, problem));
    const int format = read_format(fields["raftarium"], problem);
    fields.allow(kKeys);

    Scenario scenario;
    if (fields["name"].present()) scenario.name = fields["name"].text("a text");
    scenario.config = read_config(fields);
    read_told(fields["told"], scenario.config);
    sim::Timing in_force = scenario.config.timing;
    scenario.inputs = read_inputs(fields["inputs"], scenario.config.options.nodes, in_force, format);
    if (fields["until"].present()) scenario.until = fields["until"].time(0, sim::kLatest);
    if (fields["now"].present()) scenario.now = fields["now"].time(0, sim::kLatest);
    scenario.branches = read_branches(fields["branches"], scenario, format);
    if (fields["shown"].present()) {
        scenario.shown =
            static_cast<std::size_t>(fields["shown"].integer(0, static_cast<std::int64_t>(scenario.branches.size())));
    }
    scenario.checkpoints = read_checkpoints(fields["checkpoints"]);
    scenario.bookmarks = read_bookmarks(fields["bookmarks"]);
    if (problem.found()) return *problem.get();
    return scenario;
}

namespace {

bool has_no_op(const raft::Disk& disk) {
    return std::ranges::any_of(disk.log.entries(),
                               [](const raft::Entry& entry) { return entry.command.op == raft::Op::Nothing; });
}

int format_of_inputs(const std::vector<sim::TimedInput>& inputs) {
    int newest = 1;
    for (const sim::TimedInput& input : inputs)
        newest = std::max(newest, format_of(input.input));
    return newest;
}

// The first version that knows the rules that are switched off or added.
int format_of_rules(const raft::Options& options) {
    const bool of_members = options.switched_off.has_any(raft::kMemberGuards);
    const bool sends_early = options.additions.contains(raft::Rule::SendWhileWriting);
    if (of_members || sends_early || reads_without_entries(options)) return 7;
    return options.additions.empty() ? 1 : 4;
}

bool changes_members(const raft::Disk& disk) {
    return disk.log.may_have_members();
}

} // namespace

int format_of(const sim::Input& input) {
    if (std::holds_alternative<sim::SetSnapshotEvery>(input)) return 9;
    if (std::holds_alternative<sim::HandOver>(input) || std::holds_alternative<sim::SetClock>(input)) return 7;
    if (std::holds_alternative<sim::ChangeMembers>(input)) return 6;
    return std::holds_alternative<sim::TakeSnapshot>(input) ? 5 : 1;
}

int format_of(const Scenario& scenario) {
    const sim::Config& config = scenario.config;
    int of_inputs = format_of_inputs(scenario.inputs);
    for (const ScenarioBranch& branch : scenario.branches)
        of_inputs = std::max(of_inputs, format_of_inputs(branch.inputs));
    if (config.options.snapshot_parts != 1) return std::max(of_inputs, 8);
    const int of_rules = format_of_rules(config.options);
    if (of_inputs > 6 || of_rules > 6) return std::max(of_inputs, of_rules);
    // Those of a run that another program told stand in its first line.
    const bool names_members = !config.options.first_members.empty() && !config.told;
    if (names_members || std::ranges::any_of(config.disks, changes_members)) return 6;
    if (of_inputs > 1) return of_inputs;
    if (config.options.snapshot_every != 0) return 5;
    if (of_rules == 4 || std::ranges::any_of(config.disks, has_no_op)) return 4;
    if (scenario.now) return 3;
    const auto says_the_same = [](const ScenarioBranch& branch) { return are_actions_as_guessed(branch.inputs); };
    return are_actions_as_guessed(scenario.inputs) && std::ranges::all_of(scenario.branches, says_the_same) ? 1 : 2;
}

std::string write_scenario(const Scenario& scenario) {
    return write_scenario(scenario, format_of(scenario));
}

std::string write_scenario(const Scenario& scenario, int format) {
    const sim::Config& config = scenario.config;
    const int nodes = config.options.nodes;
    std::string text = "{\n  \"raftarium\": " + std::to_string(format);
    const auto line = [&text](std::string_view key, std::string_view value) {
        text.append(",\n  \"").append(key).append("\": ").append(value);
    };
    if (!scenario.name.empty()) line("name", in_quotes(scenario.name));
    line("nodes", std::to_string(nodes));
    line("seed", std::to_string(config.seed));
    Json timing = Json::object();
    add_timing(timing, config.timing);
    line("timing", one_line(timing));
    if (config.pace == sim::Pace::ByHand) line("pace", in_quotes(name_of(config.pace)));
    if (config.options.replicate == raft::Replicate::AtOnce) line("replicate", "\"at_once\"");
    if (config.options.snapshot_every != 0) line("snapshot_every", std::to_string(config.options.snapshot_every));
    if (config.options.snapshot_parts != 1) line("snapshot_parts", std::to_string(config.options.snapshot_parts));
    if (!config.options.switched_off.empty()) line("rules_off", one_line(rules_json(config.options.switched_off)));
    if (!config.options.additions.empty()) line("additions", one_line(rules_json(config.options.additions)));
    if (!config.options.first_members.empty() && !config.told)
        line("members", in_quotes(raft::names_of(config.options.first_members)));
    if (!config.disks.empty()) line("disks", write_disks(config.disks));
    if (config.told) line("told", write_told(config.told));

    line("inputs", "[");
    for (std::size_t i = 0; i < scenario.inputs.size(); ++i) {
        text += (i == 0 ? "\n    " : ",\n    ") + write_input(scenario.inputs[i], nodes, format);
    }
    text += scenario.inputs.empty() ? "]" : "\n  ]";
    if (!scenario.branches.empty()) {
        line("branches", "[");
        for (std::size_t i = 0; i < scenario.branches.size(); ++i)
            text += (i == 0 ? "\n    " : ",\n    ") + write_branch(scenario.branches[i], nodes, format);
        text += "\n  ]";
    }
    if (scenario.shown != 0) line("shown", std::to_string(scenario.shown));
    if (!scenario.checkpoints.empty()) {
        line("checkpoints", "[");
        for (std::size_t i = 0; i < scenario.checkpoints.size(); ++i)
            text += (i == 0 ? "\n    " : ",\n    ") + write_checkpoint(scenario.checkpoints[i]);
        text += "\n  ]";
    }
    if (!scenario.bookmarks.empty()) {
        line("bookmarks", "[");
        for (std::size_t i = 0; i < scenario.bookmarks.size(); ++i)
            text += (i == 0 ? "\n    " : ",\n    ") + write_bookmark(scenario.bookmarks[i]);
        text += "\n  ]";
    }
    if (scenario.until) line("until", write_milliseconds(*scenario.until));
    if (scenario.now) line("now", write_milliseconds(*scenario.now));
    return text + "\n}\n";
}

std::string write_compactly(const Scenario& scenario) {
    return Json::parse(write_scenario(scenario)).dump();
}

} // namespace file
