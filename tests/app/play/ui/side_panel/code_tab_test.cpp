// The Code tab in the window. ListingInPython checks that the lit lines are those that Python runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include "app/play/code/program_text.h"
#include "app/play/lesson/counterexample.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace app_tests {
namespace code_tab {

using testing::HasSubstr;
using testing::IsEmpty;

// Three nodes with a latency of 10 ms. A times out at 5 ms, gets its votes at 25 ms, and a request at 110 ms.
file::Scenario election_and_write() {
    file::Scenario scenario = quiet_scenario(3);
    scenario.config.timing.latency = {10 * kMs, 10 * kMs};
    scenario.inputs = {{5 * kMs, sim::FireTimer{0}}, {100 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}};
    return scenario;
}

class CodeTab : public testing::Test {
  protected:
    void open(app_tests::Setup setup) {
        ui.emplace(std::move(setup));
        ui->apply(app::ShowTab{app::Tab::Code});
    }
    void open(const file::Scenario& scenario, sim::Time at) {
        open({.scenario = scenario, .size = {1600, 1400}, .at = at});
    }

    const app::CodeData& code() const {
        if (ui->data().code == nullptr) throw std::logic_error("the tab is not shown");
        return *ui->data().code;
    }
    const app::CodeLine& line(std::size_t index) const { return code().listing->lines()[index]; }
    std::string first_id() const { return line(code().lines.front()).id; }
    std::string deciding_id() const { return line(code().deciding_line.value()).id; }
    bool is_lit(std::string_view id) const {
        return app::find_executed(code().execution, code().listing->find(id).value()) != nullptr;
    }
    void run_to(const std::string& id) {
        ui->apply(app::SelectCodeLine{id});
        ui->click("run_to_line");
        while (!ui->session().settled())
            ui->run_frames(1);
        ui->session().finish_step();
        ui->run_frames();
    }

    std::optional<Interface> ui;
};

TEST_F(CodeTab, shows_the_handler_of_each_stop_and_the_same_after_stepping_back) {
    open(election_and_write(), 0);
    EXPECT_EQ(first_id(), "start");
    std::vector<std::string> seen;
    const auto summary = [&] { return code().heading + ": " + deciding_id(); };
    for (int i = 0; i < 3; ++i) {
        ui->key(ImGuiKey_RightArrow);
        seen.push_back(summary());
    }
    EXPECT_THAT(seen, testing::ElementsAre("A’s election timer expires: election.role",
                                           "B gets RequestVote from A: vote.outdated",
                                           "A gets RequestVoteReply from B: count.too_few"));
    ui->key(ImGuiKey_LeftArrow);
    EXPECT_EQ(summary(), seen[1]);
}

TEST_F(CodeTab, lets_the_user_choose_among_the_nodes_that_have_acted) {
    open(election_and_write(), 15 * kMs);
    EXPECT_EQ(code().nodes, (raft::NodeSet{1, 2}));
    EXPECT_FALSE(ui->exists("code_of_A"));
    ui->click("code_of_C");
    EXPECT_EQ(code().heading, "C gets RequestVote from A");
}

TEST_F(CodeTab, lights_nothing_after_an_action_in_which_no_node_runs) {
    open(election_and_write(), 15 * kMs);
    ui->apply(app::ApplyInputs{sim::Kill{1}});
    EXPECT_THAT(code().execution, IsEmpty());
    EXPECT_THAT(code().note, HasSubstr("No node"));
    ui->apply(app::ApplyInputs{sim::Restart{1}});
    EXPECT_EQ(code().heading, "B starts");
    ui->key(ImGuiKey_LeftArrow);
    ui->key(ImGuiKey_LeftArrow);
    EXPECT_TRUE(is_lit("vote.grant")) << "the votes came before both actions, at the same time";
}

TEST_F(CodeTab, lights_the_handler_of_an_open_message_only_once_it_has_landed) {
    open(election_and_write(), 10 * kMs);
    const sim::InFlight message = **ui->world().network.in_flight().begin();
    ui->apply(app::OpenMessage{message.id});
    EXPECT_EQ(first_id(), "vote");
    EXPECT_EQ(code().node, message.message.to);
    EXPECT_THAT(code().execution, IsEmpty());
    ui->click("follow_message");
    EXPECT_TRUE(is_lit("vote.grant"));
    ui->pause_at(10 * kMs);
    EXPECT_THAT(code().execution, IsEmpty());
    ui->apply(app::ApplyInputs{sim::Drop{message.id}});
    EXPECT_THAT(code().note, HasSubstr("never got"));
    EXPECT_THAT(code().execution, IsEmpty());
}

TEST_F(CodeTab, stays_beside_the_card_of_a_message) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}, ImVec2{2560, 1440}}) {
        for (const bool presenting : {false, true}) {
            file::Scenario scenario = election_and_write();
            scenario.config.options.nodes = 5;
            open({.scenario = scenario, .settings = {.presenting = presenting}, .size = size, .at = 10 * kMs});
            ui->apply(app::OpenMessage{(*ui->world().network.in_flight().begin())->id});
            EXPECT_TRUE(ui->exists("follow_message")) << size.x << ' ' << presenting;
            EXPECT_TRUE(ui->rect_of("line_vote.taken")) << size.x << ' ' << presenting;
            ui->click("tab_events");
            EXPECT_TRUE(ui->exists("tab_code")) << "the card must not cover the chosen tab";
        }
    }
}

TEST_F(CodeTab, does_not_put_the_heading_of_a_step_above_another_method) {
    open(election_and_write(), 15 * kMs);
    ui->apply(app::SelectCodeLine{"append.delete"});
    EXPECT_EQ(first_id(), "append");
    EXPECT_THAT(code().heading, HasSubstr("not part of the current step"));
}

TEST_F(CodeTab, names_what_is_outside_the_listing_and_gives_the_engines_reason) {
    file::Scenario scenario = election_and_write();
    scenario.config.options.extensions = {raft::Rule::PreVote};
    open(scenario, 15 * kMs);
    EXPECT_THAT(code().execution, IsEmpty());
    EXPECT_THAT(code().note, testing::AllOf(HasSubstr("Pre-Vote is outside"), HasSubstr("would vote")));
    ui->click("all_code");
    ui->choose({"rule_stand_only_with_pre_votes"});
    EXPECT_TRUE(ui->exists("rule_next"));
}

TEST_F(CodeTab, leads_to_the_rule_of_figure_2_that_has_no_line) {
    open(election_and_write(), 15 * kMs);
    ui->click("all_code");
    ui->choose({"rule_append_request_once"});
    EXPECT_TRUE(ui->exists("replay_append_request_once"));
    ui->press("Esc");
    EXPECT_TRUE(ui->exists("all_code"));
}

TEST_F(CodeTab, says_when_the_sentence_of_a_line_is_not_about_this_step) {
    const auto explanation = [&](const std::string& name) {
        ui->apply(app::SelectCodeLine{name});
        return code().explanation;
    };
    file::Scenario scenario = election_and_write();
    open(scenario, 15 * kMs);
    EXPECT_THAT(explanation("vote.persist"), testing::StartsWith("The vote is written"));
    EXPECT_THAT(explanation("vote.refuse_taken"), testing::StartsWith("Not run in this step."));
    scenario.config = explore::with_flaws(scenario.config, {*explore::find_flaw("vote_not_persisted")});
    open(scenario, 15 * kMs);
    EXPECT_THAT(explanation("vote.persist"), testing::StartsWith("In correct Raft:"));
    EXPECT_THAT(explanation("-persist.vote"), testing::StartsWith("A flaw has removed"));
}

TEST_F(CodeTab, lights_nothing_in_an_imported_trace) {
    open(election_and_write(), 0);
    ui->apply(app::OpenFile{(assets() / "traces" / "two-leaders.jsonl").string()});
    EXPECT_THAT(code().note, HasSubstr("another program"));
    EXPECT_TRUE(code().listing->find("ack.decrement")) << "the note calls it the code of Figure 2";
    EXPECT_THAT(code().execution, IsEmpty());
    ui->apply(app::SelectCodeLine{"vote.taken"});
    EXPECT_FALSE(ui->exists("run_to_line"));
}

TEST_F(CodeTab, runs_to_a_line_and_again_to_its_next_execution) {
    open(election_and_write(), 0);
    run_to("append.accept");
    EXPECT_EQ(ui->session().now(), 35 * kMs);
    EXPECT_TRUE(is_lit("append.accept"));
    ui->click("run_to_line");
    EXPECT_GT(ui->session().now(), 35 * kMs);
    EXPECT_EQ(line(code().current_line().value()).id, "append.accept");
    ui->key(ImGuiKey_RightArrow);
    EXPECT_FALSE(code().selected_line) << "the tab follows the run again";
}

TEST_F(CodeTab, runs_to_a_line_between_two_actions_of_one_time) {
    open(election_and_write(), 50 * kMs);
    ui->apply(app::ApplyInputs{sim::FireTimer{1}});
    ui->apply(app::ApplyInputs{sim::Kill{1}});
    ui->pause_at(40 * kMs);
    run_to("election.term");
    EXPECT_EQ(ui->session().position(), sim::Position(50 * kMs, 1));
    EXPECT_TRUE(is_lit("election.term"));
}

TEST_F(CodeTab, offers_another_run_for_a_line_that_this_one_never_executes) {
    open(election_and_write(), 0);
    run_to("append.delete");
    EXPECT_EQ(ui->session().now(), 0);
    ui->click("show_example");
    EXPECT_FALSE(ui->session().playing());
    EXPECT_TRUE(is_lit("append.delete"));
}

TEST_F(CodeTab, replays_the_run_with_a_mistake_of_a_line_and_marks_the_change) {
    open(election_and_write(), 15 * kMs);
    ui->click("line_vote.outdated");
    ui->click("get_it_wrong");
    EXPECT_TRUE(ui->exists("break_vote_only_if_up_to_date"));
    ui->choose({"replay_length_before_term"});
    EXPECT_EQ(explore::flaws_of(ui->world().config), explore::Flaws{*explore::find_flaw("length_before_term")});
    EXPECT_EQ(inputs_of(ui->session()), election_and_write().inputs);
    EXPECT_NE(line(code().current_line().value()).change, app::CodeLine::Change::None);
}

TEST_F(CodeTab, shows_the_counterexample_of_a_line) {
    open(election_and_write(), 15 * kMs);
    ui->click("line_vote.taken");
    ui->click("get_it_wrong");
    ui->click("break_vote_once_per_term");
    ASSERT_NE(ui->lesson(), nullptr);
    EXPECT_EQ(deciding_id(), "vote.taken");
    EXPECT_TRUE(line(*code().deciding_line).is_removed());
}

TEST_F(CodeTab, begins_each_counterexample_with_its_changed_line_in_view) {
    open({.scenario = quiet_scenario(), .size = {1280, 720}});
    const app::CodeLibrary library(assets());
    for (const explore::Flaw& flaw : explore::all_flaws()) {
        const std::filesystem::path path = app::counterexample_path(assets(), explore::id_of(flaw));
        if (!std::filesystem::exists(path)) continue;
        SCOPED_TRACE(path.string());
        ui->apply(app::OpenFile{path.string()});
        if (!explore::contains(library.expressible_flaws(), flaw)) {
            EXPECT_EQ(ui->data().code, nullptr);
            continue;
        }
        const app::CodeLine& changed = line(code().current_line().value());
        EXPECT_TRUE(changed.change != app::CodeLine::Change::None && changed.flaw == flaw);
    }
}

TEST_F(CodeTab, lights_the_line_that_each_step_of_its_lesson_points_at) {
    ui.emplace(app_tests::Setup{.size = {1280, 720}, .lesson = "raft-in-code"});
    const lesson::CompiledLesson lesson = shipped_lesson("raft-in-code");
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        ui->apply(app::GoToStep{step});
        if (ui->lesson()->phase() == app::LessonPlayer::Phase::Playing) ui->apply(app::ContinueLesson{});
        const std::string& id = app::pointer_at(lesson.step(step), app::Panel::Code)->line;
        EXPECT_TRUE(id.empty() || is_lit(id)) << id;
    }
}

TEST_F(CodeTab, is_hidden_while_a_question_of_a_lesson_is_open) {
    lesson::CompiledLesson lesson = shipped_lesson("vote-refused");
    std::size_t asked = 0;
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        lesson.steps[step].hidden = {};
        if (!lesson.step(step).question) continue;
        ++asked;
        const sim::World world = sim::make_world(lesson.episodes[lesson.steps[step].episode].config);
        EXPECT_FALSE(app::question_focus_of(lesson, step, world).tabs.contains(app::Tab::Code));
        EXPECT_TRUE(app::focus_of(lesson, step, world).tabs.contains(app::Tab::Code));
    }
    EXPECT_GT(asked, 0U);
}

TEST_F(CodeTab, keeps_the_deciding_line_in_view_and_nothing_beyond_the_right_edge) {
    for (const bool presenting : {false, true}) {
        for (const char* language : {"en", "zh"}) {
            open({.scenario = election_and_write(),
                  .settings = {.language = language, .presenting = presenting},
                  .size = {1280, 720},
                  .at = 0});
            for (int stop = 0; stop < 10; ++stop) {
                ui->key(ImGuiKey_RightArrow);
                ui->run_frames();
                const ImGuiWindow& listing = *window_of("###listing");
                EXPECT_LE(listing.ContentSize.x, listing.Size.x);
                if (!code().deciding_line) continue;
                const auto rect = ui->rect_of("line_" + deciding_id());
                EXPECT_TRUE(rect && rect->height >= 16) << deciding_id() << ' ' << language << ' ' << presenting;
            }
        }
    }
}

TEST_F(CodeTab, has_buttons_that_reach_every_line_on_a_touch_screen) {
    open({.scenario = election_and_write(),
          .size = {390, 844},
          .at = 15 * kMs,
          .pointing_device = app::PointingDevice::Touch});
    ui->click("code_lines");
    const std::size_t tapped = code().selected_line.value();
    ui->choose({"next_line"});
    EXPECT_EQ(code().selected_line, tapped + 1);
    ui->choose({"previous_line"});
    EXPECT_EQ(code().selected_line, tapped);
}

TEST_F(CodeTab, saves_the_variant_of_its_run) {
    file::Scenario scenario = election_and_write();
    scenario.config.options.disabled_rules = {raft::Rule::VoteOncePerTerm};
    open(scenario, 0);
    ui->click("all_code");
    ui->choose({"save_code"});
    const std::filesystem::path path = ui->folder() / "raft.py";
    ui->apply(app::SaveTextFile{path.string()});
    EXPECT_THAT(read_text_file(path), HasSubstr("# if self.votedFor not in"));
}

} // namespace code_tab
} // namespace app_tests
