// Clients send requests, wait, follow redirects, retry, and record the outcome (§8).
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

using State = Client::State;

raft::Command set(std::int64_t number) {
    return {raft::Op::Set, number};
}
raft::Command add(std::int64_t number) {
    return {raft::Op::Add, number};
}

TEST(Client, request_to_the_leader_is_answered_with_the_result) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Request{1, std::nullopt, set(5)});
    EXPECT_EQ(world.client(1).target, A);
    EXPECT_EQ(world.client(1).state, State::Waiting);
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
    EXPECT_EQ(world.client(1).result, 5);
    EXPECT_EQ(world.client(1).attempts, 1);
    EXPECT_GT(world.client(1).ended, world.client(1).since);
    EXPECT_EQ(world.client(1).retry_at, kNever);
}

TEST(Client, request_to_a_follower_is_redirected_to_the_leader) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Request{1, C, set(5)});
    world.advance(kSecond);
    ASSERT_EQ(world.events_named("client_redirected").size(), 1U);
    EXPECT_EQ(world.events_named("client_redirected")[0].to, A);
    EXPECT_EQ(world.client(1).state, State::Done);
}

TEST(Client, gives_up_its_outstanding_request_for_one_that_does_not_wait) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Kill{C});
    world.apply(Request{.client = 1, .to = C, .command = set(5), .waits = false});
    EXPECT_TRUE(world.events_named("client_unknown").empty());
    world.apply(Request{.client = 1, .to = A, .command = add(2), .waits = false});
    EXPECT_EQ(world.events_named("client_unknown").size(), 1U);
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
    EXPECT_EQ(world.client(1).result, 2);
}

TEST(Client, retries_until_there_is_a_leader) {
    WatchedWorld world(config_for(3));
    world.apply(Request{1, B, set(5)});
    world.advance(2 * kSecond);
    EXPECT_FALSE(world.events_named("client_retries").empty());
    EXPECT_EQ(world.client(1).state, State::Done);
}

// Queued requests add nothing to the cost of copying a world.
TEST(RequestQueue, copies_share_queued_requests) {
    WatchedWorld world(config_for(3));
    for (int i = 0; i < 1000; ++i)
        world.apply(Request{1, A, add(i)});
    const World copy = world.world;
    const RequestQueue& before = copy.clients[0].queued;
    ASSERT_EQ(before.size(), 999U);
    world.apply(Request{1, A, add(1000)});
    world.advance(2 * kSecond);
    const RequestQueue& after = world.client(1).queued;
    EXPECT_LT(after.size(), 999U);
    EXPECT_EQ(after.shared_list(), before.shared_list());
    EXPECT_EQ(before.front().command, add(1)) << "and what a copy sees never changes";
    EXPECT_EQ(before.requests().back().command, add(999));
}

TEST(RequestQueue, diverging_copies_stay_independent) {
    RequestQueue original;
    original.push_back({1, A, add(1)});
    original.push_back({1, A, add(2)});
    RequestQueue fork = original;
    original.push_back({1, A, add(3)});
    fork.pop_front();
    fork.push_back({1, A, add(4)});
    ASSERT_EQ(original.size(), 3U);
    ASSERT_EQ(fork.size(), 2U);
    EXPECT_EQ(original.requests()[2].command, add(3));
    EXPECT_EQ(fork.requests()[0].command, add(2));
    EXPECT_EQ(fork.requests()[1].command, add(4));
    EXPECT_NE(original, fork);
}

TEST(RequestQueue, copy_that_appends_the_same_request_keeps_sharing_memory) {
    RequestQueue original;
    original.push_back({1, A, add(1)});
    RequestQueue copy = original;
    original.push_back({1, A, add(2)});
    copy.push_back({1, A, add(2)});
    EXPECT_EQ(original, copy);
    EXPECT_EQ(original.shared_list(), copy.shared_list());
}

TEST(Client, second_request_waits_for_the_first_to_end) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Request{1, A, set(5)});
    world.apply(Request{1, A, add(2)});
    world.apply(Request{1, A, add(3)});
    EXPECT_EQ(world.client(1).request, 1U);
    EXPECT_EQ(world.client(1).queued.size(), 2U);
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).request, 3U);
    EXPECT_TRUE(world.client(1).queued.empty());
    EXPECT_EQ(world.client(1).result, 10);
    EXPECT_EQ(world.events_named("client_asks").size(), 3U);
    EXPECT_EQ(world.events_named("client_done").size(), 3U);
}

TEST(Client, several_clients_work_concurrently) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    for (const raft::ClientId id : {7U, 3U, 5U})
        world.apply(Request{id, A, add(1)});
    world.advance(kSecond);
    ASSERT_EQ(world.world.clients.size(), 3U);
    EXPECT_TRUE(std::ranges::is_sorted(world.world.clients, {}, &Client::id));
    for (const Client& client : world.world.clients)
        EXPECT_EQ(client.state, State::Done);
    EXPECT_EQ(world.node(A).machine.value, 3);
    EXPECT_EQ(find_client(world.world, 4), nullptr);
}

TEST(Client, lost_request_to_a_pinned_node_is_resent_to_the_same_node) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Loss{100, {}, {}});
    world.apply(Request{1, A, set(5)});
    world.apply(Loss{0, {}, {}});
    world.advance(kAnswerTimeout + 200 * kMillisecond);
    ASSERT_EQ(world.events_named("client_retries").size(), 1U);
    EXPECT_EQ(world.events_named("client_retries")[0].to, A);
    EXPECT_EQ(world.client(1).state, State::Done);
}

TEST(Client, retry_after_a_lost_answer_is_not_applied_twice) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Request{1, A, add(5)});
    world.advance(30 * kMillisecond);
    world.apply(Loss{100, {}, {}}); // the reply will be lost, like everything else for a while
    world.advance(60 * kMillisecond);
    world.apply(Loss{0, {}, {}});
    world.advance(2 * kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
    EXPECT_EQ(world.client(1).result, 5);
    for (NodeId id = 0; id < 3; ++id) {
        EXPECT_EQ(world.node(id).machine.value, 5);
        EXPECT_EQ(world.node(id).log.last_index(), 1U);
    }
}

TEST(Client, tries_another_node_when_the_leader_dies) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Request{1, std::nullopt, add(5)});
    world.advance(30 * kMillisecond); // A has appended and sent it, but no reply is back yet
    world.apply(Kill{A});
    world.advance(5 * kSecond);
    EXPECT_NE(world.client(1).target, A);
    EXPECT_EQ(world.client(1).state, State::Done)
        << "although an entry of an earlier term is not committed by counting";
    EXPECT_EQ(world.client(1).result, 5);
    EXPECT_EQ(world.client(1).request, 1U);
    for (const NodeId id : {B, C})
        EXPECT_EQ(world.node(id).machine.value, 5);
}

TEST(Client, keeps_retrying_the_pinned_node_while_it_is_stopped) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Kill{A});
    world.apply(Request{1, A, add(5)});
    world.advance(3 * kSecond);
    EXPECT_GE(world.events_named("client_retries").size(), 4U);
    for (const ObservedEvent& retry : world.events_named("client_retries"))
        EXPECT_EQ(retry.to, A);
    EXPECT_EQ(world.client(1).state, State::Waiting);
    world.apply(Restart{A});
    world.advance(2 * kSecond);
    EXPECT_EQ(world.client(1).state, State::Done) << "A redirects it to the leader";
}

// No request is answered, so a client does not learn who leads.
TEST(Client, timeout_makes_it_try_a_random_other_node) {
    std::vector<NodeId> targets;
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        WatchedWorld world(config_for(3, seed));
        world.elect(A);
        world.apply(Loss{100, {}, {}});
        world.apply(Request{1, std::nullopt, set(5)});
        world.advance(kAnswerTimeout);
        const auto retries = world.events_named("client_retries");
        ASSERT_EQ(retries.size(), 1U);
        targets.push_back(retries[0].to);
    }
    EXPECT_EQ(std::ranges::count(targets, A), 0) << "not the one that was silent";
    EXPECT_GT(std::ranges::count(targets, B), 0);
    EXPECT_GT(std::ranges::count(targets, C), 0);
}

TEST(Client, backoffs_and_redirects_do_not_count_as_attempts) {
    WatchedWorld world(config_for(3));
    world.apply(Kill{B});
    world.apply(Kill{C});
    world.apply(Request{1, A, set(5)}); // A answers each time that it knows no leader
    world.advance(2 * kMaxAttempts * (kNoLeaderBackoff + 40 * kMillisecond));
    EXPECT_GT(world.events_named("client_retries").size(), static_cast<std::size_t>(kMaxAttempts));
    EXPECT_EQ(world.client(1).state, State::Waiting);
    EXPECT_EQ(world.client(1).attempts, 1);
    world.apply(Restart{B});
    world.advance(2 * kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
}

TEST(Client, outcome_is_unknown_if_the_pinned_node_loses_the_entry_to_a_newer_leader) {
    WatchedWorld world(config_for(5));
    world.elect(A);
    world.apply(Isolate{A});
    world.apply(Request{1, A, set(3)});
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, State::Waiting);
    world.apply(Request{2, std::nullopt, set(8)});
    world.advance(kSecond);
    world.apply(Heal{});
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, State::Unknown);
    EXPECT_EQ(world.events_named("client_unknown").size(), 1U);
    EXPECT_EQ(world.client(2).state, State::Done);
}

// Leader A is isolated with the client's request. C is elected and commits another entry, which then replaces A's.
WatchedWorld world_where_leader_lost_entry(Request request) {
    Config config = config_for(3);
    config.timing.election = {10 * kSecond, 20 * kSecond}; // no election without an input
    WatchedWorld world(config);
    world.elect(A);
    world.apply(Isolate{A});
    world.apply(request);
    world.apply(FireTimer{C});
    world.advance(60 * kMillisecond);
    world.apply(Request{2, C, set(8)});
    world.advance(150 * kMillisecond);
    EXPECT_EQ(world.client(2).state, State::Done);
    world.apply(Heal{});
    world.advance(150 * kMillisecond);
    return world;
}

TEST(Client, lost_request_is_resent_to_the_new_leader_with_the_same_number) {
    WatchedWorld world = world_where_leader_lost_entry({1, std::nullopt, add(3)});
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
    EXPECT_EQ(world.client(1).request, 1U);
    EXPECT_EQ(world.client(1).attempts, 1) << "every node answered";
    EXPECT_EQ(world.client(1).result, 11);
    for (NodeId id = 0; id < 3; ++id)
        EXPECT_EQ(world.node(id).machine.value, 11);
}

// A accepts the request and loses it. By the time A reports that, the client has moved on to C, which keeps it.
TEST(Client, ignores_a_loss_reported_by_a_previous_target) {
    Config config = config_for(5);
    config.timing.election = {10 * kSecond, 20 * kSecond}; // no election without an input
    WatchedWorld world(config);
    world.elect(A);
    world.apply(Isolate{A});
    world.apply(Request{1, std::nullopt, add(3)});
    world.apply(FireTimer{C});
    world.advance(60 * kMillisecond);
    ASSERT_EQ(world.node(A).log.last_index(), 1U);
    ASSERT_EQ(world.node(C).role, raft::Role::Leader);
    world.apply(Request{2, C, add(8)});

    // A learns of the new term from the others' replies, but receives none of C's entries.
    world.apply(Heal{});
    world.apply(Cut{C, A, false});
    while (world.client(1).target != C)
        world.advance(10 * kMillisecond);
    world.advance(20 * kMillisecond);
    ASSERT_EQ(world.node(C).log.last_index(), 2U);
    ASSERT_EQ(world.client(1).state, State::Waiting);

    // Before C can commit it, A hears of C's log and loses its own entry.
    world.apply(Partition{.group = {1, 2, 1, 2, 2}});
    world.advance(120 * kMillisecond);
    ASSERT_EQ(world.node(A).log, world.node(C).log);
    ASSERT_EQ(world.node(C).commit_index, 1U);
    EXPECT_EQ(world.client(1).state, State::Waiting) << "C still has it";
    world.apply(Heal{});
    world.advance(kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
    EXPECT_EQ(world.client(1).result, 11);
}

TEST(Client, without_any_answer_gives_up_with_an_unknown_outcome) {
    WatchedWorld world(config_for(3));
    for (NodeId id = 0; id < 3; ++id)
        world.apply(Kill{id});
    world.apply(Request{1, A, set(5)});
    world.apply(Request{1, A, set(6)});
    world.advance(kMaxAttempts * kAnswerTimeout);
    EXPECT_EQ(world.client(1).state, State::Waiting);
    EXPECT_EQ(world.client(1).request, 2U) << "the next one has its own attempts";
    EXPECT_EQ(world.events_named("client_unknown").size(), 1U);
    EXPECT_EQ(world.events_named("client_retries").size(), static_cast<std::size_t>(kMaxAttempts - 1));
    world.advance((kMaxAttempts + 1) * kAnswerTimeout);
    EXPECT_EQ(world.client(1).state, State::Unknown);
    EXPECT_EQ(next_due(world.world), kNever);
}

// B is needed for a majority and is stopped, so A can only wait. When B is back, the request that A accepted is
// applied.
TEST(Client, abandoned_request_may_take_effect_and_is_not_reported_as_failed) {
    WatchedWorld world(config_for(2));
    world.elect(A);
    world.apply(Kill{B});
    world.apply(Request{1, A, add(7)});
    world.advance((kMaxAttempts + 1) * kAnswerTimeout);
    EXPECT_EQ(world.client(1).state, State::Unknown);
    EXPECT_TRUE(world.events_named("client_failed").empty());
    EXPECT_EQ(world.node(A).machine.value, 0);
    world.apply(Restart{B});
    world.advance(kSecond);
    EXPECT_EQ(world.node(A).machine.value, 7);
    EXPECT_EQ(world.client(1).state, State::Done) << "the answer comes late, but it comes";
    EXPECT_EQ(world.client(1).result, 7);
}

// A loses the entry, but B, which had stored it, replicates it to the others.
TEST(Client, entry_removed_on_the_pinned_node_may_survive_elsewhere) {
    Config config = config_for(5);
    config.timing.election = {10 * kSecond, 20 * kSecond}; // no election without an input
    WatchedWorld world(config);
    world.elect(A);
    world.apply(Partition{.group = {1, 1, 2, 2, 2}});
    world.apply(Request{1, A, add(7)});
    world.advance(100 * kMillisecond);
    ASSERT_EQ(world.node(B).log.last_index(), 1U);

    world.apply(FireTimer{C}); // term 2, with D and E; only A gets its entry
    world.advance(60 * kMillisecond);
    ASSERT_EQ(world.node(C).role, raft::Role::Leader);
    world.apply(Request{2, C, add(100)});
    world.apply(Partition{.group = {1, 2, 1, 3, 4}});
    world.advance(150 * kMillisecond);
    ASSERT_EQ(world.node(A).log, world.node(C).log);
    EXPECT_EQ(world.client(1).state, State::Unknown);

    world.apply(Partition{.group = {1, 2, 1, 2, 2}});
    world.apply(Kill{C});      // so that client 2's request is never committed
    world.apply(FireTimer{B}); // B starts term 2, in which D and E have already voted, so it needs a second election
    world.apply(FireTimer{B});
    world.advance(60 * kMillisecond);
    ASSERT_EQ(world.node(B).role, raft::Role::Leader);
    world.apply(Request{3, B, add(1)});
    world.advance(200 * kMillisecond);
    EXPECT_EQ(world.node(B).machine.value, 8) << "7 from the request that A lost, plus 1";
}

TEST(Client, waits_longer_when_latency_is_high) {
    Config config = config_for(3);
    config.timing.latency = {900 * kMillisecond, 900 * kMillisecond};
    config.timing.election = {5 * kSecond, 9 * kSecond};
    WatchedWorld world(config);
    world.apply(FireTimer{A});
    world.advance(2 * kSecond);
    world.apply(Request{1, A, set(5)});
    world.advance(5 * kSecond);
    EXPECT_EQ(world.client(1).state, State::Done);
    EXPECT_EQ(world.client(1).attempts, 1);
}

TEST(Client, at_once_replication_answers_without_waiting_for_a_heartbeat) {
    Config config = config_for(3);
    config.options.replicate = raft::Replicate::AtOnce;
    WatchedWorld world(config);
    world.elect(A);
    world.apply(Request{1, A, set(5)});
    world.advance(4 * config.timing.latency.max);
    EXPECT_EQ(world.client(1).state, State::Done);
}

} // namespace
} // namespace sim::testing
