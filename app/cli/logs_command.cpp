// `raftarium logs`: answers the questions that exams ask about logs.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "app/cli/command_outputs.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/practice/assumed_cluster.h"
#include "app/practice/commit_text.h"
#include "app/practice/practice_text.h"
#include "app/system/exit_code.h"
#include "app/system/file_system.h"
#include "app/system/os/atomic_file.h"
#include "raft/core/join.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/name_text.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

struct LogsOptions {
    std::vector<std::string> logs;
    std::optional<std::size_t> nodes;
    bool json = false;
    std::string out;
    bool force = false;
    std::string language = "en";
};

// Returns whether the shell has split a text without quotes, such as 1 1 2 / 1 1 3, into its words.
bool was_split_by_shell(const std::vector<std::string>& arguments) {
    const auto has_space = [](const std::string& argument) {
        return argument.find_first_of(" \t\n") != std::string::npos;
    };
    const auto is_fragment_of_log = [](const std::string& argument) {
        return argument == "/" || argument.starts_with('@') || argument.ends_with(':') ||
               (argument.starts_with('[') && argument.ends_with(','));
    };
    return std::ranges::none_of(arguments, has_space, file::normalize_text) &&
           std::ranges::any_of(arguments, is_fragment_of_log, file::normalize_text);
}

// Returns the arguments as one text. Normally each argument is a log, and becomes a line.
std::string typed_text(const std::vector<std::string>& arguments) {
    const char separator = was_split_by_shell(arguments) ? ' ' : '\n';
    // Arguments with nothing but terms are logs, even if one of them looks like the indexes or a total.
    const auto has_only_terms = [](const std::string& argument) {
        return argument.find_first_not_of("0123456789 ,-@[]") == std::string::npos;
    };
    const bool are_logs = separator == '\n' && arguments.size() > 1 && std::ranges::all_of(arguments, has_only_terms);
    std::string text;
    for (const std::string& argument : arguments) {
        if (are_logs) text.append(practice::marker_of(practice::LineRole::Log)).push_back(' ');
        const bool is_empty_log = file::normalize_text(argument).empty();
        text += is_empty_log ? "-" : argument;
        text += separator;
    }
    return text;
}

// Returns whether the argument is meant as the name of a file, even one that is missing.
bool looks_like_file(const std::string& argument) {
    const std::string name = file::normalize_name(argument);
    if (name.find('\n') != std::string::npos) return false;
    constexpr std::array kExtensions{".txt", ".md", ".csv", ".tsv", ".tex", ".json", ".log"};
    return std::ranges::any_of(kExtensions, [&](const char* extension) { return name.ends_with(extension); });
}

// Returns whether a single argument is a file and not a log. A bare word such as "exam" counts as a missing file,
// because as a log it would be a label without entries.
bool is_file_argument(const std::string& argument) {
    if (argument == "-" || looks_like_file(argument)) return true;
    if (argument.find_first_not_of("0123456789 ,-") == std::string::npos) return false;
    if (std::error_code error; std::filesystem::exists(argument, error)) return true;
    const auto parsed = practice::read_typed_logs(argument);
    const auto* typed = std::get_if<practice::TypedLogs>(&parsed);
    return typed != nullptr && !typed->labels.empty() && practice::highest_term(typed->logs) == 0 &&
           argument.find_first_of(": \n") == std::string::npos;
}

// Returns the logs as they were understood, with a column for each typed index.
std::string table_text(const practice::TypedLogs& typed, const render::Catalog& catalog) {
    const std::string_view heading = catalog.get("logs.index");
    std::size_t width = heading.size();
    for (const std::string& label : typed.labels)
        width = std::max(width, label.size());
    practice::Terms indexes;
    for (const practice::LogRow& row : typed.logs) {
        while (typed.assumed_entries + indexes.size() < row.terms.size())
            indexes.push_back(typed.assumed_entries + indexes.size() + 1);
    }
    const std::size_t cell_width =
        std::max<std::size_t>(3, std::to_string(typed.assumed_entries + indexes.size()).size() + 1);
    std::string rows;
    for (raft::NodeId node = 0; node < typed.logs.size(); ++node) {
        const practice::LogRow& row = typed.logs[node];
        const auto terms = std::span(row.terms).subspan(static_cast<std::size_t>(typed.assumed_entries));
        rows +=
            fmt::format("{:{}}{:{}}", practice::label_of(node, typed.labels), width, fmt::join(terms, ""), cell_width);
        if (terms.empty()) rows += "  -";
        if (row.current_term) rows += fmt::format("  @{}", *row.current_term);
        if (row.is_down) rows += fmt::format("  {}", catalog.get("situation.down"));
        const practice::VolatileState& state = typed.states[node];
        const std::string_view leader = catalog.get("situation.leader");
        if (state.is_leader && practice::label_of(node, typed.labels) != leader) rows += fmt::format("  {}", leader);
        if (state.commit_index) rows += fmt::format("  commitIndex={}", *state.commit_index);
        rows += '\n';
    }
    std::string text = fmt::format("{:{}}{:{}}\n", heading, width, fmt::join(indexes, ""), cell_width) + rows;
    if (const std::string notes = reading_notes(typed, catalog); !notes.empty()) text += notes + '\n';
    return text;
}

struct LogsAnswers {
    practice::TypedLogs cluster; // with the nodes that are only assumed
    practice::ClusterState state;
    practice::Possibility possibility;
    std::optional<practice::CommitBounds> commit_bounds; // unless the state is impossible
    RepairNodes repair_nodes;
    std::optional<practice::Repair> repair; // only for a leader and one follower
};

LogsAnswers answers_about(const practice::TypedLogs& typed, std::optional<std::size_t> nodes) {
    LogsAnswers answers;
    answers.cluster = assumed_cluster(typed, nodes);
    answers.state = state_of(answers.cluster);
    answers.possibility = possibility_with_commands(answers.cluster, answers.state);
    if (!answers.possibility.obstacle) answers.commit_bounds = practice::commit_bounds_of(answers.state);
    if (is_leader_and_follower(typed) && can_start_with(answers.cluster, {answers.cluster.logs})) {
        answers.repair_nodes = default_repair_nodes(answers.cluster, typed.logs.size());
        const auto [leader, follower] = answers.repair_nodes;
        answers.repair = practice::repair_of(logs_before_repair(answers.state, leader), leader, follower);
    }
    return answers;
}

file::Json verdict_json(std::optional<bool> verdict) {
    return verdict ? file::Json(*verdict) : file::Json();
}

// The key "possible" ignores leaders, as it always has. It is false if the logs or the commit indexes are to blame.
std::optional<bool> are_logs_possible(const LogsAnswers& answers) {
    const practice::ClusterState& state = answers.state;
    if (!state.has_states()) return answers.possibility.is_possible();
    const auto is_impossible = [&](const practice::ClusterState& part) {
        return possibility_with_commands(answers.cluster, part).obstacle.has_value();
    };
    if (answers.possibility.obstacle && !state.nodes_with_commit_index().empty()) {
        const practice::ClusterState without_leaders =
            practice::ClusterState{answers.cluster.logs, state.states}.without_leaders();
        if (!is_impossible(state.without_commit_indexes()) || is_impossible(without_leaders)) return false;
    }
    return possibility_with_commands(answers.cluster, {answers.cluster.logs}).is_possible();
}

// The answers for a cluster that has exactly these logs.
file::Json cluster_answers_json(const LogsAnswers& answers) {
    const practice::Logs& logs = answers.cluster.logs;
    file::Json electable = file::Json::object();
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        const raft::NodeSet voters = practice::voters_of(logs, node);
        if (!practice::is_majority(logs, voters)) continue;
        for (const char name : raft::names_of(voters))
            electable[practice::label_of(node, {})].push_back(std::string(1, name));
    }
    const std::optional<bool> is_possible = are_logs_possible(answers);
    return {{"possible", verdict_json(is_possible)},
            {"electable", electable},
            {"safe", is_possible == false ? file::Json() : file::Json(practice::safe_entry_count(logs))}};
}

void add_state_json(file::Json& json, const LogsAnswers& answers) {
    const practice::ClusterState& state = answers.state;
    for (raft::NodeId node = 0; node < state.logs.size(); ++node) {
        if (state.state_of(node).is_leader)
            json["leaders"][practice::label_of(node, {})] = *state.logs[node].current_term;
    }
    if (state.has_states()) json["state_possible"] = verdict_json(answers.possibility.is_possible());
    json["max_commit_index"] =
        answers.commit_bounds ? file::Json(answers.commit_bounds->max_commit_indexes) : file::Json();
}

// The keys at the top level are about the typed logs alone, because scripts rely on that.
std::string json_of(const practice::TypedLogs& typed, const LogsAnswers& answers) {
    const bool has_more_nodes = answers.cluster.logs.size() > typed.logs.size();
    const LogsAnswers about_typed = has_more_nodes ? answers_about(typed, typed.logs.size()) : answers;
    file::Json json = cluster_answers_json(about_typed);
    for (raft::NodeId node = 0; node < typed.logs.size(); ++node) {
        json["logs"].push_back(typed.logs[node].terms);
        json["labels"].push_back(practice::label_of(node, typed.labels));
        if (typed.logs[node].is_down) json["down"].push_back(practice::label_of(node, {}));
    }
    if (typed.assumed_entries > 0) json["assumed_entries"] = typed.assumed_entries;
    if (answers.repair) {
        json["repair"] = {{"leader", practice::label_of(answers.repair_nodes.leader, {})},
                          {"follower", practice::label_of(answers.repair_nodes.follower, {})},
                          {"rejected", answers.repair->rejected},
                          {"kept", answers.repair->kept}};
    }
    if (has_more_nodes) {
        json["larger_cluster"] = cluster_answers_json(answers);
        json["larger_cluster"]["nodes"] = answers.cluster.logs.size();
        add_state_json(json["larger_cluster"], answers);
    }
    add_state_json(json, about_typed);
    return file::one_line(json) + '\n';
}

std::string report_of(const practice::TypedLogs& typed, const LogsAnswers& answers, const render::Catalog& catalog) {
    const practice::Logs& logs = answers.cluster.logs;
    const practice::Possibility& possibility = answers.possibility;
    const practice::Caveats caveats = caveats_about(answers.state, possibility);
    std::string report = assumptions_text(answers.state, logs, typed.logs.size(), catalog) + '\n';
    const auto add = [&](std::string_view question_key, const std::string& answer) {
        report += '\n' + std::string(catalog.get(question_key)) + '\n' + answer + '\n';
    };
    if (answers.repair)
        add("quiz.kind_repair", repair_text_in(answers.state, *answers.repair, answers.repair_nodes.follower, catalog));
    const std::string verdict = catalog.fill("story.sentence", {{"what", possibility_verdict(possibility, catalog)}});
    const std::string reason = possibility_reason(possibility, caveats, logs, catalog);
    add("quiz.kind_possible", verdict + std::string(catalog.get("language.sentence_separator")) + reason);
    add("quiz.kind_electable", electable_text(logs, catalog));
    if (answers.commit_bounds) {
        add("exam.committed_question",
            raft::join(committed_paragraphs(answers.state, *answers.commit_bounds, catalog), "\n"));
        std::string safe = safety_assumption_text(answers.state, catalog);
        append_sentence(safe, safe_text(state_after_origin(answers.state, possibility), caveats, catalog), catalog);
        add("quiz.kind_safe", safe);
    }
    return table_text(typed, catalog) + '\n' + lesson::strip_markup(report);
}

int answer(const LogsOptions& options) {
    const auto languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).get(options.language).catalog;
    const bool reads_file = options.logs.size() == 1 && is_file_argument(options.logs.front());
    if (!reads_file && std::ranges::any_of(options.logs, looks_like_file))
        return report_bad_usage("LOG", "names a file among other arguments, expected either one file or logs");
    const std::string source = reads_file ? options.logs.front() : "LOG";
    const auto text = reads_file ? read_text_file(source) : typed_text(options.logs);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return report_bad_input(source, *problem);
    guard_outputs({.inputs = {reads_file ? source : ""},
                   .outputs = {{"--out", options.out, scenario_format()}},
                   .force = options.force});
    const auto parsed = practice::read_typed_logs(std::get<std::string>(text));
    if (const auto* problem = std::get_if<practice::LogsProblem>(&parsed))
        return report_bad_input(source, "reading", logs_problem_text(*problem, catalog));

    const auto& typed = std::get<practice::TypedLogs>(parsed);
    if (options.nodes && *options.nodes < typed.logs.size()) {
        throw OptionError{"--nodes", fmt::format("is {}, expected at least {}, the number of logs", *options.nodes,
                                                 typed.logs.size())};
    }
    const LogsAnswers answers = answers_about(typed, options.nodes);
    const practice::Possibility& possibility = answers.possibility;
    if (possibility.run && !options.out.empty()) {
        file::Scenario scenario = possibility.run->scenario;
        scenario.config.names = file::closest_names(answers.cluster.labels);
        const int code = write_output(options.out, file::write_scenario(scenario), kExitSuccess);
        if (code != kExitSuccess || os::is_standard_output(options.out)) return code;
    } else if (!options.out.empty()) {
        report_notes(options.out,
                     std::array{std::string("is not written, because no run that produces these logs is known")});
    }
    const std::string notes = reading_notes(typed, catalog);
    if (options.json && !notes.empty()) report_notes(source, std::array{notes});
    return print(options.json ? json_of(typed, answers)
                              : report_of(typed, answers, catalog.with_names(sim::NodeNames(answers.cluster.labels))),
                 kExitSuccess);
}

} // namespace

void add_logs(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("logs", "Say whether logs can occur, who can be elected, and what is committed",
                               {{kExitSuccess, "the questions were answered, even if the logs cannot occur"}});
    auto& options = command.make_options<LogsOptions>();
    command.parser()
        .add_option(
            "LOG", options.logs,
            R"(The terms of each node's entries, such as "1 1 4"; "1 1 4 @5" adds its current term. Or a whole pasted table, or a file; - is standard input)")
        ->required();
    command.option(
        "--nodes", "N",
        "The size of the cluster; the other logs are empty (default: the number of logs, but 3 for two logs)",
        options.nodes, as_number<std::size_t, 1, raft::kMaxNodes>);
    command.parser().add_flag("--json", options.json, "Print the answers as JSON");
    command.option("--out", "OUT", "If the logs can occur, write a run that produces them as a scenario", options.out);
    add_force_option(command, options.force);
    command.option("--lang", "LANG", "en, zh … (default: en)", options.language);
    command.set_handler([&](const MediaBackend&) { return answer(options); });
}

} // namespace app
