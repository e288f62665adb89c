// Session: time, inputs, and the branch that an input in the past replaces.
#include "app/play/session/session.h"

#include <gtest/gtest.h>

#include "app/play/session/playback_speed.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app::Session;

Session paused_at(sim::Time at, file::Scenario scenario = app_tests::quiet_scenario()) {
    Session session(scenario);
    session.apply(app::PlayOrPause{});
    session.apply(app::GoTo{at});
    return session;
}

TEST(Session, starts_playing_at_one_twentieth_speed) {
    Session session(app_tests::quiet_scenario());
    EXPECT_TRUE(session.playing());
    session.tick(1);
    EXPECT_EQ(session.now(), 50 * kMs);
}

TEST(Session, the_slowest_speed_loses_no_time_between_frames) {
    Session session(app_tests::quiet_scenario());
    session.apply(app::SetSpeed{app::kSlowest});
    // At 1/1000 speed, one second simulates 1000 µs. Each frame adds only 1/6 µs, less than the unit of sim::Time.
    for (int frame = 0; frame < 6000; ++frame)
        session.tick(1.0 / 6000);
    EXPECT_NEAR(static_cast<double>(session.now()), 1000, 1);
}

TEST(Session, time_does_not_pass_while_paused) {
    Session session = paused_at(70 * kMs);
    session.tick(10);
    EXPECT_EQ(session.now(), 70 * kMs);
}

TEST(Session, has_the_world_of_the_current_time) {
    Session session = paused_at(600 * kMs);
    history::Run run(session.run().config());
    EXPECT_EQ(session.world(), run.at(600 * kMs));
    session.apply(app::GoTo{200 * kMs});
    EXPECT_EQ(session.world(), run.at(200 * kMs));
}

TEST(Session, input_takes_effect_at_now) {
    Session session = paused_at(600 * kMs);
    EXPECT_FALSE(session.apply(app::ApplyInputs{sim::Kill{2}})); // returns no notice
    EXPECT_FALSE(session.world().servers[2].up);
    ASSERT_EQ(app_tests::inputs_of(session).size(), 1U);
    EXPECT_EQ(app_tests::inputs_of(session)[0].at, 600 * kMs);
    session.apply(app::GoTo{599 * kMs});
    EXPECT_TRUE(session.world().servers[2].up);
}

TEST(Session, input_that_changes_nothing_is_not_recorded) {
    Session session = paused_at(600 * kMs);
    session.apply(app::ApplyInputs{sim::Restart{2}});
    session.apply(app::ApplyInputs{sim::Heal{}});
    EXPECT_TRUE(app_tests::inputs_of(session).empty());
}

TEST(Session, impossible_input_is_refused_with_a_message) {
    Session session = paused_at(600 * kMs);
    const auto notice = session.apply(app::ApplyInputs{sim::Kill{8}}); // the cluster has no such node
    ASSERT_TRUE(notice);
    EXPECT_TRUE(notice->is_error);
    EXPECT_TRUE(app_tests::inputs_of(session).empty());
}

TEST(Session, input_in_the_past_replaces_the_branch_which_can_be_restored) {
    Session session = paused_at(600 * kMs);
    session.apply(app::ApplyInputs{sim::Kill{1}});
    session.apply(app::GoTo{900 * kMs});
    session.apply(app::ApplyInputs{sim::Restart{1}});
    const auto inputs = app_tests::inputs_of(session);

    session.apply(app::GoTo{300 * kMs});
    const auto notice = session.apply(app::ApplyInputs{sim::Isolate{3}});
    ASSERT_TRUE(notice);
    EXPECT_EQ(std::any_cast<app::OfferedBranch>(notice->subject), app::OfferedBranch::Replaced);
    EXPECT_EQ(session.undo_history().dropped_actions(), 2U);
    EXPECT_EQ(app_tests::inputs_of(session).size(), 1U);

    session.apply(app::RestoreBranch{});
    EXPECT_EQ(app_tests::inputs_of(session), inputs);
    EXPECT_EQ(session.undo_history().dropped_actions(), 0U);
    EXPECT_EQ(session.now(), 300 * kMs);
    session.apply(app::GoTo{950 * kMs});
    EXPECT_TRUE(session.world().servers[1].up);
}

TEST(Session, counts_dropped_inputs_by_group) {
    Session session = paused_at(900 * kMs);
    session.apply(app::ApplyInputs{{sim::Kill{0}, sim::Kill{1}, sim::Kill{2}}});
    session.apply(app::GoTo{300 * kMs});
    const auto notice = session.apply(app::ApplyInputs{sim::Isolate{3}});
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->key, "app.future_cut");
    EXPECT_EQ(notice->values.front().second, "1"); // the three kills were one action
    EXPECT_EQ(session.undo_history().dropped_actions(), 1U);
}

TEST(Session, input_at_the_end_drops_nothing) {
    Session session = paused_at(600 * kMs);
    session.apply(app::ApplyInputs{sim::Kill{1}});
    EXPECT_FALSE(session.apply(app::ApplyInputs{sim::Kill{2}})); // returns no notice
    EXPECT_EQ(session.undo_history().dropped_actions(), 0U);
}

// A long recording stores checkpoints of its world. A replay that differs from them is reported once.
TEST(Session, replay_that_differs_from_its_checkpoints_is_reported) {
    Session session = paused_at(0);
    // One call may cover only a part of a long seek.
    while (session.now() < 60 * sim::kSecond) {
        session.apply(app::GoTo{60 * sim::kSecond});
    }
    file::Scenario saved = session.scenario();
    ASSERT_GT(saved.checkpoints.size(), 1U);
    ASSERT_LE(saved.checkpoints.size(), 16U); // kMaxCheckpoints in session.cpp
    const auto replay_notice = [&saved] {
        Session reopened(saved);
        for (int i = 0; i < 100 && reopened.now() < 60 * sim::kSecond; ++i)
            reopened.apply(app::GoTo{60 * sim::kSecond});
        return reopened.take_notice();
    };
    EXPECT_FALSE(replay_notice());
    saved.checkpoints[1].hash ^= 1U;
    const auto notice = replay_notice();
    ASSERT_TRUE(notice);
    EXPECT_TRUE(notice->is_error);
    EXPECT_EQ(notice->key, "app.plays_differently");
}

// An input in the past creates a branch, which forks just before that input, between events of the same time.
TEST(Session, recording_with_inputs_in_the_past_replays_identically) {
    Session session = paused_at(2000 * kMs);
    session.apply(app::GoTo{1000 * kMs});
    session.apply(app::ApplyInputs{sim::Kill{0}});
    session.apply(app::GoTo{30 * sim::kSecond});
    session.apply(app::GoTo{20 * sim::kSecond});
    session.apply(app::ApplyInputs{sim::Restart{0}});
    session.apply(app::GoTo{30 * sim::kSecond});
    const file::Scenario saved = session.scenario();
    ASSERT_FALSE(saved.checkpoints.empty());
    Session reopened(saved);
    reopened.apply(app::GoTo{30 * sim::kSecond});
    EXPECT_FALSE(reopened.take_notice());
}

TEST(Session, saved_and_reopened_run_is_the_same) {
    Session session = paused_at(600 * kMs);
    session.apply(app::ApplyInputs{sim::Kill{0}});
    session.apply(app::GoTo{1500 * kMs});
    const auto read = file::read_scenario(file::write_scenario(session.scenario()));
    ASSERT_TRUE(std::holds_alternative<file::Scenario>(read));
    Session reopened = paused_at(1500 * kMs, std::get<file::Scenario>(read));
    EXPECT_EQ(sim::digest(reopened.world()), sim::digest(session.world()));
    EXPECT_EQ(reopened.end(), session.end());
}

TEST(Session, end_is_the_latest_time_that_is_simulated_or_scripted) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs = {{2000 * kMs, sim::Kill{0}}};
    Session session = paused_at(100 * kMs, scenario);
    EXPECT_EQ(session.end(), 2000 * kMs);
    session.apply(app::GoTo{2500 * kMs});
    EXPECT_EQ(session.world().now, 2500 * kMs);
    session.apply(app::GoTo{0});
    EXPECT_EQ(session.end(), 2500 * kMs);
}

TEST(PlaybackSpeed, keys_step_through_the_round_speeds) {
    double speed = app::kSlowest;
    for (const double expected : app::kSpeeds) {
        EXPECT_DOUBLE_EQ(speed, expected);
        speed = app::next_faster(speed);
    }
    EXPECT_DOUBLE_EQ(speed, app::kFastest);
    EXPECT_DOUBLE_EQ(app::next_slower(app::kSlowest), app::kSlowest);
    EXPECT_DOUBLE_EQ(app::next_slower(0.07), 0.05);
    EXPECT_DOUBLE_EQ(app::next_faster(0.07), 0.1);
}

TEST(PlaybackSpeed, slider_is_logarithmic_and_snaps_to_round_speeds) {
    EXPECT_DOUBLE_EQ(app::slider_position(app::kSlowest), 0);
    EXPECT_DOUBLE_EQ(app::slider_position(app::kFastest), 1);
    for (const double speed : app::kSpeeds) {
        EXPECT_NEAR(app::speed_at(app::slider_position(speed)), speed, speed * 1e-9);
        EXPECT_DOUBLE_EQ(app::snapped_speed_at(app::slider_position(speed) + 0.005), speed);
    }
}

TEST(PlaybackSpeed, has_a_readable_name) {
    EXPECT_EQ(app::speed_name(0.05), "1/20×");
    EXPECT_EQ(app::speed_name(0.001), "1/1000×");
    EXPECT_EQ(app::speed_name(4), "4×");
    EXPECT_EQ(app::speed_name(0.3), "1/3.3×");
}

} // namespace
