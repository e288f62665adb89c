#include "tests/app/statements/safety_runs.h"

#include <filesystem>
#include <string>
#include <vector>

#include "app/play/files/open_document.h"
#include "raft/file/import/trace_json.h"
#include "tests/source_folder.h"

namespace app_tests::statements {
namespace {

// Our own nodes cannot do these things, whatever their flaws. Each text holds the lines of a trace of three nodes.
std::vector<std::string> broken_traces() {
    const std::string leads = R"({"node":"A", "term":1, "role":"leader", "log":[{"term":1, "op":"SET 1"}]})";
    const std::string commits = leads + R"(
        {"node":"B", "term":1, "log":[{"term":1, "op":"SET 1"}]}
        {"node":"A", "commit":1, "event":"applies", "index":1})";
    // When all nodes have left a term, the monitor forgets who committed in it.
    const std::string forgets = commits + R"(
        {"node":"A", "term":2}
        {"node":"C", "term":2, "log":[]}
        {"node":"B", "term":2, "role":"leader"})";
    const std::string votes = R"({"node":"A", "term":1, "voted_for":"B"})";
    return {
        leads + R"(
        {"node":"B", "term":1, "role":"follower", "log":[1]}
        {"node":"B", "log":[]})",
        leads + R"(
            {"node":"B", "term":1})",
        leads + R"(
            {"node":"A", "log":[{"term":1, "op":"SET 2"}]})",
        leads + R"(
            {"node":"A", "log":[]})",
        leads + R"(
            {"node":"A", "commit":2, "log":1})",
        leads + R"(
            {"node":"A", "commit":1, "applied":2})",
        leads + R"(
            {"node":"A", "commit":1}
            {"node":"B", "log":[]}
            {"node":"C", "log":[]}
            {"at":2000, "node":"B", "term":1, "log":[]}
            {"node":"C", "term":1, "log":[]})",
        commits + R"(
            {"node":"A", "commit":0, "applied":0})",
        commits + R"(
            {"node":"A", "term":2, "applied":0})",
        forgets + R"(
            {"node":"C", "term":3, "log":[{"term":2, "op":"SET 2"}]}
            {"node":"C", "role":"leader", "log":1})",
        forgets + R"(
            {"node":"C", "log":[{"term":2, "op":"SET 2"}], "commit":1, "applied":1})",
        R"({"node":"A", "term":3, "log":[{"term":1, "op":"SET 1"}, {"term":3, "op":"SET 3"}]}
           {"node":"B", "term":3, "log":[{"term":2, "op":"SET 2"}, {"term":3, "op":"SET 3"}]})",
        votes + R"(
            {"node":"A", "voted_for":"C"})",
        votes + R"(
            {"node":"A", "voted_for":null})",
        votes + R"(
            {"node":"B", "term":1, "voted_for":"B"}
            {"node":"C", "term":1, "voted_for":"C", "role":"leader"})",
        R"({"node":"A", "term":2}
            {"node":"A", "term":1})",
        R"({"node":"A", "term":1, "event":"has_lost_entries", "index":3})",
    };
}

// A disk loses a write after so many answers that no search for another order is made.
constexpr std::string_view kLateWrongAnswer = R"({
    "raftarium": 9, "nodes": 1, "timing": { "latency_ms": [1, 1] }, "until": 9000,
    "inputs": [{ "at": 0, "do": "timeout", "node": "A" },
               { "at": 10, "do": "load", "client": 1, "per_second": 200, "to": "A", "op": "ADD 1" },
               { "at": 6000, "do": "load", "client": 1, "per_second": 0, "to": "A", "op": "ADD 1" },
               { "at": 7000, "do": "kill", "node": "A" },
               { "at": 7001, "do": "restart", "node": "A", "fault": "lost_entry" },
               { "at": 8000, "do": "request", "client": 2, "to": "A", "op": "ADD 1" }] })";

// B is elected after all nodes have replaced their only entry by a snapshot.
constexpr std::string_view kCompactedLogs = R"({
    "raftarium": 9, "nodes": 3, "snapshot_every": 1, "until": 600,
    "inputs": [{ "at": 0, "do": "timeout", "node": "A" },
               { "at": 100, "do": "request", "client": 1, "to": "A", "op": "SET 1" },
               { "at": 400, "do": "timeout", "node": "B" }] })";

void check_at(const file::Scenario& run, sim::Time at, FindingsByKey& findings, const std::string& notice = {}) {
    Moment moment(0, {run.config, run.inputs, at}, findings);
    check_safety_tab(moment);
    if (!notice.empty()) moment.check(Moment::catalog().get(notice));
}

// Plays the run as a user does, and looks at its start, at each violation and at its end.
void check_safety_run(const file::Scenario& run, FindingsByKey& findings) {
    const sim::Time end = run.until.value();
    check_at(run, 0, findings);
    app::Session session({.config = run.config, .inputs = run.inputs, .until = end});
    for (sim::Time before = -1; before < session.now() && session.now() < end;) {
        before = session.now();
        session.set_playing(true);
        session.tick(1);
        if (const auto notice = session.take_notice(); notice && notice->key.starts_with("safety."))
            check_at(run, session.now(), findings, notice->key);
    }
    check_at(run, end, findings);
}

} // namespace

void check_safety_runs(FindingsByKey& findings) {
    for (const char* folder : {"assets/counterexamples", "assets/scenarios"}) {
        for (const auto& file : std::filesystem::directory_iterator(tests::source_folder() / folder)) {
            if (file.path().extension() == ".json")
                check_safety_run(std::get<file::Scenario>(app::load_scenario(file.path().string())), findings);
        }
    }
    for (const std::string& lines : broken_traces()) {
        check_safety_run(
            std::get<file::Scenario>(file::read_trace("{\"event\":\"cluster\", \"nodes\":3}\n" + lines + '\n')),
            findings);
    }
    for (const std::string_view text : {kLateWrongAnswer, kCompactedLogs})
        check_safety_run(std::get<file::Scenario>(file::read_scenario(text)), findings);
}

} // namespace app_tests::statements
