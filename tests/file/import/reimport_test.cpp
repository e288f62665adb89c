// The events that our own runs write (--events) can be imported as a trace, and reproduce the run without the
// simulator.
#include <algorithm>

#include "raft/core/foreign_command.h"
#include "raft/file/export/events_json.h"
#include "raft/file/text/command_text.h"
#include "raft/sim/cuts.h"
#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

// Returns the first lines of the trace. They include the initial disks, which the events do not report.
std::string trace_header(const Scenario& scenario) {
    std::string text =
        R"({ "event": "cluster", "at": 0, "nodes": )" + std::to_string(scenario.config.options.nodes) + " }\n";
    const sim::World world = sim::make_world(scenario.config);
    for (const sim::Server& server : world.servers) {
        if (server.disk.current_term == 0) continue;
        std::string log;
        for (const raft::Entry& entry : server.disk.log.entries()) {
            log += (log.empty() ? "" : ", ") + std::string("{ \"term\": ") + std::to_string(entry.term) +
                   ", \"op\": \"SET " + std::to_string(entry.command.number) + "\" }";
        }
        const std::string vote = server.disk.voted_for == raft::kNobody
                                     ? "null"
                                     : std::string{'"', raft::name_of(server.disk.voted_for), '"'};
        text += std::string("{ \"at\": 0, \"node\": \"") + raft::name_of(server.node.id) +
                "\", \"term\": " + std::to_string(server.disk.current_term) + ", \"voted_for\": " + vote +
                ", \"log\": [" + log + "] }\n";
    }
    return text;
}

struct VisibleNode {
    bool up = false;
    raft::Role role = raft::Role::Follower;
    raft::Term term = 0;
    raft::NodeId voted_for = raft::kNobody;
    raft::Index commit = 0;
    raft::Index applied = 0;
    std::vector<std::pair<raft::Term, std::int64_t>> log;

    friend bool operator==(const VisibleNode&, const VisibleNode&) = default;
};

std::vector<VisibleNode> visible_nodes(const sim::World& world) {
    std::vector<VisibleNode> nodes;
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        VisibleNode visible{server.up,         node.role, node.current_term, node.voted_for, node.commit_index,
                            node.last_applied, {}};
        for (const raft::Entry& entry : node.log.entries()) {
            // In an imported trace, a no-op or a membership change is an opaque command of the other program.
            const raft::Op op = entry.command.op;
            const bool is_internal = op == raft::Op::NoOp || op == raft::Op::Members;
            visible.log.emplace_back(entry.term, is_internal
                                                     ? raft::make_foreign_command(write_command(entry.command)).number
                                                     : entry.command.number);
        }
        nodes.push_back(std::move(visible));
    }
    return nodes;
}

std::vector<std::string> all_scenarios() {
    std::vector<std::string> names;
    for (const auto& file : std::filesystem::directory_iterator(tests::source_folder() / "assets" / "scenarios")) {
        if (file.path().extension() == ".json") names.push_back(file.path().stem().string());
    }
    std::ranges::sort(names);
    return names;
}

// Scenarios with slow disks are skipped: a kill can undo a node's unwritten changes, and only the kill event reports
// that.
TEST(ReimportedEvents, reproduce_every_node_at_every_time) {
    for (const std::string& name : all_scenarios()) {
        const Scenario scenario = read(shipped_scenario(name));
        if (scenario.config.timing.disk > 0) continue;
        std::string text = trace_header(scenario);
        std::vector<sim::Time> times;
        const auto write = [&](const sim::World& world, const sim::TraceEvent& event) {
            text += write_event(world, event);
            if (event.at > 0 && (times.empty() || times.back() != event.at)) times.push_back(event.at);
        };
        sim::Cursor(scenario.config).play(sim::InputSequence(scenario.inputs), *scenario.until, write);
        ASSERT_GT(times.size(), 20U) << name;

        const Scenario trace = load_trace(text);
        ASSERT_TRUE(trace.config.imported) << name;
        sim::Cursor original(scenario.config);
        sim::Cursor imported(trace.config);
        check::Monitor monitor(imported.world());
        for (const sim::Time at : times) {
            original.play(sim::InputSequence(scenario.inputs), at);
            imported.play({}, at, monitor);
            ASSERT_EQ(visible_nodes(imported.world()), visible_nodes(original.world())) << name << " at " << at;
            EXPECT_EQ(sim::cuts_of(imported.world()), sim::cuts_of(original.world())) << name << " at " << at;
        }
        EXPECT_TRUE(monitor.violations().empty()) << name << ": " << check::id_of(monitor.violations().front().property)
                                                  << " at " << monitor.violations().front().at;
    }
}

} // namespace
} // namespace file
