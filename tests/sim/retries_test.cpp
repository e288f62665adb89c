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

TEST(Retries, can_be_turned_off_so_that_the_write_of_a_minority_stays_lost) {
    const auto final_value = [](bool retries) {
        World world = make_world({});
        apply(world, FireTimer{0});
        advance(world, 100 * kMillisecond);
        apply(world, Partition{{0, 0, 1, 1, 1}});
        apply(world, Request{1, std::nullopt, {raft::Op::Set, 3}, retries});
        apply(world, FireTimer{2});
        advance(world, 200 * kMillisecond);
        apply(world, Request{2, 2, {raft::Op::Set, 8}});
        advance(world, 2 * kSecond);
        apply(world, Heal{});
        advance(world, 4 * kSecond);
        EXPECT_EQ(find_client(world, 1)->state, retries ? Client::State::Done : Client::State::Unknown);
        return world.servers[0].node.machine.value;
    };
    EXPECT_EQ(final_value(true), 3);
    EXPECT_EQ(final_value(false), 8);
}

} // namespace
} // namespace sim::testing
