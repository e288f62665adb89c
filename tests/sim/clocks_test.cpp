// Clocks that run at different speeds, and the leases that are measured by them.
#include "raft/sim/lease.h"
#include "raft/step_check/transitions.h"
#include "tests/milliseconds.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

Config lease_config() {
    Config config;
    config.options.nodes = 3;
    config.options.extensions = raft::RuleSet{raft::Rule::DisregardCandidates, raft::Rule::ReadByLease};
    return config;
}

TEST(Clocks, slower_clock_stretches_timers_and_keeps_their_progress) {
    Config config;
    config.options.nodes = 3;
    WatchedWorld watched(config);
    watched.elect(A);
    const auto remaining = [&] { return watched.world.servers[A].timer_due - watched.world.now; };
    const Time before = remaining();
    ASSERT_GT(before, 0);
    watched.apply(SetClock{A, 50});
    EXPECT_EQ(remaining(), 2 * before);
    watched.advance(remaining());
    EXPECT_EQ(remaining(), 100 * kMs) << "the next heartbeat";
    watched.apply(SetClock{A, 100});
    EXPECT_EQ(remaining(), 50 * kMs);
}

TEST(Leases, last_while_a_majority_responds_and_expire_before_another_election) {
    WatchedWorld watched(lease_config());
    watched.elect(A);
    watched.advance(300 * kMs);
    EXPECT_TRUE(has_lease(watched.world, A));
    watched.apply(Isolate{A});
    const Time remaining_lease = lease_expiry(watched.world, A) - watched.world.now;
    EXPECT_GT(remaining_lease, 0);
    EXPECT_LT(remaining_lease, watched.world.config.timing.election.min);
    watched.advance(remaining_lease);
    EXPECT_FALSE(has_lease(watched.world, A));
}

TEST(Leases, restarted_node_assumes_that_it_promised_not_to_vote) {
    WatchedWorld watched(lease_config());
    watched.elect(A);
    watched.advance(300 * kMs);
    watched.apply(Kill{B});
    watched.apply(Restart{B});
    ASSERT_EQ(watched.node(B).leader, raft::kNobody);
    EXPECT_TRUE(has_lease(watched.world, B));
    watched.apply(Isolate{B});
    watched.advance(149 * kMs);
    EXPECT_TRUE(has_lease(watched.world, B));
    watched.advance(kMs);
    EXPECT_FALSE(has_lease(watched.world, B));
}

TEST(Leases, are_revoked_by_a_timing_change_or_manual_mode) {
    for (const Input& input : {Input(SetTiming{{.heartbeat = 40 * kMs}}), Input(SetTimeMode{TimeMode::Manual})}) {
        WatchedWorld watched(lease_config());
        watched.elect(A);
        watched.advance(300 * kMs);
        ASSERT_TRUE(has_lease(watched.world, A));
        watched.apply(input);
        EXPECT_FALSE(has_lease(watched.world, A));
    }
}

} // namespace
} // namespace sim::testing
