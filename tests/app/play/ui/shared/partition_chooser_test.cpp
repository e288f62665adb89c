// The groups of a partition are chosen node by node, with mouse, keyboard or touch.
#include <gtest/gtest.h>

#include "tests/app/common_steps.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;
using app_tests::kSettled;
using app_tests::last_input;

TEST(PartitionChooser, suggests_a_minority_and_moves_a_node_with_each_click) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.choose({"title_menu", "faults", "partition"});
    ui.click("partition_groups");
    EXPECT_EQ(last_input(ui), sim::Input(sim::Partition{{0, 0, 1, 1, 1}}));
    EXPECT_FALSE(ui.overlays().menu_open);
    ui.choose({"title_menu", "faults", "partition"});
    EXPECT_FALSE(ui.enabled("partition_groups")) << "this partition already exists";
    ui.click("group_of_1");
    ui.click("group_of_4");
    ui.click("partition_groups");
    EXPECT_EQ(last_input(ui), sim::Input(sim::Partition{{0, 1, 1, 1, 0}}));
}

TEST(PartitionChooser, needs_two_groups) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.choose({"title_menu", "faults", "partition"});
    ui.click("group_of_0");
    ui.click("group_of_1");
    EXPECT_FALSE(ui.enabled("partition_groups"));
}

TEST(PartitionChooser, begins_with_the_selected_nodes) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.key(ImGuiKey_1, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_3, ImGuiMod_Ctrl);
    ui.choose({"title_menu", "faults", "partition"});
    ui.click("partition_groups");
    EXPECT_EQ(last_input(ui), sim::Input(sim::Partition{{0, 1, 0, 1, 1}}));
}

TEST(PartitionChooser, works_with_the_keyboard) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.choose({"title_menu", "faults", "partition"});
    ui.key(ImGuiKey_RightArrow); // into the submenu
    for (int i = 0; i < 20 && !ui.has_focus("group_of_0"); ++i)
        ui.key(ImGuiKey_DownArrow);
    ASSERT_TRUE(ui.has_focus("group_of_0"));
    ui.key(ImGuiKey_RightArrow);
    ASSERT_TRUE(ui.has_focus("group_of_1"));
    ui.key(ImGuiKey_Enter);
    ui.key(ImGuiKey_DownArrow);
    ASSERT_TRUE(ui.has_focus("partition_groups"));
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(last_input(ui), sim::Input(sim::Partition{{0, 1, 1, 1, 1}}));
}

TEST(PartitionChooser, is_large_enough_for_touch) {
    Interface ui(
        {.scenario = app_tests::quiet_scenario(), .size = {390, 844}, .pointing_device = app::PointingDevice::Touch});
    ui.pause_at(kSettled);
    ui.choose({"title_menu", "faults", "partition"});
    ui.run_frames(3);
    for (const char* id : {"group_of_0", "group_of_4", "partition_groups"}) {
        const auto rect = ui.rect_of(id);
        ASSERT_TRUE(rect) << id;
        EXPECT_GE(rect->width, 44) << id;
        EXPECT_GE(rect->height, 44) << id;
        EXPECT_LE(rect->right(), 390) << id;
    }
    ui.click("group_of_1");
    ui.click("partition_groups");
    EXPECT_EQ(last_input(ui), sim::Input(sim::Partition{{0, 1, 1, 1, 1}}));
}

} // namespace
