// An event file starts with its scenario, so it can be opened again as the same run.
#include "raft/file/export/events_json.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "raft/file/scenario/scenario.h"
#include "raft/history/run.h"
#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

std::uint64_t final_digest(const Scenario& scenario) {
    history::Run run(scenario.config, current_inputs(scenario));
    return sim::digest(run.at(scenario.until.value_or(0)));
}

TEST(EventsHeader, restores_the_run_that_was_played) {
    for (const char* name : {"story", "slow-disks", "foreign-entries", "figure-8"}) {
        const Scenario scenario = read(shipped_scenario(name));
        const std::string line = write_events_header(scenario, *scenario.until);
        EXPECT_EQ(line.find('\n'), line.size() - 1);
        ASSERT_TRUE(is_event(line.substr(0, line.size() - 1)));
        const auto reloaded = read_events_header(line + "{ \"at\": 0, \"n\": 1 }\n");
        ASSERT_TRUE(std::holds_alternative<Scenario>(reloaded)) << name;
        EXPECT_EQ(std::get<Scenario>(reloaded), scenario) << name;
    }
}

TEST(EventsHeader, contains_only_the_current_branch_and_the_requested_end) {
    Scenario scenario = read(R"({ "raftarium": 1, "inputs": [{ "at": 300, "do": "kill", "node": "A" }],
        "branches": [{ "parent": 0, "at": 400, "inputs": [{ "at": 500.125, "do": "kill", "node": "B" }] }],
        "shown": 1 })");
    const auto reloaded = read_events_header(write_events_header(scenario, 700 * sim::kMillisecond));
    ASSERT_TRUE(std::holds_alternative<Scenario>(reloaded));
    const auto& run = std::get<Scenario>(reloaded);
    EXPECT_EQ(run.inputs, current_inputs(scenario));
    EXPECT_TRUE(run.branches.empty());
    EXPECT_EQ(run.until, 700 * sim::kMillisecond);
    scenario.until = run.until;
    EXPECT_EQ(final_digest(run), final_digest(scenario));
}

TEST(EventsHeader, has_the_fields_that_every_event_has) {
    const auto event = nlohmann::json::parse(write_events_header({}, 0));
    for (const char* key : {"at", "n", "node", "event", "term", "rule", "why", "cause"})
        EXPECT_TRUE(event.contains(key)) << key;
    EXPECT_EQ(event["n"], 0);
    EXPECT_EQ(event["event"], "scenario");
}

TEST(EventsHeader, missing_or_invalid_header_is_reported_with_its_location) {
    const auto header_problem = [](std::string_view text) { return std::get<Problem>(read_events_header(text)); };
    const Problem problem = header_problem("{ \"at\": 0, \"n\": 1, \"event\": \"starts\" }\n");
    EXPECT_EQ(problem.location, "line 1");
    EXPECT_NE(problem.message.find("raftarium convert"), std::string::npos) << "it may be another program's log";
    EXPECT_EQ(header_problem(R"({ "event": "scenario", "scenario": { "raftarium": 1, "nodes": 12 } })").location,
              "scenario.nodes");
    EXPECT_EQ(header_problem(R"({ "event": "scenario", "scenario": 7 })").location, "scenario");
}

TEST(EventsHeader, scenario_is_not_mistaken_for_an_event) {
    EXPECT_FALSE(is_event("{"));
    EXPECT_FALSE(is_event(""));
    EXPECT_FALSE(is_event("{ \"raftarium\": 1 }"));
    EXPECT_FALSE(is_event(write_compactly(read(shipped_scenario("story")))));
}

TEST(Scenario, compact_form_is_one_line_and_survives_a_round_trip) {
    const Scenario scenario = read(shipped_scenario("story"));
    const std::string text = write_compactly(scenario);
    EXPECT_EQ(text.find('\n'), std::string::npos);
    EXPECT_LT(text.size(), write_scenario(scenario).size());
    EXPECT_EQ(read(text), scenario);
}

} // namespace
} // namespace file
