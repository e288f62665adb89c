// The controls below the nodes: adding a server, changing the members, and sending a request without retries.
#include <gtest/gtest.h>

#include <array>

#include "app/play/files/open_document.h"
#include "app/play/text/membership_text.h"
#include "raft/raftarium/checked_run.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;
using app_tests::notice_of;

// A leads three nodes, and commits an entry.
file::Scenario three_nodes() {
    file::Scenario scenario = app_tests::quiet_scenario(3);
    scenario.inputs = {{0, sim::FireTimer{0}}, {100 * kMs, sim::Request{1, 0, {raft::Op::Set, 1}}}};
    return scenario;
}

std::array<app_tests::Setup, 3> desktop_and_phones() {
    const auto phone = [](ImVec2 size) {
        return app_tests::Setup{.scenario = three_nodes(), .size = size, .pointing_device = app::PointingDevice::Touch};
    };
    return {app_tests::Setup{.scenario = three_nodes(), .size = {1280, 720}}, phone({393, 660}), phone({683, 325})};
}

void play_for(Interface& ui, sim::Time duration) {
    ui.pause_at(ui.session().now() + duration);
}

std::string members_of(Interface& ui) {
    return raft::names_of(sim::configuration_of(ui.world()).members);
}

TEST(StageControls, add_a_server_to_three_and_let_it_join) {
    for (const app_tests::Setup& setup : desktop_and_phones()) {
        SCOPED_TRACE(setup.size.x);
        Interface ui(setup);
        ui.pause_at(400 * kMs);
        EXPECT_FALSE(ui.exists("joint_change")) << "nobody uses membership yet";
        ui.choose({"title_menu", "menu.add_server"});
        EXPECT_EQ(ui.view_state().selected_node(), 3);
        EXPECT_EQ(ui.session().now(), 400 * kMs);
        EXPECT_EQ(members_of(ui), "ABC");
        ui.click("join");
        play_for(ui, 600 * kMs);
        EXPECT_EQ(members_of(ui), "ABCD");
        EXPECT_EQ(ui.world().servers[3].node.machine.value, 1);
    }
}

TEST(StageControls, add_servers_up_to_nine_by_key_and_menu) {
    Interface ui({.scenario = three_nodes()});
    ui.pause_at(400 * kMs);
    ui.apply(app::OpenMenu{});
    ui.click("stage_add_server");
    for (int nodes = 4; nodes < raft::kMaxNodes; ++nodes)
        ui.press("Shift J"); // adds a server
    EXPECT_EQ(ui.world().node_count(), raft::kMaxNodes);
    EXPECT_FALSE(ui.enabled("add_server"));
    ui.press("Shift J");
    EXPECT_EQ(notice_of(ui), "keys.why_max_servers");
    ui.click_at(ui.on_stage(render::NodeTarget{8}));
    ui.click("card.join");
    play_for(ui, 600 * kMs);
    EXPECT_EQ(members_of(ui), "ABCI");
}

TEST(StageControls, change_several_members_jointly) {
    for (const app_tests::Setup& setup : desktop_and_phones()) {
        SCOPED_TRACE(setup.size.x);
        Interface ui(setup);
        ui.pause_at(400 * kMs);
        ui.choose({"title_menu", "menu.add_server"});
        ui.choose({"title_menu", "menu.add_server"});
        ui.click("joint_change");
        ui.click("member_B");
        ui.click("member_C");
        ui.choose({"start_joint_change"});
        EXPECT_FALSE(ui.overlays().menu_open);
        EXPECT_EQ(app_tests::inputs_of(ui.session()).back().input,
                  sim::Input(sim::ChangeMembers{{0, 3, 4}, /*one_at_a_time=*/false}));
        play_for(ui, 900 * kMs);
        EXPECT_EQ(members_of(ui), "ADE");
    }
}

TEST(StageControls, cancel_a_change_that_waits) {
    Interface ui({.scenario = three_nodes()});
    const auto pending = [&] { return app::pending_change_text(ui.world(), ui.program().catalog()); };
    ui.pause_at(400 * kMs);
    ui.choose({"title_menu", "menu.add_server"});
    ui.press("K"); // kills the new server D, which is selected
    const float stage_height = ui.rect_of("world").value().height;
    ui.click("join");
    play_for(ui, 400 * kMs);
    EXPECT_EQ(pending(), ui.program().catalog().fill("members.waits_for_reply", {{"node", "D"}}));
    EXPECT_EQ(ui.rect_of("world").value().height, stage_height);
    ui.click("cancel_change");
    EXPECT_EQ(pending(), "");
    ui.press("K"); // restarts D
    play_for(ui, 600 * kMs);
    EXPECT_EQ(members_of(ui), "ABC");

    // Selects B and removes it from the members.
    ui.type("2");
    ui.press("J");
    EXPECT_EQ(pending(), ui.program().catalog().fill("members.waits_for_majority", {{"nodes", "A C"}}));
    EXPECT_FALSE(ui.enabled("cancel_change")) << "the configuration is in the log";
}

TEST(StageControls, added_server_is_in_every_branch_until_it_is_undone) {
    Interface ui({.scenario = three_nodes(), .settings = {.timeline = true}});
    ui.pause_at(900 * kMs);
    ui.pause_at(400 * kMs);
    ui.apply(app::ApplyInputs{sim::Kill{2}});
    ui.apply(app::Compare{0});
    ui.press("Shift J");
    ASSERT_TRUE(ui.view_state().compared_branch);
    ui.click_at(ui.on_stage(render::NodeTarget{3}));
    ui.press("J");
    play_for(ui, 600 * kMs);
    EXPECT_EQ(members_of(ui), "ABCD");
    ui.press("Ctrl Z");
    EXPECT_EQ(ui.world().node_count(), 4);
    EXPECT_GE(ui.session().run().known_until(0), 900 * kMs) << "the first branch is still known";
    ui.press("Ctrl Z");
    EXPECT_EQ(ui.world().node_count(), 3);
    ui.press("Ctrl Z");
    EXPECT_TRUE(ui.world().servers[2].up);
    EXPECT_GE(ui.session().end(), 900 * kMs) << "it is known without the server too";
    for (int step = 0; step < 3; ++step)
        ui.press("Ctrl Y");
    play_for(ui, 600 * kMs);
    EXPECT_EQ(members_of(ui), "ABCD");
}

TEST(StageControls, added_server_is_saved_and_shared) {
    Interface ui;
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "story.json").string()});
    ui.pause_at(900 * kMs);
    ASSERT_EQ(ui.program().link().scenario, "story");
    ui.choose({"title_menu", "menu.add_server"});
    EXPECT_EQ(std::get<file::Scenario>(raftarium::parse_run(ui.program().link().run)).config.options.nodes, 6);

    ui.click("join");
    play_for(ui, 600 * kMs);
    const auto file_count = [&] {
        return std::distance(std::filesystem::recursive_directory_iterator(ui.folder()), {});
    };
    const auto files_before = file_count();
    ui.choose({"title_menu", "menu.add_server"});
    EXPECT_EQ(file_count(), files_before) << "the run does not become an earlier run of its own";

    const std::string members = members_of(ui);
    const std::string path = (ui.folder() / "mine.json").string();
    ui.apply(app::SaveScenario{path});
    ui.apply(app::OpenFile{path});
    ui.run_frames(10);
    EXPECT_EQ(ui.world().node_count(), 7);
    EXPECT_EQ(members_of(ui), members);
    EXPECT_NE(notice_of(ui), "app.plays_differently");
}

bool offers_server(Interface& ui) {
    ui.click("title_menu");
    const bool is_offered = ui.exists("menu.add_server") && ui.enabled("menu.add_server");
    ui.press("Esc");
    return is_offered;
}

TEST(StageControls, lesson_and_imported_trace_refuse_a_server) {
    {
        Interface ui({.scenario = {}, .lesson = "terms-are-a-clock"});
        const int nodes = ui.world().node_count();
        ui.apply(app::TakeOver{});
        EXPECT_FALSE(offers_server(ui));
        ui.press("Shift J");
        EXPECT_EQ(notice_of(ui), "keys.why_lesson_servers");
        ui.apply(app::AddServer{});
        EXPECT_EQ(ui.world().node_count(), nodes);
        ui.apply(app::LeaveLesson{});
        EXPECT_TRUE(offers_server(ui));
        ui.choose({"title_menu", "menu.add_server"});
        EXPECT_EQ(ui.world().node_count(), nodes + 1);
    }
    const auto trace =
        raftarium::parse_run("{\"event\": \"cluster\", \"nodes\": 3}\n{\"node\": \"A\", \"role\": \"leader\"}");
    Interface ui({.scenario = std::get<file::Scenario>(trace)});
    EXPECT_FALSE(offers_server(ui));
    ui.press("Shift J");
    EXPECT_EQ(notice_of(ui), "keys.why_told");
    ui.type("4"); // tries to select a fourth node
    EXPECT_EQ(notice_of(ui), "keys.why_no_node");
}

TEST(StageControls, write_of_the_minority_stays_lost_without_retries) {
    for (const app_tests::Setup& setup : desktop_and_phones()) {
        SCOPED_TRACE(setup.size.x);
        Interface ui(setup);
        ui.pause_at(400 * kMs);
        ui.apply(app::ApplyInputs{sim::Isolate{0}});
        ui.click("send"); // SET 5, to A
        play_for(ui, 800 * kMs);
        ui.click("send"); // SET 6, to the new leader
        play_for(ui, 400 * kMs);
        ui.apply(app::ApplyInputs{sim::Heal{}});
        play_for(ui, 3000 * kMs);
        for (const sim::Server& server : ui.world().servers)
            EXPECT_EQ(server.node.machine.value, 6);
    }
}

// Drags the value of the request box onto a node. The value starts at 5 and grows by one with each request.
void drop_value_on(Interface& ui, raft::NodeId node) {
    ui.drag(ui.rect_of("number").value().center(), ui.on_stage(render::NodeTarget{node}));
}

TEST(StageControls, request_retries_if_the_user_asks) {
    for (const app_tests::Setup& setup : desktop_and_phones()) {
        Interface ui(setup);
        ui.pause_at(400 * kMs);
        ui.click("request_options");
        ui.choose({"retries"});
        ui.click("send");
        EXPECT_EQ(app_tests::inputs_of(ui.session()).back().input,
                  sim::Input(sim::Request{1, {}, {raft::Op::Set, 5}, /*retries=*/true}))
            << setup.size.x;
    }
}

TEST(StageControls, dropped_value_stays_on_its_side_of_a_new_partition) {
    for (const app_tests::Setup& setup : desktop_and_phones()) {
        SCOPED_TRACE(setup.size.x);
        Interface ui(setup);
        ui.pause_at(400 * kMs);
        ui.apply(app::ApplyInputs{sim::Isolate{0}});
        ui.apply(app::RequestForm{.client = 1});
        ui.run_frames(40);
        drop_value_on(ui, 0);
        drop_value_on(ui, 1); // which still follows A
        drop_value_on(ui, 2);
        EXPECT_FALSE(ImGui::GetIO().WantTextInput);
        ui.press("Ctrl Z");
        for (int i = 0; i < 8; ++i)
            play_for(ui, 100 * kMs);
        const raft::Log& log = ui.world().servers[0].node.log;
        EXPECT_EQ(log.at(log.last_index()).command, (raft::Command{raft::Op::Set, 5}));
        EXPECT_EQ(ui.world().servers[1].node.machine.value, 6);
        EXPECT_EQ(ui.world().clients.size(), 2U);
    }
}

TEST(StageControls, value_dropped_on_a_side_without_a_leader_does_not_win_after_healing) {
    Interface ui({.scenario = three_nodes(), .settings = {.reduced_motion = true}, .at = 400 * kMs});
    ui.apply(app::ApplyInputs{sim::Isolate{1}});
    drop_value_on(ui, 1);
    drop_value_on(ui, 0);
    play_for(ui, 600 * kMs);
    ui.apply(app::ApplyInputs{sim::Heal{}});
    EXPECT_EQ(notice_of(ui), "gesture.not_sent");
    play_for(ui, 2000 * kMs);
    EXPECT_EQ(ui.world().servers[1].node.machine.value, 6);
}

TEST(StageControls, undo_of_a_later_input_keeps_a_held_value) {
    Interface ui({.scenario = three_nodes(), .settings = {.reduced_motion = true}, .at = 400 * kMs});
    ui.apply(app::ApplyInputs{sim::Isolate{1}});
    drop_value_on(ui, 1);
    ui.apply(app::ApplyInputs{sim::Kill{2}});
    ui.press("Ctrl Z");
    EXPECT_TRUE(ui.world().servers[2].up);
    EXPECT_EQ(ui.view_state().held_requests.size(), 1U);
}

TEST(StageControls, typed_value_is_sent_only_if_it_is_dropped_on_a_node) {
    Interface ui({.scenario = three_nodes(), .at = 400 * kMs});
    const render::Rect stage = ui.rect_of("world").value();
    ui.drag(ui.rect_of("number")->center(), {stage.x + 3, stage.y + 3});
    EXPECT_FALSE(ui.session().undo_history().can_undo());
    ui.click("number");
    ui.type("42");
    drop_value_on(ui, 1);
    play_for(ui, 200 * kMs);
    EXPECT_EQ(ui.world().servers[1].node.machine.value, 42);
    EXPECT_EQ(ui.view_state().request_form.number, "43");
}

TEST(StageControls, hints_cover_nothing_and_go_for_good_once_used) {
    for (const app_tests::Setup& setup : desktop_and_phones()) {
        SCOPED_TRACE(setup.size.x);
        Interface ui(setup);
        ui.pause_at(400 * kMs);
        const auto stage = ui.rect_of("world");
        for (const char* hint : {"gesture.hint_write", "gesture.hint_cut", "gesture.hint_partition"}) {
            ASSERT_TRUE(ui.exists(hint)) << hint;
            for (const char* control : {"world", "request_options"})
                EXPECT_FALSE(render::overlap(*ui.rect_of(hint), ui.rect_of(control).value())) << hint << control;
            // Using a gesture makes way for the next hint.
            if (ui.exists("gesture.hint_write"))
                drop_value_on(ui, 0);
            else
                ui.apply(app::RememberGesture{app::Gesture::Cut});
        }
        EXPECT_FALSE(ui.exists("gesture.hint_write"));
        EXPECT_EQ(ui.rect_of("world"), stage);
        const std::string saved = app_tests::read_text_file(ui.folder() / "config" / "settings.json");
        EXPECT_TRUE(app::read_settings(saved, {}, app_tests::languages()).has_written);
    }
    Interface ui({.scenario = {}, .lesson = "terms-are-a-clock"});
    ui.apply(app::TakeOver{});
    EXPECT_FALSE(ui.exists("gesture.hint_cut"));
}

TEST(StageControls, repeating_a_request_keeps_its_choice_not_to_retry) {
    Interface ui({.scenario = three_nodes()});
    ui.pause_at(400 * kMs);
    ui.apply(app::ApplyInputs{sim::Request{1, 0, {raft::Op::Add, 2}, /*retries=*/false}});
    play_for(ui, 400 * kMs);
    ui.apply(app::OpenMenu{render::ClientTarget{1}});
    ui.click("repeat");
    const sim::TimedInput repeated = app_tests::inputs_of(ui.session()).back();
    EXPECT_EQ(repeated.at, 800 * kMs);
    EXPECT_FALSE(std::get<sim::Request>(repeated.input).retries);
}

} // namespace
