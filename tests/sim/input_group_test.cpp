// How the inputs of one user action are classified.
#include "raft/sim/input_group.h"

#include <gtest/gtest.h>

#include "raft/sim/cuts.h"
#include "raft/sim/situations.h"
#include "raft/sim/world.h"

namespace sim::testing {
namespace {

using Kind = InputGroup::Kind;
constexpr int kNodes = 5;

// Returns the groups of connected nodes after these inputs.
Groups groups_after(const std::vector<Input>& inputs) {
    Cuts cuts{};
    for (const Input& input : inputs)
        cuts = cuts_after(cuts, kNodes, input).value_or(cuts);
    return groups_of(cuts, kNodes);
}

void expect_group(const std::vector<Input>& inputs, Kind kind, raft::NodeSet nodes = {}) {
    ASSERT_TRUE(is_named_group(inputs));
    const InputGroup group = input_group_of(inputs, kNodes, groups_after(inputs));
    EXPECT_EQ(group.kind, kind);
    EXPECT_EQ(group.nodes, nodes);
}

TEST(InputGroup, restoring_all_links_of_a_node_is_a_rejoin) {
    expect_group({RestoreLink{0, 1}, RestoreLink{0, 2}, RestoreLink{0, 3}, RestoreLink{0, 4}}, Kind::Rejoin,
                 raft::NodeSet{0});
    expect_group({RestoreLink{0, 1}, RestoreLink{0, 2}, RestoreLink{0, 3}, RestoreLink{0, 4}, RestoreLink{1, 2},
                  RestoreLink{1, 3}, RestoreLink{1, 4}},
                 Kind::Rejoin, raft::NodeSet{0, 1});
}

TEST(InputGroup, restoring_other_links_is_not_a_rejoin) {
    expect_group({RestoreLink{0, 1}, RestoreLink{0, 2}, RestoreLink{0, 3}}, Kind::RestoreLinks);
    expect_group({RestoreLink{0, 1}, RestoreLink{0, 2}, RestoreLink{0, 3}, RestoreLink{0, 4, false}},
                 Kind::RestoreLinks);
    expect_group({RestoreLink{0, 1}, RestoreLink{0, 2}, RestoreLink{0, 3}, RestoreLink{0, 4}, RestoreLink{1, 2}},
                 Kind::RestoreLinks);
}

TEST(InputGroup, cuts_are_a_split_if_no_other_link_connects_the_sides) {
    expect_group({Cut{0, 1}, Cut{0, 3}, Cut{0, 4}, Cut{2, 1}, Cut{2, 3}, Cut{2, 4}}, Kind::Split);
    expect_group({Isolate{0}, Isolate{1}}, Kind::Split);
    expect_group({Cut{0, 1}, Cut{0, 3}}, Kind::CutLinks);
    expect_group({Cut{0, 1, false}, Cut{0, 2, false}, Cut{0, 3, false}, Cut{0, 4, false}}, Kind::CutLinks);
    expect_group({Cut{0, 1}, Cut{0, 2}, Cut{0, 3}, Cut{0, 4}, Cut{1, 2}},
                 Kind::CutLinks) /* B and C are connected through D */;
}

TEST(InputGroup, loads_that_start_or_stop_together_form_a_group) {
    expect_group({Load{1, 5}, Load{2, 5}, Load{3, 20}}, Kind::StartLoads);
    expect_group({Load{1, 0}, Load{2, 0}}, Kind::StopLoads);
}

TEST(InputGroup, same_input_for_several_nodes_forms_a_group) {
    expect_group({Kill{0}, Kill{2}}, Kind::Kill, raft::NodeSet{0, 2});
    expect_group({Restart{0}, Restart{2}}, Kind::Restart, raft::NodeSet{0, 2});
    expect_group({Resume{0}, Resume{2}}, Kind::Resume, raft::NodeSet{0, 2});
    expect_group({Restart{0}, Resume{2}}, Kind::RestartAndResume, raft::NodeSet{0, 2});
    expect_group({Pause{0}, Pause{2}}, Kind::Pause, raft::NodeSet{0, 2});
    expect_group({FireTimer{0}, FireTimer{2}}, Kind::FireTimers, raft::NodeSet{0, 2});
    expect_group({Drop{1U}, Drop{2U}}, Kind::Drop);
}

TEST(InputGroup, inputs_of_different_kinds_have_no_common_name) {
    EXPECT_FALSE(is_named_group(std::vector<Input>{Kill{0}, Restart{1}}));
    EXPECT_FALSE(is_named_group(std::vector<Input>{Heal{}, Heal{}}));
    EXPECT_EQ(input_group_of(std::vector<Input>{RestoreLink{0, 1}, Kill{0}}, kNodes, {}).kind, Kind::Single);
    EXPECT_TRUE(is_named_group(std::vector<Input>{Heal{}}));
}

TEST(InputGroup, inputs_that_cannot_be_counted_have_no_common_name) {
    EXPECT_FALSE(is_named_group(std::vector<Input>{Load{1, 5}, Load{1, 9}}));
    EXPECT_FALSE(is_named_group(std::vector<Input>{Cut{0, 1}, Isolate{2}}));
    EXPECT_TRUE(is_named_group(std::vector<Input>{Load{1, 5}, Load{2, 9}}));
}

TEST(InputGroup, inputs_marked_as_same_action_belong_to_one_group) {
    const std::vector<TimedInput> inputs{{5, Kill{0}}, {5, Kill{1}, true}, {5, Heal{}}, {7, Kill{2}}};
    std::vector<std::pair<std::size_t, std::size_t>> actions;
    for_each_input_group(InputSequence(inputs), 0,
                         [&](std::size_t first, std::size_t size) { actions.emplace_back(first, size); });
    EXPECT_EQ(actions, (std::vector<std::pair<std::size_t, std::size_t>>{{0, 2}, {2, 1}, {3, 1}}));
}

TEST(InputGroup, situations_are_recognized_from_their_inputs) {
    const std::pair<Situation, Kind> situations[]{{Situation::SplitVote, Kind::SplitVote},
                                                  {Situation::KillAfterFirstCopy, Kind::KillAfterFirstCopy},
                                                  {Situation::DropInFlight, Kind::Drop},
                                                  {Situation::TwoChanges, Kind::TwoChanges}};
    int seen = 0;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        for (const int count : {3, 4, 5, 7, 9}) {
            Config config;
            config.options.nodes = static_cast<std::uint8_t>(count);
            config.seed = seed;
            config.options.extensions = {raft::Rule::BeginTermWithNoOp};
            World world = make_world(config);
            advance(world, (800 + 7 * static_cast<Time>(seed)) * kMillisecond);
            for (const auto& [situation, kind] : situations) {
                const auto inputs = inputs_for(situation, world);
                if (!inputs || inputs->size() < 2) continue;
                ++seen;
                ASSERT_TRUE(is_named_group(*inputs)) << count << " nodes, seed " << seed;
                EXPECT_EQ(input_group_of(*inputs, count, {}).kind, kind);
            }
        }
    }
    EXPECT_GT(seen, 100);
}

} // namespace
} // namespace sim::testing
