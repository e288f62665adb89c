// Writing a scenario and reading it back changes nothing.
#include <limits>

#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

using namespace sim;

Scenario one_of_everything() {
    Scenario scenario;
    scenario.name = "Quotes \" and \\, a\ttab, 网络";
    scenario.config.options.nodes = 7;
    scenario.config.options.replicate = raft::Replicate::AtOnce;
    scenario.config.seed = std::numeric_limits<std::uint64_t>::max();
    scenario.config.timing = {{123'456, 300'000}, 1'000, {0, 1}, 12'500, 3, raft::BackUp::ByTerm};
    scenario.config.time_mode = TimeMode::Manual;
    scenario.until = 2'000'000'001;
    const Timing timing{{200'000, 200'001}, 60'500, {7, 8}};
    const std::vector<Input> inputs{Kill{0},
                                    Restart{6},
                                    Kill{kTheLeader},
                                    Cut{kTheLeader, 3, false},
                                    Loss{1, {}, kTheLeader},
                                    Pause{1},
                                    Resume{2},
                                    FireTimer{3},
                                    Cut{0, 6, true},
                                    Cut{6, 0, false},
                                    RestoreLink{1, 2, false},
                                    RestoreLink{2, 1, true},
                                    Partition{{0, 1, 0, 2, 1, 3, 3}},
                                    Isolate{5},
                                    Heal{},
                                    Loss{30, {}, {}},
                                    Loss{100, NodeId{1}, {}},
                                    Loss{0, NodeId{1}, NodeId{2}},
                                    Latency{Range{5, 6'000}, {}, {}},
                                    Latency{Range{0, 0}, {}, NodeId{4}},
                                    Duplicate{50},
                                    Deliver{1U},
                                    Drop{sim::kMaxMessageId},
                                    Delay{3U, 1'500},
                                    Copy{sim::kMaxMessageId},
                                    Request{1, {}, {raft::Op::Get, 0}},
                                    Request{999, NodeId{6}, {raft::Op::Set, std::numeric_limits<std::int64_t>::min()}},
                                    Request{5, NodeId{0}, {raft::Op::Add, -1}},
                                    Retry{999},
                                    EndWrite{4},
                                    SetTimeMode{TimeMode::Timed},
                                    SetTimeMode{TimeMode::Manual},
                                    Load{7, 20, NodeId{2}, {raft::Op::Add, 1}},
                                    Load{8, sim::kMaxLoadRate, {}, {raft::Op::Get, 0}},
                                    Load{7, 0},
                                    SetTiming{timing}};
    Time at = 0;
    for (const Input& input : inputs)
        scenario.inputs.push_back({at += 12'345, input});
    return scenario;
}

TEST(WriteScenario, survives_a_round_trip) {
    EXPECT_EQ(read(write_scenario(one_of_everything())), one_of_everything());
    EXPECT_EQ(read(write_scenario(Scenario{})), Scenario{});
}

TEST(WriteScenario, writes_the_keys_in_the_standard_order) {
    Scenario scenario;
    scenario.name = "Two";
    scenario.inputs = {{600'000, Request{1, {}, {raft::Op::Set, 5}}}, {900'500, Partition{{0, 0, 1, 1, 1}}}};
    scenario.until = 3 * kSecond;
    EXPECT_EQ(write_scenario(scenario), R"({
  "raftarium": 9,
  "name": "Two",
  "nodes": 5,
  "seed": 1,
  "timing": { "election_ms": [150, 300], "heartbeat_ms": 50, "latency_ms": [8, 15] },
  "inputs": [
    { "at": 600, "do": "request", "client": 1, "to": "leader", "op": "SET 5" },
    { "at": 900.5, "do": "partition", "groups": ["AB", "CDE"] }
  ],
  "until": 3000
}
)");
}

TEST(WriteScenario, replaces_invalid_utf8) {
    Scenario scenario;
    scenario.name = "a\xFFz";
    EXPECT_EQ(read(write_scenario(scenario)).name, "a\xEF\xBF\xBDz");
}

class ShippedScenario : public testing::TestWithParam<const char*> {};

TEST_P(ShippedScenario, survives_reading_and_writing) {
    const Scenario scenario = read(shipped_scenario(GetParam()));
    EXPECT_FALSE(scenario.name.empty());
    EXPECT_TRUE(scenario.until.has_value());
    EXPECT_EQ(read(write_scenario(scenario)), scenario);
}

// The shipped files are exactly what write_scenario writes, so a teacher who saves a modified one sees only that
// change.
TEST_P(ShippedScenario, is_written_exactly_as_shipped) {
    EXPECT_EQ(write_scenario(read(shipped_scenario(GetParam()))), shipped_scenario(GetParam()));
}

INSTANTIATE_TEST_SUITE_P(All, ShippedScenario,
                         testing::Values("first-election", "leader-crash", "partition-and-heal", "replication",
                                         "split-vote", "story"),
                         [](const auto& test) {
                             std::string name = test.param;
                             for (char& c : name)
                                 c = c == '-' ? '_' : c;
                             return name;
                         });

} // namespace
} // namespace file
