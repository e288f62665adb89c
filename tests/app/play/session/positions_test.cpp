// An action takes no time, but the step before it stays: a position is a time and a number of that time's actions.
#include <gmock/gmock.h>

#include "app/play/files/start_actions.h"
#include "app/play/lesson/run_as_lesson.h"
#include "app/play/ui/play_state.h"
#include "tests/app/play/random_lecturer.h"

namespace app_tests {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

// Opens a paused run, and steps until C has won its election.
class AtFirstWin : public testing::Test {
  protected:
    AtFirstWin() {
        for (int press = 0; press < 4; ++press)
            ui.press("→");
        win = ui.session().now();
    }

    std::string caption() { return ui.data().caption->text; }
    std::string caption_after(std::string_view key) {
        ui.press(key);
        return caption();
    }
    void act(const sim::Input& input) { ui.apply(app::ApplyInputs{input}); }
    std::vector<std::string> past_lines() {
        std::vector<std::string> titles;
        for (const app::ListedEvent& line : std::span(ui.data().events->lines).first(ui.data().events->past_line_count))
            titles.push_back(line.sentences.front().title);
        return titles;
    }

    static constexpr raft::NodeId kLeader = 2;
    Interface ui{{.scenario = {.config = {.seed = 1}}, .settings = {.reduced_motion = true}, .at = 0}};
    sim::Time win = 0;
};

TEST_F(AtFirstWin, the_step_before_a_crash_stays) {
    act(sim::Kill{kLeader});
    EXPECT_EQ(caption_after("←"), "C becomes the leader of term 1.");
    EXPECT_TRUE(ui.world().servers[kLeader].up);
    EXPECT_THAT(past_lines(), ElementsAre("C wins term 1"));
    EXPECT_EQ(ui.data().events->rows.at(ui.data().events->past_count).sentences.at(0).title, "C crashes");
    EXPECT_EQ(caption_after("→"), "C crashes.");
    EXPECT_THAT(past_lines(), ElementsAre("C wins term 1", "C crashes"));
    EXPECT_THAT(ui.data().events->lines.at(1).details, testing::IsEmpty()) << "the last vote belongs to the election";
}

TEST_F(AtFirstWin, each_action_is_a_step_and_one_gesture_is_one) {
    ui.apply(app::ApplyInputs{{sim::Kill{0}, sim::Kill{1}}});
    act(sim::Restart{0});
    act(sim::Cut{3, 4});
    ui.press("Home");
    for (int press = 0; press < 4; ++press)
        ui.press("→");
    EXPECT_THAT((std::array{caption_after("→"), caption_after("→"), caption_after("→")}),
                ElementsAre(StartsWith("A and B"), "A restarts.", "The link between D and E is cut."));
    EXPECT_EQ(ui.session().now(), win);
}

TEST_F(AtFirstWin, acting_between_two_actions_starts_a_future_there) {
    act(sim::Kill{0});
    act(sim::Kill{1});
    ui.press("←");
    act(sim::Kill{3});
    EXPECT_THAT(inputs_of(ui.session()),
                ElementsAre(sim::TimedInput{win, sim::Kill{0}}, sim::TimedInput{win, sim::Kill{3}}));
    EXPECT_EQ(ui.session().run().inputs(0).size(), 2U);
    ui.apply(app::Undo{});
    EXPECT_EQ(ui.session().branch_position(), (app::BranchPosition{0, {win, 1}}));
}

TEST_F(AtFirstWin, a_future_that_repeats_an_action_is_named_after_it) {
    act(sim::FireTimer{0});
    ui.press("→");
    ui.apply(app::GoTo{win});
    act(sim::FireTimer{0});
    EXPECT_THAT(app::branch_name(ui.session().run(), 1, languages().get("en").catalog), HasSubstr("A"));
}

TEST_F(AtFirstWin, a_time_means_after_its_actions_and_a_link_keeps_the_position) {
    act(sim::Kill{kLeader});
    EXPECT_THAT(app::link_parameters(ui.program().link()), testing::Not(HasSubstr("actions")));
    ui.press("←");
    EXPECT_THAT(app::link_parameters(ui.program().link()), HasSubstr("&actions=0"));
    ui.apply(app::GoTo{win});
    EXPECT_EQ(caption(), "C crashes.");
    ui.apply(app::OpenLink{"#scenario=figure-8&at=220"});
    EXPECT_EQ(caption(), "A crashes.");
    ui.apply(app::OpenLink{"#scenario=figure-8&at=220&actions=0"});
    EXPECT_TRUE(ui.world().servers[0].up);
    EXPECT_EQ(caption_after("→"), "A crashes.");
}

TEST_F(AtFirstWin, a_recording_is_resumed_at_its_position_but_opens_at_its_start) {
    act(sim::Kill{kLeader});
    ui.press("←");
    const std::string recording = app::run_for_reload(ui.program().workspace());
    EXPECT_THAT(recording, testing::EndsWith(R"(,"now_actions":0})"));

    ui.apply(app::OpenPastedText{recording});
    EXPECT_LT(ui.session().now(), win);
    EXPECT_TRUE(ui.session().playing());

    ui.apply(app::OpenPlay{{}, recording});
    EXPECT_EQ(ui.session().position(), sim::Position(win, 0));
}

TEST_F(AtFirstWin, rows_and_searches_lead_to_their_own_side_of_an_action) {
    act(sim::Kill{kLeader});
    ui.press("→");
    ui.apply(app::GoToEvent{ui.data().events->lines.at(0).event});
    EXPECT_EQ(caption(), "C becomes the leader of term 1.");
    ui.apply(app::SeekForward{history::EventKind::Fault});
    EXPECT_EQ(caption(), "C crashes.");
    ui.apply(app::SeekBackward{history::EventKind::RoleChange});
    EXPECT_EQ(caption(), "C becomes the leader of term 1.");
}

TEST_F(AtFirstWin, a_bookmark_before_an_action_is_saved_and_ends_a_step_of_a_lesson) {
    act(sim::Kill{kLeader});
    ui.press("←");
    ui.apply(app::SetBookmark{ui.session().position(), "C leads"});
    ui.apply(app::SetBookmark{win + sim::kMillisecond, "C is down"});
    const auto saved = std::get<file::Scenario>(file::read_scenario(file::write_scenario(ui.session().scenario())));
    EXPECT_EQ(saved.bookmarks.at(0).position, sim::Position(win, 0));

    const auto lesson = std::get<lesson::CompiledLesson>(app::open_text(app::write_run_as_lesson(saved, "Mine", "en")));
    EXPECT_TRUE(lesson.defects.empty());
    EXPECT_TRUE(lesson.episodes.front().run().at(lesson.steps.at(0).end).servers[kLeader].up);
    // The crash keeps its time, so that the lesson goes on exactly as the run did.
    EXPECT_EQ(lesson.episodes.back().run().inputs(0).to_vector(), inputs_of(ui.session()));
    EXPECT_EQ(lesson.steps.at(1).end, win + sim::kMillisecond);
}

TEST_F(AtFirstWin, a_click_near_a_bookmark_in_the_time_bar_goes_to_its_position) {
    act(sim::Kill{kLeader});
    ui.apply(app::SetBookmark{{win, 0}, "C leads"});
    ui.apply(app::GoTo{2 * win + 1000});
    ui.click("run_strip"); // in its middle
    EXPECT_EQ(caption(), "C becomes the leader of term 1.");
}

TEST_F(AtFirstWin, a_compared_future_waits_before_its_action_too) {
    act(sim::Kill{0});
    ui.press("←");
    act(sim::Kill{1});
    app::ComparisonCache cache;
    const auto other_world = [&] {
        return app::compare(cache, ui.session(), 0, languages().get("en").catalog, "en").world;
    };
    EXPECT_FALSE(other_world().servers[0].up);
    ui.press("←");
    EXPECT_TRUE(other_world().servers[0].up);
    ui.press("→");
    EXPECT_FALSE(other_world().servers[0].up);
}

TEST_F(AtFirstWin, the_why_of_a_row_explains_the_event_of_that_row) {
    ui.press("→"); // the followers accept a heartbeat, which the row of the win does not mention
    ui.apply(app::GoTo{ui.session().now() + 1});
    ui.click("row_why");
    EXPECT_EQ(ui.data().why->event.value().sentence.number, ui.data().events->lines.at(0).event);
}

TEST(Positions, a_set_up_is_the_start_and_a_later_action_at_time_0_is_a_step) {
    const sim::Range slow{40 * sim::kMillisecond, 40 * sim::kMillisecond};
    const sim::Latency latency{.range = slow, .from = 0, .to = 1, .both = true};
    app::Session session({.inputs = {{0, sim::Kill{3}}, {0, sim::Kill{4}}, {0, latency}, {0, sim::FireTimer{0}}}});
    session.set_playing(false);
    apply_and_settle(session, app::GoToStart{});
    EXPECT_FALSE(session.world().servers[4].up);
    EXPECT_EQ(session.world().servers[0].node.role, raft::Role::Follower);
    apply_and_settle(session, app::StepToStop{true, {}});
    EXPECT_EQ(session.position(), sim::Position(0));
    EXPECT_EQ(session.world().servers[0].node.role, raft::Role::Candidate);
}

TEST(Positions, slowing_a_link_at_time_0_keeps_the_steps_before_it) {
    app::Session session({});
    session.set_playing(false);
    apply_and_settle(session, app::ApplyInputs{sim::Kill{0}});
    apply_and_settle(session,
                     app::ApplyInputs{sim::Latency{.range = sim::Range{40, 40}, .from = 1, .to = 2, .both = true}});
    apply_and_settle(session, app::GoToStart{});
    EXPECT_TRUE(session.world().servers[0].up);
}

} // namespace
} // namespace app_tests
