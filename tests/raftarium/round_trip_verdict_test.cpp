// A run of our own is exported and then imported as the trace of another program. The verdict on that trace never
// accuses a correct Raft, and still finds a broken one.

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "raft/check/schedules.h"
#include "raft/file/export/events_json.h"
#include "raft/file/text/numbers.h"
#include "raft/raftarium/checked_run.h"
#include "tests/file/import/trace_helpers.h"
#include "tests/file/scenario_helpers.h"
#include "tests/sim/varied_run.h"
#include "tests/source_folder.h"
#include "tests/sweep.h"

namespace file {
namespace {

raftarium::CheckedRun play_checked(const Scenario& scenario, sim::Listener listener = {}) {
    return raftarium::run_checked(scenario, raftarium::end_of(scenario), listener,
                                  [](const auto&, const auto&) { return true; });
}

std::string log_length_line(const sim::Server& server, sim::Time at) {
    return R"({ "at": )" + write_milliseconds(at) + R"(, "node": ")" + raft::name_of(server.node.id) + R"(", "log": )" +
           std::to_string(server.node.log.last_index()) + " }\n";
}

// Returns what `run --events` writes, with a `cluster` line in place of the first. No event says that a log is empty,
// or that a disk has lost entries. With `has_lengths`, each node therefore reports its log's length whenever it starts,
// and at the end.
std::string exported_events(const Scenario& scenario, bool has_lengths) {
    const raft::Options& options = scenario.config.options;
    std::string text = R"({ "event": "cluster", "nodes": )" + std::to_string(options.nodes) + R"(, "members": ")";
    for (raft::NodeId node = 0; node < options.nodes; ++node) {
        if (initial_members(options).contains(node)) text += raft::name_of(node);
    }
    text += "\" }\n";
    const auto write_lengths = [&](const sim::World& world) {
        for (const sim::Server& server : world.servers) {
            if (has_lengths && server.up) text += log_length_line(server, world.now);
        }
    };
    const auto write = [&](const sim::World& world, const sim::TraceEvent& event) {
        text += write_event(world, event);
        if (has_lengths && sim::name_of(event) == "restart")
            text += log_length_line(world.servers[event.node], event.at);
    };
    write_lengths(sim::make_world(scenario.config));
    write_lengths(play_checked(scenario, write).world);
    return text;
}

// Odd seeds give the fault schedules of `raftarium check`, which aim their crashes at critical moments. Even seeds give
// runs like those of a lecture. Half of each kind get slow disks and snapshots, which a crash can undo.
Scenario correct_run(std::uint64_t seed) {
    Scenario run;
    if (seed % 2 == 1) {
        const check::Schedule schedule = check::random_schedule(seed);
        run.config = schedule.config;
        run.inputs = schedule.inputs;
        run.until = schedule.calm_from + 500 * sim::kMillisecond;
    } else {
        const sim::testing::VariedRun varied = sim::testing::run_without_mistakes(seed);
        run.config = varied.config;
        run.config.options.disabled_rules = {};
        run.inputs = varied.inputs;
        run.until = varied.inputs.back().at + 500 * sim::kMillisecond;
    }
    if (seed % 4 >= 2) {
        if (run.config.timing.disk == 0) run.config.timing.disk = 20 * sim::kMillisecond;
        if (run.config.options.snapshot_every == 0) run.config.options.snapshot_every = 2;
    }
    return run;
}

void expect_no_accusation(std::uint64_t seed) {
    const std::string trace = exported_events(correct_run(seed), /*has_lengths=*/seed % 3 == 0);
    const raftarium::CheckedRun run = play_checked(load_trace(trace));
    EXPECT_TRUE(!run.verdict.is_broken() && run.verdict.suspicions.empty())
        << "seed " << seed << ": " << raftarium::describe(run);
}

TEST(RoundTripVerdict, neither_accuses_nor_suspects_a_correct_run) {
    for (std::uint64_t seed = 1; seed <= tests::run_count(8, 2000); ++seed)
        expect_no_accusation(seed);
}

TEST(RoundTripVerdict, accuses_no_correct_run_in_a_rare_situation) {
    expect_no_accusation(395); // the first message after a crash brings back the entries that the crash has lost
    expect_no_accusation(389); // a node wins with members that no event has shown it to use
}

// The other counterexamples show a stall or a wrong answer to a client, and a trace is not checked for those.
TEST(RoundTripVerdict, finds_every_stored_counterexample_that_violates_figure_3) {
    int broken_runs = 0;
    for (const auto& file : std::filesystem::directory_iterator(tests::source_folder() / "assets/counterexamples")) {
        std::ostringstream text;
        text << std::ifstream(file.path()).rdbuf();
        const Scenario run = read(text.str());
        if (play_checked(run).verdict.breaches.empty()) continue;
        ++broken_runs;
        const raftarium::CheckedRun trace = play_checked(load_trace(exported_events(run, /*has_lengths=*/true)));
        EXPECT_FALSE(trace.verdict.breaches.empty()) << file.path().filename() << ": " << raftarium::describe(trace);
    }
    EXPECT_GE(broken_runs, 20);
}

} // namespace
} // namespace file
