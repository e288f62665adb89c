// A situation and the fields of its set-up outlast the program.
#include <gmock/gmock.h>

#include "app/practice/setup_draft.h"
#include "app/practice/ui/setup_screen.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using namespace practice_helpers;

Setup next_launch(const TempFolder& folder) {
    return {.scenario = quiet_scenario(), .offers_last_run = true, .folder = folder.path()};
}

const app::SetupEditor& open_setup(Interface& ui) {
    ui.choose({"place_practice", "exam.title"});
    return screen_as<app::SetupScreen>(ui).editor();
}

TEST(KeptSituation, can_be_resumed_and_has_its_fields_after_a_restart) {
    const TempFolder folder;
    app::SetupForm form;
    sim::World last_seen;
    const std::string text = "S1 (leader): 1 1 3\nS2: 1 1\nS3: 1 1 3\nS4: 1 1 2\nS5: 1 1 3 3 (down)";
    {
        Interface ui(next_launch(folder));
        const app::SetupEditor& editor = open_setup(ui);
        ui.apply(app::EditLogs{{}, text});
        fill_field(ui, "timeout_D", "100");
        ui.choose({"cut_link", "vote_B", "nobody"});
        form = editor.form();
        ui.click("exam.start");
        for (int step = 0; step < 3; ++step)
            ui.key(ImGuiKey_RightArrow);
        ui.session().finish_step();
        last_seen = ui.world();
        ASSERT_GT(last_seen.now, 0);
        EXPECT_FALSE(ui.program().close());
    }
    Interface ui(next_launch(folder));
    ui.choose({"place_learn", "continue_last"});
    EXPECT_EQ(sim::digest(ui.world()), sim::digest(last_seen));
    const app::SetupEditor& editor = open_setup(ui);
    EXPECT_EQ(editor.form(), form);
    EXPECT_EQ(editor.text(), text);
}

TEST(StartedSituation, has_no_tooltip_over_its_caption_while_the_pointer_rests) {
    Interface ui;
    open_setup(ui);
    const render::Point start = ui.rect_of("exam.start").value().center();
    ui.click("exam.start");
    ui.run_frames(60);
    EXPECT_EQ(window_of("##Tooltip"), nullptr);
    ui.move_to({start.x + 5, start.y});
    ui.run_frames(60);
    EXPECT_NE(window_of("##Tooltip"), nullptr);
}

TEST(KeptSituation, keeps_a_field_that_cannot_be_read_and_forgets_all_after_clear) {
    const TempFolder folder;
    {
        Interface ui(next_launch(folder));
        open_setup(ui);
        fill_field(ui, "log_A", "x y");
        EXPECT_FALSE(ui.program().close());
    }
    {
        Interface ui(next_launch(folder));
        EXPECT_EQ(open_setup(ui).form().nodes[0].log, "x y");
        EXPECT_FALSE(ui.enabled("exam.start"));
        ui.click("exam.clear");
    }
    Interface ui(next_launch(folder));
    EXPECT_FALSE(ui.overlays().notice);
    EXPECT_EQ(open_setup(ui).form(), app::SetupForm());
}

TEST(KeptSituation, comes_back_with_undo_after_clear_a_paste_or_typing) {
    const TempFolder folder;
    Interface ui(next_launch(folder));
    const app::SetupEditor& first_visit = open_setup(ui);
    fill_field(ui, "log_A", "1 1 2");
    fill_field(ui, "log_B", "1 3");
    ui.key(ImGuiKey_Escape);
    ASSERT_EQ(first_visit.form().nodes[1].log, "1 3") << "Escape only leaves the field";
    const app::SetupForm typed = first_visit.form();
    ui.apply(app::OpenPastedText{"S1: 4\nS2: 4 5\nS3: 4"});
    ui.choose({"exam.clear", "back"});

    const app::SetupEditor& editor = open_setup(ui);
    ASSERT_EQ(editor.form(), app::SetupForm());
    ui.click("menu.undo");
    EXPECT_EQ(editor.text(), "S1: 4\nS2: 4 5\nS3: 4");
    EXPECT_EQ(editor.form().nodes[1].log, "4 5");
    ui.press("Ctrl Z");
    EXPECT_EQ(editor.form(), typed);
    EXPECT_EQ(app::SetupDraft(folder.path() / "state" / "setup.json").form, typed);
    ui.press("Ctrl Z");
    EXPECT_EQ(editor.form().nodes[0].log, "1 1 2");
    EXPECT_EQ(editor.form().nodes[1].log, "") << "all that was typed in the field";
    ui.press("Ctrl Y");
    EXPECT_EQ(editor.form(), typed);
}

TEST(KeptSituation, is_any_run_that_differs_from_the_default_before_its_first_input) {
    app::Cluster seven;
    seven.config.options.nodes = 7;
    const std::vector<app::Action> beginnings{app::CreateCluster{seven.config},
                                              app::OpenPastedText{R"({"raftarium": 1, "nodes": 3})"},
                                              app::ReplayWithRuleToggled{raft::Rule::VoteOncePerTerm}};
    for (const app::Action& beginning : beginnings) {
        const TempFolder folder;
        Interface ui(next_launch(folder));
        ui.apply(beginning);
        const sim::Config config = ui.session().run().config();
        // It is on the disk at once, and stays among the earlier runs when the next one begins.
        EXPECT_EQ(app::AutosaveFile(folder.path() / "state" / "last.json").load_last().value().config, config);
        ui.apply(app::OpenPausedRun{{.config = {.seed = 77}}});
        ASSERT_THAT(ui.autosave().earlier(), testing::SizeIs(1));
        EXPECT_EQ(app::AutosaveFile(ui.autosave().earlier()[0].path).load_last().value().config, config);
    }
}

TEST(KeptSituation, is_not_replayed_with_a_rule_that_makes_its_start_impossible) {
    Interface ui;
    ui.apply(app::OpenPastedText{R"({"raftarium": 9, "nodes": 3, "rules_off": ["commit_only_current_term"],
        "disks": {"A": {"log": [1, 2]}, "B": {"log": [1, 2]}, "C": {"log": [1, 3]}}, "commit_index": {"A": 2}})"});
    ui.apply(app::ReplayWithRuleToggled{raft::Rule::CommitOnlyCurrentTerm});
    EXPECT_FALSE(ui.world().config.options.is_correct_raft());
    EXPECT_EQ(ui.overlays().notice.value().key, "error.replay_start");
}

TEST(KeptSituation, does_not_push_out_a_run_in_which_the_user_has_worked) {
    const TempFolder folder;
    Interface ui(next_launch(folder));
    ui.pause_at(600 * sim::kMillisecond);
    ui.apply(app::ApplyInputs(sim::Kill{1}));
    for (const std::uint64_t seed : {2U, 2U, 2U})
        ui.apply(app::OpenPausedRun{{.config = {.seed = seed}}});
    EXPECT_THAT(ui.autosave().earlier(), testing::SizeIs(1));
    for (std::uint64_t seed = 3; seed < 3 + 2 * app::kMaxEarlierRuns; ++seed)
        ui.apply(app::OpenPausedRun{{.config = {.seed = seed}}});
    ASSERT_THAT(ui.autosave().earlier(), testing::SizeIs(app::kMaxEarlierRuns));
    EXPECT_THAT(app::AutosaveFile(ui.autosave().earlier().back().path).load_last().value().inputs, testing::SizeIs(1));
}

} // namespace
} // namespace app_tests
