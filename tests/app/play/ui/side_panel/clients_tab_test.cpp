// Clients in the window: the request box and the Clients tab.
#include <gtest/gtest.h>

#include <string>

#include "tests/app/common_steps.h"
#include "tests/app/interface.h"

namespace {

using app_tests::inputs_of;
using app_tests::Interface;
using app_tests::kSettled;

void type_number(Interface& ui, const std::string& text) {
    if (!ImGui::GetIO().WantTextInput) ui.click("number"); // otherwise the field is active and its text is selected
    ui.type(text);
    ui.run_frames();
}

void show_clients(Interface& ui) {
    ui.choose({"tab_node", "tab_clients"});
    ui.run_frames();
}

TEST(RequestBox, refuses_invalid_numbers_and_keeps_the_text) {
    Interface ui;
    ui.pause_at(kSettled);
    for (const char* typed : {"99999999999999999999", "abc", "1.5"}) {
        type_number(ui, typed);
        EXPECT_EQ(ui.view_state().request_form.number, typed);
        EXPECT_FALSE(ui.enabled("send")) << typed;
        ui.key(ImGuiKey_Enter);
        EXPECT_TRUE(ui.world().clients.empty()) << typed;
    }
    type_number(ui, "-7");
    ui.key(ImGuiKey_Enter);
    ASSERT_EQ(ui.world().clients.size(), 1U);
    EXPECT_EQ(ui.world().clients[0].command, (raft::Command{raft::Op::Set, -7}));
}

TEST(RequestBox, accepts_a_full_command_and_lets_an_invalid_one_be_corrected) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.key(ImGuiKey_C);
    ui.run_frames();
    ui.type("abc");
    ui.key(ImGuiKey_Enter);
    ui.run_frames();
    EXPECT_TRUE(ImGui::GetIO().WantTextInput) << "the field still has the keyboard";
    EXPECT_TRUE(ui.world().clients.empty());
    ui.type("add 2");
    ui.key(ImGuiKey_Enter);
    ASSERT_EQ(ui.world().clients.size(), 1U);
    EXPECT_EQ(ui.world().clients[0].command, (raft::Command{raft::Op::Add, 2}));
    EXPECT_EQ(ui.view_state().request_form.op, raft::Op::Add);
    ui.key(ImGuiKey_C);
    ui.run_frames();
    ui.type("GET");
    ui.key(ImGuiKey_Enter);
    ASSERT_EQ(ui.world().clients.size(), 1U);
    ASSERT_EQ(ui.world().clients[0].queued.size(), 1U);
    EXPECT_EQ(ui.world().clients[0].queued.front().command.op, raft::Op::Get);
}

TEST(RequestBox, sends_from_several_clients_as_one_undo_step) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.click("request_options");
    ui.click("client");
    ui.click("clients_3");
    ui.click("send");
    ASSERT_EQ(ui.world().clients.size(), 3U);
    for (const sim::Client& client : ui.world().clients)
        EXPECT_EQ(client.state, sim::Client::State::Waiting);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.run_frames();
    EXPECT_TRUE(ui.world().clients.empty());
}

TEST(RequestBox, starts_a_steady_load_that_the_client_card_stops) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.click("request_options");
    ui.click("op");
    ui.click("ADD");
    ui.click("rate");
    ui.click("rate_10");
    ui.click("send");
    EXPECT_EQ(inputs_of(ui.session()).back().input, (sim::Input{sim::Load{1, 10, {}, {raft::Op::Add, 5}}}));
    ui.pause_at(kSettled + 2 * sim::kSecond);
    const std::uint64_t request_count = ui.world().clients[0].load.started;
    EXPECT_GT(request_count, 10U);
    show_clients(ui);
    ui.click("client_row1");
    ui.click("end_load");
    EXPECT_FALSE(ui.world().clients[0].load.is_active());
    ui.pause_at(kSettled + 4 * sim::kSecond);
    EXPECT_EQ(ui.world().clients[0].load.started, 0U);
    EXPECT_EQ(ui.world().clients[0].state, sim::Client::State::Done);
}

TEST(ClientsTab, selects_a_client_repeats_its_request_and_queues_another) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.click("send");
    ui.pause_at(kSettled + sim::kSecond);
    show_clients(ui);
    ui.click("client_row1");
    EXPECT_EQ(ui.view_state().selected, render::Target(render::ClientTarget{1}));
    EXPECT_FALSE(ui.enabled("retry")) << "the client already has its answer";
    ui.click("repeat");
    EXPECT_EQ(ui.world().clients[0].request, 2U);
    EXPECT_EQ(ui.world().clients[0].recent.past.front().state, sim::Client::State::Done);
    ui.click("another");
    ui.run_frames();
    EXPECT_TRUE(ImGui::GetIO().WantTextInput) << "the number can be typed";
    EXPECT_EQ(ui.view_state().request_form.client, 1U);
    ui.click("send");
    EXPECT_EQ(ui.world().clients[0].queued.size(), 1U) << "the request is queued";
}

TEST(ClientsTab, hides_a_client_until_its_next_request) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.click("send");
    show_clients(ui);
    ui.click("client_row1");
    EXPECT_FALSE(ui.enabled("put_away")) << "a waiting client cannot be hidden";
    ui.pause_at(kSettled + sim::kSecond);
    ui.click("put_away");
    EXPECT_FALSE(ui.exists("client_row1"));
    ui.click("show_all");
    ui.click("client_row1");
    ui.click("put_away");
    ui.click("send");
    EXPECT_TRUE(ui.exists("client_row1"));
}

// Only the visible rows are drawn, however many clients there are.
TEST(ClientsTab, hundreds_of_clients_cost_no_more_than_a_few_dozen) {
    const auto item_count_with = [](raft::ClientId clients) {
        app_tests::Setup setup{.scenario = app_tests::quiet_scenario()};
        for (raft::ClientId client = 1; client <= clients; ++client)
            setup.scenario.inputs.push_back({kSettled, sim::Request{client, {}, {raft::Op::Add, 1}}});
        Interface ui(setup);
        ui.pause_at(kSettled);
        show_clients(ui);
        EXPECT_TRUE(ui.exists("client_row1"));
        return ui.ids().size();
    };
    EXPECT_LE(item_count_with(900), item_count_with(60) + 5);
}

} // namespace
