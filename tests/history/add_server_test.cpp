// A server that is added to a run does not change what has happened.
#include <gtest/gtest.h>

#include "raft/history/run.h"
#include "tests/milliseconds.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace {

TEST(AddServer, keeps_the_past_of_all_nodes_and_clients) {
    for (std::uint64_t seed = 1; seed <= tests::run_count(50, 200) && !HasFailure(); ++seed) {
        const sim::testing::VariedRun varied = sim::testing::varied_run(seed);
        if (varied.config.options.nodes == raft::kMaxNodes) continue;
        history::Run run(varied.config, varied.inputs);
        const sim::World before = run.at(varied.moment);
        run.add_server(0);
        EXPECT_EQ(run.known_until(0), varied.moment);
        const sim::World& after = run.at(varied.moment);
        ASSERT_EQ(after.node_count(), before.node_count() + 1);
        EXPECT_EQ(after.network.next_id(), before.network.next_id()) << "seed " << seed;
        for (const sim::Server& server : before.servers) {
            EXPECT_EQ(after.servers[server.node.id].disk, server.disk) << "seed " << seed;
            EXPECT_EQ(after.servers[server.node.id].timer_due, server.timer_due) << "seed " << seed;
        }
        for (const sim::Client& client : before.clients)
            EXPECT_EQ(sim::find_client(after, client.id)->ended, client.ended) << "seed " << seed;
    }
}

TEST(AddServer, can_join_on_the_side_of_the_leader) {
    sim::Config config;
    config.options.nodes = 3;
    history::Run run(config, {{0, sim::FireTimer{1}}, {100 * kMs, sim::Partition{{0, 1, 1}}}});
    run.at(200 * kMs);
    run.add_server(1);
    const history::BranchId branch = run.record({0, 200 * kMs}, sim::ChangeMembers{raft::NodeSet::first(4)});
    const sim::World& world = run.at({branch, 900 * kMs});
    EXPECT_EQ(world.servers[3].node.configuration.members, raft::NodeSet::first(4));
    EXPECT_EQ(world.config.spare_servers, 0) << "clients may ask it now";
}

} // namespace
