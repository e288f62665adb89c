// Input groups are recorded in files of format 2 and guessed for format 1.
#include <gtest/gtest.h>

#include "raft/file/scenario/input_groups.h"
#include "tests/file/scenario_helpers.h"
#include "tests/milliseconds.h"

namespace file {
namespace {

using sim::TimedInput;
using Inputs = std::vector<TimedInput>;

constexpr const char* kTwoKills = R"("inputs": [{"at": 5, "do": "kill", "node": "A"},
                                               {"at": 5, "do": "kill", "node": "B"}]})";

std::vector<bool> guessed_flags(Inputs inputs) {
    guess_input_groups(inputs);
    std::vector<bool> flags;
    for (const TimedInput& input : inputs)
        flags.push_back(input.same_action);
    return flags;
}

TEST(InputGroups, format_1_groups_adjacent_inputs_of_the_same_kind_and_time) {
    EXPECT_EQ(read(std::string(R"({"raftarium": 1, )") + kTwoKills).inputs,
              (Inputs{{5 * kMs, sim::Kill{0}}, {5 * kMs, sim::Kill{1}, true}}));
    EXPECT_EQ(guessed_flags({{5, sim::Kill{0}}, {6, sim::Kill{1}}}), (std::vector{false, false}));
    EXPECT_EQ(guessed_flags({{5, sim::Kill{0}}, {5, sim::Restart{0}}, {5, sim::Resume{1}}}),
              (std::vector{false, false, true}));
    EXPECT_EQ(guessed_flags({{5, sim::Heal{}}, {5, sim::Heal{}}}), (std::vector{false, false}));
    EXPECT_EQ(guessed_flags({{5, sim::FireTimer{0}}, {5, sim::FireTimer{1}}, {5, sim::FireTimer{0}}}),
              (std::vector{false, true, false}));
    EXPECT_EQ(guessed_flags({{5, sim::Kill{0}}, {5, sim::FireTimer{1}}, {5, sim::FireTimer{2}}, {5, sim::Deliver{7U}}}),
              (std::vector{false, true, true, true}))
        << "a split vote";
}

TEST(InputGroups, format_2_uses_the_recorded_groups) {
    EXPECT_EQ(read(std::string(R"({"raftarium": 2, )") + kTwoKills).inputs,
              (Inputs{{5 * kMs, sim::Kill{0}}, {5 * kMs, sim::Kill{1}}}));
    EXPECT_EQ(read(R"({"raftarium": 2, "inputs": [{"at": 5, "do": "heal"},
                                                  {"at": 5, "do": "kill", "node": "B", "same_action": true}]})")
                  .inputs,
              (Inputs{{5 * kMs, sim::Heal{}}, {5 * kMs, sim::Kill{1}, true}}));
}

TEST(InputGroups, are_written_in_every_branch_whether_or_not_they_could_be_guessed) {
    const Scenario scenario{.inputs = {{5, sim::Kill{0}}, {5, sim::Kill{1}, true}},
                            .branches = {{.parent = 0, .at = 7, .inputs = {{8, sim::Kill{2}}, {8, sim::Kill{3}}}}}};
    EXPECT_EQ(read(write_scenario(scenario)), scenario);
}

TEST(InputGroups, inputs_of_a_group_must_have_the_same_time) {
    const std::string head = R"({"raftarium": 2, "inputs": [{"at": 5, "do": "heal")";
    const Problem first = problem_of(head + R"(, "same_action": true}]})");
    EXPECT_EQ(first.location, "inputs[0].same_action");
    EXPECT_EQ(first.message, "is true, expected a preceding input with the same time");
    EXPECT_EQ(problem_of(head + R"(}, {"at": 6, "do": "heal", "same_action": true}]})").location,
              "inputs[1].same_action");
    EXPECT_EQ(problem_of(R"({"raftarium": 1, "inputs": [{"at": 5, "do": "heal", "same_action": true}]})").location,
              "inputs[0].same_action");
}

} // namespace
} // namespace file
