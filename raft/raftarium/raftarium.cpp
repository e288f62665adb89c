#include "raftarium/raftarium.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/core/join.h"
#include "raft/explore/explorer.h"
#include "raft/explore/story.h"
#include "raft/file/export/events_json.h"
#include "raft/file/export/state_json.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/import/trace_keys.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/text_encoding.h"
#include "raft/raftarium/checked_run.h"
#include "raft/sim/capabilities.h"

namespace raftarium {
namespace {

// --- Verdicts ---

Verdict bad_input(const file::Problem& problem) {
    Verdict verdict;
    verdict.text = problem.location + ": " + problem.message;
    verdict.unjudged.assign(check::kPropertyIds.begin(), check::kPropertyIds.end());
    return verdict;
}

std::string describe_unknown_id(const std::string& id, const std::string& known) {
    return '"' + file::printable(id) + "\" is not understood, expected one of " + known;
}

std::variant<file::Scenario, file::Problem> decode_run(std::string_view bytes) {
    const auto text = file::decode_text(std::string(bytes));
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    return parse_run(std::get<std::string>(text));
}

std::vector<Violation> list_violations(const CheckedRun& run) {
    std::vector<Violation> all;
    const sim::Config& config = run.world.config;
    const auto add = [&](std::string_view id, sim::Time at, raft::NodeId node, std::string text,
                         const sim::Place& place = {}) {
        std::string name;
        if (node != raft::kNobody) {
            name = sim::Capabilities(run.world).original_name(node);
            if (name.empty()) name = raft::name_of(node);
        }
        all.push_back({std::string(id), static_cast<double>(at) / sim::kMillisecond, std::move(name), std::move(text),
                       "", place.file, place.line});
    };
    for (const check::StepFinding& finding : run.verdict.steps.wrong_steps) {
        add(check::property_of(finding), finding.at, finding.step.node, describe(finding, config),
            sim::Capabilities(config).place_of_line(finding.line));
        if (finding.info().has_rule()) all.back().rule = check::id_of(finding);
    }
    for (const check::Violation& violation : run.verdict.violations) {
        add(check::id_of(violation.property), violation.at, violation.node, describe(violation, config),
            sim::Capabilities(config).place_of_event(violation.event));
    }
    if (const auto& wrong = run.verdict.wrong_answer)
        add(check::kNotLinearizable, wrong->at, raft::kNobody, describe(*wrong));
    if (all.empty() && run.step_failure) {
        const check::Finding finding = check::finding_of(*run.step_failure);
        add(finding.failure_id, finding.at, finding.node, describe(finding, config.names));
    }
    std::ranges::stable_sort(all, {}, &Violation::at_ms);
    return all;
}

Verdict to_verdict(const CheckedRun& run) {
    Verdict verdict;
    verdict.text = describe(run);
    verdict.violations = list_violations(run);
    if (!verdict.violations.empty()) {
        verdict.outcome = Verdict::Outcome::Violated;
    } else if (failure_of(run)) {
        verdict.outcome = Verdict::Outcome::Undecided;
    } else {
        verdict.outcome = Verdict::Outcome::Held;
    }
    for (const check::Property property : run.verdict.unjudged)
        verdict.unjudged.emplace_back(check::id_of(property));
    if (const sim::TraceSource* source = sim::Capabilities(run.world).source()) {
        for (const sim::TraceSource::Note& note : source->notes)
            verdict.notes.push_back(note.text);
    }
    for (const check::StepFinding& warning : run.verdict.steps.warnings)
        verdict.warnings.push_back(describe(warning, run.world.config));
    return verdict;
}

// Once a trace has entries, a pass must mean that they were compared.
Properties default_properties(const sim::Config& config) {
    Properties required{std::string(check::id_of(check::Property::ElectionSafety))};
    if (!sim::Capabilities(config).reports_entries()) return required;
    for (const check::Property property : {check::Property::LeaderCompleteness, check::Property::StateMachineSafety})
        required.emplace_back(check::id_of(property));
    return required;
}

Verdict judge_imported(const file::Scenario& trace, const std::optional<Properties>& required) {
    if (const auto misspelt = file::find_misspelt_key(trace.config)) return bad_input(*misspelt);
    for (const std::string& id : required.value_or(Properties())) {
        if (std::ranges::count(check::kPropertyIds, std::string_view(id)) > 0) continue;
        const std::string known = raft::join(check::kPropertyIds, ", ");
        return bad_input({"required", describe_unknown_id(id, known)});
    }
    return judge_run(play_to_end(trace), required);
}

Verdict judge_text(std::string_view text, const std::optional<Properties>& required) {
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
        return bad_input({"line 1", "is missing, expected a trace that begins with " + std::string(file::kTraceHint)});
    const auto decoding = file::decode_text(std::string(text));
    if (const auto* problem = std::get_if<file::Problem>(&decoding)) return bad_input(*problem);
    const auto parsed = parse_run(std::get<std::string>(decoding));
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) return bad_input(*problem);
    const auto& trace = std::get<file::Scenario>(parsed);
    // The text may be a scenario rather than a trace. Playing that would judge Raftarium's Raft instead of the
    // caller's.
    if (sim::Capabilities(trace.config).can_simulate())
        return bad_input({"line 1", "begins a run of Raftarium, expected a trace; play_scenario plays such runs"});
    return judge_imported(trace, required);
}

Verdict judge_files(const std::vector<TraceFile>& files, const std::optional<Properties>& required) {
    if (files.empty()) return bad_input({"files", "is empty, expected at least one trace"});
    std::vector<file::TraceFile> decoded;
    decoded.reserve(files.size());
    for (const TraceFile& given : files)
        decoded.push_back(file::decode_trace_file(given.name, given.text));
    const auto run = import_run(decoded);
    if (const auto* failure = std::get_if<file::TraceFileProblem>(&run))
        return bad_input({failure->file + ": " + failure->problem.location, failure->problem.message});
    return judge_imported(std::get<file::ImportedRun>(run).scenario, required);
}

NodeState to_node_state(const sim::Server& server) {
    const raft::Node& node = server.node;
    const std::string name(1, raft::name_of(node.id));
    if (!server.up) return {name, "stopped", server.disk.current_term};
    return {name, std::string(file::name_of(node.role)), node.current_term, node.commit_index, node.machine.value};
}

// --- Searches ---

std::variant<explore::Request, std::string> to_request(const SearchOptions& options) {
    struct Limit {
        const char* name;
        std::optional<int> value;
        int min;
        int max;
    };
    for (const Limit& limit :
         {Limit{"nodes", options.nodes, 1, raft::kMaxNodes}, Limit{"terms", options.terms, 1, 2000},
          Limit{"log", options.log, 0, 2000}, Limit{"max_megabytes", options.max_megabytes, 10, 4000}}) {
        if (!limit.value || (limit.min <= *limit.value && *limit.value <= limit.max)) continue;
        return std::string(limit.name) + ": is " + std::to_string(*limit.value) + ", expected " +
               std::to_string(limit.min) + " to " + std::to_string(limit.max);
    }
    explore::Request request{.flaws = {},
                             .nodes = options.nodes,
                             .terms = options.terms,
                             .log = options.log,
                             .crashes = options.crashes ? std::optional(true) : std::nullopt,
                             .changes = options.changes,
                             .max_bytes = static_cast<std::size_t>(options.max_megabytes) * 1'000'000};
    for (const std::string& id : options.flaws) {
        const std::optional<explore::Flaw> flaw = explore::find_flaw(id);
        if (!flaw) {
            const std::string known = raft::join(explore::all_flaws(), ", ",
                                                 [](const explore::Flaw& other) { return explore::id_of(other); });
            return "flaws: " + describe_unknown_id(id, known);
        }
        if (!explore::contains(request.flaws, *flaw)) explore::toggle(request.flaws, *flaw);
    }
    return request;
}

std::string describe_counterexample(const file::Scenario& scenario) {
    const explore::Breakage breakage = explore::story_of(scenario).breakage;
    if (const auto* stall = std::get_if<explore::Stall>(&breakage)) {
        switch (*stall) {
            case explore::Stall::NoAnswer: return "stuck: the last request is not answered";
            case explore::Stall::NodeLagsBehind: return "stuck: a running node does not apply the last request";
            case explore::Stall::EndlessElections: return "stuck: the cluster keeps holding elections";
        }
    }
    return describe(play_to_end(scenario));
}

std::string reason_for_no_proof(explore::Explorer::Status status) {
    if (status == explore::Explorer::Status::Running) return "has reached max_states";
    if (status == explore::Explorer::Status::OutOfMemory) return "has reached max_megabytes";
    return "does not cover every run with these flaws";
}

std::string describe_proof(const explore::Coverage& coverage) {
    const explore::Bounds& bounds = coverage.bounds;
    return "proved within these bounds: no run violates Figure 3 (nodes: " + std::to_string(bounds.nodes) +
           ", terms up to " + std::to_string(bounds.terms) + ", logs up to length " + std::to_string(bounds.log) +
           (bounds.crashes ? ", with crashes" : ", without crashes") +
           (bounds.changes ? ", with single-server changes" : "") +
           "), if the settings stay and nobody requests a snapshot, a leadership transfer or other membership changes";
}

} // namespace

Verdict judge_run(const CheckedRun& run, const std::optional<Properties>& required) {
    Verdict verdict = to_verdict(run);
    const Properties needed = required.value_or(default_properties(run.world.config));
    Properties missing;
    for (const std::string& id : verdict.unjudged) {
        if (std::ranges::count(needed, id) > 0) missing.push_back(id);
    }
    if (missing.empty() || !(verdict.passed() || run.verdict.has_judged_nothing())) return verdict;
    const std::string reason = describe_missing_data(missing, run.world.config);
    verdict.text = verdict.passed()
                       ? "required, but not judged: " + raft::join(missing, ", ") + " (" + reason + "); " + verdict.text
                       : verdict.text + " (" + reason + ')';
    verdict.outcome = Verdict::Outcome::Undecided;
    return verdict;
}

Verdict judge_trace(std::string_view text) {
    return judge_text(text, std::nullopt);
}

Verdict judge_trace(std::string_view text, const Properties& required) {
    return judge_text(text, required);
}

Verdict judge_trace_files(const std::vector<TraceFile>& files) {
    return judge_files(files, std::nullopt);
}

Verdict judge_trace_files(const std::vector<TraceFile>& files, const Properties& required) {
    return judge_files(files, required);
}

Run play_scenario(std::string_view text, const PlayOptions& options) {
    const auto refuse = [](const file::Problem& problem) { return Run{bad_input(problem), {}, {}}; };
    auto parsed = decode_run(text);
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) return refuse(*problem);
    auto& scenario = std::get<file::Scenario>(parsed);
    if (!sim::Capabilities(scenario.config).can_simulate())
        return refuse({"line 1", "begins a trace of another program, expected a scenario; judge_trace reads traces"});
    if (options.seed) {
        scenario.config.seed = *options.seed;
        scenario.checkpoints.clear(); // checkpoints are valid only for the original seed
    }
    sim::Time until = end_of(scenario);
    if (options.until_ms) {
        const double time = *options.until_ms * sim::kMillisecond;
        if (std::isnan(time) || time < 0 || time > static_cast<double>(sim::kLatest))
            return refuse({"until_ms", "is out of range, expected 0 to " + file::write_milliseconds(sim::kLatest)});
        until = std::llround(time);
    }

    Run run;
    if (options.keeps_events) run.events = file::write_events_header(scenario, until);
    const auto keep = [&](const sim::World& world, const sim::TraceEvent& event) {
        run.events += file::write_event(world, event);
    };
    sim::StepChecks steps;
    sim::Listener listener = options.keeps_events ? sim::Listener(keep) : sim::Listener();
    const auto is_within_limit = [&](const sim::Cursor& cursor, const auto&) {
        return cursor.world().events <= options.max_events;
    };
    const CheckedRun checked = run_checked(scenario, until, listener.with(&steps), is_within_limit);
    if (checked.world.events > options.max_events) {
        return refuse({"until", "is too many events away, expected at most " + std::to_string(options.max_events) +
                                    ": an earlier moment, or a higher max_events"});
    }
    run.verdict = to_verdict(checked);
    for (const sim::Server& server : checked.world.servers)
        run.nodes.push_back(to_node_state(server));
    return run;
}

SearchResult find_counterexample(const SearchOptions& options) {
    using Outcome = SearchResult::Outcome;
    using Status = explore::Explorer::Status;
    auto request = to_request(options);
    if (const auto* problem = std::get_if<std::string>(&request)) return {Outcome::BadInput, *problem, {}};
    explore::Explorer explorer(std::get<explore::Request>(std::move(request)));
    constexpr std::uint64_t kWorkPerSlice = 200'000;
    while (explorer.status() == Status::Running && explorer.state_count() < options.max_states)
        explorer.advance(kWorkPerSlice);

    const std::uint64_t states = explorer.state_count();
    if (const auto& finding = explorer.finding()) {
        return {Outcome::Found, describe_counterexample(finding->scenario), file::write_scenario(finding->scenario),
                states};
    }
    if (explorer.status() == Status::Proved)
        return {Outcome::Proved, describe_proof(explorer.coverage().back()), {}, states};
    const std::string reason = reason_for_no_proof(explorer.status());
    return {Outcome::NotFound,
            "not found in " + std::to_string(states) + " states, which is no proof: the search " + reason,
            {},
            states};
}

} // namespace raftarium
