// Typed values either become a cluster or are rejected; no value is silently corrected.
#include "app/play/session/cluster_form.h"

#include <gtest/gtest.h>

#include "raft/sim/config.h"
#include "tests/milliseconds.h"

namespace {

using app::ClusterField;

app::ClusterForm default_form() {
    return app::cluster_form_of({});
}

std::string problem_of(ClusterField field, const std::string& text) {
    app::ClusterForm form = default_form();
    form.text(field) = text;
    const auto result = app::read_cluster_form(form, {});
    const auto* problem = std::get_if<app::ClusterFormProblem>(&result);
    if (problem == nullptr) return "";
    EXPECT_EQ(problem->field, field);
    return problem->notice.key;
}

TEST(ClusterForm, round_trips_a_cluster) {
    app::Cluster cluster;
    cluster.config.options.nodes = 4;
    cluster.config.options.replicate = raft::Replicate::AtOnce;
    cluster.config.seed = 77;
    cluster.config.timing = {
        .election = {120 * kMs, 120 * kMs}, .heartbeat = 12'345, .latency = {0, kMs / 2}, .disk = 7 * kMs};
    cluster.config.timing.back_up = raft::BackUp::ByTerm;
    cluster.config.options.initial_members = raft::NodeSet::first(3);
    cluster.loss_percent = 15;
    EXPECT_EQ(std::get<app::Cluster>(app::read_cluster_form(app::cluster_form_of(cluster), {})), cluster);
}

TEST(ClusterForm, initial_members_can_be_fewer_than_the_nodes) {
    app::ClusterForm form = default_form();
    const auto members = [&] {
        return std::get<app::Cluster>(app::read_cluster_form(form, {})).config.options.initial_members;
    };
    EXPECT_TRUE(members().empty()) << "an empty set means all nodes";
    form.members = 3;
    EXPECT_EQ(members(), raft::NodeSet::first(3));
    form.nodes = 3;
    EXPECT_TRUE(members().empty());
    form.nodes = 2;
    EXPECT_TRUE(members().empty()) << "no more members than nodes";
}

TEST(ClusterForm, keeps_settings_that_have_no_field) {
    sim::Config base;
    base.timing.max_entries = 3;
    base.options.disabled_rules.insert(raft::Rule::CommitOnlyCurrentTerm);
    const auto cluster = std::get<app::Cluster>(app::read_cluster_form(default_form(), base));
    EXPECT_EQ(cluster.config.timing.max_entries, 3U);
    EXPECT_TRUE(cluster.config.options.disabled_rules.contains(raft::Rule::CommitOnlyCurrentTerm));
}

// A preset leaves the other fields alone: the number of nodes, the network and the disks.
TEST(ClusterPreset, sets_only_its_own_fields) {
    app::ClusterForm form = default_form();
    form.nodes = 3;
    form.text(ClusterField::LatencyMax) = "40";
    form.text(ClusterField::Disk) = "7";
    for (const sim::ClusterPreset& preset : sim::kClusterPresets) {
        EXPECT_FALSE(matches_preset(form, preset)) << preset.id;
        apply_preset(form, preset);
        for (const sim::ClusterPreset& other : sim::kClusterPresets)
            EXPECT_EQ(matches_preset(form, other), &other == &preset) << preset.id << " and " << other.id;
        const auto cluster = std::get<app::Cluster>(app::read_cluster_form(form, {}));
        EXPECT_EQ(cluster.config.timing.election, preset.election) << preset.id;
        EXPECT_EQ(cluster.config.options.extensions, preset.extensions) << preset.id;
        EXPECT_EQ(cluster.config.options.nodes, 3);
        EXPECT_EQ(cluster.config.timing.latency.max, 40 * kMs);
        EXPECT_EQ(cluster.config.timing.disk, 7 * kMs);
    }
}

TEST(ClusterForm, the_preset_of_the_paper_decrements_next_index) {
    app::ClusterForm form;
    app::apply_preset(form, *std::ranges::find(sim::kClusterPresets, "paper", &sim::ClusterPreset::id));
    EXPECT_EQ(form.back_up, raft::BackUp::Decrement);
}

// The only acceptable warning: with the paper's heartbeat interval, one lost heartbeat may trigger an election.
TEST(ClusterPreset, elects_leaders_on_the_default_network) {
    for (const sim::ClusterPreset& preset : sim::kClusterPresets) {
        app::ClusterForm form = default_form();
        apply_preset(form, preset);
        const auto cluster = std::get<app::Cluster>(app::read_cluster_form(form, {}));
        for (const sim::TimingWarning& warning : sim::timing_warnings(cluster.config.timing, 5))
            EXPECT_EQ(warning.kind, sim::TimingWarningKind::OneLossCausesTimeout) << preset.id;
    }
}

TEST(ClusterForm, read_timing_ignores_the_other_fields) {
    app::ClusterForm form = default_form();
    form.text(ClusterField::Seed) = "18446744073709551615"; // valid in a file, but not in the form
    form.text(ClusterField::Loss) = "much";
    form.text(ClusterField::Heartbeat) = "60";
    EXPECT_EQ(std::get<app::Cluster>(app::read_timing(form, {})).config.timing.heartbeat, 60 * kMs);
    form.text(ClusterField::Heartbeat) = "soon";
    EXPECT_EQ(std::get<app::ClusterFormProblem>(app::read_timing(form, {})).field, ClusterField::Heartbeat);
}

TEST(ClusterForm, invalid_text_is_rejected) {
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, ""), "setup.empty");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, "fast"), "setup.no_time");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, "50 ms"), "setup.no_time");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, "0"), "setup.out_of_range");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, "-5"), "setup.out_of_range");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, "3600001"), "setup.out_of_range");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, "1e300"), "setup.out_of_range");
    EXPECT_EQ(problem_of(ClusterField::LatencyMin, "16"), "setup.order");
    EXPECT_EQ(problem_of(ClusterField::ElectionMin, "301"), "setup.order");
    EXPECT_EQ(problem_of(ClusterField::Loss, "101"), "setup.out_of_range");
    EXPECT_EQ(problem_of(ClusterField::Loss, "2.5"), "setup.no_number");
    EXPECT_EQ(problem_of(ClusterField::Seed, "99999999999999999999"), "setup.out_of_range");
    EXPECT_EQ(problem_of(ClusterField::Seed, "x"), "setup.no_number");
    EXPECT_EQ(problem_of(ClusterField::Heartbeat, " 12.5 "), "");
}

TEST(ClusterForm, stepping_rounds_to_a_multiple_and_stays_in_range) {
    app::ClusterForm form = default_form();
    const auto stepped = [&](ClusterField field, const char* from, int direction) {
        form.text(field) = from;
        app::step_field(form, field, direction);
        return form.text(field);
    };
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "50", 1), "60");
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "50", -1), "40");
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "57", 1), "60");
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "57", -1), "50");
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "10", -1), "1");
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "1", 1), "10");
    EXPECT_EQ(stepped(ClusterField::Heartbeat, "3600000", 1), "3600000");
    EXPECT_EQ(stepped(ClusterField::Loss, "100", 1), "100");
    EXPECT_EQ(stepped(ClusterField::Loss, "0", -1), "0");
    EXPECT_EQ(stepped(ClusterField::LatencyMin, "rubbish", 1), "1");
    EXPECT_EQ(stepped(ClusterField::Seed, "9223372036854775807", 1), "9223372036854775807");
}

TEST(ClusterForm, random_seed_is_different_and_short) {
    app::ClusterForm form = default_form();
    for (int i = 0; i < 300; ++i) {
        const std::string before = form.text(ClusterField::Seed);
        app::randomize_seed(form);
        EXPECT_NE(form.text(ClusterField::Seed), before);
        EXPECT_LE(form.text(ClusterField::Seed).size(), 4U);
    }
}

} // namespace
