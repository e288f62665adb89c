// Reading and writing the branches of a scenario.
#include <gtest/gtest.h>

#include "raft/file/scenario/scenario.h"
#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

constexpr const char* kBranchedScenario = R"({ "raftarium": 1, "nodes": 3,
  "inputs": [ { "at": 300, "do": "kill", "node": "A" }, { "at": 600, "do": "restart", "node": "A" } ],
  "branches": [ { "name": "B instead", "parent": 0, "at": 300, "inputs": [ { "at": 400, "do": "kill", "node": "B" } ] },
                { "parent": 1, "at": 400, "inputs": [ { "at": 400, "do": "heal" }, { "at": 500, "do": "heal" } ] },
                { "parent": null, "inputs": [ { "at": 0, "do": "kill", "node": "C" } ] } ],
  "shown": 2 })";

Problem problem_with(const std::string& branches, const std::string& current_branch = "0") {
    return problem_of(
        scenario_with(R"("nodes": 3, "inputs": [], "branches": [)" + branches + R"(], "shown": )" + current_branch));
}

TEST(Branches, are_read_with_parent_and_fork_time) {
    const Scenario scenario = read(kBranchedScenario);
    ASSERT_EQ(scenario.branches.size(), 3U);
    EXPECT_EQ(scenario.branches[0].name, "B instead");
    EXPECT_EQ(scenario.branches[0].parent, 0U);
    EXPECT_EQ(scenario.branches[0].at, 300 * sim::kMillisecond);
    EXPECT_EQ(scenario.branches[2].parent, std::nullopt);
    EXPECT_EQ(scenario.current_branch, 2U);
}

// A branch shares its parent's history up to and including the fork time.
TEST(Branches, current_inputs_include_those_of_ancestors_up_to_each_fork) {
    using sim::kMillisecond;
    EXPECT_EQ(current_inputs(read(kBranchedScenario)),
              (std::vector<sim::TimedInput>{{300 * kMillisecond, sim::Kill{0}},
                                            {400 * kMillisecond, sim::Kill{1}},
                                            {400 * kMillisecond, sim::Heal{}},
                                            {500 * kMillisecond, sim::Heal{}}}));
}

TEST(Branches, survive_a_round_trip) {
    const Scenario scenario = read(kBranchedScenario);
    EXPECT_EQ(read(write_scenario(scenario)), scenario);
}

TEST(Branches, are_optional_and_not_written_if_absent) {
    const Scenario scenario = read(R"({"raftarium": 1, "inputs": [{"at": 5, "do": "heal"}]})");
    EXPECT_TRUE(scenario.branches.empty());
    EXPECT_EQ(scenario.current_branch, 0U);
    EXPECT_EQ(current_inputs(scenario), scenario.inputs);
    EXPECT_EQ(write_scenario(scenario).find("branches"), std::string::npos);
    EXPECT_EQ(write_scenario(scenario).find("shown"), std::string::npos);
}

TEST(Branches, timing_input_inherits_the_timing_at_its_fork) {
    const Scenario scenario = read(R"({"raftarium": 1,
        "inputs": [{"at": 100, "do": "timing", "heartbeat_ms": 70}, {"at": 200, "do": "timing", "heartbeat_ms": 90}],
        "branches": [{"parent": 0, "at": 150, "inputs": [{"at": 160, "do": "timing", "latency_ms": [1, 2]}]}]})");
    const auto& timing = std::get<sim::SetTiming>(scenario.branches[0].inputs[0].input).timing;
    EXPECT_EQ(timing.heartbeat, 70 * sim::kMillisecond);
    EXPECT_EQ(timing.latency, (sim::Range{sim::kMillisecond, 2 * sim::kMillisecond}));
}

// The chain is long enough to expose quadratic time or deep recursion.
TEST(Branches, long_chain_is_read_and_flattened) {
    using sim::kMillisecond;
    constexpr std::size_t kCount = 20'000;
    Scenario scenario{.name = {}, .config = {}, .inputs = {}, .until = {}, .branches = {}, .checkpoints = {}};
    sim::Timing early = scenario.config.timing;
    early.heartbeat = 77 * kMillisecond;
    scenario.inputs = {{0, sim::SetTiming{early}}};
    for (std::size_t i = 0; i < kCount; ++i) {
        const auto at = static_cast<sim::Time>(i) * kMillisecond;
        scenario.branches.push_back({{}, i, at, {{at, sim::Heal{}}}});
    }
    // The last branch inherits the timing from the very first input, because nothing changed it since.
    scenario.branches.push_back({{}, kCount, kCount * kMillisecond, {{kCount * kMillisecond, sim::SetTiming{early}}}});
    scenario.current_branch = scenario.branches.size();

    std::string text = write_scenario(scenario);
    const std::size_t last = text.rfind("\"do\": \"timing\"");
    text.replace(last, text.find('}', last) - last, R"("do": "timing", "election_ms": [200, 400] )");
    const Scenario loaded = read(text);
    const std::vector<sim::TimedInput> inputs = current_inputs(loaded);
    ASSERT_EQ(inputs.size(), kCount + 2);
    EXPECT_EQ(inputs[kCount].at, (kCount - 1) * kMillisecond);
    EXPECT_EQ(std::get<sim::SetTiming>(inputs.back().input).timing.heartbeat, 77 * kMillisecond);
}

// Each branch forks before its parent's own fork, so it inherits none of that parent's inputs.
TEST(Branches, fork_before_the_parents_fork_inherits_from_an_earlier_ancestor) {
    const Scenario scenario = read(R"({"raftarium": 1,
        "inputs": [{"at": 100, "do": "timing", "heartbeat_ms": 70}, {"at": 500, "do": "timing", "heartbeat_ms": 90}],
        "branches": [{"parent": 0, "at": 600, "inputs": [{"at": 600, "do": "timing", "heartbeat_ms": 80}]},
                     {"parent": 1, "at": 550, "inputs": [{"at": 560, "do": "timing", "heartbeat_ms": 60}]},
                     {"parent": 2, "at": 300, "inputs": [{"at": 400, "do": "timing", "latency_ms": [1, 2]}]}],
        "shown": 3})");
    const std::vector<sim::TimedInput> inputs = current_inputs(scenario);
    ASSERT_EQ(inputs.size(), 2U);
    EXPECT_EQ(std::get<sim::SetTiming>(inputs[1].input).timing.heartbeat, 70 * sim::kMillisecond);
}

TEST(Branches, invalid_ones_are_rejected_with_their_location) {
    EXPECT_EQ(problem_with(R"({"parent": 1, "at": 5})").location, "branches[0].parent");
    EXPECT_EQ(problem_with(R"({"at": 5})").location, "branches[0].parent");
    EXPECT_EQ(problem_with(R"({"parent": 0})").location, "branches[0].at");
    EXPECT_EQ(problem_with(R"({"parent": null, "at": 5})").location, "branches[0].at");
    EXPECT_EQ(problem_with(R"({"parent": 0, "at": 9, "inputs": [{"at": 8, "do": "heal"}]})").location,
              "branches[0].inputs[0].at");
    EXPECT_EQ(problem_with(R"({"parent": 0, "at": 9, "leaves": 8})").location, "branches[0].leaves");
    EXPECT_EQ(problem_with(R"({"parent": 0, "at": 9})", "2").location, "shown");
    EXPECT_EQ(problem_with(R"({"parent": 0, "at": 9, "inputs": [{"at": 10, "do": "kill", "node": "D"}]})").location,
              "branches[0].inputs[0].node");
}

} // namespace
} // namespace file
