// A slow disk: a node promises nothing that is not on disk yet, and a crash loses both the write and the held messages.
#include "raft/sim/simulator.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

// Messages take a millisecond, and writes take `disk`.
Config slow_config(int nodes, Time disk = 20 * kMs) {
    Config config = config_for(nodes);
    config.timing.latency = {kMs, kMs};
    config.timing.disk = disk;
    return config;
}

const ObservedEvent* first_named(const WatchedWorld& watched, std::string_view name, NodeId node) {
    for (const ObservedEvent& event : watched.events) {
        if (event.name == name && event.node == node) return &event;
    }
    return nullptr;
}

// Makes A the leader, with no writes pending.
void elect_a(WatchedWorld& watched) {
    watched.apply(FireTimer{A});
    watched.advance(80 * kMs);
    ASSERT_EQ(current_leader(watched.world), A);
    ASSERT_TRUE(watched.world.writes.empty());
    watched.events.clear();
}

TEST(SlowDisk, candidate_asks_for_votes_when_its_own_is_stored) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    EXPECT_EQ(watched.node(A).current_term, 1U);
    EXPECT_EQ(watched.world.servers[A].disk.current_term, 0U);
    EXPECT_EQ(watched.node(A).votes_granted.size(), 0);
    watched.advance(20 * kMs - 1);
    EXPECT_TRUE(watched.events_named("message_sent").empty());
    watched.advance(1);
    EXPECT_EQ(watched.world.servers[A].disk.voted_for, A);
    EXPECT_TRUE(watched.node(A).votes_granted.contains(A));
    EXPECT_EQ(watched.events_on_link(A, B, "message_sent").size(), 1U);
    EXPECT_EQ(watched.events_on_link(A, C, "message_sent").size(), 1U);
}

TEST(SlowDisk, vote_reply_waits_for_the_disk_and_is_caused_by_the_request) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(21 * kMs);
    const ObservedEvent* request = first_named(watched, "message_delivered", B);
    ASSERT_NE(request, nullptr);
    EXPECT_EQ(watched.node(B).voted_for, A);
    EXPECT_TRUE(watched.events_on_link(B, A, "message_sent").empty());
    watched.advance(20 * kMs);
    const auto replies = watched.events_on_link(B, A, "message_sent");
    ASSERT_EQ(replies.size(), 1U);
    EXPECT_EQ(replies[0].at, 41 * kMs);
    EXPECT_EQ(replies[0].cause, request->number);
    const ObservedEvent* written = first_named(watched, "disk_written", B);
    ASSERT_NE(written, nullptr);
    EXPECT_EQ(written->cause, request->number);
}

TEST(SlowDisk, crash_before_the_write_ends_loses_vote_and_reply) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(25 * kMs);
    ASSERT_EQ(watched.node(B).voted_for, A);
    watched.apply(Kill{B});
    watched.apply(Restart{B});
    EXPECT_EQ(watched.node(B).current_term, 0U);
    EXPECT_EQ(watched.node(B).voted_for, raft::kNobody);
    watched.advance(20 * kMs); // past the time at which the reply would have been sent
    EXPECT_TRUE(watched.events_on_link(B, A, "message_sent").empty());
}

// Kills the node and returns the unsaved state that the event reports.
UnsavedState unsaved_state_at_kill(WatchedWorld& watched, NodeId node) {
    UnsavedState unsaved;
    const auto listener = [&](const World&, const TraceEvent& event) {
        if (const auto* applied = std::get_if<InputApplied>(&event.payload)) unsaved = applied->unsaved;
    };
    apply(watched.world, Kill{node}, listener);
    return unsaved;
}

TEST(SlowDisk, kill_reports_the_unwritten_term_and_vote) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(25 * kMs);
    EXPECT_EQ(unsaved_state_at_kill(watched, B), (UnsavedState{.term = 1, .voted_for = A, .messages = 1}));
    EXPECT_EQ(unsaved_state_at_kill(watched, A), UnsavedState{}) << "A's own vote is on its disk";
}

TEST(SlowDisk, kill_reports_the_unwritten_entries) {
    WatchedWorld watched(slow_config(3));
    elect_a(watched);
    watched.apply(Request{1, A, {raft::Op::Set, 5}});
    watched.apply(Request{2, A, {raft::Op::Set, 6}});
    watched.advance(2 * kMs);
    ASSERT_EQ(watched.node(A).log.last_index(), 2U);
    EXPECT_EQ(unsaved_state_at_kill(watched, A), (UnsavedState{.first = 1, .last = 2}));
}

TEST(SlowDisk, node_events_say_whether_they_wait_for_the_disk) {
    const auto events_waiting_for_disk = [](Time disk) {
        WatchedWorld watched(slow_config(3, disk));
        std::vector<std::string> names;
        const auto listener = [&](const World&, const TraceEvent& event) {
            const auto* acted = std::get_if<NodeActed>(&event.payload);
            if (acted != nullptr && acted->waits_for_disk) names.emplace_back(name_of(event));
        };
        apply(watched.world, FireTimer{A}, listener);
        advance(watched.world, 25 * kMs, listener);
        return names;
    };
    EXPECT_EQ(
        events_waiting_for_disk(20 * kMs),
        (std::vector<std::string>{"starts_election", "adopts_term", "grants_vote", "adopts_term", "grants_vote"}));
    EXPECT_EQ(events_waiting_for_disk(0), std::vector<std::string>{});
}

TEST(SlowDisk, crash_after_the_write_loses_nothing) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(41 * kMs);
    watched.apply(Kill{B});
    watched.apply(Restart{B});
    EXPECT_EQ(watched.node(B).current_term, 1U);
    EXPECT_EQ(watched.node(B).voted_for, A);
}

TEST(SlowDisk, single_node_becomes_leader_when_its_vote_is_stored) {
    WatchedWorld watched(slow_config(1));
    watched.apply(FireTimer{A});
    watched.advance(20 * kMs - 1);
    EXPECT_FALSE(current_leader(watched.world));
    watched.advance(1);
    EXPECT_EQ(current_leader(watched.world), A);
    const auto elected = watched.events_named("becomes_leader");
    const auto written = watched.events_named("disk_written");
    ASSERT_EQ(elected.size(), 1U);
    ASSERT_EQ(written.size(), 1U);
    EXPECT_EQ(elected[0].cause, written[0].number);
}

TEST(SlowDisk, leader_counts_its_entry_when_it_is_stored) {
    Config config = slow_config(1);
    WatchedWorld watched(config);
    elect_a(watched);
    watched.apply(Request{1, A, {raft::Op::Set, 5}});
    watched.advance(kMs);
    ASSERT_EQ(watched.node(A).log.last_index(), 1U);
    EXPECT_EQ(watched.node(A).match_index[A], 0U);
    watched.advance(20 * kMs - 1);
    EXPECT_EQ(watched.node(A).commit_index, 0U);
    watched.advance(1);
    EXPECT_EQ(watched.node(A).match_index[A], 1U);
    EXPECT_EQ(watched.node(A).commit_index, 1U);
    watched.advance(kMs);
    EXPECT_EQ(watched.client(1).state, Client::State::Done);
}

Config send_while_writing_config(int nodes) {
    Config config = slow_config(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    config.options.extensions.insert(raft::Rule::SendWhileWriting);
    return config;
}

// Ongaro's thesis, 10.2.1.
TEST(SendWhileWriting, entries_are_sent_before_they_are_on_the_leaders_disk) {
    WatchedWorld watched(send_while_writing_config(3));
    elect_a(watched);
    watched.apply(Request{1, A, {raft::Op::Set, 5}});
    watched.advance(2 * kMs);
    EXPECT_EQ(watched.node(B).log.last_index(), 1U);
    EXPECT_EQ(watched.world.servers[A].disk.log.last_index(), 0U);
    EXPECT_FALSE(watched.events_named("sends_while_writing").empty());
    watched.advance(10 * kMs);
    EXPECT_TRUE(watched.events_on_link(B, A, "message_sent").empty()) << "a follower still waits for its disk";
}

TEST(SendWhileWriting, the_leader_counts_only_what_is_on_its_disk) {
    Config config = send_while_writing_config(3);
    config.time_mode = TimeMode::Manual;
    WatchedWorld watched(config);
    const auto deliver = [&](const auto& matches) {
        for (const InFlight* in_flight : watched.world.network.in_flight()) {
            if (matches(in_flight->message)) return watched.apply(Deliver{in_flight->id});
        }
        FAIL() << "there is no such message";
    };
    const auto between = [](NodeId from, NodeId to) {
        return [=](const raft::Message& message) { return message.from == from && message.to == to; };
    };
    watched.apply(FireTimer{A});
    watched.apply(EndWrite{A});
    deliver(between(A, B));
    watched.apply(EndWrite{B});
    deliver(between(B, A));
    ASSERT_EQ(current_leader(watched.world), A);
    deliver(between(A, B)); // a heartbeat
    deliver(between(B, A));
    watched.apply(Request{1, A, {raft::Op::Set, 5}});
    deliver(between(raft::kClientSide, A));
    deliver(between(A, B));
    watched.apply(EndWrite{B});
    deliver(between(B, A));
    EXPECT_EQ(watched.node(A).commit_index, 0U) << "one disk of three has it";
    watched.apply(EndWrite{A});
    EXPECT_EQ(watched.node(A).commit_index, 1U);
}

TEST(SlowDisk, entry_that_a_leader_loses_in_a_crash_was_never_answered) {
    WatchedWorld watched(slow_config(3));
    elect_a(watched);
    watched.apply(Request{1, A, {raft::Op::Set, 5}});
    watched.advance(5 * kMs);
    ASSERT_EQ(watched.node(A).log.last_index(), 1U);
    watched.apply(Kill{A});
    watched.apply(Restart{A});
    EXPECT_EQ(watched.node(A).log.last_index(), 0U);
    EXPECT_EQ(watched.client(1).state, Client::State::Waiting);
}

TEST(SlowDisk, keeps_the_order_of_all_messages) {
    WatchedWorld watched(slow_config(3));
    elect_a(watched);
    // B is writing its vote for a new term. Its rejection of a heartbeat that arrives meanwhile is sent after the vote
    // reply.
    watched.apply(Cut{A, C, true});
    watched.apply(FireTimer{C});
    watched.advance(21 * kMs); // C has written and B has its request
    ASSERT_EQ(watched.node(B).voted_for, C);
    watched.events.clear();
    watched.apply(FireTimer{A});
    watched.advance(5 * kMs);
    EXPECT_TRUE(watched.events_on_link(B, A, "message_sent").empty());
    watched.advance(30 * kMs);
    const auto to_c = watched.events_on_link(B, C, "message_sent");
    const auto to_a = watched.events_on_link(B, A, "message_sent");
    ASSERT_FALSE(to_c.empty());
    ASSERT_FALSE(to_a.empty());
    EXPECT_LT(to_c[0].number, to_a[0].number);
    EXPECT_EQ(to_c[0].at, to_a[0].at);
}

TEST(SlowDisk, writes_queued_during_a_write_are_batched) {
    WatchedWorld watched(slow_config(1));
    elect_a(watched);
    for (raft::ClientId client = 1; client <= 3; ++client) {
        watched.apply(Request{client, A, {raft::Op::Add, 1}});
        watched.advance(kMs);
    }
    ASSERT_EQ(watched.world.writes.size(), 2U);
    EXPECT_EQ(watched.world.writes[1].due, kNever);
    watched.advance(60 * kMs);
    const auto written = watched.events_named("disk_written");
    ASSERT_EQ(written.size(), 2U);
    EXPECT_EQ(written[1].at - written[0].at, 20 * kMs);
    EXPECT_EQ(watched.world.servers[A].disk.log.last_index(), 3U);
    EXPECT_EQ(watched.node(A).commit_index, 3U);
}

TEST(SlowDisk, disk_keeps_writing_while_the_process_is_paused) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(25 * kMs);
    ASSERT_EQ(watched.node(B).voted_for, A);
    watched.apply(Pause{B});
    watched.advance(30 * kMs);
    EXPECT_EQ(watched.world.servers[B].disk.voted_for, A);
    EXPECT_TRUE(watched.events_on_link(B, A, "message_sent").empty()) << "the process has not noticed";
    watched.apply(Resume{B});
    EXPECT_EQ(watched.events_on_link(B, A, "message_sent").size(), 2U)
        << "the vote, followed by the reply to a heartbeat";
    EXPECT_FALSE(has_writes(watched.world, B));
}

TEST(SlowDisk, crash_of_a_paused_process_keeps_what_the_disk_wrote) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(25 * kMs);
    watched.apply(Pause{B});
    watched.advance(30 * kMs);
    watched.apply(Kill{B});
    watched.apply(Restart{B});
    EXPECT_EQ(watched.node(B).voted_for, A);
    watched.advance(5 * kMs);
    EXPECT_TRUE(watched.events_on_link(B, A, "message_sent").empty()) << "the held messages are lost";
}

TEST(SlowDisk, in_manual_mode_ends_a_write_only_by_an_input) {
    Config config = slow_config(3);
    config.time_mode = TimeMode::Manual;
    WatchedWorld watched(config);
    watched.apply(FireTimer{A});
    watched.advance(kSecond);
    EXPECT_EQ(watched.world.servers[A].disk.voted_for, raft::kNobody);
    EXPECT_TRUE(watched.events_named("message_sent").empty());
    EXPECT_FALSE(has_effect(watched.world, EndWrite{B})) << "it has nothing to write";
    watched.apply(EndWrite{A});
    EXPECT_EQ(watched.world.servers[A].disk.voted_for, A);
    EXPECT_EQ(watched.events_named("message_sent").size(), 2U);
    EXPECT_TRUE(watched.world.writes.empty());
    EXPECT_EQ(watched.events_named("disk_written").at(0).cause, watched.events_named("written").at(0).number);
}

TEST(SlowDisk, disk_set_to_zero_time_stays_slow_until_its_writes_finish) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(5 * kMs);
    Timing timing = watched.world.config.timing;
    timing.disk = 0;
    watched.apply(SetTiming{timing});
    watched.apply(FireTimer{A}); // term 2, queued after the write of term 1
    EXPECT_EQ(watched.node(A).votes_granted.size(), 0) << "its own vote is not on disk";
    watched.advance(15 * kMs);
    EXPECT_EQ(watched.world.servers[A].disk.current_term, 2U);
    EXPECT_TRUE(watched.node(A).votes_granted.contains(A));
    EXPECT_FALSE(watched.node(A).options.slow_disk);
    watched.advance(10 * kMs);
    EXPECT_EQ(current_leader(watched.world), A);
}

TEST(SlowDisk, zero_disk_time_does_not_change_a_run) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        RandomScenario scenario = random_scenario(seed);
        std::erase_if(scenario.inputs,
                      [](const TimedInput& input) { return std::holds_alternative<SetTiming>(input.input); });
        const World end = play(scenario, kScenarioLength);
        EXPECT_TRUE(end.writes.empty());
        Timing timing = scenario.config.timing;
        scenario.inputs.insert(scenario.inputs.begin(), {0, SetTiming{timing}}); // changes nothing
        EXPECT_EQ(play(scenario, kScenarioLength), end);
    }
}

TEST(SlowDisk, pending_writes_are_copied_and_affect_the_digest) {
    WatchedWorld watched(slow_config(3));
    watched.apply(FireTimer{A});
    watched.advance(25 * kMs);
    ASSERT_FALSE(watched.world.writes.empty());
    World copy = watched.world;
    EXPECT_EQ(digest(copy), digest(watched.world));
    World without_writes = watched.world;
    without_writes.writes.clear();
    EXPECT_NE(without_writes, copy);
    EXPECT_NE(digest(without_writes), digest(copy));
    World later = watched.world;
    ++later.writes.front().due;
    EXPECT_NE(digest(later), digest(copy));
    advance(copy, kSecond);
    watched.advance(kSecond - watched.world.now);
    EXPECT_EQ(copy, watched.world);
}

TEST(SlowDisk, random_runs_do_not_depend_on_listeners_or_step_size) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        RandomScenario scenario = random_scenario(seed);
        scenario.config.timing.disk = 7 * kMs;
        const World unobserved = play(scenario, kScenarioLength);
        std::uint64_t event_count = 0;
        World observed = play(scenario, kScenarioLength, [&](const World&, const TraceEvent&) { ++event_count; });
        ASSERT_EQ(observed, unobserved) << seed;
        ASSERT_EQ(event_count, observed.events) << seed;
        Cursor stepped(scenario.config);
        for (Time at = 0; at < kScenarioLength; at += 777)
            stepped.play(InputSequence(scenario.inputs), at);
        stepped.play(InputSequence(scenario.inputs), kScenarioLength);
        ASSERT_EQ(stepped.world(), unobserved) << seed;
    }
}

TEST(SlowDisk, a_crash_while_a_snapshot_is_written_loses_nothing) {
    Config config;
    config.options.nodes = 3;
    config.timing.disk = 20 * kMillisecond;
    World world = make_world(config);
    apply(world, FireTimer{0});
    advance(world, 200 * kMillisecond);
    apply(world, Request{1, std::nullopt, {raft::Op::Set, 5}});
    advance(world, 600 * kMillisecond);
    apply(world, TakeSnapshot{1});
    ASSERT_EQ(world.servers[1].node.snapshot.last_index(), 1U);
    apply(world, Kill{1});
    EXPECT_FALSE(world.servers[1].disk.snapshot);
    EXPECT_EQ(world.servers[1].disk.log.last_index(), 1U);
    apply(world, Restart{1});
    advance(world, 900 * kMillisecond);
    EXPECT_EQ(world.servers[1].node.machine.value, 5);
}

} // namespace
} // namespace sim::testing
