// The set-up screen, as a lecturer uses it with a question of their own.
#include <gmock/gmock.h>

#include "app/framework/text/short_text.h"
#include "app/practice/ui/setup_screen.h"
#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using testing::HasSubstr;
using namespace practice_helpers;

class SetupPage : public testing::Test {
  protected:
    SetupPage() { ui.choose({"place_practice", "exam.title"}); }

    const app::SetupEditor& editor() { return screen_as<app::SetupScreen>(ui).editor(); }

    // Fills one field of each node, beginning with the first.
    void fill_column(const std::string& field, std::initializer_list<const char*> texts) {
        raft::NodeId node = 0;
        for (const char* text : texts)
            fill_field(ui, field + '_' + raft::name_of(node++), text);
    }

    std::string answer_to(const std::string& question) {
        ui.click("quiz.kind_" + question);
        return ui.program().screen().spoken_text();
    }

    Interface ui;
};

TEST_F(SetupPage, plays_an_election_with_given_timeouts_and_delays_and_then_with_another_number) {
    ui.click("names_P1");
    fill_column("timeout", {"100", "120 ms", "600", "600", "0.6 s"});
    for (const std::string link : {"AB", "AC", "AD"}) {
        ui.choose({"link", "link_" + link});
        fill_field(ui, "delay_" + link, "40");
    }
    ui.click("exam.start");
    EXPECT_FALSE(ui.session().playing());
    ASSERT_THAT(ui.data().events->rows, testing::SizeIs(1));
    EXPECT_THAT(ui.data().events->rows[0].sentences, testing::SizeIs(1));
    ui.pause_at(200 * sim::kMillisecond);
    ASSERT_EQ(sim::current_leader(ui.world()), 1);
    EXPECT_EQ(ui.world().config.names.of(1), "P2");
    EXPECT_EQ(ui.world().servers[1].role_since, 140 * sim::kMillisecond);
    EXPECT_EQ(ui.world().servers[1].recent.election.granted, (raft::NodeSet{1, 2, 3}));

    ui.click("back");
    fill_field(ui, "timeout_B", "150");
    ui.click("exam.start");
    ui.pause_at(200 * sim::kMillisecond);
    EXPECT_EQ(sim::current_leader(ui.world()), 0);
}

TEST_F(SetupPage, gives_no_vote_to_a_node_that_is_down_or_cut_off) {
    ui.click("names_S1");
    fill_column("log", {"1 1 3", "1 1", "1 1 3", "1 1 2", "1 1 3 3"});
    ui.click("up_E");
    EXPECT_THAT(answer_to("electable"),
                testing::StartsWith(
                    "S1 can get the votes of S1, S2, S3 and S4. S3 can get the votes of S1, S2, S3 and S4. A node"));
    ui.choose({"cut_link", "up_D"});
    EXPECT_EQ(practice::electable_nodes(editor().logs()), raft::NodeSet{2});
    fill_field(ui, "timeout_A", "100");
    ui.click("exam.start");
    EXPECT_EQ(ui.data().caption->text, "Set-up with 4 changes.");
}

TEST_F(SetupPage, repairs_a_log_as_figure_2_does_whatever_the_cluster_would_do) {
    app::Cluster cluster;
    cluster.config.timing.back_up = raft::BackUp::ByTerm;
    ui.apply(app::OpenSetup{{}, cluster});
    ui.choose({"names_(a)", "exam.remove_node", "exam.remove_node"});
    fill_column("log", {"1 1 4 4 4", "1 1 2", "1 1 4 4"});
    EXPECT_THAT(answer_to("repair"), HasSubstr("(b) rejects the AppendEntries with prevLogIndex 5, 4, 3,"));
    ui.click("exam.play_repair");
    EXPECT_EQ(ui.world().config.names.of(1), "(b)");
    const auto is_rejection = [](const lesson::Step& step) { return step.text.in("en").starts_with("(b) rejects"); };
    EXPECT_EQ(std::ranges::count_if(ui.lesson()->lesson().lesson.chapters[0].steps, is_rejection), 3);
}

TEST_F(SetupPage, folds_its_answers_and_plays_their_runs) {
    ui.click("paste_text");
    ui.type("1 2 / 1 2 / 1 3");
    const practice::Logs logs = editor().logs();
    EXPECT_EQ(practice::write_logs(logs), "1 2\n1 2\n1 3");
    EXPECT_FALSE(ui.exists("exam.play_origin"));
    ui.choose({"quiz.kind_possible", "exam.play_origin"});
    ui.apply(app::GoToStep{ui.lesson()->lesson().steps.size() - 1});
    for (raft::NodeId node = 0; node < logs.size(); ++node)
        EXPECT_EQ(practice::terms_of(ui.world().servers[node].node.log), logs[node].terms);
    ui.choose({"back", "exam.start"});
    EXPECT_EQ(practice::terms_of(ui.world().servers[2].node.log), logs[2].terms);
}

TEST_F(SetupPage, starts_with_the_pasted_names_indexes_and_crashes) {
    ui.apply(app::OpenPastedText{"index: 19 20\nold: 2 2\n(a) 2\n(b) 2 (crashed)"});
    ui.click("exam.start");
    EXPECT_EQ(ui.world().config.names.spaced({0, 1, 2}), "old (a) (b)");
    EXPECT_EQ(ui.world().servers[0].node.log.last_index(), 20U);
    EXPECT_FALSE(ui.world().servers[2].up);
}

TEST_F(SetupPage, answers_pasted_tables_as_they_are_meant) {
    ui.apply(app::OpenPastedText{"S1: 2 2 4\nS2: 2 2\nS3: 2 2 4\nS4: 2 (crashed)\nS5: 2"});
    EXPECT_EQ(practice::electable_nodes(editor().logs()), (raft::NodeSet{0, 2}));
    ui.apply(app::OpenPastedText{"S1: 1 2 1\nS2: 1 2\nS3: 1"});
    EXPECT_THAT(answer_to("possible"), HasSubstr("In S1’s log the term decreases"));
    ui.apply(app::OpenPastedText{"| i | 1 | 2 | 3 |\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | 3 |\n| S3 | 1 | | |"});
    EXPECT_TRUE(ui.exists("exam.play_origin"));
    ui.apply(app::OpenPastedText{"index: 19 20 21 22\nS1: 3 3 4 4\nS2: 3 3 4\nS3: 3 3"});
    EXPECT_THAT(answer_to("safe"), HasSubstr("Entry 21 of term 4 is safe"));
}

TEST_F(SetupPage, does_not_start_with_a_vote_for_a_removed_node) {
    fill_field(ui, "term_A", "4");
    ui.choose({"vote_A", "for_E", "exam.remove_node"});
    EXPECT_FALSE(ui.enabled("exam.start"));
    EXPECT_THAT(ui.program().screen().spoken_text(), HasSubstr("a node of the cluster"));
}

TEST_F(SetupPage, compares_pasted_commands_until_they_are_changed) {
    ui.apply(app::OpenPastedText{"S1: 1 a←4, 3 b←2\nS2: 1 a←4, 3 b←7\nS3: 1 a←4"});
    fill_field(ui, "timeout_B", "100");
    EXPECT_THAT(answer_to("possible"), HasSubstr("different commands at index 2"));
    EXPECT_FALSE(ui.enabled("exam.start"));
    app::SetupForm form = editor().form();
    form.nodes[1].log = "1 3";
    ui.apply(app::EditSetup{{}, form});
    EXPECT_TRUE(ui.enabled("exam.start"));
}

TEST_F(SetupPage, starts_with_the_leader_the_commit_index_and_the_commands_of_a_table) {
    ui.apply(
        app::OpenPastedText{"Exercise 4\nK (leader, term 3): 1 x←3, 3 y←1, 3 x←9\nM: 1 x←3, 3 y←1 (commitIndex=1)\n"
                            "N: 1 x←3, 1 z←2"});
    ui.click("exam.committed_question");
    EXPECT_THAT(ui.program().screen().spoken_text(),
                testing::AllOf(HasSubstr("The entries up to index 2 are committed"), HasSubstr("of K is at most 2"),
                               HasSubstr("of N is at most 1")));
    ui.click("exam.start");
    EXPECT_EQ(sim::current_leader(ui.world()), 0);
    EXPECT_EQ(ui.world().servers[1].node.commit_index, 1U);
    EXPECT_EQ(app::command_text(ui.world().servers[2].node.log.at(2).command), "z←2");
    EXPECT_FALSE(sim::Capabilities(ui.world()).knows(sim::Detail::Value));
}

TEST_F(SetupPage, invents_no_commands_and_executes_those_that_it_knows) {
    ui.apply(app::OpenPastedText{"S1 (leader): 1 3\nS2: 1\nS3: 1 2"});
    ui.click("exam.start");
    for (int step = 0; step < 8; ++step) {
        ui.key(ImGuiKey_RightArrow);
        ui.session().finish_step();
        ui.run_frames();
        const std::string caption = ui.data().caption->text + ui.data().caption->note;
        EXPECT_THAT(caption, testing::Not(testing::AnyOf(HasSubstr("SET"), HasSubstr("?"), HasSubstr(" –"))));
    }
    EXPECT_EQ(ui.world().servers[2].node.log.at(2), (raft::Entry{3, raft::kOmittedCommand}));

    ui.click("back");
    ui.apply(app::OpenPastedText{"S1: 1(set 5) 1(add 2) commitIndex=2\nS2: 1(set 5) 1(add 2)\nS3: 1(set 5)"});
    ui.click("exam.start");
    EXPECT_TRUE(sim::Capabilities(ui.world()).knows(sim::Detail::Value));
    EXPECT_EQ(ui.world().servers[0].node.machine.value, 7);
}

TEST_F(SetupPage, refuses_an_impossible_leader_or_commit_index_with_the_reason) {
    fill_column("log", {"1 1 2", "1 1", "1 1", "1 1", "1"});
    fill_field(ui, "commit_A", "3");
    EXPECT_FALSE(ui.enabled("exam.start"));
    EXPECT_THAT(ui.program().screen().spoken_text(), HasSubstr("only A has that entry"));
    ui.click("exam.clear");
    fill_column("log", {"1 1 2", "1 1", "1 1", "1 1", "1"});
    ui.click("leader_E");
    EXPECT_FALSE(ui.enabled("exam.start"));
    EXPECT_THAT(ui.program().screen().spoken_text(), HasSubstr("only E can have voted for it"));
    ui.choose({"up_E", "leader_B"});
    EXPECT_TRUE(ui.enabled("exam.start"));
    ui.choose({"vote_B", "nobody"});
    EXPECT_FALSE(ui.enabled("exam.start"));
}

TEST_F(SetupPage, moves_to_the_next_log_with_enter_and_does_not_start) {
    ui.click("log_C");
    for (const char* log : {"1", "1 2", "1 3"}) {
        ui.type(log);
        ui.key(ImGuiKey_Enter);
    }
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(practice::write_logs(editor().logs()), "-\n-\n1\n1 2\n1 3");
}

TEST_F(SetupPage, does_not_write_the_entries_before_a_late_first_index_one_by_one) {
    const auto inputs_of_origin = [&](const std::string& indexes) {
        ui.apply(app::OpenPastedText{"index: " + indexes + "\nS1: 1 2 4\nS2: 1 2\nS3: 1 3\nS4: 1\nS5: 1 2"});
        return editor().possibility().run.value().scenario.inputs.size();
    };
    EXPECT_EQ(inputs_of_origin("2000 2001 2002"), inputs_of_origin("200 201 202"));
    ui.choose({"quiz.kind_possible", "exam.play_origin"});
    ui.apply(app::GoToStep{ui.lesson()->lesson().steps.size() - 1});
    EXPECT_GE(ui.world().servers[0].node.log.last_index(), 202U);
}

TEST_F(SetupPage, neither_answers_nor_starts_while_something_cannot_be_read) {
    for (const auto& [field, text] : {std::pair{"name_B", "A"},
                                      {"log_A", "1 - 2"},
                                      {"log_A", "x"},
                                      {"term_C", "x"},
                                      {"timeout_A", "0"},
                                      {"other_delay", "9-3"}}) {
        fill_field(ui, field, text);
        EXPECT_FALSE(ui.exists("quiz.kind_possible")) << field;
        EXPECT_FALSE(ui.enabled("exam.start")) << field;
        ui.click("exam.clear");
        EXPECT_TRUE(ui.enabled("exam.start")) << field;
    }
    ui.apply(app::OpenPastedText{"S1: 2   S1: 2 4"});
    EXPECT_FALSE(ui.exists("quiz.kind_possible"));
    EXPECT_FALSE(ui.enabled("exam.start"));
}

TEST_F(SetupPage, starts_with_a_given_vote_unless_it_is_impossible) {
    ui.choose({"vote_A", "for_C"});
    EXPECT_THAT(ui.program().screen().spoken_text(), HasSubstr("term 0"));
    fill_field(ui, "term_A", "4");
    ui.click("exam.start");
    EXPECT_EQ(ui.world().servers[0].node.current_term, 4U);
    EXPECT_EQ(ui.world().servers[0].node.voted_for, 2);
}

TEST_F(SetupPage, takes_two_logs_as_part_of_a_larger_cluster_unless_the_user_says_otherwise) {
    ui.apply(app::OpenPastedText{"leader: 2 5 5 5\nfollower: 2 3 3"});
    EXPECT_THAT(
        answer_to("repair"),
        HasSubstr(
            "just been elected. Suppose that L wins term 6 and appends a new entry at index 5. follower rejects"));
    EXPECT_TRUE(editor().possibility().run);
    EXPECT_EQ(editor().safe_entries(), practice::Terms{2});
    ui.click("exam.remove_node");
    EXPECT_EQ(practice::write_logs(editor().logs()), "2 5 5 5\n2 3 3");
    EXPECT_TRUE(editor().possibility().obstacle);
}

TEST_F(SetupPage, repairs_with_the_node_that_the_text_calls_the_leader) {
    for (const char* text :
         {"follower: 1 3 / leader: 1 2", "S1: 1 3 / S2 (leader): 1 2", "C: 1 3 (old leader) / D: 1 2 <- leader"}) {
        ui.apply(app::OpenPastedText{text});
        EXPECT_EQ(editor().repair().value().run.leaderships.front().leader, 1) << text;
    }
    EXPECT_THAT(editor().reading_notes(languages().get("en").catalog),
                testing::AllOf(HasSubstr("“(old leader)”"), HasSubstr("(C) = “C”")));
}

TEST_F(SetupPage, shows_how_a_clicked_entry_that_conflicts_with_a_safe_one_is_lost) {
    ui.apply(app::OpenPastedText{"1 3 / 1 3 / 1 2"});
    EXPECT_THAT(answer_to("safe"), HasSubstr("Entry 2 of term 3 is safe"));
    EXPECT_FALSE(ui.exists("exam.play_loss"));
    ui.click("entry_C2");
    EXPECT_TRUE(ui.exists("exam.play_loss"));
}

TEST_F(SetupPage, brings_back_its_rows_when_a_text_is_deleted_again) {
    fill_field(ui, "log_C", "1 4");
    ui.click("paste_text");
    ui.type("7");
    ui.key(ImGuiKey_Backspace);
    EXPECT_EQ(practice::write_logs(editor().logs()), "-\n-\n1 4\n-\n-");
}

TEST_F(SetupPage, opens_from_teach_and_from_new_cluster_without_losing_its_fields) {
    fill_field(ui, "log_A", "1 4");
    ui.choose({"place_teach", "exam.title"});
    fill_field(ui, "log_B", "1");
    ui.apply(app::ShowDialog{app::PlayDialog::NewCluster});
    ui.choose({"nodes_7", "set_up"});
    EXPECT_EQ(practice::write_logs(editor().logs()), "1 4\n1\n-\n-\n-\n-\n-");
}

TEST(OwnDurations, are_set_in_the_menus_of_a_running_cluster) {
    Interface ui;
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::OpenMenu{render::NodeTarget{1}});
    ui.click("own_timeout");
    fill_field(ui, "duration", "170");
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(ui.world().servers[1].own_timeout, (sim::Range{170 * sim::kMillisecond, 170 * sim::kMillisecond}));
    ui.apply(app::OpenMenu{render::LinkTarget{0, 2}});
    ui.choose({"own_delay", "ms_40"});
    const render::View view{.theme = &render::light_theme(), .catalog = &languages().get("en").catalog};
    std::vector<std::string> labels;
    for (const render::Shape& shape : render::stage_scene(ui.world(), view, {0, 0, 1200, 700}).shapes) {
        if (const auto* text = std::get_if<render::Text>(&shape); text != nullptr && text->text.ends_with(" ms"))
            labels.push_back(text->text);
    }
    EXPECT_THAT(labels, testing::ElementsAre("170 ms", "40 ms"));

    ui.apply(app::OpenMenu{render::LinkTarget{0, 2}});
    ui.choose({"own_delay", "like_others"});
    EXPECT_EQ(ui.world().network.latency(2, 0), nullptr);
}

} // namespace
} // namespace app_tests
