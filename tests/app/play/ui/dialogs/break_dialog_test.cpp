// From the stage to a counterexample and back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/play/lesson/counterexample.h"
#include "app/play/text/flaw_text.h"
#include "tests/app/interface.h"

namespace app_tests {
namespace {

using testing::HasSubstr;

void go_to_step(Interface& ui, std::size_t step) {
    ui.apply(app::GoToStep{step});
    if (ui.lesson()->phase() == app::LessonPlayer::Phase::Playing) ui.apply(app::ContinueLesson{});
}

std::size_t last_flawed_step(Interface& ui) {
    return ui.lesson()->lesson().first_step(1) - 1;
}

void wait_for_search(Interface& ui) {
    for (int frame = 0; frame < 200 && ui.lesson() == nullptr; ++frame)
        ui.run_frames(1);
    ASSERT_NE(ui.lesson(), nullptr);
}

TEST(BreakDialog, two_clicks_lead_from_the_stage_to_a_counterexample_and_back_returns_to_the_run) {
    Interface ui;
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::ApplyInputs{sim::Kill{2}});
    const sim::World before = ui.world();
    ui.click("break_it");
    ui.click("classic.vote_once_per_term");
    ASSERT_NE(ui.lesson(), nullptr);
    EXPECT_EQ(ui.world().node_count(), 3);
    EXPECT_EQ(ui.program().link().counterexample, "vote_once_per_term");

    ui.press("X");
    ui.click("all_flaws");
    ui.click("break_half_is_majority");
    EXPECT_EQ(ui.world().node_count(), 4);

    ui.choose({"back", "back"});
    EXPECT_EQ(ui.lesson(), nullptr);
    EXPECT_TRUE(ui.world() == before);
    EXPECT_TRUE(ui.session().undo_history().can_undo());
    EXPECT_FALSE(ui.exists("back"));
}

TEST(BreakDialog, a_finger_finds_it_on_the_stage_of_a_phone) {
    Interface ui({.scenario = quiet_scenario(), .size = {393, 660}, .pointing_device = app::PointingDevice::Touch});
    ui.click("break_it");
    EXPECT_GT(ui.rect_of("classic.vote_once_per_term")->width, 200);
    ui.click("classic.vote_once_per_term");
    EXPECT_NE(ui.lesson(), nullptr);
}

TEST(BreakDialog, the_correct_cluster_plays_beside_the_flawed_one_and_stops_at_the_rule) {
    Interface ui;
    ui.apply(app::ShowWhatBreaks{{raft::Rule::VoteOncePerTerm}});
    go_to_step(ui, last_flawed_step(ui));
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("Election Safety is violated"));
    EXPECT_EQ(ui.data().comparison, nullptr);

    go_to_step(ui, last_flawed_step(ui) + 2);
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("refuses to vote"));
    ASSERT_NE(ui.data().comparison, nullptr);
    EXPECT_TRUE(ui.world().config.options.is_correct_raft());
    EXPECT_FALSE(ui.data().comparison->world.config.options.is_correct_raft());
    EXPECT_EQ(ui.data().comparison->world.now, ui.world().now);
}

TEST(BreakDialog, every_stored_run_plays_to_its_end_with_texts_in_every_language) {
    Interface ui;
    for (const explore::Flaw& flaw : explore::all_flaws()) {
        if (explore::damage_of(flaw) == raft::Damage::Cost) continue;
        SCOPED_TRACE(explore::id_of(flaw));
        ui.apply(app::OpenLink{"#breaks=" + std::string(explore::id_of(flaw)) + "&beat=99"});
        ASSERT_NE(ui.lesson(), nullptr);
        EXPECT_TRUE(ui.lesson()->is_last_step());
        lesson::for_each_text(ui.lesson()->lesson().lesson, [](const auto& location, const auto& texts) {
            EXPECT_EQ(texts.all().size(), languages().all().size());
            for (const auto& [language, text] : texts.all())
                EXPECT_TRUE(!text.empty() && text.find_first_of("{_") == std::string::npos) << location.path << text;
        });
    }
}

TEST(BreakDialog, a_combination_is_searched_live) {
    Interface ui;
    ui.press("X");
    ui.click("all_flaws");
    ui.click("tick_vote_only_if_up_to_date");
    ui.click("tick_commit_only_on_majority");
    ui.click("accept");
    wait_for_search(ui);
    go_to_step(ui, 1);
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("shortest"));
}

TEST(BreakDialog, from_here_continues_the_users_run) {
    Interface ui;
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::ShowWhatBreaks{{raft::Rule::VoteOncePerTerm}, true});
    wait_for_search(ui);
    EXPECT_EQ(ui.world().node_count(), 5);
    EXPECT_EQ(ui.session().now(), 500 * sim::kMillisecond);
    go_to_step(ui, last_flawed_step(ui));
    EXPECT_NE(ui.session().history().first_violation(check::Property::ElectionSafety, ui.session().now()), nullptr);
}

TEST(BreakDialog, cancel_ends_a_search_and_keeps_the_run) {
    Interface ui;
    ui.apply(app::ShowWhatBreaks{{raft::Rule::VoteOnlyInCurrentTerm, raft::Rule::AppendRequestOnce}});
    EXPECT_EQ(ui.program().seconds_until_change(), 0);
    ui.run_frames();
    EXPECT_TRUE(ui.program().is_working());
    ui.click("cancel_search");
    EXPECT_FALSE(ui.program().is_working());
    EXPECT_TRUE(ui.exists("classic.vote_once_per_term"));
    EXPECT_EQ(ui.lesson(), nullptr);
}

TEST(BreakDialog, the_users_run_can_be_replayed_with_a_mistake) {
    Interface ui;
    ui.press("X");
    ui.click("all_flaws");
    ui.click("tick_leader_reads_locally");
    ui.click("replay_with_flaws");
    EXPECT_EQ(ui.world().config.options.mistakes, raft::MistakeSet{raft::Mistake::LeaderReadsLocally});
}

} // namespace
} // namespace app_tests
