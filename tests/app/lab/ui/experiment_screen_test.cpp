// The screen of an experiment, used as a student would.
#include "app/lab/ui/experiment_screen.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "raft/lab/trials_csv.h"
#include "tests/app/interface.h"
#include "tests/lab/experiments.h"

namespace app_tests {
namespace {

using lab::Setting;

const app::Laboratory& lab_of(Interface& ui) {
    return dynamic_cast<const app::ExperimentScreen&>(ui.program().screen()).laboratory();
}

void wait_for_trials(Interface& ui) {
    while (lab_of(ui).is_busy())
        ui.run_frames(1);
    ui.run_frames();
}

void open_experiment(Interface& ui, const std::string& parameters) {
    ui.apply(app::OpenLink{"#lab=" + parameters});
    wait_for_trials(ui);
}

std::string value_of(Interface& ui, Setting setting) {
    return lab::write_value(setting, lab_of(ui).view().settings.get(setting));
}

TEST(ExperimentScreen, counts_as_work_until_the_trials_are_done) {
    Interface ui({.size = {1280, 720}, .page = "lab=failover"});
    EXPECT_FALSE(ui.program().is_working()) << "it waits for a prediction";
    ui.click("predict2");
    wait_for_trials(ui);
    ui.program().apply(app::OpenLink{"#lab=failover&election=150-200"});
    EXPECT_TRUE(ui.program().is_working());
    wait_for_trials(ui);
    EXPECT_FALSE(ui.program().is_working());

    ui.click("watch");
    EXPECT_TRUE(ui.session().playing());
    EXPECT_FALSE(ui.program().is_working()) << "a run that plays keeps vsync, and stops in a minimised window";
}

TEST(ExperimentScreen, undo_brings_back_cleared_curves_and_reset_settings) {
    Interface ui({.page = "place=lab"});
    open_experiment(ui, "failover&election=150-200&keep=election:150-155&trials=100");
    const app::LabView view = lab_of(ui).view();
    ui.choose({"clear"});
    EXPECT_TRUE(lab_of(ui).view().kept.empty());
    ui.click("undo_removal");
    EXPECT_EQ(lab_of(ui).view(), view);
    ui.choose({"clear", "keep"});
    ui.press("Ctrl Z");
    EXPECT_TRUE(lab_of(ui).view().kept.empty()) << "one change at a time";
    ui.press("Ctrl Z");
    ui.choose({"title_menu", "reset"});
    EXPECT_NE(lab_of(ui).view(), view);
    ui.press("Ctrl Z");
    EXPECT_EQ(lab_of(ui).view(), view);
}

TEST(ExperimentScreen, four_clicks_lead_from_home_to_a_run_that_shows_why_150_to_155_is_bad) {
    Interface ui({.size = {1280, 720}, .page = "place=learn"});
    ui.choose({"place_lab", "lab=failover", "predict2"});
    wait_for_trials(ui);
    EXPECT_EQ(value_of(ui, Setting::Election), "150-155");
    const app::LabView view = lab_of(ui).view();
    const lab::Recording worst = lab_of(ui).preview()->recording;
    EXPECT_GE(worst.counts.split_votes, 5);

    ui.click("watch");
    EXPECT_TRUE(ui.session().playing());
    EXPECT_NE(window_of("###timeline"), nullptr);
    ui.pause_at(worst.measurement.max - 10 * sim::kMillisecond);
    EXPECT_FALSE(sim::current_leader(ui.world()));
    ui.pause_at(worst.measurement.max);
    EXPECT_TRUE(sim::current_leader(ui.world()));

    ui.click("back");
    EXPECT_EQ(lab_of(ui).view(), view);
    EXPECT_EQ(ui.program().screen().as<app::Animated>()->seconds_until_change(),
              std::numeric_limits<double>::infinity());
    ui.click("conclusion");
    EXPECT_TRUE(ui.program().course().is_done(*ui.course_item()));
    ui.click("next_item");
    EXPECT_EQ(lab_of(ui).experiment().id, "split-votes");
}

TEST(ExperimentScreen, opens_a_link_with_the_hashicorp_preset_and_says_what_is_wrong_with_it) {
    Interface ui;
    open_experiment(ui, "failover&preset=hashicorp&trials=6");
    EXPECT_EQ(value_of(ui, Setting::Preset), "hashicorp");
    EXPECT_THAT(ui.program().screen().spoken_text(), testing::HasSubstr("a real Nomad took about 2.2"));
    EXPECT_THAT(lab::offered_values(Setting::Preset),
                testing::Not(testing::Contains(lab_of(ui).view().settings.get(Setting::Preset))));
}

TEST(ExperimentScreen, a_presentation_remote_leads_from_the_question_to_the_next_experiment) {
    Interface ui({.page = "lab=failover"});
    ui.key(ImGuiKey_PageDown);
    EXPECT_EQ(value_of(ui, Setting::Election), "150-155");
    ui.key(ImGuiKey_PageUp);
    EXPECT_TRUE(ui.exists("predict0"));
    ui.key(ImGuiKey_PageDown);
    ui.click("clear");
    ui.key(ImGuiKey_PageUp);
    EXPECT_FALSE(ui.exists("predict0")) << "the user's changes stay";
    ui.key(ImGuiKey_PageDown);
    EXPECT_TRUE(ui.is_finished());
    EXPECT_FALSE(ImGui::GetIO().NavVisible) << "no focus ring appears";
    ui.key(ImGuiKey_PageDown);
    EXPECT_NE(lab_of(ui).experiment().id, "failover");
}

TEST(ExperimentScreen, the_curve_follows_a_slider_while_it_is_held_and_a_kept_one_stays) {
    Interface ui;
    open_experiment(ui, "failover&trials=40");
    const lab::Sample before = lab_of(ui).result().sample;
    ui.click("keep");
    const render::Rect track = ui.rect_of("slider_election").value();
    ui.move_to({track.right() - 2, track.center().y});
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, true);
    ui.run_frames();
    EXPECT_EQ(value_of(ui, Setting::Election), "150-5150");
    ui.move_to({track.x, track.center().y});
    wait_for_trials(ui);
    EXPECT_EQ(value_of(ui, Setting::Election), "150");
    EXPECT_NE(lab_of(ui).result().sample.outcomes, before.outcomes);
    EXPECT_EQ(lab_of(ui).plot_request().results.back()->sample, before);
}

TEST(ExperimentScreen, the_plot_keeps_its_scale_when_a_slider_is_released) {
    Interface ui;
    const auto ticks = [&] {
        std::vector<float> positions;
        for (const auto& [at, label] :
             dynamic_cast<const app::ExperimentScreen&>(ui.program().screen()).plot().plot.x_ticks)
            positions.push_back(at);
        return positions;
    };
    open_experiment(ui, "failover&trials=40");
    const std::vector<float> first = ticks();
    const render::Rect track = ui.rect_of("slider_election").value();
    ui.move_to({track.right() - 2, track.center().y});
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, true);
    ui.run_frames();
    wait_for_trials(ui);
    EXPECT_NE(ticks(), first) << "the axis grows to show every trial";
    ui.move_to(track.center());
    wait_for_trials(ui);
    const std::vector<float> held = ticks();
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, false);
    ui.run_frames(5);
    EXPECT_EQ(ticks(), held);
    open_experiment(ui, "failover&trials=40");
    EXPECT_EQ(ticks(), first) << "a link shows the same plot to everybody";
}

TEST(ExperimentScreen, a_setting_can_be_typed_and_stepped_with_keys) {
    Interface ui;
    open_experiment(ui, "failover&trials=10");
    // The second text is invalid, so the first value stays.
    for (const char* text : {"150-157", "soon"}) {
        ui.click("value_election");
        ui.type(text);
        ui.key(ImGuiKey_Enter);
        EXPECT_EQ(value_of(ui, Setting::Election), "150-157");
    }
    EXPECT_EQ(ui.overlays().notice.value().key, "lab.enter_range");
    // A click in the middle of the slider chooses 5 nodes.
    ui.click("slider_nodes");
    ui.key(ImGuiKey_RightArrow);
    ui.key(ImGuiKey_RightArrow);
    EXPECT_EQ(value_of(ui, Setting::Nodes), "7");
    EXPECT_EQ(lab_of(ui).experiment().id, "failover") << "the arrow keys do not also mean Next";
}

TEST(ExperimentScreen, one_click_corrects_a_refused_setting_that_has_no_slider) {
    Interface ui;
    open_experiment(ui, "reads&trials=10&nodes=3&start=followers");
    ui.click("use_allowed");
    EXPECT_TRUE(ui.exists("plot"));
    EXPECT_EQ(value_of(ui, Setting::Nodes), "3");
}

TEST(ExperimentScreen, a_dot_in_a_sweep_shows_its_trial_with_its_settings) {
    Interface ui;
    open_experiment(ui, "failover&trials=40&sweep=pre-vote");
    const render::Rect plot = ui.rect_of("plot").value();
    // The trials with Pre-Vote on are in the right half of the plot.
    ui.click_at({plot.x + 0.76F * plot.width, plot.center().y});
    wait_for_trials(ui);
    EXPECT_EQ(value_of(ui, Setting::PreVote), "on");
    EXPECT_EQ(lab_of(ui).preview()->recording.outcome,
              lab_of(ui).result().sample.outcomes.at(lab_of(ui).view().trial.value() - 1));
}

TEST(ExperimentScreen, saves_its_plot_its_trials_its_link_and_its_file) {
    Interface ui;
    open_experiment(ui, "failover&trials=40&nodes=3");
    const app::LabView view = lab_of(ui).view();
    const auto path = [&](const char* name) { return (ui.folder() / name).string(); };
    ui.press("Ctrl E");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Export);
    ui.press("Esc");
    ui.click("save_plot");
    ui.apply(app::ExportPicture{path("plot.svg")});
    EXPECT_THAT(read_text_file(path("plot.svg")), testing::HasSubstr("Time without a leader"));
    ui.click("save_csv");
    ui.apply(app::SaveTextFile{path("trials.csv")});
    EXPECT_EQ(read_text_file(path("trials.csv")),
              lab::write_csv(lab_of(ui).experiment(), {&lab_of(ui).result().sample, 1}));

    ui.choose({"link", "title_menu", "save_file"});
    ui.apply(app::SaveTextFile{path("own.json")});
    ui.apply(app::OpenFile{path("own.json")});
    EXPECT_TRUE(ui.exists("predict0"));
    EXPECT_TRUE(std::holds_alternative<lab::Experiment>(lab::read_experiment(ui.program().link().run)));
    ui.apply(app::Paste{}); // the link that was copied above
    EXPECT_EQ(lab_of(ui).view(), view);
}

TEST(ExperimentScreen, measures_the_cluster_of_play) {
    const lab::Settings settings = lab_tests::changed(lab::Settings(), "preset=etcd nodes=7 latency=3-4 disk=1 loss=5");
    app::CreateCluster cluster{.loss_percent = 5};
    settings.apply_to(cluster.config);
    Interface ui;
    ui.apply(cluster);
    ui.choose({"title_menu", "menu.measure"});
    EXPECT_EQ(lab_of(ui).view().settings, settings);
    ui.choose({"title_menu", "same_cluster", "measure_writes"});
    EXPECT_EQ(lab_of(ui).experiment().id, "writes");
    EXPECT_EQ(lab_of(ui).view().settings, settings);

    ui.apply(app::OpenLink{"#scenario=nine-nodes-four-down"});
    ui.choose({"title_menu", "menu.measure"});
    EXPECT_EQ(value_of(ui, Setting::Nodes), "9");
}

TEST(ExperimentScreen, on_a_phone_the_plot_stays_in_sight_and_controls_fit_a_finger) {
    constexpr float kFingerPixels = 44;
    Interface ui({.size = {393, 660}, .pointing_device = app::PointingDevice::Touch, .page = "lab=failover"});
    EXPECT_THAT(ui.controls_smaller_than(kFingerPixels), testing::IsEmpty());
    open_experiment(ui, "failover&trials=40");
    for (const auto& [tab, control] :
         {std::pair{"trial", "watch"}, {"conclusion", "next_item"}, {"settings", "slider_election"}}) {
        ui.click(tab);
        EXPECT_TRUE(ui.exists(control)) << control;
        EXPECT_GT(ui.rect_of("plot").value().height, 200);
        EXPECT_THAT(ui.controls_smaller_than(kFingerPixels), testing::IsEmpty());
    }
}

} // namespace
} // namespace app_tests
