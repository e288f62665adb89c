#include "app/play/session/slow_motion.h"

#include <gtest/gtest.h>

#include <functional>

#include "app/play/session/session.h"

namespace app {
namespace {

constexpr double kUserSpeed = kDefaultSpeed;

// Returns five nodes that are playing at this time. A has timed out at time 0, after the other inputs.
Session session_at(sim::Time at, const std::vector<sim::Input>& earlier_inputs = {}, std::uint64_t seed = 1) {
    Session session({.config = {.seed = seed}});
    session.apply(ApplyInputs(earlier_inputs));
    session.apply(ApplyInputs(sim::FireTimer{0}));
    session.apply(GoTo{at});
    return session;
}

double speed_in(const Session& session, SlowMotion slow_motion = SlowMotion::Everything, double speed = kUserSpeed) {
    return slowed_speed(speed, slow_motion, session.world(), session.stop_interval());
}

TEST(SlowMotion, plays_slowly_while_nodes_vote) {
    for (const SlowMotion slow_motion : {SlowMotion::Elections, SlowMotion::Everything}) {
        EXPECT_LT(speed_in(session_at(sim::kMillisecond), slow_motion), kUserSpeed);
        EXPECT_EQ(speed_in(session_at(100 * sim::kMillisecond), slow_motion), kUserSpeed);
    }
}

TEST(SlowMotion, of_elections_ignores_a_candidate_that_cannot_win) {
    const sim::Partition partition{{0, 0, 1, 1, 1}};
    EXPECT_EQ(speed_in(session_at(sim::kMillisecond, {partition}), SlowMotion::Elections), kUserSpeed);
    EXPECT_EQ(
        speed_in(session_at(sim::kMillisecond, {sim::Kill{1}, sim::Kill{2}, sim::Kill{3}}), SlowMotion::Elections),
        kUserSpeed);
}

TEST(SlowMotion, leaves_other_speeds_as_they_are) {
    for (const double speed : {0.001, 0.01, 0.5, 4.0})
        EXPECT_EQ(speed_in(session_at(sim::kMillisecond), SlowMotion::Everything, speed), speed);
}

// Plays at 60 frames a second, and returns the real seconds until the condition holds.
double seconds_until(Session& session, const std::function<bool()>& condition,
                     SlowMotion slow_motion = SlowMotion::Everything) {
    int frames = 0;
    for (; !condition(); ++frames) {
        session.tick(1.0 / 60, speed_in(session, slow_motion),
                     frame_limit(kUserSpeed, slow_motion, session.stop_interval()));
    }
    return frames / 60.0;
}

const raft::Command kWrite{raft::Op::Set, 5};

TEST(SlowMotion, gives_each_of_the_four_phases_before_a_commit_its_time) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const auto seconds_of_write = [&](SlowMotion slow_motion) {
            Session session = session_at(100 * sim::kMillisecond, {}, seed);
            session.apply(ApplyInputs(sim::Request{.client = 1, .to = 0, .command = kWrite}));
            return seconds_until(
                session, [&] { return session.world().committed.index == 1; }, slow_motion);
        };
        EXPECT_NEAR(seconds_of_write(SlowMotion::Everything), 4 * kSecondsPerStop, 0.1) << seed;
        EXPECT_LT(seconds_of_write(SlowMotion::Elections), 2.5);
    }
}

TEST(SlowMotion, messages_that_depose_a_leader_and_overwrite_its_entry_pass_slowly) {
    Session session = session_at(100 * sim::kMillisecond);
    session.apply(ApplyInputs({sim::Isolate{0}, sim::Request{.client = 1, .to = 0, .command = kWrite}}));
    session.apply(GoTo{500 * sim::kMillisecond});
    session.apply(ApplyInputs(sim::Request{.client = 2, .command = kWrite}));
    session.apply(GoTo{590 * sim::kMillisecond});
    session.apply(ApplyInputs(sim::Heal{}));
    const auto former_leader = [&] { return session.world().servers[0].node; };
    ASSERT_EQ(former_leader().log.last_term(), 1U);
    const std::vector<std::function<bool()>> changes{[&] { return former_leader().role == raft::Role::Follower; },
                                                     [&] { return former_leader().log.last_term() > 1; }};
    for (const auto& has_changed : changes) {
        double speed_before = 0; // it stays 0 if one message brings both changes
        seconds_until(session, [&] {
            if (!has_changed()) speed_before = speed_in(session);
            return has_changed();
        });
        EXPECT_LT(speed_before, kUserSpeed / 3);
    }
    const sim::Time overwritten_at = session.now();
    EXPECT_GT(seconds_until(session, [&] { return session.stop_interval().from > overwritten_at; }), 1.2);
}

TEST(SlowMotion, what_repeats_itself_does_not_crawl) {
    const sim::Request request{.client = 1, .command = kWrite};
    const std::vector<std::vector<sim::Input>> situations{
        {},
        {sim::Load{.client = 1, .per_second = 20, .command = kWrite}},
        {sim::Partition{{0, 0, 0, 1, 1}}},                       // a minority holds one election after another
        {sim::Kill{0}, sim::Kill{1}, sim::Kill{2}, request},     // the client finds no leader
        {sim::Kill{1}, sim::Kill{2}, sim::Kill{3}, request},     // the leader sends its entry again and again
        {sim::Cut{.from = 1, .to = 0, .both = false}, request}}; // and never hears that B has it
    for (std::size_t i = 0; i < situations.size(); ++i) {
        Session session = session_at(100 * sim::kMillisecond);
        session.apply(ApplyInputs(situations[i]));
        const sim::Time end = session.now() + 2 * sim::kSecond;
        const double slowdown = seconds_until(session, [&] { return session.now() >= end; }) * kUserSpeed / 2;
        EXPECT_LT(slowdown, 1.15) << i;
    }
}

} // namespace
} // namespace app
