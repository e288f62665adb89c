// The notes on what an import has left out or doubts. Each log is composed from random numbers of lines, tests or
// files, so the right values are known before it is read.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "app/play/files/open_document.h"
#include "app/play/text/trace_text.h"
#include "raft/core/join.h"
#include "raft/file/import/trace_files.h"
#include "raft/file/import/trace_json.h"
#include "tests/app/interface.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

// The values of each note that is true of a log, by the note's id.
using TrueNotes = std::map<std::string, std::vector<std::string>>;

struct ComposedLog {
    std::string text = {};
    TrueNotes notes = {};
};

// What the predicates know about an imported log.
struct Import {
    TrueNotes notes;
    check::Verdict verdict;

    // Returns whether all properties other than these have the status Unknown.
    bool judges_at_most(std::initializer_list<check::Property> allowed) const {
        for (std::size_t i = 0; i < check::kPropertyIds.size(); ++i) {
            const auto property = static_cast<check::Property>(i);
            const bool is_judged = verdict.status_of(property) != check::Status::Unknown;
            if (is_judged && std::ranges::count(allowed, property) == 0) return false;
        }
        return true;
    }
};

// Server 0 leads. In the test that is used, some lines of server 1 say only its term, and some say nothing.
ComposedLog lab_log(sim::Random& random) {
    const auto tests = random.between(1, 4);
    const auto first_failed = random.between(1, 2 * tests); // if it is above `tests`, all pass
    ComposedLog log;
    if (random.chance(25)) {
        log.text =
            "=== RUN Rivals\n001000 LEAD S0 T1 becomes leader\n001000 LEAD S1 T1 becomes leader\n--- PASS\n"
            "=== RUN Sound\n001000 LEAD S0 T1 becomes leader\n--- FAIL\n";
        log.notes = {{"unpassed_test", {"2"}}, {"rival_leaders", {"1", "S0, S1"}}};
        return log;
    }
    for (int test = 1; test <= tests; ++test) {
        const auto with_term = random.between(0, 3);
        const auto without_meaning = random.between(0, 6);
        log.text += fmt::format("=== RUN Test{}\n001000 LEAD S0 T1 becomes leader\n", test);
        // The other tests must pass the check, or one of them would be used instead.
        const bool is_used = test == std::min(first_failed, tests);
        if (!is_used) log.text += "002000 INFO S1 T1 ponders\n";
        for (int line = 0; is_used && line < with_term + without_meaning; ++line)
            log.text += fmt::format("{:06} INFO S1 {}ponders\n", 2000 + line, line < with_term ? "T1 " : "");
        log.text += test >= first_failed ? "--- FAIL\n" : "--- PASS\n";
        // The import uses the first test that failed, or else the last test.
        if (!is_used) continue;
        log.notes["only_terms"] = {std::to_string(with_term)};
        log.notes["skipped"] = {std::to_string(without_meaning)};
        log.notes["mostly_skipped"] = {std::to_string(1 + with_term), std::to_string(1 + with_term + without_meaning)};
    }
    log.notes[first_failed <= tests ? "failed_test" : "last_test"] = {std::to_string(tests)};
    return log;
}

// Server 0 leads term 2, which the log says, implies or leaves out. Server 1 may print an older term or commit index.
ComposedLog doubtful_lab_log(sim::Random& random) {
    ComposedLog log{.text = "001000 PERS S1 Saved State T:2 VF:0\n001100 CMIT S1 CI:2\n"};
    switch (random.between(0, 2)) {
        case 0:
            log.text += "001200 LEAD S0 T2 becomes leader\n";
            if (random.chance(50)) break;
            log.text += "001250 LEAD S2 T2 becomes leader\n";
            log.notes["rival_leaders"] = {"2", "S0, S2"};
            break;
        case 1:
            log.text += "001200 LOG1 S0 T2 -> S1 Sending PLI: 0 PLT: 0 N: 0 LC: 0 - []\n";
            log.notes["inferred_leaders"] = {};
            break;
        default: log.notes["no_leader"] = {};
    }
    if (random.chance(50)) {
        log.text += "001300 PERS S1 Saved State T:1 VF:1\n";
        log.notes["old_instance"] = {};
    }
    if (random.chance(50)) {
        log.text += "001400 CMIT S1 CI:1\n";
        log.notes["commit_decreases"] = {};
        log.notes["skipped"] = {"1"};
    }
    return log;
}

ComposedLog model_checker_log(sim::Random& random) {
    const auto traces = random.between(2, 5);
    ComposedLog log{.notes = {{"error_traces", {std::to_string(traces)}}}};
    for (int trace = 0; trace < traces; ++trace) {
        log.text +=
            "State 1: <Initial predicate>\n/\\ state = <<Follower, Follower>>\n/\\ currentTerm = <<1, 1>>\n\n"
            "Error: Invariant Other is violated.\n";
    }
    return log;
}

// Some lines are two months older than the last one.
ComposedLog long_server_log(sim::Random& random) {
    const auto old_lines = random.between(1, 9);
    ComposedLog log{.notes = {{"too_old", {std::to_string(sim::kLatest / sim::kSecond), std::to_string(old_lines)}}}};
    log.notes["unlisted_members"] = {};
    for (int line = 1; line <= old_lines; ++line)
        log.text += fmt::format("raft2024/01/02 10:00:0{0} INFO: a1 became follower at term {0}\n", line);
    log.text += "raft2024/03/02 10:00:00 INFO: a1 became follower at term 10\n";
    if (random.chance(50)) {
        log.text += "2024-03-02 10:00:01.000000 I | etcdserver: forcing restart of member a1 in cluster f0\n";
        log.notes["forced_cluster"] = {};
    }
    return log;
}

// A member starts one election after another. The log may list the newest first, and may have each line twice.
ComposedLog copied_server_log(sim::Random& random) {
    const bool is_newest_first = random.chance(50);
    const bool is_repeated = random.chance(50);
    ComposedLog log{.notes = {{"unlisted_members", {}}}};
    for (int term = 1; term <= 4; ++term) {
        std::string lines = fmt::format("raft2024/01/02 10:00:0{0} INFO: a1 became candidate at term {0}\n", term);
        if (is_repeated) lines += lines;
        log.text = is_newest_first ? lines + log.text : log.text + lines;
    }
    if (is_newest_first) log.notes["newest_first"] = {};
    if (is_repeated) log.notes["repeated"] = {};
    return log;
}

std::string state_trace_line(std::string_view name, std::int64_t node, std::int64_t term, std::string_view role) {
    return fmt::format(R"({{"msg":"trace","event":{{"name":"{}","nid":"{}","role":"State{}","log":0,)"
                       R"("state":{{"term":{},"vote":"0","commit":0}},"conf":[["1"],[]]}}}})"
                       "\n",
                       name, node, role, term);
}

// The trace has more than the nine nodes that a cluster can have.
ComposedLog large_state_trace(sim::Random& random) {
    const auto nodes = random.between(10, 12);
    ComposedLog log;
    std::vector<std::string> omitted;
    for (int node = 1; node <= nodes; ++node) {
        log.text += state_trace_line("InitState", node, 1, "Follower");
        if (node > 9) omitted.push_back(std::to_string(node));
    }
    log.notes["omitted"] = {raft::join(omitted, ", ")};
    return log;
}

// A node starts elections, and restarts in its first term because it has stored none of them.
ComposedLog state_trace_with_restart(sim::Random& random) {
    const auto elections = random.between(1, 4);
    const std::string start = state_trace_line("InitState", 1, 1, "Follower") +
                              state_trace_line("BecomeFollower", 1, 1, "Follower") +
                              state_trace_line("Ready", 1, 1, "Follower");
    ComposedLog log{start, {{"undone", {std::to_string(elections)}}}};
    for (int election = 1; election <= elections; ++election)
        log.text += state_trace_line("BecomeCandidate", 1, 1 + election, "Candidate");
    log.text += start;
    return log;
}

ComposedLog trace_with_unknown_keys(sim::Random& random) {
    const std::string role = random.chance(50) ? "roel" : "rol";
    const std::string command = random.chance(50) ? "data" : "payload";
    return {fmt::format("starting\n{{\"event\": \"cluster\", \"nodes\": 3}}\n"
                        R"({{"node": "A", "term": 1, "{}": "leader", "log": [{{"term": 1, "{}": 5}}]}})"
                        "\n{{\"node\": ",
                        role, command),
            {{"misspelt_key", {role, "role"}},
             {"unread_commands", {command}},
             {"without_json", {"1"}},
             {"cut_off", {"4"}}}};
}

void check_import(Moment& moment, const file::Scenario& scenario, const TrueNotes& notes) {
    history::Run run(scenario.config);
    const sim::World world = run.at(sim::kLatest);
    const check::Verdict verdict = run.history(0).verdict();
    moment.check(app::trace_notes_text(world, verdict, Moment::catalog()), {.detail = Import{notes, verdict}});
}

// The log is read from a folder that may have other files too.
void check_notes(Moment& moment) {
    constexpr std::array kLogs{
        lab_log,           lab_log,           doubtful_lab_log,         model_checker_log,      long_server_log,
        copied_server_log, large_state_trace, state_trace_with_restart, trace_with_unknown_keys};
    if (moment.seed() % 5 != 0) return;
    sim::Random random(moment.seed());
    ComposedLog log = kLogs[moment.seed() % kLogs.size()](random);
    const TempFolder folder;
    std::ofstream(folder.path() / "run.log") << log.text;
    if (random.chance(30)) {
        const std::string name = fmt::format("notes-{}.txt", moment.seed());
        std::ofstream(folder.path() / name) << "Remember the milk.\n";
        log.notes["other_files"] = {name};
    }
    const auto imported = app::import_paths(std::vector{folder.path().string()}, std::nullopt);
    ASSERT_TRUE(std::holds_alternative<file::ImportedRun>(imported)) << log.text;
    check_import(moment, std::get<file::ImportedRun>(imported).scenario, log.notes);
}

// The log begins when its member already leads.
ComposedLog server_log_of_leader(sim::Random& random) {
    const std::string term = std::to_string(random.between(2, 30));
    return {"raft2024/01/02 10:00:00 INFO: a1 [term " + term + "] starts to transfer leadership to b2\n",
            {{"unlisted_members", {}}, {"earlier_leader", {term}}}};
}

// The voter's clock is some hours behind the candidate's.
ComposedLog server_logs_in_two_zones(sim::Random& random) {
    const auto hours = random.between(1, 9);
    return {fmt::format("raft2024/01/02 1{}:00:00 INFO: a1 became leader at term 2\n"
                        "raft2024/01/02 10:00:00 INFO: raft.node: b2 elected leader a1 at term 2\n",
                        hours),
            {{"unlisted_members", {}}, {"clocks_differ", {"b2, a1", fmt::format("{} h", hours)}}}};
}

// The member restarts after some seconds. Its log may say that it has shut down.
ComposedLog server_log_with_restart(sim::Random& random) {
    ComposedLog log{"raft2024/01/02 10:00:00 INFO: a1 became leader at term 2\n", {{"unlisted_members", {}}}};
    if (random.chance(50)) {
        log.text += "2024-01-02 10:00:00.500000 N | pkg/osutil: received terminated signal, shutting down...\n";
    } else {
        log.notes["unseen_crash"] = {"a1"};
    }
    log.text += fmt::format("raft2024/01/02 10:00:{} INFO: newRaft a1 [peers: [], term: 2]\n", random.between(10, 59));
    return log;
}

void check_server_log(Moment& moment, const ComposedLog& log) {
    const auto imported = file::import_files(std::vector{file::TraceFile{"run.log", log.text}}, std::nullopt);
    ASSERT_TRUE(std::holds_alternative<file::ImportedRun>(imported)) << log.text;
    check_import(moment, std::get<file::ImportedRun>(imported).scenario, log.notes);
}

void check_server_notes(Moment& moment) {
    if (moment.seed() % 5 != 0) return;
    sim::Random random(moment.seed());
    check_server_log(moment, server_log_of_leader(random));
    check_server_log(moment, server_logs_in_two_zones(random));
    check_server_log(moment, server_log_with_restart(random));
}

// A leads a random term and has some entries of the term before. Then it makes one mistake, which the key describes.
void check_findings(Moment& moment) {
    sim::Random random(moment.seed());
    const auto term = random.between(2, 9);
    const auto entries = random.between(1, 5);
    const auto log_of = [&](std::int64_t count) {
        return fmt::format("\"log\": [{}]", fmt::join(std::vector(static_cast<std::size_t>(count), term - 1), ","));
    };
    std::string trace = R"({"event": "cluster", "nodes": 3})";
    int at = 1;
    const auto add = [&](char node, const std::string& keys) {
        trace += fmt::format("\n{{\"at\": {}, \"node\": \"{}\", {}}}", at, node, keys);
    };
    add('A', fmt::format(R"({}, "term": {}, "role": "leader")", log_of(entries), term));
    add('B', log_of(entries));
    add('C', log_of(0));
    ++at;
    TrueNotes truth;
    switch (moment.seed() % 3) {
        case 0:
            add('A', fmt::format("\"commit\": {}", entries));
            truth["commits_old_entry"] = {"A", std::to_string(entries), std::to_string(term)};
            break;
        case 1:
            add('B', fmt::format("\"commit\": {}", entries));
            add('A', R"("role": "follower", )" + log_of(entries - 1));
            truth["removed_committed"] = {"A", std::to_string(entries)};
            break;
        default:
            add('A', R"("event": "restart")");
            add('A', fmt::format("\"term\": {}", term - 1));
            truth["restarted_in_earlier_term"] = {"A", std::to_string(term - 1)};
    }
    check_import(moment, std::get<file::Scenario>(file::read_trace(trace)), truth);
}

bool names_finding(const Phrase& said, const std::vector<check::Violation>& findings) {
    return std::ranges::any_of(findings, [&](const check::Violation& finding) {
        return said.phrase("name").key == "safety." + std::string(check::id_of(finding));
    });
}

bool is_true_note(const Phrase& said, const Context& context) {
    std::vector<std::string> values;
    for (const char* placeholder : {"first", "second", "node", "index", "term"}) {
        if (said.has(placeholder)) values.push_back(said.text(placeholder));
    }
    const std::string note_id = said.key.substr(said.key.rfind('.') + 1);
    return values == context.detail<Import>().notes.at(note_id);
}

const Registration kTraceNotes([](Registry& registry) {
    registry.statement("trace.note.*", is_true_note);
    // These also say which properties are judged.
    registry.statement("trace.nothing_judged", [](const Phrase&, const Context& context) {
        return context.detail<Import>().judges_at_most({});
    });
    registry.statements({"trace.note.mostly_skipped", "trace.note.no_leader"},
                        [](const Phrase& said, const Context& context) {
                            return is_true_note(said, context) && context.detail<Import>().judges_at_most({});
                        });
    registry.statement("trace.note.old_instance", [](const Phrase& said, const Context& context) {
        return is_true_note(said, context) &&
               context.detail<Import>().judges_at_most({check::Property::ElectionSafety});
    });
    registry.source("notes of an import", check_notes);
    registry.source("notes on server logs", check_server_notes);

    registry.statements({"trace.commits_old_entry", "trace.removed_committed", "trace.restarted_in_earlier_term"},
                        is_true_note);
    registry.statement("trace.violated", [](const Phrase& said, const Context& context) {
        return names_finding(said, context.detail<Import>().verdict.violations);
    });
    registry.statement("trace.wrong_step", [](const Phrase& said, const Context& context) {
        const std::vector<check::StepFinding>& steps = context.detail<Import>().verdict.steps.wrong_steps;
        return !steps.empty() && steps.front().info().has_rule() == (said.phrase("name").key == "safety.wrong_step");
    });
    registry.statement("trace.undecided", [](const Phrase& said, const Context& context) {
        return names_finding(said, context.detail<Import>().verdict.suspicions);
    });
    registry.source("findings in a trace", check_findings);
});

} // namespace
} // namespace app_tests::statements
