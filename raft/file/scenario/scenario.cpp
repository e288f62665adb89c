#include "raft/file/scenario/scenario.h"

#include <algorithm>
#include <array>
#include <limits>
#include <nlohmann/json.hpp>

#include "raft/core/join.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/format.h"
#include "raft/file/scenario/history_json.h"
#include "raft/file/scenario/initial_state_json.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {
namespace {

constexpr auto kScenarioKeys = std::to_array<std::string_view>(
    {"raftarium",      "name",           "nodes",        "seed",        "timing",    "pace",    "replicate",
     "snapshot_every", "snapshot_parts", "rules_off",    "mistakes",    "additions", "members", "spare_servers",
     "disks",          "leader",         "commit_index", "told",        "inputs",    "until",   "now",
     "now_actions",    "branches",       "shown",        "checkpoints", "bookmarks"});

// Returns whether the value is not a scenario at all, as opposed to a scenario with a mistake. Reporting its first
// error would not help.
bool is_not_a_scenario(const JsonValue& value) {
    FirstProblem problem;
    const Fields fields(Field(&value, "", problem));
    if (!fields["raftarium"].present()) fields.allow_only(kScenarioKeys);
    return problem.found();
}

// The same check for text that is not a single JSON value, such as a log with one value per line. Only its first value
// is judged. If that is malformed but starts with '{', it may be a scenario with a syntax error.
bool is_not_a_scenario(std::string_view text) {
    const std::string_view first = first_event(text);
    if (first.empty()) return false;
    const auto parsed = parse_json(first);
    const auto* value = std::get_if<JsonValue>(&parsed);
    if (value != nullptr) return is_not_a_scenario(*value);
    return !normalize_text(first).starts_with('{');
}

Problem unknown_file_problem() {
    return {"line 1", "begins neither a scenario nor a trace, expected " + std::string(kTraceHint)};
}

// The version is read first, so that a newer file is reported as newer rather than for its unknown keys.
int read_format(const Field& format, FirstProblem& problem) {
    static_assert(kNewestFormat == 9); // the check for one digit and the messages below rely on this
    const std::string number = format.present() ? number_in(*format.value()).value_or("") : "";
    const auto version = scaled_integer(number, 0, std::numeric_limits<std::uint32_t>::digits10);
    const auto* digits = std::get_if<std::string>(&version);
    const bool is_one_digit = digits != nullptr && digits->size() == 1;
    if (is_one_digit && *digits >= "1" && *digits <= "9") return digits->front() - '0';
    const bool is_newer = digits != nullptr && *digits != "0" && !digits->starts_with('-');
    if (is_newer) {
        problem.add(format.path(),
                    "is " + printable(number) + ", a newer format than this program knows, expected 1 to 9");
    } else {
        format.reject("1 to 9, the version of the format");
    }
    return kNewestFormat;
}

} // namespace

std::variant<Scenario, Problem> read_scenario(std::string_view json_text) {
    const auto parsed = parse_json(json_text);
    if (const auto* problem = std::get_if<Problem>(&parsed))
        return is_not_a_scenario(json_text) ? unknown_file_problem() : *problem;
    const auto& value = std::get<JsonValue>(parsed);
    return is_not_a_scenario(value) ? unknown_file_problem() : read_scenario(value, "");
}

std::variant<Scenario, Problem> read_scenario(const JsonValue& value, const std::string& path) {
    FirstProblem problem;
    const Fields fields(Field(&value, path, problem));
    const int format = read_format(fields["raftarium"], problem);
    fields.allow_only(kScenarioKeys);

    Scenario scenario;
    if (fields["name"].present()) scenario.name = fields["name"].text("a text");
    scenario.config = read_config(fields);
    read_embedded_trace(fields["told"], scenario.config);
    sim::Timing current_timing = scenario.config.timing;
    scenario.inputs = read_inputs(fields["inputs"].with_names(scenario.config.names), scenario.config.options.nodes,
                                  current_timing, format);
    if (fields["until"].present()) scenario.until = fields["until"].time(0, sim::kLatest);
    const std::uint32_t actions = read_action_count(fields["now_actions"]);
    if (fields["now"].present()) {
        scenario.now = {fields["now"].time(0, sim::kLatest), actions};
    } else if (actions != sim::kAllActions) {
        scenario.left_at = {scenario.until.value_or(0), actions};
    }
    scenario.branches = read_branches(fields["branches"].with_names(scenario.config.names), scenario, format);
    if (fields["shown"].present()) {
        scenario.current_branch =
            static_cast<std::size_t>(fields["shown"].integer(0, static_cast<std::int64_t>(scenario.branches.size())));
    }
    scenario.checkpoints = read_checkpoints(fields["checkpoints"]);
    scenario.bookmarks = read_bookmarks(fields["bookmarks"]);
    if (problem.found()) return *problem.get();
    return scenario;
}

std::string write_scenario(const Scenario& scenario) {
    const sim::Config& config = scenario.config;
    const int nodes = config.options.nodes;
    std::string text = "{\n  \"raftarium\": " + std::to_string(kNewestFormat);
    const auto add_key = [&text](std::string_view key, std::string_view value) {
        text.append(",\n  \"").append(key).append("\": ").append(value);
    };
    if (!scenario.name.empty()) add_key("name", in_quotes(scenario.name));
    add_key("nodes", one_line(node_count_or_names_json(config)));
    add_key("seed", std::to_string(config.seed));
    Json timing = Json::object();
    add_timing(timing, config.timing);
    add_key("timing", one_line(timing));
    if (config.time_mode == sim::TimeMode::Manual) add_key("pace", in_quotes(name_of(config.time_mode)));
    if (config.options.replicate == raft::Replicate::AtOnce) add_key("replicate", "\"at_once\"");
    if (config.options.snapshot_every != 0) add_key("snapshot_every", std::to_string(config.options.snapshot_every));
    if (config.options.snapshot_parts != 1) add_key("snapshot_parts", std::to_string(config.options.snapshot_parts));
    if (!config.options.disabled_rules.empty())
        add_key("rules_off", one_line(rules_json(config.options.disabled_rules)));
    if (!config.options.mistakes.empty()) add_key("mistakes", one_line(mistakes_json(config.options.mistakes)));
    if (!config.options.extensions.empty()) add_key("additions", one_line(rules_json(config.options.extensions)));
    if (!config.options.initial_members.empty() && !config.imported)
        add_key("members", in_quotes(raft::names_of(config.options.initial_members)));
    if (config.spare_servers != 0) add_key("spare_servers", std::to_string(config.spare_servers));
    if (!config.disks.empty()) add_key("disks", write_disks(config.disks));
    const Json initial_states = initial_states_json(config);
    for (const auto& [key, value] : initial_states.items())
        add_key(key, one_line(value));
    if (config.imported) add_key("told", write_embedded_trace(config.imported));

    const auto add_list = [&](const char* key, const auto& items, const auto& write_item) {
        add_key(key, items.empty() ? "[]" : "[\n    " + raft::join(items, ",\n    ", write_item) + "\n  ]");
    };
    add_list("inputs", scenario.inputs, [&](const auto& input) { return write_input(input, nodes); });
    if (!scenario.branches.empty()) {
        add_list("branches", scenario.branches, [&](const auto& branch) { return write_branch(branch, nodes); });
    }
    if (scenario.current_branch != 0) add_key("shown", std::to_string(scenario.current_branch));
    if (!scenario.checkpoints.empty()) add_list("checkpoints", scenario.checkpoints, write_checkpoint);
    if (!scenario.bookmarks.empty()) add_list("bookmarks", scenario.bookmarks, write_bookmark);
    if (scenario.until) add_key("until", write_milliseconds(*scenario.until));
    if (scenario.now) add_key("now", write_milliseconds(scenario.now->at));
    const std::uint32_t actions = scenario.now.value_or(scenario.left_at.value_or(0)).actions;
    if (actions != sim::kAllActions) add_key("now_actions", std::to_string(actions));
    return text + "\n}\n";
}

std::string write_compactly(const Scenario& scenario) {
    return Json::parse(write_scenario(scenario)).dump();
}

} // namespace file::inline abi
