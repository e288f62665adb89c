// Helpers for reading and playing imported traces in tests.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

#include "raft/check/invariants.h"
#include "raft/core/foreign_command.h"
#include "raft/file/import/trace_json.h"
#include "raft/history/run.h"
#include "raft/sim/cursor.h"
#include "raft/sim/imported_trace.h"
#include "tests/file/scenario_helpers.h"

namespace file {

// A trace of three nodes, A to C, with these lines.
inline std::string three_node_trace(const std::string& lines) {
    return R"({ "event": "cluster", "nodes": 3, "at": 0 })" + std::string("\n") + lines;
}

inline Scenario load_trace(const std::string& text) {
    auto scenario = read_trace(text);
    if (const auto* problem = std::get_if<Problem>(&scenario)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    return std::get<Scenario>(scenario);
}

inline std::string trace_error(const std::string& text) {
    const auto scenario = read_trace(text);
    if (const auto* problem = std::get_if<Problem>(&scenario)) return problem->location + ": " + problem->message;
    ADD_FAILURE() << "was read: " << text;
    return {};
}

inline sim::World at_end(const Scenario& scenario) {
    sim::Cursor cursor(scenario.config);
    cursor.play({}, *scenario.until);
    return cursor.world();
}

// The names of all events of the run, each with its node: "A becomes_leader".
inline std::vector<std::string> events_in(const Scenario& scenario) {
    std::vector<std::string> events;
    const auto write = [&](const sim::World&, const sim::TraceEvent& event) {
        const std::string prefix = event.node < raft::kMaxNodes ? std::string{raft::name_of(event.node), ' '} : "";
        events.push_back(prefix + std::string(sim::name_of(event)));
    };
    sim::Cursor(scenario.config).play({}, *scenario.until, write);
    return events;
}

// The violated properties, each with the number of its event: "one_vote_per_term 3".
inline std::vector<std::string> violations_in(const Scenario& scenario) {
    sim::Cursor cursor(scenario.config);
    check::Monitor monitor(cursor.world());
    cursor.play({}, *scenario.until,
                [&](const sim::World& world, const sim::TraceEvent& event) { monitor.observe(world, event); });
    std::vector<std::string> violations;
    for (const check::Violation& violation : monitor.violations())
        violations.push_back(std::string(check::id_of(violation)) + ' ' + std::to_string(violation.event));
    return violations;
}

} // namespace file
