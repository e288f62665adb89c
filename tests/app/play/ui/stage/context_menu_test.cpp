// Tests the menus of messages in flight, the empty stage, a time on the timeline and an event, by mouse and by key.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/play/commands/cluster_commands.h"
#include "render/scene/draw.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

// Pauses at a time after `from` at which a message from a node is in flight, and returns that message.
sim::MessageId pause_with_message_in_flight(Interface& ui, sim::Time from = 600 * kMs) {
    for (ui.pause_at(from);; ui.pause_at(ui.session().now() + kMs)) {
        for (const sim::InFlight* in_flight : ui.world().network.in_flight()) {
            const sim::Time age = ui.session().now() - in_flight->sent;
            if (age > 3 * kMs && age < 5 * kMs && in_flight->message.from != raft::kClientSide) return in_flight->id;
        }
    }
}

void open_menu_at_rest(Interface& ui, const render::Target& target) {
    while (ui.memory().gesture.has_pending_click() || (ui.session().is_moving() && !ui.session().playing()))
        ui.run_frames(1);
    ui.click_at(ui.on_stage(target), ImGuiMouseButton_Right);
}

TEST(MessageMenu, delays_and_duplicates) {
    Interface ui;
    const sim::MessageId message = pause_with_message_in_flight(ui);
    const sim::Time due = ui.world().network.find(message)->due;
    open_menu_at_rest(ui, render::MessageTarget{message});
    ui.click("delay");
    ui.run_frames(10);
    ui.click("delay20");
    EXPECT_EQ(ui.world().network.find(message)->due, due + 20 * kMs);
    const std::size_t before = ui.world().network.in_flight_count();
    open_menu_at_rest(ui, render::MessageTarget{message});
    ui.click("copy");
    EXPECT_EQ(ui.world().network.in_flight_count(), before + 1);
    ui.program().apply(app::Undo{});
    ui.program().apply(app::Undo{});
    EXPECT_EQ(ui.world().network.find(message)->due, due);
}

void enter_in_menu_field(Interface& ui, std::string_view id, std::string_view text) {
    ui.click(id);
    ui.type(text);
    ui.key(ImGuiKey_Enter);
}

TEST(NodeMenu, sets_the_write_time_of_one_disk) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.apply(app::OpenMenu{render::NodeTarget{1}});
    ui.choose({"more", "menu.disk_time"});
    enter_in_menu_field(ui, "duration", "10-20");
    EXPECT_EQ(ui.overlays().notice->key, "menu.bad_disk_time");
    enter_in_menu_field(ui, "duration", "2.5 s");
    EXPECT_EQ(sim::disk_time(ui.world(), 1), 2500 * kMs);
    EXPECT_EQ(sim::disk_time(ui.world(), 0), 0);
    ui.apply(app::OpenMenu{render::NodeTarget{1}});
    ui.choose({"more", "menu.disk_time", "like_others"});
    EXPECT_EQ(sim::disk_time(ui.world(), 1), 0);
}

TEST(NodeMenu, restarts_a_node_without_a_chosen_number_of_entries) {
    file::Scenario scenario = app_tests::quiet_scenario();
    for (raft::ClientId client = 1; client <= 4; ++client)
        scenario.inputs.push_back({600 * kMs, sim::Request{client, std::nullopt, {raft::Op::Add, 1}}});
    scenario.inputs.push_back({1500 * kMs, sim::Kill{1}});
    Interface ui({.scenario = scenario});
    ui.pause_at(1600 * kMs);
    ui.apply(app::OpenMenu{render::NodeTarget{1}});
    ui.choose({"more", "menu.restart_damaged"});
    EXPECT_FALSE(ui.exists("lost_entries_5"));
    ui.click("lost_entries_3");
    EXPECT_EQ(ui.world().servers[1].node.log.last_index(), 1U);

    ui.apply(app::Undo{});
    ui.apply(app::OpenMenu{render::NodeTarget{1}});
    ui.choose({"more", "menu.restart_damaged"});
    enter_in_menu_field(ui, "lost_count", "0");
    EXPECT_EQ(ui.overlays().notice->key, "menu.bad_lost_count");
    enter_in_menu_field(ui, "lost_count", "4");
    EXPECT_TRUE(ui.world().servers[1].up);
    EXPECT_EQ(ui.world().servers[1].node.log.last_index(), 0U);
}

TEST(MessageMenu, cannot_duplicate_a_client_request) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs.push_back({600 * kMs, sim::Request{1, raft::NodeId{0}, {raft::Op::Set, 1}}});
    Interface ui({.scenario = scenario});
    ui.pause_at(604 * kMs);
    for (const sim::InFlight* in_flight : ui.world().network.in_flight()) {
        if (!std::holds_alternative<raft::ClientRequest>(in_flight->message.body)) continue;
        open_menu_at_rest(ui, render::MessageTarget{in_flight->id});
        EXPECT_FALSE(ui.enabled("copy"));
        EXPECT_TRUE(ui.enabled("delay"));
        return;
    }
    ADD_FAILURE() << "no request is in flight";
}

TEST(LinkMenu, drops_or_delivers_all_messages_on_the_link) {
    for (const bool deliver : {false, true}) {
        Interface ui;
        const raft::Message message = ui.world().network.find(pause_with_message_in_flight(ui))->message;
        const raft::NodeId a = std::min(message.from, message.to);
        const raft::NodeId b = std::max(message.from, message.to);
        const auto before = app::messages_between(ui.world(), a, b);
        ASSERT_FALSE(before.empty());
        // The message rests near the middle of the link.
        const render::Point near_sender = render::between(ui.on_stage(render::LinkTarget{a, b}),
                                                          ui.on_stage(render::NodeTarget{message.from}), 0.45F);
        ui.click_at(near_sender, ImGuiMouseButton_Right);
        ui.click(deliver ? "deliver_all" : "drop_all");
        for (const sim::MessageId id : before)
            EXPECT_EQ(ui.world().network.find(id), nullptr);
        ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
        EXPECT_EQ(app::messages_between(ui.world(), a, b), before);
    }
}

TEST(DeliverAll, skips_messages_to_a_stopped_node) {
    Interface ui;
    const raft::NodeId to = ui.world().network.find(pause_with_message_in_flight(ui))->message.to;
    const auto ids = app::messages_of(ui.world(), to);
    ASSERT_FALSE(app::deliver_all(ui.world(), ids).empty());
    ui.program().apply(app::ApplyInputs{sim::Kill{to}});
    for (const sim::Input& input : app::deliver_all(ui.world(), ids))
        EXPECT_NE(sim::find_message(ui.world(), std::get<sim::Deliver>(input).message)->message.to, to);
}

TEST(StageMenu, opens_on_empty_space_and_by_key) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto world = ui.rect_of("world");
    ASSERT_TRUE(world);
    ui.click_at({world->x + 4, world->y + 4}, ImGuiMouseButton_Right);
    EXPECT_TRUE(ui.exists("stage_faults"));
    EXPECT_FALSE(ui.enabled("stage_heal"));
    ui.click("select_all");
    EXPECT_EQ(ui.view_state().multi_selection.size(), 5);
    ui.key(ImGuiKey_Escape);
    ui.program().apply(app::Select{});
    ui.key(ImGuiKey_Menu);
    EXPECT_TRUE(ui.exists("stage_faults"));
    ui.key(ImGuiKey_Escape);
    ui.program().apply(app::Select{render::NodeTarget{2}});
    ui.key(ImGuiKey_Menu);
    EXPECT_TRUE(ui.exists("menu.kill"));
}

TEST(StageMenu, focuses_request_box_zooms_out_and_opens_new_cluster_dialog) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto choose = [&](std::string_view item) {
        ui.program().apply(app::Select{});
        ui.key(ImGuiKey_Menu);
        ui.run_frames(10);
        ui.click(item);
        ui.run_frames(2);
    };
    choose("stage_request");
    EXPECT_TRUE(ImGui::GetIO().WantTextInput);
    ui.key(ImGuiKey_Escape);
    ui.program().apply(app::Select{render::NodeTarget{2}});
    ui.key(ImGuiKey_N);
    ASSERT_EQ(ui.view_state().zoomed_node, raft::NodeId{2});
    choose("look_at_all");
    EXPECT_FALSE(ui.view_state().zoomed_node);
    choose("stage_new_cluster");
    EXPECT_EQ(ui.overlays().dialog, app::PlayDialog::NewCluster);
}

TEST(TimeMenu, on_the_timeline_seeks_to_the_clicked_time) {
    Interface ui;
    ui.pause_at(900 * kMs);
    const auto times = ui.rect_of("times");
    ASSERT_TRUE(times);
    ui.click_at({times->x + times->width * 0.3F, times->center().y}, ImGuiMouseButton_Right);
    ASSERT_TRUE(ui.view_state().menu && ui.view_state().menu->target);
    const sim::Time at = std::get<render::TimeTarget>(*ui.view_state().menu->target).at;
    EXPECT_EQ(ui.session().now(), 900 * kMs);
    ui.click("go_here");
    EXPECT_EQ(ui.session().now(), at);
}

TEST(TimeMenu, on_an_event_selects_its_node) {
    Interface ui;
    ui.pause_at(900 * kMs);
    ui.key(ImGuiKey_F6);
    ui.key(ImGuiKey_Escape);
    const auto event = ui.rect_of("event");
    ASSERT_TRUE(event);
    ui.click_at(event->center(), ImGuiMouseButton_Right);
    ASSERT_TRUE(ui.view_state().menu && ui.view_state().menu->target);
    const auto node = ui.view_state().menu->node;
    ASSERT_TRUE(node);
    ui.click("select_node");
    EXPECT_EQ(ui.view_state().selected_node(), node);
    EXPECT_EQ(ui.session().now(), 900 * kMs);
}

TEST(TimeMenu, zooms_the_timeline_and_plays_from_the_clicked_time) {
    Interface ui;
    ui.pause_at(900 * kMs);
    const auto choose = [&](std::string_view item) {
        const render::Rect times = ui.rect_of("times").value();
        ui.click_at({times.x + times.width * 0.3F, times.center().y}, ImGuiMouseButton_Right);
        ui.run_frames(10);
        const sim::Time at = std::get<render::TimeTarget>(ui.view_state().menu->target.value()).at;
        ui.click(item);
        return at;
    };
    const sim::Time span = ui.view_state().visible_to - ui.view_state().visible_from;
    choose("zoom_in");
    EXPECT_EQ(ui.view_state().visible_to - ui.view_state().visible_from, span / 4 * 2);
    choose("whole_run");
    EXPECT_EQ(ui.view_state().visible_from, 0);
    EXPECT_GT(ui.view_state().visible_to, ui.session().end());
    const sim::Time from = choose("play_from_here");
    EXPECT_TRUE(ui.session().playing());
    EXPECT_GE(ui.session().now(), from);
    EXPECT_LT(ui.session().now(), 900 * kMs);
}

// Each item applies to all selected nodes and is disabled afterwards.
TEST(MultiSelectionMenu, applies_to_all_selected_nodes) {
    Interface ui;
    ui.pause_at(900 * kMs);
    raft::NodeSet nodes;
    nodes.insert(1);
    nodes.insert(3);
    ui.program().apply(app::SelectNodes{nodes});
    const auto choose = [&](std::string_view item) {
        open_menu_at_rest(ui, render::NodeTarget{1});
        ui.run_frames(10);
        ui.click(item);
        open_menu_at_rest(ui, render::NodeTarget{1});
        ui.run_frames(10);
        EXPECT_FALSE(ui.enabled(item)) << item;
        ui.key(ImGuiKey_Escape);
    };
    const auto both = [&](const auto& predicate) {
        return predicate(ui.world().servers[1]) && predicate(ui.world().servers[3]);
    };
    choose("pause_all");
    EXPECT_TRUE(both([](const sim::Server& server) { return server.paused; }));
    choose("resume_all");
    EXPECT_TRUE(both([](const sim::Server& server) { return !server.paused; }));
    choose("isolate_all");
    EXPECT_TRUE(ui.world().network.link(1, 3).cut);
    EXPECT_TRUE(ui.world().network.link(3, 0).cut);
    choose("rejoin_all");
    EXPECT_FALSE(ui.world().network.link(1, 3).cut);
    choose("kill_all");
    EXPECT_TRUE(both([](const sim::Server& server) { return !server.up; }));
    choose("restart_all");
    EXPECT_TRUE(both([](const sim::Server& server) { return server.up; }));
    open_menu_at_rest(ui, render::NodeTarget{1});
    ui.run_frames(10);
    const raft::Term term = ui.world().servers[3].node.current_term;
    ui.choose({"more", "timeout_all"});
    EXPECT_GT(ui.world().servers[3].node.current_term, term);
}

} // namespace
