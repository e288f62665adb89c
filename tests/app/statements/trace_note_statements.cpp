// The notes that say what an import has left out. Each log is composed from random numbers of lines, tests or files, so
// the right values are known before it is read.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <fstream>

#include "app/files/open_document.h"
#include "app/text/trace_text.h"
#include "raft/file/import/trace_files.h"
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

// Server 0 leads. In the test that is used, some lines of server 1 say only its term, and some say nothing.
ComposedLog lab_log(sim::Random& random) {
    const auto tests = random.between(1, 4);
    const auto first_failed = random.between(1, 2 * tests); // perhaps none
    ComposedLog log;
    for (int test = 1; test <= tests; ++test) {
        const auto with_term = random.between(0, 3);
        const auto without_meaning = random.between(0, 6);
        log.text += fmt::format("=== RUN Test{}\n001000 LEAD S0 T1 becomes leader\n", test);
        for (int line = 0; line < with_term + without_meaning; ++line)
            log.text += fmt::format("{:06} INFO S1 {}ponders\n", 2000 + line, line < with_term ? "T1 " : "");
        log.text += test >= first_failed ? "--- FAIL\n" : "--- PASS\n";
        if (test != std::min(first_failed, tests)) continue;
        log.notes["only_terms"] = {std::to_string(with_term)};
        log.notes["skipped"] = {std::to_string(without_meaning)};
        log.notes["mostly_skipped"] = {std::to_string(1 + with_term), std::to_string(1 + with_term + without_meaning)};
    }
    log.notes[first_failed <= tests ? "failed_test" : "last_test"] = {std::to_string(tests)};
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
    for (int line = 1; line <= old_lines; ++line)
        log.text += fmt::format("raft2024/01/02 10:00:0{0} INFO: a1 became follower at term {0}\n", line);
    log.text += "raft2024/03/02 10:00:00 INFO: a1 became follower at term 10\n";
    return log;
}

std::string state_trace_line(std::string_view name, std::int64_t node, std::int64_t term, std::string_view role) {
    return fmt::format(R"({{"msg":"trace","event":{{"name":"{}","nid":"{}","role":"State{}","log":0,)"
                       R"("state":{{"term":{},"vote":"0","commit":0}},"conf":[["1"],[]]}}}})"
                       "\n",
                       name, node, role, term);
}

ComposedLog large_state_trace(sim::Random& random) {
    const auto nodes = random.between(10, 12);
    ComposedLog log;
    std::string omitted;
    for (int node = 1; node <= nodes; ++node) {
        log.text += state_trace_line("InitState", node, 1, "Follower");
        if (node > 9) omitted += (omitted.empty() ? "" : ", ") + std::to_string(node);
    }
    log.notes["omitted"] = {omitted};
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

// The log is read from a folder that may have other files too.
void check_notes(Moment& moment) {
    constexpr std::array kLogs{lab_log,         lab_log,           model_checker_log,
                               long_server_log, large_state_trace, state_trace_with_restart};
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
    const sim::World world = sim::make_world(std::get<file::ImportedRun>(imported).scenario.config);
    moment.check(app::trace_notes_text(world, {}, Moment::catalog()), {.detail = log.notes});
}

const Registration kTraceNotes([](Registry& registry) {
    registry.statements({"trace.note.error_traces", "trace.note.failed_test", "trace.note.last_test",
                         "trace.note.mostly_skipped", "trace.note.omitted", "trace.note.only_terms",
                         "trace.note.other_files", "trace.note.skipped", "trace.note.too_old", "trace.note.undone"},
                        [](const Phrase& said, const Context& context) {
                            std::vector values{said.text("first")};
                            if (said.has("second")) values.push_back(said.text("second"));
                            return values == context.detail<TrueNotes>().at(said.key.substr(said.key.rfind('.') + 1));
                        });
    registry.source("notes of an import", check_notes);
});

} // namespace
} // namespace app_tests::statements
