// The branch tree: switching, naming, deleting and restoring branches, and saving all of that in files.
#include "app/play/session/branch_tree.h"

#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>

#include "app/play/panel_data/branch_data.h"
#include "raft/sim/random.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app::Session;
using app_tests::apply_at;
using app_tests::english;
using app_tests::Interface;
using app_tests::paused_session;

// Branch 0 is the root. Branch 1 forks from it at 600 ms, 2 from 1 at 700 ms, and 3, the current one, from 0 at 400 ms.
Session four_branches() {
    Session session = paused_session();
    apply_at(session, 900, sim::Kill{1});
    apply_at(session, 600, sim::Isolate{3});
    apply_at(session, 900, sim::Heal{});
    apply_at(session, 700, sim::Kill{0});
    session.apply(app::ShowBranch{0});
    apply_at(session, 400, sim::Kill{2});
    return session;
}

std::vector<history::BranchId> branches(const std::vector<app::BranchRow>& rows) {
    std::vector<history::BranchId> ids;
    for (const app::BranchRow& row : rows)
        ids.push_back(row.branch);
    return ids;
}

TEST(BranchTree, lists_children_below_their_parent_latest_first) {
    Session unbranched = paused_session();
    EXPECT_TRUE(app::branch_tree(unbranched, false).empty());
    apply_at(unbranched, 900, sim::Kill{1});
    EXPECT_TRUE(app::branch_tree(unbranched, false).empty()) << "there is still only one branch";
    const Session session = four_branches();
    const auto tree = app::branch_tree(session, false);
    EXPECT_EQ(branches(tree), (std::vector<history::BranchId>{0, 1, 2, 3}));
    EXPECT_EQ(tree[2].parent_row, 1U);
    EXPECT_EQ(tree[3].parent_row, 0U);
    EXPECT_EQ(tree[3].fork_time, 400 * kMs);
    EXPECT_EQ(app::branch_name(session.run(), 3, english()), "C crashes at 0.400 s");
    // The current branch comes first, then its parent, then the parent's other children.
    EXPECT_EQ(branches(app::nearest_branches(tree, 3, 2)), (std::vector<history::BranchId>{0, 3}));
    EXPECT_EQ(branches(app::nearest_branches(tree, 2, 2)), (std::vector<history::BranchId>{1, 2}));
}

// Each input is earlier than the previous one, so all these branches fork from the root.
TEST(BranchTree, fork_before_the_start_of_a_branch_attaches_to_its_parent) {
    Session session = paused_session();
    for (const sim::Time at : {900, 700, 500})
        apply_at(session, at, sim::Kill{1});
    const auto tree = app::branch_tree(session, false);
    ASSERT_EQ(tree.size(), 3U);
    EXPECT_EQ(tree[1].parent_row, 0U);
    EXPECT_EQ(tree[2].parent_row, 0U);
    const auto current = app_tests::inputs_of(session);
    session.apply(app::DeleteBranch{1});
    EXPECT_EQ(branches(app::branch_tree(session, false)), (std::vector<history::BranchId>{0, 2}));
    EXPECT_EQ(app_tests::inputs_of(session), current);
    EXPECT_EQ(file::current_inputs(session.scenario()), current);
}

TEST(DeletedBranch, is_deleted_with_its_descendants_and_restored_by_undo) {
    Session session = four_branches();
    const auto current = app_tests::inputs_of(session);
    session.apply(app::DeleteBranch{1});
    EXPECT_EQ(branches(app::branch_tree(session, false)), (std::vector<history::BranchId>{0, 3}));
    EXPECT_EQ(app_tests::inputs_of(session), current);
    EXPECT_EQ(session.now(), 400 * kMs) << "the current time is unchanged";
    session.apply(app::ShowBranch{2});
    EXPECT_EQ(session.branch(), 3U) << "a deleted branch cannot be shown";
    session.apply(app::Undo{});
    EXPECT_EQ(app::branch_tree(session, false).size(), 4U);
    session.apply(app::Redo{});
    EXPECT_EQ(app::branch_tree(session, false).size(), 2U);
    session.apply(app::DeleteBranch{0});
    EXPECT_EQ(app::branch_tree(session, false).size(), 2U) << "the root cannot be deleted";
}

TEST(DeletedBranch, current_branch_is_replaced_by_its_parent) {
    Session session = four_branches();
    const auto current = app_tests::inputs_of(session);
    session.apply(app::DeleteBranch{3});
    EXPECT_EQ(session.branch(), 0U);
    apply_at(session, 950, sim::Kill{4});
    session.apply(app::Undo{});
    session.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(session), current);
    session.apply(app::Undo{});
    session.apply(app::Redo{});
    EXPECT_EQ(app_tests::inputs_of(session), current);
}

TEST(DeletedBranch, is_omitted_from_files_and_the_others_are_renumbered) {
    Session session = four_branches();
    session.apply(app::RenameBranch{3, "Without C"});
    session.apply(app::DeleteBranch{1});
    const file::Scenario saved_scenario = session.scenario();
    ASSERT_EQ(saved_scenario.branches.size(), 1U);
    EXPECT_EQ(saved_scenario.current_branch, 1U);
    const auto read = file::read_scenario(file::write_scenario(saved_scenario));
    ASSERT_TRUE(std::holds_alternative<file::Scenario>(read));
    Session reopened(std::get<file::Scenario>(read));
    EXPECT_EQ(app_tests::inputs_of(reopened), app_tests::inputs_of(session));
    EXPECT_EQ(app::branch_name(reopened.run(), 1, english()), "Without C");
    reopened.apply(app::RenameBranch{1, ""});
    EXPECT_EQ(app::branch_name(reopened.run(), 1, english()), "C crashes at 0.400 s");
}

// After any sequence of actions the current branch exists and is saved correctly, and everything can be undone and
// redone.
TEST(BranchTree, stays_consistent_under_random_inputs_switches_deletions_and_undos) {
    for (std::uint64_t seed = 1; seed <= 25; ++seed) {
        sim::Random random(seed);
        Session session = paused_session();
        for (int step = 0; step < 120; ++step) {
            const auto branch = static_cast<history::BranchId>(
                random.between(0, static_cast<std::int64_t>(session.run().branch_count()) - 1));
            const auto node = static_cast<raft::NodeId>(random.between(0, 4));
            switch (random.between(0, 7)) {
                case 0: session.apply(app::ShowBranch{branch}); break;
                case 1: session.apply(app::DeleteBranch{branch}); break;
                case 2:
                case 3: session.apply(app::Undo{}); break;
                case 4: session.apply(app::Redo{}); break;
                case 5: session.apply(app::RestoreBranch{}); break;
                default:
                    apply_at(session, random.between(100, 900),
                             random.chance(50) ? sim::Input(sim::Kill{node}) : sim::Heal{});
            }
            const history::BranchId current = session.branch();
            ASSERT_TRUE(session.run().has(current)) << "seed " << seed << ", step " << step;
            const auto tree = app::branch_tree(session, false);
            ASSERT_TRUE(tree.empty() || std::ranges::find(tree, current, &app::BranchRow::branch) != tree.end());
            const file::Scenario saved_scenario = session.scenario();
            ASSERT_EQ(file::current_inputs(saved_scenario), app_tests::inputs_of(session))
                << "seed " << seed << ", step " << step;
        }
        while (session.undo_history().can_redo())
            session.apply(app::Redo{});
        const auto last = app_tests::inputs_of(session);
        while (session.undo_history().can_undo())
            session.apply(app::Undo{});
        while (session.undo_history().can_redo())
            session.apply(app::Redo{});
        EXPECT_EQ(app_tests::inputs_of(session), last) << "seed " << seed;
    }
}

TEST(BranchStrip, appears_with_a_second_branch_and_switches_renames_and_deletes) {
    Interface ui;
    ui.pause_at(900 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{1}});
    ui.run_frames(2);
    EXPECT_EQ(app_tests::window_of("###futures"), nullptr);
    ui.pause_at(300 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{2}});
    ui.run_frames(2);
    ASSERT_NE(app_tests::window_of("###futures"), nullptr);
    ui.click("future_row0");
    EXPECT_EQ(ui.session().branch(), 0U);
    ui.key(ImGuiKey_F);
    EXPECT_EQ(ui.session().branch(), 1U);
    ui.key(ImGuiKey_F);
    EXPECT_EQ(ui.session().branch(), 0U);

    const render::Rect row = ui.rect_of("future_row1").value();
    ui.click_at(row.center(), ImGuiMouseButton_Right);
    ui.run_frames(20);
    ui.click("future_name");
    ui.run_frames(3);
    const std::string name =
        "No C, as long as somebody wants to call it, and in any language: 没有节点 C 的未来,仍有多数派";
    ui.type(name);
    ui.key(ImGuiKey_Enter);
    ui.run_frames(3);
    EXPECT_EQ(ui.session().run().branch(1).name, name);
    EXPECT_FALSE(ui.exists("future_name"));
    const auto saved = ui.autosave().writer().load_last();
    ASSERT_TRUE(saved);
    EXPECT_EQ(saved->branches.at(0).name, name);

    ui.click_at(row.center(), ImGuiMouseButton_Right);
    ui.run_frames(20);
    ui.click("future_compare");
    EXPECT_EQ(ui.view_state().compared_branch, 1U);
    ui.key(ImGuiKey_Escape);
    ui.click_at(row.center(), ImGuiMouseButton_Right);
    ui.run_frames(20);
    ui.click("future_go_on");
    EXPECT_EQ(ui.session().branch(), 1U);

    ui.click_at(row.center(), ImGuiMouseButton_Right);
    ui.run_frames(20);
    ui.click("future_delete");
    ui.run_frames(3);
    EXPECT_EQ(app_tests::window_of("###futures"), nullptr);
    EXPECT_TRUE(ui.autosave().writer().load_last()->branches.empty());
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.run_frames(2);
    EXPECT_TRUE(ui.exists("future_row1"));
}

TEST(BranchStrip, shows_the_nearest_of_many_branches_and_counts_the_rest) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .size = size});
        for (int i = 0; i < 31; ++i) {
            ui.pause_at((950 - 20 * i) * kMs);
            ui.program().apply(app::ApplyInputs{sim::Kill{static_cast<raft::NodeId>(i % 5)}});
        }
        ui.run_frames(2);
        const history::BranchId current = ui.session().branch();
        EXPECT_TRUE(ui.exists("future_row" + std::to_string(current)));
        const ImGuiWindow& strip = *app_tests::window_of("###futures");
        for (const ImDrawVert& vertex : strip.DrawList->VtxBuffer) {
            EXPECT_GE(vertex.pos.y, strip.Rect().Min.y - 1.5F);
            EXPECT_LE(vertex.pos.y, strip.Rect().Max.y + 1.5F);
            EXPECT_LE(vertex.pos.x, strip.Rect().Max.x + 1.5F);
        }
        ui.click("more_futures");
        ui.run_frames(20);
        ui.click("any_future0");
        EXPECT_EQ(ui.session().branch(), 0U);
    }
}

} // namespace
