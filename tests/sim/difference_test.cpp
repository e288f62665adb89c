// How two worlds of the same cluster are compared.
#include "raft/sim/difference.h"

#include "raft/history/run.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

std::vector<Target> targets_in(const World& world) {
    std::vector<Target> targets;
    for (int i = 0; i < world.node_count(); ++i) {
        const auto node = static_cast<NodeId>(i);
        targets.emplace_back(NodeTarget{node});
        for (int j = i + 1; j < world.node_count(); ++j)
            targets.emplace_back(LinkTarget{node, static_cast<NodeId>(j)});
        for (raft::Index index = 1; index <= world.servers[node].node.log.last_index(); ++index)
            targets.emplace_back(EntryTarget{node, index});
    }
    for (const InFlight* message : world.network.in_flight())
        targets.emplace_back(MessageTarget{message->id});
    for (const Client& client : world.clients)
        targets.emplace_back(ClientTarget{client.id});
    return targets;
}

World world_with_leader() {
    World world = make_world(config_for(3));
    advance(world, kSecond);
    return world;
}

TEST(Difference, world_does_not_differ_from_itself) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        Random random(seed);
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        const World world = run.at(random.between(0, kScenarioLength));
        for (const Target& target : targets_in(world))
            EXPECT_FALSE(differs(world, world, target)) << seed;
    }
}

TEST(Difference, stopping_a_node_changes_only_that_node) {
    const World base = world_with_leader();
    World other = base;
    apply(other, Kill{B});
    EXPECT_TRUE(differs(base, other, NodeTarget{B}));
    EXPECT_TRUE(differs(other, base, NodeTarget{B}));
    EXPECT_FALSE(differs(base, other, NodeTarget{A}));
    EXPECT_FALSE(differs(base, other, LinkTarget{A, B}));
}

TEST(Difference, cutting_one_direction_changes_only_that_link) {
    const World base = world_with_leader();
    World other = base;
    apply(other, Cut{B, A, false});
    EXPECT_TRUE(differs(base, other, LinkTarget{A, B}));
    EXPECT_FALSE(differs(base, other, LinkTarget{A, C}));
    EXPECT_FALSE(differs(base, other, NodeTarget{A}));
}

TEST(Difference, request_changes_the_client_then_messages_then_entries) {
    const World base = world_with_leader();
    World other = base;
    apply(other, Request{1, std::nullopt, {raft::Op::Set, 5}});
    EXPECT_TRUE(differs(other, base, ClientTarget{1}));
    ASSERT_GT(other.network.in_flight_count(), base.network.in_flight_count());
    int new_messages = 0;
    for (const InFlight* message : other.network.in_flight())
        new_messages += differs(other, base, MessageTarget{message->id}) ? 1 : 0;
    EXPECT_EQ(new_messages, 1);
    World later = base;
    advance(later, 2 * kSecond);
    advance(other, 2 * kSecond);
    for (const NodeId node : {A, B, C}) {
        EXPECT_TRUE(differs(other, later, EntryTarget{node, 1}));
        EXPECT_TRUE(differs(other, later, NodeTarget{node})) << "its value differs";
    }
}

// A request that is lost at a stopped node leaves the cluster unchanged, but shifts the ids of all later messages.
TEST(Difference, message_ids_are_not_compared) {
    history::Run run(config_for(3), {{500 * kMs, Kill{C}}, {600 * kMs, FireTimer{A}}});
    run.at(2 * kSecond);
    const history::BranchId other = run.fork({0, kSecond}, {{kSecond, Request{1, C, {raft::Op::Get, 0}}}});
    int compared = 0;
    for (Time at = kSecond + 50 * kMs; at < kSecond + 450 * kMs; at += kMs) {
        const World original = run.at(at);
        const World forked = run.at(history::BranchTime{other, at});
        for (const InFlight* message : original.network.in_flight()) {
            EXPECT_FALSE(differs(original, forked, MessageTarget{message->id}));
            const InFlight* same_id = forked.network.find(message->id);
            EXPECT_TRUE(same_id == nullptr || same_id->message != message->message);
            ++compared;
        }
    }
    EXPECT_GT(compared, 0);
}

} // namespace
} // namespace sim::testing
