#include "app/play/session/slow_motion.h"

#include <gtest/gtest.h>

#include <functional>

#include "raft/sim/world.h"

namespace app {
namespace {

constexpr double kUserSpeed = 0.05;

// Returns five nodes, one of which has started an election and has its requests in flight.
sim::World world_during_election(const std::vector<sim::Input>& earlier_inputs = {}) {
    sim::World world = sim::make_world({});
    for (const sim::Input& input : earlier_inputs)
        sim::apply(world, input);
    sim::apply(world, sim::FireTimer{0});
    sim::advance(world, sim::kMillisecond);
    return world;
}

TEST(SlowMotion, plays_slowly_while_nodes_vote) {
    sim::World world = world_during_election();
    EXPECT_LT(slowed_speed(kUserSpeed, SlowMotion::Everything, world), kUserSpeed);
    sim::advance(world, 100 * sim::kMillisecond);
    ASSERT_TRUE(sim::current_leader(world));
    EXPECT_EQ(slowed_speed(kUserSpeed, SlowMotion::Everything, world), kUserSpeed);
}

TEST(SlowMotion, ignores_a_candidate_that_cannot_win) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    EXPECT_EQ(slowed_speed(kUserSpeed, SlowMotion::Everything, world_during_election({partition})), kUserSpeed);
    EXPECT_EQ(slowed_speed(kUserSpeed, SlowMotion::Everything,
                           world_during_election({sim::Kill{1}, sim::Kill{2}, sim::Kill{3}})),
              kUserSpeed);
}

TEST(SlowMotion, leaves_other_speeds_as_they_are) {
    const sim::World world = world_during_election();
    for (const double speed : {0.001, 0.01, 0.5, 4.0})
        EXPECT_EQ(slowed_speed(speed, SlowMotion::Everything, world), speed);
}

// Plays at 60 frames a second, and returns the real seconds until the condition holds.
double seconds_until(sim::World& world, const std::function<bool()>& condition,
                     SlowMotion slow_motion = SlowMotion::Everything) {
    int frames = 0;
    for (; !condition(); ++frames) {
        const double speed = slowed_speed(kUserSpeed, slow_motion, world);
        sim::advance(world, world.now + static_cast<sim::Time>(speed * sim::kSecond / 60));
    }
    return frames / 60.0;
}

// Returns how many times longer the next two simulated seconds take than without slow motion.
double slowdown_of(sim::World world) {
    const sim::Time end = world.now + 2 * sim::kSecond;
    return seconds_until(world, [&] { return world.now >= end; }) * kUserSpeed / 2;
}

// A leads.
sim::World settled_world(std::uint64_t seed = 1) {
    sim::World world = sim::make_world({.seed = seed});
    sim::apply(world, sim::FireTimer{0});
    sim::advance(world, 100 * sim::kMillisecond);
    return world;
}

const raft::Command kWrite{raft::Op::Set, 5};

TEST(SlowMotion, write_takes_about_four_seconds) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        sim::World world = settled_world(seed);
        sim::apply(world, sim::Request{.client = 1, .to = 0, .command = kWrite});
        sim::World elections_only = world;
        const auto is_done = [](const sim::World& of) { return of.clients[0].state == sim::Client::State::Done; };
        EXPECT_NEAR(seconds_until(world, [&] { return is_done(world); }), 4, 1) << seed;
        EXPECT_LT(seconds_until(
                      elections_only, [&] { return is_done(elections_only); }, SlowMotion::Elections),
                  2.5);
    }
}

TEST(SlowMotion, messages_that_depose_a_leader_and_overwrite_its_entry_pass_slowly) {
    sim::World world = settled_world();
    sim::apply(world, sim::Isolate{0});
    sim::apply(world, sim::Request{.client = 1, .to = 0, .command = kWrite});
    sim::advance(world, 500 * sim::kMillisecond);
    sim::apply(world, sim::Request{.client = 2, .to = sim::current_leader(world), .command = kWrite});
    sim::advance(world, 590 * sim::kMillisecond);
    sim::apply(world, sim::Heal{});
    const raft::Node& former_leader = world.servers[0].node;
    ASSERT_EQ(former_leader.log.last_term(), 1U);
    const std::vector<std::function<bool()>> changes{[&] { return former_leader.role == raft::Role::Follower; },
                                                     [&] { return former_leader.log.last_term() > 1; }};
    for (const auto& has_changed : changes) {
        double speed_before = 0; // it stays 0 if one message brings both changes
        seconds_until(world, [&] {
            if (!has_changed()) speed_before = slowed_speed(kUserSpeed, SlowMotion::Everything, world);
            return has_changed();
        });
        EXPECT_LT(speed_before, kUserSpeed / 3);
    }
    const sim::Time overwritten_at = world.now;
    EXPECT_GT(seconds_until(world, [&] { return world.now > overwritten_at + 5 * sim::kMillisecond; }), 1.2);
}

TEST(SlowMotion, what_repeats_itself_does_not_crawl) {
    const sim::Request request{.client = 1, .command = kWrite};
    const std::vector<std::vector<sim::Input>> situations{
        {},
        {sim::Load{.client = 1, .per_second = 20, .command = kWrite}},
        {sim::Kill{0}, sim::Kill{1}, sim::Kill{2}, request},     // the client finds no leader
        {sim::Kill{1}, sim::Kill{2}, sim::Kill{3}, request},     // the leader sends its entry again and again
        {sim::Cut{.from = 1, .to = 0, .both = false}, request}}; // and never hears that B has it
    for (std::size_t i = 0; i < situations.size(); ++i) {
        sim::World world = settled_world();
        for (const sim::Input& input : situations[i])
            sim::apply(world, input);
        EXPECT_LT(slowdown_of(world), 1.15) << i;
    }
}

} // namespace
} // namespace app
