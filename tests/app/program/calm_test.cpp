// The window shows few things at once: short menus, few controls, and no notice that has become false.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include "tests/app/interface.h"

namespace app_tests {
namespace {

// Returns the controls below the top bar. The stage, the timeline and the rows of the event list are content, and the
// dots of a lesson are one control.
std::set<std::string> visible_controls(Interface& ui) {
    std::set<std::string> controls;
    for (const Interface::Item& item : ui.items()) {
        const bool is_content =
            item.label == "world" || item.label == "times" || item.window == window_of("###event_rows");
        if (item.is_control() && !is_content && item.window != window_of("###top_bar"))
            controls.insert(item.label.starts_with("beat") ? "dots" : item.label);
    }
    controls.erase("value"); // it lies on "number", and makes that draggable
    return controls;
}

// Checks the innermost open menu and all menus below it. Returns their number.
int expect_short_menus(Interface& ui, const std::string& path) {
    const auto& popups = ImGui::GetCurrentContext()->OpenPopupStack;
    const int depth = popups.Size;
    if (depth == 0) return 0;
    std::set<float> rows;
    std::vector<Interface::Item> submenus;
    for (const Interface::Item& item : ui.items()) {
        if (item.window != popups.back().Window || !item.is_control()) continue;
        rows.insert(item.full_rect.y);
        if (item.opens_menu && item.enabled) submenus.push_back(item);
    }
    EXPECT_THAT(rows.size(), testing::AllOf(testing::Gt(0U), testing::Le(12U))) << path;
    int count = 1;
    for (const Interface::Item& submenu : submenus) {
        ui.click_at(submenu.rect.center());
        EXPECT_EQ(popups.Size, depth + 1) << path << submenu.label;
        if (popups.Size <= depth) continue;
        count += expect_short_menus(ui, path + " > " + submenu.label);
        ui.move_to({-1000, -1000});
        if (popups.Size > depth) ImGui::ClosePopupToLevel(depth, true);
    }
    return count;
}

TEST(Calm, no_menu_has_more_than_twelve_rows) {
    // With the places in the main menu, nine nodes, a collapsed panel, and many branches and bookmarks.
    Interface ui({.scenario = quiet_scenario(), .settings = {.presenting = true}, .size = {3000, 1200}});
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    ui.apply(app::SaveScenario{(ui.folder() / "recent.json").string()});
    ui.apply(app::OpenLink{"#scenario=nine-nodes-four-down"});
    for (sim::Time at = 1'000'000; at > 985'000; at -= 1000) {
        ui.pause_at(at);
        ui.program().apply(app::ApplyInputs{sim::Request{7, {}, {raft::Op::Set, at}}});
        ui.program().apply(app::SetBookmark{at, "mark"});
    }
    const auto check = [&](const std::string& name) {
        EXPECT_GT(expect_short_menus(ui, name), 0) << name;
        ui.press("Esc");
    };
    for (const char* button : {"main_menu", "title_menu", "time_menu"}) {
        ui.click(button);
        check(button);
    }
    std::vector<std::optional<render::Target>> targets{
        std::nullopt,
        render::LinkTarget{0, 1},
        render::ClientTarget{7},
        render::TimeTarget{990'000},
        render::MessageTarget{ui.world().network.in_flight().front()->id},
        render::EntryTarget{sim::current_leader(ui.world()).value(), 1}};
    for (raft::NodeId node = 0; node < 9; node += 4)
        targets.emplace_back(render::NodeTarget{node});
    for (const auto& target : targets) {
        ui.move_to({100, 200});
        ui.apply(app::OpenMenu{target});
        check(target ? "target of kind " + std::to_string(target->index()) : "stage");
    }
    ui.apply(app::SelectNodes{{0, 8}});
    ui.apply(app::OpenMenu{render::NodeTarget{0}});
    check("two nodes");
    ui.press("P");
    ui.click("more_futures");
    check("branches");
    ui.apply(app::OpenLink{"#lesson=walkthrough&beat=80"});
    ui.click("title_menu");
    check("lesson");
}

TEST(Calm, play_shows_at_most_fourteen_controls) {
    for (const bool has_timeline : {false, true}) {
        Interface ui({.scenario = quiet_scenario(), .settings = {.timeline = has_timeline}, .at = 500'000});
        ui.click("send");
        ui.pause_at(900'000);
        EXPECT_THAT(visible_controls(ui), testing::AllOf(testing::SizeIs(testing::Le(14)),
                                                         testing::IsSupersetOf({"play", "send", "tab_code"})));
    }
}

TEST(Calm, a_lesson_shows_at_most_six_controls_and_its_answers) {
    Interface ui({.size = {1280, 720}});
    for (const std::string& name : shipped_names("lessons")) {
        ui.apply(app::OpenLink{"#lesson=" + name});
        for (;; ui.program().apply(app::ContinueLesson{})) {
            ui.run_frames(1);
            std::set<std::string> controls = visible_controls(ui);
            std::erase_if(controls, [](const std::string& id) { return id.starts_with("choice"); });
            EXPECT_THAT(controls, testing::AllOf(testing::SizeIs(testing::Le(6)), testing::Contains("lesson_back")))
                << ui.program().screen().address();
            if (ui.is_finished()) break;
        }
    }
}

TEST(Calm, the_time_bar_appears_when_the_user_interferes_in_a_lesson) {
    Interface ui({.lesson = "vote-refused"});
    EXPECT_FALSE(ui.exists("play"));
    ui.apply(app::ApplyInputs{sim::Isolate{0}});
    EXPECT_TRUE(ui.exists("play"));
}

TEST(Calm, an_answer_opens_under_its_event) {
    Interface ui({.scenario = quiet_scenario(), .at = 500'000});
    ui.click("row_why");
    EXPECT_NEAR(window_of("###why")->Pos.y, ui.rect_of("latest_event1").value().bottom(), 8);
    ui.click("latest_event1");
    EXPECT_EQ(window_of("###why"), nullptr);
}

TEST(Calm, a_notice_goes_when_it_is_no_longer_true) {
    Interface ui({.scenario = quiet_scenario(), .at = 0});
    ui.press("K");
    EXPECT_EQ(ui.overlays().notice.value().key, "keys.why_select");
    ui.type("1");
    EXPECT_FALSE(ui.overlays().notice);
    ui.press("A");
    EXPECT_EQ(ui.overlays().notice.value().key, "keys.why_nobody_hands_over");
    seek_to(ui.session(), 500'000); // a leader is elected without any action of the user
    ui.run_frames();
    EXPECT_FALSE(ui.overlays().notice);
    ui.apply(app::OpenLink{"#trace=two-leaders"});
    while (ui.session().playing())
        ui.run_frames(1);
    EXPECT_THAT(ui.overlays().notice.value().key, testing::EndsWith(".broken"));
    ui.press("←");
    EXPECT_FALSE(ui.overlays().notice);
}

} // namespace
} // namespace app_tests
