// What the Node tab shows about slow disk writes and client sessions.
#include <gtest/gtest.h>

#include <string>

#include "app/framework/ui/style.h"
#include "app/play/ui/side_panel/node_tab.h"
#include "raft/sim/world.h"
#include "render/scene/format.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;

// Returns all text of the tab, in English.
std::string tab_text(Interface& ui, raft::NodeId node) {
    std::string text;
    ui.in_frame([&] {
        const app::Style style{.theme = render::light_theme(),
                               .languages = app_tests::languages(),
                               .language = "en",
                               .catalog = app_tests::languages().get("en").catalog,
                               .fonts = ui.fonts()};
        ImGui::Begin("node");
        ImGui::LogToClipboard();
        app::node_tab_content(style, ui.world(), node);
        ImGui::LogFinish();
        text = ImGui::GetClipboardText();
        ImGui::End();
    });
    return text;
}

TEST(NodeTab, shows_a_pending_write_and_when_it_completes) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.config.timing.disk = 40 * sim::kMillisecond;
    Interface ui({.scenario = scenario});
    sim::Time at = 0;
    const auto writing = [&] { return sim::write_in_progress(ui.world(), 1); };
    for (; at < sim::kSecond && writing() == nullptr; at += sim::kMillisecond)
        ui.pause_at(at);
    ASSERT_NE(writing(), nullptr);
    const std::string until = render::seconds(writing()->due, 3) + " s";
    const std::string term = std::to_string(writing()->contents.current_term);

    const std::string text = tab_text(ui, 1);
    const std::size_t heading = text.find("BEING WRITTEN TO DISK");
    ASSERT_NE(heading, std::string::npos) << text;
    EXPECT_NE(text.find("at " + until, heading), std::string::npos) << text;
    EXPECT_NE(text.find(term, text.find("currentTerm", heading)), std::string::npos) << text;

    ui.pause_at(at + 100 * sim::kMillisecond);
    const bool shows_write = tab_text(ui, 1).find("BEING WRITTEN") != std::string::npos;
    EXPECT_EQ(shows_write, writing() != nullptr);
}

TEST(NodeTab, shows_the_last_applied_request_and_result_of_each_client) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs.push_back({sim::kSecond, sim::Request{7, std::nullopt, {raft::Op::Set, 4123}}});
    Interface ui({.scenario = scenario});
    ui.pause_at(sim::kSecond);
    EXPECT_EQ(tab_text(ui, 0).find("LAST APPLIED"), std::string::npos) << "nothing was applied yet";
    ui.pause_at(3 * sim::kSecond);
    for (raft::NodeId node = 0; node < 5; ++node) {
        const std::string text = tab_text(ui, node);
        const std::size_t heading = text.find("LAST APPLIED");
        ASSERT_NE(heading, std::string::npos) << text;
        EXPECT_NE(text.find("7", heading), std::string::npos) << text;
        EXPECT_NE(text.find("4123", heading), std::string::npos) << text;
    }
}

TEST(NodeTab, shows_which_nodes_cannot_vote) {
    Interface ui;
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "members.json").string()});
    ui.pause_at(300 * sim::kMillisecond);
    EXPECT_NE(tab_text(ui, 2).find("Follower"), std::string::npos);
    EXPECT_NE(tab_text(ui, 3).find("Not a member"), std::string::npos);
    ui.pause_at(410 * sim::kMillisecond);
    EXPECT_NE(tab_text(ui, 3).find("Not a member"), std::string::npos) << "the leader has not reached it yet";
    ui.pause_at(420 * sim::kMillisecond);
    EXPECT_NE(tab_text(ui, 3).find("Learner"), std::string::npos) << "it is about to join";
}

} // namespace
