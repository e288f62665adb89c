// A client retries when its wait is over, however many clients are waiting.
#include "raft/sim/client.h"

#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

Time earliest_retry(const World& world) {
    Time earliest = kNever;
    for (const Client& client : world.clients)
        earliest = std::min(earliest, client.retry_at);
    return earliest;
}

// Some clients get replies, some are redirected, and some hear nothing. The next retry is always the earliest of all.
TEST(RetryQueue, next_is_the_earliest_of_all_clients) {
    Config config = config_for(5);
    config.timing.latency = {1 * kMillisecond, 200 * kMillisecond};
    WatchedWorld world(config);
    world.apply(Loss{30, {}, {}});
    int retries = 0;
    for (int i = 0; i < 2000; ++i) {
        const auto client = static_cast<raft::ClientId>(1 + i * 7 % 40);
        if (i % 10 == 0) world.apply(Request{client, {}, {raft::Op::Add, 1}});
        if (i == 1000) world.apply(Kill{A});
        ASSERT_EQ(world.world.retries.next_due(), earliest_retry(world.world));
        if (next_due(world.world) != kNever) world.advance(next_due(world.world) - world.world.now);
        retries += static_cast<int>(world.events_named("client_retries").size());
        world.take_events();
    }
    EXPECT_GT(retries, 50);
}

TEST(RetryQueue, clients_due_at_the_same_time_are_ordered_by_id) {
    WatchedWorld world(config_for(3));
    world.apply(Loss{100, {}, {}});
    for (const raft::ClientId client : {3, 1, 2})
        world.apply(Request{client, A, {raft::Op::Add, 1}});
    world.take_events();
    world.advance(kSecond);
    std::vector<raft::ClientId> order;
    for (const ObservedEvent& event : world.events_named("client_retries"))
        order.push_back(event.client);
    ASSERT_GE(order.size(), 3U);
    EXPECT_EQ(std::vector(order.begin(), order.begin() + 3), (std::vector<raft::ClientId>{1, 2, 3}));
}

} // namespace
} // namespace sim::testing
