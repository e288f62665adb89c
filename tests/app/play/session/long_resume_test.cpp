// After a long pause, a node catches up over several frames. The run is the same as if it had done so at once.
#include <gtest/gtest.h>

#include "app/play/session/session.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/history/message_journey.h"

namespace {

constexpr raft::NodeId kSleeper = 2;
constexpr sim::Time kWakeUp = 30 * sim::kSecond;

// A leads under load. C is paused, and misses a heartbeat every millisecond.
file::Scenario scenario_with_long_pause(sim::Time disk = 0) {
    file::Scenario scenario;
    scenario.config.options.nodes = 3;
    sim::Timing timing = scenario.config.timing;
    timing.heartbeat = sim::kMillisecond;
    timing.disk = disk;
    scenario.inputs = {{0, sim::SetTiming{timing}},
                       {0, sim::FireTimer{0}},
                       {sim::kSecond / 2, sim::Load{1, 10, {}, {raft::Op::Add, 1}}},
                       {sim::kSecond, sim::Pause{kSleeper}}};
    return scenario;
}

class LongResume : public testing::Test {
  protected:
    LongResume() {
        session.set_playing(false);
        session.apply(app::GoTo{kWakeUp});
        settle();
    }

    void settle() {
        while (!session.settled())
            session.tick(0);
    }
    void act(const sim::Input& input) { session.apply(app::ApplyInputs{std::vector{input}}); }
    const sim::Server& sleeper() const { return session.world().servers[kSleeper]; }

    // Plays the run with a plain cursor, which shares no backlog.
    void expect_same_as_plain_replay() {
        const sim::InputSequence inputs = session.run().inputs(session.branch());
        sim::Cursor cursor(session.run().config());
        for (const file::Checkpoint& checkpoint : session.scenario().checkpoints) {
            if (checkpoint.at > session.now()) break;
            cursor.play(inputs, checkpoint.at);
            EXPECT_EQ(file::fingerprint(cursor.world()), checkpoint.hash);
        }
        cursor.play(inputs, session.now());
        EXPECT_EQ(sim::digest(session.world()), sim::digest(cursor.world()));
    }

    app::Session session{scenario_with_long_pause()};
};

TEST_F(LongResume, a_copy_of_the_world_shares_most_unread_messages) {
    EXPECT_GT(sleeper().backlog.size(), 25'000U);
    EXPECT_LT(sleeper().backlog.unshared_size(), 2'000U);
    expect_same_as_plain_replay();
    act(sim::Kill{kSleeper});
    EXPECT_EQ(sleeper().backlog.size(), 0U);
}

TEST_F(LongResume, takes_several_frames_and_shows_no_partial_state) {
    const std::uint64_t events_before = session.history().event_count();
    act(sim::Resume{kSleeper});
    EXPECT_FALSE(session.settled());
    EXPECT_TRUE(sleeper().paused);
    EXPECT_EQ(session.history().event_count(), events_before);
    session.apply(app::Faster{}); // which cancels an ordinary seek
    settle();
    EXPECT_FALSE(sleeper().paused);
    session.apply(app::StepToNextEvent{});
    expect_same_as_plain_replay();
    session.apply(app::StepToStop{true});
    settle();
    expect_same_as_plain_replay();
}

TEST_F(LongResume, an_action_in_the_meantime_follows_it_and_is_undone_first) {
    act(sim::Resume{kSleeper});
    act(sim::Kill{1});
    settle();
    EXPECT_EQ(session.run().branch_count(), 1U);
    EXPECT_FALSE(sleeper().paused);
    EXPECT_FALSE(session.world().servers[1].up);
    expect_same_as_plain_replay();
    session.apply(app::Undo{});
    settle();
    EXPECT_FALSE(sleeper().paused);
    EXPECT_TRUE(session.world().servers[1].up);
    session.apply(app::Undo{});
    settle();
    EXPECT_TRUE(sleeper().paused);
    session.apply(app::Redo{});
    settle();
    EXPECT_FALSE(sleeper().paused);
}

TEST_F(LongResume, works_in_the_past_and_in_manual_mode) {
    session.apply(app::GoTo{kWakeUp - sim::kSecond});
    act(sim::Resume{kSleeper});
    settle();
    EXPECT_EQ(session.branch(), 1U);
    EXPECT_FALSE(sleeper().paused);
    expect_same_as_plain_replay();
    session.apply(app::Undo{});
    act(sim::SetTimeMode{sim::TimeMode::Manual});
    act(sim::Resume{kSleeper});
    settle();
    EXPECT_FALSE(sleeper().paused);
    expect_same_as_plain_replay();
}

TEST_F(LongResume, is_not_lost_if_a_server_is_added_in_the_meantime) {
    act(sim::Resume{kSleeper});
    session.apply(app::AddServer{});
    settle();
    EXPECT_FALSE(sleeper().paused);
}

TEST(LongResumeInFile, does_not_pass_the_action_before_it_to_a_sibling_branch) {
    const file::Scenario scenario = scenario_with_long_pause();
    history::Run run(scenario.config, scenario.inputs);
    run.share_long_backlogs();
    const auto resumed = run.fork({0, kWakeUp}, {{kWakeUp, sim::Kill{1}}, {kWakeUp + 1, sim::Resume{kSleeper}}});
    const auto sibling = run.fork({0, kWakeUp});
    EXPECT_FALSE(run.at({resumed, kWakeUp + 1}).servers[1].up);
    EXPECT_TRUE(run.at({sibling, kWakeUp + 1}).servers[1].up);
}

TEST_F(LongResume, a_missed_message_and_its_reply_can_be_followed) {
    const sim::Backlog& backlog = sleeper().backlog;
    const sim::MessageId missed = backlog[backlog.size() - backlog.unshared_size() - 1].in_flight.id;
    act(sim::Resume{kSleeper});
    settle();
    const history::MessageJourney request = history::journey_of(session.run(), 0, missed).value();
    EXPECT_EQ(request.ended_at, session.now());
    const history::MessageJourney reply = history::journey_of(session.run(), 0, request.next.value().id).value();
    EXPECT_EQ(reply.in_flight.message.from, kSleeper);
    EXPECT_EQ(reply.in_flight.sent, session.now());
}

TEST(LongResumeInFile, is_played_in_slices_and_records_the_same_events) {
    for (const sim::Time disk : {sim::Time{0}, 5 * sim::kMillisecond}) {
        file::Scenario scenario = scenario_with_long_pause(disk);
        scenario.inputs.push_back({kWakeUp / 3, sim::Resume{kSleeper}});
        history::Run plain(scenario.config, scenario.inputs);
        history::Run sliced(scenario.config, scenario.inputs);
        sliced.share_long_backlogs();
        int slices = 0;
        while (!sliced.play_towards({0, kWakeUp / 3 + sim::kSecond}, 1'000))
            slices += sliced.known_until(0) == kWakeUp / 3 - 1 ? 1 : 0;
        EXPECT_GT(slices, 5);
        for (const sim::Time offset : std::initializer_list<sim::Time>{sim::kSecond, 12'000, 1, 0, -1}) {
            const sim::Time at = kWakeUp / 3 + offset;
            EXPECT_EQ(sim::digest(sliced.at(at)), sim::digest(plain.at(at)));
            EXPECT_EQ(sliced.history(0).first_event_at(at), plain.history(0).first_event_at(at));
        }
    }
}

} // namespace
