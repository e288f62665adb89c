// Checks that applying the inputs for each situation creates that situation.
#include "raft/sim/situations.h"

#include <algorithm>

#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

World settled_world(int nodes, std::uint64_t seed = 3) {
    Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.seed = seed;
    World world = make_world(config);
    advance(world, 900 * kMs);
    return world;
}

void apply_all(World& world, const std::vector<Input>& inputs) {
    for (const Input& input : inputs) {
        ASSERT_TRUE(valid(world, input));
        ASSERT_TRUE(has_effect(world, input)) << "every input of a situation has an effect";
        apply(world, input);
    }
}

// Expects that the inputs create at least two candidates in one term, and that this term never gets a leader.
void expect_split(World world, const std::vector<Input>& inputs) {
    const int nodes = world.node_count();
    apply_all(world, inputs);
    raft::Term term = 0;
    for (const Server& server : world.servers) {
        if (server.up && server.node.role == raft::Role::Candidate) term = std::max(term, server.node.current_term);
    }
    ASSERT_GT(term, 0U);
    const auto candidates = std::ranges::count_if(world.servers, [&](const Server& server) {
        return server.up && server.node.current_term == term && server.node.role == raft::Role::Candidate;
    });
    EXPECT_GE(candidates, 2);
    bool elected = false;
    const auto listener = [&](const World&, const TraceEvent& event) {
        const auto* acted = std::get_if<NodeActed>(&event.payload);
        if (acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader && acted->event.term == term) {
            elected = true;
        }
    };
    advance(world, world.now + 3 * kSecond, listener);
    EXPECT_FALSE(elected) << "of " << nodes;
}

TEST(SplitVote, is_not_offered_with_pre_vote) {
    Config config;
    config.options.extensions.insert(raft::Rule::PreVote);
    World world = make_world(config);
    advance(world, 900 * kMs);
    EXPECT_FALSE(inputs_for(Situation::SplitVote, world));
}

TEST(SplitVote, involves_only_members) {
    Config config;
    config.options.initial_members = {2, 3, 4};
    World world = make_world(config);
    advance(world, 900 * kMs);
    const auto inputs = inputs_for(Situation::SplitVote, world);
    ASSERT_TRUE(inputs);
    expect_split(world, *inputs);
}

TEST(SplitVote, works_in_a_healthy_cluster) {
    for (int nodes = 3; nodes <= 9; ++nodes) {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            const World world = settled_world(nodes, seed);
            const auto inputs = inputs_for(Situation::SplitVote, world);
            ASSERT_TRUE(inputs) << nodes << " nodes, seed " << seed;
            expect_split(world, *inputs);
        }
    }
}

TEST(SplitVote, leaves_the_leader_alive_if_the_others_are_enough) {
    const World world = settled_world(5);
    const auto inputs = inputs_for(Situation::SplitVote, world).value();
    EXPECT_TRUE(std::ranges::none_of(inputs, [](const Input& input) { return std::holds_alternative<Kill>(input); }));
}

TEST(SplitVote, with_two_nodes_needs_a_cluster_without_a_leader) {
    EXPECT_FALSE(inputs_for(Situation::SplitVote, settled_world(2))) << "the leader would vote for the other one";
    Config config;
    config.options.nodes = 2;
    const World fresh = make_world(config);
    expect_split(fresh, inputs_for(Situation::SplitVote, fresh).value());
}

TEST(SplitVote, is_impossible_with_one_node_or_without_a_majority) {
    EXPECT_FALSE(inputs_for(Situation::SplitVote, settled_world(1)));
    World world = settled_world(5);
    for (const NodeId node : {A, B, C})
        apply(world, Kill{node});
    EXPECT_FALSE(inputs_for(Situation::SplitVote, world));
}

TEST(SplitVote, works_in_random_worlds) {
    int found = 0;
    for (std::uint64_t seed = 1; seed <= 150; ++seed) {
        const World world = play(random_scenario(seed), 2 * kSecond);
        const auto inputs = inputs_for(Situation::SplitVote, world);
        if (!inputs) continue;
        ++found;
        expect_split(world, *inputs);
    }
    EXPECT_GT(found, 20);
}

void expect_one_copy(World world, const std::vector<Input>& inputs) {
    const auto* kill = std::get_if<Kill>(&inputs.back());
    ASSERT_NE(kill, nullptr);
    const NodeId leader = kill->node;
    apply_all(world, inputs);
    EXPECT_FALSE(world.servers[leader].up);
    const raft::Log& log = world.servers[leader].disk.log;
    const raft::Index index = log.last_index();
    int copies = 0;
    for (int i = 0; i < world.node_count(); ++i) {
        const Server& server = world.servers[static_cast<std::size_t>(i)];
        if (i == leader) continue;
        if (server.node.log.last_index() >= index && server.node.log.term_at(index) == log.last_term()) ++copies;
        EXPECT_LT(server.node.commit_index, index);
    }
    EXPECT_EQ(copies, 1);
    for (const InFlight* message : world.network.in_flight()) {
        const auto* append = std::get_if<raft::AppendEntries>(&message->message.body);
        if (append == nullptr || message->message.from != leader || message->lost) continue;
        EXPECT_LT(append->prev_log_index + append->entries.size(), index) << "another copy is in flight";
    }
}

TEST(KillAfterFirstCopy, works_in_a_healthy_cluster) {
    for (int nodes = 2; nodes <= 9; ++nodes) {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            const World world = settled_world(nodes, seed);
            const auto inputs = inputs_for(Situation::KillAfterFirstCopy, world);
            ASSERT_TRUE(inputs) << nodes << " nodes, seed " << seed;
            expect_one_copy(world, *inputs);
        }
    }
}

TEST(KillAfterFirstCopy, uses_an_existing_unreplicated_entry) {
    World world = settled_world(5);
    apply(world, Request{1, std::nullopt, {raft::Op::Set, 42}});
    apply(world, Deliver{world.network.next_id() - 1});
    const auto inputs = inputs_for(Situation::KillAfterFirstCopy, world).value();
    EXPECT_TRUE(
        std::ranges::none_of(inputs, [](const Input& input) { return std::holds_alternative<Request>(input); }));
    expect_one_copy(world, inputs);
}

TEST(KillAfterFirstCopy, is_impossible_without_a_leader_or_a_reachable_follower) {
    EXPECT_FALSE(inputs_for(Situation::KillAfterFirstCopy, settled_world(1)));
    World world = settled_world(5);
    apply(world, Kill{*current_leader(world)});
    EXPECT_FALSE(inputs_for(Situation::KillAfterFirstCopy, world));
    World isolated = settled_world(3);
    apply(isolated, Isolate{*current_leader(isolated)});
    EXPECT_FALSE(inputs_for(Situation::KillAfterFirstCopy, isolated));
}

TEST(DropInFlight, leaves_nothing_in_flight) {
    World world = settled_world(5);
    apply(world, FireTimer{*current_leader(world)});
    ASSERT_GT(world.network.in_flight_count(), 0U);
    const auto inputs = inputs_for(Situation::DropInFlight, world).value();
    apply_all(world, inputs);
    EXPECT_EQ(world.network.in_flight_count(), 0U);
    EXPECT_FALSE(inputs_for(Situation::DropInFlight, world));
}

// Each change is either an entry in its leader's log or pending until the leader may start it.
TEST(TwoChanges, two_leaders_each_start_a_membership_change) {
    for (int nodes = 3; nodes <= 9; ++nodes) {
        World world = settled_world(nodes);
        apply(world, Request{1, std::nullopt, {raft::Op::Set, 42}});
        advance(world, 1200 * kMs);
        const NodeId old_leader = *current_leader(world);
        const auto inputs = inputs_for(Situation::TwoChanges, world);
        ASSERT_TRUE(inputs) << nodes;
        apply_all(world, *inputs);
        const NodeId new_leader = *current_leader(world);
        EXPECT_NE(new_leader, old_leader);
        const raft::Node& old_node = world.servers[old_leader].node;
        EXPECT_EQ(old_node.role, raft::Role::Leader);
        EXPECT_EQ(old_node.configuration.members.size(), nodes - 1);
        EXPECT_FALSE(world.servers[new_leader].node.target_members.contains(old_leader));
        EXPECT_EQ(world.servers[new_leader].node.target_members.size(), nodes - 1);
    }
}

TEST(TwoChanges, requires_a_committed_entry_of_the_leaders_term) {
    EXPECT_FALSE(inputs_for(Situation::TwoChanges, settled_world(5)));
}

TEST(Situations, computing_inputs_does_not_change_the_world) {
    const World world = settled_world(5);
    const World before = world;
    for (const Situation situation : {Situation::SplitVote, Situation::KillAfterFirstCopy, Situation::DropInFlight,
                                      Situation::TwoChanges, Situation::RemoveTwoAtOnce})
        inputs_for(situation, world);
    EXPECT_EQ(world, before);
}

} // namespace
} // namespace sim::testing
