// Comparing two branches: where they diverge, what differs, and how a comparison starts and ends.
#include "app/play/panel_data/branch_data.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

const render::Catalog& catalog_for(std::string_view language = "en") {
    return app_tests::languages().get(language).catalog;
}

void pause_and_apply(Interface& ui, sim::Time at, const sim::Input& input) {
    ui.pause_at(at * kMs);
    ui.program().apply(app::ApplyInputs{input});
}

// Creates a root branch with a partition, and a second branch in which a node is stopped instead.
void make_two_branches(Interface& ui) {
    pause_and_apply(ui, 900, sim::Partition{{0, 0, 1, 1, 1}});
    pause_and_apply(ui, 700, sim::Kill{2});
    ui.pause_at(1'500 * kMs);
}

const app::Comparison* comparison_in(Interface& ui) {
    ui.run_frames();
    return ui.data().comparison;
}

TEST(Comparison, without_another_branch_explains_how_to_make_one) {
    Interface ui;
    ui.pause_at(500 * kMs);
    ui.type("=");
    ui.run_frames();
    EXPECT_FALSE(ui.view_state().compared_branch);
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "keys.why_compare");
}

TEST(Comparison, key_shows_both_branches_at_the_same_time_and_escape_ends_it) {
    Interface ui;
    make_two_branches(ui);
    ui.type("=");
    const app::Comparison* comparison = comparison_in(ui);
    ASSERT_NE(comparison, nullptr);
    EXPECT_TRUE(comparison->caught_up);
    EXPECT_EQ(comparison->world.now, ui.session().now());
    EXPECT_FALSE(ui.world().servers[2].up);
    EXPECT_TRUE(comparison->world.servers[2].up);
    EXPECT_EQ(comparison->current_name, "C crashes at 0.700 s");
    ASSERT_TRUE(comparison->divergence);
    EXPECT_EQ(comparison->divergence->at, 700 * kMs) << "the input is the first difference";
    EXPECT_NE(comparison->current_event, comparison->other_event);
    EXPECT_TRUE(std::ranges::any_of(comparison->rows, [](const app::ComparedRow& row) { return row.label == "Down"; }));
    ui.key(ImGuiKey_Escape);
    EXPECT_EQ(comparison_in(ui), nullptr);
    EXPECT_FALSE(ui.exists("go_on_here"));
}

TEST(Comparison, can_be_ended_on_either_branch) {
    for (const bool choose_other : {false, true}) {
        Interface ui;
        make_two_branches(ui);
        const history::BranchId current = ui.session().branch();
        ui.type("=");
        const history::BranchId other = comparison_in(ui)->branch;
        ui.click(choose_other ? "go_on_there" : "go_on_here");
        EXPECT_EQ(comparison_in(ui), nullptr);
        EXPECT_EQ(ui.session().branch(), choose_other ? other : current);
    }
}

TEST(Comparison, menu_entry_toggles_it) {
    Interface ui;
    make_two_branches(ui);
    for (const bool on : {true, false}) {
        ui.click("title_menu");
        ui.run_frames(30);
        ui.click("compare");
        ui.run_frames(30);
        ui.click("compare0");
        ui.run_frames(30);
        EXPECT_EQ(comparison_in(ui) != nullptr, on);
    }
}

TEST(Comparison, has_a_visible_button_to_end_it) {
    for (const ImVec2 size : {ImVec2{1600, 1000}, ImVec2{1280, 720}, ImVec2{393, 660}}) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .size = size});
        make_two_branches(ui);
        ASSERT_TRUE(ui.exists("compare_futures")) << size.x;
        ui.click("compare_futures");
        ASSERT_NE(comparison_in(ui), nullptr) << size.x;
        ui.run_frames(3);
        ui.click("end_comparison");
        EXPECT_EQ(comparison_in(ui), nullptr) << size.x;
    }
}

TEST(Comparison, gives_the_stage_more_height_than_the_timelines) {
    for (const ImVec2 size : {ImVec2{1600, 1000}, ImVec2{1280, 720}, ImVec2{1024, 768}}) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .size = size});
        make_two_branches(ui);
        ui.type("=");
        ui.run_frames(3);
        const auto lanes = ui.rect_of("times");
        ASSERT_TRUE(lanes) << size.x << ": the timeline stays visible during a comparison";
        const auto other = ui.rect_of("times_beside");
        const float timelines = lanes->height + (other ? other->height : 0);
        EXPECT_GT(ui.memory().stage.area.height, timelines) << size.x;
    }
}

TEST(Comparison, applies_inputs_only_to_the_current_branch) {
    Interface ui;
    make_two_branches(ui);
    ui.type("=");
    const sim::World before = comparison_in(ui)->world;
    ui.type("4");
    ui.key(ImGuiKey_K);
    const app::Comparison* comparison = comparison_in(ui);
    ASSERT_NE(comparison, nullptr);
    EXPECT_FALSE(ui.world().servers[3].up);
    EXPECT_EQ(comparison->world, before);
}

TEST(Comparison, follows_the_current_time_in_both_directions) {
    Interface ui;
    make_two_branches(ui);
    ui.type("=");
    for (const sim::Time at : {3'000, 200, 800, 2'400}) {
        ui.program().apply(app::GoTo{at * kMs});
        const app::Comparison* comparison = comparison_in(ui);
        ASSERT_NE(comparison, nullptr);
        EXPECT_EQ(comparison->world.now, at * kMs);
        if (at < 700) {
            EXPECT_EQ(comparison->world, ui.world()) << "the branches have not diverged yet";
            EXPECT_TRUE(comparison->rows.empty());
            EXPECT_FALSE(comparison->divergence);
            EXPECT_TRUE(comparison->divergence_text.empty());
        }
    }
}

// Undoing an action leaves a branch without actions of its own, which is identical to its parent.
TEST(Comparison, after_undo_compares_with_the_undone_branch_and_is_in_the_menu) {
    Interface ui({.scenario = app_tests::quiet_scenario(1)});
    pause_and_apply(ui, 900, sim::Kill{0});
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.run_frames();
    ui.type("=");
    const app::Comparison* comparison = comparison_in(ui);
    ASSERT_NE(comparison, nullptr);
    EXPECT_TRUE(ui.world().servers[0].up);
    EXPECT_FALSE(comparison->world.servers[0].up);
    ui.click("title_menu");
    ui.run_frames(30);
    ui.click("compare");
    ui.run_frames(30);
    EXPECT_TRUE(ui.exists("compare" + std::to_string(comparison->branch)));
}

// An idle frame simulates nothing, even if the current time is in the past of both branches.
TEST(Comparison, is_computed_once_per_time) {
    Interface ui;
    make_two_branches(ui);
    ui.pause_at(4'000 * kMs);
    ui.type("=");
    ASSERT_NE(comparison_in(ui), nullptr);
    ui.program().apply(app::GoTo{1'200 * kMs});
    ui.run_frames();
    const std::uint64_t version = ui.run().data_cache().comparison.version();
    ui.run_frames(20);
    EXPECT_EQ(ui.run().data_cache().comparison.version(), version);
}

TEST(Comparison, is_not_offered_while_a_lesson_is_in_control) {
    Interface ui({.scenario = {}, .settings = {.ask_first = false}, .lesson = "walkthrough"});
    ui.run_frames();
    ui.type("=");
    EXPECT_EQ(comparison_in(ui), nullptr);
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "keys.why_compare_led");
}

TEST(Comparison, ends_when_another_document_is_opened) {
    Interface ui;
    make_two_branches(ui);
    ui.type("=");
    ASSERT_NE(comparison_in(ui), nullptr);
    ui.program().apply(app::OpenFile{(app_tests::assets() / "scenarios/story.json").string()});
    EXPECT_EQ(comparison_in(ui), nullptr);
}

// The controls are fully visible at every window size and in every language.
TEST(Comparison, has_its_controls_at_any_size) {
    for (const ImVec2 size : {ImVec2{1024, 640}, ImVec2{1280, 720}, ImVec2{2560, 1440}}) {
        for (const char* language : {"en", "zh"}) {
            Interface ui({.scenario = app_tests::quiet_scenario(9), .settings = {.language = language}, .size = size});
            make_two_branches(ui);
            ui.type("=");
            ui.run_frames();
            for (const char* id : {"go_on_here", "go_on_there"}) {
                const auto rect = ui.rect_of(id);
                ASSERT_TRUE(rect) << id;
                EXPECT_GE(rect->x, 0);
                EXPECT_LE(rect->right(), size.x);
                EXPECT_GE(rect->y, 0);
                EXPECT_LE(rect->bottom(), size.y);
            }
        }
    }
}

// Checks the comparison table against the two worlds directly.
TEST(ComparedRows, agree_with_both_worlds) {
    const app::ComparedRow* found = nullptr;
    const auto find_row = [&](const std::vector<app::ComparedRow>& rows, std::string_view label) {
        const auto at = std::ranges::find(rows, label, &app::ComparedRow::label);
        return at == rows.end() ? nullptr : &*at;
    };
    history::Run run(app_tests::quiet_scenario().config);
    run.at(4'000 * kMs);
    const sim::Request set{1, std::nullopt, {raft::Op::Set, 8}};
    const history::BranchId cut =
        run.fork({0, 900 * kMs}, {{900 * kMs, sim::Partition{{0, 0, 1, 1, 1}}}, {2'000 * kMs, set}});
    const history::BranchId intact = run.fork({0, 900 * kMs}, {{2'000 * kMs, set}});
    const sim::World first = run.at(history::BranchTime{cut, 3'900 * kMs});
    const sim::World second = run.at(history::BranchTime{intact, 3'900 * kMs});
    const auto rows = app::compare_worlds(first, second, catalog_for());
    EXPECT_TRUE(app::compare_worlds(first, first, catalog_for()).empty()) << "nothing differs";
    for (const app::ComparedRow& entry : rows)
        EXPECT_NE(entry.current, entry.other);

    found = find_row(rows, "Value");
    ASSERT_NE(found, nullptr);
    std::map<std::int64_t, std::string> holders;
    for (const sim::Server& server : first.servers)
        holders[server.node.machine.value] +=
            std::string(holders[server.node.machine.value].empty() ? "" : " ") + raft::name_of(server.node.id);
    ASSERT_EQ(holders.size(), 2U);
    EXPECT_EQ(found->current, "0 on " + holders[0] + "; 8 on " + holders[8]);
    EXPECT_EQ(found->other, "8 everywhere");

    found = find_row(rows, "SET 8");
    ASSERT_NE(found, nullptr);
    EXPECT_TRUE(found->current.ends_with("on " + holders[8] + ", committed")) << found->current;
    EXPECT_TRUE(found->other.ends_with("everywhere, committed")) << found->other;

    // A different request with the same request number on the other branch does not count.
    const sim::Request other_request{1, std::nullopt, {raft::Op::Set, 9}};
    const history::BranchId isolated =
        run.fork({0, 900 * kMs}, {{900 * kMs, sim::Isolate{0}}, {950 * kMs, other_request}});
    const sim::World isolated_world = run.at(history::BranchTime{isolated, 3'900 * kMs});
    const auto other_request_rows = app::compare_worlds(first, isolated_world, catalog_for());
    ASSERT_NE(find_row(other_request_rows, "SET 9"), nullptr);
    EXPECT_EQ(find_row(other_request_rows, "SET 9")->current, "not requested")
        << "the client’s first request was SET 8";

    // Just after the client sent the request, before any node has the entry.
    const sim::World requested = run.at(history::BranchTime{intact, 2'000 * kMs});
    const sim::World not_requested = run.at(history::BranchTime{0, 2'000 * kMs});
    const auto early = app::compare_worlds(requested, not_requested, catalog_for());
    found = find_row(early, "SET 8");
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(found->current, "this request is not in any log");
    EXPECT_EQ(found->other, "not requested");
}

// On one branch the client sent another request first, so the same request has a different number.
TEST(ComparedRows, match_requests_by_their_command) {
    history::Run run(app_tests::quiet_scenario().config);
    const auto set_request = [](std::int64_t value) { return sim::Request{1, std::nullopt, {raft::Op::Set, value}}; };
    const history::BranchId first = run.add_root({{900 * kMs, set_request(7)}});
    const history::BranchId second = run.add_root({{900 * kMs, set_request(9)}, {1'500 * kMs, set_request(7)}});
    const auto rows = app::compare_worlds(run.at(history::BranchTime{first, 4'000 * kMs}),
                                          sim::World(run.at(history::BranchTime{second, 4'000 * kMs})), catalog_for());
    for (const app::ComparedRow& row : rows) {
        if (row.label != "SET 7") continue;
        EXPECT_TRUE(row.current.ends_with("everywhere, committed")) << row.current;
        EXPECT_TRUE(row.other.ends_with("everywhere, committed")) << row.other;
    }
    EXPECT_EQ(std::ranges::count(rows, "SET 7", &app::ComparedRow::label), 1);
    EXPECT_EQ(std::ranges::find(rows, "SET 9", &app::ComparedRow::label)->current, "not requested");
}
} // namespace
