// Every event names the event that caused it.
#include <gtest/gtest.h>

#include <map>

#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

const ObservedEvent& event_by_number(const std::vector<ObservedEvent>& events, std::uint64_t number) {
    return events.at(number - 1);
}

// Returns whether the event's cause is of a kind that can cause it.
bool has_valid_cause(const std::vector<ObservedEvent>& events, const ObservedEvent& event) {
    const bool has_cause = event.cause != 0;
    if (has_cause && event.cause >= event.number) return false;
    const std::string cause = has_cause ? event_by_number(events, event.cause).name : "";
    const auto cause_triggers_step = [&] {
        return cause == "message_delivered" || cause == "timer_fires" || cause == "restart" ||
               cause == "disk_written" || cause == "snapshot";
    };
    if (event.name == "message_delivered") {
        return cause == "message_sent" && event_by_number(events, event.cause).message == event.message;
    }
    if (event.name == "message_lost") {
        return cause == "message_sent" || cause == "cut" || cause == "partition" || cause == "isolate" ||
               cause == "drop" || cause == "kill";
    }
    if (event.name == "message_sent" && event.node == raft::kNobody) {
        return cause == "client_asks" || cause == "client_retries" || cause == "client_redirected";
    }
    if (event.name == "timer_fires") return !has_cause || cause_triggers_step() || cause == "timeout";
    if (event.name == "client_asks") {
        const bool by_input = cause == "request" || cause == "load" || cause == "retry";
        return by_input || cause == "client_done" || cause == "client_failed" || cause == "client_unknown";
    }
    if (event.name == "client_retries")
        return cause.starts_with("client_") || cause == "message_delivered" || cause == "retry";
    if (event.name == "client_done" || event.name == "client_redirected") return cause == "message_delivered";
    if (event.name == "client_failed" || event.name == "client_unknown") {
        return cause == "message_delivered" || cause.starts_with("client_") || cause == "retry";
    }
    const bool is_node_event = std::ranges::find(raft::kNodeEventNames, event.name) != raft::kNodeEventNames.end();
    if (event.name == "message_sent" && cause == "copy") return true;
    if (is_node_event || event.name == "disk_written" || event.name == "message_sent") return cause_triggers_step();
    return !has_cause; // inputs
}

TEST(Causes, are_of_the_right_kind_in_every_run) {
    for (std::uint64_t seed = 0; seed < 60; ++seed) {
        std::vector<ObservedEvent> events;
        const auto listener = [&](const World&, const TraceEvent& event) {
            events.push_back(observed_event_of(event));
        };
        const RandomScenario scenario = random_scenario(seed);
        play(seed % 4 == 0 ? with_snapshots(scenario, seed) : scenario, kScenarioLength, listener);
        for (const ObservedEvent& event : events) {
            ASSERT_TRUE(has_valid_cause(events, event))
                << "seed " << seed << ": " << event.name << " " << event.number << " by "
                << (event.cause == 0 ? "nobody" : event_by_number(events, event.cause).name);
        }
    }
}

// A listener does not affect the run, so the causes are the same with or without one.
TEST(Causes, are_the_same_with_and_without_a_listener) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        const auto no_op_listener = [](const World&, const TraceEvent&) {};
        const World observed = play(random_scenario(seed), kScenarioLength, no_op_listener);
        EXPECT_EQ(play(random_scenario(seed), kScenarioLength), observed);
    }
}

TEST(Causes, a_timer_fires_because_of_the_step_that_armed_it) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    const ObservedEvent heartbeat =
        world.events_named("sends_heartbeat").empty() ? ObservedEvent{} : world.events_named("sends_heartbeat").front();
    world.advance(60 * kMillisecond);
    const auto fired = world.events_named("timer_fires");
    ASSERT_GE(fired.size(), 2U);
    EXPECT_EQ(event_by_number(world.events, fired[0].cause).name, "timeout") << "fired manually";
    EXPECT_EQ(event_by_number(world.events, fired[1].cause).name, "message_delivered") << "the vote that made A leader";
}

TEST(Causes, message_handled_after_a_pause_is_caused_by_its_delivery) {
    WatchedWorld world(config_for(3));
    world.elect(A);
    world.apply(Pause{B});
    world.advance(60 * kMillisecond);
    world.apply(Resume{B});
    const auto heartbeats = world.events_named("accepts_heartbeat");
    ASSERT_FALSE(heartbeats.empty());
    const ObservedEvent& late = heartbeats.back();
    ASSERT_EQ(late.node, B);
    EXPECT_EQ(event_by_number(world.events, late.cause).name, "message_delivered");
    EXPECT_LT(event_by_number(world.events, late.cause).at, late.at);
}

// Listeners are called after the world has changed, for inputs too.
TEST(Inputs, are_emitted_after_they_change_the_world) {
    World world = make_world(config_for(3));
    const auto expect_after = [&](const Input& input, auto is_changed) {
        bool emitted = false;
        const auto listener = [&](const World& current, const TraceEvent& event) {
            if (!std::holds_alternative<InputApplied>(event.payload)) return;
            emitted = true;
            EXPECT_TRUE(is_changed(current)) << name_of(input);
        };
        apply(world, input, listener);
        EXPECT_TRUE(emitted) << name_of(input);
    };
    expect_after(Kill{A}, [](const World& current) { return !current.servers[A].up; });
    expect_after(Restart{A}, [](const World& current) { return current.servers[A].up; });
    expect_after(Pause{A}, [](const World& current) { return current.servers[A].paused; });
    expect_after(Resume{A}, [](const World& current) { return !current.servers[A].paused; });
    expect_after(Cut{A, B, false}, [](const World& current) { return current.network.link(A, B).cut; });
    expect_after(Heal{}, [](const World& current) { return !current.network.link(A, B).cut; });
    expect_after(Loss{7, {}, {}}, [](const World& current) { return current.network.link(A, B).loss_percent == 7; });
    expect_after(Duplicate{7}, [](const World& current) { return current.network.duplicate_percent == 7; });
    expect_after(FireTimer{A}, [](const World&) { return true; });
    const MessageId first = world.network.in_flight().front()->id;
    expect_after(Drop{first}, [&](const World& current) { return current.network.find(first) == nullptr; });
    expect_after(Deliver{first + 1}, [&](const World& current) { return current.network.find(first + 1) == nullptr; });
}

} // namespace
} // namespace sim::testing
