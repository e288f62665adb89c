// A violated property stops playback at exactly that time, and the user can jump to the evidence.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;
using check::Property;

// Every candidate gets every vote, so two leaders of one term are possible.
file::Scenario two_leaders() {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.config.options.disabled_rules.insert(raft::Rule::VoteOncePerTerm);
    scenario.inputs = {{10 * kMs, sim::FireTimer{0}}, {10 * kMs, sim::FireTimer{1}}};
    return scenario;
}

// Plays until playback stops, in frames of 1/60 s.
void play_until_paused(app::Session& session) {
    session.set_playing(true);
    for (int i = 0; i < 600 && session.playing(); ++i)
        session.tick(1.0 / 60);
}

TEST(Violation, stops_playback_at_that_moment_once) {
    app::Session session(two_leaders());
    session.apply(app::SetSpeed{1});
    play_until_paused(session);
    ASSERT_FALSE(session.playing());
    const check::Violation* violation = session.history().first_violation(Property::ElectionSafety, session.now());
    ASSERT_NE(violation, nullptr);
    EXPECT_EQ(violation->at, session.now());
    EXPECT_EQ(session.run().known_until(0), session.now()) << "what comes later is not known yet";
    const auto notice = session.take_notice();
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->key, "safety.election_safety.broken");

    const sim::Time stopped = session.now();
    session.set_playing(true);
    for (int i = 0; i < 3; ++i)
        session.tick(1.0 / 60);
    EXPECT_GT(session.now(), stopped) << "it does not stop there again";
}

TEST(Violation, stops_playback_of_a_known_run_as_well) {
    app::Session session(two_leaders());
    session.set_playing(false);
    session.apply(app::GoTo{500 * kMs});
    const check::Violation* violation = session.history().first_violation(Property::ElectionSafety, session.now());
    ASSERT_NE(violation, nullptr);
    const sim::Time at = violation->at;
    session.apply(app::GoTo{0});
    play_until_paused(session);
    EXPECT_EQ(session.now(), at);
}

TEST(Violation, does_not_stop_a_lesson) {
    const lesson::CompiledLesson lesson = app_tests::shipped_lesson("what-must-be-on-disk");
    Interface ui({.scenario = {}, .lesson = "what-must-be-on-disk"});
    bool has_violation = false;
    for (std::size_t step = 0; step < lesson.steps.size() && lesson.steps[step].chapter == 0; ++step) {
        ui.apply(app::GoToStep{step});
        ui.apply(app::SetSpeed{4});
        const auto is_over = [&] {
            return ui.lesson()->step() != step || ui.session().now() >= lesson.steps[step].end;
        };
        for (int i = 0; i < 400 && !is_over(); ++i) {
            if (ui.lesson()->is_asking()) ui.apply(app::ContinueLesson{});
            ui.run_frames(1);
        }
        EXPECT_TRUE(is_over()) << "step " << step << " is stuck at " << ui.session().now();
        has_violation = has_violation || !ui.session().history().first_violations().empty();
    }
    EXPECT_TRUE(has_violation) << "the lesson must violate a property, or this test checks nothing";
}

TEST(Safety, row_opens_the_tab_which_links_to_both_sides_of_a_contradiction) {
    Interface ui({.scenario = two_leaders()});
    ui.pause_at(500 * kMs);
    ui.click("violation");
    ui.run_frames(3);
    ASSERT_EQ(ui.view_state().tab, app::Tab::Safety);
    const check::Violation violation =
        *ui.session().history().first_violation(Property::ElectionSafety, ui.session().now());
    ui.click("first_election_safety");
    ui.run_frames(3);
    EXPECT_EQ(ui.view_state().selected, render::Target(render::NodeTarget{violation.other}));
    EXPECT_EQ(ui.world().servers[violation.other].node.role, raft::Role::Leader);
    EXPECT_EQ(ui.world().servers[violation.other].role_since, ui.session().now());
    ui.pause_at(500 * kMs);
    ui.click("second_election_safety");
    ui.run_frames(3);
    EXPECT_EQ(ui.session().now(), violation.at);
    EXPECT_EQ(ui.view_state().selected, render::Target(render::NodeTarget{violation.node}));
}

TEST(Safety, property_links_to_the_rules_that_it_depends_on) {
    Interface ui;
    ui.pause_at(500 * kMs);
    ui.apply(app::ShowTab{app::Tab::Safety});
    ui.run_frames(3);
    ui.click("property_election_safety");
    ui.run_frames(3);
    ui.click("guard_lead_with_majority");
    ui.run_frames(3);
    EXPECT_EQ(ui.view_state().tab, app::Tab::Code);
    EXPECT_EQ(ui.view_state().expanded_rule, raft::Rule::LeadWithMajority);
}

// In this scenario the disks hold 10 at the start, and a client adds 1.
TEST(Safety, client_reply_may_reflect_the_initial_disk_contents) {
    Interface ui;
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "foreign-entries.json").string()});
    ui.pause_at(500 * kMs);
    ui.apply(app::ShowTab{app::Tab::Safety});
    ui.run_frames(3);
    ASSERT_NE(ui.data().safety, nullptr);
    const why::ClientsVerdict& clients = ui.data().safety->clients;
    EXPECT_EQ(clients.answer_count, 1U);
    EXPECT_FALSE(clients.first_inconsistent);
}

} // namespace
