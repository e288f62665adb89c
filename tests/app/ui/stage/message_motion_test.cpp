// Messages rest in mid-flight and glide while simulated time stands still.
#include <gtest/gtest.h>

#include "render/draw.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;

sim::World manual_election() {
    sim::World world = sim::make_world(app_tests::quiet_scenario(2).config);
    sim::apply(world, sim::SetTimeMode{sim::TimeMode::Manual});
    sim::apply(world, sim::FireTimer{0});
    return world;
}

TEST(MessageMotion, step_ends_at_the_time_of_its_event_with_messages_in_mid_flight) {
    for (const bool reduced : {false, true}) {
        Interface ui({.scenario = app_tests::quiet_scenario(2), .settings = {.reduced_motion = reduced}, .at = 0});
        ui.press("→");
        ASSERT_EQ(ui.world().network.in_flight_count(), 1U);
        const sim::InFlight message = *ui.world().network.in_flight().front();
        EXPECT_EQ(ui.session().now(), message.sent);
        const render::Point early = ui.on_stage(render::MessageTarget{message.id});
        ui.run_frames(30);
        const render::Point at = ui.on_stage(render::MessageTarget{message.id});
        EXPECT_EQ(early == at, reduced);
        const render::Scene& stage = ui.program().memory().stage;
        const auto link =
            std::ranges::find(stage.hits, render::Target(render::LinkTarget{0, 1}), &render::HitArea::target);
        EXPECT_LT(render::distance(at, ui.on_stage(link->target)), render::distance(link->a, link->b) / 4);
        EXPECT_GT(ui.program().seconds_until_change(), 0);
    }
}

TEST(MessageMotion, delivered_message_reaches_its_receiver_before_the_reply_leaves) {
    sim::World world = manual_election();
    app::MessageMotion motion;
    float progress = motion.advance(world, true, 0).front().progress;
    sim::apply(world, sim::Deliver{1});
    for (auto both = motion.advance(world, true, 0.02); both.size() == 2; both = motion.advance(world, true, 0.02)) {
        ASSERT_GT(both[0].progress, progress);
        progress = both[0].progress;
        EXPECT_EQ(both[1].progress, 0);
    }
    EXPECT_GT(progress, 0.9F);
    EXPECT_TRUE(motion.is_moving());
}

TEST(MessageMotion, lost_message_is_never_seen_to_arrive) {
    for (const sim::Input& input : {sim::Input(sim::Drop{1}), sim::Input(sim::Isolate{1})}) {
        sim::World world = manual_election();
        app::MessageMotion motion;
        motion.advance(world, true, 0);
        sim::apply(world, input);
        EXPECT_TRUE(motion.advance(world, true, 0.02).empty());
    }
}

TEST(MessageMotion, messages_of_a_challenge_glide_and_come_to_rest) {
    Interface ui;
    ui.apply(app::OpenLink{"#challenge=elect-a-leader"});
    const auto& player = std::get<app::ChallengePlayer>(ui.program().practice()->task().player);
    ui.apply(app::GiveAnswer{practice::write_move(player.attempt().possible_moves().front())});
    EXPECT_EQ(ui.program().screen().seconds_until_change(), 0);
    ui.run_frames(30);
    EXPECT_GT(ui.program().screen().seconds_until_change(), 0);
}

} // namespace
