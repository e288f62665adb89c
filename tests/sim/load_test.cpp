// A steady load: a client repeats a request at a fixed rate, one request at a time (§8).
#include "raft/sim/world.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

const raft::Command kAddOne{raft::Op::Add, 1};

// Fast enough for one client to send a hundred requests per second.
Config fast_config(int nodes) {
    Config config = config_for(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    config.timing.latency = {500, 1000};
    return config;
}

TEST(Load, sends_requests_at_exactly_its_rate) {
    for (const int rate : {1, 7, 50, 100}) {
        WatchedWorld world(fast_config(3));
        world.elect(A);
        const Time since = world.world.now;
        world.apply(Load{1, static_cast<std::uint16_t>(rate), {}, kAddOne});
        world.advance(10 * kSecond - 1);
        const std::vector<ObservedEvent> requests = world.events_named("client_asks");
        ASSERT_EQ(requests.size(), static_cast<std::size_t>(10 * rate));
        for (std::size_t i = 0; i < requests.size(); ++i) {
            const Time expected_offset = static_cast<Time>(i) * kSecond / rate;
            ASSERT_LE(requests[i].at - since - expected_offset, 1) << rate;
            ASSERT_GE(requests[i].at - since - expected_offset, 0) << rate;
        }
        world.advance(100 * kMillisecond);
        EXPECT_GE(world.node(A).machine.value, 10 * rate);
    }
}

TEST(Load, stops_on_request_and_its_last_request_is_answered) {
    WatchedWorld world(fast_config(3));
    world.elect(A);
    world.apply(Load{1, 10, {}, kAddOne});
    EXPECT_FALSE(has_effect(world.world, Load{1, 10, {}, kAddOne}));
    EXPECT_TRUE(has_effect(world.world, Load{1, 11, {}, kAddOne}));
    world.advance(kSecond);
    ASSERT_EQ(world.client(1).state, Client::State::Waiting) << "the eleventh has just been sent";
    world.apply(Load{1, 0});
    world.take_events();
    world.advance(5 * kSecond);
    EXPECT_TRUE(world.events_named("client_asks").empty());
    EXPECT_EQ(world.client(1).state, Client::State::Done);
    EXPECT_EQ(world.node(A).machine.value, 11);
    EXPECT_FALSE(has_effect(world.world, Load{1, 0}));
    EXPECT_FALSE(has_effect(world.world, Load{2, 0}));
}

// Requests that the cluster cannot keep up with are counted, not stored.
TEST(Load, waits_without_a_majority_and_catches_up_afterwards) {
    WatchedWorld world(fast_config(3));
    world.elect(A);
    world.apply(Load{1, 20, {}, kAddOne});
    world.advance(kSecond);
    world.apply(Pause{B});
    world.apply(Pause{C});
    world.advance(2 * kSecond);
    EXPECT_EQ(world.client(1).state, Client::State::Waiting);
    EXPECT_GE(world.client(1).load.backlog(world.world.now), 35U);
    EXPECT_TRUE(world.client(1).queued.empty());
    world.apply(Resume{B});
    world.apply(Resume{C});
    world.advance(7 * kSecond - 1);
    EXPECT_EQ(world.client(1).load.backlog(world.world.now), 0U);
    EXPECT_EQ(world.events_named("client_asks").size(), 200U) << "as many as without the pause";
}

TEST(Load, survives_a_leader_crash_and_each_request_takes_effect_once) {
    WatchedWorld world(fast_config(3));
    world.elect(A);
    world.apply(Load{1, 20, {}, kAddOne});
    world.advance(kSecond);
    world.apply(Kill{A});
    world.advance(3 * kSecond);
    world.apply(Restart{A});
    world.advance(kSecond);
    world.apply(Load{1, 0});
    world.advance(2 * kSecond);
    const Client& client = world.client(1);
    ASSERT_EQ(client.state, Client::State::Done);
    EXPECT_GE(client.request, 100U);
    for (const NodeId node : {A, B, C})
        EXPECT_EQ(world.node(node).machine.value, client.request);
}

TEST(Load, user_request_goes_first_and_then_the_load_continues) {
    WatchedWorld world(fast_config(3));
    world.elect(A);
    world.apply(Load{1, 1, {}, kAddOne});
    world.apply(Request{1, {}, {raft::Op::Set, 100}});
    world.advance(kSecond / 2);
    EXPECT_EQ(world.node(A).machine.value, 100);
    EXPECT_EQ(world.client(1).recent.past.front().command, kAddOne);
    world.advance(kSecond);
    EXPECT_EQ(world.node(A).machine.value, 101);
    EXPECT_EQ(free_client(world.world), 2U) << "a client with a load is never free";
}

TEST(Load, in_manual_mode_sends_no_requests) {
    Config config = fast_config(1);
    config.time_mode = TimeMode::Manual;
    WatchedWorld world(config);
    world.apply(FireTimer{A});
    world.apply(Load{1, 1000, {}, kAddOne});
    world.advance(kSecond);
    EXPECT_TRUE(world.events_named("client_asks").empty());
    EXPECT_EQ(world.client(1).load.backlog(world.world.now), 1U) << "time is frozen";
    for (const MessageId message : {1, 3}) {
        ASSERT_TRUE(has_effect(world.world, Retry{1}));
        world.apply(Retry{1});
        world.apply(Deliver{message});
        world.apply(Deliver{message + 1});
        ASSERT_EQ(world.client(1).state, Client::State::Done);
    }
    EXPECT_EQ(world.events_named("client_asks").size(), 2U);
    EXPECT_EQ(world.node(A).machine.value, 2);
}

// Apart from the logs, a world is no larger after an hour of load than after a second.
TEST(Load, client_does_not_grow_during_an_hour) {
    WatchedWorld world(fast_config(1));
    world.apply(FireTimer{A});
    apply(world.world, Load{1, 10, {}, kAddOne});
    advance(world.world, 3600 * kSecond);
    EXPECT_EQ(world.client(1).request, 36'000U + 1);
    EXPECT_TRUE(world.client(1).queued.empty());
    EXPECT_LE(world.node(A).pending_requests.size(), 1U);
}

} // namespace

TEST(FreeClient, is_found_even_if_the_highest_id_is_in_use) {
    WatchedWorld world(fast_config(1));
    world.apply(Load{kMaxClientId, 1, {}, kAddOne});
    EXPECT_EQ(free_client(world.world), 1U);
    EXPECT_EQ(free_clients(world.world, 2000).size(), kMaxClientId - 1U);
}
} // namespace sim::testing
