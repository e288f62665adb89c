// A step to the next event is animated. It must show each cause before its effect, and nothing may jump. These tests
// compare consecutive frames, at 60 a second.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "app/play/files/open_document.h"
#include "render/scene/draw.h"
#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace {

using app_tests::Interface;

// The largest fraction of a message's path, or of a node's timer ring, that may pass between two frames.
constexpr float kMaxMove = 0.34F;
constexpr int kMaxFramesPerStep = 150;

// What one frame shows on a stage.
struct StageFrame {
    sim::World world;
    std::map<sim::MessageId, float> messages; // 0 at the sender, 1 at the receiver
    std::map<raft::NodeId, float> rings;      // the fraction of each timer ring that is left

    // The fast part of a long step shows neither rings nor messages.
    bool is_time_lapse() const {
        const auto has_ring = [&](const sim::Server& server) {
            return sim::has_timer(server) && server.timer_due != sim::kNever && server.timer_due > world.now;
        };
        return rings.empty() && messages.empty() && std::ranges::any_of(world.servers, has_ring);
    }
};

// Returns the round hit area of the target, or nullptr. Its member `a` is the centre.
const render::HitArea* disc_of(const render::Scene& stage, const render::Target& target) {
    const auto found = std::ranges::find_if(
        stage.hits, [&](const render::HitArea& area) { return area.target == target && !area.rect; });
    return found == stage.hits.end() ? nullptr : &*found;
}

StageFrame frame_of(const render::Scene& stage, const sim::World& world) {
    StageFrame frame{world, {}, {}};
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        const raft::Message& message = in_flight->message;
        const auto disc_of_end = [&](raft::NodeId end) {
            return end == raft::kClientSide ? disc_of(stage, render::ClientTarget{raft::client_of(message)})
                                            : disc_of(stage, render::NodeTarget{end});
        };
        const render::HitArea* dot = disc_of(stage, render::MessageTarget{in_flight->id});
        const render::HitArea* sender = disc_of_end(message.from);
        const render::HitArea* receiver = disc_of_end(message.to);
        if (dot == nullptr || sender == nullptr || receiver == nullptr) continue;
        const float from_sender = std::max(0.0F, render::distance(dot->a, sender->a) - sender->radius);
        const float to_receiver = std::max(0.0F, render::distance(dot->a, receiver->a) - receiver->radius);
        frame.messages[in_flight->id] = from_sender / (from_sender + to_receiver);
    }
    for (const render::Shape& shape : stage.shapes) {
        const auto* arc = std::get_if<render::Arc>(&shape);
        for (raft::NodeId node = 0; arc != nullptr && node < world.node_count(); ++node) {
            if (disc_of(stage, render::NodeTarget{node})->a == arc->center) frame.rings[node] = arc->to;
        }
    }
    return frame;
}

StageFrame frame_of(Interface& ui) {
    return frame_of(ui.memory().stage, ui.world());
}

void expect_no_jump(const StageFrame& before, const StageFrame& after) {
    for (const auto& [id, position] : after.messages) {
        const auto earlier = before.messages.find(id);
        const bool is_new = id >= before.world.network.next_id();
        if (earlier == before.messages.end() && !is_new) continue; // its client has no place on the stage
        EXPECT_LE(std::abs(position - (is_new ? 0 : earlier->second)), kMaxMove) << "message " << id << " jumps";
    }
    for (const auto& [node, ring] : after.rings) {
        const bool is_reset = before.world.servers[node].timer_cause != after.world.servers[node].timer_cause;
        if (is_reset || !before.rings.contains(node)) continue;
        EXPECT_LE(std::abs(ring - before.rings.at(node)), kMaxMove)
            << "the ring of " << raft::name_of(node) << " jumps";
    }
}

// The nodes of `after` show the effect of all events up to its time. So the frame before must show each delivered
// message at its receiver, and each expired timer with an almost empty ring.
void expect_causes_first(const StageFrame& before, const StageFrame& after, const history::History& history) {
    for (const auto& [page, record] : history.events(before.world.now + 1, after.world.now)) {
        if (record.is(sim::MessageEvent::Kind::Delivered)) {
            const sim::MessageId id = page.message_of(record);
            const bool has_latency = history.event(page.cause_of(record)).record.at < record.at;
            const bool is_between_nodes = record.node < raft::kMaxNodes && record.peer < raft::kMaxNodes;
            if (!before.messages.contains(id)) {
                EXPECT_FALSE(has_latency && is_between_nodes) << "message " << id << " is never seen";
                continue;
            }
            EXPECT_GE(before.messages.at(id), 1 - kMaxMove) << "message " << id << " acts before it lands";
        } else if (record.kind == history::Record::Kind::Timer && before.rings.contains(record.node)) {
            const bool is_forced = record.is(history::Record::kManual) &&
                                   before.world.config.time_mode == sim::TimeMode::Timed; // its ring is only reset
            if (is_forced) continue;
            EXPECT_LE(before.rings.at(record.node), kMaxMove) << raft::name_of(record.node) << " times out early";
        }
    }
}

// Checks every frame until the picture rests. Returns the number of frames.
int watch_frames(Interface& ui, int max_frames) {
    StageFrame before = frame_of(ui);
    int frames = 0;
    int frames_since_time_lapse = kMaxFramesPerStep; // starts high, so that a step without a time lapse passes
    do {
        ui.run_frames(1);
        StageFrame after = frame_of(ui);
        SCOPED_TRACE("from " + std::to_string(before.world.now) + " to " + std::to_string(after.world.now) + " µs");
        if (!before.is_time_lapse() && !after.is_time_lapse()) {
            expect_no_jump(before, after);
            expect_causes_first(before, after, ui.session().history());
        }
        frames_since_time_lapse = after.is_time_lapse() ? 0 : frames_since_time_lapse + 1;
        before = std::move(after);
        ++frames;
    } while (frames <= max_frames && (frames < 3 || ui.program().seconds_until_change() == 0));
    EXPECT_LE(frames, max_frames) << "the step does not end";
    EXPECT_GE(frames_since_time_lapse, 30) << "the end of the step cannot be seen";
    return frames;
}

int watch_step(Interface& ui) {
    ui.queue(ImGuiKey_RightArrow);
    return watch_frames(ui, kMaxFramesPerStep);
}

app_tests::Setup paused(file::Scenario scenario, sim::Time at) {
    return {.scenario = std::move(scenario), .settings = {.panels_hidden = true}, .size = {1280, 720}, .at = at};
}

class StepsOfScenario : public testing::TestWithParam<std::string> {};

TEST_P(StepsOfScenario, show_each_cause_first_and_never_jump) {
    const auto path = app_tests::assets() / "scenarios" / (GetParam() + ".json");
    const auto scenario = std::get<file::Scenario>(app::open_file(path.string()));
    Interface ui(paused(scenario, 0));
    const sim::Time last_input = scenario.inputs.empty() ? 0 : scenario.inputs.back().at;
    for (const sim::Time start : tests::in_turn(std::array{last_input / 3, last_input}, GetParam())) {
        ui.pause_at(start);
        ui.run_frames(30);
        for (std::uint64_t step = 0; step < tests::run_count(1, 3) && !HasFailure(); ++step)
            watch_step(ui);
    }
}

INSTANTIATE_TEST_SUITE_P(Shipped, StepsOfScenario, testing::ValuesIn(app_tests::shipped_names("scenarios")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

TEST(StepMotion, steps_of_random_runs_show_each_cause_first_and_never_jump) {
    for (std::uint64_t seed = 1; seed <= tests::run_count(4, 20) && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        const sim::testing::VariedRun run = sim::testing::RunGenerator(seed).generate();
        Interface ui(paused({.config = run.config, .inputs = run.inputs}, run.moment / 2));
        ui.run_frames(30);
        for (int step = 0; step < 4; ++step)
            watch_step(ui);
    }
}

TEST(StepMotion, each_step_of_an_election_takes_about_a_second) {
    Interface ui(paused(app_tests::quiet_scenario(), 0));
    while (!sim::current_leader(ui.world()) && !HasFailure()) {
        const int frames = watch_step(ui);
        EXPECT_GE(frames, 45);
        EXPECT_LE(frames, 90);
    }
}

TEST(StepMotion, event_list_does_not_give_away_where_a_step_leads) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 0});
    for (int step = 0; step < 2; ++step) {
        ui.queue(ImGuiKey_RightArrow);
        for (ui.run_frames(2); ui.session().step() != nullptr; ui.run_frames(1))
            ASSERT_EQ(ui.data().events->rows.size(), ui.data().events->past_count);
    }
    EXPECT_EQ(ui.data().events->past_count, 2U);
}

TEST(StepMotion, manual_mode_shows_each_cause_first_and_never_jumps) {
    Interface ui(paused(app_tests::quiet_scenario(3), 100 * sim::kMillisecond));
    ui.press("M");
    ui.run_frames(30);
    for (int step = 0; step < 8; ++step)
        watch_step(ui);
    EXPECT_TRUE(sim::current_leader(ui.world()));
}

TEST(StepMotion, comparison_steps_slowly_enough_for_the_other_branch) {
    Interface ui(paused(app_tests::quiet_scenario(), sim::kSecond));
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::ApplyInputs{sim::Kill{*sim::current_leader(ui.world())}}); // on the other branch, heartbeats go on
    ui.press("=");
    ui.queue(ImGuiKey_RightArrow);
    ui.run_frames(2);
    int checked_frames = 0;
    while (ui.session().step() != nullptr) {
        const sim::World before = ui.data().comparison->world;
        ui.run_frames(1);
        if (before.network.in_flight_count() == 0 || ui.session().motion().opacity == 0) continue;
        // In one frame, each message of the other branch covers less than a third of its path.
        const sim::Time elapsed = ui.data().comparison->world.now - before.now;
        for (const sim::InFlight* message : before.network.in_flight())
            EXPECT_LT(std::min(elapsed, message->due - before.now), (message->due - message->sent) / 3);
        ++checked_frames;
    }
    EXPECT_GT(checked_frames, 10);
}

TEST(StepMotion, counterexample_shows_each_cause_first_and_never_jumps) {
    Interface ui(paused(app_tests::quiet_scenario(), 0));
    ui.apply(app::OpenLink{"#breaks=vote_once_per_term"});
    ASSERT_NE(ui.lesson(), nullptr);
    ui.run_frames(30);
    const std::uint64_t events_before = ui.world().events;
    for (int step = 0; step < 3; ++step) {
        ui.queue(ImGuiKey_PageDown);
        ui.run_frames(2);
        watch_frames(ui, 10 * kMaxFramesPerStep);
    }
    EXPECT_GT(ui.world().events, events_before);
}

TEST(StepMotion, move_of_a_challenge_lands_before_the_node_changes) {
    Interface ui;
    ui.apply(app::OpenLink{"#challenge=elect-a-leader"});
    const auto& player = app_tests::practice_helpers::challenge_of(ui);
    const auto& playback = app_tests::practice_helpers::screen_as<app::ChallengeScreen>(ui).playback();
    ui.apply(app::GiveAnswer{{}, practice::write_move(player.attempt().possible_moves().front())});
    const auto moves = player.attempt().possible_moves();
    const auto delivery =
        std::ranges::find(moves, explore::Move::Kind::Deliver, [](const auto& move) { return move.move.kind; });
    const sim::InFlight request = *player.attempt().message_of(*delivery);
    ui.apply(app::GiveAnswer{{}, practice::write_move(*delivery)});
    float approach = 0;
    while (playback.session().world().servers[request.message.to].node.voted_for == raft::kNobody) {
        const float next =
            playback.session().motion().approach_progress(render::MessageTarget{request.id}, playback.session().now());
        ASSERT_LE(next - approach, kMaxMove);
        approach = next;
        ASSERT_EQ(ui.program().seconds_until_change(), 0);
        ui.run_frames(1);
    }
    EXPECT_GT(approach, 1 - kMaxMove);
    ui.run_frames(30);
    EXPECT_GT(ui.program().seconds_until_change(), 0);
}

std::vector<render::Shape> picture_at_rest(Interface& ui) {
    ui.run_frames(kMaxFramesPerStep);
    return ui.memory().stage.shapes;
}

TEST(StepMotion, step_back_at_once_shows_the_picture_that_was_there_before) {
    for (const bool is_manual : {false, true}) {
        Interface ui(paused(app_tests::quiet_scenario(), 100 * sim::kMillisecond));
        if (is_manual) ui.press("M");
        std::vector<std::vector<render::Shape>> pictures;
        for (int step = 0; step < 4; ++step) {
            pictures.push_back(picture_at_rest(ui));
            ui.queue(ImGuiKey_RightArrow);
        }
        picture_at_rest(ui);
        for (; !pictures.empty(); pictures.pop_back()) {
            ui.queue(ImGuiKey_LeftArrow);
            ui.run_frames(2);
            EXPECT_TRUE(ui.memory().stage.shapes == pictures.back()) << pictures.size() << is_manual;
        }
    }
}

TEST(StepMotion, quick_presses_and_less_motion_end_where_slow_presses_do) {
    for (const bool is_manual : {false, true}) {
        const auto world_after_presses = [&](int frames_per_press, bool reduced_motion) {
            app_tests::Setup setup = paused(app_tests::quiet_scenario(), 0);
            setup.settings.reduced_motion = reduced_motion;
            Interface ui(setup);
            if (is_manual) ui.press("M");
            for (int press = 0; press < 5; ++press) {
                ui.queue(ImGuiKey_RightArrow);
                ui.run_frames(frames_per_press);
            }
            if (!reduced_motion) ui.run_frames(kMaxFramesPerStep);
            return ui.world();
        };
        const sim::World expected = world_after_presses(kMaxFramesPerStep, /*reduced_motion=*/false);
        EXPECT_GT(expected.now, 0);
        EXPECT_TRUE(world_after_presses(2, /*reduced_motion=*/false) == expected);
        EXPECT_TRUE(world_after_presses(2, /*reduced_motion=*/true) == expected);
    }
}

TEST(StepMotion, tally_of_the_new_leader_stays_until_the_next_step) {
    Interface ui(paused(app_tests::quiet_scenario(), 0));
    while (!sim::current_leader(ui.world()))
        ui.press("→");
    const render::HitArea leader = *disc_of(ui.memory().stage, render::NodeTarget{*sim::current_leader(ui.world())});
    const auto is_vote = [&](const render::Shape& shape) {
        const auto* dot = std::get_if<render::Circle>(&shape);
        return dot != nullptr && dot->fill == ui.program().theme().leader &&
               render::distance(dot->center, leader.a) < leader.radius;
    };
    EXPECT_EQ(std::ranges::count_if(picture_at_rest(ui), is_vote), 3); // a majority of five
}

} // namespace
