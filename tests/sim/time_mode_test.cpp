// Manual mode freezes timers, messages and writes, which later resume where they stopped. Also tests the choices that
// manual mode offers.
#include <map>
#include <set>

#include "raft/sim/choices.h"
#include "raft/sim/world.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

// Returns worlds in timed mode with all kinds of faults in progress.
std::vector<World> random_worlds() {
    std::vector<World> worlds;
    for (std::uint64_t seed = 0; seed < 120; ++seed) {
        World world = play(random_scenario(seed), (300 + 23 * static_cast<Time>(seed)) * kMs);
        apply(world, SetTimeMode{TimeMode::Timed});
        advance(world, world.now);
        worlds.push_back(std::move(world));
    }
    return worlds;
}

Time shifted(Time due, Time by) {
    return due == kNever ? kNever : due + by;
}

// Expects that the world that was frozen for `by` equals the other one, except that everything is due that much later.
void expect_same_but_later(const World& delayed, const World& other, Time by) {
    for (std::size_t i = 0; i < other.servers.size(); ++i) {
        const Server& actual = delayed.servers[i];
        const Server& expected = other.servers[i];
        EXPECT_EQ(actual.node, expected.node);
        EXPECT_EQ(actual.disk, expected.disk);
        // A timer that expired while its process was paused is not frozen.
        const Time shift = expected.timer_due > other.now ? by : 0;
        EXPECT_EQ(actual.timer_due, shifted(expected.timer_due, shift));
        if (expected.timer_due != kNever) {
            EXPECT_EQ(actual.timer_armed, expected.timer_armed + shift);
        }
    }
    ASSERT_EQ(delayed.network.in_flight_count(), other.network.in_flight_count());
    for (const InFlight* expected : other.network.in_flight()) {
        const InFlight* actual = delayed.network.find(expected->id);
        ASSERT_NE(actual, nullptr);
        EXPECT_EQ(actual->due, expected->due + by);
        EXPECT_EQ(actual->sent, expected->sent);
        EXPECT_EQ(progress_at(*actual, delayed.now), progress_at(*expected, other.now));
    }
    for (std::size_t i = 0; i < other.clients.size(); ++i)
        EXPECT_EQ(delayed.clients[i].retry_at, shifted(other.clients[i].retry_at, by));
    for (std::size_t i = 0; i < other.writes.size(); ++i)
        EXPECT_EQ(delayed.writes[i].due, shifted(other.writes[i].due, other.writes[i].written ? 0 : by));
    EXPECT_EQ(next_due(delayed), shifted(next_due(other), by));
}

TEST(TimeMode, manual_mode_only_delays_later_events) {
    for (const World& world : random_worlds()) {
        World delayed = world;
        apply(delayed, SetTimeMode{TimeMode::Manual});
        advance(delayed, delayed.now + 1234 * kMs);
        apply(delayed, SetTimeMode{TimeMode::Timed});
        expect_same_but_later(delayed, world, 1234 * kMs);
        if (HasFailure()) return;
    }
}

// Without randomness, all later events are the same.
TEST(TimeMode, run_continues_unchanged_after_manual_mode) {
    Config config = config_for(5);
    config.timing.latency = {10 * kMs, 10 * kMs};
    WatchedWorld reference(config);
    reference.elect(C);
    reference.apply(Request{1, C, {raft::Op::Set, 5}});
    reference.advance(17 * kMs);
    reference.take_events();
    WatchedWorld interrupted = reference;
    interrupted.apply(SetTimeMode{TimeMode::Manual});
    interrupted.advance(700 * kMs);
    interrupted.apply(SetTimeMode{TimeMode::Timed});
    EXPECT_EQ(interrupted.take_events().size(), 2U) << "only the two inputs";
    reference.advance(900 * kMs);
    interrupted.advance(900 * kMs);
    ASSERT_EQ(reference.events.size(), interrupted.events.size());
    for (std::size_t i = 0; i < reference.events.size(); ++i) {
        EXPECT_EQ(interrupted.events[i].at, reference.events[i].at + 700 * kMs);
        EXPECT_EQ(interrupted.events[i].name, reference.events[i].name);
        EXPECT_EQ(interrupted.events[i].node, reference.events[i].node);
    }
    EXPECT_EQ(current_leader(interrupted.world), C) << "no election timer fired";
    EXPECT_EQ(interrupted.client(1).result, 5);
}

TEST(TimeMode, in_manual_mode_nothing_happens_by_itself) {
    for (World world : random_worlds()) {
        apply(world, SetTimeMode{TimeMode::Manual});
        EXPECT_EQ(next_due(world), kNever);
        const World before = world;
        const auto listener = [](const World&, const TraceEvent& event) { ADD_FAILURE() << name_of(event); };
        advance(world, world.now + 100 * kSecond, listener);
        EXPECT_EQ(world.servers, before.servers);
        EXPECT_EQ(world.network, before.network);
        if (HasFailure()) return;
    }
}

// Whatever was started in manual mode begins when time resumes, so nothing is overdue or due immediately.
TEST(TimeMode, messages_and_timers_from_manual_mode_get_their_full_time) {
    WatchedWorld world(config_for(5));
    world.apply(SetTimeMode{TimeMode::Manual});
    world.apply(FireTimer{A});
    world.advance(5 * kSecond);
    ASSERT_EQ(world.world.network.in_flight_count(), 4U);
    for (const InFlight* message : world.world.network.in_flight())
        EXPECT_EQ(progress_at(*message, world.world.now).elapsed, 0);
    world.apply(SetTimeMode{TimeMode::Timed});
    const Timing& timing = world.world.config.timing;
    std::set<Time> due_times;
    for (const InFlight* message : world.world.network.in_flight()) {
        EXPECT_GE(message->due, world.world.now + timing.latency.min);
        EXPECT_LE(message->due, world.world.now + timing.latency.max);
        EXPECT_EQ(progress_at(*message, world.world.now).elapsed, 0);
        due_times.insert(message->due);
    }
    EXPECT_EQ(due_times.size(), 4U);
    EXPECT_GE(world.world.servers[A].timer_due, world.world.now + timing.election.min);
    world.advance(50 * kMs);
    EXPECT_EQ(current_leader(world.world), A);
}

TEST(TimeMode, run_with_mode_changes_is_the_same_however_it_is_played) {
    for (std::uint64_t seed = 0; seed < 40; ++seed) {
        RandomScenario scenario = random_manual_scenario(seed);
        scenario.config.timing.disk = static_cast<Time>(seed % 3) * 5 * kMs;
        const World direct = play(scenario, kScenarioLength);
        Cursor stepped(scenario.config);
        for (Time at = 0; at < kScenarioLength; at += 7'777)
            stepped.play(InputSequence(scenario.inputs), at);
        stepped.play(InputSequence(scenario.inputs), kScenarioLength);
        ASSERT_EQ(stepped.world(), direct) << seed;
        ASSERT_EQ(digest(stepped.world()), digest(direct)) << seed;
    }
}

// Lists all pending choices, independently of choices().
std::set<std::string> pending_choices(const World& world) {
    std::set<std::string> all;
    for (const InFlight* message : world.network.in_flight())
        all.insert("deliver " + std::to_string(message->id));
    for (const Server& server : world.servers) {
        const std::string name(1, raft::name_of(server.node.id));
        if (server.up && !server.paused) all.insert("timeout " + name);
        for (const DiskWrite& write : world.writes) {
            if (write.node == server.node.id && !write.written) all.insert("written " + name);
        }
    }
    for (const Client& client : world.clients) {
        // A client of a steady load may send its next request.
        const bool can_retry = client.state == Client::State::Waiting || client.load.is_active();
        if (can_retry) all.insert("retry " + std::to_string(client.id));
    }
    return all;
}

std::string describe(const Input& input) {
    std::string text(name_of(input));
    if (const auto* deliver = std::get_if<Deliver>(&input))
        return text + " " + std::to_string(std::get<MessageId>(deliver->message));
    if (const auto* retry = std::get_if<Retry>(&input)) return text + " " + std::to_string(retry->client);
    if (const auto* fire = std::get_if<FireTimer>(&input))
        return text + " " + std::string(1, raft::name_of(fire->node));
    return text + " " + std::string(1, raft::name_of(std::get<EndWrite>(input).node));
}

TEST(Choices, list_everything_pending_and_each_has_an_effect) {
    const std::map<std::string, std::set<std::string>> expected_events{
        {"deliver", {"message_delivered", "message_lost"}},
        {"timeout", {"timer_fires"}},
        {"written", {"disk_written"}},
        {"retry", {"client_retries", "client_asks"}}};
    std::map<std::string, int> count_by_kind;
    for (World& world : random_worlds()) {
        apply(world, SetTimeMode{TimeMode::Manual});
        const std::vector<Choice> next = choices(world);
        std::set<std::string> listed;
        for (const Choice& choice : next)
            listed.insert(describe(choice.input));
        EXPECT_EQ(listed, pending_choices(world));
        EXPECT_EQ(listed.size(), next.size()) << "each of them once";
        EXPECT_TRUE(std::ranges::is_partitioned(next, is_in_progress));
        for (const Choice& choice : next) {
            World after = world;
            std::vector<std::string> names;
            const auto listener = [&](const World&, const TraceEvent& event) { names.emplace_back(name_of(event)); };
            ASSERT_TRUE(has_effect(after, choice.input));
            apply(after, choice.input, listener);
            ASSERT_GE(names.size(), 2U);
            const std::string kind(name_of(choice.input));
            EXPECT_EQ(names[0], kind);
            EXPECT_TRUE(expected_events.at(kind).contains(names[1])) << kind << " → " << names[1];
            ++count_by_kind[kind];
        }
        if (HasFailure()) return;
    }
    EXPECT_EQ(count_by_kind.size(), expected_events.size());
}

TEST(Choices, always_taking_the_first_gives_a_working_cluster) {
    WatchedWorld world(config_for(5));
    world.apply(SetTimeMode{TimeMode::Manual});
    world.apply(Request{1, std::nullopt, {raft::Op::Set, 5}});
    for (int i = 0; i < 300; ++i)
        world.apply(choices(world.world).front().input);
    EXPECT_TRUE(current_leader(world.world));
    EXPECT_EQ(world.events_named("becomes_leader").size(), 1U) << "and keeps it";
    world.apply(Request{2, std::nullopt, {raft::Op::Set, 8}});
    for (int i = 0; i < 60; ++i)
        world.apply(choices(world.world).front().input);
    EXPECT_EQ(world.client(2).state, Client::State::Done);
}

// However a message is delayed or frozen, it never moves backwards, and its progress is complete when it arrives.
TEST(Progress, message_never_moves_backwards) {
    Random random(7);
    for (int run = 0; run < 50; ++run) {
        World world = make_world(config_for(3, static_cast<std::uint64_t>(run)));
        apply(world, FireTimer{A});
        std::map<MessageId, double> seen;
        for (int step = 0; step < 60; ++step) {
            for (const InFlight* message : world.network.in_flight()) {
                const Progress progress = progress_at(*message, world.now);
                const double fraction = progress.elapsed + progress.remaining == 0
                                            ? 0
                                            : static_cast<double>(progress.elapsed) /
                                                  static_cast<double>(progress.elapsed + progress.remaining);
                EXPECT_GE(fraction, seen[message->id]);
                EXPECT_LE(fraction, 1);
                if (message->due == world.now) {
                    EXPECT_EQ(progress.remaining, 0);
                }
                seen[message->id] = fraction;
            }
            const auto id = static_cast<MessageId>(random.between(1, 8));
            if (random.chance(20)) apply(world, Delay{id, random.between(1, 20'000)});
            if (random.chance(20)) apply(world, SetTimeMode{random.chance(40) ? TimeMode::Manual : TimeMode::Timed});
            advance(world, world.now + random.between(0, 2'000));
        }
    }
}

} // namespace
} // namespace sim::testing
