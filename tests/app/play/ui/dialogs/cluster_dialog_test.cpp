// The dialog for a new cluster, and for the timing of the running one.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <limits>
#include <vector>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

void fill_in(Interface& ui, std::string_view field, std::string_view text) {
    if (!ui.exists(field)) ui.click("more_settings");
    ui.click(field);
    ui.key(ImGuiKey_A, ImGuiMod_Ctrl);
    ui.type(text);
}

TEST(NewCluster, uses_the_entered_values) {
    Interface ui;
    ui.click("title_menu");
    ui.click("menu.new_cluster");
    ui.click("nodes_3");
    fill_in(ui, "election_least", "200");
    fill_in(ui, "election_most", "200");
    fill_in(ui, "heartbeat", "40");
    fill_in(ui, "latency_least", "1.5");
    fill_in(ui, "latency_most", "3");
    fill_in(ui, "disk", "2");
    fill_in(ui, "loss", "10");
    ui.click("at_once");
    fill_in(ui, "seed", "7");
    ui.click("accept");
    ui.run_frames();
    const sim::Config& config = ui.session().run().config();
    EXPECT_EQ(ui.world().node_count(), 3);
    EXPECT_EQ(config.timing.election, (sim::Range{200 * kMs, 200 * kMs}));
    EXPECT_EQ(config.timing.heartbeat, 40 * kMs);
    EXPECT_EQ(config.timing.latency, (sim::Range{1'500, 3 * kMs}));
    EXPECT_EQ(config.timing.disk, 2 * kMs);
    EXPECT_EQ(config.options.replicate, raft::Replicate::AtOnce);
    EXPECT_EQ(config.seed, 7U);
    EXPECT_EQ(ui.world().network.link(0, 1).loss_percent, 10);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_TRUE(ui.session().playing());
    EXPECT_EQ(ui.program().window_title(), "Cluster of 3 – Raftarium");
}

TEST(NewCluster, defaults_to_the_last_cluster_with_a_new_seed) {
    Interface ui;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    ui.click("nodes_7");
    ui.click("accept");
    const std::uint64_t seed = ui.session().run().config().seed;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    ui.click("accept");
    EXPECT_EQ(ui.world().node_count(), 7);
    EXPECT_NE(ui.session().run().config().seed, seed);
}

TEST(NewCluster, scales_the_playback_speed_with_the_election_timeout) {
    Interface ui;
    const double default_speed = ui.session().speed();
    const auto speed_with_preset = [&](const char* preset) {
        ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
        ui.click(preset);
        ui.click("accept");
        return ui.session().speed();
    };
    EXPECT_DOUBLE_EQ(speed_with_preset("like_etcd"), default_speed * 1000 / 150);
    EXPECT_DOUBLE_EQ(speed_with_preset("like_lab"), default_speed * 300 / 150);
    EXPECT_DOUBLE_EQ(speed_with_preset("like_paper"), default_speed);

    // A speed that the user selects also applies to later clusters.
    const double selected = speed_with_preset("like_etcd") / 2;
    ui.apply(app::SetSpeed{selected});
    EXPECT_DOUBLE_EQ(speed_with_preset("like_etcd"), selected);
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "story.json").string()});
    EXPECT_DOUBLE_EQ(ui.session().speed(), default_speed / 2) << "the speed of a file is not scaled";
}

TEST(NewCluster, shows_votes_in_slow_motion_even_with_long_timeouts) {
    Interface ui;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    ui.click("like_etcd");
    ui.click("accept");
    std::vector<sim::Time> steps; // how far time advanced in each frame
    while (!sim::leader_even_if_paused(ui.world()) && steps.size() < 3'000) {
        const sim::Time before = ui.session().now();
        ui.run_frames(1);
        steps.push_back(ui.session().now() - before);
    }
    ASSERT_TRUE(sim::leader_even_if_paused(ui.world()));
    EXPECT_GT(std::ranges::count_if(steps, [&](sim::Time step) { return step < steps.front() / 20; }), 60)
        << "frames of 1/60 s";
}

TEST(NewCluster, enter_accepts_and_escape_cancels) {
    Interface ui;
    const std::uint64_t seed = ui.session().run().config().seed;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    fill_in(ui, "seed", "4321");
    ui.key(ImGuiKey_Escape);
    ui.key(ImGuiKey_Escape);
    ui.run_frames();
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.session().run().config().seed, seed);
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    fill_in(ui, "seed", "4321");
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(ui.session().run().config().seed, 4321U);
}

TEST(NewCluster, works_with_the_keyboard_alone) {
    Interface ui;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    ui.run_frames();
    ui.key(ImGuiKey_3);
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.world().node_count(), 3);
}

TEST(NewCluster, invalid_values_cannot_be_accepted) {
    Interface ui;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    EXPECT_TRUE(ui.enabled("accept"));
    fill_in(ui, "heartbeat", "soon");
    EXPECT_FALSE(ui.enabled("accept"));
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(ui.overlays().dialog, app::PlayDialog::NewCluster);
    fill_in(ui, "heartbeat", "60");
    EXPECT_TRUE(ui.enabled("accept"));
}

TEST(NewCluster, buttons_step_values_and_randomize_the_seed) {
    Interface ui;
    ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
    ui.choose({"more_settings", "more_heartbeat"});
    ui.click("less_latency_least");
    fill_in(ui, "seed", "5");
    ui.click("roll");
    ui.click("accept");
    const sim::Config& config = ui.session().run().config();
    EXPECT_EQ(config.timing.heartbeat, 60 * kMs);
    EXPECT_EQ(config.timing.latency.min, 7 * kMs);
    EXPECT_NE(config.seed, 5U);
}

TEST(NewCluster, buttons_do_not_move_when_a_preset_is_selected) {
    for (const char* language : {"en", "zh"}) {
        Interface ui(
            {.scenario = app_tests::quiet_scenario(), .settings = {.language = language}, .size = {1280, 720}});
        ui.key(ImGuiKey_N, ImGuiMod_Ctrl);
        ui.click("more_settings");
        ui.run_frames(5);
        const float before = ui.rect_of("accept").value().y;
        for (const char* choice : {"like_paper", "like_etcd", "like_hashicorp", "like_lab", "read_by_lease"}) {
            ui.click(choice);
            ui.run_frames(5);
            EXPECT_EQ(ui.rect_of("accept").value().y, before) << choice << ", " << language;
            EXPECT_EQ(app_tests::window_of("###body")->ScrollMax.y, 0) << choice << ", " << language;
        }
    }
}

TEST(TimingDialog, changes_the_timing_from_now_on_and_can_be_undone) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.choose({"title_menu", "faults", "more_faults", "timing"});
    EXPECT_FALSE(ui.exists("nodes_3"));
    EXPECT_FALSE(ui.exists("seed"));
    fill_in(ui, "latency_most", "80");
    ui.click("accept");
    EXPECT_EQ(ui.world().config.timing.latency, (sim::Range{8 * kMs, 80 * kMs}));
    EXPECT_EQ(ui.session().now(), 600 * kMs);
    EXPECT_EQ(ui.session().run().config().timing.latency.max, 15 * kMs) << "the initial timing is unchanged";
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.world().config.timing.latency.max, 15 * kMs);
}

TEST(TimingDialog, changes_how_often_nodes_take_snapshots_and_nothing_else) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const std::size_t inputs = app_tests::inputs_of(ui.session()).size();
    ui.key(ImGuiKey_T, ImGuiMod_Ctrl);
    fill_in(ui, "snapshots", "3");
    ui.click("accept");
    ASSERT_EQ(app_tests::inputs_of(ui.session()).size(), inputs + 1);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).back().input, sim::Input(sim::SetSnapshotEvery{3}));
}

TEST(TimingDialog, works_with_any_seed_that_a_file_may_have) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.config.seed = std::numeric_limits<std::uint64_t>::max();
    Interface ui({.scenario = scenario});
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_T, ImGuiMod_Ctrl);
    fill_in(ui, "heartbeat", "60");
    ui.click("accept");
    EXPECT_EQ(ui.world().config.timing.heartbeat, 60 * kMs);
}

TEST(TimingDialog, unchanged_timing_adds_no_input) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_T, ImGuiMod_Ctrl);
    ui.click("accept");
    EXPECT_FALSE(ui.session().undo_history().can_undo());
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

} // namespace
